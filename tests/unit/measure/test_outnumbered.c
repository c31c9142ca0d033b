/* Successes beyond the answers of the nodes, behind a load balancer that drops the numbers of
   requests. One is due every 10 ms and takes 4 ms. A node dies at 1 s. */
#include "unit/measure/journal_builder.h"
#include "unit/test.h"

#define STRUCK (1 * S)

struct outnumbering {
    nanos duration;
    nanos excused_from;
    size_t excuses;  /* So many callers in a row get a 200 while their node says 500. */
    bool has_checks; /* A health check is answered between any two requests. */
    bool prefetches; /* Each answer comes before its request is due. */
    bool has_stub, has_tls;
    size_t made_up;
};

static void overhear(nanos at, uint16_t status)
{
    builder_event((struct event){.at = at,
                                 .node = BACKUP_1,
                                 .kind = EVENT_ANSWERED,
                                 .arrived = {.request = REQUEST_NONE, .status = status}});
}

static void check_cases(const struct outnumbering *cases, size_t count)
{
    const struct rule success = {
        .node = NODE_NONE, .status = 200, .outcome = OUTCOME_ANSWER, .after = 4 * MS};

    for (const struct outnumbering *it = cases; it < cases + count; it++) {
        size_t excuses = it->excuses;
        size_t made_up = 0;

        builder_init(100, it->duration);
        builder.scenario.client.profile = PROFILE_DIRECT;
        builder.nodes[PRIMARY].kind = builder.nodes[BACKUP_1].kind = NODE_COMMAND;
        builder.nodes[BACKUP_2].kind = it->has_stub ? NODE_STUB : NODE_COMMAND;
        builder.nodes[BACKUP_2].url.is_tls = it->has_tls;
        builder_fault(FAULT_KILL, 1U << PRIMARY, STRUCK, NANOS_NEVER);
        for (nanos due = 0; due < it->duration; due += builder_interval()) {
            bool is_excused = due >= it->excused_from && excuses > 0;
            excuses -= is_excused;
            builder_request(due, MIX_GET, &success);
            overhear(due + (it->prefetches ? -2 : 2) * MS, is_excused ? 500 : 200);
            if (it->has_checks) {
                overhear(due + 7 * MS, 200);
            }
        }
        const struct measurement *measured = builder_measure();
        for (size_t i = 0; i < measured->request_count; i++) {
            made_up += measured->requests[i].made_up;
        }
        assert_int_equal(made_up, it->made_up);
    }
}

TEST(it_takes_five_and_over_one_in_a_hundred)
{
    static const struct outnumbering cases[] = {
        {3 * S, 2 * S, .excuses = 4, .made_up = 0},
        {3 * S, 2 * S, .excuses = 5, .made_up = 5},
        {7 * S, 2 * S, .excuses = 6, .made_up = 0},
        {7 * S, 2 * S, .excuses = 7, .made_up = 7},
    };

    check_cases(cases, sizeof cases / sizeof cases[0]);
}

TEST(an_answer_between_two_requests_is_for_neither)
{
    check_cases(
        &(struct outnumbering){3 * S, 2 * S, .excuses = 9, .has_checks = true, .made_up = 9}, 1);
}

/* The first caller since the fault counts too, as its answer came before that. */
TEST(answers_that_are_always_fetched_ahead_are_still_counted)
{
    check_cases(
        &(struct outnumbering){3 * S, 2 * S, .excuses = 9, .prefetches = true, .made_up = 10}, 1);
}

TEST(nothing_is_counted_where_answers_may_have_gone_unheard)
{
    static const struct outnumbering cases[] = {
        {3 * S, 2 * S, .excuses = 9, .has_stub = true},
        {3 * S, 2 * S, .excuses = 9, .has_tls = true},
        {3 * S, STRUCK - 10 * MS, .excuses = 9}, /* One was missing before the fault. */
    };

    check_cases(cases, sizeof cases / sizeof cases[0]);
}
