/* Questions to nodes: who leads, and whether what was acknowledged is there. */
#include "base/text.h"
#include "scenario/defaults.h"
#include "scenario/own_writers.h"
#include "scenario/read/body_json.h"
#include "scenario/read/reader.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <string.h>

#define FIELD_BYTES_MAX 500

static SETTING_READER(read_question_path)
{
    struct question *question = target;
    question->method = strcmp(setting->key, "get") == 0 ? METHOD_GET : METHOD_POST;
    read_path(reader, setting, value, &question->path);
}

static SETTING_READER(read_question_body)
{
    *(const char **)target = body_json(reader, value, setting->key, setting->substitutes);
}

static bool is_dotted(const char *text)
{
    size_t length = strnlen(text, FIELD_BYTES_MAX + 1);
    return length > 0 && length <= FIELD_BYTES_MAX && text[0] != '.' && text[length - 1] != '.' &&
           strstr(text, "..") == nullptr;
}

SETTING_READER(read_json_path)
{
    const char *taken = nullptr;
    if (!reader_take_text(reader, value, setting->key, &taken)) {
        return;
    }
    taken += text_has_prefix(taken, "$.") ? 2 : 0; /* as JSONPath begins */
    if (!is_dotted(taken)) {
        reader_complain(reader, value,
                        "'%s' must be a path into the answer like 'kvs.0.value', not %s",
                        setting->key, yaml_value_describe(reader->arena, value));
        return;
    }
    *(const char **)target = taken;
}

/* A number or a truth is compared with the answer as text. */
static SETTING_READER(read_is)
{
    if (value->kind != VALUE_SCALAR || yaml_value_is_null(value)) {
        reader_mismatch(reader, value, setting->key, "the text of the field, as a leader has it");
        return;
    }
    *(const char **)target = value->text;
}

static void check_method(struct reader *reader, const struct yaml_value *value, const char *where)
{
    const struct yaml_pair *get = yaml_value_pair(value, "get");
    const struct yaml_pair *post = yaml_value_pair(value, "post");
    const struct yaml_pair *body = yaml_value_pair(value, "body");
    if (get == nullptr && post == nullptr) {
        reader_complain(reader, value, "%s needs the key 'get' or 'post', with a path", where);
    } else if (get != nullptr && post != nullptr) {
        reader_complain(reader, post->key, "%s asks by 'get' or by 'post', not by both", where);
    } else if (get != nullptr && body != nullptr) {
        reader_complain(reader, body->key, "a 'get' has no 'body'");
    }
}

static void check_answer(struct reader *reader, const struct yaml_value *value)
{
    const struct yaml_pair *is = yaml_value_pair(value, "is");
    const struct yaml_pair *same_as = yaml_value_pair(value, "same_as");
    if (is == nullptr && same_as == nullptr) {
        reader_complain(reader, value, "'leader' needs the key 'is' or 'same_as'");
    } else if (is != nullptr && same_as != nullptr) {
        reader_complain(reader, same_as->key,
                        "a leader is known by 'is' or by 'same_as', not by both");
    }
}

/* A row is a line. */
/* clang-format off */
#define QUESTION_KEYS(struct_type, allowed) \
    SETTING(struct_type, "get", PATH, question, .read = read_question_path, .write = write_get, .substitutes = (allowed), .about = "what is asked for"), \
    SETTING(struct_type, "post", PATH, question, .read = read_question_path, .write = write_post, .substitutes = (allowed), .about = "the same by a POST"), \
    SETTING(struct_type, "body", TEXT, question.body, .read = read_question_body, .substitutes = (allowed), .form = "text, or any value", .definition = "body", .about = "of a `post`: text is sent as it stands, anything else as JSON"), \
    SETTING(struct_type, "field", TEXT, question.field, .read = read_json_path, .required = true, .form = "dotted path", .definition = "field", .about = "where to look in the JSON of the answer, like `kvs.0.value`")

const struct setting leader_keys[] = {
    QUESTION_KEYS(struct leader_settings, SUBSTITUTE_NOTHING),
    SETTING(struct leader_settings, "is", TEXT, is, .read = read_is, .definition = "scalar", .about = "the text that stands there, of a leader"),
    SETTING(struct leader_settings, "same_as", TEXT, same_as, .read = read_json_path, .form = "dotted path", .definition = "field", .about = "another field of the same answer that is equal, of a leader"),
    {},
};

const struct setting verify_keys[] = {
    QUESTION_KEYS(struct verify_settings, SUBSTITUTE_REQUEST),
    SETTING(struct verify_settings, "settle", DURATION, settle, .max = 600 * NANOS_PER_S, .about = "so long after the traffic the writes are asked for"),
    SETTING(struct verify_settings, "look_again", DURATION, look_again, .max = 600 * NANOS_PER_S, .about = "without `leader`, writes are checked once more so long after a node came back; `0s`: never"),
    {},
};
/* clang-format on */

void read_leader(struct reader *reader, const struct yaml_value *value)
{
    static const struct section section = {.where = "'leader'", .keys = leader_keys};
    struct leader_settings *leader = &reader->scenario->leader;
    if (value != nullptr && read_settings(reader, &section, value, leader)) {
        check_method(reader, value, section.where);
        check_answer(reader, value);
        leader->question.at = value->at;
        leader->enabled = true;
    }
}

void read_verify(struct reader *reader, const struct yaml_value *value)
{
    static const struct section section = {.where = "'verify'", .keys = verify_keys};
    struct verify_settings *verify = &reader->scenario->verify;
    *verify = defaults_verify;
    if (value != nullptr && read_settings(reader, &section, value, verify)) {
        check_method(reader, value, section.where);
        verify->question.at = value->at;
        verify->enabled = true;
    }
}
