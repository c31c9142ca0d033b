/* Entries that name their node may ask two nodes the very same. Each has a past of its own, so a
   node that never had its data looks usual:

     GET /items at a   [1,2]  [1,2]  [1,2]        GET /items at b   []  []  []

   With one media type that is a node without data. With two it may be two services, as behind the
   URLs of a `watch`, and is only worth a word. docs/metrics.md, "Kinds of answers". */
#include "core/measure/answers/survey.h"

#include "base/text.h"

static bool ask_the_same(const struct traffic_request *a, const struct traffic_request *b)
{
    bool is_same = a->method == b->method && text_equal(a->path, b->path) &&
                   text_equal(a->body, b->body) && a->header_count == b->header_count;

    for (size_t i = 0; is_same && i < a->header_count; i++) {
        is_same = text_equal(a->headers[i].value, scenario_header(b, a->headers[i].name));
    }
    return is_same;
}

static bool has_whole_content(const struct entry_answers *entry)
{
    for (size_t i = 0; i < entry->ends.count; i++) {
        if (answer_has_content(&entry->kinds[entry->numbers[i]]) &&
            !entry->ends.events[i]->request_end.answer.is_unclosed) {
            return true;
        }
    }
    return false;
}

static struct answer_change describe_twin(const struct answer_survey *survey, uint16_t mix,
                                          const struct answer_kind *other)
{
    const struct entry_answers *entry = &survey->entries[mix];
    const struct answer_kind *own = &entry->kinds[entry->usual];
    bool breaks_off = !own->is_hollow && text_equal(own->media_type, other->media_type);

    return (struct answer_change){
        .mix = mix,
        .only_node = survey->m->scenario->traffic.requests[mix].node,
        .status = own->status,
        .usual_status = own->status,
        .found = breaks_off ? "JSON that breaks off" : measure_answers_name(survey->m, own, other),
        .usual = breaks_off ? "all of it" : measure_answers_name(survey->m, other, own),
        .count = own->count,
        .answers = entry->ends.count,
    };
}

/* Returns whether that has added a change. */
static bool compare_twins(struct answer_survey *survey, uint16_t mix, uint16_t twin)
{
    const struct entry_answers *entry = &survey->entries[mix];
    const struct answer_kind *own = &entry->kinds[entry->usual];
    const struct answer_kind *other = &survey->entries[twin].kinds[survey->entries[twin].usual];

    if (own->count < QUIET_REQUESTS || !answer_is_2xx(own->status) ||
        !has_whole_content(&survey->entries[twin])) {
        return false;
    }
    bool is_poor = !has_whole_content(entry);
    if (is_poor && own->status == other->status && text_equal(own->media_type, other->media_type)) {
        survey->changes[survey->change_count++] = describe_twin(survey, mix, other);
        return true;
    }
    if ((is_poor || !text_equal(own->media_type, other->media_type)) &&
        survey->m->ret->suspected_change.count == 0) {
        survey->m->ret->suspected_change = describe_twin(survey, mix, other);
    }
    return false;
}

void measure_answers_compare_twins(struct answer_survey *survey)
{
    const struct traffic *traffic = &survey->m->scenario->traffic;

    for (uint16_t mix = 0; mix < traffic->request_count; mix++) {
        const struct traffic_request *entry = &traffic->requests[mix];
        for (uint16_t twin = 0; entry->node != nullptr && twin < traffic->request_count; twin++) {
            if (twin != mix && ask_the_same(entry, &traffic->requests[twin]) &&
                compare_twins(survey, mix, twin)) {
                return;
            }
        }
    }
}
