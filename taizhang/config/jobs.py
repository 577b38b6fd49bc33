"""Scheduled jobs; `taizhang serve` or `taizhang work` runs them, one at a time.

Hours are UTC: 16:10 is ten past midnight in Shanghai. Every job works on the current state and is safe to run twice,
so one run makes up for all that were missed. After an outage they run in the order of this file: duties before the
digests that name them, slow checks last.

A job need not check the date: after an implausible jump of the clock, the scheduler starts none of them.
"""

import logging
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any

from django.db import InterfaceError, OperationalError
from procrastinate import JobContext, RetryStrategy
from procrastinate.contrib.django import app
from procrastinate.contrib.django.models import ProcrastinateJob
from procrastinate.jobs import Status
from procrastinate.tasks import Task

from taizhang.config.backups.nightly import back_up_if_due
from taizhang.core.actor import Channel, system_actor
from taizhang.core.comparisons import find_discrepancies
from taizhang.core.retention import clear_expired
from taizhang.core.verification.audit_trail import verify_audit_trail
from taizhang.domain.assignments.actions.demands import merge_demands, recheck_demands
from taizhang.domain.cases.actions.support import update_offers
from taizhang.domain.notices.actions.digests import make_digests
from taizhang.domain.notices.actions.lapses import end_lapsed_grants
from taizhang.domain.notices.actions.retention import delete_old_notices
from taizhang.domain.notices.deliveries import deliver
from taizhang.domain.orgs.actions.waiting import update_pending_work
from taizhang.domain.points.actions.entries import post_missed_duties
from taizhang.domain.records.actions.facts import update_all_duties_from_facts
from taizhang.domain.records.actions.issuing import issue_due_months
from taizhang.domain.records.evidence.store import clear_abandoned
from taizhang.domain.registers.actions.effects import postponed_turns
from taizhang.domain.registers.actions.effects.outlooks import prepare_outlooks
from taizhang.domain.registers.actions.upkeep import add_postponed_turns, refresh_registers
from taizhang.domain.years.actions import announce_year_end
from taizhang.modules.exams.actions.sittings import close_timed_out_sittings
from taizhang.web.notices.digests import list_digest_sources
from taizhang.web.ui.clock import now

log = logging.getLogger(__name__)
KEPT = 14 * 24  # The hours for which a finished job is kept. `taizhang doctor` reads those of the last day.
MAX_RETRIES = 3  # The limit for a job that lost its connection or its worker.
RETRY = RetryStrategy(max_attempts=MAX_RETRIES, wait=5, retry_exceptions=[OperationalError, InterfaceError])


def scheduled(cron: str, **options: Any) -> Callable[[Callable[..., Any]], Task[Any, Any, Any]]:
    """Return a decorator that registers a job to run at the times of `cron`.

    All scheduled jobs share one lock, which keeps them in order even with several workers.
    """

    def register(function: Callable[..., Any]) -> Task[Any, Any, Any]:
        as_task: Callable[..., Task[Any, Any, Any]] = app.task(lock="scheduled", retry=RETRY, **options)
        return app.periodic(cron=cron)(as_task(function))

    return register


@scheduled("5 16 * * *", queueing_lock="readdress_reviews")
def readdress_reviews(timestamp: int) -> None:
    """Every night, end or reassign pending reviews and other work whose responsible person or office is gone."""
    update_pending_work(by=system_actor(now(), Channel.JOB))


@scheduled("10 16 * * *", queueing_lock="issue_duties")
def issue_duties(timestamp: int) -> None:
    """Every night, issue the duties of missed months, and this month's duties of newly added organisations."""
    moment = now()
    log.info("duties: %s", issue_due_months(on=moment.date(), by=system_actor(moment, Channel.JOB)))


@scheduled("15 16 * * *", queueing_lock="follow_registers")
def update_registers(timestamp: int) -> None:
    """Every night, update the names, deadlines and outlooks of register entries, and add missing automatic ones."""
    refresh_registers(by=system_actor(now(), Channel.JOB))
    prepare_outlooks(now().date())


@scheduled("18 16 * * *", queueing_lock="follow_facts")
def meet_duties_by_facts(timestamp: int) -> None:
    """Every night, mark duties as met, or reopen them, from recorded payments, attendance and register entries."""
    log.info("duties met or reopened by facts: %s", update_all_duties_from_facts(by=system_actor(now(), Channel.JOB)))


@scheduled("19 16 * * *", queueing_lock="follow_requirements")
def settle_requirements(timestamp: int) -> None:
    """Every night, end or reopen the demands made in bulletins and circulars if the data behind them has changed."""
    log.info("requirements ended or reopened: %s", recheck_demands(by=system_actor(now(), Channel.JOB)))
    merge_demands(by=system_actor(now(), Channel.JOB))


@scheduled("20 16 * * *", queueing_lock="end_lapsed_roles")
def end_lapsed_roles(timestamp: int) -> None:
    """Every night, permanently end the role grants whose post or membership has ended."""
    log.info("lapsed roles: %s", end_lapsed_grants(by=system_actor(now(), Channel.JOB)))


@scheduled("25 16 * * *", queueing_lock="post_misses")
def deduct_misses(timestamp: int) -> None:
    """Every night, deduct the rule pack's points for each unmet duty whose time for recording has run out."""
    moment = now()
    log.info("misses: %s", post_missed_duties(on=moment.date(), by=system_actor(moment, Channel.JOB)))


@scheduled("30 16 * * *", queueing_lock="offer_help")
def offer_help(timestamp: int) -> None:
    """Every night, offer help to branches whose warning light stays red, and end offers no longer needed."""
    moment = now()
    log.info("help: %s", update_offers(on=moment.date(), by=system_actor(moment, Channel.JOB)))


@scheduled("35 16 * * *", queueing_lock="end_objections")
def end_objections(timestamp: int) -> None:
    """Every night, move assessments whose objection period has ended to their second preview.

    An assessment waits until all objections to it are answered. Published results are checked for later changes.
    """
    from taizhang.domain.assessments.actions.assessments import end_objection_windows
    from taizhang.domain.assessments.actions.outdated import update_outdated_marks

    moment = now()
    log.info("second previews: %s", end_objection_windows(on=moment.date(), by=system_actor(moment, Channel.JOB)))
    update_outdated_marks(by=system_actor(moment, Channel.JOB))


@scheduled("37 16 * * *", queueing_lock="announce_year_end")
def remind_of_year_end(timestamp: int) -> None:
    """Notify the offices, once a year from 1 December, that the year ends."""
    log.info("year-end notices: %s", announce_year_end(by=system_actor(now(), Channel.JOB)))


@scheduled("38 16 * * *", queueing_lock="follow_forms")
def open_forms(timestamp: int) -> None:
    """Every night, send the recurring forms whose next period is due, and update the copies of forms already sent."""
    from taizhang.modules.filling.actions import update_forms

    log.info("opened forms: %s", update_forms(by=system_actor(now(), Channel.JOB)))


@scheduled("5 1-8 * * *", queueing_lock="send_digests")
def send_digests(timestamp: int) -> None:
    """Send the users' summary messages that are due today.

    The job runs every working hour, and the calendar decides about holidays and make-up working days.
    """
    moment = now()
    log.info(
        "digests: %s", make_digests(now=moment, sources=list_digest_sources(), by=system_actor(moment, Channel.JOB))
    )


@scheduled("3-59/10 * * * *", queueing_lock="deliver_messages")  # Feishu is busy at full and half hours.
def deliver_messages(timestamp: int) -> None:
    """Every ten minutes, deliver queued outgoing messages. At night and on holidays, only security messages go out."""
    log.info("messages: %s", deliver(now=now()))


@scheduled("7-59/10 * * * *", queueing_lock="clear_uploads")
def clear_uploads(timestamp: int) -> None:
    """Every ten minutes, remove the leftover files of uploads whose process was killed."""
    log.info("uploads: %s", clear_abandoned())


@scheduled("45 16 * * *", queueing_lock="clear_expired")
def clear_what_is_due(timestamp: int) -> None:
    """Clear data whose retention period is over, every night (the table is in core/retention.py)."""
    log.info("cleared: %s", clear_expired(by=system_actor(now(), Channel.JOB)))


@scheduled("50 16 * * *", queueing_lock="sweep_notices")
def sweep_notices(timestamp: int) -> None:
    """Delete notices and messages past their retention period, every night."""
    log.info("notices: %s", delete_old_notices(by=system_actor(now(), Channel.JOB)))


@scheduled("55 16 * * *", queueing_lock="notice_oddities")
def notice_oddities(timestamp: int) -> None:
    """Every night, detect anomalies in recent records.

    The import is local because it loads numpy.
    """
    from taizhang.domain.anomalies.actions import detect_recent_anomalies as look_through

    log.info(
        "oddities: %s",
        look_through(since=_find_last_success(notice_oddities.name), by=system_actor(now(), Channel.JOB)),
    )


@scheduled("40 16 * * *", queueing_lock="verify_audit")
def verify_audit(timestamp: int) -> None:
    """Verify the whole audit trail, every night, and compare stored data with its records.

    Each difference is logged as an error, and the job fails.
    """
    close_timed_out_sittings(by=system_actor(now(), Channel.JOB))
    verified = verify_audit_trail()
    if not verified.ok:
        raise RuntimeError(f"The audit trail does not hold: {verified.broken}")
    differing = set()
    for discrepancy in find_discrepancies():
        differing.add(discrepancy.key)
        log.error("%s", discrepancy)
    if differing:
        raise RuntimeError(f"{len(differing)} stored rows differ from what was recorded; taizhang verify names them")


@scheduled("0 17 * * *", queueing_lock="clear_jobs", pass_context=True)
async def clear_jobs(context: JobContext, timestamp: int) -> None:
    """Delete old finished jobs and their events, every night."""
    await context.app.job_manager.delete_old_jobs(
        nb_hours=KEPT, include_failed=True, include_cancelled=True, include_aborted=True
    )


@scheduled("30 19 * * *", queueing_lock="back_up_district")  # This is an hour after deploy/taizhang-backup.timer.
def back_up_district(timestamp: int) -> None:
    """Back up the district, every night, unless the operator's own timer has done so."""
    log.info("backup: %s", back_up_if_due(datetime.now(UTC)))


@app.task(name=postponed_turns.JOB, retry=RETRY)
def store_imported_turns(run: str, added_at: str) -> None:
    """Add the to-do items of a large import of entries. The import `run` queues this job, not the clock."""
    add_postponed_turns(added_at=datetime.fromisoformat(added_at), by=system_actor(now(), Channel.JOB))
    log.info("to-do items of the import %s are stored", run)


def _find_last_success(name: str) -> datetime | None:
    """Return the scheduled time of the last successful run of the job `name`, or None if there is none."""
    last = ProcrastinateJob.objects.filter(task_name=name, status=Status.SUCCEEDED.value).order_by("id").last()
    return datetime.fromtimestamp(last.args["timestamp"], UTC) if last else None
