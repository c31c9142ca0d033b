"""When requests are due, at a rate that may change: number n when the area below the rate is n."""

from bisect import bisect_right
from typing import Any

ONE_REQUEST = 10**15  # millionths of a request a second, times nanoseconds
Scenario = dict[str, Any]


def rates(scenario: Scenario) -> list[int]:
    return [one["rate_micro"] for one in (scenario, *scenario.get("rate_changes", []))]


def resolution(scenario: Scenario) -> int:
    """The time between two requests where the rate is lowest; 0 without traffic."""
    return ONE_REQUEST // min(rates(scenario)) if scenario["rate_micro"] else 0


def area(scenario: Scenario, time: int) -> int:
    total: int = scenario["rate_micro"] * time
    for before, change in zip(rates(scenario), scenario.get("rate_changes", [])):
        since, over = max(0, time - change["at_ns"]), change["over_ns"]
        weight = since**2 // (2 * over) if since < over else since - over + over // 2
        total += (change["rate_micro"] - before) * weight
    return total


def time_of(scenario: Scenario, wanted: int) -> int:
    """The last nanosecond at which the area is at most that."""
    bounds = [wanted // rate for rate in rates(scenario)]
    times = range(min(bounds), min(max(bounds), 2**62) + 1)
    return times[bisect_right(times, wanted, key=lambda time: area(scenario, time)) - 1]


def due_time(scenario: Scenario, request: int) -> int:
    """By plan: request 0 is the first of the warm-up."""
    first = -(scenario["warmup_ns"] * scenario["rate_micro"] // ONE_REQUEST)
    return time_of(scenario, (first + request) * ONE_REQUEST)


def span(scenario: Scenario, start: int, requests: int) -> int:
    """How long it takes from then on until so many more are due."""
    if "rate_changes" not in scenario:
        return time_of(scenario, requests * ONE_REQUEST) if scenario["rate_micro"] else 0
    return time_of(scenario, area(scenario, start) + requests * ONE_REQUEST) - start


def first_rise(scenario: Scenario, never: int) -> int:
    """It stands for the first fault in a scenario that has none."""
    return never if scenario["faults"] else any_rise(scenario, never)


def any_rise(scenario: Scenario, never: int) -> int:
    """The first one, whatever faults there are."""
    changes = scenario.get("rate_changes", [])
    return next((change["at_ns"] for before, change in zip(rates(scenario), changes)
                 if change["rate_micro"] > before), never)
