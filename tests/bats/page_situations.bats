#!/usr/bin/env bats
# Situations whose client is a page: false passes of the past, attempts at one, and their sound twins.
# A model wrote and labelled them, from the manual alone.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"
# shellcheck source=tests/situations/judge.bash
source "$BATS_TEST_DIRNAME/../situations/judge.bash"

# Some hundred browsers run in one test.
# shellcheck disable=SC2034 # Bats reads it
BATS_TEST_TIMEOUT=3300

setup() {
    begin_test
    avoid_wrappers
}

@test "page situations: each comes out as is right" {
    local lacks made without_turn=0
    [ -z "${TEST_THIRD:-}" ] || skip "it is in no third"
    command -v chromium >/dev/null && command -v npm >/dev/null || skip "chromium or npm is not installed"
    unshare -Urnpmf true || skip "the pages have their ports inside, and namespaces are forbidden"
    lacks=$(timeout 200 "$root/tests/browser/install" "$root/tests/browser" "$BUILD/browser" --omit=dev 2>&1) ||
        skip "${lacks:-npm took too long}"
    # bascule looks for playwright-core in the folders above a scenario.
    cp -r "$situations"/* .
    ln -s "$BUILD/browser/node_modules" .
    run bascule run -j 3 --seed 1 -o reports pages
    [ "$status" -ne 2 ]
    # The browsers may have starved each other. Once more, alone.
    for made in $(verdicts reports | awk -F'\t' '$3 ~ /browser_starved|baseline_unhealthy/ { print $1 }'); do
        run bascule run --seed 1 -o reports "pages/$made.yaml"
    done
    judge pages reports
}
