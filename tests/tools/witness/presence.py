"""Who was being served when a fault struck? docs/metrics.md, "Active". Of the built-in clients attempts
and beliefs tell; of any other client where its requests arrived."""

from __future__ import annotations

from . import streams
from .ability import Effect
from .faults import MAY_DRAIN, OF_THE_PROCESS, Fault
from .journal import NEVER, NOBODY, Event, Run, never
from .requests import Request

Moment = tuple[int, int]  # time and sequence number: what has the same time is in order, too
LATER_THAN_ALL = (NEVER, 0)
WINDOW_PER_NODE = 4
CALLS_APART = 100_000_000  # A node is told to be called at most once in 100 ms.
SHARES_SPAN = 1_000_000_000


def moment_of(event: Event) -> Moment:
    return event["at"], event["seq"]


class Client:
    """A built-in one: what is under way, and where it would send a request next."""

    def __init__(self, run: Run) -> None:
        self.run, self.callers = run, streams.read_callers(run)
        ends = {event["attempt"]: moment_of(event) for event in run.events["attempt_end"]}
        self.attempts = [(moment_of(event), ends.get(event["attempt"], LATER_THAN_ALL),
                          run.node(event)) for event in run.events["attempt"]
                         if event["purpose"] != "probe"]

    def last(self, word: str, moment: Moment, client: int | None = None) -> dict[int, Event]:
        """By node the latest event of a kind before that moment, in order."""
        found: dict[int, Event] = {}
        for event in self.run.events[word]:
            if moment_of(event) < moment and client in (None, event.get("client")):
                found.pop(self.run.node(event), None)
                found[self.run.node(event)] = event
        return found

    def chosen(self, client: int, moment: Moment) -> set[int]:
        """The nodes that may get one of its next requests."""
        nodes = set(range(len(self.run.nodes)))
        thinks = self.last("belief", moment, client)
        rotation = {n for n in nodes if n not in thinks or thinks[n]["belief"] == "healthy"}
        if not rotation:  # then it tries any
            return {node for node in nodes if thinks[node]["why"] != "isolated"}
        if self.run.scenario["order"] == "primary-first":
            active = [n for n in self.last("active", moment, client) if n in nodes]
            return {active[-1] if active else 0} | self.helpers(thinks, rotation, active, moment)
        held = self.held(client, moment, thinks)
        return rotation if held is None else {held}

    def helpers(self, thinks: dict[int, Event], rotation: set[int], active: list[int],
                moment: Moment) -> set[int]:
        """While the active node starts slowly, the first other one takes the rest."""
        node = active[-1] if active else 0
        since = thinks[node]["at"] if node in thinks else -NEVER
        is_slow = moment[0] - since < self.run.scenario.get("slow_start_ns", 0)
        return set(sorted(rotation - {node})[:1]) if is_slow else set()

    def held(self, client: int, moment: Moment, thinks: dict[int, Event]) -> int | None:
        """The operator's choice, where load is spread: until the node leaves the rotation."""
        orders = [event for event in self.run.events["command"]
                  if moment_of(event) < moment and event["client"] == client and event["done"]
                  and self.run.node(event) != NOBODY
                  and self.run.scenario["faults"][event["fault"]]["kind"] == "switch_to"]
        if not orders:
            return None
        node = self.run.node(orders[-1])
        return node if node not in thinks or thinks[node]["at"] <= orders[-1]["at"] else None

    def is_at(self, targets: set[int], moment: Moment) -> bool:
        if any(node in targets and start < moment <= end for start, end, node in self.attempts):
            return True
        named = {entry["node"] for entry in self.run.scenario["requests"] if "node" in entry}
        if named:
            return any(name in named and node in targets for node, name in enumerate(self.run.nodes))
        if not self.run.events["request"] and not streams.any_closed(self.callers, moment[0]):
            return False  # nobody looks for a node
        down = {node for node, event in self.last("node", moment).items()
                if event["state"] == "exited"}
        return any(self.chosen(client, moment) & targets - down
                   for client in range(self.run.scenario["clients"]))


class Arrivals:
    """Of any other client: which requests of callers had come to which node."""

    def __init__(self, run: Run, faults: tuple[Fault, ...] = ()) -> None:
        self.run, self.faults = run, faults
        self.ends = {event["request"]: moment_of(event) for event in run.events["request_end"]}
        came = [event for event in run.events["executed"] + run.events["arrived"]
                if event["request"] is not None
                and event["at"] < self.ends.get(event["request"], LATER_THAN_ALL)[0]]
        self.came = [(moment_of(event), event["request"], run.node(event))
                     for event in sorted(came, key=moment_of)]

    def unwatched(self) -> set[int]:
        """Nobody tells what reaches these programs: callers may be there."""
        watched = {self.run.node(event) for event in self.run.events["arrived"]}
        return {node for node, kind in enumerate(self.run.scenario["node_kinds"])
                if kind != "stub" and node not in watched}

    def called_in(self, start: int, end: int) -> set[int]:
        return {self.run.node(event) for event in self.run.events["called"]
                if start - CALLS_APART <= event["at"] < end}

    def left(self, moment: Moment) -> set[int]:
        """The nodes to which bytes came rarely or never during the last requests, if some came to another."""
        nodes = set(range(len(self.run.nodes)))
        made = sorted((event["at"], min(moment[0], self.ends.get(event["request"], (NEVER,))[0]))
                      for event in self.run.events["request"] if moment_of(event) < moment)
        window = WINDOW_PER_NODE * len(nodes)
        if len(made) < window or self.run.scenario["streams"]:
            return set()
        called = self.called_in(made[-window][0], moment[0])
        recent = max(window, sum(start >= moment[0] - SHARES_SPAN for start, _ in made))
        places = [self.called_in(*time) for time in made[-recent:]]
        rare = {node for node in nodes if called - {node} and places[-1] - {node}
                and 2 * len(nodes) * sum(node in place for place in places) <= recent}
        begun = [event["started"] for event in self.run.events["request"] if 0 <= event["at"]
                 and never(event["started"]) < moment[0] < self.ends.get(event["request"], (NEVER,))[0]]
        at_work = {self.run.node(event) for event in self.run.events["called"]
                   if any(-CALLS_APART <= event["at"] - start < CALLS_APART for start in begun)}
        return (nodes - called | rare) - at_work if called else set()

    def feeders(self, now: int, until: int) -> set[int]:
        """The nodes at which a stream may have been opened until then, by processes that live now."""
        exits = {self.run.node(event): event["at"] for event in self.run.events["node"]
                 if event["state"] == "exited" and event["at"] < now}
        return {self.run.node(event) for event in self.run.events["executed"] + self.run.events["called"]
                if exits.get(self.run.node(event), -NEVER) <= event["at"] < until
                and 0 <= self.run.node(event) < len(self.run.nodes)}

    def is_at(self, targets: set[int], moment: Moment) -> bool:
        nodes = range(len(self.run.nodes))
        callers = [] if self.run.events["request"] else streams.read_callers(self.run)
        if callers and streams.are_placed(callers, moment[0]):
            return False  # their events tell
        if callers and (feeders := self.feeders(moment[0], moment[0]) or self.feeders(moment[0], NEVER)):
            return feeders <= targets
        if callers and targets <= set(nodes) - self.unwatched():
            return False  # their streams lie on another port
        before = [(request, node) for at, request, node in self.came if at < moment]
        latest = dict(before)  # a request that was repeated elsewhere waits there now
        if any(node in targets and self.ends.get(request, LATER_THAN_ALL) >= moment
               for request, node in latest.items()):
            return True
        if targets & set(nodes) <= self.unwatched() & set(self.run.scenario.get("containers", [])):
            return False  # of such containers only disturbed callers tell
        if self.unwatched() & targets - self.left(moment):
            return True
        if not before:
            has_any_ended = any(at < moment[0] for at, _ in self.ends.values())
            return 0 in targets and not (has_any_ended and self.unwatched())
        since = self.last_return(targets, moment[0])
        there = [node in targets and at[0] >= since for at, _, node in self.came if at < moment]
        return before[-1][1] in targets or self.is_among(there[-WINDOW_PER_NODE * len(nodes):])

    def last_return(self, targets: set[int], now: int) -> int:
        """Turns from before a fault of the same node say nothing."""
        same = [fault for fault in self.faults if targets & set(fault.targets)]
        times = [f.cleared for f in same] + [f.effective for f in same if f.confirmed_by == "exit"]
        return max((at for at in times if at < now), default=-NEVER)

    @staticmethod
    def is_among(there: list[bool]) -> bool:
        """One there, with others elsewhere before and after it."""
        elsewhere = [place for place, is_there in enumerate(there) if not is_there]
        return bool(elsewhere) and True in there[elsewhere[0]:elsewhere[-1]]


# ---- Each fault --------------------------------------------------------------------------------


def sequence_of(run: Run, fault: Fault, at: int) -> int:
    """What followed from the fault at once has the same time, and a higher number."""
    return next((event["seq"] for word in ("fault_applied", "fault_effective")
                 for event in run.events[word]
                 if event["at"] == at and event["fault"] == fault.index), 0)


def strikes(run: Run, fault: Fault) -> list[Moment]:
    """Its onset, or its application before 0; and, of a node that was told to end, the signal: who
    leaves it before it refuses anybody has met the fault as well."""
    times = [fault.applied if fault.applied < 0 else fault.onset]
    if fault.kind in MAY_DRAIN and fault.applied < fault.onset:
        times.append(fault.applied)
    return [(at, sequence_of(run, fault, at)) for at in times]


def was_anybody_served(run: Run, requests: list[Request], at: int) -> bool:
    """A leader serves through the others, too. Before anybody was through nobody can tell."""
    successes = [request.ended for request in requests if request.success]
    ends = [event["at"] for event in run.events["request_end"]]
    return (min(successes, default=NEVER) <= at or min(ends, default=NEVER) > at
            or any(event["at"] < at and not event["dropped"] for event in run.events["stream_event"]))


def was_asked_meanwhile(run: Run, fault: Fault) -> bool:
    """Did the request of a client that nobody looks into arrive at a target while the fault held?"""
    return not run.looked_into and not streams.read_callers(run) and any(
        node in fault.targets and fault.onset <= at <= fault.cleared
        for (at, _), _, node in Arrivals(run).came)


def find_active(run: Run, requests: list[Request], faults: list[Fault]) -> None:
    """requests: those of the warm-up, too. Fills was_active of each fault."""
    who: Client | Arrivals = Client(run) if run.looked_into else Arrivals(run, tuple(faults))
    callers = streams.read_callers(run)
    for fault in faults:
        if not fault.opens:
            continue
        if fault.kind == "run":  # it may hit anything
            fault.was_active = True
            continue
        targets = set(fault.targets)
        for moment in strikes(run, fault):
            fault.was_active |= (
                was_anybody_served(run, requests, moment[0]) if fault.deposes
                else who.is_at(targets, moment) or streams.any_on(callers, targets, moment[0]))
        fault.was_active |= any(target.was_used for target in fault.targets.values())


# ---- Callers whom no node served ---------------------------------------------------------------


def lingers(run: Run, effects: list[Effect], effect: Effect, start: int, end: int) -> bool:
    """Is a program unable only as it was told to end, and has not yet? It may serve open connections."""
    return (not run.keeps_log(effect.node) and (effect.fault is None or effect.fault.kind in MAY_DRAIN)
            and any(other.node == effect.node and other.fault is not None and other.fault.kind in MAY_DRAIN
                    and other.fault.applied <= start and other.fault.effective >= end for other in effects))


def reached(run: Run, effects: list[Effect], requests: list[Request]) -> set[int]:
    """Requests that came to a node while it could answer them in time."""
    ends = {request.number: request.ended for request in requests}
    return {event["request"] for event in run.events["executed"] + run.events["arrived"]
            if event["at"] <= ends.get(event["request"], -NEVER)
            and not any(effect.node == run.node(event) and effect.disables()
                        and effect.start <= event["at"] and effect.end >= ends[event["request"]]
                        and not lingers(run, effects, effect, event["at"], ends[event["request"]])
                        for effect in effects)}


def seen_answered(run: Run, effects: list[Effect], requests: list[Request]) -> set[int]:
    """Requests whose answer a node was seen to give, while no fault kept that from the caller."""
    by_number = {request.number: request for request in requests}
    hindrances = [e for e in effects if e.disables() and e.fault and e.fault.acts_as not in OF_THE_PROCESS]
    return {event["request"] for event in run.events["replied"] + run.events["executed"]
            if (request := by_number.get(event["request"]))
            and event["at"] <= request.ended and event["status"] == request.status
            and not any(e.node == run.node(event) and e.start <= event["at"] <= e.end for e in hindrances)}


def is_unreached(run: Run, effects: list[Effect], requests: list[Request], onset: int,
                 end: int) -> bool:
    """Were callers answered meanwhile, though none of their requests came to a node? What was under way
    at the onset may have come to the dying one, so where others followed, they alone count."""
    if run.looked_into or Arrivals(run).unwatched():
        return False
    if any(onset <= event["at"] < end and not event["dropped"]
           for event in run.events["stream_event"]):
        return False
    came = reached(run, effects, requests)
    early = seen_answered(run, effects, requests) - came
    for start in (onset + run.slow, onset):
        own = [r for r in requests if r.due < end and r.ended >= start and r.number not in early]
        if any(request.answered for request in own):
            return not any(request.number in came for request in own)
    return False
