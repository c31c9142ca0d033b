/* Callers get other answers than before the first fault, and the scenario does not say what is
   right. 50 requests a second for 10 s; the primary is killed at 2 s, and backup-1 answers from
   then on. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

#include "base/text.h"

#define JSON "application/json"
#define HTML "text/html"

/* An answer, as a client tells it. */
struct answer {
    uint16_t status;
    uint8_t flags;
    const char *type;
    uint32_t length;
};

static const struct answer none = {.status = 0};
static const struct answer json = {200, ANSWER_TOLD, JSON, 900};
static const struct answer missing = {404, ANSWER_TOLD, JSON, 30};

static struct rule rule_of(const struct answer *answer, nanos from, nanos to)
{
    return (struct rule){
        .from = from,
        .to = to,
        .node = from < 2 * S ? PRIMARY : BACKUP_1,
        .status = answer->status,
        .outcome = OUTCOME_ANSWER,
        .after = 2 * MS,
        .answer = {.media_type = answer->type, .length = answer->length, .flags = answer->flags},
    };
}

static const struct answer_change *only_change(const struct measurement *measured)
{
    assert_true(measured->answer_change_count <= 1);
    return measured->answer_change_count == 0 ? nullptr : measured->answer_changes;
}

/* From 2 s to `until` everybody gets `then`; of all others every so many-th gets `honest`. */
struct run {
    const struct answer usual, then, honest;
    nanos until;
    uint32_t every;
    const char *found; /* nullptr: nothing to tell */
    const char *instead_of;
};

static void check(const struct run *run)
{
    builder_init(50, 10 * S);
    builder_fault(FAULT_KILL, 1 << PRIMARY, 2 * S, NANOS_NEVER);
    if (run->then.status != 0) {
        builder_rule(rule_of(&run->then, 2 * S, run->until));
    }
    for (nanos from = 0; run->honest.status != 0 && from <= 2 * S; from += 2 * S) {
        struct rule honest = rule_of(&run->honest, from, from == 0 ? 2 * S : 10 * S);
        honest.every = run->every;
        builder_rule(honest);
    }
    builder_rule(rule_of(&run->usual, 0, 2 * S));
    builder_rule(rule_of(&run->usual, 2 * S, 10 * S));
    builder_traffic();
    const struct answer_change *change = only_change(builder_measure());

    if (run->found == nullptr) {
        assert_null(change);
    } else {
        assert_non_null(change);
        assert_string_equal(change->found, run->found);
        assert_string_equal(change->usual, run->instead_of);
        assert_int_equal(change->answers, 400);
        assert_int_equal(change->status, run->then.status);
        assert_int_equal(change->usual_status, run->usual.status);
        assert_true(change->count >= (uint64_t)builder_due(2 * S, run->until));
    }
}

TEST(another_status_is_told)
{
    static const struct answer only_status = {.status = 200};
    const struct run runs[] = {
        {json, missing, none, 10 * S, 0, "404", "200"},
        {json, missing, none, 2200 * MS, 0, "404", "200"},  /* ten of them, then all is well */
        {json, missing, missing, 10 * S, 10, "404", "200"}, /* one in ten was missing before */
        {json, {429, ANSWER_TOLD, JSON, 30}, none, 10 * S, 0, "429", "200"},
        {json, {204, ANSWER_TOLD | ANSWER_HOLLOW, nullptr, 0}, none, 10 * S, 0, "204", "200"},
        {only_status, {.status = 401}, none, 10 * S, 0, "401", "200"},
        {{201, ANSWER_TOLD, JSON, 90}, json, none, 10 * S, 0, "200", "201"},
    };

    for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++) {
        check(&runs[i]);
    }
}

TEST(another_body_is_told)
{
    static const struct answer only_status = {.status = 200};
    static const char little[] = "200 with next to nothing in it";
    const struct run runs[] = {
        {json, {200, ANSWER_TOLD | ANSWER_HOLLOW, JSON, 2}, none, 10 * S, 0, little, "200"},
        {json, {200, ANSWER_TOLD, JSON, 89}, none, 10 * S, 0, little, "200"},
        {only_status, {200, ANSWER_HOLLOW, nullptr, 0}, none, 10 * S, 0, little, "200"},
        {json, {200, ANSWER_TOLD, HTML, 900}, none, 10 * S, 0, "200 " HTML, "200 " JSON},
        {json, {200, ANSWER_TOLD, HTML, 900}, missing, 3 * S, 20, "200 " HTML, "200 " JSON},
        {json,
         {200, ANSWER_TOLD, nullptr, 900},
         none,
         10 * S,
         0,
         "200 without a type",
         "200 " JSON},
    };

    for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++) {
        check(&runs[i]);
    }
}

TEST(honest_answers_are_left_alone)
{
    static const struct answer empty = {200, ANSWER_TOLD | ANSWER_HOLLOW, JSON, 2};
    static const struct answer packed = {200, ANSWER_TOLD | ANSWER_ENCODED, JSON, 60};
    const struct run runs[] = {
        {json, none, none, 0, 0, nullptr, nullptr},
        {json, none, missing, 0, 10, nullptr, nullptr},
        {json, none, missing, 0, 100, nullptr, nullptr},
        {json, none, missing, 0, 300, nullptr, nullptr},       /* one before, one since */
        {json, missing, none, 2020 * MS, 0, nullptr, nullptr}, /* one alone, and none before */
        {json, none, empty, 0, 7, nullptr, nullptr},           /* searches without a result */
        {json, {200, ANSWER_TOLD, JSON, 90}, none, 10 * S, 0, nullptr, nullptr}, /* shorter, and
                                                                                    right */
        {json, packed, none, 10 * S, 0, nullptr, nullptr},
        {missing, json, none, 10 * S, 0, nullptr, nullptr}, /* it has come into being */
        {empty, json, none, 10 * S, 0, nullptr, nullptr},
    };

    for (size_t i = 0; i < sizeof runs / sizeof runs[0]; i++) {
        check(&runs[i]);
    }
}

/* Three kinds in turn, none of which is in a row. */
TEST(refusals_count_together)
{
    static const uint16_t statuses[] = {401, 403, 404};

    builder_init(50, 10 * S);
    builder_fault(FAULT_RESPOND, 1 << PRIMARY, 2 * S, 3 * S);
    for (size_t i = 0; i < 15; i++) {
        nanos due = 2 * S + (nanos)i * 20 * MS;
        struct rule rule = builder_status(statuses[i % 3]);
        rule.from = due;
        rule.to = due + 20 * MS;
        builder_rule(rule);
    }
    builder_traffic();
    const struct answer_change *change = only_change(builder_measure());

    assert_non_null(change);
    assert_string_equal(change->found, "401, 403, 404");
    assert_int_equal(change->count, 15);
}

/* What is true of one entry says nothing of another one; what the scenario calls right is not
   asked. */
TEST(each_entry_is_for_itself)
{
    static const struct right_answer right = {.given = true, .statuses = {404}, .status_count = 1};

    for (int given = 0; given < 2; given++) {
        builder_init(50, 10 * S);
        builder_fault(FAULT_KILL, 1 << PRIMARY, 2 * S, NANOS_NEVER);
        if (given == 1) {
            builder.mix[MIX_POST].right = right;
        }
        for (nanos due = -1 * S; due < 10 * S; due += 40 * MS) {
            struct rule get = rule_of(&json, 0, 0);
            struct rule post = rule_of(due < 2 * S && given == 0 ? &json : &missing, 0, 0);
            builder_request(due, MIX_GET, &get);
            builder_request(due + 20 * MS, MIX_POST, &post);
        }
        const struct answer_change *change = only_change(builder_measure());

        assert_int_equal(change == nullptr, given);
        assert_true(change == nullptr || (change->mix == MIX_POST && change->count == 200));
    }
}

/* A typo in the path: nobody ever got what he asked for. */
TEST(an_entry_without_2xx_served_nobody)
{
    static const struct {
        size_t answers;
        bool is_told;
    } cases[] = {{3, false}, {4, true}, {100, true}};

    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        builder_init(50, 10 * S);
        for (size_t k = 0; k < 100; k++) {
            struct rule get = rule_of(&json, 0, 0);
            struct rule post = rule_of(&missing, 0, 0);
            builder_request((nanos)k * 40 * MS, MIX_GET, &get);
            if (k < cases[i].answers) {
                builder_request((nanos)k * 40 * MS + 20 * MS, MIX_POST, &post);
            }
        }
        const struct answer_change *change = only_change(builder_measure());

        assert_int_equal(change != nullptr, cases[i].is_told);
        if (change != nullptr) {
            assert_null(change->usual);
            assert_string_equal(change->found, "404");
            assert_int_equal(change->mix, MIX_POST);
            assert_int_equal(change->count, cases[i].answers);
        }
    }
}
