"""What clients said of the nodes when they were asked, beside what was so."""

from __future__ import annotations

from collections import defaultdict
from collections.abc import Iterable

from .ability import Effect, States
from .attempts import Attempt
from .faults import Fault
from .journal import NEVER, NOBODY, S, Event, Run
from .requests import Request

HEALTH = {"method": "GET", "path": "/api/health"}
RECORDS_MAX = 1000
RECORDED_NODES = 20_000


def polls(run: Run) -> list[tuple[int, int, list[Event]]]:
    """(time, client, events of its nodes) of each answer while there was traffic, by time."""
    found: dict[tuple[int, int], list[Event]] = {}
    for event in run.events["status"]:
        if 0 <= event["at"] < run.traffic_end:
            found.setdefault((event["at"], event["client"]), []).append(event)
    return [(at, client, told) for (at, client), told in found.items()]


def active(told: list[Event]) -> str | None:
    return next((event["node"] for event in told if event["active"]), None)


# ---- The nodes ---------------------------------------------------------------------------------


class Truth:
    """What could be known of the nodes from outside."""

    def __init__(self, faults: list[Fault], effects: list[Effect], states: States,
                 attempts: dict[int, Attempt]) -> None:
        self.states = states
        self.isolations = [f for f in faults if f.kind == "isolate"]
        self.visible = [e for e in effects if e.disables() and e.blocks(HEALTH)]
        self.failures = defaultdict(list)  # by client and node
        for attempt in attempts.values():
            if attempt.request is not None and attempt.end != NEVER and attempt.failed:
                self.failures[attempt.client, attempt.node].append(attempt.end)

    def read_logs(self, run: Run, requests: list[Request]) -> None:
        """The errors that stubs gave a program stand for its attempts."""
        clients = {request.number: request.client for request in requests}
        for event in run.events["executed"]:
            if event["status"] >= 500 and event["request"] in clients:
                self.failures[clients[event["request"]], run.node(event)].append(event["at"])

    def stretch(self, node: int, at: int) -> tuple[int, int, str]:
        """Since when, until when, and what the node is able to do then."""
        times = [time for time, _, _ in self.states[node]] + [NEVER]
        place = max(i for i, time in enumerate(times[:-1]) if i == 0 or time <= at)
        return times[place], times[place + 1], self.states[node][place][1]

    def wrong_since(self, client: int, node: int, at: int, belief: str) -> int | None:
        """From when on it was to be seen that this is wrong; None: it is not, or was not yet."""
        begin, end, state = self.stretch(node, at)
        if belief == "failed" and state == "able" and not any(
                node in f.targets and f.applied <= at < f.cleared for f in self.isolations):
            return max(begin, 0)
        if belief != "healthy" or state != "unable":
            return None
        seen = [max(e.start, begin) for e in self.visible
                if e.node == node and e.start < end and e.end > begin]
        seen += [time for time in self.failures[client, node] if begin <= time < end]
        seen = [time for time in seen if time <= at]
        return max(min(seen), 0) if seen else None


def stale_of_node(run: Run, truth: Truth, client: int, node: int,
                  told: list[tuple[int, str]]) -> Iterable[int]:
    """told: (time, belief) of each poll. The lengths of the stretches in which it was wrong."""
    judged = [(at, truth.wrong_since(client, node, at, belief)) for at, belief in told]
    since = None
    for place, (at, wrong) in enumerate(judged):
        end = truth.stretch(node, at)[1]
        if wrong is None:
            since = None
            continue
        if since is None:
            earlier = place > 0 and judged[place - 1][0] >= wrong
            since = at if earlier else wrong
        right = next((time for time, other in judged[place + 1:] if other is None), NEVER)
        yield min(right, end, run.traffic_end) - since
        if place + 1 < len(judged) and judged[place + 1][0] >= end:
            since = None


# ---- The active node ---------------------------------------------------------------------------


def is_idle(node: str, successes: list[tuple[int, list[str]]], at: int) -> bool:
    """Others served in the second before and the second after, and that node did not."""
    before = [served for time, served in successes if at - S < time <= at]
    after = [served for time, served in successes if at < time <= at + S]
    return bool(before) and bool(after) and not any(node in served for served in before + after)


def stale_of_active(run: Run, told: list[tuple[int, str | None]],
                    successes: list[tuple[int, list[str]]]) -> Iterable[int]:
    """told: (time, node or None) of each poll."""
    since = None
    for at, node in told:
        wrong = node is not None and is_idle(node, successes, at)
        if not wrong and since is not None:
            yield at - since
        since = None if not wrong else at if since is None else since
    if since is not None:
        yield run.traffic_end - since


def stale(run: Run, truth: Truth, requests: list[Request]) -> int | None:
    """requests: those of the warm-up, too."""
    answers = polls(run)
    if not answers:
        return None
    successes, of_node, of_active = defaultdict(list), defaultdict(list), defaultdict(list)
    for request in sorted(requests, key=lambda request: request.ended):
        if request.success and request.node != NOBODY:
            successes[request.client].append((request.ended, [run.nodes[request.node]]))
        elif request.success and not run.tells_servers:
            able = [name for node, name in enumerate(run.nodes)
                    if truth.stretch(node, request.ended)[2] != "unable"]
            successes[request.client].append((request.ended, able))
    for at, client, told in answers:
        of_active[client].append((at, active(told)))
        for event in told:
            of_node[client, run.node(event)].append((at, event["belief"]))
    found = [0]
    for (client, node), said in of_node.items():
        found.extend(stale_of_node(run, truth, client, node, said))
    for client, said in of_active.items():
        found.extend(stale_of_active(run, said, successes[client]))
    return max(found)


# ---- For the report ----------------------------------------------------------------------------


def figures(run: Run) -> Event:
    """Entries where a client did not say what it had said before, and how many were left out."""
    last: dict[int, tuple[str | None, list[tuple[str, str]]]] = {}
    entries: list[Event] = []
    left_out = nodes = 0
    for at, client, told in polls(run):
        said = (active(told), [(event["node"], event["belief"]) for event in told])
        if last.get(client) != said:
            nodes += len(told)
            if len(entries) < RECORDS_MAX and nodes <= RECORDED_NODES:
                entries.append({
                    "at_ms": at, "client": client, "active": said[0],
                    "nodes": [{"name": event["node"], "state": event["belief"],
                               "latency_ms": NEVER if event["latency"] is None
                               else event["latency"]} for event in told]})
            else:
                left_out += 1
        last[client] = said
    return {"status": entries, "status_left_out": left_out}
