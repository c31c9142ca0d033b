#!/usr/bin/env bats
# Pages that are well since a fault has passed them by, their connection was open, or dark time is in no wait.

# shellcheck source=tests/bats/your_page.bash
source "$BATS_TEST_DIRNAME/your_page.bash"

# says VERDICT [TEXT]
says() {
    local is_right=".verdict == \"$1\" and (.reasons | tostring | contains(\"${2:-}\"))"
    judge it.yaml
    jq -e "$is_right" "$result" >/dev/null || skip_if_busy
    report "$result" "$is_right"
}

# unready QUERY HABIT EXPECT: the first node is away for 3 s, while the second is back and not ready.
unready() {
    page "open: '/poller.html$1', changes: '#figure', every: 400ms" <<YAML
duration: 10s
nodes:
  - {name: primary, port: 8080}
  - {name: backup, port: 8081, ready: {http: /search},
     command: [$python, $root/tests/situations/server, \$(address), \$(port), $2=5]}
faults: [{at: 1s, restart: backup}, {at: 2500ms, for: 3s, kill: primary}]
expect: {$3}
YAML
}

@test "page: no wait is excused while a node that is not ready gives data" {
    unready '?flickers' indexes 'page_wait: < 2s, page_well: 50%'
    says inconclusive "'backup' gave the page data before it was ready"
}

@test "page: one that goes on with such a node passes" {
    unready '' indexes 'page_wait: < 2s'
    says pass
}

@test "page: the wait for a standby needs a bound that counts dark time" {
    unready '' loads 'page_wait: < 2s'
    says inconclusive "if it is a standby, add to expect: 'page_well: at least"
    unready '' loads 'page_wait: < 2s, page_well: 50%'
    says pass
}

closing() { # closing SHARE
    page "open: /patient.html, changes: '#figure', every: 400ms" <<YAML
duration: 8s
nodes:
  - {name: only, port: 8080, command: [$python, $root/tests/situations/server, \$(address), \$(port), closes=3, cuts=yes]}
faults: [{at: 1s, restart: only}]
expect: {page_well: $1}
YAML
}

@test "page: it is not well for newcomers while it is fed behind a closed port" {
    closing 80%
    says inconclusive 'no new connection was served'
    closing 40%
    says pass
}

@test "page: nor is it if no node takes a newcomer in the end" {
    page "open: /ticker.html, changes: '#figure', every: 400ms, tabs: 1" < <(fed seats=yes)
    says inconclusive "at the end 'backup' served only the connections that were open"
}

@test "page: a stream that never reaches its cut has not met it" {
    page "open: /patient.html, changes: '#figure', every: 1s" <<'YAML'
duration: 5s
faults: [{at: 1s, for: 3s, stall: primary, after_bytes: 100KiB}]
expect: {page_well: 100%}
YAML
    says inconclusive "or lower 'after_bytes'"
}

@test "page: nor has one that had no event due" {
    page "open: /patient.html, changes: '#figure', every: 3s, tabs: 1" <<YAML
duration: 9s
nodes:
  - {name: first, port: 8080, command: [$python, $root/tests/situations/server, \$(address), \$(port), ticks=3]}
  - {name: second, port: 8081}
faults: [{at: 4s, for: 200ms, pause: first}, {at: 5500ms, for: 200ms, pause: first}] # One may meet an event, not both.
expect: {page_well: 100%}
YAML
    says inconclusive 'no call of the page met fault'
}

@test "page: the way back of an upgrade has to give it data, too" {
    local server="$python, $root/tests/situations/server, \$(address), \$(port)"
    page "open: /poller.html, changes: '#figure', every: 400ms" <<YAML
duration: 8s
nodes: # The first turn takes so long that it cannot lie between two polls.
  - {name: primary, port: 8080, command: [$server, moody=second, closes=1], env: {MOOD: $PWD/mood}}
  - {name: backup, port: 8081}
faults: [{at: 1s, upgrade: primary, to: {command: [$server]}, each: 3s, back: true}]
expect: {page_well: 100%}
YAML
    says inconclusive 'after the way back'
}
