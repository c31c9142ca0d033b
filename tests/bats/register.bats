#!/usr/bin/env bats
# Is anything lost, and is what callers read true? etcd is in scenarios/real, the sort in tests/unit/register.
# shellcheck disable=SC2016 # $(key) is for bascule

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

old_copy=(--set nodes.1.stub.copy=200ms)
own_copy=(--set 'register.local={get: /raw/$(key)}' --set expect.diverged=0)
failing_creates=(--set nodes.0.command.3=keeps-refused --set 'client={profile: none}'
    --set 'register.create={post: /v/$(key), body: {value: $(value)}, id: made.id}')

early() { # early NAME FLAW ARGUMENT...
    start_early "$1" --journal --port-base "$(free_ports 2)" --set "nodes.1.command.3=$2" "${@:3}" \
        "$root/tests/register/programs.yaml"
}

# These ask a node again for 10 s or 20 s.
setup_file() {
    use_build
    begin_early
    early forgets forgets "${own_copy[@]}" --set duration=4s --set 'faults=[{at: 1500ms, for: 1500ms, kill: blue}]'
    early flickers flickers "${own_copy[@]}"
    early refuses refuses
    early stumbles stumbles
    early by-key misses-refused "${failing_creates[@]}" "${own_copy[@]}"
    early by-id misses-refused "${failing_creates[@]}" --set 'register.local={get: /raw/$(id)}'
}

teardown_file() {
    end_early
}

# says FOLDER FILTER: the report there says so, and the second witness agrees with its figures.
says() {
    local journal=("$1"/*.journal.jsonl)
    local file=${journal[0]%.journal.jsonl}.json
    report "$file" "def m: .runs[-1].metrics; def tells(\$text): any(.. | strings; test(\$text)); $2"
    "$root/tests/tools/recompute.py" "$file" "${journal[0]}"
}

simulated() { # simulated STATUS ARGUMENT...
    run "-$1" bascule simulate --journal -o out "${@:2}" "$root/tests/register/stubs.yaml"
}

real() { # real SCENARIO ARGUMENT...: the report has to tell how it ended
    bascule run --journal -o out --port-base "$(free_ports 2)" "${@:2}" "$root/tests/register/$1.yaml" || true
}

@test "register: simulated stubs pass; an old copy fails stale_reads, and keeps a staleness of its age" {
    simulated 0
    says out 'm | [.lost, .stale_reads, .staleness, .diverged] == [0, 0, 0, 0]'
    simulated 1 "${old_copy[@]}"
    says out 'm.stale_reads > 10 and m.lost == 0 and m.diverged == 0 and m.staleness > 150
        and tells("^request [0-9]+ read the value of request [0-9]+ at .green., which had been overwritten for 1")'
    is_valid report out/stubs.json
    is_valid journal out/stubs.journal.jsonl
    simulated 0 "${old_copy[@]}" --set 'expect={staleness: 200ms, failed_requests: 5}'
    simulated 3 "${old_copy[@]}" --set 'expect={failed_requests: 5}'
    says out 'codes == ["unbounded_harm"] and tells("stale_reads: 0")'
}

@test "register: of eight updates in a row one is the last of its key, so that its loss would show" {
    simulated 0 --set 'faults=[]' --set duration=60s
    # At first no key may be there for that. The last update comes alone (A), or (L) behind another (b).
    jq -rs 'map(select(.event == "register" and .step == "write")) | group_by(.key)
        | map(([[], [], ["A"], ["b", "L"]][length] // []) as $marks | .[1:] | to_entries[]
            | [.value.request, $marks[.key] // "h"])
        | sort | map(.[1])[100:] | join("")' out/stubs.journal.jsonl >updates
    [[ $(<updates) == *hhhhhhbL* && $(<updates) == *hAh* ]]
    [[ $(<updates) != *hhhhhhh* && $(<updates) != *[hAL]L* ]]
}

@test "register: late in a run the last updates go to young keys and to old ones" {
    simulated 0 --set 'faults=[]' --set duration=60s
    jq -es 'map(select(.event == "register" and .step == "write")) | group_by(.key)
        | map(select(length <= 3 and length > 1 and .[1].at > 30e9) | .[1].at - .[0].at)
        | (map(select(. < 3e9)) | length) >= 10 and (map(select(. > 10e9)) | length) >= 10' out/stubs.journal.jsonl
}

@test "register: a copy has 10 s to catch up" {
    simulated 0 --set 'faults=[]' --set nodes.1.stub.copy=9900ms
    simulated 1 --set 'faults=[]' --set nodes.1.stub.copy=11s
    says out 'm.lost > 0 and m.lost < 25 and tells("in the end .green. has .* under its key; .blue. has")'
    simulated 0 --set 'faults=[]' --set nodes.1.stub.copy=11s --set register.settle=2s
}

@test "register: a first value does not pass for the last, whichever request made the key" {
    simulated 1 --set 'faults=[]' --set nodes.1.stub.copy=13200ms --set nodes.0.stub.latency=400ms \
        --set register.keys=20
    says out 'm.lost > 20'
}

@test "register: a write without an answer may come late, but one that was sent twice is named first" {
    local frozen=(--set 'faults=[{at: 500ms, for: 1500ms, pause: blue}]' --set client.attempt_timeout=300ms)
    simulated 0 "${frozen[@]}"
    simulated 1 "${frozen[@]}" --set register.idempotent=true
    says out 'm.stale_reads > 0 and tells("^request [0-9]+ was sent more than once")'
}

@test "register: what proves nothing does not pass, and says what to check" {
    local setting text
    while IFS='|' read -r setting text; do
        simulated 3 --set "$setting" --set expect.failed_requests=999
        says out "tells(\"$text\")"
    done <<'CASES'
register.read.field=vaule|.read. never found a value
register.read.field=id|.read. never found a value
register.read.get=/api/value/$(key)|.read. never found a value
register.write.put=/api/value/$(key)|no write of .register. got a 2xx
register.local.get=/api/value/$(key)|.local. never found a value
register={create: {post: /api/values, body: {value: $(value)}, id: di}, read: {get: /api/values/$(id)}}|.id. of .create.
register={create: {put: /api/values/$(key), body: {value: $(value)}}, read: {get: /api/values/$(key), field: value}}|has no .local.
faults=[{at: 1s, kill: blue}]|.blue. was not ready at the end
faults=[{at: 1s, for: 1s, respond: blue, status: 403}]|add .answered_4xx: 0. to expect
faults=[{at: 1s, kill: all}]|no node answered at the end
faults=[{at: 1s, respond: all, status: 503}]|no read was answered since the first fault
CASES
}

@test "register: a shrunk scenario keeps it, and still fails" {
    run -1 bascule simulate --shrink "${old_copy[@]}" "$root/tests/register/stubs.yaml"
    run -1 bascule simulate reports/*.yaml
    [[ $output == *"stale_reads: "* ]]
}

@test "register: mistakes are refused with the form to write" {
    local setting text
    while IFS='|' read -r setting text; do
        run -2 bascule simulate --set "$setting" "$root/tests/register/stubs.yaml"
        echo "$output"
        [[ $output == *"$text"* ]]
    done <<'CASES'
register.write.body.value=1|'write' needs $(value)
register.read.get=/api/values/1|'read' needs $(key)
register.read.get=/api/values/$(id)|$(id) comes from the answer to 'create'
register.read.get=/api/values/$(value)|unknown substitution
register.read.body=x|a 'get' has no 'body'
register.read=/api/values|a mapping like {get:
register.read={field: value}|needs a method with a path
register.write.post=/x|has one method
register.create={post: /x, body: $(value)}|or 'id'
register.create={post: /x, body: $(value), id: id}|'read' needs $(id)
register={read: {get: /$(key)}}|needs 'write'
verify={get: /x, field: y}|leave 'verify' out
CASES
    calm calm
    run -2 bascule simulate --set expect.stale_reads=0 calm.yaml
    [[ $output == *"there is no 'register'"* ]]
    run -2 bascule simulate --set 'nodes=[{name: a, stub: {copy: 1s}}]' calm.yaml
    [[ $output == *"leave 'copy' out"* ]]
}

@test "register: real stubs pass, and a client program reads an old copy, which the page draws" {
    real stubs
    says out 'passed and (m | [.lost, .stale_reads, .diverged] == [0, 0, 0])'
    "$python" -c 'import urllib3' || skip "urllib3 is not installed"
    real stubs "${old_copy[@]}" --set "client={exec: [$python, $root/clients/python/adapter.py]}" --format json,html
    says out '.verdict == "fail" and m.stale_reads > 0 and m.lost == 0'
    grep -q 'which had been overwritten for\|had written that key' out/stubs.html
    [ "$(grep -c '<rect class="access' out/stubs.html)" = "$(jq '.runs[-1].around_stale_read | length' out/stubs.json)" ]
}

@test "register: ids come from the server, values may be numbers or whole bodies, and a copy may lag" {
    real programs --set 'register.create={post: /v, body: "{\"value\": $(value)}", id: made.id}' \
        --set 'register.write.put=/v/$(id)' --set 'register.read.get=/v/$(id)' \
        --set 'register.local={get: /raw/$(id)}' --set nodes.1.command.3=lags
    says out 'passed and (m | [.lost, .stale_reads, .diverged] == [0, 0, 0])'
}

@test "register: a value that nobody wrote is staler than any bound" {
    real programs --set nodes.1.command.3=garbles --set client.order=round-robin --set expect.staleness=1h \
        --set 'faults=[{at: 1500ms, kill: green}]'
    says out '.verdict == "fail" and m.staleness == "unrecovered" and tells("read a foreign value at .green.")'
    is_valid report out/programs.json
}

@test "register: a key whose create failed is compared too, or said to be left out" {
    finish_early by-key 1 3
    says by-key.reports 'm.diverged > 0 and m.lost == 0'
    finish_early by-id 3
    says by-id.reports 'm.diverged == 0 and tells("leaves out the keys whose .create. failed")'
}

@test "register: a node that refuses reads is left out and named; one that refuses some leaves lost unmeasured" {
    finish_early refuses 0
    says refuses.reports 'm.lost == 0 and (.notes[0] | test("leaves out .green., which refused reads"))'
    finish_early stumbles 3
    says stumbles.reports 'm.lost == null and tells("could not be read back")'
    # The two runs have one seed, and keys of their own.
    [ "$(grep -oh 'bascule[0-9a-f]\{13\}' {refuses,stumbles}.reports/*.logs/* | sort -u | wc -l)" -ge 2 ]
}

@test "register: a new leader that lacks a second of writes fails lost, though the busy keys were written again" {
    finish_early forgets 1
    says forgets.reports 'm.lost > 0 and m.diverged >= m.lost and tells("in the end .green. has .* under its key")'
}

@test "register: a node that finds each key only every other time is not asked until it does" {
    finish_early flickers 1
    says flickers.reports 'm.lost > 0 and m.diverged > 0'
}
