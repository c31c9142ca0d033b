/* How a node or service ended: when all of its process group has, by which signal, and whether the
   kernel was out of memory. */
#include "world/network/port.h"
#include "world/process/memory_kills.h"
#include "world/process/supervisor_parts.h"

#include <errno.h>
#include <string.h>
#include <sys/wait.h>

/* After SIGKILL members of a group are gone in no time, unless the kernel cannot let go of one. */
#define GROUP_WITHIN (2 * NANOS_PER_S)

/* Shells and Java's machine end with this and a signal's number, if the signal ended what they ran,
   or themselves. */
#define STATUS_OF_SIGNAL 128

static int signal_of(const siginfo_t *info)
{
    if (info->si_code != CLD_EXITED) {
        return info->si_status;
    }
    int told = info->si_status - STATUS_OF_SIGNAL;
    return told > 0 && told < SIGRTMIN ? told : 0;
}

static const char *exit_text(struct process *process, const siginfo_t *info)
{
    struct arena *arena = process->supervisor->settings.arena;
    int signal = signal_of(info);
    if (info->si_code != CLD_EXITED) {
        return arena_printf(arena, "ended by signal %d (%s)", signal, strsignal(signal));
    }
    return signal == 0 ? arena_printf(arena, "exited with status %d", info->si_status)
                       : arena_printf(arena, "exited with status %d, as after signal %d (%s)",
                                      info->si_status, signal, strsignal(signal));
}

/* Returns the count of last time where the kernel does not tell. */
static uint64_t count_memory_kills(const struct supervisor *supervisor)
{
    uint64_t count = supervisor->memory_kills;
    (void)memory_kills_count("", &count);
    return count;
}

void process_note_memory(struct supervisor *supervisor)
{
    supervisor->memory_kills = count_memory_kills(supervisor);
}

/* Returns whether the group, or what escaped from it, still has members. Those that became our
   children are reaped here. */
static bool group_lives(const struct process *process)
{
    while (waitpid(-process->pid, nullptr, WNOHANG) > 0) {
    }
    return kill(-process->pid, 0) == 0 || errno != ESRCH || !escaped_have_ended(&process->escaped);
}

/* Looks in the node's own network: in ours the proxy may have the same port. */
static bool has_connections(const struct process *process)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;
    const struct node_networks *networks =
        process->node < settings->scenario->node_count ? settings->networks : nullptr;
    bool has =
        node_networks_enter(networks, process->node) != 0 || port_is_used(process_port(process), 0);
    node_networks_leave(networks);
    return has;
}

/* Does somebody else listen or answer there, now that the process is gone? A service may have no
   port at all. */
static bool is_port_served(const struct process *process)
{
    return process_port(process) != 0 &&
           (port_ask(process_address(process), process_port(process)) == PORT_ACCEPTS ||
            has_connections(process));
}

/* The whole group is gone: the process counts as ended. */
static void process_over(struct process *process)
{
    struct supervisor *supervisor = process->supervisor;
    nanos at = loop_clock();
    bool was_ready = process->state != PROCESS_STARTING;
    uint64_t memory_kills = supervisor->memory_kills;
    const char *escaped = is_port_served(process) ? "somebody goes on serving its port"
                                                  : escaped_from_end(&process->escaped);
    guardian_ended(supervisor->settings.guardian, process->pid);
    escaped_done(&process->escaped);
    process->state = PROCESS_DOWN;
    process->group_limit = NANOS_NEVER;
    if (!was_ready) {
        process_not_ready(process, false,
                          arena_printf(supervisor->settings.arena,
                                       "%s '%s' %s before it was ready%s", process_noun(process),
                                       process_name(process), process->exit_text,
                                       process_log_tail(process)));
    }
    process_note_memory(supervisor);
    process_tell(process,
                 (struct process_event){.at = at,
                                        .kind = PROCESS_EVENT_EXITED,
                                        .was_ready = was_ready,
                                        .escaped = escaped,
                                        .signal = process->exit_signal,
                                        .out_of_memory = process->exit_signal == SIGKILL &&
                                                         supervisor->memory_kills > memory_kills,
                                        .text = process->exit_text});
}

void process_look_for_group(struct process *process, nanos now)
{
    if (!group_lives(process) || process->group_limit <= now) {
        process_over(process);
    }
}

void process_ended(struct process *process, const siginfo_t *info)
{
    /* A member of the group that outlives its leader still is the node: end it before the node
       counts as down. */
    kill(-process->pid, SIGKILL);
    process_close_watch(process, &process->pidfd);
    process_close_watch(process, &process->control);
    readiness_stop(&process->readiness);
    process->stop_asked = false;
    process->continue_asked = false;
    process->ready_limit = NANOS_NEVER;
    process->kill_at = NANOS_NEVER;
    process->exit_text = exit_text(process, info);
    process->exit_signal = signal_of(info);
    process->group_limit = loop_clock() + GROUP_WITHIN;
    /* These may not have heard of the end yet, and get their time to drain. */
    if (process->escaped.count > 0 && process->end_signal != SIGKILL) {
        escaped_signal(&process->escaped, process->end_signal);
        process->group_limit +=
            process->supervisor->settings.scenario->nodes[process->node].stop.within;
    }
    process_look_for_group(process, loop_clock());
}
