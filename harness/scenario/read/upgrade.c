/* Reads the version that an upgrade leads to, and checks that its nodes can run that version and
   that the run has time for all their turns. */
#include "base/text.h"
#include "scenario/read/reader.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <inttypes.h>

const struct setting version_keys[] = {
    SETTING(struct version, "command", COMMAND, command, .substitutes = SUBSTITUTE_PROCESS,
            .about = "in place of the `command` of each node"),
    SETTING(struct version, "image", TEXT, image, .read = read_engine_name,
            .about = "in place of the image of each container"),
    {},
};

void read_version(struct reader *reader, const struct yaml_value *value, struct version *version)
{
    static const struct section section = {.where = "'to'", .keys = version_keys};
    size_t mistakes = reader->mistakes;

    if (value == nullptr) {
        return;
    }
    if (value->kind == VALUE_MAP) {
        read_settings(reader, &section, value, version);
    }
    if (reader->mistakes == mistakes &&
        (version->command.count > 0) == (version->image != nullptr)) {
        reader_complain(reader, value,
                        "'to' names one version: write {command: [./api-2, $(port)]} for programs, "
                        "or {image: api:2} for containers");
    }
}

/* Returns why the node cannot run that version, or nullptr if it can. */
static const char *what_hinders(const struct scenario_node *node, const struct version *version)
{
    if (node->kind == NODE_STUB) {
        return "is the built-in stub, which has one version: give it a 'command', or write "
               "'restart'";
    }
    if (node->kind == NODE_CONTAINER && node->container.name == nullptr) {
        return version->image == nullptr ? "is a container: write to: {image: NAME}" : nullptr;
    }
    if (node->kind != NODE_COMMAND) {
        return "was not started by bascule: let your own tool upgrade it, with run: [./deploy.sh]";
    }
    return version->image != nullptr ? "is a program, not a container: write to: {command: [...]}"
                                     : nullptr;
}

static bool are_same(const struct command_line *a, const struct command_line *b)
{
    bool same = a->count == b->count && a->count > 0;

    for (size_t i = 0; same && i < a->count; i++) {
        same = text_equal(a->words[i], b->words[i]);
    }
    return same;
}

static bool may_upgrade(const struct scenario *scenario, const struct fault *fault, uint16_t node)
{
    return fault->kind == FAULT_UPGRADE &&
           (fault->target == TARGET_NODES ? scenario_fault_names(fault, node)
                                          : node < scenario->node_count);
}

/* An upgrade to the node's own command is a way back, if another one leads away from it. */
static bool keeps_its_command(const struct scenario *scenario, uint16_t node)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (may_upgrade(scenario, &scenario->faults[i], node) &&
            !are_same(&scenario->faults[i].version.command, &scenario->nodes[node].command)) {
            return false;
        }
    }
    return true;
}

static void check_time(struct reader *reader, const struct fault *fault)
{
    uint64_t turns = scenario_fault_applications(reader->scenario, fault, fault->at_to);
    nanos end = nanos_add(fault->at_to, (nanos)turns * fault->parameters.every);
    char text[NANOS_TEXT_MAX];

    if (!(reader->broken & SECTION_RUN) && end > reader->scenario->duration) {
        reader_complain_at(reader, fault->source,
                           "traffic ends before turn %" PRIu64
                           " of '%s' does: write duration: %s, or shorten 'each'",
                           turns, fault->id, nanos_text(end, text));
    }
}

void check_upgrade(struct reader *reader, const struct fault *fault)
{
    const struct scenario *scenario = reader->scenario;

    for (uint16_t node = 0; node < scenario->process_count; node++) {
        if (!may_upgrade(scenario, fault, node)) {
            continue;
        }
        const char *why = what_hinders(&scenario->nodes[node], &fault->version);
        if (why == nullptr && keeps_its_command(scenario, node)) {
            why = "has that command already: name the other version, or write 'restart'";
        }
        if (why != nullptr) {
            reader_complain_at(reader, fault->source, "'%s' %s", scenario->nodes[node].name, why);
            return;
        }
    }
    check_time(reader, fault);
}
