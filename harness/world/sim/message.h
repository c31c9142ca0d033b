/* What attempts send, and how long it is. */
#ifndef BASCULE_WORLD_SIM_MESSAGE_H
#define BASCULE_WORLD_SIM_MESSAGE_H

#include "backends-stub/rules/api_call.h"
#include "world/world.h"

#include <stdint.h>

struct sim;

/* Of one kind of request. */
struct sim_message {
    struct api_request asks;
    bool own_connection;
    bool logged;   /* the execution log tells of it */
    bool keyed;    /* carries an Idempotency-Key ... */
    bool own_key;  /* ... that the scenario wrote, the same each time */
    bool numbered; /* the body differs from request to request */
    uint32_t request_bytes;
    uint32_t key;           /* own_key: the number of the first kind of request that carries it */
    const char *cors_lines; /* what its `Origin` adds to the head of the answer */
    uint64_t path_hash;
    uint64_t body_hash; /* of the request */
};

void sim_messages_init(struct sim *sim);
const struct sim_message *sim_message_of(const struct sim *sim, const struct world_attempt *what);
uint64_t sim_mix(uint64_t a, uint64_t b);
/* Of a number as it is written. */
uint32_t sim_digits(uint64_t number);

#endif
