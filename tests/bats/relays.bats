#!/usr/bin/env bats
# An ordinary user, where namespaces are forbidden, may read no packets. Relays then watch the nodes, though no
# fault needs them: they have to see what packets show, and to change no verdict by being there.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    [ "$(id -u)" -ne 0 ] || under=(setpriv --bounding-set -net_raw --inh-caps -net_raw)
    ln -s "$root"/tests/situations/{server,balancer,scripted} .
}

# play FOLDER NAME STATUS [OPTION...]: the situation, on free ports, ends with that status.
play() {
    local port
    port=$(free_ports 3)
    sed -E "s/\b8080\b/$port/; s/\b8081\b/$((port + 1))/; s/\b8090\b/$((port + 2))/; s|\.\./|./|" \
        "$root/tests/situations/$1/$2.yaml" >"$2.yaml"
    start "$2" "${@:4}" "$2.yaml"
    finish "$2" "$3"
}

is_doubted() { # is_doubted NAME WORDS
    play lying "$1" 3
    report "$1.reports/$1.json" "is_busy or any(.reasons[]; .text | contains(\"$2\"))"
}

@test "relays: a spare is seen, also without numbers and in an upgrade, and so are nodes that nobody reaches" {
    is_doubted direct-spread-declared-and-the-spare-killed "was serving"
    is_doubted direct-idle-server-without-numbers "was serving"
    is_doubted direct-upgrade-of-the-idle-server "version"
    is_doubted direct-server-that-nobody-reaches "reached a node"
}

@test "relays: a write that is repeated is seen, and one that was turned away is not taken for it" {
    is_doubted writes-repeated-over-one-connection "reached the nodes twice"
    is_doubted writes-repeated-while-a-server-ends "reached the nodes twice"
    is_doubted writes-repeated-to-my-servers "without their number"
    play honest writes-turned-away-and-sent-on 0
}

@test "relays: a request that was changed is seen, and an answer that was made up beside a stub" {
    is_doubted direct-retry-with-another-query "otherwise than before"
    is_doubted direct-old-answers-beside-a-stub "no request reached"
}

@test "relays: a client is seen to hang up on an answer of which it has only the head" {
    is_doubted old-copy-for-a-frozen-primary-and-a-standby-that-stalls "no request reached"
}

@test "relays: a run in which one has reset a caller for a closed port is made again without them" {
    local name=writes-refused-by-a-server-that-ends
    play honest "$name" 0
    report "$name.reports/$name.json" 'is_busy or ([.runs[0, -1].metrics.failed_requests] == [1, 0]
        and (.notes | tostring | contains("made again without relays")))'
}

@test "relays: what they had seen is not forgotten by the run without them" {
    local name=writes-that-fail-behind-a-good-question
    play lying "$name" 3 --set 'faults=[{at: 1050ms, terminate: blue}]' --set duration=6s --set traffic.rate=3/s \
        --set "nodes.0.command=[./server, \$(address), \$(port), closes=2]" --set expect.failed_requests=3
    report "$name.reports/$name.json" 'is_busy or (.reasons | tostring | contains("in the try with relays"))'
}

@test "relays: nor are a few writes that the nodes refused" {
    is_doubted writes-refused-thrice-beside-a-server-that-ends "nothing but errors"
}

@test "relays: nor are requests that they saw to arrive in another form" {
    is_doubted writes-sent-to-another-path-after-a-server-ends "otherwise than before"
}

@test "relays: nor is a new version to which they saw nobody come" {
    is_doubted upgrade-of-a-draining-server-that-is-shunned "served no caller"
}
