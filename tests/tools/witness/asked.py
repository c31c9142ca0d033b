"""Programs that were told to end, or started again, are asked by the harness whether they answer:
from when to when was one of them unable? docs/metrics.md, "Faults" and "Able, impaired, unable"."""

from __future__ import annotations

from itertools import pairwise

from . import streams
from .answers import judge_status
from .attempts import Attempt
from .journal import NEVER, Event, Run, never
from .requests import FAILED

BROKE_OFF = ("refused", "connect_timeout", "reset", "truncated", "timeout", "unfinished")
STREAM_ENDS = ("answer", "refused", "reset", "truncated")  # the others the client ended


def was_served(call: Attempt | None) -> bool:
    return call is not None and call.outcome == "answer" and call.status < 400


class Asked:
    """The questions to one node, and what callers got of it meanwhile."""

    def __init__(self, run: Run, node: int, attempts: dict[int, Attempt]) -> None:
        self.run, self.node = run, node
        self.questions = [event for event in run.events["asked"] if run.node(event) == node < len(run.nodes)]
        self.ever_right = any(event["right"] for event in self.questions)
        self.attempts = [a for a in attempts.values() if a.node == node and a.purpose != "probe"]
        if not run.looked_into:
            self.attempts = self.whole_requests()

    def whole_requests(self) -> list[Attempt]:
        """Of a client that nobody looks into any request may have been at this node."""
        found = {event["request"]: Attempt(number=event["request"], node=self.node, client=event["client"],
                                           purpose="request", start=event["started"], sequence=event["seq"],
                                           request=event["request"])
                 for event in self.run.events["request"] if event["at"] >= 0 and event["started"] is not None}
        for event in self.run.events["request_end"]:
            if attempt := found.get(event["request"]):
                attempt.outcome, attempt.end, attempt.status = event["outcome"], event["at"], event["status"]
        return list(found.values())

    def since(self, moment: int) -> bool:
        return any(event["at"] >= moment for event in self.questions)

    def is_right(self, event: Event) -> bool:
        """Where no question ever found a right answer, it may be the question that is wrong: any
        answer below 500 shows then that the node serves."""
        return event["right"] or (not self.ever_right and event["outcome"] == "answer"
                                  and event["status"] < 500)

    def is_late(self, start: int, end: int) -> bool:
        return end - start > self.run.slow

    def fails(self, attempt: Attempt, mixes: dict[int, int]) -> bool:
        """Did the node refuse it, break it off or answer it wrong?"""
        if attempt.outcome != "answer":
            return attempt.outcome in BROKE_OFF
        if attempt.request not in mixes:
            return attempt.status >= 500
        entry = self.run.scenario["requests"][mixes[attempt.request]]
        return judge_status(entry, attempt.status) == FAILED

    def onset(self, signal: int, exited: int) -> int:
        """When callers could first notice; at the latest its exit. What was under way at the signal
        and broke off counts from then on."""
        mixes = {event["request"]: event["mix"] for event in self.run.events["request"]}
        found = [event["at"] for event in self.questions if event["at"] >= signal
                 and (not self.is_right(event) or self.is_late(event["at"], never(event["end"])))]
        for attempt in self.attempts:
            failed = self.fails(attempt, mixes)
            if attempt.start >= signal and (failed or self.is_late(attempt.start, attempt.end)):
                found.append(attempt.start)
            elif attempt.start < signal <= attempt.end and failed:
                found.append(attempt.end)
        found += [event["at"] for event in self.run.events["stream_end"]
                  if self.run.node(event) == self.node and event["at"] >= signal
                  and event["outcome"] in STREAM_ENDS]
        for caller in streams.read_callers(self.run):
            found += [max(time + caller.interval, signal)
                      for (time, node), (following, _) in pairwise(self.heard(caller))
                      if node == self.node and following > signal
                      and self.is_late(time + caller.interval, following)]
        return min(found + [exited])

    def heard(self, caller: streams.Caller) -> list[tuple[int, int]]:
        """(time, node) of its events, also of those that the client knew already."""
        return [(event["at"], self.run.node(event)) for event in self.run.events["stream_event"]
                if event["stream"] == caller.number]

    def unable(self, signal: int, exited: int) -> int:
        """The later of the signal and the last right answer before its exit, also to callers while it
        answered questions wrong. Never, if it serves on."""
        asked = [event for event in self.questions if signal <= event["at"] < exited]
        right = [min(event["end"], exited) for event in asked if self.is_right(event)]
        if exited == NEVER and (not asked or self.is_right(asked[-1])):
            return NEVER
        last = max([signal] + right)
        answered = max((event["at"] for event in asked if event["outcome"] == "answer"), default=signal)
        calls = [(at, attempt) for at, attempt in self.calls() if at >= last]
        mixes = {event["request"]: event["mix"] for event in self.run.events["request"]}
        until = min([answered] + [at for at, call in calls if call is None or self.fails(call, mixes)])
        return max([last] + [at for at, call in calls if at < until and was_served(call)])

    def calls(self) -> list[tuple[int, Attempt | None]]:
        """When callers came to the node, and what they got; None if they had to go on from there."""
        if self.run.looked_into:
            return [(attempt.start, attempt) for attempt in self.attempts]
        ends = {attempt.request: attempt for attempt in self.attempts}
        arrivals = [event for event in self.run.events["arrived"]
                    if event["request"] in ends and event["at"] < ends[event["request"]].end]
        last = {event["request"]: event for event in arrivals}
        return [(event["at"], ends[event["request"]] if last[event["request"]] is event else None)
                for event in arrivals if self.run.node(event) == self.node]

    def able(self, down: int, ready: int) -> int:
        """When it answered right again; where nobody asked, when it was ready."""
        asked = [event for event in self.questions if event["at"] >= down]
        if not asked:
            return ready
        if not self.run.looked_into and not any(self.is_right(event) for event in self.questions):
            return self.first_served(down)
        return min((event["end"] for event in asked if self.is_right(event)), default=NEVER)

    def first_served(self, down: int) -> int:
        """It may answer nobody but its load balancer: when was a request served that came here last?"""
        return min((call.end for at, call in self.calls() if call and at >= down and was_served(call)),
                   default=NEVER)
