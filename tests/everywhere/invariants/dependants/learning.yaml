- references: [learning.Course.entry, learning.Session.log_row]
  declared: [learning.begun, learning.cancelled]
