"""first_success, outage and failback as the nodes saw them: from their execution logs and the times
of the faults alone, without a word from the client.

A log tells when a node was done with an answer, not whether the caller still waited for it. Of a
request that several nodes executed, the answer that was ready first is the one the caller got: a
client asks a second node only when it has given up the first, whose answer then comes too late.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable

from . import load
from .ability import States
from .disturbance_figures import outage, outage_begins
from .disturbances import Disturbance, Scene
from .failback import failback
from .journal import MS, S, Event, Figure, Run

LEAST_TOLERANCE_NS = 250 * MS  # an answer may wait that long for its caller on a busy machine


class Answer:
    def __init__(self, run: Run, event: Event) -> None:
        self.request, self.node, self.status = event["request"], run.node(event), event["status"]
        self.start, self.end = event["at"], event["end"]
        self.due = load.due_time(run.scenario, event["request"])


def read_answers(run: Run) -> list[Answer]:
    """What callers can have got, by time: the first whole answer below 500 to each request."""
    best: dict[int, Answer] = {}
    for event in run.events["executed"]:
        if event["request"] is None or event["end"] is None or event["cut"]:
            continue
        if not 200 <= event["status"] < 500:
            continue
        known = best.get(event["request"])
        if known is None or event["end"] < known.end:
            best[event["request"]] = Answer(run, event)
    return sorted(best.values(), key=lambda answer: answer.end)


def longest_hold(scene: Scene) -> int:
    """A starved service keeps answers for any time. No log tells of that, so here the client is asked."""
    if not scene.run.scenario["services"]:
        return 0
    ready = {answer.request: answer.end for answer in read_answers(scene.run)}
    return max([0] + [r.ended - ready[r.number] for r in scene.requests if r.number in ready])


def tolerance(scene: Scene, harness: Event) -> int:
    """What the two views may differ by, in nanoseconds."""
    late = sum(harness[name]["max"] for name in
               ("start_lateness_ms", "fault_lateness_ms", "turn_lateness_ms"))
    least = max(LEAST_TOLERANCE_NS, load.resolution(scene.run.scenario))
    return least + round(late * MS) + longest_hold(scene)


BETWEEN = {"reset", "delay", "throttle", "corrupt", "slow_close", "cut_off", "blackhole", "loss"}


def figures(scene: Scene, disturbance: Disturbance, states: States,
            within: int) -> Iterable[tuple[str, list[Figure]]]:
    """(name, allowed figures) of one disturbance, as far as execution logs can tell: a node does
    not know what became of its answer on the wire."""
    if (not scene.run.has_logs or not scene.requests
            or any(fault.kind in BETWEEN for fault in scene.faults)):
        return
    answers = read_answers(scene.run)
    served = [answer for answer in answers if answer.status < 400]
    yield "outage_ms", [outage([answer.end for answer in served], scene.run.traffic_end,
                               outage_begins(scene, disturbance), disturbance.end)]
    if scene.run.scenario["order"] == "primary-first":
        yield "first_success_ms", allowed(
            lambda delay: first_success(served, disturbance, delay), within)
    yield "failback_ms", allowed(
        lambda delay: [failback(scene, disturbance, states,
                                [(a.node, a.due + late, a.end + delay) for a in some])
                       for some in (served, without_doubtful_trials(served, within))
                       for late in (0, within)], within)  # a late harness starts after the due time


def without_doubtful_trials(served: list[Answer], within: int) -> list[Answer]:
    """A trial is no return if callers then stay away for a second. Where it was about that long, as after
    an ejection, a log cannot tell on which side of the second the client saw it."""
    doubtful: set[Answer] = set()
    for node in {answer.node for answer in served}:
        own = [answer for answer in served if answer.node == node]
        for last, following in zip(own, own[1:]):
            if abs(following.end - last.end - S) <= within:
                doubtful.update(answer for answer in own if 0 <= last.end - answer.end <= within)
    return [answer for answer in served if answer not in doubtful]


def allowed(find: Callable[[int], list[Figure]], within: int) -> list[Figure]:
    """What is found; and, where an answer came so late that the client may have seen it after the
    end that counts, that there was none."""
    return find(0) + [figure for figure in find(within) if not isinstance(figure, int)]


def first_success(served: list[Answer], disturbance: Disturbance, delay: int) -> list[Figure]:
    """The first answer from elsewhere to a request that came there after the onset. Whether one
    that was due before had been with the target, the log does not know: both readings."""
    elsewhere = [answer for answer in served if answer.node not in disturbance.targets
                 and answer.start >= disturbance.onset and answer.end + delay <= disturbance.end]
    return [min((answer.end - disturbance.onset for answer in some), default=None)
            for some in (elsewhere, [a for a in elsewhere if a.due >= disturbance.onset])]
