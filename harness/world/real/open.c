/* Opens all that a scenario needs, in an order in which each part finds what it depends on. */
#include "world/real/containers.h"
#include "world/real/parts.h"

#include "world/exec/page.h"
#include "world/network/isolation.h"
#include "world/process/orphans.h"
#include "world/tls/authority.h"

#include <signal.h>

/* The log has room for requests that reach a node more than once: by retries, and late, after they
   were given up. */
static uint32_t log_capacity(const struct scenario *scenario)
{
    const struct client_settings *client = &scenario->client;
    uint64_t attempts = scenario_client_is_external(client) || client->retry_attempts > 4
                            ? 4
                            : client->retry_attempts;
    attempts = attempts == 0 ? 1 : attempts;
    uint64_t records = scenario_request_count(scenario) * attempts + 1024;
    return records > UINT32_MAX ? UINT32_MAX : (uint32_t)records;
}

static bool needs_networks(const struct scenario *scenario)
{
    return scenario_has_fault_between_nodes(scenario) || scenario->host_count > 0;
}

bool real_needs_filter(const struct scenario *scenario)
{
    return (scenario_may_have(scenario, FAULT_CLASS_PACKET) || scenario->host_count > 0) &&
           !scenario_has_node(scenario, NODE_CONTAINER);
}

int real_try_filter(const struct scenario *scenario, struct error *reterr)
{
    if (packet_filter_try(scenario_may_suffer(scenario, FAULT_LOSS), reterr) < 0) {
        return -1;
    }
    if (!needs_networks(scenario)) {
        return 0;
    }
    struct node_networks *networks = node_networks_new(1, reterr);
    int status = networks == nullptr ? -1 : 0;
    node_networks_free(networks);
    return status;
}

static void open_arrivals(struct real *real)
{
    const struct world_settings *settings = &real->settings;
    const struct arrivals_settings arrivals = {
        .loop = real->loop,
        .arena = settings->arena,
        .scenario = settings->scenario,
        .places = &real->places,
        .run = settings->run,
        .report = real_tell,
        .context = real,
    };
    if (!scenario_client_is_seen(&settings->scenario->client) ||
        scenario_minds_inner_calls(settings->scenario)) {
        real->arrivals = arrivals_new(&arrivals);
        real->packets = packet_tap_new(&arrivals, real->arrivals);
    }
}

static void open_proxy(struct real *real)
{
    const struct proxy_link_settings proxy = {
        .loop = real->loop,
        .arena = real->settings.arena,
        .scenario = real->settings.scenario,
        .places = &real->places,
        .guardian = real->guardian,
        .program = real->programs.proxy,
        .seed = real->settings.seed,
        .tells = real_tap_relays(real),
        .report = real_proxy_event,
        .context = real,
    };
    real->proxy = proxy_link_new(&proxy);
}

/* What stands between client and node, and between nodes, if the scenario has a fault for it.
   Behind the proxy nodes hide on other ports, or have networks of their own. */
static int open_between(struct real *real, struct error *reterr)
{
    const struct scenario *scenario = real->settings.scenario;
    real->relays_only_watch = !real->settings.keeps_relays && !real->settings.shuns_relays &&
                              real->programs.proxy != nullptr && real_watches_by_relay(scenario);
    bool behind_proxy =
        real_needs_proxy(scenario) || real->settings.keeps_relays || real->relays_only_watch;
    if (real_needs_filter(scenario)) {
        real->filter = packet_filter_new(reterr);
        if (real->filter == nullptr) {
            return -1;
        }
    }
    if (needs_networks(scenario) && real->containers == nullptr) {
        real->networks = node_networks_new(scenario->node_count, reterr);
        if (real->networks == nullptr) {
            return -1;
        }
    }
    if (node_places_init(&real->places, scenario, real->networks, behind_proxy,
                         real->settings.arena, reterr) < 0 ||
        real_containers_watch(real, reterr) < 0) {
        return -1;
    }
    open_arrivals(real);
    if (behind_proxy) {
        open_proxy(real);
    }
    return 0;
}

static int open_resolver(struct real *real, struct error *reterr)
{
    const struct resolver_settings resolver = {
        .arena = real->settings.arena,
        .loop = real->loop,
        .scenario = real->settings.scenario,
        .places = &real->places,
        .folder = real->folder.path,
    };
    if (resolver.scenario->host_count == 0) {
        return 0;
    }
    real->resolver = resolver_new(&resolver, reterr);
    return real->resolver == nullptr ? -1 : 0;
}

/* This comes first, while this process has little that a fork would copy. */
static int open_notifier(struct real *real, struct error *reterr)
{
    if (real->settings.scenario->alerts.command.count == 0 || real->programs.hook == nullptr) {
        return 0;
    }
    const struct notifier_settings notifier = {
        .loop = real->loop,
        .arena = real->settings.arena,
        .scenario = real->settings.scenario,
        .run = real->settings.run,
        .program = real->programs.hook,
        .folder = real->programs.hook_folder,
        .hook_limit = NOTIFIER_HOOK_LIMIT,
        .report = real_tell,
        .context = real,
    };
    real->notifier = notifier_new(&notifier, reterr);
    return real->notifier == nullptr ? -1 : 0;
}

static void open_streams(struct real *real)
{
    const struct world_settings *settings = &real->settings;
    if (settings->scenario->traffic.stream_count == 0 || real->client != nullptr) {
        return;
    }
    const struct stream_client_settings streams = {
        .arena = settings->arena,
        .loop = real->loop,
        .http = real->http,
        .tls = real->tls,
        .scenario = settings->scenario,
        .places = &real->places,
        .seed = settings->seed,
        .report = real_tell,
        .context = real,
    };
    real->streams = stream_client_new(&streams);
}

static int make_folder(struct real *real, struct error *reterr)
{
    const struct real_programs *programs = &real->programs;
    const char *const paths[] = {programs->stub,   programs->proxy,       programs->hook,
                                 programs->client, programs->logs_folder, programs->folder};
    const char *wanted[sizeof paths / sizeof paths[0] + 1] = {nullptr};
    size_t count = 0;
    for (size_t i = 0; i < sizeof paths / sizeof paths[0]; i++) {
        if (paths[i] != nullptr) {
            wanted[count++] = paths[i];
        }
    }
    return private_folder_make(&real->folder, real->settings.scenario,
                               isolation_is_inside() ? wanted : nullptr, reterr);
}

/* The guardian comes first, as it gets a copy of what we have, and needs to know the folder. */
static int open_guarded(struct real *real, struct error *reterr)
{
    const struct scenario *scenario = real->settings.scenario;
    const char *folder = nullptr;
    if (private_folder_is_needed(scenario)) {
        if (make_folder(real, reterr) < 0) {
            return -1;
        }
        folder = real->folder.path;
    }
    /* What an operation or Compose leaves behind may be the new servers. */
    real->ends_orphans =
        !scenario_has_fault(scenario, FAULT_RUN) && scenario->compose == nullptr && orphans_begin();
    if (guardian_is_needed()) {
        size_t groups = scenario->process_count + scenario->client.instances + 1;
        real->guardian = guardian_new(
            groups, folder,
            scenario_has_node(scenario, NODE_CONTAINER) ? ledger_heal_after : nullptr, reterr);
        if (real->guardian == nullptr) {
            return -1;
        }
    }
    return 0;
}

static void hide_in_blackhole(struct real *real, const struct world_event *told)
{
    bool begins = told->kind == WORLD_EVENT_FAULT_APPLIED;
    if (real->packets == nullptr || told->node >= real->settings.scenario->node_count ||
        (!begins && told->kind != WORLD_EVENT_FAULT_CLEARED)) {
        return;
    }
    const struct fault *fault = &real->settings.scenario->faults[told->fault.fault];
    if (fault->kind == FAULT_BLACKHOLE && fault->parameters.of_ppm == RATIO_ONE &&
        fault->parameters.direction != DIRECTION_OUT) {
        packet_tap_hide(real->packets, told->node, begins);
    }
}

void real_tell_watchers(void *context, const struct world_event *told)
{
    struct real *real = context;
    ability_see(real->ability, told);
    hide_in_blackhole(real, told);
    if (told->kind == WORLD_EVENT_FAULT_EFFECTIVE && real->settings.scenario->client.page.given) {
        exec_client_say(real->client, EXEC_PAGE_FAULT_LINE);
    }
    real_tell(real, told);
}

static void tell_looked_up(void *context, const struct world_event *told)
{
    struct real *real = context;
    if (told->node == NODE_NONE && real->arrivals != nullptr) {
        arrivals_end_overlooking(real->arrivals, loop_clock());
    }
    real_tell(real, told);
}

/* This comes before the private folder, whose mount might hide the files. */
static int open_tls(struct real *real, struct error *reterr)
{
    const struct tls_client_settings tls = {
        .arena = real->settings.arena,
        .scenario = real->settings.scenario,
        .folder = real->programs.folder,
        .report = real_tell,
        .context = real,
    };
    if (!scenario_has_tls_stub(tls.scenario) && !scenario_has_tls_server(tls.scenario)) {
        return 0;
    }
    real->tls = tls_client_new(&tls, reterr);
    return real->tls == nullptr ? -1 : 0;
}

static int certify_stubs(struct real *real, struct error *reterr)
{
    struct arena *arena = real->settings.arena;
    const char *folder = real->folder.path;
    if (!scenario_has_tls_stub(real->settings.scenario)) {
        return 0;
    }
    if (tls_authority_write(arena, real->settings.scenario, &real->places, folder, reterr) < 0) {
        return -1;
    }
    return tls_client_trust(real->tls, arena_printf(arena, "%s/" TLS_AUTHORITY_CA, folder), reterr);
}

static int open_http(struct real *real, struct error *reterr)
{
    const struct world_settings *settings = &real->settings;
    const struct http_client_settings http = {
        .tls = real->tls,
        .loop = real->loop,
        .scenario = settings->scenario,
        .places = &real->places,
        .run = settings->run,
        .report = real_tell_watchers,
        .context = real,
    };
    real->http = http_client_new(&http, reterr);
    if (real->http == nullptr) {
        return -1;
    }
    const struct look_ups_settings look_ups = {
        .arena = settings->arena,
        .http = real->http,
        .report = tell_looked_up,
        .context = real,
    };
    real->look_ups = look_ups_new(&look_ups);
    const struct ability_settings ability = {
        .arena = settings->arena,
        .loop = real->loop,
        .http = real->http,
        .scenario = settings->scenario,
        .places = &real->places,
        .report = real_tell,
        .context = real,
    };
    real->ability = ability_new(&ability);
    if (!scenario_client_is_seen(&settings->scenario->client)) {
        real->served =
            served_new(settings->arena, scenario_request_count(settings->scenario), settings->run);
    }
    return 0;
}

static void disk_was_hit(void *context, uint32_t fault, uint16_t node)
{
    const struct real *real = context;
    injector_see_disk(real->injector, fault, node);
}

static void open_disks(struct real *real)
{
    const struct disks_settings disks = {
        .loop = real->loop,
        .arena = real->settings.arena,
        .scenario = real->settings.scenario,
        .folder = real->folder.path,
        .report = disk_was_hit,
        .context = real,
    };
    real->disks = disks_new(&disks);
}

static void open_supervisor(struct real *real)
{
    const struct world_settings *settings = &real->settings;
    const struct supervisor_settings supervisor = {
        .loop = real->loop,
        .arena = settings->arena,
        .scenario = settings->scenario,
        .stub_program = real->programs.stub,
        .places = &real->places,
        .networks = real->networks,
        .disks = real->disks,
        .programs = {.paths = real->programs.commands,
                     .folder = real->programs.folder,
                     .private_folder = real->folder.path,
                     .logs_folder = real->programs.logs_folder},
        .http = real->http,
        .guardian = real->guardian,
        .seed = settings->seed,
        .containers = &real_supervisor_containers,
        .log_capacity = log_capacity(settings->scenario),
        .report = real_process_event,
        .context = real,
    };
    real->supervisor = supervisor_new(&supervisor);
}

static void open_injector(struct real *real)
{
    const struct injector_settings injector = {
        .arena = real->settings.arena,
        .scenario = real->settings.scenario,
        .ops = &real_injector_ops,
        .report = real_tell_watchers,
        .context = real,
    };
    real->injector = injector_new(&injector);
}

int real_open(struct real *real, struct error *reterr)
{
    static const int signals[] = {SIGINT, SIGTERM, SIGHUP};
    if (open_tls(real, reterr) < 0 || open_guarded(real, reterr) < 0 ||
        real_containers_open(real, reterr) < 0) {
        return -1;
    }
    real->loop = loop_new(reterr);
    if (real->loop == nullptr || loop_take_signals(real->loop, signals, 3, reterr) < 0) {
        return -1;
    }
    if (open_notifier(real, reterr) < 0 || real_operations_open(real, reterr) < 0 ||
        open_between(real, reterr) < 0 || certify_stubs(real, reterr) < 0 ||
        open_resolver(real, reterr) < 0 || open_http(real, reterr) < 0) {
        return -1;
    }
    open_disks(real);
    open_supervisor(real);
    open_injector(real);
    if (real_client_open(real, reterr) < 0) {
        return -1;
    }
    open_streams(real);
    return 0;
}

const char *real_node_url(const struct real *real, uint16_t node)
{
    return node_places_seen(&real->places, node)->url;
}
