"""How soon callers returned to a node. docs/metrics.md, "Quiet, recovered, switchover"."""

from __future__ import annotations

from collections.abc import Iterable

from . import load
from .ability import States
from .disturbances import Disturbance, Scene
from .journal import NEVER, S, UNRECOVERED, Figure
from .requests import Request


def returns(disturbance: Disturbance, states: States) -> Iterable[tuple[int, int]]:
    """(node, when it was able again) for each fault and target, also after the end of the disturbance."""
    for fault in disturbance.faults:
        for node, target in fault.targets.items():
            if not 0 <= node < len(states):
                continue  # A service serves nobody itself, and an operation names no node.
            able = next((time for time, state, _ in states[node][1:]
                         if state == "able" and time >= target.cleared), NEVER)
            if able != NEVER:
                yield node, able


def comeback(scene: Scene, node: int, served: list[tuple[int, int]], able: int, limit: int) -> int | None:
    """The first of these successes (end, start), but for trials of a node that callers are owed to, which
    nothing follows.
    None if nothing but trials ever came, and the limit too soon after them to tell."""
    trials = {time for r in scene.successes if is_unchosen(r) for time in (r.due, r.started)}
    ends = [end for end, _ in served] + [NEVER]
    first = ends[0]
    for (end, start), following in zip(served, ends[1:]):
        may_be_trial = start in trials if scene.run.looked_into else end - first < S
        moments = [first] if scene.run.looked_into else [first, end + S]
        if not may_be_trial or not all(is_owed(scene, node, able, moment) for moment in moments):
            break
        if min(following, limit) - end > max(S, load.span(scene.run.scenario, end, 10)):
            first = following
    only_trials = all(start in trials for end, start in served if end >= first)
    only_trials &= scene.run.scenario["order"] == "primary-first" and (
        node == 0 or is_owed(scene, node, able, first))
    return None if first <= limit and scene.run.looked_into and only_trials else first


def lasting_comeback(scene: Scene, node: int, served: list[tuple[int, int]], able: int,
                     limit: int) -> int | None:
    """As comeback, but for what came before a client that made up its mind late stayed away."""
    scenario = scene.run.scenario
    spreads = scenario["order"] != "primary-first"
    first = comeback(scene, node, served, able, limit)
    if first is None or first > limit:
        return first
    decided = max(able if spreads else first, last_bad_news(scene, able))
    turns = len(scene.run.nodes) if spreads else scenario["clients"]
    overdue = decided + max(S, load.span(scenario, decided, 10 * turns))
    later = [(end, start) for end, start in served if start >= decided]
    following = comeback(scene, node, later, able, limit)
    answer_time = min(scene.run.slow, first - able)
    has_left = min(later[0][0] if following is None else following, limit) > overdue + answer_time
    has_left &= not is_sent_away(scene, node, able, decided + answer_time)
    is_due = spreads or is_owed(scene, node, able, overdue)
    return following if first <= decided and has_left and is_due else first


def last_bad_news(scene: Scene, able: int) -> int:
    """When the last request ended that had come before the node was able, and went badly."""
    return max([able] + [r.ended for r in scene.requests
                         if r.due < able and (r.disturbed or r.failed or len(r.attempts) > 1)])


def is_sent_away(scene: Scene, node: int, since: int, until: int) -> bool:
    return any(f.kind == ("isolate" if node in f.targets else "switch_to") and f.refused is None
               and since < f.planned <= until for f in scene.faults)


def is_undecided(scene: Scene, node: int, served: list[tuple[int, int]], able: int, success: int,
                 limit: int) -> bool:
    """Did bad news come after that success, and no return follow it?"""
    decided = last_bad_news(scene, able)
    later = [(end, start) for end, start in served if start >= decided and end <= limit]
    following = comeback(scene, node, later, able, limit)
    is_due = scene.run.scenario["order"] != "primary-first" or is_owed(scene, node, able, limit)
    return (success < decided and following is not None and following > limit and is_due
            and not is_sent_away(scene, node, able, limit))


def ordered_node(scene: Scene, until: int) -> int:
    """The node that the last order by then had named, or else the first."""
    orders = [f for f in scene.faults if f.kind == "switch_to" and f.refused is None and f.planned <= until]
    return min(max(orders, key=lambda f: f.planned).targets, default=0) if orders else 0


def is_unchosen(request: Request) -> bool:
    """Was it answered in a trial, a retry or a hedge?"""
    return any(a.number == request.answer and (a.purpose == "trial" or len(request.attempts) > 1)
               for a in request.attempts)


def is_owed(scene: Scene, node: int, able: int, moment: int) -> bool:
    """Should callers be there at that moment, as they chose no earlier node, nor were ordered to another?"""
    if scene.run.scenario["order"] != "primary-first" or ordered_node(scene, moment) not in (0, node):
        return False
    return node == 0 or not any(
        0 <= r.node < node and r.ended > able and not is_unchosen(r) for r in scene.successes)


def keeps_order(scene: Scene, until: int) -> bool:
    """Is the client known to ask the first node that is well?"""
    return (scene.run.scenario["order"] == "primary-first" and scene.run.looked_into
            and ordered_node(scene, until) == 0)


def failback(scene: Scene, disturbance: Disturbance, states: States,
             successes: list[tuple[int, int, int]]) -> Figure:
    """From a node able again to its first success of a request that began since, before anything
    else happens to it. Never, if it was able for a second and was not asked; the worst of all.
    successes: (node, when the request began, when it ended)."""
    found, is_open = [], False
    for node, able in returns(disturbance, states):
        limit = min([scene.run.traffic_end] + [effect.start for effect in scene.effects
                                               if effect.node == node and effect.start > able])
        served = sorted((end, start) for server, start, end in successes
                        if server == node and start >= able < end)
        success = lasting_comeback(scene, node, served, able, limit)
        if success is None:
            is_open = True
        elif success <= limit:
            is_open |= is_undecided(scene, node, served, able, success, limit)
            found.append(success - able)
        elif limit - able >= S and not (keeps_order(scene, able + S) and any(
                server < node and able < end <= able + S for server, _, end in successes)):
            return UNRECOVERED
    return None if is_open else max(found, default=None)
