#!/usr/bin/env bats
# Faults that wait for another. Simulated times are exact; of real runs only the order is asked.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

# chain NAME FAULTS [LINE]
chain() {
    scenario "$1" <<YAML
seed: 7
warmup: 200ms
duration: ${duration:-12s}
traffic: {rate: ${rate:-50/s}}
faults: [$2]
expect: {${expect:-failed_requests: 0}}
${3:-}
YAML
}

all_three='{at: 200ms, for: 500ms, kill: primary}, {after: kill-1, when: new_leader, for: 1s, kill: current},
  {after: kill-2, when: back, for: 100ms, pause: one}, {after: pause-3, when: recovered, kill: backup-2}'
in_order='.runs[-1].faults | length == 4 and .[1].targets != .[0].targets and .[1].planned_ms > .[0].effective_ms
  and .[2].planned_ms > .[1].cleared_ms and .[3].planned_ms > .[2].effective_ms + 1000'

@test "cues: simulated, each fault comes as soon as its cue, and a replay waits again" {
    duration=6s chain chain "$all_three"
    bascule simulate --journal -o out chain.yaml
    report out/chain.json "$in_order"
    report out/chain.json '.runs[0].faults | .[2].planned_ms - .[1].cleared_ms <= 1 and .[1].planned_ms < 400'
    "$python" "$root/tests/tools/recompute.py" out/chain.json out/chain.journal.jsonl
    is_valid report out/chain.json
    bascule replay --simulate -o again out/chain.json
    [ "$(jq -c '.runs[0].faults' out/chain.json)" = "$(jq -c '.runs[0].faults' again/chain*.json)" ]
    bascule plan chain.yaml | grep 'new_leader  kill the current node for 1s .*kill-2, after kill-1'
}

@test "cues: for real they come in the same order" {
    duration=6s expect='success_ratio: above 50%' chain chain "$all_three"
    passes out run --journal --port-base "$(free_ports 3)" chain.yaml
    report out/chain.json "$in_order"
    "$python" "$root/tests/tools/recompute.py" out/chain.json out/chain.journal.jsonl
}

@test "cues: after 'recovered' a fault has a disturbance of its own, at any rate and with streams" {
    local rate
    for rate in 3/s 50/s '50/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 2s}]'; do
        duration=40s expect='requests: above 0' chain own \
            '{at: 1s..3s, pause: primary}, {after: pause-1, when: recovered, pause: current}' 'repeat: 10'
        run bascule simulate -o out own.yaml
        [ "$status" != 2 ]
        report out/own.json '.runs | length == 10 and all(.disturbances | length == 2 and .[0].recovered)'
    done
}

@test "cues: 'back' waits for every target, and for the last phase of a flap" {
    chain flap '{at: 1s, for: 3s, flap: [a, b], every: 1s, down: 200ms}, {after: flap-1, when: back, kill: c}' \
        'nodes: [{name: c}, {name: a}, {name: b, stub: {start_delay: 500ms}}]'
    run bascule simulate -o out flap.yaml
    report out/flap.json '.runs[0].faults[-1] | .id == "kill-2" and .planned_ms > 3700 and .planned_ms < 3800'
}

# never FAULTS TEXT
never() {
    chain never "$1"
    run -3 bascule simulate -o out never.yaml
    report out/never.json "any(.reasons[]; .code == \"fault_never_came\" and (.text | test(\"$2\")))"
}

@test "cues: a fault that never came is no pass, and hides no failure" {
    never '{at: 1s, kill: backup-2}, {after: kill-1, when: new_leader, kill: current}' 'no other node served'
    never '{at: 1s, pause: primary}, {after: pause-1, when: recovered, within: 1100ms, kill: current}' 'no quiet second'
    never '{at: 9500ms, pause: primary}, {after: pause-1, when: recovered, kill: current}' 'no quiet second'
    expect='switchover: < 2s' never '{at: 8s, pause: primary}, {after: pause-1, when: recovered, pause: current}' \
        'too little traffic'
    never '{at: 1s, kill: primary}, {at: 2s, kill: primary}, {after: kill-2, when: recovered, kill: one}' 'never took effect'
    run -3 bascule replay --simulate -o again out/never.json
    chain stuck '{at: 1s, kill: primary}, {after: kill-1, when: recovered, kill: backup-1}' 'client: {profile: none}'
    run -1 bascule simulate -o out stuck.yaml
    run -1 bascule replay --simulate -o again out/stuck.json
}

@test "cues: shrinking gives a fault the time that it had" {
    chain small '{at: 1s, for: 1s, kill: backup-1}, {after: kill-1, when: back, kill: current},
        {after: kill-2, when: recovered, kill: backup-2}' 'client: {profile: none}'
    run -1 bascule simulate --shrink -o out small.yaml
    [ "$(grep -c '^  - {' out/small-seed-7.yaml)" = 1 ]
    grep '{at: .*kill: primary' out/small-seed-7.yaml
}

@test "a harness that is held up past the question for the leader makes the run again, and says so" {
    scenario held <<'YAML'
warmup: 300ms
duration: 3s
nodes: [{name: a, stub: {}}, {name: b, stub: {}}, {name: c, stub: {}}]
traffic: {rate: 20/s}
leader: {get: /api/health, field: node, is: a}
faults: [{at: 100ms, pause: c}, {at: 1500ms, kill: leader}]
expect: {switchover: < 500ms}
YAML
    start held held.yaml --port-base "$(free_ports 3)"
    wait_until "$patience_s" are_stubs held 1 T
    kill -STOP "${pid_of[held]}"
    wait_until "$patience_s" has_passed $((${EPOCHREALTIME/./} + 1600000))
    kill -CONT "${pid_of[held]}"
    finish held 0
    # A test that is slow to stop it finds the leader killed already.
    grep -q 'no node said' held.reports/held.json || skip "the machine was too busy to stop it in time"
    report held.reports/held.json '(.runs | length > 1) and
        (is_busy or any(.notes[]; test("made again.*no node said")))'
}
