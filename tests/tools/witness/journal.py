"""A journal file as runs, and each run's events by kind. All times are integers, nanoseconds from
the first due time; a time that never came is None in the file and NEVER here."""

from __future__ import annotations

import json
from collections import defaultdict
from collections.abc import Sequence
from typing import Any, TypeVar

BUILT_IN = ("resilient", "apiservice", "none")  # their attempts are in the journal
US = 1_000
MS = 1_000 * US
S = 1_000 * MS
NEVER = 1 << 63  # later than everything
NOBODY = -1  # no node, or none that is known
UNRECOVERED = "unrecovered"  # worse than any limit; the word of the report

Event = dict[str, Any]  # a line of the file, or a part of one
Figure = Any  # a number, UNRECOVERED, or None where nothing could be measured
Sample = TypeVar("Sample", int, float)


class Run:
    """One header line and the events up to the next one, sorted by time and sequence number."""

    def __init__(self, header: Event) -> None:
        self.header = header
        self.index = header["run"]
        self.scenario = header["scenario"]
        self.nodes = self.scenario["nodes"]
        self.processes = self.nodes + self.scenario["services"]
        self.looked_into = self.scenario["profile"] in BUILT_IN
        self.slow = self.scenario["slow_ns"]
        self.events: dict[str, list[Event]] = defaultdict(list)
        self.traffic_end = self.scenario["duration_ns"]
        self.drain_end = self.traffic_end

    def add(self, event: Event) -> None:
        self.events[event["event"]].append(event)

    def finish(self) -> None:
        for events in self.events.values():
            events.sort(key=lambda event: (event["at"], event["seq"]))
        for event in self.events["phase"]:
            if event["phase"] == "traffic_end":
                self.traffic_end = event["at"]
            if event["phase"] == "drain_end":
                self.drain_end = event["at"]

    def node(self, event: Event) -> int:
        """The place of the node, or behind all nodes of the service, in the scenario's order; NOBODY
        where the event names none."""
        return self.processes.index(event["node"]) if event.get("node") is not None else NOBODY

    def keeps_log(self, node: int) -> bool:
        return node < len(self.nodes) and self.scenario["node_kinds"][node] == "stub"

    @property
    def may_ail_unseen(self) -> bool:
        """A stub may drown in its load, and an operation may hit any node."""
        has_operation = any(fault["kind"] == "run" for fault in self.scenario["faults"])
        return has_operation or bool(self.scenario.get("may_drown"))

    @property
    def has_logs(self) -> bool:
        """Does every node keep an execution log, and is there any entry?"""
        return bool(self.events["executed"]) and all(map(self.keeps_log, range(len(self.nodes))))

    @property
    def tells_servers(self) -> bool:
        """Is it known which node served a request?"""
        return self.looked_into or self.has_logs


def read(path: str) -> dict[int, Run]:
    """The runs of a journal file, by index."""
    runs: dict[int, Run] = {}
    with open(path, encoding="utf-8") as file:
        for event in map(json.loads, file):
            if event["event"] == "run":
                run = runs[event["run"]] = Run(event)
            else:
                run.add(event)
    for run in runs.values():
        run.finish()
    return runs


def never(time: int | None) -> int:
    """A time as the file has it, where null means that it never came."""
    return NEVER if time is None else time


def rank(samples: Sequence[Sample], per_mille: int) -> Sample:
    """Nearest rank of sorted samples: the smallest with at least that share not above it."""
    place = -(-len(samples) * per_mille // 1000)
    return samples[max(place, 1) - 1]
