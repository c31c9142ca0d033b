/* The scenario language as tables of the manual. */
#include "tools/tables.h"

#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/section_keys.h"
#include "scenario/write/yaml_writer.h"

#include <string.h>

/* ---- keys of any section ---- */

static const char *value_text(struct arena *arena, const struct setting *setting, const void *value)
{
    struct yaml_writer yaml;

    yaml_writer_init(&yaml, arena);
    write_value(&yaml, setting, value);
    return yaml.length > 0 ? yaml.data : "";
}

/* "from 1ms", "1B to 1GiB"; `any` where there is no limit. */
static const char *range(struct arena *arena, const struct setting *setting, const char *any)
{
    const char *least = value_text(arena, setting, &setting->min);
    const char *most = value_text(arena, setting, &setting->max);

    if (setting->min == 0) {
        return setting->max == 0 ? any : arena_printf(arena, "up to %s", most);
    }
    if (setting->min == 1 &&
        (setting->type == SETTING_DURATION || setting->type == SETTING_RATIO)) {
        return "above 0";
    }
    return setting->max == 0 ? arena_printf(arena, "from %s", least)
                             : arena_printf(arena, "%s to %s", least, most);
}

static const char *one_of(struct arena *arena, const char *const *words)
{
    const char *list = "";

    for (size_t i = 0; words[i] != nullptr; i++) {
        const char *gap = i == 0 ? "" : words[i + 1] == nullptr ? " or " : ", ";
        list = arena_printf(arena, "%s%s`%s`", list, gap, words[i]);
    }
    return list;
}

static const char *form(struct arena *arena, const struct setting *setting)
{
    static const char *const truths[] = {"true", "false", nullptr};

    if (setting->form != nullptr && setting->enabled == 0) {
        return setting->form;
    }
    switch (setting->type) {
    case SETTING_DURATION:
        return range(arena, setting, "duration");
    case SETTING_SECONDS:
        return arena_printf(arena, "whole seconds, up to %s",
                            value_text(arena, setting, &setting->max));
    case SETTING_COUNT:
        return range(arena, setting, "count");
    case SETTING_RATIO:
        return range(arena, setting, "ratio");
    case SETTING_RATE:
        return range(arena, setting, "rate");
    case SETTING_SIZE:
        return range(arena, setting, "size");
    case SETTING_BYTE_RATE:
        return range(arena, setting, "byte rate");
    case SETTING_BOOL:
        return one_of(arena, setting->words != nullptr ? setting->words : truths);
    case SETTING_TEXT:
        return "text";
    case SETTING_PATH:
        return "path";
    case SETTING_COMMAND:
        return "list of text";
    case SETTING_URL:
        return "`http[s]://HOST[:PORT][/PREFIX]`";
    case SETTING_MAP:
        return setting->enabled != 0 ? "mapping, or `none`" : "mapping";
    case SETTING_WORD:
    case SETTING_OWN:
    case SETTING_TEXTS:
    case SETTING_FLAGS:
        break;
    }
    return one_of(arena, setting->words);
}

/* Is it a number that stands for no limit, or, being less than can be asked for, for "off"? */
static bool is_none(const struct setting *setting, const void *value)
{
    if (setting->type == SETTING_DURATION || setting->type == SETTING_SECONDS) {
        return *(const nanos *)value == NANOS_NEVER || *(const nanos *)value < setting->min;
    }
    return (setting->type == SETTING_COUNT || setting->type == SETTING_RATIO) &&
           *(const uint32_t *)value == UINT32_MAX;
}

/* "" where there is none, or where it takes more than a line. */
static const char *usual_text(struct arena *arena, const struct setting *setting, const void *usual)
{
    const void *value = (const char *)usual + setting->offset;
    const char *text = is_none(setting, value) ? "" : value_text(arena, setting, value);

    return text[0] == '\0' || strchr(text, '\n') != nullptr ? ""
                                                            : arena_printf(arena, "`%s`", text);
}

/* before: the name of the mapping around them, and a point. usual: the struct in which the rows
   have their places. */
// NOLINTNEXTLINE(misc-no-recursion)
static void put_key(struct arena *arena, const char *before, const struct setting *setting,
                    const void *usual, FILE *out)
{
    (void)fprintf(out, "| `%s%s` | %s | %s | %s |\n", before, setting->key, form(arena, setting),
                  setting->required ? "**required**" : usual_text(arena, setting, usual),
                  setting->about);
    for (const struct setting *part = setting->parts; part != nullptr && part->key != nullptr;
         part++) {
        put_key(arena, arena_printf(arena, "%s%s.", before, setting->key), part,
                (const char *)usual + setting->offset, out);
    }
}

/* Some keys are of some variants only: those of these are told, but for what the others take
   too. */
struct section_table {
    const char *name;
    const struct setting *keys;
    const void *usual;
    unsigned variants;
    unsigned others;
};

static void put_section(struct arena *arena, const struct section_table *table, FILE *out)
{
    (void)fputs("| key | type | default | meaning |\n|---|---|---|---|\n", out);
    for (const struct setting *setting = table->keys; setting->key != nullptr; setting++) {
        unsigned only = setting->only != 0 ? setting->only : ~0U;
        if (table->variants == 0 || ((only & table->variants) && !(only & table->others))) {
            put_key(arena, "", setting, table->usual, out);
        }
    }
}

/* ---- faults ---- */

static void put_kinds(struct arena *arena, FILE *out)
{
    (void)fputs(
        "| kind | what happens to its target | keys, needed ones in bold |\n|---|---|---|\n", out);
    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        const char *keys = "";
        for (enum fault_key key = 0; key < FAULT_KEYS; key++) {
            if (fault_kind_takes(kind, key)) {
                const char *mark = fault_kind_needs(kind, key) ? "**" : "";
                keys = arena_printf(arena, "%s%s%s`%s`%s", keys, keys[0] != '\0' ? ", " : "", mark,
                                    fault_keys[key].key, mark);
            }
        }
        (void)fprintf(out, "| `%s` | %s | %s |\n", fault_kind_word(kind), fault_kind_does(kind),
                      keys);
    }
}

/* The default, once where it is the same for all kinds. */
static void put_usual(struct arena *arena, enum fault_key key, FILE *out)
{
    const char *first = nullptr;

    for (enum fault_kind kind = 0; kind < FAULT_KINDS; kind++) {
        const struct fault usual = {.hold = NANOS_NEVER,
                                    .parameters = scenario_fault_defaults(kind)};
        if (!fault_kind_takes(kind, key)) {
            continue;
        }
        const char *text = fault_kind_needs(kind, key)
                               ? "**required**"
                               : usual_text(arena, &fault_keys[key], &usual);
        if (first == nullptr) {
            first = text;
            (void)fputs(text, out);
        } else if (text[0] != '\0' && strcmp(text, first) != 0) {
            (void)fprintf(out, "; `%s`: %s", fault_kind_word(kind), text);
        }
    }
}

static void put_fault_keys(struct arena *arena, FILE *out)
{
    (void)fputs("| key | type | default | meaning |\n|---|---|---|---|\n", out);
    for (enum fault_key key = 0; key < FAULT_KEYS; key++) {
        (void)fprintf(out, "| `%s` | %s | ", fault_keys[key].key, form(arena, &fault_keys[key]));
        put_usual(arena, key, out);
        (void)fprintf(out, " | %s |\n", fault_keys[key].about);
    }
}

/* ---- the client ---- */

/* In parentheses what cannot be changed. */
static void put_usual_of_client(struct arena *arena, const struct setting *setting,
                                const struct setting *around, enum client_profile profile,
                                FILE *out)
{
    struct client_settings usual = defaults_client(profile, DEFAULTS_NODES);
    bool is_taken = setting->only == 0 || (setting->only & 1U << profile) != 0;
    bool is_off = false;

    if (around != nullptr) {
        is_taken = is_taken && (around->only & 1U << profile) != 0;
        is_off = !is_taken && around->enabled != 0 &&
                 !*(const bool *)((const char *)&usual + around->enabled);
    }
    const char *text = is_off ? "" : usual_text(arena, setting, &usual);
    (void)fprintf(out, is_taken || text[0] == '\0' ? " %s |" : " (%s) |", text);
}

static void put_client_key(struct arena *arena, const struct setting *setting,
                           const struct setting *around, FILE *out)
{
    (void)fprintf(out, "| `%s%s%s` | %s |", around != nullptr ? around->key : "",
                  around != nullptr ? "." : "", setting->key, form(arena, setting));
    for (enum client_profile profile = 0; profile < PROFILE_DIRECT; profile++) {
        put_usual_of_client(arena, setting, around, profile, out);
    }
    (void)fprintf(out, " %s |\n", setting->about);
}

static void put_client_keys(struct arena *arena, FILE *out)
{
    (void)fputs("| key | type | `resilient` | `apiservice` | `none` | meaning |\n"
                "|---|---|---|---|---|---|\n",
                out);
    for (const struct setting *setting = client_keys; setting->key != nullptr; setting++) {
        if (setting->only != 0 && !(setting->only & IN_PROFILES)) {
            continue;
        }
        put_client_key(arena, setting, nullptr, out);
        for (const struct setting *part = setting->parts; part != nullptr && part->key != nullptr;
             part++) {
            put_client_key(arena, part, setting, out);
        }
    }
}

/* ---- metrics and reasons ---- */

static void put_metrics(struct arena *arena, FILE *out)
{
    static const char *const units[] = {
        [UNIT_NANOS] = "duration", [UNIT_COUNT] = "count", [UNIT_RATIO] = "ratio"};
    const char *before = "";

    (void)fputs("| metric | unit | one value for | what it means |\n|---|---|---|---|\n", out);
    for (enum metric i = 0; i < METRICS; i++) {
        const char *word = metric_word(i);
        size_t length = strcspn(word, ".");
        const char *name = arena_printf(arena, "%.*s%s", (int)length, word,
                                        word[length] == '.' ? ".P"
                                        : i == METRIC_SHARE ? ".NODE"
                                                            : "");
        if (strcmp(name, before) != 0) {
            (void)fprintf(out, "| `%s` | %s | %s | %s |\n", name, units[metric_unit(i)],
                          metric_scope(i) == METRIC_SCOPE_RUN ? "the run" : "each disturbance",
                          metric_means(i));
        }
        before = name;
    }
}

static void put_reasons(struct arena *arena, FILE *out)
{
    static const struct {
        const char *code, *again, *means, *advice;
    } reasons[] = {
#define REASON(name, code, noise, means, advice) {(code), (noise) ? "yes" : "", (means), (advice)},
#define REPORT_CODE(code, means, advice)         {(code), "", (means), (advice)},
#include "scenario/reasons.def"
#undef REASON
    };

    (void)arena;
    (void)fputs("| code | what it means | again | what to do |\n|---|---|---|---|\n", out);
    for (size_t i = 0; i < sizeof(reasons) / sizeof(reasons[0]); i++) {
        (void)fprintf(out, "| `%s` | %s | %s | %s |\n", reasons[i].code, reasons[i].means,
                      reasons[i].again, reasons[i].advice);
    }
}

static void put_causes(struct arena *arena, FILE *out)
{
    (void)arena;
    (void)fputs("| code | what is wrong |\n|---|---|\n", out);
#define CAUSE(name, code, wrong, change, settings)                                                 \
    (void)fprintf(out, "| `%s` | %s |\n", (code), (wrong));
#include "core/cause/causes.def"
#undef CAUSE
}

/* ---- all tables ---- */

static bool put_any_section(struct arena *arena, const char *name, FILE *out)
{
    const struct scenario scenario = {
        .description = "",
        .repeat = 1,
        .warmup = DEFAULTS_WARMUP,
        .duration = DEFAULTS_DURATION,
    };
    const struct traffic traffic = defaults_traffic();
    struct scenario_node node = defaults_node;
    const struct section_table tables[] = {
        {"keys of a scenario", scenario_keys, &scenario, 0, 0},
        {"keys of a node", node_keys, &node, IN_STUB, 0},
        {"keys of a program", node_keys, &node, IN_COMMAND | IN_EXTERNAL, IN_STUB},
        {"keys of a container", node_keys, &node, IN_CONTAINER, IN_COMMAND},
        {"keys of the traffic", traffic_keys, &traffic, 0, 0},
        {"keys of a request", request_keys, &defaults_request, 0, 0},
        {"keys of the register", register_keys, &defaults_register, 0, 0},
        {"keys of a stream", stream_keys, &defaults_stream, 0, 0},
        {"keys of chaos", chaos_keys, &defaults_chaos, 0, 0},
    };

    node.port = DEFAULTS_FIRST_PORT;
    for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
        if (text_equal(tables[i].name, name)) {
            put_section(arena, &tables[i], out);
            return true;
        }
    }
    return false;
}

bool tables_markdown(struct arena *arena, const char *name, FILE *out)
{
    static const struct {
        const char *name;
        void (*put)(struct arena *, FILE *);
    } tables[] = {
        {"kinds of faults", put_kinds},
        {"keys of faults", put_fault_keys},
        {"keys of the client", put_client_keys},
        {"metrics", put_metrics},
        {"reasons", put_reasons},
        {"causes", put_causes},
    };

    for (size_t i = 0; i < sizeof(tables) / sizeof(tables[0]); i++) {
        if (text_equal(tables[i].name, name)) {
            tables[i].put(arena, out);
            return true;
        }
    }
    return put_any_section(arena, name, out);
}
