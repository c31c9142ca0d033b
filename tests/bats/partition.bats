#!/usr/bin/env bats
# Partitions: what nodes see of each other while callers see nothing, asked in the nodes' own networks.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

can_isolate() {
    unshare --user --map-root-user --net true 2>/dev/null
}

# All runs that are watched take their seconds together.
setup_file() {
    use_build
    can_isolate || return 0
    begin_early
    watch cut "partition: primary" primary backup-1 backup-2
    watch pair "partition: [a, b]" a b c d
    watch groups "partition: a, groups: [[b, c], [a], [d]]" a b c d e
    watch inward "partition: primary, direction: in" primary backup-1 backup-2
    watch outward "partition: primary, direction: out, groups: [[primary], [backup-1]]" primary backup-1 backup-2
    hold=6s duration=9s second_fault="{at: 1500ms, for: 500ms, kill: backup-1}" \
        watch back "partition: backup-1" primary backup-1 backup-2
}

teardown_file() {
    [ -z "${early_mark:-}" ] || end_early
}

setup() {
    begin_test
    isolate=always
    can_isolate || skip "namespaces are not permitted here"
}

# watched NAME FAULT NODE...: writes the scenario of a run whose nodes have a witness each, and that does not
# begin before these reach each other; and the stub that brings its witness.
#
# A connection that was silent for 2.2 s tries again 0.8 s later. Only probes bring a killed node back, since a
# caller's trial of it would count as two switches.
watched() {
    local name=$1 fault=$2 node
    shift 2
    {
        echo "seed: 7"
        echo "warmup: 1s"
        echo "duration: ${duration:-6s}"
        echo "traffic: {rate: 50/s}"
        echo "client: {eject_for: 30s, health_check: {interval: 200ms, timeout: 2s}}"
        echo "nodes:"
        for node; do
            echo "  - {name: $node}"
        done
        echo "services:"
        echo "  - name: gate"
        echo "    port: 8090"
        echo "    command: [$python, $root/tests/tools/between_nodes.py, gate, '$#', $PWD/$name.witnesses, \$(port)]"
        echo "    ready: {within: 60s}"
        echo "faults:"
        echo "  - {at: 300ms, for: ${hold:-2200ms}, $fault}"
        [ -z "${second_fault:-}" ] || echo "  - $second_fault"
        echo "expect: {failed_requests: == 0, switches: == 0}"
    } | scenario "$name"
    mkdir "$name.witnesses"
    cat >"$name.stub" <<SH
#!/bin/sh
"$python" "$root/tests/tools/between_nodes.py" watch $# "$PWD/$name.witnesses" 3>&- 4>&- &
exec "$BUILD/bascule-stub"
SH
    chmod +x "$name.stub"
}

# watch NAME FAULT NODE...: starts it beside the tests.
watch() {
    watched "$@"
    BASCULE_STUB=$PWD/$1.stub isolate=always start_early "$1" --journal "$1.yaml"
}

# lost NAME FROM>TO...: during the fault all packets vanished between these, and none between others; callers
# noticed nothing, and when it was over all was well again. Witnesses of a busy machine miss things: then nobody can
# tell.
lost() {
    local name=$1
    shift
    finish_early "$name" 0
    if "$python" "$root/tests/tools/cut_off.py" "$name.reports/$name.journal.jsonl" "$name.witnesses" >lost &&
        diff lost - <<<"$*" &&
        report "$name.reports/$name.json" 'passed and all(.expectations[]; .actual == 0)
            and (.runs[-1].faults[0] | .confirmed_by == "rule" and .hits > 0)'; then
        return
    fi
    ! are_busy "$name.reports" || skip "the machine is too busy to tell"
    return 1
}

@test "partition: run after run in one network" {
    scenario again <<'YAML'
seed: 7
repeat: 3
warmup: 100ms
duration: 1s
traffic: {rate: 100/s}
faults:
  - {at: 100ms, for: 100ms, partition: minority}
expect: {failed_requests: == 0}
YAML
    start again again.yaml
    finish again 0
    report again.reports/again.json 'passed and (.runs | map(select(.rerun_of == null)) | length == 3)
        and all(.runs[].faults[0]; .confirmed_by == "rule") and .expectations[0].actual == 0'
}

# networks_left FILE: processes that live in a network of the list.
networks_left() {
    readlink /proc/[0-9]*/ns/net | grep -Fxf "$1"
}

@test "partition: nothing is left, not even after SIGKILL of the harness" {
    local pid
    hold=40s duration=60s watched killed "partition: primary" primary backup-1 backup-2
    BASCULE_STUB=$PWD/killed.stub start killed killed.yaml
    wait_until "$patience_s" grep -qr 'silent$' killed.witnesses
    for pid in $(stubs killed); do
        readlink "/proc/$pid/ns/net"
    done >networks
    [ "$(sort -u networks | wc -l)" -eq 3 ]
    kill -KILL "${pid_of[killed]}"
    finish killed 137
    wait_until "$patience_s" is_gone
    run -1 networks_left networks
}

@test "partition: an ordinary user needs no rights" {
    [ "$(id -u)" -eq 0 ] || skip "every test here runs as an ordinary user"
    scenario plain <<'YAML'
seed: 7
warmup: 200ms
duration: 1s
traffic: {rate: 100/s}
faults:
  - {at: 400ms, for: 300ms, partition: minority}
expect: {failed_requests: == 0}
YAML
    local folder
    folder=$(mktemp -d)
    cp plain.yaml "$folder"
    chmod 777 "$folder"
    setpriv --reuid=65534 --regid=65534 --clear-groups test -x "$program" ||
        skip "the programs are where an ordinary user cannot start them"
    setpriv --reuid=65534 --regid=65534 --clear-groups env BASCULE_TEST_MARK="$mark.plain." \
        "$program" run -o "$folder/reports" "$folder/plain.yaml" || are_busy "$folder/reports"
    report "$folder/reports/plain.json" '.runs[0].faults[0].confirmed_by == "rule"'
    rm -r "$folder"
}

@test "partition: a node reaches a service in spite of its own network" {
    cat >node.py <<'PY'
import socket, sys, time
me, port, service, service_port = sys.argv[1:]
said = b""
while said != b"here":
    try:
        with socket.create_connection((service, int(service_port)), timeout=1) as told:
            said = told.recv(4)
    except OSError:
        time.sleep(0.02)
server = socket.create_server((me, int(port)))
while True:
    server.accept()
PY
    cat >service.py <<'PY'
import socket, sys
server = socket.create_server((sys.argv[1], int(sys.argv[2])))
while True:
    caller, _ = server.accept()
    caller.sendall(b"here")
    caller.close()
PY
    scenario served <<YAML
warmup: 100ms
duration: 1s
traffic: {rate: 0/s}
nodes:
$(for name in a b; do
        echo "  - {name: $name, port: 808$((36#$name - 10)), command: [$python, node.py, \$(address), \$(port), \$(address.teller), \$(port.teller)]}"
    done)
services: [{name: teller, port: 8090, command: [$python, service.py, \$(address), \$(port)]}]
faults: [{at: 100ms, for: 500ms, partition: a}]
YAML
    start served served.yaml
    finish served 3
    report served.reports/served.json 'codes == ["no_traffic"]'
}

@test "partition: a node that listens on another port of its network is not ready" {
    scenario moved <<'YAML'
warmup: 100ms
duration: 1s
faults: [{at: 100ms, for: 500ms, partition: primary}]
YAML
    PORT_OFFSET=1 BASCULE_STUB=$root/tests/tools/lying_stub.py start moved moved.yaml
    finish moved 3
    report moved.reports/moved.json "any(.reasons[]; .code == \"node_not_ready\"
        and (.text | test(\"^node '.*' says it is ready, but nothing listens on port 808[012]$\")))"
    report moved.reports/moved.json '.runs[0].metrics.requests == 0'
}

@test "partition: the cut off node and the others exchange nothing; callers reach all; then all passes" {
    lost cut "backup-1>primary" "backup-2>primary" "primary>backup-1" "primary>backup-2"
}

@test "partition: of several targets, cut off together; nobody else is" {
    lost pair "a>c" "a>d" "b>c" "b>d" "c>a" "c>b" "d>a" "d>b"
    report pair.reports/pair.json '.runs[0].faults[0].targets == ["a", "b"]'
}

@test "partition: groups, and a node in none" {
    lost groups "a>b" "a>c" "a>d" "b>a" "b>d" "c>a" "c>d" "d>a" "d>b" "d>c"
}

@test "partition: one way, only packets to the target vanish" {
    lost inward "backup-1>primary" "backup-2>primary"
}

@test "partition: one way, only packets from the target vanish" {
    lost outward "primary>backup-1"
}

@test "partition: a killed node comes back to its network, cut off as before" {
    lost back "backup-1>backup-2" "backup-1>primary" "backup-2>backup-1" "primary>backup-1"
    report back.reports/back.json '.runs[-1].faults | map(.confirmed_by) == ["rule", "exit"]'
}

# A socket of UDP that connects sends nothing: it only asks for a route.
@test "partition: a node need not wait for a name server outside, and still finds its own address" {
    cat >routes <<'PYTHON'
import errno, socket
for place in ("192.0.2.1", 53), ("192.0.2.1", 80), ("10.77.0.0", 53):
    print(errno.errorcode.get(socket.socket(type=socket.SOCK_DGRAM).connect_ex(place), "routed"))
PYTHON
    scenario asks <<YAML
duration: 1s
nodes:
  - {name: a}
  - name: b
    command: [sh, -c, "$python $PWD/routes >$PWD/found; exec $root/tests/situations/server \$(address) \$(port)"]
faults: [{at: 200ms, partition: b}]
YAML
    bascule run --isolate=always -o out asks.yaml || true
    [ "$(xargs <found)" = 'ENETUNREACH routed routed' ]
}
