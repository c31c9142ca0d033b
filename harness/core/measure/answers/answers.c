/* Was a caller served? A status alone does not say. An entry of the mix may name right statuses
   other than 2xx, and what the body has to hold; a redirect may lead nowhere (redirects.c), and
   what looks like a whole answer may be half of one (cut.c, unclosed.c). docs/metrics.md, "Right
   answers". */
#include "core/measure/answers/lengths.h"

#include "core/measure/answers/answers.h"

static const struct traffic_request *entry_of(const struct measure_state *m, uint16_t mix)
{
    static const struct traffic_request any;

    return mix < m->scenario->traffic.request_count ? &m->scenario->traffic.requests[mix] : &any;
}

enum service measure_answers_judge_status(const struct traffic_request *entry, uint16_t status)
{
    const struct right_answer *right = &entry->right;
    bool is_right = right->status_count > 0 ? scenario_right_names_status(right, status)
                                            : status >= 200 && status < 300;

    if (is_right) {
        return SERVICE_RIGHT;
    }
    return !right->given && status >= 400 && status < 500 ? SERVICE_ANSWERED : SERVICE_FAILED;
}

static enum service judge_answer(const struct measure_state *m, const struct event *end)
{
    const struct traffic_request *entry = entry_of(m, m->replies[end->request_end.request].mix);
    bool asks_for_body = scenario_right_reads_body(&entry->right);
    enum body_judgement body = end->request_end.answer.body;

    if (end->request_end.outcome == OUTCOME_CANCELLED) {
        return SERVICE_CANCELLED;
    }
    if (end->request_end.outcome != OUTCOME_ANSWER) {
        return SERVICE_FAILED;
    }
    enum service service = measure_answers_judge_status(entry, end->request_end.status);

    if (service != SERVICE_RIGHT || !asks_for_body || body == BODY_RIGHT) {
        return service;
    }
    return body == BODY_WRONG ? SERVICE_FAILED : SERVICE_UNJUDGED;
}

/* A request that was never sent or never ended has failed, whatever else a damaged journal says of
   it. */
static enum service service_of(const struct measure_state *m, const struct request_record *record)
{
    bool has_ended = record->outcome != OUTCOME_UNSENT && record->outcome != OUTCOME_UNFINISHED;

    return has_ended ? m->replies[record->request].service : SERVICE_FAILED;
}

static void fill_records(struct measure_state *m)
{
    for (size_t i = 0; i < m->ret->request_count; i++) {
        struct request_record *record = &m->ret->requests[i];
        enum service service = service_of(m, record);

        record->success = service == SERVICE_RIGHT || service == SERVICE_UNJUDGED;
        record->unjudged = service == SERVICE_UNJUDGED;
        record->answered_4xx = service == SERVICE_ANSWERED;
        record->failed = service == SERVICE_FAILED;
        record->cancelled = service == SERVICE_CANCELLED;
    }
}

void measure_answers_judge(struct measure_state *m)
{
    const struct event_list *ends = &m->events[EVENT_REQUEST_END];

    for (size_t i = 0; i < ends->count; i++) {
        uint32_t request = ends->events[i]->request_end.request;
        if (request < m->request_ids) {
            m->replies[request].service = (uint8_t)judge_answer(m, ends->events[i]);
        }
    }
    measure_answers_judge_redirects(m);
    measure_answers_judge_unclosed(m);
    const struct length_signs *lengths = measure_answers_weigh_lengths(m);
    measure_answers_judge_cut(m, lengths);
    m->ret->spliced_answers = measure_answers_count_spliced(m, lengths);
    measure_answers_find_lax(m);
    measure_answers_find_dips(m, lengths);
    fill_records(m);
    measure_answers_count_unproven(m);
}

bool measure_answers_served(const struct measure_state *m, const struct event *request_end)
{
    uint32_t request = request_end->request_end.request;
    uint8_t service = request < m->request_ids ? m->replies[request].service : SERVICE_FAILED;

    return service == SERVICE_RIGHT || service == SERVICE_UNJUDGED;
}

size_t measure_answers_served_entry(const struct measure_state *m, const struct event *request_end)
{
    return measure_answers_served(m, request_end) ? m->replies[request_end->request_end.request].mix
                                                  : SIZE_MAX;
}
