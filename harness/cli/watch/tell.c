/* What a person reads of `bascule watch`: when each disturbance begins and when it is over, by the
   clock on the wall, and at the end a row for each URL. */
#include "cli/watch/parts.h"

#include "base/utf8.h"
#include "core/plan/pacer.h"
#include "report/words/human.h"
#include "report/words/texts.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

static const char *url_of(const struct watch_command *watch, size_t index)
{
    return utf8_printable(watch->arena, watch->options->operands[index]);
}

static const char *time_of_day(const struct watch_command *watch, nanos at)
{
    int64_t tenths = (watch->zero_realtime + at) / (NANOS_PER_S / 10);
    time_t seconds = tenths / 10;
    struct tm parts;

    (void)localtime_r(&seconds, &parts);
    return arena_printf(watch->arena, "%02d:%02d:%02d.%d", parts.tm_hour, parts.tm_min,
                        parts.tm_sec, (int)(tenths % 10));
}

/* ---- While it runs ---- */

static void begin_spell(struct watch_command *watch, size_t url, nanos due, const struct event *end)
{
    char wait[HUMAN_MAX];
    const char *what =
        end->request_end.outcome == OUTCOME_ANSWER
            ? arena_printf(watch->arena, "%u%s", end->request_end.status,
                           end->request_end.answer.body == BODY_WRONG ? TEXT_WATCH_WRONG_BODY : "")
            : outcome_word(end->request_end.outcome);

    watch->spells[url] = (struct spell){.from = due};
    (void)printf(TEXT_WATCH_BEGINS, time_of_day(watch, due), url_of(watch, url), what,
                 human_time(end->at - due, wait));
}

static void end_spell(struct watch_command *watch, size_t url, bool is_over)
{
    struct spell *spell = &watch->spells[url];
    nanos interval = NANOS_PER_S * RATIO_ONE / (nanos)watch->scenario.traffic.rate_micro *
                     (nanos)watch->url_count;
    char downtime[HUMAN_MAX];

    (void)printf(is_over ? TEXT_WATCH_OVER : TEXT_WATCH_NOT_OVER, time_of_day(watch, spell->until),
                 url_of(watch, url), human_time(interval * (nanos)spell->requests, downtime),
                 time_of_day(watch, spell->from));
    spell->requests = 0;
}

static void read_journal(struct watch_command *watch, const struct journal *journal)
{
    struct pacer pacer;

    pacer_init(&pacer, &watch->scenario, 0);
    pacer.number = pacer.end; /* It is asked only for due times. */
    while (watch->events_seen < journal->count) {
        const struct event *end = journal_at(journal, watch->events_seen++);
        if (end->kind == EVENT_HANDSHAKE_FAILED) {
            (void)printf(TEXT_WATCH_HANDSHAKE, time_of_day(watch, end->at),
                         watch->scenario.nodes[end->node].url.text,
                         utf8_printable(watch->arena, end->handshake.why));
        }
        if (end->kind == EVENT_REQUEST) {
            watch->asked[end->request.request] = (uint8_t)end->request.mix;
        }
        if (end->kind != EVENT_REQUEST_END || end->request_end.outcome == OUTCOME_UNFINISHED) {
            continue;
        }
        uint16_t url = watch->asked[end->request_end.request];
        nanos due = pacer_due_of(&pacer, end->request_end.request);
        struct spell *spell = &watch->spells[url];
        bool is_down = due >= 0 && measure_is_down(&watch->scenario.traffic, url, due, end);
        if (is_down && spell->requests == 0) {
            begin_spell(watch, url, due, end);
        }
        if (is_down && spell->calm > spell->longest_calm) {
            spell->longest_calm = spell->calm;
        }
        spell->calm = is_down ? 0 : spell->calm + 1;
        if (is_down) {
            spell->requests++;
            spell->from = nanos_min(spell->from, due);
            spell->until = end->at;
        } else if (spell->requests > 0 && due >= spell->until + watch->settle) {
            end_spell(watch, url, true);
        }
    }
    (void)fflush(stdout);
}

void watch_tell_news(void *context, const struct journal *journal, nanos now)
{
    struct watch_command *watch = context;

    watch->zero_realtime = run_scenario_clock() - now;
    if (watch->is_learning && now >= SCENARIO_BASELINE) {
        watch->is_learning = false;
        (void)puts(TEXT_WATCH_BY_HAND);
    }
    read_journal(watch, journal);
}

/* ---- At its end ---- */

static void print_rows(const struct watch_command *watch, const struct measurement *measurement)
{
    (void)printf("%9s %9s %9s %14s  URL\n", TEXT_DOWNTIME, TEXT_WATCH_UNSERVED, TEXT_WATCH_REQUESTS,
                 TEXT_WORST_LATENCY);
    for (size_t i = 0; i < watch->url_count; i++) {
        const struct address_figures *address = &measurement->addresses[i];
        char texts[4][HUMAN_MAX];
        (void)printf("%9s %9s %9s %14s  %s\n", human_time(address->downtime, texts[0]),
                     human_count(address->unserved, texts[1]),
                     human_count(address->requests, texts[2]),
                     human_time(address->worst_latency, texts[3]), url_of(watch, i));
    }
    (void)puts("");
}

/* Reasons name the line that a scenario file lacks, and whoever watches has none. */
static void print_option_for(const struct reason_list *reasons, const char *key, const char *option)
{
    for (size_t i = 0; i < reasons->count; i++) {
        if (strstr(reasons->items[i].text, key) != nullptr) {
            (void)puts(option);
            return;
        }
    }
}

void watch_tell_result(void *context, const struct run_result *run, const struct journal *journal)
{
    struct watch_command *watch = context;

    read_journal(watch, journal);
    for (size_t url = 0; url < watch->url_count; url++) {
        const struct spell *spell = &watch->spells[url];
        if (spell->requests > 0) {
            /* Where a share fails, the last requests may well have been served. */
            end_spell(watch, url, spell->calm > 2 * spell->longest_calm);
        }
    }
    if (run->measurement.fault_count > 0 && !run->measurement.faults[0].operation->reached) {
        (void)puts(TEXT_WATCH_UNREACHED);
    }
    print_option_for(&run->reasons, "'right", TEXT_WATCH_RIGHT);
    print_option_for(&run->reasons, "to expect", TEXT_WATCH_EXPECT);
    print_option_for(&run->reasons, "keepalive: false", TEXT_WATCH_KEEPALIVE);
    if (run->reasons.count == 0) {
        print_option_for(&run->notes, "keepalive: false", TEXT_WATCH_KEEPALIVE);
    }
    (void)puts("");
    if (watch->url_count > 1) {
        print_rows(watch, &run->measurement);
    }
    watch->command_failed = reason_list_has(&run->reasons, REASON_OPERATION_FAILED);
}
