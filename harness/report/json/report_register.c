#include "report/json/report_register.h"

const char *report_register_word(uint32_t value)
{
    static const char *const words[] = {"foreign", "nothing", "unknown"};

    return value >= REGISTER_FOREIGN ? words[value - REGISTER_FOREIGN] : nullptr;
}

json_t *report_register_value(const struct scenario *scenario,
                              const struct register_measurement *seen)
{
    json_t *array = json_array();

    for (size_t i = 0; i < seen->around_count; i++) {
        const struct register_access *access = &seen->around[i];
        const char *write = access->is_open ? "open_write" : "write";
        const char *read = access->request == seen->read.request ? "stalest_read" : "read";
        const char *word = report_register_word(access->value);
        json_t *value = json_object();

        value_put(value, "request", value_count(access->request));
        value_put(value, "kind", value_text(access->is_write ? write : read));
        value_put(value, "value", word != nullptr ? value_text(word) : value_count(access->value));
        value_put(
            value, "node",
            value_text(access->node == NODE_NONE ? nullptr : scenario->nodes[access->node].name));
        value_put(value, "start_ms", value_ms(access->start));
        value_put(value, "end_ms", value_ms(access->end));
        value_push(array, value);
    }
    return array;
}
