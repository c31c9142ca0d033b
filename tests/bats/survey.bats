#!/usr/bin/env bats
# `bascule survey`: which rows it makes, what it finds, what it writes, and when it is not green.
# tests/bench/survey has the whole tables of the load balancers.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

# says TEXT: in the output, wherever its lines were broken.
says() {
    [[ $(tr -s ' \n' ' ' <<<"$output") == *"$1"* ]]
}

documented() {
    scenario documented <<'YAML'
client: {profile: apiservice}
traffic:
  rate: 10/s
  requests:
    - {method: GET, path: /api/raft/status}
    - {method: POST, path: /api/reservations, body: {seat: "$(request)"}}
YAML
}

@test "survey: resilient misses nothing, and each kind that can hold a node is tried or named" {
    local kind count=0
    scenario good <<<$'traffic: {rate: 10/s}\nexpect: {switchover: < 5s, switches: == 1}'
    run -0 bascule survey --quick --simulate good.yaml
    says 'switches == 1: not judged'
    while read -r kind; do
        grep -qw "$kind" <<<"$output"
        count=$((count + 1))
    done < <(sed -n 's/^FAULT_KIND([A-Z_]*, "\([a-z_]*\)".*, true, FOR.*/\1/p' "$root/harness/scenario/fault_kinds.def")
    [ "$count" -ge 22 ]
    report surveys/good/survey-pause-serving-simulated.json '[.runs[].faults[0]] |
        all(.targets == ["primary"]) and (map(.planned_ms) | unique | length == 8 and max - min > 500)'
    report surveys/good/survey-pause-spare-simulated.json '.runs[0].faults[0].targets == ["backup-1"] and
        ([.expectations[].metric] | sort) == ["failed_requests", "latency.max"]'
}

@test "survey: a flap comes three times, however tight the bounds are" {
    scenario tight <<<'expect: {switchover: < 1s}'
    run -0 bascule survey --quick --simulate --only flap tight.yaml
    report surveys/tight/survey-flap-serving-simulated.json 'all(.runs[]; .faults | length == 3)'
}

@test "survey: the budget for writes does not cover a client without failover under flap" {
    documented
    run -1 bascule survey --quick --simulate --only flap --set client.profile=none documented.yaml
    run -0 bascule survey --quick --simulate --only flap --set client.profile=resilient documented.yaml
}

@test "survey: nor does it cover writes that fail for as long as a spare is away" {
    local server="$python, $root/tests/situations/server, '\$(address)', '\$(port)'"
    scenario copies <<YAML
warmup: 300ms
nodes:
  - {name: blue, command: [$server, 'copies=\$(address.green):\$(port.green)']}
  - {name: green, command: [$server]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "\$(request)", seat: a}}]}
expect: {switchover: < 6s} # The budget grows with it, and has to last while the spare starts on a busy machine.
YAML
    run bascule survey --quick -j 2 --only kill -o out copies.yaml
    if are_busy out; then skip 'the machine is too busy'; fi
    report out/survey-kill-spare.json '.verdict == "fail"'
    grep -E '^kill spare .* FAIL$' <<<"$output"
    says 'callers did not recover while the fault held'
}

@test "survey: quick failures do not hide the switchover of a spare that was the leader" {
    local server="$python, $root/tests/situations/server, '\$(address)', '\$(port)'"
    scenario elects <<YAML
warmup: 300ms
nodes:
  - {name: blue, command: [$server, 'copies=\$(address.green):\$(port.green)', elects=1.4]}
  - {name: green, command: [$server]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "\$(request)", seat: a}}]}
expect: {switchover: < 1s, failed_requests: 60}
YAML
    run bascule survey --quick -j 2 --only kill -o out elects.yaml
    if are_busy out; then skip 'the machine is too busy'; fi
    grep -E '^kill spare .* FAIL$' <<<"$output"
    says "by more than 'switchover < 1s' allows"
}

@test "survey: a third server that the first one needs is taken away too" {
    local server="$python, $root/tests/situations/server, '\$(address)', '\$(port)'"
    scenario copies <<YAML
warmup: 300ms
nodes:
  - {name: blue, command: [$server, 'copies=\$(address.red):\$(port.red)']}
  - {name: green, command: [$server]}
  - {name: red, command: [$server]}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, body: {id: "\$(request)", seat: a}}]}
expect: {switchover: < 1s, failed_requests: 0}
YAML
    run bascule survey --quick -j 3 --only kill -o out copies.yaml
    if are_busy out; then skip 'the machine is too busy'; fi
    report out/survey-kill-spare.json '.verdict == "pass" or got_busier'
    report out/survey-kill-red.json '.verdict == "fail"'
}

@test "survey: so is a third stub, which a client program may need" {
    scenario program <<YAML
client: {exec: [$python, $root/clients/python/adapter.py]}
traffic: {rate: 20/s}
expect: {switchover: < 1s, failed_requests: 0}
YAML
    run bascule survey --quick -j 3 --only kill -o out program.yaml
    report out/survey-kill-backup-2.json 'is_busy or .verdict == "pass"'
}

@test "survey: the bounds on a disturbance hold for a spare that callers feel" {
    local server="$python, $root/tests/situations/server, '\$(address)', '\$(port)'"
    scenario waits <<YAML
warmup: 300ms
nodes:
  - {name: blue, command: [$server, 'copies=\$(address.green):\$(port.green)', insists=0.4]}
  - {name: green, command: [$server]}
traffic: {rate: 20/s, slow: 300ms, requests: [{method: POST, path: /kept, body: {id: "\$(request)", seat: a}}]}
expect: {switchover: < 1s, slow_requests: at most 10, worst_latency: < 900ms}
YAML
    run bascule survey --quick -j 2 --only kill -o out waits.yaml
    report out/survey-kill-spare.json '.verdict != "pass"'
    [[ $output == *'again with all bounds'* ]] || skip 'the machine is too busy'
    says "by more than 'slow_requests at most 10' allows"
    run bascule survey --quick -j 2 --only kill --set 'expect={switchover: < 1s}' -o bare waits.yaml
    report bare/survey-kill-spare.json '.verdict != "pass"'
}

@test "survey: a spare that hurts callers when it returns is no pass, in JUnit either" {
    local server="$python, $root/tests/situations/server, '\$(address)', '\$(port)'"
    scenario joins <<YAML
warmup: 300ms
nodes:
  - {name: blue, command: [$server]}
  - {name: green, command: [$server, 'joins=\$(address.blue):\$(port.blue)']}
client: {attempt_timeout: 3s, request_deadline: 6s, health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
expect: {switchover: 2s, outage: 700ms}
YAML
    run ! bascule survey --quick -j 2 --only kill --format junit -o out joins.yaml
    grep -E '<(failure|error)' out/survey-kill-spare.xml
}

# beside_spare NAME SETTINGS: a scenario whose first server has these settings, and minds the second.
beside_spare() {
    local server="$python, $root/tests/situations/moody, '\$(address)', '\$(port)'"
    scenario "$1" <<YAML
warmup: 300ms
nodes:
  - {name: blue, command: [$server, 'minds=\$(address.green):\$(port.green)', $2]}
  - {name: green, command: [$server]}
client: {health_check: none}
traffic: {rate: 20/s, requests: [{path: /items}]}
expect: {switchover: < 2s}
YAML
}

@test "survey: a spare whose absence slows callers again and again, late, or after its return is no pass" {
    local name
    beside_spare again 'away.delay=0.7, "stalls=0.4:2.2"'
    beside_spare late 'away.delay=0.7, grace=1.5'
    beside_spare back back.delay=0.7
    for name in again late back; do
        run ! bascule survey --quick -j 2 --only kill -o "$name" "$name.yaml"
        grep -E '^kill spare .* (FAIL|INCONCLUSIVE)$' <<<"$output"
    done
}

@test "survey: a budget of relapses covers a short one under the fault of a spare, and none that is long or lasts" {
    local name options=(--quick -j 2 --only kill --set 'expect.relapses=at most 3')
    beside_spare long 'away.delay=0.7, grace=1.3'
    beside_spare lasting back.delay=0.7
    for name in long lasting; do
        run ! bascule survey "${options[@]}" -o "$name" "$name.yaml"
        grep -E '^kill spare .* (FAIL|INCONCLUSIVE)$' <<<"$output"
    done
    beside_spare short 'away.delay=0.7, grace=1.5, "stalls=0.7:60"'
    run bascule survey "${options[@]}" -o short short.yaml
    [[ $output != *"as callers felt the fault of a spare"* ]]
    report short/*spare*.json '.runs[-1].disturbances[0].slow_requests >= 10'
}

@test "survey: the budget for writes does not cover a spare without which none of a few is taken" {
    beside_spare rare "'peer=\$(address.green):\$(port.green)'"
    run ! bascule survey --seed 3 --quick -j 2 --only kill -o out --set 'expect={}' --set warmup=1s --set \
        'traffic.requests=[{path: /items, weight: 29}, {method: POST, path: /kept, body: {id: 1}}]' rare.yaml
    grep -E '^kill spare .* (FAIL|INCONCLUSIVE)$' <<<"$output"
}

@test "survey: a standby whose queue grows for as long as the fault holds is no pass, and a run says so in a note" {
    scenario small <<'YAML'
duration: 10s
nodes: [{name: a}, {name: b, stub: {capacity: 97/s}}]
faults: [{at: 1s, for: 6s, kill: a}]
expect: {switchover: < 5s}
YAML
    run -3 bascule survey --simulate --only kill small.yaml
    says "kill serving: a queue grew until a fault was over"
    run -0 bascule simulate --seed 1 small.yaml
    says "note: a queue grew until a fault was over, so the other nodes may not bear a longer one; try 'kill-1'"
    run -3 bascule simulate --seed 1 small.yaml --set 'faults=[{at: 1s, kill: a}]'
    sed -i 's|97/s|120/s|' small.yaml
    run -0 bascule survey --simulate --only kill small.yaml
}

@test "survey: the worst_latency of a spare holds for latency.max" {
    scenario bound <<<'expect: {worst_latency: < 900ms}'
    bascule survey --simulate --only kill -o out bound.yaml
    report out/survey-kill-spare*.json 'any(.expectations[]; .metric == "latency.max" and .limit == 900)'
}

@test "survey: a sound system is not doubted for a figure of a fault that hit nothing" {
    scenario fed <<'YAML'
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
expect: {stream_switchover: < 5s, first_success: < 5s, worst_latency: < 3s}
YAML
    run -0 bascule survey --quick --simulate --only flap,wrong_role,partition,kill fed.yaml
    says 'hit nothing'
    report surveys/fed/survey-kill-spare-simulated.json 'any(.expectations[]; .metric == "latency.max" and .limit == 3000)'
}

@test "survey: where no stream has to move, the bound on its switchover holds for its silence" {
    scenario fed <<'YAML'
client: {profile: apiservice}
traffic: {rate: 20/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
expect: {stream_switchover: < 1s}
YAML
    run -1 bascule survey --quick --simulate --only flap fed.yaml
    report surveys/fed/survey-flap-serving-simulated.json \
        '[.expectations[] | select(.verdict == "fail") | [.metric, .limit]] | unique == [["stream_gap", 1000]]'
}

@test "survey: a load that rises after its faults, or falls in them, is named as not tried" {
    scenario rising <<<'traffic: {rate: [10/s, {at: 9s, rate: 20/s}]}'
    run -0 bascule survey --quick --simulate --only kill rising.yaml
    says 'the higher load: not tried'
    scenario falling <<<'traffic: {rate: [90/s, {at: 3s, rate: 20/s}]}'
    run -0 bascule survey --quick --simulate --only kill falling.yaml
    says 'the first load: not tried'
}

@test "survey: where load is spread each node is taken away" {
    scenario uneven <<'YAML'
seed: 1
nodes: [{name: small, stub: {capacity: 30/s, queue: 10}}, {name: big}]
client: {order: round-robin}
traffic: {rate: 40/s}
YAML
    run -1 bascule survey --simulate --only kill uneven.yaml
    report surveys/uneven/survey-kill-serving-simulated.json '.verdict == "pass"'
    report surveys/uneven/survey-kill-big-simulated.json '.verdict == "fail"'
}

@test "survey: a row lasts until the client has returned" {
    scenario cold <<'YAML'
seed: 1
nodes: [{name: a, stub: {capacity: 120/s, warm: 20s}}, {name: b}]
client: {failback: 5s}
expect: {downtime: < 200ms}
YAML
    run -1 bascule survey --simulate --only kill cold.yaml
    run -0 bascule survey --simulate --only kill --set client.failback=sticky cold.yaml
    run -1 bascule survey --seed 1 --simulate --only kill \
        "$root/tests/situations/lying/load-on-a-node-that-returns-late-and-cold.yaml"
}

@test "survey: the worst come first, with the figures of their reports and scenarios that fail again" {
    local file twice cured
    documented
    run -1 bascule survey --simulate --only kill,pause,hang,stall,respond --format html,markdown -o '<out>' documented.yaml
    twice=$(jq '[.runs[].metrics.duplicates] | max' '<out>/survey-pause-serving-simulated.json')
    [[ ${lines[2]} =~ ^pause\ serving\ +never\ .*\ $twice\ +FAIL\ \(simulated\)$ ]]
    [ "$(grep -oE ' (FAIL|pass) \(' <<<"$output" | uniq | tr -d ' (\n')" = FAILpass ]
    says 'cause: An attempt may take as long as the target'
    says 'cause: A write is sent again'
    says '2. stall serving'
    says 'passes 3 of 3'
    cured=$(sed -n 's/^  -> cured: bascule run //p' <<<"$output" | head -n 1)
    eval "bascule simulate $cured"
    [ "$(find '<out>' -name '*.yaml' | wc -l)" = 3 ]
    grep -F "| $twice | FAIL" '<out>/index.md'
    grep -F 'href="./survey-pause-serving-simulated.html"' '<out>/index.html'
    run ! grep -F '<out>' '<out>/index.html'
    for file in '<out>'/*.yaml; do
        run -1 bascule simulate --repeat 1 "$file"
    done
    run -1 bascule replay --simulate '<out>/survey-hang-serving-simulated.json'
}

@test "survey: two are compared, and no report of an earlier one stays" {
    scenario good <<<'traffic: {rate: 10/s}'
    bascule survey --simulate --only kill,pause -o base --set client.attempt_timeout=600ms good.yaml
    cp -r base head
    bascule survey --simulate --only pause -o head good.yaml
    [ ! -e head/survey-kill-serving-simulated.json ]
    run -1 bascule compare base head
    says survey-pause-serving
    run -0 bascule compare head base
}

@test "survey: what shows nothing is not green" {
    scenario good <<<'traffic: {rate: 10/s}'
    run -3 bascule survey --simulate --only wrong_role,partition good.yaml
    says '4 hit nothing'
    run -3 bascule survey --simulate --only kill --set 'traffic.requests=[{method: GET, path: /typo}]' good.yaml
    says '2 inconclusive'
    run -1 bascule survey --simulate --only kill "$root/scenarios/canary/none-killed.yaml"
    scenario absent <<<$'requires: [no-such-program]\nnodes: [{name: a, command: [no-such-program]}]'
    run -77 bascule survey absent.yaml
    says 'not tried (needs the built-in stub'
}

@test "survey: the budget for writes is that of the rate under the fault, and within what 'successes' allows" {
    documented
    for rate in '200/s, {at: 1s, rate: 20/s}' '20/s, {at: '{6,11,13}'s, rate: 200/s}'; do
        run -1 bascule survey --simulate --only flap --set client.profile=none --set duration=20s \
            --set "traffic.rate=[$rate]" documented.yaml
        says 'failed_requests at most 50,'
    done
    run -1 bascule survey --simulate --only pause --set client.profile=resilient --set duration=10s \
        --set 'expect.successes=at least 98' documented.yaml
    says 'failed_requests at most 2,'
}

@test "survey: a wide bound does not displace a tight one" {
    local kill='{at: 1s, for: 4s, kill: primary, expect: {switchover: < 3s}}' faults
    local pause='{at: 9s, for: 4s, pause: primary, expect: {switchover: < 500ms}}'
    scenario wide <<<$'seed: 1\nduration: 15s\ntraffic: {rate: 20/s}'
    for faults in "$kill, $pause" "$pause, $kill"; do
        run -1 bascule survey --simulate --only pause --set "faults=[$faults]" wide.yaml
        run -1 bascule survey --simulate --only hang --set "faults=[$faults]" wide.yaml
        says "switchover < 3s: judged only in rows of 'kill'"
        run -0 bascule survey --simulate --only hang --set "faults=[${faults/kill/hang}]" wide.yaml
        says 'Each fault held for 6'
    done
    run -1 bascule survey --simulate --only hang --set "faults=[${kill/kill/hang}]" \
        --set 'expect.switchover=< 500ms' wide.yaml
    says 'switchover < 3s: a tighter bound holds instead'
    run -0 bascule survey --simulate --only hang --set "faults=[${pause/for: 4s, pause/restart}]" \
        --set 'expect.switchover=< 3s' wide.yaml
    says "switchover < 500ms: not judged, as a survey tries no 'restart'"
    run -1 bascule survey --simulate --only pause --set "faults=[$pause]" --set 'expect.switchover=< 3s' wide.yaml
    run -1 bascule survey --simulate --only loss --set 'expect={switchover: < 300ms, latency.max: < 5s}' \
        --set traffic.rate=100/s wide.yaml
}

@test "survey: pooled bounds and a failback hold for its rows" {
    local bounds
    scenario frozen <<<$'repeat: 5\nclient: {failback: sticky}\nfaults: [{at: 2s, for: 3s, pause: primary}]'
    for bounds in 'switchover.p95: < 500ms' 'switchover.max: < 3s, switchover.p50: < 500ms' 'failback: < 3s'; do
        run -1 bascule survey --simulate --only pause --set "expect={$bounds}" frozen.yaml
    done
    run -0 bascule survey --simulate --only pause --set 'expect={switchover.max: < 3s}' frozen.yaml
}

@test "survey: a bound that a kill keeps is missed by the row of a frozen node" {
    local bound
    scenario killed <<<$'seed: 1\nfaults: [{at: 1s, for: 4s, kill: primary}]'
    for bound in 'latency.p99: < 1s' 'latency.p90: < 100ms' 'downtime: < 500ms' 'outage: < 500ms' \
        'detection: < 500ms' 'first_success: < 500ms' 'slow_requests: 0' 'attempts_per_request: < 1.01'; do
        run -0 bascule simulate --set "expect={$bound}" killed.yaml
        run -1 bascule survey --simulate --quick --only pause --set "expect={$bound}" killed.yaml
    done
}

@test "survey: a long row does not dilute the failures that a ratio allows" {
    scenario diluted <<'YAML'
seed: 1
traffic: {rate: 20/s, requests: [{path: /api/raft/status}, {method: POST, path: /api/reservations, body: {seat: $(request)}}]}
expect: {success_ratio: 98%, downtime: < 30s}
YAML
    run -1 bascule survey --simulate --only pause diluted.yaml
    says 'leaves room for 4 failures'
    run -0 bascule survey --simulate --only pause --set expect.success_ratio=80% diluted.yaml
    run -1 bascule survey --simulate --only pause --set expect.failed_requests=100 diluted.yaml
    run -1 bascule survey --simulate --only pause --set 'expect={successes: 195, failed_requests: 100}' diluted.yaml
    says 'judged by the failures that it leaves room for'
}

@test "survey: a floor of successes counts all who were not served, and bears the usual 404s of a longer row" {
    scenario impatient <<<$'seed: 1\ntraffic: {rate: 20/s, cancel: {ratio: 100%, after: 1s}}\nexpect: {cancelled: at most 99}'
    run -1 bascule survey --simulate --only pause --set 'expect.successes=at least 198' impatient.yaml
    report surveys/impatient/survey-pause-serving-simulated.json \
        '[.expectations[] | select(.verdict == "fail").metric] == ["successes"]'
    scenario missing <<'YAML'
seed: 1
duration: 5s
nodes: [{name: a, stub: &some {missing: 10%}}, {name: b, stub: *some}]
traffic: {requests: [{path: /api/providers, weight: 3}, {method: POST, path: /api/reservations, body: {a: 1}}]}
YAML
    run -0 bascule survey --simulate --only kill --set 'expect={successes: at least 440}' missing.yaml
    run -0 bascule survey --simulate --only kill --set 'expect={success_ratio: 88%}' missing.yaml
    report surveys/missing/survey-kill-serving-simulated.json \
        'any(.expectations[]; .metric == "success_ratio" and .limit > 0.89 and .limit < 0.9)'
}

@test "survey: a floor that is low, or of the median run, excuses no harm in a row" {
    local floor
    scenario alone <<<$'seed: 1\nnodes: 1\nrepeat: 3\nduration: 20s\ntraffic: {rate: 20/s}'
    for floor in 'successes: at least 1' 'successes.p50: at least 390'; do
        run ! bascule survey --simulate --only kill --set "expect={$floor}" alone.yaml
        report surveys/alone/survey-kill-serving-simulated.json 'all(.expectations[]; .metric != "successes")'
    done
}

@test "survey: a row lasts until a slow start has brought the load back" {
    scenario cold <<'YAML'
seed: 1
duration: 25s
nodes: [{name: a, stub: {capacity: 150/s, warm: 30s}}, {name: b}]
client: {slow_start: 10s}
expect: {downtime: < 100ms}
YAML
    run -1 bascule survey --simulate --quick --only kill cold.yaml
    run -0 bascule survey --simulate --quick --only kill --set nodes=2 cold.yaml
}

@test "survey: mistakes start nothing" {
    documented
    run -2 bascule survey
    run -2 bascule survey --only kill,puase documented.yaml
    says "such as 'pause', not 'puase'"
    run -2 bascule survey --only kill --skip kill documented.yaml
    says 'no fault is left to try'
    run -2 bascule survey --simulate --client cat documented.yaml
    says 'cannot be simulated'
    run -2 bascule survey --set folder=nowhere documented.yaml
    says "there is no folder 'nowhere'"
    echo 'nodes: many' >>documented.yaml
    run -2 bascule survey documented.yaml
    says 'documented.yaml:8:8: error'
    [ ! -e surveys ]
}

@test "survey: a spare does not speak for the serving node, whose row was skipped" {
    scenario mute <<<$'warmup: 200ms\ntraffic: {rate: 10/s}\nexpect: {switchover: < 1s, detection: < 100ms}'
    run bascule survey --quick --only kill --port-base "$(free_ports 3)" -o out \
        --client "$python $root/tests/clients/echo --bad=plain" mute.yaml
    echo "$output"
    { [ "$status" = 77 ] && says '1 passed, 1 skipped'; } || are_busy out
}

@test "survey: what the simulation found runs for real" {
    scenario bare <<<$'warmup: 200ms\nclient: {profile: none}\ntraffic: {rate: 20/s}\nexpect: {switchover: < 500ms}'
    run bascule survey --quick --only gray --port-base "$(free_ports 3)" -o out bare.yaml
    [ "$status" = 1 ]
    says 'running 1 for real'
    report out/survey-gray-serving.json '.started_at != null and (.verdict == "fail" or is_busy)'
    is_gone
}

@test "survey: a frozen server behind default HAProxy is found, and its scenario runs from elsewhere" {
    command -v haproxy || skip 'no haproxy'
    unshare -rn true || skip 'no namespaces'
    run bascule survey --quick --only pause --set 'expect.switchover=< 500ms' --set traffic.rate=30/s -o out \
        "$root/scenarios/real/haproxy-defaults-hang.yaml"
    if are_busy out; then skip 'the machine is too busy'; fi
    [ "$status" = 1 ]
    says 'pause serving never'
    says 'pause load-balancer never'
    # The three servers fare alike, so chance decides which of them are among the worst.
    local written=(out/survey-pause-*.yaml)
    run bascule run "${written[0]}"
    report "reports/$(basename "${written[0]}" .yaml).json" '.verdict == "fail" or is_busy'
    is_gone
}

@test "survey: a name is led nowhere" {
    unshare -rn true || skip 'no namespaces'
    scenario named <<YAML
warmup: 300ms
names: {db.local: primary}
client: {exec: [$python, $root/tests/tools/by_name.py, again]}
traffic: {rate: 20/s}
expect: {switchover: < 500ms}
YAML
    run bascule survey --quick --only name -o out named.yaml
    report out/survey-name-1-gone.json 'is_busy or got_busier or
        (.verdict != "inconclusive" and .runs[-1].faults[0].hits > 0)'
}

# lose_a_name STATEMENTS BOUNDS: the survey of a name fails for a gateway that runs these for each request.
lose_a_name() {
    unshare -rn true || skip 'no namespaces'
    local server="$python, $root/tests/situations/scripted, \$(address), \$(port)"
    scenario needy <<YAML
nodes: [{name: a, command: [$server]}, {name: b, command: [$server]}]
names: {db.local: a}
services: [{name: gateway, port: 8090, command: [$server, $1]}]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s, requests: [{path: /}]}
expect: {$2}
YAML
    run ! bascule survey --quick --only name -o out needy.yaml
}

@test "survey: a wide budget does not excuse callers who fail for as long as a name is gone" {
    lose_a_name "'r.ask(\"db.local:8080\")'" 'switchover: < 500ms, failed_requests: at most 1000'
    report out/survey-name-1-gone.json 'is_busy or got_busier or
        any(.expectations[]; .metric == "switchover" and .verdict == "fail")'
}

@test "survey: callers who only wait while a name is gone are no pass" {
    lose_a_name "'import socket', 'try: socket.gethostbyname(\"db.local\")', 'except OSError: time.sleep(1)',
        'r.ask(\"\$(address.a):\$(port.a)\")'" 'switchover: < 500ms'
    report out/survey-name-1-gone.json 'is_busy or got_busier or
        (.verdict == "fail" and .runs[-1].metrics.failed_requests == 0)'
}

@test "survey: with verify a row lasts until callers are back at the node that missed their writes" {
    local server="$root/tests/situations/server, 127.0.0.1, '\$(port)'"
    scenario behind <<YAML
nodes: [{name: a, command: [$server]}, {name: b, command: [$server]}]
warmup: 300ms
client: {health_check: none, eject_for: 8s}
traffic: {rate: 20/s, requests: [{method: POST, path: /kept, idempotent: true, body: {id: "\$(request)"}}]}
verify: {get: "/kept/\$(request)", field: id}
expect: {switchover: < 500ms}
YAML
    local ports=(--port-base "$(free_ports 2)")
    run bascule survey --quick --only kill "${ports[@]}" -o out behind.yaml
    report out/survey-kill-serving.json 'is_busy or (.runs[-1].disturbances[0].failback_ms | type == "number")'
    run bascule run "${ports[@]}" -o short behind.yaml --set duration=7s --set 'expect={lost: at most 99}' \
        --set 'faults=[{at: 500ms, for: 500ms, kill: a}]'
    report short/behind.json 'is_busy or (.notes | tostring | contains("callers had not returned"))'
}

@test "survey: the first node is taken away too, if another one serves" {
    local moody="$root/tests/situations/moody, '\$(address)', '\$(port)'"
    scenario standby <<YAML
nodes:
  - {name: standby, command: [$moody, status=503, wstatus=503]}
  - {name: master, command: [$moody, "peer=\$(address.standby):\$(port.standby)"]}
client: {attempt_timeout: 400ms, health_check: {path: /items, interval: 200ms}}
traffic: {rate: 20/s, requests: [{method: POST, path: /x, body: {id: "\$(request)"}, idempotent: true}]}
expect: {downtime: < 1s, switchover: < 1s}
YAML
    run bascule survey --quick --only kill --port-base "$(free_ports 2)" -o out standby.yaml
    [[ $output == *"running 1 more, as 'standby' was not the node that served"* ]]
    report out/survey-kill-standby.json '.runs[-1].faults[0].targets == ["standby"] and .verdict != "pass"'
}

@test "survey: an interruption leaves the table so far, and no process" {
    scenario good <<<'traffic: {rate: 10/s}'
    exec_bascule cut survey --only kill -j 1 --port-base "$(free_ports 3)" good.yaml >cut.out 2>cut.err &
    pid_of["cut"]=$!
    wait_until 60 are_stubs cut 3
    kill -INT "${pid_of["cut"]}"
    finish cut 130
    grep 'interrupted: ' cut.out
    grep '^kill spare .* pass (simulated)' cut.out
    is_gone
}

@test "survey: faults of a first node that is only tasted are no pass" {
    scenario far <<'YAML'
nodes: [{name: far, stub: {latency: 100ms}}, {name: near}]
client: {order: least-latency}
traffic: {rate: 50/s}
YAML
    run -3 bascule survey --quick --simulate --only hang far.yaml
    grep -E '^hang serving .* INCONCLUSIVE' <<<"$output"
}

@test "survey: rows of a spare do not speak for those that hit nothing" {
    scenario spare <<YAML
nodes:
  - {name: a, command: [$python, $root/tests/situations/server, '\$(address)', '\$(port)']}
  - {name: b, command: [$python, $root/tests/situations/vault, '\$(address)', '\$(port)', '\$(dir)/b', ticks]}
traffic: {rate: 20/s, requests: [{method: POST, path: /d, idempotent: true, body: {id: "\$(request)"}}]}
expect: {switchover: < 1s}
YAML
    run -3 bascule survey --repeat 1 --only disk -o out spare.yaml
    if are_busy out; then skip 'the machine is too busy'; fi
    says 'do not speak for the node that serves'
}
