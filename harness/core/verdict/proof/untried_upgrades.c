/* An upgrade is there to try the new version, and the two versions side by side. */
#include "core/verdict/proof/proof.h"

/* Of all turns that go the same way as this one. Nobody sees who comes to a service, so that does
   not speak for the nodes. */
static bool are_all_turns_shunned(const struct review *review, const struct fault_record *turn)
{
    const struct measurement *measurement = review->measurement;
    bool any = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *other = &measurement->faults[i];
        if (other->fault != turn->fault || other->is_way_back != turn->is_way_back ||
            other->target_count == 0 || other->targets[0] >= review->scenario->node_count) {
            continue;
        }
        if (!other->was_shunned) {
            return false;
        }
        any = true;
    }
    return any;
}

/* Did the first right answer come only from the version after this one? */
static bool was_replaced_unable(const struct review *review, const struct fault_record *turn)
{
    const struct measurement *measurement = review->measurement;

    for (const struct fault_record *later = turn + 1;
         later < measurement->faults + measurement->fault_count; later++) {
        if (review->scenario->faults[later->fault].kind == FAULT_UPGRADE &&
            later->applied < turn->cleared &&
            verdict_share_a_node(later->targets, later->target_count, turn->targets,
                                 turn->target_count)) {
            return true;
        }
    }
    return false;
}

/* Is this the turn that took the last old node, just when the first new one was ready? Who ends
   all nodes before has asked for a switch in which the versions never meet. */
static bool kept_versions_apart(const struct review *review, const struct fault_record *turn)
{
    size_t nodes = review->scenario->node_count;
    const struct fault_record *first = nullptr;
    size_t turns = 0;

    for (const struct fault_record *record = review->measurement->faults; record <= turn;
         record++) {
        if (record->fault != turn->fault &&
            scenario_count_nodes(review->scenario, record->targets, record->target_count) >=
                nodes &&
            record->cleared > turn->applied) {
            return false;
        }
        if (record->fault == turn->fault && record->target_count > 0 &&
            record->targets[0] < nodes) {
            first = first != nullptr ? first : record;
            turns++;
        }
    }
    return nodes > 1 && turns == nodes && turn->targets[0] < nodes &&
           turn->applied < nanos_add(first->cleared, VERDICT_BLINK_NS);
}

const char *verdict_why_upgrade_is_unfelt(const struct review *review,
                                          const struct fault_record *record)
{
    if (record->cleared >= review->measurement->traffic_end) {
        return "a node did not answer right in its new version before traffic ended; see its log, "
               "or lengthen 'duration'";
    }
    if (was_replaced_unable(review, record)) {
        return "a node did not answer right in its new version before its next turn; see its log, "
               "or raise 'each'";
    }
    if (record->is_way_back && are_all_turns_shunned(review, record)) {
        return "the old version served no caller after the way back, but perhaps for a trial; see "
               "in its log whether it failed them; if none came, "
               "lengthen 'duration', or upgrade all nodes";
    }
    if (are_all_turns_shunned(review, record)) {
        return "the new version served no caller or no stream, but perhaps for a trial; "
               "see in its log whether it failed them; if none came, upgrade all nodes, lengthen "
               "'each' and "
               "'duration', or spread the load ('order: round-robin')";
    }
    if (record->failed_an_entry) {
        return "since its turn a node has given an entry of the mix nothing but 5xx, which the "
               "client took to another node; see its log, or, if that was chance, lengthen "
               "'duration'";
    }
    if (record->target_count > 0 && kept_versions_apart(review, record)) {
        return "the versions never served side by side, as a node takes as long to start as "
               "'each'; raise that";
    }
    return nullptr;
}
