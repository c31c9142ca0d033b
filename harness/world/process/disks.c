/* Decides what becomes of each call that the kernel hands over, by the faults that hold. */
#include "world/process/disks.h"

#include "base/check.h"
#include "world/process/disk_calls.h"

#include <errno.h>
#include <unistd.h>

/* One start of a program, with all that it started. */
struct listener {
    struct loop_watch watch; /* first: the callback finds the listener from it */
    struct listener *next;
    struct disks *disks;
    uint16_t node;
};

struct disk_fault {
    uint64_t hits;
    uint32_t fault;
    uint16_t node;
    uint64_t hidden; /* writes to files that nobody can see */
};

struct waiting_sync {
    const struct listener *listener;
    uint64_t id;
    nanos since;
};

struct disks {
    struct disks_settings settings;
    struct listener *listeners;
    struct disk_fault *faults; /* those that hold */
    size_t fault_count, fault_capacity;
    struct waiting_sync *syncs;
    size_t sync_count, sync_capacity;
    nanos deadline;
};

struct disks *disks_new(const struct disks_settings *settings)
{
    struct disks *disks = ARENA_NEW(settings->arena, struct disks);
    *disks = (struct disks){.settings = *settings, .deadline = NANOS_NEVER};
    return disks;
}

static void close_listener(struct listener *listener)
{
    if (listener->watch.fd >= 0) {
        loop_watch(listener->disks->settings.loop, &listener->watch, 0, nullptr);
        close(listener->watch.fd);
        listener->watch.fd = -1;
    }
}

void disks_free(struct disks *disks)
{
    for (struct listener *i = disks != nullptr ? disks->listeners : nullptr; i != nullptr;
         i = i->next) {
        close_listener(i);
    }
}

static const struct fault_parameters *parameters_of(const struct disks *disks, size_t index)
{
    return &disks->settings.scenario->faults[disks->faults[index].fault].parameters;
}

/* Returns until when the sync waits, and whether it fails then. */
static nanos fate_of(const struct disks *disks, const struct waiting_sync *sync, bool *ret_fails)
{
    nanos until = sync->since;

    *ret_fails = false;
    for (size_t i = 0; i < disks->fault_count; i++) {
        const struct fault_parameters *parameters = parameters_of(disks, i);
        if (disks->faults[i].node == sync->listener->node) {
            until = nanos_add(until, parameters->disk == DISK_HANG ? NANOS_NEVER : parameters->by);
            *ret_fails = *ret_fails || parameters->disk == DISK_ERROR;
        }
    }
    return until;
}

nanos disks_deadline(const struct disks *disks)
{
    return disks->deadline;
}

void disks_poll(struct disks *disks, nanos now)
{
    size_t kept = 0;

    if (now < disks->deadline) {
        return;
    }
    disks->deadline = NANOS_NEVER;
    for (size_t i = 0; i < disks->sync_count; i++) {
        const struct waiting_sync sync = disks->syncs[i];
        bool fails;
        nanos until = fate_of(disks, &sync, &fails);
        if (until > now) {
            disks->syncs[kept++] = sync;
            disks->deadline = nanos_min(disks->deadline, until);
        } else if (sync.listener->watch.fd >= 0) {
            disk_calls_answer(sync.listener->watch.fd, sync.id, fails ? EIO : 0);
        }
    }
    disks->sync_count = kept;
}

/* Counts the call for each fault that hits it, and returns whether any does. */
static bool count_hits(const struct listener *listener, const struct seccomp_notif *call)
{
    struct disks *disks = listener->disks;
    uint16_t node = listener->node;
    bool is_hit = false;

    for (size_t i = 0; i < disks->fault_count; i++) {
        struct disk_fault *fault = &disks->faults[i];
        bool is_full = parameters_of(disks, i)->disk == DISK_FULL;
        if (fault->node != node || is_full == disk_calls_is_sync(call)) {
            continue;
        }
        if (is_full && !disk_calls_needs_room(call, disks->settings.folder)) {
            fault->hidden += disk_calls_is_hidden(listener->watch.fd, call);
            continue;
        }
        is_hit = true;
        if (fault->hits++ == 0) {
            disks->settings.report(disks->settings.context, fault->fault, node);
        }
    }
    return is_hit;
}

static void take_call(struct loop_watch *watch, unsigned events)
{
    struct listener *listener = (struct listener *)(void *)watch;
    struct disks *disks = listener->disks;
    struct seccomp_notif call;
    int taken = disk_calls_take(watch->fd, &call);

    (void)events;
    if (taken < 0) {
        close_listener(listener);
    }
    if (taken <= 0) {
        return;
    }
    bool is_hit = count_hits(listener, &call);
    if (!is_hit || !disk_calls_is_sync(&call)) {
        disk_calls_answer(watch->fd, call.id, is_hit ? ENOSPC : 0);
        return;
    }
    ARENA_GROW(disks->settings.arena, disks->syncs, disks->sync_count, disks->sync_capacity);
    disks->syncs[disks->sync_count++] =
        (struct waiting_sync){.listener = listener, .id = call.id, .since = loop_clock()};
    disks->deadline = 0;
}

/* Returns the calls that a fault of the scenario may want to hit on that node. */
static unsigned calls_wanted(const struct scenario *scenario, uint16_t node)
{
    unsigned calls = 0;

    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        if (fault->kind == FAULT_DISK && scenario_fault_may_hit(scenario, fault, node)) {
            calls |= fault->parameters.disk == DISK_FULL ? DISK_CALLS_WRITES : DISK_CALLS_SYNCS;
        }
    }
    return calls;
}

int disks_spawn(struct disks *disks, uint16_t node, const struct spawn_program *program,
                pid_t *ret_pid)
{
    unsigned calls = disks != nullptr ? calls_wanted(disks->settings.scenario, node) : 0;
    int fd = -1;
    int failure = calls == 0 ? spawn_program(program, ret_pid)
                             : disk_calls_spawn(calls, program, ret_pid, &fd);

    if (calls == 0 || failure != 0) {
        return failure;
    }
    struct listener *listener = ARENA_NEW(disks->settings.arena, struct listener);
    *listener = (struct listener){.watch = {.fd = fd, .ready = take_call},
                                  .next = disks->listeners,
                                  .disks = disks,
                                  .node = node};
    disks->listeners = listener;
    CHECK(loop_watch(disks->settings.loop, &listener->watch, LOOP_READ, nullptr) == 0);
    return 0;
}

void disks_begin_fault(struct disks *disks, uint32_t fault, uint16_t node)
{
    ARENA_GROW(disks->settings.arena, disks->faults, disks->fault_count, disks->fault_capacity);
    disks->faults[disks->fault_count++] = (struct disk_fault){.fault = fault, .node = node};
}

uint64_t disks_end_fault(struct disks *disks, uint32_t fault, uint16_t node, uint64_t *ret_hidden)
{
    for (size_t i = 0; i < disks->fault_count; i++) {
        const struct disk_fault ended = disks->faults[i];
        if (ended.fault == fault && ended.node == node) {
            disks->faults[i] = disks->faults[--disks->fault_count];
            disks->deadline = 0;
            *ret_hidden = ended.hidden;
            return ended.hits;
        }
    }
    return 0;
}
