/* What a floor of `successes` or `success_ratio` comes to in a row, which has another duration. The
   row may lack as many successes as the scenario, and of its further requests those that it would
   lack without any fault.

     scenario   1,000 requests, `successes: at least 950`, 2 % of honest 404
     row        1,400 requests, `successes: at least 1342`      1,400 - 50 - 2 % of 400 */
#include "cli/survey/parts.h"

#include "scenario/rate.h"

#include <math.h>

static double requests_of(const struct scenario *scenario)
{
    return (double)rate_first_from(&scenario->traffic, scenario->duration);
}

double survey_room_of_successes(const struct scenario *given)
{
    const struct expectation *bound = scenario_bound(given, METRIC_SUCCESSES);

    if (bound == nullptr || bound->comparison <= COMPARISON_AT_MOST) {
        return INFINITY;
    }
    return fmax(0, requests_of(given) -
                       (double)(bound->limit + (bound->comparison == COMPARISON_GREATER)));
}

/* Returns INFINITY unless a longer row would dilute the failures of one switchover in its ratio. */
static double room_of_ratio(const struct survey_command *survey, const struct expectation *ratio)
{
    return ratio == nullptr || survey->frame.duration <= survey->given->duration
               ? (double)INFINITY
               : floor(requests_of(survey->given) * (double)(RATIO_ONE - ratio->limit) / RATIO_ONE);
}

double survey_room_for_failures(const struct survey_command *survey)
{
    return fmin(room_of_ratio(survey, scenario_bound(&survey->frame, METRIC_SUCCESS_RATIO)),
                survey_room_of_successes(survey->given));
}

/* Returns which share of callers may go unserved while all is well. Of a server of the user's that
   is unknown. */
static double usually_unserved(const struct scenario *given)
{
    double missing = 0;

    for (size_t i = 0; i < given->node_count; i++) {
        const struct scenario_node *node = &given->nodes[i];
        missing =
            fmax(missing, node->kind == NODE_STUB ? node->stub.missing_ppm : (double)RATIO_ONE);
    }
    return (missing + given->traffic.cancel_ppm) / RATIO_ONE;
}

static double floor_of_row(const struct survey_command *survey, double room)
{
    double planned = requests_of(survey->given);
    double row = requests_of(&survey->frame);

    return floor(row - room -
                 fmax(0, row - planned) * fmin(usually_unserved(survey->given), room / planned));
}

const char *survey_successes_text(const struct survey_command *survey)
{
    double room = survey_room_of_successes(survey->given);

    /* A floor excuses the harm that it bounds. One that is low, or lets some runs off, must not. */
    if (2 * room >= fmin(requests_of(survey->given), requests_of(&survey->frame))) {
        return nullptr;
    }
    const struct expectation *bound = scenario_bound(survey->given, METRIC_SUCCESSES);
    return bound->pooled == POOLED_NONE || bound->pooled == POOLED_MIN
               ? arena_printf(survey->arena, "at least %.0f", floor_of_row(survey, room))
               : nullptr;
}

const char *survey_ratio_text(const struct survey_command *survey, const struct expectation *ratio)
{
    double room = room_of_ratio(survey, ratio);
    double ppm = floor(floor_of_row(survey, room) * RATIO_ONE / requests_of(&survey->frame));

    return ppm > (double)ratio->limit
               ? arena_printf(survey->arena, "at least %g%%", ppm * 100 / RATIO_ONE)
               : ratio->limit_text;
}
