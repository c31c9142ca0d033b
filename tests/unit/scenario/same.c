#include "unit/scenario/same.h"

#include "base/arena.h"
#include "scenario/read/scenario_read.h"
#include "scenario/section_keys.h"
#include "scenario/write/scenario_write.h"
#include "unit/test.h"

#include <stdio.h>
#include <string.h>

#define SAME(member)      assert_true(a->member == b->member)
#define SAME_TEXT(member) same_text(a->member, b->member)

static void same_text(const char *a, const char *b)
{
    assert_true((a == nullptr) == (b == nullptr));
    if (a != nullptr) {
        assert_string_equal(a, b);
    }
}

static void same_texts(const char *const *a, size_t a_count, const char *const *b, size_t b_count)
{
    assert_int_equal(a_count, b_count);
    for (size_t i = 0; i < a_count; i++) {
        assert_string_equal(a[i], b[i]);
    }
}

static void same_command(const struct command_line *a, const struct command_line *b)
{
    same_texts(a->words, a->count, b->words, b->count);
    if (a->count > 0) {
        assert_null(a->words[a->count]);
        assert_null(b->words[b->count]);
    }
}

static void same_url(const struct scenario_url *a, const struct scenario_url *b)
{
    SAME_TEXT(text);
    SAME_TEXT(host);
    SAME_TEXT(prefix);
    SAME(port);
}

/* Compares the values of one setting. Types that only one setting has are left to the caller. */
static void same_value(enum setting_type type, const void *a, const void *b)
{
    const char *const *const *list_a = a;
    const char *const *const *list_b = b;

    switch (type) {
    case SETTING_DURATION:
    case SETTING_SECONDS:
    case SETTING_RATE:
    case SETTING_SIZE:
    case SETTING_BYTE_RATE:
        assert_memory_equal(a, b, sizeof(uint64_t));
        return;
    case SETTING_COUNT:
    case SETTING_RATIO:
    case SETTING_WORD:
    case SETTING_FLAGS:
        assert_memory_equal(a, b, sizeof(uint32_t));
        return;
    case SETTING_BOOL:
        assert_memory_equal(a, b, sizeof(bool));
        return;
    case SETTING_TEXT:
    case SETTING_PATH:
        same_text(*(const char *const *)a, *(const char *const *)b);
        return;
    case SETTING_TEXTS:
        same_texts(*list_a, *(const size_t *)(list_a + 1), *list_b, *(const size_t *)(list_b + 1));
        return;
    case SETTING_COMMAND:
        same_command(a, b);
        return;
    case SETTING_URL:
        same_url(a, b);
        return;
    case SETTING_OWN:
    case SETTING_MAP:
        return;
    }
}

/* A feature that is switched off need not have the same settings. */
// NOLINTNEXTLINE(misc-no-recursion): mappings are not deep
static void same_settings(const struct setting *settings, const void *a, const void *b)
{
    for (const struct setting *setting = settings; setting->key != nullptr; setting++) {
        const char *own = (const char *)a + setting->offset;
        const char *other = (const char *)b + setting->offset;
        bool is_on = setting->enabled == 0 || *(const bool *)(own + setting->enabled);
        if (setting->enabled != 0) {
            assert_int_equal(is_on, *(const bool *)(other + setting->enabled));
        }
        if (setting->type == SETTING_MAP && is_on) {
            same_settings(setting->parts, own, other);
        }
        same_value(setting->type, own, other);
    }
}

static void same_node(const struct scenario_node *a, const struct scenario_node *b)
{
    same_settings(node_keys, a, b);
    SAME(kind);
    SAME(port);
    SAME(stop.signal);
    SAME(env_count);
    for (size_t i = 0; i < a->env_count; i++) {
        SAME_TEXT(env[i].name);
        SAME_TEXT(env[i].value);
    }
}

static void same_client(const struct client_settings *a, const struct client_settings *b)
{
    same_settings(client_keys, a, b);
    SAME_TEXT(options);
    SAME(failback);
    SAME(failback_after);
    SAME(health_check.path_is_given);
}

static void same_request(const struct traffic_request *a, const struct traffic_request *b)
{
    same_settings(request_keys, a, b);
    SAME(header_count);
    for (size_t i = 0; i < a->header_count; i++) {
        SAME_TEXT(headers[i].name);
        SAME_TEXT(headers[i].value);
    }
    SAME(right.given);
    SAME(right.status_count);
    for (size_t i = 0; i < a->right.status_count; i++) {
        SAME(right.statuses[i]);
    }
}

static void same_traffic(const struct traffic *a, const struct traffic *b)
{
    same_settings(traffic_keys, a, b);
    SAME(rate_micro);
    SAME(change_count);
    for (size_t i = 0; i < a->change_count; i++) {
        same_settings(rate_change_keys, &a->changes[i], &b->changes[i]);
    }
    SAME(weight_total);
    SAME(request_count);
    for (size_t i = 0; i < a->request_count; i++) {
        same_request(&a->requests[i], &b->requests[i]);
    }
    SAME(stream_count);
    for (size_t i = 0; i < a->stream_count; i++) {
        same_settings(stream_keys, &a->streams[i], &b->streams[i]);
    }
}

static void same_fault(const struct fault *a, const struct fault *b, size_t node_count)
{
    same_settings(fault_keys, a, b);
    same_settings(cue_keys, a, b);
    SAME(kind);
    SAME(target);
    SAME(at_from);
    SAME(at_to);
    SAME_TEXT(id);
    SAME(node_count);
    for (size_t i = 0; i < a->node_count; i++) {
        SAME(nodes[i]);
    }
    SAME(parameters.status_count);
    for (uint32_t i = 0; i < a->parameters.status_count; i++) {
        SAME(parameters.statuses[i]);
    }
    assert_true((a->parameters.groups == nullptr) == (b->parameters.groups == nullptr));
    if (a->parameters.groups != nullptr) {
        assert_memory_equal(a->parameters.groups, b->parameters.groups, node_count);
    }
}

static void same_question(const struct question *a, const struct question *b)
{
    SAME(method);
    SAME_TEXT(path);
    SAME_TEXT(body);
    SAME_TEXT(field);
}

static void same_expectation(const struct expectation *a, const struct expectation *b)
{
    SAME(metric);
    SAME(comparison);
    SAME(limit);
    SAME(pooled);
    SAME(node);
    SAME(fault);
    SAME_TEXT(name);
    SAME_TEXT(limit_text);
}

void same_scenario(const struct scenario *a, const struct scenario *b)
{
    same_settings(scenario_keys, a, b);
    SAME(must);
    SAME_TEXT(must_reason);
    SAME(has_seed);
    SAME(seed);
    SAME(node_count);
    SAME(process_count);
    for (size_t i = 0; i < a->process_count; i++) {
        same_node(&a->nodes[i], &b->nodes[i]);
    }
    same_client(&a->client, &b->client);
    same_traffic(&a->traffic, &b->traffic);
    same_command(&a->alerts.command, &b->alerts.command);
    SAME(leader.enabled);
    same_question(&a->leader.question, &b->leader.question);
    SAME_TEXT(leader.is);
    SAME_TEXT(leader.same_as);
    SAME(verify.enabled);
    same_question(&a->verify.question, &b->verify.question);
    SAME(fault_count);
    for (size_t i = 0; i < a->fault_count; i++) {
        same_fault(&a->faults[i], &b->faults[i], a->node_count);
    }
    SAME(expectation_count);
    for (size_t i = 0; i < a->expectation_count; i++) {
        same_expectation(&a->expectations[i], &b->expectations[i]);
    }
}

void same_when_written(const struct scenario *scenario)
{
    struct arena arena;
    struct diagnostics diagnostics;
    struct scenario again;
    arena_init(&arena, 0);
    diagnostics_init(&diagnostics, &arena);
    const char *text = scenario_write(&arena, scenario, nullptr, nullptr);
    struct scenario_source source = {.file = "written", .bytes = text, .length = strlen(text)};
    if (scenario_read(&arena, &source, nullptr, &diagnostics, &again) < 0) {
        print_error("%s", diagnostics_render(&arena, &diagnostics, text, strlen(text)));
        fail_msg("what was written of '%s' is not valid:\n%s", scenario->name, text);
    }
    same_scenario(scenario, &again);
    assert_string_equal(text, scenario_write(&arena, &again, nullptr, nullptr));
    arena_done(&arena);
}
