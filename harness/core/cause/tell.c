/* Writes a cause down, with the way of one request that shows it. */
#include "base/text.h"
#include "core/cause/parts.h"
#include "core/verdict/parts.h"

#include <stdarg.h>
#include <stdio.h>

enum { SENTENCE_MAX = 1024, VISITS_TOLD = 4 };

const char *cause_time(const struct inquest *q, nanos time)
{
    nanos grain = time < NANOS_PER_S ? NANOS_PER_MS : 10 * NANOS_PER_MS;

    return time > 0 && time < grain
               ? "under 1ms"
               : verdict_nanos_text(q->scratch, (time + grain / 2) / grain * grain);
}

const char *cause_node(const struct inquest *q, uint16_t node)
{
    return node < q->scenario->process_count ? q->scenario->nodes[node].name : "a node";
}

static const char *what_came(const struct inquest *q, const struct visit *visit)
{
    const char *length = cause_time(q, visit->to - visit->from);

    switch (visit->outcome) {
    case OUTCOME_ANSWER:
        return arena_printf(q->scratch, "answers %u", visit->status);
    case OUTCOME_TIMEOUT:
    case OUTCOME_CONNECT_TIMEOUT:
    case OUTCOME_UNFINISHED:
        return arena_printf(q->scratch, "leaves it waiting for %s", length);
    case OUTCOME_REFUSED:
        return "refuses";
    case OUTCOME_RESET:
        return "drops the connection";
    case OUTCOME_TRUNCATED:
        return "sends a part of its answer";
    default:
        return arena_printf(q->scratch, "is left after %s", length);
    }
}

static void add_end(struct text *way, const struct inquest *q, const struct request_record *record)
{
    const char *length = cause_time(q, record->ended - record->due);

    if (record->outcome == OUTCOME_ANSWER) {
        text_printf(way, "; the caller has %u after %s", record->status, length);
    } else if (record->outcome == OUTCOME_UNFINISHED) {
        text_printf(way, "; the caller still waits after %s", length);
    } else {
        text_printf(way, "; the caller %s after %s",
                    record->cancelled ? "gives up" : "has an error", length);
    }
}

static const char *way_of(const struct inquest *q, const struct trip *trip)
{
    const struct request_record *record = trip->record;
    const struct visit *visit = trip->visits;
    nanos last = record->due;
    char buffer[SENTENCE_MAX];
    struct text way;

    text_init(&way, buffer, sizeof buffer);
    text_printf(&way, "%s due at %s", http_method_word(trip->entry->method),
                cause_time(q, record->due));
    for (size_t told = 0; visit != nullptr && visit->from <= record->ended; visit = visit->next) {
        if (++told > VISITS_TOLD) {
            text_add(&way, told == VISITS_TOLD + 1 ? "; and so on" : "");
            continue;
        }
        if (visit->from - last > CAUSE_MOMENT) {
            text_printf(&way, "; %s %s", cause_time(q, visit->from - last),
                        q->sees_attempts ? "inside the client" : "of silence");
        }
        bool is_too_late =
            visit->outcome == OUTCOME_ANSWER && visit->to > record->ended + CAUSE_MOMENT;
        text_printf(&way, "; %s %s", cause_node(q, visit->node),
                    is_too_late ? "begins to work on it" : what_came(q, visit));
        if (!is_too_late && visit->outcome == OUTCOME_ANSWER &&
            visit->to - visit->from > CAUSE_MOMENT) {
            text_printf(&way, " after %s", cause_time(q, visit->to - visit->from));
        }
        last = visit->to;
    }
    /* Servers of the user's keep no log, so they may well have had it. */
    text_add(&way, trip->visits == nullptr && scenario_has_only_stubs(q->scenario)
                       ? "; no node logs it"
                       : "");
    add_end(&way, q, record);
    if (visit != nullptr) {
        text_printf(&way, "; %s gets to it at %s", cause_node(q, visit->node),
                    cause_time(q, visit->from));
    }
    return arena_copy(q->arena, way.data, way.length);
}

bool cause_is_told(const struct inquest *q, enum cause_kind kind)
{
    for (size_t i = 0; i < q->causes->count; i++) {
        const struct cause *cause = &q->causes->items[i];
        if (cause->kind == kind && text_equal(cause->explains->name, q->missed->name)) {
            return true;
        }
    }
    return false;
}

void cause_tell(struct inquest *q, enum cause_kind kind, const struct trip *example,
                const char *format, ...)
{
    struct cause_list *causes = q->causes;
    char evidence[SENTENCE_MAX];
    va_list arguments;

    if (cause_is_told(q, kind)) {
        return;
    }
    va_start(arguments, format);
    (void)vsnprintf(evidence, sizeof evidence, format, arguments);
    va_end(arguments);
    ARENA_GROW(q->arena, causes->items, causes->count, causes->capacity);
    causes->items[causes->count++] = (struct cause){
        .kind = kind,
        .explains = q->missed,
        .evidence = arena_printf(q->arena, "%s", evidence),
        .way = example == nullptr ? nullptr : way_of(q, example),
    };
}

bool cause_tell_if_common(struct inquest *q, enum cause_kind kind, cause_test *shows,
                          const char *did)
{
    const struct trip *example = nullptr;
    size_t count = 0;

    for (size_t i = 0; i < q->victim_count; i++) {
        if (shows(q, q->victims[i]) && count++ == 0) {
            example = q->victims[i];
        }
    }
    if (count == 0 || count * 4 < q->victim_count) {
        return false;
    }
    if (count == q->victim_count) {
        cause_tell(q, kind, example, "%zu request%s %s", count, count == 1 ? "" : "s", did);
    } else {
        cause_tell(q, kind, example, "%zu of the %zu requests concerned %s", count, q->victim_count,
                   did);
    }
    return true;
}
