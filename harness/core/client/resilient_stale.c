/* Was an attempt lost only because the node closed an idle connection in the instant of its use?
   That is a race and no fault of the node. */
#include "core/client/resilient.h"

#include "base/check.h"

bool resilient_is_stale(const struct ending *ending)
{
    return ending->outcome == OUTCOME_RESET && ending->reused && !ending->begun;
}

/* A request is forgiven once for each node, and for no more nodes than it has attempts: if it is
   reset again and again, that is no race any more. */
static bool may_renew(const struct policy *policy, const struct flight *flight,
                      const struct tried *tried)
{
    return !tried->renewed && policy->settings.retry_attempts > 1 &&
           flight->renewals < policy->settings.retry_attempts;
}

/* Kept connections are closed once for all requests that are lost together. Those that began later
   have newer ones. */
static void drop_kept(struct policy *policy, const struct flight *flight)
{
    struct health *health = &policy->resilient->nodes[flight->leg.node];

    if (flight->leg.started < health->renewed_at) {
        return;
    }
    health->renewed_at = policy->now;
    outbox_add(&policy->outbox, (struct output){.kind = OUTPUT_DROP, .node = flight->leg.node});
}

/* As in nginx, losing a kept connection costs the request no attempt. A node that was killed resets
   its connections as well, but it refuses the next one, and is blamed for that some microseconds
   later. */
void resilient_forgive(struct policy *policy, uint32_t slot)
{
    struct flight *flight = &policy->inflight.flights[slot];
    struct tried *tried = resilient_tried(policy, slot, flight->leg.node);

    CHECK(tried != nullptr);
    drop_kept(policy, flight);
    if (!may_renew(policy, flight, tried)) {
        return;
    }
    tried->renewed = true;
    tried->anew = true;
    flight->renewals++;
    resilient_spare_panic(policy, slot);
    if (flight->leg.purpose != PURPOSE_HEDGE) {
        flight->spent--;
    }
}
