/* Rules about containers that need no engine: how they are named, and which faults they can suffer.
   Whether they exist is asked in world/container/find.c. */
#include "base/text.h"
#include "scenario/read/reader.h"

#include <string.h>

#define OF_NAMES "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.-"

/* Such a name becomes a part of a URL, so nothing else may stand in it. */
SETTING_READER(read_engine_name)
{
    bool is_image = text_equal(setting->key, "image");
    const char *name = nullptr;

    if (!reader_take_text(reader, value, setting->key, &name)) {
        return;
    }
    if (strchr(".-/:@", name[0]) != nullptr || strstr(name, "..") != nullptr ||
        name[strspn(name, is_image ? OF_NAMES "/:@" : OF_NAMES)] != '\0') {
        reader_mismatch(reader, value, setting->key,
                        is_image ? "a name like shop/api:2" : "a name like shop-api");
        return;
    }
    *(const char **)target = name;
}

SETTING_READER(read_compose)
{
    read_text(reader, setting, value, target);
    reader->scenario->compose_at = value->at;
}

static bool has_substitution(const struct scenario_node *node)
{
    bool has = false;

    for (size_t i = 0; i < node->command.count; i++) {
        has = has || strstr(node->command.words[i], "$(") != nullptr;
    }
    for (size_t i = 0; i < node->env_count; i++) {
        has = has || (node->env[i].value != nullptr && strstr(node->env[i].value, "$(") != nullptr);
    }
    return has;
}

static void check_node(struct reader *reader, const struct scenario_node *node)
{
    if (node->container.service != nullptr && reader->scenario->compose == nullptr) {
        reader_complain_at(reader, node->at,
                           "'service' is one of a compose project: add 'compose: compose.yaml'");
    }
    if (node->container.inner_port != 0 && node->port == 0) {
        reader_complain_at(reader, node->at, "'container_port' needs a 'port' to be published on");
    }
    if (node->kind == NODE_CONTAINER && has_substitution(node)) {
        reader_complain_at(reader, node->at,
                           "no $(...) is replaced for a container: write its own port out; it "
                           "reaches other containers by their names");
    }
}

/* Returns why the scenario cannot have that fault, or nullptr. */
static const char *what_hinders(const struct scenario *scenario, enum fault_kind kind)
{
    bool are_containers = true;

    for (size_t i = 0; i < scenario->node_count; i++) {
        are_containers = are_containers && scenario->nodes[i].kind == NODE_CONTAINER;
    }
    if (!scenario_has_node(scenario, NODE_CONTAINER)) {
        return kind != FAULT_DISCONNECT
                   ? nullptr
                   : "is for containers (did you mean 'reset', 'blackhole' or 'partition'?)";
    }
    if (fault_kind_class(kind) == FAULT_CLASS_WIRE && are_containers &&
        scenario->client.profile == PROFILE_DIRECT && !scenario_has_node(scenario, NODE_COMMAND)) {
        return "needs a relay, which cannot stand between containers: take 'blackhole' or "
               "'disconnect'";
    }
    return nullptr;
}

/* fault: nullptr for those that chaos draws. */
static void check_fault(struct reader *reader, struct source_at at, enum fault_kind kind,
                        const struct fault *fault)
{
    const struct scenario *scenario = reader->scenario;
    const char *why = what_hinders(scenario, kind);
    bool is_of_all = fault == nullptr || fault->target != TARGET_NODES || kind == FAULT_PARTITION ||
                     fault->parameters.between == BETWEEN_NODES;
    bool needs_containers =
        fault_kind_class(kind) == FAULT_CLASS_PACKET && scenario_has_node(scenario, NODE_CONTAINER);

    for (uint16_t i = 0; needs_containers && why == nullptr && i < scenario->process_count; i++) {
        if (scenario->nodes[i].kind != NODE_CONTAINER &&
            (is_of_all ? i < scenario->node_count : scenario_fault_names(fault, i))) {
            why = arena_printf(reader->arena,
                               "cannot hit '%s': beside containers it is on the host's network",
                               scenario->nodes[i].name);
        }
    }
    if (why != nullptr) {
        reader_complain_at(reader, at, "'%s' %s", fault_kind_word(kind), why);
    }
}

static void check_place_of_operation(struct reader *reader, const struct fault *fault)
{
    const struct scenario *scenario = reader->scenario;
    const char *name = fault->operation.in;
    uint16_t node = scenario_node_index(scenario, name);

    if (node == NODE_NONE || scenario->nodes[node].kind != NODE_CONTAINER) {
        reader_complain_at(
            reader, fault->source, "'in' must name a node or service that is a container, not %s%s",
            yaml_text_quote(reader->arena, name),
            node == NODE_NONE ? target_suggest(reader, name, scenario->process_count) : "");
    }
}

void check_containers(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    bool has_service = false;

    if (reader->mistakes > 0) {
        return;
    }
    for (size_t i = 0; i < scenario->process_count; i++) {
        check_node(reader, &scenario->nodes[i]);
        has_service = has_service || scenario->nodes[i].container.service != nullptr;
    }
    if (scenario->compose != nullptr && !has_service) {
        reader_complain_at(reader, scenario->compose_at,
                           "no node is a service of this project: write them like "
                           "{name: api-1, service: api}, or let 'bascule init' do so");
    }
    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        check_fault(reader, fault->source, fault->kind, fault);
        if (fault->operation.in != nullptr) {
            check_place_of_operation(reader, fault);
        }
    }
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        if (scenario->chaos.enabled && scenario->chaos.weights[kind] > 0) {
            check_fault(reader, scenario->chaos.at, kind, nullptr);
        }
    }
}
