#!/usr/bin/env bats
# Dark time is in no wait of a page. What may hide in it?

# shellcheck source=tests/bats/your_page.bash
source "$BATS_TEST_DIRNAME/your_page.bash"

# says VERDICT [TEXT]
says() {
    judge it.yaml
    skip_if_busy
    report "$result" ".verdict == \"$1\" and (.reasons | tostring | contains(\"${2:-}\"))"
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
