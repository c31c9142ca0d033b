/* Which containers of a project answer HTTP, which are replicas, and who stands before them. */
#include "base/check.h"
#include "base/text.h"
#include "cli/init/parts.h"
#include "ipc/loop.h"
#include "world/container/project.h"

#include <curl/curl.h>
#include <string.h>
#include <unistd.h>

#define START_WITHIN_S 30

static const char *const paths[] = {"/health",          "/healthz", "/api/health", "/readyz",
                                    "/actuator/health", "/up",      "/ping",       "/"};
#define PATHS (sizeof paths / sizeof paths[0])

static size_t want_no_body(char *bytes, size_t size, size_t count, void *context)
{
    (void)bytes, (void)size, (void)count, (void)context;
    return 0;
}

/* Returns the status; 0 if something else came, -1 if nothing did in time. */
static long ask(uint16_t port, const char *path)
{
    char url[64];
    long status = 0;
    CURL *curl = curl_easy_init();

    CHECK_MEMORY(curl != nullptr);
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u%s", port, path);
    curl_easy_setopt(curl, CURLOPT_URL, url);
    curl_easy_setopt(curl, CURLOPT_PROXY, "");
    curl_easy_setopt(curl, CURLOPT_TIMEOUT, 2L);
    curl_easy_setopt(curl, CURLOPT_WRITEFUNCTION, want_no_body);
    bool is_late = curl_easy_perform(curl) == CURLE_OPERATION_TIMEDOUT;
    curl_easy_getinfo(curl, CURLINFO_RESPONSE_CODE, &status);
    curl_easy_cleanup(curl);
    return is_late ? -1 : status;
}

/* Returns whether it seems to be starting still. */
static bool try_port(struct stack_member *member, struct published_port port)
{
    bool listened = container_listens(&member->container, port.inner);
    bool is_starting = false;

    for (size_t i = 0; i < PATHS; i++) {
        long status = ask(port.outer, paths[i]);
        if (status <= 0) {
            return status < 0 || !listened;
        }
        if (status / 100 == 2) {
            member->path = member->path != nullptr ? member->path : paths[i];
            member->port = port;
            member->answering |= 1U << i;
        }
        is_starting = is_starting || status >= 500;
    }
    return is_starting;
}

static void find_path(struct stack_member *member, nanos limit)
{
    for (;;) {
        bool is_starting = false;
        member->path = nullptr;
        member->answering = 0;
        for (size_t i = 0; i < member->container.port_count && member->path == nullptr; i++) {
            is_starting = try_port(member, member->container.ports[i]) ||
                          (is_starting && member->path == nullptr);
        }
        if (!is_starting || loop_clock() > limit) {
            return;
        }
        (void)usleep(200000);
    }
}

/* "api" of "api-2" */
static size_t stem_length(const char *name)
{
    size_t length = strlen(name);
    while (length > 0 && strchr("0123456789-_", name[length - 1]) != nullptr) {
        length--;
    }
    return length;
}

static bool are_replicas(const struct stack_member *a, const struct stack_member *b)
{
    size_t length = stem_length(a->service);

    return text_equal(a->command, b->command) && text_equal(a->path, b->path) &&
           (text_equal(a->container.image_id, b->container.image_id) ||
            (length == stem_length(b->service) && strncmp(a->service, b->service, length) == 0));
}

/* Makes nodes of it and its replicas, and returns how many they are. */
static size_t choose(struct stack *stack, const struct stack_member *model)
{
    size_t count = 0;

    for (struct stack_member *member = stack->members; member < stack->members + stack->count;
         member++) {
        member->is_node = model == nullptr ? member->path != nullptr : are_replicas(model, member);
        count += member->is_node;
    }
    return count;
}

static void tell_nodes(struct engine_api *api, const struct stack *stack, const char *verb)
{
    for (size_t i = 0; i < stack->count; i++) {
        if (stack->members[i].is_node) {
            (void)api_done(api_ask(api, nullptr, &(struct error){}, "POST /containers/%s/%s",
                                   stack->members[i].container.id, verb));
        }
    }
}

/* A load balancer may answer /health by itself, which would pass whatever happens to the nodes. So
   a path is wanted that answers no more while they are frozen. */
static void find_front(struct engine_api *api, struct stack *stack)
{
    tell_nodes(api, stack, "pause");
    for (struct stack_member *member = stack->members; member < stack->members + stack->count;
         member++) {
        for (size_t i = 0; i < PATHS && stack->front == nullptr && !member->is_node; i++) {
            if ((member->answering >> i & 1) && ask(member->port.outer, paths[i]) / 100 != 2) {
                member->path = paths[i];
                stack->front = member;
            }
        }
    }
    tell_nodes(api, stack, "unpause");
}

static int find_members(struct engine_api *api, const char *project, struct stack *ret,
                        struct error *reterr)
{
    json_t *all = project_containers(api, project, reterr);
    nanos limit = loop_clock() + START_WITHIN_S * NANOS_PER_S;

    *ret = (struct stack){
        .members = ARENA_ARRAY(api->arena, struct stack_member, json_array_size(all) + 1)};
    for (size_t i = 0; i < json_array_size(all); i++) {
        const json_t *listed = json_array_get(all, i);
        struct stack_member *member = &ret->members[ret->count];
        if (container_inspect(api, api_text(listed, "Id"), &member->container, reterr) == 0 &&
            member->container.runs) {
            member->service =
                arena_printf(api->arena, "%s", api_text(listed, "Labels/" SERVICE_LABEL));
            member->command = arena_printf(api->arena, "%s", api_text(listed, "Command"));
            find_path(member, limit);
            ret->count++;
        }
    }
    json_decref(all);
    return error_is_set(reterr) ? -1 : 0;
}

int init_explore(struct engine_api *api, const char *project, struct stack *ret,
                 struct error *reterr)
{
    if (find_members(api, project, ret, reterr) < 0) {
        return -1;
    }
    for (size_t i = 0; i < ret->count && !ret->has_replicas; i++) {
        if (!ret->members[i].is_node && choose(ret, &ret->members[i]) > 1) {
            find_front(api, ret);
            ret->has_replicas = ret->front != nullptr || ret->members[i].path != nullptr;
            ret->unreached = ret->has_replicas ? nullptr : &ret->members[i];
        }
    }
    if (!ret->has_replicas && choose(ret, nullptr) == 0) {
        return error_plain(
            reterr,
            "none of its %zu running containers answers /health, / or the like with 2xx on a "
            "published port: publish one with 'ports', or write the scenario by hand",
            ret->count);
    }
    return 0;
}
