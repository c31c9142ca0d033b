/* Asks the engine about what a scenario names. It changes nothing. */
#include "world/container/find.h"

#include "base/text.h"
#include "base/utf8.h"
#include "world/container/create.h"
#include "world/container/project.h"
#include "world/container/rules.h"

#include <string.h>
#include <unistd.h>

static const char *joined(struct arena *arena, const char *list, const char *item)
{
    return list == nullptr ? utf8_printable(arena, item)
                           : arena_printf(arena, "%s, %s", list, utf8_printable(arena, item));
}

static const char *running_names(struct engine_api *api)
{
    json_t *all = api_ask(api, nullptr, &(struct error){}, "GET /containers/json");
    const char *list = nullptr;

    for (size_t i = 0; i < json_array_size(all); i++) {
        const char *name =
            json_string_value(json_array_get(api_get(json_array_get(all, i), "Names"), 0));
        list = name == nullptr ? list : joined(api->arena, list, name + (name[0] == '/'));
    }
    json_decref(all);
    return list != nullptr ? list : "none";
}

static bool may_hit(const struct scenario *scenario, const struct fault *fault, uint16_t node)
{
    return fault->target == TARGET_NODES ? scenario_fault_names(fault, node)
                                         : node < scenario->node_count;
}

static bool may_be_ended(const struct scenario *scenario, uint16_t node)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        if (fault_kind_class(fault->kind) == FAULT_CLASS_PROCESS &&
            scenario_fault_acts_as(fault) != FAULT_PAUSE && may_hit(scenario, fault, node)) {
            return true;
        }
    }
    return node < scenario->node_count && scenario->chaos.enabled &&
           scenario->chaos.weights[FAULT_KILL] + scenario->chaos.weights[FAULT_TERMINATE] > 0;
}

int find_running(struct engine_api *api, const struct scenario *scenario, uint16_t node,
                 struct container *ret, struct error *reterr)
{
    const char *name = scenario->nodes[node].container.name;
    struct error error = {.text = ""};

    if (container_inspect(api, name, ret, &error) < 0) {
        return api->status != API_NOT_FOUND
                   ? error_plain(reterr, "%s", error.text)
                   : error_plain(reterr, "%s (running: %s)", error.text, running_names(api));
    }
    /* An engine takes "db" for the beginning of an id, too. */
    if (!text_equal(ret->name, name) && strlen(name) < 12) {
        return error_plain(reterr, "no container is named '%s' (running: %s)", name,
                           running_names(api));
    }
    if (!ret->runs || ret->is_paused) {
        return error_plain(reterr, "container '%s' %s it first", name,
                           ret->runs ? "is paused: unpause" : "is not running: start");
    }
    if (ret->vanishes && may_be_ended(scenario, node)) {
        return error_plain(
            reterr, "a fault would end container '%s' for good: start it without --rm", name);
    }
    return 0;
}

int find_service(struct engine_api *api, const char *project, const struct scenario *scenario,
                 uint16_t node, struct container *ret, struct error *reterr)
{
    const char *service = scenario->nodes[node].container.service;
    json_t *all = project_containers(api, project, reterr);
    const char *list = nullptr;
    const char *id = nullptr;
    size_t replica = 0;
    size_t count = 0;

    for (uint16_t i = 0; i < node; i++) {
        replica += text_equal(scenario->nodes[i].container.service, service);
    }
    for (size_t i = 0; i < json_array_size(all); i++) {
        const char *its = api_text(json_array_get(all, i), "Labels/" SERVICE_LABEL);
        if (text_equal(its, service) && count++ == replica) {
            id = api_text(json_array_get(all, i), "Id");
        }
        list = its[0] == '\0' ? list : joined(api->arena, list, its);
    }
    int status =
        id != nullptr
            ? container_inspect(api, id, ret, reterr)
            : error_plain(reterr, "the project has no %scontainer of a service '%s' (it has: %s)",
                          count > 0 ? "further " : "", service,
                          list != nullptr ? list : "none at this engine; see _compose.log");
    json_decref(all);
    return status;
}

int find_port(struct arena *arena, const struct scenario *scenario, uint16_t node,
              const struct container *container, struct published_port *ret, struct error *reterr)
{
    const struct scenario_node *of = &scenario->nodes[node];
    uint16_t given = of->container.image != nullptr ? of->port : of->container.given_port;
    bool is_asked = of->ready.http != nullptr ||
                    (node < scenario->node_count &&
                     (scenario->client.profile != PROFILE_DIRECT || scenario->registers.enabled));
    const char *list = nullptr;

    *ret = (struct published_port){.outer = container->is_on_host ? given : 0};
    for (size_t i = 0; i < container->port_count; i++) {
        const struct published_port *port = &container->ports[i];
        if (port->outer == given || (port->inner == given && ret->outer == 0) ||
            (given == 0 && container->port_count == 1)) {
            *ret = *port;
        }
        list = joined(arena, list, arena_printf(arena, "%u:%u", port->outer, port->inner));
    }
    if (ret->outer != 0 || (given == 0 && !is_asked)) {
        return 0;
    }
    if (list == nullptr) {
        return error_plain(reterr,
                           "the container of '%s' publishes no port on 127.0.0.1: publish one, as "
                           "by -p 8080:80 or 'ports'",
                           of->name);
    }
    return given != 0
               ? error_plain(reterr, "the container of '%s' does not publish port %u, but %s",
                             of->name, given, list)
               : error_plain(reterr, "the container of '%s' publishes %s: choose one with 'port'",
                             of->name, list);
}

int find_versions(struct engine_api *api, const struct scenario *scenario, uint16_t node,
                  const char *image_id, struct error *reterr)
{
    const char *last = nullptr;
    bool differs = false;

    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario->faults[i].version.image != nullptr &&
            may_hit(scenario, &scenario->faults[i], node)) {
            last = scenario->faults[i].version.image;
            json_t *image = create_find_image(api, last, reterr);
            differs = differs || !text_equal(api_text(image, "Id"), image_id);
            if (api_done(image) < 0) {
                return -1;
            }
        }
    }
    return last == nullptr || differs
               ? last != nullptr
               : error_plain(
                     reterr,
                     "'%s' has the image '%s' already: name the other version, or write 'restart'",
                     scenario->nodes[node].name, last);
}

static void check_node(struct engine_api *api, const struct scenario *scenario, uint16_t node,
                       struct error *reterr)
{
    const struct container_settings *settings = &scenario->nodes[node].container;
    struct container container;
    struct published_port port;

    for (uint16_t i = 0; settings->name != nullptr && i < node; i++) {
        if (text_equal(scenario->nodes[i].container.name, settings->name)) {
            (void)error_plain(reterr, "container '%s' is '%s' already", settings->name,
                              scenario->nodes[i].name);
        }
    }
    if (settings->image != nullptr) {
        json_t *image = create_find_image(api, settings->image, reterr);
        (void)find_versions(api, scenario, node, api_text(image, "Id"), reterr);
        json_decref(image);
    } else if (settings->name != nullptr &&
               find_running(api, scenario, node, &container, reterr) == 0) {
        (void)find_port(api->arena, scenario, node, &container, &port, reterr);
    }
}

void find_mistakes(struct arena *arena, const struct scenario *scenario,
                   struct diagnostics *diagnostics)
{
    struct engine_api api;
    struct error error = {.text = ""};
    enum api_presence presence =
        scenario_has_node(scenario, NODE_CONTAINER) ? api_find(&api, arena, &error) : API_ABSENT;

    if (presence == API_UNUSABLE) {
        diagnostics_add(diagnostics, scenario->nodes[0].at, "%s", error.text);
    }
    for (uint16_t node = 0; presence == API_THERE && node < scenario->process_count; node++) {
        error.text[0] = '\0';
        check_node(&api, scenario, node, &error);
        if (error_is_set(&error)) {
            diagnostics_add(diagnostics, scenario->nodes[node].at, "%s", error.text);
            presence = api.status == 0 ? API_UNUSABLE : presence;
        }
    }
}

const char *find_lack(struct arena *arena, const struct scenario *scenario)
{
    struct engine_api api;
    struct error error = {.text = ""};

    if (!scenario_has_node(scenario, NODE_CONTAINER)) {
        return nullptr;
    }
    enum api_presence presence = api_find(&api, arena, &error);
    if (presence == API_ABSENT || (presence == API_THERE && scenario->compose != nullptr &&
                                   project_find_compose(&api, &error) == nullptr)) {
        return arena_printf(arena, "%s", error.text);
    }
    return rules_are_needed(scenario) && geteuid() != 0
               ? "only root may drop packets in the network of a container; 'disconnect' needs no "
                 "root"
               : nullptr;
}
