#!/usr/bin/env bats
# `bascule watch`: the command, its signals and its exit status; options; what is said.

# shellcheck disable=SC2016,SC2030,SC2031 # lines for sh; each test is a process of its own
# shellcheck source=tests/bats/operations.bash
source "$BATS_TEST_DIRNAME/operations.bash"

@test "watch: a command of 5 ms has the user's world, and nothing shows that it reached the URL" {
    WORD=hello watches 0 "$url" --until true -- sh -c 'echo "$WORD $(cat) [$0]" >seen' '' <<<world
    [ "$(<seen)" = 'hello world []' ]
    [ "$(head -n 1 watch.out)" = 'Nothing shows that the operation reached the URL.' ]
    report reports/watch.json '.runs[0].faults[0] | .operation.until_true_before and .cleared_ms >= .operation.done_ms + 1000'
    bascule render --format html reports/watch.json | grep -c 'was true before the start'
    bascule render --format markdown reports/watch.json | grep -c 'was true before the start'
    witness_agrees watch
    bascule render --format html reports/watch.json | grep -c 'replay reports/watch.json --allow-commands'
    bascule history reports
    run bascule compare reports/watch.json reports/watch.json
    [ "$status" -ne 2 ]
    run -2 bascule replay reports/watch.json
    [[ $output == *--allow-commands* ]]
}

@test "watch: a command that fails is 4, with its last words, unless the budget is broken" {
    watches 4 "$url" --until false -- sh -c 'echo no such release >&2; exit 7'
    says 'ended with status 7; its last words: no such release'
    grep -E '^[0-9:]{8}\.[0-9]{3} no such release$' reports/watch.logs/run-1.log
    run bascule watch "$url" --settle 200ms -- sh -c 'echo 500 >mood; sleep 1; rm mood; exit 7'
    report reports/watch.json "$status == 1 or any(.reasons[]; .code | IN($noise))"
}

@test "watch: work in the background is waited for, a server is not, and lives on" {
    watches 1 "$url" -- sh -c "(sleep 2; server stop $port; sleep 0.5; server start $port) &"
    logs_confirm
    is_bound "$port"
    says 'is well again: downtime'
    run ! says 'Nothing shows'
    witness_agrees watch
}

@test "watch: work in the background that fails is no proof, unless the operation had its effect" {
    local once_orphaned='tail --pid=$$ -s 0.05 -f /dev/null'
    watches 3 "$url" -- sh -c "($once_orphaned; exec false) &"
    says "left 'false' in the background, which ended with status 1"
    witness_agrees watch
    watches 0 "$url" -- sh -c "($once_orphaned; exit 143) & ($once_orphaned; /bin/false || true) &"
    watches 0 "$url" --expect 'downtime < 1m' -- \
        sh -c "($once_orphaned; server stop $port; server start $port; exit 255) &"
    report reports/watch.json '.verdict != "pass" or any(.notes[]; contains("status 255"))'
}

@test "watch: a URL is not well again because the last request happened to be served" {
    # Of three requests in a row one fails, so that one of these runs at least ends with a success.
    for within in 2000ms 2100ms; do
        rm -f mood
        watches 1 "$url" --within "$within" -- sh -c 'echo third >mood'
        says 'is still disturbed'
    done
}

@test "watch: empty answers show that the operation has reached a URL whose answers always differ" {
    watches 3 "${url%/}/clock" --expect 'downtime < 5s' -- sh -c 'echo stopped >mood; sleep 1.5; rm mood'
    run ! says 'Nothing shows'
}

@test "watch: every third request failing is downtime, though there is hardly an outage" {
    watches 1 "$url" --expect 'downtime < 500ms' -- sh -c "echo third >mood; sleep ${THIRD_FOR:-3}; rm mood"
    logs_confirm
    report reports/watch.json '.runs[0].metrics.downtime >= 900'
}

@test "watch: 404 for everybody is downtime, and no budget is kept while it goes on" {
    watches 3 "$url" --within 3s --expect 'downtime < 1m' -- sh -c 'echo 404 >mood'
    logs_confirm
    report reports/watch.json '.runs[0].disturbances[0].outage_ms > 1500 and (codes | index("operation_unfinished"))'
    witness_agrees watch
}

# until_newcomers COUNT: a line for sh that ends when so many more have been answered.
until_newcomers() {
    echo "tail -n 0 -f $port.log | grep -m $1 '^None'"
}

# On a busy machine the caller needs a second connection, and fails itself.
misses_newcomers() { # misses_newcomers WORDS ARGUMENT...
    run bascule watch --journal --slow 1s "$url" "${@:2}"
    [[ $status == [13] ]]
    report reports/watch.json ".runs[0].metrics.downtime > 0 or
        any(.reasons[]; (.code | IN($noise)) or (.text | test(\"$1\")))"
}

@test "watch: a server that serves only the open connection is no pass, unless the budget allows that time" {
    misses_newcomers 'no new connection was served' --settle 1s -- sh -c 'echo closed >mood; sleep 3; rm mood'
    witness_agrees watch
    watches 0 "$url" --expect 'downtime < 1m' -- sh -c 'echo closed >mood; sleep 4; rm mood'
    watches 1 "$url" --no-keepalive -- sh -c 'echo closed >mood; sleep 1; rm mood'
}

@test "watch: newcomers who get an empty list, or a word for a page, are not served" {
    # The short answers of a second URL excuse nothing.
    local short=${url}steady
    url=${url}long misses_newcomers 'the last got 200' "$short" --settle 1s -- \
        sh -c "echo newcomers-short >mood; $(until_newcomers 5); rm mood"
    misses_newcomers 'no new connection was served' --settle 1s -- \
        sh -c "echo bare >mood; $(until_newcomers 5); rm mood"
}

@test "watch: nor are those whose JSON breaks off" {
    url=${url}json misses_newcomers 'the last got 200' --settle 1s -- \
        sh -c "echo newcomers-cut >mood; $(until_newcomers 2)"
}

@test "watch: nor those who get a warning before it, or for good what one caller got once" {
    url=${url}json misses_newcomers 'the last got 200' --settle 500ms -- \
        sh -c "echo newcomers-warned >mood; $(until_newcomers 2)"
    misses_newcomers 'the last got 200' --settle 500ms -- sh -c "echo emptied >mood; $(until_newcomers 6)"
}

@test "watch: a budget of downtime does not let newcomers miss the other bounds" {
    misses_newcomers 'failed_requests. has no room' --settle 1s --expect 'downtime < 1m' \
        --expect 'failed_requests == 0' -- sh -c "echo bare >mood; $(until_newcomers 4); rm mood"
    # The first of them may have been under way before the change.
    watches 3 "$url" --expect 'latency.max < 1400ms' -- sh -c "echo newcomers-slow >mood; $(until_newcomers 4)"
    report reports/watch.json 'is_busy or (.reasons | tostring | contains("new connections waited"))'
}

@test "watch: nor a ratio, a percentile or a count of slow requests, unless these have room" {
    local bound turned_away slowed
    turned_away="echo bare >mood; $(until_newcomers 4); rm mood"
    slowed="echo newcomers-slow >mood; $(until_newcomers 4); rm mood"
    misses_newcomers 'success_ratio. has no room' --settle 1s --expect 'downtime < 1m' \
        --expect 'success_ratio >= 99%' -- sh -c "$turned_away"
    watches 0 "$url" --expect 'downtime < 1m' --expect 'success_ratio >= 10%' -- sh -c "$turned_away"
    for bound in 'latency.p90 < 900ms' 'slow_requests <= 2'; do
        misses_newcomers 'new connections waited' --settle 2s --expect 'downtime < 1m' --expect "$bound" -- \
            sh -c "$slowed"
    done
}

@test "watch: a newcomer waits for no longer than the timeout of callers" {
    watches 3 "$url" --timeout 1400ms -- sh -c "echo newcomers-slow >mood; $(until_newcomers 2)"
    report reports/watch.json 'is_busy or (.reasons | tostring | contains("the last: timeout"))'
}

@test "watch: a drill that begins as soon as it is asked for is not taken for what is usual" {
    bascule watch "${url}clock" --for 4s --slow 3s | {
        grep -qm 1 '^Watching' && echo stopped >mood
        cat
    }
    report reports/watch.json '.verdict == "inconclusive" and (is_busy or (.reasons | tostring | contains("next to nothing")))'
}

@test "watch: newcomers who get no content are served, where that is right" {
    watches 0 "$url" --right 200,204 -- \
        sh -c "echo newcomers-204 >mood; until grep -q '^None 204' $port.log; do sleep 0.05; done"
    run ! says 'new connection'
}

@test "watch: newcomers who are turned away within the budget show that the operation reached the URL" {
    watches 0 "$url" --expect 'downtime < 1m' -- sh -c 'echo bare >mood; sleep 2; rm mood'
    report reports/watch.json '.runs[0].faults[0].operation.reached'
    # A run that noise has left inconclusive has no notes.
    says INCONCLUSIVE || says 'new connections were not served'
}

@test "watch: no budget is kept by a server that stays closed to newcomers" {
    misses_newcomers 'near the end, no new' --settle 3s --within 6s --expect 'downtime < 1m' -- sh -c 'echo closed >mood'
    rm mood hung-up
    # This one ends before that time is long enough to count by itself.
    misses_newcomers 'near the end, no new' --settle 200ms -- \
        sh -c 'echo closed >mood; until [ -e hung-up ]; do sleep 0.05; done'
}

@test "watch: nor by one that fails a share of them for good, or keeps them all waiting" {
    misses_newcomers 'near the end, no new' --settle 2500ms --expect 'downtime < 1m' -- sh -c 'echo newcomers-fourth >mood'
    rm mood
    misses_newcomers 'near the end, no new' --settle 2s -- sh -c 'echo newcomers-slow >mood'
}

@test "watch: a few errors at one URL do not hide that newcomers get errors at all of them" {
    run bascule watch --slow 1s "$url" "${url}steady" --settle 1s --expect 'downtime < 2s' -- \
        sh -c "echo twelfth-barred >mood; $(until_newcomers 10); rm mood"
    [[ $status == [13] ]]
    report reports/watch.json '.verdict == "fail" or is_busy or (.reasons | tostring | contains("new connection"))'
}

@test "watch: the repair of what was down runs, and is no pass" {
    server stop "$port"
    watches 3 "$url" --expect 'downtime < 1m' -- server start "$port"
    is_bound "$port"
    report reports/watch.json '(.runs | length) == 1 and any(.reasons[]; .code == "baseline_unhealthy")'
    echo 404 >mood
    watches 3 "${url}steady" "$url" --expect 'downtime < 1m' -- rm mood
    report reports/watch.json 'any(.reasons[]; .code == "baseline_unhealthy")'
}

@test "watch: each URL has a row, the worst one counts, and requests are as they were asked for" {
    watches 1 "${url}steady" "$url" -X PUT -H 'Host: shop.test' -H 'Authorization: s3cret' -d ech -d oed \
        --right 'ech&oed' --right 201,200 --expect 'downtime < 700ms' -- sh -c 'echo 500 >mood; sleep 1; rm mood'
    logs_confirm
    grep -E "^ +0 ms +0 .*/steady$" watch.out
    run ! says 'steady is disturbed'
    report reports/watch.json '.runs[0] | [.addresses[].downtime_ms] == [0, .metrics.downtime]'
    grep -q 'shop.test s3cret' "$port.log"
    run ! grep -r s3cret reports
    witness_agrees watch
    run -2 bascule replay --allow-commands reports/watch.json
    [[ $output == *"it lacks the value of the header 'Authorization'"*"nothing was replayed" ]]
}

@test "watch: the first Ctrl-C reaches the command once, and is waited for" {
    local whom
    under=(setsid)
    for whom in '' -; do # bascule alone, and its whole group as a terminal does
        rm -f begun heard
        exec_bascule watch watch "$url" -- "$python" -c 'if True:
            import signal
            signal.pthread_sigmask(signal.SIG_BLOCK, [2])
            open("begun", "w")
            signal.sigwait([2])
            again = signal.sigtimedwait([2], 0.5)
            open("heard", "w").write("twice" if again else "once")' >watch.out 2>watch.err &
        pid_of[watch]=$!
        wait_until "$patience_s" test -e begun
        kill -INT -- "$whom${pid_of[watch]}"
        finish watch 130
        [ "$(<heard)" = once ]
    done
}

@test "watch: without a command each disturbance is told when it is over, and Ctrl-C gives the verdict" {
    exec_bascule watch watch "$url" --settle 500ms --slow 3s --expect 'downtime < 1m' >watch.out 2>watch.err &
    pid_of[watch]=$!
    wait_until "$patience_s" test -s "$port.log"
    echo 503 >mood
    wait_until "$patience_s" says 'is disturbed: 503'
    rm mood
    wait_until "$patience_s" grep -E '^[0-9:]{8}\.[0-9] .* is well again' watch.out
    kill -INT "${pid_of[watch]}"
    ln -s reports watch.reports
    finish watch 0
    logs_confirm
    [ "$(grep -oE 'downtime [0-9.]+ m?s' watch.out | uniq | wc -l)" -eq 1 ]
}

has_answered() { # has_answered COUNT
    [ -e "$port.log" ] && [ "$(wc -l <"$port.log")" -ge "$1" ]
}

@test "watch: in a drill, too, no budget is kept while a small share fails to the end" {
    exec_bascule watch watch "$url" --expect 'downtime < 1m' >watch.out 2>watch.err &
    pid_of[watch]=$!
    wait_until "$patience_s" has_answered 22
    echo twelfth >mood
    wait_until 60 has_answered $(($(wc -l <"$port.log") + 75))
    kill -INT "${pid_of[watch]}"
    finish watch 3
    report reports/watch.json 'is_busy or any(.reasons[]; .text | test("kept going unserved|had gone unserved"))'
}

@test "watch: in a drill, too, answers of another kind are no pass" {
    exec_bascule watch watch "$url" --expect 'failed_requests == 0' >watch.out 2>watch.err &
    pid_of[watch]=$!
    wait_until "$patience_s" has_answered 22
    echo 404 >mood
    wait_until "$patience_s" has_answered $(($(wc -l <"$port.log") + 15))
    kill -INT "${pid_of[watch]}"
    finish watch 3
    report reports/watch.json 'is_busy or any(.reasons[]; .text | test("404 instead of 200"))'
    report reports/watch.json is_busy || grep -F -- '--right STATUS' watch.out
}

@test "watch: a drill that is ended right after its deed has tried newcomers since" {
    exec_bascule watch watch "$url" >watch.out 2>watch.err &
    pid_of[watch]=$!
    wait_until "$patience_s" has_answered 32
    echo bare >mood
    kill -TERM "${pid_of[watch]}"
    finish watch 3
    report reports/watch.json 'is_busy or any(.reasons[]; .text | contains("no new connection was served"))'
}

@test "watch: and enough callers, however slow its rate" {
    exec_bascule watch watch "$url" --rate 1 --no-keepalive --expect 'downtime < 1m' >watch.out 2>watch.err &
    pid_of[watch]=$!
    wait_until "$patience_s" has_answered 5
    echo 503 >mood
    kill -TERM "${pid_of[watch]}"
    finish watch 3
    report reports/watch.json 'is_busy or any(.reasons[]; .text | contains("unserved"))'
}

@test "watch: a drill that is ended at once is no pass" {
    exec_bascule watch watch "$url" >watch.out 2>watch.err &
    pid_of[watch]=$!
    wait_until "$patience_s" has_answered 4
    kill -INT "${pid_of[watch]}"
    finish watch 0 1 3
    [ "$(jq '.runs[0].metrics.requests' reports/watch.json)" -lt 20 ] || skip "the machine was busy"
    report reports/watch.json '.verdict != "pass"'
}

@test "watch: a pass tells that newcomers asked only the first URL" {
    watches 0 "$url" "${url}steady" --for 1s
    [ "$(jq -r .verdict reports/watch.json)" = pass ] || skip "the machine was busy"
    says 'only the first GET was asked on new connections'
}

@test "watch: a pass tells that newcomers only connected" {
    watches 0 "$url" -X PUT --for 1s
    report reports/watch.json 'is_busy or (.notes | tostring | contains("newcomers only connected"))'
}

refuses() { # refuses WORDS ARGUMENT...
    run -2 bascule watch "${@:2}"
    echo "$output"
    [[ $output == *"$1"* && ! -e started && ! -e reports && ! -e $port.log ]]
}

@test "watch: a mistake is one sentence, and nothing is started" {
    refuses 'begin it with http://' localhost:3000 -- touch started
    refuses 'put -- before a command' "$url" touch started
    refuses "no command follows '--'" "$url" --for 3s --
    refuses --allow-remote http://shop.invalid/ -- touch started
    refuses "no program './deploy.sh'" "$url" -- ./deploy.sh
    refuses "'downtime'" "$url" --expect 'downtme < 1s' -- touch started
    refuses "bound 'downtime'" "$url" --expect 'switchover < 1s' -- touch started
    refuses 'in quotes' "$url" --expect downtime -- touch started
    refuses 'raise the rate' "$url" --expect 'downtime < 50ms' -- touch started
    refuses 200,204 "$url" --right 2xx -- touch started
    refuses 'like 5s' "$url" --settle 5 -- touch started
    refuses "'Name: value'" "$url" -H Host -- touch started
    refuses 'no UTF-8' "$url" -H $'A: \xff' -- touch started
    refuses missing.pem "https://127.0.0.1:$port/" --cacert missing.pem -- touch started
}

@test "watch: two names of one server are two URLs" {
    watches 1 "$url" "${url/127.0.0.1/localhost}" -- sh -c "echo 503 >mood; $(until_newcomers 4); rm mood"
    report reports/watch.json '[.runs[0].addresses[] | .downtime_ms > 0] == [true, true]'
}

@test "watch: each of several --until has to succeed" {
    watches 0 "$url" --until 'touch first; exit 0 # It is done.' --until 'touch second' -- true
    [ -e first ]
    [ -e second ]
    watches 3 "$url" --within 2s --until false --until true -- true
    report reports/watch.json 'codes | index("operation_unfinished")'
}

@test "watch: the downtime of one URL is not counted again for the newcomers of another on its server" {
    watches 0 "$url" "${url}steady" --expect 'downtime < 1m' -- \
        sh -c "echo 503 >mood; $(until_newcomers 6); rm mood"
    run ! grep -E 'for [1-9][0-9.]*s new connections were not served' reports/watch.json
    # Here all callers are served, and only newcomers are not.
    misses_newcomers 'no new connection was served' "${url}steady" --settle 1s -- \
        sh -c "echo bare >mood; $(until_newcomers 6); rm mood"
}

@test "watch: a few errors of the caller do not hide that no newcomer gets in" {
    run bascule watch --settle 1s --slow 3s "$url" --expect 'downtime < 3500ms' -- \
        sh -c 'touch hung-up; echo third-closed >mood; sleep 5 & tail -f hung-up | grep -m 11 once; wait; rm mood'
    # On a busy machine the caller needs a second connection and fails itself, so eleven may be over too soon.
    report reports/watch.json "$status == 1 or
        any(.reasons[]; (.code | IN($noise)) or (.text | test(\"no new connection\")))"
}

@test "watch: nor does a caller who is only slow" {
    run bascule watch --settle 1s --slow 150ms --rate 2 "$url" --expect 'failed_requests == 0' -- \
        sh -c 'touch hung-up; echo slow-closed >mood; tail -f hung-up | grep -m 5 once; rm mood'
    report reports/watch.json "$status == 1 or
        any(.reasons[]; (.code | IN($noise)) or (.text | test(\"no new connection\")))"
}
