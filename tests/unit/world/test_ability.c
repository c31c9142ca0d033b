/* Tests when and how programs that end and return are asked whether they serve, and what is
   reported. A server of the test plays them. */
#include "unit/test.h"

#include "raw_server.h"
#include "unit/world/until.h"
#include "world/real/ability.h"

#include <string.h>

#define TOLD_MAX 64

enum { TERMINATE, RESTART, KILL, BLACKHOLE, FAULTS };

static const struct traffic_request plain_mix[] = {
    {.method = METHOD_POST, .path = "/write"},
    {.method = METHOD_GET, .path = "/items/$(request)"},
    {.method = METHOD_GET, .path = "/items"},
};
static const struct traffic_request named_mix[] = {
    {.method = METHOD_GET,
     .path = "/items",
     .right = {.given = true, .statuses = {204, 404}, .status_count = 2}},
};

static struct fixture {
    struct arena arena;
    struct loop *loop;
    struct raw_server server;
    struct scenario_node nodes[2]; /* A program and a stub share a port. */
    struct fault faults[FAULTS];
    struct scenario scenario;
    struct node_places places;
    struct http_client *http;
    struct ability_asker *ability;
    struct world_event told[TOLD_MAX];
    size_t told_count;
    char heard[RAW_REQUEST_MAX];
} fixture;

static void keep(void *context, const struct world_event *event)
{
    (void)context;
    assert_int_equal(event->kind, WORLD_EVENT_ASKED);
    assert_true(fixture.told_count < TOLD_MAX);
    fixture.told[fixture.told_count++] = *event;
}

static int set_up(void **state)
{
    (void)state;
    struct error error = {.text = ""};
    fixture = (struct fixture){
        .faults = {{.kind = FAULT_TERMINATE},
                   {.kind = FAULT_RESTART},
                   {.kind = FAULT_KILL},
                   {.kind = FAULT_BLACKHOLE}},
    };
    arena_init(&fixture.arena, 0);
    fixture.loop = loop_new(&error);
    raw_server_init(&fixture.server, fixture.loop, 16);
    fixture.nodes[0] =
        (struct scenario_node){.name = "a", .kind = NODE_COMMAND, .port = fixture.server.port};
    fixture.nodes[1] = (struct scenario_node){.name = "b", .port = fixture.server.port};
    fixture.scenario = (struct scenario){
        .nodes = fixture.nodes,
        .node_count = 2,
        .process_count = 2,
        .client = {.instances = 1, .keepalive = true},
        .traffic = {.slow = 500 * NANOS_PER_MS, .requests = plain_mix, .request_count = 3},
        .faults = fixture.faults,
        .fault_count = FAULTS,
    };
    return 0;
}

/* A test calls this once the scenario is as it wants it. */
static void open_ability(void)
{
    struct error error = {.text = ""};
    assert_int_equal(node_places_init(&fixture.places, &fixture.scenario, nullptr, false,
                                      &fixture.arena, &error),
                     0);
    const struct http_client_settings http = {.loop = fixture.loop,
                                              .scenario = &fixture.scenario,
                                              .places = &fixture.places,
                                              .report = keep};
    fixture.http = http_client_new(&http, &error);
    assert_non_null(fixture.http);
    const struct ability_settings ability = {.arena = &fixture.arena,
                                             .loop = fixture.loop,
                                             .http = fixture.http,
                                             .scenario = &fixture.scenario,
                                             .places = &fixture.places,
                                             .report = keep};
    fixture.ability = ability_new(&ability);
}

static int tear_down(void **state)
{
    (void)state;
    ability_stop(fixture.ability);
    assert_true(ability_deadline(fixture.ability) == NANOS_NEVER);
    http_client_free(fixture.http);
    raw_server_done(&fixture.server);
    loop_free(fixture.loop);
    arena_done(&fixture.arena);
    return 0;
}

static void turn(nanos until)
{
    nanos limit = nanos_min(until, http_client_deadline(fixture.http));
    (void)loop_wait(fixture.loop, nanos_min(limit, ability_deadline(fixture.ability)));
    http_client_poll(fixture.http, loop_clock());
    ability_poll(fixture.ability, loop_clock());
}

static const struct world_event *await(size_t count)
{
    UNTIL(fixture.told_count >= count);
    return &fixture.told[count - 1];
}

static void settle(void)
{
    nanos limit = loop_clock() + 2 * ABILITY_INTERVAL;
    while (loop_clock() < limit) {
        turn(limit);
    }
}

static void apply(uint32_t fault, uint16_t node)
{
    ability_see(fixture.ability, &(struct world_event){.at = loop_clock(),
                                                       .kind = WORLD_EVENT_FAULT_APPLIED,
                                                       .node = node,
                                                       .fault = {.fault = fault, .was_up = true}});
}

static void exits(uint16_t node)
{
    ability_see(fixture.ability,
                &(struct world_event){.at = loop_clock(),
                                      .kind = WORLD_EVENT_NODE,
                                      .node = node,
                                      .node_change = {.state = NODE_STATE_EXITED}});
}

static void hear(struct raw_connection *connection)
{
    memcpy(fixture.heard, connection->request, sizeof fixture.heard);
    raw_answer(connection);
}

static void expect(size_t number, enum outcome outcome, uint16_t status, bool right)
{
    (void)await(number + 1);
    const struct world_event *told = &fixture.told[number];
    assert_int_equal(told->node, 0);
    assert_int_equal(told->asked.outcome, outcome);
    assert_int_equal(told->asked.status, status);
    assert_int_equal(told->asked.right, right);
    assert_true(told->asked.end >= told->at);
}

TEST(asked_while_it_ends_and_until_it_serves_again)
{
    open_ability();
    fixture.server.serve = hear;
    apply(TERMINATE, 0);
    for (size_t i = 0; i < 3; i++) { /* It drains, and serves all the while. */
        expect(i, OUTCOME_ANSWER, 200, true);
        assert_true(i == 0 || fixture.told[i].at - fixture.told[i - 1].at >= ABILITY_INTERVAL);
    }
    assert_non_null(strstr(fixture.heard, "GET /items HTTP/1.1"));
    assert_null(strstr(fixture.heard, "X-Request-Id"));
    exits(0);
    settle();
    assert_int_equal(fixture.told_count, 3);
    fixture.server.answer = "HTTP/1.1 503 Loading\r\nContent-Length: 0\r\n\r\n";
    ability_started(fixture.ability, 0, loop_clock());
    expect(3, OUTCOME_ANSWER, 503, false);
    expect(4, OUTCOME_ANSWER, 503, false);
    fixture.server.answer = "HTTP/1.1 200 Fine\r\nContent-Length: 0\r\n\r\n";
    while (!fixture.told[fixture.told_count - 1].asked.right) {
        (void)await(fixture.told_count + 1);
    }
    size_t count = fixture.told_count;
    settle();
    assert_int_equal(fixture.told_count, count);
    assert_true(ability_deadline(fixture.ability) == NANOS_NEVER);
}

TEST(a_closed_listener_is_told)
{
    open_ability();
    raw_server_close_listener(&fixture.server);
    apply(RESTART, 0);
    expect(0, OUTCOME_REFUSED, 0, false);
    expect(1, OUTCOME_REFUSED, 0, false);
}

TEST(the_scenario_says_what_is_right)
{
    fixture.scenario.traffic.requests = named_mix;
    fixture.scenario.traffic.request_count = 1;
    open_ability();
    apply(TERMINATE, 0);
    expect(0, OUTCOME_ANSWER, 200, false);
    fixture.server.answer = "HTTP/1.1 404 Nothing\r\nContent-Length: 0\r\n\r\n";
    (void)await(fixture.told_count + 2);
    expect(fixture.told_count - 1, OUTCOME_ANSWER, 404, true);
}

/* If the traffic has only writes, the node's readiness path will do, or a connection. */
TEST(without_a_get_something_else_is_asked)
{
    fixture.scenario.traffic.request_count = 1;
    fixture.nodes[0].ready.http = "/health";
    open_ability();
    fixture.server.serve = hear;
    apply(TERMINATE, 0);
    expect(0, OUTCOME_ANSWER, 200, true);
    assert_non_null(strstr(fixture.heard, "GET /health HTTP/1.1"));
    fixture.nodes[0].ready.http = nullptr;
    (void)await(fixture.told_count + 2);
    expect(fixture.told_count - 1, OUTCOME_ANSWER, 0, true);
    raw_server_close_listener(&fixture.server);
    (void)await(fixture.told_count + 2);
    expect(fixture.told_count - 1, OUTCOME_REFUSED, 0, false);
}

TEST(one_question_at_a_time_for_as_long_as_slow_says)
{
    fixture.scenario.traffic.slow = 3 * ABILITY_INTERVAL;
    open_ability();
    fixture.server.serve = nullptr; /* It hears, and says nothing. */
    apply(TERMINATE, 0);
    expect(0, OUTCOME_TIMEOUT, 0, false);
    assert_true(fixture.told[0].asked.end - fixture.told[0].at >= 3 * ABILITY_INTERVAL);
    assert_int_equal(fixture.server.requests, 1);
    expect(1, OUTCOME_TIMEOUT, 0, false);
}

TEST(a_question_is_let_go)
{
    open_ability();
    fixture.server.serve = nullptr;
    apply(RESTART, 0);
    UNTIL(fixture.server.requests != 0);
    ability_let_go(fixture.ability, 0);
    exits(0);
    UNTIL(fixture.server.ended != 0);
    assert_int_equal(fixture.told_count, 0);
}

/* A question in a blackhole would be one of its hits. */
TEST(nobody_is_asked_in_a_blackhole)
{
    open_ability();
    apply(BLACKHOLE, 0);
    apply(TERMINATE, 0);
    settle();
    assert_int_equal(fixture.server.accepted, 0);
    ability_see(fixture.ability, &(struct world_event){.kind = WORLD_EVENT_FAULT_CLEARED,
                                                       .fault = {.fault = BLACKHOLE}});
    expect(0, OUTCOME_ANSWER, 200, true);
}

TEST(neither_stubs_nor_the_killed_are_asked)
{
    open_ability();
    apply(TERMINATE, 1);
    ability_started(fixture.ability, 1, loop_clock());
    apply(KILL, 0);
    exits(0);
    settle();
    assert_int_equal(fixture.server.accepted, 0);
}

/* Callers are sent there, and may never ask it. */
static void leads_there(uint16_t status)
{
    ability_see(fixture.ability, &(struct world_event){
                                     .at = loop_clock(),
                                     .kind = WORLD_EVENT_ATTEMPT_ENDED,
                                     .node = 1,
                                     .attempt = {.answer = {.flags = ANSWER_TOLD | ANSWER_LEADS_ON},
                                                 .status = status,
                                                 .outcome = OUTCOME_ANSWER}});
}

TEST(where_a_right_redirect_leads_is_asked_once)
{
    static const struct traffic_request moving_mix[] = {
        {.method = METHOD_GET,
         .path = "/items",
         .right = {.given = true, .statuses = {200, 307}, .status_count = 2}},
    };
    fixture.scenario.traffic.requests = moving_mix;
    fixture.scenario.traffic.request_count = 1;
    open_ability();
    leads_there(302); /* The request has failed, whatever is there. */
    settle();
    assert_int_equal(fixture.server.accepted, 0);
    fixture.server.answer = "HTTP/1.1 307 Elsewhere\r\nContent-Length: 0\r\n\r\n";
    leads_there(307);
    leads_there(307);
    expect(0, OUTCOME_ANSWER, 307, true);
    leads_there(307); /* This comes too soon. */
    settle();
    assert_int_equal(fixture.told_count, 1);
    leads_there(307);
    (void)await(2);
}

EACH_TEST(set_up, tear_down)
