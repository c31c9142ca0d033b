/* Fills shapes in, byte by byte: this is done for every answer, in the simulator too. */
#include "backends-stub/rules/shape.h"

#include "base/check.h"

#include <string.h>

struct piece piece_of(const char *text)
{
    return (struct piece){.bytes = text, .length = text != nullptr ? strlen(text) : 0};
}

bool piece_is(struct piece piece, const char *text)
{
    return piece.bytes != nullptr && piece.length == strlen(text) &&
           memcmp(piece.bytes, text, piece.length) == 0;
}

uint64_t piece_hash(struct piece piece)
{
    uint64_t hash = UINT64_C(0xcbf29ce484222325);

    for (size_t i = 0; i < piece.length; i++) {
        hash = (hash ^ (unsigned char)piece.bytes[i]) * UINT64_C(0x100000001b3);
    }
    return hash;
}

void fact_piece(struct shape_facts *facts, const char *name, struct piece text)
{
    CHECK(facts->count < FACTS_MAX);
    facts->items[facts->count++] = (struct shape_fact){.name = name, .text = text};
}

void fact_text(struct shape_facts *facts, const char *name, const char *text)
{
    fact_piece(facts, name, piece_of(text));
}

void fact_number(struct shape_facts *facts, const char *name, uint64_t number)
{
    CHECK(facts->count < FACTS_MAX);
    facts->items[facts->count++] = (struct shape_fact){.name = name, .number = number};
}

void shape_put(struct shape_output *output, struct piece piece)
{
    if (piece.length > 0 && output->length + piece.length <= output->capacity) {
        memcpy(output->bytes + output->length, piece.bytes, piece.length);
    }
    output->length += piece.length;
}

static void put_number(struct shape_output *output, uint64_t number)
{
    char digits[20];
    size_t first = sizeof digits;

    do {
        digits[--first] = (char)('0' + number % 10);
        number /= 10;
    } while (number > 0);
    shape_put(output, (struct piece){.bytes = digits + first, .length = sizeof digits - first});
}

static const struct shape_fact *find(const struct shape_facts *facts, const char *name,
                                     size_t length)
{
    for (size_t i = facts->count; i > 0; i--) {
        const char *other = facts->items[i - 1].name;

        if (other[0] == name[0] && strncmp(other, name, length) == 0 && other[length] == '\0') {
            return &facts->items[i - 1];
        }
    }
    return nullptr;
}

const char *shape_fill(struct shape_output *output, const char *shape,
                       const struct shape_facts *facts)
{
    for (; *shape != '\0' && *shape != '(' && *shape != ')'; shape++) {
        if (*shape != '<' && output->length >= output->capacity) { /* Nothing fits: it counts. */
            size_t plain = strcspn(shape, "<()");
            output->length += plain;
            shape += plain - 1;
            continue;
        }
        if (*shape != '<') {
            shape_put(output, (struct piece){.bytes = *shape == '\'' ? "\"" : shape, .length = 1});
            continue;
        }
        size_t length = strcspn(shape + 1, ">");
        const struct shape_fact *fact = find(facts, shape + 1, length);

        CHECK(fact != nullptr);
        if (fact->text.bytes != nullptr) {
            shape_put(output, fact->text);
        } else {
            put_number(output, fact->number);
        }
        shape += length + 1;
    }
    return shape;
}
