"""Scheduled jobs; `taizhang work` runs them.

Hours are UTC: 16:10 is ten past midnight in Shanghai. Every job works on the current state and is safe to run twice,
so the next run makes up for a missed one.
"""

import logging

from procrastinate import JobContext
from procrastinate.contrib.django import app

from taizhang.core.actor import Channel, system_actor
from taizhang.core.audit_trail import verify_audit_trail
from taizhang.core.comparisons import find_discrepancies
from taizhang.core.retention import clear_expired
from taizhang.domain.cases.support import update_offers
from taizhang.domain.duties.actions.issue import issue_duties as issue
from taizhang.domain.notices.actions.lapses import end_lapsed_grants
from taizhang.domain.notices.deliveries import deliver
from taizhang.domain.notices.digests import make_digests
from taizhang.domain.notices.retention import delete_old_notices
from taizhang.domain.points.actions.entries import post_missed_duties
from taizhang.domain.registers.actions.upkeep import follow_registers
from taizhang.domain.reviews.actions.transitions import reassign_reviewers
from taizhang.kernel.errors import Refused
from taizhang.kernel.periods import Kind, Period
from taizhang.web.notices.digests import DIGEST_SOURCES
from taizhang.web.ui.clock import now

log = logging.getLogger(__name__)
KEPT = 14 * 24  # hours for which a finished job is kept; the doctor reads the last day


@app.periodic(cron="10 16 * * *")
@app.task(queueing_lock="issue_duties")
def issue_duties(timestamp: int) -> None:
    """Issue the duties of the current month, every night: when it begins, and for organisations added since."""
    moment = now()
    month = Period.containing(moment.date(), Kind.MONTH)
    try:
        log.info("%s: %s", month, issue(period=month, on=moment.date(), by=system_actor(moment, Channel.JOB)))
    except Refused as refusal:
        log.warning("%s: %s", month, refusal)


@app.periodic(cron="5 16 * * *")
@app.task(queueing_lock="readdress_reviews")
def readdress_reviews(timestamp: int) -> None:
    """Reassign reviews, every night, from an office that is no longer above the organisation to the one that is."""
    moment = now()
    log.info("readdressed: %s", reassign_reviewers(on=moment.date(), by=system_actor(moment, Channel.JOB)))


@app.periodic(cron="15 16 * * *")
@app.task(queueing_lock="follow_registers")
def update_registers(timestamp: int) -> None:
    """Let registers follow the holidays and the floating members, every night."""
    follow_registers(by=system_actor(now(), Channel.JOB))


@app.periodic(cron="20 16 * * *")
@app.task(queueing_lock="end_lapsed_roles")
def end_lapsed_roles(timestamp: int) -> None:
    """End for good, every night, the roles whose post or membership has ended."""
    log.info("lapsed roles: %s", end_lapsed_grants(by=system_actor(now(), Channel.JOB)))


@app.periodic(cron="25 16 * * *")
@app.task(queueing_lock="post_misses")
def deduct_misses(timestamp: int) -> None:
    """Deduct points, every night, for duties that were never met and whose books have closed, as the pack says."""
    moment = now()
    log.info("misses: %s", post_missed_duties(on=moment.date(), by=system_actor(moment, Channel.JOB)))


@app.periodic(cron="40 16 * * *")
@app.task(queueing_lock="verify_audit")
def verify_audit(timestamp: int) -> None:
    """Verify the whole audit trail, every night, and compare stored data with its records.

    Each difference is logged as an error, and the job fails.
    """
    verified = verify_audit_trail()
    if not verified.ok:
        raise RuntimeError(f"The audit trail does not hold: {verified.broken}")
    differing = set()
    for discrepancy in find_discrepancies():
        differing.add(discrepancy.key)
        log.error("%s", discrepancy)
    if differing:
        raise RuntimeError(f"{len(differing)} stored rows differ from what was recorded; taizhang verify names them")


@app.periodic(cron="5 1-8 * * *")
@app.task(queueing_lock="send_digests")
def send_digests(timestamp: int) -> None:
    """Send the digests due today, every working hour; the calendar decides on holidays and make-up days."""
    moment = now()
    log.info("digests: %s", make_digests(now=moment, sources=DIGEST_SOURCES, by=system_actor(moment, Channel.JOB)))


@app.periodic(cron="*/10 * * * *")
@app.task(queueing_lock="deliver_messages")
def deliver_messages(timestamp: int) -> None:
    """Deliver waiting outgoing messages, every ten minutes; at night and on holidays only those about safety."""
    log.info("messages: %s", deliver(now=now()))


@app.periodic(cron="50 16 * * *")
@app.task(queueing_lock="sweep_notices")
def sweep_notices(timestamp: int) -> None:
    """Delete notices and messages past their retention period, every night."""
    log.info("notices: %s", delete_old_notices(by=system_actor(now(), Channel.JOB)))


@app.periodic(cron="30 16 * * *")
@app.task(queueing_lock="offer_help")
def offer_help(timestamp: int) -> None:
    """Offer help to branches that stay red, and end offers that are no longer needed, every night."""
    moment = now()
    log.info("help: %s", update_offers(on=moment.date(), by=system_actor(moment, Channel.JOB)))


@app.periodic(cron="35 16 * * *")
@app.task(queueing_lock="end_objections")
def end_objections(timestamp: int) -> None:
    """Move previews to their second, every night, once the objection period is over and nothing waits for an answer."""
    from taizhang.domain.assessments.actions.assessments import end_objection_windows

    moment = now()
    log.info("second previews: %s", end_objection_windows(on=moment.date(), by=system_actor(moment, Channel.JOB)))


@app.periodic(cron="55 16 * * *")
@app.task(queueing_lock="notice_oddities")
def notice_oddities(timestamp: int) -> None:
    """List what looks odd in recent records, every night; numpy is loaded here."""
    from taizhang.domain.oddities.actions import detect_recent_anomalies as look_through

    log.info("oddities: %s", look_through(by=system_actor(now(), Channel.JOB)))


@app.periodic(cron="45 16 * * *")
@app.task(queueing_lock="clear_expired")
def clear_what_is_due(timestamp: int) -> None:
    """Clear data whose retention period is over, every night (the table is in core/retention.py)."""
    log.info("cleared: %s", clear_expired(by=system_actor(now(), Channel.JOB)))


@app.periodic(cron="0 17 * * *")
@app.task(queueing_lock="clear_jobs", pass_context=True)
async def clear_jobs(context: JobContext, timestamp: int) -> None:
    """Delete old finished jobs and their events, every night."""
    await context.app.job_manager.delete_old_jobs(
        nb_hours=KEPT, include_failed=True, include_cancelled=True, include_aborted=True
    )
