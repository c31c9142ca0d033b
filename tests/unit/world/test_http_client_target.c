/* Tests which node a redirect leads to. Behind the proxy a node listens elsewhere than its callers
   think, and may name either place. */
#include "world/http/client_target.h"

#include "unit/test.h"

#include <netinet/in.h>

enum { HIDDEN, OUTSIDE, SERVICE, PROCESSES };

static struct node_place seen[PROCESSES + 1] = {
    [HIDDEN] = {.authority = "127.0.0.1:8080", .address = INADDR_LOOPBACK, .port = 8080},
    [OUTSIDE] = {.authority = "db.example:5000", .address = INADDR_LOOPBACK, .port = 40001},
    [SERVICE] = {.authority = "127.0.0.1:8090", .address = INADDR_LOOPBACK, .port = 8090},
    [PROCESSES] = {.authority = "127.0.0.1:8090", .address = INADDR_LOOPBACK, .port = 8090},
};

static struct node_place own[PROCESSES] = {
    [HIDDEN] = {.authority = "127.0.0.1:40000", .address = INADDR_LOOPBACK, .port = 40000},
    [OUTSIDE] = {.authority = "db.example:5000", .address = 0x0a000007, .port = 5000},
    [SERVICE] = {.authority = "127.0.0.1:8090", .address = INADDR_LOOPBACK, .port = 8090},
};

enum { AWAY = PROCESSES };

TEST(where_a_redirect_leads)
{
    static const struct {
        const char *url;
        uint16_t node;
    } cases[] = {
        {"http://127.0.0.1:8080/a", HIDDEN},
        {"http://localhost:8080", HIDDEN},
        {"http://127.0.0.1:40000/", HIDDEN},
        {"http://LOCALHOST:40000/", HIDDEN},
        {"http://DB.example:5000/a?b", OUTSIDE},
        {"http://10.0.0.7:5000/", OUTSIDE},
        {"http://127.0.0.1:40001/", OUTSIDE},
        {"http://db.example:5001/", AWAY},
        {"http://db.example/", AWAY},
        {"http://its-own-name:5000/", OUTSIDE},
        {"http://0.0.0.0:8080/", HIDDEN},
        {"http://127.0.0.1:8090/", NODE_NONE}, /* This service is the URL of the client. */
        {"https://127.0.0.1:8080/", AWAY},
        {"http://undefined:undefined/a", AWAY},
        {"localhost:8080/a", AWAY},
        {"", AWAY},
    };
    const struct scenario scenario = {.node_count = SERVICE, .process_count = PROCESSES};
    const struct node_places places = {
        .seen = seen, .own = own, .node_count = SERVICE, .process_count = PROCESSES};
    struct http_client_targets targets;
    struct arena arena = {};
    struct error error = {};
    assert_int_equal(http_client_targets_init(&targets, &scenario, &places, &arena, &error), 0);
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        struct answer_facts facts = {.flags = 0};
        http_client_targets_follow(&targets, cases[i].url, &facts);
        uint16_t node = (facts.flags & ANSWER_LEADS_ON) != 0 ? facts.leads_to : NODE_NONE;
        assert_int_equal((facts.flags & ANSWER_LEADS_AWAY) != 0 ? AWAY : node, cases[i].node);
    }
    arena_done(&arena);
}

static bool is_circle(const char *asked, const char *location, uint16_t leads_to)
{
    struct answer_facts facts = {.leads_to = leads_to & ANSWER_LEADS_TO_MASK,
                                 .flags = ANSWER_LEADS_ON};
    http_client_mark_circle(asked, nullptr, HIDDEN, location, &facts);
    return (facts.flags & ANSWER_LEADS_BACK) != 0;
}

TEST(a_circle_has_the_same_node_path_and_query)
{
    assert_true(is_circle("http://127.0.0.1:8080/a?b", "http://localhost:8080/a?b", HIDDEN));
    assert_true(is_circle("/a", "//localhost:8080/a#top", HIDDEN));
    assert_true(is_circle("/a", "/a", NODE_NONE));
    assert_false(is_circle("/a", "/a?b", HIDDEN));
    assert_false(is_circle("/a", "http://localhost:8080/a/", HIDDEN));
    assert_false(is_circle("/a", "http://db.example:5000/a", OUTSIDE));
}
