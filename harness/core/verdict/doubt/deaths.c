/* Who ended a node that died after the first fault? If it was the node itself, that is what a run
   is there to find: a load balancer that falls over when a server dies, or a backup that collapses
   under the load of two. It excuses nobody, and casts no doubt on a missed expectation; but the run
   is no pass, for something happened that its expectations did not ask for. If somebody outside of
   the run ended it, the run is in doubt. docs/metrics.md, "When a run may pass". */
#include "core/verdict/parts.h"

#include <signal.h>

/* No program sends one of these to itself by accident: it was somebody outside of the run, or the
   kernel. All other signals (SEGV, ABRT, PIPE ...) are a program's own doing, as an exit status
   is. */
static bool comes_from_elsewhere(int signal)
{
    return signal == SIGKILL || signal == SIGTERM || signal == SIGINT || signal == SIGHUP ||
           signal == SIGQUIT;
}

/* Finds how the node ended that the harness complained of. nullptr if the journal does not say. */
static const struct event *find_exit(const struct journal *journal, const struct event *problem)
{
    const struct event *found = nullptr;

    for (size_t i = 0; i < journal->count; i++) {
        const struct event *event = journal_at(journal, i);
        if (event->kind == EVENT_NODE && event->node == problem->node &&
            event->node_change.state == NODE_STATE_EXITED && !event->node_change.planned &&
            event->at <= problem->at) {
            found = event;
        }
    }
    return found;
}

enum death verdict_judge_death(const struct review *review, const struct journal *journal,
                               const struct event *problem)
{
    const struct scenario *scenario = review->scenario;

    if (problem->problem.reason != REASON_NODE_DIED ||
        problem->at < review->measurement->first_fault) {
        return DEATH_NONE;
    }
    if (problem->node < scenario->process_count && scenario->nodes[problem->node].may_end) {
        return DEATH_ALLOWED;
    }
    const struct event *exit = find_exit(journal, problem);
    if (exit == nullptr || !comes_from_elsewhere(exit->node_change.signal)) {
        return DEATH_OWN;
    }
    return DEATH_FROM_ELSEWHERE;
}

const char *verdict_death_text(const struct review *review, const struct journal *journal,
                               const struct event *problem, enum death death)
{
    const char *text = problem->problem.text;

    if (death == DEATH_OWN) {
        return arena_printf(review->arena, "%s; if it may end by itself, give it 'may_end: true'",
                            text);
    }
    if (death == DEATH_FROM_ELSEWHERE) {
        bool starved = find_exit(journal, problem)->node_change.out_of_memory;
        return arena_printf(review->arena, "%s; %s", text,
                            starved ? "the kernel had run out of memory"
                                    : "somebody outside this run sent that signal");
    }
    return arena_printf(review->arena, "%s", text);
}
