/* The readers and writers of a register. Each key begins with a write of its own, and most are
   never written again: they show later what was lost. The first few that are acknowledged become
   busy, and most other writes and three reads in four go to these. Where nothing can be written
   twice, the busy keys are the latest, and every other read goes to any key.

   Each write to a busy key hides the one before. So some make a spare key instead, and fewer change
   a spare for good: mostly the oldest, so that what was made before a fault is changed in it, else
   a young one, which a slow clock would spurn. Mostly the very next write goes there too, so that a
   conflict of two nodes stays to be seen; else none does, as it would hide the loss of the first.
   Chance alone would leave long rows of updates without one whose loss shows. */
#include "engine/register.h"

enum { YOUNG_KEYS = 4, YOUNG_SPARES = 8, HIDDEN_IN_A_ROW_MAX = 6 };

/* A write draws one of 16 lots. The rest of them go to busy keys. */
enum { LOTS_THAT_MAKE = 5, LOTS_THAT_CHANGE = 3, LOTS = 16 };

/* Spares are changed in these ways, in turn. */
enum { OLD_TWICE, YOUNG_TWICE, OLD_ONCE, WAYS };

static const struct traffic_request *entry_of(const struct engine *engine, uint32_t request)
{
    return &engine->scenario->traffic.requests[engine->requests[request].mix];
}

void engine_register_init(struct engine *engine)
{
    const struct scenario *scenario = engine->scenario;

    if (!scenario->registers.enabled) {
        return;
    }
    struct register_run *run = engine->registers = ARENA_NEW(engine->arena, struct register_run);
    run->key_of = ARENA_ARRAY(engine->arena, uint32_t, scenario_request_count(scenario) + 1);
    run->covered_from = ARENA_ARRAY(engine->arena, uint32_t, scenario_request_count(scenario) + 1);
    run->busy = ARENA_ARRAY(engine->arena, uint32_t, scenario->registers.keys);
    prng_init(&run->choice, engine->settings->seed, PRNG_STREAM_REGISTER);
    for (size_t mix = 0; mix < scenario->traffic.request_count; mix++) {
        if (scenario->traffic.requests[mix].role == REGISTER_CREATES) {
            run->creating_mix = (uint16_t)mix;
        }
    }
}

/* The busy keys alone would never show a copy to be older than they are, nor a node that is late to
   learn of new keys: by a moment, which the youngest show, or by long. */
static uint32_t choose_key(struct engine *engine, enum register_role role)
{
    struct register_run *run = engine->registers;
    size_t among = 0; /* so many of the latest keys */

    if (engine->scenario->registers.write.path == nullptr) {
        among = prng_below(&run->choice, 2) == 0 ? run->key_count : 0;
    } else if (role == REGISTER_READS && prng_below(&run->choice, 4) == 0) {
        among = prng_below(&run->choice, 2) == 0 || run->key_count < YOUNG_KEYS ? run->key_count
                                                                                : YOUNG_KEYS;
    }
    if (among > 0) {
        uint32_t key = (uint32_t)(run->key_count - among + prng_below(&run->choice, among));
        if (run->keys[key].is_readable) {
            return key;
        }
    }
    return run->busy[prng_below(&run->choice, run->busy_count)];
}

static uint32_t take_spare(struct register_run *run, bool is_young)
{
    size_t left = run->spare_count - run->spares_used;

    if (!is_young) {
        return run->spares[run->spares_used++];
    }
    size_t back = prng_below(&run->choice, left < YOUNG_SPARES ? left : YOUNG_SPARES);
    uint32_t *place = &run->spares[--run->spare_count - back];
    uint32_t key = *place;

    *place = run->spares[run->spare_count];
    return key;
}

uint16_t engine_register_begin(struct engine *engine, uint32_t request, uint16_t mix)
{
    struct register_run *run = engine->registers;
    enum register_role role = engine->scenario->traffic.requests[mix].role;

    if (role == REGISTER_NO_ROLE) {
        return mix;
    }
    run->begun = request + 1;
    if (role == REGISTER_WRITES && run->owes_last_write) {
        run->owes_last_write = false;
        run->key_of[request] = run->changed;
        run->covered_from[request] = REQUEST_NONE;
        return mix;
    }
    uint64_t lot = role == REGISTER_WRITES ? prng_below(&run->choice, LOTS) : LOTS;
    bool is_spare = lot < LOTS_THAT_MAKE;
    bool changes_spare =
        (lot < LOTS_THAT_MAKE + LOTS_THAT_CHANGE ||
         (role == REGISTER_WRITES && run->hidden_in_a_row >= HIDDEN_IN_A_ROW_MAX)) &&
        run->spares_used < run->spare_count;
    if (role == REGISTER_CREATES || run->busy_count == 0 || is_spare) {
        ARENA_GROW(engine->arena, run->keys, run->key_count, run->key_capacity);
        run->keys[run->key_count] =
            (struct register_key){.creator = request, .latest = request, .is_spare = is_spare};
        run->key_of[request] = (uint32_t)run->key_count++;
        return run->creating_mix;
    }
    if (changes_spare) {
        run->changed = take_spare(run, run->way == YOUNG_TWICE);
        run->owes_last_write = run->way != OLD_ONCE;
        run->way = (run->way + 1) % WAYS;
    }
    run->key_of[request] = changes_spare ? run->changed : choose_key(engine, role);
    run->hidden_in_a_row = changes_spare ? 0 : run->hidden_in_a_row + (role == REGISTER_WRITES);
    run->covered_from[request] = role == REGISTER_WRITES ? REQUEST_NONE : 0;
    return mix;
}

struct world_filled engine_register_fill_step(struct engine *engine,
                                              const struct traffic_request *step, uint32_t key,
                                              uint32_t value)
{
    struct register_run *run = engine->registers;
    const struct register_words words = {
        .run_id = engine->settings->run_id, .id = run->keys[key].id, .key = key, .value = value};

    return (struct world_filled){
        .path = register_fill(engine->arena, &run->path, step->path, &words),
        .body = register_fill(engine->arena, &run->body, step->body, &words),
    };
}

struct world_filled engine_register_fill(struct engine *engine, uint32_t request)
{
    const struct traffic_request *entry = entry_of(engine, request);

    return entry->role == REGISTER_NO_ROLE
               ? (struct world_filled){.path = nullptr}
               : engine_register_fill_step(engine, entry, engine->registers->key_of[request],
                                           request);
}

static void take_key(struct engine *engine, uint32_t key)
{
    const struct register_settings *settings = &engine->scenario->registers;
    struct register_run *run = engine->registers;

    if (settings->create.field != nullptr) {
        if (!register_is_id(engine->told)) {
            return;
        }
        run->keys[key].id = engine->told;
    }
    run->keys[key].is_readable = true;
    if (run->busy_count < settings->keys) {
        run->busy[run->busy_count++] = key;
    } else if (settings->write.path == nullptr) {
        run->busy[key % settings->keys] = key;
    } else if (run->keys[key].is_spare) {
        ARENA_GROW(engine->arena, run->spares, run->spare_count, run->spare_capacity);
        run->spares[run->spare_count++] = key;
    }
}

void engine_register_end(struct engine *engine, const struct event *end)
{
    const uint32_t request = end->request_end.request;
    const enum register_role role = entry_of(engine, request)->role;
    const bool is_answer = end->request_end.outcome == OUTCOME_ANSWER;

    if (role == REGISTER_NO_ROLE) {
        return;
    }
    struct register_news news = {
        .request = request, .key = engine->registers->key_of[request], .value = request};
    if (role == REGISTER_READS) {
        news.step = REGISTER_STEP_READ;
        news.value = register_value_of(is_answer ? end->request_end.status : 0, engine->told);
    } else {
        news.step = REGISTER_STEP_WRITE;
        engine->registers->written_at = end->at;
    }
    if (role == REGISTER_WRITES && engine->requests[request].acknowledged) {
        struct register_key *key = &engine->registers->keys[news.key];
        key->latest = request > key->latest ? request : key->latest;
        engine->registers->covered_from[request] = engine->registers->begun;
    }
    if (role == REGISTER_CREATES && engine->requests[request].acknowledged) {
        take_key(engine, news.key);
    }
    if (engine->settings->attend == nullptr) { /* A run that stays up is not judged. */
        engine_record(engine, (struct event){.at = end->at,
                                             .node = end->node,
                                             .kind = EVENT_REGISTER,
                                             .registered = news});
    }
}
