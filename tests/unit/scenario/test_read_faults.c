#include "unit/scenario/reading.h"
#include "unit/test.h"

#include <stdio.h>
#include <string.h>

/* The only fault of a scenario whose list of faults is that item. */
static const struct fault *read_fault(const char *item)
{
    char text[400];
    assert_in_range(snprintf(text, sizeof(text), "faults:\n  - %s\n", item), 1, sizeof(text) - 1);
    reading_valid(text);
    assert_int_equal(valid.scenario.fault_count, 1);
    return &valid.scenario.faults[0];
}

TEST(every_kind_is_known_by_its_key)
{
    static const char *const rest[FAULT_KINDS] = {
        [FAULT_RESPOND] = ", status: 503", [FAULT_SLOW] = ", by: 1s",
        [FAULT_TRICKLE] = ", rate: 10B/s", [FAULT_FLAP] = ", every: 2s, down: 1s",
        [FAULT_DELAY] = ", by: 1s",        [FAULT_THROTTLE] = ", rate: 10B/s",
        [FAULT_SLOW_CLOSE] = ", by: 1s",   [FAULT_LOSS] = ", ratio: 1%",
    };
    for (unsigned kind = 0; kind < FAULT_KINDS; kind++) {
        if (kind == FAULT_UPGRADE || kind == FAULT_DISK || kind == FAULT_NAME ||
            kind == FAULT_DISCONNECT) { /* need programs or containers */
            continue;
        }
        char item[200];
        char id[80];
        const char *word = fault_kind_word((enum fault_kind)kind);
        assert_true(snprintf(item, sizeof(item), "{at: 1500ms, %s: %s%s}", word,
                             kind == FAULT_RESET_FAILED ? "true" : "backup-1",
                             rest[kind] != nullptr ? rest[kind] : "") > 0);
        assert_true(snprintf(id, sizeof(id), "%s-1", word) > 0);
        const struct fault *fault = read_fault(item);
        assert_int_equal(fault->kind, kind);
        assert_string_equal(fault->id, id);
        assert_int_equal(fault->at_from, 1500 * NANOS_PER_MS);
        assert_int_equal(fault->at_to, fault->at_from);
        assert_int_equal(fault->hold, NANOS_NEVER);
        assert_int_equal(fault->target, TARGET_NODES);
        assert_int_equal(fault->node_count,
                         kind == FAULT_RESET_FAILED || kind == FAULT_RUN ? 0 : 1);
        assert_int_equal(fault->parameters.ratio_ppm,
                         kind == FAULT_CORRUPT || kind == FAULT_LOSS ? 10000 : 1000000);
        assert_int_equal(fault->parameters.of_ppm, 1000000);
        assert_int_equal(fault->source.line, 3);
    }
}

TEST(times)
{
    const struct fault *fault = read_fault("{at: 0s, for: 30s, kill: primary, id: first}");
    assert_int_equal(fault->at_from, 0);
    assert_int_equal(fault->hold, 30 * NANOS_PER_S);
    assert_string_equal(fault->id, "first");
    fault = read_fault("{at: 3s..4500ms, pause: primary}");
    assert_int_equal(fault->at_from, 3 * NANOS_PER_S);
    assert_int_equal(fault->at_to, 4500 * NANOS_PER_MS);
    fault = read_fault("{at: 9999ms, pause: primary}");
    assert_int_equal(fault->at_to, 9999 * NANOS_PER_MS);
}

TEST(targets)
{
    static const struct {
        const char *word;
        enum target_kind kind;
    } samples[] = {
        {"current", TARGET_CURRENT}, {"all", TARGET_ALL},           {"others", TARGET_OTHERS},
        {"one", TARGET_ONE},         {"minority", TARGET_MINORITY}, {"majority", TARGET_MAJORITY},
    };
    for (size_t i = 0; i < sizeof(samples) / sizeof(samples[0]); i++) {
        char item[100];
        assert_true(snprintf(item, sizeof(item), "{at: 1s, hang: %s}", samples[i].word) > 0);
        const struct fault *fault = read_fault(item);
        assert_int_equal(fault->target, samples[i].kind);
        assert_int_equal(fault->node_count, 0);
    }
    const struct fault *fault = read_fault("{at: 1s, hang: [backup-2, primary]}");
    assert_int_equal(fault->target, TARGET_NODES);
    assert_int_equal(fault->node_count, 2);
    assert_int_equal(fault->nodes[0], 2);
    assert_int_equal(fault->nodes[1], 0);
    fault = read_fault("{at: 1s, switch_to: backup-1}");
    assert_int_equal(fault->nodes[0], 1);
    read_fault("{at: 1s, reset_failed}");
}

TEST(parameters_of_respond)
{
    const struct fault_parameters *parameters =
        &read_fault("{at: 1s, respond: primary, statuses: [500, 200, 599], ratio: 1%, "
                    "path: /api/health, retry_after: 2s, after_commit: true}")
             ->parameters;
    assert_int_equal(parameters->status_count, 3);
    assert_int_equal(parameters->statuses[0], 500);
    assert_int_equal(parameters->statuses[1], 200);
    assert_int_equal(parameters->statuses[2], 599);
    assert_int_equal(parameters->ratio_ppm, 10000);
    assert_string_equal(parameters->path, "/api/health");
    assert_int_equal(parameters->retry_after, 2 * NANOS_PER_S);
    assert_true(parameters->after_commit);
    parameters = &read_fault("{at: 1s, respond: primary, status: 404}")->parameters;
    assert_int_equal(parameters->status_count, 1);
    assert_int_equal(parameters->statuses[0], 404);
    assert_null(parameters->path);
    assert_int_equal(parameters->retry_after, 0);
    assert_false(parameters->after_commit);
}

TEST(parameters_of_others)
{
    const struct fault_parameters *parameters =
        &read_fault("{at: 1s, slow: primary, by: 200ms, jitter: 200ms, ratio: 0.5}")->parameters;
    assert_int_equal(parameters->by, 200 * NANOS_PER_MS);
    assert_int_equal(parameters->jitter, 200 * NANOS_PER_MS);
    assert_int_equal(parameters->ratio_ppm, 500000);
    assert_int_equal(
        read_fault("{at: 1s, stall: primary, after_bytes: 1KiB}")->parameters.after_bytes, 1024);
    assert_int_equal(read_fault("{at: 1s, truncate: primary}")->parameters.after_bytes, 1);
    assert_int_equal(
        read_fault("{at: 1s, truncate: primary, after_bytes: 0B}")->parameters.after_bytes, 0);
    assert_int_equal(read_fault("{at: 1s, trickle: primary, rate: 64KiB/s}")->parameters.rate_bytes,
                     65536);
    assert_int_equal(read_fault("{at: 1s, gray: primary}")->parameters.statuses[0], 503);
    parameters = &read_fault("{at: 1s, gray: primary, status: 500}")->parameters;
    assert_int_equal(parameters->status_count, 1);
    assert_int_equal(parameters->statuses[0], 500);
}

TEST(parameters_on_the_wire)
{
    const struct fault_parameters *parameters =
        &read_fault("{at: 1s, reset: primary, after_bytes: 2KiB, of: 50%}")->parameters;
    assert_int_equal(parameters->after_bytes, 2048);
    assert_int_equal(parameters->of_ppm, 500000);
    assert_int_equal(read_fault("{at: 1s, reset: primary}")->parameters.after_bytes, 0);
    parameters = &read_fault("{at: 1s, delay: all, by: 100ms, jitter: 20ms}")->parameters;
    assert_int_equal(parameters->by, 100 * NANOS_PER_MS);
    assert_int_equal(parameters->jitter, 20 * NANOS_PER_MS);
    parameters = &read_fault("{at: 1s, throttle: one, rate: 1MiB/s, of: 1}")->parameters;
    assert_int_equal(parameters->rate_bytes, 1048576);
    assert_int_equal(parameters->of_ppm, 1000000);
    assert_int_equal(read_fault("{at: 1s, corrupt: primary, ratio: 0.0001%}")->parameters.ratio_ppm,
                     1);
    parameters = &read_fault("{at: 1s, slow_close: one, by: 2s, jitter: 1s, of: 5%}")->parameters;
    assert_int_equal(parameters->by, 2 * NANOS_PER_S);
    assert_int_equal(parameters->jitter, NANOS_PER_S);
    assert_int_equal(parameters->of_ppm, 50000);
    parameters = &read_fault("{at: 1s, blackhole: current, direction: out, of: 10%}")->parameters;
    assert_int_equal(parameters->direction, DIRECTION_OUT);
    assert_int_equal(parameters->of_ppm, 100000);
    parameters = &read_fault("{at: 1s, blackhole: current}")->parameters;
    assert_int_equal(parameters->direction, DIRECTION_BOTH);
}

TEST(parameters_of_flap)
{
    const struct fault *fault =
        read_fault("{at: 1s, flap: primary, every: 2s, down: 1999ms, how: pause}");
    assert_int_equal(fault->hold, NANOS_NEVER);
    assert_int_equal(fault->parameters.every, 2 * NANOS_PER_S);
    assert_int_equal(fault->parameters.down, 1999 * NANOS_PER_MS);
    assert_int_equal(scenario_fault_acts_as(fault), FAULT_PAUSE);
    /* At 1, 3, 5 and 7 s of 10 s; one that began with the end of traffic is none. */
    assert_int_equal(scenario_fault_applications(&valid.scenario, fault, 2 * NANOS_PER_S), 4);
    assert_int_equal(scenario_fault_applications(&valid.scenario, fault, 2 * NANOS_PER_S - 1), 5);
    fault = read_fault("{at: 1s, for: 4s, flap: primary, every: 2s, down: 1s}");
    assert_int_equal(scenario_fault_acts_as(fault), FAULT_KILL);
    assert_int_equal(scenario_fault_applications(&valid.scenario, fault, NANOS_PER_S), 2);
    fault = read_fault("{at: 1s, for: 4s, kill: primary}");
    assert_int_equal(scenario_fault_acts_as(fault), FAULT_KILL);
    assert_int_equal(scenario_fault_applications(&valid.scenario, fault, NANOS_PER_S), 1);
}

static void assert_groups(const char *item, const uint8_t *expected)
{
    const struct fault *fault = read_fault(item);
    if (expected == nullptr) {
        assert_null(fault->parameters.groups);
    } else {
        assert_memory_equal(fault->parameters.groups, expected, 3);
    }
}

/* Whoever is cut off is group 0. */
TEST(groups_of_partition)
{
    assert_groups("{at: 1s, partition: primary}", (const uint8_t[]){0, 1, 1});
    assert_groups("{at: 1s, partition: [backup-2, primary]}", (const uint8_t[]){0, 1, 0});
    assert_groups("{at: 1s, partition: minority}", nullptr);
    assert_groups("{at: 1s, partition: majority, direction: in}", nullptr);
    assert_groups("{at: 1s, partition: primary, groups: [[primary], [backup-1, backup-2]]}",
                  (const uint8_t[]){0, 1, 1});
    assert_groups("{at: 1s, partition: backup-2, groups: [[primary], [backup-1], [backup-2]]}",
                  (const uint8_t[]){1, 2, 0});
    assert_groups("{at: 1s, partition: [backup-1, primary], direction: out, "
                  "groups: [[backup-2], [primary, backup-1]]}",
                  (const uint8_t[]){0, 0, 1});
    assert_groups("{at: 1s, partition: backup-1, groups: [[primary], [backup-1]]}",
                  (const uint8_t[]){1, 0, GROUP_NONE});
}

TEST(merged_and_aliased_faults)
{
    reading_valid("x-hold: &hold {for: 3s, expect: {relapses: 0}}\n"
                  "faults:\n"
                  "  - {at: 1s, pause: primary, <<: *hold}\n"
                  "  - &again {at: 5s, hang: backup-1, <<: *hold, for: 2s}\n"
                  "  - {<<: *again, at: 8s}\n");
    const struct scenario *scenario = &valid.scenario;
    assert_int_equal(scenario->fault_count, 3);
    assert_int_equal(scenario->faults[0].hold, 3 * NANOS_PER_S);
    assert_int_equal(scenario->faults[1].hold, 2 * NANOS_PER_S);
    assert_int_equal(scenario->faults[2].kind, FAULT_HANG);
    assert_int_equal(scenario->faults[2].at_from, 8 * NANOS_PER_S);
    assert_string_equal(scenario->faults[2].id, "hang-3");
    assert_int_equal(scenario->expectation_count, 3);
    assert_int_equal(scenario->expectations[2].fault, 2);
}
