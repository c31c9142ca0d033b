/* Questions that are often asked about a scenario, like how many requests it has. */
#include "scenario/scenario.h"

#include "base/text.h"
#include "scenario/rate.h"

#include <string.h>

#define GRAY_STATUS   503
#define CORRUPT_RATIO 10000 /* 1% of the bytes spares hardly an answer */

bool scenario_right_names_status(const struct right_answer *right, uint16_t status)
{
    for (uint8_t i = 0; i < right->status_count; i++) {
        if (right->statuses[i] == status) {
            return true;
        }
    }
    return false;
}

const char *scenario_header(const struct traffic_request *request, const char *name)
{
    for (size_t i = 0; i < request->header_count; i++) {
        if (text_equal_caseless(request->headers[i].name, name)) {
            return request->headers[i].value;
        }
    }
    return nullptr;
}

uint64_t scenario_request_count(const struct scenario *scenario)
{
    if (scenario->traffic.request_count == 0 || scenario->traffic.rate_micro == 0) {
        return 0;
    }
    return (uint64_t)(rate_first_from(&scenario->traffic, scenario_longest(scenario)) -
                      rate_first_from(&scenario->traffic, -scenario->warmup));
}

bool scenario_status_acknowledges(const struct traffic_request *request, uint16_t status)
{
    return status < 300 || ((status == 302 || status == 303) &&
                            scenario_right_names_status(&request->right, status));
}

bool scenario_request_is_plain_get(const struct traffic_request *request)
{
    return request->method == METHOD_GET && strstr(request->path, "$(") == nullptr;
}

const struct traffic_request *scenario_common_get(const struct scenario *scenario)
{
    const struct traffic *traffic = &scenario->traffic;

    for (size_t i = 0; !scenario->client.page.given && i < traffic->request_count; i++) {
        const struct traffic_request *request = &traffic->requests[i];
        if (scenario_request_is_plain_get(request)) {
            return request;
        }
    }
    return nullptr;
}

bool scenario_request_is_numbered_write(const struct traffic_request *request)
{
    return method_is_write(request->method) && request->body != nullptr &&
           strstr(request->body, "$(request)") != nullptr;
}

bool scenario_request_is_query(const struct traffic_request *request)
{
    return request->method == METHOD_POST && request->idempotent &&
           request->role == REGISTER_NO_ROLE;
}

bool scenario_stands_for_writes(const struct traffic *traffic, size_t mix)
{
    if (mix >= traffic->request_count || !method_is_write(traffic->requests[mix].method)) {
        return false;
    }
    for (size_t i = 0;
         scenario_request_is_query(&traffic->requests[mix]) && i < traffic->request_count; i++) {
        if (method_is_write(traffic->requests[i].method) &&
            !scenario_request_is_query(&traffic->requests[i])) {
            return false;
        }
    }
    return true;
}

bool scenario_is_unchecked_write(const struct scenario *scenario,
                                 const struct traffic_request *request)
{
    bool is_looked_for = request->role != REGISTER_NO_ROLE ||
                         (scenario->verify.enabled && scenario_request_is_numbered_write(request));

    return method_is_write(request->method) && !scenario_request_is_query(request) &&
           !is_looked_for;
}

uint32_t scenario_stream_callers(const struct traffic *traffic)
{
    uint32_t callers = 0;
    for (size_t i = 0; i < traffic->stream_count; i++) {
        callers += traffic->streams[i].count;
    }
    return callers;
}

const struct traffic_stream *scenario_stream(const struct traffic *traffic, uint32_t caller)
{
    size_t entry = 0;
    while (caller >= traffic->streams[entry].count) {
        caller -= traffic->streams[entry].count;
        entry++;
    }
    return &traffic->streams[entry];
}

struct stream_callers scenario_callers_of_entry(const struct traffic *traffic, size_t entry)
{
    struct stream_callers callers = {.count = traffic->streams[entry].count};

    for (size_t i = 0; i < entry; i++) {
        callers.first += traffic->streams[i].count;
    }
    return callers;
}

size_t scenario_count_nodes(const struct scenario *scenario, const uint16_t *targets, size_t count)
{
    size_t nodes = 0;

    for (size_t i = 0; i < count; i++) {
        nodes += targets[i] < scenario->node_count;
    }
    return nodes;
}

size_t scenario_fault_target_count(const struct scenario *scenario, const struct fault *fault)
{
    size_t nodes = scenario->node_count;

    switch (fault->target) {
    case TARGET_NODES:
        return fault->node_count;
    case TARGET_CURRENT:
    case TARGET_ONE:
    case TARGET_LEADER:
        return 1;
    case TARGET_ALL:
        return nodes;
    case TARGET_OTHERS:
        return nodes - 1;
    case TARGET_MINORITY:
        return (nodes - 1) / 2;
    case TARGET_MAJORITY:
        break;
    }
    return nodes / 2 + 1;
}

uint64_t scenario_fault_applications(const struct scenario *scenario, const struct fault *fault,
                                     nanos at)
{
    nanos window = nanos_min(fault->hold, scenario->duration - at);

    if (fault->kind == FAULT_UPGRADE) {
        return scenario_fault_target_count(scenario, fault) * (fault->parameters.back ? 2 : 1);
    }
    if (fault->kind != FAULT_FLAP || window <= 0 || fault->parameters.every <= 0) {
        return 1;
    }
    return (uint64_t)((window - 1) / fault->parameters.every) + 1;
}

bool scenario_fault_names(const struct fault *fault, uint16_t node)
{
    for (size_t i = 0; i < fault->node_count; i++) {
        if (fault->nodes[i] == node) {
            return true;
        }
    }
    return false;
}

bool scenario_fault_may_hit(const struct scenario *scenario, const struct fault *fault,
                            uint16_t node)
{
    return fault->target == TARGET_NODES ? scenario_fault_names(fault, node)
                                         : node < scenario->node_count;
}

enum fault_kind scenario_fault_acts_as(const struct fault *fault)
{
    if (fault->kind != FAULT_FLAP) {
        return fault->kind == FAULT_UPGRADE ? FAULT_RESTART : fault->kind;
    }
    return fault->parameters.how == FLAP_PAUSE ? FAULT_PAUSE : FAULT_KILL;
}

struct fault_parameters scenario_fault_defaults(enum fault_kind kind)
{
    struct fault_parameters parameters = {
        .ratio_ppm = RATIO_ONE,
        .after_bytes = 1,
        .of_ppm = RATIO_ONE,
    };
    if (kind == FAULT_GRAY) {
        parameters.statuses[0] = GRAY_STATUS;
        parameters.status_count = 1;
    } else if (kind == FAULT_CORRUPT) {
        parameters.ratio_ppm = CORRUPT_RATIO;
    } else if (kind == FAULT_RESET) {
        parameters.after_bytes = 0;
    }
    return parameters;
}

bool scenario_minds_inner_calls(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_NAME ||
            scenario->faults[i].parameters.data == DATA_LOST) {
            return scenario_has_node(scenario, NODE_COMMAND);
        }
    }
    return false;
}

const char *scenario_direct_prefix(const struct scenario *scenario)
{
    const char *prefix = scenario->client.direct.prefix;

    return scenario->client.profile == PROFILE_DIRECT && prefix != nullptr ? prefix : "";
}

bool scenario_is_asked_directly(const struct scenario *scenario, uint16_t process)
{
    return scenario->client.profile == PROFILE_DIRECT &&
           scenario->nodes[process].port == scenario->client.direct.port;
}

/* An idle connection may die at the moment it is used, and then nobody can tell whether the request
   was executed. So a client that fails over pays for a new one for what must not run twice: a
   refusal of that is proof. Plain callers do no such thing, and stay where their connection
   leads. */
bool scenario_keeps_connection(const struct scenario *scenario,
                               const struct traffic_request *request)
{
    const struct client_settings *client = &scenario->client;

    return client->keepalive &&
           (request == nullptr || request->idempotent || client->profile == PROFILE_NONE ||
            client->profile == PROFILE_DIRECT);
}

bool scenario_fault_covers_path(const struct fault_parameters *fault, const char *path)
{
    return fault->path == nullptr ||
           (text_has_prefix(path, fault->path) && strcspn(path, "?") == strlen(fault->path));
}

bool scenario_is_drill(const struct scenario *scenario)
{
    return scenario->fault_count == 0 && scenario_names_nodes(&scenario->traffic);
}

bool scenario_rotates_entries(const struct scenario *scenario)
{
    return scenario_addresses(&scenario->traffic) > 1 && !scenario_has_only_stubs(scenario);
}

/* Newcomers sit a slight fault out, and a freeze that makes nobody slow. */
static bool lets_newcomers_be(const struct scenario *scenario, const struct fault *fault)
{
    return fault->kind == FAULT_RUN || scenario_fault_is_slight(scenario, fault) ||
           (fault->kind == FAULT_PAUSE && fault->hold < scenario_patience(scenario));
}

/* Under a fault that may hit it a program is asked whether it ends or returns, and a newcomer could
   confirm one that no caller met. */
static bool is_left_to_operations(const struct scenario *scenario, uint16_t process)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        bool may_hit =
            fault->target != TARGET_NODES || fault_kind_class(fault->kind) != FAULT_CLASS_PROCESS;
        for (size_t k = 0; k < fault->node_count; k++) {
            may_hit |= fault->nodes[k] == process;
        }
        if (may_hit && !lets_newcomers_be(scenario, fault)) {
            return false;
        }
    }
    return true;
}

bool scenario_gets_newcomers(const struct scenario *scenario, uint16_t process)
{
    const struct scenario_node *node = &scenario->nodes[process];
    bool names_nodes = scenario_names_nodes(&scenario->traffic);
    bool may_be_chosen = scenario->client.profile == PROFILE_NONE
                             ? process == 0 || names_nodes
                             : scenario_client_is_seen(&scenario->client);
    bool is_address =
        (may_be_chosen && process < scenario->node_count) ||
        (scenario_is_asked_directly(scenario, process) &&
         (node->kind != NODE_EXTERNAL || text_equal(node->url.host, scenario->client.direct.host)));

    is_address &= node->kind == NODE_EXTERNAL || is_left_to_operations(scenario, process);
    return is_address && node->kind != NODE_STUB && scenario->client.keepalive &&
           (scenario_is_drill(scenario) || scenario_has_fault(scenario, FAULT_RUN));
}

bool scenario_leaves_no_choice(const struct scenario *scenario)
{
    return scenario->client.profile == PROFILE_NONE || scenario->client.profile == PROFILE_DIRECT ||
           scenario->node_count == 1;
}

bool scenario_has_only_stubs(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->node_count; i++) {
        if (scenario->nodes[i].kind != NODE_STUB) {
            return false;
        }
    }
    return true;
}

bool scenario_has_only_operations(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (!lets_newcomers_be(scenario, &scenario->faults[i])) {
            return false;
        }
    }
    return true;
}

bool scenario_has_fault(const struct scenario *scenario, enum fault_kind kind)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == kind) {
            return true;
        }
    }
    return false;
}

bool scenario_fault_deposes(const struct scenario *scenario, const struct fault *fault)
{
    bool is_before_callers =
        fault_kind_class(fault->kind) == FAULT_CLASS_WIRE ||
        ((fault->kind == FAULT_BLACKHOLE ||
          (fault->kind == FAULT_LOSS && fault->parameters.between == BETWEEN_CLIENTS)) &&
         !scenario_has_node(scenario, NODE_CONTAINER));

    /* No stub misses another. */
    return fault->target == TARGET_LEADER && !is_before_callers &&
           !scenario_has_only_stubs(scenario);
}

nanos scenario_patience(const struct scenario *scenario)
{
    bool gives_up =
        scenario_client_is_seen(&scenario->client) && scenario->client.attempt_timeout > 0;

    return nanos_min(scenario->traffic.slow,
                     gives_up ? scenario->client.attempt_timeout : NANOS_NEVER);
}

bool scenario_fault_is_slight(const struct scenario *scenario, const struct fault *fault)
{
    nanos at_most = nanos_min(scenario_patience(scenario) / 4, SCENARIO_SLIGHT_NS);

    return (fault->kind == FAULT_DELAY || fault->kind == FAULT_SLOW ||
            fault->kind == FAULT_SLOW_CLOSE) &&
           fault->parameters.by + fault->parameters.jitter <= at_most;
}

bool scenario_fault_is_between_nodes(const struct fault *fault)
{
    return fault->kind == FAULT_PARTITION || fault->parameters.between == BETWEEN_NODES;
}

bool scenario_has_fault_between_nodes(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario_fault_is_between_nodes(&scenario->faults[i])) {
            return true;
        }
    }
    return false;
}

bool scenario_may_have(const struct scenario *scenario, enum fault_class class)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (fault_kind_class(scenario->faults[i].kind) == class) {
            return true;
        }
    }
    for (unsigned kind = 0; scenario->chaos.enabled && kind < FAULT_KINDS; kind++) {
        if (scenario->chaos.weights[kind] > 0 && fault_kind_class((enum fault_kind)kind) == class) {
            return true;
        }
    }
    return false;
}

uint64_t scenario_chaos_stretches(const struct chaos *chaos)
{
    if (!chaos->enabled || chaos->until <= chaos->from) {
        return 0;
    }
    return (uint64_t)((chaos->until - chaos->from - 1) / chaos->every) + 1;
}

bool scenario_url_is_local(const struct scenario_url *url)
{
    static const char network[] = "127.";
    bool numeric = url->host[strspn(url->host, "0123456789.")] == '\0';
    return strcmp(url->host, "localhost") == 0 || strcmp(url->host, "[::1]") == 0 ||
           (numeric && strncmp(url->host, network, strlen(network)) == 0);
}

bool scenario_has_node(const struct scenario *scenario, enum node_kind kind)
{
    for (size_t i = 0; i < scenario->process_count; i++) {
        if (scenario->nodes[i].kind == kind) {
            return true;
        }
    }
    return false;
}

bool scenario_node_is_told(const struct scenario_node *node, const char *text)
{
    bool is_told = false;

    for (size_t i = 0; i < node->command.count; i++) {
        is_told |= strstr(node->command.words[i], text) != nullptr;
    }
    for (size_t i = 0; i < node->env_count; i++) {
        is_told |= node->env[i].value != nullptr && strstr(node->env[i].value, text) != nullptr;
    }
    return is_told;
}

bool scenario_may_drown(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->node_count; i++) {
        if (scenario->nodes[i].stub.capacity.rate_micro > 0) {
            return true;
        }
    }
    return false;
}

bool scenario_has_tls_stub(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->node_count; i++) {
        if (scenario->nodes[i].stub.tls) {
            return true;
        }
    }
    return false;
}

bool scenario_has_tls_server(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->process_count; i++) {
        if (scenario->nodes[i].url.is_tls && scenario->nodes[i].kind != NODE_STUB) {
            return true;
        }
    }
    return scenario->client.profile == PROFILE_DIRECT && scenario->client.direct.is_tls;
}

const struct host *scenario_host(const struct scenario *scenario, const char *name)
{
    for (size_t i = 0; i < scenario->host_count; i++) {
        const char *own = scenario->hosts[i].name;
        const char *rest = name;
        while (*own != '\0' && *own == (*rest >= 'A' && *rest <= 'Z' ? *rest - 'A' + 'a' : *rest)) {
            own++;
            rest++;
        }
        if (*own == '\0' && (*rest == '\0' || text_equal(rest, "."))) {
            return &scenario->hosts[i];
        }
    }
    return nullptr;
}

uint16_t scenario_node_index(const struct scenario *scenario, const char *name)
{
    for (size_t i = 0; i < scenario->process_count; i++) {
        if (strcmp(scenario->nodes[i].name, name) == 0) {
            return (uint16_t)i;
        }
    }
    return NODE_NONE;
}

nanos scenario_longest(const struct scenario *scenario)
{
    nanos longest = scenario->duration;
    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        if (fault->kind == FAULT_RUN) {
            longest = nanos_max(longest, fault->at_to + fault->operation.within);
        }
    }
    return longest;
}

bool scenario_needs_host(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].kind == FAULT_RUN && !scenario->faults[i].operation.inside) {
            return true;
        }
    }
    return scenario_has_node(scenario, NODE_EXTERNAL) ||
           scenario_has_node(scenario, NODE_CONTAINER);
}

bool scenario_judges_streams(const struct scenario *scenario)
{
    bool is_judged = scenario->expectation_count == 0 || scenario->traffic.request_count == 0;

    for (size_t i = 0; i < scenario->expectation_count; i++) {
        enum metric metric = scenario->expectations[i].metric;
        is_judged |= metric == METRIC_SWITCHOVER || metric == METRIC_STREAM_SWITCHOVER ||
                     metric == METRIC_STREAM_GAP || metric == METRIC_STREAM_LOST ||
                     metric == METRIC_STREAM_DUPLICATED;
    }
    return is_judged && scenario->traffic.stream_count > 0;
}

bool scenario_is_health(const char *path)
{
    static const struct fault_parameters health = {.path = HEALTH_PATH};

    return scenario_fault_covers_path(&health, path);
}

bool scenario_asks_health(const struct traffic *traffic)
{
    for (size_t i = 0; i < traffic->request_count; i++) {
        if (scenario_is_health(traffic->requests[i].path)) {
            return true;
        }
    }
    return false;
}

const struct expectation *scenario_bound(const struct scenario *scenario, enum metric metric)
{
    for (size_t i = 0; i < scenario->expectation_count; i++) {
        if (scenario->expectations[i].metric == metric) {
            return &scenario->expectations[i];
        }
    }
    return nullptr;
}
