"""The figures of each disturbance. docs/metrics.md, "Quiet, recovered, switchover"."""

from __future__ import annotations

from collections.abc import Iterable

from . import streams
from .ability import States
from .disturbances import SAME_RECOVERY_NS, Disturbance, Scene
from .failback import failback
from .faults import MAY_DRAIN
from .journal import NEVER, NOBODY, UNRECOVERED, Event, Figure, Run

NOT_MEASURED = ("switchover_ms", "first_success_ms", "detection_ms", "outage_ms", "worst_latency_ms",
                "failed_requests", "slow_requests", "relapses", "failback_ms",
                "stream_switchover_ms")  # where no request reached a node


def disabled(run: Run, disturbance: Disturbance) -> set[int]:
    """Nodes that its faults left unable as a whole, unless only spares were, beside a node that served."""
    met = [fault for fault in disturbance.faults if not fault.was_idle]
    if disturbance.kind == "recovery" or (met and not any(fault.disables() for fault in met)):
        return set()
    return {node for fault in disturbance.faults if fault.disables()
            for node in fault.targets if node < len(run.nodes)}


def first_success(scene: Scene, disturbance: Disturbance) -> int | None:
    """From the onset to the first success, served by another node, of a request that was on the
    target or was due after the onset. Where nodes are unable, one that is only slower is another."""
    missed = disabled(scene.run, disturbance) or disturbance.targets
    return min((r.ended - disturbance.onset for r in scene.successes
                if r.node != NOBODY and r.node not in missed
                and disturbance.onset <= r.ended <= disturbance.end
                and (r.due >= disturbance.onset or any(
                    attempt.node in missed and attempt.end > disturbance.onset
                    for attempt in r.attempts))), default=None)


def given_up(scene: Scene, disturbance: Disturbance, nodes: set[int], onset: int) -> int | None:
    """Of each client the first time that it gave up one of the nodes; of those the last. A node that was
    told to end may be given up before callers could notice anything: that took no time."""
    first: dict[int, int] = {}
    begun = disturbance.onset
    if disturbance.kind == "fault":
        begun = min([begun] + [fault.applied for fault in disturbance.faults])
    for event in scene.run.events["belief"]:
        if (event["belief"] == "failed" and scene.run.node(event) in nodes
                and begun <= event["at"] < disturbance.end):
            first.setdefault(event["client"], max(event["at"] - onset, 0))
    return max(first.values(), default=None)


def detection(scene: Scene, disturbance: Disturbance) -> int | None:
    """Of faults that joined each has to be noticed at a node where a request went badly, if it has one."""
    found = [given_up(scene, disturbance, disturbance.targets, disturbance.onset)]
    if disturbance.kind == "fault" and len(disturbance.targets) > 1:
        attempts = [a for r in scene.requests for a in r.attempts if a.purpose == "request"
                    and (a.outcome != "answer" or a.status >= 500 or a.end - a.start > scene.run.slow)]
        for fault in disturbance.faults:
            hurtful = {a.node for a in attempts
                       if a.node in fault.targets and a.end >= fault.onset and a.start < fault.cleared}
            found += [given_up(scene, disturbance, hurtful, fault.onset)] if hurtful else []
    known = [time for time in found if time is not None]
    return max(known) if len(known) == len(found) else None


def outage(answers: Iterable[int], traffic_end: int, onset: int, end: int) -> int | None:
    """The longest gap between successive answers that overlaps onset..end."""
    times = [0] + [time for time in answers if time < traffic_end] + [traffic_end]
    gaps = [b - a for a, b in zip(times, times[1:])
            if (a < end and b > onset) or (onset == end and a <= onset <= b)]
    return max(gaps, default=None)


def outage_begins(scene: Scene, disturbance: Disturbance) -> int:
    """The dark time that a recovery ends is part of its outage."""
    ended = [start for start, end in scene.dark if end >= disturbance.onset - SAME_RECOVERY_NS]
    return min([disturbance.onset] + (ended[:1] if disturbance.kind == "recovery" else []))


# ---- Switchover --------------------------------------------------------------------------------


def needs_another(run: Run, disturbance: Disturbance) -> bool:
    """Did a fault leave nodes unable, is there any other node, and does anybody know who serves?"""
    return run.tells_servers and 0 < len(disabled(run, disturbance)) < len(run.nodes)


def served_until(scene: Scene, disturbance: Disturbance) -> int:
    """A program that was told to end may serve on for a while: until then callers need nobody else."""
    return max([disturbance.onset] + [
        request.ended for fault in disturbance.faults if fault.kind in MAY_DRAIN
        for request in scene.successes
        if request.node in fault.targets and not scene.run.keeps_log(request.node)
        and request.ended <= fault.effective])


def switchover(scene: Scene, disturbance: Disturbance,
               first: int | None) -> tuple[Figure, str | None]:
    """How long it took, and why callers did not recover."""
    recovery = disturbance.recovery
    if disturbance.swallowed:
        return UNRECOVERED, "dark"
    if not recovery.recovered:
        return UNRECOVERED, ("a request was still open at the end" if recovery.quiet
                             else "no quiet second before the end")
    took = recovery.last_end - disturbance.onset
    spreads = scene.run.scenario["order"] != "primary-first"
    if spreads or not scene.requests or not needs_another(scene.run, disturbance):
        return took, None
    if first is None:
        return UNRECOVERED, "nobody else served"
    return max(took, disturbance.onset + first - served_until(scene, disturbance)), None


# ---- All of them -------------------------------------------------------------------------------


def served_by(scene: Scene, disturbance: Disturbance) -> list[str]:
    """Nodes that served its requests, in the order of their first success."""
    first: dict[int, int] = {}
    for request in sorted(scene.successes, key=lambda r: (r.ended, r.due)):
        if (request.disturbance is disturbance and request.node != NOBODY
                and request.due < disturbance.end):
            first.setdefault(request.node, request.ended)
    return [scene.run.nodes[node] for node in first]


def of_requests(scene: Scene, disturbance: Disturbance) -> Event:
    own = [r for r in scene.requests if r.disturbance is disturbance]
    return {
        "worst_latency_ms": max((r.latency for r in own if not r.unavoidable
                                 and (r.disturbed or not r.cancelled)), default=None),
        "failed_requests": sum(r.disturbed and r.failed for r in own),
        "slow_requests": sum(r.disturbed and not r.failed for r in own),
    }


def figures(scene: Scene, disturbance: Disturbance, states: States) -> Event:
    """Everything that a report tells of one disturbance, times in nanoseconds."""
    run, onset, end = scene.run, disturbance.onset, disturbance.end
    spreads = run.scenario["order"] != "primary-first"
    first = None if spreads else first_success(scene, disturbance)
    took, why = switchover(scene, disturbance, first)
    answers = sorted(r.ended for r in scene.requests if r.success)
    successes = [(r.node, r.started, r.ended) for r in scene.successes]
    found = of_requests(scene, disturbance) | {
        "switchover_ms": took,
        "first_success_ms": first,
        "detection_ms": detection(scene, disturbance),
        "outage_ms": outage(answers, run.traffic_end, outage_begins(scene, disturbance),
                            end) if scene.requests else None,
        "relapses": disturbance.recovery.relapses,
        "failback_ms": (failback(scene, disturbance, states, successes)
                        if run.tells_servers and scene.requests else None),
        "stream_switchover_ms": streams.switchover(run, scene.callers, scene.silences,
                                                   disturbance),
    }
    if disturbance.unreached:
        found, why = dict.fromkeys(NOT_MEASURED), "no request reached a node"
    for operation in (fault for fault in disturbance.faults if fault.kind == "run"):
        found |= dict.fromkeys(("switchover_ms", "first_success_ms", "relapses"))
        why = "the operation was not over" if operation.cleared == NEVER else None
    return found | {
        "kind": disturbance.kind,
        "faults": [fault.id for fault in disturbance.faults],
        "targets": [name for node, name in enumerate(run.processes) if node in disturbance.targets],
        "was_active": disturbance.was_active,
        "onset_ms": onset,
        "end_ms": end,
        "recovered": why is None,
        "unrecovered_why": why,
        "served_by": served_by(scene, disturbance),
    }
