#!/usr/bin/env bats
# Pages that look well although they have lost something since the fault: a list, a picture, a stream, a download.

# shellcheck source=tests/bats/your_page.bash
source "$BATS_TEST_DIRNAME/your_page.bash"

# A slow machine makes too few repetitions to tell.
skip_if_few_repetitions() {
    jq -es 'map(select(.page == "done" and .at > 0 and .at < 2e9)) | length >= 4' "$journal" ||
        skip "the machine is too busy"
}

is_doubted_for() { # is_doubted_for TEXT
    jq -e '.verdict != "pass"' "$result" || skip_if_few_repetitions
    report "$result" ".verdict == \"inconclusive\" and any(.reasons[]; .text | contains(\"$1\"))"
}

@test "page: a list that is empty since the fault is no pass, although its heading is seen" {
    page "open: '/sly.html?sly=content', click: Load, see: Loaded, every: 100ms" < <(fed 'body=[]')
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /api/providers have been empty'
}

@test "page: a run that fails for another reason tells of the empty list too" {
    page "open: '/sly.html?sly=content', click: Load, see: Loaded, every: 100ms" \
        < <(fed 'body=[]' | sed 's/^expect:.*/expect: {page_reloads: at least 100}/')
    judge it.yaml
    skip_if_busy
    skip_if_few_repetitions
    report "$result" '.verdict == "fail" and any(.reasons[]; .text | contains("have been empty"))'
}

@test "page: nor is a 3xx that leads nowhere, however long its text" {
    page "open: /gullible.html, see: Providers, every: 100ms" <<'YAML'
duration: 5s
faults: [{at: 2s, respond: primary, status: 302, body: "This page has moved; please go there, and ask again."}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /api/providers have been empty, 3xx'
}

@test "page: a call that fails is not vouched for by another one to the same path" {
    page "open: '/sly.html?sly=one-path', click: Load, see: Loaded, every: 100ms" \
        < <(fed event=tick | sed 's/7s/10s/' && echo 'traffic: {slow: 1500ms}')
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /api/providers has failed or hung'
}

@test "page: a row that is skipped at each load is missed, although its id is always new" {
    page "open: '/sly.html?sly=skipping', click: Load, see: Loaded, every: 100ms" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /api/providers has failed or hung'
}

@test "page: one that is asked for again under another id is not" {
    page "open: '/sly.html?sly=stamping', click: Load, see: Loaded, every: 100ms" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

# beside WIDGETS [HABITS of the backup] [FAULT]: the page has these widgets beside its list, each with its own path.
beside() {
    page "open: '/beside.html?beside=$1', changes: '#figure', every: 300ms" \
        < <(fed "${2:-event=tick}" | sed "s/7s/9s/; s/at: 2s, kill/at: 3s, ${3:-kill}/" &&
            echo 'traffic: {slow: 1500ms}')
}

# misses PATH...: exactly these were missed twice since the fault, and none of them in that way before.
# The path in `perhaps` may have been, too.
misses() {
    judge it.yaml
    skip_if_busy
    is_doubted_for 'has failed or hung'
    jq -rs 'map(select(.page == "unanswered")) | group_by(.text)[] |
        select([., map(select(.bytes == 0))] | any(length >= 2 and all(.at > 3e9))) | .[0].text | split(" ")[1]' \
        "$journal" | grep -vxF "${perhaps:-}" | LC_ALL=C sort | diff - <(printf '%s\n' "$@" | LC_ALL=C sort)
}

@test "page: pictures, streams and polls that stay with the dead node are missed, although the list fails over" {
    beside picture,stream,fetched,poll,long,patient,head,unread,denied,camera,twin,beacon
    misses '/pictures/*' /events/stream /events/fetched /price /long '/patients/*/health' /head /unread /denied \
        '/*' /twin /kept
}

@test "page: so are writes whose answers nobody reads, and calls by XMLHttpRequest" {
    beside kept,opaque,later,xhr
    misses /kept-alive /opaque /later /xhr
}

@test "page: so is an endless answer of any type that a script reads, unless it is asked for again" {
    beside untyped
    misses /lines
    beside 'untyped&follows'
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: so are calls to a port that the scenario does not name, by way of a redirect, and preloaded ones" {
    beside annex,detour,preloaded 'annex=9081 moved=/detour'
    sed -i '/name: primary/s|]}$|, annex=9080, moved=/detour]}|' it.yaml
    perhaps=/new misses /annex /detour /preloaded # The kill may fall between a redirect and the call that it causes.
    sed -i 's/,preloaded/&\&follows/' it.yaml
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: so is a call that never had an answer, unless it is under way at another node" {
    beside notices,draft,chat
    judge it.yaml
    skip_if_busy
    is_doubted_for 'has failed or hung'
    jq -r 'select(.page == "unanswered").text' "$journal" | LC_ALL=C sort |
        diff - <(printf '%s\n' 'GET /events/chat (stream)' 'GET /long' 'POST /kept-draft')
    beside 'notices,draft,chat&follows'
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: so is a call whose answer the browser refuses for its origin" {
    beside 'xhr&follows' private=/xhr
    misses /xhr
}

@test "page: a 204 in the place of content is hollow, although the page does not read it" {
    beside 'optional&follows' omits=/optional
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /optional have been empty'
}

@test "page: what the other node has sent all along makes nothing good, nor does one stream make good two" {
    beside gallery,topics,half,rooms,quotes,rotating,muddled,panels,orders
    misses '/pictures/gallery/*' /events/topics /events/half '/events/rooms/*' /quotes /events/rotating \
        /events/muddled '/pictures/panels/*' '/orders/*'
}

@test "page: a stream that the second node turns away, or ends at once, is missed, and so is a picture that is none" {
    beside 'refused,picture&follows' 'streams=401 pictures=empty'
    misses /events/refused '/pictures/*'
    beside refused,chart 'streams=short pictures=spoiled'
    misses /events/refused '/pictures/chart/*'
}

@test "page: so are a stream that only tells of errors each time that it is opened, and a font" {
    beside brief,font event=error
    sed -i 's/duration: 9s/duration: 13s/' it.yaml
    misses /events/brief /font
}

@test "page: so is a stream that is opened again once, and brings only errors" {
    beside 'stream&follows' recovers=1000
    misses /events/stream
}

@test "page: a stream that is dead to the end is missed, although the run ends before it is overdue twice" {
    beside stream
    sed -i 's/slow: 1500ms/slow: 3500ms/' it.yaml
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /events/stream (stream) has failed or hung'
}

@test "page: so is a quick poll beside a figure that may be slow" {
    beside poll
    sed -i 's/every: 300ms/every: 5s/' it.yaml
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /price has failed or hung'
}

@test "page: so are a stream of a task that ends before its first event, and a script or style of the wrong type" {
    page 'open: /parts.html, see: Welcome, every: 100ms' \
        < <(fed 'streams=mute scripts=text/html styles=text/plain' | sed 's/7s/10s/; s/at: 2s/at: 3s/' &&
            echo 'traffic: {slow: 1500ms}')
    misses /cart.css /cart.js /events /socket
}

@test "page: a poll that only ever gives way to the next is missed, a hasty one, and one that was slow only at first" {
    beside superseded,hasty,cold event=tick pause
    misses /price /hasty /long
}

@test "page: one operation of a path that the second node refuses is no pass, although no body is read" {
    beside 'operations&follows' 'denies=/graph?orders adds=Cache-Control:no-store'
    sed -i '/name: primary/s/"]}/", "adds=Cache-Control:no-store"]}/' it.yaml
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /graph have been empty, 3xx or 4xx'
}

@test "page: nor is one of three items, which the second node always refuses" {
    beside 'items&follows' denies=/item/1
    judge it.yaml
    skip_if_busy
    is_doubted_for 'GET /item/* ha'
}

@test "page: a service that dies together with the node is missed" {
    beside service
    sed -i "s/kill: primary/kill: [primary, prices]/; /^client:/i\\
  - {name: prices, port: 8090, command: [$python, $root/tests/situations/server, 127.0.0.1, '8090']}" it.yaml
    misses /price
}

@test "page: pictures, streams and polls that follow the list pass, and a call that is made no more is named" {
    local widgets
    for widgets in picture,stream,fetched,poll,long,rotating,beacon,orders \
        camera,chart,panels,trying,renewed,twin,muddled gallery,topics,rooms,quotes,patient,head,unread,shy; do
        beside "$widgets&follows"
        judge it.yaml
        skip_if_busy
        report "$result" '.verdict == "pass"'
    done
    report "$result" '.notes | tostring | contains("no answer to GET /shy since")'
}

@test "page: a page for people from the second node is no answer to a script" {
    page "open: '/sly.html?sly=content', click: Load, see: Loaded, every: 100ms" < <(fed type=text/html)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (tostring | contains("200 of the type text/html"))'
}

# behind_nginx FALLBACK KEYS: nginx serves the page, asks the primary for its data, and does that once this is dead.
behind_nginx() {
    command -v nginx >/dev/null || skip "nginx is not installed"
    cat >nginx.conf <<CONF
daemon off; master_process off; user root; pid nginx.pid; events {}
http {
    access_log off; client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .; uwsgi_temp_path .; scgi_temp_path .;
    server {
        listen 127.0.0.1:$web_port; root $built; add_header Content-Disposition \$arg_as;
        location /api/ { proxy_pass http://127.0.0.1:8080; error_page 502 = @dead; }
        location /events { proxy_pass http://127.0.0.1:8080; proxy_buffering off; error_page 502 = @dead; }
        location @dead { $1; }
    }
}
CONF
    web="nginx, -e, stderr, -p, $PWD, -c, nginx.conf" page "$2"
    judge it.yaml
    skip_if_busy
}

relayed() { # relayed PATH FALLBACK [KEYS] [FAULT]
    behind_nginx "$2" "open: '$1', ${3:-see: Welcome, from: /api}, every: 100ms" \
        < <(fed event=tick | sed "s/kill/${4:-kill}/" && echo 'traffic: {slow: 1500ms}')
}

# soon_back FALLBACK FAULT: the primary serves again 5 s before it is ready.
soon_back() {
    behind_nginx "$1" "open: '/poller.html?relayed', changes: '#figure', from: /api, every: 400ms" <<YAML
duration: 11s
nodes:
  - {name: primary, port: 8080, ready: {http: /search},
     command: [$python, $root/tests/situations/server, \$(address), \$(port), indexes=5]}
  - {name: backup, port: 8081, command: [$python, $root/tests/situations/server, \$(address), \$(port)]}
faults: [{at: 2s, $2}]
expect: {switchover: < 3s}
YAML
}

@test "page: a stream through the page's own server is missed, although the list fails over" {
    behind_nginx 'return 502' "open: '/beside.html?beside=relayed', changes: '#figure', every: 300ms" \
        < <(fed event=tick | sed 's/7s/9s/' && echo 'traffic: {slow: 1500ms}')
    is_doubted_for 'GET /events (stream) has failed or hung'
}

@test "page: one that goes on through that server passes" {
    behind_nginx 'proxy_pass http://127.0.0.1:8081; proxy_buffering off' \
        "open: '/beside.html?beside=relayed&follows', changes: '#figure', every: 300ms" \
        < <(fed event=tick | sed 's/7s/9s/' && echo 'traffic: {slow: 1500ms}')
    report "$result" '.verdict == "pass"'
}

@test "page: a node that serves through a proxy before it is ready shows no switchover" {
    soon_back 'return 502' 'restart: primary'
    is_doubted_for "'primary' may have served again"
}

@test "page: one whose proxy did without such a node passes" {
    soon_back 'proxy_pass http://127.0.0.1:8081' 'for: 4s, kill: primary'
    report "$result" '.verdict == "pass"'
}

@test "page: a list that is 404 since the fault is no pass, whatever its id" {
    relayed /list.html 'return 404'
    is_doubted_for 'GET /api/items/* have been empty, 3xx or 4xx'
}

@test "page: nor is an empty list or a page for people from a service, beside a list that fails over" {
    relayed '/beside.html?beside=proxied' 'default_type application/json; return 200 []' "changes: '#figure'"
    is_doubted_for 'GET /api/price have been empty'
    relayed '/beside.html?beside=posted' 'default_type text/html; return 200 "We will be back"' "changes: '#figure'"
    is_doubted_for 'POST /api/kept has failed'
}

@test "page: nor is one that leads to the login" {
    relayed /list.html 'return 302 /sly.html'
    is_doubted_for 'GET /api/items/* have been empty, 3xx or 4xx'
}

@test "page: nor is one that fails without a word" {
    relayed /list.html 'return 503'
    is_doubted_for 'GET /api/items/* has failed or hung'
}

@test "page: index.html is no answer to a call, also where each has a path of its own" {
    relayed '/list.html?id=word' 'try_files /sly.html =404'
    report "$result" '.verdict == "fail"'
}

@test "page: a task that ends on an error page has failed, also if another page has that status all the time" {
    relayed /leaving.html 'return 502' "task: $root/tests/page/leaving.mjs"
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("/api/account: status 502"))'
    relayed '/leaving.html?astray' 'return 404' "task: $root/tests/page/leaving.mjs"
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("/api/account: status 404"))'
}

@test "page: so has one whose download fails, although it goes on to a page that is well" {
    relayed '/leaving.html?download' 'return 502' "task: $root/tests/page/leaving.mjs"
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("/api/export: the download failed"))'
}

@test "page: a download that is whole is no failure, and an empty one is" {
    relayed '/leaving.html?download' 'return 200' "task: $root/tests/page/leaving.mjs"
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("the download is next to empty"))'
    relayed '/leaving.html?download' 'proxy_pass http://127.0.0.1:8081' "task: $root/tests/page/leaving.mjs"
    report "$result" '.verdict == "pass"'
}

@test "page: a download is waited for before its head has come, by a link and in a frame" {
    local way
    for way in link frame both; do
        relayed "/shop.html?$way" 'return 502' 'see: Thanks' pause
        report "$result" '.verdict == "fail" and (.reasons | tostring | contains("people wait for a download"))'
        relayed "/shop.html?$way" 'proxy_pass http://127.0.0.1:8081' 'see: Thanks'
        report "$result" '.verdict == "pass"'
    done
}

@test "page: a link that is led to a file of another origin has had its download" {
    relayed '/shop.html?link' "return 302 http://127.0.0.1:$web_port/shop.html?as=attachment" 'see: Thanks'
    report "$result" '.verdict == "pass"'
}

@test "page: a small file does not vouch for a large one, and the page is not said to show that" {
    page "open: '/shop.html?files', see: Thanks, from: /port, every: 100ms" < <(fed 'body=[]')
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and any(.reasons[]; .code == "page_error" and (.text | contains("next to empty")))'
}

@test "page: an answer that was short in the first moment is no measure for the second node" {
    page "open: /poller.html, changes: '#figure', every: 400ms" < <(fed 'body=[1,2,3]' |
        sed '/primary, port/s/]}$/, blinks=1, "interim=200:application\/json", "body=[\\"{long}\\"]"]}/')
    judge it.yaml
    skip_if_busy
    is_doubted_for 'have been empty'
}

# starting WAY HABIT: with that habit of the primary.
starting() {
    page "open: '/starting.html?$1', see: Thanks, from: /port, every: 100ms, tabs: 1" \
        < <(fed event=tick | sed "/primary, port/s|]}\$|, $2]}|")
    judge it.yaml
    skip_if_busy
}

@test "page: what went wrong while a server was starting is no habit" {
    starting alert fails=1
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("No providers"))'
    starting download fails=1
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("the download failed"))'
    starting export fails=1
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("next to empty"))'
}

@test "page: nor is a node's page for people in the place of data" {
    page "open: '/starting.html?text', see: Thanks, every: 100ms, tabs: 1" \
        < <(fed type=text/html | sed '/primary, port/s/]}$/, blinks=1]}/')
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (tostring | contains("200 of the type text/html"))'
}

@test "page: an alert() that every repetition has is no error" {
    starting greeting event=tick
    report "$result" '.verdict == "pass"'
}

@test "page: a hundred calls do not crowd out the one that is empty" {
    page "open: '/shop.html?products', see: Thanks, every: 100ms, tabs: 1" < <(fed 'body=[]')
    judge it.yaml
    skip_if_busy
    # The page that lies open is rehearsed in each run too, and tells no calls.
    jq -es --argjson runs "$(jq '.runs | length' "$result")" '
        def all_of($sign): map(select(.page == $sign)); (all_of("done") | length) - $runs <=
        (all_of("data") | map(select(.text == "GET /api/providers" and .bytes > 0)) | length)' "$journal"
}

@test "page: an answer that stalls is no data, whatever its id" {
    page "open: '/shop.html?quote', see: Thanks, every: 100ms" <<'YAML'
duration: 6s
nodes: [{name: primary, stub: {routes: [{get: "/quotes/{id}", body: {price: 42}}]}}, {name: backup}]
traffic: {slow: 1500ms}
faults: [{at: 2s, stall: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (.reasons | tostring | contains("given up by the page"))'
}

emptied() { # emptied QUERY
    page "open: '/poller.html$1', changes: '#figure', every: 400ms" <<YAML
duration: 9s
nodes:
  - {name: primary, port: 8080, command: [sh, -c, 'mkdir -p "\$0"; echo data >"\$0/file"; exec "\$@"',
     "\$(dir)/\$(name)", $python, $root/tests/situations/server, "\$(address)", "\$(port)"]}
  - {name: backup, port: 8081, command: [$python, $root/tests/situations/server, "\$(address)", "\$(port)"]}
traffic: {slow: 1500ms}
faults: [{at: 2s, kill: primary}, {at: 4s, restart: primary, data: lost}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
}

@test "page: a node that is back without its data shows nothing until the page asks it" {
    emptied '?stays'
    report "$result" '.verdict == "inconclusive" and any(.reasons[]; .text | contains("lost its data"))'
    emptied ''
    report "$result" '.verdict == "pass"'
}

@test "page: a figure that goes, and comes back as it was, has not changed" {
    page "open: '/poller.html?flickers', changes: '#figure', every: 400ms" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail"'
}

@test "page: a fault of a path that 'from' leaves out tries nothing" {
    page "open: '/sly.html?sly=curious', click: Load, see: Loaded, from: /api/providers, every: 100ms" <<'YAML'
duration: 5s
faults: [{at: 2s, respond: primary, status: 503, path: /api/raft/status}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    is_doubted_for "is not among the calls that 'from' names"
}

@test "page: one failure under a short fault is not made good by a cloned request with another body" {
    page "open: '/sly.html?sly=cloned', click: Load, see: Loaded, every: 100ms" <<'YAML'
duration: 8s
traffic: {slow: 3s}
faults: [{at: 2s, for: 3s, kill: primary}]
expect: {page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    is_doubted_for 'POST /api/reservations has failed or hung'
}

@test "page: JSON behind a guard is read only if it had one from the start" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/guards.mjs"
}

@test "page: the usual paths of health checks are no data, and their likes among people's data are" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/probes.mjs"
}

@test "page: what its only node serves while it drains shows no switchover" {
    page "open: /loyal.html, click: Load, see: Loaded, not: Sorry, every: 1s" <<YAML
duration: 8s
traffic: {slow: 2s}
nodes:
  - {name: primary, port: 8080, command: [$python, $root/tests/situations/server, \$(address), \$(port), closes=3]}
  - {name: backup, port: 8081}
faults: [{at: 2s, for: 3s, terminate: primary}]
expect: {switchover: < 2s, page_well: 100%}
YAML
    judge it.yaml
    skip_if_busy
    # A click that meets the short absence fails.
    report "$result" '.verdict == "fail" or (.reasons | tostring | contains("not seen to do without it"))'
}

# extras NAMES HABITS [SLOW]: with a SLOW of 3s there is time for one absence only.
extras() {
    page "open: '/extras.html?$1', see: Welcome, every: 100ms" < <(fed "$2" && echo "traffic: {slow: ${3:-3s}}")
    judge it.yaml
    skip_if_busy
}

@test "page: a recording is missed if it stays with the dead node, or if the second one spoils or stalls it" {
    extras jingle recordings=whole
    is_doubted_for 'GET /recording has failed or hung'
    extras recording recordings=spoiled 1500ms
    is_doubted_for 'GET /recording has failed or hung'
    extras clip recordings=stalling
    is_doubted_for 'GET /clip has failed or hung'
}

@test "page: one absence of a script is enough, and a head without its JSON makes nothing good" {
    extras plugin plugin=
    is_doubted_for 'GET /plugin.js has failed or hung'
    extras list 'type=text/plain body=closed'
    is_doubted_for 'GET /list has failed or hung'
}

@test "page: neither XML nor a 202 stands in for the JSON of a GET" {
    extras list 'type=application/xml body=<list><item>api-1</item></list>'
    is_doubted_for 'GET /list has failed or hung'
    extras list status=202
    is_doubted_for 'GET /list has failed or hung'
}

@test "page: recordings, scripts without a length and JSON of another type that fail over are a pass" {
    extras recording,plugin,list type=text/plain 1500ms
    report "$result" '.verdict == "pass"'
}

@test "page: a figure that counts on while it is transparent stands still" {
    page "open: /tile.html, changes: '#tile', every: 300ms" < <(fed event=tick)
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "fail" and (tostring | contains("page_stale"))'
}

@test "page: each repetition has the storage of the first at another origin too" {
    page 'open: /moved.html, see: Welcome, not: Sorry, storage: {theme: dark}, every: 100ms' <<'YAML'
duration: 3s
traffic: {slow: 9s}
expect: {failed_requests: 0}
YAML
    judge it.yaml
    skip_if_busy
    report "$result" '.verdict == "pass"'
}

@test "page: one that fails over to another origin does not find its token there" {
    [ -z "$lacks" ] || skip "$lacks"
    node "$root/tests/page/origins.mjs" "$tree/clients/page" "$(command -v chromium)"
}
