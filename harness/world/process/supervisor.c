/* Nodes and services as processes, from what the kernel and the stubs say of them.

       DOWN --start--> STARTING --ready--> READY <--SIGCONT, seen-- STOPPED
        ^                  |                 |  `--SIGSTOP, seen-----^
        `--the whole process group has ended-'

   A state changes when the change was seen, not when it was ordered:

       ready      a stub says so on its control channel; a program answers (readiness.h)
       stopped    waitid tells, which is asked every 100 us, as a pidfd is silent about it
       ended      the pidfd of the first process is readable, and no member of its group lives

   Example: a kill at 2.000 s. supervisor_signal sends SIGKILL to the group at once; at 2.0005 s the
   pidfd is readable, process_ended reaps the process and looks for the rest of its group, and then
   the event EXITED is reported with the time at which that was seen. */
#include "world/process/supervisor_parts.h"

#include "base/check.h"
#include "world/network/port.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

/* How often a process is asked whether it has stopped or goes on, as its pidfd tells neither. */
#define STOP_POLL (100 * NANOS_PER_US)

/* What has escaped from a group may drain for many seconds. */
#define DRAIN_POLL NANOS_PER_MS

void process_tell(struct process *process, struct process_event event)
{
    if (process->supervisor->stopping) {
        return;
    }
    event.node = process->node;
    process->ready_at = event.kind == PROCESS_EVENT_READY ? event.at : process->ready_at;
    process->supervisor->settings.report(process->supervisor->settings.context, &event);
}

void process_not_ready(struct process *process, bool port_was_taken, const char *text)
{
    if (process->not_ready_told) {
        return;
    }
    process->not_ready_told = true;
    process->ready_limit = NANOS_NEVER;
    process_tell(process, (struct process_event){.at = loop_clock(),
                                                 .kind = PROCESS_EVENT_NOT_READY,
                                                 .port_was_taken = port_was_taken,
                                                 .text = text});
}

const char *process_name(const struct process *process)
{
    return process->supervisor->settings.scenario->nodes[process->node].name;
}

enum node_kind process_kind(const struct process *process)
{
    return process->supervisor->settings.scenario->nodes[process->node].kind;
}

const char *process_noun(const struct process *process)
{
    return process->node < process->supervisor->settings.scenario->node_count ? "node" : "service";
}

uint16_t process_port(const struct process *process)
{
    return process->supervisor->settings.places->own[process->node].port;
}

uint32_t process_address(const struct process *process)
{
    return process->supervisor->settings.places->own[process->node].address;
}

void process_close_watch(struct process *process, struct loop_watch *watch)
{
    if (watch->fd < 0) {
        return;
    }
    loop_watch(process->supervisor->settings.loop, watch, 0, nullptr);
    close(watch->fd);
    watch->fd = -1;
}

static void bind_failed(struct process *process, int os_errno)
{
    struct arena *arena = process->supervisor->settings.arena;
    uint16_t port = process_port(process);
    if (os_errno == EADDRINUSE) {
        char owner[PORT_OWNER_TEXT_MAX];
        port_owner_text(port, owner);
        process_not_ready(
            process, true,
            arena_printf(arena,
                         "port %u of node '%s' is taken by %s; stop it, or choose other "
                         "ports with --port-base",
                         port, process_name(process), owner));
        return;
    }
    if (os_errno == ERANGE) {
        process_not_ready(
            process, false,
            arena_printf(arena,
                         "the system lets fewer connections wait than the backlog of node '%s': "
                         "lower it, or raise net.core.somaxconn",
                         process_name(process)));
        return;
    }
    process_not_ready(process, false,
                      arena_printf(arena, "node '%s' cannot listen on port %u: %s",
                                   process_name(process), port, strerror(os_errno)));
}

/* The process says that it is ready, and its port is asked too: a node that nobody can reach would
   be measured as one that fails. */
static void became_ready(struct process *process, nanos at)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    uint16_t port = process_port(process);
    if (port_ask(process_address(process), port) == PORT_REFUSES) {
        bool hidden = port != settings->places->seen[process->node].port;
        process_not_ready(process, false,
                          arena_printf(settings->arena,
                                       "node '%s' says it is ready, but nothing listens on port "
                                       "%u%s",
                                       process_name(process), port,
                                       hidden ? ", its own behind the proxy" : ""));
        return;
    }
    process->state = PROCESS_READY;
    process->ready_limit = NANOS_NEVER;
    process_tell(process, (struct process_event){.at = at, .kind = PROCESS_EVENT_READY});
}

static void control_reported(struct process *process, const struct control_report *report)
{
    CHECK(report->version == CONTROL_VERSION);
    switch ((enum control_report_kind)report->kind) {
    case CONTROL_READY:
        became_ready(process, report->at);
        return;
    case CONTROL_FAILED:
        bind_failed(process, report->os_errno);
        return;
    case CONTROL_ACK:
        process_tell(process, (struct process_event){.at = report->at,
                                                     .kind = PROCESS_EVENT_ACK,
                                                     .sequence = report->sequence,
                                                     .hits = report->hits});
        return;
    }
    CHECK(false && "a report of a known kind");
}

static void control_ready(struct loop_watch *watch, unsigned events)
{
    (void)events;
    struct process *process = (struct process *)(void *)watch;
    struct control_report report;
    ssize_t length;
    while ((length = recv(process->control.fd, &report, sizeof report, MSG_DONTWAIT)) ==
           (ssize_t)sizeof report) {
        control_reported(process, &report);
        if (process->control.fd < 0) {
            return;
        }
    }
    if (length >= 0 || (errno != EAGAIN && errno != EINTR)) {
        process_close_watch(process, &process->control); /* its end is told by the pidfd */
    }
}

static void pidfd_ready(struct loop_watch *watch, unsigned events)
{
    (void)events;
    struct process *process =
        (struct process *)(void *)((char *)watch - offsetof(struct process, pidfd));
    siginfo_t info = {};
    if (waitid(P_PIDFD, (id_t)process->pidfd.fd, &info, WEXITED | WNOHANG) == 0 &&
        info.si_pid != 0) {
        control_ready(&process->control, LOOP_READ); /* its last words come before its end */
        process_ended(process, &info);
    }
}

struct supervisor *supervisor_new(const struct supervisor_settings *settings)
{
    struct supervisor *supervisor = ARENA_NEW(settings->arena, struct supervisor);
    supervisor->settings = *settings;
    supervisor->values_fd = -1;
    supervisor->count = settings->scenario->process_count;
    supervisor->processes = ARENA_ARRAY(settings->arena, struct process, supervisor->count);
    for (size_t i = 0; i < supervisor->count; i++) {
        supervisor->processes[i] = (struct process){
            .control = {.fd = -1, .ready = control_ready},
            .pidfd = {.fd = -1, .ready = pidfd_ready},
            .supervisor = supervisor,
            .ready_limit = NANOS_NEVER,
            .group_limit = NANOS_NEVER,
            .kill_at = NANOS_NEVER,
            .node = (uint16_t)i,
        };
    }
    process_note_memory(supervisor);
    return supervisor;
}

nanos supervisor_ready_at(const struct supervisor *supervisor, uint16_t node)
{
    return supervisor->processes[node].ready_at;
}

enum process_state supervisor_state(const struct supervisor *supervisor, uint16_t node)
{
    return supervisor->processes[node].state;
}

bool supervisor_signal(struct supervisor *supervisor, uint16_t node, int signal)
{
    struct process *process = &supervisor->processes[node];
    if (process->state == PROCESS_DOWN || process_kind(process) == NODE_EXTERNAL) {
        return false;
    }
    if (process_kind(process) == NODE_CONTAINER) {
        process->exit_signal = signal == SIGKILL ? signal : process->exit_signal;
        supervisor->settings.containers->signal(supervisor->settings.context, node, signal);
        return true;
    }
    if (process->group_limit != NANOS_NEVER) { /* its leader has ended, the rest is ending */
        escaped_signal(&process->escaped, signal);
        return true;
    }
    if (signal == SIGSTOP) {
        process->stop_asked = true;
    } else if (signal == SIGCONT) {
        process->continue_asked = process->stop_asked || process->state == PROCESS_STOPPED;
    } else if (process_kind(process) == NODE_COMMAND) {
        escaped_find(&process->escaped, process->pid, signal == SIGKILL);
        process->end_signal = signal;
    }
    if (signal == SIGCONT && process_kind(process) == NODE_COMMAND) {
        escaped_continue(process->pid);
    }
    bool was_sent = kill(-process->pid, signal) == 0;
    if (signal == SIGKILL) {
        escaped_signal(&process->escaped, signal);
    } else if (signal == SIGSTOP && process_kind(process) == NODE_COMMAND) {
        escaped_stop(process->pid);
    }
    return was_sent;
}

uint64_t supervisor_order(struct supervisor *supervisor, uint16_t node, struct control_order *order)
{
    struct process *process = &supervisor->processes[node];
    if (process->control.fd < 0 ||
        (process->state != PROCESS_READY && process->state != PROCESS_STOPPED)) {
        return 0;
    }
    order->version = CONTROL_VERSION;
    order->sequence = ++process->sequence;
    if (send(process->control.fd, order, sizeof *order, MSG_DONTWAIT | MSG_NOSIGNAL) !=
        (ssize_t)sizeof *order) {
        return 0;
    }
    return order->sequence;
}

nanos supervisor_deadline(const struct supervisor *supervisor, nanos now)
{
    nanos deadline = NANOS_NEVER;
    for (size_t i = 0; i < supervisor->count; i++) {
        const struct process *process = &supervisor->processes[i];
        deadline = nanos_min(deadline, process->ready_limit);
        deadline = nanos_min(deadline, process->kill_at);
        deadline = nanos_min(deadline, readiness_deadline(&process->readiness));
        if (process->group_limit != NANOS_NEVER) {
            deadline =
                nanos_min(deadline, now + (process->escaped.count > 0 ? DRAIN_POLL : STOP_POLL));
        }
        if (process->stop_asked || process->continue_asked) {
            deadline = nanos_min(deadline, now + STOP_POLL);
        }
    }
    return deadline;
}

static void look_for_stop(struct process *process)
{
    siginfo_t info = {};
    if (waitid(P_PIDFD, (id_t)process->pidfd.fd, &info, WSTOPPED | WCONTINUED | WNOHANG) < 0 ||
        info.si_pid == 0) {
        return;
    }
    nanos now = loop_clock();
    if (process->stop_asked) { /* seen now, or over already: a continuation tells of the stop before
                                  it */
        process->stop_asked = false;
        process->state = PROCESS_STOPPED;
        /* That look stops latecomers, whom nobody would wake if the pause is over already. */
        const char *awake = process_kind(process) == NODE_COMMAND && !process->continue_asked
                                ? escaped_from_stop(process->pid, process_port(process))
                                : nullptr;
        process_tell(process, (struct process_event){
                                  .at = now, .kind = PROCESS_EVENT_STOPPED, .escaped = awake});
    }
    if (info.si_code == CLD_CONTINUED && process->continue_asked) {
        process->continue_asked = false;
        process->state = PROCESS_READY;
        process_tell(process, (struct process_event){.at = now, .kind = PROCESS_EVENT_CONTINUED});
    }
}

static void process_poll(struct process *process, nanos now)
{
    if (process->stop_asked || process->continue_asked) {
        look_for_stop(process);
    }
    if (process->group_limit != NANOS_NEVER) {
        process_look_for_group(process, now);
    }
    if (readiness_poll(&process->readiness, now)) {
        command_ready(process);
    }
    if (process->kill_at <= now) {
        process->kill_at = NANOS_NEVER;
        kill(-process->pid, SIGKILL);
    }
    if (process->ready_limit > now) {
        return;
    }
    if (process_kind(process) != NODE_STUB) {
        command_late(process);
        return;
    }
    process_not_ready(process, false,
                      arena_printf(process->supervisor->settings.arena,
                                   "node '%s' was not ready within 10 s", process_name(process)));
}

void supervisor_poll(struct supervisor *supervisor, nanos now)
{
    for (size_t i = 0; i < supervisor->count; i++) {
        process_poll(&supervisor->processes[i], now);
    }
}

struct supervisor *supervisor_free(struct supervisor *supervisor)
{
    if (supervisor == nullptr) {
        return nullptr;
    }
    if (supervisor->values_fd >= 0) {
        close(supervisor->values_fd);
    }
    for (size_t i = 0; i < supervisor->count; i++) {
        struct process *process = &supervisor->processes[i];
        readiness_stop(&process->readiness);
        if (process->state != PROCESS_DOWN && process->pid > 0) {
            kill(-process->pid, SIGKILL);
        }
    }
    for (size_t i = 0; i < supervisor->count; i++) {
        struct process *process = &supervisor->processes[i];
        if (process->state != PROCESS_DOWN && process->pid > 0) {
            while (waitpid(-process->pid, nullptr, 0) > 0) { /* all of the group that are ours */
            }
            guardian_ended(supervisor->settings.guardian, process->pid);
            process->state = PROCESS_DOWN;
        }
        escaped_done(&process->escaped);
        process_close_watch(process, &process->pidfd);
        process_close_watch(process, &process->control);
        for (struct log_node *log = process->logs; log != nullptr; log = log->next) {
            execution_log_close(&log->log);
        }
    }
    return nullptr;
}
