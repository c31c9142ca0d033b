#!/usr/bin/python3
"""The second opinion: every figure of a report, worked out anew from its journal.

    recompute.py REPORT.json JOURNAL.jsonl          every figure, equal to the microsecond
    recompute.py --logs REPORT.json JOURNAL.jsonl   first_success, outage and failback from the
                                                    nodes' execution logs alone, within an error

It shares no code with bascule: docs/metrics.md and witness/README.md are followed sentence by sentence,
the plain way rather than the fast one. Each difference is a line; exit status 0 if there is none,
1 if there is one, 2 for wrong usage.
"""

from __future__ import annotations

import json
import sys
from collections.abc import Iterable
from typing import Any

from witness import journal, judgement, logs, run_figures
from witness.journal import Event, Figure, Run
from witness.measured import Measured
from witness.page import Page

UNORDERED = ("targets",)  # which of them stands first says nothing
TIMES = ("downtime", "switch_time", "switchover", "first_success", "detection", "outage", "worst_latency",
         "failback", "stream_switchover", "stream_gap", "status_stale", "staleness", "page_wait")
RATIOS = ("success_ratio", "attempts_per_request", "herd", "page_well", "page_broken", "page_blank")


class Differences:
    """Compares what a report says with what the journal tells, and collects where they differ."""

    def __init__(self) -> None:
        self.lines: list[str] = []
        self.compared = 0

    def say(self, place: str, reported: Any, expected: Any) -> None:
        self.lines.append(f"{place}: the report says {reported!r}, the journal tells {expected!r}")

    def same(self, place: str, reported: Any, expected: Any) -> None:
        self.compared += 1
        if reported != expected:
            self.say(place, reported, expected)

    def time(self, place: str, reported: Any, expected: Figure) -> None:
        """Milliseconds in the report, nanoseconds here; equal to the microsecond."""
        if expected is not None and expected != journal.UNRECOVERED:
            expected = None if expected == journal.NEVER else microseconds(expected) / 1000
        self.same(place, reported, expected)

    def near(self, place: str, reported: Any, allowed: Iterable[Figure], within: int) -> None:
        """Equal but for so many nanoseconds to one of those allowed."""
        def fits(expected: Figure) -> bool:
            if isinstance(reported, float) and isinstance(expected, int):
                return abs(reported * journal.MS - expected) <= within
            return reported == expected

        self.compared += 1
        if not any(fits(expected) for expected in allowed):
            shown = [x / journal.MS if isinstance(x, int) else x for x in allowed]
            self.say(f"{place} (within {within / journal.MS:.3f} ms)", reported, shown)

    def ratio(self, place: str, reported: Any, expected: int | None) -> None:
        self.same(place, reported, None if expected is None else expected / run_figures.MILLION)

    def tree(self, place: str, reported: Any, expected: Any, key: str = "") -> None:
        """Dictionaries and lists member by member; the name tells the unit of a number."""
        if isinstance(expected, dict):
            for name, value in expected.items():
                if name not in reported:
                    self.say(f"{place}.{name}", "nothing", value)
                    continue
                unit = key if name in run_figures.PERCENTILES else name
                self.tree(f"{place}.{name}", reported[name], value, unit)
        elif isinstance(expected, list):
            if key in UNORDERED:
                reported, expected = sorted(reported), sorted(expected)
            self.same(f"{place} (length)", len(reported), len(expected))
            for i, (left, right) in enumerate(zip(reported, expected)):
                self.tree(f"{place}[{i}]", left, right, key)
        elif is_time(key):
            self.time(place, reported, expected)
        elif is_ratio(key):
            self.ratio(place, reported, expected)
        else:
            self.same(place, reported, expected)


def is_time(key: str) -> bool:
    return (key != "bucket_ms" and key.endswith("_ms")) or key in TIMES or key.split(".")[0] in (
        "latency", "latency_ok", "service")


def is_ratio(key: str) -> bool:
    return key in RATIOS or key.startswith("share.")


def microseconds(nanoseconds: int) -> int:
    """Rounded to the nearest, halves away from zero."""
    half = (abs(nanoseconds) + 500) // 1000
    return half if nanoseconds >= 0 else -half


def compare(report: Event, runs: dict[int, Run]) -> Differences:
    differences = Differences()
    measured: dict[int, Event] = {}
    for reported in report["runs"]:
        index = reported["index"]
        if index not in runs:
            differences.say(f"run {index}", "a run", "none")
            continue
        one = Measured(runs[index], reported)
        measured[index] = one.figures()
        differences.tree(f"run {index}", reported, measured[index])
        measured[index]["error"] = one.lateness.of_run()
        for figures, disturbance in zip(measured[index]["disturbances"], one.disturbances):
            figures["error"] = one.lateness.of_disturbance(disturbance)
        measured[index] |= one.undisturbed()
        if reported["verdict"] == "pass" and judgement.is_hollow(report, reported, measured[index]):
            differences.say(f"run {index}.verdict", "pass", "nothing that could pass")
    compare_summary(differences, report["summary"], judgement.summary(measured))
    for number, expectation in enumerate(report["expectations"]):
        compare_expectation(differences, f"expectations[{number}]", expectation, measured)
    return differences


def compare_page(report: Event, runs: dict[int, Run]) -> Differences:
    """A page has figures of its own, and none that rest on requests of bascule's."""
    differences = Differences()
    for reported in report["runs"]:
        index = reported["index"]
        differences.tree(f"run {index}", reported, Page(runs[index], reported).figures())
    return differences


def compare_summary(differences: Differences, reported: Event, expected: Event) -> None:
    differences.same("summary (metrics)", sorted(reported), sorted(expected))
    for metric in set(reported) & set(expected):
        for name, value in expected[metric].items():
            place = f"summary.{metric}.{name}"
            differences.tree(place, reported[metric][name], value, "n" if name == "n" else metric)


def compare_expectation(differences: Differences, place: str, expectation: Event,
                        measured: dict[int, Event]) -> None:
    """The figure must be one that the expectation can be about, its error that of the figure."""
    metric = expectation["metric"]
    name = metric if expectation["run"] is not None else metric.rpartition(".")[0]
    tries = []
    for actual, error in judgement.candidates(measured, expectation):
        attempt = Differences()
        attempt.tree(f"{place} {metric}", expectation["actual"], actual, name)
        if error is not None and actual is not None:
            attempt.time(f"{place} {metric} error", expectation["error"],
                         error if is_time(name) else 0)
        tries.append(attempt)
    best = min(tries, key=lambda attempt: len(attempt.lines))
    differences.lines += best.lines
    differences.compared += best.compared
    if not judgement.is_consistent(expectation, measured):
        differences.say(f"{place} {metric}", expectation["verdict"], "another verdict")


def compare_logs(report: Event, runs: dict[int, Run]) -> Differences:
    """The same times as the nodes' own logs tell them."""
    differences = Differences()
    for reported in report["runs"]:
        one = Measured(runs[reported["index"]], reported)
        within = logs.tolerance(one.scene, reported["harness"])
        for number, disturbance in enumerate(reported["disturbances"]):
            place = f"run {reported['index']}.disturbances[{number}]"
            found = logs.figures(one.scene, one.disturbances[number], one.states, within)
            for name, allowed in found:
                differences.near(f"{place}.{name}", disturbance[name], allowed, within)
    return differences


def main(arguments: list[str]) -> int:
    of_logs = arguments[:1] == ["--logs"]
    paths = arguments[1:] if of_logs else arguments
    if len(paths) != 2 or paths[0].startswith("-"):
        print(__doc__, file=sys.stderr)
        return 2
    with open(paths[0], encoding="utf-8") as file:
        report = json.load(file)
    of_page = report["scenario"].get("profile") == "page"
    comparison = compare_page if of_page else compare_logs if of_logs else compare
    differences = comparison(report, journal.read(paths[1]))
    for line in differences.lines:
        print(line)
    print(f"{differences.compared} figures compared, {len(differences.lines)} differ")
    return 1 if differences.lines else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
