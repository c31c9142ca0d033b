# What the end-to-end tests share: a private program environment a test, tiny scenarios, free ports,
# waiting for conditions, and the proof that nothing survived. Sourced by the .bats files.

bats_require_minimum_version 1.5.0

python=/usr/bin/python3
# shellcheck disable=SC2034 # set by run, used by the tests
stderr=
patience_s=20 # for what must happen; generous, since it ends as soon as it did
case ${MODE:-} in
asan | tsan) patience_s=60 ;;
esac

is_sanitized() {
    [ "$patience_s" -gt 20 ]
}

# ---- Before and after a test -----------------------------------------------------------------------

# A file that needs more defines its own of these.
setup_file() {
    use_build
}
setup() {
    begin_test
}
teardown() {
    end_test
}

use_build() {
    cd "$BATS_TEST_DIRNAME/../.." || return 1
    root=$PWD
    BUILD=$(realpath -m "${BUILD:-build/release}")
    # Why a run may be inconclusive only since the machine was busy.
    noise=$(sed -n 's/^REASON([A-Z_]*, \("[a-z_]*"\), true, .*/\1/p' harness/scenario/reasons.def | paste -sd,)
    [ -n "$noise" ]
    export BUILD root noise
    local name
    for name in bascule bascule-stub bascule-proxy; do
        [ -x "$BUILD/$name" ] || make "$BUILD/$name" BUILD="$BUILD"
    done
}

# A private folder as current one; what a terminal or a CI job would change is taken away.
begin_test() {
    program=$BUILD/bascule
    mark=$$-$RANDOM$RANDOM
    unset NO_COLOR CI TERM BASCULE_STUB BASCULE_PROXY
    cd "$BATS_TEST_TMPDIR" || return 1
    if [ -n "${BATS_TEST_NUMBER:-}" ] && [ "$EPOCHSECONDS" -gt "${TEST_BEGIN_BY:-$EPOCHSECONDS}" ]; then
        skip 'too late for the time limit of this run'
    fi
}

# has_turn NUMBER: of what costs most, TEST_THIRD=N runs only each third, from the Nth on.
has_turn() {
    [ -z "${TEST_THIRD:-}" ] || [ $(($1 % 3)) -eq $((TEST_THIRD % 3)) ]
}

# Ends what a failed test left, after proving that a good one left nothing.
end_test() {
    if ! wait_until 5 is_gone; then
        echo "left behind:"
        marked | xargs -r ps -ww -o pid=,stat=,args= || true
        marked | xargs -r kill -KILL 2>/dev/null || true
        return 1
    fi
}

# ---- Processes -------------------------------------------------------------------------------------

# The program with a mark in its environment, which everything it starts inherits: other tests run
# the same programs at the same time. A shell's background job would ignore SIGINT. Descriptors of
# Bats stay out, or it waits for a process that survived.
bascule() {
    (exec_bascule foreground "$@")
}

# exec_bascule NAME ARGUMENT...; `under` is a command that makes another world for it. What runs in real time
# goes ahead of all else, unless a test that starts much and asks nothing about time says `is_timed=false`.
under=()
is_timed=true
exec_bascule() {
    local name=$1 ahead=()
    shift
    case $is_timed:${1:-} in
    true:run | true:replay | true:client-check | true:monitor | true:watch | true:survey) ahead=("$root/tests/tools/punctual") ;;
    esac
    exec "${ahead[@]}" env --default-signal=INT,TERM,QUIT,HUP BASCULE_TEST_MARK="$mark.$name." \
        "${under[@]}" "$program" "$@" 3>&- 4>&-
}

# marked [NAME]: the processes of what `start NAME` began, or of the whole test.
marked() {
    grep -lsaF "BASCULE_TEST_MARK=$mark.${1:+$1.}" /proc/[0-9]*/environ | cut -d/ -f3
}

# shellcheck disable=SC2120 # NAME may be missing
is_gone() { # is_gone [NAME]
    [ -z "$(marked "$@")" ]
}

# stat_of NAME: number, name in brackets, state, parent and more (proc(5)) of each of its processes, a line each.
stat_of() {
    marked "$1" | sed 's|.*|/proc/&/stat|' | xargs -r cat 2>/dev/null || true
}

# stubs NAME [STATE]: the stubs of a run, all or those in that state of /proc (T, S, R). Between fork
# and exec a child still has the harness's name.
stubs() {
    stat_of "$1" | awk -v state="${2:-}" \
        '$2 == "(bascule-stub)" && $3 != "Z" && (state == "" || $3 == state) { print $1 }'
}

are_stubs() { # are_stubs NAME COUNT [STATE]
    [ "$(stubs "$1" "${3:-}" | wc -w)" -eq "$2" ]
}

# wait_until SECONDS COMMAND...: polls; fails if the condition does not come true in that time.
wait_until() {
    local limit_us=$((${EPOCHREALTIME/./} + $1 * 1000000))
    shift
    until "$@"; do
        if [ "${EPOCHREALTIME/./}" -gt "$limit_us" ]; then
            echo "waited in vain for: $*" >&2
            return 1
        fi
        sleep 0.1 # looking through all processes costs a tenth of that
    done
}

# has_passed MOMENT_US: for conditions that only the clock tells.
has_passed() {
    [ "${EPOCHREALTIME/./}" -ge "$1" ]
}

# start NAME ARGUMENT...: `bascule run` in the background, with the reports in NAME.reports; it is
# pid_of[NAME], and what it says goes to NAME.out and NAME.err. On the host, where ports can be looked
# at, unless `isolate` says otherwise.
declare -gA pid_of
isolate=never
start() {
    local name=$1
    shift
    # The job itself becomes the program: no shell between.
    exec_bascule "$name" run -o "$name.reports" --isolate="$isolate" "$@" </dev/null >"$name.out" 2>"$name.err" &
    pid_of[$name]=$!
}

# is_program NAME: the job has become the program. Until then it ignores SIGINT, as any in the background does.
is_program() {
    [ "/proc/${pid_of[$1]}/exe" -ef "$program" ]
}

# finish NAME STATUS...: waits for what start began, and wants one of these exit statuses. 0 is also a run that was
# good but for a busy machine: a test must then see what it is about in the figures.
finish() {
    local name=$1 status=0
    shift
    wait "${pid_of[$name]}" || status=$?
    has_ended "$name" "$status" "$@"
}

has_ended() { # has_ended NAME STATUS WANTED...
    local name=$1 status=$2
    shift 2
    if [ "$status" = 3 ] && [[ " $* " == *" 0 "* ]] && are_busy "$name.reports"; then
        status=0
    fi
    if [[ " $* " != *" $status "* ]]; then
        echo "$name: exit $status, wanted $*"
        cat "$name.out" "$name.err"
        return 1
    fi
}

# passes FOLDER ARGUMENT...: a command that writes reports there ends with 0, or would but for a busy machine.
passes() {
    local folder=$1 status=0
    shift
    bascule "$@" -o "$folder" || status=$?
    [ "$status" -eq 0 ] || { [ "$status" -eq 3 ] && are_busy "$folder"; }
}

# Runs that take their time go on beside all tests of a file: setup_file calls begin_early, then start_early for
# each of them, teardown_file calls end_early.
begin_early() {
    BATS_TEST_TMPDIR=$BATS_FILE_TMPDIR begin_test
    export early_mark=$mark
}

# start_early NAME ARGUMENT...: as start; its exit status goes to NAME.status.
start_early() {
    local name=$1
    shift
    {
        local status=0
        start "$name" "$@"
        wait "${pid_of[$name]}" || status=$?
        echo "$status" >"$name.status.new"
        mv "$name.status.new" "$name.status"
    } 3>&- 4>&- &
}

# finish_early NAME STATUS...: in a test, as finish; what the run left is in the current folder, then.
finish_early() {
    local name=$1
    shift
    wait_until 60 test -e "$BATS_FILE_TMPDIR/$name.status"
    ln -s "$BATS_FILE_TMPDIR/$name".* .
    has_ended "$name" "$(<"$name.status")" "$@"
}

# Not all are over if only some tests were asked for.
end_early() {
    local mark=$early_mark
    marked | xargs -r kill
    end_test
}

# ---- Scenarios and ports ---------------------------------------------------------------------------

# scenario NAME: writes NAME.yaml; its keys come on stdin. Short, so that many fit into a minute.
scenario() {
    {
        echo "name: $1"
        cat
    } >"$1.yaml"
}

# A run that passes in half a second.
calm() { # calm NAME
    scenario "$1" <<'YAML'
seed: 7
warmup: 200ms
duration: 300ms
traffic: {rate: 100/s}
expect: {failed_requests: == 0}
YAML
}

# The primary dies and nobody takes over: 20 failed requests. A busy machine makes that inconclusive.
broken() { # broken NAME
    scenario "$1" <<'YAML'
seed: 7
warmup: 200ms
duration: 600ms
client: {profile: none}
traffic: {rate: 100/s}
faults:
  - {at: 400ms, kill: primary}
expect: {failed_requests: == 0}
YAML
}

# Fails for real however busy the machine is: writes are made twice, which no noise can fake.
doubling() { # doubling NAME
    scenario "$1" <<'YAML'
seed: 7
warmup: 200ms
duration: 600ms
client: {retry: {methods: all}, health_check: none}
traffic: {rate: 100/s, requests: [{method: POST, path: /api/reservations, body: {seat: "$(request)"}}]}
faults:
  - {at: 100ms, truncate: primary}
expect: {duplicates: == 0}
YAML
}

# Ports that a process holds in any state, as hexadecimal numbers.
used_ports() {
    awk 'FNR > 1 { sub(/.*:/, "", $2); print $2 }' /proc/net/tcp /proc/net/tcp6 2>/dev/null
}

# next_ports COUNT: all tests of a build take their ports in turn, from 10000 to 19999. One that is free now may
# belong to a node of another test that has not started yet, or is down for a while.
next_ports() {
    local first
    {
        flock 9
        read -r -u 9 first || first=$((10000 + RANDOM % 10000))
        [ $((first + $1)) -le 20000 ] || first=10000
        echo $((first + $1)) >"$BUILD/next-port"
    } 9<>"$BUILD/next-port"
    echo "$first"
}

# free_ports COUNT: the first of that many ports in a row, all free. The file `given` lists those of a test.
free_ports() {
    local first try port used
    used=" $(used_ports | tr '\n' ' ')"
    for try in {1..200}; do
        first=$(next_ports "$1")
        for ((port = first; port < first + $1; port++)); do
            [[ $used != *" $(printf %04X "$port") "* ]] || continue 2
        done
        seq "$first" $((first + $1 - 1)) >>"$BATS_TEST_TMPDIR/given"
        echo "$first"
        return
    done
    echo "no $1 free ports in $try tries" >&2
    return 1
}

# Prints which of COUNT ports from FIRST on somebody listens to.
bound() { # bound FIRST COUNT
    local port hex listeners
    listeners=" $(awk '$4 == "0A" { sub(/.*:/, "", $2); printf "%s ", $2 }' /proc/net/tcp)"
    for ((port = $1; port < $1 + $2; port++)); do
        printf -v hex %04X "$port"
        [[ $listeners != *" $hex "* ]] || echo "$port"
    done
}

is_bound() { # is_bound PORT
    are_bound "$1" 1
}

are_bound() { # are_bound FIRST COUNT
    [ "$(bound "$@" | wc -l)" -eq "$2" ]
}

are_free() { # are_free FIRST COUNT
    [ -z "$(bound "$@")" ]
}

# ---- Reports ---------------------------------------------------------------------------------------

# What filters may say of a report besides: the codes of its reasons that no busy machine is to blame for; that it is
# inconclusive for want of any, but for those that follow where the harness was late; that it passed, but for that;
# that it has no note, but of runs that were made again.
words() {
    echo "def codes: [.reasons[].code] - [$noise];
        def follow: if any(.reasons[]; .code | IN(\"starts_late\", \"fault_late\"))
            then [\"fault_unconfirmed\", \"not_measured\", \"handshakes_late\"] else [] end;
        # No machine is so busy that nobody is served: that is a mistake in the test.
        def never_worked: any(.reasons[].text; startswith(\"not one request succeeded\") or
            (split(\" \") | .[0] == .[2] and .[3:5] == [\"requests\", \"failed\"]));
        def is_busy: .verdict == \"inconclusive\" and codes - follow == [] and (never_worked | not);
        # Where the machine gets busier from second to second, sound servers do get slower.
        def got_busier: .verdict == \"inconclusive\" and all(.reasons[]; .text | contains(\"queue was still growing\"));
        def passed: .verdict == \"pass\" or is_busy;
        def has_no_note: all(.notes[]?; tostring | contains(\"was made again\"));"
}

# are_busy FOLDER: each inconclusive report there is so for that reason alone.
are_busy() {
    jq -es "$(words) map(select(.verdict == \"inconclusive\")) | length > 0 and all(is_busy)" \
        "$1"/*.json >/dev/null 2>&1
}

# report FILE FILTER: true if the report says so; otherwise shows what it says.
report() {
    jq -e "$(words) $2" "$1" >/dev/null && return
    echo "$1 does not say: $2"
    jq -c '[.verdict, .reasons], (.expectations[] | [.metric, .op, .limit, .actual, .verdict])' "$1"
    return 1
}

# last_run JOURNAL: the lines of the run that counts. Those that noise spoiled stand before it, as they do in a
# report, where it is `.runs[-1]`.
last_run() {
    tail -n "+$(grep -n '"event":"run"' "$1" | tail -n 1 | cut -d: -f1)" "$1"
}

# sealed: the report on stdin, as if bascule had written it so.
sealed() {
    local file
    file=$(mktemp -p "$BATS_TEST_TMPDIR")
    cat >"$file"
    "$python" "$root/tests/tools/seal.py" "$file" && cat "$file"
}

# is_valid KIND FILE: fits the schema that the program prints.
# is_valid report FILE...: each has its digest, too. They are looked at together, as Python starts slowly.
is_valid() {
    local kind=$1
    shift
    [ -s "$kind.schema" ] || "$program" schema "$kind" >"$kind.schema"
    if [ "$kind" != report ]; then
        "$python" "$root/tests/tools/validate.py" "$kind.schema" "$@"
        return
    fi
    jq -c . "$@" >reports.jsonl
    "$python" "$root/tests/tools/validate.py" report.schema reports.jsonl &&
        "$python" "$root/tests/tools/seal.py" --check "$@"
}

# The program made no escape sequence.
has_no_escape() {
    ! grep -q $'\e' "$@"
}

# witnessed NAME ARGUMENT...: runs NAME.yaml, whatever its verdict. Its report out/NAME.json fits the schema, and
# the second witness finds the same figures.
witnessed() {
    bascule run -o out --journal "${@:2}" "$1.yaml" || [ $? -ne 2 ]
    is_valid report "out/$1.json"
    "$python" "$root/tests/tools/recompute.py" "out/$1.json" "out/$1.journal.jsonl"
}
