/* Writes the planned faults: time, kind and target first, then the keys that differ from the
   defaults of the kind. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/read/reader.h"
#include "scenario/section_keys.h"
#include "scenario/write/sections.h"

static void write_at(struct yaml_writer *yaml, const struct fault *fault)
{
    if (fault_waits(fault)) {
        /* `when` has no default, so it is compared with another word than its own. */
        const struct fault other = {.cue.when =
                                        fault->cue.when == CUE_BACK ? CUE_RECOVERED : CUE_BACK};
        write_settings(yaml, cue_keys, fault, &other);
        return;
    }
    write_key(yaml, "at");
    write_duration(yaml, fault->at_from);
    if (fault->at_to != fault->at_from) {
        write_bare(yaml, "..");
        write_duration(yaml, fault->at_to);
    }
}

static void write_names(struct yaml_writer *yaml, const struct scenario *scenario,
                        const uint16_t *nodes, size_t count)
{
    write_open(yaml, "[");
    for (size_t i = 0; i < count; i++) {
        write_item(yaml);
        write_text(yaml, scenario->nodes[nodes[i]].name);
    }
    write_close(yaml, "]");
}

static void write_target(struct yaml_writer *yaml, const struct scenario *scenario,
                         const struct fault *fault)
{
    write_key(yaml, fault_kind_word(fault->kind));
    if (fault->kind == FAULT_RESET_FAILED) {
        write_bare(yaml, "true");
    } else if (fault->kind == FAULT_NAME) {
        write_text(yaml, fault->parameters.host->name);
        write_key(yaml, "to");
        write_text(yaml, scenario_moved_to(scenario, fault));
    } else if (fault->kind == FAULT_RUN) {
        write_open(yaml, "[");
        for (size_t i = 0; i < fault->operation.command.count; i++) {
            write_item(yaml);
            write_text(yaml, fault->operation.command.words[i]);
        }
        write_close(yaml, "]");
    } else if (fault->target != TARGET_NODES) {
        write_bare(yaml, target_word(fault->target));
    } else if (fault->node_count == 1) {
        write_text(yaml, scenario->nodes[fault->nodes[0]].name);
    } else {
        write_names(yaml, scenario, fault->nodes, fault->node_count);
    }
}

static void write_statuses(struct yaml_writer *yaml, const struct fault_parameters *parameters,
                           const struct fault_parameters *defaults)
{
    if (parameters->status_count == 0 ||
        (parameters->status_count == defaults->status_count && parameters->status_count == 1 &&
         parameters->statuses[0] == defaults->statuses[0])) {
        return;
    }
    write_key(yaml, parameters->status_count == 1 ? "status" : "statuses");
    if (parameters->status_count == 1) {
        write_format(yaml, "%u", parameters->statuses[0]);
        return;
    }
    write_open(yaml, "[");
    for (uint32_t i = 0; i < parameters->status_count; i++) {
        write_item(yaml);
        write_format(yaml, "%u", parameters->statuses[i]);
    }
    write_close(yaml, "]");
}

/* Without `groups` a partition cuts the nodes that it hits off from all others. */
static bool are_default_groups(const uint8_t *groups, size_t node_count)
{
    for (size_t i = 0; i < node_count; i++) {
        if (groups[i] > 1) {
            return false;
        }
    }
    return true;
}

static void write_group(struct yaml_writer *yaml, const struct scenario *scenario,
                        const uint8_t *groups, uint8_t number)
{
    write_item(yaml);
    write_open(yaml, "[");
    for (size_t i = 0; i < scenario->node_count; i++) {
        if (groups[i] == number) {
            write_item(yaml);
            write_text(yaml, scenario->nodes[i].name);
        }
    }
    write_close(yaml, "]");
}

static void write_groups(struct yaml_writer *yaml, const struct scenario *scenario,
                         const uint8_t *groups)
{
    uint8_t count = 0;
    if (groups == nullptr || are_default_groups(groups, scenario->node_count)) {
        return;
    }
    for (size_t i = 0; i < scenario->node_count; i++) {
        if (groups[i] != GROUP_NONE && groups[i] >= count) {
            count = (uint8_t)(groups[i] + 1);
        }
    }
    write_key(yaml, "groups");
    write_open(yaml, "[");
    for (uint8_t number = 0; number < count; number++) {
        write_group(yaml, scenario, groups, number);
    }
    write_close(yaml, "]");
}

static bool has_expectations(const struct scenario *scenario, uint32_t fault)
{
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].fault == fault) {
            return true;
        }
    }
    return false;
}

static void write_fault(struct yaml_writer *yaml, const struct scenario *scenario, uint32_t index)
{
    const struct fault *fault = &scenario->faults[index];
    const struct fault usual = {.hold = fault->hold,
                                .parameters = scenario_fault_defaults(fault->kind)};
    write_open(yaml, "{");
    write_at(yaml, fault);
    if (fault->hold != NANOS_NEVER) {
        write_key(yaml, "for");
        write_duration(yaml, fault->hold);
    }
    if (!text_equal(fault->id, defaults_fault_id(yaml->arena, fault->kind, index))) {
        write_key(yaml, "id");
        write_text(yaml, fault->id);
    }
    write_target(yaml, scenario, fault);
    write_statuses(yaml, &fault->parameters, &usual.parameters);
    for (enum fault_key key = 0; key < FAULT_KEYS; key++) {
        if (fault_kind_takes(fault->kind, key)) {
            write_settings(yaml, (const struct setting[]){fault_keys[key], {}}, fault, &usual);
        }
    }
    write_mapping(yaml, "to", version_keys, &fault->version, &usual.version);
    write_groups(yaml, scenario, fault->parameters.groups);
    if (has_expectations(scenario, index)) {
        write_key(yaml, "expect");
        write_open(yaml, "{");
        write_expectations(yaml, scenario, index);
        write_close(yaml, "}");
    }
    write_close(yaml, "}");
}

void write_faults(struct yaml_writer *yaml, const struct scenario *scenario,
                  const char *const *comments)
{
    if (scenario->fault_count == 0) {
        return;
    }
    write_bare(yaml, "\n");
    write_begin(yaml, "faults");
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (comments != nullptr && comments[i] != nullptr) {
            write_bare(yaml, "\n  # ");
            write_bare(yaml, comments[i]);
        }
        write_bare(yaml, "\n  - ");
        write_fault(yaml, scenario, (uint32_t)i);
    }
    write_end(yaml);
}
