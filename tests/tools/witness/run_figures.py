"""The figures of a whole run that need no journal of beliefs or executions: metrics, nodes, lateness."""

from __future__ import annotations

from bisect import bisect_left
from collections import Counter, defaultdict
from collections.abc import Iterable

from . import load
from .ability import States
from .attempts import Attempt
from .disturbances import Disturbance
from .faults import Fault
from .journal import MS, NEVER, NOBODY, S, UNRECOVERED, Event, Figure, Run, rank
from .requests import UNJUDGED, Request

MILLION = 1_000_000
PERCENTILES = {"p50": 500, "p90": 900, "p99": 990, "p999": 999, "max": 1000}
HERD_ARRIVALS = 50
HERD_WINDOW_NS = 10 * MS
ASKED_EVERY_NS = 50 * MS  # so long a program may have been able before a question told


def ratio(part: int, whole: int) -> int | None:
    """In millionths, rounded down; None of nothing."""
    return part * MILLION // whole if whole else None


def summary(samples: Iterable[int]) -> dict[str, int | None]:
    ordered = sorted(samples)
    return {name: rank(ordered, per_mille) if ordered else None
            for name, per_mille in PERCENTILES.items()}


# ---- The client --------------------------------------------------------------------------------


def switches(requests: list[Request]) -> int | None:
    """For each client, changes of the serving node over its successes by due time."""
    served = defaultdict(list)
    for request in requests:
        if request.success and request.node != NOBODY:
            served[request.client].append(request.node)
    if not served:
        return None
    return sum(a != b for nodes in served.values() for a, b in zip(nodes, nodes[1:]))


def straggling(requests: list[Request], faults: list[Fault], order: Fault) -> int:
    """For how long a client that had not come to the named node yet was still served elsewhere."""
    until = min((fault.applied for fault in faults[faults.index(order) + 1:]
                 if not fault.was_idle or fault.was_active or set(fault.targets) & set(order.targets)),
                default=None)
    since = [r for r in requests if r.success and r.due >= order.applied and (until is None or r.due < until)]
    came = {r.client: r.due for r in reversed(since) if r.node in order.targets}
    return max((r.due - order.applied for r in since if r.due < came.get(r.client, r.due + 1)), default=0)


def switch_time(run: Run, requests: list[Request], faults: list[Fault]) -> Figure:
    """From `switch_to` to the first success on the node it names, of a request due since."""
    worst: Figure = None
    for fault in faults if run.tells_servers else []:
        if fault.kind != "switch_to":
            continue
        if fault.refused is not None:
            return None
        answers = [event["done"] for event in run.events["command"]
                   if event["fault"] == fault.index]
        served = [r.ended - fault.applied for r in requests
                  if r.success and r.due >= fault.applied and r.node in fault.targets]
        least = 0 if run.looked_into else straggling(requests, faults, fault)
        value = max(min(served), least) if served and answers else UNRECOVERED
        serving = {r.client: r.node for r in requests if r.success and r.ended < fault.applied}
        if value != UNRECOVERED and run.scenario["order"] == "primary-first" and all(
                serving.get(client, 0) in fault.targets for client in range(run.scenario["clients"])):
            continue  # nobody had to move
        if worst is None or value == UNRECOVERED or (worst != UNRECOVERED and value > worst):
            worst = value
    return worst


def arrivals(run: Run, attempts: Iterable[Attempt]) -> Iterable[tuple[int, int, int]]:
    """(node, start, lead): attempts of all kinds and openings of streams. A program is known to be
    able only by the next question: what it answered that much earlier was part of the rush."""
    for attempt in attempts:
        is_program = attempt.node != NOBODY and not run.keeps_log(attempt.node)
        yield (attempt.node, attempt.start,
               ASKED_EVERY_NS if is_program and not attempt.failed else 0)
    for event in run.events["stream_open"]:
        yield run.node(event), event["at"], 0


def herd(run: Run, attempts: dict[int, Attempt], states: States) -> int | None:
    """The largest share within 10 ms of the arrivals on a node in the first second that it is able
    again, or less if it does not stay so long."""
    largest = None
    came = list(arrivals(run, attempts.values()))
    for node, changes in enumerate(states):
        times = [time for time, _, _ in changes] + [NEVER]
        for place, (time, state, _) in enumerate(changes[1:], start=1):
            until = min(time + S, times[place + 1])
            starts = sorted(start for where, start, lead in came
                            if where == node and time <= start + lead < until)
            if state != "able" or len(starts) < HERD_ARRIVALS:
                continue
            rush = max(bisect_left(starts, start + HERD_WINDOW_NS) - first
                       for first, start in enumerate(starts))
            largest = max(largest or 0, rush * MILLION // len(starts))
    return largest


# ---- All metrics -------------------------------------------------------------------------------


def downtime(run: Run, requests: list[Request]) -> int:
    """Each request without a right answer in time stands for the time until the next to its address."""
    entries = run.scenario["requests"]
    addresses = ([[r for r in requests if r.mix == mix] for mix in range(len(entries))]
                 if "node" in entries[0] else [requests])
    down = [[r for r in own if r.latency > run.slow or not (r.success or r.cancelled)] for own in addresses]
    if "rate_changes" not in run.scenario:
        return load.span(run.scenario, 0, max(map(len, down)) * len(addresses))
    return max(sum(load.span(run.scenario, r.due, len(addresses)) for r in own) for own in down)


def counts(run: Run, requests: list[Request]) -> dict[str, Figure]:
    """How many of what. Where nobody could tell whether an answer was right, nobody knows how many
    successes there were."""
    sent = [request for request in requests if request.sent]
    successes = sum(request.success for request in requests)
    judged = all(request.service != UNJUDGED for request in requests)
    numbers = {r.number for r in requests}
    hung = sum(event["request"] in numbers for event in run.events["arrived"]) if run.has_logs else 0
    return {
        "downtime": downtime(run, requests) if requests and judged else None,
        "requests": len(requests),
        "successes": successes if judged else None,
        "answered_4xx": sum(r.answered_4xx for r in requests),
        "failed_requests": sum(r.failed and not r.unavoidable for r in requests),
        "cancelled": sum(r.cancelled for r in requests),
        "unavoidable": sum(r.unavoidable for r in requests),
        "success_ratio": (ratio(successes, sum(not r.cancelled for r in requests)) if judged
                          else None),
        "attempts_per_request": (ratio(sum(len(r.attempts) for r in requests) + hung, len(sent))
                                 if run.tells_servers else None),
    }


def latencies(requests: list[Request]) -> dict[str, Figure]:
    judged = all(request.service != UNJUDGED for request in requests)
    families = {
        "latency": [r.latency for r in requests if not r.cancelled],
        "latency_ok": [r.latency for r in requests if r.success and judged],
        "service": [r.ended - r.started for r in requests if r.sent and not r.cancelled],
    }
    return {f"{family}.{name}": value for family, samples in families.items()
            for name, value in summary(samples).items()}


def metrics(run: Run, requests: list[Request], attempts: dict[int, Attempt], faults: list[Fault],
            states: States) -> dict[str, Figure]:
    served = Counter(request.node for request in requests if request.success)
    shares = {"share." + name: ratio(served[node], sum(served.values())) if run.tells_servers
              else None for node, name in enumerate(run.nodes)}
    return counts(run, requests) | latencies(requests) | shares | {
        "switches": switches(requests) if run.scenario["order"] == "primary-first" else None,
        "switch_time": switch_time(run, requests, faults),
        "herd": herd(run, attempts, states),
    }


# ---- Nodes -------------------------------------------------------------------------------------


def first_attempt(request: Request) -> int:
    return min(request.attempts, key=lambda a: (a.start, a.sequence)).number


def of_attempts(run: Run, requests: list[Request], node: int) -> Event:
    pairs = [(r, a) for r in requests for a in r.attempts if a.node == node]
    return {
        "requests": len(pairs) if run.tells_servers else None,
        "failures": sum(a.failed for _, a in pairs) if run.looked_into else None,
        "retries": sum(a.purpose != "hedge" and a.number != first_attempt(r) for r, a in pairs)
        if run.looked_into else None,
        "hedges_won": sum(a.purpose == "hedge" and r.answer == a.number for r, a in pairs),
        "hedges_lost": sum(a.purpose == "hedge" and a.outcome == "beaten" for _, a in pairs),
        "latency": summary(max((run.drain_end if a.end == NEVER else a.end) - a.start, 0)
                           for _, a in pairs),
    }


def node_figures(run: Run, requests: list[Request], states: States) -> list[Event]:
    result = []
    for node, name in enumerate(run.nodes):
        believed = [event for event in run.events["belief"] if run.node(event) == node]
        ejections = [event for event in believed if event["belief"] == "failed"
                     and event["at"] >= 0 and event["why"] != "isolated"]  # by the operator
        result.append(of_attempts(run, requests, node) | {
            "name": name,
            "successes": sum(r.success and r.node == node for r in requests)
            if run.tells_servers else None,
            "ejections": len(ejections),
            "breaker_opened": sum(event["why"] == "breaker" for event in ejections),
            "states": [{"at_ms": time, "state": state, "why": why}
                       for time, state, why in states[node]],
            "believed": [{"at_ms": event["at"], "client": event["client"],
                          "state": event["belief"], "why": event["why"]} for event in believed],
        })
    return result


# ---- The harness itself ------------------------------------------------------------------------


class Lateness:
    """Delays of the harness: something was to happen at `planned` and did at `done`."""

    def __init__(self, run: Run, requests: list[Request], faults: list[Fault]) -> None:
        self.starts = [(r.due, r.started) for r in requests if r.sent]
        self.faults = [(t.planned, t.applied) for f in faults for t in f.targets.values()
                       if NEVER not in (t.planned, t.applied)]
        self.turns = [(e["at"] - e["lateness"], e["at"])
                      for word in ("turn", "stall") for e in run.events[word] if e["at"] >= 0]

    @staticmethod
    def summary(delays: Iterable[tuple[int, int]]) -> dict[str, int]:
        late = summary(done - planned for planned, done in delays)
        return {name: late[name] or 0 for name in ("p50", "p99", "max")}

    def of_run(self) -> int:
        return max((done - planned for planned, done in self.starts + self.turns), default=0)

    def of_disturbance(self, disturbance: Disturbance) -> int:
        """The largest that lies in its time or aftermath, or that the faults had which opened or
        joined it."""
        inside = [done - planned for planned, done in self.starts + self.turns + self.faults
                  if planned <= disturbance.aftermath_end and done >= disturbance.onset]
        own = [(f.effective if t.is_call and f.effective != NEVER else t.applied) - t.planned
               for f in disturbance.faults if f.disturbance is disturbance
               for t in f.targets.values() if NEVER not in (t.planned, t.applied)]
        return max(inside + own, default=0)


def harness_figures(run: Run, lateness: Lateness) -> Event:
    return {
        "resolution_ms": load.resolution(run.scenario) or None,
        "start_lateness_ms": lateness.summary(lateness.starts),
        "fault_lateness_ms": lateness.summary(lateness.faults),
        "turn_lateness_ms": lateness.summary(lateness.turns),
    } | ({"rate_changes": len(run.scenario["rate_changes"])} if "rate_changes" in run.scenario else {})
