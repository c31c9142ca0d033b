/* Was a caller served? What the entries of the mix call right, redirects that lead nowhere, and
   half answers that look whole. 200 requests a second. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

static const struct right_answer ok_only = {.given = true, .statuses = {200}, .status_count = 1};
static const struct right_answer missing = {.given = true, .statuses = {404}, .status_count = 1};
static const struct right_answer moved = {.given = true, .statuses = {200, 307}, .status_count = 2};
static const struct right_answer has_text = {.given = true, .has = "total"};

enum fate { SERVED, ANSWERED, FAILED, UNJUDGED };

static enum fate fate_of(const struct request_record *record)
{
    assert_int_equal(record->success + record->answered_4xx + record->failed + record->cancelled,
                     1);
    if (record->unjudged) {
        assert_true(record->success);
        return UNJUDGED;
    }
    return record->success ? SERVED : record->answered_4xx ? ANSWERED : FAILED;
}

TEST(an_entry_says_what_is_right)
{
    static const struct {
        const struct right_answer *right;
        uint16_t status;
        enum body_judgement body;
        enum fate fate;
    } cases[] = {
        {nullptr, 200, BODY_UNJUDGED, SERVED},   {nullptr, 204, BODY_UNJUDGED, SERVED},
        {nullptr, 302, BODY_UNJUDGED, FAILED},   {nullptr, 304, BODY_UNJUDGED, FAILED},
        {nullptr, 404, BODY_UNJUDGED, ANSWERED}, {nullptr, 429, BODY_UNJUDGED, ANSWERED},
        {nullptr, 503, BODY_UNJUDGED, FAILED},   {&ok_only, 200, BODY_UNJUDGED, SERVED},
        {&ok_only, 204, BODY_UNJUDGED, FAILED},  {&ok_only, 302, BODY_UNJUDGED, FAILED},
        {&ok_only, 404, BODY_UNJUDGED, FAILED},  {&missing, 404, BODY_UNJUDGED, SERVED},
        {&missing, 200, BODY_UNJUDGED, FAILED},  {&moved, 307, BODY_UNJUDGED, SERVED},
        {&moved, 302, BODY_UNJUDGED, FAILED},    {&has_text, 200, BODY_RIGHT, SERVED},
        {&has_text, 201, BODY_RIGHT, SERVED},    {&has_text, 200, BODY_WRONG, FAILED},
        {&has_text, 404, BODY_RIGHT, FAILED},    {&has_text, 200, BODY_UNJUDGED, UNJUDGED},
        {&has_text, 503, BODY_UNJUDGED, FAILED},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct rule rule = builder_status(cases[i].status);

        builder_init(200, 1 * S);
        rule.answer.body = cases[i].body;
        if (cases[i].right != nullptr) {
            builder.mix[MIX_GET].right = *cases[i].right;
        }
        builder_request(0, MIX_GET, &rule);
        const struct measurement *measured = builder_measure();

        assert_int_equal(fate_of(&measured->requests[0]), cases[i].fate);
    }
}

/* From 2 s to 4 s the primary answers 404. Only where that is called wrong have callers failed, and
   was it unable: with both others gone nobody could serve them, and nothing of it was avoidable. */
TEST(what_is_not_right_disturbs)
{
    static const struct {
        const struct right_answer *right;
        unsigned also;
        int64_t answered, failed, unavoidable;
    } cases[] = {
        {nullptr, 0, 400, 0, 0},
        {&ok_only, 0, 0, 400, 0},
        {&ok_only, 1 << BACKUP_1 | 1 << BACKUP_2, 0, 0, 400},
        {nullptr, 1 << BACKUP_1 | 1 << BACKUP_2, 400, 0, 0},
        {&missing, 1 << BACKUP_1 | 1 << BACKUP_2, 0, 1600, 0},
    };

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct rule wrong = builder_status(404);

        builder_init(200, 10 * S);
        wrong.from = 2 * S;
        wrong.to = 4 * S;
        builder_rule(wrong);
        uint32_t fault = builder_fault(FAULT_RESPOND, 1 << PRIMARY, 2 * S, 4 * S);
        builder.faults[fault].parameters.statuses[0] = 404;
        builder.faults[fault].parameters.status_count = 1;
        if (cases[i].also != 0) {
            builder_fault(FAULT_KILL, cases[i].also, 2 * S, 4 * S);
        }
        if (cases[i].right != nullptr) {
            builder.mix[MIX_GET].right = *cases[i].right;
        }
        builder_traffic();
        const struct measurement *measured = builder_measure();

        ASSERT_VALUE(measured->metrics[METRIC_ANSWERED_4XX], cases[i].answered);
        ASSERT_VALUE(measured->metrics[METRIC_FAILED_REQUESTS], cases[i].failed);
        ASSERT_VALUE(measured->metrics[METRIC_UNAVOIDABLE], cases[i].unavoidable);
    }
}

static struct rule redirect(nanos from, nanos to, uint16_t by, uint16_t leads_to)
{
    return (struct rule){.from = from,
                         .to = to,
                         .node = by,
                         .status = 307,
                         .outcome = OUTCOME_ANSWER,
                         .after = 2 * MS,
                         .answer = {.flags = ANSWER_TOLD | ANSWER_LEADS_ON,
                                    .leads_to = leads_to & ANSWER_LEADS_TO_MASK}};
}

/* backup-1 sends everybody to the primary, which is killed from 2 s to 4 s. */
TEST(a_redirect_to_a_dead_node_has_failed)
{
    builder_init(200, 10 * S);
    builder.mix[MIX_GET].right = moved;
    builder_fault(FAULT_KILL, 1 << PRIMARY, 2 * S, 4 * S);
    builder_rule(redirect(1 * S, 5 * S, BACKUP_1, PRIMARY));
    builder_traffic();
    const struct measurement *measured = builder_measure();

    /* Answers come 2 ms after they were due, at 0, 5, 10 ms ... */
    ASSERT_VALUE(measured->metrics[METRIC_FAILED_REQUESTS], 400);
    ASSERT_VALUE(measured->metrics[METRIC_SUCCESSES], 1600);
}

/* Two nodes that know no leader send callers to each other; one that sends them on to another path
   of its own, or to a node that answers, serves them. */
TEST(a_redirect_in_a_circle_has_failed)
{
    builder_init(200, 6 * S);
    builder.mix[MIX_GET].right = moved;
    struct rule there = redirect(1 * S, 2 * S, BACKUP_1, BACKUP_2);
    there.every = 2;
    builder_rule(there);
    builder_rule(redirect(1 * S, 2 * S, BACKUP_2, BACKUP_1));
    builder_rule(redirect(3 * S, 4 * S, PRIMARY, PRIMARY));
    builder_rule(redirect(4 * S, 5 * S, BACKUP_1, PRIMARY)); /* it redirected last */
    builder_answer(5 * S, 5005 * MS, PRIMARY, 2 * MS);
    builder_rule(redirect(5005 * MS, 6 * S, BACKUP_1, PRIMARY));
    builder_traffic();
    const struct measurement *measured = builder_measure();

    /* The first of 200 in a circle: backup-2 had not redirected anybody so far. */
    ASSERT_VALUE(measured->metrics[METRIC_FAILED_REQUESTS], 199 + 200);
}

/* backup-1 sends all callers to backup-2, whom nobody asks but the harness, at 2 s. */
TEST(a_node_that_only_the_harness_asks)
{
    static const struct {
        uint16_t status;
        int64_t failed;
    } cases[] = {{200, 0}, {307, 200}, {0, 0}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        builder_init(200, 3 * S);
        builder.mix[MIX_GET].right = moved;
        builder_rule(redirect(1 * S, 3 * S, BACKUP_1, BACKUP_2));
        builder_traffic();
        builder_event((struct event){.at = 2 * S - 1 * MS,
                                     .node = BACKUP_2,
                                     .kind = EVENT_ASKED,
                                     .asked = {.end = 2 * S,
                                               .status = cases[i].status,
                                               .outcome = OUTCOME_ANSWER,
                                               .right = true}});
        ASSERT_VALUE(builder_measure()->metrics[METRIC_FAILED_REQUESTS], cases[i].failed);
    }
}

/* Pages without a length that take 200 ms; the primary is killed at 2 s while 40 are under way. */
static struct rule page(nanos from, nanos to, uint64_t body_hash)
{
    return (struct rule){.from = from,
                         .to = to,
                         .node = PRIMARY,
                         .status = 200,
                         .outcome = OUTCOME_ANSWER,
                         .after = 200 * MS,
                         .answer = {.flags = ANSWER_TOLD | ANSWER_OPEN_ENDED},
                         .body_hash = body_hash};
}

static struct rule cut_page(uint64_t body_hash)
{
    struct rule rule = page(1800 * MS, 2 * S, body_hash);

    rule.after = 0;
    rule.at_least = 2 * S;
    return rule;
}

static int64_t failed_pages(uint64_t cut_hash, uint8_t flags, enum fault_kind kind, unsigned mask)
{
    struct rule cut = cut_page(cut_hash);

    builder_init(200, 6 * S);
    cut.answer.flags = flags;
    builder_rule(page(0, 1800 * MS, 1));
    builder_rule(cut);
    builder_answer(2 * S, 6 * S, BACKUP_1, 2 * MS);
    builder_fault(kind, mask, 2 * S, 4 * S);
    builder_traffic();
    int64_t failed = builder_measure()->metrics[METRIC_FAILED_REQUESTS].value;
    return failed;
}

TEST(half_a_page_has_failed)
{
    const uint8_t open = ANSWER_TOLD | ANSWER_OPEN_ENDED;

    assert_int_equal(failed_pages(2, open, FAULT_KILL, 1 << PRIMARY), 40);
    assert_int_equal(failed_pages(2, open, FAULT_RESET, 1 << PRIMARY), 40);
    assert_int_equal(failed_pages(1, open, FAULT_KILL, 1 << PRIMARY), 0); /* came whole before */
    assert_int_equal(failed_pages(2, ANSWER_TOLD, FAULT_KILL, 1 << PRIMARY), 0); /* has a length */
    assert_int_equal(failed_pages(2, open, FAULT_KILL, 1 << BACKUP_2), 0);
    assert_int_equal(failed_pages(2, open, FAULT_DELAY, 1 << PRIMARY), 0);
}

/* A server that drains finishes its pages and exits at 3 s; one that ends at once cuts them. */
TEST(a_server_that_ends_cuts_what_is_under_way)
{
    static const struct {
        nanos exit;
        int64_t failed;
    } cases[] = {{3 * S, 0}, {2 * S, 40}, {2 * S + 3 * MS, 40}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        builder_init(200, 6 * S);
        builder_rule(page(0, 1800 * MS, 1));
        builder_rule(cut_page(2));
        builder_answer(2 * S, 6 * S, BACKUP_1, 2 * MS);
        builder_fault(FAULT_TERMINATE, 1 << PRIMARY, 1990 * MS, 4 * S);
        builder_event((struct event){
            .at = cases[i].exit,
            .node = PRIMARY,
            .kind = EVENT_NODE,
            .node_change = {.why = "terminated", .state = NODE_STATE_EXITED, .planned = true}});
        builder_traffic();
        const struct measurement *measured = builder_measure();

        ASSERT_VALUE(measured->metrics[METRIC_FAILED_REQUESTS], cases[i].failed);
    }
}
