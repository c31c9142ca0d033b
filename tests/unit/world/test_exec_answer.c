/* Tests what becomes of the words of a client program about an answer. */
#include "unit/test.h"

#include "world/exec/client_parts.h"

#include <openssl/evp.h>
#include <stdio.h>
#include <string.h>

static struct arena arena;
static struct exec_client *client;

static struct scenario_node nodes[] = {{.name = "a", .port = 8080}, {.name = "b", .port = 8081}};
static const struct traffic_request entries[] = {
    {.path = "/"},
    {.path = "/", .right = {.given = true, .has = "Opera"}},
    {.path = "/", .right = {.given = true, .field = "data.id"}},
    {.path = "/", .method = METHOD_HEAD},
};
static const struct scenario scenario = {
    .nodes = nodes,
    .node_count = 2,
    .process_count = 2,
    .client = {.instances = 1},
    .traffic = {.rate_micro = 1000000, .requests = entries, .request_count = 4},
    .duration = 10 * NANOS_PER_S,
};

enum entry {
    PLAIN,
    HAS,
    FIELD,
    HEAD,
};

static int set_up(void **state)
{
    (void)state;
    static const char *const urls[] = {"http://127.0.0.1:8080", "http://127.0.0.1:8081"};
    arena_init(&arena, 0);
    const struct exec_client_settings settings = {
        .arena = &arena, .scenario = &scenario, .options = "{}", .urls = urls};
    client = exec_client_new(&settings);
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    client = exec_client_free(client);
    arena_done(&arena);
    return 0;
}

/* `members` is what follows id and status. The answer came from node 0. */
static struct answer_facts told(enum entry entry, int status, const char *members)
{
    struct exec_line line;
    struct error error = {.text = ""};
    const char *text =
        arena_printf(&arena, "{\"ev\":\"response\",\"id\":1,\"status\":%d%s}", status, members);
    assert_int_equal(exec_line_read(&line, text, strlen(text), &error), 0);
    client->request_mixes[1] = (uint16_t)entry;
    struct answer_facts facts = exec_answer_facts(client, &line, 0);
    exec_line_done(&line);
    return facts;
}

TEST(what_is_told)
{
    struct answer_facts facts = told(PLAIN, 200, "");
    assert_int_equal(facts.flags, 0);
    assert_int_equal(facts.body, BODY_UNJUDGED);
    facts = told(PLAIN, 200, ",\"type\":\"Text/HTML; charset=utf-8\",\"length\":17");
    assert_int_equal(facts.flags, ANSWER_TOLD);
    assert_string_equal(facts.media_type, "text/html");
    assert_int_equal(facts.length, 17);
    facts = told(PLAIN, 200, ",\"type\":\"\",\"length\":5000000000,\"encoding\":\"identity\"");
    assert_int_equal(facts.flags, ANSWER_TOLD);
    assert_null(facts.media_type);
    assert_int_equal(facts.length, UINT32_MAX);
    facts = told(PLAIN, 200, ",\"type\":\"a/b\",\"body\":\"abc\",\"encoding\":\"gzip\"");
    assert_int_equal(facts.flags, ANSWER_TOLD | ANSWER_ENCODED);
    assert_int_equal(facts.length, 3);
    /* One of the two is not enough to compare. */
    assert_int_equal(told(PLAIN, 200, ",\"type\":\"a/b\"").flags, 0);
    assert_int_equal(told(PLAIN, 200, ",\"length\":1").flags, 0);
}

TEST(answers_that_hold_nothing)
{
    static const char *const nothing[] = {"", "[]", "{}", "null", "[]\n", "{}\n", "null\n"};
    for (size_t i = 0; i < sizeof nothing / sizeof nothing[0]; i++) {
        unsigned char digest[EVP_MAX_MD_SIZE];
        char member[128];
        struct text text;
        text_init(&text, member, sizeof member);
        assert_int_equal(
            EVP_Digest(nothing[i], strlen(nothing[i]), digest, nullptr, EVP_sha256(), nullptr), 1);
        text_add(&text, ",\"body_sha256\":\"");
        for (size_t digit = 0; digit < 32; digit++) {
            text_printf(&text, "%02x", digest[digit]);
        }
        text_add(&text, "\"");
        assert_int_equal(told(PLAIN, 200, member).flags, ANSWER_HOLLOW);
        assert_int_equal(told(HEAD, 200, member).flags, 0);
    }
    assert_int_equal(told(PLAIN, 200, ",\"length\":0").flags, ANSWER_HOLLOW);
    assert_int_equal(told(PLAIN, 200, ",\"body\":\" [ ]\"").flags, ANSWER_HOLLOW);
    assert_int_equal(told(PLAIN, 200, ",\"body\":\"[1]\"").flags, 0);
    assert_int_equal(told(PLAIN, 204, ",\"length\":0").flags, 0);
}

TEST(bodies_are_judged)
{
    assert_int_equal(told(HAS, 200, ",\"body\":\"the Opera\"").body, BODY_RIGHT);
    assert_int_equal(told(HAS, 200, ",\"body\":\"the Cinema\"").body, BODY_WRONG);
    assert_int_equal(told(HAS, 200, ",\"length\":0").body, BODY_WRONG);
    assert_int_equal(told(HAS, 200, ",\"length\":9").body, BODY_UNJUDGED);
    assert_int_equal(told(FIELD, 200, ",\"body\":\"{\\\"data\\\":{\\\"id\\\":1e999}}\"").body,
                     BODY_RIGHT);
    assert_int_equal(told(FIELD, 200, ",\"body\":\"{\\\"data\\\":[]}\"").body, BODY_WRONG);
    assert_int_equal(told(FIELD, 200, ",\"body\":\"<html>\"").body, BODY_WRONG);
    assert_int_equal(told(PLAIN, 200, ",\"body\":\"x\"").body, BODY_UNJUDGED);
}

/* What is missing may stand behind the first MiB. */
TEST(a_body_without_its_end)
{
    char *text = arena_alloc(&arena, EXEC_BODY_MAX + 1);
    memset(text, 'x', EXEC_BODY_MAX);
    const char *member = arena_printf(&arena, ",\"body\":\"%s\"", text);
    assert_int_equal(told(HAS, 200, member).body, BODY_UNJUDGED);
    member = arena_printf(&arena, ",\"body\":\"Opera%s\"", text);
    assert_int_equal(told(HAS, 200, member).body, BODY_RIGHT);
    assert_int_equal(told(HAS, 200, ",\"body\":\"x\",\"length\":2000000").body, BODY_UNJUDGED);
}

TEST(redirects)
{
    static const struct {
        const char *location;
        int status;
        int to; /* With -1 it leads to no node. */
    } redirects[] = {
        {"http://127.0.0.1:8081/x", 307, 1},
        {"http://localhost:8081", 302, 1},
        {"http://127.0.0.1:8080/x", 307, 0},
        {"/login", 307, 0},
        {"/login?next=http://127.0.0.1:8081/", 307, 0},
        {"//example.org/", 307, -1},
        {"//127.0.0.1:8081/x", 307, 1},
        {"http://127.0.0.1:9999/x", 307, -1},
        {"https://example.org/", 307, -1},
        {"http://127.0.0.1:8081/x", 200, -1},
    };
    for (size_t i = 0; i < sizeof redirects / sizeof redirects[0]; i++) {
        const char *member = arena_printf(&arena, ",\"location\":\"%s\"", redirects[i].location);
        struct answer_facts facts = told(PLAIN, redirects[i].status, member);
        int otherwise = redirects[i].status == 200 ? 0 : ANSWER_LEADS_AWAY;
        otherwise |= strstr(member, "127.0.0.1:9999") != nullptr ? ANSWER_LEADS_INWARD : 0;
        assert_int_equal(facts.flags, redirects[i].to < 0 ? otherwise : ANSWER_LEADS_ON);
        assert_int_equal(facts.leads_to, redirects[i].to < 0 ? 0 : redirects[i].to);
    }
}

TEST(redirects_that_nobody_from_elsewhere_can_follow)
{
    static const char *const hosts[] = {"[::]", "[::ffff:127.0.0.1]", "files.localhost",
                                        ".example.org", "files..example.org"};

    for (size_t i = 0; i < sizeof hosts / sizeof hosts[0]; i++) {
        const char *member = arena_printf(&arena, ",\"location\":\"http://%s/f\"", hosts[i]);
        assert_int_equal(told(PLAIN, 302, member).flags, ANSWER_LEADS_AWAY | ANSWER_LEADS_INWARD);
    }
}

EACH_TEST(set_up, tear_down)
