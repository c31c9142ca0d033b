#!/usr/bin/env bats
# Faults between client and node: what a client sees, looked at from outside where it matters, and what
# the report says of it. Counts are exact where nothing depends on moments; times are bounded from below
# by the fault and from above generously.

# shellcheck disable=SC2030,SC2031 # each test is a process of its own
# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    isolate=always
}

# One connection a request, no second attempt: what hits a connection hits one request.
single() { # single NAME; the keys on stdin
    {
        printf '%s\n' 'seed: 5' 'warmup: 200ms' 'client: {profile: none, keepalive: false, attempt_timeout: 700ms}'
        cat
    } | scenario "$1"
}

# worker NAME: the first process of the scenario's namespaces, once its traffic goes.
worker() {
    local pid
    for pid in $(marked "$1"); do
        if [ "$(awk '{ sub(/.*\) /, ""); print $2 }' "/proc/$pid/stat" 2>/dev/null)" = "${pid_of[$1]}" ]; then
            echo "$pid"
        fi
    done
}

has_worker() {
    [ -n "$(worker "$1")" ] && are_stubs "$1" 3
}

# inside NAME COMMAND...: in the namespaces of the scenario that runs.
inside() {
    wait_until "$patience_s" has_worker "$1"
    local pid
    pid=$(worker "$1")
    shift
    "$root/tests/tools/punctual" nsenter -t "$pid" -U -n --preserve-credentials "$@"
}

proxies() { # proxies NAME
    local pid
    for pid in $(marked "$1"); do
        if [ "$(cat "/proc/$pid/comm" 2>/dev/null)" = bascule-proxy ]; then
            echo "$pid"
        fi
    done
}

# journal NAME FILTER: over the events of NAME's last run, as one list.
journal() {
    last_run "$1.reports/$1.journal.jsonl" | jq -se "$2" >/dev/null && return
    echo "$1's journal does not say: $2"
    jq -c 'select(.event | startswith("fault"))' "$1.reports/$1.journal.jsonl"
    return 1
}

# ---- Packets that vanish ---------------------------------------------------------------------------

@test "wire: blackhole: a TCP peer sees silence, no reset, and hears again when it is over" {
    scenario silent <<'YAML'
seed: 5
warmup: 200ms
duration: 60s
client: {attempt_timeout: 300ms, connect_timeout: 200ms}
traffic: {rate: 50/s}
faults:
  - {at: 3s, for: 2s, blackhole: primary}
  - {at: 15s, for: 2s, blackhole: primary} # for a peer that came too late
YAML
    start silent silent.yaml
    inside silent "$python" - <<'PY'
import socket, time

PATIENCE = 20
def connect(timeout):
    return socket.create_connection(("127.0.0.1", 8080), timeout)

def ask(peer, timeout):
    peer.settimeout(timeout)
    peer.sendall(b"GET /api/health HTTP/1.1\r\nHost: x\r\n\r\n")
    return peer.recv(65536)

deadline = time.monotonic() + PATIENCE
while True:
    try:
        open_one, asked = connect(1), connect(1)
        break
    except (ConnectionRefusedError, TimeoutError): # the node is not up yet, or silent already
        assert time.monotonic() < deadline
        time.sleep(0.01)
# Asks until nothing comes any more.
try:
    while ask(asked, 0.25):
        assert time.monotonic() < deadline, "the fault never came"
        time.sleep(0.01)
    raise AssertionError("the node closed the connection")
except TimeoutError:
    began = time.monotonic()
# A reset or a refusal would be an OSError of another kind.
silent = 0
for _ in range(2):
    try:
        connect(0.3)
        raise AssertionError("connected through a blackhole")
    except TimeoutError:
        silent += 1
try:
    ask(open_one, 0.3)
    raise AssertionError("an answer through a blackhole")
except TimeoutError:
    silent += 1
assert silent == 3 and time.monotonic() - began < 5
# The kernels on both sides send again until it arrives: neither connection was lost.
for peer in (asked, open_one):
    peer.settimeout(PATIENCE)
    assert peer.recv(65536).startswith(b"HTTP/1.1 200"), "no answer after the fault"
connect(PATIENCE)
PY
    kill -INT "${pid_of[silent]}"
    finish silent 130
    report silent.reports/silent.json '.runs[-1].faults[0] | .confirmed_by == "rule" and .hits >= 10
        and .effective_ms >= 3000 and .cleared_ms >= 5000'
    report silent.reports/silent.json '.runs[-1].disturbances[0] | .recovered and .switchover_ms >= 150'
}

# Each of five clients keeps a connection, so that one is idle when the fault comes, even if the node is late.
one_way() { # one_way NAME DIRECTION
    scenario "$1" <<YAML
seed: 5
warmup: 300ms
duration: 1500ms
client: {profile: none, attempt_timeout: 2s, request_deadline: 2s, instances: 5}
traffic: {rate: 50/s}
faults:
  - {at: 310ms, for: 600ms, blackhole: primary, direction: $2}
YAML
}

# Executions, while the fault held, of requests that were sent while it held: a node may be slow to take up what came before.
# shellcheck disable=SC2016 # variables of jq
executed_in_fault='
    (map(select(.event == "fault_effective"))[0].at) as $from
    | (map(select(.event == "fault_planned"))[0].at + 600e6) as $until # the rule goes then, and is seen gone later
    | (map(select(.event == "attempt" and .at > $from and .at < $until) | {(.request | tostring): true}) | add) as $sent
    | map(select(.event == "executed" and .at > $from and .at < $until and $sent[.request | tostring])) | length'

@test "wire: blackhole: in, nothing arrives; out, it is executed and the answer is lost; hits are packets" {
    one_way in in
    one_way out out
    one_way both both
    local name
    for name in in out both; do
        start "$name" --journal "$name.yaml"
    done
    for name in in out both; do
        finish "$name" 0 3
        report "$name.reports/$name.json" ".runs[-1].faults[0] | .confirmed_by == \"rule\" and .hits >= 3
            and .params.direction == \"$name\""
    done
    journal in "($executed_in_fault) == 0"
    journal both "($executed_in_fault) == 0"
    journal out "($executed_in_fault) >= 1"
}

@test "wire: blackhole of 50 %: half of the connections, whole ones" {
    scenario half <<'YAML'
seed: 5
warmup: 100ms
duration: 60s
client: {profile: none}
traffic: {rate: 20/s}
faults:
  - {at: 100ms, blackhole: primary, of: 50%}
YAML
    start half half.yaml
    wait_until "$patience_s" has_worker half
    inside half "$python" - <<'PY'
import socket, time
SYN_SENT = 2
deadline = time.monotonic() + 40
def state(peer): # of struct tcp_info: state, and how often it was sent again
    info = peer.getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 8)
    return info[0], info[2]
def connect(count): # those that got through
    peers = [socket.socket() for _ in range(count)]
    for peer in peers:
        peer.setblocking(False)
        peer.connect_ex(("127.0.0.1", 8080))
    # Until each is connected, or has asked again in vain.
    while any(state(peer) == (SYN_SENT, 0) for peer in peers):
        assert time.monotonic() < deadline
        time.sleep(0.01)
    return [peer for peer in peers if state(peer)[0] != SYN_SENT]
while len(connect(20)) == 20: # the fault has not come yet
    time.sleep(0.05)
through = connect(400)
connected = len(through)
# More than 5 standard deviations of a fair coin.
assert 145 < connected < 255, connected
for peer in through:
    peer.setblocking(True)
    peer.settimeout(20)
    peer.sendall(b"GET /api/health HTTP/1.1\r\nHost: x\r\n\r\n")
    assert peer.recv(65536).startswith(b"HTTP/1.1 200")
PY
    kill -INT "${pid_of[half]}"
    finish half 130
}

# ---- Bytes -----------------------------------------------------------------------------------------

@test "wire: reset, of all and of half of the connections, a hit for each failure" {
    single all <<'YAML'
duration: 1s
traffic: {rate: 100/s}
faults: [{at: 200ms, for: 500ms, reset: primary}]
YAML
    single half <<'YAML'
duration: 2500ms
traffic: {rate: 100/s}
faults: [{at: 200ms, for: 2s, reset: primary, of: 50%}]
YAML
    single late <<'YAML'
duration: 1s
traffic: {rate: 100/s}
faults: [{at: 200ms, for: 500ms, reset: primary, after_bytes: 100B}]
YAML
    # A reset that arrives before the client looked whether it is connected counts as a refusal. One that
    # meets a connection at the onset whose answer has passed already is a hit, and no failure.
    local name
    for name in all half late; do
        start "$name" --journal "$name.yaml"
    done
    for name in all half late; do
        finish "$name" 0
        report "$name.reports/$name.json" '.runs[-1] | .faults[0].confirmed_by == "proxy"
            and (.faults[0].hits - .metrics.failed_requests | IN(0, 1, 2, 3))'
        journal "$name" 'map(select(.event == "request_end" and .outcome != "answer")) | length > 0
            and all(.[]; .outcome == "reset" or .outcome == "refused")'
    done
    # A request is due every 10 ms while it holds, and one that starts late may be on the other side of an end.
    # shellcheck disable=SC2016 # variables of jq
    local counted='.runs[-1] | (.faults[0] | (.cleared_ms - .effective_ms) / 10) as $due
        | (5 + ([.harness | .start_lateness_ms.max, .turn_lateness_ms.max] | max) / 10) as $slack
        | $due >= 30 and (.metrics | .requests == 100 and (.failed_requests - $due | fabs) <= $slack)'
    report all.reports/all.json "$counted"
    report late.reports/late.json "$counted"
    report half.reports/half.json '.runs[-1].metrics.failed_requests | . >= 60 and . <= 140'
}

@test "wire: delay is as long as it says, and everything arrives" {
    single far <<'YAML'
duration: 1s
traffic: {rate: 50/s}
faults: [{at: 0s, delay: primary, by: 100ms}]
expect: {failed_requests: == 0, latency.p50: at least 100ms}
YAML
    single some <<'YAML'
duration: 1s
traffic: {rate: 100/s}
faults: [{at: 0s, delay: primary, by: 100ms, of: 50%}]
expect: {failed_requests: == 0}
YAML
    start far far.yaml
    start some --journal some.yaml
    finish far 0
    finish some 0
    report far.reports/far.json '.runs[-1].metrics["latency.p50"] | . >= 100 and . < 300'
    report far.reports/far.json '.runs[-1].faults[0].hits | . >= 48 and . <= 52'
    # shellcheck disable=SC2016 # variables of jq
    journal some 'map(select(.event == "request")) as $requests
        | map(select(.event == "request_end")) as $ends
        | [$requests[] as $r | $ends[] | select(.request == $r.request) | .at - $r.at]
        | map(select(. >= 100000000)) | length | . >= 25 and . <= 75'
}

@test "wire: throttle lets so many bytes through, corrupt changes some" {
    single thin <<'YAML'
duration: 1s
traffic: {rate: 10/s}
faults: [{at: 150ms, throttle: primary, rate: 1KiB/s}]
YAML
    single spoilt <<'YAML'
duration: 1s
traffic: {rate: 100/s}
faults: [{at: 0s, corrupt: primary, ratio: 100%}]
YAML
    single touched <<'YAML'
duration: 2s
traffic: {rate: 100/s}
faults: [{at: 0s, corrupt: primary, ratio: 0.5%}]
YAML
    local name
    for name in thin spoilt touched; do
        start "$name" "$name.yaml"
    done
    finish thin 0
    finish spoilt 3 # nothing came through at all
    finish touched 0
    for name in thin spoilt touched; do
        report "$name.reports/$name.json" '.runs[-1].faults[0].confirmed_by == "proxy"'
    done
    report thin.reports/thin.json '.runs[-1] | .faults[0].hits >= 7
        and (.metrics.failed_requests == 8 or .metrics["latency_ok.p50"] > 100)'
    report spoilt.reports/spoilt.json '.runs[-1] | .metrics.successes == 0 and .metrics.failed_requests == 100
        and .faults[0].hits >= 100'
    report touched.reports/touched.json '.runs[-1] | .metrics.corrupted >= 10 and .metrics.successes > 20
        and .faults[0].hits >= .metrics.corrupted'
}

@test "wire: slow_close holds the ends of connections back, and no answer" {
    single lingering <<'YAML'
duration: 1s
traffic: {rate: 50/s}
faults: [{at: 0s, slow_close: primary, by: 300ms, jitter: 100ms}]
YAML
    start lingering --journal lingering.yaml
    finish lingering 0
    report lingering.reports/lingering.json '.runs[-1] | .metrics.failed_requests == 0
        and .metrics["latency.p50"] < 200'
    report lingering.reports/lingering.json '.runs[-1].faults[0] | .kind == "slow_close" and .confirmed_by == "proxy"
        and .params.by_ms == 300 and .params.jitter_ms == 100 and .hits >= 48 and .hits <= 52'
}

@test "wire: flap goes down as often as it says" {
    single flapping <<'YAML'
duration: 1800ms
traffic: {rate: 100/s}
faults: [{at: 200ms, for: 1200ms, flap: primary, every: 400ms, down: 150ms}]
YAML
    start flapping --journal flapping.yaml
    finish flapping 0
    report flapping.reports/flapping.json '.runs[-1].disturbances | length >= 1 and length <= 3'
    report flapping.reports/flapping.json 'is_busy or (.runs[-1].metrics.failed_requests | . >= 40 and . <= 90)'
    journal flapping 'map(select(.event == "fault_applied")) | length == 3'
}

# ---- When it cannot be done ------------------------------------------------------------------------

@test "wire: a proxy that is killed by hand ends the run, inconclusive" {
    single orphaned <<'YAML'
duration: 10m
traffic: {rate: 50/s}
faults: [{at: 100ms, delay: primary, by: 10ms}, {at: 500ms, pause: backup-2}, {at: 5m, kill: primary}]
YAML
    local name
    cp orphaned.yaml host.yaml && sed -i 's/^name:.*/name: host/' host.yaml
    start orphaned orphaned.yaml
    isolate=never start host --port-base "$(free_ports 3)" host.yaml
    for name in orphaned host; do
        wait_until "$patience_s" are_stubs "$name" 1 T # so traffic has begun
        kill -KILL "$(proxies "$name")"
    done
    # Long before its end; what was under way is waited for.
    for name in orphaned host; do
        wait_until "$patience_s" is_over "$name"
        finish "$name" 3
        report "$name.reports/$name.json" '.verdict == "inconclusive"
            and (.reasons[0] | .code == "proxy_died" and (.text | contains("signal 9")))
            and (any(.reasons[]; .code == "interrupted" or .code == "fault_unconfirmed") | not)'
        report "$name.reports/$name.json" '.runs[-1].metrics.requests | . > 0 and . < 10000'
        report "$name.reports/latest.json" '.exit == 3'
        is_valid report "$name.reports/$name.json"
    done
}

is_over() { # is_over NAME
    ! kill -0 "${pid_of[$1]}" 2>/dev/null
}

@test "wire: a public port that the proxy cannot take is told with its owner" {
    local first owner
    first=$(free_ports 3)
    "$python" -c '
import socket, sys, time
listener = socket.create_server(("127.0.0.1", int(sys.argv[1])))
time.sleep(60)' $((first + 1)) 3>&- 4>&- &
    owner=$!
    wait_until "$patience_s" is_bound $((first + 1))
    single taken <<'YAML'
duration: 1s
traffic: {rate: 50/s}
faults: [{at: 100ms, for: 500ms, delay: primary, by: 10ms}]
YAML
    isolate=never start taken --port-base "$first" taken.yaml
    finish taken 3
    report taken.reports/taken.json ".reasons[0] | .code == \"port_taken\"
        and (.text | contains(\"port $((first + 1)) \") and contains(\"$owner (python3\"))"
    is_valid report taken.reports/taken.json
    kill "$owner"
    wait "$owner" || true
}

@test "wire: without a packet filter in the kernel, or not for us, faults on packets are skipped" {
    local way
    calm calm
    single dropped <<'YAML'
duration: 1s
traffic: {rate: 50/s}
faults: [{at: 100ms, for: 500ms, blackhole: primary}]
YAML
    isolate=auto
    for way in netfilter rules; do
        under=("$python" "$root/tests/tools/without.py" "$way")
        start "$way" -j 2 calm.yaml dropped.yaml
        start "$way-alone" dropped.yaml
        start "$way-strict" --strict -j 2 calm.yaml dropped.yaml
        isolate=always start "$way-always" -j 2 calm.yaml dropped.yaml
    done
    for way in netfilter rules; do
        finish "$way" 0
        finish "$way-alone" 77
        finish "$way-strict" 3
        finish "$way-always" 3
        report "$way.reports/calm.json" passed
        report "$way.reports/dropped.json" '.verdict == "skipped" and .runs == []'
        report "$way-always.reports/calm.json" passed
        report "$way-always.reports/dropped.json" '.verdict == "inconclusive" and .runs == []'
        local name
        for name in "$way" "$way-alone" "$way-always"; do
            report "$name.reports/dropped.json" '[.reasons[].code] == ["isolation"]
                and (.reasons[0].text | contains("packet filter"))'
            is_valid report "$name.reports/dropped.json"
            [ ! -s "$name.err" ]
        done
    done
}

@test "wire: a program in the place of the proxy, and none at all" {
    single wired <<'YAML'
duration: 1s
traffic: {rate: 50/s}
faults: [{at: 100ms, for: 500ms, delay: primary, by: 10ms}]
YAML
    calm calm
    BASCULE_PROXY=/bin/false start dying wired.yaml
    BASCULE_PROXY=/no/such/proxy start missing wired.yaml calm.yaml
    BASCULE_PROXY=/no/such/proxy start needless calm.yaml
    finish dying 3
    finish missing 3
    finish needless 0
    report dying.reports/wired.json '.verdict == "inconclusive"'
    is_valid report dying.reports/wired.json
    grep -q "'/no/such/proxy'" missing.err
    grep -q 'nothing was started' missing.err
    [ -z "$(ls -A missing.reports)" ]
    [ ! -s needless.err ]
}

@test "wire: a node that is killed behind lost packets is down, and comes back" {
    scenario unseen <<'YAML'
seed: 5
warmup: 200ms
duration: 2s
traffic: {rate: 50/s}
faults:
  - {at: 200ms, for: 1200ms, blackhole: primary}
  - {at: 500ms, for: 400ms, kill: primary}
YAML
    start unseen unseen.yaml
    finish unseen 0 3
    report unseen.reports/unseen.json '.runs[-1].faults[1] | .confirmed_by == "exit"
        and .effective_ms != null and .cleared_ms != null'
    report unseen.reports/unseen.json 'any(.reasons[]; .code == "fault_unconfirmed" or .code == "node_not_ready") | not'
}

# Without namespaces, and without the right to read packets, the relays are all that sees callers arrive. Where
# a load balancer drops their numbers they see that somebody comes, and not who: that is no sign of made-up answers.
@test "wire: callers whose numbers a load balancer drops have reached the nodes" {
    local port situations="$root/tests/situations"
    port=$(free_ports 3)
    cat >nameless.yaml <<YAML
name: nameless
seed: 1
duration: 3s
nodes:
  - {name: blue, port: $port, command: [$situations/server, "\$(address)", "\$(port)"]}
  - {name: green, port: $((port + 1)), command: [$situations/server, "\$(address)", "\$(port)"]}
services:
  - {name: lb, port: $((port + 2)), command: [$situations/balancer, "\$(address)", "\$(port)",
      "\$(address.blue):\$(port.blue)", "\$(address.green):\$(port.green)", forgets]}
client: {direct: "http://127.0.0.1:$((port + 2))"}
traffic: {rate: 30/s, requests: [{path: /items}]}
faults: [{at: 1s, for: 1s, delay: blue, by: 100ms}]
expect: {failed_requests: == 0}
YAML
    isolate=never
    [ "$(id -u)" -ne 0 ] || under=(setpriv --bounding-set -net_raw --inh-caps -net_raw)
    start nameless nameless.yaml
    finish nameless 0
    report nameless.reports/nameless.json 'passed and .runs[-1].faults[0].hits > 0'
}

@test "wire: cut_off: connections are taken and hear nothing, and what was sent arrives afterwards" {
    single cut <<'YAML'
duration: 3s
traffic: {rate: 20/s}
faults:
  - {at: 500ms, for: 2s, cut_off: primary}
YAML
    start cut --journal cut.yaml
    finish cut 0 3
    # shellcheck disable=SC2016 # jq's variables
    local holds='(map(select(.event == "fault_cleared"))[0]) as $cleared
        | map(select(.event == "attempt_end" and .outcome != "answer")) as $lost
        | ($lost | length) >= 10 and $cleared.hits >= 10 and all($lost[]; .outcome | IN("timeout", "deadline"))
        and any(.[]; .event == "executed" and .request == $lost[5].request)'
    journal cut "$holds"
    bascule simulate --journal -o cut.reports cut.yaml
    journal cut "$holds"
}

@test "wire: a pass says which node went past the proxy" {
    local moody="$root/tests/situations/moody, '\$(address)', '\$(port)'"
    scenario peers <<YAML
duration: 2s
nodes:
  - {name: first, command: [$moody, "peer=\$(address.second):\$(port.second)"]}
  - {name: second, command: [$moody]}
client: {health_check: {interval: 100ms}}
traffic: {rate: 20/s, requests: [{method: POST, path: /x, body: {id: "\$(request)"}}]}
faults: [{at: 500ms, for: 1s, cut_off: second}]
expect: {failed_requests: 0}
YAML
    start peers --port-base "$(free_ports 2)" peers.yaml
    finish peers 0 3
    report peers.reports/peers.json 'passed and (.notes | tostring | contains("did not touch what '"'first'"' asks"))'
}
