/* Stubs: their start with a control channel and an execution log, and their settings. */
#include "world/process/supervisor_parts.h"

#include "base/check.h"
#include "ipc/routes_file.h"
#include "ipc/shared_values.h"
#include "world/network/isolation.h"
#include "world/process/spawn.h"
#include "world/tls/authority.h"

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdio.h>
#include <string.h>
#include <sys/pidfd.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

static void send_settings(struct process *process)
{
    const struct scenario *scenario = process->supervisor->settings.scenario;
    const struct scenario_node *node = &scenario->nodes[process->node];
    const struct scenario_node *peer = &scenario->nodes[process->node == 0 ? 1 : 0];
    struct control_order order = {
        .version = CONTROL_VERSION,
        .kind = CONTROL_SETTINGS,
        .settings =
            {
                .seed = process->supervisor->settings.seed,
                .latency = node->stub.latency,
                .capacity = node->stub.capacity,
                .start_delay = node->stub.start_delay,
                .idle_close = node->stub.idle_close,
                .exit_after = node->stub.exit_after,
                .backlog = node->stub.backlog,
                .missing_ppm = node->stub.missing_ppm,
                .port = process_port(process),
                .peer_port = scenario->node_count > 1 ? peer->port : 0,
                .peer_has_tls = scenario->node_count > 1 && peer->url.is_tls,
                .do_callers_ask_health = scenario_asks_health(&scenario->traffic),
                .node = process->node,
                .incarnation = process->incarnation,
                .address = process_address(process),
                .route_count = (uint32_t)node->stub.routes.count,
                .value_capacity = shared_values_capacity(scenario),
                .copy = node->stub.copy,
            },
    };
    size_t length = strlen(node->name);
    CHECK(length < sizeof order.settings.name);
    memcpy(order.settings.name, node->name, length + 1);
    if (node->stub.tls) {
        (void)snprintf(order.settings.identity, sizeof order.settings.identity,
                       "%s/" TLS_AUTHORITY_STUBS,
                       process->supervisor->settings.programs.private_folder);
    }
    /* Cannot block: the socket is new and its buffer is empty. A stub that has ended already is
       told by the pidfd. */
    ssize_t sent = send(process->control.fd, &order, sizeof order, MSG_NOSIGNAL);
    CHECK(sent == (ssize_t)sizeof order || errno == EPIPE || errno == ECONNRESET);
}

/* Raises the limit on accept queues in the node's network; if we may not, the stub finds out. */
static void allow_backlog(uint32_t backlog)
{
    static const char path[] = "/proc/sys/net/core/somaxconn";
    unsigned allowed = UINT_MAX;
    FILE *file = isolation_is_inside() ? fopen(path, "re") : nullptr;
    if (file == nullptr) {
        return;
    }
    /* NOLINTNEXTLINE(*-string-to-number-conversion): the kernel's own number */
    if (fscanf(file, "%u", &allowed) != 1) {
        allowed = UINT_MAX;
    }
    (void)fclose(file);
    file = allowed < backlog ? fopen(path, "we") : nullptr;
    if (file != nullptr) {
        (void)fprintf(file, "%u", (unsigned)backlog);
        (void)fclose(file);
    }
}

/* Starts the stub in the node's network. Returns 0 or an errno. */
static int spawn_there(struct process *process, const int *fds, int fd_count)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    int failure = node_networks_enter(settings->networks, process->node);
    if (failure != 0) {
        return failure;
    }
    allow_backlog(settings->scenario->nodes[process->node].stub.backlog);
    failure = spawn_helper(settings->stub_program, fds, fd_count, &process->pid);
    node_networks_leave(settings->networks);
    return failure;
}

/* Returns 0 or an errno. */
static int spawn_with_routes(struct process *process, int control_fd, int log_fd)
{
    const struct scenario *scenario = process->supervisor->settings.scenario;
    const struct stub_routes routes = scenario->nodes[process->node].stub.routes;
    static_assert(CONTROL_FD == SPAWN_FD_FIRST && CONTROL_LOG_FD == SPAWN_FD_FIRST + 1 &&
                      CONTROL_ROUTES_FD == SPAWN_FD_FIRST + 2,
                  "the stub finds them by number");
    int *values_fd = &process->supervisor->values_fd;
    const int shares = scenario->registers.enabled;
    if (shares && *values_fd < 0) {
        int fd = shared_values_create(shared_values_capacity(scenario));
        *values_fd = fd >= 0 ? spawn_lifted(fd) : -1;
        if (*values_fd < 0) {
            return errno;
        }
    }
    if (routes.count == 0) {
        return spawn_there(process, (const int[]){control_fd, log_fd, *values_fd}, 2 + shares);
    }
    int routes_fd = routes_file_create(routes);
    routes_fd = routes_fd >= 0 ? spawn_lifted(routes_fd) : -1;
    if (routes_fd < 0) {
        return errno;
    }
    int failure =
        spawn_there(process, (const int[]){control_fd, log_fd, routes_fd, *values_fd}, 3 + shares);
    close(routes_fd);
    return failure;
}

/* Starts the process. Returns the text of a failure, or nullptr. */
static const char *launch(struct process *process, int control[2], int log_fd)
{
    struct supervisor *supervisor = process->supervisor;
    struct arena *arena = supervisor->settings.arena;
    struct error error = {};
    int failure = spawn_with_routes(process, control[1], log_fd);
    close(control[1]);
    close(log_fd);
    if (failure != 0) {
        close(control[0]);
        return arena_printf(arena, "cannot start '%s' for node '%s': %s",
                            supervisor->settings.stub_program, process_name(process),
                            strerror(failure));
    }
    guardian_add(supervisor->settings.guardian, process->pid);
    process->control.fd = control[0];
    process->pidfd.fd = pidfd_open(process->pid, 0);
    if (process->pidfd.fd < 0 ||
        loop_watch(supervisor->settings.loop, &process->pidfd, LOOP_READ, &error) < 0 ||
        loop_watch(supervisor->settings.loop, &process->control, LOOP_READ, &error) < 0) {
        kill(-process->pid, SIGKILL);
        waitpid(process->pid, nullptr, 0);
        guardian_ended(supervisor->settings.guardian, process->pid);
        process_close_watch(process, &process->pidfd);
        process_close_watch(process, &process->control);
        return arena_printf(arena, "cannot watch node '%s': %s", process_name(process),
                            error_is_set(&error) ? error.text : strerror(errno));
    }
    process->state = PROCESS_STARTING;
    send_settings(process);
    return nullptr;
}

void supervisor_start(struct supervisor *supervisor, uint16_t node)
{
    struct process *process = &supervisor->processes[node];
    CHECK(process->state == PROCESS_DOWN);
    struct arena *arena = supervisor->settings.arena;
    process->not_ready_told = false;
    process_note_memory(supervisor);
    if (process_kind(process) != NODE_STUB) {
        command_start(process);
        return;
    }
    process->incarnation = (uint16_t)(process->logs == nullptr ? 0 : process->incarnation + 1);
    struct log_node *log = ARENA_NEW(arena, struct log_node);
    struct error error = {};
    int log_fd = -1;
    int control[2];
    if (execution_log_create(&log->log, supervisor->settings.log_capacity, node,
                             process->incarnation, &log_fd, &error) < 0) {
        process_not_ready(process, false, arena_copy(arena, error.text, strlen(error.text)));
        return;
    }
    *(process->newest_log == nullptr ? &process->logs : &process->newest_log->next) = log;
    process->newest_log = log;
    log_fd = spawn_lifted(log_fd);
    if (log_fd < 0 || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, control) < 0) {
        const char *why = strerror(errno);
        if (log_fd >= 0) {
            close(log_fd);
        }
        process_not_ready(
            process, false,
            arena_printf(arena, "cannot start node '%s': %s", process_name(process), why));
        return;
    }
    /* Orders to a frozen stub wait in this buffer. The kernel gives as much of it as it may. */
    (void)setsockopt(control[0], SOL_SOCKET, SO_SNDBUF, &(int){1 << 20}, sizeof(int));
    control[1] = spawn_lifted(control[1]);
    const char *failure = launch(process, control, log_fd);
    if (failure != nullptr) {
        process_not_ready(process, false, failure);
        return;
    }
    nanos start_delay = supervisor->settings.scenario->nodes[node].stub.start_delay;
    process->ready_limit = nanos_add(loop_clock(), nanos_add(SUPERVISOR_READY_WITHIN, start_delay));
}
