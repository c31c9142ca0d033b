/* Did a write meet each fault with `after_commit`? A read, or a write that may be repeated, may
   meet it first and send the client away, and then `duplicates: 0` has tried nothing. Which request
   comes first is chance, so of several runs one is enough. Only the logs of stubs tell. */
#include "core/verdict/proof/proof.h"

/* By request number: does `duplicates` count it? Where no entry of the mix is such, or the number
   is beyond `count`, the method tells. */
struct single_writes {
    bool *is_one;
    size_t count;
};

static struct single_writes find_single_writes(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    const struct traffic *traffic = &review->scenario->traffic;
    size_t records = measure_has_single_writes(traffic) ? measurement->request_count : 0;
    struct single_writes found = {.count = 0};

    for (size_t i = 0; i < records; i++) {
        size_t needed = (size_t)measurement->requests[i].request + 1;
        found.count = needed > found.count ? needed : found.count;
    }
    found.is_one = ARENA_ARRAY(review->arena, bool, found.count + 1);
    for (size_t i = 0; i < records; i++) {
        const struct request_record *record = &measurement->requests[i];
        found.is_one[record->request] =
            record->mix < traffic->request_count && !traffic->requests[record->mix].idempotent;
    }
    return found;
}

static void add_spoiled(const struct review *review, const struct fault_record *record,
                        struct spoiled_commits *spoiled)
{
    const struct single_writes singles = find_single_writes(review);

    for (size_t i = 0; i < review->journal->count; i++) {
        const struct event *event = journal_at(review->journal, i);
        if (event->kind == EVENT_EXECUTED && event->executed.status >= 400 &&
            event->executed.end >= record->applied && event->at <= record->cleared &&
            verdict_share_a_node(&event->node, 1, record->targets, record->target_count)) {
            uint32_t request = event->executed.request;
            bool is_write = request < singles.count
                                ? singles.is_one[request]
                                : method_is_write((enum http_method)event->executed.method);
            spoiled->any_write |= is_write;
            spoiled->any_read |= !is_write;
        }
    }
}

const struct spoiled_commits *verdict_find_commits(const struct review *review)
{
    const struct scenario *scenario = review->scenario;

    if (!(measure_has_writes(&scenario->traffic) ||
          measure_has_single_writes(&scenario->traffic)) ||
        (!verdict_is_bounded(review, METRIC_DUPLICATES, DISTURBANCE_NONE) &&
         verdict_tightest_bound(review, METRIC_DUPLICATES, DISTURBANCE_NONE) == nullptr)) {
        return nullptr;
    }
    struct spoiled_commits *by_fault =
        ARENA_ARRAY(review->arena, struct spoiled_commits, scenario->fault_count + 1);
    for (size_t i = 0; i < review->measurement->fault_count; i++) {
        const struct fault_record *record = &review->measurement->faults[i];
        const struct fault *fault = &scenario->faults[record->fault];
        if (fault->parameters.after_commit && !fault->by_chance) {
            add_spoiled(review, record, &by_fault[record->fault]);
            by_fault[record->fault].is_owed |=
                record->target_count > 0 && !review->measurement->met_nobody &&
                scenario->nodes[record->targets[0]].kind == NODE_STUB;
        }
    }
    return by_fault;
}

static struct spoiled_commits of_all_runs(const struct scenario_result *result, size_t fault)
{
    struct spoiled_commits all = {.any_read = false};

    for (size_t i = 0; i < result->run_count; i++) {
        const struct run_result *run = &result->runs[i];
        if (verdict_run_counts(run) && run->commits != nullptr &&
            fault < run->scenario->fault_count) {
            all.any_read |= run->commits[fault].any_read;
            all.any_write |= run->commits[fault].any_write;
            all.is_owed |= run->commits[fault].is_owed;
        }
    }
    return all;
}

const char *verdict_untried_commit(struct arena *arena, const struct scenario_result *result)
{
    for (size_t i = 0; i < result->scenario->fault_count; i++) {
        const struct spoiled_commits all = of_all_runs(result, i);
        if (all.is_owed && !all.any_read && !all.any_write) {
            return arena_printf(arena,
                                "fault '%s' shows nothing: no write met it, so none could count as "
                                "doubled; aim it at the node that serves: 'current'",
                                result->scenario->faults[i].id);
        }
        if (all.any_read && !all.any_write) {
            return arena_printf(
                arena,
                "fault '%s' shows nothing: only requests that may be repeated met it, so none "
                "could count as doubled; give it the 'path' of a write that must not be, or raise "
                "its 'weight'",
                result->scenario->faults[i].id);
        }
    }
    return nullptr;
}
