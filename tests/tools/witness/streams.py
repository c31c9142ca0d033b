"""Long-lived callers: what each of them saw, when it was silent for too long, and its figures."""

from __future__ import annotations

from collections import Counter
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from . import load
from .journal import MS, NEVER, NOBODY, UNRECOVERED, Figure, Run

if TYPE_CHECKING:
    from .ability import Interval
    from .disturbances import Disturbance

UNDER_WAY_NS = 50 * MS
FIRST_SECONDS_NS = 2000 * MS


@dataclass
class Opening:
    number: int
    node: int
    start: int
    end: int = NEVER


@dataclass
class Caller:
    number: int
    entry: int  # of traffic.streams
    interval: int
    events: list[tuple[int, int, int]] = field(default_factory=list)  # time, number, node
    numbered: list[tuple[int, int, bool]] = field(default_factory=list)  # time, number, is a heartbeat
    messages: list[int] = field(default_factory=list)  # the times, with those of all heartbeats
    openings: list[Opening] = field(default_factory=list)

    def open_at(self, moment: int) -> list[Opening]:
        return [o for o in self.openings if o.start <= moment <= o.end]


@dataclass(eq=False)
class Silence:
    """Like a request: due an interval after the event before, ended by the next one."""

    caller: Caller
    due: int
    ended: int
    open: bool  # traffic ended first
    since: int
    disturbance: Disturbance | None = None


def first_fault_of(run: Run) -> int:
    return min((event["at"] for event in run.events["fault_applied"]),
               default=load.first_rise(run.scenario, NEVER))


def usual_events(run: Run, caller: Caller) -> tuple[list[int], int]:
    """The times of the events other than heartbeats that say what is usual, and when that past ends."""
    first_fault = first_fault_of(run)
    until = min(first_fault, load.any_rise(run.scenario, NEVER))
    until = FIRST_SECONDS_NS if until == NEVER else until
    times = [event["at"] for event in run.events["stream_event"]
             if event["stream"] == caller.number and not event["dropped"] and not event.get("heartbeat")]
    if sum(time < until for time in times) < 3:
        until = first_fault
    return [time for time in times if time < until], until


def hiccup(run: Run, caller: Caller, until: int) -> tuple[int, int]:
    """When the longest silence of the past began, and how much of it does not count."""
    times = [event["at"] for event in run.events["stream_event"]
             if event["stream"] == caller.number and not event["dropped"] and event["at"] < until]
    *others, (length, began) = sorted((later - earlier, earlier) for earlier, later in zip(times, times[1:]))
    usual = max([caller.interval] + [gap for gap, _ in others])
    return began, length - usual if length > 2 * usual else 0


def needs_no_heartbeats(run: Run, caller: Caller) -> bool:
    """Had three or more other events come while all was as usual, none of them late?"""
    times, until = usual_events(run, caller)
    if len(times) < 3:
        return False
    began, excess = hiccup(run, caller, until)
    return all(later - earlier - excess * (earlier <= began < later) <= run.slow + caller.interval
               for earlier, later in zip(times, times[1:] + [until]))


def read_callers(run: Run) -> list[Caller]:
    """With the events that reached them."""
    callers: list[Caller] = []
    for entry, stream in enumerate(run.scenario["streams"]):
        callers += [Caller(len(callers) + i, entry, stream["interval_ns"])
                    for i in range(stream["count"])]
    beating = {event["stream"] for event in run.events["stream_event"] if event.get("heartbeat")}
    regular = {number: needs_no_heartbeats(run, callers[number]) for number in beating}
    for event in run.events["stream_event"]:
        if not event["dropped"]:
            callers[event["stream"]].messages.append(event["at"])
        if not event["dropped"] and event["number"] > 0:
            callers[event["stream"]].numbered.append((event["at"], event["number"], "heartbeat" in event))
        if not event["dropped"] and not (event.get("heartbeat") and regular[event["stream"]]):
            callers[event["stream"]].events.append((event["at"], event["number"], run.node(event)))
    for event in run.events["stream_open"]:
        callers[event["stream"]].openings.append(
            Opening(event["opening"], run.node(event), event["at"]))
    for event in run.events["stream_end"]:
        for opening in callers[event["stream"]].openings:
            if opening.number == event["opening"]:
                opening.end = event["at"]
    return callers


def silences(run: Run, caller: Caller) -> list[tuple[int, int, bool]]:
    """From event to event since time 0, whatever their length; the last one is cut by the end."""
    before = [time for time, _, _ in caller.events if time < 0]
    times = [before[-1] if before else 0] + [time for time, _, _ in caller.events if time >= 0]
    pairs = [(a, b, False) for a, b in zip(times, times[1:])]
    return pairs + [(times[-1], run.traffic_end, True)]


def is_excused(run: Run, dark: list[Interval], caller: Caller, end: int, is_open: bool) -> bool:
    if is_open:
        return any(start <= end < light for start, light in dark)
    return any(start <= end <= light + run.slow + caller.interval for start, light in dark)


def are_silent_at_end(run: Run, callers: list[Caller]) -> bool:
    """Had one been silent for too long when traffic ended, dark or not?"""
    return any(is_open and end - start > run.slow + caller.interval
               for caller in callers for start, end, is_open in silences(run, caller))


def disturbed(run: Run, callers: list[Caller], dark: list[list[Interval]],
              light_moment: Callable[[list[Interval], int, int], int]) -> list[Silence]:
    """The silences that callers notice, by due time. dark: intervals by entry."""
    found = []
    for caller in callers:
        for start, end, is_open in silences(run, caller):
            own = dark[caller.entry]
            if (end - start <= run.slow + caller.interval
                    or is_excused(run, own, caller, end, is_open)):
                continue
            due = start + caller.interval
            found.append(Silence(caller, due, end, is_open, light_moment(own, due, run.slow)))
    return sorted(found, key=lambda silence: silence.due)


def is_blind(run: Run, caller: Caller) -> bool:
    """Did its numbers stop for good? On the same node they may pause as they did before, three times over."""
    numbered = [event for event in caller.events if event[1] > 0]
    if not numbered:
        return False
    (since, _, before), (until, _, after) = numbered[-1], caller.events[-1]
    _, usual_until = usual_events(run, caller)
    lull, latest = 0, caller.events[0][0]
    for time, number, _ in caller.events:
        if time < usual_until and before == after:
            lull, latest = max(lull, time - latest), time if number > 0 else latest
    return until - since > 3 * lull + run.slow + caller.interval


def reuses_numbers(run: Run, caller: Caller) -> bool:
    """Were the events of one of its openings dropped for longer than a silence may last?"""
    since, opening = NEVER, None
    for event in run.events["stream_event"]:
        if event["stream"] != caller.number:
            continue
        if not event["dropped"] or since == NEVER or event["opening"] != opening:
            since, opening = event["at"] if event["dropped"] else NEVER, event["opening"]
        elif event["at"] - since > run.slow + caller.interval:
            return True
    return False


def heartbeats_repeat(run: Run, caller: Caller) -> bool:
    """Had a heartbeat before the first fault the number of another message?"""
    past = [(number, beats) for time, number, beats in caller.numbered if time < first_fault_of(run)]
    counts = Counter(number for number, _ in past)
    return any(beats and counts[number] > 1 for number, beats in past)


def metrics(run: Run, callers: list[Caller]) -> dict[str, Figure]:
    lost = duplicated = 0
    numbered = False
    for caller in callers:
        of_events = [number for _, number, beats in caller.numbered if not beats]
        numbers = set(of_events) if heartbeats_repeat(run, caller) else {each[1] for each in caller.numbered}
        if of_events:
            numbered = True
            lost += max(numbers) - min(numbers) + 1 - len(numbers)
            duplicated += len(of_events) - len(set(of_events))
    known = numbered and not any(is_blind(run, caller) for caller in callers)
    gaps = [end - start for caller in callers for start, end, _ in silences(run, caller)]
    return {
        "stream_gap": max(gaps, default=None),
        "stream_lost": lost if (known and not any(reuses_numbers(run, c) for c in callers)) or lost else None,
        "stream_duplicated": duplicated if known or duplicated else None,
    }


# ---- Who was where -----------------------------------------------------------------------------


def node_at(caller: Caller, opening: Opening, moment: int) -> int:
    """A client program opens a stream once, and says with each event who serves it."""
    seen = [node for time, _, node in caller.events if time <= moment]
    return opening.node if opening.node != NOBODY or not seen else seen[-1]


def are_placed(callers: list[Caller], moment: int) -> bool:
    """Did the latest event of each name its node?"""
    seen = [[node for time, _, node in caller.events if time <= moment] for caller in callers]
    return all(nodes and nodes[-1] != NOBODY for nodes in seen)


def any_on(callers: list[Caller], targets: set[int], moment: int) -> bool:
    """Was a stream open on one of the targets?"""
    return any(node_at(caller, opening, moment) in targets
               for caller in callers for opening in caller.open_at(moment))


def any_closed(callers: list[Caller], moment: int) -> bool:
    """Did one look for a node?"""
    return any(not caller.open_at(moment) for caller in callers)


def was_on_target(caller: Caller, disturbance: Disturbance) -> bool:
    """A fault that closes connections may have sent the stream on before its onset."""
    at = disturbance.onset
    if disturbance.kind == "fault" and any(f.kind in ("refuse", "reset") for f in disturbance.faults[:1]):
        at = min(at, disturbance.faults[0].applied)
    return any(node_at(caller, opening, at) in disturbance.targets
               for opening in caller.openings if opening.start <= disturbance.onset and opening.end >= at)


def any_unheard(callers: list[Caller], disturbance: Disturbance) -> bool:
    """Did one never speak again whose node was struck, but for what may have been under way?"""
    onset, targets = disturbance.onset, disturbance.targets
    return any(was_on_target(caller, disturbance)
               and not any(time >= onset + UNDER_WAY_NS or (time >= onset and node not in targets)
                           for time, _, node in caller.events)
               for caller in callers)


def switchover(run: Run, callers: list[Caller], silent: list[Silence],
               disturbance: Disturbance) -> Figure:
    """From the onset until the worst stream that was on a target gets events from elsewhere."""
    found = []
    if disturbance.kind != "fault" or not set(range(len(run.nodes))) - disturbance.targets:
        return None
    for caller in callers:
        if not was_on_target(caller, disturbance):
            continue
        until = disturbance.end
        if all(fault.acts_as in ("restart", "upgrade") for fault in disturbance.faults):
            until = next((time for time, _, _ in caller.events if time > until), until)
        elsewhere = [time for time, _, node in caller.events
                     if disturbance.onset <= time <= until and node not in disturbance.targets]
        if elsewhere:
            found.append(elsewhere[0] - disturbance.onset)
        elif any(s.caller is caller and s.disturbance is disturbance
                 and s.due < disturbance.end for s in silent):
            return UNRECOVERED
    return max(found, default=None)
