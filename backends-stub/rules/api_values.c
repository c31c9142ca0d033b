/* /api/values: something for a register to write and read. All stubs have the same values, but one
   with `copy` reads them as they were so long ago. */
#include "backends-stub/rules/api_parts.h"

#include "ipc/shared_values.h"

#include <stdio.h>

static bool has_values(struct api_call *call)
{
    if (call->api->values == nullptr) {
        api_call_refuse(call, 404, "values are kept only in a scenario with a register");
    }
    return call->api->values != nullptr;
}

/* A path without a key gets one that the stub chooses. */
void api_value_write(struct api_call *call)
{
    struct shared_values *values = call->api->values;
    const struct piece value = member_scalar(call->request.object, "value");

    if (!has_values(call)) {
        return;
    }
    if (value.bytes == nullptr || value.length >= SHARED_VALUE_MAX) {
        api_call_refuse(call, 400, "the body needs a value: a number, or a text of up to 41 bytes");
        return;
    }
    uint32_t index = atomic_fetch_add(&values->count, 1);
    if (index >= call->api->value_capacity) {
        api_call_refuse(call, 507, "there is no room for more values");
        return;
    }
    if (call->request.method == METHOD_POST) {
        (void)snprintf(call->made, sizeof call->made, "v%u", index);
        call->id = piece_of(call->made);
        fact_piece(&call->facts, "id", call->id);
    }
    struct shared_value *record = &values->records[index];
    record->key = piece_hash(call->id);
    record->written_at = call->api->clock;
    (void)API_KEEP(call, value, record->json);
    while (!atomic_compare_exchange_weak(&values->newest[record->key % SHARED_VALUE_BUCKETS],
                                         &record->older, index + 1)) {
    }
    fact_piece(&call->facts, "value", value);
}

void api_value_read(struct api_call *call)
{
    const struct api *api = call->api;
    const uint64_t key = piece_hash(call->id);

    if (!has_values(call)) {
        return;
    }
    for (uint32_t at = api->values->newest[key % SHARED_VALUE_BUCKETS]; at != 0;) {
        const struct shared_value *record = &api->values->records[at - 1];
        if (record->key == key &&
            (api->copy == 0 || record->written_at <= api->clock - api->copy)) {
            fact_text(&call->facts, "value", record->json);
            return;
        }
        at = record->older;
    }
    api_call_refuse(call, 404, "no such key");
}
