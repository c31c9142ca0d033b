/* Did an order to the client move anybody? It opens no disturbance that would tell. */
#include "core/verdict/parts.h"

bool verdict_is_move_by_order(const struct scenario *scenario, const struct fault_record *record)
{
    enum fault_kind kind = scenario->faults[record->fault].kind;

    return (kind == FAULT_SWITCH_TO || kind == FAULT_ISOLATE) && record->refusal == nullptr &&
           record->applied != NANOS_NEVER;
}

bool verdict_have_orders_left_streams(const struct scenario *scenario,
                                      const struct measurement *measurement)
{
    bool have_left = measurement->fault_count > 0 && scenario->traffic.stream_count > 0 &&
                     !measurement->streams.has_moved;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        have_left &= scenario->faults[measurement->faults[i].fault].kind == FAULT_SWITCH_TO;
    }
    return have_left;
}

bool verdict_is_order_void(const struct scenario *scenario, const struct measurement *measurement,
                           nanos since)
{
    const struct fault_record *last = measure_last_fault(measurement);
    const struct fault *order = &scenario->faults[last->fault];
    size_t elsewhere = 0;

    if (order->kind != FAULT_SWITCH_TO || order->by_chance || last->refusal != nullptr ||
        !measurement->servers_known || order->node_count == 0 ||
        measure_well_until(measurement, order->nodes[0]) <
            nanos_add(nanos_max(since, last->applied), QUIET_NS)) {
        return false;
    }
    for (size_t i = measure_requests_first_due(measurement, nanos_max(since, last->applied));
         i < measurement->request_count; i++) {
        const struct request_record *request = &measurement->requests[i];
        if (request->success && request->node == order->nodes[0]) {
            return false;
        }
        elsewhere +=
            request->success && request->ended < measure_well_until(measurement, order->nodes[0]);
    }
    return elsewhere >= VERDICT_CALLERS_MIN;
}

bool verdict_isolates_spare(const struct scenario *scenario, const struct measurement *measurement,
                            const struct fault_record *record)
{
    bool is_unasked = scenario->faults[record->fault].kind == FAULT_ISOLATE &&
                      measurement->servers_known && record->target_count > 0;

    for (size_t i = 0; is_unasked && i < record->target_count; i++) {
        is_unasked = measurement->nodes[record->targets[i]].requests == 0;
    }
    return is_unasked;
}
