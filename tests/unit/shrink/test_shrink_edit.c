/* When a scenario is edited, references to what was removed must follow, and the rest must stay as
   it was. */
#include "scenario/write/scenario_write.h"
#include "shrink/parts.h"
#include "unit/scenario_of.h"
#include "unit/test.h"

#include <stdio.h>
#include <string.h>

/* Asserts that the written scenario contains that part. */
static void expect_part(const struct scenario *scenario, const char *part)
{
    const char *text = scenario_write(&test_arena, scenario, nullptr, nullptr);
    if (strstr(text, part) == nullptr) {
        fail_msg("expected:\n%s\nin:\n%s", part, text);
    }
}

TEST(faults_take_their_expectations_along)
{
    static const bool keep[] = {false, true, false, true};
    struct scenario scenario =
        scenario_of("name: x\n"
                    "faults:\n"
                    "  - {at: 1s, pause: primary, for: 8s, expect: {switchover: < 1s}}\n"
                    "  - {at: 2s, pause: backup-1, for: 7s, expect: {outage: < 2s}}\n"
                    "  - {at: 3s, kill: primary, expect: {outage: < 3s}}\n"
                    "  - {at: 4s, kill: backup-2, expect: {outage: < 4s}}\n"
                    "expect: {failed_requests: 0}\n");
    edit_faults(&scenario, keep);
    expect_part(&scenario, "faults:\n"
                           "  - {at: 2s, for: 7s, id: pause-2, pause: backup-1, "
                           "expect: {outage: < 2s}}\n"
                           "  - {at: 4s, id: kill-4, kill: backup-2, expect: {outage: < 4s}}\n");
    assert_int_equal(scenario.expectation_count, 3);
    assert_int_equal(scenario.expectations[0].fault, FAULT_NONE);
}

TEST(an_earlier_end)
{
    struct scenario scenario =
        scenario_of("name: x\n"
                    "faults:\n"
                    "  - {at: 6s, kill: primary, expect: {outage: < 1s}}\n"
                    "  - {at: 2s..4s, kill: backup-1, expect: {outage: < 2s}}\n"
                    "  - {at: 4s..5s, kill: backup-2}\n");
    edit_end(&test_arena, &scenario, 5 * NANOS_PER_S);
    expect_part(&scenario, "duration: 5s\n");
    expect_part(&scenario,
                "faults:\n"
                "  - {at: 2s..4s, id: kill-2, kill: backup-1, expect: {outage: < 2s}}\n");
    assert_int_equal(scenario.fault_count, 1);
}

TEST(a_node_goes)
{
    struct scenario scenario =
        scenario_of("name: x\n"
                    "nodes: 5\n"
                    "client: {profile: apiservice}\n"
                    "faults:\n"
                    "  - {at: 1s, kill: [primary, backup-3]}\n"
                    "  - {at: 2s, partition: primary, groups: [[primary], [backup-3, backup-2], "
                    "[backup-4]]}\n"
                    "expect: {share.backup-4: < 50%}\n");
    assert_false(edit_drop_node(&test_arena, &scenario, 0));
    assert_false(edit_drop_node(&test_arena, &scenario, 3));
    assert_false(edit_drop_node(&test_arena, &scenario, 4));
    assert_true(edit_drop_node(&test_arena, &scenario, 2));
    assert_true(edit_drop_node(&test_arena, &scenario, 1));
    expect_part(&scenario, "nodes:\n"
                           "  - {name: primary}\n"
                           "  - {name: backup-3, port: 8083}\n"
                           "  - {name: backup-4, port: 8084}\n");
    expect_part(&scenario, "kill: [primary, backup-3]}\n");
    expect_part(&scenario, "groups: [[primary], [backup-3], [backup-4]]}\n");
    expect_part(&scenario, "share.backup-4: < 50%\n");
    assert_int_equal(scenario.expectations[0].node, 2);
    expect_part(&scenario, "client:\n  profile: apiservice\n\n");
}

TEST(the_last_node_stays)
{
    struct scenario scenario = scenario_of("name: x\nnodes: 1\n");
    assert_false(edit_drop_node(&test_arena, &scenario, 0));
}

TEST(targets_become_names)
{
    static const uint16_t nodes[] = {1, 2};
    struct scenario scenario = scenario_of("name: x\n"
                                           "faults:\n"
                                           "  - {at: 1s, kill: others}\n"
                                           "  - {at: 2s, partition: minority}\n");
    edit_target(&test_arena, &scenario, &scenario.faults[0], nodes, 2);
    edit_target(&test_arena, &scenario, &scenario.faults[1], nodes, 1);
    expect_part(&scenario, "  - {at: 1s, kill: [backup-1, backup-2]}\n"
                           "  - {at: 2s, partition: backup-1}\n");
    assert_int_equal(scenario.faults[1].parameters.groups[1], 0);
    assert_int_equal(scenario.faults[1].parameters.groups[2], 1);
}

TEST(only_the_failing_expectation)
{
    static const struct failure failure = {
        .name = "outage",
        .limit_text = "< 2s",
        .of_fault = true,
    };
    struct scenario scenario =
        scenario_of("name: x\n"
                    "faults:\n"
                    "  - {at: 1s, kill: primary, expect: {outage: < 2s, switchover: < 2s}}\n"
                    "  - {at: 2s, kill: backup-1, expect: {outage: < 2s}}\n"
                    "  - {at: 2s, kill: backup-2, expect: {outage: < 3s}}\n"
                    "expect: {outage: < 2s}\n");
    edit_expectations(&scenario, &failure);
    assert_int_equal(scenario.expectation_count, 2);
    assert_int_equal(scenario.expectations[0].fault, 0);
    assert_int_equal(scenario.expectations[1].fault, 1);
}
