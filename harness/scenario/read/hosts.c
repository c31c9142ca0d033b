/* Reads `names`, and the faults that move one of them. */
#include "base/text.h"
#include "scenario/read/meant.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"
#include "scenario/section_keys.h"

#include <ctype.h>
#include <string.h>

#define TTL_USUAL NANOS_PER_S

/* RFC 1035, 2.3.4. */
enum { LABEL_BYTES_MAX = 63, NAME_BYTES_MAX = 253 };

static SETTING_READER(read_node)
{
    *(uint16_t *)target = target_take_node(reader, setting->key, value);
}

const struct setting host_keys[] = {
    SETTING(struct host, "to", OWN, node, .read = read_node, .required = true,
            .definition = "node_name", .about = "the node that it leads to at first"),
    SETTING(struct host, "ttl", SECONDS, ttl, .max = SCENARIO_DURATION_MAX,
            .about = "for so long an answer may be kept; 1s unless given"),
    {},
};

/* Returns the name as it is kept, or nullptr if no resolver would be asked for it. */
static const char *usual_name(struct arena *arena, const char *typed)
{
    size_t length = strlen(typed);
    length -= length > 0 && typed[length - 1] == '.';
    char *name = arena_copy(arena, typed, length);

    for (size_t i = 0; i < length; i++) {
        name[i] = (char)tolower((unsigned char)name[i]);
    }
    for (const char *label = name; length <= NAME_BYTES_MAX;) {
        size_t size = strspn(label, "abcdefghijklmnopqrstuvwxyz0123456789-_");
        if (size == 0 || size > LABEL_BYTES_MAX) {
            break;
        }
        if (label[size] != '.') {
            bool is_address = strspn(label, "0123456789") == size || text_equal(label, "localhost");
            return label[size] == '\0' && !is_address ? name : nullptr;
        }
        label += size + 1;
    }
    return nullptr;
}

void read_hosts(struct reader *reader, const struct yaml_value *value)
{
    static const struct section section = {.where = "a name", .keys = host_keys};
    struct scenario *scenario = reader->scenario;

    if (value == nullptr) {
        return;
    }
    if (value->kind != VALUE_MAP || value->count == 0 || value->count > LIST_ITEMS_MAX) {
        reader_complain(reader, value,
                        "'names' gives 1 to %d names a node each, like {db.local: primary}",
                        LIST_ITEMS_MAX);
        return;
    }
    struct host *hosts = ARENA_ARRAY(reader->arena, struct host, value->count);
    scenario->hosts = hosts;
    for (const struct yaml_pair *pair = value->pairs; pair < value->pairs + value->count; pair++) {
        struct host host = {.name = usual_name(reader->arena, pair->key->text), .ttl = TTL_USUAL};
        if (pair->value->kind == VALUE_MAP) {
            read_settings(reader, &section, pair->value, &host);
        } else {
            host.node = target_take_node(reader, "names", pair->value);
        }
        if (host.name == nullptr) {
            reader_complain(
                reader, pair->key,
                "%s is no name that programs look up: write one like db.local, without a port",
                yaml_text_quote(reader->arena, pair->key->text));
        } else if (scenario_host(scenario, host.name) != nullptr) {
            reader_complain(reader, pair->key, "'%s' is there twice: leave one", host.name);
        } else {
            hosts[scenario->host_count++] = host;
        }
    }
}

/* ---- the fault ---- */

static const struct host *take_host(struct reader *reader, const struct yaml_value *value)
{
    const struct scenario *scenario = reader->scenario;
    const char *name = nullptr;

    if (!reader_take_text(reader, value, "name", &name)) {
        return nullptr;
    }
    const struct host *host = scenario_host(scenario, name);
    if (host == nullptr) {
        const char **names = ARENA_ARRAY(reader->arena, const char *, scenario->host_count + 1);
        for (size_t i = 0; i < scenario->host_count; i++) {
            names[i] = scenario->hosts[i].name;
        }
        reader_complain(reader, value, "%s is not among the scenario's 'names'%s",
                        yaml_text_quote(reader->arena, name),
                        scenario->host_count == 0
                            ? ": add a line like names: {db.local: primary}"
                            : meant_word(reader, name, names, nullptr, scenario->host_count));
    }
    return host;
}

void read_move(struct reader *reader, const struct yaml_value *value, struct fault *fault)
{
    const struct yaml_value *to = yaml_value_get(value, "to");
    bool is_nowhere =
        to == nullptr || (to->kind == VALUE_SCALAR && typed_is_word(to->text, HOST_NOWHERE));

    fault->parameters.host = take_host(reader, yaml_value_get(value, "name"));
    fault->parameters.to = is_nowhere ? NODE_NONE : target_take_node(reader, "to", to);
}

/* Returns where the name leads just before the fault. With past_nowhere it is the last node. */
static const uint16_t *leads_before(const struct scenario *scenario, const struct fault *fault,
                                    bool past_nowhere)
{
    const struct fault *last = nullptr;

    for (const struct fault *i = scenario->faults; i < scenario->faults + scenario->fault_count;
         i++) {
        bool is_earlier =
            i->at_from < fault->at_from || (i->at_from == fault->at_from && i < fault);
        bool holds = i->parameters.host == fault->parameters.host && is_earlier &&
                     nanos_add(i->at_from, i->hold) > fault->at_from;
        if (holds && !(past_nowhere && i->parameters.to == NODE_NONE) &&
            (last == nullptr || last->at_from <= i->at_from)) {
            last = i;
        }
    }
    return last != nullptr ? &last->parameters.to : &fault->parameters.host->node;
}

/* The target of a move is the node that the name leaves: its callers are those who have to
   follow. */
static void aim_move(struct reader *reader, struct fault *fault)
{
    const struct scenario *scenario = reader->scenario;
    uint16_t to = fault->parameters.to;

    fault->nodes = leads_before(scenario, fault, true);
    fault->node_count = 1;
    const struct scenario_node *from = &scenario->nodes[fault->nodes[0]];
    if (to == *leads_before(scenario, fault, false)) {
        reader_complain_at(reader, fault->source, "'%s' leads to %s already: name another node",
                           fault->parameters.host->name, scenario_moved_to(scenario, fault));
    } else if (to != NODE_NONE && scenario->nodes[to].port != from->port) {
        reader_complain_at(reader, fault->source,
                           "a name tells no port: give '%s' the port of '%s', %u",
                           scenario->nodes[to].name, from->name, from->port);
    }
}

void check_hosts(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    const struct client_settings *client = &scenario->client;
    struct source_at at = key_place(reader->root, "names");

    if (scenario->host_count == 0 || reader->mistakes > 0) {
        return;
    }
    bool has_programs = scenario_client_is_external(client) ||
                        scenario_has_node(scenario, NODE_COMMAND) ||
                        scenario_has_fault(scenario, FAULT_RUN);
    if (scenario_needs_host(scenario)) {
        reader_complain_at(reader, at,
                           "names exist only in the run's own network: every node must be a stub "
                           "or have a 'command', and every operation 'inside: true'");
    } else if (!has_programs || (client->profile == PROFILE_DIRECT &&
                                 scenario_host(scenario, client->direct.host) != nullptr)) {
        reader_complain_at(reader, at,
                           "bascule's own clients look no name up: let a program do it, with "
                           "client: {exec: [...]}, or as a service that 'direct' asks");
    }
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_NAME) {
            aim_move(reader, &scenario->faults[i]);
        }
    }
}
