#!/usr/bin/env bats
# `bascule monitor` by its HTTP interface: what orders do to nodes, what it says of them, and what it saves. Its page
# is tried in tests/browser/monitor.mjs.

# shellcheck disable=SC2016,SC2030,SC2031 # jq has variables; each test is a process of its own
# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

teardown() {
    if [ -n "${pid_of[monitor]:-}" ]; then
        kill -INT "${pid_of[monitor]}"
        finish monitor 130 || return 1
    fi
    end_test
}

monitor() { # monitor ARGUMENT...
    port=${port:-$(free_ports 3)}
    exec_bascule monitor monitor --port-base "$port" "$@" </dev/null >monitor.out 2>monitor.err &
    pid_of[monitor]=$!
    wait_until "$patience_s" grep -q '/#' monitor.out
    IFS='# ' read -r page token < <(grep '/#' monitor.out)
    shows '.counts.requests > 10'
}

order() { # order VERB [WHAT [NODE]]
    curl -s --noproxy '*' --fail-with-body -X POST "$page$1?token=$token&what=${2:-}&node=${3:-}"
}

# shows FILTER: waits for a state of which that holds, and leaves it in state.json.
shows() {
    head -n 1 >state.json < <(
        exec 3>&- 4>&-
        curl -sN --noproxy '*' -m "$patience_s" "${page}events?token=$token" |
            jq -Rc --unbuffered "select(. != \"\") | .[6:] | fromjson | select($1)"
    )
    [ -s state.json ]
}

ask_primary() {
    curl -s --noproxy '*' -o /dev/null -w '%{http_code}' "$@" "http://127.0.0.1:$port/api/raft/status"
}

@test "monitor: what is ordered is what a caller from outside meets" {
    monitor
    order 'do' kill primary
    shows '.nodes[0].state == "exited"'
    run -7 ask_primary
    run -22 order 'do' pause primary
    order 'do' restart primary
    wait_until "$patience_s" ask_primary
    shows '.nodes[0].state == "ready"'
    order 'do' cut_off primary
    shows '.nodes[0].suffers == ["cut_off"]'
    run -28 ask_primary -m 0.5
    order undo cut_off primary
    order 'do' respond primary
    shows '.nodes[0].suffers == ["respond"]'
    [ "$(ask_primary -m "$patience_s")" = 503 ]
    run -22 order forget
    order heal
    shows '.faults.busy | not'
    [ "$(ask_primary -m "$patience_s")" = 200 ]
    # None of them lasted for long enough to show a switchover of 5 s, and the file says so.
    order save short | jq -e .weaker
    grep -q 'cut_off: primary' short.yaml
    grep -q 'worst_latency: < 5s' short.yaml
    bascule check short.yaml
}

@test "monitor: a fault on the node that leads is saved as one on the leader, whoever that will be" {
    local server="$root/tests/situations/server, \$(address), \$(port)"
    scenario cluster <<YAML
nodes:
  - {name: blue, command: [$server, leads=inf]}
  - {name: green, command: [$server]}
  - {name: red, command: [$server, leads=inf]}
traffic: {rate: 20/s, requests: [{path: /items}]}
leader: {get: /role, field: leads, is: '1'}
YAML
    monitor cluster.yaml
    order 'do' pause red
    order 'do' kill green
    shows '.nodes[1].state == "exited"'
    order save led
    grep -q 'pause: red' led.yaml
    grep -q 'kill: "\?leader' led.yaml
    bascule check led.yaml
}

@test "monitor: it keeps the node's name where another leader could not suffer it" {
    scenario cluster <<YAML
nodes:
  - {name: blue}
  - {name: green, command: [$root/tests/situations/server, \$(address), \$(port), 'body={"nodeState": "FOLLOWER"}']}
leader: {get: /api/raft/status, field: nodeState, is: LEADER}
YAML
    monitor cluster.yaml
    order 'do' respond blue
    shows '.nodes[0].suffers == ["respond"]'
    order save led
    grep -q 'respond: blue' led.yaml
    bascule check led.yaml
}

@test "monitor: what is saved repeats the faults at their distances, and passes as they did" {
    monitor --target 3s
    order 'do' kill primary
    shows '.disturbances[0].standing == "kept"'
    order 'do' kill backup-1
    shows '[.disturbances[].standing] == ["kept", "kept"] and .nodes[2].serves'
    order save two
    grep -q "built-in 'resilient'" two.yaml
    grep -q 'not tested yet' two.yaml
    passes reports run --port-base "$(free_ports 3)" two.yaml
    report reports/two.json '[.expectations[] | [.metric, .limit]] == [["switchover", 3000], ["failed_requests", 0]]'
    report reports/two.json "[.runs[0].faults[] | [.kind, .targets[0], .planned_ms - 2000]] ==
        $(jq '.faults.done | reverse | .[0].at as $first | map([.kind, .nodes[0], .at - $first])' state.json)"
    grep -q '^kill-1 .*target kept' monitor.out
}

@test "monitor: what hurts is told while callers still wait, and fails when it is repeated" {
    monitor --set client.profile=apiservice --target 1s
    order 'do' pause primary
    shows '.disturbances[0] | .standing == "missed" and .switchover >= 1000 and (.recovered | not) and .counts.slow > 0'
    order save hurt
    run -1 bascule simulate hurt.yaml
}

@test "monitor: what is saved lasts for as long as callers were seen to get 4xx" {
    monitor --set 'nodes=[{name: primary}, {name: empty, stub: {missing: 50%}}]' --set traffic.rate=100/s --target 1s
    order 'do' kill primary
    shows '.disturbances[0] | .standing == "doubtful" and .counts.requests > 400'
    order save doubted
    [ "$(sed -n 's/^duration: \([0-9]*\)s$/\1/p' doubted.yaml)" -ge 8 ]
}

@test "monitor: and for as long as a stream was seen to be silent" {
    monitor --set 'traffic.streams=[{kind: websocket, path: /ws, interval: 50ms}]' --set traffic.rate=100/s \
        --set client.profile=apiservice --target 1s
    order 'do' kill primary
    shows '.disturbances[0].counts.requests > 500'
    order save silent
    [ "$(sed -n 's/^duration: \([0-9]*\)s$/\1/p' silent.yaml)" -ge 9 ]
}

@test "monitor: a short fault that hurt for longer than the target fails, and the scenario's bounds stay" {
    monitor --set client.profile=none --set 'expect={downtime: < 1m}' --target 2100ms
    order 'do' slow primary
    shows '.counts.slow > 0 and .disturbances != []'
    order heal
    shows '.disturbances[0].standing == "missed"'
    order save short
    grep -q 'downtime: < 1m' short.yaml
    run -1 bascule simulate short.yaml
}

@test "monitor: so does its bound on the switchover of streams" {
    monitor --set 'traffic.streams=[{kind: websocket, path: /ws, interval: 50ms}]' \
        --set 'faults=[{at: 2s, pause: primary}]' --set 'expect={stream_switchover: < 700ms}'
    order 'do' pause primary
    shows '.disturbances != []'
    order save streams
    run -1 bascule simulate --seed 1 streams.yaml
    [[ $output == *stream_switchover* ]]
}

@test "monitor: and so does its bound on how stale a read may be" {
    scenario copied <<'YAML'
nodes: [{name: primary}, {name: copy, stub: {copy: 200ms}}]
register:
  write: {put: /api/values/$(key), body: {value: $(value)}}
  read: {get: /api/values/$(key), field: value}
faults: [{at: 2s, kill: primary}]
expect: {staleness: < 1s}
YAML
    monitor copied.yaml
    order 'do' kill primary
    shows '.disturbances[0].recovered'
    order save stale
    grep -q 'staleness: < 1s' stale.yaml
    run ! grep stale_reads stale.yaml
}

@test "monitor: a fault that meets nobody keeps no target, nor does one that leaves no node" {
    monitor --set nodes=2
    order 'do' kill backup-1
    shows '.disturbances[0].recovered'
    jq -e '.disturbances[0].standing == "met_nobody"' state.json
    order save spare | jq -e .weaker
    order 'do' kill primary
    shows '.disturbances[0].standing == "dark"'
    order save dark
    run -1 bascule simulate dark.yaml
}

@test "monitor: faults of the scenario wait until they are asked for; a client program is measured" {
    scenario given <<YAML
client: {exec: [$root/tests/clients/echo]}
traffic: {rate: 50/s}
faults: [{at: 100ms, kill: current}]
expect: {switchover: < 4s}
YAML
    monitor given.yaml
    shows '.now > 1000'
    jq -e '.target == 4000 and .faults.done == [] and .nodes[0].state == "ready"' state.json
    order play kill-1
    run -22 order play kill-1
    shows '.disturbances[0].recovered and .nodes[1].serves'
    order save played
    grep -q 'kill: primary' played.yaml
    grep -q "yours, by 'exec'" played.yaml
    run ! grep 'not tested yet' played.yaml
}

@test "monitor: a program with a fixed port has the buttons that can work" {
    port=$(free_ports 3)
    scenario given <<YAML
nodes: [{name: web, port: $port, command: [$python, -m, http.server, "$port", --bind, 127.0.0.1]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /given.yaml}]}
YAML
    monitor given.yaml
    jq -e '.nodes[0] | .served > 0 and [.buttons[].kind] == ["kill", "pause", "restart"]' state.json
    run -22 order 'do' cut_off web
    run -22 order reset
}

@test "monitor: it listens on loopback, obeys no stranger, and writes over no file" {
    monitor
    local own=${page//[^0-9:]/} header kill="${page}do?what=kill&node=primary"
    grep -q " 0100007F:$(printf %04X "${own##*:}") 00000000:0000 0A" /proc/net/tcp
    for header in 'Host: example.org' 'Origin: null' 'Origin: http://127.0.0.1:1'; do
        curl -s --noproxy '*' -X POST -H "$header" "$kill&token=$token" | grep refused_stranger
    done
    curl -s --noproxy '*' -X POST "$kill&token=${token%?}x" | grep refused_stranger
    curl -s --noproxy '*' "${page}events" | grep refused_stranger
    order save early | grep refused_nothing_done
    order 'do' kill primary
    shows '.faults.done != []'
    echo mine >mine.yaml
    order save mine | grep refused_exists
    [ "$(<mine.yaml)" = mine ]
    order save ../out | grep refused_unsaved
    order save %ff%0a | grep refused_unsaved
    order save '' | grep refused_unsaved
    run -3 bascule monitor --port-base "$port"
    [[ $output == *"$((port + 1))"* ]]
    run -3 bascule monitor --port "${own##*:}"
    [[ $output == *"choose another --port"* ]]
}

@test "monitor: mistakes start nothing" {
    run -2 bascule monitor --target soon
    [[ $output == *"like 5s"* ]]
    run -2 bascule monitor --set client.profile=resilent
    [[ $output == *resilient* ]]
    run -2 bascule monitor --set nodes=33
    run -2 bascule monitor "$root/scenarios/canary"
    [[ $output == *"name one file"* ]]
}
