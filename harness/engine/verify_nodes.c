/* The callers' URL has shown the writes. But a gateway may show from its own memory what no node
   has, so the nodes are asked themselves. They may have other paths than the gateway, and then say
   nothing of any write. */
#include "engine/verify.h"

/* So many writes that no node has accepted are no accident. */
enum { UNACCEPTED_MIN = 5 };
/* Of the writes that nodes have accepted, about so many are asked for. */
enum { SAMPLES = 64 };

struct node_search {
    struct engine *engine;
    nanos limit;
    bool *is_silent;                     /* by node: it gave no answer to the last question */
    bool *is_doubtful;                   /* by request */
    uint32_t first, last, last_accepted; /* of the writes that are to be found, or REQUEST_NONE */
    uint32_t writes, seen, doubtful, doubtful_seen;
};

static bool are_alike(const struct taker *one, const struct taker *other)
{
    return one->outline == other->outline && one->was_redirect == other->was_redirect;
}

/* A write is doubtful unless a node has accepted it as the first two of its entry were: a new
   redirect may lead to a login, and another form may be only its audit. */
static void sort_writes(struct node_search *search)
{
    const struct engine *engine = search->engine;
    const size_t mixes = engine->scenario->traffic.request_count;
    const struct taker *(*firsts)[2] = ARENA_ARRAY(engine->arena, typeof(*firsts), mixes + 1);

    for (uint32_t request = 0; request < scenario_request_count(engine->scenario); request++) {
        const struct taker *taker = &engine->verify->takers[request];
        const struct taker **usual = firsts[engine->requests[request].mix];
        if (!engine_verify_is_to_be_found(engine, request)) {
            continue;
        }
        bool is_accepted = taker->was_seen && taker->node != NODE_NONE;
        if (is_accepted && usual[1] == nullptr) {
            usual[usual[0] != nullptr] = taker;
        } else if (is_accepted && are_alike(usual[0], usual[1])) {
            is_accepted = are_alike(usual[0], taker);
        }
        search->first = search->writes++ == 0 ? request : search->first;
        search->last = request;
        search->last_accepted = is_accepted ? request : search->last_accepted;
        search->is_doubtful[request] = !is_accepted;
        search->seen += taker->was_seen;
        search->doubtful += !is_accepted;
        search->doubtful_seen += !is_accepted && taker->was_seen;
    }
}

static bool does_node_show(struct node_search *search, uint32_t request, uint16_t node)
{
    struct verify_run *verify = search->engine->verify;
    const struct world_event earlier = verify->last_trial;

    verify->home = node;
    verify->was_answered = false;
    verify->last_trial.node = NODE_NONE;
    engine_verify_try(search->engine, request, node);
    (void)engine_verify_await_answers(search->engine, search->limit);
    search->is_silent[node] = verify->last_trial.node == NODE_NONE;
    verify->last_trial = search->is_silent[node] ? earlier : verify->last_trial;
    return verify->was_answered;
}

static bool has_time(const struct node_search *search)
{
    return search->engine->signal == 0 && search->engine->now < search->limit;
}

/* Begins with the node that has last shown a write. A silent one costs time, so it is left to the
   second round, which also makes up for a question that was lost. */
static bool does_any_show(struct node_search *search, uint32_t request, unsigned rounds)
{
    struct verify_run *verify = search->engine->verify;
    const size_t nodes = search->engine->scenario->node_count;
    const size_t first = verify->home;

    verify->last_trial = (struct world_event){.at = search->engine->now, .node = NODE_NONE};
    for (size_t i = 0; i < rounds * nodes && has_time(search); i++) {
        const uint16_t node = (uint16_t)((first + i) % nodes);
        if ((i >= nodes || !search->is_silent[node]) && does_node_show(search, request, node)) {
            return true;
        }
    }
    return false;
}

/* Do the nodes know the path of the question? */
static bool do_nodes_show_any(struct node_search *search)
{
    return (search->last_accepted != REQUEST_NONE &&
            does_any_show(search, search->last_accepted, 1)) ||
           does_any_show(search, search->last, 1) || does_any_show(search, search->first, 1);
}

/* Where no node shows any write, that is put down to other paths only if few are doubtful, and the
   node lives that has accepted the last one. */
static bool are_doubts_too_grave(const struct node_search *search)
{
    if (search->doubtful_seen >= UNACCEPTED_MIN || search->last_accepted == REQUEST_NONE) {
        return search->doubtful_seen >= UNACCEPTED_MIN;
    }
    return search->doubtful >= UNACCEPTED_MIN ||
           (search->doubtful > 0 &&
            search->is_silent[search->engine->verify->takers[search->last_accepted].node]);
}

static void record_unshown(struct node_search *search, uint32_t request)
{
    const struct world_event *last = &search->engine->verify->last_trial;

    search->engine->requests[request].was_missed = true;
    engine_record(search->engine, (struct event){.at = last->at,
                                                 .node = last->node,
                                                 .kind = EVENT_VERIFIED,
                                                 .verified = {.request = request,
                                                              .status = last->looked_up.status,
                                                              .is_on_no_node = true}});
}

/* Returns whether each is shown. */
static bool look_for_doubtful(struct node_search *search)
{
    for (uint32_t request = search->first; request <= search->last; request++) {
        if (search->is_doubtful[request] && !does_any_show(search, request, 2)) {
            record_unshown(search, request);
            return false;
        }
    }
    return true;
}

/* The last write that a node has taken is the likeliest to be lost with it. */
static void look_for_samples(struct node_search *search)
{
    const struct engine *engine = search->engine;
    const size_t nodes = engine->scenario->node_count;
    const uint32_t step = (search->writes + SAMPLES - 1) / SAMPLES;
    bool *has_sample = ARENA_ARRAY(engine->arena, bool, nodes + 1);
    uint32_t count = 0;

    for (uint32_t request = search->last + 1; request-- > search->first && has_time(search);) {
        if (!engine_verify_is_to_be_found(engine, request)) {
            continue;
        }
        const struct taker *taker = &engine->verify->takers[request];
        const size_t node = taker->was_seen && taker->node < nodes ? taker->node : nodes;
        const bool is_sample = count++ % step == 0 || !has_sample[node];
        has_sample[node] = true;
        if (is_sample && !does_any_show(search, request, 2) && has_time(search)) {
            record_unshown(search, request);
            return;
        }
    }
}

void engine_verify_look_at_nodes(struct engine *engine)
{
    struct verify_run *verify = engine->verify;
    const struct verify_run before = *verify;
    struct node_search search = {
        .engine = engine,
        .limit = engine->ops->now(engine->world) + VERIFY_LIMIT,
        .is_silent = ARENA_ARRAY(engine->arena, bool, engine->scenario->node_count),
        .is_doubtful =
            ARENA_ARRAY(engine->arena, bool, scenario_request_count(engine->scenario) + 1),
        .last_accepted = REQUEST_NONE,
    };

    sort_writes(&search);
    if (search.writes == 0) {
        return;
    }
    verify->home =
        search.last_accepted != REQUEST_NONE ? verify->takers[search.last_accepted].node : 0;
    const bool do_show = do_nodes_show_any(&search);
    /* If no write was ever seen at a node, the gateway may only drop their numbers. */
    const bool asks_for_doubtful = do_show ? search.seen > 0 : are_doubts_too_grave(&search);
    if ((!asks_for_doubtful || look_for_doubtful(&search)) && do_show) {
        look_for_samples(&search);
    }
    verify->home = before.home;
    verify->was_answered = before.was_answered;
}
