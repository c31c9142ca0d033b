/* Tests the queue in which delayed bytes wait. */
#include "proxy/queue.h"

#include "unit/test.h"

#include <string.h>

static void expect_due(const struct queue *queue, nanos now, const char *text)
{
    const void *data = nullptr;
    size_t size = queue_due(queue, now, &data);

    assert_int_equal(size, strlen(text));
    if (size > 0) {
        assert_memory_equal(data, text, size);
    }
}

TEST(empty)
{
    struct queue queue = {};

    expect_due(&queue, NANOS_NEVER, "");
    assert_int_equal(queue_next(&queue), NANOS_NEVER);
    queue_push(&queue, 5, "", 0);
    assert_int_equal(queue_next(&queue), NANOS_NEVER);
    queue_clear(&queue);
}

TEST(nothing_leaves_before_it_is_due)
{
    struct queue queue = {};

    queue_push(&queue, 10, "first", 5);
    queue_push(&queue, 10, "second", 6);
    queue_push(&queue, 30, "third", 5);
    assert_int_equal(queue_next(&queue), 10);
    expect_due(&queue, 9, "");
    expect_due(&queue, 10, "first");
    queue_sent(&queue, 5);
    expect_due(&queue, 10, "second");
    queue_sent(&queue, 6);
    expect_due(&queue, 29, "");
    assert_int_equal(queue_next(&queue), 30);
    expect_due(&queue, 31, "third");
    queue_clear(&queue);
    assert_int_equal(queue.bytes, 0);
}

TEST(parts_leave_in_order)
{
    struct queue queue = {};

    queue_push(&queue, 1, "abcdef", 6);
    queue_sent(&queue, 2);
    expect_due(&queue, 1, "cdef");
    queue_sent(&queue, 3);
    expect_due(&queue, 1, "f");
    queue_sent(&queue, 1);
    expect_due(&queue, 1, "");
    queue_push(&queue, 2, "g", 1); /* This also works after the queue ran empty. */
    expect_due(&queue, 2, "g");
    queue_clear(&queue);
}

TEST(bytes_count_what_a_chunk_costs)
{
    struct queue queue = {};

    for (int i = 0; i < 100; i++) {
        queue_push(&queue, i, "x", 1);
    }
    assert_true(queue.bytes >= 100 * sizeof(struct chunk));
    for (int i = 0; i < 100; i++) {
        queue_sent(&queue, 1);
    }
    assert_int_equal(queue.bytes, 0);
}
