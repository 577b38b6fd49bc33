# Codes of refusals that a release had and that can no longer occur, each with the reason.

# What was refused is now accepted, or leads to a question.
assessments.scheme-members: Schemes that assess members can be published.
evidence.content: The content of a file decides its kind, and the name follows it.
imports.division-headings: Headings need not be in the first row; without any, the import asks the question `headings`.
imports.heading-twice: Two columns for one item are no longer refused.
imports.no-csv: Lists of divisions are read from any kind of table file.
imports.no-id: A roster needs no identity numbers.
imports.post: An unknown post no longer refuses its row.
imports.unrecognised: A file without a recognised table has the open question `headings`.
registers.currency: An amount in another currency is kept as marked text.
registers.kept-version: A register can be revised while some entries follow an earlier version.
registers.membership: A step that changed a membership can be undone.
registers.no-headings: A draft is read like an import, which asks where the headings are.
registers.no-names: A list needs no column that tells its entries apart.
reports.no-font: A character that no font has is printed as a stand-in, with a note.

# No endpoint of /api/v1/ returned these, and later releases have the other code.
imports.branch-ambiguous: It is `imports.organization-ambiguous`, or a question. The API gives faults of rows no code.
registers.row: The page answers 404 with `registers.row.unknown`.
reports.file-missing: It is `evidence.missing`, as for every stored file.
reviewing.not-open: It is `ballots.not-open`, as for every vote.
reviewing.printer: It is `ballots.printer`, as for every vote.
reviewing.spent: It is `ballots.code.used`, as for every vote.
reviewing.tampered: It is `ballots.tampered`, as for every vote.

# This was never the code of a refusal.
members.age: It is the code of a source of forms, and now of the same indicator.

# No user or program could get this.
measures.weight: Only tests called the function that raised it.

# No page, endpoint or command could raise them.
evidence.handed-in: It belonged to an action that nothing called.
imports.misfit: Each importer refuses a cell that does not fit with a code of its own.
points.ledger: Balances are calculated from the standing entries, which the database selects.
secretary.*: It was never a refusal. It begins the codes of the sources of forms that describe a secretary.
