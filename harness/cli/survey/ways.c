/* Which ways to fail are tried: each kind of fault_kinds.def that can hold a node, on each sort of
   target. A new kind needs a row here only if it needs keys, or fails in more than one way. */
#include "cli/survey/parts.h"

#include "base/text.h"
#include "scenario/rate.h"

#include <string.h>

/* What is late is so many times later than `traffic.slow`, so that nobody can call it an answer. */
#define LATE_TIMES 4
/* A longer name of a node or service would not fit into the name of a scenario. */
#define ROLE_MAX   28

static const struct variant {
    enum fault_kind kind;
    const char *keys;
    const char *word; /* nullptr: that of the kind */
    const char *does; /* nullptr: what the kind does */
} variants[] = {
    {FAULT_RESPOND, "status: 503", "respond-503", "it answers requests with 503"},
    {FAULT_RESPOND, "status: 500, after_commit: true", "respond-500",
     "it executes requests, and then answers 500"},
    {FAULT_TRICKLE, .keys = "rate: 10B/s"},
    {FAULT_THROTTLE, .keys = "rate: 50B/s"},
    {FAULT_FLAP, .keys = SURVEY_FLAP_KEYS},
    {FAULT_LOSS, .keys = "ratio: 30%"},
    {FAULT_LOSS, "ratio: 30%, between: nodes", "loss-between",
     "some packets between it and the other nodes are lost"},
    {FAULT_DISK, "how: hang", "disk-hang", "its disk hangs"},
    {FAULT_DISK, "how: full", "disk-full", "its disk is full"},
};

struct role {
    const char *word;
    const char *target;
    bool is_spare;
    bool is_minor;   /* It is only killed and frozen. */
    bool is_pending; /* Its rows are made only if the others turn out to miss its node. */
};

/* A node or service that has no other role goes by its name, where that can name a scenario. */
static struct role minor_role(const struct survey_command *survey, size_t process)
{
    const struct scenario *frame = &survey->frame;
    const char *name = frame->nodes[process].name;
    bool is_node = process < frame->node_count;
    const char *numbered =
        is_node ? arena_printf(survey->arena, "node-%zu", process + 1)
                : arena_printf(survey->arena, "service-%zu", process - frame->node_count + 1);
    bool is_fit = strlen(name) <= ROLE_MAX &&
                  name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-")] == '\0' &&
                  !text_equal(name, "serving") && !text_equal(name, "spare") &&
                  !(frame->leader.enabled && text_equal(name, "leader"));

    return (struct role){is_fit ? name : numbered, name,
                         .is_spare = is_node && !scenario_client_spreads(&frame->client),
                         .is_minor = true};
}

static size_t find_roles(const struct survey_command *survey, struct role *roles)
{
    const struct scenario *frame = &survey->frame;
    bool spreads = scenario_client_spreads(&frame->client);
    size_t count = 0;

    roles[count++] = (struct role){"serving", .target = spreads ? frame->nodes[0].name : "current"};
    if (frame->leader.enabled) {
        roles[count++] = (struct role){"leader", .target = "leader"};
    }
    /* A fault that meets no page is never a pass. */
    if (frame->node_count > 1 && !spreads && !frame->client.page.given) {
        roles[count++] = (struct role){"spare", frame->nodes[1].name, .is_spare = true};
    }
    /* Where all nodes serve, the others may do without the first and not without the second. Of
       the user's servers any may have a job of its own, and the user's client may give one to a
       stub. */
    size_t first = frame->node_count;
    if (spreads) {
        first = 1;
    } else if (first > 2 && !frame->client.page.given &&
               (!scenario_has_node(frame, NODE_STUB) || !scenario_client_is_seen(&frame->client))) {
        first = 2;
    }
    for (size_t i = first; i < frame->process_count; i++) {
        roles[count++] = minor_role(survey, i);
    }
    roles[count] = minor_role(survey, 0);
    roles[count++].is_pending = true;
    return count;
}

/* A spare node is only killed and frozen, too, where time is short and real. */
static bool is_tried(const struct survey_command *survey, enum fault_kind kind,
                     const struct role *role)
{
    bool is_minor = role->is_minor || (role->is_spare && kind != FAULT_NAME && survey->quick &&
                                       !survey->can_simulate);

    return !survey->left_out[kind] && !role->is_pending &&
           (!is_minor || kind == FAULT_KILL || kind == FAULT_PAUSE);
}

/* The reader's sentences begin with the kind. Without it, one sentence serves for many. */
static void note_unfit(struct survey_command *survey, enum fault_kind kind, const char *word,
                       const char *why)
{
    const char *quoted = arena_printf(survey->arena, "'%s' ", fault_kind_word(kind));

    why += text_has_prefix(why, quoted) ? strlen(quoted) : 0;
    const char *hint = strstr(why, " (did you mean"); /* Nobody typed it. */
    int length = (int)(hint != nullptr ? (size_t)(hint - why) : strlen(why));
    survey_note(&survey->table, arena_printf(survey->arena, "not tried (%.*s)", length, why), word);
}

static const char *scenario_name(struct arena *arena, const char *fault, const char *role)
{
    char *name = arena_printf(arena, "survey-%s-%s", fault, role);

    for (char *at = strchr(name, '_'); at != nullptr; at = strchr(at, '_')) {
        *at = '-';
    }
    return name;
}

static void add_variant(struct survey_command *survey, const struct variant *variant,
                        const struct role *roles, size_t role_count)
{
    struct arena *arena = survey->arena;
    struct survey_table *table = &survey->table;
    const char *word = variant->word != nullptr ? variant->word : fault_kind_word(variant->kind);
    bool is_noted = false;

    for (size_t i = 0; i < role_count; i++) {
        struct survey_way way = {
            .kind = variant->kind,
            .name = scenario_name(arena, word, roles[i].word),
            .does = variant->does != nullptr ? variant->does : fault_kind_does(variant->kind),
            .target = roles[i].target,
            .keys = variant->keys,
            .is_spare = roles[i].is_spare,
        };
        ARENA_GROW(arena, survey->names, survey->name_count, survey->name_capacity);
        survey->names[survey->name_count++] = way.name;
        if (!is_tried(survey, way.kind, &roles[i])) {
            continue;
        }
        const char *why = nullptr;
        struct survey_row row = {.way = arena_printf(arena, "%s %s", word, roles[i].word),
                                 .scenario = survey_draft(survey, &way, &why),
                                 .frame =
                                     way.is_spare ? survey_frame_of(survey, way.kind) : nullptr};
        if (row.scenario != nullptr && way.is_spare && !survey->can_simulate) {
            way.is_spare = false;
            row.with_all_bounds = survey_draft(survey, &way, &why);
        }
        if (row.scenario != nullptr) {
            ARENA_GROW(arena, table->rows, table->count, table->capacity);
            table->rows[table->count++] = row;
        } else if (!is_noted) {
            note_unfit(survey, way.kind, i == 0 ? word : row.way, why);
            is_noted = true;
        }
    }
}

/* This fault is aimed at names, not at nodes. A client may keep the old address, so it is judged as
   that of a spare is: by the switchover only if callers feel it. */
static void add_names(struct survey_command *survey)
{
    for (size_t i = 0; i < survey->frame.host_count; i++) {
        const char *host = survey->frame.hosts[i].name;
        const struct variant gone = {FAULT_NAME, "to: nowhere",
                                     arena_printf(survey->arena, "name-%zu", i + 1),
                                     arena_printf(survey->arena, "%s leads nowhere", host)};
        add_variant(survey, &gone, &(struct role){"gone", .target = host, .is_spare = true}, 1);
    }
    if (survey->frame.host_count == 0 && !survey->left_out[FAULT_NAME]) {
        note_unfit(survey, FAULT_NAME, "name", "the scenario has no 'names'");
    }
}

bool survey_has_rows_of(enum fault_kind kind)
{
    return fault_kind_opens(kind) && fault_kind_takes(kind, FAULT_KEY_FOR);
}

/* Nodes that cannot bear the first rate may be rescued by a lower one while the fault holds. */
static bool does_load_fall(const struct survey_command *survey)
{
    const struct traffic *traffic = &survey->frame.traffic;

    for (size_t i = 0; i < traffic->change_count; i++) {
        if (traffic->changes[i].rate_micro < traffic->rate_micro) {
            return traffic->changes[i].at < SURVEY_LEAD_IN + survey->cycle + survey->hold;
        }
    }
    return false;
}

void survey_add_ways(struct survey_command *survey)
{
    struct role *roles = ARENA_ARRAY(survey->arena, struct role, survey->frame.process_count + 3);
    size_t role_count = find_roles(survey, roles);
    char time[NANOS_TEXT_MAX];
    const char *late = arena_printf(survey->arena, "by: %s",
                                    nanos_text(LATE_TIMES * survey->frame.traffic.slow, time));

    if (rate_next_rise(&survey->frame.traffic, 0) != NANOS_NEVER) {
        survey_note(&survey->table,
                    "not tried (faults begin in the first seconds; use --set traffic.rate=RATE)",
                    "the higher load");
    } else if (does_load_fall(survey)) {
        survey_note(
            &survey->table,
            "not tried to the end of a fault (it falls before; use --set traffic.rate=RATE)",
            "the first load");
    }
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        bool is_done = !survey_has_rows_of(kind);
        if (kind == FAULT_CORRUPT && !survey->left_out[kind] &&
            scenario_bound(&survey->frame, METRIC_CORRUPTED) == nullptr) {
            note_unfit(survey, kind, "corrupt",
                       "HTTP has no checksum; to try it, bound 'corrupted'");
            continue;
        }
        for (size_t i = 0; i < sizeof variants / sizeof variants[0]; i++) {
            if (variants[i].kind == kind) {
                add_variant(survey, &variants[i], roles, role_count);
                is_done = true;
            }
        }
        if (kind == FAULT_NAME) {
            add_names(survey);
        } else if (!is_done) {
            const struct variant plain = {kind,
                                          .keys = fault_kind_needs(kind, FAULT_KEY_BY) ? late : ""};
            add_variant(survey, &plain, roles, role_count);
        }
    }
}

/* Did a row of that kind hit the node? nullptr stands for any. */
static bool was_hit(const struct survey_table *table, enum fault_kind kind, const char *node)
{
    for (size_t i = 0; i < table->count; i++) {
        const struct document *report = table->rows[i].document;
        for (size_t k = 0; table->rows[i].scenario->faults[0].kind == kind && k < report->run_count;
             k++) {
            const struct document_run *run = &report->runs[k];
            if (run->fault_count > 0 && run->faults[0].targets.count > 0 &&
                (node == nullptr || text_equal(run->faults[0].targets.items[0], node))) {
                return true;
            }
        }
    }
    return false;
}

void survey_add_first_node(struct survey_command *survey)
{
    static const enum fault_kind kinds[SURVEY_LATE_ROWS] = {FAULT_KILL, FAULT_PAUSE};
    const struct survey_table tried = survey->table;
    const struct role first = minor_role(survey, 0);

    for (size_t i = 0; i < SURVEY_LATE_ROWS; i++) {
        if (!was_hit(&tried, kinds[i], first.target) && was_hit(&tried, kinds[i], nullptr)) {
            add_variant(survey, &(struct variant){kinds[i], .keys = ""}, &first, 1);
        }
    }
}
