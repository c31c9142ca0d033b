/* How one value is written and read, and the entries of the mix that do so. */
#include "scenario/register.h"
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/read/body_json.h"
#include "scenario/read/reader.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <string.h>

#define OF_CREATE (SUBSTITUTE_KEY | SUBSTITUTE_VALUE)
#define OF_WRITE  (OF_CREATE | SUBSTITUTE_ID)
#define OF_READ   (SUBSTITUTE_KEY | SUBSTITUTE_ID)

static SETTING_READER(read_step_body)
{
    *(const char **)target = body_json(reader, value, setting->key, setting->substitutes);
}

/* The key of the path is the method. */
static SETTING_READER(read_step_path)
{
    struct traffic_request *step = target;

    if (step->path != nullptr) {
        reader_complain(reader, value, "%s has one method; '%s' is a second",
                        reader->section->where, setting->key);
    }
    step->method = 0;
    while (!text_equal_caseless(http_method_word(step->method), setting->key)) {
        step->method++;
    }
    read_path(reader, setting, value, &step->path);
}

static SETTING_READER(read_step)
{
    const struct section section = {.where = arena_printf(reader->arena, "'%s'", setting->key),
                                    .keys = setting->parts};
    const size_t before = reader->mistakes;
    const struct traffic_request *step = target;
    const char *form = text_equal(setting->parts->key, "get")
                           ? "{get: /values/$(key), field: value}"
                           : "{put: /values/$(key), body: {value: $(value)}}";

    if (value->kind != VALUE_MAP) {
        reader_mismatch(reader, value, setting->key,
                        arena_printf(reader->arena, "a mapping like %s", form));
    } else if (!read_settings(reader, &section, value, target) || reader->mistakes != before) {
        return;
    } else if (step->path == nullptr) {
        reader_complain(reader, value, "%s needs a method with a path, as in %s", section.where,
                        form);
    } else if (step->method == METHOD_GET && step->body != nullptr) {
        reader_complain(reader, yaml_value_pair(value, "body")->key, "a 'get' has no 'body'");
    }
}

/* A row is a line. */
/* clang-format off */
#define BY(word, allowed) {.key = #word, .type = SETTING_PATH, .read = read_step_path, .write = write_step_##word, .substitutes = (allowed), .definition = "register_path", .about = "the path, if this is the method"}
#define BODY(allowed) SETTING(struct traffic_request, "body", TEXT, body, .read = read_step_body, .substitutes = (allowed), .form = "text, or any value", .definition = "register_body", .about = "text is sent as it stands, anything else as JSON")
#define FIELD(word, ...) SETTING(struct traffic_request, word, TEXT, field, .read = read_json_path, .form = "dotted path", .definition = "field", __VA_ARGS__)
#define STEP(word, keys, ...) SETTING_OF_PARTS(#word, keys, .offset = offsetof(struct register_settings, word), .read = read_step, __VA_ARGS__)
#define KEY(...) SETTING(struct register_settings, __VA_ARGS__)

static const struct setting write_keys[] = {BY(put, OF_WRITE), BY(post, OF_WRITE), BY(patch, OF_WRITE), BODY(OF_WRITE), {}};
static const struct setting create_keys[] = {BY(put, OF_CREATE), BY(post, OF_CREATE), BODY(OF_CREATE), FIELD("id", .about = "where the answer has what `$(id)` stands for"), {}};
static const struct setting read_keys[] = {BY(get, OF_READ), BY(post, OF_READ), BODY(OF_READ), FIELD("field", .about = "where the answer has the value; the whole body unless given"), {}};

const struct setting register_keys[] = {
    STEP(create, create_keys, .about = "the first write of a key, where that is not like `write`"),
    STEP(write, write_keys, .about = "how `$(value)` is written under `$(key)` or `$(id)`"),
    STEP(read, read_keys, .required = true, .about = "how callers read it"),
    STEP(local, read_keys, .about = "how a node is asked for its own copy; `diverged` needs it"),
    KEY("headers", OWN, common, .read = read_headers, .write = write_headers, .form = "mapping of names to text", .about = "of all these requests"),
    KEY("idempotent", BOOL, common.idempotent, .about = "the client may send a write again after it may have been executed"),
    KEY("weight", COUNT, common.weight, .min = 1, .max = 100000, .about = "in the mix: so much have new keys, so much have writes, and reads have twice as much"),
    KEY("keys", COUNT, keys, .min = 1, .max = 1000, .about = "so many keys are written and read again and again"),
    KEY("settle", DURATION, settle, .max = 600 * NANOS_PER_S, .about = "so long after the last write the nodes are asked for what they have"),
    KEY("look_again", DURATION, look_again, .max = 600 * NANOS_PER_S, .about = "without `leader`, writes are checked once more so long after a node came back; `0s`: never"),
    {},
};
/* clang-format on */

static void check_step(struct reader *reader, const struct yaml_value *section, const char *name,
                       const struct traffic_request *step)
{
    const struct register_settings *settings = &reader->scenario->registers;
    const struct yaml_value *value = yaml_value_get(section, name);
    const bool creates = step == &settings->create;
    const bool has_ids = settings->create.field != nullptr;
    const bool has_keys = !has_ids || register_step_has(&settings->create, "$(key)");

    if (step->path == nullptr) {
        return;
    }
    if ((creates || step == &settings->write) && !register_step_has(step, "$(value)")) {
        reader_complain(reader, value, "'%s' needs $(value) in its body or path", name);
    } else if (register_step_has(step, "$(id)") && !has_ids) {
        reader_complain(reader, value,
                        "$(id) comes from the answer to 'create'; add one like {post: /values, "
                        "body: {value: $(value)}, id: id}");
    } else if (!(creates ? has_ids : register_step_has(step, "$(id)")) &&
               !(has_keys && register_step_has(step, "$(key)"))) {
        reader_complain(reader, value, "'%s' needs %s in its path or body%s", name,
                        has_keys ? "$(key)" : "$(id)",
                        creates ? ", or 'id', the field of its answer that names what it made"
                                : "");
    }
}

static const char *find_obstacle(const struct scenario *scenario)
{
    if (scenario->registers.write.path == nullptr && scenario->registers.create.path == nullptr) {
        return "'register' needs 'write', like {put: /values/$(key), body: {value: $(value)}}";
    }
    if (scenario->verify.enabled) {
        return "'register' and 'verify' both measure 'lost'; leave 'verify' out";
    }
    if (scenario->client.page.given) {
        return "a page makes its own requests, so 'register' can add none; leave it out";
    }
    return scenario_names_nodes(&scenario->traffic)
               ? "the client chooses the nodes for 'register'; leave 'node' out of the requests"
               : nullptr;
}

static struct traffic_request entry_of(const struct register_settings *settings,
                                       struct traffic_request step, enum register_role role)
{
    const bool reads = role == REGISTER_READS;

    step.role = role;
    step.headers = settings->common.headers;
    step.header_count = settings->common.header_count;
    step.weight = settings->common.weight * (reads ? 2 : 1);
    step.idempotent = reads || settings->common.idempotent;
    if (reads) { /* "Not there" is an answer, and stale_reads tells whether it was true. */
        step.field = step.field != nullptr ? step.field : "";
        step.right = (struct right_answer){
            .given = true, .statuses = {200, 204, 404, 410}, .status_count = 4};
    }
    return step;
}

/* The entries follow those that the scenario wrote, and take the place of the default one. */
static void join_traffic(struct reader *reader)
{
    const struct register_settings *settings = &reader->scenario->registers;
    struct traffic *traffic = &reader->scenario->traffic;
    size_t count = traffic->requests == &defaults_request ? 0 : traffic->request_count;
    struct traffic_request *mix = ARENA_ARRAY(reader->arena, struct traffic_request, count + 3);

    for (size_t i = 0; i < count; i++) {
        mix[i] = traffic->requests[i];
    }
    mix[count++] =
        entry_of(settings, settings->create.path != nullptr ? settings->create : settings->write,
                 REGISTER_CREATES);
    if (settings->write.path != nullptr) {
        mix[count++] = entry_of(settings, settings->write, REGISTER_WRITES);
    }
    mix[count++] = entry_of(settings, settings->read, REGISTER_READS);
    traffic->requests = mix;
    traffic->request_count = count;
    traffic->weight_total = 0;
    for (size_t i = 0; i < count; i++) {
        traffic->weight_total += mix[i].weight;
    }
}

static void refuse_copies(struct reader *reader)
{
    for (size_t i = 0; !(reader->broken & SECTION_NODES) && i < reader->scenario->node_count; i++) {
        if (reader->scenario->nodes[i].stub.copy > 0) {
            reader_complain_at(reader, reader->scenario->nodes[i].at,
                               "'copy' is the age of what a 'register' reads; add one, or leave "
                               "'copy' out");
            return;
        }
    }
}

void read_register(struct reader *reader, const struct yaml_value *value)
{
    static const struct section section = {.where = "'register'", .keys = register_keys};
    struct register_settings *settings = &reader->scenario->registers;
    const size_t before = reader->mistakes;

    if (value == nullptr) {
        refuse_copies(reader);
        return;
    }
    *settings = defaults_register;
    if (!read_settings(reader, &section, value, settings) || reader->mistakes != before) {
        return;
    }
    const char *obstacle = find_obstacle(reader->scenario);
    if (obstacle != nullptr) {
        reader_complain(reader, value, "%s", obstacle);
        return;
    }
    check_step(reader, value, "create", &settings->create);
    check_step(reader, value, "write", &settings->write);
    check_step(reader, value, "read", &settings->read);
    check_step(reader, value, "local", &settings->local);
    join_traffic(reader);
}
