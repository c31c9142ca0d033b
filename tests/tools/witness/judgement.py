"""The summary over the runs, and whether each expectation was held against the right figure."""

from __future__ import annotations

from collections.abc import Iterable

from .journal import UNRECOVERED, Event, Figure, rank

TIMES = {"switchover", "first_success", "detection", "outage", "worst_latency", "failback",
         "stream_switchover"}
COUNTS = {"slow_requests", "relapses"}
GOOD = {"successes", "success_ratio", "page_well"}
POOLED = {"min": 0, "p50": 500, "p95": 950, "max": 1000}
HOLDS = {
    "<": lambda actual, limit: actual < limit,
    "<=": lambda actual, limit: actual <= limit,
    "==": lambda actual, limit: actual == limit,
    ">=": lambda actual, limit: actual >= limit,
    ">": lambda actual, limit: actual > limit,
}
INFINITE = float("inf")


def disturbance_key(metric: str) -> str:
    return metric + "_ms" if metric in TIMES else metric


def counted(measured: dict[int, Event]) -> list[Event]:
    """The runs that no rerun replaced."""
    replaced = {one["rerun_of"] for one in measured.values()}
    return [one for index, one in measured.items() if index not in replaced]


def samples(runs: list[Event], metric: str) -> list[Figure]:
    """Of every active disturbance for a metric of disturbances, else one a run."""
    if metric not in TIMES | COUNTS:
        found = [one["metrics"].get(metric) for one in runs]
    else:
        found = [d[disturbance_key(metric)] for one in runs for d in one["disturbances"]
                 if d["was_active"]]
    return [value for value in found if value is not None]


def pool(values: Iterable[Figure]) -> Event:
    ordered = sorted(INFINITE if value == UNRECOVERED else value for value in values)
    result = {"n": len(ordered)}
    for name, per_mille in POOLED.items():
        value = rank(ordered, per_mille)
        result[name] = UNRECOVERED if value == INFINITE else value
    return result


def summary(measured: dict[int, Event]) -> dict[str, Event]:
    runs = counted(measured)
    metrics = sorted(TIMES | COUNTS | {name for one in runs for name in one["metrics"]})
    pools = {metric: samples(runs, metric) for metric in metrics}
    return {metric: pool(values) for metric, values in pools.items() if values}


def met_by_chance(runs: list[Event]) -> list[Event]:
    """The runs in which a fault met callers that chance had aimed, as its changing targets show."""
    aims = {(fault["id"], *fault["targets"]) for one in runs for fault in one["faults"]}
    drawn = {aim[0] for aim in aims for other in aims if aim[0] == other[0] and aim != other}
    return [one for one in runs
            if any(d["was_active"] and drawn.intersection(d["faults"]) for d in one["disturbances"])]


def is_floor(metric: str, op: str) -> bool:
    """Does the expectation ask for at least so much?"""
    if op == "==":
        return metric in GOOD
    return op in (">", ">=")


def candidates(measured: dict[int, Event],
               expectation: Event) -> list[tuple[Figure, Figure]]:
    """(figure, error) pairs that an expectation of the report may rest on, nanoseconds."""
    name, run, fault = expectation["metric"], expectation["run"], expectation["fault"]
    metric, _, pooled = name.rpartition(".")
    if run is None:
        runs = counted(measured)
        pools = [samples(runs, metric), samples(met_by_chance(runs), metric) if pooled[0] == "p" else []]
        figures = [pool(values)[pooled] for values in pools if values]
        worst = max if expectation["op"] in ("<", "<=", "==") else min
        if is_floor(metric, expectation["op"]):
            worst = min
            if pooled == "p95":
                figures = [rank(sorted(values, reverse=True), POOLED[pooled]) for values in pools if values]
        return [(worst(figures, key=lambda x: INFINITE if x == UNRECOVERED else x, default=None), None)]
    one = measured[run]
    found = [(d[disturbance_key(name)], d["error"]) for d in one["disturbances"]
             if d["was_active"] and disturbance_key(name) in d
             and (fault is None or fault in d["faults"])]
    if fault is not None and name in COUNTS | {"failed_requests"}:  # of all phases together
        found += [(sum(figure or 0 for figure, _ in found), error) for _, error in found]
    if name == "switchover" and all(d["kind"] == "recovery" for d in one["disturbances"] if d["was_active"]):
        found.append((None, 0))  # No node was left to switch to.
    if name in one["metrics"] and (name != "failed_requests" or fault is None):
        found = [(one["metrics"][name], one["error"])]
    if any(fault in d["faults"][1:] for d in one["disturbances"]):
        found.append((None, 0))  # A spare's fault has no share in the figures of one that it joined.
    return found or [(None, 0)]


def all_gave_one(measured: dict[int, Event], expectation: Event) -> bool:
    """Has every run that counts a figure to pool? One of a fault may be of its disturbances alone."""
    metric = expectation["metric"].rpartition(".")[0]
    return all(samples([one], metric) for one in counted(measured))


def any_hurt_without_one(measured: dict[int, Event], expectation: Event) -> bool:
    """Does a fault that hurt callers lack the figure?"""
    key = disturbance_key(expectation["metric"].rpartition(".")[0])
    return any(d.get(key, 0) is None and (d["failed_requests"] or d["slow_requests"])
               for one in counted(measured) for d in one["disturbances"] if d["was_active"])


def is_hollow(report: Event, reported: Event, one: Event) -> bool:
    """Would it prove nothing that this run passes?"""
    metrics = one["metrics"]

    def bounds(*beginnings: str) -> bool:
        return any(expectation["metric"].startswith(beginnings)
                   for expectation in report["expectations"])

    if metrics["successes"] == 0 and one["stream_events"] == 0:
        return True
    if any(expectation["metric"].startswith(tuple(one["unended"]))
           and expectation["op"] in ("<", "<=", "==") for expectation in report["expectations"]):
        return True  # how long the wait would have lasted nobody knows
    if one["verifies"] and metrics["lost"] is None and report["expectations"] and not bounds("lost"):
        return True
    if any(fault["applied_ms"] is not None for fault in reported["faults"]):
        return False
    return (one["failed"] > 0 and not bounds("failed_requests", "success", "downtime")
            or one["slow"] * 100 > metrics["requests"]
            and not bounds("latency.", "latency_ok.", "service.", "downtime")
            or one["silences"] > 0 and not bounds("stream_gap", "stream_switchover"))


def is_consistent(expectation: Event, measured: dict[int, Event]) -> bool:
    """Does the verdict follow from the figures that the report itself gives?"""
    if expectation["verdict"] == "skipped":
        return True  # set aside, since the client does not tell what it takes
    if expectation["run"] is None and expectation["fault"] is None and measured:
        if expectation["verdict"] == "pass" and not all_gave_one(measured, expectation):
            return False
        if expectation["verdict"] == "inconclusive" and (
                not all_gave_one(measured, expectation) or any_hurt_without_one(measured, expectation)
                or any(words in str(expectation["why"]) for words in ("runs prove", "holds only with"))):
            return True  # The rules of proof, which the last stands for, are not repeated here.
    actual, limit = expectation["actual"], expectation["limit"]
    if actual is None:
        return expectation["verdict"] == "inconclusive"
    if actual == UNRECOVERED:
        actual = INFINITE
    if HOLDS[expectation["op"]](actual, limit):
        return (expectation["verdict"] == "pass"
                or expectation["metric"].startswith("switchover"))  # which relapses can fail
    return expectation["verdict"] != "pass"
