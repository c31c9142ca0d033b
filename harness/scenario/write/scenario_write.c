/* Writes a scenario as a YAML file, section by section. */
#include "scenario/write/scenario_write.h"

#include "base/check.h"
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/read/units.h"
#include "scenario/section_keys.h"
#include "scenario/write/sections.h"

#include <inttypes.h>
#include <string.h>

static void write_comment(struct yaml_writer *yaml, const char *comment)
{
    while (comment != nullptr && *comment != '\0') {
        size_t length = strcspn(comment, "\n");
        write_bare(yaml, length > 0 ? "# " : "#");
        write_bare(yaml, arena_copy(yaml->arena, comment, length));
        write_bare(yaml, "\n");
        comment += length + (comment[length] == '\n');
    }
}

SETTING_WRITER(write_description)
{
    write_prose(yaml, *(const char *const *)target);
}

SETTING_WRITER(write_must)
{
    const struct scenario *scenario = target;
    static const char *const words[] = {
        [MUST_NOTHING] = "", [MUST_FAIL] = "fail", [MUST_INCONCLUSIVE] = "inconclusive"};
    write_bare(yaml, words[scenario->must]);
    if (scenario->must_reason != nullptr) {
        write_format(yaml, ":%s", scenario->must_reason);
    }
}

SETTING_WRITER(write_seed)
{
    const struct scenario *scenario = target;
    if (scenario->has_seed) {
        write_format(yaml, "%" PRIu64, scenario->seed);
    }
}

static void write_question_path(struct yaml_writer *yaml, const struct question *question,
                                enum http_method method)
{
    if (question->method == method && question->path != nullptr) {
        write_text(yaml, question->path);
    }
}

SETTING_WRITER(write_get)
{
    write_question_path(yaml, target, METHOD_GET);
}

SETTING_WRITER(write_post)
{
    write_question_path(yaml, target, METHOD_POST);
}

static void write_limit(struct yaml_writer *yaml, const char *limit)
{
    int64_t number = 0;
    if (units_parse_whole(limit, &number)) {
        write_bare(yaml, limit);
    } else {
        write_text(yaml, limit);
    }
}

void write_expectations(struct yaml_writer *yaml, const struct scenario *scenario, uint32_t fault)
{
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].fault == fault) {
            write_key(yaml, scenario->expectations[i].name);
            write_limit(yaml, scenario->expectations[i].limit_text);
        }
    }
}

const char *scenario_write(struct arena *arena, const struct scenario *scenario,
                           const char *comment, const char *const *fault_comments)
{
    /* No scenario has these times, so both are always written. */
    const struct scenario usual = {.description = "", .repeat = 1, .warmup = -1, .duration = -1};
    struct yaml_writer yaml;
    CHECK(!scenario->chaos.enabled);
    yaml_writer_init(&yaml, arena);
    write_comment(&yaml, comment);
    write_bare(&yaml, "schema: bascule/scenario/1");
    write_settings(&yaml, scenario_keys, scenario, &usual);
    write_bare(&yaml, "\n");
    write_nodes(&yaml, scenario);
    write_services(&yaml, scenario);
    write_bare(&yaml, "\n");
    write_client(&yaml, scenario);
    write_bare(&yaml, "\n");
    write_traffic(&yaml, scenario);
    write_mapping(&yaml, "leader", leader_keys, &scenario->leader, &usual.leader);
    if (scenario->verify.enabled) {
        write_mapping(&yaml, "verify", verify_keys, &scenario->verify, &defaults_verify);
    }
    if (scenario->registers.enabled) {
        write_begin(&yaml, "register");
        write_settings(&yaml, register_keys, &scenario->registers, &defaults_register);
        write_end(&yaml);
    }
    write_faults(&yaml, scenario, fault_comments);
    write_mapping(&yaml, "alerts", alert_keys, &scenario->alerts, &usual.alerts);
    size_t before = yaml.length;
    write_bare(&yaml, "\n");
    write_begin(&yaml, "expect");
    size_t empty = yaml.length;
    write_expectations(&yaml, scenario, FAULT_NONE);
    write_end(&yaml);
    if (yaml.length == empty) {
        yaml_writer_cut(&yaml, before);
    }
    write_bare(&yaml, "\n");
    return yaml.data;
}
