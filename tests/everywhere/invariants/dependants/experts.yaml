- references: [experts.Consultation_records.activity, experts.Consultation_records.consultation]
  reason: The records only illustrate the problem, and nothing is calculated from them.
- references: [experts.Conference_consultations.consultation]
  reason: A conference only names what it discusses, and nothing is calculated from that.
- references: [experts.Diagnosis.consultation, experts.FollowUp.consultation]
  reason: A consultation with a diagnosis cannot be withdrawn, and a follow-up needs a diagnosis.
- references: [experts.Prescription.diagnosis]
  reason: withdraw_diagnosis lets their duties lapse, and is refused if one was carried out.
