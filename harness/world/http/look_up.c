/* The questions of world_lookup: asked, read as JSON, and told as LOOKED_UP. */
#include "world/http/look_up.h"

#include "base/check.h"
#include "base/text.h"
#include "file/foreign_json.h"
#include "world/http/answer_field.h"
#include "world/http/http_question.h"
#include "world/http/json_field.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define NUMBER_MARK "$(request)"

enum {
    NUMBER_DIGITS = 10,
};

/* One question. Its memory is used again and again. */
struct look_up {
    struct look_up *next;
    struct http_question question;
    struct world_lookup what;
    char *path;
    char *body;
    bool was_retried;
};

struct look_ups {
    struct look_ups_settings settings;
    struct look_up *under_way;
    struct look_up *idle;
};

/* Returns a copy with the request's number in the place of each "$(request)"; nullptr of nullptr.
 */
static char *with_number(const char *text, uint32_t request)
{
    size_t marks = 0;
    if (text == nullptr) {
        return nullptr;
    }
    for (const char *at = strstr(text, NUMBER_MARK); at != nullptr;
         at = strstr(at + 1, NUMBER_MARK)) {
        marks++;
    }
    size_t capacity = strlen(text) + marks * NUMBER_DIGITS + 1;
    char *copy = malloc(capacity);
    struct text result;
    CHECK_MEMORY(copy != nullptr);
    text_init(&result, copy, capacity);
    for (const char *at = strstr(text, NUMBER_MARK); at != nullptr;
         at = strstr(text, NUMBER_MARK)) {
        text_add_bytes(&result, text, (size_t)(at - text));
        text_printf(&result, "%u", request);
        text = at + strlen(NUMBER_MARK);
    }
    text_add(&result, text);
    CHECK(!result.overflowed);
    return copy;
}

struct look_ups *look_ups_new(const struct look_ups_settings *settings)
{
    struct look_ups *look_ups = ARENA_NEW(settings->arena, struct look_ups);
    look_ups->settings = *settings;
    return look_ups;
}

static void forget(struct look_up *look_up)
{
    http_question_done(&look_up->question);
    free(look_up->path);
    free(look_up->body);
    look_up->path = nullptr;
    look_up->body = nullptr;
}

struct look_ups *look_ups_free(struct look_ups *look_ups)
{
    for (struct look_up *i = look_ups != nullptr ? look_ups->under_way : nullptr; i != nullptr;
         i = i->next) {
        forget(i);
    }
    return nullptr;
}

/* fresh: a new connection, since an idle one may die at the moment when it is used again. */
static void ask(struct look_ups *look_ups, struct look_up *look_up, bool fresh)
{
    const struct http_question_what what = {
        .path = look_up->path,
        .body = look_up->body,
        .limit = look_up->what.limit,
        .node = look_up->what.node,
        .fresh = fresh,
        .headers = look_up->what.is_of_register            ? HEADERS_OF_REGISTER
                   : look_up->what.request != REQUEST_NONE ? HEADERS_OF_WRITES
                                                           : HEADERS_OF_NOBODY,
    };
    look_up->was_retried = fresh;
    http_question_ask(&look_up->question, look_ups->settings.http, &what);
}

void look_ups_ask(struct look_ups *look_ups, const struct world_lookup *what)
{
    const struct question *question = what->question;
    struct look_up *look_up = look_ups->idle;
    if (look_up != nullptr) {
        look_ups->idle = look_up->next;
    } else {
        look_up = ARENA_NEW(look_ups->settings.arena, struct look_up);
    }
    bool posts = question->method == METHOD_POST;
    look_up->what = *what;
    look_up->path = with_number(question->path, what->request);
    look_up->body =
        with_number(question->body == nullptr && posts ? "" : question->body, what->request);
    look_up->next = look_ups->under_way;
    look_ups->under_way = look_up;
    ask(look_ups, look_up, false);
}

nanos look_ups_deadline(const struct look_ups *look_ups)
{
    nanos deadline = NANOS_NEVER;
    for (const struct look_up *i = look_ups->under_way; i != nullptr; i = i->next) {
        deadline = nanos_min(deadline, http_question_deadline(&i->question));
    }
    return deadline;
}

/* If an answer of 2xx is no JSON, nobody can tell what it says, and it counts as no answer. One
   without a body says that there is nothing. */
static bool is_unreadable(const struct http_question *question, const json_t *root)
{
    return question->status >= 200 && question->status < 300 && question->length > 0 &&
           root == nullptr;
}

static void report(struct look_ups *look_ups, struct look_up *look_up, nanos now)
{
    const struct http_question *question = &look_up->question;
    const struct world_lookup *what = &look_up->what;
    struct arena *arena = look_ups->settings.arena;
    struct world_event event = {
        .at = now,
        .kind = WORLD_EVENT_LOOKED_UP,
        .node = what->node,
        .looked_up = {.lookup = what->lookup},
    };
    if (question->outcome == OUTCOME_ANSWER && what->is_of_register) {
        event.looked_up.status = question->status;
        event.looked_up.value =
            answer_field(arena, question->bytes, question->length, what->question->field);
    } else if (question->outcome == OUTCOME_ANSWER) {
        json_t *root = foreign_json_load(question->bytes, question->length);
        event.looked_up.value =
            json_field_of(arena, root, what->question->field, &event.looked_up.holds);
        event.looked_up.other =
            what->also == nullptr ? nullptr : json_field_of(arena, root, what->also, nullptr);
        event.looked_up.status = is_unreadable(question, root) ? 0 : question->status;
        json_decref(root);
    }
    forget(look_up);
    look_ups->settings.report(look_ups->settings.context, &event);
}

void look_ups_poll(struct look_ups *look_ups, nanos now)
{
    struct look_up **place = &look_ups->under_way;
    while (*place != nullptr) {
        struct look_up *look_up = *place;
        if (!http_question_poll(&look_up->question, now)) {
            place = &look_up->next;
            continue;
        }
        if (look_up->question.outcome == OUTCOME_RESET && !look_up->was_retried) {
            ask(look_ups, look_up, true);
            place = &look_up->next;
            continue;
        }
        *place = look_up->next;
        look_up->next = look_ups->idle;
        look_ups->idle = look_up;
        report(look_ups, look_up, now);
    }
}
