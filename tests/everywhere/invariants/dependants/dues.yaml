- references: [dues.Assessment.collection, dues.Payment.collection]
  reason: withdraw_collection withdraws them with their collection.
- references: [dues.Collection.activity]
  declared: [dues.record, dues.record-approved]
