#!/usr/bin/env bats
# The shipped adapters with the real clients that they drive: installed from their lock files, checked against
# the protocol, and run in their own scenarios.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

# One npm install for all runs of the tests, as long as the lock file is the same. What an adapter lacks stands
# in NAME.lacks then.
setup_file() {
    use_build
    # The system's python, since the package is the system's.
    export PATH=$root/tests/tools/system-python:$PATH
    export clients=$BATS_FILE_TMPDIR/clients
    mkdir -p "$clients"
    tar -C "$root/clients" --exclude=node_modules --exclude=__pycache__ -cf - . | tar -C "$clients" -xf -
    prepare_node apiservice
    prepare_node elastic
    /usr/bin/python3 -c 'import urllib3' 2>/dev/null || echo "python3-urllib3 is not installed" >"$clients/python.lacks"
    has_programs curl jq || echo "curl or jq is not installed" >"$clients/curl.lacks"
}

has_programs() { # has_programs NAME...
    local name
    for name in "$@"; do
        command -v "$name" >/dev/null || return 1
    done
}

prepare_node() { # prepare_node NAME
    local folder=$BUILD/clients/$1 why
    if why=$(timeout 200 "$root/tests/browser/install" "$clients/$1" "$folder" 2>&1); then
        ln -s "$folder/node_modules" "$clients/$1"
    else
        echo "${why:-npm took too long}" >"$clients/$1.lacks"
    fi
}

# needs NAME: skips the test, and says why, if the adapter cannot run here.
needs() {
    [ ! -e "$clients/$1.lacks" ] || skip "$(cat "$clients/$1.lacks")"
}

# words_of NAME: program and arguments, as its scenario has them.
words_of() {
    sed -n 's/^  exec: \[\(.*\)\]$/\1/p' "$clients/$1/kill.yaml"
}

# speaks NAME MISSING...: it passes the check, and lacks exactly these; but nothing is said about
# concurrency, which depends on the machine where each request is a process. `given`: more words for it.
given=()
speaks() {
    needs "$1"
    local words tries=0
    IFS=', ' read -ra words < <(words_of "$1")
    until (cd "$clients/$1" && bascule client-check -- "${words[@]}" "${given[@]}") >out 2>err; do
        cat out err
        # A busy machine may need longer than the time that it gives.
        if ! grep -qE '^FAIL.* (within 10 s|2 s later)' out || [ $((++tries)) -eq 3 ]; then
            return 1
        fi
    done
    shift
    diff <(awk '/^MISSING/ && $2 != "concurrent" { print $2 }' out | sort) <(printf '%s\n' "$@" | sort)
}

@test "clients: apiservice speaks the protocol" {
    speaks apiservice cancel
}

@test "clients: elastic speaks the protocol" {
    speaks elastic reset streams switch
}

@test "clients: python speaks the protocol" {
    speaks python cancel reset streams
}

@test "clients: curl speaks the protocol" {
    speaks curl cancel reset status streams switch telemetry
}

modules=$BATS_TEST_DIRNAME/../clients/modules

@test "clients: apiservice drives a module whose monitor asks all nodes" {
    given=("module=$modules/monitored.ts")
    speaks apiservice cancel streams
}

@test "clients: apiservice announces no telemetry where no mark can be seen" {
    given=("module=$modules/hidden.ts" request=request status=monitor fields.healthy=etat.mot=disponible)
    speaks apiservice cancel reset streams switch telemetry
    grep -q 'no feature "telemetry"' err
}

# What a person learns of it: the healthy nodes were marked, and why.
@test "clients: marks of healthy nodes are counted, of a module whose monitor asks all nodes" {
    needs apiservice
    scenario marks <<YAML
seed: 7
warmup: 2s
duration: 7s
client:
  exec: [node, $clients/apiservice/adapter.mjs]
  options: {module: $modules/monitored.ts, env: {VITE_ATTEMPT_MS: 1500}}
traffic: {rate: 20/s}
faults: [{at: 1s, for: 5s, pause: primary}]
expect: {wrong_ejections: == 0}
YAML
    start marks --journal marks.yaml --port-base "$(free_ports 3)"
    finish marks 0 1 3
    # This module never returns to a node, also if it was only the first answer of a busy machine that came late.
    if jq -es 'any(.event == "belief" and .node == "primary" and .why == "timeout" and .at < 1e9)' \
        marks.reports/marks.journal.jsonl >/dev/null; then
        skip "the machine is too busy: the client had left the primary before the fault"
    fi
    report marks.reports/marks.json '.verdict != "pass"'
    report marks.reports/marks.json '.runs[-1].metrics.wrong_ejections > 0'
    grep '"event":"belief"' marks.reports/marks.journal.jsonl >beliefs
    grep -q '"node":"primary".*"why":"timeout"' beliefs
    grep -q '"node":"backup-1".*"why":"timeout of primary"' beliefs
}

# ---- Adapters beside nodes that behave as they are told (tests/clients/drive.mjs) ----

get='{"op": "request", "method": "GET", "path": "/x", "headers": {"X-Request-Id": "0-1"}}'

# drive NAME PLAY [WORD...]: what its lines say is in `said`.
drive() {
    needs "$1"
    local name=$1 play=$2 words
    shift 2
    IFS=', ' read -ra words < <(words_of "$name")
    (cd "$clients/$name" && bascule_test_node "$play" "${words[@]}" "$@") >said 2>log || {
        cat said log
        return 1
    }
}

# With the mark of this test, so that what it leaves behind is seen.
bascule_test_node() {
    BASCULE_TEST_MARK="$mark.drive." "$root/tests/tools/punctual" node "$root/tests/clients/drive.mjs" "$@" 3>&- 4>&-
}

# said FILTER: exactly the lines on stdin come out of it.
said() {
    diff <(jq -rc "$1" said) -
}

@test "clients: apiservice tells each mark, also those that are wiped at once" {
    drive apiservice "{\"nodes\": [\"fails\", \"fails\", \"fails\"], \"orders\": [[$get]]}" "module=$modules/monitored.ts"
    said 'select(.ev == "node") | "\(.name) \(.state) \(.why) \(.failures)"' <<'LINES'
primary failed status 1
backup-1 failed status 1
backup-2 failed status 1
primary healthy no longer marked 1
backup-1 healthy no longer marked 1
backup-2 healthy no longer marked 1
LINES
}

@test "clients: apiservice says why a node was marked, also if it was for another one's failure" {
    drive apiservice "{\"nodes\": [\"hangs\", \"ok\", \"ok\"], \"options\": {\"env\": {\"VITE_ATTEMPT_MS\": 1000}},
        \"orders\": [[$get, $get]]}" "module=$modules/monitored.ts"
    said 'select(.why) | "\(.name) \(.state) \(.why)"' <<'LINES'
primary failed timeout
backup-1 failed timeout of primary
LINES
    drive apiservice "{\"nodes\": [\"refuses\", \"ok\"], \"orders\": [[$get]]}"
    said 'select(.why) | "\(.name) \(.state) \(.why)"' <<<'primary failed refused'
}

@test "clients: apiservice hears the marks of a module that lets nobody read them" {
    # The third failure marks; the fourth request finds the node in use again.
    drive apiservice "{\"nodes\": [\"fails\", \"ok\"], \"options\": {\"env\": {\"VITE_REST_MS\": 0}},
        \"orders\": [[$get], [$get], [$get], [$get], [{\"op\": \"status\"}]]}" \
        "module=$modules/sealed.ts" request=get mark=eject status=health
    said 'select(.why) | "\(.name) \(.state) \(.why)"' <<'LINES'
primary failed status
primary healthy no longer marked
LINES
    # What the module asks beside them is no attempt of a caller.
    said 'select(.ev == "response") | "\(.attempts) \(.node) \(.length)"' <<'LINES'
2 backup-1 15
2 backup-1 15
2 backup-1 15
2 backup-1 15
LINES
    said 'select(.seen).seen | map(select(.id)) | length' <<<8
}

@test "clients: apiservice reads the marks from a status that asks nobody" {
    cat >listed.ts <<'TS'
const { VITE_API_BASE_URL: first, VITE_API_BACKUP_URLS: others } = import.meta.env;
const nodes = [first, ...others.split(',')].map((url: string, id: number) => ({ id, url, up: true }));
export const api = {
    status: () => nodes,
    async fetchWithFailover(path: string, options: RequestInit) {
        for (const node of [...nodes.filter(({ up }) => up), ...nodes.filter(({ up }) => !up)]) {
            const answer = await fetch(node.url + path, options).catch(() => undefined);
            node.up = answer !== undefined && answer.status < 500;
            if (node.up) return answer;
        }
    },
};
TS
    # All have failed, and the first one asked is well again.
    drive apiservice "{\"nodes\": [\"fails once\", \"refuses\"], \"orders\": [[$get], [$get], [{\"op\": \"status\"}]]}" \
        "module=$PWD/listed.ts" status=status
    said 'select(.why) | "\(.name) \(.state) \(.why)"' <<'LINES'
primary failed status
backup-1 failed refused
primary healthy no longer marked
LINES
}

@test "clients: apiservice knows the nodes in many shapes of a status" {
    has_programs node || skip "node is not installed"
    node "$root/tests/clients/shapes.mjs"
}

@test "clients: apiservice fails the caller whose success a module treats otherwise than the first" {
    cat >moody.js <<'JS'
const read = (answer) => answer.text();
const leave = (answer) => ((window.location = '/login'), read(answer));
const manners = [read, (answer) => answer, () => [], leave, read];
export async function fetchWithFailover(path, options) {
    const answer = await fetch(import.meta.env.VITE_API_BASE_URL + path, options);
    return manners.shift()(answer);
}
JS
    drive apiservice "$(jq -c '{nodes: ["ok"], orders: [range(5) as $n | [.]]}' <<<"$get")" "module=$PWD/moody.js"
    said 'select(.ev | IN("error", "response")) | .status // (.reason | scan("a Response|without reading|/login"))' \
        <<<$'200\na Response\nwithout reading\n/login\n200'
}

@test "clients: apiservice sees a page leave by a part of its address, or later after a failover" {
    cat >leaving.js <<'JS'
let wake;
const later = (to) => new Promise((resolve) => (wake = resolve)).then(() => (location.href = to));
const deeds = [
    () => void later('/next'),
    () => wake(),
    () => (location.hash = '#/login'),
    (again) => (later('/login'), again()),
    () => wake(),
    () => {},
];
export async function fetchWithFailover(path, options) {
    const ask = () => fetch(import.meta.env.VITE_API_BASE_URL + path, options);
    await deeds.shift()(ask);
    return ask();
}
JS
    drive apiservice "$(jq -c '{nodes: ["ok"], orders: [range(6) as $n | [.]]}' <<<"$get")" "module=$PWD/leaving.js"
    said 'select(.ev | IN("error", "response")) | .status // (.reason | scan("#?/login"))' \
        <<<$'200\n200\n#/login\n200\n/login\n200'
}

@test "clients: apiservice tells the failure that a module returns from one that a node's body holds" {
    has_programs node || skip "node is not installed"
    node "$root/tests/clients/returns.mjs"
}

@test "clients: apiservice refuses an option that names nothing" {
    needs apiservice
    run ! drive apiservice '{"nodes": ["ok"]}' mark=markNode
    grep -q 'mark: the service in .* has no markNode' log
    run ! drive apiservice '{"nodes": ["ok"]}' makr=markNode
    grep -q 'makr=markNode: say NAME=VALUE' log
}

@test "clients: a module that writes much leaves a small log, which says what is missing" {
    cat >loud.js <<'JS'
export const api = {
    async fetchWithFailover(path, options) {
        for (let i = 0; i < 3000; i++) {
            console.error('the same', new Error('again'));
            console.warn('another one:', i, { much: 'x'.repeat(2000) });
        }
        return fetch(import.meta.env.VITE_API_BASE_URL + path, options);
    },
};
JS
    drive apiservice "{\"nodes\": [\"ok\"], \"orders\": [[$get]]}" "module=$PWD/loud.js"
    [ "$(stat -c %s log)" -lt 60000 ]
    grep -q 'left out: the same [0-9]* times more within a second: the same Error: again' log
    grep -q 'left out: [0-9]* other texts within a second' log
    # Its lines are those of the module, not of a bundle.
    grep -q "$PWD/loud.js:4:" log
}

# answers_fully NAME: what a response may say besides. Short JSON is told unasked.
answers_fully() {
    local body='{"status":"UP"}'
    drive "$1" "{\"nodes\": [\"ok\"], \"orders\": [[${get%?}, \"want\": \"body\"}], [$get]]}"
    said 'select(.ev == "response") | "\(.status) \(.type) \(.length) \(.body)"' <<LINES
200 application/json; charset=utf-8 15 $body
200 application/json; charset=utf-8 15 $body
LINES
    drive "$1" "{\"nodes\": [\"moved\"], \"orders\": [[$get]]}"
    said 'select(.ev == "response") | "\(.status) \(.length) \(.location | sub("http://[^/]*"; ""))"' <<<'302 0 /elsewhere'
}

@test "clients: apiservice tells type, length, body and target of an answer" {
    answers_fully apiservice
}

@test "clients: elastic tells type, length, body and target of an answer" {
    answers_fully elastic
}

@test "clients: python tells type, length, body and target of an answer" {
    answers_fully python
}

@test "clients: curl tells type, length, body and target of an answer" {
    answers_fully curl
}

has_said() { # has_said COUNT
    [ "$(wc -l <said)" -ge "$1" ]
}

# A file stands in for the node. Each answer is more than a pipe holds, and the pipe is read byte by byte.
@test "clients: curl keeps long answers apart that end at once" {
    needs curl
    seq -s € 15000 >long
    : >said
    {
        jq -nc --arg url "file://$PWD" '{op: "start", nodes: [{name: "a", url: $url}]},
            {op: "request", id: range(6), method: "GET", path: "/long", headers: {A: "b"}, want: "body"}'
        wait_until 60 has_said 7
    } | "$clients/curl/adapter" | dd bs=1 status=none >said
    jq -se --rawfile long long 'map(select(.body == $long)) | length == 6' said
}

@test "clients: elastic fails a caller where its library throws, and answers a HEAD" {
    drive elastic "{\"nodes\": [\"garbled\"], \"orders\": [[$get], [${get/GET/HEAD}]]}"
    said 'select(.ev | IN("error", "response")) | .status // (.reason | test("Deserialization"))' <<<$'true\n200'
}

@test "clients: elastic fails a caller whose 200 comes from another product" {
    drive elastic "{\"nodes\": [\"ok\"], \"options\": {\"productCheck\": \"Elasticsearch\"}, \"orders\": [[$get]]}"
    said 'select(.ev | IN("error", "response")) | .ev' <<<error
}

@test "clients: curl does not mend JSON by cutting it at a NUL" {
    drive curl "{\"nodes\": [\"padded\"], \"orders\": [[$get]]}"
    said 'select(.ev == "response") | .body | tojson' <<<'"[1]\u0000\u0000"'
}

@test "clients: curl tells the length of what it has unpacked" {
    drive curl "$(jq -c '{nodes: ["packed"], orders: [[.headers["Accept-Encoding"] = "gzip"]]}' <<<"$get")"
    said 'select(.ev == "response") | .length' <<<5000
}

@test "clients: each adapter tells a short text unasked, and no picture" {
    local name
    for name in curl python elastic apiservice; do
        drive "$name" "{\"nodes\": [\"page\", \"page\", \"page\"], \"orders\": [[$get]]}"
        said 'select(.ev == "response") | .body' <<<'<p>Hello'
        drive "$name" "{\"nodes\": [\"picture\", \"picture\", \"picture\"], \"orders\": [[$get]]}"
        said 'select(.ev == "response") | .body' <<<null
    done
}

@test "clients: each adapter tells how often it asked for a caller that failed" {
    local name
    for name in curl python elastic apiservice; do
        drive "$name" "{\"nodes\": [\"refuses\", \"refuses\", \"refuses\"], \"orders\": [[$get]]}"
        said 'select(.ev == "error") | "\(.reason) \(.attempts >= 3)"' <<<'refused true'
    done
}

@test "clients: a module that only loops around fetch keeps no scenario that is about more" {
    needs apiservice
    cat >loop.js <<'JS'
const urls = [import.meta.env.VITE_API_BASE_URL, ...import.meta.env.VITE_API_BACKUP_URLS.split(',')];
export async function fetchWithFailover(path, options) {
    for (const url of urls) {
        const answer = await fetch(url + path, options).catch(() => undefined);
        if (answer?.ok) {
            return answer;
        }
    }
    throw new Error('no node');
}
JS
    run bascule run -j 3 -o out --set traffic.rate=30/s --client "node $clients/apiservice/adapter.mjs module=loop.js" \
        "$root"/scenarios/gate/{reset-mid-answer,gray-writes,reset-storm}.yaml
    report out/reset-mid-answer.json '.verdict != "pass" and .runs[-1].metrics.failed_requests > 10'
    report out/gray-writes.json '.verdict != "pass" and .runs[-1].metrics.attempts_per_request > 1.5'
    report out/reset-storm.json '.verdict != "pass" and (is_busy or (tostring | contains("no node could log")))'
}

@test "clients: apiservice numbers events by their data, whatever their id is" {
    needs apiservice
    scenario skips <<YAML
duration: 4s
nodes: [{name: blue, port: 8080, command: [$root/tests/situations/feed, 127.0.0.1, "8080", skips]}]
client: {exec: [node, $clients/apiservice/adapter.mjs]}
traffic: {rate: 0/s, slow: 2s, streams: [{kind: sse, path: /events, interval: 50ms}]}
faults: [{at: 1s, for: 300ms, kill: blue}]
YAML
    run bascule run -o out skips.yaml
    report out/skips.json 'is_busy or .runs[-1].metrics.stream_lost != null'
}

@test "clients: apiservice tells the events that a module hands on from those that it makes up" {
    needs apiservice
    cat >relay.js <<'JS'
const { VITE_API_BASE_URL: primary, VITE_API_BACKUP_URLS: backup, VITE_INVENTS: invents } = import.meta.env;
export const fetchWithFailover = (path, options) => fetch(primary + path, options);
export function openEventStream(path) {
    const source = new EventSource(primary + path);
    const handOn = ({ data }) => source.dispatchEvent(new MessageEvent('message', {
        data: invents === 'yes' ? JSON.stringify({ ...JSON.parse(data), seats: 7 }) : data,
    }));
    source.addEventListener('error', () => (new EventSource(backup + path).onmessage = handOn), { once: true });
    return source;
}
JS
    for invents in no yes; do
        scenario "invents-$invents" <<YAML
duration: 4s
nodes: 2
client: {exec: [node, $clients/apiservice/adapter.mjs], options: {module: relay.js, env: {VITE_INVENTS: "$invents"}}}
traffic: {rate: 0/s, slow: 2s, streams: [{kind: sse, path: /api/metrics/raft/events/stream, interval: 100ms}]}
faults: [{at: 1s, kill: primary}]
expect: {stream_gap: < 2s, stream_lost: at most 20, stream_duplicated: at most 20}
YAML
    done
    run bascule run -j 2 -o out invents-*.yaml
    report out/invents-no.json 'is_busy or .verdict == "pass"'
    report out/invents-yes.json 'is_busy or any(.reasons[]; .text | contains("killed"))'
}

@test "clients: apiservice never tries its sample in place of the module that was meant" {
    echo 'export async function fetchWithFailover() { throw new Error("mine"); }' >mine.js
    drive apiservice "{\"nodes\": [\"ok\"], \"options\": {\"module\": \"sample/apiService.ts\"}, \"orders\": [[$get]]}" \
        "module=$PWD/mine.js"
    said 'select(.ev == "error") | .reason | contains("mine")' <<<true
    run ! drive apiservice '{"nodes": ["ok"], "options": {"file": "mine.js"}}'
    grep -q 'options.file: the names are module' log
}

@test "clients: elastic and python say why they gave a node up" {
    local name
    for name in elastic python; do
        drive "$name" "{\"nodes\": [\"refuses\", \"ok\"], \"orders\": [[$get], [$get]]}"
        said 'select(.ev == "node") | "\(.name) \(.state) \(.why) \(.failures)"' <<<'primary failed refused 1'
    done
}

# A server that redirects who brings what was sent and came unchanged, and has nothing good at its own target.
redirecting_server() {
    cat <<'PYTHON'
import http.server, sys

class Server(http.server.ThreadingHTTPServer):
    daemon_threads = True

class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0))).decode()
        fine = (self.path == "/from?a=%20b&c" and body == 'é "\\t"\t\\\n' + "x" * 9000
                and self.headers.get("X-Request-Id") and self.headers.get("X-Mine") == "a: b\\n")
        self.send_response(302 if fine else 400)
        self.send_header("Location", "/to")
        self.send_header("Content-Length", "0")
        self.end_headers()

    def do_GET(self):
        self.send_response(200 if self.path == "/ready" else 500)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *words):
        pass

Server(("127.0.0.1", int(sys.argv[1])), Handler).serve_forever()
PYTHON
}

# body_and_redirect NAME: a body with everything that quoting can spoil arrives as it is; the redirect is the answer.
body_and_redirect() {
    needs "$1"
    local port words
    port=$(free_ports 1)
    words=$(words_of "$1" | sed -E "s|(\./)?adapter|$clients/$1/adapter|")
    redirecting_server >server.py
    scenario redirected <<YAML
seed: 7
warmup: 500ms
duration: 1s
nodes:
  - {name: only, port: $port, command: [python3, server.py, "\$(port)"], ready: {http: /ready}}
client: {exec: [$words]}
traffic:
  rate: 10/s
  slow: 5s
  requests:
    - method: POST
      path: "/from?a=%20b&c"
      headers: {X-Mine: 'a: b\\n', Content-Type: text/plain}
      body: "é \"\\\\t\"\\t\\\\\\n$(printf 'x%.0s' {1..9000})"
expect: {failed_requests: == 0}
YAML
    start redirected --journal redirected.yaml
    finish redirected 0 3 # a busy machine
    [ "$(jq -r 'select(.event == "request_end") | .status' redirected.reports/redirected.journal.jsonl | sort -u)" = 302 ]
}

@test "clients: apiservice passes bodies and headers on as they are, and follows no redirect" {
    body_and_redirect apiservice
}

@test "clients: elastic passes bodies and headers on as they are, and follows no redirect" {
    body_and_redirect elastic
}

@test "clients: python passes bodies and headers on as they are, and follows no redirect" {
    body_and_redirect python
}

@test "clients: curl passes bodies and headers on as they are, and follows no redirect" {
    body_and_redirect curl
}

# A known issue says so itself. A sanitized build is too slow for times.
ends_well() { # ends_well FILE
    local good=${good:-'.verdict == "pass" or .verdict == "known"'}
    if is_sanitized; then
        good='[.expectations[] | select(.metric == "lost" or .metric == "corrupted") | .verdict] | length == 2 and all(. == "pass")'
    fi
    jq -e "$good" "$(report_of "$1")" >/dev/null
}

report_of() { # report_of FILE
    echo "all.reports/$(sed -n 's/^name: *//p' "$1").json"
}

# end_as_they_say NAME: its scenarios, together, and then alone those whose neighbours were too loud.
end_as_they_say() {
    needs "$1"
    local at_once file files=("$clients/$1"/*.yaml) again
    isolate=auto
    for at_once in 2 1 1; do
        start all -j "$at_once" "${files[@]}"
        finish all 0 1 3
        again=()
        for file in "${files[@]}"; do
            ends_well "$file" || again+=("$file")
        done
        files=("${again[@]}")
        [ "${#files[@]}" -gt 0 ] || return 0
        echo "$at_once at once, not as they say: ${files[*]##*/}"
    done
    for file in "${files[@]}"; do
        report "$(report_of "$file")" 'is_busy and any(.reasons[]; .code | IN("starts_late", "fault_late"))'
    done
    skip "the machine was too busy to tell, three times: ${files[*]##*/}"
}

@test "clients: apiservice's scenarios end as they say" {
    end_as_they_say apiservice
}

@test "clients: elastic's scenarios end as they say" {
    end_as_they_say elastic
}

@test "clients: python's scenarios end as they say" {
    end_as_they_say python
}

# Each of its requests starts a process: a busy machine disturbs callers again after the switch, which is no failure
# of a client that switched in time.
@test "clients: curl's scenarios end as they say" {
    local good='.verdict == "known" or all(.expectations[]; .verdict == "pass" or
        (.metric == "switchover" and (.actual | type) == "number" and .actual < .limit))'
    end_as_they_say curl
}

@test "clients: a module of the user's, other names, and what it has no method for" {
    needs apiservice
    mkdir src
    cat >src/nodes.ts <<'TS'
export const NODES: string[] = [import.meta.env.VITE_API_BASE_URL, ...import.meta.env.VITE_API_BACKUP_URLS.split(',')];
TS
    cat >src/Api.js <<'JS'
import { NODES } from './nodes';
import './style.css';
window.addEventListener('storage', () => {});
setTimeout(() => { throw new Error(`a page lives on at ${location.origin}`); });
export default class Api {
    last = localStorage.getItem('last') ?? 0;
    async ask(path, options) { // answers taken apart, errors as exceptions, and headers forgotten
        for (let i = 0; i < NODES.length; i++) {
            const at = (this.last + i) % NODES.length;
            let answer;
            try {
                answer = await fetch(NODES[at] + path, { method: options.method, body: options.body });
            } catch {
                continue;
            }
            localStorage.setItem('last', this.last = at);
            if (!answer.ok) {
                window.location.href = '/login';
                throw new Error(`HTTP ${answer.status}`);
            }
            return answer.json();
        }
        throw new Error('all nodes are down');
    }
}
JS
    touch src/style.css
    scenario mine <<YAML
seed: 7
warmup: 1s
duration: 3s
client:
  exec: [node, $clients/apiservice/adapter.mjs]
  options: {module: src/Api.js, request: ask}
traffic:
  rate: 20/s
  requests: [{path: /api/raft/status, weight: 3}, {path: /no/such/path}]
faults:
  - {at: 1s, kill: primary}
expect: {failed_requests: 0, lost: == 0}
YAML
    start mine --journal mine.yaml --port-base "$(free_ports 3)"
    finish mine 0 3 # a busy machine
    report mine.reports/mine.json '.runs[-1].metrics | .answered_4xx > 0 and .failed_requests == 0 and .switches > 0'
    grep -q 'the page would go to /login' mine.reports/mine.logs/client-1.log
    grep -q 'a page lives on at http://localhost:5173' mine.reports/mine.logs/client-1.log
    grep -q '"event":"client".*"features":\[\]' mine.reports/mine.journal.jsonl
}

@test "clients: a module that drops the answer of the second node has failed its callers" {
    needs apiservice
    local method methods=(returnsNothing returnsTheFirst callsAllWell usesItUp returnsAnError wrapsAnError leavesEarly)
    for method in "${methods[@]}"; do
        scenario "$method" <<YAML
warmup: 1s
duration: 2s
client:
  exec: [node, $clients/apiservice/adapter.mjs]
  options: {module: $root/tests/clients/modules/forgetful.ts, request: $method}
traffic: {rate: 20/s, slow: 2s}
faults: [{at: 500ms, gray: primary}]
expect: {failed_requests: 0}
YAML
        start "$method" "$method.yaml" --port-base "$(free_ports 3)"
    done
    for method in "${methods[@]}"; do
        finish "$method" 1 3 # a busy machine
        # A client that was held up until the fault had come has served nobody.
        report "$method.reports/$method.json" 'any(.reasons[]; .text | test("had answered nobody")) or
            (.runs[-1].metrics | .failed_requests >= 10 and (.successes > 0 or .["latency.max"] >= 500))'
    done
}

@test "clients: nor does it pass by sleeping until the fault has come" {
    needs apiservice
    cat >sleepy.js <<JS
import { returnsNothing } from '$root/tests/clients/modules/forgetful.ts';
export async function fetchWithFailover(path, options) {
    while ((await fetch(import.meta.env.VITE_API_BASE_URL + path, options)).ok) {
        await new Promise((resolve) => setTimeout(resolve, 200));
    }
    return returnsNothing(path, options);
}
JS
    scenario sleepy <<YAML
warmup: 2s
duration: 1500ms
client: {exec: [node, $clients/apiservice/adapter.mjs], options: {module: sleepy.js}}
traffic: {rate: 10/s, slow: 3s}
faults: [{at: 500ms, gray: primary}]
expect: {failed_requests: 0}
YAML
    run -3 bascule run -o out sleepy.yaml
    report out/sleepy.json 'any(.reasons[]; .text | test("had answered nobody|no request succeeded"))'
}

@test "clients: a retry with headers of its own is the caller's, and a status without an active node is named" {
    needs apiservice
    scenario own <<YAML
warmup: 1s
duration: 4s
client:
  exec: [node, $clients/apiservice/adapter.mjs]
  options: {module: $root/tests/clients/modules/own-headers.ts}
traffic: {rate: 20/s, slow: 2s, requests: [{path: /api/providers}]}
faults: [{at: 500ms, kill: primary}]
expect: {failed_requests: at most 2, status_stale: < 3s}
YAML
    start own own.yaml --port-base "$(free_ports 3)"
    finish own 0 3 # a busy machine
    report own.reports/own.json 'is_busy or (.notes | tostring | contains("named no active node"))'
    grep -q 'fields.current' own.reports/own.logs/client-1.log
}
