/* The bodies of the call `create`. */
#include "world/container/create.h"

#include "base/text.h"
#include "world/container/networks.h"
#include "world/container/project.h"

#include <ctype.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

json_t *create_find_image(struct engine_api *api, const char *image, struct error *reterr)
{
    struct error error = {.text = ""};
    json_t *found = api_ask(api, nullptr, &error, "GET /images/%s/json", image);

    if (found == nullptr) {
        (void)error_plain(reterr, "%s%s", error.text,
                          api->status == API_NOT_FOUND ? "; build or pull it first" : "");
    }
    return found;
}

/* Takes the body over. networks: those that it joins besides that of the body, or nullptr. */
static int start_new(struct engine_api *api, const char *name, json_t *body, json_t *networks,
                     struct container *ret, struct error *reterr)
{
    json_t *made = api_ask(api, body, reterr, "POST /containers/create?name=%s", name);
    const char *id = arena_printf(api->arena, "%s", api_text(made, "Id"));

    if (api_done(made) < 0) {
        return -1;
    }
    if (networks_join(api, id, networks, reterr) < 0 ||
        api_done(api_ask(api, nullptr, reterr, "POST /containers/%s/start", id)) < 0) {
        (void)api_done(api_ask(api, nullptr, reterr, "DELETE /containers/%s?force=1", id));
        return -1;
    }
    return container_inspect(api, id, ret, reterr);
}

static void put_network(json_t *body, const char *network, json_t *wish)
{
    json_object_set_new(api_get(body, "HostConfig"), "NetworkMode", json_string(network));
    json_object_set_new(body, "NetworkingConfig",
                        json_pack("{s:{s:o}}", "EndpointsConfig", network, wish));
}

/* ---- Of an image ---- */

static void put_port(struct arena *arena, json_t *body, const struct scenario_node *node,
                     json_t *exposed)
{
    uint32_t given = node->container.inner_port;
    const char *inner = given == 0 && json_object_size(exposed) == 1
                            ? json_object_iter_key(json_object_iter(exposed))
                            : arena_printf(arena, "%u/tcp", given != 0 ? given : node->port);

    json_object_set_new(body, "ExposedPorts", json_pack("{s:{}}", inner));
    json_object_set_new(api_get(body, "HostConfig"), "PortBindings",
                        json_pack("{s:[{s:s, s:o}]}", inner, "HostIp", "127.0.0.1", "HostPort",
                                  json_sprintf("%u", node->port)));
}

static json_t *body_of(const char *project, const struct scenario_node *node)
{
    json_t *words = node->command.count > 0 ? json_array() : nullptr;
    json_t *variables = json_array();

    for (size_t i = 0; i < node->command.count; i++) {
        json_array_append_new(words, json_string(node->command.words[i]));
    }
    for (size_t i = 0; i < node->env_count; i++) {
        const char *value =
            node->env[i].value != nullptr ? node->env[i].value : getenv(node->env[i].name);
        if (value != nullptr) {
            json_array_append_new(variables, json_sprintf("%s=%s", node->env[i].name, value));
        }
    }
    return json_pack("{s:s, s:o*, s:o, s:{s:s}, s:o*, s:i, s:{}}", "Image", node->container.image,
                     "Cmd", words, "Env", variables, "Labels", PROJECT_LABEL, project, "StopSignal",
                     node->stop.signal == SIGTERM ? nullptr : json_sprintf("%d", node->stop.signal),
                     "StopTimeout", (int)((node->stop.within + NANOS_PER_S - 1) / NANOS_PER_S),
                     "HostConfig");
}

int create_of_image(struct engine_api *api, const char *project, const struct scenario_node *node,
                    struct container *ret, struct error *reterr)
{
    const char *network = arena_printf(api->arena, "%s_default", project);

    if (api_done(api_ask(api, nullptr, &(struct error){}, "GET /networks/%s", network)) < 0 &&
        api_done(api_ask(
            api, json_pack("{s:s, s:{s:s}}", "Name", network, "Labels", PROJECT_LABEL, project),
            reterr, "POST /networks/create")) < 0) {
        return -1;
    }
    json_t *image = create_find_image(api, node->container.image, reterr);
    if (image == nullptr) {
        return -1;
    }
    json_t *body = body_of(project, node);
    if (node->port != 0) {
        put_port(api->arena, body, node, api_get(image, "Config/ExposedPorts"));
    }
    json_decref(image);
    put_network(body, network, json_pack("{s:[s]}", "Aliases", node->name));
    return start_new(api, arena_printf(api->arena, "%s.%s", project, node->name), body, nullptr,
                     ret, reterr);
}

/* ---- In place of another ---- */

/* Podman tells its own defaults as if somebody had set them. */
static void forget_defaults(json_t *config, const json_t *chosen)
{
    static const char *const defaults[][2] = {
        {"WorkingDir", "/"}, {"StopSignal", "15"}, {"StopSignal", "SIGTERM"}};

    for (size_t i = 0; i < sizeof defaults / sizeof defaults[0]; i++) {
        const char *key = defaults[i][0];
        if (text_equal(api_text(config, key), defaults[i][1]) &&
            json_object_get(chosen, key) == nullptr) {
            json_object_del(config, key);
        }
    }
    if (json_array_size(api_get(config, "Entrypoint")) == 0) {
        json_object_del(config, "Entrypoint");
    }
}

/* What a container has only from its image must not hide what the new image says. */
static void forget_image(json_t *config, json_t *of_image, const json_t *chosen)
{
    json_t *variables = api_get(config, "Env");
    const char *key;
    json_t *value;
    size_t i;

    json_array_foreach(api_get(of_image, "Env"), i, value)
    {
        const char *line = json_string_value(value);
        if (line != nullptr && json_object_getn(chosen, line, strcspn(line, "=") + 1) != nullptr) {
            continue;
        }
        for (size_t k = json_array_size(variables); k-- > 0;) {
            if (json_equal(json_array_get(variables, k), value)) {
                json_array_remove(variables, k);
            }
        }
    }
    json_object_foreach(api_get(of_image, "Labels"), key, value)
    {
        if (!text_has_prefix(key, "com.docker.compose.")) {
            json_object_del(api_get(config, "Labels"), key);
        }
    }
    json_object_foreach(of_image, key, value)
    {
        if (json_equal(json_object_get(config, key), value) && !text_equal(key, "ExposedPorts") &&
            !text_equal(key, "Env") && json_object_get(chosen, key) == nullptr) {
            json_object_del(config, key);
        }
    }
    /* Podman tells the number of a signal, where the image may have its name. */
    if (json_object_get(of_image, "StopSignal") != nullptr &&
        json_object_get(chosen, "StopSignal") == nullptr) {
        json_object_del(config, "StopSignal");
    }
}

/* Podman says "RLIMIT_NOFILE", but understands only "nofile". */
static void rename_limits(json_t *limits)
{
    for (size_t i = 0; i < json_array_size(limits); i++) {
        char name[32];
        if (sscanf(api_text(json_array_get(limits, i), "Name"), "RLIMIT_%31s", name) == 1) {
            for (char *letter = name; *letter != '\0'; letter++) {
                *letter = (char)tolower((unsigned char)*letter);
            }
            json_object_set_new(json_array_get(limits, i), "Name", json_string(name));
        }
    }
}

/* Podman does not take back all that it tells, and does not tell all that it took. */
static void mend_host(json_t *host, const json_t *chosen)
{
    json_t *devices = api_get(host, "Devices");

    rename_limits(api_get(host, "Ulimits"));
    if (json_integer_value(api_get(host, "CpuQuota")) > 0) {
        json_object_del(host, "NanoCpus");
    }
    for (size_t i = 0; i < json_array_size(devices); i++) {
        if (api_text(json_array_get(devices, i), "CgroupPermissions")[0] == '\0') {
            json_object_set_new(json_array_get(devices, i), "CgroupPermissions",
                                json_string("rwm"));
        }
    }
    if (json_object_size(api_get(host, "Sysctls")) == 0 && api_get(chosen, "Sysctls") != nullptr) {
        json_object_set(host, "Sysctls", api_get(chosen, "Sysctls"));
    }
}

/* It gets all mounts of the model, also volumes without a name, and the ports that the engine
   chose. */
static json_t *body_like(const json_t *model, const json_t *chosen, json_t *old_image,
                         const char *image, bool is_pinned)
{
    json_t *body = json_deep_copy(api_get(model, "Config"));
    json_t *host = json_deep_copy(api_get(model, "HostConfig"));
    void *first = json_object_iter(api_get(model, "NetworkSettings/Networks"));
    const char *port;
    json_t *bindings;

    forget_image(body, api_get(old_image, "Config"), chosen);
    forget_defaults(body, chosen);
    mend_host(host, chosen);
    json_object_del(body, "Volumes");
    json_object_del(host, "Binds");
    json_object_del(host, "Mounts");
    json_object_set_new(host, "VolumesFrom", json_pack("[s]", api_text(model, "Id")));
    json_object_foreach(api_get(model, "NetworkSettings/Ports"), port, bindings)
    {
        if (json_array_size(bindings) > 0) {
            json_object_set(api_get(host, "PortBindings"), port, bindings);
        }
    }
    json_object_set_new(body, "Image", json_string(image));
    json_object_set_new(body, "HostConfig", host);
    if (first != nullptr) {
        put_network(body, json_object_iter_key(first),
                    networks_wish(json_object_iter_value(first), is_pinned));
    }
    return body;
}

int create_in_place(struct engine_api *api, const json_t *model, const json_t *chosen,
                    const char *image, struct container *container, struct error *reterr)
{
    const char *name = arena_printf(api->arena, "%s", container->name);
    json_t *networks = api_get(model, "NetworkSettings/Networks");
    json_t *old_image = create_find_image(api, api_text(model, "Image"), reterr);
    bool runs = old_image != nullptr &&
                api_done(api_ask(api, nullptr, reterr, "POST /containers/%s/rename?name=%s.%.12s",
                                 container->id, name, container->id)) == 0 &&
                (start_new(api, name, body_like(model, chosen, old_image, image, true), networks,
                           container, &(struct error){}) == 0 ||
                 start_new(api, name, body_like(model, chosen, old_image, image, false), networks,
                           container, reterr) == 0);

    json_decref(old_image);
    return runs ? 0 : -1;
}
