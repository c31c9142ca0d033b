/* Writes the task for the driver of a browser, and reads what it sees. */
#include "world/exec/page.h"

#include "base/check.h"
#include "base/utf8.h"
#include "world/http/stream_message.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define MILLISECONDS_MAX 1e12

static json_t *entries_value(const struct page_entries *entries)
{
    json_t *list = json_array();
    for (size_t i = 0; i < entries->count; i++) {
        json_array_append_new(list,
                              json_pack("[s, s]", entries->items[i].name, entries->items[i].text));
    }
    return list;
}

static json_t *words_value(const char *const *words)
{
    json_t *list = json_array();
    for (const char *const *word = words; *word != nullptr; word++) {
        json_array_append_new(list, json_string(*word));
    }
    return list;
}

const char *exec_page_options(struct arena *arena, const struct scenario *scenario)
{
    const struct page_settings *page = &scenario->client.page;
    json_t *services = json_array();
    for (size_t i = scenario->node_count; i < scenario->process_count; i++) {
        json_array_append_new(services, json_integer(scenario->nodes[i].port));
    }
    bool are_all_stubs = true;
    for (size_t i = 0; i < scenario->node_count; i++) {
        are_all_stubs &= scenario->nodes[i].kind == NODE_STUB;
    }
    uint64_t onsets = 0;
    for (size_t i = 0; i < scenario->fault_count; i++) {
        const struct fault *fault = &scenario->faults[i];
        onsets += scenario_fault_applications(scenario, fault, fault->at_from);
    }
    json_t *options = json_pack(
        "{s:b, s:o, s:o, s:s*, s:o, s:s*, s:s*, s:s*, s:s*, s:s*, s:s*, s:o, s:s*, s:i, s:i, s:o, "
        "s:I, s:I, s:I, s:i, s:I, s:I}",
        "named", are_all_stubs, "heartbeats", words_value(stream_message_heartbeats), "typeMembers",
        words_value(stream_message_type_members), "open", page->open, "fill",
        entries_value(&page->fill), "click", page->click, "task", page->task, "see", page->see,
        "not", page->error, "changes", page->changes, "from", page->from, "storage",
        entries_value(&page->storage), "session", page->session, "tabs", (int)page->tabs, "port",
        (int)page->port, "services", services, "every", (json_int_t)(page->every / NANOS_PER_MS),
        "patience", (json_int_t)(page->patience / NANOS_PER_MS), "allowed",
        (json_int_t)(scenario_page_allowed_wait(page, scenario->traffic.slow) / NANOS_PER_MS),
        "faults", (int)scenario->fault_count, "onsets", (json_int_t)onsets, "lasts",
        (json_int_t)((scenario->warmup + scenario->duration) / NANOS_PER_MS));
    char *text = json_dumps(options, JSON_COMPACT);
    CHECK(text != nullptr); /* every text of a scenario is UTF-8 */
    const char *kept = arena_copy(arena, text, strlen(text));
    free(text);
    json_decref(options);
    return kept;
}

static const char *text_of(const struct exec_line *line, const char *name)
{
    const char *text = json_string_value(json_object_get(line->document, name));
    return text != nullptr ? text : "";
}

static nanos time_of(const struct exec_line *line, const char *name)
{
    double ms = json_number_value(json_object_get(line->document, name));
    return ms > 0 && ms < MILLISECONDS_MAX ? (nanos)(ms * (double)NANOS_PER_MS) : 0;
}

static int32_t bytes_of(const struct exec_line *line)
{
    const json_t *bytes = json_object_get(line->document, "bytes");
    json_int_t count = json_integer_value(bytes);
    return !json_is_integer(bytes) || count < 0 ? -1
           : count < INT32_MAX                  ? (int32_t)count
                                                : INT32_MAX;
}

int exec_page_hear(struct instance *instance, const struct exec_line *line, struct error *reterr)
{
    const struct exec_client_settings *settings = &instance->client->settings;
    json_int_t tab = json_integer_value(json_object_get(line->document, "tab"));
    enum page_sign sign = PAGE_BEGAN;
    enum reason reason = 0;
    while (sign < PAGE_SIGNS && !text_equal(page_sign_word(sign), text_of(line, "sign"))) {
        sign++;
    }
    while (reason < REASONS && !text_equal(reason_code(reason), text_of(line, "reason"))) {
        reason++;
    }
    if (sign == PAGE_SIGNS || (sign == PAGE_FLAW && reason == REASONS) || tab < 0 ||
        tab >= settings->scenario->client.page.tabs) {
        return error_plain(reterr, "it tells of no tab of a page");
    }
    const char *text = utf8_printable(settings->arena, text_of(line, "text"));
    if (sign == PAGE_FLAW && json_is_true(json_object_get(line->document, "fatal"))) {
        instance_break(instance, reason, text);
        return 0;
    }
    uint16_t node = scenario_node_index(settings->scenario, text_of(line, "node"));
    const struct world_event seen = {
        .at = time_of(line, "at"),
        .kind = WORLD_EVENT_SAID,
        .node = node < settings->scenario->node_count ? node : NODE_NONE,
        .said = {.kind = SAID_PAGE,
                 .client = (uint16_t)tab,
                 .page = {.text = text,
                          .length = time_of(line, "length"),
                          .span = time_of(line, "span"),
                          .bytes = bytes_of(line),
                          .question = (uint32_t)json_integer_value(
                              json_object_get(line->document, "question")),
                          .is_relayed = json_is_true(json_object_get(line->document, "relayed")),
                          .is_early = json_is_true(json_object_get(line->document, "early")),
                          .sign = (uint8_t)sign,
                          .reason = (uint8_t)reason}},
    };
    settings->report(settings->context, &seen);
    return 0;
}
