#!/usr/bin/env bats
# A scenario of the gate finds the flaw that it asks about, also in a client whose other settings are not ours.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
}

# misses METRIC SCENARIO SETTING...: the built-in client does, in simulation.
misses() {
    local metric=$1 name=$2
    shift 2
    run -1 bascule simulate --cures none -o reports "${@/#/--set=}" "$root/scenarios/gate/$name.yaml"
    jq -e --arg metric "$metric" 'any(.expectations[]; .metric == $metric and .verdict == "fail")' "reports/$name.json"
}

# with_bug BUG SCENARIO SETTING: starts it with the client of tests/mutants.
with_bug() {
    start "$2" --strict --port-base "$(free_ports 3)" --set "$3" \
        --client "node $root/tests/mutants/client/main.mjs --bug $1" "$root/scenarios/gate/$2.yaml"
}

@test "gate: no pause of a client's own choice stands in for Retry-After" {
    local pause
    sed 's/ retry_after: [0-9]*s,//' "$root/scenarios/gate/retry-after.yaml" >deaf.yaml
    for pause in 1s 2s 3s 4s 4600ms 5s 6s; do
        run -1 bascule simulate --cures none --set "client={eject_for: $pause, eject_for_max: $pause}" deaf.yaml
    done
}

@test "gate: a flapping node can neither be followed nor sat out" {
    misses slow_requests flapping-primary client.failback=immediate
    misses worst_latency flapping-primary 'client={profile: none}'
}

@test "gate: to take turns is not to leave a sick node" {
    misses share.backup-1 unhealthy-primary client.order=round-robin client.health_check.fall=100
    bascule simulate --set client.order=round-robin "$root/scenarios/gate/unhealthy-primary.yaml"
}

@test "gate: a row of failures is no breaker, and a repeated write is seen where only answers vanish" {
    misses switches breaker-opens-and-closes 'client={eject_after: 5}'
    misses duplicates one-way-blackhole client.retry.methods=all
}

@test "gate: attempts share one deadline, and a status follows requests too" {
    misses latency.max two-silent-nodes client.request_deadline=60s
    misses status_stale status-tells-the-truth client.eject_after=1000
}

@test "gate: bugs with writes are found in a client that waits longer, or ejects sooner" {
    with_bug M15 post-refused client.eject_after=1
    misses duplicates post-at-most-once 'client={attempt_timeout: 5s, request_deadline: 20s, health_check: none,
        failover_on: [connect, timeout], retry: {methods: all}}'
    finish post-refused 1
    report post-refused.reports/post-refused.json '.runs[-1].metrics.failed_requests > 2'
}

@test "gate: a client that sits a fault out has not shown what it does afterwards" {
    local name patient='client={attempt_timeout: 10s, request_deadline: 40s, health_check: none}'
    with_bug M22 hedge-spares-writes client.hedge.after=1s
    with_bug M22 post-at-most-once "$patient"
    for name in hedge-spares-writes post-at-most-once; do
        finish "$name" 3
        report "$name.reports/$name.json" 'any(.reasons[]; .code == "not_shown" and (.text | contains("sat out")))'
    done
}
