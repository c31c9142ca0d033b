#!/usr/bin/env bats
# bascule compare: what is worse, what is not, what cannot be said, and what is refused.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    export BASCULE_STUB=/no/such/stub BASCULE_PROXY=/no/such/proxy LC_ALL=C.UTF-8
}

is_ascii() { # is_ascii TEXT
    ! grep -qP '[^\x00-\x7F]' <<<"$1"
}

# compared STATUS [OPTION...] BASE HEAD: in words, for `output`; as JSON it must end the same, and fit its schema.
compared() {
    local expected=$1 status=0
    shift
    bascule compare --format json "$@" >said 2>said.why || status=$?
    [ "$status" -eq "$expected" ]
    is_valid comparison said
    run "-$expected" --separate-stderr bascule compare "$@"
}

# The primary freezes at a drawn moment: what callers notice is the limit of an attempt, 400 ms.
frozen() { # frozen NAME
    scenario "$1" <<'YAML'
seed: 1
warmup: 200ms
duration: 4s
client: {attempt_timeout: 400ms, health_check: {interval: 10s}}
traffic: {rate: 100/s, slow: 100ms}
faults: [{at: 500ms..1s, for: 2500ms, pause: primary}]
expect: {switchover: < 1s}
YAML
}

# series FOLDER RUNS [OPTION...]: reports of frozen.yaml in virtual time.
series() {
    local folder=$1 runs=$2
    shift 2
    [ -e frozen.yaml ] || frozen frozen
    bascule simulate -o "$folder" --repeat "$runs" "$@" frozen.yaml >/dev/null
}

slower=(--set client.attempt_timeout=520ms)

@test "compare: a third slower is worse, with exit 1; the other way round it is better, with exit 0" {
    series base 8
    series head 8 --seed 100 "${slower[@]}"
    compared 1 base head
    [ -z "$stderr" ]
    [[ $output =~ switchover\ +[0-9]+\ ms\ ±\ [0-9]+%\ +[0-9]+\ ms\ ±\ [0-9]+%\ +\+[23][0-9]\.[0-9]%\ +[0-9.]+\ +8\+8\ \ WORSE ]]
    [[ $output == *"settings differ: none; client.attempt_timeout=520ms"* ]]
    [[ $output =~ $'\nWORSE: '[1-3]' figure' ]]
    awk 'length > 100 { exit 1 }' <<<"$output"
    compared 0 head base
    [[ $output =~ switchover.*-[12][0-9]\.[0-9]%.*\ better ]]
    [[ $output == *$'\nnothing is worse; '[1-3]' better'* ]]
    # What is ignored is said to be so.
    compared 0 --threshold 50% base head
    [[ $output =~ switchover.*\ small && $output == *"changes up to 50%"* ]]
}

@test "compare: the same report twice is no change, however few its runs" {
    series base 1
    cp base/frozen.json copy.json
    compared 0 base/frozen.json copy.json
    [ -z "$stderr" ]
    [[ $output =~ switchover.*\ =\ +-\ +1\+1 ]]
    [[ $output == *$'\nnothing is worse' ]]
}

@test "compare: too few runs are exit 3, with the number that would do, and that number does" {
    series base 1
    series head 1 --seed 100 "${slower[@]}"
    compared 3 base head
    [[ $output == *"too few runs to say: "* ]]
    [[ $output =~ ([0-9]+)" runs on each side would do: bascule run --repeat "([0-9]+) ]]
    local enough=${BASH_REMATCH[1]}
    [ "$enough" = "${BASH_REMATCH[2]}" ]
    series base "$enough"
    series head "$enough" --seed 100 "${slower[@]}"
    compared 1 base head
    series base $((enough - 1))
    series head $((enough - 1)) --seed 100 "${slower[@]}"
    compared 3 base head
}

@test "compare: all reports of a scenario in a folder are one sample; a copy of one counts once" {
    local part
    for part in 1 2 3 4; do
        series "base/$part" 2 --seed $((10 * part))
        series "head/$part" 2 --seed $((100 * part)) "${slower[@]}"
    done
    cp -r base/4 base/5
    compared 1 base head
    [[ $output =~ switchover.*\ 8\+8\ \ WORSE ]]
    [ "$stderr" = "1 of BASE left out: the same report is there already" ]
}

@test "compare: a folder that lies in the other one counts for its own side alone" {
    series head/base 8
    series head 8 "${slower[@]}"
    compared 1 head/base head
    [[ $output =~ switchover.*\ 8\+8\ \ WORSE ]]
    [ "$stderr" = "1 of HEAD left out: the same report is there already" ]
    compared 0 head head/base
    [[ $output =~ switchover.*\ 8\+8\  ]]
}

@test "compare: runs that scatter widely tell from where on a rise would be found" {
    scenario phase <<'YAML'
warmup: 1s
duration: 6s
client: {attempt_timeout: 4s, health_check: {interval: 1s, timeout: 500ms, fall: 1}}
traffic: {rate: 100/s}
faults: [{at: 1s..2s, for: 4s, pause: primary}]
expect: {switchover: < 3s}
YAML
    bascule simulate -o base --repeat 20 --seed 1 phase.yaml >/dev/null
    bascule simulate -o head --repeat 20 --seed 2 phase.yaml >/dev/null
    compared 0 base head
    [[ $output =~ switchover.*\ ~\ +[01]\.[0-9]+\ 20\+20\ \ finds\ from\ \+[1-9][0-9]% ]]
    [[ $output == *$'\nfinds from: '*" smaller rise would probably be missed"* ]]
    jq -e '.scenarios[0].figures[] | select(.metric == "switchover")
        | .outcome == "same" and .detectable > 0.1 and .detectable < 1' said
    # Checks three times as rare are seen all the same.
    bascule simulate -o slow --repeat 20 --seed 3 --set client.health_check.interval=3s phase.yaml >/dev/null
    compared 1 base slow
    jq -e '.scenarios[0].figures[] | select(.metric == "switchover") | .detectable == null' said
}

@test "compare: scenarios that one side lacks are said, nothing in common is exit 3" {
    series base 2
    series head 2
    calm calm
    broken broken
    bascule simulate -o base calm.yaml >/dev/null
    run bascule simulate -o head broken.yaml
    compared 0 base head
    [[ $output == *$'\nbroken\n  ! new: BASE has no report of it\n  ! verdict of HEAD: fail\n'* ]]
    [[ $output == *$'\ncalm\n  ! missing: HEAD has no report of it\n'* ]]
    compared 3 base/calm.json head/broken.json
    [[ $output == *"nothing to compare: no scenario has figures in both"* ]]
}

@test "compare: another text of the scenario is said; virtual and real time are not mixed" {
    series base 4
    sed -i 's/^seed: 1/seed: 1 # changed/' frozen.yaml
    series head 4
    compared 0 base head
    [[ $output == *"! the scenario changed: the reports are of different texts"* ]]
    jq '.started_at = "2026-05-04T09:15:02.117Z"' head/frozen.json | sealed >real.json
    run -2 --separate-stderr bascule compare base real.json
    [ -z "$output" ]
    [[ $stderr == *"'frozen' is simulated in base/frozen.json but real in real.json"*"nothing was compared" ]]
}

@test "compare: runs that never recover are worse than any that do" {
    series base 10
    jq '.runs[].disturbances[] |= (.switchover_ms = "unrecovered" | .recovered = false
        | .unrecovered_why = "nobody else served")' base/frozen.json | sealed >head.json
    compared 1 base head.json
    [[ $output =~ switchover.*\ never\ +never\ .*WORSE ]]
    compared 0 head.json base
    [[ $output =~ switchover.*\ never\ .*\ recovers\ .*better ]]
}

@test "compare: and so are a few more of them, although the others got faster" {
    series base 30 "${slower[@]}"
    series faster 30
    jq '.runs[:9][].disturbances[] |= (.switchover_ms = "unrecovered" | .recovered = false
        | .unrecovered_why = "nobody else served")' faster/frozen.json | sealed >head.json
    compared 1 base head.json
    [[ $output =~ unrecovered\ +0\ +0,\ mean\ 0.3.*WORSE && $output == *downtime* ]]
}

@test "compare: a rush that now keeps callers waiting is worse, although there is no fault" {
    scenario rush <<'YAML'
duration: 6s
nodes: [{name: only, stub: {capacity: 400/s}}]
traffic: {rate: [50/s, {at: 1s, rate: 150/s}, {at: 3s, rate: 20/s}]}
expect: {downtime: < 10s}
YAML
    bascule simulate --repeat 6 --seed 1 -o base rush.yaml
    run bascule simulate --repeat 6 --seed 1 -o head --set nodes.0.stub.capacity=100/s rush.yaml
    compared 1 base head
    [[ $output =~ downtime\ +0\ ms\ .*WORSE ]]
}

@test "compare: so is a frozen spare that callers now wait for, although BASE has no switchover" {
    scenario spare <<'YAML'
duration: 8s
traffic: {rate: 50/s}
faults: [{at: 2s, for: 4s, pause: backup-1}]
expect: {failed_requests: 0}
YAML
    bascule simulate --repeat 6 --seed 1 -o base spare.yaml
    bascule simulate --repeat 6 --seed 1 -o head --set client.order=round-robin spare.yaml
    compared 1 base head
    [[ $output =~ downtime\ +0\ ms\ .*WORSE ]]
}

@test "compare: writes that are executed twice are worse, although fewer callers fail" {
    local writes=(--set 'traffic.requests=[{method: POST, path: /api/reservations, body: {seat: 1}}]')
    frozen frozen
    run -3 series base 6 "${writes[@]}"
    run -3 series head 6 "${writes[@]}" --set client.retry.methods=all
    compared 1 base head
    [ "$(jq -c '[.scenarios[0].figures[] | select(.outcome == "worse").metric]' said)" = '["duplicates"]' ]
    [[ $output =~ duplicates\ +0\ .*WORSE ]]
    compared 0 base base
    [[ $output != *duplicates* ]]
}

@test "compare: runs that bascule itself doubts are left out, and figures that are missing said" {
    series base 10
    jq '.runs[0:2][] |= (.verdict = "inconclusive" | .reasons = [{code: "starts_late", text: "late"}])
        | .runs[2].disturbances[0].outage_ms = null' base/frozen.json | sealed >head.json
    compared 0 base head.json
    [[ $output =~ switchover.*\ 10\+8 && $output =~ outage.*\ 10\+7 ]]
    [[ $output == *"! 2 inconclusive runs of HEAD left out"* ]]
    [[ $output == *"! 1 run of HEAD without outage"* ]]
    # Nothing left is nothing said.
    jq '.runs[] |= (.verdict = "inconclusive" | .reasons = [{code: "starts_late", text: "late"}])' \
        base/frozen.json | sealed >head.json
    compared 3 base head.json
}

@test "compare: JSON and Markdown say the same as the table" {
    series base 8
    series head 8 --seed 100 "${slower[@]}"
    bascule compare --format json base head >found.json && false
    jq -e '.schema == "bascule/comparison/1" and .verdict == "worse" and .threshold == 0.1
        and (.scenarios | length) == 1' found.json
    jq -e '.scenarios[0].figures[] | select(.metric == "switchover")
        | .outcome == "worse" and .change > 0.2 and .change < 0.35 and .p <= .p_holm and .p_holm <= 0.05
        and .cliffs_delta == 1 and .base.n == 8 and .base.low <= .base.median
        and .base.median <= .base.high' found.json
    run -1 --separate-stderr bascule compare --format markdown base head
    [[ $output == "## bascule compare: WORSE&#58;"* || $output == "## bascule compare: WORSE: "* ]]
    [[ $output =~ \|\ frozen\ \|\ switchover\ \|.*\|\ ❌\ \*\*WORSE\*\*\ \| ]]
    # Its own output in the folder is no report.
    mv found.json head/
    compared 1 base head
    [ -z "$stderr" ]
}

@test "compare: without UTF-8 nothing but ASCII" {
    series base 8
    LC_ALL=C compared 0 base base
    [[ $output == *" +- "* ]]
    is_ascii "$output"
}

@test "compare: truncated, foreign, newer, empty and missing are exit 2 with the place; nothing is compared" {
    local bad
    series base 2
    head -c 500 base/frozen.json >truncated.json
    echo '{"name": "package"}' >foreign.json
    jq '.schema = "bascule/report/2"' base/frozen.json >newer.json
    jq '.runs[1].disturbances[0].switchover_ms = 1' base/frozen.json >edited.json
    jq '.runs[1].disturbances[0].switchover_ms = "soon"' base/frozen.json | sealed >odd.json
    mkdir empty
    for bad in truncated foreign newer edited odd missing; do
        run -2 --separate-stderr bascule compare base "$bad.json"
        [ -z "$output" ]
        [[ $stderr == *"$bad.json"*"nothing was compared" ]]
    done
    run -2 --separate-stderr bascule compare base newer.json
    [[ $stderr == *"bascule/report/2"* ]]
    run -2 --separate-stderr bascule compare base edited.json
    [[ $stderr == "edited.json:"*": error: changed since bascule wrote it: its digest does not match"* ]]
    run -2 --separate-stderr bascule compare base odd.json
    [[ $stderr == "odd.json: error: runs[1].disturbances[0].switchover_ms is no number"* ]]
    run -2 --separate-stderr bascule compare base empty
    [[ $stderr == *"empty: error: no report (*.json) in this folder"* ]]
    cp base/latest.json empty/ 2>/dev/null || echo '{"schema": "bascule/latest/1"}' >empty/latest.json
    run -2 --separate-stderr bascule compare base empty
    [[ $stderr == *"no report"* ]]
    # All of them in one go.
    mkdir bad
    cp truncated.json foreign.json bad/
    run -2 --separate-stderr bascule compare base bad
    [[ $stderr == *truncated.json* && $stderr == *foreign.json* ]]
}

@test "compare: usage errors, and a name that means something to a terminal or to Markdown" {
    run -2 --separate-stderr bascule compare base
    [[ $stderr == *"BASE and HEAD"* ]]
    run -2 --separate-stderr bascule compare --threshold ten a b
    [[ $stderr == *"wants a percentage"* ]]
    run -2 --separate-stderr bascule compare --threshold -5 a b
    run -2 --separate-stderr bascule compare --format xml a b
    [[ $stderr == *"text, markdown or json"* ]]
    run -0 --separate-stderr bascule compare --help
    [[ $output == *"Exit status 0"*"Example:"* ]]
    series base 2
    jq '.scenario.name = "\u001b[31m<b>|`x`"' base/frozen.json | sealed >odd.json
    compared 0 odd.json odd.json
    has_no_escape - <<<"$output"
    run -0 --separate-stderr bascule compare --format markdown odd.json odd.json
    has_no_escape - <<<"$output"
    [[ $output != *"<b>"* && $output != *"|\`"* ]]
    bascule compare --format json odd.json odd.json | jq -e '.scenarios[0].name == "\u001b[31m<b>|`x`"'
}

@test "compare: the runs that a node of HEAD survived do not speak for those in which it died" {
    series base 8
    series head/sound 8 --seed 20
    compared 0 base head
    run -3 series head/dying 2 --set 'nodes=[{name: primary}, {name: b}, {name: c, stub: {exit_after: 3s}}]'
    compared 3 base head
    [[ $output == *"a node died in runs of HEAD"* ]]
    compared 0 head base
}

@test "compare: nor do the quick runs speak for those that were too slow for their second fault" {
    scenario cued <<'YAML'
duration: 14s
client: {attempt_timeout: 8s, request_deadline: 30s, health_check: {interval: 4s, fall: 1, jitter: 50%}}
faults:
  - {at: 1s..2s, pause: primary}
  - {after: pause-1, when: recovered, within: 4s, kill: current}
YAML
    bascule simulate --seed 1 --repeat 20 --report -o base --set client.attempt_timeout=1s cued.yaml
    run -3 bascule simulate --seed 1 --repeat 20 --report -o head cued.yaml
    compared 3 base head
    [[ $output == *"runs of HEAD that were unwell or too slow are left out"* ]]
    compared 0 head head
}

@test "compare: streams that are silent for longer are worse" {
    scenario fed <<'YAML'
traffic: {rate: 0/s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 2s..3s, for: 1s, pause: all}]
expect: {stream_gap: < 10s}
YAML
    bascule simulate --seed 1 --repeat 8 --report -o base fed.yaml
    sed -i 's/for: 1s/for: 4s/' fed.yaml
    bascule simulate --seed 1 --repeat 8 --report -o head fed.yaml
    compared 1 base head
    [[ $output == *stream_gap* ]]
    compared 0 head base
}

@test "compare: a client that dies only in HEAD may have cut the worst off" {
    series base 8
    jq '.runs[] |= (.verdict = "fail" | .reasons = [{code: "client_died", text: "it exited"}])' base/frozen.json |
        sealed >died.json
    compared 3 base died.json
    [[ $output == *"the client or a node died"* ]]
    compared 0 died.json base
}

@test "compare: more callers who give up are worse" {
    scenario hasty <<'YAML'
nodes: [{name: a, stub: {capacity: 500/s}}]
client: {profile: none}
traffic: {cancel: {ratio: 100%, after: 400ms}, rate: [100/s, {at: 3s, rate: 200/s}]}
YAML
    bascule simulate --seed 1 --repeat 8 --report -o base hasty.yaml
    bascule simulate --seed 1 --repeat 8 --report -o head --set nodes.0.stub.capacity=120/s hasty.yaml
    compared 1 base head
    [[ $output == *cancelled* ]]
}

@test "compare: equal figures say nothing for a HEAD whose callers get empty lists, or never return" {
    scenario back <<'YAML'
traffic: {requests: [{path: /items}]}
nodes:
  - {name: primary, stub: {routes: [{get: /items, body: [tea, milk]}]}}
  - {name: b, stub: {routes: [{get: /items, body: [tea, milk]}]}}
duration: 12s
faults: [{at: 1s, for: 2s, kill: primary}]
expect: {failed_requests: 0, failback: < 8s}
YAML
    local runs=(bascule simulate --seed 1 --repeat 8 --report back.yaml) head
    "${runs[@]}" -o base
    run -3 "${runs[@]}" -o hollow --set 'nodes.1.stub.routes=[{get: /items, body: []}]'
    run -1 "${runs[@]}" -o away --set client.failback=sticky
    for head in hollow away; do
        compared 3 base "$head"
        [[ $output == *"HEAD is no pass for more than these figures"* ]]
        compared 0 "$head" base
        compared 0 "$head" "$head"
    done
}

@test "compare: relapses behind a kept switchover show, and so does a new miss beside a known issue" {
    scenario again <<<$'duration: 20s\nfaults: [{at: 1s, hang: primary}]\nexpect: {switchover: 2s}'
    scenario known <<'YAML'
duration: 15s
faults: [{at: 1s, for: 3s, pause: primary}]
expect: {detection: 100ms, failback: 5s}
known_issue: {why: slow, fails: [detection]}
YAML
    local runs=(bascule simulate --seed 1 --repeat 8 --report) case name
    for case in again:health_check=none known:failback=sticky; do
        name=${case%:*}
        "${runs[@]}" -o "$name-base" "$name.yaml"
        run -1 "${runs[@]}" -o "$name-head" "$name.yaml" --set "client.${case#*:}"
        compared 3 "$name-base" "$name-head"
        [[ $output == *"HEAD is no pass for more than these figures"* ]]
    done
}

@test "compare: a downtime that misses its bound is compared, however long the switchover" {
    scenario share <<'YAML'
duration: 6s
nodes: 6
client: {order: round-robin, health_check: none}
faults: [{at: 1s, for: 3s, pause: primary}]
expect: {downtime: 400ms}
YAML
    bascule simulate --seed 1 --repeat 8 --report -o base share.yaml
    run -1 bascule simulate --seed 1 --repeat 8 --report -o head share.yaml --set nodes=2
    compared 1 base head
    [[ $output == *downtime*WORSE* ]]
}

@test "compare: a median over several faults does not hide behind the worst of them" {
    scenario median <<'YAML'
duration: 40s
client: {connect_timeout: 100ms, keepalive: false}
faults:
  - {at: 1s, for: 4s, pause: current}
  - {at: 15s, for: 4s, blackhole: current}
  - {at: 30s, for: 4s, blackhole: current}
expect: {switchover.p50: 200ms, worst_latency: 2s, failed_requests: 0}
YAML
    bascule simulate --seed 1 --repeat 8 --report -o base median.yaml
    run -1 bascule simulate --seed 1 --repeat 8 --report -o head median.yaml --set client.connect_timeout=450ms
    compared 3 base head
    compared 0 head base
}

@test "compare: runs whose order was refused may be the worst" {
    scenario order <<'YAML'
nodes: [{name: a}, {name: b, stub: {latency: 1ms}}]
faults: [{at: 1s, switch_to: b}]
YAML
    bascule simulate --seed 1 --repeat 30 --report -o base order.yaml
    run -3 bascule simulate --seed 1 --repeat 30 --report -o head order.yaml --set nodes.1.stub.latency=1200ms
    compared 3 base head
    [[ $output == *'it may be worse: runs of HEAD'* ]]

    # As many runs of BASE that are left out for another reason do not hide them.
    run -3 bascule simulate --seed 2 --repeat 30 --report -o base/ill order.yaml --set nodes.0.stub.latency=700ms
    compared 3 base head
    [[ $output == *'it may be worse: runs of HEAD'* ]]
}

@test "compare: the bound of one fault does not hide behind a worse fault" {
    scenario second <<'YAML'
duration: 20s
client: {attempt_timeout: 3s, request_deadline: 10s, connect_timeout: 200ms, health_check: none}
traffic: {slow: 1s}
faults:
  - {at: 1s, for: 5s, pause: primary, expect: {switchover: 4s}}
  - {at: 15s, for: 4s, blackhole: primary, expect: {outage: 500ms}}
YAML
    bascule simulate --seed 1 --repeat 8 --report -o base second.yaml
    run -1 bascule simulate --seed 1 --repeat 8 --report -o head second.yaml --set client.connect_timeout=1500ms
    compared 3 base head
    compared 0 head base
}

@test "compare: a HEAD whose fault meets nobody is not better" {
    scenario aimed <<'YAML'
faults: [{at: 1s, pause: primary}]
expect: {failed_requests: 0}
YAML
    bascule simulate --seed 1 --repeat 6 --report -o base aimed.yaml
    bascule simulate --seed 1 --repeat 6 --report -o head aimed.yaml --set 'faults=[{at: 1s, pause: backup-2}]'
    compared 3 base head
    [[ $output == *"faults met callers only in BASE"* ]]
    compared 0 head head
}

@test "compare: one run that harms data is no scatter" {
    scenario twice <<'YAML'
traffic: {requests: [{method: POST, path: /api/reservations, body: {seat: x}}]}
faults: [{at: 1s, for: 1s, respond: primary, status: 500, after_commit: true}]
expect: {duplicates: 0, failed_requests: 100}
YAML
    bascule simulate --seed 1 --repeat 12 --report -o base twice.yaml
    bascule simulate --seed 2 --repeat 11 --report -o head/sound twice.yaml
    compared 0 base head
    run -1 bascule simulate --seed 3 --report -o head/unsound twice.yaml --set client.profile=apiservice
    compared 3 base head
    [[ $output == *"only HEAD misses a bound on duplicates"* ]]
    compared 0 head base
}

@test "compare: a bound that both sides miss does not hide the empty answers of HEAD" {
    scenario late <<'YAML'
nodes: [{name: blue}, {name: green}]
faults: [{at: 1s, for: 3s, pause: blue}]
expect: {switchover: < 500ms}
YAML
    run -1 bascule simulate --seed 1 --repeat 6 --report -o base late.yaml
    run -1 bascule simulate --seed 1 --repeat 6 --report -o head late.yaml \
        --set 'nodes.1.stub={routes: [{get: /api/raft/status, body: []}]}'
    [ "$(grep -c 'unbounded_harm: run' <<<"$output")" -eq 1 ]
    [[ $(tr -s ' \n' ' ' <<<"$output") == *"(and 5 more like it in other runs)"* ]]
    compared 3 base head
    compared 0 head base
}

@test "compare: nor a node that crashes, a queue that grows, or a return that never comes" {
    scenario late <<'YAML'
duration: 14s
nodes: [{name: blue}, {name: green}, {name: spare}]
traffic: {rate: 50/s, slow: 1s}
faults: [{at: 1s, for: 3s, pause: blue}]
expect: {switchover: < 1s, failback: < 200ms}
YAML
    run -1 bascule simulate --seed 1 --repeat 6 --report -o base late.yaml
    local change
    for change in nodes.2.stub.exit_after=8s nodes.0.stub.capacity=48/s client.failback=sticky; do
        run -1 bascule simulate --seed 1 --repeat 6 --report -o head late.yaml --set "$change"
        compared 3 base head
        [[ $output == *"HEAD is no pass for more than these figures"* ]]
    done
}

@test "compare: nor errors in place of events" {
    scenario late <<YAML
duration: 4s
nodes:
  - {name: blue, port: 8080, command: [$root/tests/situations/feed, "\$(address)", "\$(port)"]}
  - {name: green, port: 8081, command: [$root/tests/situations/feed, "\$(address)", "\$(port)", packs]}
traffic: {rate: 0/s, slow: 3s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, kill: blue}]
expect: {stream_lost: at least 1000}
YAML
    unset BASCULE_STUB BASCULE_PROXY
    run -1 bascule run -o base late.yaml
    run -1 bascule run -o head late.yaml --set nodes.1.command.3=errs
    compared 3 base head
    [[ $output == *"HEAD is no pass for more than these figures"* ]]
    run bascule compare head base
    [[ $output != *"HEAD is no pass for more than these figures"* ]]
}

@test "compare: empty answers show where nothing is expected, and beside other harm that nothing bounds" {
    scenario bare <<'YAML'
nodes: [{name: blue}, {name: green}]
client: {retry: {attempts: 1}}
faults: [{at: 1s, kill: blue}]
YAML
    for expect in '' 'expect: {switchover: < 2s}'; do
        echo "$expect" >>bare.yaml
        run bascule simulate --seed 1 --repeat 6 --report -o base bare.yaml
        run bascule simulate --seed 1 --repeat 6 --report -o head bare.yaml \
            --set 'nodes.1.stub={routes: [{get: /api/raft/status, body: []}]}'
        is_valid report head/bare.json
        report head/bare.json '[.notes, .reasons] | tostring | contains("next to nothing")'
        compared 3 base head
        compared 0 head base
    done
}

@test "compare: a HEAD whose second fault meets nobody is not better" {
    scenario two <<'YAML'
duration: 15s
faults: [{at: 1s, for: 3s, kill: primary}, {at: 9s, pause: primary}]
expect: {switchover: < 2s}
YAML
    bascule simulate --seed 1 --repeat 6 --report -o base two.yaml
    bascule simulate --seed 1 --repeat 6 --report -o head two.yaml --set client.failback=sticky
    compared 3 base head
    [[ $output == *"faults met callers only in BASE"* ]]
    compared 0 head head
}

@test "compare: the slow start of a ramp does not make a missed bound small" {
    scenario ramp <<'YAML'
warmup: 0s
traffic: {rate: [1/s, {at: 100ms, rate: 100/s, over: 900ms}]}
client: {attempt_timeout: 600ms}
faults: [{at: 2s, pause: primary}]
expect: {worst_latency: < 800ms}
YAML
    bascule simulate --seed 1 --repeat 6 --report -o base ramp.yaml
    run -1 bascule simulate --seed 1 --repeat 6 --report -o head ramp.yaml --set client.attempt_timeout=1400ms
    compared 1 base head
}
