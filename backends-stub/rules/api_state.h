/* All that one node's API knows, in a struct of fixed size. It lives as long as the process and is
   shared with no other node, `values` apart. Texts are kept as JSON spells them. */
#ifndef BASCULE_STUB_RULES_API_STATE_H
#define BASCULE_STUB_RULES_API_STATE_H

#include "base/nanos.h"
#include "scenario/stub_routes.h"

#include <stdint.h>

#define API_ACCOUNTS_MAX 64
#define API_VEHICLES_MAX 32
#define API_SEATS_MAX    512
#define API_TEXT_MAX     101 /* with the NUL, as the next */
#define API_ID_MAX       41
#define API_SECONDS      20 /* that charts look back */
#define API_HOURS        24

struct api_account {
    char id[API_ID_MAX];
    char login[API_TEXT_MAX];
    char email[API_TEXT_MAX];
    char name[API_TEXT_MAX];
    char company[API_TEXT_MAX];
    const char *role;
};

struct api_vehicle {
    char id[API_ID_MAX]; /* "": this place is free */
    char provider[API_ID_MAX];
    char name[API_TEXT_MAX];
    char make[API_TEXT_MAX];
    char model[API_TEXT_MAX];
    char plate[API_TEXT_MAX];
    uint32_t capacity;
    bool published;
};

/* A reservation is kept in its seat, so that there cannot be more of them than seats. */
struct api_seat {
    char id[API_ID_MAX];
    char label[API_ID_MAX];
    char user[API_ID_MAX];
    uint8_t vehicle;
    uint64_t reservation; /* its number; 0: the seat is free */
    int64_t reserved_ms;
};

struct api_second {
    int64_t second; /* of Unix time */
    uint32_t requests;
    uint32_t reservations;
};

struct api {
    /* Who it is; set before api_begin. */
    const char *name;
    uint16_t node; /* node 0 leads */
    uint16_t incarnation;
    uint16_t peer_port; /* 0: none known */
    bool peer_has_tls;
    nanos latency;
    struct stub_routes own;       /* these come before the built-in ones */
    struct shared_values *values; /* nullptr: the scenario has no register */
    uint32_t value_capacity;
    nanos copy;

    /* How it is now; set before each call. */
    nanos up;        /* how long the node has been serving */
    nanos clock;     /* the same for all nodes */
    int64_t wall_ms; /* Unix time */
    bool wrong_role; /* does not lead, whatever its number */

    uint64_t requests;
    uint64_t reservations; /* that were made; the next three count reservations too */
    uint64_t refused;
    uint64_t redirected;
    uint64_t cancelled;
    uint64_t by_hour[API_HOURS];
    struct api_second seconds[API_SECONDS]; /* a ring */

    uint32_t ids; /* given to vehicles and seats so far */
    size_t account_count;
    size_t seat_count;
    struct api_account accounts[API_ACCOUNTS_MAX];
    struct api_vehicle vehicles[API_VEHICLES_MAX];
    struct api_seat seats[API_SEATS_MAX];
};

#endif
