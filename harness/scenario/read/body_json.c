/* Turns the YAML of a request's body into JSON, with numbers spelled as they are in the file. */
#include "scenario/read/body_json.h"

#include "base/check.h"
#include "scenario/read/substitutions.h"

#include <inttypes.h>
#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* What is made into JSON, and what may be substituted in it. */
struct source {
    struct reader *reader;
    const char *key;
    unsigned substitutions;
    FILE *out; /* the JSON so far */
};

static bool check_text(const struct source *source, const struct yaml_value *value)
{
    return substitutions_check(source->reader, value, source->key, source->substitutions);
}

static void write_text(const struct source *source, const char *text)
{
    json_t *json = json_string(text);
    (void)json_dumpf(json, source->out, JSON_ENCODE_ANY);
    json_decref(json);
}

/* A number goes out as the file spells it: 19.99 is no double, and 0.10 may be meant so. Only what
   YAML allows and JSON does not is changed: +5, .5, 5. and 00.5. */
static void write_decimal(FILE *out, const char *text)
{
    static const char digits[] = "0123456789";
    if (*text == '-') {
        (void)fputc('-', out);
    }
    text += *text == '-' || *text == '+';
    while (text[0] == '0' && text[1] >= '0' && text[1] <= '9') {
        text++;
    }
    size_t whole = strspn(text, digits);
    (void)fprintf(out, "%s%.*s", whole == 0 ? "0" : "", (int)whole, text);
    text += whole;
    if (text[0] == '.' && strspn(text + 1, digits) == 0) {
        (void)fputs(".0", out);
        text++;
    }
    (void)fputs(text, out);
}

static void write_number(const struct source *source, const struct yaml_value *value)
{
    uint64_t whole = 0;
    if (strpbrk(value->text, "nN") != nullptr) { /* .inf and .nan */
        reader_complain(source->reader, value, "JSON cannot hold %s: quote it",
                        yaml_value_describe(source->reader->arena, value));
    } else if (!yaml_value_is_based(value)) {
        write_decimal(source->out, value->text);
    } else if (yaml_value_unsigned(value, &whole)) {
        (void)fprintf(source->out, "%" PRIu64, whole);
    } else {
        reader_complain(source->reader, value, "%.40s is beyond 64 bits: write it in decimal",
                        value->text);
    }
}

static void write_scalar(const struct source *source, const struct yaml_value *value)
{
    switch (yaml_value_type(value)) {
    case CORE_NULL:
        (void)fputs("null", source->out);
        return;
    case CORE_BOOL:
        (void)fputs(yaml_value_bool(value) ? "true" : "false", source->out);
        return;
    case CORE_INT:
    case CORE_FLOAT:
        write_number(source, value);
        return;
    case CORE_TEXT:
        break;
    }
    if (check_text(source, value)) {
        write_text(source, value->text);
    }
}

/* Many aliases may share one text, and JSON copies it for each, so the bytes are counted before. */
static bool count_bytes(struct reader *reader, const struct yaml_value *value)
{
    if (value->kind == VALUE_SCALAR) {
        reader->body_bytes += strlen(value->text);
    }
    return reader->body_bytes <= BODY_BYTES_MAX;
}

/* The recursion is as deep as the tree, at most SCENARIO_DEPTH_MAX. After a mistake the output
   is not used. */
// NOLINTNEXTLINE(misc-no-recursion)
static void write_value(const struct source *source, const struct yaml_value *value)
{
    if (!count_bytes(source->reader, value)) {
        return;
    }
    if (value->kind == VALUE_SCALAR) {
        write_scalar(source, value);
        return;
    }
    bool is_map = value->kind == VALUE_MAP;
    (void)fputc(is_map ? '{' : '[', source->out);
    for (size_t i = 0; i < value->count; i++) {
        (void)fputs(i > 0 ? "," : "", source->out);
        if (!is_map) {
            write_value(source, value->items[i]);
            continue;
        }
        const struct yaml_pair *pair = &value->pairs[i];
        if (count_bytes(source->reader, pair->key) && check_text(source, pair->key)) {
            write_text(source, pair->key->text);
            (void)fputc(':', source->out);
            write_value(source, pair->value);
        }
    }
    (void)fputc(is_map ? '}' : ']', source->out);
}

static const char *value_json(struct source *source, const struct yaml_value *value)
{
    char *text = nullptr;
    size_t length = 0;
    source->out = open_memstream(&text, &length);
    CHECK(source->out != nullptr);
    write_value(source, value);
    CHECK(fclose(source->out) == 0);
    const char *json = arena_copy(source->reader->arena, text, length);
    free(text);
    return json;
}

const char *body_json(struct reader *reader, const struct yaml_value *value, const char *key,
                      unsigned substitutions)
{
    struct source source = {.reader = reader, .key = key, .substitutions = substitutions};
    size_t before = reader->mistakes;
    const char *body = nullptr;
    if (yaml_value_is_null(value)) {
        reader_mismatch(reader, value, key, "text, a mapping or a list");
        return nullptr;
    }
    if (yaml_value_is_text(value)) {
        bool fits = count_bytes(reader, value);
        body = fits && check_text(&source, value) ? value->text : nullptr;
    } else if (reader->body_bytes <= BODY_BYTES_MAX) {
        body = value_json(&source, value);
    }
    if (reader->body_bytes > BODY_BYTES_MAX) {
        reader_complain(reader, value,
                        "the bodies of all requests, aliases expanded, exceed %zu bytes",
                        BODY_BYTES_MAX);
        return nullptr;
    }
    return reader->mistakes == before ? body : nullptr;
}
