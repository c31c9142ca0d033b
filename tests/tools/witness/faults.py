"""What was done to which node and when. docs/metrics.md, "Faults"."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from .answers import judge_status
from .asked import Asked
from .attempts import Attempt
from .journal import NEVER, Event, Run
from .requests import FAILED

if TYPE_CHECKING:
    from .disturbances import Disturbance

OPENING = {  # kinds that open a disturbance; restart only of a node that was up
    "kill", "terminate", "pause", "restart", "refuse", "respond", "slow", "hang", "stall",
    "truncate", "trickle", "gray", "unhealthy", "wrong_role", "flap", "reset", "delay", "throttle",
    "corrupt", "slow_close", "cut_off", "blackhole", "partition", "loss", "disk", "upgrade", "run",
    "disconnect", "name",
}
ENDS_PROCESS = {"kill", "terminate", "restart"}  # harm can begin before the exit is seen
OF_THE_PROCESS = ENDS_PROCESS | {"pause"}
MAY_DRAIN = {"terminate", "restart", "upgrade"}  # a program that is told to end may serve on
# What leaves a node able to answer at least some requests rightly.
MILD = {"unhealthy", "wrong_role", "slow", "trickle", "delay", "throttle", "corrupt", "slow_close",
        "partition", "loss", "name", "disk", "run"}
ON_THE_WIRE = {"reset", "delay", "throttle", "corrupt", "slow_close", "cut_off"}
HEALTH = "/api/health"
ANY_REQUEST = {"method": "GET", "path": "/"}
WRITES = {"POST", "PUT", "PATCH", "DELETE"}
COUNTS_HITS = {"respond", "slow", "hang", "stall", "truncate", "trickle", "gray", "unhealthy",
               "wrong_role", "reset", "delay", "throttle", "corrupt", "slow_close", "cut_off", "blackhole",
               "partition", "loss", "name", "disk"}
WHOLE = 1_000_000  # a ratio of 1, in millionths


@dataclass
class OnTarget:
    """One fault on one of its targets."""

    node: int
    planned: int = NEVER
    applied: int = NEVER
    effective: int = NEVER
    cleared: int = NEVER
    onset: int = NEVER  # from when on callers may notice ...
    unable: int = NEVER  # ... and from when on it weighs on the node
    was_up: bool = False
    was_used: bool = False
    is_call: bool = False  # to the engine of a container: it takes effect at some moment of that
    failed: bool = False

    def awaits(self, word: str) -> bool:
        """Could the next event of that kind be about this one?"""
        if self.failed:
            return False
        if word == "applied":
            return self.applied == NEVER
        if word == "failed":
            return self.cleared == NEVER
        return self.applied != NEVER and getattr(self, word) == NEVER and self.cleared == NEVER


@dataclass(eq=False)
class Fault:
    """One application of a fault: of a flap, one down phase."""

    index: int
    id: str
    kind: str
    acts_as: str
    of: int
    after_bytes: int
    path: str | None
    ratio: int
    statuses: list[int]
    deposes: bool  # it hits the leader, and not only between that and its callers
    is_slight: bool
    targets: dict[int, OnTarget] = field(default_factory=dict)  # by node
    begins_by: int = NEVER  # the onset of one that was due with it, and applied later
    hits: int = 0
    confirmed_by: str | None = None
    refused: str | None = None
    disturbance: Disturbance | None = None
    was_active: bool = False
    was_idle: bool = False  # at its onset, even if callers then missed a target

    def times(self, name: str) -> list[int]:
        return [getattr(target, name) for target in self.targets.values()]

    @property
    def planned(self) -> int:
        return min(self.times("planned"))

    @property
    def applied(self) -> int:
        return min(self.times("applied"))

    @property
    def effective(self) -> int:
        return max(self.times("effective"))

    @property
    def cleared(self) -> int:
        return max(self.times("cleared"))

    @property
    def opens(self) -> bool:
        if self.applied == NEVER or self.kind not in OPENING:
            return False
        return self.acts_as != "restart" or any(t.was_up for t in self.targets.values())

    @property
    def onset(self) -> int:
        return max(0, min(self.begins_by, *self.times("onset")))

    @property
    def always(self) -> bool:
        """Does it hit every request? A gray node knows no ratio."""
        if self.kind == "reset" and self.after_bytes:
            return False  # a short answer passes
        if self.kind in ("reset", "cut_off", "blackhole"):
            return self.of == WHOLE
        return self.ratio == WHOLE or self.kind == "gray"

    @property
    def may_drain(self) -> bool:
        """Is its target told to end, so that it may serve on for a while?"""
        return self.kind in MAY_DRAIN

    def disables(self) -> bool:
        """Does it leave its targets unable as a whole?"""
        return self.path is None and self.blocks(ANY_REQUEST)

    def blocks(self, request: Event) -> bool:
        """Can its target not answer that entry of the mix?"""
        if self.kind == "wrong_role":
            return request["method"] in WRITES
        if self.kind == "unhealthy":
            return request["path"].partition("?")[0] == HEALTH
        if self.kind in MILD or self.kind not in OPENING or not self.always:
            return False
        if any(judge_status(request, status) != FAILED for status in self.statuses):
            return False
        if self.path is not None:
            return self.path == request["path"].partition("?")[0]
        return self.kind not in ("respond", "gray") or request["path"].partition("?")[0] != HEALTH


# ---- Which event tells of which application ----------------------------------------------------


def describe(run: Run, parameters: dict[str, Event], index: int) -> Fault:
    described = run.scenario["faults"][index]
    is_before_callers = described["kind"] in ON_THE_WIRE or (
        described["kind"] in ("blackhole", "loss") and not described.get("between_nodes")
        and not run.scenario.get("containers"))
    are_all_stubs = set(run.scenario["node_kinds"]) == {"stub"}
    return Fault(
        index=index, id=described["id"], kind=described["kind"], acts_as=described["acts_as"],
        of=described["of_ppm"], after_bytes=described["after_bytes"], path=described["path"],
        ratio=described["ratio_ppm"],
        deposes=described["target"] == "leader" and not is_before_callers and not are_all_stubs,
        is_slight=described.get("slight", False),
        statuses=parameters.get(described["id"], {}).get("statuses", []))


def belongs_to(phases: list[Fault], node: int, word: str) -> Fault:
    """Which down phase an event tells of: the first that still waits for such a one. Only a failure
    to apply is told at once, before anything else of that phase."""
    waiting = [phase for phase in phases if node in phase.targets
               and phase.targets[node].awaits(word)]
    if word == "failed" and waiting and waiting[-1].targets[node].applied == NEVER:
        return waiting[-1]
    return waiting[0] if waiting else phases[-1]


def read_faults(run: Run, parameters: dict[str, Event],
                attempts: dict[int, Attempt]) -> list[Fault]:
    """One record for each time that a fault was planned, by application. parameters: by fault id."""
    faults: dict[int, list[Fault]] = {}
    events = [(event["seq"], word, event)
              for word in ("planned", "applied", "effective", "cleared", "failed")
              for event in run.events["fault_" + word]]
    for _, word, event in sorted(events, key=lambda item: item[0]):
        node, phases = run.node(event), faults.setdefault(event["fault"], [])
        again = word == "planned" and phases and node in phases[-1].targets
        is_turn = word == "planned" and phases and phases[-1].kind == "upgrade"
        if not phases or (again and phases[-1].kind == "flap") or is_turn:
            phases.append(describe(run, parameters, event["fault"]))
        fault = phases[-1]
        if fault.kind == "flap" and word != "planned":
            fault = belongs_to(phases, node, word)
        note(fault, node, word, event)
    found = [fault for phases in faults.values() for fault in phases]
    for fault in found:
        for target in fault.targets.values():
            settle(run, fault, target, Asked(run, target.node, attempts))
    found.sort(key=lambda f: (f.applied, f.planned, f.index))
    confirmed = [f for f in found if f.opens and f.acts_as not in ENDS_PROCESS and f.kind != "run"]
    for fault, later in reversed(list(zip(confirmed, confirmed[1:]))):
        if fault.planned == later.planned:
            fault.begins_by = later.onset
    return found


def note(fault: Fault, node: int, word: str, event: Event) -> None:
    target = fault.targets.setdefault(node, OnTarget(node))
    if word == "failed":
        target.failed = True
        if event.get("confirmed_by") == "client" and fault.refused is None:
            fault.confirmed_by, fault.refused = "client", event["text"]
    else:
        setattr(target, word, event["at"])
    if word == "applied":
        target.was_up, target.was_used = event["was_up"], event.get("was_used", False)
    if word == "effective":
        fault.confirmed_by = event["confirmed_by"]
    if word == "cleared":
        fault.hits += event["hits"]


# ---- From when to when it holds ----------------------------------------------------------------


def next_ready(run: Run, target: OnTarget) -> int:
    """Where nothing says that it was cleared, somebody else may have started the node again."""
    own = [event for event in run.events["node"] if run.node(event) == target.node]
    return min((event["at"] for before, event in zip([None, *own], own, strict=False)
                if event["state"] == "ready" and (before is None or before["state"] != "stopped")
                and event["at"] > target.applied), default=NEVER)


def settle(run: Run, fault: Fault, target: OnTarget, asked: Asked) -> None:
    """A process that ends harms from the application on, and until it is ready again; a program that
    was asked, as its answers tell."""
    target.unable = min(target.applied, target.effective)
    target.onset = target.effective if target.effective != NEVER else target.applied
    target.is_call = (fault.acts_as in ("kill", "pause", "disconnect")
                      and target.node in run.scenario.get("containers", []))
    if target.is_call:
        target.onset = target.applied
    if fault.acts_as in OF_THE_PROCESS and target.cleared == NEVER != target.applied:
        target.cleared = next_ready(run, target)
    if fault.acts_as not in ENDS_PROCESS:
        return
    if target.applied != NEVER:
        target.onset = target.applied
    if target.applied == NEVER or not asked.since(target.applied):
        return
    if fault.kind in MAY_DRAIN and target.was_up:
        target.onset = asked.onset(target.applied, target.effective)
        target.unable = asked.unable(target.applied, target.effective)
    down = target.effective if target.was_up else target.applied
    target.cleared = asked.able(down, target.cleared)


def leader(run: Run, fault: Fault) -> Event | None:
    """The answer by which the leader was found, and how old it was when it was hit."""
    asked = [event for event in run.events["leader"]
             if event["fault"] == fault.index and event["at"] <= fault.applied]
    if not asked:
        return None
    age = NEVER if fault.applied == NEVER else fault.applied - asked[-1]["at"]
    return {"said": asked[-1]["text"], "age_ms": age}
