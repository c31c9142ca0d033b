"""One run worked out anew: the steps of docs/metrics.md in their order, and the report that follows."""

from __future__ import annotations

from . import ability, alerts, answers, beliefs, disturbances, executions, faults, pictures
from . import presence, register, run_figures, status, streams
from .disturbance_figures import figures as figures_of
from .journal import NOBODY, Event, Figure, Run
from .requests import read_attempts, read_requests


class Measured:
    def __init__(self, run: Run, reported: Event) -> None:
        parameters = {fault["id"]: fault["params"] for fault in reported["faults"]}
        self.run = run
        self.attempts = read_attempts(run)
        warm_up, self.requests = read_requests(run, self.attempts)
        self.all_requests = warm_up + self.requests
        self.faults = faults.read_faults(run, parameters, self.attempts)
        self.effects = ability.find_effects(run, self.faults, self.attempts)
        self.states = ability.find_states(run, self.effects)
        answers.judge(run, self.all_requests, self.attempts, self.effects)
        dark = ability.find_dark(run, self.effects)
        disturbances.classify(run, self.requests, dark)
        presence.find_active(run, self.all_requests, self.faults)
        self.scene = disturbances.Scene(run, self.requests, self.all_requests, self.faults,
                                        self.effects, dark)
        self.disturbances = disturbances.find_disturbances(self.scene)
        disturbances.assign(self.scene, self.disturbances)
        self.lateness = run_figures.Lateness(run, self.requests, self.faults)

    def figures(self) -> Event:
        run, requests = self.run, self.requests
        return {
            "seed": run.header["seed"],
            "rerun_of": run.header["rerun_of"],
            "faults": [self.fault(fault) for fault in self.faults],
            "disturbances": [figures_of(self.scene, disturbance, self.states)
                             for disturbance in self.disturbances],
            "metrics": self.metrics(),
            "nodes": run_figures.node_figures(run, requests, self.states),
            "alerts": alerts.figures(run),
            "harness": run_figures.harness_figures(run, self.lateness),
            "timeline": pictures.timeline(run, requests),
            "marks": pictures.marks(run, requests),
        } | status.figures(run)

    def metrics(self) -> dict[str, Figure]:
        run, requests, attempts = self.run, self.requests, self.attempts
        truth = status.Truth(self.faults, self.effects, self.states, attempts)
        if not run.events["attempt"]:
            truth.read_logs(run, requests)
        executed = executions.figures(run, requests, attempts, self.effects)
        return (run_figures.metrics(run, requests, attempts, self.faults, self.states)
                | executed | register.figures(run, executed["lost"])
                | beliefs.figures(run, requests, self.states, self.effects)
                | streams.metrics(run, self.scene.callers)
                | {"status_stale": status.stale(run, truth, self.all_requests)}
                | dict.fromkeys(("status_stale", "wrong_ejections") if run.may_ail_unseen else ()))

    def undisturbed(self) -> Event:
        """What a run without faults is held to."""
        return {
            "failed": sum(request.failed for request in self.requests),
            "slow": sum(r.disturbed and not r.failed for r in self.requests),
            "silences": len(self.scene.silences),
            "unended": self.unended(),
            "verifies": bool(self.run.scenario["verify"] or self.run.scenario.get("register")),
            "stream_events": sum(time >= 0 for caller in self.scene.callers
                                 for time, _, _ in caller.events),
        }

    def unended(self) -> set[str]:
        """The longest waits that the end of the run cut short."""
        run = self.run
        last = max((r.ended for r in self.requests
                    if r.success and r.ended <= run.traffic_end), default=0)
        unanswered = sum(last < r.due < run.traffic_end - run.slow for r in self.requests)
        hangs = any(request.outcome == "unfinished" for request in self.requests)
        unheard = any(streams.any_unheard(self.scene.callers, d) for d in self.disturbances)
        cut = {"stream_gap": unheard or streams.are_silent_at_end(run, self.scene.callers),
               "outage": unanswered > 1 and all(d.was_active and d.end > last for d in self.disturbances),
               "latency.max": hangs, "service.max": hangs}
        return {metric for metric, is_cut in cut.items() if is_cut}

    def fault(self, fault: faults.Fault) -> Event:
        counts_hits = fault.kind in faults.COUNTS_HITS
        return {
            "id": fault.id, "kind": fault.kind,
            "targets": [self.run.processes[node] for node in sorted(fault.targets)
                        if node != NOBODY],
            "planned_ms": fault.planned, "applied_ms": fault.applied,
            "effective_ms": fault.effective, "cleared_ms": fault.cleared,
            "confirmed_by": fault.confirmed_by, "refused": fault.refused,
            "hits": fault.hits if counts_hits else None,
            "leader": faults.leader(self.run, fault),
        }
