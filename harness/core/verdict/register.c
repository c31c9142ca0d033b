#include "core/verdict/register.h"
#include "core/verdict/proof/proof.h"

static const char *name_of(const struct review *review, uint16_t node)
{
    return review->scenario->nodes[node].name;
}

static const char *value_text(struct arena *arena, uint32_t value)
{
    if (value == REGISTER_NOTHING) {
        return "nothing";
    }
    return value == REGISTER_FOREIGN ? "a foreign value"
                                     : arena_printf(arena, "the value of request %u", value);
}

static const char *stale_text(const struct review *review)
{
    const struct register_measurement *seen = &review->measurement->registers;
    const struct register_access *read = &seen->read;
    struct arena *arena = review->arena;
    const char *twice =
        seen->sent_twice == REQUEST_NONE
            ? ""
            : arena_printf(
                  arena,
                  "request %u was sent more than once, and may have been written again later: ",
                  seen->sent_twice);
    const char *where =
        read->node == NODE_NONE ? "" : arena_printf(arena, " at '%s'", name_of(review, read->node));
    const char *what = arena_printf(arena, "%srequest %u read %s%s", twice, read->request,
                                    value_text(arena, read->value), where);

    if (seen->age == NANOS_NEVER) {
        return arena_printf(arena, "%s, which nobody had written under that key", what);
    }
    const char *age = verdict_nanos_text(arena, seen->age);
    return read->value == REGISTER_NOTHING
               ? arena_printf(arena, "%s, %s after request %u had written that key", what, age,
                              seen->newer_value)
               : arena_printf(arena, "%s, which had been overwritten for %s (by request %u)", what,
                              age, seen->newer_value);
}

static const char *lost_text(const struct review *review)
{
    const struct register_measurement *seen = &review->measurement->registers;
    const struct register_survey *kept = &seen->kept;
    struct arena *arena = review->arena;

    return arena_printf(
        arena,
        "the write of request %u was acknowledged %s%s, but in the end '%s' has %s under its key; "
        "%s",
        kept->request, seen->lost_at < 0 ? "in the warm-up" : "at ",
        seen->lost_at < 0 ? "" : verdict_nanos_text(arena, seen->lost_at),
        name_of(review, kept->node), value_text(arena, kept->value),
        kept->other_node == NODE_NONE
            ? "no node that answered has the write"
            : arena_printf(arena, "'%s' has the write", name_of(review, kept->other_node)));
}

static const char *diverged_text(const struct review *review)
{
    const struct register_survey *copies = &review->measurement->registers.copies;

    return arena_printf(review->arena, "under the key of request %u '%s' has %s, and '%s' has %s",
                        copies->request, name_of(review, copies->other_node),
                        value_text(review->arena, copies->other_value),
                        name_of(review, copies->node), value_text(review->arena, copies->value));
}

static const char *why_no_copies(const struct review *review)
{
    const struct register_survey *copies = &review->measurement->registers.copies;

    if (review->scenario->registers.local.path == nullptr) {
        return "'register' has no 'local', which tells how a node is asked for its own copy";
    }
    for (uint16_t node = 0; node < review->scenario->node_count; node++) {
        if (!copies->has_answered[node]) {
            return arena_printf(review->arena, "'%s' %s", name_of(review, node),
                                copies->was_asked[node]
                                    ? "gave no answer to 'local' that could be read"
                                    : "was not ready at the end; bring it back: by 'for', or by a "
                                      "'restart' if it ended by itself");
        }
    }
    if (!copies->any_value) {
        return "'local' never found a value that was written; check its path and 'field'";
    }
    return copies->unknown > 0 ? "a node did not tell what it has under some keys"
                               : "it takes two nodes to differ";
}

static bool is_asked(const struct review *review, enum metric metric)
{
    return review->scenario->registers.enabled &&
           (metric == METRIC_LOST || metric_is_of_register(metric));
}

const char *verdict_register_why_unseen(const struct review *review, enum metric metric)
{
    const struct register_measurement *seen = &review->measurement->registers;

    if (!is_asked(review, metric)) {
        return nullptr;
    }
    if (seen->acknowledged == 0) {
        return "no write of 'register' got a 2xx; check its path, body and 'headers'";
    }
    if (metric == METRIC_DIVERGED) {
        return why_no_copies(review);
    }
    if (seen->unreadable > 0 && (metric != METRIC_LOST || !seen->any_value)) {
        return "answers to 'read' were no JSON, or the client did not tell their bodies";
    }
    if (!seen->any_value) {
        return arena_printf(
            review->arena,
            "'read' never found a value that was written; check its path and 'field'%s",
            review->scenario->registers.create.field != nullptr ? ", and the 'id' of 'create'"
                                                                : "");
    }
    if (metric != METRIC_LOST) {
        return "no read was answered since the first fault";
    }
    if (seen->kept.has_leader_failed) {
        return "the node that leads in the end failed to answer 'read', so it may lack the writes; "
               "see its log, and have it say 404 for a missing key";
    }
    return seen->kept.unknown > 0
               ? arena_printf(review->arena,
                              "%llu of %llu keys could not be read back from a "
                              "node that answered for others%s",
                              (unsigned long long)seen->kept.unknown,
                              (unsigned long long)seen->kept.keys,
                              review->scenario->registers.create.field != nullptr
                                  ? "; their reads failed, or the answer to 'create' had no 'id'"
                                  : "")
               : "no node answered at the end";
}

const char *verdict_register_text(const struct review *review, enum metric metric)
{
    const struct register_measurement *seen = &review->measurement->registers;

    if (!is_asked(review, metric)) {
        return nullptr;
    }
    if (review->measurement->metrics[metric].state == FIGURE_ABSENT) {
        return arena_printf(review->arena, "'%s' was not measured: %s", metric_word(metric),
                            verdict_register_why_unseen(review, metric));
    }
    if (metric == METRIC_LOST) {
        return seen->any_value && seen->kept.amiss > 0 ? lost_text(review) : nullptr;
    }
    if (metric == METRIC_DIVERGED) {
        return seen->copies.amiss > 0 ? diverged_text(review) : nullptr;
    }
    return seen->around_count > 0 ? stale_text(review) : nullptr;
}

static bool is_unbounded(const struct review *review, enum metric metric)
{
    return review->scenario->expectation_count > 0 &&
           !verdict_is_bounded(review, metric, DISTURBANCE_NONE) &&
           !(metric == METRIC_STALE_READS &&
             verdict_is_bounded(review, METRIC_STALENESS, DISTURBANCE_NONE));
}

const char *verdict_register_unmeasured(const struct review *review)
{
    static const enum metric asked[] = {METRIC_LOST, METRIC_STALE_READS};

    for (size_t i = 0; i < sizeof asked / sizeof asked[0]; i++) {
        if (review->measurement->metrics[asked[i]].state == FIGURE_ABSENT &&
            is_unbounded(review, asked[i])) {
            return verdict_register_text(review, asked[i]);
        }
    }
    return nullptr;
}

const char *verdict_register_harm(const struct review *review)
{
    static const enum metric harms[] = {METRIC_LOST, METRIC_STALE_READS, METRIC_DIVERGED};

    for (size_t i = 0; i < sizeof harms / sizeof harms[0]; i++) {
        const char *text = verdict_register_text(review, harms[i]);
        if (text != nullptr && review->measurement->metrics[harms[i]].value > 0 &&
            is_unbounded(review, harms[i])) {
            return arena_printf(review->arena, "%s; add to expect: '%s: 0'%s", text,
                                metric_word(harms[i]),
                                harms[i] == METRIC_STALE_READS ? ", or bound 'staleness'" : "");
        }
    }
    return nullptr;
}

/* A node may keep such a key all the same, and nobody can ask for it. */
static void note_nameless_keys(struct arena *arena, struct run_result *run)
{
    const struct scenario *scenario = run->scenario;
    size_t count = 0;

    if (!register_step_has(&scenario->registers.local, "$(id)")) {
        return;
    }
    for (size_t i = 0; i < run->measurement.request_count; i++) {
        const struct request_record *record = &run->measurement.requests[i];
        count +=
            !record->success && scenario->traffic.requests[record->mix].role == REGISTER_CREATES;
    }
    if (count > 0) {
        reason_list_add(
            &run->notes, arena, REASONS, "register",
            arena_printf(
                arena,
                "'diverged' leaves out the keys whose 'create' failed and gave no id (%zu); if "
                "nodes can be asked by $(key), write that in 'create' and 'local'",
                count));
    }
}

void verdict_register_notes(struct arena *arena, struct run_result *run)
{
    const struct register_survey *kept = &run->measurement.registers.kept;

    for (size_t node = 0; kept->any_value && node < run->scenario->node_count; node++) {
        if (!kept->has_answered[node]) {
            reason_list_add(&run->notes, arena, REASONS, "register",
                            arena_printf(arena, "'lost' leaves out '%s', which %s at the end",
                                         run->scenario->nodes[node].name,
                                         kept->was_asked[node]
                                             ? "refused reads, or gave no value in a known form,"
                                             : "was not ready"));
        }
    }
    note_nameless_keys(arena, run);
}
