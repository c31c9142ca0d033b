#!/usr/bin/env bats
# Where all is well a run passes: a doubt that comes too often is one that nobody reads.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"
# shellcheck source=tests/situations/judge.bash
source "$BATS_TEST_DIRNAME/../situations/judge.bash"

setup() {
    begin_test
    avoid_wrappers
}

# all_passed SEEDS FILE...: in virtual time, from seed 1 on, what can be. Names the scenarios that did not each
# time, but for those in the list `awaited` or in the variable `otherwise`.
all_passed() {
    local seeds=$1 name how wrong=0
    shift
    run bascule simulate --seed 1 --seeds "$seeds" "$@"
    [[ $output == *": $seeds seeds, "* || $output == *" skipped; 0 runs "* ]]
    while read -r name how; do
        if [[ $how != "all "@(passed|measured) && " $otherwise " != *" $name "* ]] && ! is_awaited "$name"; then
            echo "$name: of $seeds seeds $how"
            wrong=1
        fi
    done < <(sed -nE "s/^([a-z0-9-]+): $seeds seeds, ([^;]*).* \(.*/\1 \2/p" <<<"$output")
    return "$wrong"
}

@test "honest: each situation in which all is well passes" {
    local made
    simulate_or_run "$situations/honest" reports
    # As with the shipped scenarios, the neighbours may have been too loud. Once more, without them.
    for made in reports/real/*.json; do
        if [ "$made" != reports/real/latest.json ] && "$root/tests/tools/was-held-up" "$made"; then
            echo "# run again, alone: $made" >&3
            run bascule run --seed 1 -o reports/real "$situations/honest/$(basename "$made" .json).yaml"
        fi
    done
    judge "$situations/honest" reports
    # A seed is one run, and one run of these may meet nobody.
    local otherwise="presence-one-by-chance-in-five-runs writes-that-meet-after-commit-in-some-runs"
    all_passed 20 "$situations/honest"
}

@test "honest: so does each scenario of the manual that is not about failing" {
    local otherwise="hung hung-known idle kept two-attempts" folder count=0
    "$root/tests/docs" taken "$root"/{README,docs/*}.md
    rm -r taken/*/mine.yaml taken/simulation # what is left there of a failure fails
    for folder in taken/*/; do
        compgen -G "$folder*.yaml" >/dev/null || continue
        all_passed 20 "$folder"
        count=$((count + 1))
    done
    [ "$count" -ge 5 ]
}

# In virtual time nobody sees a body, and no program runs. Left out are those that want a file or a server of the
# reader's. Programs of others are slow on a busy machine: what did not pass beside the others may do so alone.
@test "honest: so does what only real time can tell of the manual" {
    local name verdict why isolate=auto
    "$root/tests/docs" taken "$root"/docs/{scenarios,your-servers}.md
    mkdir real
    cp taken/scenarios/{right-answers,two-web-servers,kill-the-leader}.yaml \
        taken/your-servers/writes-survive.yaml real
    run bascule run -j 5 --seed 1 -o reports real
    [ "$status" -ne 2 ]
    while IFS=$'\t' read -r name verdict why; do
        if [[ $verdict != @(pass|skipped) ]]; then
            echo "$name: $verdict; $why"
            start "$name" --seed 1 "real/$name.yaml"
            finish "$name" 0
        fi
    done < <(verdicts reports)
}

@test "honest: callers who are too rare for a quiet stretch are no failure, and the advice holds" {
    scenario rare <<'YAML'
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws}]}
faults: [{at: 2s, kill: primary}]
expect: {switchover: < 5s}
YAML
    run -3 bascule simulate --seed 1 rare.yaml
    [[ $output == *"too few requests or events"*15s* ]]
    run -0 bascule simulate --seed 1 --set duration=17s rare.yaml
    run -1 bascule simulate --seed 1 --set client.profile=none rare.yaml
    run -1 bascule simulate --seed 1 --set client.profile=none --set 'traffic={rate: 2/s}' rare.yaml
}

@test "honest: a rare read that met the frozen node before it was given up casts no doubt on the switchover" {
    scenario turns <<'YAML'
client: {order: round-robin}
traffic: {rate: 5/s, requests: [{path: /api/providers, weight: 30}, {path: /api/raft/status}]}
faults: [{at: 3s, for: 5s, pause: primary}]
expect: {switchover: < 3s}
YAML
    run -0 bascule simulate --seed 1 --seeds 300 turns.yaml
    [[ $output == *"300 seeds, all passed"* ]]
}

@test "honest: a cache that nobody saw before the first fault is doubted, and the advice holds" {
    local at isolate=auto
    for at in 0s 1s; do
        scenario "from-$at" <<YAML
duration: 5s
nodes:
  - {name: a, port: 8080, command: [$situations/server, "\$(address)", "\$(port)"]}
  - {name: b, port: 8081, command: [$situations/server, "\$(address)", "\$(port)"]}
services:
  - {name: cache, port: 8090, command: [$situations/balancer, "\$(address)", "\$(port)",
     "\$(address.a):\$(port.a)", "\$(address.b):\$(port.b)", flits]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s, requests: [{path: /items}]}
faults: [{at: $at, delay: all, by: 5ms}, {at: 2010ms, kill: a}]
expect: {failed_requests: 0, downtime: < 1s}
YAML
    done
    start from-0s --seed 1 from-0s.yaml
    finish from-0s 3
    report from-0s.reports/from-0s.json 'any(.reasons[]; .text | contains("a later first fault may"))'
    start from-1s --seed 1 from-1s.yaml
    finish from-1s 0
}
