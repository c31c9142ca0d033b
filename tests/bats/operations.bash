# What the tests of `bascule watch` and of the fault `run` share: servers that are not bascule's, and whose logs tell
# what the downtime was. A `sleep` in these tests is a part of the operation that is watched.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

setup() {
    begin_test
    PATH=$root/tests/watch:$root/tests/watch/bin:$PATH:/usr/sbin
    port=$(free_ports 3)
    # shellcheck disable=SC2034 # for the tests
    url=http://127.0.0.1:$port/
    beside server start "$port"
}

teardown() {
    [ ! -e nginx.master ] || kill "$(<nginx.master)" # It writes over its environment, and so over the mark.
    marked beside | xargs -r kill -KILL 2>/dev/null || true
    cat ./*.pid 2>/dev/null | xargs -r kill -KILL 2>/dev/null || true
    end_test
}

beside() { # beside COMMAND...: it lives until the end of the test at most
    env BASCULE_TEST_MARK="$mark.beside." "$@" 3>&- 4>&-
}

# watches STATUS ARGUMENT...: what it says is in watch.out. An operation is never repeated, so a busy machine may
# leave it inconclusive; its figures hold all the same.
watches() {
    local wanted=$1 status=0
    shift
    bascule watch --journal --settle 1s --slow 3s "$@" >watch.out 2>&1 || status=$?
    cat watch.out
    [ "$status" = "$wanted" ] ||
        { [ "$status" = 3 ] &&
            report reports/watch.json 'got_busier or any(.reasons[]; .code | test("_late|within_error"))'; }
}

says() { # says WORDS: wherever the lines were wrapped
    tr -s ' \n' ' ' <watch.out | grep -qF -- "$1"
}

# The downtime is 100 ms for each request that no server has answered well, and there was one. A server that is killed
# may have logged one answer that never left.
logs_confirm() {
    local served
    served=$(awk '$1 != "None" && $2 == 200 { print $1 }' ./*.log | sort -u | wc -l)
    report reports/watch.json ".runs[0].metrics | .downtime > 0 and (.downtime - 100 * (.requests - $served) | IN(0, 100))"
}

witness_agrees() { # witness_agrees NAME
    is_valid report "reports/$1.json"
    is_valid journal "reports/$1.journal.jsonl"
    "$python" "$root/tests/tools/recompute.py" "reports/$1.json" "reports/$1.journal.jsonl"
}
