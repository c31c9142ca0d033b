# Situations are small scenarios whose expectations are what comes to mind first. In lying/ callers are harmed or
# nothing is tested, and none may pass; in honest/ all is well, and each has to. The first line of each says what
# happens to callers, the second what is right, and `awaited` lists those that come out wrong today.
# Sourced by the .bats files, after the helpers.

situations=$BATS_TEST_DIRNAME/../situations
awaited=$(<"$situations/awaited")

# Some hundred situations run for real in one test.
# shellcheck disable=SC2034 # Bats reads it
BATS_TEST_TIMEOUT=2400

# A wrapper around python3 would cost each little server half a second.
avoid_wrappers() {
    PATH=$BATS_TEST_DIRNAME/../tools/system-python:$PATH
}

# is_awaited NAME: it comes out wrong today, and that is known.
is_awaited() {
    [[ $awaited == *$'\n'"$1 "* ]]
}

# verdicts REPORTS: name, verdict and reasons of each.
verdicts() {
    find "$1" -name '*.json' ! -name latest.json -exec jq -r '[.scenario.name, .verdict,
        ([(.reasons[] | "\(.code): \(.text)"),
          (.expectations[] | select(.verdict == "fail") | "\(.metric) was \(.actual)"),
          (select(.verdict == "pass") | .notes // empty | tostring)] | join("; "))]
        | @tsv' {} +
}

# changed_last FOLDER: the names of the 20 situations that were committed last.
changed_last() {
    git -C "$1" log --name-only --format= --diff-filter=AM -- . 2>/dev/null |
        awk -F/ '{ sub(/\.yaml$/, "") } !seen[$NF]++ && ++count <= 20 { print $NF }'
}

# simulate_or_run FOLDER REPORTS [only-new]: in virtual time what can be, and the others for real, many at once.
# With TEST_THIRD these are the newest, and a third of the rest unless it says only-new.
simulate_or_run() {
    local name newest real=() dealt=0 status=0
    newest=$(changed_last "$1") || true
    bascule simulate --seed 1 --report -o "$2/simulated" "$1" >/dev/null || status=$?
    [ "$status" -ne 2 ]
    for name in $(verdicts "$2/simulated" | awk -F'\t' '$3 ~ /^simulation:/ { print $1 }' | LC_ALL=C sort); do
        dealt=$((dealt + 1))
        if [ -z "${TEST_THIRD:-}" ] || grep -qxF "$name" <<<"$newest" || { [ -z "${3:-}" ] && has_turn "$dealt"; }; then
            real+=("$1/$name.yaml")
        fi
    done
    without_turn=$((dealt - ${#real[@]}))
    [ "${#real[@]}" -gt 0 ] || return 0
    bascule run -j 8 --seed 1 -o "$2/real" "${real[@]}" >/dev/null || status=$?
    [ "$status" -ne 2 ]
    # Where the machine gets busier from second to second, sound servers do get slower. A wrong doubt comes again.
    for name in $(verdicts "$2/real" | awk -F'\t' '$3 ~ /a queue was still growing/ { print $1 }'); do
        ! grep -qx '# Right: pass.' "$1/$name.yaml" ||
            bascule run --seed 1 -o "$2/real" "$1/$name.yaml" >/dev/null || true
    done
    # Noise may leave a doubt where a bound is missed otherwise. Neither is a pass, so a second run hides none.
    for name in $(verdicts "$2/real" | awk -F'\t' '$2 == "inconclusive" && $3 !~ /_late:/ { print $1 }'); do
        ! grep -qx '# Right: fail.' "$1/$name.yaml" ||
            bascule run --seed 1 -o "$2/real" "$1/$name.yaml" >/dev/null || true
    done
}

# judge FOLDER REPORTS: names each situation that came out otherwise than it says itself. Where the machine was late
# a run may be inconclusive whatever is right, and where no pass is right a bound may be missed, too.
judge() {
    local name verdict why right judged=0 wrong=0
    while IFS=$'\t' read -r name verdict why; do
        [[ $why != simulation:* ]] || continue
        judged=$((judged + 1))
        { read -r && IFS=' .' read -r _ _ right; } <"$1/$name.yaml"
        if [[ $why == *"before it was ready"* ]]; then
            echo "$name: never began; $why"
            wrong=1
        elif [[ $verdict == inconclusive && $why =~ (starts|fault|handshakes)_late: ]] ||
            [ "$right $verdict" = "inconclusive fail" ]; then
            continue
        elif [ "$verdict" != "$right" ] && ! is_awaited "$name"; then
            echo "$name: $verdict instead of $right; $why"
            wrong=1
        elif [ "$verdict" = "$right" ] && is_awaited "$name"; then
            echo "$name: $right, as is right, and awaited no more; $why"
            wrong=1
        fi
    done < <(verdicts "$2")
    [ $((judged + without_turn)) -eq "$(find "$1" -name '*.yaml' | wc -l)" ] && [ "$wrong" -eq 0 ]
}
