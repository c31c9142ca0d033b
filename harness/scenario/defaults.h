/* The defaults of a scenario, for reading it and for writing it. Those of faults are in
   scenario_fault_defaults(). */
#ifndef BASCULE_SCENARIO_DEFAULTS_H
#define BASCULE_SCENARIO_DEFAULTS_H

#include "base/arena.h"
#include "scenario/scenario.h"

#include <stddef.h>

#define DEFAULTS_NODES      3
#define DEFAULTS_FIRST_PORT 8080
#define DEFAULTS_WARMUP     (1 * NANOS_PER_S)
#define DEFAULTS_DURATION   (10 * NANOS_PER_S)
#define CLIENT_PROFILES     (PROFILE_NONE + 1) /* that `profile` may name */
#define CLIENT_ORDERS       (ORDER_RANDOM + 1)

#define STREAM_KINDS       (STREAM_WEBSOCKET + 1)
#define STOP_SIGNALS       7
/* The value of a variable that the harness passes on. */
#define DEFAULTS_PASSED_ON "from-environment"

/* By enum client_profile. */
extern const char *const client_profile_words[PROFILE_EXEC + 1];
/* By enum client_order, and a nullptr. */
extern const char *const client_order_words[CLIENT_ORDERS + 1];
extern const struct stub_settings defaults_stub;
/* A stub without a name, a port and a URL. */
extern const struct scenario_node defaults_node;
/* What `stop` may send, and its words with a nullptr behind them. */
extern const int stop_signals[STOP_SIGNALS];
extern const char *const stop_signal_words[STOP_SIGNALS + 1];
/* A GET. Where another method is given, `idempotent` follows from the method. */
extern const struct traffic_request defaults_request;
extern const struct verify_settings defaults_verify;
extern const struct register_settings defaults_register;
/* By enum stream_kind, and a nullptr. */
extern const char *const stream_kind_words[STREAM_KINDS + 1];
/* The kind and the path have no default. */
extern const struct traffic_stream defaults_stream;

/* `until` has no default here: it follows from the duration. */
extern const struct chaos defaults_chaos;

struct client_settings defaults_client(enum client_profile profile, size_t node_count);
struct traffic defaults_traffic(void);
/* The same two where the client is a page, which makes its own requests. */
struct client_settings defaults_page_client(void);
struct traffic defaults_page_traffic(void);
const char *defaults_node_name(struct arena *arena, size_t index);
const char *defaults_fault_id(struct arena *arena, enum fault_kind kind, size_t index);

#endif
