/* The keys of a scenario that stand alone: its name, its times, and what is demanded of its
   outcome. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/read/override.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"
#include "scenario/read/units.h"
#include "scenario/section_keys.h"

#include <string.h>

#define REPEAT_MAX 10000

static const char *const reason_codes[] = {
#define REASON(name, code, ...) code,
#include "scenario/reasons.def"
#undef REASON
};

#define REASON_CODES (sizeof(reason_codes) / sizeof(reason_codes[0]))

static bool is_name(const char *text)
{
    static const char alphabet[] = "abcdefghijklmnopqrstuvwxyz"
                                   "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                   "0123456789-";
    size_t length = strnlen(text, SCENARIO_NAME_MAX + 1);
    return length > 0 && length <= SCENARIO_NAME_MAX && strspn(text, alphabet) == length;
}

SETTING_READER(read_name)
{
    const char **name = target;
    const char *taken = nullptr;
    if (!reader_take_text(reader, value, setting->key, &taken)) {
        return;
    }
    if (!is_name(taken)) {
        char near[SCENARIO_NAME_MAX + 1];
        bool has_near = typed_name(taken, near, sizeof(near));
        reader_complain(reader, value,
                        "'%s' must be 1 to %d letters a-z, digits and '-', not %s%s%s",
                        setting->key, SCENARIO_NAME_MAX, yaml_text_quote(reader->arena, taken),
                        has_near ? ": write " : "", has_near ? near : "");
        return;
    }
    *name = taken;
}

static SETTING_READER(read_scenario_name)
{
    static const char *const taken[] = {"latest", "index"};

    read_name(reader, setting, value, target);
    for (size_t i = 0; value->kind == VALUE_SCALAR && i < sizeof(taken) / sizeof(taken[0]); i++) {
        if (strcmp(value->text, taken[i]) == 0) {
            reader_complain(reader, value,
                            "'%s' is a file of the report folder: choose another name", taken[i]);
        }
    }
}

static SETTING_READER(read_schema_id)
{
    (void)target;
    size_t index = 0;
    reader_take_word(reader, value, setting->key, setting->words, 1, &index);
}

static SETTING_READER(read_description)
{
    reader_take_text(reader, value, setting->key, target);
}

static SETTING_READER(read_seed)
{
    struct scenario *scenario = target;
    bool number = value->kind == VALUE_SCALAR && yaml_value_type_unquoted(value) == CORE_INT;
    int64_t other = -1; /* "1_000", 7.0 */
    if (!number && value->kind == VALUE_SCALAR && units_parse_count(value->text, &other)) {
        scenario->seed = (uint64_t)other;
    } else if (!number || !yaml_value_unsigned(value, &scenario->seed)) {
        reader_mismatch(reader, value, setting->key, "a whole number below 2^64");
        return;
    }
    scenario->has_seed = true;
}

/* A list of what read takes one by one, with its length behind it, as SETTING_TEXTS wants it. */
static void read_list(struct reader *reader, const struct setting *setting,
                      const struct yaml_value *value, SETTING_READER((*read)), void *target)
{
    const char *const **ret = target;
    size_t *count = (size_t *)(ret + 1);
    if (!reader_take_list(reader, &value, setting->key, setting->form, LIST_ITEMS_MAX)) {
        return;
    }
    if (value->count == 0 && setting->min > 0) {
        reader_complain(reader, value, "'%s' must name at least one expectation", setting->key);
    }
    const char **texts = ARENA_ARRAY(reader->arena, const char *, value->count);
    for (size_t i = 0; i < value->count; i++) {
        read(reader, setting, value->items[i], &texts[*count]);
        *count += texts[*count] != nullptr;
    }
    *ret = texts;
}

static SETTING_READER(read_tags)
{
    read_list(reader, setting, value, read_name, target);
}

/* "python3>=3.9" is no program: the scenario would be skipped everywhere. */
static bool has_version(const char *program)
{
    size_t name = strspn(program, "abcdefghijklmnopqrstuvwxyz0123456789-");
    return name > 0 && program[name] != '\0' && strchr("<>=~", program[name]) != nullptr &&
           program[name + 1] == '=';
}

static SETTING_READER(read_program)
{
    const char **program = target;
    read_text(reader, setting, value, target);
    if (*program != nullptr && has_version(*program)) {
        reader_complain(reader, value, "'%s' names programs like python3, not %s", setting->key,
                        yaml_text_quote(reader->arena, *program));
    }
}

static SETTING_READER(read_requires)
{
    read_list(reader, setting, value, read_program, target);
}

/* Names are spelled as in `expect`, so that "Switchover" finds "switchover". */
static SETTING_READER(read_metric)
{
    const char **name = target;
    read_text(reader, setting, value, target);
    *name = *name != nullptr ? usual_metric_name(reader->arena, *name) : nullptr;
}

static SETTING_READER(read_metrics)
{
    read_list(reader, setting, value, read_metric, target);
}

static void read_reason(struct reader *reader, const struct yaml_value *value, const char *reason,
                        struct scenario *scenario)
{
    for (size_t i = 0; i < REASON_CODES; i++) {
        if (strcmp(reason, reason_codes[i]) == 0) {
            scenario->must = MUST_INCONCLUSIVE;
            scenario->must_reason = reason_codes[i];
            return;
        }
    }
    reader_complain(reader, value, "unknown reason %s in 'must'%s",
                    yaml_text_quote(reader->arena, reason),
                    reader_suggest(reader, reason, reason_codes, REASON_CODES));
}

static SETTING_READER(read_must)
{
    static const char *const words[] = {"fail", "inconclusive", "inconclusive:REASON"};
    static const char prefix[] = "inconclusive:";
    struct scenario *scenario = target;
    if (yaml_value_is_text(value) && text_has_prefix(value->text, prefix)) {
        read_reason(reader, value, value->text + strlen(prefix), scenario);
        return;
    }
    size_t index = 0;
    if (reader_take_word(reader, value, setting->key, words, 3, &index)) {
        scenario->must = index == 0 ? MUST_FAIL : MUST_INCONCLUSIVE;
    }
}

#define KEY(...) SETTING(struct scenario, __VA_ARGS__)
#define OTHER    SETTING_LIKE_NONE

/* The length of a SETTING_TEXTS stands behind it. */
#define IS_BEHIND(count, list)                                                                     \
    static_assert(offsetof(struct scenario, count) ==                                              \
                      offsetof(struct scenario, list) + sizeof(const char *const *),               \
                  #count)
IS_BEHIND(tag_count, tags);
IS_BEHIND(requires_count, requires);
IS_BEHIND(known_fails_count, known_fails);
IS_BEHIND(ask_count, asks);

static const char *const versions[] = {"bascule/scenario/1", nullptr};

/* A row is a line. */
/* clang-format off */
static const struct setting known_issue[] = {
    KEY("why", TEXT, known_why, .required = true, .about = "the reason, shown with the verdict"),
    KEY("fails", TEXTS, known_fails, .read = read_metrics, .min = 1, .required = true, .form = "a list of text", .definition = "expectation_names", .about = "names of expectations as they are written"),
    {},
};

const struct setting scenario_keys[] = {
    OTHER("schema", .read = read_schema_id, .words = versions, .about = "the version of this language"),
    KEY("name", TEXT, name, .read = read_scenario_name, .required = true, .form = "name", .definition = "scenario_name", .about = "names the report; unique in one `bascule run`; not `latest` or `index`"),
    KEY("description", TEXT, description, .read = read_description, .write = write_description, .definition = "any_text", .about = "what it asks, for people"),
    KEY("tags", TEXTS, tags, .read = read_tags, .form = "a list of words", .definition = "names", .about = "what `run --tag` chooses by, in whatever case"),
    KEY("requires", TEXTS, requires, .read = read_requires, .form = "a list of text", .definition = "texts", .about = "programs that must be on `PATH` (with a `/`: relative to the scenario's folder), else the scenario is *skipped*"),
    KEY("folder", TEXT, folder, .about = "*the scenario's folder*, where its programs run and its paths begin; that of the file unless given"),
    SETTING_OF_PARTS("known_issue", known_issue, .about = "[it fails, and that is known](#known_issue-and-must)"),
    OTHER("must", .read = read_must, .write = write_must, .form = "`fail`, `inconclusive` or `inconclusive:CODE`", .about = "[the outcome that is wanted](#known_issue-and-must)"),
    KEY("asks", TEXTS, asks, .read = read_metrics, .min = 1, .form = "a list of text", .definition = "expectation_names", .about = "the expectations that are the question, as they are written; all unless given. For [clients from the command line](your-client.md#the-whole-gate-against-your-client)"),
    OTHER("seed", .read = read_seed, .write = write_seed, .form = "0 to 2^64 - 1", .about = "where every random choice comes from; drawn unless given"),
    KEY("repeat", COUNT, repeat, .min = 1, .max = REPEAT_MAX, .about = "runs"),
    KEY("warmup", DURATION, warmup, .about = "traffic before time 0, which counts in no figure"),
    KEY("duration", DURATION, duration, .min = 1, .about = "of traffic, from time 0. Open requests may then end, up to their deadline and 1 s"),
    KEY("compose", TEXT, compose, .read = read_compose, .about = "a [compose file](containers.md), from the scenario's folder: its project is up for each run"),
    OTHER("nodes", .form = "1 to 1,000, or a list", .about = "[servers](#nodes) under test, and targets of faults; 3 unless given"),
    OTHER("services", .form = "list", .about = "[other processes](#services), such as a load balancer; at most 1,000 with the nodes"),
    OTHER("names", .write = write_hosts, .form = "mapping", .definition = "hosts", .about = "[names](names.md) that lead to nodes, for your programs to look up: `{db.local: {to: primary, ttl: 5s}}`"),
    OTHER("client", .form = "mapping", .about = "[the failover client](#client)"),
    SETTING_OF_PARTS("tls", tls_keys, .offset = offsetof(struct scenario, tls), .about = "how bascule asks over [HTTPS](https.md)"),
    OTHER("traffic", .form = "mapping", .about = "[requests and streams](#traffic)"),
    OTHER("faults", .form = "list, at most 10,000", .about = "[faults](#faults)"),
    OTHER("chaos", .form = "mapping", .about = "[random faults](#chaos)"),
    OTHER("leader", .form = "mapping", .about = "[how the leader is found](#leader)"),
    OTHER("verify", .form = "mapping", .about = "[whether writes were kept](#verify)"),
    OTHER("register", .form = "mapping", .about = "[how one value is written and read](#register)"),
    OTHER("alerts", .form = "mapping", .about = "[a program that is told](#alerts) when a node is out, or back"),
    OTHER("expect", .form = "mapping", .about = "[expectations](#expectations); without one nothing is judged"),
    {},
};
/* clang-format on */

/* A duration is negative until it was read. If it was given and is still negative, it was wrong. */
static void settle(struct reader *reader, const char *key, nanos fallback, nanos *duration)
{
    if (*duration >= 0) {
        return;
    }
    *duration = fallback;
    if (yaml_value_get(reader->root, key) != nullptr) {
        reader->broken |= SECTION_RUN;
    }
}

bool read_run(struct reader *reader)
{
    static const struct section section = {
        .keys = scenario_keys,
        .free_prefix = SCENARIO_FREE_PREFIX,
    };
    struct scenario *scenario = reader->scenario;
    scenario->description = "";
    scenario->repeat = 1;
    scenario->warmup = -1;
    scenario->duration = -1;
    if (!read_settings(reader, &section, reader->root, scenario)) {
        return false;
    }
    settle(reader, "warmup", DEFAULTS_WARMUP, &scenario->warmup);
    settle(reader, "duration", DEFAULTS_DURATION, &scenario->duration);
    return true;
}
