- references: [dues.Assessment.collection, dues.Payment.collection]
  reason: withdraw_collection withdraws them with their collection.
- references: [dues.Collection.activity]
  open: The month's record does not follow its payments.
