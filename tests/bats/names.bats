#!/usr/bin/env bats
# Names that move, as the C library and Node.js see them.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    unshare --user --map-root-user --net true 2>/dev/null || skip "namespaces are not permitted here"
}

move="{at: 300ms, name: db.local, to: backup-1}"

by_name() { # by_name NAME ARGUMENTS FAULTS
    scenario "$1" <<YAML
seed: 7
warmup: 300ms
duration: 2500ms
names: {db.local: primary}
client: {exec: [$python, $root/tests/tools/by_name.py, $2]}
traffic: {rate: 20/s}
faults: [$3]
expect: {failed_requests: == 0}
YAML
}

answers() { # answers NAME COUNT: the last so many that the client got.
    grep -hE '^[0-9.]+$|^nowhere' "out/$1.logs"/client*.log | tail -n "$2" | xargs
}

@test "a client that looks a name up once fails when it moves and the old node stops" {
    by_name once once "$move, {at: 500ms, kill: primary}"
    witnessed once
    report out/once.json '(.verdict == "fail" or is_busy) and .expectations[0].actual > 20
        and .runs[-1].faults[0].hits == 0'
}

@test "one that looks again passes, and the host keeps its resolver" {
    local before
    before=$(cat /etc/resolv.conf)
    by_name again again "$move, {at: 500ms, kill: primary}"
    witnessed again --repeat 2
    report out/again.json 'passed and (.runs[-1].faults[0] | .hits > 20 and .targets == ["primary"])'
    [ "$(answers again 2)" = "10.77.0.1 10.77.0.3" ]
    [ "$(cat /etc/resolv.conf)" = "$before" ]
}

@test "a move that nobody asked about is no pass" {
    by_name unasked once "$move"
    witnessed unasked
    report out/unasked.json 'is_busy or (.reasons | tostring | contains("nobody looked the name up"))'
}

@test "nor is one that was looked up, and that no caller followed" {
    by_name stayed idly "$move"
    witnessed stayed
    report out/stayed.json 'is_busy or (.reasons | tostring | contains("callers stayed with the old node"))'
}

@test "nor one that requests follow, and a stream does not" {
    by_name streamed again "$move"
    sed -i "s/^duration: .*/duration: 3s/
        s|rate: 20/s|&, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]|" streamed.yaml
    witnessed streamed
    report out/streamed.json 'is_busy or (.reasons | tostring | contains("callers stayed with the old node"))'
}

@test "a stream that follows a name there and back passes, but not if it is late" {
    by_name follows follows "${move%?}, for: 2700ms}"
    sed -i "s/^duration: .*/duration: 6s/
        s|rate: 20/s|&, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]|
        s/^expect: {/&stream_lost: 50, stream_duplicated: 50, switchover: 700ms, /" follows.yaml
    witnessed follows
    report out/follows.json passed
    for habit in lags lags-back; do
        sed "s/follows/$habit/" follows.yaml >"$habit.yaml"
        witnessed "$habit"
        report "out/$habit.json" 'is_busy or (.reasons | tostring | contains("still fed by the old node"))'
    done
}

@test "at servers of yours a pass says that nobody sees whether streams followed" {
    local server="[$python, $root/tests/situations/server, '\$(address)', '\$(port)', resumes=yes]"
    by_name unseen again "$move"
    sed -i "s|rate: 20/s|&, streams: [{kind: sse, path: /events, interval: 100ms}]|" unseen.yaml
    echo "nodes: [{name: primary, port: 8080, command: $server}, {name: backup-1, port: 8080, command: $server}]" \
        >>unseen.yaml
    witnessed unseen
    report out/unseen.json 'is_busy or (.notes | tostring | contains("whether streams followed"))'
}

@test "a move that is too short for all to follow passes with a note" {
    sed "s|\.\./|$root/tests/situations/|; s/^duration: .*/duration: 2s/; s/^expect: .*/expect: {failed_requests: 0}/
        s/^name: .*/name: brief/" "$root/tests/situations/lying/presence-name-that-writes-follow-late.yaml" >brief.yaml
    run bascule run --seed 1 -o out brief.yaml
    report out/brief.json 'is_busy or (.notes | tostring | contains("callers still came to the old node"))'
}

@test "so does one after which a rare entry of the mix does not come again" {
    sed "s|\.\./|$root/tests/situations/|; s/^duration: .*/duration: 5s/; s/^name: .*/name: rare/
        s|{path: /seats}, .*]|{path: /seats, weight: 100}, {path: /items}]|" \
        "$root/tests/situations/lying/presence-name-that-writes-follow-late.yaml" >rare.yaml
    run bascule run --seed 16 -o out rare.yaml # The second entry comes once, before the move.
    report out/rare.json 'is_busy or (.notes | tostring | contains("not seen to move every entry"))'
}

@test "a name leads nowhere for a while, and then where it led before" {
    by_name gone again "{at: 900ms, for: 600ms, name: db.local, to: nowhere}, $move,
        {at: 2s, name: db.local, to: primary}"
    witnessed gone
    report out/gone.json 'passed and [.runs[-1].faults[].targets[]] == ["primary", "backup-1", "backup-1"]'
    [ "$(answers gone 5)" = "10.77.0.1 10.77.0.3 nowhere 10.77.0.3 10.77.0.1" ] || report out/gone.json is_busy
}

@test "other faults tell nodes of one port apart, and certificates are for the name" {
    by_name mixed "again, \$(ca)" "{at: 100ms, blackhole: primary}, {at: 600ms, name: db.local, to: backup-1},
        {at: 100ms, delay: backup-1, by: 1ms}, {at: 2s, kill: primary}"
    echo "nodes: [{name: primary, stub: {tls: true}}, {name: backup-1, stub: {tls: true}}]" >>mixed.yaml
    sed -i "s|20/s|10/s|" mixed.yaml # On a busy machine the client cannot keep up with more handshakes.
    witnessed mixed
    report out/mixed.json 'passed and (is_busy or all(.runs[-1].faults[]; .hits != 0))'
    [ "$(answers mixed 2)" = "127.77.0.1 127.77.0.3" ]
}

@test "a node is told address and time to live, and of no other name; what is no question does no harm" {
    command -v node >/dev/null || skip "needs Node.js"
    cat >asks.mjs <<'JS'
import dgram from "node:dgram";
import dns from "node:dns/promises";
import http from "node:http";
for (const junk of ["", "hello", Buffer.alloc(12), Buffer.alloc(5000, 0xc0)]) {
    await new Promise((sent) => dgram.createSocket("udp4").send(junk, 53, "10.77.0.0", sent));
}
const asked = [dns.resolve4("db.local", {ttl: true}), dns.resolve6("db.local"), dns.resolve4("db.local.test")];
console.log(JSON.stringify(await Promise.all(asked.map((answer) => answer.catch((error) => error.code)))));
http.createServer((_, answer) => answer.end("ok")).listen(8080);
JS
    scenario asks <<'YAML'
warmup: 100ms
duration: 300ms
nodes: [{name: db}, {name: app, command: [node, asks.mjs]}]
names: {DB.local.: {to: db, ttl: 30s}}
faults: [{at: 0s, delay: db, by: 1ms}]
YAML
    passes out run asks.yaml
    grep -F '[[{"address":"10.77.0.1","ttl":30}],"ENODATA","ENOTFOUND"]' out/asks.logs/app.log
}

@test "without a network of its own there are no names" {
    by_name host again ""
    run bascule run --isolate never host.yaml
    [[ $output == *"names need namespaces"* ]]
    run -2 bascule monitor host.yaml
    [[ $output == *"use 'bascule run'"* ]]
}

@test "a move that the next one cuts short is no failure, and the advice lets the run pass" {
    local name=presence-name-that-all-follow-to-a-third-node
    local short=(run --seed 1 -o out --set faults.0.at=2500ms "$root/tests/situations/honest/$name.yaml")
    run -3 bascule "${short[@]}"
    report "out/$name.json" 'is_busy or (.reasons | tostring | contains("the move was over after"))'
    run bascule "${short[@]}" --set 'expect={failed_requests: 0}' --set 'faults.1.expect={switchover: < 1s}'
    report "out/$name.json" 'is_busy or .verdict == "pass"'
}

@test "a run tells if a name was followed only by a restart of the balancer" {
    scenario restarted <<YAML
seed: 7
duration: 5s
names: {db.local: primary}
services: [{name: lb, port: 8090,
  command: [$root/tests/situations/nginx, \$(dir), \$(port), "db.local:8080", "db.local:8080"]}]
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s}
faults: [$move, {at: 2s, restart: lb}]
expect: {downtime: < 2s}
YAML
    witnessed restarted
    report out/restarted.json 'is_busy or (.notes | tostring | contains("looks the name up by itself"))'
}
