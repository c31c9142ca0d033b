/* Programs of the user's: their start, and how it is found out that they are ready. Also external
   nodes, which are only asked. */
#include "world/process/supervisor_parts.h"

#include "base/socket_place.h"
#include "base/text.h"
#include "world/network/port.h"
#include "world/process/command_line.h"
#include "world/process/log_tail.h"
#include "world/process/spawn.h"

#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <sys/pidfd.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#define WHY_MAX 600

static struct arena *arena_of(const struct process *process)
{
    return process->supervisor->settings.arena;
}

static const struct scenario_node *node_of(const struct process *process)
{
    return &process->supervisor->settings.scenario->nodes[process->node];
}

/* ---- its log ---- */

/* Returns the path of the program's log, or nullptr if none is kept. */
static const char *log_path(const struct process *process)
{
    const char *folder = process->supervisor->settings.programs.logs_folder;
    if (folder == nullptr || process_kind(process) != NODE_COMMAND) {
        return nullptr;
    }
    return arena_printf(arena_of(process), "%s/%s.log", folder, process_name(process));
}

/* Returns a descriptor, or -1 and errno. */
static int open_log(struct process *process)
{
    const char *path = log_path(process);
    int fd = log_tail_open(path != nullptr ? path : "/dev/null", &process->log_from);
    return fd < 0 ? -1 : spawn_lifted(fd);
}

const char *process_log_tail(const struct process *process)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    if (process_kind(process) == NODE_CONTAINER) {
        return settings->containers->log_tail(settings->context, process->node);
    }
    const char *path = log_path(process);
    return path == nullptr ? "" : log_tail_text(arena_of(process), path, process->log_from);
}

/* ---- ready or not ---- */

/* may_follow: only this process can be the one that answers on the other loopback. */
void command_await_ready(struct process *process, bool may_follow)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    const struct readiness_settings readiness = {
        .loop = settings->loop,
        .http = settings->http,
        .places = may_follow ? settings->places : nullptr,
        .place = &settings->places->own[process->node],
        .path = node_of(process)->ready.http,
        .node = process->node,
    };
    nanos now = loop_clock();
    process->state = PROCESS_STARTING;
    process->ready_limit = nanos_add(now, node_of(process)->ready.within);
    readiness_begin(&process->readiness, &readiness, now);
}

void command_ready(struct process *process)
{
    const nanos now = loop_clock();
    const nanos open_since = process->readiness.open_since;

    process->state = PROCESS_READY;
    process->ready_limit = NANOS_NEVER;
    process_tell(process,
                 (struct process_event){.at = now,
                                        .kind = PROCESS_EVENT_READY,
                                        .open_for = open_since == 0 ? 0 : now - open_since});
}

void command_late(struct process *process)
{
    char buffer[WHY_MAX];
    char within[NANOS_TEXT_MAX];
    struct text why;
    text_init(&why, buffer, sizeof buffer);
    if (process->readiness.is_on) {
        readiness_why(&process->readiness, &why);
    } else {
        text_add(&why, "nothing in its container listens on its port, unless on 127.0.0.1");
    }
    readiness_stop(&process->readiness);
    process_not_ready(process, false,
                      arena_printf(arena_of(process), "%s '%s' was not ready within %s: %s%s",
                                   process_noun(process), process_name(process),
                                   nanos_text(node_of(process)->ready.within, within), buffer,
                                   process_log_tail(process)));
}

/* ---- starting ---- */

void supervisor_choose_version(struct supervisor *supervisor, uint16_t node,
                               const struct version *version, const char *program)
{
    supervisor->processes[node].version = version;
    supervisor->processes[node].version_program = program;
}

/* Fills in what the program is started with, but for its descriptors. */
static int write_program(const struct process *process, struct spawn_program *ret,
                         struct error *reterr)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    const struct scenario_node *node = node_of(process);
    struct arena *arena = arena_of(process);
    const struct command_line_values values = {
        .scenario = settings->scenario,
        .places = settings->places,
        .private_folder = settings->programs.private_folder,
        .node = process->node,
    };
    const struct version *version = process->version;
    ret->program =
        version != nullptr ? process->version_program : settings->programs.paths[process->node];
    ret->folder = settings->programs.folder;
    ret->words = command_line_words(version != nullptr ? &version->command : &node->command,
                                    &values, arena, reterr);
    ret->environment = command_line_environment(node->env, node->env_count, &values, arena, reterr);
    if (ret->words == nullptr || ret->environment == nullptr) {
        return -1;
    }
    if (node->cwd == nullptr) {
        return 0;
    }
    const char *folder = command_line_replace(node->cwd, &values, arena, reterr);
    if (folder == nullptr) {
        return -1;
    }
    ret->folder = folder[0] == '/' || ret->folder == nullptr
                      ? folder
                      : arena_printf(arena, "%s/%s", ret->folder, folder);
    return 0;
}

/* Starts the program in the node's network; services stay in the caller's. Returns 0 or an
   errno. */
static int spawn_there(struct process *process, const struct spawn_program *program)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    const struct node_networks *networks =
        process->node < settings->scenario->node_count ? settings->networks : nullptr;
    int failure = node_networks_enter(networks, process->node);
    if (failure == 0) {
        failure = disks_spawn(settings->disks, process->node, program, &process->pid);
        node_networks_leave(networks);
    }
    return failure;
}

static int watch(struct process *process, struct error *reterr)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    process->pidfd.fd = pidfd_open(process->pid, 0);
    if (process->pidfd.fd >= 0 &&
        loop_watch(settings->loop, &process->pidfd, LOOP_READ, reterr) == 0) {
        return 0;
    }
    int os_errno = errno;
    kill(-process->pid, SIGKILL);
    waitpid(process->pid, nullptr, 0);
    process_close_watch(process, &process->pidfd);
    return error_os(reterr, os_errno, "cannot watch it");
}

static int launch(struct process *process, struct error *reterr)
{
    struct spawn_program program = {.fds = {-1, -1, -1}};
    if (write_program(process, &program, reterr) < 0) {
        return -1;
    }
    int log_fd = open_log(process);
    if (log_fd < 0) {
        return error_os(reterr, errno, "cannot write its log");
    }
    program.fds[STDOUT_FILENO] = log_fd;
    program.fds[STDERR_FILENO] = log_fd;
    /* Members of the group that lose their parents become our children, to be reaped. */
    (void)prctl(PR_SET_CHILD_SUBREAPER, 1);
    int failure = spawn_there(process, &program);
    close(log_fd);
    if (failure != 0) {
        return error_os(reterr, failure, "'%s' in '%s'", program.program,
                        program.folder != nullptr ? program.folder : ".");
    }
    guardian_add(process->supervisor->settings.guardian, process->pid);
    if (watch(process, reterr) < 0) {
        guardian_ended(process->supervisor->settings.guardian, process->pid);
        return -1;
    }
    return 0;
}

/* Returns whether somebody else has the port: a stranger that answers would look like the node. */
static bool port_is_taken(struct process *process)
{
    uint16_t port = process_port(process);
    if (port == 0 || port_ask(process_address(process), port) != PORT_ACCEPTS) {
        return false;
    }
    char owner[PORT_OWNER_TEXT_MAX];
    port_owner_text(port, owner);
    process_not_ready(process, true,
                      arena_printf(arena_of(process),
                                   "port %u of %s '%s' is taken by %s; stop it, or choose other "
                                   "ports with --port-base",
                                   port, process_noun(process), process_name(process), owner));
    return true;
}

void command_start(struct process *process)
{
    struct error error = {.text = ""};
    if (process_kind(process) == NODE_CONTAINER) {
        container_start(process);
        return;
    }
    if (process_kind(process) == NODE_EXTERNAL) {
        command_await_ready(process, true);
        return;
    }
    if (port_is_taken(process)) {
        return;
    }
    uint16_t port = process_port(process);
    bool is_free = port != 0 && port_ask(SOCKET_PLACE_IPV6_LOOPBACK, port) != PORT_ACCEPTS;
    if (launch(process, &error) < 0) {
        process_not_ready(process, false,
                          arena_printf(arena_of(process), "cannot start %s '%s': %s",
                                       process_noun(process), process_name(process), error.text));
        return;
    }
    command_await_ready(process, is_free);
}

/* ---- stopping ---- */

static bool is_living_command(const struct process *process)
{
    return process_kind(process) == NODE_COMMAND && process->state != PROCESS_DOWN;
}

void supervisor_stop(struct supervisor *supervisor, nanos now)
{
    supervisor->stopping = true;
    for (size_t i = 0; i < supervisor->count; i++) {
        struct process *process = &supervisor->processes[i];
        if (!is_living_command(process) || process->group_limit != NANOS_NEVER) {
            continue;
        }
        readiness_stop(&process->readiness);
        process->ready_limit = NANOS_NEVER;
        process->kill_at = nanos_add(now, node_of(process)->stop.within);
        kill(-process->pid, node_of(process)->stop.signal);
        escaped_continue(process->pid);
        kill(-process->pid, SIGCONT); /* a stopped one would not hear it */
    }
}

size_t supervisor_living(const struct supervisor *supervisor)
{
    size_t living = 0;
    for (size_t i = 0; i < supervisor->count; i++) {
        living += is_living_command(&supervisor->processes[i]);
    }
    return living;
}

void supervisor_kill(struct supervisor *supervisor)
{
    for (size_t i = 0; i < supervisor->count; i++) {
        struct process *process = &supervisor->processes[i];
        if (is_living_command(process) && process->kill_at != NANOS_NEVER) {
            process->kill_at = 0;
        }
    }
}
