#!/usr/bin/env bats
# What a person reads when scenarios meet a client from the command line, and what the exit status says.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    client="$python $root/tests/clients/echo"
    mkdir gate
    scenario kept 'failed_requests: 0, known_bad: 0' 'asks: [failed_requests]'
    scenario open 'failed_requests: 0, known_bad: 0' 'asks: [known_bad]'
}

# scenario NAME EXPECT [LINE]: one node that serves all the while.
scenario() {
    cat >"gate/$1.yaml" <<END
name: $1
seed: 1
duration: 1s
warmup: 200ms
nodes: 1
traffic: {rate: 20/s}
expect: {$2}
${3:-}
END
}

# Long lines are broken for the terminal. A run is named where noise has made a rerun.
unwrap() {
    output=${output//$'\n    '/ }
    output=${output//, run [0-9]/}
}

@test "visitor: what it does not tell is set aside, or leaves the question open" {
    run -0 bascule run --client "$client" gate
    unwrap
    [[ $output == *$'\nnot shown\n  open  it asks for '\''known_bad'\'', for which the client would have to tell each attempt'* ]]
    [[ $output == *$'\nset aside, since they were not measured with this client: known_bad (1)\n'* ]]
    [[ $output == *$'\n1 kept, 1 not shown; reports in reports/' ]]
    [ "$(jq -r '.verdict, .reasons[0].code' reports/open.json)" = $'skipped\nnot_shown' ]
    [ "$(jq -c '[.expectations[].verdict]' reports/kept.json)" = '["pass","skipped"]' ]
    run -3 bascule run --strict --client "$client" gate
    run -0 bascule run --strict --client "$client" gate/kept.yaml
}

@test "visitor: callers who come evenly do not show that its health checks do" {
    # After a restart each worker of the client would fail once on its old connection, whenever its turn comes.
    scenario herd 'herd: at most 90%, downtime: < 1m' \
        $'asks: [herd]\nfaults: [{at: 200ms, for: 200ms, pause: primary}]'
    run -3 bascule run --strict --client "$client" --set duration=2s --set traffic.rate=100/s gate/herd.yaml
    report reports/herd.json 'is_busy or .verdict == "skipped"'
}

@test "visitor: a fault that met none of its callers has shown nothing, unless a spare was meant" {
    rm gate/*
    scenario gate 'failed_requests: 0' $'asks: [failed_requests]\nfaults: [{at: 500ms, kill: backup-1}]'
    scenario spare 'failed_requests: 0' 'faults: [{at: 500ms, kill: backup-1}]'
    sed -i 's/^nodes: 1/nodes: 2/' gate/*
    run -3 bascule run --strict --client "$client" gate
    if jq -es 'any(.[].reasons[]; .code | test("_late$|baseline_unhealthy"))' reports/{gate,spare}.json; then
        skip "the machine is too busy"
    fi
    unwrap
    [[ $output == *$'\nnot shown\n  gate  no fault met a caller of this client'* ]]
    [[ $output == *$'\nkept, with a note\n  spare  no fault met a caller'* ]]
}

@test "visitor: a bound on the switchover is not set aside while callers were hurt for longer" {
    cat >hurt.yaml <<YAML
name: hurt
duration: 7s
asks: [failed_requests]
nodes:
  - {name: blue, port: 8080, command: &server [$python, $root/tests/situations/server, "\$(address)", "\$(port)"]}
  - {name: green, port: 8081, command: *server}
traffic: {rate: 10/s, requests: [{path: /items}]}
faults: [{at: 550ms, restart: blue}]
expect: {failed_requests: 0, switchover: < 1500ms}
YAML
    run bascule run --port-base "$(free_ports 2)" --client "$client --bad=stalls" hurt.yaml
    [[ $status == [13] ]]
}

@test "visitor: a scenario that needs what the client cannot do has shown nothing of it" {
    rm gate/open.yaml
    scenario switch 'failed_requests: 0' 'faults: [{at: 500ms, switch_to: backup-1}]'
    sed -i 's/^nodes: 1/nodes: 2/' gate/switch.yaml
    scenario reset 'failed_requests: 0' 'faults: [{at: 500ms, reset_failed: true}]'
    scenario cancel 'failed_requests: 0'
    sed -i 's|rate: .*|rate: 20/s, cancel: {ratio: 20%, after: 1s}}|' gate/cancel.yaml
    scenario streams 'stream_lost: 0'
    sed -i 's/rate: .*/rate: 20\/s, streams: [{kind: sse, path: \/api\/metrics\/raft\/events\/stream, interval: 100ms}]}/' gate/streams.yaml
    run -0 bascule run --client "$client --bad=plain" gate
    unwrap
    [[ $output == *$'\nnot shown\n  cancel  '*"(feature 'cancel')"*$'\n  reset  '*"(feature 'reset')"*$'\n  streams  '*"(feature 'streams')"*$'\n  switch  '*"(feature 'switch')"* ]]
    [[ $output == *$'\n1 kept, 4 not shown; reports in reports/' ]]
    run -0 bascule run --client "$client" gate
    [[ $output == *$'\n5 kept; reports in reports/' ]]
}

@test "visitor: a client that cannot hear of callers who give up still has to keep the other bounds" {
    scenario cancel 'answered_4xx: ">= 1"'
    sed -i 's|rate: .*|rate: 20/s, cancel: {ratio: 20%, after: 1s}}|' gate/cancel.yaml
    run -1 bascule run --client "$client --bad=plain" gate/cancel.yaml
}

@test "visitor: failures without a known cause get a line each" {
    scenario a 'answered_4xx: ">= 1"'
    scenario b 'answered_4xx: ">= 2"'
    scenario c 'latency.p50: "> 1s"'
    run -1 bascule run --client "$client" gate
    unwrap
    [[ $output == *$'\nmissed, and not all of it has a known cause\n  a  answered_4xx: 0, expected >= 1\n  b  answered_4xx: 0, expected >= 2\n  c  latency.p50: '* ]]
    [[ $output == *$'\n1 kept, 3 broken, 1 not shown; reports in reports/' ]]
}

# shellcheck disable=SC2016 # bascule replaces $(request)
@test "visitor: what verify cannot tell is no fault of the client's, and is not set aside" {
    scenario unverified 'failed_requests: 0, lost: 0' \
        $'asks: [failed_requests]\nverify: {get: "/nowhere/$(request)", field: id}'
    sed -i 's|rate: .*|rate: 20/s, requests: [{method: POST, path: /nowhere, body: {id: "$(request)"}, right: 404}]}|' \
        gate/unverified.yaml
    run -3 bascule run --client "$client" gate/unverified.yaml
    report reports/unverified.json '[.expectations[].verdict] == ["pass", "inconclusive"]'
}

@test "visitor: a bound on a time that callers have waited for is not set aside" {
    scenario frozen 'failed_requests: at most 50, unavoidable: at most 50' \
        $'asks: [failed_requests]\nfaults: [{at: 300ms, for: 900ms, pause: all, expect: {outage: < 600ms}}]'
    sed -i 's/^duration: 1s/duration: 3s/' gate/frozen.yaml
    run -3 bascule run --client "$client" gate/frozen.yaml
    report reports/frozen.json 'all(.expectations[]; .verdict != "skipped")'
}

@test "visitor: the death of a client is told beside the bound that it missed" {
    # The kill has to be confirmed before the next request, whose failure ends the client and the run.
    scenario dies 'success_ratio: 100%' 'faults: [{at: 510ms, kill: all}]'
    run -1 bascule run --client "$client --bad=dies-on-error" gate/dies.yaml
    unwrap
    echo "$output"
    [[ $output == *"exited with status 1"* ]]
    # A late run has proved no miss, and the death stands alone.
    [[ $(jq -r '.runs[-1].reasons[].code' reports/dies.json) != *@(_late|fault_unconfirmed)* ]] ||
        skip "the machine was busy"
    [[ $output == *"exited with status 1"*"success_ratio: "* ]]
}

# shellcheck disable=SC2016 # bascule replaces $(key) and $(value)
@test "visitor: a register that cannot be judged has shown nothing, whatever else is asked" {
    scenario values 'failed_requests: 0, lost: 0, stale_reads: 0' 'asks: [failed_requests]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: absent}'
    run -3 bascule run --strict --client "$client" gate/values.yaml
    report reports/values.json 'is_busy or .verdict == "skipped"'
}

@test "visitor: a question about streams is not shown by a fault that met only requests" {
    local sockets=$root/tests/situations/socketeer kill=$root/scenarios/gate/websocket-kill.yaml
    run -3 bascule run --strict --client "$sockets c.first=()=>2" "$kill"
    report reports/websocket-kill.json 'is_busy or (.verdict == "skipped" and (tostring | contains("met a stream")))'
    run bascule run --strict --client "$sockets" "$kill"
    report reports/websocket-kill.json 'is_busy or .verdict == "pass"'
}
