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

# with_bug BUG SCENARIO SETTING...: starts it with the client of tests/mutants.
with_bug() {
    local settings=("${@:3}")
    start "$2" --strict --port-base "$(free_ports 3)" "${settings[@]/#/--set=}" \
        --client "node $root/tests/mutants/client/main.mjs --bug $1" "$root/scenarios/gate/$2.yaml"
}

# rewritten SCENARIO FILE SCRIPT [OPTION]...: starts it with a copy of that client, one file of which sed has changed.
rewritten() {
    cp -r "$root/tests/mutants/client" "$1.client"
    sed -i "$3" "$1.client/$2"
    run -1 cmp "$root/tests/mutants/client/$2" "$1.client/$2"
    start "$1" --strict --port-base "$(free_ports 3)" --client "node $PWD/$1.client/main.mjs" "${@:4}" \
        "$root/scenarios/gate/$1.yaml"
}

# ends_unless_starved SCENARIO STATUS: a client in Node that gets no processor is unwell from the start, or lags so
# that it even ends too late.
ends_unless_starved() {
    finish "$1" "$2" 3
    if jq -e "$(words)"' is_busy or any(.reasons[].code; IN("baseline_unhealthy", "overload")) or
        (.verdict == "inconclusive" and any(.reasons[].code; . == "starts_late"))' "$1.reports/$1.json"; then
        wait "${pid_of[@]}" 2>/dev/null || true
        skip "the machine is too busy"
    fi
}

# has_missed SCENARIO METRIC
has_missed() {
    ends_unless_starved "$1" 1
    report "$1.reports/$1.json" ".verdict == \"fail\" and
        any(.expectations[]; .metric == \"$2\" and .verdict == \"fail\")"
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
    misses switches flap-fast client.eject_for_max=1s
    misses worst_latency flapping-primary 'client={profile: none}'
}

@test "gate: to take turns is not to leave a sick node" {
    misses share.primary unhealthy-primary client.order=round-robin client.health_check.fall=100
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
    # A busy machine keeps callers waiting, too. The fault has to stand out against that.
    # It ejects the unhealthy node and repeats the reads under way, which must not pass for hedges.
    with_bug M22 hedge-spares-writes client.hedge.after=3s client.attempt_timeout=5s \
        'faults=[{at: 1s, for: 4s, slow: primary, by: 700ms, ratio: 10%}, {at: 2s, unhealthy: primary}]'
    with_bug M22 post-at-most-once "$patient"
    for name in hedge-spares-writes post-at-most-once; do
        ends_unless_starved "$name" 3
        report "$name.reports/$name.json" 'any(.reasons[]; .code == "not_shown" and (.text | contains("sat out")))'
    done
}

@test "gate: each 5xx is tried, a write meets a stale connection, and a caller must not wait for a check" {
    rewritten errors-5xx request.mjs 's/end.status >= 500 &&/& end.status !== 504 \&\&/'
    rewritten stale-connections request.mjs "s/bug('L01'), /true, /"
    rewritten idle-client-notices main.mjs 's/request.begin()/Promise.all(pool.nodes.map((node) =>\
        fetch("http:" + node.host + ":" + node.port + "\/api\/health", {signal: AbortSignal.timeout(500)})\
        .catch(() => pool.eject(node, "probe")))).then(() => &)/'
    has_missed errors-5xx failed_requests
    has_missed stale-connections failed_requests
    has_missed idle-client-notices latency.max
}

@test "gate: a limit on silence is none for an answer, and a switch must not drop what is under way" {
    rewritten throttled-node attempt.mjs 's/this.read = socket.bytesRead;/& socket.on("data", () => this.timer.refresh());/' \
        --set client.health_check=none --set client.attempt_timeout=1s
    rewritten manual-switch main.mjs \
        's/const why =/requests.forEach((each, id) => { each.cancel(); say({ev: "error", id, reason: "reset"}); }); &/'
    has_missed manual-switch failed_requests
    has_missed throttled-node switchover
}

@test "gate: backups that stay out for good are found, and five callers in a row give up" {
    rewritten all-restarted pool.mjs 's/!tried.has(node)/& \&\& (node.index === 0 || node.generation === 0)/;
        s/node.inRotation || bug(.M36.)/node.index > 0 || &/'
    with_bug M03 callers-give-up client.eject_after=5
    has_missed callers-give-up switches
    has_missed all-restarted failed_requests
}

@test "gate: checks must not overrule requests, nor old failures a return" {
    with_bug M32 gray-primary client.health_check.rise=1
    rewritten late-failures bugs.mjs 's/planted === id/["M32", "M68"].includes(id)/'
    has_missed gray-primary attempts_per_request
    has_missed late-failures switches
}

@test "gate: a sick node may be left for either backup" {
    rewritten unhealthy-primary pool.mjs 's/this.#prefer(able)/able[0].index === 0 ? able[0] : able.at(-1)/'
    finish unhealthy-primary 0
    report unhealthy-primary.reports/unhealthy-primary.json '.runs[-1].metrics["share.backup-2"] > 0.5'
}

@test "gate: no request tells a stream of its silence, and a killed stream is owed an event" {
    local name
    for name in sse-pause websocket-silence; do
        rewritten "$name" stream.mjs "s/if (!bug('M65'))/if (false)/"
    done
    for name in sse-kill websocket-kill; do
        rewritten "$name" bugs.mjs 's/planted === id/["M59", "M64"].includes(id)/'
    done
    has_missed sse-pause stream_gap
    has_missed websocket-silence stream_gap
    has_missed sse-kill stream_lost
    has_missed websocket-kill stream_lost
}

@test "gate: chaos cannot be sat out, and holds a death" {
    misses latency.max chaos-resilient 'client={profile: apiservice}'
    misses failed_requests chaos-resilient 'client.failover_on=[timeout, 5xx]'
}
