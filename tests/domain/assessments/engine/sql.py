"""What DuckDB is asked: facts as rows, schemes as rows, and the marks of all nodes a step higher each time.

Nothing of our engine is used here but the names of the columns: what the two agree on was reckoned twice. The text does
not depend on the scheme, for reading a long statement takes DuckDB longer than any reckoning: so a thousand schemes
cost little more than one.
"""

from collections.abc import Iterator

from taizhang.kernel.scoring import FULL

MACROS = """
CREATE MACRO half_up(a, b) AS (2 * a + b) // (2 * b);  -- of numbers that are not negative, as in the kernel
CREATE MACRO length_of(period) AS CASE period[6] WHEN 'M' THEN 1 WHEN 'Q' THEN 3 WHEN 'H' THEN 6 ELSE 12 END;
CREATE MACRO number_of(period) AS coalesce(try_cast(period[7:] AS BIGINT), 1);
"""

# Duties with a bit for each month, also those of all institutions; whatever else is counted, with its months.
FACTS = """
CREATE TABLE head AS SELECT file_row_number AS place, category, kind FROM {source};
CREATE TABLE fact AS
WITH wide AS (SELECT COLUMNS(* EXCLUDE (key, code, path, category, kind))::BIGINT FROM {source}),
cell AS (
    SELECT file_row_number AS place, value, split_part(name, '/', 1) AS named, split_part(name, '/', 2) AS part
    FROM (UNPIVOT wide ON COLUMNS(* EXCLUDE file_row_number) INTO NAME name VALUE value)
)
SELECT place, split_part(split_part(named, '#', 1), '@', 1) AS measure, split_part(named, '@', 2) AS period,
    max(value) FILTER (part IN ('count', 'met')) AS count, max(value) FILTER (part = 'on_time') AS on_time,
    max(value) FILTER (part IN ('of', 'due')) AS whole
FROM cell GROUP BY place, named;
CREATE TABLE duty AS
SELECT place, unnest([measure, 'duty:*']) AS measure, count AS met, on_time, whole AS due FROM fact WHERE period = '';
CREATE TABLE kept AS
SELECT place, measure, count, whole, length_of(period) AS length, number_of(period) * length AS until,
    until - length + 1 AS since
FROM fact WHERE period <> '';
"""

# So many (`count`) of so many (`whole`) of each organisation in the months asked for; what nobody knows has no row.
# Of periods of several lengths the longest count for which anything is known.
READ = """
CREATE TABLE read AS
WITH wanted AS (
    SELECT measure, since, until FROM asked UNION SELECT measure, since, until FROM veto
    UNION SELECT measure, since, until FROM evidence
),
months AS (
    SELECT *, (1 << until) - (1 << since - 1) AS mask, suffix(measure, ':on_time') AS timely,
        CASE WHEN timely THEN measure[:-9] ELSE measure END AS owed
    FROM wanted WHERE prefix(measure, 'duty:')
),
summed AS (
    SELECT measure, wanted.since, wanted.until, place, length, sum(count)::BIGINT AS count, sum(whole)::BIGINT AS whole
    FROM wanted JOIN kept USING (measure) WHERE kept.since >= wanted.since AND kept.until <= wanted.until
    GROUP BY ALL
)
SELECT months.measure, since, until, place, sum(bit_count(due & mask))::BIGINT AS whole,
    sum(bit_count(CASE WHEN timely THEN on_time ELSE met END & mask))::BIGINT AS count
FROM months JOIN duty ON duty.measure = owed GROUP BY ALL
UNION ALL BY NAME
SELECT measure, since, until, place, max_by(whole, length) AS whole, max_by(count, length) AS count
FROM summed GROUP BY ALL
"""

# The marks of the leaves; a bonus or a deduction is an amount, and nothing where nobody gave it.
LEAVES = f"""
CREATE TABLE mark AS
WITH taken AS (
    SELECT node, place, bool_and(read.count IS NOT NULL OR measure LIKE 'duty:%') AS known,
        sum(count)::BIGINT AS count, sum(whole)::BIGINT AS whole, sum(worth * count)::BIGINT AS worth
    FROM asked JOIN node USING (node) JOIN tree USING (tree) JOIN head USING (category)
    LEFT JOIN read USING (measure, since, until, place)
    WHERE leads IS NULL OR (leads = 0) = suffix(kind, 'branch')
    GROUP BY node, place
),
counted AS (
    SELECT *, base + each * count - per_miss * greatest(0, coalesce(target, whole) - count) AS earned,
        greatest(floor, least(most, earned)) AS amount
    FROM taken JOIN node USING (node)
)
SELECT node, place, known AS complete, CASE
    WHEN role <> 'part' THEN CASE WHEN known AND whole > 0 THEN amount ELSE 0 END
    WHEN NOT known THEN NULL
    WHEN sort = 'ByVotes' THEN CASE WHEN count > 0 THEN half_up(worth, count) END
    WHEN whole > 0 AND sort = 'ByRate' THEN least({FULL}, half_up({FULL * 100} * count, whole * full_at))
    WHEN whole > 0 AND as_is = 1 THEN amount
    WHEN whole > 0 THEN half_up(amount * {FULL}, out_of)
    END AS units
FROM counted
"""

# The marks of the nodes above so many steps, from those right below them.
ABOVE = """
INSERT INTO mark
WITH below AS (
    SELECT above AS node, place, bool_and(complete) FILTER (role = 'part') AS complete, min(units) AS least,
        sum(share * units) FILTER (role = 'part') AS total,
        sum(share) FILTER (role = 'part' AND units IS NOT NULL) AS whole,
        coalesce(sum(units) FILTER (role = 'bonus'), 0) AS bonus,
        coalesce(sum(units) FILTER (role = 'deduction'), 0) AS deducted
    FROM mark JOIN node USING (node) WHERE above IN (SELECT node FROM node WHERE height = {height})
    GROUP BY above, place
)
SELECT node, place, complete, CASE
    WHEN sort = 'Least' THEN below.least
    WHEN summed = 1 THEN CASE WHEN whole > 0 THEN half_up(total, 100) END
    WHEN sort = 'Weighted' THEN half_up(total * out_of, 100 * nullif(whole, 0))
    WHEN sort <> 'Adjusted' THEN half_up(total, nullif(whole, 0))
    WHEN total IS NOT NULL
    THEN greatest(floor, least(most, total + least(most_bonus, bonus) - least(most_deducted, deducted)))
    END
FROM below JOIN node USING (node)
"""

# Who has which mark by each scheme, with the grade that the line and the vetoes leave.
STANDING = """
CREATE TABLE standing AS
WITH own AS (
    SELECT scheme, place, units, complete FROM mark JOIN node USING (node) JOIN tree USING (tree) WHERE above IS NULL
),
hit AS (
    SELECT scheme, place, max(grade) AS cap FROM veto JOIN read USING (measure, since, until) WHERE count > 0
    GROUP BY ALL
),
founded AS (
    SELECT scheme, place, sum(whole * factor) AS duties FROM evidence JOIN read USING (measure, since, until)
    GROUP BY ALL
),
lined AS (
    SELECT scheme, place, category, kind, units, coalesce(complete, true) AS complete, fewest,
        CASE WHEN coalesce(duties, 0) >= fewest_duties THEN units END AS graded,
        greatest(cap, coalesce(min(grade) FILTER (units >= least), max(grade))) AS reached
    FROM band CROSS JOIN head LEFT JOIN own USING (scheme, place) LEFT JOIN hit USING (scheme, place)
    LEFT JOIN founded USING (scheme, place)
    GROUP BY scheme, place, category, kind, units, complete, fewest, cap, duties, fewest_duties
)
SELECT *, CASE WHEN graded IS NULL THEN -1 ELSE reached END AS grade,
    CASE WHEN graded IS NULL THEN 0 ELSE count(graded) OVER (PARTITION BY scheme, category, kind) END AS size,
    rank() OVER (PARTITION BY scheme, category, kind ORDER BY graded DESC NULLS LAST) AS above
FROM lined
"""

# Whoever finds no place in a grade, and whoever ties with the first of them, has the next one.
SHARED = """
CREATE OR REPLACE TABLE standing AS
SELECT standing.* REPLACE (CASE
    WHEN size >= standing.fewest AND size * taken // of < count(*) OVER (
        PARTITION BY standing.scheme, category, kind, standing.grade ORDER BY units DESC RANGE UNBOUNDED PRECEDING
    ) THEN standing.grade + 1 ELSE standing.grade END AS grade)
FROM standing LEFT JOIN band ON band.scheme = standing.scheme AND band.grade = standing.grade AND band.grade = {grade}
"""

ANSWER = """
SELECT coalesce(units, -1) AS units, complete, grade, size,
    CASE WHEN graded IS NULL OR size < fewest THEN 0 ELSE above END AS rank
FROM standing ORDER BY scheme, place
"""


def statements(source: str, height: int, grades: int) -> Iterator[str]:
    """What is asked one after the other before the answer, of trees so high and of so many grades."""
    yield from (MACROS, FACTS.format(source=source), READ, LEAVES)
    yield from (ABOVE.format(height=each + 1) for each in range(height))
    yield STANDING
    yield from (SHARED.format(grade=each) for each in range(grades - 1))
