#!/usr/bin/env bats
# Operations on other people's servers, the recipes of the manual, and the fault `run` in a scenario.

# shellcheck source=tests/bats/operations.bash
source "$BATS_TEST_DIRNAME/operations.bash"

# restarts_behind AFTER: with a balancer on the third port; AFTER is run after each start of a server.
restarts_behind() {
    local other=$((port + 1)) front=http://127.0.0.1:$((port + 2))/
    beside server start "$other"
    wait_until "$patience_s" is_bound $((port + 2))
    watches 1 "$front" -- sh -c "server stop $port; server stop $other; sleep 1; server start $port; server start $other; $1"
    logs_confirm
    watches 0 "$front" -- sh -c "for p in $port $other; do server stop \$p; sleep 0.3; server start \$p; $1
        server asked \$p; done"
    report reports/watch.json '.runs[0].metrics.downtime == 0'
}

@test "operations: behind HAProxy a restart of both servers at once hurts, and one in turn does not" {
    command -v haproxy || skip "haproxy is not installed"
    cat >haproxy.cfg <<END
listen shop
    mode http
    maxconn 100
    bind 127.0.0.1:$((port + 2))
    timeout connect 100ms
    timeout client 10s
    timeout server 10s
    retries 2
    retry-on conn-failure empty-response
    option redispatch 1
    server a 127.0.0.1:$port
    server b 127.0.0.1:$((port + 1))
END
    beside haproxy -n 100 -D -f haproxy.cfg
    restarts_behind true
}

@test "operations: the same behind nginx, with a reload" {
    command -v nginx || skip "nginx is not installed"
    cat >nginx.conf <<END
pid nginx.master;
events {}
http {
    access_log off;
    $(printf '%s_temp_path .; ' client_body proxy fastcgi uwsgi scgi)
    # A reload closes idle connections, and one request in thousands would be on its way into one.
    keepalive_timeout 0;
    upstream shop { server 127.0.0.1:$port max_fails=0; server 127.0.0.1:$((port + 1)) max_fails=0; }
    server { listen 127.0.0.1:$((port + 2)); location / { proxy_pass http://shop; } }
}
END
    beside nginx -p . -e nginx.err -c nginx.conf
    restarts_behind 'nginx -p . -e nginx.err -c nginx.conf -s reload'
}

# follows_recipe WORDS SECONDS: the command of the manual that has these words, while the cluster begins so late.
follows_recipe() {
    local recipe
    recipe=$(sed -z 's/\\\n//g' "$root/docs/watch.md" | grep -m1 "^\\$ bascule watch.*$1")
    recipe=${recipe/https:\/\/shop.example.com\//$url}
    beside cluster "$2" 3>&- 4>&- &
    eval "watches 1 --settle 2s ${recipe#*watch}"
    logs_confirm
    grep -q ' 503 ' "$port.log"
    grep -q ' 502 ' "$port.log"
}

@test "operations: kubectl: a rollout that begins after 10 s, and servers that drain after it" {
    follows_recipe 'rollout restart' 10
}

@test "operations: Chaos Mesh" {
    follows_recipe podchaos 3
}

@test "operations: patronictl" {
    follows_recipe patronictl 0
}

operation() { # operation KEYS [LINE]...
    printf '%s\n' 'seed: 1' 'warmup: 0s' 'duration: 600ms' 'traffic: {rate: 20/s, slow: 3s}' \
        "nodes: [{name: a, port: $((port + 1))}]" 'expect: {downtime: < 1s}' \
        "faults: [{at: 500ms, settle: 200ms, $1}]" "${@:2}" | scenario op
}

@test "operations: it has the host's network unless it is inside, and is undone after each run" {
    operation 'run: [sh, -c, "readlink /proc/self/ns/net >>told"], undo: [sh, -c, "echo undone >>told"]' 'repeat: 2'
    passes reports run --journal op.yaml
    diff told <(for _ in 1 2; do readlink /proc/self/ns/net && echo undone; done)
    witness_agrees op
    passes replays replay --allow-commands --run 0 reports/op.json
    [ "$(grep -c undone told)" -eq 3 ]
    run -77 bascule simulate .
    operation 'run: [readlink, /proc/self/ns/net], inside: true'
    passes reports run op.yaml
    grep 'net:' reports/op.logs/run-1.log
    if jq -e '.environment.isolation == "namespaces"' reports/op.json; then
        run ! grep -F "$(readlink /proc/self/ns/net)" reports/op.logs/run-1.log
    fi
}

@test "operations: one that fails or takes too long is no pass, and is not started again" {
    operation 'run: [sh, -c, "echo >>told"], undo: ["false"]' 'repeat: 3'
    run -3 bascule run op.yaml
    [[ $output == *"'undo' of 'run-1' ended with status 1"* && $(wc -l <told) -eq 1 ]]
    operation 'run: [sh, -c, "sleep 600; :"], within: 1s'
    run -3 bascule run op.yaml
    report reports/op.json 'any(.reasons[]; .text | test("command was still running"))'
    operation 'run: ["true"], until: [sh, -c, kubctl]'
    run -3 bascule run op.yaml
    report reports/op.json 'any(.reasons[]; .text | test("kubctl: not found"))'
}

@test "operations: nobody waits for a node that is killed to the end, however late that comes" {
    operation 'run: ["true"], inside: true'
    passes reports run --set nodes=2 --set 'faults=[{at: 300ms, for: 600ms, kill: primary},
        {at: 500ms, run: ["true"], inside: true, settle: 2s}]' op.yaml
    report reports/op.json '[.. | strings | select(test("not ready again"))] == []'
}

@test "operations: a server that one has started in the place of a node is asked for the register" {
    local store=$root/tests/register/server
    scenario op <<YAML
duration: 3s
nodes:
  - {name: a, port: $((port + 1)), command: [$store, \$(port), kept, none]}
  - {name: b, port: $((port + 2)), command: [$store, \$(port), kept, none]}
client: {health_check: none}
traffic: {rate: 20/s, slow: 3s}
register:
  write: {put: /v/\$(key), body: {value: \$(value)}}
  read: {get: /v/\$(key), field: value}
  headers: {Authorization: open sesame}
faults:
  - {at: 500ms, kill: b}
  - {at: 1s, settle: 1s, run: [sh, -c, '$store $((port + 2)) empty none >b.out 2>&1 & echo \$! >b.pid']}
expect: {lost: 0}
YAML
    run bascule run --journal op.yaml
    report reports/op.json '.verdict != "pass" and .runs[-1].metrics.lost > 0'
    witness_agrees op
}

@test "operations: such a server has to take the last newcomer" {
    local server=$root/tests/situations/server
    scenario op <<YAML
duration: 3s
nodes: [{name: a, port: $((port + 1)), command: [$server, \$(address), \$(port)]}]
client: {profile: none}
traffic: {rate: 5/s, slow: 3s, requests: [{path: /items}]}
faults:
  - {at: 500ms, kill: a}
  - {at: 700ms, settle: 4s, within: 15s,
     run: [sh, -c, '$server 127.0.0.1 $((port + 1)) fills=refusing >a.out 2>&1 & echo \$! >a.pid']}
expect: {downtime: < 5s}
YAML
    run ! bascule run op.yaml
    report reports/op.json 'is_busy or .verdict == "fail" or (.reasons | tostring | contains("served only the connections"))'
}

@test "operations: what cannot be is refused" {
    operation 'run: [touch, started]'
    run -2 bascule run --repeat 2 op.yaml
    run -2 bascule run --set repeat=2 op.yaml
    [[ $output == *"add 'undo"* ]]
    for bound in 'switchover: < 5s' 'status_stale: < 3s' 'wrong_ejections: 0'; do
        run -2 bascule run --set "expect={$bound}" op.yaml
        [[ $output == *"bound 'downtime'"* ]]
    done
    run -2 bascule run --set 'traffic.requests=[{path: /, node: a}]' op.yaml
    [[ $output == *"profile: none"* ]]
    operation 'run: [./missing.sh]'
    run -2 bascule check op.yaml
    [[ $output == *"not in the scenario's folder"* && ! -e started ]]
}
