/* Brings manual, completion and JSON Schemas up to date with the tables of the program:

     tables [--check] FILE...

   In text a table stands between the lines "<!-- table: NAME -->" and "<!-- end of table -->", or
   the same as comments of the manual page or of the shell. In JSON it is told by the object whose
   "$comment" is "table: NAME". --check changes nothing, and fails where something would change. */
#include "tools/tables.h"

#include "base/check.h"
#include "base/text.h"

#include <stdlib.h>
#include <string.h>

enum { COLUMNS = 118 };

static const char mark[] = "table: ";

static char *read_file(const char *path)
{
    FILE *file = fopen(path, "re");
    char *text = nullptr;
    size_t size = 0;

    if (file == nullptr || getdelim(&text, &size, '\0', file) < 0) {
        perror(path);
        exit(1);
    }
    (void)fclose(file);
    return text;
}

static void refuse(const char *path, const char *name)
{
    (void)fprintf(stderr, "%s: there is no table '%s'\n", path, name);
    exit(1);
}

/* How a line says that it is none of the text: "# table: completion". */
static const char *comment_sign(const char *path)
{
    const char *ending = strrchr(path, '.');

    if (text_equal(ending, ".md")) {
        return "<!-- ";
    }
    return text_equal(ending, ".bash") ? "# " : ".\\\" ";
}

static void write_marked(const char *path, const char *text, FILE *out)
{
    const char *sign = comment_sign(path);
    struct arena arena;
    bool in_table = false;

    arena_init(&arena, 0);
    for (size_t length = 0; *text != '\0'; text += length) {
        length = strcspn(text, "\n");
        length += text[length] == '\n';
        const char *line = arena_copy(&arena, text, length);
        const char *comment = text_has_prefix(line, sign) ? line + strlen(sign) : "";
        in_table = in_table && !text_has_prefix(comment, "end of table");
        if (!in_table) {
            (void)fputs(line, out);
        }
        if (!in_table && text_has_prefix(comment, mark)) {
            const char *name = comment + strlen(mark);
            const char *end = strstr(name, " -->");
            name = arena_copy(&arena, name,
                              end != nullptr ? (size_t)(end - name) : strcspn(name, "\n"));
            in_table = true;
            if (!tables_markdown(&arena, name, out) && !tables_options(&arena, name, out)) {
                refuse(path, name);
            }
        }
    }
    arena_done(&arena);
}

/* Schemas are not deep. */
// NOLINTNEXTLINE(misc-no-recursion)
static void renew(const char *path, json_t *value)
{
    const char *comment = json_string_value(json_object_get(value, "$comment"));
    const char *key = nullptr;
    json_t *item = nullptr;
    size_t index = 0;

    if (comment != nullptr && text_has_prefix(comment, mark)) {
        json_t *made = tables_json(comment + strlen(mark));
        if (made == nullptr) {
            refuse(path, comment + strlen(mark));
        }
        json_object_update_recursive(value, made);
        json_decref(made);
    }
    json_object_foreach(value, key, item)
    {
        renew(path, item);
    }
    json_array_foreach(value, index, item)
    {
        renew(path, item);
    }
}

static size_t write_json(json_t *value, size_t indent, size_t column, FILE *out);

/* The next entry of a list or of an object (then with a key) goes on in the line where it fits. */
// NOLINTNEXTLINE(misc-no-recursion)
static size_t write_entry(const char *key, json_t *item, size_t indent, size_t column, FILE *out)
{
    json_t *name = json_string(key);
    char *line = json_dumps(item, JSON_ENCODE_ANY | JSON_REAL_PRECISION(17));
    size_t length = strlen(line) + (key != nullptr ? strlen(key) + strlen("\"\": ") : 0);

    free(line);
    if (column > indent && column + strlen(", ") + length < COLUMNS) {
        column += (size_t)fprintf(out, " ");
    } else {
        column = (size_t)fprintf(out, "\n%*s", (int)indent, "") - 1;
    }
    if (key != nullptr) {
        column = write_json(name, 0, column, out) + (size_t)fprintf(out, ": ");
    }
    return write_json(json_incref(item), indent, column, out);
}

/* What fits into a line stands in one. Takes the value over, and returns the column behind it. */
// NOLINTNEXTLINE(misc-no-recursion)
static size_t write_json(json_t *value, size_t indent, size_t column, FILE *out)
{
    char *line = json_dumps(value, JSON_ENCODE_ANY | JSON_REAL_PRECISION(17));
    const char *key = nullptr;
    json_t *item = nullptr;
    size_t index = 0;

    CHECK(line != nullptr);
    size_t end = column + strlen(line);
    if (end < COLUMNS || json_is_string(value)) {
        (void)fputs(line, out);
    } else {
        (void)fputc(line[0], out);
        end = 0;
        json_object_foreach(value, key, item)
        {
            end += index++ > 0 ? (size_t)fprintf(out, ",") : 0;
            end = write_entry(key, item, indent + 2, end, out);
        }
        json_array_foreach(value, index, item)
        {
            end += index > 0 ? (size_t)fprintf(out, ",") : 0;
            end = write_entry(nullptr, item, indent + 2, end, out);
        }
        (void)fprintf(out, "\n%*s%c", (int)indent, "", json_is_object(value) ? '}' : ']');
        end = COLUMNS; /* what follows begins a line of its own */
    }
    free(line);
    json_decref(value);
    return end;
}

static void write_schema(const char *path, const char *text, FILE *out)
{
    json_error_t error;
    json_t *schema = json_loads(text, 0, &error);

    if (schema == nullptr) {
        (void)fprintf(stderr, "%s:%d: %s\n", path, error.line, error.text);
        exit(1);
    }
    renew(path, schema);
    (void)write_json(schema, 0, 0, out);
    (void)fputc('\n', out);
}

/* False if the file was old, and only looked at. */
static bool update(const char *path, bool only_look)
{
    char *old = read_file(path);
    char *new = nullptr;
    size_t size = 0;
    FILE *out = open_memstream(&new, &size);
    bool is_schema = strstr(path, ".json") != nullptr;

    CHECK(out != nullptr);
    (is_schema ? write_schema : write_marked)(path, old, out);
    CHECK(fclose(out) == 0);
    bool is_new = strcmp(old, new) == 0;
    if (!is_new && !only_look) {
        FILE *file = fopen(path, "we");
        if (file == nullptr || fputs(new, file) < 0 || fclose(file) != 0) {
            perror(path);
            exit(1);
        }
    }
    free(old);
    free(new);
    return is_new || !only_look;
}

int main(int argc, char **argv)
{
    bool only_look = argc > 1 && strcmp(argv[1], "--check") == 0;
    int status = 0;

    for (int i = only_look ? 2 : 1; i < argc; i++) {
        if (!update(argv[i], only_look)) {
            (void)fprintf(stderr, "%s is older than the tables of the program: make tables\n",
                          argv[i]);
            status = 1;
        }
    }
    return status;
}
