/* Has a node served anybody since it came back without its data? The primary is killed at 3 s and
   back at 4 s, and is asked from 5 s on. A request is due every 100 ms. */
#include "unit/measure/journal_builder.h"
#include "unit/test.h"

/* So many of the 30 answers before the fault are 404, and the primary's later ones have that
 * status. */
static bool is_shunned(nanos refusals, uint16_t status, bool says_what_is_right)
{
    struct rule early = builder_status(404);
    struct rule later = builder_status(status);

    builder_init(10, 8 * S);
    builder.mix[MIX_GET].right.given = says_what_is_right;
    uint32_t fault = builder_fault(FAULT_KILL, 1U << PRIMARY, 3 * S, 4 * S);
    builder.faults[fault].parameters.data = DATA_LOST;
    early.from = 0;
    early.to = refusals * 100 * MS;
    builder_rule(early);
    builder_answer(3 * S, 5 * S, BACKUP_1, 2 * MS);
    later.from = 5 * S;
    later.to = 8 * S;
    builder_rule(later);
    builder_traffic();
    return builder_measure()->faults[0].was_shunned;
}

TEST(refusals_are_service_only_where_half_of_the_answers_had_been_refusals)
{
    assert_false(is_shunned(0, 200, false));
    assert_true(is_shunned(0, 404, false));
    assert_true(is_shunned(10, 404, false));
    assert_false(is_shunned(20, 404, false));
}

TEST(a_request_that_failed_vouches_for_no_node)
{
    assert_true(is_shunned(20, 503, false));
    assert_true(is_shunned(20, 404, true));
}

TEST(answers_that_were_always_garbled_excuse_no_hollow_ones)
{
    for (int is_hollow = 0; is_hollow <= 1; is_hollow++) {
        struct rule garbled = builder_status(200);
        struct rule hollow = builder_held(5 * S, 8 * S, PRIMARY, 0);
        builder_init(10, 8 * S);
        uint32_t fault = builder_fault(FAULT_KILL, 1U << PRIMARY, 3 * S, 4 * S);
        builder.faults[fault].parameters.data = DATA_LOST;
        builder_answer(3 * S, 5 * S, BACKUP_1, 2 * MS);
        hollow.answer.flags = ANSWER_TOLD | ANSWER_HOLLOW;
        if (is_hollow) {
            builder_rule(hollow);
        }
        garbled.from = 0;
        garbled.to = 8 * S;
        garbled.answer.flaws = 1U << JSON_GARBLED;
        builder_rule(garbled);
        builder_traffic();
        assert_int_equal(builder_measure()->faults[0].was_shunned, is_hollow);
    }
}
