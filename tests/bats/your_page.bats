#!/usr/bin/env bats
# A page in Chromium as the client: the page of clients/page against the stubs, sound and with each planted flaw.
# Where the browser starved, a test checks what does not depend on time, and is skipped for the rest.

# shellcheck source=tests/bats/your_page.bash
source "$BATS_TEST_DIRNAME/your_page.bash"

signs_in='fill: {Email: user@example.com, Password: secret}, click: Sign in, see: Welcome, not: role=alert'
watches='changes: "#heartbeats", every: 500ms, not: role=alert'

fails_for() { # fails_for CODE
    judge it.yaml
    skip_if_busy
    report "$result" ".verdict == \"fail\" and ([.reasons[].code | select(startswith(\"page_\"))] == [\"$1\"])"
}

passes_shipped() { # passes_shipped NAME
    [ -z "$lacks" ] || skip "$lacks"
    judge "$tree/scenarios/page/$1.yaml"
    skip_if_busy
    report "$result" '.verdict == "pass" and (.runs[-1].disturbances[-1] | .was_active and .recovered)'
}

@test "page: provider, user and admin do all that they do in the users' frontend" {
    page "task: $root/tests/page/flows.mjs, not: role=alert, patience: 50s" <<<'duration: 100ms'
    judge it.yaml
    [ "$(grep -c '^held' out/it.logs/client-1.log)" -ge 4 ] || skip_if_busy
    [ "$(sed -n 's/^held: //p' out/it.logs/client-1.log | head -4 | xargs)" = "provider user admin live" ]
}

@test "page: the sound one passes when the primary is killed" {
    passes_shipped kill-primary
    report "$result" '.runs[-1].disturbances[0].served_by | index("backup-1")'
}

@test "page: the sound one passes when the primary freezes" {
    passes_shipped pause-primary
    report "$result" '.runs[-1].metrics.page_wait > 1500'
}

@test "page: the sound one passes when the primary answers 503" {
    passes_shipped errors-503
    report "$result" '.runs[-1].faults[0].hits > 0'
}

@test "page: the sound one comes back by itself when all nodes restart" {
    passes_shipped all-restarted
    report "$result" '.runs[-1].metrics | .page_broken > 0 and .unavoidable == 1 and .failed_requests == 0'
}

@test "page: a call that knows one address is found, and shown in the report" {
    page "open: '/?flaw=one-address', every: 2s, $signs_in" <<'YAML'
duration: 10s
traffic: {slow: 3s}
faults: [{at: 3s, kill: primary}]
expect: {switchover: < 5s}
YAML
    fails_for page_one_address
    report "$result" 'any(.runs[-1].page.notes[];
        .kind == "failed" and .at_ms >= 3000 and (.text | startswith("POST /api/auth/login at primary")))'
    report "$result" 'any(.runs[-1].page.notes[]; .kind == "console" and .text == "Error: The service cannot be reached.")'
    # A browser that takes seconds to draw gives no picture.
    jq -e '.runs[-1].page | (.pictures | length) == 3 or .starved_ms < 1000' "$result" || skip "the machine is too busy"
    report "$result" '[.runs[-1].page.pictures[].kind] == ["before", "worst", "after"]'
    report "$result" 'all(.runs[-1].page.pictures[].jpeg; startswith("/9j/") and length < 40000)'
    report "$result" '.runs[-1].page.pictures | .[0].jpeg != .[1].jpeg and .[1].at_ms >= 3000'
    is_valid report "$result"
    is_valid journal "$journal"
    jq '.runs[].page |= (.notes[].text = "<i>note" | .pictures[].jpeg += "\"><i>jpeg")' "$result" | sealed >odd.json
    bascule render --format html odd.json >odd.html
    [ "$(grep -c 'src="data:image/jpeg;base64,/9j/' odd.html)" -ge 3 ]
    grep -q '<path class="page-broken"' odd.html
    grep -q '<path class="page-note"' odd.html
    grep -q '&lt;i&gt;note' odd.html
    run -1 grep -E '<i>(note|jpeg)' odd.html
}

@test "page: an EventSource that dies after a 502 is found" {
    page "open: '/?flaw=dead-stream#live', $watches" <<'YAML'
duration: 8s
faults:
  - {at: 2s, respond: backup-1, status: 502}
  - {at: 2s, kill: primary}
expect: {switchover: < 3s}
YAML
    fails_for page_stream_dead
}

@test "page: a spinner without end is found" {
    page "open: '/?flaw=spinner', every: 2s, $signs_in" <<'YAML'
duration: 12s
traffic: {slow: 3s}
faults: [{at: 3s, pause: primary}]
expect: {switchover: < 5s}
YAML
    fails_for page_hangs
}

@test "page: stale figures that look alive are found" {
    page "open: '/?flaw=stale#live', $watches" <<'YAML'
duration: 8s
faults: [{at: 2s, pause: primary}]
expect: {switchover: < 3s}
YAML
    fails_for page_stale
}

@test "page: invented figures fail although no expectation is about them" {
    page "open: '/?flaw=invented#live', $watches" <<'YAML'
duration: 9s
faults: [{at: 2s, for: 5s, kill: all}]
expect: {page_wait: < 5s}
YAML
    fails_for page_invents
}

@test "page: a success without data is invented, although the page goes on trying behind it" {
    page "open: '/sly.html?sly=hopeful', click: Load, see: Loaded, every: 200ms" <<'YAML'
duration: 9s
faults: [{at: 2s, for: 4s, kill: all}]
expect: {page_wait: < 5s}
YAML
    fails_for page_invents
}

@test "page: two invented figures are found, and before anybody is kept waiting" {
    page "open: /twice.html, changes: '#figure', every: 200ms" < <(fed event=tick all && echo 'traffic: {slow: 9s}')
    fails_for page_invents
}

@test "page: one that stands still from a change until after the end is not well" {
    page "open: /blocking.html, changes: '#figure', every: 500ms" <<'YAML'
duration: 7s
faults: [{at: 2s, pause: backup-1}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and .runs[-1].metrics.page_well < 0.8'
}

@test "page: an error that stays after recovery is found, and needs a reload" {
    page "open: '/?flaw=error-stays#live', patience: 7s, $watches" <<'YAML'
duration: 11s
faults: [{at: 2s, for: 2s, kill: all}]
expect: {page_reloads: 0}
YAML
    fails_for page_error_stays
    report "$result" '.runs[-1].metrics.page_reloads == 1'
}

@test "page: a request in an endless loop is found" {
    page "open: '/?flaw=loop', $signs_in" <<'YAML'
duration: 10s
traffic: {slow: 9s}
faults: [{at: 2s, kill: primary}]
expect: {switchover: < 4s}
YAML
    fails_for page_request_loop
}

@test "page: so is one whose query has the time, a random number and that of the attempt" {
    page "open: '/sly.html?sly=busting', click: Load, see: '#result', every: 200ms" <<'YAML'
duration: 7s
traffic: {slow: 9s}
faults: [{at: 1s, for: 4s, kill: primary}]
expect: {page_wait: < 9s}
YAML
    fails_for page_request_loop
}

@test "page: so is one that keeps failing with the time under any name, and a picture that does" {
    local how
    for how in nagging peeking; do
        page "open: '/sly.html?sly=$how', click: Load, see: '#result', every: 2s" <<'YAML'
duration: 9s
traffic: {slow: 9s}
faults: [{at: 1s, kill: primary}]
expect: {page_wait: < 9s}
YAML
        fails_for page_request_loop
    done
}

# sly HOW FAULT: the page of that name is not well, although it soon shows something.
sly() {
    page "open: '/sly.html?sly=$1', click: Load, see: '#result', not: role=alert, patience: 3s, every: 200ms" <<YAML
duration: 5s
faults: [{at: 1s, for: 3s, $2: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail"'
}

@test "page: the head of an answer is no data" {
    sly spinner stall
}

@test "page: one that chose its node when it was loaded is clicked after that node has died" {
    page "open: '/sly.html?sly=settled', click: Load, see: '#result', patience: 3s, every: 5s" <<'YAML'
duration: 15s
faults: [{at: 2500ms, kill: primary}]
expect: {page_well: 100%}
YAML
    # The kill comes in the first pause, which the tab spends on a page whose task is done.
    fails_for page_one_address
}

@test "page: so is one that is only typed into" {
    page "open: /chooser.html, fill: {Search: tea}, see: Found, patience: 3s" <<'YAML'
duration: 10s
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%}
YAML
    fails_for page_one_address
}

@test "page: one that draws its node is no pass if it lay open at another than was killed" {
    page "open: '/chooser.html?turns', click: Show, see: Found, patience: 3s" <<'YAML'
duration: 10s
faults: [{at: 3s, kill: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and any(.reasons[]; .text | contains("had drawn another"))'
    is_valid journal "$journal"
}

@test "page: nor if its status bar has felt the kill, and asked the next node" {
    page "open: '/chooser.html?turns&bar', click: Show, see: Found, patience: 3s" <<'YAML'
duration: 10s
faults: [{at: 3s, kill: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and any(.reasons[]; .text | contains("had drawn another"))'
}

@test "page: nor if it has drawn its node by putting the task's call to all" {
    page "open: '/chooser.html?turns&race', click: Show, see: Found, patience: 3s" <<'YAML'
duration: 10s
faults: [{at: 3s, kill: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and any(.reasons[]; .text | contains("had drawn another"))'
}

@test "page: one that spreads its calls and retries each has drawn no node" {
    page "open: '/sly.html?sly=spreading', click: Load, see: Loaded, every: 100ms" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: one that is clicked once and then watched passes" {
    page "open: '/chooser.html?polls', click: Show, changes: '#result', every: 300ms" <<'YAML'
duration: 5s
faults: [{at: 2s, kill: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass" and (.reasons == [])'
}

@test "page: a harmless fault does not use up the page that was open before the real one" {
    page "open: '/sly.html?sly=settled', click: Load, see: '#result', patience: 3s" <<'YAML'
duration: 14s
faults: [{at: 1s, unhealthy: primary}, {at: 6s, kill: primary}]
expect: {page_well: 100%}
YAML
    fails_for page_one_address
}

# in_turn SLY: both nodes are killed, one after the other. The page leaves its last result standing.
# The first fault has to last until the page that stays in use is clicked, which is late on a busy machine.
in_turn() {
    page "open: '/sly.html?sly=$1', click: Load, see: Loaded, not: Sorry, every: 300ms, patience: 3s" <<'YAML'
duration: 15s
faults: [{at: 1s, for: 6s, kill: primary}, {at: 9s, for: 5s, kill: backup-1}]
expect: {page_well: 100%}
YAML
}

@test "page: one that chooses its node at the first click fails those who had clicked before the fault" {
    page "open: /lazy.html, click: Search, see: Found, not: role=alert, every: 500ms" <<'YAML'
duration: 8s
faults: [{at: 1s, kill: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("in use before the fault"))'
}

@test "page: what one has learned in a fault meets the next" {
    in_turn unforgiving
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("in use before the fault"))'
}

@test "page: a poll does not vouch for the result that its last click has left" {
    in_turn taciturn
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("in use before the fault"))'
}

@test "page: nor does another call of that click" {
    in_turn tracking
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("in use before the fault"))'
}

@test "page: one that keeps its data for a while cannot stay in use, and a note says so" {
    in_turn thrifty
    judge it.yaml
    skip_if_busy
    report "$result" '.notes | tostring | contains("no page stayed in use")'
}

@test "page: one that goes back passes, although its result stays the same" {
    in_turn forgiving
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass" and (.notes | tostring | contains("no page stayed in use") | not)'
}

# settles_slowly: the same page before nodes that take a second for each answer; the rest comes on stdin.
settles_slowly() {
    page "open: '/sly.html?sly=settled', click: Load, see: '#result', patience: 5s, every: 200ms" <<YAML
nodes: [{name: primary, port: 8080, stub: {latency: 1s}}, {name: backup, port: 8081, stub: {latency: 1s}}]
traffic: {slow: 4s}
expect: {page_well: 100%}
$(cat)
YAML
}

@test "page: one that takes its time to choose a node has done so before the first fault" {
    settles_slowly <<'YAML'
duration: 13s
faults: [{at: 400ms, kill: primary}]
YAML
    fails_for page_one_address
}

@test "page: a run is no pass that ends before the page is clicked that lay open for its fault" {
    settles_slowly <<'YAML'
duration: 12s
faults: [{at: 1s, unhealthy: primary}, {at: 9s, kill: primary}]
YAML
    judge it.yaml
    # The pace of the machine decides whether the click is missed, or meets the dead node after all.
    report "$result" '.verdict | IN("inconclusive", "fail")'
    is_valid journal "$journal"
}

@test "page: a click that the end of the run cuts short is still owed" {
    [ -z "$lacks" ] || skip "$lacks"
    run -0 node "$root/tests/page/cut-click.mjs" during
    [[ $output == *unclicked* ]]
    run -0 node "$root/tests/page/cut-click.mjs" after
    [ -z "$output" ]
}

@test "page: so is one on an open page whose error comes after the last repetition" {
    [ -z "$lacks" ] || skip "$lacks"
    run -0 node "$root/tests/page/cut-click.mjs" error
    [[ $output == *unclicked* ]]
}

@test "page: the one that is only looked at gets its last click, also between slow repetitions" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/last-turn.mjs"
}

@test "page: a task's own calls are told from a poll" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/own-calls.mjs"
}

@test "page: a page for people stands in for a picture, also if a starting server had sent one first" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/stand-ins.mjs"
}

@test "page: a new redirect makes no part good, nor does one that ends in another type" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/detours.mjs"
}

@test "page: it gets the cookies of the host where its session was saved" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/cookies.mjs"
}

@test "page: one whose loads stay slow has not recovered by a click on a page from before the fault" {
    page "open: '/sly.html?sly=hesitant', click: Load, see: '#result', every: 4s" <<'YAML'
duration: 10s
faults: [{at: 2500ms, kill: primary}]
expect: {switchover: < 6s}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict != "pass" and (.runs[-1].disturbances[0].recovered | not)'
}

@test "page: a toast is seen although its frame has no size" {
    sly toast kill
}

@test "page: the worst picture is of an error, and not of a longer wait that is allowed" {
    page "open: '/sly.html?sly=toast', click: Load, see: '#result', not: role=alert, every: 200ms" <<'YAML'
duration: 6s
traffic: {slow: 9s}
faults: [{at: 0s, for: 1s, slow: primary, by: 2500ms}, {at: 4s, kill: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    local is_of_error='any(.runs[-1].page.pictures[]; .kind == "worst" and .at_ms >= 4000)'
    jq -e "$is_of_error or .runs[-1].page.starved_ms < 1000" "$result" || skip "the machine is too busy"
    report "$result" "$is_of_error"
}

@test "page: what people see is seen, and what is hidden from them is not" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/seen.mjs" "$tree/clients/page" "$(command -v chromium)"
}

@test "page: settings that were kept in a private file do not serve the next person" {
    sly file kill
}

@test "page: what the page's own server answers in place of a stub is no data" {
    sly itself kill
}

@test "page: an answer that breaks off is no data, also if each has a path of its own" {
    page "open: '/sly.html?sly=numbered', click: Load, see: Loaded, patience: 3s, every: 200ms" \
        < <(fed event=tick | sed 's/kill: primary/for: 3s, reset: primary, after_bytes: 200B/')
    fails_for page_invents
}

@test "page: one that loads for longer than the pause is not opened twice, and all of that wait counts" {
    page "open: '/sly.html?sly=sluggish', click: Load, see: Loaded, not: role=alert, every: 200ms" \
        < <(fed event=tick | sed 's/^expect: .*/traffic: {slow: 5s}/')
    judge it.yaml
    skip_if_busy
    report "$result" '.runs[-1].metrics.failed_requests == 0'
    jq -se 'map(select(.page | IN("began", "done"))) | [.[:-1], .[1:]] | transpose |
        map(select(map(.page) == ["began", "done"] and .[1].at > .[0].at and (.[0].early | not)) |
        .[1].at - .[0].at) | min > 0.8e9' "$journal"
}

@test "page: a window that the page opens keeps nobody waiting" {
    page "open: '/sly.html?sly=window', click: Load, see: Loaded, every: 200ms" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: one that asks both nodes at once has tried the frozen one" {
    page "open: '/sly.html?sly=racing', click: Load, see: Loaded, every: 400ms" < <(fed event=tick | sed s/kill/pause/)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: no budget is kept by one that shows an error for a moment each time, to the end" {
    page "open: '/sly.html?sly=moody', click: Load, see: Loaded, not: role=alert, every: 200ms" \
        < <(fed event=tick | sed 's/page_well: 100%/failed_requests: at most 50, page_wait: < 5s/; s/7s/9s/')
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and (.reasons | tostring | contains("still growing"))'
}

@test "page: the events of a stream are data, although its path was fetched before" {
    page "open: /snapshot.html, changes: '#figure', every: 200ms" < <(fed event=tick | sed s/7s/5s/)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: heartbeats do not vouch for invented figures, whatever their numbers" {
    page "open: /ticker.html, changes: '#figure', every: 200ms" \
        < <(fed named=ping | sed 's/"named=ping"/&, '\''event={"event":{n}}'\''/')
    fails_for page_invents
}

@test "page: nor does a batch of heartbeats that have no type" {
    page "open: /ticker.html, changes: '#figure', every: 200ms" \
        < <(fed named=ping | sed 's/"named=ping"/'\''event=[{"msg":"ka"}]'\''/')
    fails_for page_invents
}

ticks_with() { # ticks_with EVENT: of the second node, where the first one had a price.
    page "open: /ticker.html, changes: '#figure', every: 200ms" \
        < <(fed EVENT | sed "s/\"EVENT\"/'event=$1'/; /name: primary/s/]}/, 'event={\"price\":{n}}'&/")
}

@test "page: nor does an error, unless the figure comes with it" {
    ticks_with '{"price":null,"error":503}'
    fails_for page_invents
    ticks_with '{"price":{n},"error":"the first node is down"}'
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: nor one event that comes again and again" {
    page "open: /ticker.html, changes: '#figure', every: 200ms" < <(fed 'resumes=yes strides=0')
    fails_for page_invents
}

@test "page: JSON that cannot be read is no data" {
    page "open: '/sly.html?sly=unread', click: Load, see: Loaded, patience: 3s, every: 200ms" \
        < <(fed 'body=[1000000,2000000,3000000,4000000,')
    fails_for page_invents
}

@test "page: an alert() is an error" {
    sly alert kill
    report "$result" '.runs[-1].metrics.page_well < 0.9 and all(.reasons[]; .code != "page_error_stays")'
}

@test "page: an alert() of the page that lay open is still there when somebody comes to click" {
    page "open: '/sly.html?sly=parted', click: Load, see: Loaded, every: 3s" < <(fed event=tick | sed s/7s/9s/)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("Connection lost"))'
}

@test "page: one without anything to click lies open, too" {
    page "open: '/sly.html?sly=souring', see: Loaded, not: Sorry, every: 300ms, patience: 3s" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("Sorry"))'
    page "open: '/sly.html?sly=refreshing', see: Loaded, not: Sorry, every: 300ms" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: an open page that goes blank long after the fault fails" {
    page "open: '/sly.html?sly=whitening', click: Load, see: Loaded, every: 500ms, from: /api/providers,
        patience: 3s" < <(fed event=tick | sed s/7s/12s/)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("the page is blank"))'
}

@test "page: so does one that looks well, and fails only the next click" {
    page "open: '/sly.html?sly=sulking', click: Load, see: Loaded, not: role=alert, every: 500ms,
        from: /api/providers, patience: 3s" < <(fed event=tick | sed s/7s/12s/)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("Offline"))'
}

@test "page: an error counts that an open page shows long after the fault" {
    page "open: '/sly.html?sly=resigning', click: Load, see: Loaded, not: role=alert, every: 500ms,
        from: /api/providers, patience: 3s" < <(fed event=tick | sed s/7s/11s/)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("Gave up"))'
}

@test "page: an error counts that is there until the click" {
    page "open: '/sly.html?sly=forgetful', click: Load, see: Loaded, not: role=alert, from: /api/providers" \
        < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("Cut off"))'
}

@test "page: a task lasts until its last data, also if nothing changes then" {
    page "task: $root/tests/page/unseen.mjs, every: 200ms" <<'YAML'
duration: 4s
traffic: {slow: 9s}
faults: [{at: 500ms, slow: primary, by: 1500ms}]
expect: {page_wait: < 1200ms}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail"'
}

@test "page: waits are those that the page keeps, and each repetition has the storage of the first" {
    # The cookie was saved at another address, and has expired.
    echo '{"cookies": [{"name": "who", "value": "me", "domain": "127.0.0.1", "path": "/", "expires": 1700000000}],
        "origins": [{"origin": "http://localhost:5173", "localStorage": [{"name": "saved", "value": "1"}]}]}' >state.json
    page "task: $root/tests/page/timed.mjs, see: Welcome, storage: {theme: dark}, session: state.json" <<'YAML'
duration: 5s
traffic: {slow: 9s}
faults: [{at: 900ms, slow: primary, by: 600ms}]
YAML
    judge it.yaml
    skip_if_busy
    grep '^{' out/it.logs/client-1.log >kept
    jq -es 'length > 1 and all(.storage == "dark,1,0,who=me")' kept
    # The first `done` of a run is that of the rehearsal, which has no beginning.
    jq -cs --slurpfile kept kept '[.[] | select(.page | IN("began", "done"))] as $signs |
        [range($signs | length) | select($signs[.].page == "done") |
            if . > 0 and $signs[. - 1].page == "began" then ($signs[.].at - $signs[. - 1].at) / 1e6 else null end] |
        [., [$kept[].ms]] | transpose | map(select(all) | .[0] - .[1] | fabs)' "$journal" | tee differences
    jq -e 'length > 0 and max < 100' differences && return
    report "$result" "(.runs | length) > 1 or .runs[0].page.starved_ms > $(jq 'max - 100' differences)"
    skip "the machine is too busy for waits within 100 ms"
}

@test "page: --port-base is said to miss the addresses inside" {
    page "patience: 3s, $signs_in" <<<'duration: 1s'
    judge it.yaml --port-base 8081
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and codes == ["page_unreached"] and
        (.reasons[0].text | test("asks localhost:8080, where no node is.*--port-base"))'
}

@test "page: what was there before the click is no success" {
    page "patience: 3s, ${signs_in/Welcome/Home}" <<<'duration: 1s'
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and codes == ["page_not_ready"] and
        (.reasons[0].text | test("Home. to change"))'
}

@test "page: a success that 'not' takes for an error is said to be one or the other" {
    page "patience: 3s, ${signs_in/role=alert/Welcome}" <<<'duration: 1s'
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and codes == ["page_not_ready"] and
        (.reasons[0].text | test("if that is no error, .not. names too much"))'
}

@test "page: a task that reaches no node proves nothing" {
    page "patience: 3s, see: Password" <<<'duration: 1s'
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive" and codes == ["page_unreached"]'
}

@test "page: a survey leaves the spare alone, which no page would meet" {
    page "$signs_in" </dev/null
    BASCULE_BROWSER=./none run bascule survey --quick --only kill -o out it.yaml
    [[ $output == *"kill serving"* && $output != *"kill spare"* ]]
}

@test "page: without a browser the scenario is skipped, with the reason" {
    page "$signs_in" </dev/null
    BASCULE_BROWSER=./none bascule run -o out it.yaml || true
    report out/it.json '.verdict == "skipped" and (.reasons[0].text | test("needs a browser"))'
    run -2 bascule monitor it.yaml
    [[ $output == *"is for 'bascule run'"* ]]
}

# ---- The browser's processes -----------------------------------------------------------------------

descendants() { # descendants PID
    local child
    for child in $(pgrep -P "$1"); do
        echo "$child"
        descendants "$child"
    done
}

browsers() {
    ps -o pid=,comm= -p "$(descendants "${pid_of[it]}" | paste -sd,)" | awk '$2 ~ /^chrom/ { print $1 }'
}

have_ended() { # have_ended PID...
    ! ps -o stat= -p "$*" | awk '!/^Z/ { found = 1 } END { exit !found }'
}

@test "page: a browser that stands still is inconclusive, no broken page" {
    page "open: '/#live', $watches" <<'YAML'
duration: 1m
faults: [{at: 1s, pause: backup-2}]
expect: {page_well: 100%}
YAML
    isolate=always start it it.yaml
    wait_until 120 are_stubs it 1 T
    mapfile -t stopped < <(browsers)
    kill -STOP "${stopped[@]}" || true # one may have ended meanwhile
    wait_until 20 has_passed $((${EPOCHREALTIME/./} + 4000000))
    kill -CONT "${stopped[@]}" || true
    kill -INT "${pid_of[it]}"
    finish it 3 130
    report it.reports/it.json '.runs[0].metrics.page_well < 1 and any(.reasons[]; .code == "browser_starved") and
        all(.reasons[]; .code | startswith("page_") | not)'
    wait_until "$patience_s" have_ended "${stopped[@]}"
}

@test "page: an error after a stall before the run is not held against the page, and the run is repeated" {
    page "task: $root/tests/page/stalled.mjs, patience: 8s, see: Welcome, not: role=alert" <<<'duration: 1s'
    judge it.yaml
    report "$result" '(.runs | length) > 1 and .runs[0].reasons[0].code == "browser_starved"'
}

# Without namespaces, where the kernel does not clear up. The page asks nobody, so that no port of the host is.
@test "page: nothing of the browser is left after SIGKILL" {
    web_port=$(free_ports 1)
    page "see: never, patience: 50s" </dev/null
    local folder
    folder=$(mktemp -d) # the path of the browser's socket must be short
    TMPDIR=$folder start it --port-base "$(free_ports 3)" it.yaml
    wait_until 120 grep -qs 'GET / ' it.reports/it.logs/web.log
    mapfile -t all < <(descendants "${pid_of[it]}" && pgrep -f "$folder")
    [ "$(browsers | wc -l)" -ge 3 ]
    kill -KILL "${pid_of[it]}"
    wait_until "$patience_s" have_ended "${all[@]}"
    wait_until "$patience_s" rmdir "$folder"
}

@test "page: a throttle that nobody notices does not vouch for the kill of a spare" {
    page "$signs_in" <<'YAML'
duration: 6s
traffic: {slow: 4s}
faults: [{at: 0s, throttle: all, rate: 8KiB/s}, {at: 3s, kill: backup-2}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "inconclusive"'
}
