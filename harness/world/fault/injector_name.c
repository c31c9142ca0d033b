/* Moves of names. Of those that hold, the latest says where its name leads, and the look-ups of
   that time are its hits, as long as there are callers. */
#include "world/fault/injector_parts.h"

static const struct fault *fault_of(const struct injector *injector,
                                    const struct injection *injection)
{
    return &injector->settings.scenario->faults[injection->fault];
}

static struct injection *latest_move(const struct injector *injector, const struct host *host)
{
    struct injection *latest = nullptr;
    for (struct injection *i = injector->first; i != nullptr; i = i->next) {
        if (i->stage == STAGE_HOLDS && fault_of(injector, i)->parameters.host == host) {
            latest = i;
        }
    }
    return latest;
}

/* Lets the move begin or end, and tells the resolver what follows from that. */
static void set_stage(struct injector *injector, struct injection *injection,
                      enum injection_stage stage)
{
    const struct host *host = fault_of(injector, injection)->parameters.host;
    struct injection *before = latest_move(injector, host);
    injection->stage = stage;
    const struct injection *after = latest_move(injector, host);
    uint64_t asked = injector->settings.ops->move_name(
        injector->settings.context, host,
        after != nullptr ? fault_of(injector, after)->parameters.to : host->node);
    if (before != nullptr && !injector->are_callers_gone) {
        before->look_ups += asked;
    }
}

void name_apply(struct injector *injector, struct injection *injection)
{
    const struct fault *fault = fault_of(injector, injection);
    struct injection *earlier;
    /* A move for good is the end of all before it. */
    while (fault->hold == NANOS_NEVER &&
           (earlier = latest_move(injector, fault->parameters.host)) != nullptr) {
        name_clear(injector, earlier);
    }
    injection->was_up = true;
    injection_applied(injector, injection, injector_now(injector));
    set_stage(injector, injection, STAGE_HOLDS);
    injection_effective(injector, injection, injector_now(injector), CONFIRMED_BY_RESOLVER);
}

void name_clear(struct injector *injector, struct injection *injection)
{
    set_stage(injector, injection, STAGE_OVER);
    injection_over(injector, injection, injector_now(injector), CONFIRMED_BY_RESOLVER,
                   injection->look_ups);
}

void injector_end_callers(struct injector *injector)
{
    const struct scenario *scenario = injector->settings.scenario;

    for (size_t i = 0; i < scenario->host_count; i++) {
        struct injection *move = latest_move(injector, &scenario->hosts[i]);
        if (move != nullptr) {
            set_stage(injector, move, STAGE_HOLDS);
        }
    }
    injector->are_callers_gone = true;
}
