/* At which moments, besides the first fault, may the harm of a run have begun? preludes.c judges
   the run again from each. docs/metrics.md, "When a run may pass". */
#include "base/check.h"
#include "core/verdict/proof/proof.h"
#include "scenario/rate.h"

static void add_point(struct turning_points *points, nanos at, const char *preface)
{
    CHECK(points->count < sizeof points->items / sizeof points->items[0]);
    points->items[points->count++] = (struct turning_point){.at = at, .preface = preface};
}

/* A rise of the load ends the past too, and so is a prelude to the first fault. */
static void add_fault_after_a_rise(const struct review *review, struct turning_points *points)
{
    const struct measurement *measurement = review->measurement;

    if (measurement->fault_count > 0 && measurement->faults[0].applied < measurement->traffic_end &&
        rate_next_rise(&review->scenario->traffic, 0) < measurement->first_fault) {
        add_point(points, measurement->faults[0].applied, "");
    }
}

/* Is it the first phase of a written fault that met callers? The start of a dead node only ends
   an earlier one. */
static bool may_matter(const struct review *review, const struct fault_record *record)
{
    const struct measurement *measurement = review->measurement;
    const struct fault *fault = &review->scenario->faults[record->fault];

    if (record->is_bystander || record->applied >= measurement->traffic_end || fault->by_chance ||
        (!record->opens && fault_kind_class(fault->kind) != FAULT_CLASS_CLIENT)) {
        return false;
    }
    for (const struct fault_record *other = measurement->faults; other < record; other++) {
        if (other->fault == record->fault) {
            return false;
        }
    }
    return true;
}

static void add_later_faults(const struct review *review, struct turning_points *points)
{
    const struct measurement *measurement = review->measurement;
    nanos last = measurement->first_fault;
    size_t count = 0;

    for (size_t i = 1; i < measurement->fault_count && count < TURNING_POINTS_OF_A_KIND; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->applied >= nanos_add(last, VERDICT_BLINK_NS) && may_matter(review, record)) {
            add_point(points, record->applied,
                      arena_printf(review->arena, "with '%s' as the first fault: ",
                                   review->scenario->faults[record->fault].id));
            last = record->applied;
            count++;
        }
    }
}

/* Is that change of the rate a rise, and among the highest? Of equal ones the first count. */
static bool is_high_rise(const struct traffic *traffic, size_t index)
{
    const struct rate_change *changes = traffic->changes;
    size_t higher = 0;

    for (size_t i = 0; i < traffic->change_count; i++) {
        higher += rate_next_rise(traffic, changes[i].at) == changes[i].at &&
                  (changes[i].rate_micro > changes[index].rate_micro ||
                   (changes[i].rate_micro == changes[index].rate_micro && i < index));
    }
    return rate_next_rise(traffic, changes[index].at) == changes[index].at &&
           higher < TURNING_POINTS_OF_A_KIND;
}

/* A peak may follow a ramp-up or a fault, and what it spoils must not be the past of the next
   fault. */
static void add_rises(const struct review *review, struct turning_points *points)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;

    for (size_t i = 0; i < traffic->change_count; i++) {
        nanos rise = traffic->changes[i].at;
        bool has_past = rise + review->scenario->warmup >= VERDICT_BLINK_NS;
        if (has_past && rise != measurement->first_fault && rise < measurement->traffic_end &&
            is_high_rise(traffic, i)) {
            add_point(points, rise,
                      arena_printf(review->arena,
                                   "with the rise of the load at %s as the first fault: ",
                                   verdict_nanos_text(review->arena, rise)));
        }
    }
}

/* A fault or ramp at the very start leaves no past, and what decays later would never be news. So
   the first answers and events are taken for one. */
static void add_end_of_past(const struct review *review, struct turning_points *points, nanos at)
{
    if (at > review->measurement->first_fault) {
        add_point(points, at,
                  arena_printf(review->arena, "with the first %s as what is usual: ",
                               verdict_nanos_text(review->arena, at)));
    }
}

struct turning_points verdict_find_turning_points(const struct review *review)
{
    struct turning_points points = {.count = 0};

    add_fault_after_a_rise(review, &points);
    add_later_faults(review, &points);
    add_rises(review, &points);
    add_end_of_past(review, &points, review->measurement->past_for_answers);
    add_end_of_past(review, &points, review->measurement->past_for_streams);
    return points;
}
