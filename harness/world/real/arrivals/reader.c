/* A request is known by its header "X-Request-Id: 0-17", and the head of the next answer over that
   connection tells what the node said to it. The header may be cut by the end of a packet. Then the
   state of the search is kept under the connection and the sequence number of its next byte, and
   the packet with that number goes on:

       packet 1, bytes 100 to 179   "... X-Reque"         kept for byte 180
       packet 2, bytes 180 to 240   "st-Id: 0-17 ..."     found: request 17

   Packets that come in another order, or were lost to us, cost an arrival and break nothing. One
   that TCP sends again is no second arrival. A request that is repeated over the same connection is
   one, if a later packet begins with its head. */
#include "world/real/arrivals/reader.h"

#include "base/request_form.h"
#include "base/request_id.h"
#include "base/status_line.h"
#include "world/http/overheard.h"
#include "world/real/arrivals/senders.h"

#include <string.h>

enum {
    CUT_LINES_MAX = 32, /* connections whose last packet ended inside a line that matters */
    RECENT_MAX = 4096,  /* requests of which it is known over which connection they came */
};

/* A service may ask its nodes also after it has answered. */
#define PASSED_ON_WITHIN (250 * NANOS_PER_MS)
/* A client that wants only the status hangs up sooner after a head than one that waits for the
   body. */
#define BODY_AWAITED     (100 * NANOS_PER_MS)

/* A line that the next packet of the connection goes on with. */
struct cut_line {
    struct packet_flow flow;
    struct request_id_search search;
    bool is_open;
};

/* Where a request came last: its connection, and the byte behind the packet with its number. */
struct recent_arrival {
    struct packet_flow flow;
    uint32_t request;
};

/* The request that is still to be answered over a connection. */
struct open_request {
    nanos asked_at;
    nanos head_at;
    uint32_t request;
    uint32_t acknowledged; /* when it was sent */
    uint32_t head_end;     /* the byte behind a head that came alone */
    bool has_bare_head;
    bool is_open;
    bool is_get;
    bool is_awaited; /* by the client, whom an answer that we have seen may not have reached */
};

/* When plain requests came that may have been those of callers, or health checks. */
struct strangers {
    nanos *times;
    size_t count;
    size_t capacity;
    size_t next;      /* the first one that may still be ruled out */
    size_t ruled_out; /* They came while no caller waited. */
};

struct arrival_reader {
    struct arrivals_settings settings;
    struct cut_line cut_lines[CUT_LINES_MAX];
    size_t next_cut;
    struct recent_arrival recent[RECENT_MAX]; /* by request */
    struct open_request **open; /* by node, once it was called, and by the client's port */
    bool *watched;              /* by node */
    nanos began;
    uint64_t packets;    /* to all nodes ... */
    bool any_number;     /* ... and did any of them bring the number of a request? */
    bool any_own_number; /* ... under a path that is not seen to be foreign to the traffic? */
    uint64_t *nameless;  /* by node: so many are like requests of the traffic */
    uint64_t unnumbered; /* writes */
    struct strangers strangers;  /* like none of the traffic, for as long as none had a number */
    struct strangers lookalikes; /* like it, for as long as none like it had one */
    /* By outline: it was seen with a number, so it is a caller's path as a proxy rewrites it. */
    bool was_numbered[REQUEST_FORM_OUTLINE + 1];
    nanos asked_from; /* In this time bytes may be what a service makes of our questions. */
    nanos asked_until;
    uint32_t overlookers;  /* While there are any, that time does not end. */
    bool *called;          /* by node: bytes came that were no question of ours */
    bool may_lose_answers; /* so that one may be seen that never reaches the client */
    bool tells_abandoned;
    bool tells_inner_calls; /* Any bytes but health checks are told, whatever the client. */
    nanos *next_call;       /* by node: when one is told again */
};

void arrivals_watch(struct arrival_reader *arrivals, uint16_t node)
{
    arrivals->watched[node] = true;
}

bool arrivals_tell_of(const struct arrival_reader *arrivals, uint16_t node)
{
    return arrivals->watched[node];
}

static bool same_connection(const struct packet_flow *a, const struct packet_flow *b)
{
    return a->address == b->address && a->port == b->port && a->node == b->node;
}

/* Where the last packet of the connection left off; else at the beginning of a line. */
static struct request_id_search take_search(struct arrival_reader *arrivals,
                                            const struct packet_flow *flow)
{
    for (size_t i = 0; i < CUT_LINES_MAX; i++) {
        struct cut_line *line = &arrivals->cut_lines[i];
        if (line->is_open && same_connection(&line->flow, flow) &&
            line->flow.sequence == flow->sequence) {
            line->is_open = false;
            return line->search;
        }
    }
    return (struct request_id_search){.length = 0};
}

static void keep_search(struct arrival_reader *arrivals, const struct packet_flow *flow,
                        const struct request_id_search *search)
{
    if (search->part == REQUEST_ID_REST ||
        (search->part == REQUEST_ID_NAME && search->length == 0)) {
        return;
    }
    arrivals->cut_lines[arrivals->next_cut] =
        (struct cut_line){.flow = *flow, .search = *search, .is_open = true};
    arrivals->next_cut = (arrivals->next_cut + 1) % CUT_LINES_MAX;
}

static void tell(const struct arrival_reader *arrivals, uint16_t node, uint32_t request,
                 uint64_t form, bool is_get, nanos at)
{
    arrivals->settings.report(
        arrivals->settings.context,
        &(struct world_event){.at = at,
                              .kind = WORLD_EVENT_ARRIVED,
                              .node = node,
                              .arrived = {.request = request, .form = form, .is_get = is_get}});
}

/* One port of a client may be connected to several nodes at once. */
static struct open_request *open_request_of(struct arrival_reader *arrivals,
                                            const struct packet_flow *flow)
{
    struct open_request **of_node = &arrivals->open[flow->node];

    if (*of_node == nullptr) {
        *of_node = ARENA_ARRAY(arrivals->settings.arena, struct open_request, UINT16_MAX + 1);
    }
    return &(*of_node)[flow->port];
}

/* Is it only the other header of a request that has arrived, or a packet that TCP sends again? If
   not, it is noted. */
static bool has_come_before(struct arrival_reader *arrivals, struct packet_flow flow, size_t size,
                            bool begins_request, uint32_t request)
{
    struct recent_arrival *recent = &arrivals->recent[request % RECENT_MAX];
    bool is_later = flow.sequence - recent->flow.sequence <= INT32_MAX; /* the numbers wrap */

    if (recent->request == request && same_connection(&recent->flow, &flow) &&
        !(begins_request && is_later)) {
        return true;
    }
    flow.sequence += (uint32_t)size;
    *recent = (struct recent_arrival){.flow = flow, .request = request};
    *open_request_of(arrivals, &flow) = (struct open_request){
        .request = request, .acknowledged = flow.acknowledged, .is_open = true, .is_awaited = true};
    return false;
}

void arrivals_begin_overlooking(struct arrival_reader *arrivals, nanos at)
{
    if (arrivals->overlookers++ == 0 && at > arrivals->asked_until) {
        arrivals->asked_from = at;
    }
    arrivals->asked_until = nanos_max(arrivals->asked_until, at + PASSED_ON_WITHIN);
}

void arrivals_end_overlooking(struct arrival_reader *arrivals, nanos at)
{
    arrivals->overlookers--;
    arrivals->asked_until = nanos_max(arrivals->asked_until, at);
}

static bool may_be_caused_by_us(const struct arrival_reader *arrivals, nanos at)
{
    return at >= arrivals->asked_from && (arrivals->overlookers > 0 || at < arrivals->asked_until);
}

static void note_stranger(struct arena *arena, struct strangers *strangers, nanos at)
{
    ARENA_GROW(arena, strangers->times, strangers->count, strangers->capacity);
    strangers->times[strangers->count++] = at;
}

static void rule_out(struct strangers *strangers, nanos from, nanos to)
{
    while (strangers->next < strangers->count && strangers->times[strangers->next] < to) {
        strangers->ruled_out += strangers->times[strangers->next++] > from;
    }
}

void arrivals_rule_out(struct arrival_reader *arrivals, nanos from, nanos to)
{
    rule_out(&arrivals->strangers, from, to);
    rule_out(&arrivals->lookalikes, from, to);
}

/* A write without a number is told if it looks like the traffic, or like one that had a number. */
static void tell_unnumbered(struct arrival_reader *arrivals, uint16_t node, uint64_t form,
                            bool is_like_traffic, nanos at)
{
    bool is_rewritten = arrivals->was_numbered[form & REQUEST_FORM_OUTLINE];

    if ((is_like_traffic || is_rewritten) && arrivals->unnumbered++ < UNNUMBERED_MAX) {
        tell(arrivals, node, REQUEST_NONE, form, false, at);
    }
}

void arrivals_read_bytes(struct arrival_reader *arrivals, struct packet_flow flow,
                         const char *bytes, size_t size, nanos at)
{
    const char *end = bytes + size;
    uint32_t run;
    uint32_t request;
    struct request_id_search search = take_search(arrivals, &flow);
    const char *prefix = arrivals->settings.places->own[flow.node].prefix;
    bool is_ours = arrivals_is_our_question(bytes, size);
    if (arrivals->tells_inner_calls && !is_ours &&
        !arrivals_is_health_check(arrivals->settings.scenario, prefix, bytes, size)) {
        arrivals_note_call(arrivals, flow.node, at);
    }
    if (scenario_client_is_seen(&arrivals->settings.scenario->client)) {
        return; /* Its attempts tell where callers are. */
    }
    bool is_nameless =
        !is_ours && arrivals_is_like_traffic(arrivals->settings.scenario, prefix, bytes, size);
    bool is_read = size > 4 && memcmp(bytes, "GET ", 4) == 0;
    uint64_t form = request_form_of_head(bytes, size, prefix);
    arrivals->packets++;
    arrivals->called[flow.node] |= !is_ours && !may_be_caused_by_us(arrivals, at);
    arrivals->nameless[flow.node] += is_nameless;
    bool has_number = false;
    bool begins_request = form != REQUEST_FORM_UNKNOWN;
    while (request_id_next(&search, &bytes, end, &run, &request)) {
        if (run == arrivals->settings.run) {
            arrivals->any_number = has_number = true;
            arrivals->any_own_number |= is_nameless || !begins_request;
            bool has_head = form != REQUEST_FORM_UNKNOWN;
            if (!has_come_before(arrivals, flow, size, has_head, request)) {
                bool is_get = is_read && has_head;
                open_request_of(arrivals, &flow)->is_get = is_get;
                open_request_of(arrivals, &flow)->asked_at = at;
                arrivals->was_numbered[form & REQUEST_FORM_OUTLINE] = true;
                tell(arrivals, flow.node, request, form, is_get, at);
            }
            form = REQUEST_FORM_UNKNOWN; /* it was that of the first request in the packet */
        }
    }
    if (!is_ours && !arrivals->any_number) {
        arrivals_note_call(arrivals, flow.node, at);
    }
    if (begins_request && is_nameless && !arrivals->any_own_number) {
        note_stranger(arrivals->settings.arena, &arrivals->lookalikes, at);
        *open_request_of(arrivals, &flow) =
            (struct open_request){.request = REQUEST_NONE, .is_open = true};
    } else if (begins_request && !has_number) {
        if (!arrivals->any_number) {
            note_stranger(arrivals->settings.arena, &arrivals->strangers, at);
        }
        open_request_of(arrivals, &flow)->is_open = false; /* The next answer is no caller's. */
    }
    if (!is_ours && !is_read && form != REQUEST_FORM_UNKNOWN) {
        tell_unnumbered(arrivals, flow.node, form, is_nameless, at);
    }
    flow.sequence += (uint32_t)size;
    keep_search(arrivals, &flow, &search);
}

void arrivals_read_answer(struct arrival_reader *arrivals, const struct packet_flow *flow,
                          const char *bytes, size_t size, nanos at)
{
    struct open_request *open = open_request_of(arrivals, flow);
    uint16_t status = status_line_read(bytes, size);
    uint32_t packet_end = flow->sequence + (uint32_t)size;
    const char *blank;

    /* An interim answer, such as 100 Continue, may share its packet with the final one. */
    while (status / 100 == 1 && (blank = memmem(bytes, size, "\r\n\r\n", 4)) != nullptr) {
        size -= (size_t)(blank + 4 - bytes);
        bytes = blank + 4;
        status = status_line_read(bytes, size);
    }
    if (open->is_open && status >= 200) {
        open->is_open = false;
        open->has_bare_head = open->is_get && status == 200 && overheard_is_bare_head(bytes, size);
        open->head_end = packet_end;
        open->head_at = at;
        arrivals->settings.report(
            arrivals->settings.context,
            &(struct world_event){.at = at,
                                  .kind = WORLD_EVENT_ARRIVED,
                                  .node = flow->node,
                                  .arrived = {.request = open->request,
                                              .status = status,
                                              .is_get = open->is_get,
                                              .body = overheard_read_body(bytes, size)}});
    }
}

/* Has the client waited for a body in vain, or got the node's FIN in its place? */
static bool has_only_head(const struct open_request *open, const struct packet_flow *flow, nanos at)
{
    uint32_t beyond = flow->acknowledged - open->head_end;

    return open->has_bare_head &&
           (beyond == 1 || (beyond == 0 && at - open->head_at >= BODY_AWAITED));
}

void arrivals_read_hangup(struct arrival_reader *arrivals, const struct packet_flow *flow, nanos at)
{
    struct open_request *open = open_request_of(arrivals, flow);
    bool has_nothing = open->acknowledged == flow->acknowledged;
    bool has_given_up = open->is_open && at - open->asked_at >= JOURNAL_HALF_CLOSE_WITHIN;

    if (arrivals->tells_abandoned && open->is_awaited &&
        ((has_nothing && (has_given_up || arrivals->may_lose_answers)) ||
         has_only_head(open, flow, at))) {
        open->is_awaited = false;
        arrivals->settings.report(
            arrivals->settings.context,
            &(struct world_event){.at = at,
                                  .kind = WORLD_EVENT_ARRIVED,
                                  .node = flow->node,
                                  .arrived = {.request = open->request, .is_abandoned = true}});
    }
}

bool arrivals_may_be_held(const struct scenario *scenario)
{
    return scenario_may_suffer(scenario, FAULT_DELAY) ||
           scenario_may_suffer(scenario, FAULT_THROTTLE);
}

void arrivals_note_call(struct arrival_reader *arrivals, uint16_t node, nanos at)
{
    if (may_be_caused_by_us(arrivals, at)) {
        return;
    }
    arrivals->called[node] = true;
    if (at >= arrivals->next_call[node]) {
        arrivals->next_call[node] = at + JOURNAL_CALLS_APART;
        arrivals->settings.report(
            arrivals->settings.context,
            &(struct world_event){.at = at,
                                  .kind = WORLD_EVENT_ARRIVED,
                                  .node = node,
                                  .arrived = {.request = REQUEST_NONE, .is_unread = true}});
    }
}

struct arrival_reader *arrivals_new(const struct arrivals_settings *settings)
{
    struct arrival_reader *arrivals = ARENA_NEW(settings->arena, struct arrival_reader);
    arrivals->settings = *settings;
    arrivals->open =
        ARENA_ARRAY(settings->arena, struct open_request *, settings->scenario->node_count);
    arrivals->watched = ARENA_ARRAY(settings->arena, bool, settings->scenario->node_count);
    arrivals->nameless = ARENA_ARRAY(settings->arena, uint64_t, settings->scenario->node_count);
    arrivals->called = ARENA_ARRAY(settings->arena, bool, settings->scenario->node_count);
    arrivals->next_call = ARENA_ARRAY(settings->arena, nanos, settings->scenario->node_count);
    arrivals->tells_inner_calls = scenario_minds_inner_calls(settings->scenario);
    arrivals->may_lose_answers = scenario_may_suffer(settings->scenario, FAULT_LOSS) ||
                                 scenario_may_suffer(settings->scenario, FAULT_BLACKHOLE);
    arrivals->tells_abandoned = !arrivals_may_be_held(settings->scenario);
    arrivals->began = loop_clock();
    return arrivals;
}

/* Of requests without numbers it is only known that they are not at a node to which none like them
   came; of requests under TLS or in another protocol, that they are not at a node to which nothing
   came. */
void arrivals_tell_watched(const struct arrival_reader *arrivals, uint64_t answers)
{
    const struct arrivals_settings *settings = &arrivals->settings;
    uint64_t nameless = 0;
    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        nameless += arrivals->nameless[node];
    }
    /* A load balancer may drop the header. Then packets come for callers, half as many as they got
       answers or more, and never a number. Health checks are fewer, or were ruled out. */
    const uint64_t packets = arrivals->packets - arrivals->strangers.ruled_out;
    /* Numbers under other paths are those of requests that it rewrites, unless about as many come
       as they are written: then they are those of side questions. */
    const uint64_t unnumbered = arrivals->any_number
                                    ? arrivals->lookalikes.count - arrivals->lookalikes.ruled_out
                                    : packets;
    bool are_numbered = arrivals->any_own_number || answers == 0 || 2 * unnumbered < answers;
    bool do_paths_tell = arrivals->any_number || 2 * nameless >= answers;
    for (uint16_t node = 0; node < settings->scenario->node_count; node++) {
        bool is_known = !arrivals->called[node] ||
                        (!settings->places->own[node].is_tls &&
                         (are_numbered || (do_paths_tell && arrivals->nameless[node] == 0)));
        if (arrivals->watched[node] && is_known) {
            tell(arrivals, node, REQUEST_NONE, REQUEST_FORM_UNKNOWN, false, arrivals->began);
        }
    }
}
