#!/usr/bin/env bats
# HTTPS from the scenario to the report, against stubs and a server in Python.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

# identity NAME HOST [KIND]: NAME.crt, which signs itself, NAME.key, and both in NAME.pem.
identity() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" \
        -addext "subjectAltName=${3:-DNS}:$2" -keyout "$1.key" -out "$1.crt" 2>/dev/null
    cat "$1.crt" "$1.key" >"$1.pem"
}

# server NAME ARGUMENTS: the keys of a node.
server() {
    echo "name: $1, url: 'https://localhost:$(free_ports 1)'," \
        "command: ['$python', '$root/tests/tools/tls_node.py', '\$(port)', $2]"
}

journal() { # journal FILTER
    cat out/*.journal.jsonl | jq -se "$1"
}

@test "https: requests and both kinds of streams leave a stub that is reset; a program trusts the run's CA" {
    scenario stubs <<'YAML'
warmup: 500ms
duration: 1500ms
nodes: [{name: a, stub: {tls: true}}, {name: b, stub: {tls: true}}]
services:
  - name: visitor
    command: [sh, -c, 'until curl -sfi --noproxy "*" --cacert "$0" -o visited "$1"; do sleep 0.1; done; exec sleep 99',
              "$(ca)", "https://localhost:$(port.b)/api/health"]
traffic:
  rate: 20/s
  requests: [{path: /api/providers}]
  streams:
    - {kind: sse, path: /api/metrics/raft/events/stream, count: 1, interval: 100ms}
    - {kind: websocket, path: /ws, count: 1, interval: 100ms}
faults: [{at: 500ms, reset: a}]
expect: {failed_requests: 0}
YAML
    passes out run stubs.yaml --journal --port-base "$(free_ports 2)"
    ! are_busy out || skip "the machine was too busy to show where callers go"
    report out/stubs.json 'has_no_note and all(.runs[-1].nodes[]; .url | startswith("https://"))'
    journal '[.[] | select(.event == "stream_event" and .node == "b").stream] | unique == [0, 1]'
    journal 'any(.event == "attempt_end" and .node == "a" and .outcome == "reset")'
    grep -q 'X-Bascule-Node: b' visited
    run -2 bascule simulate stubs.yaml --set 'services=[]' -o simulated
    [[ $output == *"a stub speaks TLS"* ]]
}

@test "https: ready, leader and verify ask with the client certificate, and callers through the relay" {
    identity good localhost
    identity me me
    scenario mutual <<YAML
warmup: 300ms
duration: 1s
nodes: [{$(server a 'good.pem, me.crt'), ready: {http: /}}]
tls: {ca: good.crt, cert: me.crt, key: me.key}
client: {profile: none}
traffic: {rate: 10/s, slow: 5s, requests: [{method: POST, path: /, body: "n\$(request)", right: {has: leader}}]}
leader: {get: /, field: role, is: leader}
verify: {get: "/n\$(request)", field: role}
faults: [{at: 200ms, delay: leader, by: 5ms}]
expect: {failed_requests: 0, lost: 0}
YAML
    passes out run mutual.yaml --journal
    ! are_busy out || skip "the machine was too busy to hear of a leader in time"
    journal 'any(.event == "leader") and any(.event == "verified" and .found)'
    report out/mutual.json 'has_no_note and .runs[-1].nodes[0].successes == 10'
}

# refusals TRAFFIC: a run in which each node but the last fails its handshakes for another reason.
refusals() {
    identity good localhost
    identity stranger localhost
    identity misnamed elsewhere.invalid
    identity localhost 127.0.0.1 IP # Its common name does not count beside that address.
    cat good.crt misnamed.crt localhost.crt >trusted.crt
    scenario bad <<YAML
warmup: 0s
duration: 1500ms
nodes:
  - {$(server stranger stranger.pem)}
  - {$(server misnamed misnamed.pem)}
  - {$(server numbered localhost.pem)}
  - {$(server picky 'good.pem, good.crt')}
  - {name: sound, port: $(free_ports 1), stub: {tls: true}}
tls: {ca: trusted.crt}
client: {health_check: none, connect_timeout: 5s}
traffic: $1
YAML
    bascule run bad.yaml --journal -o out >said || true
    grep -q "note: a TLS handshake with 'stranger' failed" said
    report out/bad.json '.notes | length == 4 and any(test("stranger.*nobody who is trusted"))
        and any(test("numbered.*not for the host"))
        and any(test("misnamed.*not for the host")) and any(test("picky.*wants a client certificate"))'
}

@test "https: a request whose handshake fails is refused, and the report says why" {
    refusals '{rate: 20/s}'
    journal '[.[] | select(.event == "attempt_end" and .outcome == "refused" and (.sent | not)).node]
        | unique == ["misnamed", "numbered", "picky", "stranger"]'
    is_valid report out/bad.json
    grep handshake_failed out/bad.journal.jsonl >told.jsonl
    is_valid journal told.jsonl
}

@test "https: a WebSocket checks certificates as a request does" {
    refusals '{requests: [], streams: [{kind: websocket, path: /ws, count: 1}]}'
    journal 'all(.event != "attempt")'
}

@test "https: a WebSocket names its protocol in the handshake, so that a server without it can refuse" {
    identity good localhost
    scenario named <<YAML
warmup: 0s
duration: 1s
nodes: [{$(server a good.pem)}]
tls: {ca: good.crt}
client: {profile: none}
traffic: {requests: [], streams: [{kind: websocket, path: /ws, count: 1}]}
YAML
    bascule run named.yaml -o out || true
    grep -r 'protocol: http/1.1' out/named.logs
    run ! grep -r 'protocol: None' out/named.logs
}

@test "https: an unknown certificate is never a pass, but for verify: false, which every report tells" {
    identity stranger elsewhere.invalid
    scenario lax <<YAML
warmup: 0s
duration: 300ms
nodes: [{$(server a stranger.pem)}]
client: {profile: none}
traffic: {rate: 20/s, slow: 5s}
expect: {failed_requests: 0}
YAML
    run ! bascule run lax.yaml -o strict
    report strict/lax.json '.notes[0] | contains("nobody who is trusted")'
    run -0 passes out run lax.yaml --set tls.verify=false --format html,markdown
    [[ $output == *"certificates were not checked"* ]]
    grep -q 'certificates were not checked' out/lax.html
    grep -q 'certificates were not checked' out/*.md
}

@test "https: a fault on a server that no caller asks is known as such, and the one that serves is not doubted" {
    identity good localhost
    local first
    first=$(server a good.pem)
    scenario unseen <<YAML
warmup: 300ms
duration: 700ms
nodes: [{$first}, {$(server b good.pem), ready: {http: /}}]
tls: {ca: good.crt}
client: {direct: $(grep -o "'https[^,]*" <<<"$first")}
traffic: {rate: 20/s, slow: 5s}
faults: [{at: 200ms, kill: b}]
expect: {failed_requests: 0}
YAML
    sed 's/kill: b/delay: a, by: 5ms/' unseen.yaml >served.yaml
    passes served run served.yaml
    report served/unseen.json '.notes[0] | contains("TLS hides")'
    jq -e '.environment.isolation == "namespaces"' served/unseen.json || skip "packets cannot be read here"
    run -0 passes out run unseen.yaml --journal
    [[ $output == *"no fault met a caller"* || $output == *INCONCLUSIVE* ]]
    journal '[.[] | select(.event == "arrived").node] | unique == ["b"]'
}

@test "https: a pass tells that a standby under TLS hides what reaches it" {
    identity good localhost
    local standby port
    port=$(free_ports 1)
    standby=$(server b good.pem)
    scenario mixed <<YAML
warmup: 300ms
duration: 700ms
nodes: [{name: a, port: $(free_ports 1)}, {$standby}]
tls: {ca: good.crt}
services:
  - {name: lb, port: $port, command: [$root/tests/situations/haproxy, "\$(dir)", "\$(port)",
     "127.0.0.1:\$(port.a)", "127.0.0.1:\$(port.b) ssl verify none"]}
client: {direct: "http://127.0.0.1:$port"}
traffic: {rate: 20/s, slow: 5s}
faults: [{at: 225ms, kill: a}]
expect: {failed_requests: at most 3}
YAML
    passes out run mixed.yaml
    report out/mixed.json 'is_busy or (.notes | tostring | test("nobody saw what reached .b. under TLS"))'
}

@test "https: requests that wait long for their handshakes are doubt about bascule" {
    scenario crowd <<'YAML'
warmup: 0s
duration: 100ms
nodes: [{name: a, stub: {tls: true, latency: 300ms}}]
client: {profile: none}
traffic: {rate: 1000/s, slow: 10s}
expect: {failed_requests: 0}
YAML
    run -3 bascule run crowd.yaml -o out --port-base "$(free_ports 1)"
    report out/crowd.json 'any(.runs[].reasons[]; .code == "handshakes_late" and (.text | contains("TLS handshake")))'
}

@test "https: a file that cannot be used is one sentence, and nothing is started" {
    identity me me
    identity other other
    openssl pkey -in me.key -aes128 -passout pass:secret -out locked.key
    local tls sentence
    while IFS='|' read -r tls sentence; do
        scenario files <<<"nodes: [{name: a, stub: {tls: true}}]"$'\n'"tls: {$tls}"
        run -2 bascule run files.yaml -o out </dev/null
        [[ ${lines[0]} == "files.yaml:3:"*"error: $sentence"* ]]
        [ ! -e out ]
    done <<'CASES'
ca: gone.crt|'gone.crt' cannot be read: No such file
ca: .|'.' is no regular file
ca: me.key|'me.key' holds no certificate
cert: me.key|'me.key' holds no certificate
cert: me.crt|'me.crt' holds no private key
cert: me.crt, key: locked.key|'locked.key' holds no private key
cert: me.crt, key: other.key|'other.key' is not the key
CASES
    run -2 bascule watch "https://localhost:$(free_ports 1)" --cacert gone.crt -o out -- touch ran
    [[ $output == *"'gone.crt' cannot be read"* && ! -e ran ]]
}
