/* Tells the program that the scenario names of every alert, beside the run and never in its way:
   one line of JSON on its standard input. It refuses to start processes itself (hook_runner.h
   does), and to care what the program makes of it.

   The line, schema bascule/alert/1: schema, scenario, run, node, state ("failed" or "healthy"),
   at_ms, why. docs/scenarios.md has an example. */
#ifndef BASCULE_WORLD_PROCESS_NOTIFIER_H
#define BASCULE_WORLD_PROCESS_NOTIFIER_H

#include "ipc/loop.h"
#include "world/world.h"

#define NOTIFIER_HOOK_LIMIT (5 * NANOS_PER_S) /* then it is killed */
#define NOTIFIER_HOOKS_MAX  100               /* of a run */

struct notifier_settings {
    struct loop *loop;
    struct arena *arena; /* outlives the notifier */
    const struct scenario *scenario;
    uint32_t run;
    const char *program; /* absolute path of alerts.command's first word */
    const char *folder;  /* where it runs */
    nanos hook_limit;    /* NOTIFIER_HOOK_LIMIT, but in tests */
    /* Called with one WORLD_EVENT_HOOK for each alert that was told, in CLOCK_MONOTONIC time; past
       NOTIFIER_HOOKS_MAX only for the first. */
    void (*report)(void *context, const struct world_event *event);
    void *context;
};

struct notifier;

struct notifier *notifier_new(const struct notifier_settings *settings, struct error *reterr);

void notifier_tell(struct notifier *notifier, const struct world_alert *alert);

/* Returns how many hooks have not ended yet, waiting ones included. */
uint32_t notifier_under_way(const struct notifier *notifier);

/* Kills the hooks that run and reports them as cut. Nobody is told of alerts any more. */
void notifier_stop(struct notifier *notifier);

/* Does the same without reporting it. Accepts nullptr, returns nullptr. */
struct notifier *notifier_free(struct notifier *notifier);

#endif
