/* The life of a run's containers:

     open     ledger, then Compose and images; ports are found; an agent is forked for each
     run      supervisor and injector give orders, and the agents' news come back to them
     finish   agents end, logs are saved, the ledger is settled */
#include "world/real/containers.h"

#include "base/text.h"
#include "base/utf8.h"
#include "world/container/chosen.h"
#include "world/container/create.h"
#include "world/container/find.h"
#include "world/container/project.h"
#include "world/process/log_tail.h"
#include "world/process/side_process.h"

#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define CANNOT_EXECUTE 126

struct contained *real_contained(const struct real *real, uint16_t node)
{
    return node != NODE_NONE && real->settings.scenario->nodes[node].kind == NODE_CONTAINER
               ? &real->containers->all[node]
               : nullptr;
}

static const char *name_of(const struct contained *contained)
{
    return contained->real->settings.scenario->nodes[contained->node].name;
}

/* ---- For the report ---- */

static const char *log_path(const struct real *real, const char *name)
{
    const char *folder = real->programs.logs_folder;
    return folder == nullptr ? "/dev/null"
                             : arena_printf(real->settings.arena, "%s/%s.log", folder, name);
}

/* Returns "; it wrote last: ...". */
static const char *save_logs(struct contained *contained)
{
    struct containers *containers = contained->real->containers;
    struct arena *arena = containers->api.arena;
    const char *path = log_path(contained->real, name_of(contained));
    int64_t from = 0;
    int fd = log_tail_open(path, &from);

    for (size_t i = 0; fd >= 0 && i < json_array_size(contained->unlogged); i++) {
        struct error error = {.text = ""};
        const char *line =
            arena_printf(arena, "GET /containers/%s/logs?stdout=1&stderr=1&since=%lld.%09ld",
                         json_string_value(json_array_get(contained->unlogged, i)),
                         (long long)containers->since.tv_sec, containers->since.tv_nsec);
        if (api_pour(&containers->api, nullptr, fd, line, &error) < 0) {
            (void)dprintf(fd, "bascule got no log: %s\n", error.text);
        }
    }
    (void)close(fd);
    json_array_clear(contained->unlogged);
    return utf8_printable(arena, log_tail_text(arena, path, from));
}

/* Takes the item over. */
static void add_once(json_t *list, json_t *item)
{
    for (size_t i = 0; i < json_array_size(list); i++) {
        if (json_equal(json_array_get(list, i), item)) {
            json_decref(item);
            return;
        }
    }
    json_array_append_new(list, item);
}

static void note_container(const struct contained *contained)
{
    const struct container *container = &contained->container;

    add_once(contained->unlogged, json_string(container->id));
    add_once(contained->real->programs.images,
             json_pack("{s:s, s:s, s:s?, s:s}", "name", name_of(contained), "image",
                       container->image, "version",
                       container->version[0] != '\0' ? container->version : nullptr, "id",
                       container->image_id));
}

/* ---- Orders and news ---- */

void real_containers_order(struct contained *contained, struct agent_order order)
{
    (void)send(contained->watch.fd, &order, sizeof order, MSG_NOSIGNAL | MSG_DONTWAIT);
}

static void order_start(void *context, uint16_t node, const char *image)
{
    const struct real *real = context;

    packet_tap_await_address(real->packets, node, true);
    real_contained(real, node)->was_ended = false;
    real_containers_order(real_contained(real, node),
                          (struct agent_order){.verb = AGENT_START, .image = image});
}

static void order_signal(void *context, uint16_t node, int signal)
{
    real_contained(context, node)->was_ended |= signal != SIGSTOP && signal != SIGCONT;
    real_containers_order(real_contained(context, node),
                          (struct agent_order){.verb = AGENT_SIGNAL, .signal = signal});
}

/* Once the clock runs nothing may wait for the engine. */
static const char *last_words(void *context, uint16_t node)
{
    const struct real *real = context;
    return real->prepared ? "" : save_logs(&real->containers->all[node]);
}

const struct supervisor_containers real_supervisor_containers = {
    .start = order_start, .signal = order_signal, .log_tail = last_words};

static void take_news(struct contained *contained, const struct agent_news *news)
{
    struct real *real = contained->real;
    uint16_t node = contained->node;

    contained->container = news->container;
    switch (news->kind) {
    case AGENT_STARTED:
        packet_tap_await_address(real->packets, node, false);
        note_container(contained);
        real_rules_outdate(contained);
        if (supervisor_state(real->supervisor, node) == PROCESS_DOWN && contained->was_ended) {
            real_problem(real, REASON_FAULT_UNCONFIRMED,
                         arena_printf(real->settings.arena,
                                      "'%s' was started again, but not by bascule, which cut its "
                                      "fault short: take its restart policy away",
                                      name_of(contained)));
        }
        return;
    case AGENT_LISTENS:
        supervisor_container_listens(real->supervisor, node);
        return;
    case AGENT_EXITED:
        supervisor_container_ended(real->supervisor, node, news->at,
                                   news->container.runs ? -1 : news->container.exit_status,
                                   news->container.was_out_of_memory);
        return;
    case AGENT_PAUSED:
    case AGENT_UNPAUSED:
        supervisor_container_paused(real->supervisor, node, news->at, news->kind == AGENT_PAUSED);
        return;
    case AGENT_DISCONNECTED:
    case AGENT_CONNECTED:
        injector_see_connected(real->injector, node, news->at, news->kind == AGENT_CONNECTED);
        return;
    case AGENT_USED:
    case AGENT_UNUSED:
        contained->is_used = news->kind == AGENT_USED;
        return;
    case AGENT_FAILED:
        real->doubt = true;
        real_problem(real, REASON_ENGINE_FAILED,
                     arena_printf(real->settings.arena, "the container of '%s': %s",
                                  name_of(contained), news->error.text));
        return;
    }
}

static void hear_agent(struct loop_watch *watch, unsigned events)
{
    struct contained *contained = (struct contained *)(void *)watch;
    struct agent_news news;

    (void)events;
    if (recv(watch->fd, &news, sizeof news, 0) != sizeof news) {
        (void)loop_watch(contained->real->loop, watch, 0, nullptr);
        news = (struct agent_news){.kind = AGENT_FAILED,
                                   .container = contained->container,
                                   .error.text = "the process that watches it has ended"};
    }
    take_news(contained, &news);
}

/* It is called by its name, which the next version has too. */
int real_containers_execute(void *context, const char *const *words)
{
    const struct contained *contained = context;
    struct engine_api *api = &contained->real->containers->api;
    struct error error = {.text = ""};
    json_t *command = json_array();
    json_t *ended = nullptr;

    while (*words != nullptr) {
        json_array_append_new(command, json_string(*words++));
    }
    json_t *made = api_ask(
        api, json_pack("{s:o, s:b, s:b}", "Cmd", command, "AttachStdout", 1, "AttachStderr", 1),
        &error, "POST /containers/%s/exec", contained->container.name);
    const char *id = api_text(made, "Id");
    if (made != nullptr &&
        api_pour(api, json_object(), STDOUT_FILENO,
                 arena_printf(api->arena, "POST /exec/%s/start", id), &error) == 0) {
        while (ended = api_ask(api, nullptr, &error, "GET /exec/%s/json", id),
               json_is_true(api_get(ended, "Running"))) {
            json_decref(ended);
            (void)usleep(20000);
        }
    }
    if (!json_is_integer(api_get(ended, "ExitCode"))) {
        (void)dprintf(STDERR_FILENO, "%s\n", error.text);
        return CANNOT_EXECUTE;
    }
    return (int)json_integer_value(api_get(ended, "ExitCode"));
}

/* ---- Beginning and end ---- */

static int take_container(struct contained *contained, const char *project, struct error *reterr)
{
    const struct scenario *scenario = contained->real->settings.scenario;
    const struct scenario_node *node = &scenario->nodes[contained->node];
    struct engine_api *api = &contained->real->containers->api;

    if (node->container.image != nullptr) {
        return create_of_image(api, project, node, &contained->container, reterr);
    }
    if (node->container.service != nullptr) {
        return find_service(api, project, scenario, contained->node, &contained->container, reterr);
    }
    return find_running(api, scenario, contained->node, &contained->container, reterr) < 0
               ? -1
               : ledger_note_container(&contained->entry, api, &contained->container, reterr);
}

static bool is_service_to_hit(const struct scenario *scenario, uint16_t node)
{
    for (size_t i = 0; node >= scenario->node_count && i < scenario->fault_count; i++) {
        if (scenario_fault_names(&scenario->faults[i], node)) {
            return true;
        }
    }
    return false;
}

static int open_one(struct contained *contained, const char *project, struct error *reterr)
{
    const struct scenario *scenario = contained->real->settings.scenario;
    struct containers *containers = contained->real->containers;

    if (take_container(contained, project, reterr) < 0) {
        return -1;
    }
    contained->unlogged = json_array();
    note_container(contained);
    if (!contained->container.runs) {
        return error_plain(reterr, "the container of '%s' is not running (is its port taken?%s)%s",
                           name_of(contained),
                           scenario->nodes[contained->node].container.service != nullptr
                               ? " What Compose said is in _compose.log"
                               : "",
                           save_logs(contained));
    }
    int upgrades = find_versions(&containers->api, scenario, contained->node,
                                 contained->container.image_id, reterr);
    if (upgrades < 0 || find_port(containers->api.arena, scenario, contained->node,
                                  &contained->container, &contained->port, reterr) < 0) {
        return -1;
    }
    scenario->nodes[contained->node].port = contained->port.outer;
    json_t *chosen = nullptr;
    if (upgrades > 0) {
        chosen = chosen_settings(containers->api.arena, &scenario->nodes[contained->node],
                                 containers->compose, reterr);
        if (chosen == nullptr) {
            return -1;
        }
    }
    struct agent_settings settings = {
        .api = &containers->api,
        .container = &contained->container,
        .chosen = chosen,
        .port = contained->port,
        .stop_within = scenario->nodes[contained->node].stop.within,
        .is_server = contained->node < scenario->node_count || contained->port.outer != 0,
        .tells_use = is_service_to_hit(scenario, contained->node),
        .lock_fd =
            contained->entry.path != nullptr ? contained->entry.fd : containers->project_entry.fd,
    };
    const struct side_process agent = {.name = "bascule-agent",
                                       .what = "a process for a container",
                                       .work = agent_work,
                                       .context = &settings};
    contained->agent = side_process_start(&agent, &contained->watch.fd, reterr);
    json_decref(chosen);
    return contained->agent < 0 ? -1 : 0;
}

/* Returns its name, or nullptr. */
static const char *open_project(const struct real *real, struct error *reterr)
{
    const struct scenario *scenario = real->settings.scenario;
    struct engine_api *api = &real->containers->api;
    struct project project = {
        .file = scenario->compose, .log = log_path(real, "_compose"), .guardian = real->guardian};
    bool is_needed = scenario->compose != nullptr;

    for (size_t i = 0; i < scenario->process_count; i++) {
        is_needed = is_needed || scenario->nodes[i].container.image != nullptr;
    }
    if (project.file != nullptr && project.file[0] != '/') {
        project.file = arena_printf(api->arena, "%s/%s", real->programs.folder, project.file);
    }
    real->containers->compose = project.file;
    project.name =
        project_name(api->arena, project.file != nullptr ? project.file : scenario->file);
    if ((is_needed &&
         ledger_note_project(&real->containers->project_entry, api, project.name, reterr) < 0) ||
        (project.file != nullptr && project_up(api, &project, reterr) < 0)) {
        return nullptr;
    }
    return project.name;
}

int real_containers_open(struct real *real, struct error *reterr)
{
    const struct scenario *scenario = real->settings.scenario;
    struct arena *arena = real->settings.arena;
    struct error error = {.text = ""};

    if (!scenario_has_node(scenario, NODE_CONTAINER)) {
        return 0;
    }
    real->containers = ARENA_NEW(arena, struct containers);
    real->containers->all = ARENA_ARRAY(arena, struct contained, scenario->process_count);
    (void)clock_gettime(CLOCK_REALTIME, &real->containers->since);
    (void)ledger_heal(nullptr);
    const char *project = api_find(&real->containers->api, arena, reterr) == API_THERE
                              ? open_project(real, reterr)
                              : nullptr;
    for (uint16_t node = 0; project != nullptr && node < scenario->process_count; node++) {
        struct contained *contained = &real->containers->all[node];
        *contained = (struct contained){.watch.ready = hear_agent, .real = real, .node = node};
        if (scenario->nodes[node].kind == NODE_CONTAINER &&
            open_one(contained, project, &error) < 0) {
            return error_plain(reterr, "%s:%u: %s", scenario->file, scenario->nodes[node].at.line,
                               error.text);
        }
    }
    return project == nullptr ? -1 : 0;
}

int real_containers_watch(struct real *real, struct error *reterr)
{
    for (uint16_t node = 0; node < real->settings.scenario->process_count; node++) {
        struct contained *contained = real_contained(real, node);
        if (contained == nullptr) {
            continue;
        }
        if (contained->container.pid != 0 && contained->container.addresses[0] != 0) {
            real->places.own[node].inner_addresses = contained->container.addresses;
            real->places.own[node].inner_port = contained->port.inner;
        }
        if (loop_watch(real->loop, &contained->watch, LOOP_READ, reterr) < 0) {
            return -1;
        }
    }
    return 0;
}

static void settle(struct real *real, struct ledger_entry *entry)
{
    struct error error = {.text = ""};

    if (ledger_settle(entry, real->settings.arena, &error) < 0) {
        real_problem(real, REASON_ENGINE_FAILED,
                     arena_printf(real->settings.arena, "%s", error.text));
    }
}

void real_containers_finish(struct real *real)
{
    if (real->containers == nullptr) {
        return;
    }
    real_rules_close(real->containers);
    for (size_t node = 0; node < real->settings.scenario->process_count; node++) {
        struct contained *contained = &real->containers->all[node];
        if (contained->watch.watched != 0) {
            (void)loop_watch(real->loop, &contained->watch, 0, nullptr);
        }
        if (contained->agent > 0) {
            (void)shutdown(contained->watch.fd, SHUT_RDWR);
            (void)close(contained->watch.fd);
            (void)waitpid(contained->agent, nullptr, 0);
            (void)save_logs(contained);
        }
        json_decref(contained->unlogged);
        contained->unlogged = nullptr;
        contained->agent = 0;
        contained->watch.fd = -1;
        settle(real, &contained->entry);
    }
    settle(real, &real->containers->project_entry);
}
