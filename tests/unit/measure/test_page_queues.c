/* Is a page getting slower, or is it only its browser that starves more, or less? */
#include "core/measure/page/parts.h"
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

enum { REPETITIONS = 8 };

/* From one repetition to the next its wait and its starving change by these steps. */
static bool is_queued(nanos wait_step, nanos starving_step)
{
    static const struct scenario scenario = {.client.page.tabs = 1};
    struct request_record requests[REPETITIONS];
    struct repetition repetitions[REPETITIONS];
    struct measurement measured = {.requests = requests,
                                   .request_count = REPETITIONS,
                                   .page.repetitions = repetitions,
                                   .traffic_end = 20 * S};
    struct event_list events[EVENT_KINDS] = {{.count = 0}};
    struct measure_state state = {.events = events, .scenario = &scenario, .ret = &measured};

    for (nanos i = 0; i < REPETITIONS; i++) {
        repetitions[i] = (struct repetition){.wait = 500 * MS + i * wait_step,
                                             .starved = 450 * MS + i * starving_step};
        requests[i] = (struct request_record){
            .due = i * S, .ended = i * S + repetitions[i].wait, .success = true};
    }
    measure_page_find_queue(&state);
    return measured.page.queued != nullptr;
}

TEST(waits_that_grow_are_a_queue)
{
    assert_true(is_queued(60 * MS, 0));
}

TEST(but_not_if_starving_explains_them)
{
    assert_false(is_queued(60 * MS, 60 * MS));
}

TEST(steady_waits_are_none_while_the_browser_recovers)
{
    assert_false(is_queued(0, -60 * MS));
}
