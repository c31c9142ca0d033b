#!/usr/bin/env bats
# What a run keeps of a hundred switch-overs (a thousand: tests/soak).

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

@test "endurance: a hundred switch-overs leave no descriptor, no thread, and no memory but the journal's" {
    sed 's/^duration:.*/duration: 12s/; s/for: 8[78]s/for: 10s/; s/at least 1000/at least 100/' \
        "$root/tests/soak.d/switches.yaml" >endurance.yaml
    # shellcheck disable=SC2034 # see exec_bascule
    under=("$python" "$root/tests/tools/watch_run.py" "2.5,10.5")
    start endurance --journal --port-base "$(free_ports 3)" endurance.yaml
    # The machine may be too slow for a verdict, or for each turn of the flap.
    finish endurance 0 1 3
    cat endurance.out
    local file=endurance.reports/soak-switches.json events returns
    report "$file" '.runs[-1].metrics | .stream_lost == 0 and .stream_duplicated == 0'
    # A primary that is slow to start is killed again before a health check has seen it. Each time that it was up
    # for two of them makes two switches.
    returns=$(jq '.runs[-1].nodes[0].states | [.[:-1], .[1:]] | transpose
        | map(select(.[0].state == "able" and .[1].at_ms - .[0].at_ms > 50)) | length' "$file")
    is_sanitized || report "$file" "is_busy or (.runs[-1].metrics
        | .failed_requests == 0 and .switches >= 1.5 * $returns)"
    [ "$(grep -c '"stream_open"' endurance.reports/soak-switches.journal.jsonl)" -ge 20 ]
    # A burst of requests leaves its connections in the pool for a while; a leak would be one a switch-over.
    jq -e '.seen[1].least.sockets <= .seen[0].least.sockets + 50
        and .seen[1].least.descriptors - .seen[1].least.sockets
            <= .seen[0].least.descriptors - .seen[0].least.sockets + 3
        and .seen[1].least.threads == .seen[0].least.threads
        and .seen[1].least.processes == .seen[0].least.processes
        and .seen[1].least.timers == .seen[0].least.timers
        and .seen[1].least.close_wait == 0' endurance.out
    events=$(wc -l <endurance.reports/soak-switches.journal.jsonl)
    # An event of the journal takes 64 bytes, and two thirds of them come between the looks. Where harness or stubs were
    # held up, many requests are under way at once, and their memory is kept for the next.
    if jq -e "any(.reasons[]; .code | IN($noise)) or
        (.runs[-1].metrics | .switches < 100 or .[\"latency.max\"] > 100)" "$file"; then
        skip 'the machine is too busy to judge memory'
    elif ! is_sanitized; then
        jq -e --argjson events "$events" \
            '.seen[1].least.private - .seen[0].least.private < 60 * $events' endurance.out
    fi
}

@test "endurance: ten thousand switch-overs in virtual time, and not one request or event is lost" {
    sed 's/^duration:.*/duration: 800s/; s/for: 8[78]s/for: 790s/; s/at least 1000/at least 10000/' \
        "$root/tests/soak.d/switches.yaml" >endurance.yaml
    bascule simulate --journal -o endurance.reports endurance.yaml
    local file=endurance.reports/soak-switches.json
    report "$file" '.verdict == "pass" and .runs[0].metrics.switches >= 10000'
    report "$file" '.runs[0].nodes[0].ejections >= 5000'
    [ "$(grep -c '"stream_open"' endurance.reports/soak-switches.journal.jsonl)" -ge 1000 ]
    is_gone
}
