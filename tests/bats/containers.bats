#!/usr/bin/env bats
# Containers under a real engine of the tests' own (tests/containers/engine), which needs root.
# CONTAINERS=all adds the tests that take long; ENGINE=docker takes Docker's daemon in place of Podman.
# shellcheck disable=SC2030,SC2031 # each test has an "under" of its own

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

beside() {
    "$root/tests/containers/engine" in "$BATS_FILE_TMPDIR" "$@" 3>&- 4>&-
}

engine() {
    beside "${ENGINE:-podman}" "$@"
}

setup_file() {
    use_build
    unshare -n -m -p -f true 2>/dev/null && [ -w /sys/fs/cgroup ] || return 0
    tests/tools/punctual tests/containers/engine serve "$BATS_FILE_TMPDIR" 3>&- 4>&- &
    export server=$!
    disown
    wait_until 60 test -s "$BATS_FILE_TMPDIR/pid"
    beside tests/containers/images
    engine network create --subnet 10.99.0.0/24 shop
    local n
    for n in 1 2 3; do
        engine run -d --name "shop-$n" --network shop --network-alias "api-$n" -p "127.0.0.1:900$n:80" \
            localhost/api:1
    done
}

teardown_file() {
    [ -n "${server:-}" ] || return 0
    engine ps -aq | beside xargs -r "${ENGINE:-podman}" rm -f || true # A frozen one would outlive the engine.
    kill -KILL "$server"
}

setup() {
    begin_test
    [ -n "${server:-}" ] || skip "an engine of containers needs root"
    under=("$root/tests/containers/engine" in "$BATS_FILE_TMPDIR")
    isolate=auto
    shop='nodes: [{name: primary, container: shop-1}, {name: backup-1, container: shop-2, port: 80},
        {name: backup-2, container: shop-3, port: 9003}]'
}

teardown() {
    [ -z "${relay:-}" ] || kill "$relay"
    [ -z "${made_by_hand:-}" ] || engine rm -f "${made_by_hand[@]}"
    end_test
}

takes_long() {
    [ "${CONTAINERS:-}" = all ] || skip "only with CONTAINERS=all"
}

says() { # says PATH FILTER
    ask "$@" >/dev/null
}

ask() { # ask PATH FILTER
    curl -s --unix-socket "$BATS_FILE_TMPDIR/socket" "http://engine/$1" | jq -ec "$2"
}

# The three run and answer, and nothing else is left, in the engine or in the ledger. One that was just started
# runs before it listens.
is_as_before() {
    ask 'containers/json?all=1' 'map(.State) == ["running", "running", "running"]' &&
        ask networks 'all(.Name | startswith("bascule") | not)' && ask volumes '.Volumes | length == 0' &&
        wait_until "$patience_s" beside curl -fsm 5 --fail-early 'http://127.0.0.1:900[1-3]/health' &&
        [ -z "$(ls "$BATS_FILE_TMPDIR/home/.local/state/bascule/hit")" ]
}

# goes NAME STATUS...: runs NAME.yaml, and the second witness agrees with its report, which is then NAME.json.
goes() {
    start "$1" --journal "$1.yaml"
    finish "$@"
    ln -s "$1.reports/$1".* .
    "$python" "$root/tests/tools/recompute.py" "$1.json" "$1.journal.jsonl"
}

is_paused() {
    says "containers/$1/json" .State.Paused
}

endpoint() {
    ask "containers/$1/json" '.NetworkSettings.Networks.shop | [.IPAddress, (.Aliases | unique)]'
}

@test "containers: kill-primary and pause-primary give the figures of processes" {
    local name
    for name in kill-primary pause-primary; do
        cp "$root/scenarios/gate/$name.yaml" stubs.yaml
        [ "${CONTAINERS:-}" = all ] || sed -i 's|200/s|50/s|' stubs.yaml
        { cat stubs.yaml && echo "$shop"; } >"$name.yaml"
        start "stubs-$name" stubs.yaml
        goes "$name" 0
        finish "stubs-$name" 0
        report "$name.json" '.runs[-1].faults[0].confirmed_by == "inspect"'
        # Requests are up to 20 ms apart, and a busy machine may delay a node without bascule seeing it.
        jq -es 'any(.verdict != "pass") or (map(.expectations[] | select(.metric == "switchover")) | debug |
            (.[0].actual - .[1].actual | fabs) <= .[0].error + .[1].error + .[0].limit / 5)' \
            "$name.json" "stubs-$name.reports/$name.json"
    done
    report kill-primary.json '.environment.containers[0] | .image == "localhost/api:1" and .version == "1.0"'
    grep -x 'version 1 listens' kill-primary.logs/primary.log
    is_valid report kill-primary.json
    is_as_before
}

@test "containers: each fault of the network cuts callers off, and heals without a trace" {
    local before
    before=$(endpoint shop-2)
    scenario cut <<YAML
warmup: 200ms
duration: 4s
$shop
client: {profile: none, attempt_timeout: 300ms}
traffic:
  rate: 60/s
  requests: [{path: /health, node: primary}, {path: /health, node: backup-1}, {path: /health, node: backup-2}]
faults:
  - {at: 300ms, for: 1s, blackhole: primary, direction: out}
  - {at: 2s, for: 1s, loss: primary, ratio: 50%}
  - {at: 300ms, for: 3s, disconnect: backup-1}
  - {at: 300ms, for: 1s, cut_off: backup-2}
expect: {failed_requests: above 0, unavoidable: < 240}
YAML
    goes cut 0
    report cut.json '.runs[-1] | all(.nodes[]; .failures >= 10) and
        all(.faults[]; .effective_ms != null and (.kind == "disconnect" or .hits > 0))'
    [ "$(endpoint shop-2)" = "$before" ]
    is_as_before
}

@test "containers: made of an image they find each other, until a partition; a program runs in one" {
    scenario made <<'YAML'
warmup: 200ms
duration: 3s
nodes:
  - {name: web, image: "localhost/api:1", env: {PEER: db}, ready: {http: /api/health}}
  - {name: db, image: "localhost/api:2", command: [/server]}
client: {profile: none}
traffic: {rate: 20/s}
faults:
  - {at: 500ms, for: 1s, partition: db}
  - {at: 2s, run: [/server, "7"], in: db, settle: 200ms}
expect: {failed_requests: above 9}
YAML
    goes made 3
    report made.json '(.runs[-1] | .faults[0].hits > 0 and .metrics.failed_requests >= 10 and
        .metrics.successes >= 20) and any(.reasons[]; .code == "operation_failed" and (.text | test("7")))'
    grep 'told to end with 7' made.logs/run-2.log
    is_as_before
}

@test "containers: a partition also parts those that ask each other at published ports" {
    local direction
    made_by_hand=(store front)
    engine run -d --name store --network shop -p 9005:80 localhost/api:1
    engine run -d --name front --network shop -p 9004:80 -e PEER=10.99.0.1 -e PEER_PORT=9005 localhost/api:1
    for direction in both in out; do
        scenario "$direction" <<YAML
warmup: 200ms
duration: 2500ms
nodes: [{name: front, container: front, ready: {http: /api/health}}, {name: store, container: store}]
client: {profile: none}
traffic: {rate: 20/s}
faults: [{at: 500ms, for: 1s, partition: store, direction: $direction}]
expect: {failed_requests: above 9}
YAML
        goes "$direction" 0
        report "$direction.json" '.runs[-1] | .faults[0].hits > 0 and .metrics.failed_requests >= 10 and
            .metrics.successes >= 15'
    done
}

hit_all() {
    scenario hit <<YAML
warmup: 0s
duration: 5m
$shop
traffic: {rate: 5/s}
faults: [$1, {at: 200ms, blackhole: primary}, {at: 300ms, pause: primary}]
YAML
    start hit hit.yaml
    wait_until "$patience_s" is_paused shop-1
}

# They are stopped first, so that none sees the end of another. nsenter stands before them.
kill_all() {
    local pids
    pids=$(marked hit)
    xargs kill -STOP <<<"$pids"
    xargs kill -KILL <<<"$pids" || true
    wait_until "$patience_s" is_gone hit
}

@test "containers: after SIGKILL of bascule and its guardian the next start puts all back" {
    local before
    before=$(endpoint shop-3)
    hit_all '{at: 100ms, kill: backup-1}, {at: 100ms, disconnect: backup-2}'
    wait_until "$patience_s" says containers/shop-2/json '.State.Status == "exited"'
    wait_until "$patience_s" says containers/shop-3/json '.NetworkSettings.Networks == {}'
    bascule heal # It leaves a living run alone.
    kill_all
    is_paused shop-1
    calm next
    run -0 passes next run next.yaml
    [[ $output == *"'shop-2', left by an earlier run, runs again"* ]]
    [ "$(endpoint shop-3)" = "$before" ]
    is_as_before
}

@test "containers: two runs do not share one; after SIGKILL of bascule its guardian puts all back" {
    hit_all '{at: 100ms, pause: backup-1}'
    scenario second <<<'nodes: [{name: a, container: shop-3}]'
    run -3 bascule run second.yaml
    [[ $output == *"another run of bascule has 'shop-3'"* ]]
    stat_of hit | awk '$2 == "(bascule)" { print $1 }' | xargs kill -KILL || true
    wait_until "$patience_s" is_gone hit
    is_as_before
}

@test "containers: an engine that goes away is no pass, and heal finishes the work" {
    ln -s "$BATS_FILE_TMPDIR/socket" way
    under+=(env "DOCKER_HOST=unix://$PWD/way")
    hit_all '{at: 100ms, pause: backup-1}'
    mv way gone
    finish hit 3
    report hit.reports/hit.json 'any(.reasons[]; .code == "engine_failed" and (.text | test("not answer")))'
    run -3 bascule heal
    [[ $output == *"cannot put 'shop-1' back"* ]]
    mv gone way
    bascule heal
    is_as_before
}

@test "containers: init writes a scenario for a compose project, and one command runs and upgrades it" {
    cp "$root"/tests/containers/{compose.yaml,haproxy.cfg} .
    bascule init compose.yaml
    bascule check failover.yaml
    grep -F '{path: /api/health}' failover.yaml # The balancer answers /health by itself.
    [ "$(grep -cE '(kill|pause): (blue|green)' failover.yaml)" -eq 4 ]
    run -2 bascule init compose.yaml
    sed -i '/^faults:/,$d' failover.yaml
    cat >>failover.yaml <<'YAML'
faults: [{at: 500ms, upgrade: blue, to: {image: "localhost/api:2"}, each: 9s}]
duration: 10s
expect: {failed_requests: 0, worst_latency: < 5s}
YAML
    # The new container serves callers before the engine has told its address.
    sed -i 's/blue: {/&environment: {TELLS: "yes"}, /' compose.yaml
    "$root/tests/containers/slow-starts" way "$BATS_FILE_TMPDIR/socket" 3>&- 4>&- &
    relay=$!
    wait_until "$patience_s" test -S way
    under+=(env "DOCKER_HOST=unix://$PWD/way")
    goes failover 0
    report failover.json '[.environment.containers[] | select(.name == "blue").version] == ["1.0", "2.0"]'
    report failover.json '.runs[-1].disturbances[0].was_active'
    [ "$(grep -v '1 has served' failover.logs/blue.log | tail -n 3)" = \
        $'version 1 listens\nversion 2 listens\nversion 2 has served' ]
    is_as_before
}

@test "containers: init warns of a balancer whose port the engine has chosen" {
    cp "$root/tests/containers/haproxy.cfg" .
    sed 's/127.0.0.1:8090:80/80/' "$root/tests/containers/compose.yaml" >compose.yaml
    run -0 bascule init compose.yaml
    [[ $output == *'publish a fixed one, as in ports: ["8090:80"]'* ]]
    is_as_before
}

@test "containers: init tells of replicas to which it found no path" {
    cat >compose.yaml <<'YAML'
services:
  blue: {image: "localhost/api:1"}
  green: {image: "localhost/api:1"}
  web: {image: "localhost/api:2", ports: ["127.0.0.1:8093:80"]}
YAML
    bascule init compose.yaml
    bascule check failover.yaml
    grep -E "'(blue|green)' seems to have replicas" failover.yaml
    is_as_before
}

@test "containers: an upgrade keeps what the user set, though the old image said the same, and nothing else" {
    echo VERSION=1 >api.env
    cat >compose.yaml <<'YAML'
x-api: &api {image: "localhost/api:1", command: [/server]}
services:
  b: {<<: *api, ports: ["127.0.0.1:9012:80"], environment: {VERSION: "1"}, cpus: 0.5}
  c: {<<: *api, ports: ["127.0.0.1:9013:80"], env_file: api.env, sysctls: [net.ipv4.ip_default_ttl=17],
      devices: ["/dev/zero:/dev/other"]}
YAML
    scenario kept <<'YAML'
duration: 14s
compose: compose.yaml
nodes:
  - {name: a, image: "localhost/api:1", port: 9011, command: [/server], env: {VERSION: "1"}}
  - {name: b, service: b}
  - {name: c, service: c}
client: {order: round-robin}
traffic: {rate: 10/s}
faults: [{at: 200ms, upgrade: all, to: {image: "localhost/api:odd"}, each: 3s}, {at: 10s, terminate: a}]
YAML
    goes kept 0 3
    for node in a b c; do
        [ "$(grep listens "kept.logs/$node.log" | tail -n 2)" = $'version 1 listens\nversion 1 listens' ]
    done
    grep quits kept.logs/a.log
    [ "$(grep -c '17 hops' kept.logs/c.log)" = "$(grep -c listens kept.logs/c.log)" ]
    is_as_before
}

@test "containers: stop.within is not rounded to the engine's seconds" {
    scenario hurried <<'YAML'
warmup: 200ms
duration: 3s
nodes:
  - {name: a, image: "localhost/api:1", port: 9011, env: {SAVES: "1"}, stop: {within: 100ms}}
  - {name: b, image: "localhost/api:1", port: 9012, env: {SAVES: "1"}, stop: {within: 20500ms}}
traffic: {rate: 10/s}
faults: [{at: 200ms, terminate: all}]
YAML
    goes hurried 0 3
    grep saved hurried.logs/b.log
    [ "$(sort -u hurried.logs/a.log)" = 'version 1 listens' ]
    is_as_before
}

@test "containers: a stop.within that the engine would not keep is no pass" {
    cat >guard.cfg <<CONF
listen engine
    mode http
    bind $PWD/guard
    http-request deny if { path_end /kill }
    server engine $BATS_FILE_TMPDIR/socket
CONF
    scenario guarded <<'YAML'
warmup: 200ms
duration: 3s
nodes: [{name: a, image: "localhost/api:1", port: 9011, env: {SAVES: "1"}, stop: {within: 100ms}}]
traffic: {rate: 10/s}
faults: [{at: 200ms, terminate: a}]
YAML
    PATH=$PATH:/usr/sbin timeout 200 haproxy -q -f guard.cfg 3>&- 4>&- &
    local guard=$!
    wait_until "$patience_s" test -S guard
    under+=(env "DOCKER_HOST=unix://$PWD/guard")
    run bascule run guarded.yaml
    kill "$guard"
    echo "$output"
    [[ $status = 3 && $(tr -s '\n ' ' ' <<<"$output") == *"would not kill it in time"* ]]
    is_as_before
}

@test "containers: a node of a register needs a port, also behind a load balancer" {
    engine run -d --name hidden --network shop localhost/api:1
    scenario hidden <<'YAML'
nodes: [{name: a, container: shop-1}, {name: b, container: hidden}]
client: {direct: "http://127.0.0.1:9001"}
register: {write: {put: /api/$(key), body: $(value)}, read: {get: /api/$(key)}}
YAML
    run bascule run hidden.yaml
    engine rm -f hidden
    [[ $status = 2 && $output == *"'b' publishes no port"* ]]
}

@test "containers: a fault on one that no request reaches is no pass, whether that can be seen or not" {
    scenario idle <<'YAML'
warmup: 200ms
duration: 2s
traffic: {rate: 50/s}
nodes: [{name: idle, container: shop-2}, {name: asked, container: shop-1}]
client: {direct: "http://127.0.0.1:9001"}
faults: [{at: 200ms, pause: idle}]
expect: {switchover: < 500ms, failed_requests: 0}
YAML
    goes idle 3
    report idle.json '.runs[-1].disturbances[0].was_active == false and .notes == null'
    sed 's/^name: idle/name: blind/' idle.yaml >blind.yaml
    under+=(setpriv --bounding-set -net_raw)
    goes blind 3
    report blind.json '.runs[-1].disturbances[0].was_active == false and (.notes[0] | test("takes root"))'
}

@test "containers: a fault on one that only publishes the port of another is no pass" {
    engine run -d --name side --network shop -p 127.0.0.1:9004:80 -e IDLE=1 localhost/api:1
    engine run -d --name guest --network container:side localhost/api:1
    scenario side <<'YAML'
warmup: 200ms
duration: 3s
nodes: [{name: a, container: side}, {name: b, container: shop-1}]
client: {order: round-robin}
traffic: {rate: 20/s}
faults: [{at: 200ms, for: 2s, pause: a}]
expect: {switchover: < 500ms, failed_requests: 0}
YAML
    scenario guest <<'YAML'
warmup: 0s
duration: 1s
nodes: [{name: a, container: guest}]
client: {direct: "http://127.0.0.1:9004"}
faults: [{at: 200ms, disconnect: a}]
YAML
    run bascule run -j 1 side.yaml guest.yaml
    engine rm -f guest
    engine rm -f side
    [ "$status" -eq 3 ]
    report reports/side.json 'any(.reasons[]; .text | test("served on"))'
    report reports/guest.json '[.reasons[] | select(.code == "engine_failed").text | test("that one")] == [true]'
}

@test "containers: what the engine does not have is refused in its words, and nothing is started" {
    scenario bad <<'YAML'
nodes:
  - {name: a, container: shop-9}
  - {name: b, container: shop-1, port: 81}
  - {name: c, image: "localhost/api:9"}
  - {name: d, image: "localhost/api:1"}
faults: [{at: 1s, upgrade: d, to: {image: "localhost/api:1"}, each: 1s}]
YAML
    run -2 bascule run bad.yaml
    [[ $output == *"bad.yaml:3:"*"such container"*"(running: "*shop-2*"does not publish port 81, but 9001:80"* ]]
    [[ $output == *"build or pull it first"*"has the image 'localhost/api:1' already"*"nothing was started" ]]
    is_as_before
}

@test "containers: no engine is a skip, a forbidden one a mistake, and the usual places are searched" {
    local place
    scenario one <<<'nodes: [{name: a, container: shop-9}]'
    under+=(env -u DOCKER_HOST) # /run is the engine's own there.
    run -77 bascule run one.yaml
    [[ $output == *"no engine of containers is running"* ]]
    for place in /run/docker.sock /run/podman/podman.sock /run/user/0/podman/podman.sock; do
        beside mkdir -p "${place%/*}"
        beside ln -s "$BATS_FILE_TMPDIR/socket" "$place"
        run bascule run one.yaml
        beside rm "$place"
        [[ $output == *"(running: shop-"* ]]
    done
    "$python" -c 'import socket; socket.socket(socket.AF_UNIX).bind("shut")'
    chmod 0 shut
    under+=("DOCKER_HOST=unix://$PWD/shut" setpriv --bounding-set -dac_override)
    run -2 bascule run one.yaml
    [[ $output == *"Permission denied; join the group"* ]]
}

@test "containers: terminate, restart, flap, and an upgrade there and back" {
    takes_long
    scenario lives <<'YAML'
duration: 24s
nodes: [{name: a, image: "localhost/api:1"}, {name: b, image: "localhost/api:1"}]
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 1s, terminate: a}
  - {at: 4s, restart: a}
  - {at: 7s, for: 4s, flap: a, every: 2s, down: 100ms}
  - {at: 12s, upgrade: all, to: {image: "localhost/api:2"}, each: 2s, back: true}
  - {at: 21s, for: 1s, disconnect: a}
expect: {failed_requests: 0, worst_latency: < 3s}
YAML
    goes lives 0
    report lives.json '.runs[-1].faults | length == 9 and all(.confirmed_by == "inspect")'
    [ "$(tail -n 7 lives.logs/a.log | tr -dc 0-9)" = 1111121 ]
    is_as_before
}

@test "containers: one that would be gone for good is not killed; one that ends at once says why" {
    takes_long
    engine run -d --rm --name once -p 127.0.0.1:9004:80 localhost/api:1
    scenario once <<<$'nodes: [{name: a, container: once}]\nfaults: [{at: 1s, kill: a}]'
    run bascule run once.yaml
    engine rm -f once
    [[ $status == 2 && $output == *"start it without --rm"* ]]
    scenario ends <<<'nodes: [{name: a, image: "localhost/api:1", command: [/server, "3"]}]'
    run -3 bascule run ends.yaml
    report reports/ends.json 'any(.reasons[]; .text | test("told to end with 3"))'
    is_as_before
}

@test "containers: packets are lost between nodes; a service counts as hit only if it is used" {
    takes_long
    scenario lossy <<'YAML'
duration: 8s
nodes:
  - {name: web, image: "localhost/api:1", env: {PEER: db}, ready: {http: /api/health}}
  - {name: db, image: "localhost/api:1"}
services:
  - {name: used, container: shop-1}
  - {name: unused, container: shop-2}
  - {name: user, command: [bash, -c, "exec sleep 60 </dev/tcp/127.0.0.1/9001"]}
client: {profile: none}
traffic: {rate: 50/s}
faults:
  - {at: 1s, for: 200ms, pause: used}
  - {at: 3s, for: 200ms, pause: unused}
  - {at: 5s, for: 2s, loss: db, ratio: 50%, between: nodes, direction: out}
expect: {failed_requests: above 25}
YAML
    goes lossy 0
    report lossy.json '.runs[-1] | .metrics.failed_requests < 75 and
        [.disturbances[].was_active] == [true, false, true]'
}

@test "containers: rules that a restart took away are no pass" {
    takes_long
    scenario lost <<YAML
duration: 4s
$shop
faults: [{at: 200ms, blackhole: primary}, {at: 500ms, restart: primary}]
expect: {failed_requests: 0}
YAML
    goes lost 3
    report lost.json 'any(.reasons[]; .text | test("started meanwhile"))'
}

@test "containers: what init writes passes as it is: with a balancer, with replicas alone, with neither" {
    takes_long
    local one='{image: "localhost/api:1", ports: ["127.0.0.1:8091:80"]}' name
    mkdir balanced replicas single
    cp "$root"/tests/containers/{compose.yaml,haproxy.cfg} balanced
    echo "services: {one: $one, my_api: ${one/8091/8092}}" >replicas/compose.yaml
    echo "services: {web: $one, admin: {image: \"localhost/api:2\", ports: [\"127.0.0.1:8093:80\"]}}" >single/compose.yaml
    for name in single replicas balanced; do
        bascule init "$name/compose.yaml"
        passes "$name" run "$name/failover.yaml"
    done
    is_as_before
}
