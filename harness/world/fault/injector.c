/* Faults begin and end here: each kind is applied in its own way, and undone in the same way. */
#include "world/fault/injector_parts.h"

#include "base/check.h"

#include <signal.h>
#include <string.h>

struct injector *injector_new(const struct injector_settings *settings)
{
    struct injector *injector = ARENA_NEW(settings->arena, struct injector);
    injector->settings = *settings;
    injector->last = &injector->first;
    injector->died = ARENA_ARRAY(settings->arena, bool, settings->scenario->process_count);
    return injector;
}

static struct injection *injection_new(struct injector *injector, uint32_t fault, uint16_t node)
{
    struct injection *injection = ARENA_NEW(injector->settings.arena, struct injection);
    *injection = (struct injection){.fault = fault, .node = node, .kill_at = NANOS_NEVER};
    *injector->last = injection;
    injector->last = &injection->next;
    return injection;
}

/* ---- faults of the process ---- */

/* Asks the process to end in good order. When its time is over it is killed. */
static void ask_to_end(struct injector *injector, struct injection *injection, int signal, nanos at)
{
    const struct scenario_node *node = &injector->settings.scenario->nodes[injection->node];
    bool is_command = node->kind != NODE_STUB;
    injection->kill_at = nanos_add(at, is_command ? node->stop.within : INJECTOR_STOP_WITHIN);
    injector_node_signal(injector, injection->node, signal);
    /* A stopped process would keep the signal pending for ever. */
    injector_node_signal(injector, injection->node, SIGCONT);
}

static void apply_ending(struct injector *injector, struct injection *injection, int signal)
{
    if (injector_node_state(injector, injection->node) == PROCESS_DOWN) {
        injection_failed(injector, injection, "the node was down already");
        return;
    }
    injection->was_up = true;
    injection->stage = STAGE_EXIT;
    nanos at = injector_now(injector);
    if (signal == SIGKILL) {
        injector_node_signal(injector, injection->node, signal);
    } else {
        ask_to_end(injector, injection, signal, at);
    }
    injection_applied(injector, injection, at);
}

static bool holds_down(const struct injector *injector, const struct injection *injection,
                       uint16_t node)
{
    enum fault_kind kind = injection_kind(injector, injection);

    return injection->node == node && (kind == FAULT_KILL || kind == FAULT_TERMINATE) &&
           (injection->stage == STAGE_EXIT || injection->stage == STAGE_HOLDS) &&
           !injection->wants_start;
}

void injector_start_unless_held(struct injector *injector, struct injection *injection)
{
    for (const struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (holds_down(injector, i, injection->node)) {
            return;
        }
    }
    injection->stage = STAGE_START;
    injector_node_start(injector, injection->node);
}

static void apply_pause(struct injector *injector, struct injection *injection)
{
    if (injector_node_state(injector, injection->node) != PROCESS_READY) {
        injection_failed(injector, injection, "the node was down or stopped already");
        return;
    }
    injection->was_up = true;
    injection->stage = STAGE_STOP;
    nanos at = injector_now(injector);
    injector_node_signal(injector, injection->node, SIGSTOP);
    injection_applied(injector, injection, at);
}

/* A node's first turn in an upgrade brings the new version, its second one what it ran before. */
static void choose_version(struct injector *injector, struct injection *injection)
{
    const struct fault *faults = injector->settings.scenario->faults;
    const struct injection *i = injector->first;
    uint32_t before = FAULT_NONE;
    for (; i->fault != injection->fault || i->node != injection->node; i = i->next) {
        if (i->node == injection->node && faults[i->fault].kind == FAULT_UPGRADE) {
            before = i->version;
        }
    }
    injection->version = i == injection ? injection->fault : before;
    injector->settings.ops->choose_version(injector->settings.context, injection->node,
                                           injection->version);
}

static void apply_restart(struct injector *injector, struct injection *injection)
{
    const struct scenario_node *node = &injector->settings.scenario->nodes[injection->node];
    bool is_down = injector_node_state(injector, injection->node) == PROCESS_DOWN;
    if (injector->settings.scenario->faults[injection->fault].kind == FAULT_UPGRADE) {
        choose_version(injector, injection);
    }
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        i->wants_start |= holds_down(injector, i, injection->node);
    }
    if (is_down && injector->died[injection->node] && !node->may_end) {
        injection_failed(injector, injection,
                         "it had ended by itself: it is started, which shows no restart");
        injector_node_start(injector, injection->node);
        return;
    }
    if (!is_down) {
        injection->wants_start = true;
        apply_ending(injector, injection, node->kind != NODE_STUB ? node->stop.signal : SIGTERM);
        return;
    }
    injection->stage = STAGE_START;
    injection_applied(injector, injection, injector_now(injector));
    disk_lose_data(injector, injection);
    injector_node_start(injector, injection->node);
}

/* ---- faults of the answer ---- */

static struct control_behaviour behaviour_of(const struct fault *fault, uint32_t number)
{
    const struct fault_parameters *parameters = &fault->parameters;
    struct control_behaviour behaviour = {
        .behaviour = number,
        .kind = fault->kind,
        .ratio_ppm = parameters->ratio_ppm,
        .status_count = parameters->status_count,
        .retry_after = parameters->retry_after,
        .by = parameters->by,
        .jitter = parameters->jitter,
        .after_bytes = parameters->after_bytes,
        .rate_bytes = parameters->rate_bytes,
        .after_commit = parameters->after_commit,
        .spares_preflight = parameters->spare_preflight,
        .has_body = parameters->body.text != nullptr,
        .body_is_json = parameters->body.is_json,
    };
    static_assert(CONTROL_STATUSES_MAX == SCENARIO_STATUSES_MAX, "one limit, two floors");
    memcpy(behaviour.statuses, parameters->statuses, sizeof behaviour.statuses);
    if (parameters->path != nullptr) {
        size_t length = strlen(parameters->path);
        CHECK(length < sizeof behaviour.path);
        memcpy(behaviour.path, parameters->path, length + 1);
    }
    if (parameters->body.text != nullptr) {
        size_t length = strlen(parameters->body.text);
        CHECK(length < sizeof behaviour.body);
        memcpy(behaviour.body, parameters->body.text, length + 1);
    }
    return behaviour;
}

uint64_t injector_order_set(struct injector *injector, const struct injection *injection)
{
    struct control_order order = {
        .kind = CONTROL_SET,
        .behaviour =
            behaviour_of(&injector->settings.scenario->faults[injection->fault], injection->fault),
    };
    return injector_node_order(injector, injection->node, &order);
}

static void apply_answer(struct injector *injector, struct injection *injection)
{
    nanos at = injector_now(injector);
    injection->sequence = injector_order_set(injector, injection);
    if (injection->sequence == 0) {
        injection_failed(injector, injection, "the node was down and could not take the order");
        return;
    }
    injection->set_sequence = injection->sequence;
    injection->was_up = true;
    injection->stage = STAGE_ACK;
    injection_applied(injector, injection, at);
}

static bool is_used_service(const struct injector *injector, uint16_t node)
{
    return node >= injector->settings.scenario->node_count &&
           injector->settings.ops->is_used != nullptr &&
           injector->settings.ops->is_used(injector->settings.context, node);
}

void injector_apply(struct injector *injector, uint32_t fault, uint16_t node)
{
    struct injection *injection = injection_new(injector, fault, node);
    injection->was_used = is_used_service(injector, node); /* before anything is done to it */
    enum fault_kind kind = injection_kind(injector, injection);
    enum fault_class class = fault_kind_class(kind);
    if (class == FAULT_CLASS_ANSWER) {
        apply_answer(injector, injection);
    } else if (class == FAULT_CLASS_WIRE) {
        wire_apply(injector, injection);
    } else if (class == FAULT_CLASS_DISK) {
        disk_apply(injector, injection);
    } else if (kind == FAULT_DISCONNECT) {
        disconnect_apply(injector, injection);
    } else if (kind == FAULT_NAME) {
        name_apply(injector, injection);
    } else if (kind == FAULT_PARTITION) {
        partition_apply(injector, injection);
    } else if (class == FAULT_CLASS_PACKET) {
        packets_apply(injector, injection);
    } else if (kind == FAULT_PAUSE) {
        apply_pause(injector, injection);
    } else if (kind == FAULT_RESTART) {
        apply_restart(injector, injection);
    } else {
        apply_ending(injector, injection, kind == FAULT_KILL ? SIGKILL : SIGTERM);
    }
}

/* ---- undoing ---- */

static void clear_answer(struct injector *injector, struct injection *injection)
{
    struct control_order order = {.kind = CONTROL_CLEAR, .clear = injection->fault};
    injection->sequence = injector_node_order(injector, injection->node, &order);
    if (injection->sequence == 0) { /* the process that held it is gone */
        injection_over(injector, injection, injector_now(injector), CONFIRMED_BY_EXIT,
                       injection_hits(injector, injection));
        return;
    }
    injection->stage = STAGE_CLEAR;
}

void injector_continue(struct injector *injector, struct injection *injection)
{
    if (injection->stage == STAGE_STOP) {
        injection->continue_when_stopped = true;
        return;
    }
    injection->stage = STAGE_CONTINUE;
    injector_node_signal(injector, injection->node, SIGCONT);
}

static void clear(struct injector *injector, struct injection *injection)
{
    enum fault_class class = fault_kind_class(injection_kind(injector, injection));
    if (class == FAULT_CLASS_ANSWER) {
        clear_answer(injector, injection);
    } else if (class == FAULT_CLASS_WIRE) {
        wire_clear(injector, injection);
    } else if (class == FAULT_CLASS_DISK) {
        disk_clear(injector, injection);
    } else if (injection_kind(injector, injection) == FAULT_DISCONNECT) {
        disconnect_clear(injector, injection);
    } else if (injection_kind(injector, injection) == FAULT_NAME) {
        name_clear(injector, injection);
    } else if (injection_kind(injector, injection) == FAULT_PARTITION) {
        partition_clear(injector, injection);
    } else if (class == FAULT_CLASS_PACKET) {
        packets_clear(injector, injection);
    } else if (injection_kind(injector, injection) == FAULT_PAUSE) {
        injector_continue(injector, injection);
    } else {
        injection->wants_start = true;
        if (injection->stage != STAGE_EXIT &&
            injector_node_state(injector, injection->node) == PROCESS_DOWN) {
            injector_start_unless_held(injector, injection);
        }
    }
}

void injector_clear(struct injector *injector, uint32_t fault, uint16_t node)
{
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->fault == fault && i->node == node && i->stage != STAGE_OVER) {
            clear(injector, i);
        }
    }
}

nanos injector_deadline(const struct injector *injector)
{
    nanos deadline = partition_is_due(injector) ? 0 : NANOS_NEVER;
    for (const struct injection *i = injector->first; i != nullptr; i = i->next) {
        deadline = nanos_min(deadline, i->kill_at);
    }
    return deadline;
}

void injector_poll(struct injector *injector, nanos now)
{
    partition_poll(injector);
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->kill_at <= now) {
            i->kill_at = NANOS_NEVER;
            injector_node_signal(injector, i->node, SIGKILL);
        }
    }
}

/* Returns whether the end of the run undoes the fault, also if it is not confirmed yet: the
   confirmation may come meanwhile. */
static bool is_to_release(const struct injector *injector, const struct injection *injection)
{
    switch (injection->stage) {
    case STAGE_HOLDS:
    case STAGE_ACK:
    case STAGE_GATHER:
    case STAGE_STOP:
        return injection_is_answer(injector, injection) ||
               injection_is_between(injector, injection) ||
               injection_kind(injector, injection) == FAULT_PAUSE;
    case STAGE_EXIT:
    case STAGE_START:
    case STAGE_CONTINUE:
    case STAGE_CLEAR:
    case STAGE_OVER:
        break;
    }
    return false;
}

void injector_release(struct injector *injector)
{
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (is_to_release(injector, i)) {
            clear(injector, i);
        }
    }
}

uint32_t injector_awaited(const struct injector *injector)
{
    uint32_t awaited = 0;
    for (const struct injection *i = injector->first; i != nullptr; i = i->next) {
        awaited += i->stage == STAGE_CLEAR || i->stage == STAGE_CONTINUE ||
                   (i->stage == STAGE_STOP && i->continue_when_stopped);
    }
    return awaited;
}

bool injector_is_restarting(const struct injector *injector)
{
    for (const struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->stage == STAGE_EXIT || i->stage == STAGE_START) {
            return true;
        }
    }
    return false;
}
