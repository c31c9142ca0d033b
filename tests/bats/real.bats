#!/usr/bin/env bats
# Other people's programs under test: what their scenarios in scenarios/real (which tests/scenarios runs) cannot show.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    # Debian's python3, which starts at once, and where Debian puts haproxy and nginx.
    PATH=$root/tests/tools/system-python:$PATH:/usr/sbin
    mkdir private
    export TMPDIR=$PWD/private
}

# cluster NAME: a cluster of etcd under load, once all three serve; its peers get ports that are free.
cluster() {
    local name=$1 peers
    command -v etcd >/dev/null || skip "etcd is not installed"
    peers=$(free_ports 3)
    sed -e "s/1238\([012]\)/@\1/g; s/@0/$peers/g; s/@1/$((peers + 1))/g; s/@2/$((peers + 2))/g" \
        -e 's/^      <<: &settings/&\n        BASCULE_TEST_MARK: from-environment/' \
        "$root/scenarios/real/etcd-leader-killed.yaml" >"$name.yaml"
    start "$name" --port-base "$(free_ports 3)" "$name.yaml"
    are_serving() {
        [ "$(grep -ls 'ready to serve client requests' "$name".reports/*.logs/etcd-?.log | wc -l)" -eq 3 ]
    }
    wait_until "$patience_s" are_serving
    [ "$(marked "$name" | wc -l)" -ge 4 ]
}

is_empty() { # is_empty FOLDER
    [ -z "$(ls -A "$1")" ]
}

nothing_listens() { # nothing_listens FILE: on none of the ports that were given
    local port used
    used=" $(used_listeners | tr '\n' ' ')"
    while read -r port; do
        [[ $used != *" $(printf %04X "$port") "* ]] || return 1
    done <given
}

used_listeners() {
    awk 'FNR > 1 && $4 == "0A" { sub(/.*:/, "", $2); print $2 }' /proc/net/tcp
}

@test "real: nothing is left of a cluster after an interrupt, in namespaces and on the host" {
    local name
    for isolate in auto never; do
        name=interrupted-$isolate
        cluster "$name"
        kill -INT "${pid_of[$name]}"
        finish "$name" 130
        is_gone "$name"
        is_empty private
        nothing_listens
    done
}

@test "real: nothing is left of a cluster whose harness was killed, in namespaces and on the host" {
    local name
    for isolate in auto never; do
        name=killed-$isolate
        cluster "$name"
        [ "$isolate" = auto ] || ! is_empty private
        kill -KILL "${pid_of[$name]}"
        finish "$name" 137
        wait_until "$patience_s" is_gone "$name"
        wait_until "$patience_s" is_empty private
        wait_until "$patience_s" nothing_listens
    done
}

@test "real: a program that is missing skips its scenario, with the reason" {
    PATH=/usr/bin:/bin
    command -v haproxy >/dev/null && skip "haproxy is where programs of everybody are"
    run -77 --separate-stderr bascule run -o skipped "$root/scenarios/real/haproxy-tuned-kill.yaml"
    [[ $output == *"haproxy"* ]]
    jq -e '.verdict == "skipped" and (.reasons[0].text | test("haproxy"))' skipped/haproxy-tuned-kill.json
}

# A load balancer that finds its servers down begins the run by believing it.
@test "real: what the client asks is started once all others are ready" {
    cat >front.py <<'PY'
import http.server, socket, sys

class Answer(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(204)
        self.end_headers()

for port in sys.argv[2:]:
    socket.create_connection(("127.0.0.1", int(port)))
http.server.ThreadingHTTPServer(("127.0.0.1", int(sys.argv[1])), Answer).serve_forever()
PY
    scenario front <<YAML
seed: 7
warmup: 200ms
duration: 300ms
nodes:
  - {name: a, stub: {start_delay: 1s}}
  - {name: b}
services:
  - {name: front, port: 8090, command: [$python, front.py, "\$(port)", "\$(port.a)", "\$(port.b)", "\$(port.other)"]}
  - {name: other, port: 8091, command: [$python, front.py, "\$(port)"]}
client: {direct: "http://127.0.0.1:8090"}
traffic: {rate: 20/s}
expect: {failed_requests: == 0}
YAML
    sed -i 's/\[\(.*\)front.py, \(.*\)\]}/[\1front.py, \2], env: {BASCULE_TEST_MARK: from-environment}}/' front.yaml
    isolate=auto
    start front front.yaml
    finish front 0
}

# installed PROGRAM...: skips the test where one is missing.
installed() {
    local program
    for program in "$@"; do
        command -v "$program" >/dev/null || skip "$program is not installed"
    done
}

# repeats FOLDER BALANCER METHODS: requests with exactly these methods reached more than one of three servers, while one
# of them was frozen for 2 s behind the balancer, configured as in FOLDER.
repeats() {
    local mix="" method found
    for method in GET HEAD PUT DELETE POST PATCH; do
        mix+="{method: $method, path: /api/raft/status}, "
    done
    bascule run --journal -o "$1/reports" --set duration=4s --set faults.0='{at: 1s, for: 2s, pause: primary}' \
        --set traffic="{rate: 400/s, requests: [$mix]}" --set expect='{requests: above 0}' \
        "$1/$2-tuned-hang.yaml" || true # only the servers' logs matter
    found=$(last_run "$1/reports/$2-tuned-hang.journal.jsonl" |
        jq -nr '[inputs | select(.event == "executed" and .request != null)]
            | group_by(.request) | map(select(length > 1)[0].method) | unique | join(" ")')
    echo "$1: repeated: $found; expected: $3"
    [ "$found" = "$3" ]
}

# moves SCENARIO [BODY]: a POST that a killed server refuses is made by another one, once. Those may fail that were
# on their way, however many they are, and one that finds a dead connection before the balancer does.
moves() {
    local stub='stub: {routes: [{post: /orders, body: ok}]}'
    passes moved run --journal --set duration=3s --set faults.0='{at: 1s, kill: primary}' \
        --set nodes="[{name: primary, $stub}, {name: backup-1, $stub}, {name: backup-2, $stub}]" \
        --set traffic.requests="[{method: POST, path: /orders${2:+, body: $2}}]" \
        --set expect='{duplicates: 0, success_ratio: at least 80%}' "$root/scenarios/real/$1.yaml"
    last_run "moved/$1.journal.jsonl" | jq -se 'first(.[] | select(.event == "fault_effective").at) as $dead
        | [.[] | select(.event == "request" and .at > $dead).request] as $later
        | $later - [.[] | select(.event == "request_end" and .outcome == "answer" and .status < 500).request]
        | debug | length <= 1 and ($later | length) > 20'
}

# The blocks for HAProxy in the manual, as 1.cfg and 2.cfg.
configurations() {
    awk '/^```/ { if (text ~ /\nfrontend /) printf "%s", text > (++count ".cfg"); text = ""; next }
        { text = text $0 "\n" }' "$root/docs/your-servers.md"
}

all_methods="DELETE GET HEAD PATCH POST PUT"

@test "real: after a silence HAProxy sends everything again, and only GET and HEAD with disable-l7-retry" {
    installed haproxy
    cp -R "$root/scenarios/real" tuned
    cp -R tuned loose
    sed -i '/disable-l7-retry/d' loose/haproxy/tuned.cfg
    repeats tuned haproxy "GET HEAD"
    repeats loose haproxy "$all_methods"
    # As the manual recommends it.
    configurations
    cp -R tuned manual
    sed 's/BLUE/PRIMARY/; s/GREEN/BACKUP_1/; s|GET /$|&api/health|' 2.cfg >manual/haproxy/tuned.cfg
    repeats manual haproxy "GET HEAD"
    moves haproxy-tuned-kill seat=A1
}

@test "real: after a silence nginx sends PUT and DELETE again, and POST and PATCH only with non_idempotent" {
    installed nginx
    cp -R "$root/scenarios/real" tuned
    cp -R tuned loose
    sed -i 's/proxy_next_upstream /&non_idempotent /' loose/nginx/tuned.conf
    repeats tuned nginx "DELETE GET HEAD PUT"
    repeats loose nginx "$all_methods"
    moves nginx-defaults-kill seat=A1
}

@test "real: after a silence Caddy sends nothing but GET again" {
    installed caddy
    cp -R "$root/scenarios/real" tuned
    repeats tuned caddy GET
    # Caddy 2.6 has closed a body by its second try, and blames the second server for that.
    moves caddy-tuned-kill
}

# behind NAME CONFIGURATION FAULT: the manual's behind.yaml with another fault, and no longer than it needs.
behind() {
    sed "s/^name: .*/name: $1/; s/haproxy.cfg/$2/; s/kill: blue/$3: blue/; s/^duration: .*/duration: 7s/" \
        behind.yaml >"$1.yaml"
}

@test "real: the examples of the manual end as it says" {
    local name
    installed haproxy etcd
    "$root/tests/docs" taken "$root/docs/your-servers.md"
    cd taken/your-servers
    configurations
    behind defaults 1.cfg kill
    behind tuned 2.cfg kill
    behind frozen 2.cfg pause
    bascule run -j 3 {mine,defaults,tuned,frozen,writes-survive}.yaml || true
    for name in mine defaults tuned frozen writes-survive; do
        # The others may have been too loud.
        [ "$(jq -r .verdict "reports/$name.json")" != inconclusive ] || bascule run "$name.yaml" || true
    done
    [ "$(jq -r .verdict reports/{mine,defaults,tuned,frozen,writes-survive}.json | xargs)" = "pass fail pass pass pass" ]
}

@test "real: HAProxy runs with what Debian configures, but for the lines that the manual names" {
    installed haproxy
    [ -e /etc/haproxy/haproxy.cfg ] || skip "Debian's haproxy.cfg is not there"
    cp -R "$root/scenarios/real" .
    sed '/^defaults/,$d; /^[[:blank:]]*\(user\|group\|stats socket\) /d' /etc/haproxy/haproxy.cfg >global
    grep chroot global
    cat global "$root/scenarios/real/haproxy/tuned.cfg" >real/haproxy/tuned.cfg
    passes served run --set duration=1s --set faults='[]' --set expect='{failed_requests: 0}' real/haproxy-tuned-kill.yaml
}
