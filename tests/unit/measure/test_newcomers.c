/* Questions on new connections, beside callers who keep theirs. */
#include "unit/measure/journal_builder.h"
#include "unit/test.h"

static void come_anew(nanos at, bool is_served)
{
    builder_event((struct event){.at = at,
                                 .node = PRIMARY,
                                 .kind = EVENT_ASKED,
                                 .asked = {.end = at + MS,
                                           .status = is_served ? 200 : 0,
                                           .outcome = is_served ? OUTCOME_ANSWER : OUTCOME_RESET,
                                           .right = is_served}});
}

TEST(a_newcomer_who_fails_after_the_last_request_leaves_the_door_closed)
{
    for (int is_served = 0; is_served <= 1; is_served++) {
        builder_init(10, 3 * S);
        builder.nodes[PRIMARY].kind = NODE_EXTERNAL;
        builder.mix[MIX_GET].node = builder.nodes[PRIMARY].name;
        builder.scenario.client.profile = PROFILE_NONE;
        builder.scenario.client.keepalive = true;
        builder_traffic();
        come_anew(2450 * MS, true);
        come_anew(2950 * MS, is_served);
        assert_int_equal(builder_measure()->is_closed_at_end, !is_served);
    }
}
