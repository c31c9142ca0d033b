/* Containers go through the states of processes, by what their engine says of them. */
#include "world/process/supervisor_parts.h"

#define STATUS_OF_SIGNAL 128

void container_start(struct process *process)
{
    const struct supervisor_settings *settings = &process->supervisor->settings;

    process->state = PROCESS_STARTING;
    process->ready_limit =
        nanos_add(loop_clock(), settings->scenario->nodes[process->node].ready.within);
    settings->containers->start(settings->context, process->node,
                                process->version != nullptr ? process->version->image : nullptr);
}

void supervisor_container_listens(struct supervisor *supervisor, uint16_t node)
{
    readiness_stop(&supervisor->processes[node].readiness);
    command_await_ready(&supervisor->processes[node], false);
}

void supervisor_container_paused(struct supervisor *supervisor, uint16_t node, nanos at,
                                 bool is_paused)
{
    struct process *process = &supervisor->processes[node];

    process->state = is_paused ? PROCESS_STOPPED : PROCESS_READY;
    process_tell(process, (struct process_event){.at = at,
                                                 .kind = is_paused ? PROCESS_EVENT_STOPPED
                                                                   : PROCESS_EVENT_CONTINUED});
}

void supervisor_container_ended(struct supervisor *supervisor, uint16_t node, nanos at, int status,
                                bool out_of_memory)
{
    struct process *process = &supervisor->processes[node];
    struct arena *arena = supervisor->settings.arena;
    int told = status > STATUS_OF_SIGNAL && status < STATUS_OF_SIGNAL + SIGRTMIN
                   ? status - STATUS_OF_SIGNAL
                   : 0;
    const struct process_event event = {
        .at = at,
        .kind = PROCESS_EVENT_EXITED,
        .was_ready = process->state == PROCESS_READY || process->state == PROCESS_STOPPED,
        .out_of_memory = out_of_memory,
        .signal = status < 0 ? process->exit_signal : told,
        .text = status < 0 ? "ended and was started by its engine"
                           : arena_printf(arena, "exited with status %d", status),
    };

    readiness_stop(&process->readiness);
    process->state = PROCESS_DOWN;
    process->ready_limit = NANOS_NEVER;
    process->exit_signal = 0;
    if (!event.was_ready) {
        process_not_ready(process, false,
                          arena_printf(arena, "%s '%s' %s before it was ready%s",
                                       process_noun(process), process_name(process), event.text,
                                       process_log_tail(process)));
    }
    process_tell(process, event);
}
