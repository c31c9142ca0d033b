/* When is a node an incident? It begins when the first client ejects the node, and is over when no
   client has done so for a second (ALERTS_CALM_NS). One alert begins it and one ends it, however
   often beliefs change meanwhile: a node that fails again sooner is the same incident, as with
   `keep_firing_for` in Prometheus. Who is told of alerts is decided elsewhere. */
#ifndef BASCULE_CORE_PLAN_ALERTS_H
#define BASCULE_CORE_PLAN_ALERTS_H

#include "base/arena.h"
#include "base/nanos.h"
#include "core/journal/journal.h"

#include <stdint.h>

#define ALERTS_CALM_NS NANOS_PER_S

struct alert {
    nanos at;
    const char *why; /* of the belief that raised it, or of the last one before it was cleared */
    uint16_t node;
    bool raised;
};

struct alerts;

/* Everything is allocated here. All nodes begin as healthy. */
struct alerts *alerts_new(struct arena *arena, uint16_t node_count, uint32_t client_count);

/* Earliest time at which alerts_next has one, NANOS_NEVER if none. */
nanos alerts_deadline(const struct alerts *alerts);

/* Returns the next alert that is cleared by now, with the time at which it was. False if there is
   none. Ask until then, and only after that tell a belief of that moment. */
bool alerts_next(struct alerts *alerts, nanos now, struct alert *ret);

/* A client's new belief. */
struct alert_belief {
    nanos at;
    const char *why; /* lives as long as the alerts */
    uint16_t client;
    uint16_t node;
    enum belief belief;
};

/* True if it raises an alert. */
bool alerts_believe(struct alerts *alerts, const struct alert_belief *told, struct alert *ret);

#endif
