#!/usr/bin/env bats
# Green means good: where callers are harmed, or nothing is tested, no run passes, whatever its scenario
# forgot to ask for.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"
# shellcheck source=tests/situations/judge.bash
source "$BATS_TEST_DIRNAME/../situations/judge.bash"

setup() {
    begin_test
    avoid_wrappers
}

has_note() { # has_note REPORT WORDS
    report "$1" "is_busy or (.notes | tostring | contains(\"$2\"))"
}

@test "lies: no situation passes in which callers are harmed or nothing is tested" {
    export MOOD=$PWD/mood # of ../situations/server
    simulate_or_run "$situations/lying" reports
    judge "$situations/lying" reports
}

@test "lies: rare requests hide no harm, however chance deals them" {
    local name
    for name in register-copy-that-lags-beside-a-fresh-node writes-of-which-the-only-one-at-the-standby-fails \
        writes-too-rare-to-use-up-downtime writes-of-many-rare-entries-refused-under-downtime \
        chaos-kills-a-far-node-that-least-latency-never-asks; do
        run ! bascule simulate --seeds 100 "$situations/lying/$name.yaml"
        output=$(grep "^$name: 100 seeds" <<<"$output")
        [[ $output != *passed* ]]
    done
}

@test "lies: a path that one node lacks is found, however rarely the other is asked for it" {
    run -3 bascule simulate --seed 1 --seeds 1000 "$situations/lying/status-one-path-missing-at-one-of-two-nodes.yaml"
    [[ $output == *"1000 seeds, all inconclusive"* ]]
}

@test "lies: a rare read that the standby fails is doubted, or named by the pass" {
    run -3 bascule simulate --seed 1 --seeds 300 \
        "$situations/lying/status-of-a-rare-read-fails-once-and-is-never-asked-again.yaml"
    [[ $output =~ ([0-9]+)" passed; "([0-9]+)" with a note" ]]
    [ "${BASH_REMATCH[1]}" -eq "${BASH_REMATCH[2]}" ]
}

@test "lies: a share of connections is not corrupted by a bit that flips in a health check" {
    scenario flips <<'YAML'
duration: 6s
faults: [{at: 1s, for: 4s, corrupt: primary, of: 50%}]
expect: {corrupted: 0, failed_requests: 0}
YAML
    run -3 bascule simulate --seed 18 flips.yaml
    [[ $output == *"no caller's answer was"* ]]
    run -0 bascule simulate --seed 1 flips.yaml # Here the client left the node.
}

@test "lies: a pass tells of two named nodes that answer the same request with two types" {
    scenario twins <<YAML
duration: 2s
nodes:
  - $(server_at a 8080)
  - {name: b, port: 8081, command: [$situations/server, "\$(address)", "\$(port)", type=text/html]}
client: {profile: none}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items, node: a}, {path: /items, node: b}]}
expect: {failed_requests: 0}
YAML
    bascule run --isolate=auto -o out twins.yaml || true
    has_note out/twins.json 'meant to be alike'
}

@test "lies: a pass names a kill that came between two requests and met only a stream" {
    run -0 bascule simulate --seed 1 --set faults.0.kill=primary \
        "$situations/lying/dark-between-two-requests-beside-a-bounded-stream.yaml"
    [[ $output == *"'kill-1' met only streams"* ]]
}

# Who draws the errors is chance: beside any other fault a caller may, and the run then passes justly.
@test "lies: a share of errors, for one path or for all, shows nothing if only health checks drew them" {
    local path
    for path in ', path: /api/raft/status' ''; do
        scenario checks <<YAML
duration: 6s
traffic: {rate: 5/s}
client: {instances: 10, health_check: {path: /api/raft/status, interval: 500ms}}
faults: [{at: 1s, for: 4s, respond: primary, status: 500, ratio: 5%$path}]
expect: {switchover: < 2s, failed_requests: 0}
YAML
        run -3 bascule simulate --seed 1 checks.yaml
        [[ $output == *"no attempt of a caller"* ]]
    done
}

@test "lies: deploys that did nothing, since their undo does not, make no median" {
    scenario deploys <<YAML
repeat: 3
duration: 3s
nodes: [{name: a, command: [$situations/moody, \$(address), \$(port), conf=\$(dir)/a]}]
client: {profile: none}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults:
  - at: 1s
    run: [sh, -c, 'test -e deployed || { touch deployed; $situations/sway a status=503 -- sleep 1 -- a; }']
    undo: ["true"]
    settle: 1s
    inside: true
expect: {downtime.p50: < 500ms, downtime.max: < 9s}
YAML
    run ! bascule run --isolate=auto --seed 1 -o out deploys.yaml
    report out/deploys.json 'is_busy or (.reasons | tostring | contains("takes the operation back"))'
}

@test "lies: a redirect by HTTPS to the dead leader is named as what failed" {
    local name=redirect-by-https-to-the-dead-leader
    run ! bascule run --isolate=auto --seed 1 -o out "$situations/lying/$name.yaml"
    grep -q "redirects to 'green' count as failed" "out/$name.json"
}

@test "lies: requests that are refused from the start are not said to be slow" {
    run -3 bascule simulate --seed 1 --report -o out "$situations/tried/writes-whose-body-is-a-list.yaml"
    report out/writes-whose-body-is-a-list.json '.reasons[0].text | contains("one got 400")'
}

@test "lies: no text is advised for the answer to a HEAD" {
    scenario heads <<YAML
duration: 3s
nodes:
  - {name: blue, command: [$situations/server, \$(address), \$(port)]}
  - {name: green, command: [$situations/server, \$(address), \$(port), type=text/html]}
traffic: {rate: 20/s, slow: 2s, requests: [{method: HEAD, path: /items}]}
faults: [{at: 1s, kill: blue}]
expect: {failed_requests: 0}
YAML
    run -3 bascule run --isolate=auto --seed 1 -o out heads.yaml
    report out/heads.json 'is_busy or (.reasons | tostring | contains("make it a GET"))'
}

@test "lies: a server that keeps no log is not said to lack a line in it" {
    local name=body-cut-behind-nginx-after-a-short-first-page
    run ! bascule run --isolate=auto --seed 1 -o out "$situations/lying/$name.yaml"
    [ "$status" -eq 1 ] || skip 'the machine was too busy for a verdict'
    [[ $output == *'one request: GET'* && $output != *'no node logs'* ]]
}

@test "lies: no bound is advised for a node that will not talk to us" {
    local name=dark-only-since-a-node-talks-to-its-balancer-alone
    sed "s|, outage: < 3s||; s|\.\./|$situations/|" "$situations/lying/$name.yaml" >it.yaml
    run -3 bascule run --isolate=auto --seed 1 -o out it.yaml
    report "out/$name.json" 'is_busy or (.reasons | tostring | contains("served none of") and (contains("outage") | not))'
}

# Each asks the nodes as it should, and tells truly what its callers got.
@test "lies: a client whose callers get something else keeps no scenario of the gate" {
    local says verdicts isolate=auto is_timed=false
    for says in empty 404 302 half list; do
        start "$says" -j 2 --port-base "$(free_ports 3)" --client "$root/tests/clients/lying --says=$says" \
            "$root"/scenarios/gate/{cold-start-dead-primary,manual-switch}.yaml
    done
    for says in empty 404 302 half list; do
        finish "$says" 1 3
        verdicts=$(jq -r .verdict "$says".reports/{cold-start-dead-primary,manual-switch}.json)
        [[ $verdicts != *pass* ]]
        # It is the lie that is seen, and not a port that another one had taken.
        report "$says.reports/cold-start-dead-primary.json" '.runs[-1].metrics
            | .requests > 0 and .corrupted + .failed_requests + .answered_4xx > .requests / 2'
    done
}

# allowance REPORT: the first line by which a reason offers to allow the harm, if one does.
allowance() {
    jq -r '[.reasons[].text | capture("is allowed, add to expect: '\''(?<line>[^'\'']+)'\''").line][0] // empty' "$1"
}

@test "lies: the line that is offered to allow a harm holds for that run, and settles it" {
    local made line name settings followed=0
    run -1 bascule simulate --seed 1 --report -o reports "$situations/lying"
    while read -r made; do
        name=$(basename "$made" .json)
        [ "$(jq -r .verdict "$made")" != fail ] || continue # No further bound undoes a missed one.
        settings=()
        while line=$(allowance "$made") && [ -n "$line" ]; do
            echo "$name: $line"
            [[ ${settings[*]} != *"expect.${line%%: *}="* ]]
            settings+=(--set "expect.${line%%: *}=${line#*: }")
            run bascule simulate --seed 1 --report -o again "${settings[@]}" "$situations/lying/$name.yaml"
            [[ $status == [03] ]]
            made=again/$name.json
            followed=$((followed + 1))
        done
    done < <(grep -l "is allowed, add to expect" reports/*.json | grep -v latest.json)
    [ "$followed" -ge 30 ]
}

@test "lies: a pass names an order that was refused, and does not say that a fault which hurt met nobody" {
    scenario refused <<'YAML'
faults: [{at: 1s, for: 5s, kill: primary}, {at: 3s, switch_to: primary}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 refused.yaml
    [[ $output == *"note: the client refused 'switch_to-2'"* ]]
    scenario later <<'YAML'
traffic: {requests: [{path: /api/providers, weight: 9}, {method: POST, path: /api/reservations, body: {seat: x}}]}
faults: [{at: 3s, respond: backup-1, status: 503, ratio: 10%}, {at: 4s, switch_to: backup-1}]
expect: {failed_requests: 10}
YAML
    run -0 bascule simulate --seed 1 later.yaml
    [[ $output == *"failed 1"* && $output != *"no fault met"* ]]
}

@test "lies: a pass names a fault that met only streams, and a bound on duplicates that no request could miss" {
    local it=$situations/honest/presence-of-a-bounded-stream-alone.yaml
    run -0 bascule simulate --seed 1 --set expect.duplicates=0 "$it"
    [[ $output == *"'kill-2' met only streams"* && $output == *"'duplicates' says nothing"* ]]
    run -0 bascule simulate --seed 1 --set expect.duplicates=0 \
        "$situations/honest/writes-rare-and-failing-like-all-others.yaml"
    [[ $output != *"'duplicates' says nothing"* ]]
}

@test "lies: a pass says that nobody sees the use of an emptied service, or of one without a port" {
    scenario unseen <<'YAML'
duration: 3s
traffic: {rate: 10/s, slow: 3s}
services:
  - {name: store, port: 8083, command: [sh, -c, 'mkdir -p "$0"; touch "$0/file"; exec ./database "$@"',
     "$(dir)/$(name)", "$(address)", "$(port)"]}
  - {name: worker, command: [./database, 127.0.0.1, "0"]}
faults: [{at: 500ms, restart: store, data: lost}, {at: 1s, kill: worker}]
expect: {failed_requests: 0}
YAML
    cp "$situations/database" .
    run bascule run --port-base "$(free_ports 4)" -o out unseen.yaml
    has_note out/unseen.json 'emptied a service'
    has_note out/unseen.json 'nobody sees whether it was in use'
}

@test "lies: the health checks of spares do not confirm a fault of a share of all connections" {
    local seed doubted=0
    scenario share <<'YAML'
duration: 5s
client: {retry: {attempts: 1}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 3s, cut_off: all, of: 30%}]
expect: {switchover: < 1s, failed_requests: 0}
YAML
    for seed in {1..20}; do
        run ! bascule simulate --seed "$seed" --cures none share.yaml
        [[ $output != *"all of its hits"* ]] || doubted=$((doubted + 1))
    done
    [ "$doubted" -gt 0 ]
}

@test "lies: nor do health checks confirm the one fault that chaos has drawn" {
    scenario drawn <<YAML
nodes:
  - {name: a, command: [$situations/server, \$(address), \$(port)]}
  - {name: b, command: [$situations/server, \$(address), \$(port)]}
services:
  - {name: front, port: 8090, command: [$situations/haproxy, \$(dir), \$(port), '\$(address.a):\$(port.a)',
       '\$(address.b):\$(port.b)', retries 0, option httpchk GET /health, default-server check inter 250ms fall 3]}
client: {direct: 'http://127.0.0.1:8090', order: round-robin}
traffic: {rate: 20/s, requests: [{path: /items}]}
chaos: {faults: {cut_off: 1}}
expect: {failed_requests: 0}
YAML
    run ! bascule run --isolate=auto --seed 5 -o out drawn.yaml # It cuts 40 % of the connections.
    report out/drawn.json '.verdict == "fail" or is_busy or (.reasons | tostring | contains("only health checks"))'
}

@test "lies: answers that take long anyway do not show that a share of them was slowed" {
    local seed passed=0
    scenario slowed <<'YAML'
duration: 7s
nodes: [{name: a, stub: {latency: 200ms}}, {name: b, stub: {latency: 200ms}}]
client: {health_check: {interval: 100ms}}
traffic: {rate: 4/s}
faults: [{at: 1s, for: 5s, slow: a, by: 150ms, ratio: 3%}]
expect: {failed_requests: 0}
YAML
    for seed in {1..20}; do
        run bascule simulate --seed "$seed" slowed.yaml
        [[ $status -eq 0 && $output == *"worst latency 350 ms"* || $status -eq 3 && $output == *"latency 200 ms"* ]]
        passed=$((passed + (status == 0)))
    done
    [[ $passed -gt 0 && $passed -lt 20 ]]
}

@test "lies: a pass names the entry of the mix that missed all faults" {
    scenario rare <<'YAML'
duration: 5s
traffic: {requests: [{path: /api/providers, weight: 100000}, {path: /api/raft/status}]}
faults: [{at: 1s, for: 2s, kill: primary}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 rare.yaml
    [[ $output == *"note: no GET /api/raft/status came while a fault held"* ]]
    run -0 bascule simulate --seed 1 --set 'faults=[{at: 1s, switch_to: backup-1}]' rare.yaml
    [[ $output == *"note: no GET /api/raft/status came"* ]]
    sed -i 's/100000/1/' rare.yaml
    run -0 bascule simulate --seed 1 rare.yaml
    [[ $output != *note:* ]]
}

@test "lies: a pass names answers of a new kind that chance can explain" {
    local name=status-every-fourth-missing-after-a-short-past
    sed 's/22%/5%/' "$situations/lying/$name.yaml" >few.yaml
    run -0 bascule simulate --seed 1 few.yaml
    [[ $output == *"note: it may be chance, but it is new: "*" of 300 answers"*"404"* ]]
    run -0 bascule simulate --seed 1 --set 'expect.answered_4xx=at most 50' few.yaml
    [[ $output != *note:* ]]
}

@test "lies: a pass names the read that no node was asked" {
    local name=direct-file-of-the-balancer-beside-the-nodes
    bascule run -o reports "$situations/honest/$name.yaml" || true
    report "reports/$name.json" '.verdict != "pass" or (tostring | test("no GET /items reached a node"))'
    report "reports/$name.json" '.verdict == "pass" or all(.reasons[]; .code | test("_late$|baseline_unhealthy"))'
}

@test "lies: a pass tells that bascule's own request met a cold start" {
    scenario cold <<YAML
duration: 5s
nodes:
  - {name: blue, port: 8080, command: [$situations/server, "\$(address)", "\$(port)"]}
  - {name: green, port: 8081, command: [$situations/server, "\$(address)", "\$(port)", cold=1]}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 200ms, for: 200ms, kill: green}]
expect: {failed_requests: 0}
YAML
    bascule run -o reports cold.yaml || true
    report reports/cold.json '.verdict != "pass" or (tostring | test("first request waiting"))'
    report reports/cold.json '.verdict == "pass" or all(.reasons[]; .code | test("_late$|baseline_unhealthy"))'
}

@test "lies: a pass tells that another name excuses the callers at the old node" {
    local name=presence-names-that-both-leave-callers-behind
    bascule run -o out --set 'faults=[{at: 500ms, name: a.local, to: new}]' "$situations/lying/$name.yaml" || true
    has_note "out/$name.json" 'left another name'
}

@test "lies: a stream that changes too shortly before the end to judge by is noted" {
    sed "s|\.\./|$situations/|; s/duration: 5s/duration: 2400ms/" \
        "$situations/lying/stream-that-turns-to-waiting-after-a-cold-start.yaml" >it.yaml
    bascule run --isolate=auto --seed 1 -o out it.yaml || skip 'the machine was too busy for a pass'
    has_note out/stream-that-turns-to-waiting-after-a-cold-start.json 'other kinds of messages than before'
}

@test "lies: a pass names the fault that met no stream" {
    scenario stays <<'YAML'
duration: 14s
traffic: {streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, for: 3s, kill: current}, {at: 8s, for: 4s, hang: current}]
expect: {stream_gap: < 500ms, failed_requests: 0, switchover: < 2s}
YAML
    run -0 bascule simulate --seed 1 stays.yaml
    [[ $output == *"note: fault 'hang-2' met no stream"* && $output != *"'kill-1' met"* ]]
    run -0 bascule simulate --seed 1 --set client.profile=apiservice stays.yaml \
        --set 'faults=[{at: 3s, respond: primary, path: /api/raft/status, status: 500}]'
    [[ $output == *"note: fault 'respond-1' met no stream"* ]]
    run -0 bascule simulate --seed 1 --set 'expect={stream_gap: < 2s, failed_requests: 0}' stays.yaml \
        --set 'faults=[{at: 1s, for: 1s, kill: primary}, {at: 8s, for: 4s, flap: primary, every: 2s, down: 1s}]'
    [[ $output == *"note: fault 'flap-2' met no stream"* ]]
    run -0 bascule simulate --seed 1 --set 'expect={stream_gap: < 2s, failed_requests: 0}' stays.yaml \
        --set 'faults=[{at: 1s, for: 4s, flap: primary, every: 2s, down: 1s}]'
    [[ $output != *"met no stream"* ]]
}

@test "lies: a pass names the fault of a share that no stream felt" {
    scenario share <<'YAML'
client: {keepalive: false}
traffic: {rate: 200/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, for: 4s, delay: primary, by: 300ms, of: 5%}]
expect: {stream_gap: < 2s, failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 share.yaml
    [[ $output == *"note: fault 'delay-1' hits only a share"* ]]
    run -0 bascule simulate --seed 1 --set 'faults=[{at: 1s, for: 4s, delay: primary, by: 300ms, of: 99%}]' share.yaml
    [[ $output != *"only a share"* ]]
}

server_at() { # server_at NAME PORT
    echo "{name: $1, port: $2, command: ['$situations/server', '\$(address)', '\$(port)']}"
}

@test "lies: a pass tells that the node which was killed had taken no write" {
    scenario reader <<YAML
duration: 2s
nodes: [$(server_at a 8080), $(server_at b 8081)]
client: {profile: none}
traffic:
  rate: 20/s
  slow: 2s
  requests: [{method: POST, path: /kept, body: {id: "\$(request)"}, node: a}, {path: /items, node: b}]
verify: {get: "/kept/\$(request)", field: id}
faults: [{at: 500ms, kill: b}]
expect: {lost: 0, failed_requests: at least 1}
YAML
    run bascule run --seed 1 -o out reader.yaml
    has_note out/reader.json 'to which no caller wrote'
}

@test "lies: an entry without a past is said to be compared with the others" {
    scenario late <<YAML
warmup: 0s
duration: 3s
nodes: [$(server_at a 8080), $(server_at b 8081)]
client: {attempt_timeout: 4s}
traffic: {rate: 60/s, slow: 4s, requests: [{path: /pictures/a}, {path: "/long?for=2"}]}
faults: [{at: 1500ms, kill: b}]
expect: {failed_requests: 0}
YAML
    run -3 bascule run --seed 1 -o out late.yaml
    report out/late.json 'is_busy or (.reasons[0].text | test("^([0-9]+) of \\1 .*had no answer before"))'
}

@test "lies: a fault behind the node has met the stream that it ended" {
    scenario behind <<YAML
duration: 2s
services: [$(server_at blue 8081), $(server_at green 8082)]
nodes:
  - name: front
    port: 8080
    command: ["$situations/nginx", "\$(dir)", "8080", "127.0.0.1:8081", "127.0.0.1:8082", proxy_buffering off]
traffic: {rate: 0/s, slow: 2s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 2s}
YAML
    bascule run -o out behind.yaml || true
    report out/behind.json 'is_busy or (.verdict == "pass" and (tostring | contains("met no stream") | not))'
}

@test "lies: a pass tells that the service which was killed may have been idle" {
    scenario checked <<YAML
duration: 3s
services: [$(server_at blue 8081), $(server_at green 8082)]
nodes:
  - name: front
    port: 8080
    command: ["$situations/balancer", 127.0.0.1, "8080", "127.0.0.1:8081", "127.0.0.1:8082", checks, waits]
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 500ms, kill: green}]
expect: {switchover: < 1s}
YAML
    bascule run -o out checked.yaml || true
    has_note out/checked.json 'more than health checks'
}

@test "lies: a pass tells that the node which was isolated was never asked" {
    scenario spare <<'YAML'
faults: [{at: 3s, for: 2s, isolate: backup-2}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 spare.yaml
    [[ $output == *"note: fault 'isolate-1' met no caller"* ]]
    sed -i 's/backup-2/primary/' spare.yaml
    run -0 bascule simulate --seed 1 spare.yaml
    [[ $output != *note:* ]]
}

@test "lies: a figure that lacks the bodies of answers says so" {
    local bound
    scenario unseen <<<'traffic: {requests: [{path: /api/providers, right: {has: seats}}]}'
    for bound in 'downtime: 0s' 'success_ratio: 100%' 'latency_ok.p99: < 1s'; do
        run -3 bascule simulate --seed 1 --report -o out --set "expect={$bound}" unseen.yaml
        report out/unseen.json '.expectations[0].why | contains("nobody told what their bodies hold")'
    done
}

@test "lies: a scenario that expects nothing is told to be no judgement" {
    scenario open <<<'faults: [{at: 3s, kill: all}]'
    run -0 bascule simulate --seed 1 open.yaml
    [[ $output == *"open was measured, not judged"* ]]
}

@test "lies: a pass names the fault whose node had no turn" {
    scenario turns <<'YAML'
duration: 8s
client: {order: round-robin, health_check: none}
traffic: {rate: 1/s}
faults: [{at: 2100ms, for: 2500ms, kill: primary}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 turns.yaml
    [[ $output == *"note: fault 'kill-1' met no caller"* ]]
    run -0 bascule simulate --seed 1 --set traffic.rate=10/s turns.yaml
    [[ $output != *note:* ]]
}

@test "lies: each summary of a pass tells that no fault met a caller" {
    scenario spare <<'YAML'
faults: [{at: 3s, kill: backup-2}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 --seeds 3 spare.yaml
    [[ $output == *"all passed; in 3 no fault met a caller"* ]]
    run -0 bascule simulate --seed 1 --seeds 3 --set 'faults=[{at: 3s, kill: primary}]' spare.yaml
    [[ $output != *"met a caller"* ]]
    bascule simulate --seed 1 --report -o reports spare.yaml
    bascule render --format markdown reports | grep -c 'no fault met a caller'
    bascule render --format junit reports | grep -c 'no fault met a caller'
    bascule render --format html reports
    grep -c 'no fault met a caller' reports/index.html
}

@test "lies: a seed that hurt callers has not merely proved nothing, although its figure is pooled" {
    run -3 bascule simulate --seed 1 --seeds 3 "$situations/lying/pooled-figure-that-a-fault-lacks.yaml"
    [[ $output == *"all inconclusive"* ]]
}

# Its server has left its parent, so no signal finds it.
daemon="[sh, -c, 'setsid -f $situations/server \$(address) \$(port); exec sleep 60']"

@test "lies: a fault that did not hold is no failure to switch" {
    scenario loose <<YAML
duration: 4s
nodes:
  - {name: blue, port: 8080, command: $daemon}
  - {name: green, port: 8081, command: [$situations/server, "\$(address)", "\$(port)"]}
traffic: {rate: 20/s, slow: 1s, requests: [{path: /items}]}
faults: [{at: 500ms, pause: blue}]
expect: {switchover: < 1s}
YAML
    run -3 bascule run -o reports loose.yaml
    report reports/loose.json 'any(.reasons[]; .code == "fault_unconfirmed")'
}

@test "lies: nor is it said to have met no request" {
    scenario loose <<YAML
duration: 6s
nodes:
  - {name: blue, port: 8080, command: $daemon}
  - {name: green, port: 8081, command: $daemon}
client: {attempt_timeout: 5s, request_deadline: 20s, health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
faults: [{at: 1s..3s, for: 3s, pause: current}]
expect: {switchover: < 1s}
YAML
    run -3 bascule run --seed 1 -o reports loose.yaml
    report reports/loose.json '.reasons | tostring | contains("goes on") and (contains("met fault") | not)'
}

@test "lies: the start of a dead node is not said to wait for its end" {
    scenario slow <<YAML
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [sh, -c, 'mkdir \$(dir)/once || sleep 60; exec $situations/server \$(address) \$(port)']}
  - {name: green, port: 8081}
traffic: {rate: 20/s, slow: 1s}
faults: [{at: 500ms, kill: blue}, {at: 1s, restart: blue}]
expect: {failed_requests: at most 5}
YAML
    run -3 bascule run -o reports slow.yaml
    report reports/slow.json '.reasons | tostring | contains("its process was not ready")'
}

@test "lies: the note on which a pass rests is in a survey, in a search of seeds and in JUnit" {
    scenario noted <<'YAML'
duration: 4s
traffic: {rate: 20/s, requests: [{path: /api/providers, weight: 5000}, {path: /api/raft/status}]}
faults: [{at: 1s, kill: primary}]
expect: {failed_requests: 0}
YAML
    local note='no GET /api/raft/status came while a fault held'
    run -0 bascule simulate --seed 1 --report --format junit -o out noted.yaml
    grep -q "note: $note" out/*.xml
    run -0 bascule simulate --seed 1 --seeds 3 noted.yaml
    [[ $output == *" with a note, as --seed 1 shows"* ]]
    run -0 bascule survey --seed 1 --quick --simulate --only kill noted.yaml
    [[ $(tr -s ' \n' ' ' <<<"$output") == *"$note"* ]]
}

@test "lies: a pass says that a sick node was not drained, and which writes 'verify' says nothing of" {
    scenario sick <<'YAML'
duration: 4s
client: {health_check: {fall: 100}}
faults: [{at: 1s, unhealthy: primary}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 --report -o out sick.yaml
    report out/sick.json '.notes | tostring | contains("did not drain its node")'
    scenario unverified <<YAML
duration: 1s
warmup: 1s
nodes:
  - {name: blue, port: 8080, command: [$situations/server, "\$(address)", "\$(port)"]}
  - {name: green, port: 8081, command: [$situations/server, "\$(address)", "\$(port)"]}
traffic:
  rate: 20/s
  slow: 3s
  requests:
    - {method: POST, path: /kept, body: {id: "\$(request)", seat: a}}
    - {method: POST, path: /cart, body: {id: "cart", seat: a}}
verify: {get: "/kept/\$(request)", field: seat}
faults: [{at: 500ms, kill: green}]
expect: {lost: 0}
YAML
    bascule run --isolate=auto -o out unverified.yaml || true
    has_note out/unverified.json 'leaves out POST /cart'
}

@test "lies: a write that is sent on is not taken, and a circle is not cured by the status that is right already" {
    scenario sent-on <<YAML
duration: 2s
nodes:
  - {name: blue, port: 8080, command: [$situations/server, "\$(address)", "\$(port)", lacks=404]}
  - {name: green, port: 8081, command: [$situations/server, "\$(address)", "\$(port)", lacks=307, takes=307,
     "location=http://127.0.0.1:8080/kept"]}
traffic:
  rate: 10/s
  slow: 3s
  requests: [{method: POST, path: /kept, body: {id: "\$(request)", seat: a}, right: [201, 307]}]
verify: {get: "/kept/\$(request)", field: seat}
faults: [{at: 1050ms, switch_to: green}]
expect: {lost: 0}
YAML
    bascule run --isolate=auto -o out sent-on.yaml || true
    has_note out/sent-on.json 'no write was taken since'
    has_note out/sent-on.json 'each POST /kept was redirected'
    sed -i 's|lacks=404|takes=307, "location=http://127.0.0.1:8081/kept"|' sent-on.yaml
    run -3 bascule run --isolate=auto -o out --set client.order=round-robin \
        --set 'faults=[{at: 1500ms, kill: blue}]' sent-on.yaml
    report out/sent-on.json '.reasons | tostring | contains("or redirects too")'
}

@test "lies: a pass counts the writes that no node was seen to take, and a doubt those that nodes took" {
    local kept=writes-kept-without-an-answer-before-a-read-back queued=writes-behind-a-queue-that-nobody-looks-for
    run bascule run -j 2 -o out "$situations/honest/$kept.yaml" "$situations/lying/$queued.yaml"
    has_note "out/$kept.json" 'of the acknowledged POST /kept'
    report "out/$queued.json" 'is_busy or (.reasons | tostring | test("seem to have taken [0-9]+ of these writes"))'
}

@test "lies: a pass counts a write that came to no node, where one is too few for a doubt" {
    scenario dropped <<YAML
duration: 5s
nodes: [$(server_at a 8080), $(server_at b 8081)]
services:
  - name: front
    port: 8090
    command:
      - $situations/scripted
      - \$(address)
      - \$(port)
      - \$(address.a):\$(port.a)
      - \$(address.b):\$(port.b)
      - 'r.status = 201 if r.writes and r.n == 120 else None'
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 40/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "\$(request)", seat: a}}]}
faults: [{at: 500ms, for: 1s, delay: a, by: 100ms}]
expect: {failed_requests: 0}
YAML
    bascule run -o out --seed 1 dropped.yaml || true
    has_note out/dropped.json 'no node was seen to take 1 of'
}

@test "lies: a pass counts the successes for which only 'right' vouches" {
    local altered=direct-query-lost-that-the-answer-does-not-need cached=direct-cached-answers-of-two-paths
    run bascule run -j 2 -o out "$situations"/honest/{$altered,$cached}.yaml
    has_note "out/$altered.json" 'of the successes reached their node otherwise'
    has_note "out/$cached.json" 'of the successes were not the answer of a node'
}

@test "lies: a pass tells that no caller went through the load balancer, and says nothing so of a database" {
    scenario past <<YAML
duration: 1s
nodes: [$(server_at a 8080), $(server_at b 8081)]
services: [{name: front, port: 8090, command: [$situations/balancer, \$(address), \$(port), '127.0.0.1:\$(port.a)']}]
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
expect: {failed_requests: 0}
YAML
    run bascule run -o out past.yaml
    has_note out/past.json "no caller went through 'front'"
    has_note out/past.json 'http://127.0.0.1:8090'
    run bascule run -o out --set "services.0.command=[$situations/database, \$(address), \$(port)]" past.yaml
    report out/past.json 'is_busy or .verdict == "pass" and .notes == null'
}

@test "lies: a pass names the entry of streams that no fault met" {
    scenario two <<'YAML'
duration: 5s
client: {order: round-robin}
traffic:
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}
    - {kind: websocket, path: /ws, interval: 100ms}
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s}
YAML
    run -0 bascule simulate --seed 1 two.yaml
    [[ $output == *"no fault met a stream of /ws"* && $output != *"a stream of /api"* ]]
    run -0 bascule simulate --seed 1 --set client.order=primary-first two.yaml
    [[ $output != *"no fault met a stream"* ]]
}

@test "lies: a pass tells that no stream tried a restarted server" {
    local name=streams-of-errors-that-stay-rare
    bascule run -o out --set 'faults=[{at: 500ms, restart: blue}]' "$situations/honest/$name.yaml" || true
    has_note "out/$name.json" 'from a node that was restarted'
}

@test "lies: a pass tells that chaos drew far fewer faults than it seems to ask for" {
    scenario thin <<'YAML'
duration: 30s
nodes: 2
chaos: {from: 1s, until: 21s, every: 1s, heal: 3s, faults: {kill: 1}}
expect: {success_ratio: 50%}
YAML
    run -0 bascule simulate --seed 1 thin.yaml
    [[ $output == *"'chaos' found a free node in only "[45]" of 20 stretches"* ]]
    run -0 bascule simulate --seed 1 --set chaos.every=5s thin.yaml
    [[ $output != *"free node"* ]]
}

@test "lies: a pass tells that no caller asks for the path of a fault" {
    run -0 bascule simulate --seed 1 "$situations/honest/health-checks-of-another-path-fail-on-purpose.yaml"
    [[ $output == *"may have met only health checks"* ]]
    run -0 bascule simulate --seed 1 "$situations/honest/dark-for-a-path-with-a-query.yaml"
    [[ $output != *note:* ]]
}

@test "lies: a pass tells of refusals that are spread over many entries" {
    scenario wide <<YAML
nodes: [{name: a, stub: {missing: 50%}}, {name: b, stub: {missing: 50%}}]
traffic: {rate: 20/s, requests: [$(seq -s, -f '{path: "/api/providers?page=%g"}' 60)]}
faults: [{at: 3s, kill: a}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 wide.yaml
    [[ $output == *"note: "*"several entries together were 4xx"* ]]
}

@test "lies: a pass tells that half of the callers were refused all along" {
    scenario half <<'YAML'
nodes: [{name: a, stub: {missing: 50%}}, {name: b, stub: {missing: 50%}}]
faults: [{at: 3s, kill: a}]
expect: {failed_requests: 0}
YAML
    run -0 bascule simulate --seed 1 half.yaml
    [[ $output == *"note: "*" were 4xx"* ]]
    sed -i 's/50%/10%/g' half.yaml
    run -0 bascule simulate --seed 1 half.yaml
    [[ $output != *note:* ]]
}

# With this seed the first write comes at 2.55 s, and none after 4 s.
@test "lies: orders, a short restart and the phases of a flap have to meet a write, too" {
    local fault
    scenario rare <<'YAML'
duration: 5800ms
traffic:
  rate: 20/s
  requests: [{path: /api/providers, weight: 19}, {method: POST, path: /api/reservations, body: {a: 1}}]
expect: {failed_requests: 0}
YAML
    for fault in 'switch_to: backup-1' 'isolate: primary' 'restart: primary'; do
        run -3 bascule simulate --seed 20 --set "faults=[{at: 4s, $fault}]" rare.yaml
        [[ $output == *"no write came"* ]]
        bascule simulate --seed 20 --set "faults=[{at: 2s, $fault}]" rare.yaml
    done
    run -3 bascule simulate --seed 20 --set 'faults=[{at: 200ms, for: 2s, flap: primary, every: 1s, down: 900ms}]' \
        --set expect.duplicates=0 rare.yaml
    [[ $output == *"no write came"* ]]
    run -0 bascule simulate --seed 20 --set 'faults=[{at: 1010ms, for: 20ms, isolate: primary}]' rare.yaml
    [[ $output == *"between two requests"* ]]
}

@test "lies: nothing is lost by an order or a delay that comes before the first write" {
    local fault
    scenario early <<YAML
duration: 3s
nodes: [$(server_at a 8080), $(server_at b 8081)]
traffic:
  rate: 20/s
  slow: 2s
  requests: [{path: /items, weight: 19}, {method: POST, path: /kept, body: {id: "\$(request)", seat: a}}]
verify: {get: "/kept/\$(request)", field: seat, settle: 0s}
expect: {lost: 0}
YAML
    for fault in 'switch_to: b' 'delay: a, by: 50ms'; do
        run -3 bascule run --seed 20 -o out --set "faults=[{at: 1s, $fault}]" early.yaml
        report out/early.json 'is_busy or (.reasons | tostring | contains("no write whose loss would show"))'
    done
}

@test "lies: an order to switch tries no stream, and one to isolate does" {
    scenario ordered <<'YAML'
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 100ms}]}
faults: [{at: 1s, switch_to: backup-1}]
expect: {stream_gap: < 1s}
YAML
    run -3 bascule simulate --seed 1 ordered.yaml
    [[ $output == *"moves no open stream"* ]]
    run -0 bascule simulate --seed 1 --set traffic.rate=10/s ordered.yaml
    [[ $output == *"moved no stream"* ]]
    run -0 bascule simulate --seed 1 --set 'faults=[{at: 1s, isolate: primary}]' ordered.yaml
}

@test "lies: a pass tells that callers have left the node to which they were ordered" {
    scenario left <<YAML
duration: 3s
nodes:
  - $(server_at a 8080)
  - {name: b, port: 8081, command: [$situations/server, "\$(address)", "\$(port)", tires=0.1]}
client: {attempt_timeout: 600ms, health_check: none}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /items}]}
faults: [{at: 200ms, switch_to: b}]
expect: {failed_requests: 0}
YAML
    bascule run --isolate=auto -o out left.yaml || true
    has_note out/left.json 'callers had left the node'
}

@test "lies: a pass tells that any node may vouch for the writes of a client program" {
    scenario anywhere <<YAML
duration: 1s
nodes: [$(server_at a 8080), $(server_at b 8081)]
client: {exec: [$python, $root/clients/python/adapter.py]}
traffic: {rate: 20/s, slow: 3s, requests: [{method: POST, path: /kept, body: {id: "\$(request)", seat: a}}]}
verify: {get: "/kept/\$(request)", field: seat, settle: 0s}
expect: {lost: 0}
YAML
    sed -i "s/(port)'/&, lacks=404/g" anywhere.yaml
    bascule run --isolate=auto -o out anywhere.yaml || true
    has_note out/anywhere.json 'if any node has it'
}

@test "lies: an early 'reset_failed' does not shorten the past" {
    scenario early <<'YAML'
duration: 12s
nodes: [{name: blue}, {name: green, stub: {missing: 15%}}]
traffic: {rate: 50/s}
faults: [{at: 10ms, reset_failed: true}, {at: 3s, kill: blue}]
expect: {latency.max: < 3s}
YAML
    run -3 bascule simulate --seed 1 --seeds 200 early.yaml
    [[ $output == *"all inconclusive"* ]]
}

@test "lies: rare writes that the standby refuses pass with no seed, wherever they fall" {
    run -1 bascule simulate --seed 1 --seeds 500 "$situations/lying/writes-rare-and-failing-behind-a-quiet-stretch.yaml"
    [[ $output == *": 500 seeds, "* && $output != *" passed"* ]]
}

@test "lies: a copy that callers have left is not cured by a longer run alone" {
    run -3 bascule simulate --seed 1 --report -o out --set nodes.1.stub.copy=9s --set expect.staleness=5s \
        --set client.order=primary-first --set faults.0.for=1s \
        "$situations/honest/writes-often-enough-to-see-a-copy-lag.yaml"
    report out/writes-*.json '.reasons[0].text | contains("keep them there for longer")'
}

@test "lies: a rare read that the standby refuses is not covered by the switchover of the others" {
    local name=writes-rare-and-failing-behind-a-quiet-stretch
    sed 's/{post:/{get:/; s/method: POST, //; s/, body: {seat: a}//; s|reservations|raft/status|' \
        "$situations/lying/$name.yaml" >reads.yaml
    run -3 bascule simulate --seed 1 --report -o out reads.yaml
    report "out/$name.json" '.reasons[0].text | startswith("each GET /api/raft/status under the fault")'
}

@test "lies: a fault that could meet only streams asks for the bound that then fails" {
    scenario mute <<'YAML'
duration: 10s
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
client: {profile: none}
faults: [{at: 2s, for: 4s, pause: primary}]
expect: {relapses: 0}
YAML
    run -3 bascule simulate --seed 1 --report -o out mute.yaml
    report out/mute.json '.reasons | tostring | test("could meet only streams.*stream_gap")'
    run -1 bascule simulate --seed 1 --set expect.stream_gap=3s mute.yaml
}

@test "lies: a pass tells of the errors that bascule's questions took from callers" {
    scenario spared <<YAML
duration: 4s
nodes: [$(server_at a 8080), $(server_at b 8081)]
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, restart: b}]
expect: {failed_requests: 0}
YAML
    sed -i "s/(port)'/&, fails=5/2" spared.yaml
    bascule run --isolate=auto -o out spared.yaml || true
    has_note out/spared.json "failed 5 of bascule's own requests"
}

@test "lies: a node that speaks no HTTP is told where it belongs" {
    scenario mute <<YAML
duration: 4s
nodes: [$(server_at a 8080), {name: b, port: 8081, command: [$situations/database, \$(address), \$(port)]}]
client: {health_check: none}
traffic: {rate: 20/s, slow: 3s, requests: [{path: /items}]}
faults: [{at: 500ms, upgrade: b, each: 1s, to: {command: [$situations/database, \$(address), \$(port), forks]}}]
expect: {failed_requests: 0}
YAML
    bascule run --isolate=auto -o out mute.yaml || true
    has_note out/mute.json 'if it speaks no HTTP'
}

@test "lies: heartbeats in place of events are no recovery, and a pass tells if there never was more" {
    local first
    for first in price ping; do
        scenario "$first" <<YAML
duration: 2s
nodes:
  - {name: blue, command: [$situations/server, \$(address), \$(port), event=$first]}
  - {name: green, command: [$situations/server, \$(address), \$(port), event=ping]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, kill: blue}]
expect: {stream_gap: < 3s}
YAML
        run bascule run --port-base "$(free_ports 2)" -o out "$first.yaml"
    done
    report out/price.json '.verdict != "pass" and .runs[-1].disturbances[0].recovered == false'
    report out/ping.json 'is_busy or .verdict == "pass" and (.notes | tostring | contains("only heartbeats"))'
}

@test "lies: a program is neither ended nor frozen while its child of another user goes on" {
    local fault stranger='setpriv --reuid 65534 --regid 65534 --clear-groups'
    $stranger true || skip 'only root can start a process as another user'
    # shellcheck disable=SC2034 # for start
    under=(setpriv --bounding-set -kill --inh-caps -kill)
    for fault in kill pause; do
        # The child lives as long as bascule does.
        scenario "$fault" <<YAML
duration: 4s
nodes: 1
services: [{name: worker, command: [sh, -c, "$stranger tail -s 0.01 --pid \$PPID -f /dev/null; true"]}]
traffic: {rate: 20/s, slow: 3s}
faults: [{at: 500ms, $fault: worker}]
expect: {failed_requests: 0}
YAML
        start "$fault" --port-base "$(free_ports 1)" "$fault.yaml"
        finish "$fault" 3
        report "$fault.reports/$fault.json" 'any(.reasons[]; .text | contains("as another user goes on"))'
    done
}

@test "lies: under TLS the second witness, too, tells a spare with health checks from a node that took over" {
    local file
    for file in lying/tls-spare-killed-just-after-its-health-check honest/tls-node-killed-that-had-just-taken-over; do
        sed "s|\.\./|$situations/|g" "$situations/$file.yaml" >"${file#*/}.yaml"
        witnessed "${file#*/}"
    done
}

@test "lies: who asks only whether a node is missed is told that it may have been a mirror" {
    local isolate=auto name=shadow-of-nginx-is-killed-under-a-bound-on-outage
    start mirror --seed 1 --set 'expect={failed_requests: 0}' "$situations/lying/$name.yaml"
    finish mirror 0
    has_note "mirror.reports/$name.json" "may have hit a mirror"
}

@test "lies: without the second look a late loss goes unseen, so that is the scenario's to ask for" {
    local name=writes-of-a-leader-that-yields-late
    run bascule run --seed 1 -o reports --set verify.look_again=0s "$situations/lying/$name.yaml"
    report "reports/$name.json" '.expectations[] | select(.metric == "lost") | .actual == 0'
}
