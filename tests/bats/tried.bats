#!/usr/bin/env bats
# Attempts at a false pass that came to nothing. A model wrote and labelled them, from the manual alone.
# Others are drawn by chance; FIRST_SEED and SEEDS search further.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"
# shellcheck source=tests/situations/judge.bash
source "$BATS_TEST_DIRNAME/../situations/judge.bash"

setup() {
    begin_test
    avoid_wrappers
}

@test "tried: none of the attempts passes" {
    simulate_or_run "$situations/tried" reports only-new
    judge "$situations/tried" reports
}

@test "tried: the requests of a register are not told to say what is right, as they cannot" {
    run -3 bascule run --seed 1 -o reports "$situations/tried/register-standby-apologizes.yaml"
    report reports/register-standby-apologizes.json 'any(.reasons[]; .text | contains("why they answer"))'
    [[ $output != *"right: {"* ]]
}

@test "tried: the second opinion agrees on figures that are pooled, or added up over the phases of a flap" {
    local made judged=0
    mkdir chosen # In a folder, what cannot be simulated is skipped.
    cp "$situations"/{honest,lying}/{pooled,budget-of-a-flap}-*.yaml "$situations"/lying/dark-for-all-under-* chosen
    run -1 bascule simulate --seed 1 --report --journal --cures none -o reports chosen
    for made in reports/*.journal.jsonl; do
        "$python" "$root/tests/tools/recompute.py" "${made%.journal.jsonl}.json" "$made"
        judged=$((judged + 1))
    done
    [ "$judged" -ge 9 ]
}

@test "tried: whatever meets by chance is judged, as the second opinion does, and no broken standby passes" {
    local made judged=0
    [ -z "${TEST_THIRD:-}" ] || skip "it is in no third"
    "$situations/combine" drawn "${FIRST_SEED:-41}" "${SEEDS:-50}"
    run -1 bascule run -j 6 --seed 1 --journal -o reports drawn
    for made in reports/{broken,sound}-*.json; do
        report "$made" 'all(.reasons[]; .code != "harness")'
        [[ $made != */broken-* ]] || report "$made" '.verdict != "pass"'
        [ "$(jq -r .verdict "$made")" = skipped ] ||
            "$python" "$root/tests/tools/recompute.py" "$made" "${made%.json}.journal.jsonl"
        judged=$((judged + 1))
    done
    [ "$judged" -eq "${SEEDS:-50}" ]
}
