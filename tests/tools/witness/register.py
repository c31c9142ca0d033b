"""The figures of a register, by docs/metrics.md: each pair of values is compared, and nothing is sorted."""

from __future__ import annotations

from collections import defaultdict
from dataclasses import dataclass, field
from math import inf

from .journal import UNRECOVERED, Event, Figure, Run


@dataclass
class Value:
    written: float  # when its write began
    there: tuple[float, int] = (inf, 0)  # the first end that shows it, and its place in the journal
    reads: list[int] = field(default_factory=list)  # when they began

    def outlasts(self, other: Value) -> float:
        """By how much its reads would have to begin earlier, if it were to come before the other."""
        if self.written > other.there[0]:
            return inf
        return max((start - other.there[0] for start in self.reads), default=0)


def steps(run: Run, step: str) -> list[Event]:
    return [event for event in run.events["register"] if event["step"] == step]


def has_ours(events: list[Event]) -> bool:
    return any(isinstance(event["value"], int) for event in events)


def with_2xx(run: Run) -> set[int]:
    return {event["request"] for event in run.events["request_end"]
            if event["outcome"] == "answer" and event["status"] // 100 == 2}


def stale(run: Run) -> tuple[Figure, Figure]:
    starts = {event["request"]: event.get("started") for event in run.events["request"]}
    done = with_2xx(run)
    sent = {request: start for request, start in starts.items() if start is not None}
    keys: dict[int, dict[int | str, Value]] = defaultdict(lambda: {"nothing": Value(-inf, (-inf, 0))})
    for write in steps(run, "write"):
        value = keys[write["key"]][write["request"]] = Value(sent.get(write["request"], inf))
        if write["request"] in done:
            value.there = (write["at"], write["seq"])
    reads = [read for read in steps(run, "read") if read["value"] != "unknown"]
    impossible = count = 0
    for read in reads:
        value = keys[read["key"]].get(read["value"], Value(inf))
        if value.written > read["at"]:
            impossible += 1
        else:
            value.there = min(value.there, (read["at"], read["seq"]))
            value.reads.append(sent[read["request"]])
    age = 0.0
    for values in keys.values():
        for old in values.values():
            newer = [new for new in values.values() if new.there > old.there and new.outlasts(old) > 0]
            count += sum(any(start > new.there[0] for new in newer) for start in old.reads)
            age = max([age] + [min(old.outlasts(new), new.outlasts(old)) for new in newer])
    first_fault = min((event["at"] for event in run.events["fault_applied"]), default=-inf)
    proves = (any(sent[read["request"]] >= first_fault for read in reads)
              and not any(read["value"] == "unknown" and read["request"] in done
                          for read in steps(run, "read")))
    if impossible:
        return count + impossible, UNRECOVERED
    return (count, int(age)) if proves else (count or None, None)


def survey(events: list[Event]) -> tuple[dict[int, set[int | str]], int]:
    """The answers by key, and how many nodes gave any."""
    told = {event["node"] for event in events if event["value"] != "unknown"}
    answers = defaultdict(set)
    for event in events:
        if event["node"] in told or event.get("owed"):
            answers[event["key"]].add(event["value"])
    return answers, len(told)


def last_writes(run: Run) -> dict[int, set[int | str]]:
    """By key, the writes after whose 2xx no other began that got one."""
    began = {event["request"]: event["seq"] for event in run.events["request"]}
    done = with_2xx(run)
    latest: dict[int, int] = defaultdict(int)
    for write in steps(run, "write"):
        if write["request"] in done:
            latest[write["key"]] = max(latest[write["key"]], began[write["request"]])
    last = defaultdict(set)
    for write in steps(run, "write"):
        if write["request"] not in done or write["seq"] > latest[write["key"]]:
            last[write["key"]].add(write["request"])
    return last


def lost(run: Run) -> int | None:
    answers, nodes = survey(steps(run, "kept"))
    last = last_writes(run)
    count = sum(bool(values - last[key] - {"unknown"}) for key, values in answers.items())
    return count if count or (nodes and not any("unknown" in values for values in answers.values())) else None


def diverged(run: Run) -> Figure:
    answers, nodes = survey(steps(run, "copy"))
    count = sum(len(values - {"unknown"}) > 1 for values in answers.values())
    whole = (1 < nodes == len(run.scenario["nodes"])
             and not any(values & {"unknown", "foreign"} for values in answers.values()))
    return count if has_ours(steps(run, "copy")) and (count or whole) else None


def figures(run: Run, lost_by_logs: Figure) -> dict[str, Figure]:
    if not run.scenario.get("register"):
        return {}
    works = has_ours(steps(run, "read") + steps(run, "kept"))
    count, age = stale(run) if works else (None, None)
    gone = lost(run) if works else None
    return {"stale_reads": count, "staleness": age, "diverged": diverged(run),
            "lost": max(int(lost_by_logs), gone or 0) if lost_by_logs else gone}
