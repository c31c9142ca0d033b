/* Shows what came of a gate that was run with a client from the command line. */
#include "cli/run/visitor_view.h"

#include "base/text.h"
#include "report/text/findings.h"
#include "report/text/terminal.h"
#include "report/words/told.h"

#include <inttypes.h>
#include <stdio.h>

/* Has each metric that it missed a cause? */
static bool is_explained(const struct scenario_ending *ending)
{
    uint64_t left = ending->missed;

    for (size_t i = 0; i < ending->diagnosis.cause_count; i++) {
        const struct document_texts *names = &ending->diagnosis.causes[i].explains;
        for (size_t k = 0; k < names->count; k++) {
            for (unsigned metric = 0; metric < METRICS; metric++) {
                left &=
                    ~((uint64_t)text_has_prefix(names->items[k], metric_word((enum metric)metric))
                      << metric);
            }
        }
    }
    return ending->verdict == VERDICT_FAIL && ending->missed != 0 && left == 0 &&
           !ending->client_broke;
}

/* Those that ended so, a line each. */
static void print_all(struct arena *arena, const struct ending_list *endings,
                      enum told_verdict told, const char *title)
{
    for (size_t i = 0; i < endings->count; i++) {
        const struct scenario_ending *ending = &endings->items[i];
        if (ending->headline.told == told && (told != TOLD_PASSED || ending->brief[0] != '\0') &&
            (endings->count == 1 || !is_explained(ending))) {
            (void)fputs(title, stdout);
            report_text_wrapped(
                stdout, arena, arena_printf(arena, "%s  %s", ending->headline.name, ending->brief));
            title = "";
        }
    }
}

static void print_set_aside(const struct ending_list *endings)
{
    const char *separator = "\nset aside, since they were not measured with this client: ";
    bool any = false;

    for (unsigned metric = 0; metric < METRICS; metric++) {
        size_t count = 0;
        for (size_t i = 0; i < endings->count; i++) {
            count += (endings->items[i].set_aside >> metric & 1) != 0;
        }
        if (count > 0) {
            (void)printf("%s%s (%zu)", separator, metric_word((enum metric)metric), count);
            separator = ", ";
            any = true;
        }
    }
    (void)fputs(any ? "\n" : "", stdout);
}

void visitor_view_print(const struct ending_list *endings)
{
    struct arena arena;

    arena_init(&arena, 0);
    print_all(&arena, endings, TOLD_FAILED,
              endings->count > 1 ? "\nmissed, and not all of it has a known cause\n"
                                 : "\nmissed\n");
    print_all(&arena, endings, TOLD_INCONCLUSIVE, "\nin doubt\n");
    print_all(&arena, endings, TOLD_NOT_SHOWN, "\nnot shown\n");
    print_all(&arena, endings, TOLD_SKIPPED, "\nskipped\n");
    print_all(&arena, endings, TOLD_PASSED, "\nkept, with a note\n");
    print_set_aside(endings);
    visitor_view_findings(endings);
    arena_done(&arena);
}

void visitor_view_findings(const struct ending_list *endings)
{
    struct arena arena;
    size_t count = 0;

    arena_init(&arena, 0);
    struct finding_row *rows = ARENA_ARRAY(&arena, struct finding_row, endings->count + 1);
    for (size_t i = 0; i < endings->count; i++) {
        const struct scenario_ending *ending = &endings->items[i];
        if (ending->verdict == VERDICT_FAIL || ending->verdict == VERDICT_KNOWN) {
            rows[count++] = (struct finding_row){ending->headline.name, &ending->diagnosis,
                                                 ending->verdict == VERDICT_KNOWN};
        }
    }
    const struct findings findings = findings_of(&arena, rows, count);
    findings_print(stdout, &arena, &findings);
    arena_done(&arena);
}
