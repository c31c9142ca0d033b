/* Acknowledged writes are read back from toy nodes in virtual time, which hold what they took. */
#include "unit/engine/agenda.h"
#include "unit/engine/stage.h"
#include "unit/test.h"

#include "core/measure/measure.h"

#include <signal.h>

#define REQUESTS_MAX 1024

struct toy {
    struct agenda agenda;
    bool holds[REQUESTS_MAX]; /* Readers find these, whichever node they ask. */
    bool is_deaf[3];          /* These nodes give readers no answer. */
    bool refuses[3];          /* These nodes take no write. */
    uint32_t reads;
    bool lacks[3]; /* These nodes say 404 to readers. */
    bool never_starts;
    bool stutters;            /* No node answers the first question about a write. */
    uint32_t drops_below;     /* The first node gives no answer about earlier writes. */
    bool holds_zero;          /* What readers find is 0. */
    bool asked[REQUESTS_MAX]; /* These writes were asked about before. */
    uint32_t out, out_most;   /* So many reads are under way, now and at most. */
    uint32_t released;        /* Counts the releases; reads come only after one. */
    nanos interrupt_at;
};

static struct toy toy;

static void later(nanos at, struct world_event event)
{
    agenda_later(&toy.agenda, at, event);
}

static void toy_start_clock(struct world *world, nanos lead)
{
    agenda_start_clock(world, lead);
    if (toy.interrupt_at != 0) {
        later(toy.interrupt_at, (struct world_event){.kind = WORLD_EVENT_INTERRUPT,
                                                     .node = NODE_NONE,
                                                     .signal = SIGINT});
    }
}

static bool toy_next(struct world *world, struct world_event *ret)
{
    if (!agenda_next(world, ret)) {
        return false;
    }
    toy.out -= ret->kind == WORLD_EVENT_LOOKED_UP;
    return true;
}

static nanos toy_start_attempt(struct world *world, const struct world_attempt *attempt)
{
    (void)world;
    bool refuses = toy.refuses[attempt->node];
    assert_true(attempt->request < REQUESTS_MAX);
    toy.holds[attempt->request] = !refuses;
    later(toy.agenda.now + NANOS_PER_MS,
          (struct world_event){.kind = WORLD_EVENT_ATTEMPT_ENDED,
                               .node = attempt->node,
                               .attempt = {.ref = attempt->ref,
                                           .request = attempt->request,
                                           .client = attempt->client,
                                           .status = refuses ? 503 : 200,
                                           .outcome = OUTCOME_ANSWER,
                                           .sent = true}});
    return toy.agenda.now;
}

static bool toy_cancel_attempt(struct world *world, uint16_t client, struct attempt_ref ref)
{
    (void)world;
    (void)client;
    (void)ref;
    return true;
}

static void toy_release(struct world *world)
{
    (void)world;
    assert_int_equal(toy.reads, 0);
    toy.released++;
}

static bool toy_is_restarting(struct world *world)
{
    (void)world;
    return toy.never_starts;
}

static void toy_look_up(struct world *world, const struct world_lookup *lookup)
{
    bool deaf = toy.is_deaf[lookup->node] || (toy.stutters && !toy.asked[lookup->request]) ||
                (lookup->node == 0 && lookup->request < toy.drops_below);
    bool found = !deaf && toy.holds[lookup->request];
    (void)world;
    toy.asked[lookup->request] = true;
    toy.reads++;
    toy.out++;
    toy.out_most = toy.out > toy.out_most ? toy.out : toy.out_most;
    later(deaf ? lookup->limit : toy.agenda.now + NANOS_PER_MS,
          (struct world_event){.kind = WORLD_EVENT_LOOKED_UP,
                               .node = lookup->node,
                               .looked_up = {.value = found ? "1" : "0",
                                             .holds = found && !toy.holds_zero,
                                             .lookup = lookup->lookup,
                                             .status = deaf                      ? 0
                                                       : toy.lacks[lookup->node] ? 404
                                                                                 : 200}});
}

static const struct world_ops toy_ops = {
    .prepare = agenda_prepare,
    .start_clock = toy_start_clock,
    .now = agenda_now,
    .wait = agenda_wait,
    .next = toy_next,
    .start_attempt = toy_start_attempt,
    .cancel_attempt = toy_cancel_attempt,
    .look_up = toy_look_up,
    .release = toy_release,
    .is_restarting = toy_is_restarting,
    .finish = agenda_finish,
};

/* ---- 100 writes in 1 s to the first of three nodes, each told from the others ---- */

static struct scenario_node nodes[] = {{.name = "a"}, {.name = "b"}, {.name = "c"}};
static struct traffic_request request;

static int set_up(void **state)
{
    toy = (struct toy){.agenda = {.world = {.ops = &toy_ops}}};
    request = (struct traffic_request){
        .method = METHOD_POST, .path = "/", .body = "{\"n\": $(request)}", .weight = 1};
    stage.scenario = (struct scenario){
        .name = "toy",
        .duration = NANOS_PER_S,
        .nodes = nodes,
        .node_count = 3,
        .process_count = 3,
        .client = {.profile = PROFILE_NONE,
                   .request_deadline = NANOS_PER_S,
                   .attempt_timeout = NANOS_PER_S,
                   .connect_timeout = NANOS_NEVER,
                   .retry_attempts = 1,
                   .instances = 1},
        .traffic = {.rate_micro = UINT64_C(100) * 1000000,
                    .slow = NANOS_PER_S,
                    .max_in_flight = 64,
                    .requests = &request,
                    .request_count = 1,
                    .weight_total = 1},
        .verify = {.question = {.path = "/$(request)", .field = "count"}, .enabled = true},
    };
    return stage_set_up(state);
}

static int run(void)
{
    return stage_run(&toy.agenda.world);
}

/* Counts among the writes that were made. The last question is about one that never was. */
static size_t count_verified(bool found, bool known)
{
    size_t count = 0;
    for (size_t i = 0; i < stage.journal.count; i++) {
        const struct event *event = journal_at(&stage.journal, i);
        count += event->kind == EVENT_VERIFIED &&
                 event->verified.request < scenario_request_count(&stage.scenario) &&
                 event->verified.found == found && (event->verified.status != 0) == known;
    }
    return count;
}

static struct figure lost(void)
{
    struct arena scratch;
    struct measurement measurement;
    arena_init(&scratch, 0);
    measure(&stage.arena, &scratch, &stage.scenario, &stage.journal, &measurement);
    arena_done(&scratch);
    return measurement.metrics[METRIC_LOST];
}

TEST(all_writes_are_there)
{
    assert_int_equal(run(), 0);
    assert_int_equal(count_verified(true, true), 100);
    assert_int_equal(toy.reads, 102); /* with the trial, and the write that never was */
    /* Only a few reads run at once, as a listener's queue may be short. */
    assert_in_range(toy.out_most, 2, 8);
    assert_int_equal(toy.released, 1);
    assert_int_equal(lost().state, FIGURE_VALUE);
    assert_int_equal(lost().value, 0);
}

/* Plays a node that acknowledges writes which no node holds afterwards. */
static nanos forgets(struct world *world, const struct world_attempt *attempt)
{
    nanos started = toy_start_attempt(world, attempt);
    toy.holds[attempt->request] = attempt->request % 10 != 0;
    return started;
}

TEST(writes_that_are_not_found_are_lost)
{
    struct world_ops ops = toy_ops;
    ops.start_attempt = forgets;
    toy.agenda.world.ops = &ops;
    run();
    assert_int_equal(count_verified(true, true), 90);
    assert_int_equal(count_verified(false, true), 10);
    assert_int_equal(lost().value, 10);
}

TEST(a_node_without_an_answer_is_made_up_for)
{
    toy.is_deaf[1] = true;
    run();
    assert_int_equal(count_verified(true, true), 100);
    assert_true(toy.reads > 100);
    assert_int_equal(lost().value, 0);
}

/* Only the serving node counts; the others may have the write or lack it. */
TEST(what_the_serving_node_lacks_is_lost)
{
    toy.lacks[0] = true;
    run();
    assert_int_equal(lost().value, 100);
}

TEST(what_the_others_lack_is_there)
{
    toy.lacks[1] = toy.lacks[2] = true;
    run();
    assert_int_equal(lost().value, 0);
}

/* These nodes find whatever they are asked for, even what nobody wrote. */
TEST(nodes_that_find_anything_prove_nothing)
{
    toy.holds[scenario_request_count(&stage.scenario)] = true;
    run();
    assert_int_equal(count_verified(true, true), 100);
    assert_int_equal(lost().state, FIGURE_ABSENT);
}

/* The record exists, but holds nothing. */
TEST(what_holds_nothing_is_lost)
{
    toy.holds_zero = true;
    run();
    assert_int_equal(count_verified(false, true), 100);
    assert_int_equal(lost().value, 100);
}

/* The node misses the first question, like one whose listener has a short queue. */
TEST(the_only_node_is_asked_once_more)
{
    stage.scenario.node_count = stage.scenario.process_count = 1;
    toy.stutters = true;
    run();
    assert_int_equal(count_verified(true, true), 100);
    assert_int_equal(toy.reads, 202);
}

/* Otherwise each write would cost a whole timeout at that node. */
TEST(a_node_known_as_deaf_is_not_asked_first)
{
    toy.is_deaf[0] = true;
    run();
    assert_int_equal(count_verified(true, true), 100);
    assert_in_range(toy.reads, 103, 110);
}

TEST(nobody_vouches_for_a_serving_node_that_drops_the_questions_for_what_it_lacks)
{
    toy.drops_below = 40;
    run();
    assert_int_equal(lost().state, FIGURE_ABSENT);
}

TEST(without_any_answer_nobody_knows)
{
    toy.is_deaf[0] = toy.is_deaf[1] = toy.is_deaf[2] = true;
    run();
    assert_int_equal(count_verified(true, true), 0);
    assert_true(count_verified(false, false) > 0);
    assert_int_equal(lost().state, FIGURE_ABSENT);
}

/* There are more writes than silent nodes can be asked about in a minute. The check ends all the
   same. */
TEST(a_node_that_starts_for_over_a_minute_leaves_a_doubt)
{
    size_t doubts = 0;

    toy.never_starts = true;
    run();
    for (size_t i = 0; i < stage.journal.count; i++) {
        const struct event *event = journal_at(&stage.journal, i);
        doubts += event->kind == EVENT_PROBLEM && event->problem.reason == REASON_NOT_MEASURED;
    }
    assert_int_equal(doubts, 1);
    assert_in_range(toy.agenda.now, 60 * NANOS_PER_S, 70 * NANOS_PER_S);
}

TEST(it_is_given_up_in_the_end)
{
    stage.scenario.duration = 5 * NANOS_PER_S;
    toy.is_deaf[0] = toy.is_deaf[1] = toy.is_deaf[2] = true;
    run();
    assert_in_range(toy.agenda.now, 60 * NANOS_PER_S, 70 * NANOS_PER_S);
    assert_int_equal(lost().state, FIGURE_ABSENT);
}

TEST(what_was_not_acknowledged_is_not_looked_for)
{
    toy.refuses[0] = true;
    run();
    assert_int_equal(toy.reads, 0);
    assert_int_equal(lost().state, FIGURE_ABSENT);
}

TEST(reads_are_not_looked_for)
{
    request = (struct traffic_request){.method = METHOD_GET, .path = "/", .weight = 1};
    run();
    assert_int_equal(toy.reads, 0);
}

TEST(nobody_is_asked_once_the_user_wants_to_stop)
{
    toy.interrupt_at = 500 * NANOS_PER_MS;
    assert_int_equal(run(), SIGINT);
    assert_int_equal(toy.reads, 0);
    assert_int_equal(toy.released, 0);
}

/* If some writes were not checked by then, the result as a whole is unknown. */
TEST(an_interrupt_on_the_way)
{
    toy.interrupt_at = 1001 * NANOS_PER_MS;
    assert_int_equal(run(), SIGINT);
    assert_in_range(toy.reads, 1, 99);
    assert_true(count_verified(false, false) > 0);
    assert_int_equal(lost().state, FIGURE_ABSENT);
}

EACH_TEST(set_up, stage_tear_down)
