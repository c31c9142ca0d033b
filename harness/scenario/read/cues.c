/* Faults that wait for another: `after`, `when` and `within` in place of `at`. */
#include "base/text.h"
#include "scenario/read/reader.h"
#include "scenario/read/units.h"

#define EXAMPLE "after: kill-1, when: recovered"

void read_cue_keys(struct reader *reader, const struct yaml_value *value, const struct fault *fault)
{
    const struct yaml_value *after = yaml_value_get(value, "after");
    const struct yaml_value *when = yaml_value_get(value, "when");
    const struct yaml_value *within = yaml_value_get(value, "within");
    nanos time;

    if (fault->kind == FAULT_RUN) {
        return;
    }
    if (after == nullptr) {
        if (when != nullptr || within != nullptr) {
            reader_complain(reader, when != nullptr ? when : within,
                            "'%s' is for a fault that waits for another, as in " EXAMPLE
                            "; a time is written at: 2s",
                            when != nullptr ? "when" : "within");
        }
    } else if (when == nullptr && after->kind == VALUE_SCALAR &&
               units_parse_range(after->text, &time, &time)) {
        reader_complain(reader, after, "'after' names another fault: for a time write at: %s",
                        after->text);
    } else if (yaml_value_get(value, "at") != nullptr) {
        reader_complain(reader, after,
                        "a fault comes 'at' a time or 'after' another: leave one of them");
    } else if (when == nullptr) {
        reader_complain(reader, after,
                        "'after' needs the key 'when': new_leader, recovered or back");
    }
}

/* That only a fault further up can be named rules circles out. */
static bool find_earlier(struct reader *reader, struct fault *fault, uint32_t index)
{
    const struct fault *faults = reader->scenario->faults;

    for (fault->cue.fault = index; fault->cue.fault-- > 0;) {
        if (text_equal(faults[fault->cue.fault].id, fault->cue.after)) {
            return true;
        }
    }
    reader_complain_at(reader, fault->source, "no fault above this one has the id %s: %s%s",
                       yaml_text_quote(reader->arena, fault->cue.after),
                       index == 0 ? "the first one needs a time, like at: 2s"
                                  : "for the one before write after: ",
                       index == 0 ? "" : faults[index - 1].id);
    return false;
}

/* Returns how long after the earlier fault the cue can come at the soonest, or NANOS_NEVER. */
static nanos least_wait(const struct scenario *scenario, const struct fault *fault,
                        const struct fault *earlier)
{
    if (fault->cue.when != CUE_BACK) {
        return fault->cue.when == CUE_RECOVERED ? QUIET_NS : 0;
    }
    if (earlier->kind == FAULT_FLAP) {
        return earlier->hold == NANOS_NEVER
                   ? NANOS_NEVER
                   : nanos_max(0, earlier->hold - earlier->parameters.every);
    }
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (scenario_fault_acts_as(&scenario->faults[i]) == FAULT_RESTART &&
            &scenario->faults[i] != fault &&
            fault_kind_class(earlier->kind) == FAULT_CLASS_PROCESS) {
            return 0;
        }
    }
    return earlier->kind == FAULT_RUN ? earlier->operation.settle : earlier->hold;
}

static void place(struct reader *reader, struct fault *fault)
{
    const struct scenario *scenario = reader->scenario;
    const struct fault *earlier = &scenario->faults[fault->cue.fault];
    nanos wait = least_wait(scenario, fault, earlier);
    bool asks_nodes =
        fault->cue.when == CUE_NEW_LEADER && yaml_value_get(reader->root, "leader") != nullptr;
    char time[NANOS_TEXT_MAX];

    fault->at_from = fault->at_to = nanos_add(earlier->at_from, wait);
    if (wait == NANOS_NEVER) {
        reader_complain_at(
            reader, fault->source, "nothing comes back, as '%s' never ends: %s", earlier->id,
            fault_kind_takes(earlier->kind, FAULT_KEY_FOR) ? "give it a 'for'"
                                                           : "write when: recovered");
    } else if (fault->cue.within > 0 && fault->cue.within <= wait) {
        reader_complain_at(reader, fault->source,
                           "'within' counts from the beginning of '%s', and must be above %s",
                           earlier->id, nanos_text(wait, time));
    } else if (fault->cue.when != CUE_BACK && !asks_nodes &&
               scenario_request_count(scenario) == 0) {
        reader_complain_at(reader, fault->source,
                           "'when: %s' is seen by requests, and there are none in 'traffic'",
                           cue_words[fault->cue.when]);
    } else if (fault->at_from + QUIET_NS >= scenario->duration) {
        reader_complain_at(reader, fault->source,
                           "fault '%s' cannot come before %s, and needs a second of traffic after "
                           "it: raise 'duration'",
                           fault->id, nanos_text(fault->at_from, time));
    }
}

void read_cues_finish(struct reader *reader)
{
    for (uint32_t i = 0; i < reader->scenario->fault_count && reader->mistakes == 0; i++) {
        struct fault *fault = &reader->scenario->faults[i];
        if (fault_waits(fault) && find_earlier(reader, fault, i)) {
            place(reader, fault);
        }
    }
    /* After any mistake nobody knows when the others come, so no rule may rest on their times. */
    for (uint32_t i = 0; i < reader->scenario->fault_count && reader->mistakes > 0; i++) {
        reader->broken |= fault_waits(&reader->scenario->faults[i]) ? SECTION_FAULTS : 0;
    }
}
