/* Could the client's health checks ever pass? If none does, the client gives up every node for it,
   so that a fault meets nobody, and no figure says why. */
#include "core/verdict/parts.h"

/* The health checks that were answered before the first fault. */
struct checks {
    unsigned long long answered;
    unsigned long long passed;
    uint16_t status; /* of the first that failed; 0: none did */
};

static struct checks count_checks(const struct journal *journal, nanos until)
{
    struct checks checks = {.answered = 0};

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind != EVENT_ATTEMPT_END || event->attempt_end.request != REQUEST_NONE ||
            event->attempt_end.outcome != OUTCOME_ANSWER || event->at > until) {
            continue;
        }
        uint16_t status = event->attempt_end.status;
        bool passed = status >= 200 && status < 300;
        checks.status = !passed && checks.status == 0 ? status : checks.status;
        checks.answered++;
        checks.passed += passed;
    }
    return checks;
}

void verdict_doubt_checks(const struct review *review, const struct journal *journal)
{
    const struct health_check_settings *check = &review->scenario->client.health_check;

    if (!scenario_client_is_seen(&review->scenario->client) || !check->enabled ||
        !check->path_is_given) {
        return;
    }
    struct checks checks = count_checks(journal, review->measurement->first_fault);
    if (checks.answered > 0 && checks.passed == 0) {
        VERDICT_ADD_REASON(
            review, REASON_BASELINE_UNHEALTHY,
            "all %llu health checks of '%s' were answered %u, so that the client gave "
            "up every node; name a path that nodes answer 200 in "
            "client.health_check.path",
            checks.answered, check->path, checks.status);
    }
}
