/* The nodes: a number of stubs, or a list of nodes of any kind; and the services behind them.

   Each is read twice. Names and ports of all come first, for the rest may speak of them:
   `env: {PEER: "$(port.backup-1)"}`. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/read/load.h"
#include "scenario/read/reader.h"
#include "scenario/read/routes.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <string.h>

#define PORT_MAX 65535

/* ---- the keys ---- */

static SETTING_READER(read_node_name)
{
    if (value->kind == VALUE_SCALAR && target_is_word(value->text)) {
        reader_complain(reader, value, "'%s' is a target, not a node name", value->text);
        return;
    }
    read_name(reader, setting, value, target);
}

static SETTING_READER(read_port)
{
    int64_t taken = 0;
    if (reader_take_count(reader, setting, value, &taken)) {
        ((struct scenario_node *)target)->port = (uint16_t)taken;
    }
}

#define KEY(...) SETTING(struct stub_settings, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
const struct setting stub_keys[] = {
    KEY("latency", DURATION, latency, .about = "of every answer"),
    KEY("capacity", RATE, capacity.rate_micro, .read = read_rate, .write = write_capacity, .min = 1, .form = "rate, above 0", .about = "it answers so many requests a second, and [the others wait](load.md#nodes-that-drown); no limit unless given"),
    KEY("queue", COUNT, capacity.queue, .max = 10000, .about = "so many may wait for its `capacity`; one more gets 503 at once"),
    KEY("warm", DURATION, capacity.warm, .about = "after a restart it takes so long from a tenth of its `capacity` to all of it"),
    KEY("start_delay", DURATION, start_delay, .about = "from the start of the process until it listens"),
    KEY("backlog", COUNT, backlog, .min = 1, .max = 65535, .about = "connections that wait to be accepted; more than `net.core.somaxconn` (4096 as a rule) the kernel does not let wait"),
    KEY("idle_close", DURATION, idle_close, .min = 1, .about = "an idle keep-alive connection is closed after that"),
    KEY("exit_after", DURATION, exit_after, .min = 1, .about = "the process ends by itself so long after it is ready; never unless given. For tests of bascule itself"),
    KEY("missing", RATIO, missing_ppm, .about = "so many of its answers to GET and HEAD are an honest 404"),
    KEY("copy", DURATION, copy, .about = "it answers the reads of a [register](#register) from a copy that is so old"),
    KEY("tls", BOOL, tls, .about = "it speaks [HTTPS](https.md#stubs), with a certificate made for the run"),
    KEY("routes", OWN, routes, .read = read_routes, .write = write_routes, .form = "list of routes", .about = "[answers of your own](stubs.md#your-own-routes), which come before the built-in ones"),
    {},
};
#undef KEY

#define KEY(...) SETTING(struct scenario_node, __VA_ARGS__)
#define MAP      SETTING_OF_PARTS
#define OTHER    SETTING_LIKE_NONE

const struct setting ready_keys[] = {
    KEY("http", PATH, ready.http, .about = "once this path answers 2xx"),
    OTHER("tcp", .read = read_true, .definition = "true", .form = "`true`", .about = "once the port accepts a connection; so it is unless `http` is given"),
    KEY("within", DURATION, ready.within, .min = NANOS_PER_MS, .about = "else the run is inconclusive"),
    {},
};

static const struct setting stop[] = {
    KEY("signal", OWN, stop.signal, .read = read_signal, .write = write_signal, .words = stop_signal_words, .about = "what its process group gets"),
    KEY("within", DURATION, stop.within, .about = "after that it gets SIGKILL"),
    {},
};

const struct setting node_keys[] = {
    KEY("name", TEXT, name, .read = read_node_name, .first = true, .required = true, .form = "name", .definition = "node_name", .about = "unique, among services too; no [target word](#targets)"),
    OTHER("port", .read = read_port, .write = write_port, .first = true, .min = 1, .max = PORT_MAX, .form = "1 to 65535", .about = "on 127.0.0.1; unique; unless given, 8080 for the first node, 8081 for the second and so on. `run --port-base N` gives nodes, but not services, N, N + 1 and so on instead"),
    KEY("url", URL, url, .write = write_node_url, .first = true, .only = IN_COMMAND | IN_EXTERNAL | IN_SERVICE | IN_CONTAINER, .about = "where it is asked: an address of this machine, `[::1]` or `localhost`; [HTTPS](https.md) too. The prefix goes before every path. 127.0.0.1 and the port unless given"),
    OTHER("external", .read = read_true, .write = write_external, .only = IN_EXTERNAL, .definition = "true", .form = "`true`", .about = "it [runs already](#what-runs-already)"),
    KEY("container", TEXT, container.name, .read = read_engine_name, .first = true, .only = IN_RUNNING, .about = "the name of a container that runs already"),
    KEY("image", TEXT, container.image, .read = read_engine_name, .first = true, .only = IN_IMAGE, .about = "a container is made of this image for each run; it takes `command` and `env`"),
    KEY("service", TEXT, container.service, .read = read_engine_name, .first = true, .only = IN_COMPOSED, .about = "a service of the project that `compose` names; the next node that names it is its next replica"),
    KEY("container_port", COUNT, container.inner_port, .min = 1, .max = PORT_MAX, .only = IN_IMAGE, .about = "where the server of an `image` listens inside; the one port that the image exposes, else `port`, unless given"),
    KEY("command", COMMAND, command, .substitutes = SUBSTITUTE_PROCESS, .only = IN_COMMAND | IN_SERVICE | IN_IMAGE, .about = "program and arguments; no shell reads them. A name with a `/` is a path from the scenario's folder, any other is looked for there, then on `PATH`"),
    OTHER("env", .read = read_env, .write = write_env, .only = IN_COMMAND | IN_SERVICE | IN_IMAGE, .form = "mapping of names to text", .about = "variables besides `PATH`, `HOME`, `LANG` and `TMPDIR`. The value `from-environment` passes on bascule's own, and records it nowhere"),
    KEY("cwd", TEXT, cwd, .read = read_cwd, .only = IN_COMMAND | IN_SERVICE, .definition = "cwd", .about = "where it runs, from the scenario's folder; there unless given"),
    MAP("ready", ready_keys, .read = read_ready, .definition = "ready", .only = IN_COMMAND | IN_EXTERNAL | IN_SERVICE | IN_CONTAINER, .about = "when it is ready"),
    MAP("stop", stop, .only = IN_COMMAND | IN_SERVICE | IN_CONTAINER, .about = "how its process group is ended"),
    MAP("stub", stub_keys, .read = read_stub, .offset = offsetof(struct scenario_node, stub), .only = IN_STUB, .about = "how the built-in stub behaves"),
    KEY("may_end", BOOL, may_end, .only = IN_STUB | IN_COMMAND | IN_SERVICE | IN_CONTAINER, .about = "it may end by itself once a fault has come, without [doubt](metrics.md#when-a-run-may-pass) about the run"),
    {},
};
/* clang-format on */

/* ---- one node or service ---- */

static const char *variant_name(enum node_kind kind, bool is_service)
{
    static const char *const names[] = {
        [NODE_STUB] = "a stub",
        [NODE_COMMAND] = "a node with a 'command'",
        [NODE_EXTERNAL] = "an external node",
        [NODE_CONTAINER] = "a container",
    };
    return is_service && kind != NODE_CONTAINER ? "a service" : names[kind];
}

/* Returns the bit of the kind, or 0 where there are two. */
static unsigned find_kind(struct reader *reader, const struct yaml_value *value,
                          enum node_kind *ret)
{
    static const char *const keys[] = {"stub", "command", "external"};
    const struct yaml_pair *found = nullptr;
    *ret = NODE_STUB;
    for (size_t i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        const struct yaml_pair *pair = yaml_value_pair(value, keys[i]);
        if (pair != nullptr && found != nullptr) {
            reader_complain(reader, pair->key, "'%s' and '%s' are two kinds of node",
                            found->key->text, keys[i]);
            return 0;
        }
        if (pair != nullptr) {
            found = pair;
            *ret = (enum node_kind)i;
        }
    }
    return 1U << *ret;
}

/* Returns the bit of the way in which a container is named, or 0 if it is none. */
static unsigned find_container(const struct yaml_value *value, const char **ret_name)
{
    static const char *const keys[] = {"container", "image", "service"};
    static const char *const names[] = {"a container that runs already",
                                        "a container of an 'image'", "a compose service"};
    for (unsigned i = 0; i < sizeof(keys) / sizeof(keys[0]); i++) {
        if (yaml_value_get(value, keys[i]) != nullptr) {
            *ret_name = names[i];
            return (unsigned)IN_RUNNING << i;
        }
    }
    return 0;
}

static bool read_node(struct reader *reader, const struct yaml_value *value, size_t index,
                      bool first)
{
    struct scenario_node *node = &reader->scenario->nodes[index];
    bool is_service = index >= reader->scenario->node_count;
    const char *name = nullptr;
    unsigned variant = find_container(value, &name);
    node->kind = variant != 0 ? NODE_CONTAINER : NODE_COMMAND;
    if (variant == 0) {
        variant = is_service ? IN_SERVICE : find_kind(reader, value, &node->kind);
        name = variant_name(node->kind, is_service);
    }
    const struct section section = {
        .where = is_service ? "a service" : "a node",
        .keys = node_keys,
        .variant = variant,
        .variant_name = name,
        .first = first,
    };
    reader->process = (uint16_t)index;
    bool is_map = read_settings(reader, &section, value, node);
    reader->process = NODE_NONE;
    if (is_map && !first && variant == IN_SERVICE && yaml_value_get(value, "command") == nullptr) {
        reader_complain(reader, value, "a service needs the key 'command'");
    }
    node->container.given_port = node->port;
    if (node->stub.tls) {
        node->url.is_tls = true;
        node_move(reader->arena, node, node->port);
    }
    return is_map;
}

/* ---- names and ports ---- */

static bool have_own_addresses(const struct reader *reader)
{
    return yaml_value_get(reader->root, "names") != nullptr;
}

uint16_t node_usual_port(const struct reader *reader, uint16_t first, size_t index)
{
    return have_own_addresses(reader) ? first : (uint16_t)(first + index);
}

static struct scenario_url local_url(struct arena *arena, uint16_t port)
{
    return (struct scenario_url){
        .text = port == 0 ? "" : arena_printf(arena, "http://127.0.0.1:%u", port),
        .host = "127.0.0.1",
        .prefix = "",
        .port = port,
    };
}

/* The port follows from the URL, the URL from the port, both from the place in the list. */
static void settle_url(struct reader *reader, const struct yaml_value *value, size_t index)
{
    struct scenario_node *node = &reader->scenario->nodes[index];
    bool is_service = index >= reader->scenario->node_count;
    const char *name = variant_name(node->kind, is_service);
    const struct yaml_value *port = yaml_value_get(value, "port");
    const struct yaml_value *url = yaml_value_get(value, "url");
    if (node->url.text[0] != '\0') {
        if (port != nullptr && node->port != 0 && node->port != node->url.port) {
            reader_complain(reader, port, "'port' is %u, but the 'url' has port %u", node->port,
                            node->url.port);
        }
        node->port = node->url.port;
        if (node->kind != NODE_EXTERNAL && !scenario_url_is_local(&node->url)) {
            reader_complain(reader, url,
                            "%s runs on this machine: its 'url' must be of 127.0.0.1 or localhost",
                            name);
        }
        return;
    }
    if (node->kind == NODE_EXTERNAL && port == nullptr && url == nullptr) {
        reader_complain(reader, value, "%s needs the key 'url' (or 'port')", name);
    }
    if (node->port == 0 && !is_service && node_takes_any_port(node)) {
        node->port = node_usual_port(reader, DEFAULTS_FIRST_PORT, index);
    }
    node->url = local_url(reader->arena, node->port);
}

void node_move(struct arena *arena, struct scenario_node *node, uint16_t port)
{
    struct scenario_url url = node->url;
    node->port = port;
    node->url.port = port;
    node->url.text =
        arena_printf(arena, "%s%s:%u%s", scenario_scheme(url.is_tls), url.host, port, url.prefix);
}

static void check_names(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    for (size_t i = 0; i < scenario->process_count; i++) {
        const struct scenario_node *node = &scenario->nodes[i];
        uint16_t first = scenario_node_index(scenario, node->name);
        if (first != i) {
            reader_complain_at(reader, node->at, "two %s are named '%s' (the first at line %u)",
                               i < scenario->node_count ? "nodes" : "processes", node->name,
                               scenario->nodes[first].at.line);
        }
    }
}

static const char *what_share(const struct scenario *scenario, size_t first, size_t second)
{
    if (second < scenario->node_count) {
        return "nodes";
    }
    return first < scenario->node_count ? "node and service" : "services";
}

/* Two nodes collide only if they have the same port on the same machine. */
static bool meet(const struct scenario_node *a, const struct scenario_node *b)
{
    bool local = scenario_url_is_local(&a->url) && scenario_url_is_local(&b->url);
    if ((a->kind == NODE_CONTAINER && !node_takes_any_port(a)) ||
        (b->kind == NODE_CONTAINER && !node_takes_any_port(b))) {
        return false; /* It may be the port inside. */
    }
    return a->port != 0 && a->port == b->port && (local || text_equal(a->url.host, b->url.host));
}

static bool may_be_aliases(const struct scenario_node *a, const struct scenario_node *b)
{
    return a->kind == NODE_EXTERNAL && b->kind == NODE_EXTERNAL &&
           !text_equal(a->url.host, b->url.host);
}

static void check_pairs(struct reader *reader, bool aliases)
{
    const struct scenario *scenario = reader->scenario;
    size_t first = have_own_addresses(reader) ? scenario->node_count : 0;
    for (size_t i = first; i < scenario->process_count; i++) {
        for (size_t k = 0; k < i; k++) {
            if (meet(&scenario->nodes[i], &scenario->nodes[k]) &&
                may_be_aliases(&scenario->nodes[i], &scenario->nodes[k]) == aliases) {
                reader_complain_at(reader, scenario->nodes[i].at, "%s '%s' and '%s' share port %u",
                                   what_share(scenario, k, i), scenario->nodes[k].name,
                                   scenario->nodes[i].name, scenario->nodes[i].port);
            }
        }
    }
}

void check_ports(struct reader *reader)
{
    check_pairs(reader, false);
}

void check_aliases(struct reader *reader)
{
    if (!(reader->broken & (SECTION_NODES | SECTION_TRAFFIC)) &&
        !scenario_names_nodes(&reader->scenario->traffic)) {
        check_pairs(reader, true);
    }
}

/* ---- the lists ---- */

/* How many nodes there are, and the list of them, nullptr where there is none. */
static size_t count_nodes(struct reader *reader, const struct yaml_value *value,
                          const struct yaml_value **ret_list)
{
    static const struct setting count_field = {
        .key = "nodes",
        .min = 1,
        .max = SCENARIO_NODES_MAX,
    };
    int64_t count = DEFAULTS_NODES;
    *ret_list = nullptr;
    if (value != nullptr && value->kind == VALUE_MAP && yaml_value_get(value, "name") != nullptr) {
        value = yaml_value_as_list(reader->arena, value); /* a single one */
    }
    if (value != nullptr && value->kind == VALUE_LIST) {
        if (value->count >= 1 && value->count <= SCENARIO_NODES_MAX) {
            *ret_list = value;
            return value->count;
        }
        reader_complain(reader, value, "there must be 1 to %d nodes, not %zu", SCENARIO_NODES_MAX,
                        value->count);
    } else if (value != nullptr && value->kind == VALUE_SCALAR &&
               strpbrk(value->text, "0123456789") == value->text) {
        reader_take_count(reader, &count_field, value, &count);
    } else if (value != nullptr) {
        reader_mismatch(
            reader, value, "nodes",
            "a number of stubs like 3, or a list of nodes like [{name: a, port: 8080}]");
    }
    return (size_t)count;
}

static const struct yaml_value *find_services(struct reader *reader, size_t node_count)
{
    const struct yaml_value *value = yaml_value_get(reader->root, "services");
    if (value == nullptr || !reader_take_list(reader, &value, "services", "a list of services",
                                              SCENARIO_NODES_MAX - node_count)) {
        return nullptr;
    }
    return value;
}

/* The nodes without a list are stubs, with names and ports of their own. */
static void name_nodes(struct reader *reader, struct source_at at)
{
    for (size_t i = 0; i < reader->scenario->node_count; i++) {
        struct scenario_node *node = &reader->scenario->nodes[i];
        node->name = defaults_node_name(reader->arena, i);
        node->port = node_usual_port(reader, DEFAULTS_FIRST_PORT, i);
        node->url = local_url(reader->arena, node->port);
        node->at = at;
    }
}

/* values: by node and service, nullptr where there is no list of nodes. */
static void read_list(struct reader *reader, const struct yaml_value *const *values)
{
    const struct scenario *scenario = reader->scenario;
    size_t before = reader->mistakes;
    for (size_t i = 0; i < scenario->process_count; i++) {
        if (values[i] != nullptr) {
            const struct yaml_value *name = yaml_value_get(values[i], "name");
            scenario->nodes[i].at = name != nullptr ? name->at : values[i]->at;
            if (read_node(reader, values[i], i, true)) {
                settle_url(reader, values[i], i);
            }
        }
        if (scenario->nodes[i].name[0] == '\0') {
            reader->broken |= SECTION_NODES;
        }
    }
    if (reader->mistakes == before) {
        check_names(reader);
        check_ports(reader);
    }
    for (size_t i = 0; i < scenario->process_count; i++) {
        if (values[i] != nullptr) {
            read_node(reader, values[i], i, false);
        }
    }
}

void read_nodes(struct reader *reader, const struct yaml_value *value)
{
    struct scenario *scenario = reader->scenario;
    size_t before = reader->mistakes;
    const struct yaml_value *nodes = nullptr;
    size_t count = count_nodes(reader, value, &nodes);
    const struct yaml_value *services = find_services(reader, count);
    size_t all = count + (services != nullptr ? services->count : 0);
    const struct yaml_value **values = ARENA_ARRAY(reader->arena, const struct yaml_value *, all);

    reader->broken |= reader->mistakes != before ? SECTION_NODES : 0;
    scenario->nodes = ARENA_ARRAY(reader->arena, struct scenario_node, all);
    scenario->node_count = count;
    scenario->process_count = all;
    for (size_t i = 0; i < all; i++) {
        scenario->nodes[i] = defaults_node;
        if (i >= count) {
            values[i] = services->items[i - count];
        } else {
            values[i] = nodes != nullptr ? nodes->items[i] : nullptr;
        }
    }
    if (nodes == nullptr) {
        name_nodes(reader, value != nullptr ? value->at : reader->root->at);
    }
    read_list(reader, values);
}
