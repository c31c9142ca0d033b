/* Groups scenarios by cause, and chooses one of each group as its example. */
#include "report/document/findings.h"

#include "base/shell_word.h"
#include "base/text.h"
#include "report/words/texts.h"

enum { NAMES_MAX = 6 };

struct group {
    const struct finding_row *example;
    const struct document_cause *cause; /* as the example has it */
    const char **names;
    size_t count, capacity;
};

static const char *listed(struct arena *arena, const char *const *names, size_t count)
{
    const char *text = "";

    for (size_t i = 0; i < count && i < NAMES_MAX; i++) {
        text = arena_printf(arena, "%s%s%s", text, i == 0 ? "" : ", ", names[i]);
    }
    return count > NAMES_MAX ? arena_printf(arena, "%s and %zu more", text, count - NAMES_MAX)
                             : text;
}

static void add_line(struct finding *finding, const char *label, const char *text,
                     const char *options)
{
    if (text != nullptr) {
        finding->lines[finding->line_count++] = (struct finding_line){label, text, options};
    }
}

static void add_cure(struct arena *arena, struct finding *finding, const struct group *group,
                     bool was_told)
{
    const struct document_cure *cure = &group->example->diagnosis->cure;
    const char *options = "";

    for (size_t i = 0; i < cure->settings.count && i < 2 * (size_t)NAMES_MAX; i++) {
        options = arena_printf(arena, "%s%s--set %s", options, i == 0 ? "" : " ",
                               shell_word(arena, cure->settings.items[i]));
    }
    if (cure->settings.count == 0) {
        add_line(finding, "change (not tried)", group->cause->change, nullptr);
    } else if (cure->holds) {
        add_line(finding, "change", group->cause->change, nullptr);
        add_line(finding, "cure", was_told ? "as above" : cure->text, was_told ? nullptr : options);
    } else {
        add_line(finding, "no cure found", was_told ? "as above" : cure->text, nullptr);
    }
}

/* The clearest example is one that is cured and has few other causes. */
static bool is_clearer(const struct diagnosis *a, const struct diagnosis *b)
{
    return a->cure.holds != b->cure.holds ? a->cure.holds : a->cause_count < b->cause_count;
}

struct cause_groups {
    struct group *items;
    size_t count, capacity;
};

static void join_group(struct arena *arena, struct cause_groups *groups,
                       const struct finding_row *row, const struct document_cause *cause)
{
    size_t at = 0;

    while (at < groups->count && !text_equal(groups->items[at].cause->code, cause->code)) {
        at++;
    }
    if (at == groups->count) {
        ARENA_GROW(arena, groups->items, groups->count, groups->capacity);
        groups->items[groups->count++] = (struct group){.example = row, .cause = cause};
    }
    struct group *group = &groups->items[at];
    if (is_clearer(row->diagnosis, group->example->diagnosis)) {
        group->example = row;
        group->cause = cause;
    }
    ARENA_GROW(arena, group->names, group->count, group->capacity);
    group->names[group->count++] = row->name;
}

static void sort_groups(struct cause_groups *groups)
{
    for (size_t i = 1; i < groups->count; i++) {
        for (struct group *at = &groups->items[i]; at > groups->items && at[-1].count < at->count;
             at--) {
            struct group larger = *at;
            *at = at[-1];
            at[-1] = larger;
        }
    }
}

static struct finding finding_of(struct arena *arena, const struct group *group, bool is_alone,
                                 bool cure_was_told)
{
    const struct document_cause *cause = group->cause;
    struct finding finding = {
        .title = cause->title,
        .where = is_alone
                     ? arena_printf(arena, "%s of %s",
                                    listed(arena, cause->explains.items, cause->explains.count),
                                    group->example->name)
                     : listed(arena, group->names, group->count),
    };

    add_line(&finding, "seen",
             group->count == 1
                 ? cause->evidence
                 : arena_printf(arena, "in %s, %s", group->example->name, cause->evidence),
             nullptr);
    add_line(&finding, "one request", cause->way, nullptr);
    add_cure(arena, &finding, group, cure_was_told);
    return finding;
}

struct findings findings_of(struct arena *arena, const struct finding_row *rows, size_t count)
{
    struct cause_groups groups = {.count = 0};
    bool all_known = true;
    size_t told = 0;
    size_t explained = 0;

    for (size_t i = 0; i < count; i++) {
        all_known &= rows[i].is_known;
    }
    for (size_t i = 0; i < count; i++) {
        if (rows[i].is_known == all_known) {
            told++;
            explained += rows[i].diagnosis->cause_count > 0;
            for (size_t k = 0; k < rows[i].diagnosis->cause_count; k++) {
                join_group(arena, &groups, &rows[i], &rows[i].diagnosis->causes[k]);
            }
        }
    }
    sort_groups(&groups);
    struct finding *items = ARENA_ARRAY(arena, struct finding, groups.count + 1);
    for (size_t i = 0; i < groups.count; i++) {
        items[i] = finding_of(arena, &groups.items[i], told == 1,
                              i > 0 && groups.items[i - 1].example == groups.items[i].example);
    }
    const char *summary = arena_printf(arena, "%zu cause%s behind %zu of %zu %s", groups.count,
                                       TEXT_PLURAL(groups.count), explained, told,
                                       all_known ? "known issues" : "failures");
    return (struct findings){.items = items,
                             .count = groups.count,
                             .summary = told > 1 && groups.count > 0 ? summary : nullptr};
}

struct findings findings_of_documents(struct arena *arena, const struct document *documents,
                                      size_t count)
{
    struct finding_row *rows = ARENA_ARRAY(arena, struct finding_row, count + 1);
    size_t failed = 0;

    for (size_t i = 0; i < count; i++) {
        bool is_known = text_equal(documents[i].verdict, "known");
        if (is_known || text_equal(documents[i].verdict, "fail")) {
            rows[failed++] =
                (struct finding_row){documents[i].name, &documents[i].diagnosis, is_known};
        }
    }
    return findings_of(arena, rows, failed);
}
