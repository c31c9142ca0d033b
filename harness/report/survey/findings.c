/* The worst findings of a survey. A row is a finding if it shows a cause that no worse row has
   shown, so that the three worst are three things to mend, not one thing three times. Where there
   are fewer such rows, the worst of the others follow. */
#include "report/survey/table.h"

#include "base/shell_word.h"
#include "base/text.h"
#include "report/text/story.h"

#include <string.h>

static void add_line(struct arena *arena, struct survey_finding *finding, const char *label,
                     const char *text)
{
    ARENA_GROW(arena, finding->lines, finding->line_count, finding->line_capacity);
    finding->lines[finding->line_count++] = arena_printf(arena, "%s: %s", label, text);
}

static bool is_told(const struct survey_table *table, const struct document_cause *cause)
{
    for (size_t i = 0; i < table->finding_count; i++) {
        const struct diagnosis *told = &table->findings[i].row->document->diagnosis;
        for (size_t k = 0; k < told->cause_count; k++) {
            if (text_equal(told->causes[k].code, cause->code)) {
                return true;
            }
        }
    }
    return false;
}

/* Returns the row's diagnosis without the causes that findings have told. */
static struct diagnosis news_of(const struct survey_table *table, const struct survey_row *row)
{
    const struct diagnosis *all = &row->document->diagnosis;
    struct document_cause *causes =
        ARENA_ARRAY(table->arena, struct document_cause, all->cause_count + 1);
    struct diagnosis news = {.causes = causes, .cure = all->cure};

    for (size_t i = 0; i < all->cause_count; i++) {
        if (!is_told(table, &all->causes[i])) {
            causes[news.cause_count++] = all->causes[i];
        }
    }
    return news;
}

static void add_causes(struct arena *arena, struct survey_finding *finding,
                       const struct diagnosis *news)
{
    const struct document_cure *cure = &news->cure;
    const char *options = "";

    if (news->cause_count == 0) {
        add_line(arena, finding, "cause",
                 finding->row->document->diagnosis.cause_count > 0 ? "as above" : "unknown");
    } else if (news->causes[0].way != nullptr) {
        add_line(arena, finding, "one request", news->causes[0].way);
    }
    for (size_t i = 0; i < news->cause_count; i++) {
        const struct document_cause *cause = &news->causes[i];
        add_line(arena, finding, "cause",
                 arena_printf(arena, "%s (%s)", cause->title, cause->evidence));
        add_line(arena, finding, cure->holds ? "change" : "change (not proven)", cause->change);
    }
    for (size_t i = 0; i < cure->settings.count; i++) {
        options =
            arena_printf(arena, "%s --set %s", options, shell_word(arena, cure->settings.items[i]));
    }
    if (cure->settings.count > 0) {
        add_line(arena, finding, cure->holds ? "cure" : "no cure found", cure->text);
    }
    finding->cure = cure->holds ? options : nullptr;
}

static struct survey_finding *add_finding(struct survey_table *table, const struct survey_row *row)
{
    struct arena *arena = table->arena;
    const struct diagnosis news = news_of(table, row);
    const struct story story = story_of(arena, row->document);
    struct survey_finding *finding = &table->findings[table->finding_count++];

    *finding = (struct survey_finding){
        .row = row, .title = arena_printf(arena, "%s: %s", row->way, row->scenario->description)};
    for (size_t i = 0; i < story.missed_count; i++) {
        add_line(arena, finding, "missed", story.missed[i]);
    }
    for (size_t i = 0; i < story.reason_count; i++) {
        add_line(arena, finding, story.reasons[i].code, story.reasons[i].text);
    }
    add_causes(arena, finding, &news);
    return finding;
}

void survey_find(struct survey_table *table)
{
    size_t failed = survey_count(table, SURVEY_FAIL);
    bool *explained = ARENA_ARRAY(table->arena, bool, failed + 1);

    table->finding_count = 0;
    for (size_t i = 0; i < failed && table->finding_count < SURVEY_WORST; i++) {
        if (explained[i]) {
            continue;
        }
        struct survey_finding *finding = add_finding(table, &table->rows[i]);
        const char *others = "";
        for (size_t k = i + 1; k < failed; k++) {
            const struct survey_row *other = &table->rows[k];
            if (!explained[k] && other->document->diagnosis.cause_count > 0 &&
                news_of(table, other).cause_count == 0) {
                explained[k] = true;
                others = arena_printf(table->arena, "%s, %s", others, other->way);
            }
        }
        if (others[0] != '\0') {
            add_line(table->arena, finding, "also explains", others + strlen(", "));
        }
    }
    for (size_t i = 0; i < failed && table->finding_count < SURVEY_WORST; i++) {
        if (explained[i]) {
            (void)add_finding(table, &table->rows[i]);
        }
    }
}
