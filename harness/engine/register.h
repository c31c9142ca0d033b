/* The register in a run: its keys, and what the other files of the engine call. */
#ifndef BASCULE_ENGINE_REGISTER_H
#define BASCULE_ENGINE_REGISTER_H

#include "engine/parts.h"
#include "scenario/register.h"

struct register_key {
    const char *id;   /* that the server gave it; nullptr: none */
    uint32_t creator; /* the request that wrote it first */
    uint32_t latest;  /* of its acknowledged writes the one that began last */
    bool is_readable; /* it was acknowledged, with its id if it needs one */
    bool is_spare;    /* it is made to be changed one last time */
};

struct register_run {
    struct register_key *keys; /* by number */
    size_t key_count, key_capacity;
    uint32_t *key_of;       /* by request */
    uint32_t *covered_from; /* by write: the requests from this one on began after its 2xx */
    uint32_t begun;         /* all requests of the register so far are below this */
    uint32_t *busy;         /* the keys that are written and read again and again */
    uint32_t busy_count;
    uint32_t *spares; /* keys that are still to be changed, roughly by age */
    size_t spare_count, spare_capacity, spares_used;
    uint32_t hidden_in_a_row; /* writes to busy keys since a spare was changed */
    uint32_t way;             /* in which the next spare is changed */
    uint32_t changed;         /* the spare that was changed last ... */
    bool owes_last_write;     /* ... is to be written once more */
    uint16_t creating_mix;
    nanos written_at; /* the last write ended then */
    struct prng choice;
    struct register_buffer path, body;
    struct read_back *read_back; /* nullptr: nobody is being asked */
};

/* register.c: the readers and writers in the traffic. Other requests are left as they are. */
void engine_register_init(struct engine *engine);
/* Gives a request its key. Returns its entry of the mix, which may be another than was drawn. */
uint16_t engine_register_begin(struct engine *engine, uint32_t request, uint16_t mix);
struct world_filled engine_register_fill(struct engine *engine, uint32_t request);
struct world_filled engine_register_fill_step(struct engine *engine,
                                              const struct traffic_request *step, uint32_t key,
                                              uint32_t value);
/* engine->told is the field of its answer. */
void engine_register_end(struct engine *engine, const struct event *end);

/* read_back.c: after the traffic, what each node has of each key. */
void engine_read_back(struct engine *engine);
void engine_read_back_hear(struct engine *engine, const struct world_event *seen);

#endif
