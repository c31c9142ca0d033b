"""What faults, and processes that are not ready, leave each node able to do; and dark time.
docs/metrics.md, "Able, impaired, unable" and "Dark time"."""

from __future__ import annotations

from collections.abc import Iterable
from dataclasses import dataclass

from . import load
from .asked import Asked
from .attempts import Attempt
from .faults import MAY_DRAIN, OPENING, Fault
from .journal import NEVER, Event, Run

Interval = tuple[int, int]
States = list[list[tuple[int, str, str]]]  # by node: (time, state, why) of each change


@dataclass
class Effect:
    """What a fault, or a process that is not ready, does to one node from..to."""

    node: int
    start: int
    end: int
    fault: Fault | None = None  # None: the process is not ready
    drains: bool = False  # it was told to end, and serves on
    died: bool = False  # by itself, after the first fault

    def blocks(self, request: Event) -> bool:
        """Can the node not answer that entry of the mix?"""
        return not self.drains and (self.fault is None or self.fault.blocks(request))

    def disables(self) -> bool:
        return not self.drains and (self.fault is None or self.fault.disables())


def find_effects(run: Run, faults: list[Fault], attempts: dict[int, Attempt]) -> list[Effect]:
    effects = [effect for fault in faults if fault.kind in OPENING
               for effect in effects_of(fault)]
    return effects + find_downs(run, faults, effects, attempts)


def effects_of(fault: Fault) -> Iterable[Effect]:
    for target in fault.targets.values():
        if fault.acts_as == "restart" and not target.was_up:
            continue  # to start what is down harms nobody
        if target.unable < target.cleared:
            yield Effect(target.node, target.unable, target.cleared, fault)
        if fault.kind in MAY_DRAIN and target.applied < target.unable:
            yield Effect(target.node, target.applied, min(target.unable, target.cleared), fault,
                         drains=True)


def find_downs(run: Run, faults: list[Fault], effects: list[Effect],
               attempts: dict[int, Attempt]) -> list[Effect]:
    """From a process that is not ready to one that is, or that answers right again."""
    pauses = [e for e in effects if e.fault and e.fault.acts_as == "pause"]
    first_fault = min((fault.applied for fault in faults), default=load.first_rise(run.scenario, NEVER))
    found: list[Effect] = []
    down: dict[int, Effect] = {}
    for event in run.events["node"]:
        node, at = run.node(event), event["at"]
        if event["state"] == "ready":
            if node in down:
                effect = down.pop(node)
                effect.end = Asked(run, node, attempts).able(effect.start, at)
        elif node not in down and not (event["state"] == "stopped" and any(
                pause.node == node and pause.start <= at <= pause.end for pause in pauses)):
            died = event["state"] == "exited" and not event["planned"] and at >= first_fault
            down[node] = Effect(node, at, NEVER, died=died)
            found.append(down[node])
    return found


# ---- Dark time ---------------------------------------------------------------------------------


def united(intervals: Iterable[Interval]) -> list[Interval]:
    """Overlapping and touching intervals made one."""
    result: list[Interval] = []
    for start, end in sorted(intervals):
        if result and start <= result[-1][1]:
            result[-1] = (result[-1][0], max(result[-1][1], end))
        else:
            result.append((start, end))
    return result


def common(left: list[Interval], right: list[Interval]) -> list[Interval]:
    """What lies in both of two lists of disjoint intervals."""
    return sorted((max(a_start, b_start), min(a_end, b_end))
                  for a_start, a_end in left for b_start, b_end in right
                  if max(a_start, b_start) < min(a_end, b_end))


def outside(intervals: list[Interval]) -> list[Interval]:
    """What lies between disjoint intervals."""
    edges = [-NEVER] + [edge for interval in intervals for edge in interval] + [NEVER]
    return [(start, end) for start, end in zip(edges[::2], edges[1::2]) if start < end]


def kept_from(request: Event, own: list[Effect]) -> list[Interval]:
    """When a node could not answer that entry, but for what it died of by itself."""
    blocked = united((e.start, e.end) for e in own if not e.died and e.blocks(request))
    return common(blocked, outside(united((e.start, e.end) for e in own if e.died)))


def find_dark(run: Run, effects: list[Effect]) -> list[list[Interval]]:
    """For each entry of the request mix, then for each of the streams, the intervals in which no
    node could answer it."""
    dark = []
    streams = [{"method": "GET", "path": stream["path"]} for stream in run.scenario["streams"]]
    if "tabs" in run.scenario:  # A page may do without any one path.
        effects = [effect for effect in effects if effect.disables()]
    for request in run.scenario["requests"] + streams:
        shared = [(-NEVER, NEVER)]
        for node in range(len(run.nodes)):
            shared = common(shared, kept_from(request, [e for e in effects if e.node == node]))
        dark.append(shared)
    return dark


# ---- States ------------------------------------------------------------------------------------


def find_states(run: Run, effects: list[Effect]) -> States:
    """Able to begin with."""
    result = []
    for node in range(len(run.nodes)):
        own = [effect for effect in effects if effect.node == node]
        states = [(-run.scenario["warmup_ns"], "able", "")]
        for time in sorted({t for e in own for t in (e.start, e.end) if t != NEVER}):
            holding = [effect for effect in own if effect.start <= time < effect.end]
            unable = [effect for effect in holding if effect.disables()]
            state = "unable" if unable else "impaired" if holding else "able"
            if states[-1][1] != state:
                states.append((time, state, explain(unable or holding)))
        result.append(states)
    return result


def explain(effects: list[Effect]) -> str:
    """What weighs on a node, in a word."""
    if not effects:
        return ""
    named = [effect.fault.id for effect in effects if effect.fault is not None]
    return named[0] if named else "down"
