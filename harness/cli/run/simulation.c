/* Opens simulated worlds in which a signal interrupts a run. */
#include "cli/run/simulation.h"

#include "base/check.h"
#include "ipc/loop.h"
#include "world/sim/sim.h"

#include <limits.h>
#include <malloc.h>
#include <signal.h>

static volatile sig_atomic_t received;

static void note(int signal)
{
    if (received == 0) {
        received = signal;
    }
}

static const int signals[] = {SIGINT, SIGTERM, SIGHUP};

void simulation_leave_signals(void)
{
    sigset_t set;

    CHECK(sigemptyset(&set) == 0);
    for (size_t i = 0; i < sizeof(signals) / sizeof(signals[0]); i++) {
        CHECK(loop_signal_is_ignored(signals[i]) || signal(signals[i], SIG_DFL) != SIG_ERR);
        CHECK(sigaddset(&set, signals[i]) == 0);
    }
    CHECK(sigprocmask(SIG_UNBLOCK, &set, nullptr) == 0);
}

void simulation_note_signals(void)
{
    const struct sigaction action = {.sa_handler = note, .sa_flags = SA_RESTART};

    for (size_t i = 0; i < sizeof(signals) / sizeof(signals[0]); i++) {
        CHECK(loop_signal_is_ignored(signals[i]) || sigaction(signals[i], &action, nullptr) == 0);
    }
}

int simulation_signal(void)
{
    return received;
}

void simulation_keep_memory(void)
{
    (void)mallopt(M_MMAP_THRESHOLD, INT_MAX);
    (void)mallopt(M_TRIM_THRESHOLD, INT_MAX);
}

/* ---- the world: its own operations but for one, which also tells of the signal ---- */

static const struct world_ops *inner;
static struct world_ops outer;
static bool told;

static bool next(struct world *world, struct world_event *ret)
{
    if (received == 0 || told) {
        return inner->next(world, ret);
    }
    told = true;
    *ret = (struct world_event){
        .at = inner->now(world),
        .kind = WORLD_EVENT_INTERRUPT,
        .node = NODE_NONE,
        .signal = received,
    };
    return true;
}

struct world *simulation_open(void *context, const struct world_settings *settings,
                              struct error *reterr)
{
    struct world *world = sim_new(settings);

    (void)context;
    (void)reterr;
    told = false;
    inner = world->ops;
    outer = *inner;
    outer.next = next;
    world->ops = &outer;
    return world;
}

nanos simulation_span(const struct run_result *run)
{
    return run->scenario->warmup + nanos_max(run->measurement.drain_end, 0);
}
