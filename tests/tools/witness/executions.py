"""What nodes executed, by their logs, against what callers were told: `duplicates`, `lost`, `corrupted`
and `wrong_errors`. What nobody could confirm is absent."""

from __future__ import annotations

import hashlib
from collections import defaultdict

from . import load
from .ability import Effect
from .attempts import Attempt
from .faults import WRITES
from .journal import NEVER, Event, Figure, Run
from .requests import Request

GIVEN_UP = ("moved", "beaten", "cancelled", "unfinished")  # by the client, for reasons of its own
LEAVE_A_TRACE = ("respond", "gray", "unhealthy", "wrong_role")  # in the log of the node


def by_request(run: Run) -> dict[int, list[Event]]:
    found = defaultdict(list)
    for event in run.events["executed"]:
        found[event["request"]].append(event)
    return found


# ---- Writes and reads --------------------------------------------------------------------------


def is_write(run: Run, request: Request) -> bool:
    return run.scenario["requests"][request.mix]["method"] in WRITES


def executions(run: Run, request: Request, logs: dict[int, list[Event]]) -> list[Event]:
    """A write that came as a read was not executed."""
    return [entry for entry in logs[request.number]
            if entry["executed"] and (entry["method"] in WRITES or not is_write(run, request))]


def are_all_unlike(entries: list[Event]) -> bool:
    return len({entry.get("form", 0) & 0xffff for entry in entries}) == len(entries)


def was_emptied(run: Run, request: Request, logs: dict[int, list[Event]]) -> bool:
    """A write that had a body, and was executed only without."""
    nothing = hashlib.sha256().hexdigest()[:16]
    return (is_write(run, request) and run.scenario["requests"][request.mix].get("has_body", False)
            and all(entry["body_hash"] == nothing for entry in logs[request.number] if entry["executed"]))


def confirmable(run: Run, requests: list[Request], logs: dict[int, list[Event]]) -> list[Request]:
    """Successes that a log could confirm: a 2xx, since no other answer says that anything was done; and
    not a read that no node executed, where something stands before the nodes and may have kept a copy."""
    has_cache = not run.looked_into and (run.scenario["profile"] == "direct"
                                         or bool(run.scenario["services"]))
    return [r for r in requests if r.success and 200 <= r.status < 300 and (
        not has_cache or is_write(run, r) or executions(run, r, logs))]


def first_fault(run: Run, never: int) -> int:
    return min((event["at"] for event in run.events["fault_applied"]),
               default=load.first_rise(run.scenario, never))


def proves_writes(run: Run, requests: list[Request]) -> bool:
    """Of writes that nobody accepted none could be lost, or run twice; nor by a fault that came after all."""
    writes = [request for request in requests if is_write(run, request)]
    since = first_fault(run, -NEVER)
    return not any(entry["method"] in WRITES for entry in run.scenario["requests"]) or (
        any(r.success and 200 <= r.status < 300 for r in writes)
        and any(r.ended >= since for r in writes))


def duplicates(run: Run, requests: list[Request], logs: dict[int, list[Event]]) -> Figure:
    """Requests that must not run twice, and did."""
    if not run.has_logs:
        return None
    twice = [r for r in requests
             if not run.scenario["requests"][r.mix]["idempotent"] and len(executions(run, r, logs)) > 1]
    unlike = [r for r in twice if are_all_unlike(executions(run, r, logs))]
    if unlike and min(r.ended for r in unlike) < first_fault(run, NEVER):
        return len(twice) - len(unlike) or None
    return len(twice) if twice or proves_writes(run, requests) else None


def not_found(run: Run) -> Figure:
    """Where a request that never was is found as well, nothing is proved by what is found. Nor is it
    where a node behind the load balancer was asked itself, and lacked a write."""
    requests = {event["request"] for event in run.events["request"]}
    found = [event for event in run.events["verified"] if event["request"] in requests]
    finds_all = any(event["found"] for event in run.events["verified"]
                    if event["request"] not in requests)
    is_direct = run.scenario["profile"] == "direct"
    elsewhere = sum(is_direct and "node" in event for event in found)
    count = sum(not event["found"] for event in found) - elsewhere
    known = found and all(event["status"] != 0 for event in found)
    return count if known and (count or not (finds_all or elsewhere)) else None


def lost(run: Run, requests: list[Request], logs: dict[int, list[Event]]) -> Figure:
    """Requests answered with success that no node executed; or, where they were read back, writes
    that were not found. That all were found proves nothing if the logs lack some."""
    own = confirmable(run, requests, logs) if run.has_logs else []
    count = sum(not executions(run, r, logs) or was_emptied(run, r, logs) for r in own)
    if run.scenario["verify"]:
        missing = not_found(run)
        return None if count > 0 and missing == 0 else missing
    return count if count > 0 or (own and proves_writes(run, requests)) else None


def damaged_copies(run: Run, requests: list[Request]) -> set[int]:
    """Since `corrupt` began: bodies that no stub ever sent, of entries that had had no such body."""
    since = min((event["at"] for event in run.events["fault_applied"]
                 if run.scenario["faults"][event["fault"]]["kind"] == "corrupt"), default=NEVER)
    sent = {event["answer_hash"] for event in run.events["executed"]}
    past = [r for r in requests if r.ended < since]
    plain = {r.mix for r in past} - {r.mix for r in past if r.told not in sent}
    return {r.number for r in requests if since != NEVER and r.mix in plain and r.told not in sent}


def corrupted(run: Run, requests: list[Request], logs: dict[int, list[Event]]) -> Figure:
    """Successes whose body is none that the node says it sent. HEAD has no body to compare, and what
    was compressed on the way is another one."""
    bodies = [r for r in requests if r.success and r.told is not None and not r.facts.get("encoded")
              and run.scenario["requests"][r.mix]["method"] != "HEAD"]
    copies = damaged_copies(run, bodies)
    own = [r for r in bodies if r.answer is not None and r.number not in copies]
    if not run.has_logs or not (own or copies):
        return None
    count = len(copies)
    for request in own:
        has_status = any(e["status"] == request.status for e in logs[request.number])
        entries = [e for e in logs[request.number] if run.node(e) == request.node and e["method"] != "HEAD"]
        count += bool(entries) and not any(
            e["answer_hash"] == request.told for e in entries
            if not has_status or e["status"] < 400 or e["status"] == request.status)
    return count


# ---- What callers were told of a failure -------------------------------------------------------


def told_another_end(run: Run, request: Request, attempts: dict[int, Attempt]) -> bool:
    """Of a built-in client: did the request end in another way than the last of its attempts? That
    the time was up is true, and so is the status for which the client gave an attempt up."""
    own = [a for a in request.attempts if a.outcome not in GIVEN_UP]
    deadline = run.scenario.get("request_deadline_ns", 0)
    answer = attempts.get(request.answer) if request.answer is not None else None
    if (not own or (request.outcome == "timeout" and request.latency >= deadline)
            or (answer is not None and answer.outcome in GIVEN_UP)):
        return False
    last = max(attempt.end for attempt in own)
    return not any(a.end == last and a.outcome == request.outcome
                   and (a.outcome != "answer" or a.status == request.status) for a in own)


def told_an_older_status(request: Request, effects: list[Effect]) -> bool:
    """Of a client program: was its caller told the 5xx of one node, though another had answered with
    a different one since? Not where a node may have failed without a trace in its log."""
    if request.outcome != "answer" or request.status < 500 or not request.attempts:
        return False
    *earlier, last = sorted(request.attempts, key=lambda a: (a.start, a.sequence))
    one_by_one = all(a.end != NEVER and a.end <= last.start for a in earlier)
    heard = last.outcome == "answer" and last.status >= 500 and last.end <= request.ended
    traceless = any(e.start <= request.ended and e.end >= request.started
                    and (e.fault is None or e.fault.kind not in LEAVE_A_TRACE) for e in effects)
    return (heard and one_by_one and not traceless and last.status != request.status
            and any(a.outcome == "answer" and a.status == request.status for a in earlier))


def wrong_errors(run: Run, requests: list[Request], attempts: dict[int, Attempt],
                 effects: list[Effect]) -> Figure:
    """Failed requests whose caller was told another error than the last one met."""
    if not run.looked_into and (run.scenario["profile"] != "exec" or not run.has_logs):
        return None
    failed = [request for request in requests if request.failed and not request.open]
    return sum(told_another_end(run, request, attempts) if run.looked_into
               else told_an_older_status(request, effects) for request in failed)


def figures(run: Run, requests: list[Request], attempts: dict[int, Attempt],
            effects: list[Effect]) -> dict[str, Figure]:
    logs = by_request(run)
    return {
        "duplicates": duplicates(run, requests, logs),
        "lost": lost(run, requests, logs),
        "corrupted": corrupted(run, requests, logs),
        "wrong_errors": wrong_errors(run, requests, attempts, effects),
    }
