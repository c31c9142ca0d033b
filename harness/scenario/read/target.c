/* Whom a fault hits: named nodes, or a word for nodes that are chosen during the run. */
#include "scenario/read/meant.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"
#include "scenario/read/units.h"

#include <string.h>

static const struct {
    const char *word;
    enum target_kind kind;
} target_words[] = {
    {"current", TARGET_CURRENT}, {"all", TARGET_ALL},           {"others", TARGET_OTHERS},
    {"one", TARGET_ONE},         {"minority", TARGET_MINORITY}, {"majority", TARGET_MAJORITY},
    {"leader", TARGET_LEADER},
};

#define TARGET_WORDS (sizeof(target_words) / sizeof(target_words[0]))

const char *target_word(enum target_kind kind)
{
    for (size_t i = 0; i < TARGET_WORDS; i++) {
        if (target_words[i].kind == kind) {
            return target_words[i].word;
        }
    }
    return nullptr;
}

bool target_is_word(const char *name)
{
    bool found = false;
    for (size_t i = 0; i < TARGET_WORDS; i++) {
        found = found || strcmp(name, target_words[i].word) == 0;
    }
    return found;
}

static const char *suggest(struct reader *reader, const char *name, size_t count, bool with_words)
{
    const struct scenario *scenario = reader->scenario;
    const char **words = ARENA_ARRAY(reader->arena, const char *, count + TARGET_WORDS);
    for (size_t i = 0; i < count; i++) {
        words[i] = scenario->nodes[i].name;
    }
    for (size_t i = 0; with_words && i < TARGET_WORDS; i++) {
        words[count++] = target_words[i].word;
    }
    return meant_word(reader, name, words, nullptr, count);
}

const char *target_suggest(struct reader *reader, const char *name, size_t count)
{
    return suggest(reader, name, count, false);
}

/* A service can be hit only by its name, and only by faults of its process, disk or container. */
static bool takes_services(const struct scenario *scenario, const struct fault *fault)
{
    return fault_kind_class(fault->kind) == FAULT_CLASS_PROCESS || fault->kind == FAULT_DISK ||
           (fault_kind_class(fault->kind) == FAULT_CLASS_PACKET && fault->kind != FAULT_PARTITION &&
            scenario_has_node(scenario, NODE_CONTAINER));
}

/* PRIMARY is 'primary' where no node has exactly that name. */
static uint16_t find_process(struct reader *reader, const char *name)
{
    const struct scenario *scenario = reader->scenario;
    uint16_t exact = scenario_node_index(scenario, name);
    if (exact != NODE_NONE) {
        return exact;
    }
    const char **words = ARENA_ARRAY(reader->arena, const char *, scenario->process_count);
    for (size_t i = 0; i < scenario->process_count; i++) {
        words[i] = scenario->nodes[i].name;
    }
    size_t index = typed_find(name, words, scenario->process_count);
    return index < scenario->process_count ? (uint16_t)index : NODE_NONE;
}

/* Somebody who writes 8080 may mean the node on that port. */
static const char *listener_on(struct reader *reader, const char *name)
{
    const struct scenario *scenario = reader->scenario;
    int64_t port = 0;
    bool is_port = units_parse_whole(name, &port) && port > 0;
    for (size_t i = 0; is_port && i < scenario->process_count; i++) {
        if (scenario->nodes[i].port == port) {
            return arena_printf(reader->arena, " (did you mean '%s', which has that port?)",
                                scenario->nodes[i].name);
        }
    }
    return nullptr;
}

static uint16_t take_process(struct reader *reader, const char *key, const struct yaml_value *value,
                             size_t count, bool with_words)
{
    const char *name = nullptr;
    if (!reader_take_text(reader, value, key, &name) || (reader->broken & SECTION_NODES)) {
        return NODE_NONE;
    }
    uint16_t index = find_process(reader, name);
    if (index != NODE_NONE && index < count) {
        return index;
    }
    if (index != NODE_NONE) {
        reader_complain(reader, value, "'%s' is a service: '%s' is for nodes", name, key);
    } else if (target_is_word(name)) {
        reader_complain(reader, value, "'%s' is no node: it stands for nodes, and alone", name);
    } else {
        const char *listener = listener_on(reader, name);
        reader_complain(reader, value, "there is no node %s%s",
                        yaml_text_quote(reader->arena, name),
                        listener != nullptr ? listener : suggest(reader, name, count, with_words));
    }
    return NODE_NONE;
}

uint16_t target_take_node(struct reader *reader, const char *key, const struct yaml_value *value)
{
    return take_process(reader, key, value, reader->scenario->node_count, false);
}

static uint16_t take_target(struct reader *reader, const struct yaml_value *value,
                            const struct fault *fault, bool with_words)
{
    const struct scenario *scenario = reader->scenario;
    return take_process(reader, fault_kind_word(fault->kind), value,
                        takes_services(scenario, fault) ? scenario->process_count
                                                        : scenario->node_count,
                        with_words);
}

static bool contains(const uint16_t *nodes, size_t count, uint16_t node)
{
    for (size_t i = 0; i < count; i++) {
        if (nodes[i] == node) {
            return true;
        }
    }
    return false;
}

static void read_node_names(struct reader *reader, const struct yaml_value *value,
                            struct fault *fault)
{
    const char *key = fault_kind_word(fault->kind);
    if (value->count == 0 || value->count > SCENARIO_NODES_MAX) {
        reader_complain(reader, value, "'%s' must name 1 to %d nodes", key, SCENARIO_NODES_MAX);
        return;
    }
    uint16_t *nodes = ARENA_ARRAY(reader->arena, uint16_t, value->count);
    fault->nodes = nodes;
    for (size_t i = 0; i < value->count; i++) {
        uint16_t node = take_target(reader, value->items[i], fault, false);
        if (node == NODE_NONE) {
            continue;
        }
        if (contains(nodes, fault->node_count, node)) {
            reader_complain(reader, value->items[i], "node '%s' is in the list twice",
                            reader->scenario->nodes[node].name);
            continue;
        }
        nodes[fault->node_count++] = node;
    }
}

static void check_leader(struct reader *reader, const struct yaml_value *value,
                         const struct fault *fault)
{
    if (fault_kind_class(fault->kind) == FAULT_CLASS_CLIENT) {
        reader_complain(reader, value, "'%s' is for the client, which knows no leader",
                        fault_kind_word(fault->kind));
    } else if (yaml_value_get(reader->root, "leader") == nullptr) {
        reader_complain(reader, value,
                        "who leads is not known: the scenario needs the key 'leader'");
    }
}

static void check_drawn_target(struct reader *reader, const struct yaml_value *value,
                               const struct fault *fault)
{
    size_t count = reader->scenario->node_count;
    size_t least = fault->target == TARGET_OTHERS ? 2 : 1;
    least = fault->target == TARGET_MINORITY ? 3 : least;
    if (count < least && !(reader->broken & SECTION_NODES)) {
        reader_complain(reader, value, "'%s' needs at least %zu nodes, there %s only %zu",
                        value->text, least, count == 1 ? "is" : "are", count);
    }
}

static void read_one(struct reader *reader, const struct yaml_value *value, struct fault *fault)
{
    bool is_name = scenario_node_index(reader->scenario, value->text) != NODE_NONE;
    for (size_t i = 0; !is_name && i < TARGET_WORDS; i++) {
        if (typed_is_word(value->text, target_words[i].word)) {
            fault->target = target_words[i].kind;
            check_drawn_target(reader, value, fault);
            if (fault->target == TARGET_LEADER) {
                check_leader(reader, value, fault);
            }
            return;
        }
    }
    uint16_t *node = ARENA_NEW(reader->arena, uint16_t);
    *node = take_target(reader, value, fault, true);
    if (*node != NODE_NONE) {
        fault->nodes = node;
        fault->node_count = 1;
    }
}

static void read_switch_target(struct reader *reader, const struct yaml_value *value,
                               struct fault *fault)
{
    uint16_t *node = ARENA_NEW(reader->arena, uint16_t);
    if (value->kind != VALUE_SCALAR) {
        reader_mismatch(reader, value, "switch_to", "the name of one node");
        return;
    }
    *node = target_take_node(reader, "switch_to", value);
    if (*node != NODE_NONE) {
        fault->nodes = node;
        fault->node_count = 1;
    }
}

/* The fault that has no target: written as `reset_failed: true`, or as the key alone. */
static void read_no_target(struct reader *reader, const struct yaml_value *value)
{
    bool is_true = false;
    bool is_truth = yaml_value_truth(value, &is_true);
    if (!(is_truth && is_true) && !yaml_value_is_null(value)) {
        reader_mismatch(reader, value, "reset_failed", "true (it acts on the client)");
    }
}

void read_target(struct reader *reader, const struct yaml_value *value, struct fault *fault)
{
    fault->target = TARGET_NODES;
    if (fault->kind == FAULT_NAME) { /* It follows from the other moves of the name. */
        return;
    }
    if (fault->kind == FAULT_RESET_FAILED) {
        read_no_target(reader, value);
    } else if (fault->kind == FAULT_RUN) {
        read_command(reader, &(struct setting){.key = "run", .is_literal = true}, value,
                     &fault->operation.command);
    } else if (fault->kind == FAULT_SWITCH_TO) {
        read_switch_target(reader, value, fault);
    } else if (value->kind == VALUE_LIST) {
        read_node_names(reader, value, fault);
    } else if (value->kind == VALUE_MAP || yaml_value_is_null(value)) {
        reader_mismatch(reader, value, fault_kind_word(fault->kind),
                        "a node, a list of nodes or a target word");
    } else if (strchr(value->text, ',') != nullptr) {
        read_node_names(reader, yaml_value_as_list(reader->arena, value), fault);
    } else {
        read_one(reader, value, fault);
    }
}
