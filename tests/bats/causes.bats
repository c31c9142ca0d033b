#!/usr/bin/env bats
# Causes are those of tests/mutants/causes.tsv, and a cure is told only if it was seen to be one.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    hang=$root/scenarios/findings/apiservice-hang.yaml
}

# write NAME CLIENT FAULT EXPECT [LINE]
write() {
    printf '%s\n' "name: $1" 'seed: 1' "client: {$2}" "faults: [$3]" "expect: {$4}" "${5:-}" >"$1.yaml"
}

# gives CAUSES GATE-SCENARIO SETTING...: it fails with these settings of the client, for these causes.
gives() {
    local wanted=$1 name=$2
    shift 2
    run -1 bascule simulate --cures none -o reports "${@/#/--set=client.}" "$root/scenarios/gate/$name.yaml"
    echo "$output"
    [ "$(jq -r '[.causes[]?.code] | join(",")' "reports/$name.json")" = "$wanted" ]
}

@test "causes: each finding gets its own, and passes with its cure as that is printed" {
    local file name cure
    run -0 bascule simulate -o reports "$root/scenarios/findings"
    for file in "$root"/scenarios/findings/apiservice-*.yaml; do
        name=$(basename "$file" .yaml)
        "$root/tests/mutants/has-cause" "findings/$name" "reports/$name.json"
        mapfile -t cure < <(jq -r '.cure | select(.holds) | "--set=" + .settings[]' "reports/$name.json")
        run -1 bascule simulate --repeat 3 "${cure[@]}" "$file"
        [[ $output == *"a known issue that passes"* ]]
    done
    [ "$(jq -c .cure.settings reports/apiservice-hang.json)" = '["client.attempt_timeout=1s","client.blame=asked"]' ]
}

@test "causes: one wrong setting of the reference client is named" {
    gives long_limit pause-primary health_check=none attempt_timeout=3s request_deadline=20s
    gives no_retry errors-5xx retry.attempts=1
    gives no_retry,node_kept errors-5xx 'failover_on=[connect]'
    gives no_probes idle-client-notices health_check=none
    gives health_ignored unhealthy-primary health_check.fall=100
    gives never_back kill-primary health_check.rise=100 eject_for=20s
    gives early_return flap-under-keen-checks eject_for=100ms eject_for_max=100ms health_check.rise=1
    gives retry_storm retry-storm retry.budget=100% retry.backoff=10ms eject_after=1000
    gives write_repeated post-at-most-once retry.methods=all
}

@test "causes: a read that brings back a node which refuses writes, and its cure" {
    write role '' '{at: 1s, for: 8s, wrong_role: primary}' 'switchover: < 2s, failed_requests: at most 20' \
        'traffic: {requests: [{path: /api/raft/status}, {method: POST, path: /api/reservations, body: {seat: 1}}]}'
    run -1 bascule simulate role.yaml
    [[ $output == *"cause: A read brings back"*"-> --set client.failback=sticky"* ]]
}

@test "causes: streams that all wait equally long come back together" {
    write herd 'profile: apiservice' '{at: 1s, for: 2500ms, kill: primary}' 'herd: at most 20%' \
        'traffic: {rate: 5/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, count: 100}]}'
    run -1 bascule simulate herd.yaml
    [[ $output == *"cause: All clients come back within 10 ms"*"seen: 100% "* ]]
}

@test "causes: a stream that is tried again and again in vain has not been given up" {
    write vain '' '{at: 1s, refuse: [backup-1, backup-2]}, {at: 2s, kill: primary}' 'stream_gap: < 2s' \
        'traffic: {rate: 5/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, count: 20}]}'
    run -1 bascule simulate --set duration=6s vain.yaml
    [[ $output != *"never opened again"* ]]
}

@test "causes: retries that keep healed nodes down, but not where keen probes began it" {
    run -1 bascule simulate "$root/scenarios/outages/launchdarkly-2025.yaml"
    [[ $output == *"cause: Requests are tried again"*"-> --set client.retry.budget=10%"* ]]
    run -1 bascule simulate "$root/scenarios/outages/chef-2014.yaml"
    [[ $output != *cause:* ]]
}

@test "causes: a choice of design is none, and neither is a flaw that the miss has nothing to do with" {
    gives '' kill-primary failback=sticky
    write other 'profile: apiservice' '{at: 1s, for: 7s, pause: primary}' 'answered_4xx: ">= 1"'
    run -1 bascule simulate other.yaml
    [[ $output != *cause:* ]]
}

@test "causes: a health check inside a request, for a pooled bound too" {
    write inside 'profile: apiservice, blame: asked, attempt_timeout: 200ms, health_check: {interval: 2s}' \
        '{at: 1s, for: 8s, pause: primary}' 'worst_latency.p50: < 1s' 'repeat: 3'
    run -1 bascule simulate -o reports inside.yaml
    jq -e '[.causes[].code] == ["caller_probes"] and (.causes[0].way | contains("3s inside the client")) and .cure.holds' \
        reports/inside.json
}

@test "causes: what misses another expectation, or makes another scenario worse, is no cure" {
    local client='health_check: none, attempt_timeout: 6s, request_deadline: 20s'
    write frozen "$client" '{at: 1s, for: 7s, pause: primary}' 'worst_latency: < 2s'
    write heavy "$client" '{at: 1s, for: 3s, slow: all, by: 1s}' 'success_ratio: 100%' 'traffic: {slow: 2s}'
    run -1 bascule simulate frozen.yaml
    [[ $output == *"-> --set client.attempt_timeout=400ms"* ]]
    run -1 bascule simulate frozen.yaml heavy.yaml
    [[ $output == *"no cure found: "*"heavy gets worse"* && $output != *"-> --set"* && $output != *change:* ]]
    run -1 bascule simulate --set 'expect.attempts_per_request=at most 1' frozen.yaml
    [[ $output == *"no cure found: "*"attempts_per_request"* && $output != *"-> --set"* ]]
    run -1 bascule simulate --cures none frozen.yaml
    [[ $output == *"change (not tried): "* && $output != *cure:* ]]
    run -2 bascule simulate --cures real frozen.yaml
}

@test "causes: failures with one cause are one finding, ahead of the table" {
    local title='An attempt may take as long as the target' file
    write a 'profile: apiservice, blame: asked' '{at: 1s, for: 7s, pause: primary}' 'switchover: < 4s'
    write b 'profile: apiservice, blame: asked' '{at: 1s, for: 7s, hang: primary}' 'switchover: < 4s'
    run -1 bascule simulate -o reports --format html,markdown a.yaml b.yaml "$hang"
    tail -n 20 <<<"$output" >terminal
    sed '/^| /,$d' reports/index.md >markdown
    sed '/<table/,$d' reports/index.html >page
    bascule render reports >rendered
    for file in terminal markdown page rendered; do
        grep -q '1 cause behind 2 of 2 failures' "$file"
        [ "$(grep -c "$title" "$file")" -eq 1 ]
        grep -q 'timeout=800ms' "$file"
    done
    grep -q 'client.blame=asked' reports/apiservice-hang.html
}

# With five requests a second the program has next to nothing to do, however busy the machine is.
@test "causes: the options of a program are tried for real, if that is asked for" {
    [[ ${MODE:-} != ?san ]] || skip "not with sanitizers"
    command -v node >/dev/null || skip "node is not here"
    write program "exec: [node, '$root/tests/mutants/client/main.mjs'],
      options: {attempt_timeout: 20000, request_deadline: null, health_check: null}" \
        '{at: 1100ms, for: 3s, pause: primary}' 'worst_latency: < 2500ms' $'duration: 4500ms\ntraffic: {rate: 5/s, slow: 2s}'
    run bascule run --cures real program.yaml
    echo "$output"
    if jq -e '.cure.holds != true and (.runs[-1].harness.turn_lateness_ms.max > 20 or
        (.cure != null and (.cure.text | test("worst_latency: [3-9]") | not)))' reports/program.json; then
        skip "the machine is too busy"
    fi
    # A program that was late while its node was well is given no cause, and among so few requests once is enough.
    jq -e '.causes or all(.runs[-1].marks[]; (.t_ms >= 1100 and .t_ms < 4100) or .latency_ms < 40)' \
        reports/program.json || skip "the program was held up"
    [ "$status" -eq 1 ]
    jq -e '[.causes[].code] == ["long_limit"] and (.runs | map(select(.rerun_of == null)) | length) == 1' reports/program.json
    jq -e '.cure | .holds and (.text | contains("3 of 3 real")) and (.settings[0] | startswith("client.options.attempt_timeout="))' \
        reports/program.json
    is_gone
}

@test "causes: the client of the manual, which takes one request at a time, has a queue" {
    # shellcheck disable=SC2016 # these are the backquotes of Markdown
    sed -n '/^```python/,/^```$/{/```/!p}' "$root/docs/your-client.md" >serial.py
    write serial "exec: [$python, serial.py]" '{at: 1s, for: 2s, slow: primary, by: 300ms}' 'worst_latency: < 1200ms' \
        $'duration: 4s\ntraffic: {rate: 10/s}'
    run bascule run serial.yaml
    echo "$output"
    jq -e '.causes or (.verdict == "fail" and .runs[-1].harness.start_lateness_ms.max < 5)' reports/serial.json ||
        skip "the machine is too busy"
    jq -e '[.causes[].code] == ["own_queue"] and .cure == null' reports/serial.json
}

@test "causes: a balancer that looks a name up only once" {
    PATH=$PATH:/usr/sbin
    printf '%s\n' 'listen web' 'mode http' 'retries 0' 'bind 127.0.0.1:8090' 'server db db.local:8080' >lb.cfg
    write once 'direct: "http://127.0.0.1:8090"' '{at: 1s, name: db.local, to: backup-1}, {at: 1500ms, kill: primary}' \
        'failed_requests: 0' 'duration: 3s
requires: [haproxy]
names: {db.local: primary}
traffic: {rate: 20/s}
services: [{name: lb, port: 8090, command: [haproxy, -db, -f, lb.cfg]}]'
    run bascule run once.yaml
    echo "$output"
    [ "$status" -ne 77 ] || skip "no haproxy, or no namespaces"
    jq -e '.causes or .runs[-1].harness.turn_lateness_ms.max < 20' reports/once.json || skip "the machine is too busy"
    jq -e '[.causes[].code] == ["old_address"]' reports/once.json
}

# fails_with FLAW [LINES]: the run of tests/clients/echo with that flaw, whose first node is killed.
fails_with() {
    write flawed "exec: [$python, $root/tests/clients/echo, --bad=$1]" '{at: 1s, kill: primary}' 'failed_requests: 0' \
        "duration: 3s
traffic: {rate: 20/s, requests: [{path: /api/providers}]}
${2:-}"
    bascule run flawed.yaml || true
    jq -e '.verdict == "fail" and .runs[-1].harness.turn_lateness_ms.max < 20' reports/flawed.json ||
        skip "the machine is too busy"
}

@test "causes: a side question is no second run of a write" {
    local name=writes-run-twice-beside-side-questions
    run bascule run --cures none -o reports "$root/tests/situations/lying/$name.yaml"
    # shellcheck disable=SC2016 # It is a variable of jq
    report "reports/$name.json" 'is_busy or (.runs[-1].metrics.duplicates as $count
        | any(.causes | .. | strings; startswith("\($count) requests that may not be repeated")))'
}

@test "causes: a client that has a good answer and tells an error" {
    fails_with drops-answers
    jq -e '[.causes[].code] == ["answer_dropped"]' reports/flawed.json
}

@test "causes: a request that was seen to arrive did not fail without an attempt, whatever the client says" {
    local server="[$python, $root/tests/situations/server, '\$(address)', '\$(port)']"
    fails_with says-no-attempt "nodes: [{name: primary, command: $server}, {name: backup, command: $server}]"
    jq -e 'all(.causes[]?; .code != "locked_out")' reports/flawed.json
}

@test "causes: a client whose stream is only ever greeted has not given it up" {
    local server="$python, $root/tests/situations/server, '\$(address)', '\$(port)'"
    write greeted '' '{at: 500ms, kill: blue}' 'stream_gap: < 600ms' "duration: 4s
nodes: [{name: blue, command: [$server]}, {name: green, command: [$server, streams=short]}]
traffic: {rate: 5/s, requests: [{path: /items}], streams: [{kind: sse, path: /events, interval: 50ms}]}"
    run bascule run greeted.yaml
    report reports/greeted.json 'is_busy or (.verdict == "fail" and .causes == null)'
}

@test "causes: a stream that is backing off at the end was not given up" {
    write patient '' '{at: 1s, kill: all}' 'stream_gap: < 500ms' \
        'traffic: {streams: [{kind: websocket, path: /ws, interval: 100ms}]}'
    run -1 bascule simulate --cures none -o reports patient.yaml
    report reports/patient.json 'all(.causes[]?; .code != "stream_given_up")'
    run -1 bascule simulate --cures none -o reports --set client.profile=apiservice patient.yaml
    report reports/patient.json 'any(.causes[]; .code == "stream_given_up")'
}

@test "causes: a program that was refused has asked, although only its responses count attempts" {
    cat >plain.py <<'PYTHON'
import json, sys, urllib.request
for order in map(json.loads, sys.stdin):
    if order["op"] == "start":
        url, said = order["nodes"][0]["url"], dict(ev="ready", features=[])
    elif order["op"] == "request":
        try:
            urllib.request.urlopen(urllib.request.Request(url + order["path"], headers=order["headers"])).read()
            said = dict(ev="response", id=order["id"], status=200, attempts=1)
        except OSError:
            said = dict(ev="error", id=order["id"], reason="refused")
    else:
        break
    print(json.dumps(said), flush=True)
PYTHON
    write plain 'exec: [/usr/bin/python3, plain.py]' '{at: 500ms, kill: primary}' 'failed_requests: 0' \
        $'duration: 2s\ntraffic: {rate: 20/s, slow: 1s}'
    run bascule run -o out plain.yaml
    report out/plain.json 'is_busy or .causes[0].code == "no_retry"'
}

@test "causes: a percentile that the nodes miss when they are well is not laid to the client" {
    write median '' '{at: 2s, pause: a}' 'latency.p50: below 20ms' \
        'nodes: [{name: a, stub: {latency: 30ms}}, {name: b, stub: {latency: 100ms}}]'
    run -1 bascule simulate -o out median.yaml
    report out/median.json '[.causes[]?.code] == []'
    sed -i 's/p50: below 20ms/p99: below 1s/' median.yaml
    run -1 bascule simulate -o out median.yaml
    report out/median.json '[.causes[]?.code] == ["long_limit"]'
}

@test "causes: a backlog that comes late is not laid to a client that never asked for it" {
    scenario late <<YAML
duration: 5s
nodes: [{name: a, command: [$python, $root/tests/situations/feed, "\$(address)", "\$(port)", backfills]}]
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 500ms, for: 300ms, reset: a}]
expect: {stream_lost: 0}
YAML
    run bascule run --port-base "$(free_ports 1)" -o out late.yaml
    # After a longer silence the run is over before the backlog comes, or the client has hung up on it.
    jq -e '.runs[-1].metrics.stream_gap < 1000' out/late.json || skip "the node was held up"
    report out/late.json 'is_busy or [.causes[].code] == ["late_backlog"]'
}

@test "causes: a client that takes half an answer is not told to give the node up" {
    scenario half <<YAML
duration: 3s
client: {exec: [$python, $root/tests/clients/half-reader, length]}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 1s, reset: primary, after_bytes: 260B}]
expect: {failed_requests: 0}
YAML
    run bascule run --port-base "$(free_ports 3)" -o out half.yaml
    report out/half.json 'is_busy or [.causes[].code] == ["cut_answer"]'
}
