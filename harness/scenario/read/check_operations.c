/* Rules about operations (`run`), and about requests that name their node, as those of `watch`
   do. */
#include "scenario/read/reader.h"

#include <string.h>

#define OPERATIONS_MAX 16

/* The words go to the program as they are, so that a shell gets its own "$(...)". Ours are none. */
static void check_words(struct reader *reader, const struct command_line *command)
{
    static const char *const ours[] = {"$(dir)", "$(port.", "$(address."};

    for (size_t i = 0; i < command->count; i++) {
        for (size_t k = 0; k < sizeof ours / sizeof ours[0]; k++) {
            if (strstr(command->words[i], ours[k]) != nullptr) {
                reader_complain_at(
                    reader, command->at,
                    "nothing is replaced in the words of an operation: write ports and addresses "
                    "out, and let a script read $BASCULE_DIR for $(dir)");
                return;
            }
        }
    }
}

static void check_operation(struct reader *reader, const struct fault *fault)
{
    const struct scenario *scenario = reader->scenario;
    const struct operation *operation = &fault->operation;
    const char *mistake = nullptr;

    check_words(reader, &operation->command);
    check_words(reader, &operation->until);
    check_words(reader, &operation->undo);
    if (scenario_request_count(scenario) == 0) {
        mistake = "an operation is measured by requests, and there are none in 'traffic'";
    } else if (operation->settle >= operation->within) {
        mistake = "'within' must be longer than 'settle', which is a part of it";
    } else if (scenario->repeat > 1 && operation->undo.count == 0) {
        mistake = "an operation is repeated only if it is undone: add 'undo: [PROGRAM, ...]'";
    } else if (operation->inside && scenario_has_node(scenario, NODE_CONTAINER)) {
        mistake = "'inside' is not for containers: 'in: NODE' runs it in one";
    } else if (operation->inside && scenario_needs_host(scenario)) {
        mistake = "'inside' cannot hold: an external node, or an operation without it, keeps the "
                  "scenario on the host's network";
    } else if (!operation->inside && scenario_may_have(scenario, FAULT_CLASS_PACKET) &&
               !scenario_has_node(scenario, NODE_CONTAINER)) {
        mistake = "faults on packets need a network of their own: add 'inside: true'";
    }
    if (mistake != nullptr) {
        reader_complain_at(reader, fault->source, "%s", mistake);
    }
}

static void check_named_nodes(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    struct source_at at = key_place(reader->root, "traffic");
    bool are_named = scenario_names_nodes(&scenario->traffic);

    for (size_t i = 0; i < scenario->traffic.request_count; i++) {
        const struct traffic_request *request = &scenario->traffic.requests[i];
        if ((request->node != nullptr) != are_named ||
            (are_named && (request->weight != 1 || scenario->client.profile != PROFILE_NONE))) {
            reader_complain_at(reader, at,
                               "requests that name their 'node' take turns: all must name one, "
                               "none has a 'weight', and the client is {profile: none}");
            return;
        }
        if (are_named && scenario_node_index(scenario, request->node) >= scenario->node_count) {
            reader_complain_at(reader, at, "there is no node %s%s",
                               yaml_text_quote(reader->arena, request->node),
                               target_suggest(reader, request->node, scenario->node_count));
        }
    }
}

void check_operations(struct reader *reader)
{
    size_t count = 0;

    if (reader->mistakes > 0) {
        return;
    }
    check_named_nodes(reader);
    for (size_t i = 0; i < reader->scenario->fault_count; i++) {
        const struct fault *fault = &reader->scenario->faults[i];
        if (fault->kind != FAULT_RUN) {
            continue;
        }
        if (++count > OPERATIONS_MAX) {
            reader_complain_at(reader, fault->source, "a scenario has at most %d operations",
                               OPERATIONS_MAX);
            return;
        }
        check_operation(reader, fault);
    }
}
