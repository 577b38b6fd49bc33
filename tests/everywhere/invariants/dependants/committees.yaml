- references: [committees.Resolution.entry]
  declared: [registers.dependants]
- references: [committees.MeetingSheet.entry]
  reason: This is the content of the meeting, which is numbered again when it is restored.
