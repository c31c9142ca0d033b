/* What is known of a simulated answer beside its status: as much as of the real stub's. */
#include "unit/sim/bench.h"

#define NODES                                                                                      \
    "duration: 2000s\n"                                                                            \
    "nodes:\n"                                                                                     \
    "  - {name: primary, port: 8080, stub: {missing: 10%}}\n"                                      \
    "  - {name: backup, port: 8081, stub: {missing: 10%}}\n"                                       \
    "  - {name: sound, port: 8082}\n"
#define TRAFFIC                                                                                    \
    "traffic:\n"                                                                                   \
    "  rate: 10/s\n"                                                                               \
    "  requests:\n"                                                                                \
    "    - {method: GET, path: /api/providers}\n"                                                  \
    "    - {method: HEAD, path: /api/providers}\n"                                                 \
    "    - {method: POST, path: /api/reservations, body: {seat: 1}}\n"                             \
    "    - {method: GET, path: /api/health}\n"                                                     \
    "    - {method: GET, path: /api/reservations/user}\n"                                          \
    "    - {method: OPTIONS, path: /api/providers}\n"

enum { GET, HEAD, POST, HEALTH, EMPTY_LIST, OPTIONS };
enum { PRIMARY, BACKUP, SOUND };
enum { ASKED = 1000 };

static struct bench bench;

TEST(facts)
{
    static const struct {
        size_t mix;
        const char *media_type;
        uint32_t length;
        uint8_t flags;
    } wanted[] = {
        {GET, "application/json", 513, ANSWER_TOLD},
        {HEAD, "application/json", 0, ANSWER_TOLD},
        {EMPTY_LIST, "application/json", 2, ANSWER_TOLD | ANSWER_HOLLOW},
        {OPTIONS, nullptr, 0, ANSWER_TOLD},
    };
    bench_open(&bench, NODES TRAFFIC, 1);
    for (size_t i = 0; i < sizeof wanted / sizeof wanted[0]; i++) {
        const struct world_event *end = bench_answer(&bench, SOUND, wanted[i].mix);
        ASSERT_OUTCOME(end, OUTCOME_ANSWER);
        const struct answer_facts *facts = &end->attempt.answer;
        assert_int_equal(facts->media_type == nullptr, wanted[i].media_type == nullptr);
        if (facts->media_type != nullptr) {
            assert_string_equal(facts->media_type, wanted[i].media_type);
        }
        assert_int_equal(facts->length, wanted[i].length);
        assert_int_equal(facts->flags, wanted[i].flags);
        assert_int_equal(facts->body, BODY_UNJUDGED);
    }
    bench_close(&bench);
}

TEST(corrupt_media_type)
{
    int typed = 0;
    int untyped = 0;
    bench_open(&bench, NODES TRAFFIC "faults: [{at: 1s, corrupt: sound, ratio: 0.2%}]\n", 1);
    bench_apply(&bench, 0, SOUND);
    bench_run(&bench, NANOS_PER_MS);
    for (int i = 0; i < ASKED; i++) {
        const struct world_event *end = bench_answer(&bench, SOUND, GET);
        if (end != nullptr && end->attempt.outcome == OUTCOME_ANSWER) {
            typed += end->attempt.answer.media_type != nullptr;
            untyped += end->attempt.answer.media_type == nullptr;
        }
    }
    assert_true(typed > ASKED / 3);
    assert_true(untyped > ASKED / 50);
    bench_close(&bench);
}

/* The bench numbers requests as they come, from 0. */
static uint32_t count_missing(uint16_t node, size_t mix, bool *ret_missing)
{
    uint32_t count = 0;

    bench_open(&bench, NODES TRAFFIC, 1);
    for (int i = 0; i < ASKED; i++) {
        const struct world_event *end = bench_answer(&bench, node, mix);
        ASSERT_OUTCOME(end, OUTCOME_ANSWER);
        ret_missing[i] = end->attempt.status == 404;
        assert_true(!ret_missing[i] || end->attempt.answer.length == (mix == HEAD ? 0 : 37));
        count += ret_missing[i];
    }
    bench_close(&bench);
    return count;
}

/* An honest 404 is one of the request, not of the node that is asked. */
TEST(missing)
{
    static bool first[ASKED];
    static bool second[ASKED];
    uint32_t count = count_missing(PRIMARY, GET, first);
    assert_true(count > ASKED / 20 && count < ASKED / 5);
    assert_int_equal(count_missing(BACKUP, HEAD, second), count);
    assert_memory_equal(first, second, sizeof first);
    assert_int_equal(count_missing(PRIMARY, POST, first), 0);
    assert_int_equal(count_missing(PRIMARY, HEALTH, first), 0);
    assert_int_equal(count_missing(SOUND, GET, first), 0);
}
