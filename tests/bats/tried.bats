#!/usr/bin/env bats
# Attempts at a false pass that came to nothing. A model wrote and labelled them, from the manual alone.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"
# shellcheck source=tests/situations/judge.bash
source "$BATS_TEST_DIRNAME/../situations/judge.bash"

setup() {
    begin_test
    avoid_wrappers
}

@test "tried: none of the attempts passes" {
    simulate_or_run "$situations/tried" reports
    judge "$situations/tried" reports
}
