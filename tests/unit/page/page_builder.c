#include "unit/page/page_builder.h"

#include "unit/test.h"

void begin(void)
{
    builder_init(1, 10 * S);
    builder.scenario.traffic.rate_micro = 0;
    builder.scenario.client.profile = PROFILE_EXEC;
    builder.scenario.client.page = (struct page_settings){.given = true, .tabs = 1};
}

void tell(nanos at, uint16_t node, struct page_facts facts)
{
    facts.text = facts.text != nullptr ? facts.text : "so it was";
    builder_event(
        (struct event){.at = at, .node = node, .kind = EVENT_CLIENT, .program = {.page = facts}});
}

void sign(nanos at, enum page_sign what)
{
    tell(at, NODE_NONE, (struct page_facts){.sign = (uint8_t)what});
}

void answer(nanos from, nanos to, uint16_t node, const char *call, int32_t bytes)
{
    tell(to, node,
         (struct page_facts){.sign = PAGE_DATA,
                             .is_relayed = node == NODE_NONE,
                             .span = to - from,
                             .text = call,
                             .bytes = bytes});
}

void starve(nanos until, nanos length)
{
    tell(until, NODE_NONE,
         (struct page_facts){.sign = PAGE_STARVED, .span = length, .length = length});
}

void repetition(nanos from, nanos to, uint16_t node)
{
    sign(from, PAGE_BEGAN);
    answer(to - MS, to, node, "POST /login", 200);
    tell(to, node, (struct page_facts){.sign = PAGE_DONE});
}

void begin_with_a_wait(void)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, 2 * S, NANOS_NEVER);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 5 * S, BACKUP_1);
    tell(3500 * MS, NODE_NONE, (struct page_facts){.sign = PAGE_FLAW, .reason = REASON_PAGE_HANGS});
}

void assert_verdict(enum metric metric, int64_t at_most, enum verdict verdict, enum reason reason)
{
    struct expectation *expectation = ARENA_NEW(&builder.arena, struct expectation);
    *expectation = (struct expectation){.metric = metric,
                                        .comparison = COMPARISON_AT_MOST,
                                        .limit = at_most,
                                        .node = NODE_NONE,
                                        .fault = FAULT_NONE,
                                        .name = metric_word(metric),
                                        .limit_text = "less"};
    builder.scenario.expectations = expectation;
    builder.scenario.expectation_count = 1;
    struct run_result run = {.measurement = *builder_measure()};

    verdict_run(&builder.arena, &builder.scenario, &builder.journal, &run);
    assert_int_equal(run.reasons.count > 0 ? run.reasons.items[0].reason : REASONS, reason);
    assert_int_equal(run.verdict, verdict);
}

void hit_primary(enum fault_kind kind, nanos at)
{
    builder_fault(kind, 1U << PRIMARY, at, NANOS_NEVER);
    builder_event((struct event){
        .at = 11 * S, .node = PRIMARY, .kind = EVENT_FAULT_CLEARED, .fault = {.hits = 1}});
}

void begin_with_a_short_fault(nanos from, nanos to)
{
    begin();
    builder_fault(FAULT_PAUSE, 1U << PRIMARY, from, to);
    repetition(1 * S, 1100 * MS, PRIMARY);
    repetition(3 * S, 3400 * MS, PRIMARY);
}
