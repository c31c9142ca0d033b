/* Who was being served when a fault struck, where the client is a program or a load balancer: what
   arrived at the nodes tells. A request is due every 100 ms, arrives 1 ms later and ends 3 ms after
   that. The primary, or a service, dies at 3 s. */
#include "unit/measure/figure_asserts.h"
#include "unit/measure/journal_builder.h"

#include <string.h>

#define STRUCK   (3 * S)
#define BALANCER BUILDER_NODES

static void arrive_late(uint32_t request, uint16_t node, nanos at)
{
    enum node_kind kind = builder.nodes[node].kind;

    if (kind == NODE_STUB) {
        builder_executed(at, node, request, 1, true);
    } else { /* a relay saw it */
        builder_event((struct event){
            .at = at, .node = node, .kind = EVENT_ARRIVED, .arrived = {.request = request}});
    }
}

/* A relay stands before the node. */
static void watch(uint16_t node)
{
    arrive_late(REQUEST_NONE, node, -1 * S);
}

static uint32_t ask(nanos due, nanos length)
{
    const struct rule rule = {
        .node = NODE_NONE, .status = 200, .outcome = OUTCOME_ANSWER, .after = length};

    return builder_request(due, MIX_GET, &rule);
}

/* One letter a request: to the primary, to backup-1 or backup-2 (p, b, c), answered on the way (-),
   or by the primary after 2 s (P). */
static void ask_all(const char *where)
{
    for (nanos due = 0; *where != '\0'; where++, due += 100 * MS) {
        uint32_t request = ask(due, *where == 'P' ? 2 * S : 4 * MS);
        if (*where != '-') {
            uint16_t node = *where == 'b' ? BACKUP_1 : *where == 'c' ? BACKUP_2 : PRIMARY;
            arrive_late(request, node, due + 1 * MS);
        }
    }
}

static void begin(void)
{
    builder_init(10, 10 * S);
    builder.scenario.client.profile = PROFILE_DIRECT;
}

/* 30 requests come before the fault; the window is 12, four for each node. */
TEST(the_latest_arrivals_tell)
{
    static const struct {
        const char *where;
        bool is_active;
    } cases[] = {
        /* The latest one was there. */
        {"pppppppppppppppppppppppppppppp", true},
        {"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbp", true},
        /* Load is spread: others went elsewhere before and after. */
        {"pbcpbcpbcpbcpbcpbcpbcpbcpbcpbc", true},
        {"bbbbbbbbbbbbbbbbbbbpbbbbbbbbbb", true},
        /* One is still under way there. */
        {"ppppppppppppPbbbbbbbbbbbbbbbbb", true},
        {"pppppppppPbbbbbbbbbbbbbbbbbbbb", false},
        /* Callers have left: nothing went elsewhere before. */
        {"ppppppppppppppppppppppppppppbb", false},
        /* The detour was too long ago. */
        {"bbbbbbbbbbbbbbbbbpbbbbbbbbbbbb", false},
        /* Nobody was ever there. */
        {"bbbbbbbbbbbbbbbbbbbbbbbbbbbbbb", false},
    };

    for (int relayed = 0; relayed < 2; relayed++) {
        for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
            begin();
            for (uint16_t node = 0; relayed && node < BUILDER_NODES; node++) {
                builder.nodes[node].kind = NODE_COMMAND;
                watch((uint16_t)node);
            }
            assert_int_equal(strlen(cases[i].where), 30);
            builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
            ask_all(cases[i].where);
            const struct measurement *measured = builder_measure();

            assert_int_equal(measured->disturbances[0].was_active, cases[i].is_active);
            assert_int_equal(measured->met_nobody, !cases[i].is_active);
        }
    }
}

/* A load balancer checks an idle standby all the time. */
TEST(checks_are_no_callers)
{
    begin();
    builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
    ask_all("bbbbbbbbbbbbbbbbbbbbbbbbbbbbbb");
    for (nanos at = 0; at < STRUCK; at += 50 * MS) {
        builder_executed(at, PRIMARY, REQUEST_NONE, 1, true);
    }
    assert_false(builder_measure()->disturbances[0].was_active);
}

/* The primary thaws just before it dies, and goes on with requests that others have answered long
   ago. */
TEST(abandoned_requests_are_nobodys)
{
    begin();
    builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
    ask_all("ppppppppppbbbbbbbbbbbbbbbbbbbb");
    for (uint32_t request = 10; request < 20; request++) {
        arrive_late(request, PRIMARY, STRUCK - 10 * MS + request);
    }
    assert_false(builder_measure()->disturbances[0].was_active);
}

/* It waits for an answer of the node that it was repeated on, not of the first one. */
TEST(a_repeated_request_is_where_it_went_last)
{
    for (int back = 0; back < 2; back++) {
        begin();
        builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
        uint32_t request = ask(0, 5 * S);
        arrive_late(request, PRIMARY, 1 * MS);
        arrive_late(request, BACKUP_1, 500 * MS);
        if (back) {
            arrive_late(request, PRIMARY, 600 * MS);
        }
        for (nanos due = 1 * S; due < 10 * S; due += 100 * MS) {
            arrive_late(ask(due, 4 * MS), BACKUP_1, due + 1 * MS);
        }
        assert_int_equal(builder_measure()->disturbances[0].was_active, back);
    }
}

TEST(before_any_arrival_the_first_node_counts)
{
    for (int node = 0; node < BUILDER_NODES; node++) {
        begin();
        builder_fault(FAULT_KILL, 1U << node, 0, NANOS_NEVER);
        ask_all("bcbcbcbcbcbcbcbcbcbcbcbcbcbcbc");
        assert_int_equal(builder_measure()->disturbances[0].was_active, node == PRIMARY);
    }
}

/* Everybody is answered, and no node hears of it while the primary is dead for 2 s. Whatever the
   figures say, they tell of the cache. */
TEST(a_cache_tells_nothing_of_the_nodes)
{
    static const struct {
        const char *where;
        bool unreached;
    } cases[] = {
        {"--------------------------------------------------------------------------------", true},
        {"pppppppppppppppppppppppppppppp--------------------------------------------------", true},
        {"pppppppppppppppppppppppppppppp--------------------bbbbbbbbbbbbbbbbbbbbbbbbbbbbbb", true},
        {"pppppppppppppppppppppppppppppp-------------------b------------------------------", false},
        /* the last ones at the dying node */
        {"pppppppppppppppppppppppppppppppp------------------------------------------------", true},
        {"pppppppppppppppppppppppppppppp-b------------------------------------------------", true},
        {"ppppppppppppppppppppppppppppppbbbbbbbbbbbbbbbbbbbbpppppppppppppppppppppppppppppp", false},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        begin();
        builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, STRUCK + 2 * S);
        ask_all(cases[i].where);
        const struct measurement *measured = builder_measure();
        const struct disturbance *disturbance = &measured->disturbances[0];

        assert_true(disturbance->was_active);
        assert_int_equal(disturbance->unreached, cases[i].unreached);
        assert_int_equal(measured->met_nobody, cases[i].unreached);
        if (cases[i].unreached) {
            assert_string_equal(disturbance->unrecovered_why, "no request reached a node");
            ASSERT_ABSENT(disturbance->figures[METRIC_SWITCHOVER]);
            ASSERT_ABSENT(disturbance->figures[METRIC_OUTAGE]);
            ASSERT_ABSENT(disturbance->figures[METRIC_WORST_LATENCY]);
            ASSERT_ABSENT(disturbance->figures[METRIC_FAILED_REQUESTS]);
            ASSERT_ABSENT(disturbance->figures[METRIC_SLOW_REQUESTS]);
            ASSERT_ABSENT(disturbance->figures[METRIC_RELAPSES]);
            ASSERT_ABSENT(disturbance->figures[METRIC_FAILBACK]);
        } else {
            assert_true(disturbance->recovered);
            ASSERT_VALUE(disturbance->figures[METRIC_FAILED_REQUESTS], 0);
        }
    }
}

/* One request in five for each of two paths reaches a node, and the others are hits of a cache.
   Some hits of the second path have the body of the first since the fault. */
TEST(five_hits_with_the_body_of_another_path_are_no_chance)
{
    for (uint64_t alike = 4; alike <= 5; alike++) {
        uint64_t left = alike;
        begin();
        builder.mix[MIX_POST].method = METHOD_GET;
        builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, NANOS_NEVER);
        for (nanos due = 0; due < 10 * S; due += 100 * MS) {
            uint16_t mix = (uint16_t)(due / (100 * MS) % 2);
            bool is_hit = due % S >= 200 * MS;
            bool is_alike = mix == 1 && is_hit && due > 5 * S && left > 0;
            const struct rule rule = {.node = PRIMARY,
                                      .status = 200,
                                      .outcome = OUTCOME_ANSWER,
                                      .after = 4 * MS,
                                      .body_hash = is_alike ? 1 : 1U + mix};
            uint32_t request = builder_request(due, mix, &rule);
            left -= is_alike;
            if (!is_hit) {
                arrive_late(request, due < STRUCK ? PRIMARY : BACKUP_1, due + 1 * MS);
            }
        }
        assert_int_equal(builder_measure()->crossed_answers, alike == 5 ? 5 : 0);
    }
}

/* The primary thaws and answers all who have waited, 10 ms before the harness has seen it run. */
TEST(a_node_that_thaws_unseen_is_no_cache)
{
    const nanos thawed = STRUCK + 2 * S - 50 * MS;

    begin();
    builder_fault(FAULT_PAUSE, 1 << PRIMARY, STRUCK, thawed + 10 * MS);
    ask_all("pppppppppppppppppppppppppppppp");
    for (nanos due = STRUCK; due < thawed; due += 100 * MS) {
        builder_event((struct event){.at = thawed,
                                     .node = PRIMARY,
                                     .kind = EVENT_EXECUTED,
                                     .executed = {.request = ask(due, thawed + 2 * MS - due),
                                                  .status = 200,
                                                  .end = thawed}});
    }
    ASSERT_VALUE(builder_measure()->disturbances[0].figures[METRIC_WORST_LATENCY], 1952 * MS);
}

/* Whoever may not read packets is told nothing of what reaches a program: it may have been there. A
   program that is watched and met nobody, or a stub, served nobody. */
TEST(where_nobody_watches_it_may_have_been_there)
{
    static const struct {
        enum node_kind kinds[BUILDER_NODES];
        unsigned watched; /* as bits */
        bool is_active;
        bool unreached;
    } cases[] = {
        {{NODE_STUB, NODE_COMMAND, NODE_STUB}, 0, true, false},
        {{NODE_STUB, NODE_COMMAND, NODE_STUB}, 1 << BACKUP_1, false, true},
        {{NODE_STUB, NODE_STUB, NODE_STUB}, 0, false, true},
        {{NODE_STUB, NODE_STUB, NODE_COMMAND}, 0, false, false},
        {{NODE_COMMAND, NODE_COMMAND, NODE_EXTERNAL}, 3, false, false},
        {{NODE_COMMAND, NODE_COMMAND, NODE_EXTERNAL}, 5, true, false},
        {{NODE_COMMAND, NODE_COMMAND, NODE_EXTERNAL}, 7, false, true},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        begin();
        builder_fault(FAULT_KILL, 1 << BACKUP_1, STRUCK, NANOS_NEVER);
        for (int node = 0; node < BUILDER_NODES; node++) {
            builder.nodes[node].kind = cases[i].kinds[node];
            if ((cases[i].watched >> node & 1) != 0) {
                watch((uint16_t)node);
            }
        }
        ask_all("------------------------------------------------------------");
        const struct disturbance *disturbance = &builder_measure()->disturbances[0];

        assert_int_equal(disturbance->was_active, cases[i].is_active);
        assert_int_equal(disturbance->unreached, cases[i].unreached);
    }
}

/* Who is refused has reached nobody either, but was not answered: that is harm. */
TEST(who_is_refused_was_not_served_by_a_cache)
{
    begin();
    builder_fault(FAULT_KILL, 1 << PRIMARY, STRUCK, STRUCK + 2 * S);
    ask_all("pppppppppppppppppppppppppppppp");
    for (nanos due = STRUCK; due < STRUCK + 2 * S; due += 100 * MS) {
        const struct rule refused = {
            .node = NODE_NONE, .status = 503, .outcome = OUTCOME_ANSWER, .after = 1 * MS};
        builder_request(due, MIX_GET, &refused);
    }
    const struct disturbance *disturbance = &builder_measure()->disturbances[0];

    assert_false(disturbance->unreached);
    ASSERT_VALUE(disturbance->figures[METRIC_FAILED_REQUESTS], 20);
}

/* ---- services ---- */

struct service {
    bool was_used; /* its connections had carried bytes */
    bool is_url;   /* of the client */
    bool is_missed;
    bool is_active;
};

static void kill_service(struct scenario_node *processes, bool was_used)
{
    memcpy(processes, builder.nodes, sizeof builder.nodes);
    processes[BALANCER] = (struct scenario_node){
        .name = "service", .kind = NODE_COMMAND, .port = 8090, .url = {.port = 8090}};
    builder.scenario.nodes = processes;
    builder.scenario.process_count = BUILDER_NODES + 1;
    builder.faults[0] = (struct fault){.kind = FAULT_KILL, .id = "kill-1"};
    builder.scenario.fault_count = 1;
    for (enum event_kind kind = EVENT_FAULT_PLANNED; kind <= EVENT_FAULT_EFFECTIVE; kind++) {
        builder_event((struct event){.at = STRUCK,
                                     .node = BALANCER,
                                     .kind = (uint8_t)kind,
                                     .fault = {.was_up = true, .was_used = was_used}});
    }
}

TEST(a_service_counts_if_it_was_used_or_missed)
{
    static const struct service cases[] = {
        {.is_active = false},
        {.was_used = true, .is_active = true},
        {.is_url = true, .is_active = true},
        {.is_missed = true, .is_active = true},
    };

    for (size_t i = 0; i < sizeof(cases) / sizeof(cases[0]); i++) {
        struct scenario_node processes[BUILDER_NODES + 1];
        begin();
        builder.scenario.client.direct.port = cases[i].is_url ? 8090 : 8091;
        kill_service(processes, cases[i].was_used);
        ask_all("pppppppppppppppppppppppppppppppppppppppppppppppppppppppppppp");
        if (cases[i].is_missed) {
            arrive_late(ask(6 * S, 600 * MS), PRIMARY, 6001 * MS);
        }
        const struct measurement *measured = builder_measure();

        assert_int_equal(measured->disturbances[0].was_active, cases[i].is_active);
        assert_int_equal(measured->met_nobody, !cases[i].is_active);
    }
}
