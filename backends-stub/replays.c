/* Keeps answers in two generations, so that old ones are forgotten all at once. */
#include "backends-stub/replays.h"

#include "backends-stub/rules/shape.h"

static void begin(struct replay_generation *generation)
{
    arena_init(&generation->arena, 0);
    id_map_init(&generation->answers, &generation->arena);
}

void replays_init(struct replays *replays)
{
    replays->young = 0;
    begin(&replays->generations[0]);
    begin(&replays->generations[1]);
}

const struct replay *replays_find(const struct replays *replays, const char *key)
{
    uint64_t hash = piece_hash(piece_of(key));
    const struct replay *found = id_map_find(&replays->generations[0].answers, hash);

    return found != nullptr ? found : id_map_find(&replays->generations[1].answers, hash);
}

void replays_keep(struct replays *replays, const char *key, struct replay answer)
{
    struct replay_generation *young = &replays->generations[replays->young];

    if (young->answers.count == REPLAYS_KEYS || young->arena.used >= REPLAYS_BYTES) {
        replays->young = 1 - replays->young;
        young = &replays->generations[replays->young];
        arena_done(&young->arena);
        begin(young);
    }
    struct replay *replay = ARENA_NEW(&young->arena, struct replay);
    *replay = answer;
    if (answer.body != nullptr) {
        replay->body = arena_copy(&young->arena, answer.body, answer.body_length);
    }
    id_map_add(&young->answers, piece_hash(piece_of(key)), replay);
}

void replays_done(struct replays *replays)
{
    arena_done(&replays->generations[0].arena);
    arena_done(&replays->generations[1].arena);
}
