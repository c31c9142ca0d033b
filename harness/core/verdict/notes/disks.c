/* A bad disk does its harm by going unnoticed. If callers did not recover from one, a note tells
   what its node went on saying of itself. */
#include "core/verdict/parts.h"

struct signs {
    uint32_t checks, checks_passed;
    bool leads, other_leads; /* when the fault ended */
};

static struct signs find_signs(const struct journal *journal, const struct fault_record *record,
                               uint16_t node)
{
    struct signs signs = {.checks = 0};

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->at <= record->effective || event->at > record->cleared) {
            continue;
        }
        if (event->kind == EVENT_LEADER && event->leader.fault == record->fault) {
            *(event->node == node ? &signs.leads : &signs.other_leads) = true;
        } else if (event->kind == EVENT_ATTEMPT_END && event->node == node &&
                   event->attempt_end.request == REQUEST_NONE &&
                   event->attempt_end.outcome != OUTCOME_UNFINISHED) {
            signs.checks++;
            signs.checks_passed +=
                event->attempt_end.outcome == OUTCOME_ANSWER && event->attempt_end.status < 300;
        }
    }
    return signs;
}

static void note_target(struct arena *arena, const struct journal *journal, struct run_result *run,
                        const struct fault_record *record, uint16_t node)
{
    static const char *const states[] = {[DISK_HANG] = "hung",
                                         [DISK_ERROR] = "failed",
                                         [DISK_SLOW] = "was slow",
                                         [DISK_FULL] = "was full"};
    struct signs signs = find_signs(journal, record, node);
    bool stays = signs.leads && !signs.other_leads;
    bool seems_well = signs.checks > 0 && signs.checks_passed == signs.checks;

    if (stays || seems_well) {
        reason_list_add(
            &run->notes, arena, REASONS, "disk",
            arena_printf(arena,
                         "the disk of '%s' %s, yet it %s%s%s: let %s depend on a write that is "
                         "synced in time",
                         run->scenario->nodes[node].name,
                         states[run->scenario->faults[record->fault].parameters.disk],
                         seems_well ? "passed every health check" : "",
                         seems_well && stays ? " and " : "",
                         stays ? "was still the only leader at the end of the fault" : "",
                         stays ? "its lease" : "its health"));
    }
}

static bool has_disturbed(const struct disturbance *disturbance)
{
    return disturbance->figures[METRIC_FAILED_REQUESTS].value > 0 ||
           disturbance->figures[METRIC_SLOW_REQUESTS].value > 0;
}

void verdict_note_disks(struct arena *arena, const struct journal *journal, struct run_result *run)
{
    const struct measurement *measurement = &run->measurement;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (run->scenario->faults[record->fault].kind != FAULT_DISK ||
            record->disturbance == DISTURBANCE_NONE ||
            measurement->disturbances[record->disturbance].recovered ||
            !has_disturbed(&measurement->disturbances[record->disturbance])) {
            continue;
        }
        for (size_t k = 0; k < record->target_count; k++) {
            note_target(arena, journal, run, record, record->targets[k]);
        }
    }
}
