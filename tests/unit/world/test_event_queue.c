/* Tests the queue in which the world's events wait for the engine. */
#include "world/fault/event_queue.h"

#include "unit/test.h"

static struct event_queue seen;

static int set_up(void **state)
{
    (void)state;
    event_queue_init(&seen, &test_arena);
    return 0;
}

static void add(nanos at, struct world_event event)
{
    event.at = at;
    event_queue_add(&seen, &event);
}

static void add_end(nanos at, uint32_t attempt)
{
    add(at, (struct world_event){.kind = WORLD_EVENT_ATTEMPT_ENDED,
                                 .attempt = {.ref = {.id = attempt}, .sent = true}});
}

static nanos taken(void)
{
    struct world_event event;
    return event_queue_take(&seen, &event) ? event.at : -1;
}

/* The queue grows while some events are taken, and begins anew once all are. */
TEST(they_come_out_as_they_went_in)
{
    nanos next = 0;
    for (nanos at = 0; at < 1000; at++) {
        add_end(at, (uint32_t)at);
        if (at % 3 == 0) {
            assert_int_equal(taken(), next++);
        }
    }
    while (next < 1000) {
        assert_int_equal(taken(), next++);
    }
    assert_int_equal(taken(), -1);
    add_end(5, 0);
    assert_int_equal(taken(), 5);
    assert_int_equal(seen.end, 1);
}

TEST(a_cancelled_attempt_is_never_told)
{
    bool sent = false;
    add_end(1, 7);
    add(2, (struct world_event){.kind = WORLD_EVENT_HEADERS, .attempt = {.ref = {.id = 8}}});
    add_end(3, 8);
    /* This event has the same bytes, but another kind. */
    add(4, (struct world_event){.kind = WORLD_EVENT_NODE, .attempt = {.ref = {.id = 8}}});
    assert_true(event_queue_forget_attempt(&seen, (struct attempt_ref){.id = 8}, &sent));
    assert_true(sent);
    assert_false(event_queue_forget_attempt(&seen, (struct attempt_ref){.id = 8}, &sent));
    assert_int_equal(taken(), 1);
    assert_int_equal(taken(), 4);
    assert_int_equal(taken(), -1);
}

/* An attempt has not ended when only its headers came. */
TEST(an_attempt_under_way_has_not_ended)
{
    bool sent = false;
    add(1, (struct world_event){.kind = WORLD_EVENT_HEADERS, .attempt = {.ref = {.id = 8}}});
    assert_false(event_queue_forget_attempt(&seen, (struct attempt_ref){.id = 8}, &sent));
    assert_int_equal(taken(), -1);
}

TEST(a_closed_stream_is_never_told)
{
    const struct stream_ref closed = {.id = 5};
    add(1, (struct world_event){.kind = WORLD_EVENT_STREAM_OPENED, .stream = {.ref = closed}});
    add(2, (struct world_event){.kind = WORLD_EVENT_STREAM_EVENT, .stream = {.ref = {.id = 6}}});
    assert_false(event_queue_forget_stream(&seen, closed));
    add(3, (struct world_event){.kind = WORLD_EVENT_STREAM_ENDED, .stream = {.ref = closed}});
    add(4, (struct world_event){.kind = WORLD_EVENT_ATTEMPT_ENDED, .stream = {.ref = closed}});
    assert_true(event_queue_forget_stream(&seen, closed));
    assert_int_equal(taken(), 2);
    assert_int_equal(taken(), 4);
    assert_int_equal(taken(), -1);
}

EACH_TEST(set_up, nullptr)
