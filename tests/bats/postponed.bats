#!/usr/bin/env bats
# What tests/scenarios does on a machine that is late. Nobody can order such a machine, so `bascule run` is a mock.

# shellcheck source=tests/bats/helpers.bash
source "$BATS_TEST_DIRNAME/helpers.bash"

@test "postponed: a scenario that is late twice is left to the caller, and fails if nobody takes it" {
    local file=scenarios/gate/pause-primary.yaml
    cat >bascule <<SH
#!/bin/sh
[ "\$1" = run ] || exec "$program" "\$@"
while [ "\$1" != -o ]; do shift; done
echo '{"verdict": "inconclusive", "reasons": [{"code": "starts_late"}]}' | tee -a "$PWD/runs" >"\$2/pause-primary.json"
exit 3
SH
    chmod +x bascule
    local suite=(env SANITIZED=0 "BUILD=$PWD" "TEST_REPORTS=$PWD/kept" "$root/tests/scenarios" "$file")
    TEST_POSTPONED=$PWD/later "${suite[@]}" >tap
    [ "$(<later)" = "$file" ]
    [ "$(wc -l <runs)" -eq 2 ]
    [ "$(grep -c 'ok [0-9]* - pause-primary' tap)" -eq 0 ]
    "${suite[@]}" >tap
    [ "$(wc -l <runs)" -eq 5 ]
    grep '^not ok [0-9]* - pause-primary' tap
}
