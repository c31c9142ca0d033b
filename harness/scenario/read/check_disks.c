/* Rules about `disk` and `data: lost`: both need a program that the run starts, and what acts on
   files acts only on those in the run's own folder. */
#include "scenario/read/reader.h"

#include <ctype.h>
#include <string.h>

/* "$(dir)/a/log" and "dir=$(dir)/a" speak of the folder "$(dir)/a", but "$(dir)/a.db" does not. */
static bool speaks_of(const char *text, const char *folder)
{
    while (text != nullptr && (text = strstr(text, folder)) != nullptr) {
        text += strlen(folder);
        if (*text == '\0' || (!isalnum((unsigned char)*text) && strchr("-_.$", *text) == nullptr)) {
            return true;
        }
    }
    return false;
}

static bool is_told_of(const struct scenario_node *node, const char *folder)
{
    bool is_told = speaks_of(node->cwd, folder);

    for (size_t i = 0; i < node->command.count; i++) {
        is_told = is_told || speaks_of(node->command.words[i], folder);
    }
    for (size_t i = 0; i < node->env_count; i++) {
        is_told = is_told || speaks_of(node->env[i].value, folder);
    }
    return is_told;
}

static void check_target(struct reader *reader, const struct fault *fault,
                         const struct scenario_node *node)
{
    bool is_disk = fault->kind == FAULT_DISK;
    const char *reach = nullptr;

    if (node->kind != NODE_COMMAND) {
        reader_complain_at(
            reader, fault->source,
            "'%s' needs a program that the run starts itself: give '%s' a 'command'%s",
            is_disk ? "disk" : "data: lost", node->name,
            node->kind == NODE_STUB ? " (the built-in stub keeps no files)" : "");
    } else if (is_disk && fault->parameters.disk == DISK_FULL && !is_told_of(node, "$(dir)")) {
        reach = "'how: full' limits only the run's own folder";
    } else if (!is_disk && !is_told_of(node, "$(dir)/$(name)") &&
               !is_told_of(node, arena_printf(reader->arena, "$(dir)/%s", node->name))) {
        reach = "'data: lost' empties only the node's folder in that of the run";
    }
    if (reach != nullptr) {
        reader_complain_at(reader, fault->source,
                           "%s: tell '%s' in its 'command' or 'env' to keep its data in "
                           "\"$(dir)/$(name)\"",
                           reach, node->name);
    }
}

static void check_fault(struct reader *reader, const struct fault *fault)
{
    const struct scenario *scenario = reader->scenario;
    size_t before = reader->mistakes;

    if ((fault->parameters.disk == DISK_SLOW) != (fault->parameters.by > 0)) {
        reader_complain_at(reader, fault->source,
                           "'how: slow' and 'by' go together, as in how: slow, by: 200ms");
    }
    for (uint16_t node = 0; node < scenario->process_count && reader->mistakes == before; node++) {
        if (scenario_fault_may_hit(scenario, fault, node)) {
            check_target(reader, fault, &scenario->nodes[node]);
        }
    }
}

void check_disks(struct reader *reader)
{
    if (reader->broken & (SECTION_FAULTS | SECTION_NODES)) {
        return;
    }
    for (size_t i = 0; i < reader->scenario->fault_count; i++) {
        const struct fault *fault = &reader->scenario->faults[i];
        if (fault->kind == FAULT_DISK || fault->parameters.data == DATA_LOST) {
            check_fault(reader, fault);
        }
    }
}
