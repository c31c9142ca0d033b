"""Which requests were disturbed, and which disturbances there were. docs/metrics.md, "Dark time",
"Disturbances" and "Quiet, recovered, switchover"."""

from __future__ import annotations

from bisect import bisect_left
from collections.abc import Iterable
from dataclasses import dataclass, field
from typing import Union

from . import presence, streams
from .ability import Effect, Interval, common, united
from .faults import MAY_DRAIN, Fault
from .journal import MS, NEVER, S, Run
from .requests import Request

QUIET_NS = S
QUIET_REQUESTS = 10
MISSED_MIN = 10
SAME_RECOVERY_NS = MS

Disturbed = Union[Request, streams.Silence]


# ---- Requests in the light of dark time --------------------------------------------------------


def light_moment(dark: list[Interval], start: int, amount: int) -> int:
    """The moment at which that much time outside the dark has passed since start."""
    moment = start + amount
    for d_start, d_end in dark:
        if d_end > start and d_start < moment:
            moment += d_end - max(d_start, start)
    return moment


def is_excused(run: Run, dark: list[Interval], request: Request) -> bool:
    if not request.sent:
        return any(start <= request.due <= end for start, end in dark)
    if request.open:
        return any(start <= run.drain_end < end for start, end in dark)
    return any(start <= request.ended <= end + run.slow for start, end in dark)


def classify(run: Run, requests: list[Request], dark: list[list[Interval]]) -> None:
    for request in requests:
        own = dark[request.mix]
        if not request.failed and request.latency <= run.slow:
            continue
        if is_excused(run, own, request):
            request.unavoidable = True
        else:
            request.disturbed = True
            request.since = light_moment(own, request.due, run.slow)
            if not request.sent:
                request.since = request.due
            elif request.failed:
                request.since = min(request.since, request.ended)


# ---- Disturbances ------------------------------------------------------------------------------


@dataclass
class Recovery:
    """Have callers recovered between onset and end?"""

    recovered: bool
    quiet: bool
    last_end: int
    relapses: int


@dataclass(eq=False)
class Disturbance:
    kind: str
    onset: int
    end: int
    faults: list[Fault] = field(default_factory=list)
    targets: set[int] = field(default_factory=set)
    was_active: bool = True
    cut: bool = False  # its end is the onset of the next one
    swallowed: bool = False
    unreached: bool = False  # callers were answered, and by no node
    recovery: Recovery = field(default_factory=lambda: Recovery(False, False, 0, 0))
    calm_from: int | None = None  # where quiet may begin, if not at the onset
    aftermath_end: int = 0  # of the harm that came only after its end; end if there was none

    def touches(self, start: int, end: int) -> bool:
        return start < self.end and end >= self.onset


class Scene:
    """All that disturbances are made of."""

    def __init__(self, run: Run, requests: list[Request], all_requests: list[Request],
                 faults: list[Fault], effects: list[Effect], dark: list[list[Interval]]) -> None:
        self.all_requests = all_requests  # those of the warm-up, too
        self.run, self.requests, self.faults, self.effects = run, requests, faults, effects
        mixes = len(run.scenario["requests"])
        used = {request.mix for request in requests} | set(range(mixes, len(dark)))
        self.callers = streams.read_callers(run)
        self.silences = streams.disturbed(run, self.callers, dark[mixes:], light_moment)
        self.dark_ends = {end for mix in used for _, end in dark[mix]}
        self.any_dark = united(interval for mix in used for interval in dark[mix])
        self.dark = [(-NEVER, NEVER)] if used else []  # for everybody
        for mix in used:
            self.dark = common(self.dark, dark[mix])
        self.disturbed: list[Disturbed] = [r for r in requests if r.disturbed]
        self.disturbed += self.silences
        self.dues = [request.due for request in requests
                     if not request.unavoidable and not request.cancelled]
        if not requests:
            self.dues = sorted(time for caller in self.callers for time in caller.messages
                               if time <= caller.events[-1][0])
        self.successes = [request for request in requests if request.success]


def is_quiet(scene: Scene, start: int, end: int) -> bool:
    """Requests that are unavoidable or cancelled tell of no quiet."""
    due = bisect_left(scene.dues, end) - bisect_left(scene.dues, start)
    return end - start >= QUIET_NS and due >= QUIET_REQUESTS


def belongs(disturbance: Disturbance, request: Disturbed) -> bool:
    """To the first disturbance that any moment of its life touches; but what the opening of the
    next one disturbed is the next one's."""
    if request.disturbance is not None or not disturbance.touches(request.due, request.ended):
        return False
    return not (disturbance.cut and request.since > disturbance.end)


def judge(scene: Scene, disturbance: Disturbance) -> Recovery:
    """Walks from stretch to stretch; a disturbed request or dark time ends one."""
    own = [r for r in scene.disturbed if belongs(disturbance, r)]
    quiet_from, relapses = walk(scene, disturbance, own, disturbance.end)
    before = [r for r in own if quiet_from is None or r.due < quiet_from]
    in_time = all(not r.open and r.ended < disturbance.end for r in before)
    return Recovery(recovered=quiet_from is not None and in_time, quiet=quiet_from is not None,
                    last_end=max([disturbance.onset] + [r.ended for r in before]),
                    relapses=relapses)


def judge_calm(scene: Scene, disturbance: Disturbance) -> Recovery:
    """Of a program that served on after its signal: if nobody was disturbed, and nothing dark, from the
    signal to the end, callers were quiet all the while."""
    opener = disturbance.faults[0] if disturbance.kind == "fault" else None
    if opener and opener.kind in MAY_DRAIN and 0 <= opener.applied < disturbance.onset:
        whole = Disturbance("fault", opener.applied, disturbance.end, cut=disturbance.cut)
        if (is_quiet(scene, whole.onset, whole.end)
                and not any(belongs(whole, r) for r in scene.disturbed)
                and not any(start < whole.end and end > whole.onset for start, end in scene.any_dark)):
            disturbance.calm_from = whole.onset
            return Recovery(True, True, disturbance.onset, 0)
    return judge(scene, disturbance)


def walk(scene: Scene, disturbance: Disturbance, own: Iterable[Disturbed],
         end: int) -> tuple[int | None, int]:
    """Where the first quiet stretch begins, None without one, and the relapses up to end."""
    onset = disturbance.onset if disturbance.calm_from is None else disturbance.calm_from
    breaks = [(r.due, r.ended if isinstance(r, streams.Silence) else r.due + 1, True)
              for r in own if r.due >= onset]
    breaks += [(onset, s.ended, False) for s in scene.silences
               if s.due < onset < s.ended and not (disturbance.cut and s.since > end)]
    breaks += [(max(dark, onset), min(light, end), False) for dark, light in scene.dark
               if dark < end and light > onset]
    quiet_from, after_quiet, relapses, start = None, False, 0, onset
    for break_start, break_end, is_request in sorted(breaks) + [(end, end, False)]:
        if is_quiet(scene, start, break_start):
            quiet_from = start if quiet_from is None else quiet_from
            after_quiet = True
        if is_request and after_quiet:
            relapses += 1
            after_quiet = False
        start = max(start, break_end)
    return quiet_from, relapses


def add_aftermath(scene: Scene, disturbance: Disturbance, until: int) -> None:
    """What is disturbed between its end and the next onset, and belongs to none, is its doing."""
    after = [r for r in scene.disturbed
             if r.disturbance is None and disturbance.end <= r.due < until]
    disturbance.aftermath_end = max([disturbance.end] + [r.ended for r in after])
    for request in after:
        request.disturbance = disturbance
    if after:
        own = [r for r in scene.disturbed if r.disturbance is disturbance]
        _, disturbance.recovery.relapses = walk(scene, disturbance, own, until)


def openings(scene: Scene) -> list[tuple[int, Fault | None]]:
    """Each fault that opens, and None for each recovery, in order; recoveries first."""
    found: list[tuple[int, int, Fault | None]] = [
        (fault.onset, 1, fault) for fault in scene.faults
        if fault.opens and fault.onset < scene.run.traffic_end]
    ends = sorted(end for end in scene.dark_ends if 0 < end < scene.run.traffic_end)
    for place, end in enumerate(ends):
        if place + 1 == len(ends) or ends[place + 1] - end > SAME_RECOVERY_NS:
            found.append((end, 0, None))
    return [(time, fault) for time, _, fault in sorted(found, key=lambda opening: opening[:2])]


def is_operating(disturbance: Disturbance, at: int) -> bool:
    return any(fault.kind == "run" and at < fault.cleared for fault in disturbance.faults)


def is_swallowed(scene: Scene, disturbance: Disturbance) -> bool:
    """Dark before there was time to recover: the recovery that follows is judged instead. Where it
    was dark for some callers alone, the others are judged, if any of them was disturbed."""
    dark, any_dark = ([start for start, end in intervals
                       if end > disturbance.onset and start < disturbance.end]
                      for intervals in (scene.dark, scene.any_dark))
    if disturbance.recovery.recovered:
        return False
    if dark:
        return not is_quiet(scene, disturbance.onset, dark[0])
    return bool(any_dark) and disturbance.recovery.last_end == disturbance.onset


def find_disturbances(scene: Scene) -> list[Disturbance]:
    found: list[Disturbance] = []

    def close(disturbance: Disturbance) -> None:
        disturbance.recovery = judge_calm(scene, disturbance)
        for request in scene.disturbed:
            if belongs(disturbance, request):
                request.disturbance = disturbance

    for onset, fault in openings(scene):
        running = found[-1] if found and found[-1].end >= onset else None
        if running and not fault and onset < running.end and is_operating(running, onset):
            continue
        if running and fault and onset < running.end and (
                is_operating(running, onset) or has_to_recover(scene, running, onset)):
            join(running, fault, scene.run.traffic_end)
            let_last_lead(scene, running)
            continue
        if running:
            running.end, running.cut = onset, True
        if found:
            close(found[-1])
        found.append(open_fault(scene, fault, onset) if fault else open_recovery(scene, onset))
    if found:
        close(found[-1])
    for disturbance, following in zip(found, [*found[1:], None]):
        add_aftermath(scene, disturbance, following.onset if following else scene.run.traffic_end)
    find_missed(scene, found)
    for disturbance in found:
        settle(scene, disturbance)
    return found


def find_missed(scene: Scene, disturbances: list[Disturbance]) -> None:
    """Whom callers missed was being used. Nodes: ten of them are no accident of the machine."""
    for disturbance in disturbances:
        missed = sum(r.disturbance is disturbance and r.due < disturbance.end for r in scene.disturbed)
        served = presence.was_anybody_served(scene.run, scene.all_requests, disturbance.onset)
        for fault in disturbance.faults if disturbance.kind == "fault" else []:
            fault.was_idle = not fault.was_active
        if disturbance.kind == "fault" and served and missed > 0:
            for fault in disturbance.faults:
                hits_service = any(node >= len(scene.run.nodes) for node in fault.targets)
                fault.was_active |= (hits_service or missed >= MISSED_MIN
                                     or presence.was_asked_meanwhile(scene.run, fault))


def settle(scene: Scene, disturbance: Disturbance) -> None:
    """Is it to be judged, and is there anything to measure?"""
    disturbance.swallowed = is_swallowed(scene, disturbance)
    disturbance.was_active = not disturbance.swallowed and met_callers(disturbance)
    disturbance.unreached = presence.is_unreached(scene.run, scene.effects, scene.requests,
                                                  disturbance.onset, disturbance.end)


def met_callers(disturbance: Disturbance) -> bool:
    return disturbance.kind == "recovery" or any(f.was_active for f in disturbance.faults)


def has_to_recover(scene: Scene, running: Disturbance, moment: int) -> bool:
    """Judged as if it ended at that moment. From a fault that met nobody there is nothing to recover,
    unless somebody is disturbed all the same."""
    so_far = judge(scene, Disturbance(running.kind, running.onset, moment, cut=True))
    return not so_far.recovered and (met_callers(running) or so_far.last_end > running.onset)


def open_fault(scene: Scene, fault: Fault, onset: int) -> Disturbance:
    disturbance = Disturbance("fault", onset, min(fault.cleared, scene.run.traffic_end), [fault],
                              set(fault.targets))
    fault.disturbance = disturbance
    return disturbance


def open_recovery(scene: Scene, onset: int) -> Disturbance:
    """Its targets are the nodes on which something was cleared within the last millisecond, its
    faults those cleared last on them."""
    over = [e for e in scene.effects if e.end <= onset and not e.drains
            and e.node < len(scene.run.nodes)]
    targets = {effect.node for effect in over if effect.end >= onset - SAME_RECOVERY_NS}
    faults = []
    for node in targets:
        own = [e for e in over if e.node == node and e.fault is not None]
        faults += [e.fault for e in own if e.end == max(effect.end for effect in own)]
    return Disturbance("recovery", onset, scene.run.traffic_end,
                       [fault for fault in scene.faults if fault in faults], targets)


def join(running: Disturbance, fault: Fault, traffic_end: int) -> None:
    running.faults.append(fault)
    running.targets |= set(fault.targets)
    running.end = min(max(running.end, fault.cleared), traffic_end)
    fault.disturbance = running


def let_last_lead(scene: Scene, running: Disturbance) -> None:
    """The clock starts anew with a fault that joins only slight ones, if nobody was disturbed yet."""
    *earlier, last = running.faults
    so_far = judge(scene, Disturbance(running.kind, running.onset, last.onset, cut=True))
    if (running.kind == "fault" and last.was_active and not last.is_slight
            and all(fault.is_slight for fault in earlier) and so_far.last_end == running.onset):
        running.onset, running.faults = last.onset, [last, *earlier[1:], earlier[0]]


def assign(scene: Scene, disturbances: list[Disturbance]) -> None:
    """What was not disturbed belongs to the first disturbance that its life touches."""
    for request in scene.requests:
        if not request.disturbed:
            request.disturbance = next(
                (d for d in disturbances if d.touches(request.due, request.ended)), None)
