/* When is each request due? They come as planned, whatever became of those before them: with
   200/s request 0 is due at 0, request 1 at 5 ms, and those of the warm-up at -5 ms, -10 ms ...
   Times are computed from the number of the request, so that no error adds up. */
#include "core/plan/pacer.h"

#include "base/check.h"
#include "core/plan/plan.h"
#include "scenario/rate.h"

enum { ROUNDS_PER_ROTATION = 3 }; /* on average */

static void go_to(struct pacer *pacer, int64_t number)
{
    pacer->number = number;
    pacer->due = number < pacer->end ? rate_due(pacer->traffic, number) : NANOS_NEVER;
}

void pacer_init(struct pacer *pacer, const struct scenario *scenario, uint64_t seed)
{
    const struct traffic *traffic = &scenario->traffic;

    *pacer = (struct pacer){
        .traffic = traffic, .due = NANOS_NEVER, .rotates = scenario_rotates_entries(scenario)};
    prng_init(&pacer->mix, seed, PRNG_STREAM_MIX);
    prng_init(&pacer->cancel, seed, PRNG_STREAM_CANCEL);
    if (traffic->rate_micro == 0 || traffic->request_count == 0) {
        return;
    }
    pacer->first = rate_first_from(traffic, -scenario->warmup);
    pacer->end = rate_first_from(traffic, scenario_longest(scenario));
    go_to(pacer, pacer->first);
}

nanos pacer_due_of(const struct pacer *pacer, uint32_t request)
{
    CHECK(request < pacer_taken(pacer));
    return rate_due(pacer->traffic, pacer->first + request);
}

bool pacer_gives_up(struct pacer *pacer)
{
    return pacer->traffic->cancel_ppm > 0 &&
           prng_chance(&pacer->cancel, pacer->traffic->cancel_ppm);
}

static uint16_t draw_mix(struct pacer *pacer)
{
    const struct traffic *traffic = pacer->traffic;
    uint64_t drawn = prng_below(&pacer->mix, traffic->weight_total);
    size_t kind = 0;

    while (drawn >= traffic->requests[kind].weight) {
        drawn -= traffic->requests[kind].weight;
        kind++;
        CHECK(kind < traffic->request_count);
    }
    return (uint16_t)kind;
}

/* In each round every entry is asked once. If their order never changed, a load balancer that takes
   turns too would send each of them to one backend for ever. Now and then the last one moves to
   the front, which puts the others off by no more than one request. */
static uint16_t next_in_turn(struct pacer *pacer, uint32_t request)
{
    size_t entries = pacer->traffic->request_count;

    if (pacer->rotates && request % entries == 0 &&
        prng_below(&pacer->mix, ROUNDS_PER_ROTATION) == 0) {
        pacer->rotation = (pacer->rotation + entries - 1) % entries;
    }
    return (uint16_t)((request + pacer->rotation) % entries);
}

void pacer_take(struct pacer *pacer, uint32_t *ret_request, uint16_t *ret_mix)
{
    CHECK(pacer->number < pacer->end);
    *ret_request = (uint32_t)(pacer->number - pacer->first);
    *ret_mix =
        scenario_names_nodes(pacer->traffic) ? next_in_turn(pacer, *ret_request) : draw_mix(pacer);
    go_to(pacer, pacer->number + 1);
}
