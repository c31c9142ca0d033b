#!/usr/bin/env bats
# Rolling upgrades, with two builds of a server that clash only while both run.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

build() { # build NUMBER [SECONDS TO START]
    echo "command: [$python, $root/tests/tools/two_builds.py, '$1', \$(port), \$(dir)/data, '${2:-0}']"
}

two_nodes() { # two_nodes NAME DURATION FAULTS
    local port
    port=$(free_ports 2)
    scenario "$1" <<YAML
seed: 7
warmup: 300ms
duration: $2
nodes: [{name: a, port: $port, $(build 1)}, {name: b, port: $((port + 1)), $(build 1)}]
client: {order: round-robin, health_check: {interval: 200ms, timeout: 2s}}
traffic: {rate: 20/s, requests: [{path: /data}]}
faults: [$3]
expect: {answered_4xx: == 0, success_ratio: "> 10%"}
YAML
}

# builds_of NAME NODE COUNT: the last so many that it ran.
builds_of() {
    sed -n 's/^build //p' "out/$1.logs/$2.log" | tail -n "$3" | xargs
}

@test "a direct switch between two builds that share a file passes" {
    two_nodes direct 5s "{at: 300ms, kill: all}, {at: 800ms, upgrade: all, to: {$(build 2)}, each: 100ms}"
    witnessed direct
    report out/direct.json passed
    [ "$(builds_of direct a 2), $(builds_of direct b 2)" = "1 2, 1 2" ]
}

@test "a pass names the entry of the mix and the streams that never met the new version" {
    local server="$python, $root/tests/situations/server, 127.0.0.1, \$(port)" port
    port=$(free_ports 2)
    scenario rare <<YAML
seed: 7
warmup: 300ms
duration: 4s
nodes: [{name: a, port: $port, command: [$server, drops=0.01]},
        {name: b, port: $((port + 1)), command: [$server, drops=0.01]}]
client: {order: round-robin, health_check: {interval: 200ms, timeout: 2s}}
traffic:
  rate: 20/s
  requests: [{path: /items, weight: 1000}, {path: /report}]
  streams: [{kind: sse, path: /events, interval: 50ms}]
faults: [{at: 300ms, upgrade: a, to: {command: [$server, streams=401]}, each: 1s}]
expect: {failed_requests: 0, stream_gap: < 2s}
YAML
    witnessed rare
    report out/rare.json 'is_busy or (.notes | tostring |
        contains("no GET /report was served by the new version") and contains("no stream had an event from the new"))'
}

@test "a pass names writes that the new version only failed, and a server to which nobody came back" {
    local server="$python, $root/tests/situations/server, 127.0.0.1, \$(port)" port
    port=$(free_ports 2)
    scenario failing <<YAML
warmup: 300ms
duration: 4s
nodes: [{name: a, port: $port, command: [$server]}, {name: b, port: $((port + 1)), command: [$server]}]
client: {order: round-robin, health_check: {interval: 200ms, timeout: 2s}, eject_for: 200ms, eject_for_max: 200ms}
traffic: {rate: 40/s, requests: [{path: /items, weight: 2}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 300ms, upgrade: a, to: {command: [$server, takes=500]}, each: 1s}]
expect: {success_ratio: above 10%}
YAML
    witnessed failing
    report out/failing.json 'is_busy or (.notes | tostring | contains("no POST /kept was served by the new"))'
    sed -e 's/^name: .*/name: left/; s/^client: .*/client: {failback: sticky}/' \
        -e 's/^faults: .*/faults: [{at: 300ms, for: 500ms, kill: a}]/' failing.yaml >left.yaml
    witnessed left
    report out/left.json 'is_busy or (.notes | tostring | contains("no caller came back"))'
}

@test "a pass says that nobody sees whether the new version of a service was used" {
    local server="$python, $root/tests/situations/server, 127.0.0.1, \$(port)" port
    port=$(free_ports 2)
    scenario unseen <<YAML
warmup: 0s
duration: 3s
nodes: [{name: a, port: $port, command: [$server]}]
services: [{name: db, port: $((port + 1)), command: [$server]}]
traffic: {rate: 20/s}
faults: [{at: 100ms, upgrade: db, to: {command: [$server, status=500]}, each: 100ms}]
expect: {failed_requests: 0}
YAML
    witnessed unseen
    report out/unseen.json '.verdict != "pass" or any(.notes[]; test("is a service, so nobody sees"))'
    report out/unseen.json passed
}

@test "a rolling upgrade between the same builds fails" {
    two_nodes rolling 5500ms "{at: 300ms, upgrade: all, to: {$(build 2)}, each: 2500ms}"
    witnessed rolling
    report out/rolling.json '(.verdict == "fail" or is_busy) and .expectations[0].actual > 0'
    report out/rolling.json '[.runs[-1].faults[] | .targets[], .confirmed_by] == ["a", "exit", "b", "exit"]'
}

@test "nodes take their turns as written, each ready before the next, there and back, and in a replay" {
    two_nodes back 7s "{at: 100ms, upgrade: [b, a], to: {$(build 2 0.3)}, each: 100ms, back: true}"
    run -0 bascule plan back.yaml
    [[ $output == *"upgrade b "*"upgrade a "*"upgrade b back"* ]]
    witnessed back
    [ "$(builds_of back a 3), $(builds_of back b 3)" = "1 2 1, 1 2 1" ]
    [ "$(last_run out/back.journal.jsonl | jq -r 'select(.event | IN("fault_applied", "fault_cleared")) | .node' |
        xargs)" = "b b a a b b a a" ]
    run bascule replay -o again out/back.json back.yaml
    report again/*back*.json '[.runs[-1].faults[].targets[]] == ["b", "a", "b", "a"]'
}

@test "a version that does not start ends the upgrade, and is no pass" {
    two_nodes broken 1500ms "{at: 100ms, upgrade: all, to: {command: [sh, -c, 'echo no such table']}, each: 300ms}"
    witnessed broken
    report out/broken.json '.verdict == "inconclusive" and (.reasons | tostring | contains("no such table"))'
    report out/broken.json '[.runs[-1].faults[].targets[]] == ["a"]'
}

@test "a version that no caller could meet is no pass" {
    two_nodes late 1s "{at: 300ms, upgrade: a, to: {$(build 2 60)}, each: 300ms}"
    witnessed late
    report out/late.json 'is_busy or (.reasons | tostring | contains("in its new version before traffic ended"))'
}

@test "a version that is not there is refused before anything starts" {
    two_nodes missing 2s "{at: 100ms, upgrade: all, to: {command: [./api-2]}, each: 300ms}"
    run -2 bascule run missing.yaml
    [[ $output == *"missing.yaml:8:"*"'./api-2' is not in the scenario's folder"* ]]
}

# draining NAME SECONDS FAULT: the first node serves on for so long after its signal.
draining() {
    local server="$python, $root/tests/situations/server, 127.0.0.1, \$(port)" port
    port=$(free_ports 2)
    scenario "$1" <<YAML
seed: 7
warmup: 300ms
duration: 5s
nodes: [{name: a, port: $port, command: [$server, drains=$2]}, {name: b, port: $((port + 1)), command: [$server]}]
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [$3]
expect: {failed_requests: at most 3}
YAML
    witnessed "$1"
}

@test "a run tells of a drain that uses up the time of its fault, or outlasts the traffic" {
    draining long 1 '{at: 300ms, for: 1200ms, terminate: a}'
    report out/long.json 'is_busy or (.notes | tostring | contains("away for less than half"))'
    draining endless 4 '{at: 3s, terminate: a}'
    report out/endless.json '.reasons | tostring | contains("its process had not ended")'
}

# on_free_ports NAME OPTION...: an honest situation, which has two nodes and a balancer.
on_free_ports() {
    local port
    port=$(free_ports 3)
    sed -e "s/\b8080/$port/; s/\b8081/$((port + 1))/; s/\b8090/$((port + 2))/; s|\[\.\./|[$root/tests/situations/|" \
        "$root/tests/situations/honest/$1.yaml" >"$1.yaml"
    witnessed "$@"
}

@test "a run tells how long callers were disturbed at the end of a drain" {
    on_free_ports able-first-harm-at-the-end-of-a-drain
    report out/able-first-harm-at-the-end-of-a-drain.json \
        'is_busy or (.notes | tostring | test("disturbed for [0-9.]+ms when the process"))'
}

@test "a run says what to write for a restarted node that speaks TLS" {
    on_free_ports direct-balancer-that-speaks-tls --set duration=9s
    report out/direct-balancer-that-speaks-tls.json 'is_busy or (.notes | tostring | contains("begin with https://"))'
}
