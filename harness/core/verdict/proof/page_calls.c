/* The page looked well. Did its calls meet the faults, and were they answered as before?
   docs/metrics.md, "Pages". */
#include "core/verdict/page.h"
#include "core/verdict/proof/proof.h"

/* Of a flap or an upgrade one turn is enough. What is over at once tries kept connections. */
static bool lies_between_calls(const struct measurement *measurement, uint32_t fault,
                               bool only_writes)
{
    bool any = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        const struct fault_record *record = &measurement->faults[i];
        if (record->fault == fault && record->was_active) {
            if (only_writes ? !record->spared_writes : record->was_met) {
                return false;
            }
            any |= record->cleared >= nanos_add(record->applied, VERDICT_BLINK_NS);
        }
    }
    return any;
}

/* The page's own server may make up all that it answers. Stubs would have told their names. */
static bool may_need_no_node(const struct review *review)
{
    const struct measurement *measurement = review->measurement;
    bool is_unproven = !measurement->page.has_seen_a_node;

    for (size_t i = 0; i < review->scenario->node_count; i++) {
        is_unproven &= review->scenario->nodes[i].kind == NODE_STUB;
    }
    for (size_t i = 0; i < measurement->request_count; i++) {
        is_unproven &= !measurement->requests[i].disturbed && !measurement->requests[i].unavoidable;
    }
    return is_unproven;
}

void verdict_page_doubt_calls(const struct review *review, bool has_failed)
{
    const struct measurement *measurement = review->measurement;
    const struct scenario *scenario = review->scenario;
    const char *unasked = nullptr;
    bool has_chance_hit = false;
    bool has_any_write_met = false;

    for (size_t i = 0; i < measurement->fault_count; i++) {
        has_chance_hit |= measurement->faults[i].was_met;
        has_any_write_met |=
            measurement->faults[i].was_met && !measurement->faults[i].spared_writes;
    }
    for (uint32_t i = 0; unasked == nullptr && i < scenario->fault_count; i++) {
        if (!(scenario->faults[i].by_chance && has_chance_hit) &&
            lies_between_calls(measurement, i, false)) {
            unasked = arena_printf(
                review->arena,
                "no call of the page met fault '%s'; hold it for "
                "longer than the page waits between two calls to its node, or two events%s",
                scenario->faults[i].id,
                scenario_fault_cuts_late(&scenario->faults[i]) ? ", or lower 'after_bytes'" : "");
        } else if (!has_failed && scenario->expectation_count > 0 &&
                   !(scenario->faults[i].by_chance && has_any_write_met) &&
                   lies_between_calls(measurement, i, true)) {
            unasked = arena_printf(
                review->arena,
                "the page only read while fault '%s' held, so nobody knows what becomes of its "
                "write; hold it for longer than the whole task and its pause take, within "
                "'duration'",
                scenario->faults[i].id);
        }
    }
    verdict_page_add_once(review, REASON_FAULT_UNCONFIRMED, unasked);
    if (may_need_no_node(review)) {
        verdict_page_add_once(review, REASON_PAGE_UNREACHED,
                              "nothing shows that a node was asked for the page's data; let its "
                              "server pass the header X-Bascule-Node of their answers on");
    }
}

void verdict_page_doubt_spared(const struct review *review)
{
    const struct page_measurement *page = &review->measurement->page;

    if (page->spared != nullptr && page->has_only_polled_targets &&
        review->scenario->expectation_count > 0) {
        verdict_page_add_once(
            review, REASON_FAULT_UNCONFIRMED,
            arena_printf(
                review->arena,
                "%s only ever went to '%s', which no fault hit, and no other call was seen "
                "to fail over; aim at that node, or name the path of what people need: "
                "'from: /PATH'",
                page->spared, review->scenario->nodes[page->spared_node].name));
    }
}

#define NAME_WHAT_IS_NEEDED                                                                        \
    "if people do not need that, name the path of what they do need: 'from: /PATH'"

void verdict_page_doubt_answers(const struct review *review)
{
    const struct page_measurement *page = &review->measurement->page;
    const char *text = nullptr;

    if (page->answered_by_no_node != nullptr) {
        text = arena_printf(review->arena,
                            "%s got a good answer that its node could not give then; if a cache is "
                            "meant to, name a path that needs a node: 'from: /PATH'",
                            page->answered_by_no_node);
    } else if (page->emptied != nullptr) {
        text =
            arena_printf(review->arena,
                         "the answers to %s have been empty, 3xx or 4xx since the fault, more than "
                         "before; " NAME_WHAT_IS_NEEDED,
                         page->emptied);
    } else if (page->unanswered != nullptr) {
        text = arena_printf(review->arena,
                            "%s has failed or hung since the fault, and the page looked well "
                            "without it; " NAME_WHAT_IS_NEEDED,
                            page->unanswered);
    } else if (page->maybe_damaged != nullptr) {
        text = arena_printf(review->arena,
                            "the page took data of %s while 'corrupt' changed bytes, and nobody "
                            "knows what people were shown; try a page with another fault, such as "
                            "'reset' or 'truncate'",
                            page->maybe_damaged);
    } else if (page->maybe_cut != nullptr) {
        text = arena_printf(
            review->arena,
            "an answer to %s, at a fault or since, is far shorter than the others, and the "
            "page may have shown a part; let the nodes send a length, so that the browser sees a "
            "cut",
            page->maybe_cut);
    } else if (page->unwelcome != nullptr) {
        text = arena_printf(review->arena,
                            "at the end the preflight of %s, so that call works only in browsers "
                            "that have kept an older one; let the nodes allow OPTIONS as before",
                            page->unwelcome);
    } else {
        text = verdict_lag(review);
    }
    if (review->scenario->expectation_count > 0) {
        verdict_page_add_once(review, REASON_UNBOUNDED_HARM, text);
    }
}
