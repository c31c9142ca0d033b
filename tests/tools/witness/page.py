"""The figures of a page, by docs/metrics.md, "Pages"."""

from __future__ import annotations

from dataclasses import dataclass

from . import ability, faults
from .journal import NEVER, NOBODY, UNRECOVERED, US, Event, Figure, Run

MILLION = 1_000_000


@dataclass
class Repetition:
    tab: int
    began: int
    ended: int
    node: int
    wait: int
    unwell: list[tuple[int, int, str]]
    failed: bool
    early: bool
    unavoidable: bool = False
    disturbed: bool = False


class Page:
    def __init__(self, run: Run, reported: Event) -> None:
        self.run = run
        self.allowed = run.slow + run.scenario["changes_every_ns"]
        self.tabs = range(run.scenario["tabs"])
        self.signs = [e for e in run.events["client"] if "page" in e and e["at"] < run.traffic_end]
        self.faults = faults.read_faults(run, {f["id"]: f["params"] for f in reported["faults"]}, {})
        self.dark = ability.find_dark(run, ability.find_effects(run, self.faults, {}))[0]
        found = (self.repetition(i) for i, sign in enumerate(self.signs) if sign["page"] == "began")
        self.repetitions = [one for one in found if one]

    def is_excused(self, time: int) -> bool:
        return any(start <= time <= end + self.allowed for start, end in self.dark)

    def repetition(self, place: int) -> Repetition | None:
        first = self.signs[place]
        later = [sign for sign in self.signs[place:] if sign["client"] == first["client"]]
        done = next((sign for sign in later if sign["page"] == "done"), None)
        own = later[:later.index(done)] if done else later
        began, ended = max(first["at"], 0), done["at"] if done else self.run.traffic_end
        looks = [sign for sign in own if sign["page"] in ("began", "waiting", "broken", "blank")]
        overdue = began + self.allowed
        unwell = [(max(look["at"], began if look["page"] == "broken" else overdue), end, look["page"])
                  for look, end in zip(looks, [look["at"] for look in looks[1:]] + [ended])]
        unwell = [(start, end, look) for start, end, look in unwell if start < end]
        reloaded = any(sign["page"] == "reloaded" and sign["at"] > 0 for sign in own)
        if ended <= began or not (done or unwell or reloaded):
            return None
        in_dark = sum(max(min(end, ended) - max(start, began), 0) for start, end in self.dark)
        one = Repetition(first["client"], began, ended, self.run.node(done) if done else NOBODY,
                         ended - began - in_dark, unwell, early=first.get("early", False),
                         failed=not done or reloaded or any(look == "broken" for _, _, look in unwell))
        if one.failed or unwell:
            errors = [start for start, _, look in unwell if look == "broken"]
            one.unavoidable = one.wait <= self.allowed and all(map(self.is_excused, errors[:1] + [ended]))
            one.disturbed = not one.unavoidable
        return one

    def share(self, blank: bool) -> int:
        time = sum(end - start for one in self.repetitions for start, end, look in one.unwell
                   if (look == "blank") == blank)
        return -(-(time // US) * MILLION // (self.run.traffic_end // US * len(self.tabs)))

    def metrics(self) -> dict[str, Figure]:
        if not self.repetitions:
            return {"requests": 0, "page_wait": None, "page_well": None}
        reloads = [sign["at"] for sign in self.signs if sign["page"] == "reloaded" and sign["at"] > 0]
        needed = sum(not self.is_excused(time) for time in reloads)
        flaws = [sign.get("reason") for sign in self.signs]
        return {
            "requests": len(self.repetitions),
            "failed_requests": sum(one.failed and one.disturbed for one in self.repetitions),
            "unavoidable": sum(one.unavoidable for one in self.repetitions),
            "page_wait": max(one.wait for one in self.repetitions),
            "page_broken": self.share(blank=False),
            "page_blank": self.share(blank=True),
            "page_well": max(MILLION - self.share(blank=False) - self.share(blank=True), 0),
            "page_reloads": None if reloads and not needed else needed,
            "page_invented": flaws.count("page_invents"),
            "page_loops": flaws.count("page_request_loop"),
        }

    def disturbance(self, onset: int, end: int, targets: set[int]) -> Event:
        inside = [one for one in self.repetitions if one.ended > onset and one.began < end]
        hurt = [one for one in inside if one.disturbed and one.unwell and one.unwell[0][0] < end]
        excused = [one for one in inside if one.unavoidable and one.ended <= end]
        well = [one for one in inside if not one.unwell and not one.failed and one.ended <= end
                and not one.early and (one.began >= onset or one.node not in targets | {NOBODY})]
        firsts = [next((one for one in well if one.tab == tab), None) for tab in self.tabs]
        switchover: Figure = None
        if any(not any(one.tab == bad.tab and one.ended > bad.ended for one in well) for bad in hurt):
            switchover = UNRECOVERED
        elif all(firsts):
            switchover = max([one.ended - onset for one in hurt + excused] +
                             [one.ended - max(one.began, onset) for one in firsts if one])
        return {
            "onset_ms": onset, "end_ms": end, "switchover_ms": switchover,
            "recovered": isinstance(switchover, int),
            "worst_latency_ms": max((one.wait for one in inside), default=None),
            "failed_requests": sum(one.failed for one in hurt),
            "slow_requests": sum(not one.failed for one in hurt),
        }

    def disturbances(self) -> list[Event]:
        openings = [(f.onset, f.cleared, set(f.targets), True) for f in self.faults if f.opens]
        for _, end in self.dark:
            before = [f for f in self.faults if f.applied < end]
            if end > 0 and before:
                openings.append((end, NEVER, set(before[-1].targets), False))
        spans: list[tuple[int, int, set[int], bool]] = []
        for onset, end, targets, is_fault in sorted(o for o in openings if o[0] < self.run.traffic_end):
            end = max(min(end, self.run.traffic_end), onset)
            if spans and onset < spans[-1][1]:
                start, until, hit, was_fault = spans.pop()
                if is_fault and was_fault and not self.disturbance(start, onset, hit)["recovered"]:
                    onset, end, targets = start, max(end, until), targets | hit
                else:
                    spans.append((start, onset, hit, was_fault))
            spans.append((onset, end, targets, is_fault))
        return [self.disturbance(onset, end, targets) for onset, end, targets, _ in spans]

    def figures(self) -> Event:
        return {"metrics": self.metrics(), "disturbances": self.disturbances()}
