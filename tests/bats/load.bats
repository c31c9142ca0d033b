#!/usr/bin/env bats
# Load that changes, nodes that drown, and the outages that are made of both.
# OUTAGES='*' OUTAGE_RUNS=20 runs all outages for real, and so often.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

cure_of() { # cure_of FILE: the one setting that its head names
    sed -n 's/^# Cure: *--set //p' "$1"
}

witnessed() { # witnessed FOLDER/NAME
    "$python" "$root/tests/tools/recompute.py" "$1.json" "$1.journal.jsonl"
}

# One node for 100/s is asked 200 times a second, for one second.
surge() {
    scenario surge <<'END'
warmup: 0s
duration: 3s
nodes: [{name: a, stub: {capacity: 100/s, queue: 20}}]
client: {profile: none}
traffic: {rate: [10/s, {at: 1s, rate: 200/s}, {at: 2s, rate: 10/s}]}
expect: {failed_requests: at most 150}
END
}

@test "load: each outage fails in 20 of 20 simulated runs, and passes in 20 with its one setting" {
    local file name files=("$root"/scenarios/outages/*.yaml)
    [ "${#files[@]}" -eq 5 ]
    for file in "${files[@]}"; do
        name=$(basename "$file" .yaml)
        run -1 bascule simulate --repeat 20 -o ill "$file"
        report "ill/$name.json" '[.runs[] | select(.verdict == "fail")] | length == 20'
        run -0 bascule simulate --repeat 20 -o cured --set "$(cure_of "$file")" "$file"
        report "cured/$name.json" '[.runs[] | select(.verdict == "pass")] | length == 20'
        run -1 bascule simulate --journal -o once "$file"
        witnessed "once/$name"
    done
}

@test "load: without a retry budget nobody is served two minutes after the heal, with 10 % everybody" {
    local storm=(--set duration=2m "$root/scenarios/outages/launchdarkly-2025.yaml")
    run -1 bascule simulate -o ill "${storm[@]}"
    report ill/launchdarkly-2025.json '.runs[0].timeline.ok[50:1190] | add == 0'
    run -0 bascule simulate -o cured --set client.retry.budget=10% "${storm[@]}"
    report cured/launchdarkly-2025.json '.runs[0].timeline | .ok[50:] == .due[50:]'
}

@test "load: outages and their cures are the same for real" {
    local file name real=(run --journal --repeat "${OUTAGE_RUNS:-1}" --port-base "$(free_ports 3)")
    # shellcheck disable=SC2231 # OUTAGES is a pattern
    for file in "$root"/scenarios/outages/${OUTAGES:-launchdarkly-2025}.yaml; do
        name=$(basename "$file" .yaml)
        run bascule "${real[@]}" -o "ill-$name" "$file"
        [ "$status" -eq 1 ] || are_busy "ill-$name"
        report "ill-$name/$name.json" 'all(.runs[]; .verdict != "pass")'
        passes "$name" "${real[@]}" --set "$(cure_of "$file")" "$file"
        witnessed "$name/$name"
    done
}

@test "load: a node serves its capacity and its queue, and turns the rest away" {
    surge
    run -0 bascule simulate --journal -o simulated surge.yaml
    report simulated/surge.json '.runs[0].metrics | .requests == 220 and (.failed_requests | . == 80 or . == 81)'
    passes real run --journal --format json,html --port-base "$(free_ports 1)" surge.yaml
    are_busy real || report real/surge.json '.runs[-1].metrics | .requests == 220 and .failed_requests > 50'
    witnessed real/surge
    is_valid report real/surge.json
    is_valid journal simulated/surge.journal.jsonl
    grep -q 'Requests at a changing rate for 3 s' real/surge.html
}

@test "load: harm by load alone is no pass unless it is bounded" {
    surge
    run -3 bascule simulate -o failed --set 'expect={latency.max: < 1s}' surge.yaml
    report failed/surge.json '.reasons[0].code == "unbounded_harm"'
    run -3 bascule simulate -o slow --set duration=10s --set nodes.0.stub.queue=500 \
        --set traffic.rate.2.rate=100/s surge.yaml
    report slow/surge.json '.reasons[0].text | test("had to wait")'
    run -3 bascule simulate -o unended --set traffic.rate.2.rate=150/s --set nodes.0.stub.queue=500 \
        --set 'expect={downtime: < 2500ms}' surge.yaml
    report unended/surge.json '.reasons[0].code == "not_measured"'
}

@test "load: two seconds down are two seconds, whatever the rate does meanwhile" {
    scenario down <<'END'
nodes: 1
client: {profile: none}
traffic: {rate: [20/s, {at: 2500ms, rate: 1000/s}, {at: 3s, rate: 50/s, over: 2s}]}
faults: [{at: 1990ms, for: 2010ms, respond: primary, status: 503}]
expect: {downtime: < 3s}
END
    run -0 bascule simulate --journal -o out down.yaml
    report out/down.json '.runs[0] | (.metrics.downtime - 2000 | fabs) < 5 and .harness.resolution_ms == 50'
    witnessed out/down
    run -0 bascule plan down.yaml
    [[ $output == *"at 3s to 50/s, over 2s"* ]]
}

@test "load: shrinking keeps the change that hurts, and drops the other" {
    surge
    run -1 bascule simulate --shrink -o out --set expect.failed_requests=0 surge.yaml
    [ "$(grep -c '^ *- {at: .*rate:' out/surge-seed-1.yaml)" -eq 1 ]
    run -1 bascule simulate out/surge-seed-1.yaml
}

@test "load: a few scattered answers are no growing queue, and scatter does not hide a real one" {
    scenario scattered <<'YAML'
duration: 6s
client: {health_check: none}
traffic: {slow: 1s}
faults: [{at: 1s, slow: primary, by: 500ms, jitter: 490ms}]
expect: {failed_requests: 0, latency.max: < 1500ms}
YAML
    bascule simulate --seed 1 --seeds 300 --set traffic.rate=3/s scattered.yaml
    # An overload of 2 % shows in about half of such short runs.
    run -3 bascule simulate --seed 1 --seeds 200 --set traffic.rate=20/s --set faults.0.by=150ms \
        --set faults.0.jitter=140ms --set 'nodes=[{name: primary, stub: {capacity: 19.6/s}}]' scattered.yaml
    [[ $output =~ ([0-9]+)" inconclusive" ]]
    [ "${BASH_REMATCH[1]}" -ge 70 ]
}

@test "load: a longer run always shows a slow queue behind scatter, and none where there is room" {
    scenario creeping <<'YAML'
duration: 20s
nodes: [{name: primary, stub: {capacity: 19.6/s}}]
client: {health_check: none}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 1s, slow: primary, by: 150ms, jitter: 140ms}]
expect: {failed_requests: 0, latency.max: < 1500ms}
YAML
    run -3 bascule simulate --seed 1 --seeds 100 creeping.yaml
    [[ $output == *"all inconclusive"* && $output == *"a queue was still growing"* ]]
    bascule simulate --seed 1 --seeds 100 --set nodes.0.stub.capacity=60/s --set traffic.rate=50/s creeping.yaml
}

@test "load: faults that slow a node step by step are no queue" {
    scenario stairs <<'YAML'
duration: 16s
client: {health_check: none}
traffic: {rate: 20/s, slow: 1s}
faults:
  - {at: 2s, slow: primary, by: 100ms, jitter: 50ms}
  - {at: 5s, slow: primary, by: 200ms, jitter: 50ms}
  - {at: 8s, slow: primary, by: 300ms, jitter: 50ms}
  - {at: 12s, slow: primary, by: 400ms, jitter: 50ms}
expect: {failed_requests: 0, latency.max: < 1s}
YAML
    bascule simulate --seed 1 --seeds 100 stairs.yaml
}
