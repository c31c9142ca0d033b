/* JSON of others: whatever jansson takes by itself is the same after mending, and what is mended
   can be written and read again. */
#include "file/foreign_json.h"

#include "fuzz/fuzz.h"

#include <jansson.h>
#include <stdlib.h>

/* A neighbour that jansson refuses has the whole text mended. */
static json_t *load_mended(const char *bytes, size_t length)
{
    static const char end[] = "\n,\"\\u0000\"]";
    char text[1 + FUZZ_INPUT_MAX + sizeof end] = "[";

    memcpy(text + 1, bytes, length);
    memcpy(text + 1 + length, end, sizeof end - 1);
    json_t *both = foreign_json_load(text, 1 + length + sizeof end - 1);
    json_t *value = json_array_size(both) == 2 ? json_incref(json_array_get(both, 0)) : nullptr;
    json_decref(both);
    return value;
}

static void check_round_trip(const json_t *value)
{
    char *text = json_dumps(value, JSON_ENCODE_ANY);
    CHECK(text != nullptr);
    json_t *again = foreign_json_load(text, strlen(text));
    CHECK(json_equal(value, again));
    json_decref(again);
    free(text);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    const char *bytes = (const char *)data;
    uint64_t count = 0;

    if (size > FUZZ_INPUT_MAX) {
        return 0;
    }
    json_t *strict = json_loadb(bytes, size, JSON_DECODE_ANY, nullptr);
    json_t *value = foreign_json_load(bytes, size);
    if (strict != nullptr) {
        json_t *mended = load_mended(bytes, size);
        CHECK(json_equal(strict, value) && json_equal(strict, mended));
        json_decref(mended);
    }
    if (value != nullptr) {
        check_round_trip(value);
        CHECK(!foreign_json_count(value, &count) || json_number_value(value) == (double)count);
    }
    json_decref(strict);
    json_decref(value);
    return 0;
}
