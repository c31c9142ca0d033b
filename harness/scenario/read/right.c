/* What a right answer to a request of the traffic is: `right` with a status, a text of its body, a
   field of its JSON, or one of them alone. */
#include "scenario/own_writers.h"
#include "scenario/read/reader.h"
#include "scenario/read/substitutions.h"
#include "scenario/section_keys.h"

#include <string.h>

#define STATUS_MIN 100
#define STATUS_MAX 599

/* ---- statuses ---- */

static void take_status(struct reader *reader, const struct setting *setting,
                        const struct yaml_value *value, struct right_answer *right)
{
    int64_t status = 0;
    if (value->kind != VALUE_SCALAR || yaml_value_type_unquoted(value) != CORE_INT) {
        reader_mismatch(reader, value, setting->key,
                        "a status like 200, or a list of them (any 2xx is right without it)");
    } else if (!yaml_value_int(value, &status) || status < STATUS_MIN || status > STATUS_MAX) {
        reader_complain(reader, value, "%.40s is no HTTP status: those are %d to %d", value->text,
                        STATUS_MIN, STATUS_MAX);
    } else {
        right->statuses[right->status_count++] = (uint16_t)status;
    }
}

static SETTING_READER(read_statuses)
{
    struct right_answer *right = target;
    if (value->kind != VALUE_LIST) {
        take_status(reader, setting, value, right);
        return;
    }
    if (value->count == 0) {
        reader_complain(reader, value, "'%s' is an empty list: name a status, or leave it out",
                        setting->key);
        return;
    }
    if (!reader_take_list(reader, &value, setting->key, "a list of statuses", RIGHT_STATUSES_MAX)) {
        return;
    }
    for (size_t i = 0; i < value->count; i++) {
        take_status(reader, setting, value->items[i], right);
    }
}

/* ---- the body ---- */

/* A number or a truth is the text that it looks like in the body. */
static SETTING_READER(read_has)
{
    if (value->kind != VALUE_SCALAR || yaml_value_is_null(value)) {
        reader_mismatch(reader, value, setting->key, "a text that the body holds");
    } else if (value->text[0] == '\0') {
        reader_complain(reader, value, "'%s' is an empty text, which every body holds",
                        setting->key);
    } else if (substitutions_check(reader, value, setting->key, SUBSTITUTE_NOTHING)) {
        *(const char **)target = value->text;
    }
}

/* ---- all of it ---- */

/* "2xx", "200-299", "< 400" and "200" in quotes are meant as statuses, not as texts of a body. */
static bool looks_like_a_status(const char *text)
{
    size_t digits = strspn(text, "0123456789");
    bool has_phrase = digits == 3 && text[3] == ' '; /* "200 OK" */
    return has_phrase || (text[strcspn(text, "0123456789")] != '\0' &&
                          text[strspn(text, "0123456789xX.,-/<>= ")] == '\0');
}

static void read_shorthand(struct reader *reader, const struct yaml_value *value,
                           struct right_answer *right)
{
    static const struct setting setting = {.key = "right"};
    if (value->kind == VALUE_LIST ||
        (value->kind == VALUE_SCALAR && yaml_value_type_unquoted(value) == CORE_INT)) {
        read_statuses(reader, &setting, value, right);
    } else if (!yaml_value_is_text(value)) {
        reader_mismatch(reader, value, setting.key,
                        "a status, a text of the body, or a mapping of 'status', 'has' and "
                        "'field'");
    } else if (looks_like_a_status(value->text)) {
        const char *text = yaml_text_quote(reader->arena, value->text);
        reader_complain(reader, value,
                        "'right' must be a status like 200, or a list of them, not %s (any 2xx is "
                        "right without it); a text of the body is written {has: %s}",
                        text, text);
    } else {
        read_has(reader, &setting, value, &right->has);
    }
}

#define KEY(...) SETTING(struct right_answer, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
const struct setting right_keys[] = {
    SETTING_LIKE_NONE("status", .read = read_statuses, .write = write_right_statuses, .form = "a status, or a list of up to 8", .definition = "right_statuses", .about = "one of these; any 2xx unless given"),
    KEY("has", TEXT, has, .read = read_has, .definition = "scalar", .about = "a text that the body holds"),
    KEY("field", TEXT, field, .read = read_json_path, .definition = "field", .about = "a dotted path into the JSON of the body, where something stands: neither null, false, 0 nor empty"),
    {},
};
/* clang-format on */

SETTING_READER(read_right)
{
    static const struct section section = {.where = "'right'", .keys = right_keys};
    struct right_answer *right = target;
    (void)setting;
    right->given = true;
    if (value->kind != VALUE_MAP) {
        read_shorthand(reader, value, right);
    } else if (value->count == 0) {
        reader_complain(reader, value, "'right' says nothing: it needs 'status', 'has' or 'field'");
    } else {
        read_settings(reader, &section, value, right);
    }
}

static bool has_body(uint16_t status)
{
    return status >= 200 && status != 204 && status != 205 && status != 304;
}

void check_right(struct reader *reader, const struct yaml_value *value,
                 const struct traffic_request *request)
{
    const struct right_answer *right = &request->right;
    const char *key = right->has != nullptr ? "has" : "field";
    if (!scenario_right_reads_body(right)) {
        return;
    }
    const struct yaml_value *part = value->kind == VALUE_MAP ? yaml_value_get(value, key) : value;
    if (request->method == METHOD_HEAD) {
        reader_complain(reader, part, "'%s' can never be: the answer to a HEAD has no body", key);
        return;
    }
    for (size_t i = 0; i < right->status_count; i++) {
        if (!has_body(right->statuses[i])) {
            reader_complain(reader, part, "'%s' can never be: an answer %u has no body", key,
                            (unsigned)right->statuses[i]);
            return;
        }
    }
}
