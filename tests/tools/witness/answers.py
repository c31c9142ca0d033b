"""Was a caller served? docs/metrics.md, "Right answers": what the scenario calls right, redirects that
lead nowhere, and answers that end where their connection was cut."""

from __future__ import annotations

import statistics
from collections import defaultdict
from typing import TYPE_CHECKING

from .attempts import Attempt
from .journal import MS, NEVER, NOBODY, S, Event, Run, never
from .requests import ANSWERED, FAILED, RIGHT, UNJUDGED, Request

if TYPE_CHECKING:
    from .ability import Effect

SEEN_WITHIN_NS = 10 * MS  # the end of a process is seen so much later than that of its connections
SILENCES = ("pause", "blackhole", "cut_off", "disconnect", "loss", "delay")


def judge_status(entry: Event, status: int) -> str:
    """By its status alone, as far as an entry of the mix tells."""
    right = entry.get("right")
    wanted = right["statuses"] if right else []
    if status in wanted or (not wanted and 200 <= status < 300):
        return RIGHT
    return ANSWERED if right is None and 400 <= status < 500 else FAILED


def reads_body(entry: Event) -> bool:
    right = entry.get("right") or {}
    return right.get("has") is not None or right.get("field") is not None


def judge_one(entry: Event, request: Request) -> str:
    """With what somebody saw of the body, where that is asked for."""
    if request.outcome != "answer":
        return FAILED
    verdict = judge_status(entry, request.status)
    if verdict != RIGHT or not reads_body(entry):
        return verdict
    told = request.facts.get("body_right")
    return UNJUDGED if told is None else RIGHT if told else FAILED


def judge(run: Run, requests: list[Request], attempts: dict[int, Attempt],
          effects: list[Effect]) -> None:
    """requests: those of the warm-up, too."""
    for request in requests:
        request.service = judge_one(run.scenario["requests"][request.mix], request)
    judge_redirects(run, requests, attempts, effects)
    judge_unclosed(run, requests)
    judge_cut(run, requests, attempts, effects)
    doubt_shrunk(run, requests)


def first_fault_of(run: Run) -> int:
    return int(min((event["at"] for event in run.events["fault_applied"]), default=NEVER))


def judge_unclosed(run: Run, requests: list[Request]) -> None:
    """JSON that breaks off has failed, unless all of its entry did before the first fault."""
    first_fault = first_fault_of(run)
    past = {(r.mix, "unclosed" in r.facts) for r in requests if r.success and r.ended < first_fault}
    for request in requests:
        is_dialect = (request.mix, True) in past and (request.mix, False) not in past
        if request.success and "unclosed" in request.facts and not is_dialect and not run.has_logs:
            request.service = FAILED


# ---- Redirects ---------------------------------------------------------------------------------


def is_redirect(status: int) -> bool:
    return 300 <= status < 400


def answers_of_nodes(run: Run, requests: list[Request],
                     attempts: dict[int, Attempt]) -> dict[tuple[int, int], list[tuple[int, bool]]]:
    """By node and entry of the mix: (time, did it redirect?) of each answer to a caller."""
    entries = {request.number: request.mix for request in requests}
    if run.looked_into:
        given = [(a.request, a.node, a.end, a.status) for a in attempts.values()]
    else:
        given = [(event["request"], run.node(event), never(event["end"]), event["status"])
                 for event in run.events["executed"]]
    found = defaultdict(list)
    for number, node, end, status in given:
        if number in entries and status > 0:
            found[node, entries[number]].append((end, is_redirect(status)))
    get = common_get(run)
    for event in run.events["asked"]:  # by the harness, where no caller ever did
        if get is not None and event["status"] > 0:
            found[run.node(event), get].append((event["end"], is_redirect(event["status"])))
    return found


def common_get(run: Run) -> int | None:
    """The entry of the mix that the harness asks: the first GET that is the same for all callers."""
    return next((mix for mix, entry in enumerate(run.scenario["requests"])
                 if entry["method"] == "GET" and "$(request)" not in entry["path"]), None)


def is_back_early(run: Run, request: Request, blocks: list[Effect]) -> bool:
    """Has its node counted as unable ever since an exit before the request was due?"""
    since = request.ended
    while earlier := [e.start for e in blocks if e.start < since <= e.end]:
        since = min(earlier)
    return any(run.node(event) == request.node and event["state"] == "exited"
               and since <= event["at"] <= request.due for event in run.events["node"])


def judge_redirects(run: Run, requests: list[Request], attempts: dict[int, Attempt],
                    effects: list[Effect]) -> None:
    """One that is right by its status serves nobody if it leads to a node that cannot answer, or
    that by its latest answer sends callers on itself. To itself a node may send them."""
    given = answers_of_nodes(run, requests, attempts)
    for request in requests:
        if not request.success or not is_redirect(request.status):
            continue
        leads_to = request.facts.get("leads_to")
        if leads_to is None:
            continue
        node, entry = run.processes.index(leads_to), run.scenario["requests"][request.mix]
        blocks = [e for e in effects if e.node == node and e.blocks(entry)]
        unable = any(e.start <= request.ended < e.end for e in blocks) and not (
            run.looked_into and node == request.node and is_back_early(run, request, blocks))
        so_far = [gave for gave in given[node, request.mix] if gave[0] <= request.ended]
        if unable or (node != run.node(request.facts) and so_far and max(so_far)[1]):
            request.service = FAILED


# ---- Answers without length or chunks ----------------------------------------------------------


def cuts(run: Run, effects: list[Effect]) -> list[tuple[int, int, int]]:
    """(node or service, from, to): its connections were cut then."""
    kills = [(e.node, e.start) for e in effects if e.fault and e.fault.acts_as == "kill"]
    found = [(node, at, at) for node, at in kills]
    found += [(e.node, e.start, e.end) for e in effects if e.fault and e.fault.acts_as == "reset"]
    for event in run.events["node"]:
        node, at = run.node(event), event["at"]
        if (event["state"] == "exited" and at <= run.drain_end
                and not any(other == node and 0 <= at - killed < S for other, killed in kills)):
            found.append((node, at - SEEN_WITHIN_NS, at))
    return found


def last_places(run: Run, requests: list[Request]) -> dict[int, int]:
    """Where each request came to last, as far as anybody knows: a GET as a GET."""
    places = {r.number: 0 if len(run.nodes) == 1 else r.node for r in requests}
    places.update({event["request"]: run.node(event) for event in run.events["arrived"]})
    reads = {r.number for r in requests if run.scenario["requests"][r.mix]["method"] == "GET"}
    places.update({event["request"]: run.node(event) for event in run.events["arrived"]
                   if event.get("get") and event["request"] in reads})
    return places


def asked_in_several_forms(run: Run) -> dict[int, set[int]]:
    """By request of a gateway that asks in several forms: the nodes, any of which may have answered."""
    outlines, nodes = defaultdict(set), defaultdict(set)
    for event in run.events["arrived"]:
        outlines[event["request"]].add(event.get("form", 0) & 0xffff)
        nodes[event["request"]].add(run.node(event))
    return {number: nodes[number] for number in nodes if len(outlines[number] - {0}) > 1}


def telling_heads(run: Run) -> list[Event]:
    """The last head of each request, and all of one that was asked in several forms, if they say 200."""
    several = asked_in_several_forms(run)
    heads = {(event["request"], event["seq"] if event["request"] in several else 0): event
             for event in run.events["replied"]}
    return [head for head in heads.values() if head["status"] == 200]


def usual_answers(run: Run, requests: list[Request]) -> tuple[list[Request], dict[int, list[Request]]]:
    """The successes that tell their length, and by entry those before the first fault."""
    first_fault = first_fault_of(run)
    told = [r for r in requests if r.success and r.facts.get("length") is not None]
    usual = defaultdict(list)
    for request in sorted(told, key=lambda r: r.ended)[::-1]:
        if request.ended < first_fault and (request.ended >= 0 or len(usual[request.mix]) < 10):
            usual[request.mix].append(request)
    return told, usual


def usual_lengths(run: Run, requests: list[Request]) -> tuple[list[Request], dict[int, list[int]]]:
    told, usual = usual_answers(run, requests)
    return told, {mix: [r.facts["length"] for r in answers] for mix, answers in usual.items()}


def seen_whole(run: Run, requests: list[Request]) -> set[int]:
    """The text of `has` is no end where usual answers go on behind it."""
    told, usual = usual_answers(run, requests)
    rights = [entry.get("right") or {} for entry in run.scenario["requests"]]
    going_on = {mix for mix, answers in usual.items() if rights[mix].get("has")
                and 5 * sum("shows_end" not in r.facts for r in answers) > len(answers)}
    return {r.number for r in told
            if rights[r.mix].get("field") or (r.facts.get("shows_end") and r.mix not in going_on)}


def left_without_length(run: Run) -> set[int]:
    return {head["request"] for head in telling_heads(run) if "open_ended" in head}


def left_unsized(run: Run) -> set[int]:
    """Answers in which a program or a service may overlook that the last chunk is missing."""
    return {head["request"] for head in telling_heads(run) if "may_go_on" in head or not head.get("length")}


def like_parts(run: Run, requests: list[Request]) -> set[int]:
    """Answers with a proper end, of which neither length nor content would show that they were cut."""
    told, usual = usual_lengths(run, requests)
    steady = {mix for mix, lengths in usual.items()
              if len(lengths) >= 10 and max(lengths) - min(lengths) <= min(lengths) // 50 + 2}
    return {r.number for r in told
            if r.mix not in steady and not r.facts.get("open_ended")} - seen_whole(run, requests)


def plainly_short(run: Run, requests: list[Request]) -> set[int]:
    """Answers that a proxy may have ended properly although they were cut."""
    told, usual = usual_lengths(run, requests)
    told = [r for r in told if not run.has_logs or r.told is None]
    below = {mix: 2 * min(lengths) - max(lengths) - min(lengths) // 50 - 2
             for mix, lengths in usual.items() if len(lengths) >= 10}
    announced = {event["request"]: event.get("length") for event in run.events["replied"]
                 if "may_go_on" not in event}
    return {r.number for r in told if announced.get(r.number) != r.facts["length"] < below.get(r.mix, 0)}


def endings(run: Run, effects: list[Effect]) -> set[tuple[int, int, int]]:
    """(node, from, to): it was about to end, and may have dropped its callers or served them."""
    since = first_fault_of(run)
    told = {(e.node, e.fault.applied, min(e.fault.effective, run.drain_end)) for e in effects
            if e.fault and e.fault.may_drain and e.fault.applied >= 0}
    return told | {(run.node(e), max(e["at"] - S, since), e["at"]) for e in run.events["node"]
                   if e["state"] == "exited" and not e["planned"] and since < e["at"] <= run.drain_end}


def is_in_operation(run: Run, start: int, end: int) -> bool:
    cleared = {event["fault"]: event["at"] for event in run.events["fault_cleared"]}
    return any(run.scenario["faults"][event["fault"]]["kind"] == "run" and event["at"] <= end
               and start <= cleared.get(event["fault"], NEVER) for event in run.events["fault_applied"])


def copies_of(run: Run, requests: list[Request], part: Request) -> list[Request]:
    """The successes since the first fault that a cache may have copied from this one."""
    since = first_fault_of(run)
    return [r for r in requests if r.success and r.ended >= since and (r.mix, r.told) == (part.mix, part.told)
            and r.facts.get("length") == part.facts.get("length") is not None]


def ended_in_silence(request: Request, sources: set[int], effects: list[Effect]) -> bool:
    return any(e.fault and e.fault.acts_as in SILENCES and e.fault.disables() and e.node in sources
               and e.start + 100_000_000 <= request.ended < e.end for e in effects)


def start_of(run: Run, request: Request, attempts: dict[int, Attempt]) -> int:
    is_known = run.looked_into and request.answer in attempts
    return attempts[request.answer].start if is_known else request.started


def closed_by_service(run: Run, unsized: list[Request], sources: dict[int, set[int]],
                      attempts: dict[int, Attempt], effects: list[Effect]) -> list[Request]:
    """Three or more that outlived their node: one may have left it just in time."""
    deaths = cuts(run, [e for e in effects if e.fault and e.fault.acts_as == "kill"])
    found = [r for r in unsized if ended_in_silence(r, sources[r.number], effects)
             or any(node in sources[r.number] and since <= r.ended and until >= start_of(run, r, attempts)
                    for node, since, until in deaths)]
    return found if len(found) >= 3 else []


def judge_cut(run: Run, requests: list[Request], attempts: dict[int, Attempt],
              effects: list[Effect]) -> None:
    """Such an answer has failed if its node was cut off meanwhile, unless another caller of the entry
    got the same body whole. Where nobody knows who served, nobody knows whether it was cut."""
    short = plainly_short(run, requests)
    has_proxy = not run.looked_into or len(run.processes) > len(run.nodes)
    heads = {event["request"] for event in run.events["replied"]}
    left_open = left_without_length(run)
    endless = like_parts(run, requests) - short
    parts = (left_open | left_unsized(run) if run.scenario["profile"] == "exec" else left_open) & endless
    unsized = (left_unsized(run) & endless) - parts if has_proxy else set()
    passed_on = short | parts if has_proxy else set()
    open_ended = [r for r in requests if r.success and (r.facts.get("open_ended") or r.number in passed_on)]
    if not open_ended and not unsized:
        return
    cut_off, ending, places = cuts(run, effects), endings(run, effects), last_places(run, requests)
    sources = {number: {place} for number, place in places.items()} | asked_in_several_forms(run)
    doubtful: dict[int, str] = {}
    ended = seen_whole(run, requests) - short
    for request in open_ended:
        start = start_of(run, request, attempts)
        hit = {node for node, since, until in cut_off if since <= request.ended and until >= start}
        if request.number in short:  # who waits in vain for the rest may give it up
            hit |= {e.node for e in effects
                    if e.fault and e.fault.acts_as in SILENCES and not e.fault.is_slight
                    and e.node < len(run.nodes) and e.start <= request.ended and e.end >= start}
        place = places[request.number]
        through = ((run.scenario["profile"] == "direct" or request.number in short)
                   and any(node >= len(run.nodes) for node in hit))
        may_be = {node for node, since, until in ending if since <= request.ended and until >= start}
        operated = (request.number in short and is_in_operation(run, start, request.ended)
                    and (request.facts.get("open_ended") or request.number in left_open))
        given_up = request.number in parts and ended_in_silence(request, sources[request.number], effects)
        if place in hit or through or operated or given_up:
            doubtful[request.number] = UNJUDGED if request.number in parts else FAILED
        elif request.number in ended or request.number in parts - left_open:
            continue
        elif sources[request.number] & (hit | may_be) or (
                place == NOBODY and any(node < len(run.nodes) for node in hit | may_be)):
            doubtful[request.number] = UNJUDGED
    closed = closed_by_service(run, [r for r in requests if r.number in unsized], sources, attempts, effects)
    doubtful.update({request.number: UNJUDGED for request in closed})
    open_ended += closed
    for part in [r for r in open_ended if r.number in doubtful and r.number in left_open]:
        for copy in copies_of(run, requests, part):
            if copy.number not in heads and doubtful.get(copy.number) != FAILED:
                doubtful[copy.number] = doubtful[part.number]
                open_ended.append(copy)
    sure = [r for r in requests
            if r.success and r.number not in doubtful and r.facts.get("length") is not None]
    for request in open_ended:  # suspected for its length alone, and others were as long
        if request.number in short and not request.facts.get("open_ended") and any(
                abs(r.facts["length"] - request.facts["length"]) <= request.facts["length"] // 50 + 2
                for r in sure if r.mix == request.mix):
            doubtful.pop(request.number, None)
    whole = {(r.mix, r.told) for r in requests
             if r.success and r.number not in doubtful and r.told is not None}
    for request in open_ended:
        if request.number in doubtful and (request.mix, request.told) not in whole:
            request.service = doubtful[request.number]


def unseen_parts(run: Run, told: list[Request]) -> set[int]:
    """Answers of a length that no caller got from a node, where a cache may have fetched a part unseen."""
    heads, left_open = {event["request"] for event in run.events["replied"]}, left_without_length(run)
    paths = [entry["path"] for entry in run.scenario["requests"]]
    seen = [r for r in told if r.number in heads]
    lengths = {r.facts["length"] for r in seen}
    framed = {paths[r.mix] for r in seen} - {paths[r.mix] for r in seen if r.number in left_open}
    if not seen or (run.looked_into and len(run.processes) == len(run.nodes)):
        return set()
    return {r.number for r in told if paths[r.mix] not in framed and r.facts["length"] not in lengths}


def dips(run: Run, requests: list[Request]) -> set[int]:
    """Answers in an operation that are shorter than the last ones, of entries whose lengths were steady."""
    told, usual = usual_lengths(run, requests)
    found = set()
    for mix, lengths in usual.items():
        own = sorted((r for r in told if r.mix == mix), key=lambda r: r.ended)
        last = statistics.median_high(r.facts["length"] for r in own[-10:])
        if max(lengths) - min(lengths) <= min(lengths) // 50 + 2:
            found |= {r.number for r in own if r.facts["length"] + last // 50 + 2 < last
                      and is_in_operation(run, r.started, r.ended)}
    return found


def doubt_shrunk(run: Run, requests: list[Request]) -> None:
    """A short answer without a length may be a part at any time, if its node gave longer ones too."""
    short, places, since = plainly_short(run, requests), last_places(run, requests), first_fault_of(run)
    left_open, whole = left_without_length(run), seen_whole(run, requests)
    told, _ = usual_lengths(run, requests)
    gave_full = {(r.mix, places[r.number]) for r in told if r.number not in short}
    unseen = unseen_parts(run, told) | dips(run, requests)
    for r in told:
        is_open = r.facts.get("open_ended") or r.number in left_open
        may_be_part = (is_open and (r.mix, places[r.number]) in gave_full) or r.number in unseen
        if r.number in short and r.ended >= since and may_be_part and r.number not in whole:
            r.service = UNJUDGED
