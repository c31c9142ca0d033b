#!/usr/bin/env bats
# Faults of disks and the loss of data, on real processes. What a node met is read from its own log.
# shellcheck disable=SC2016 # "$(dir)" is for bascule

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

# leased NAME NODES FAULTS [ARGUMENT]: lease_node.py under writes. The script `before`, if there is one, is given the
# node's folder before each start.
leased() {
    local node
    printf '%s\n' '[ ! -e before ] || sh before "$2"' "exec $python $root/tests/tools/lease_node.py \"\$@\"" >node.sh
    {
        echo nodes:
        for node in $2; do
            echo "  - {name: $node, command: [sh, node.sh, '\$(port)', '\$(dir)/\$(name)', ${4:-careless}],"
            echo "     env: {BASCULE_TEST_MARK: from-environment}}"
        done
        cat <<YAML
seed: 7
warmup: ${warmup:-200ms}
duration: ${duration:-1500ms}
client: ${client:-{profile: none\}}
traffic: {rate: 20/s, slow: 700ms, requests: [{method: POST, path: /, body: "n\$(request)", idempotent: true}]}
leader: {get: /, field: leads, is: "true"}
faults: [$3]
expect: {${expect:-success_ratio: above 0%, latency.max: below 20s}}
YAML
    } | scenario "$1"
}

# ends NAME STATUS...: the scenario ends so, and the second witness agrees with its figures.
ends() {
    start "$1" --journal --format html --port-base "$(free_ports 2)" "$1.yaml"
    finish "$@"
    json=$1.reports/$1.json
    "$python" "$root/tests/tools/recompute.py" "$json" "$1.reports/$1.journal.jsonl"
}

# hits FAULT: over all runs, as the log is.
hits() {
    jq --arg id "$1" '[.runs[].faults[] | select(.id == $id).hits] | add' "$json"
}

failing_over='{attempt_timeout: 700ms, request_deadline: 2s, retry: {attempts: 6}, eject_for: 200ms, eject_for_max: 200ms,
  health_check: {path: /, interval: 500ms, timeout: 500ms}}'

@test "disks: each call that is counted as hit has failed in the node, and the disk is well afterwards" {
    duration=2500ms leased bad a '{at: 200ms, for: 700ms, disk: a, how: error}, {at: 1s, for: 700ms, disk: a, how: full}'
    ends bad 0
    report "$json" '.runs[-1].faults | length == 2 and all(.confirmed_by == "call" and .hits > 0)'
    [ "$(cat bad.reports/bad.logs/a*.log | grep -c ^EIO)" = "$(hits disk-1)" ]
    [ "$(cat bad.reports/bad.logs/a*.log | grep -c ^ENOSPC)" = "$(hits disk-2)" ]
    tail -n 1 bad.reports/bad.logs/a.log | grep ^kept
    is_valid report "$json"
    is_valid journal bad.reports/bad.journal.jsonl
}

@test "disks: a sync that hangs or is slow waits, and then succeeds" {
    local how
    isolate=auto
    for how in hang 'slow, by: 600ms'; do
        duration=2s leased "${how:0:4}" a "{at: 100ms, for: 1500ms, disk: a, how: $how}"
        ends "${how:0:4}" 0
        report "$json" '.runs[-1].metrics.failed_requests == 0'
    done
    awk '$2 > 1 { found = 1 } END { exit !found }' hang.reports/hang.logs/a.log
    awk '$2 >= 0.6 && $2 < 0.9 { count++ } END { exit count < 8 }' slow.reports/slow.logs/a.log
}

@test "disks: a fault outlasts the process, which can be killed while it hangs" {
    duration=3s leased again a '{at: 100ms, disk: a}, {at: 600ms, for: 1ms, kill: a}'
    sed -i 's/^client: .*/client: {profile: none, attempt_timeout: 500ms}/; s/^expect: .*/expect: {successes: above 20}/' again.yaml
    ends again 1 3
    report "$json" '.runs[-1] | .metrics.successes < 10 and .faults[1].confirmed_by == "exit"'
}

@test "disks: a fault that hits no call is no pass" {
    duration=600ms leased idle a '{at: 100ms, disk: a, how: hang}, {at: 100ms, disk: a, how: full}'
    sed -i 's/^traffic: .*/traffic: {rate: 20\/s}/' idle.yaml
    ends idle 3
    report "$json" '[.reasons[] | select(.code == "fault_unconfirmed").text] | join(" ")
        | test("neither fsync nor fdatasync") and test("no file in .* longer")'
}

@test "disks: nor is one that hits only what the node syncs by itself" {
    leased reads a '{at: 100ms, disk: a}' careful
    sed -i 's/^traffic: .*/traffic: {rate: 20\/s, slow: 3s}/' reads.yaml
    ends reads 3
    report "$json" 'is_busy or (.reasons[0].text | test("no caller wrote"))'
}

@test "disks: nor one under which all writes are refused anyway" {
    expect='failed_requests: 0, answered_4xx: 99' leased locked a '{at: 100ms, disk: a}' 'careful, locked'
    sed -i 's/slow: 700ms, requests: \[/slow: 3s, requests: [{path: \/}, /' locked.yaml
    ends locked 3
    report "$json" 'is_busy or (.reasons[0].text | test("no write was taken"))'
}

@test "disks: one that is met when it is nearly over neither keeps a bound nor misses it" {
    local metric warmup=0s duration=3s
    for metric in downtime switchover; do
        expect="$metric: < 1s" leased "$metric" 'a b' '{at: 100ms, for: 2400ms, disk: a}' lazy
        sed -i '/name: b/s|(dir)/|(dir)/$(name)/|' "$metric.yaml"
        echo 'mkdir -p "$1"' >before # Each has a lease of its own.
        ends "$metric" 3
        report "$json" 'is_busy or any(.reasons[]; .text | test("hold (it|that) longer"))'
    done
}

@test "disks: a pass tells that callers wrote only to another node" {
    leased aside 'a b' '{at: 100ms, disk: b}' careful
    sed -i '/name: b/s|(dir)/|(dir)/$(name)/|' aside.yaml
    echo 'mkdir -p "$1"' >before # Each has a lease of its own.
    ends aside 0
    report "$json" 'is_busy or (.notes | tostring | contains("to which no caller wrote"))'
}

@test "disks: a full one is met by a write that appends by its own flag" {
    leased flagged a '{at: 500ms, for: 700ms, disk: a, how: full}' flagged
    ends flagged 0 3
    grep -q ^ENOSPC flagged.reports/flagged.logs/a*.log
}

@test "disks: one that disturbs nobody brings no advice" {
    leased mild a '{at: 500ms, for: 700ms, disk: a, how: slow, by: 5ms}'
    ends mild 0 3
    report "$json" 'is_busy or .runs[-1].metrics.downtime > 0 or (tostring | contains("synced in time") | not)'
}

@test "disks: a leader that renews its lease while its sync hangs fails, and the page says why" {
    local warmup=1s duration=5s client=$failing_over expect='switchover: < 3400ms, relapses: < 9, success_ratio: above 0%'
    leased stays 'a b' '{at: 500ms, disk: leader}'
    ends stays 1 3
    report "$json" '.verdict == "fail" or is_busy'
    grep 'hung, yet it .*was still the only leader' stays.reports/stays.html
    # The cure that the page names.
    leased cured 'a b' '{at: 500ms, disk: leader}' careful
    ends cured 0
}

@test "disks: one that syncs before it renews is replaced, and its successor can be hit in turn" {
    warmup=1s duration=5s client=$failing_over leased goes 'a b' \
        '{at: 500ms, for: 3s, disk: leader}, {after: disk-1, when: new_leader, kill: leader}' careful
    ends goes 0
    report "$json" '.runs[-1].faults | .[0].targets != .[1].targets and .[1].planned_ms > .[0].effective_ms'
    passes again replay "$json" goes.yaml
    report again/goes*.json '.runs[-1].faults | .[0].targets != .[1].targets and length == 2'
}

@test "disks: where seccomp is forbidden the scenario is skipped, with the reason" {
    leased never a '{at: 100ms, disk: a}'
    under=("$python" "$root/tests/tools/without.py" seccomp)
    run -77 bascule run -o out never.yaml
    report out/never.json '.reasons[0] | .code == "seccomp" and (.text | test("seccomp notification"))'
}

@test "disks: a log beside it does not confirm a full disk for a server that hides its files" {
    # shellcheck disable=SC2034 # for start
    [ "$(id -u)" -ne 0 ] || under=(setpriv --bounding-set -all --inh-caps -all)
    leased hidden a '{at: 200ms, for: 1200ms, disk: a, how: full}'
    cat >node.sh <<SH
mkdir -p "\$2"
$python -u -c 'import ctypes, runpy; ctypes.CDLL(None).prctl(4, 0, 0, 0, 0)  # PR_SET_DUMPABLE
runpy.run_path("$root/tests/tools/lease_node.py", run_name="__main__")' "\$@" |
    while read -r line; do echo "\$line" >>"\$2/access"; done
SH
    ends hidden 3
    report "$json" 'any(.reasons[]; .text | contains("hides its files"))'
}

@test "disks: a node that is back without its data has lost what it acknowledged, one with them nothing" {
    local case
    for case in 'lost:{at: 500ms, restart: a, data: lost}' 'kept:{at: 500ms, restart: a}' \
        'down:{at: 400ms, kill: a}, {at: 600ms, restart: a, data: lost}'; do
        duration=2500ms expect='lost: 0, success_ratio: above 0%' leased "${case:0:4}" a "${case:5}"
        echo 'verify: {get: "/n$(request)", field: found}' >>"${case:0:4}.yaml"
        ends "${case:0:4}" 0 1 3
        report "$json" 'is_busy or (.runs[-1].metrics.lost > 0) == (.scenario.name != "kept")'
    done
}

@test "disks: a pass says that the emptied node never served one entry of the mix again" {
    cat >node.sh <<SH
mkdir -p "\$1"; echo data >"\$1/file"
mkdir "\$1.once" || takes=500
exec $python $root/tests/situations/server 127.0.0.1 "\$2" "takes=\${takes:-201}" drains=0.5
SH
    scenario half <<'YAML'
seed: 7
duration: 4s
nodes: [{name: a, command: [sh, node.sh, $(dir)/$(name), $(port)]}]
client: {profile: none}
traffic: {rate: 20/s, requests: [{path: /items}, {method: POST, path: /kept, body: {id: 1}}]}
faults: [{at: 500ms, restart: a, data: lost}]
expect: {successes: at least 1}
YAML
    ends half 0 3
    report "$json" 'is_busy or (.notes | tostring | contains("never served some entry"))'
}

# spares NAME SCRIPT TEXT: with that script before each start nothing is emptied, and the run says why.
spares() {
    mkdir -p theirs
    echo precious >theirs/file
    echo "$2" >before
    duration=700ms leased "$1" a '{at: 100ms, restart: a, data: lost}'
    ends "$1" 3
    report "$json" "any(.reasons[]; .code == \"fault_unconfirmed\" and (.text | test(\"$3\")))"
    [ "$(<theirs/file)" = precious ]
}

@test "disks: a folder that the run did not make is never emptied" {
    spares link 'ln -sfn "$PWD/theirs" "$1"' '/a is a link'
    spares inner 'mkdir -p "$1"; ln -sfn "$PWD/theirs" "$1/wal"' '/a/wal is a link'
    spares none 'mkdir -p "$1"; ln -sfn "$PWD/theirs/log" "$1/log"' 'had no file'
    unshare -rm true || skip "there are no namespaces"
    under=(unshare -rm)
    export TMPDIR=$PWD
    spares bound 'mkdir -p "$1/wal"; mount --bind theirs "$1/wal"' '/a/wal is a link or a mount'
}
