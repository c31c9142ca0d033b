/* What a process does confirms faults, or shows that they failed. An end without a fault is a
   death. */
#include "world/fault/injector_parts.h"

#include <signal.h>

static void node_changed(struct injector *injector, const struct process_event *event,
                         enum node_state state, bool planned, const char *why)
{
    const struct world_event seen = {
        .at = event->at,
        .kind = WORLD_EVENT_NODE,
        .node = event->node,
        .node_change = {.open_for = event->open_for,
                        .why = why,
                        .state = state,
                        .signal = event->signal,
                        .planned = planned,
                        .out_of_memory = event->out_of_memory},
    };
    injector->settings.report(injector->settings.context, &seen);
}

static void problem(struct injector *injector, const struct process_event *event,
                    enum reason reason, const char *text)
{
    const struct world_event seen = {
        .at = event->at,
        .kind = WORLD_EVENT_PROBLEM,
        .node = event->node,
        .problem = {.text = text, .reason = reason},
    };
    injector->settings.report(injector->settings.context, &seen);
}

/* Returns whether the fault is over when the process ends: a pause, or an order that it can no
   longer obey. */
static bool ends_with_process(const struct injector *injector, const struct injection *injection)
{
    return injection->stage == STAGE_STOP || injection->stage == STAGE_CONTINUE ||
           injection->stage == STAGE_CLEAR ||
           (injection->stage == STAGE_HOLDS && injection_kind(injector, injection) == FAULT_PAUSE);
}

/* Returns whether a fault ended the process. A kill that came a moment too late did not: then it
   was ended by something else than SIGKILL. */
static bool is_planned(const struct injector *injector, const struct process_event *event)
{
    for (const struct injection *i = injector->first; i != nullptr; i = i->next) {
        bool ends_it = i->node == event->node && i->stage == STAGE_EXIT;
        if (ends_it && (event->signal == SIGKILL || injection_kind(injector, i) != FAULT_KILL)) {
            return true;
        }
    }
    return false;
}

static void injection_saw_exit(struct injector *injector, struct injection *injection,
                               const struct process_event *event, bool planned)
{
    if (injection->stage == STAGE_EXIT && !planned) {
        injection_failed(injector, injection, "the process had ended by itself before");
    } else if (injection->stage == STAGE_EXIT && event->escaped != nullptr) {
        injection_failed(
            injector, injection,
            arena_printf(injector->settings.arena, "the process ended, but %s", event->escaped));
    } else if (injection->stage == STAGE_EXIT) {
        injection->kill_at = NANOS_NEVER;
        injection->stage = STAGE_HOLDS;
        injection_effective(injector, injection, event->at, CONFIRMED_BY_EXIT);
    } else if (injection->stage == STAGE_ACK) {
        injection_failed(injector, injection, "the node ended before it answered the order");
    } else if (ends_with_process(injector, injection)) {
        injection_over(injector, injection, event->at, CONFIRMED_BY_EXIT,
                       injection_hits(injector, injection));
    }
}

static void tell_death(struct injector *injector, const struct process_event *event)
{
    const struct scenario *scenario = injector->settings.scenario;
    injector->died[event->node] = true;
    problem(injector, event, REASON_NODE_DIED,
            arena_printf(injector->settings.arena, "%s '%s' %s without a fault%s",
                         event->node < scenario->node_count ? "node" : "service",
                         scenario->nodes[event->node].name, event->text,
                         event->out_of_memory ? ": the kernel had run out of memory" : ""));
}

static void saw_exit(struct injector *injector, const struct process_event *event)
{
    bool planned = is_planned(injector, event);
    struct injection *restart = nullptr;
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->node != event->node || i->stage == STAGE_OVER || injection_is_between(injector, i)) {
            continue;
        }
        injection_saw_exit(injector, i, event, planned);
        if (planned && i->wants_start && i->stage == STAGE_HOLDS) {
            restart = i;
            disk_lose_data(injector, i);
        }
    }
    node_changed(injector, event, NODE_STATE_EXITED, planned, event->text);
    if (!planned && event->was_ready) {
        tell_death(injector, event);
    }
    if (restart != nullptr) {
        injector_start_unless_held(injector, restart);
    }
}

static void injection_saw_ready(struct injector *injector, struct injection *injection,
                                const struct process_event *event)
{
    if (injection_is_answer(injector, injection)) {
        /* The fault belongs to the node, not to one process of it, so each new process gets the
           order. */
        if (injection->stage == STAGE_HOLDS) {
            injector_order_set(injector, injection);
        }
        return;
    }
    if (injection->stage != STAGE_HOLDS && injection->stage != STAGE_START) {
        return;
    }
    if (injection_kind(injector, injection) == FAULT_RESTART && !injection->was_up) {
        injection_effective(injector, injection, event->at, CONFIRMED_BY_READY);
    }
    injection_over(injector, injection, event->at, CONFIRMED_BY_READY, 0);
}

/* Returns whether a fault ends the node while it starts: that is why it does not become ready. */
static bool ends_while_starting(struct injector *injector, uint16_t node)
{
    bool ends = false;
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        ends = ends || (i->node == node && i->stage == STAGE_EXIT);
    }
    for (struct injection *i = injector->first; ends && i != nullptr; i = i->next) {
        if (i->node == node && i->stage == STAGE_START) {
            i->stage = STAGE_HOLDS;
        }
    }
    return ends;
}

static void saw_not_ready(struct injector *injector, const struct process_event *event)
{
    if (ends_while_starting(injector, event->node)) {
        return;
    }
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->node == event->node && i->stage == STAGE_START) {
            injection_failed(injector, i, event->text);
        }
    }
    problem(injector, event, event->port_was_taken ? REASON_PORT_TAKEN : REASON_NODE_NOT_READY,
            event->text);
}

static void saw_stop(struct injector *injector, struct injection *injection,
                     const struct process_event *event)
{
    if (event->escaped != nullptr) {
        injector_node_signal(injector, injection->node, SIGCONT);
        injection_failed(injector, injection,
                         arena_printf(injector->settings.arena,
                                      "the program was stopped, but %s; make the server itself the "
                                      "'command'",
                                      event->escaped));
        return;
    }
    injection->stage = STAGE_HOLDS;
    injection_effective(injector, injection, event->at, CONFIRMED_BY_STOPPED);
    if (injection->continue_when_stopped) {
        injector_continue(injector, injection);
    }
}

static void injection_saw(struct injector *injector, struct injection *injection,
                          const struct process_event *event)
{
    bool acknowledged = event->kind == PROCESS_EVENT_ACK && event->sequence == injection->sequence;
    if (injection->stage == STAGE_STOP && event->kind == PROCESS_EVENT_STOPPED) {
        saw_stop(injector, injection, event);
    } else if (injection->stage == STAGE_CONTINUE && event->kind == PROCESS_EVENT_CONTINUED) {
        injection_over(injector, injection, event->at, CONFIRMED_BY_CONTINUED, 0);
    } else if (injection->stage == STAGE_ACK && acknowledged) {
        injection->stage = STAGE_HOLDS;
        injection_effective(injector, injection, event->at, CONFIRMED_BY_STUB);
    } else if (injection->stage == STAGE_CLEAR && event->kind == PROCESS_EVENT_ACK &&
               event->sequence == injection->set_sequence) {
        injection_effective(injector, injection, event->at, CONFIRMED_BY_STUB);
    } else if (injection->stage == STAGE_CLEAR && acknowledged) {
        injection_effective(injector, injection, event->at, CONFIRMED_BY_STUB);
        injection_over(injector, injection, event->at, CONFIRMED_BY_STUB,
                       injection_hits(injector, injection));
    } else if (event->kind == PROCESS_EVENT_READY) {
        injection_saw_ready(injector, injection, event);
    }
}

void injector_see(struct injector *injector, const struct process_event *event)
{
    if (event->kind == PROCESS_EVENT_EXITED) {
        saw_exit(injector, event);
        return;
    }
    if (event->kind == PROCESS_EVENT_NOT_READY) {
        saw_not_ready(injector, event);
        return;
    }
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->node == event->node && i->stage != STAGE_OVER &&
            !injection_is_between(injector, i)) {
            injection_saw(injector, i, event);
        }
    }
    if (event->kind == PROCESS_EVENT_READY) {
        injector->died[event->node] = false;
        node_changed(injector, event, NODE_STATE_READY, true, "ready");
    } else if (event->kind == PROCESS_EVENT_STOPPED) {
        node_changed(injector, event, NODE_STATE_STOPPED, true, "stopped by SIGSTOP");
    } else if (event->kind == PROCESS_EVENT_CONTINUED) {
        node_changed(injector, event, NODE_STATE_READY, true, "continued by SIGCONT");
    }
}
