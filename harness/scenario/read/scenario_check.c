/* Rules that need more than one section: the limits of a run, and what is demanded of its
   outcome. */
#include "base/text.h"
#include "scenario/read/load.h"
#include "scenario/read/reader.h"

#include <inttypes.h>
#include <string.h>

#define NAMES_BYTES_MAX 160

static void check_length(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    if (scenario->warmup + scenario->duration > SCENARIO_DURATION_MAX) {
        reader_complain_at(reader, key_place(reader->root, "duration"),
                           "'warmup' and 'duration' together exceed 24h");
    }
}

static void check_request_count(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    uint64_t count = scenario_request_count(scenario);
    if (count <= SCENARIO_REQUESTS_MAX) {
        return;
    }
    const struct yaml_value *traffic = yaml_value_get(reader->root, "traffic");
    const struct yaml_value *rate = traffic != nullptr ? yaml_value_get(traffic, "rate") : nullptr;
    reader_complain_at(reader, rate != nullptr ? rate->at : key_place(reader->root, "duration"),
                       "rate and duration make %" PRIu64 " requests a run, at most %d are possible",
                       count, SCENARIO_REQUESTS_MAX);
}

/* Each event is a line of the journal, as each request is. */
static void check_event_count(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    uint64_t count = 0;
    for (size_t i = 0; i < scenario->traffic.stream_count; i++) {
        const struct traffic_stream *stream = &scenario->traffic.streams[i];
        nanos length = scenario->warmup + scenario->duration;
        count += stream->count * (uint64_t)(length / stream->interval);
    }
    const struct yaml_value *traffic = yaml_value_get(reader->root, "traffic");
    if (count <= SCENARIO_REQUESTS_MAX || traffic == nullptr) {
        return;
    }
    reader_complain(reader, yaml_value_get(traffic, "streams"),
                    "streams and duration make %" PRIu64 " events a run, at most %d are possible",
                    count, SCENARIO_REQUESTS_MAX);
}

static bool is_expected(const struct reader *reader, const char *name)
{
    const struct expectation_link *link = reader->expectations;
    while (link != nullptr && strcmp(link->item.name, name) != 0) {
        link = link->next;
    }
    return link != nullptr;
}

/* "switchover, failed_requests", as far as it fits a message. */
static const char *names_of_expectations(const struct reader *reader)
{
    char buffer[NAMES_BYTES_MAX];
    struct text names;
    text_init(&names, buffer, sizeof(buffer));
    for (const struct expectation_link *link = reader->expectations; link != nullptr;
         link = link->next) {
        bool fits = names.length + strlen(link->item.name) + strlen(", ...") < sizeof(buffer);
        text_printf(&names, "%s%s", names.length > 0 ? ", " : "", fits ? link->item.name : "...");
        if (!fits) {
            break;
        }
    }
    return names.length > 0 ? arena_copy(reader->arena, names.data, names.length) : "none";
}

/* names: a list that was read, with its complaints, or nullptr. */
static void check_names(struct reader *reader, const char *key, const struct yaml_value *names)
{
    names = names != nullptr ? yaml_value_as_list(reader->arena, names) : nullptr;
    for (size_t i = 0; names != nullptr && i < names->count; i++) {
        const struct yaml_value *name = names->items[i];
        if (yaml_value_is_text(name) && name->text[0] != '\0' &&
            !is_expected(reader, usual_metric_name(reader->arena, name->text))) {
            reader_complain(reader, name, "'%s' names %s, which is not among the expectations (%s)",
                            key, yaml_text_quote(reader->arena, name->text),
                            names_of_expectations(reader));
        }
    }
}

static void check_must(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    if (scenario->must != MUST_NOTHING && scenario->known_why != nullptr) {
        reader_complain_at(reader, key_place(reader->root, "must"),
                           "'must' and 'known_issue' exclude each other");
    }
    bool judged = reader->expectations != nullptr || (reader->broken & SECTION_EXPECT);
    if (scenario->must == MUST_FAIL && !judged) {
        reader_complain_at(reader, key_place(reader->root, "must"),
                           "'must: fail' needs an expectation that can fail");
    }
}

void check_run(struct reader *reader)
{
    bool run_known = !(reader->broken & SECTION_RUN);
    check_must(reader);
    if (run_known) {
        check_length(reader);
    }
    if (run_known && !(reader->broken & SECTION_TRAFFIC)) {
        check_request_count(reader);
        check_rate_changes(reader);
    }
    if (run_known && !(reader->broken & (SECTION_TRAFFIC | SECTION_STREAMS))) {
        check_event_count(reader);
    }
    if (!(reader->broken & (SECTION_EXPECT | SECTION_FAULTS))) {
        const struct yaml_value *issue = yaml_value_get(reader->root, "known_issue");
        bool is_map = issue != nullptr && issue->kind == VALUE_MAP;
        check_names(reader, "known_issue", is_map ? yaml_value_get(issue, "fails") : nullptr);
        check_names(reader, "asks", yaml_value_get(reader->root, "asks"));
    }
}
