/* A scenario as plain data, every default filled in; it refuses to know YAML, processes or clocks.
   Ratios, here and in the headers of its parts, are in parts per million: 50% is 500000. */
#ifndef BASCULE_SCENARIO_SCENARIO_H
#define BASCULE_SCENARIO_SCENARIO_H

#include "base/error.h"
#include "base/figure.h"
#include "base/nanos.h"
#include "scenario/names.h"
#include "scenario/scenario_client.h"
#include "scenario/scenario_faults.h"
#include "scenario/scenario_nodes.h"

#include <stddef.h>
#include <stdint.h>

#define SCENARIO_FILE_BYTES_MAX 1048576 /* 1 MiB */
#define SCENARIO_DEPTH_MAX      32
#define SCENARIO_VALUES_MAX     100000 /* YAML values after alias expansion */
#define SCENARIO_NODES_MAX      1000
#define SCENARIO_NAME_MAX       64
#define SCENARIO_DURATION_MAX   (24 * NANOS_PER_HOUR)
#define SCENARIO_REQUESTS_MAX   20000000 /* a run, warm-up included */
#define SCENARIO_CLIENTS_MAX    1000
#define SCENARIO_FAULTS_MAX     10000
#define SCENARIO_PHASES_MAX     10000 /* down phases of all flaps of a run */
#define SCENARIO_GROUPS_MAX     16    /* of a partition */
#define SCENARIO_STREAMS_MAX    1000  /* of one entry, and of all together */

/* What is watched from outside shows in so much time what its usual answers are. */
#define SCENARIO_BASELINE (2 * NANOS_PER_S)

struct http_header {
    const char *name;
    const char *value;
};

#define RIGHT_STATUSES_MAX 8

/* What a right answer is, where the scenario says so. */
struct right_answer {
    bool given;
    uint16_t statuses[RIGHT_STATUSES_MAX];
    uint8_t status_count; /* 0: any 2xx */
    const char *has;      /* a text that the body holds, nullptr */
    const char *field;    /* a dotted path into the JSON of the body; what is there holds something
                             (neither null, false, 0 nor empty); nullptr */
};

static inline bool scenario_right_reads_body(const struct right_answer *right)
{
    return right->has != nullptr || right->field != nullptr;
}

/* What an entry of the mix does for the register. */
enum register_role {
    REGISTER_NO_ROLE,
    REGISTER_CREATES, /* writes a new key */
    REGISTER_WRITES,
    REGISTER_READS,
};

/* One kind of request in the mix. */
struct traffic_request {
    enum http_method method;
    const char *path;
    const char *body; /* nullptr: none; "$(request)" is replaced by the request's number */
    const struct http_header *headers;
    size_t header_count;
    const char *node; /* the name of the one that is asked; nullptr: the client chooses */
    uint32_t weight;
    bool idempotent;
    struct right_answer right;
    enum register_role role;
    const char *field; /* of the answer, which the register wants; "": all of it; nullptr: none */
};

enum stream_kind {
    STREAM_SSE, /* Server-Sent Events */
    STREAM_WEBSOCKET,
};

/* Some long-lived callers that are alike. */
struct traffic_stream {
    enum stream_kind kind;
    const char *path;
    uint32_t count;
    nanos interval;       /* an event is due this long after the one before */
    bool takes_any_kind;  /* of message for an event, and not only those of its past */
    bool takes_any_order; /* of numbered events, and not only that of its past */
};

/* From `at` on the rate goes evenly to a new one, which it has reached `over` later. */
struct rate_change {
    nanos at;
    nanos over;
    uint64_t rate_micro; /* above 0 */
};

struct traffic {
    uint64_t rate_micro;               /* requests a second at first, in millionths; 0: none */
    const struct rate_change *changes; /* one after the other; scenario/rate.h reckons with them */
    size_t change_count;
    nanos slow;
    uint32_t max_in_flight;
    uint32_t cancel_ppm; /* of requests: their callers give up ... */
    nanos cancel_after;  /* ... if they have no answer that long after the due time */
    const struct traffic_request *requests;
    size_t request_count; /* 0: no traffic */
    uint64_t weight_total;
    const struct traffic_stream *streams;
    size_t stream_count; /* entries; of callers see scenario_stream_callers */
};

enum comparison {
    COMPARISON_LESS,
    COMPARISON_AT_MOST,
    COMPARISON_EQUAL,
    COMPARISON_AT_LEAST,
    COMPARISON_GREATER,
};

enum pooled {
    POOLED_NONE, /* must hold in every run */
    POOLED_MIN,
    POOLED_P50,
    POOLED_P95,
    POOLED_MAX, /* the figure over all runs */
};

struct expectation {
    enum metric metric;
    enum comparison comparison;
    int64_t limit; /* in the metric's unit */
    enum pooled pooled;
    uint16_t node;          /* of share.NODE, else NODE_NONE */
    uint32_t fault;         /* index of the fault that carries it, else FAULT_NONE */
    const char *name;       /* as written: "switchover", "switchover.p95", "share.backup-1" */
    const char *limit_text; /* as written: "< 5s"; of a number that is a budget "at most 5" */
    struct source_at at;
};

/* The program that is told of every alert. */
struct alert_settings {
    struct command_line command;
};

/* A question to a node, and what its answer has to say. */
struct question {
    enum http_method method;
    const char *path;
    const char *body;  /* nullptr: none; "$(request)" in it and in the path is replaced (verify) */
    const char *field; /* dotted path into the JSON answer: "header.member_id", "kvs.0.value" */
    struct source_at at;
};

/* How the target `leader` is found: each node is asked, and is the leader if it says so. */
struct leader_settings {
    bool enabled;
    struct question question;
    const char *is;      /* the field's text; nullptr: same_as */
    const char *same_as; /* another field of the same answer that must be equal, nullptr */
};

/* After the run: is each acknowledged write there? It is if the answer is 2xx and has the field,
   neither null, false, 0, "0", "", [] nor {}. */
struct verify_settings {
    bool enabled;
    struct question question;
    nanos settle;     /* from the end of the last request to the first question */
    nanos look_again; /* from the last return of a node to the second look; 0: there is none */
};

/* How one value is written and read. A request that is not given has no path. The reader has made
   the last entries of the mix of them. */
struct register_settings {
    bool enabled;
    struct traffic_request create, write, read, local;
    struct traffic_request common; /* headers, weight and idempotent */
    uint32_t keys;
    nanos settle;
    nanos look_again;
};

enum must {
    MUST_NOTHING,
    MUST_FAIL,
    MUST_INCONCLUSIVE, /* must_reason: for this reason only, nullptr for any */
};

/* The `file` of a scenario that was made of arguments. */
#define SCENARIO_FILE_OF_WATCH "watch"

struct scenario {
    const char *file; /* as given on the command line */
    const char *text; /* whole, NUL-terminated */
    size_t text_length;
    const char *folder; /* where its paths begin, from that of the file; nullptr: there */
    const char *name;
    const char *description; /* "" if none */
    const char *const *tags;
    size_t tag_count;
    const char *const *
        requires; /* programs */
    size_t requires_count;
    const char *known_why;          /* nullptr: no known_issue */
    const char *const *known_fails; /* expectation names */
    size_t known_fails_count;
    enum must must;
    const char *must_reason;
    bool has_seed;
    uint64_t seed;
    uint32_t repeat;
    nanos warmup;
    nanos duration;
    const char *compose; /* its file, from the scenario's folder; nullptr: none */
    struct source_at compose_at;
    struct scenario_node *nodes; /* the nodes, and the services behind them */
    size_t node_count;
    size_t process_count;     /* nodes and services */
    const struct host *hosts; /* `names` */
    size_t host_count;
    struct client_settings client;
    struct tls_settings tls;
    struct traffic traffic;
    struct fault *faults; /* in the order of the file */
    size_t fault_count;
    struct chaos chaos;
    struct alert_settings alerts;
    struct leader_settings leader;
    struct verify_settings verify;
    struct register_settings registers;
    struct expectation *expectations; /* of the scenario, then of the faults */
    size_t expectation_count;
    const char *const *asks; /* names of the expectations that are its question ... */
    size_t ask_count;        /* ... 0: all of them are */
};

static inline bool metric_is_of_register(enum metric metric)
{
    return metric == METRIC_STALE_READS || metric == METRIC_STALENESS || metric == METRIC_DIVERGED;
}

/* Returns how long traffic can last: the duration, or for as long as an operation may take. */
nanos scenario_longest(const struct scenario *scenario);

/* Must it run on the host's network, for an external node, a container or an operation? */
bool scenario_needs_host(const struct scenario *scenario);

/* Are there streams, and would a bound tell what became of them? Then they have met a fault that
   came between two requests. */
bool scenario_judges_streams(const struct scenario *scenario);

/* Does a `for` that is over at that time mean "to the end"? Nothing is undone from `duration` on,
   even if an operation keeps the traffic going. */
static inline bool scenario_is_to_the_end(const struct scenario *scenario, nanos over,
                                          nanos traffic_end)
{
    return over > traffic_end || (over >= scenario->duration && over < traffic_end);
}

/* Does each entry of the mix name the node that it asks? They take turns then. */
static inline bool scenario_names_nodes(const struct traffic *traffic)
{
    return traffic->request_count > 0 && traffic->requests[0].node != nullptr;
}

/* Returns how many addresses callers ask, each with a downtime of its own. */
static inline size_t scenario_addresses(const struct traffic *traffic)
{
    return scenario_names_nodes(traffic) ? traffic->request_count : 1;
}

/* Do the addresses change the order of their turns now and then? */
bool scenario_rotates_entries(const struct scenario *scenario);

/* Is it the health of stubs, whatever its query? Does the mix ask for that? */
bool scenario_is_health(const char *path);
bool scenario_asks_health(const struct traffic *traffic);

/* Returns whether the fault has no `path`, or this one, whatever its query. */
bool scenario_fault_covers_path(const struct fault_parameters *fault, const char *path);

/* The most requests of a run: those due from -warmup on and before scenario_longest. */
uint64_t scenario_request_count(const struct scenario *scenario);

/* The first GET of the mix that is the same for all callers: what the harness itself may ask a
   node. nullptr: there is none, as with a page, which sends what it likes. */
const struct traffic_request *scenario_common_get(const struct scenario *scenario);

/* Does such a request ask a node to change something? */
static inline bool method_is_write(enum http_method method)
{
    return method == METHOD_POST || method == METHOD_PUT || method == METHOD_PATCH ||
           method == METHOD_DELETE;
}

/* Does it write something that its number tells from all others, so that it can be read back? */
bool scenario_request_is_numbered_write(const struct traffic_request *request);
/* Has a fault tried writes if it met this entry of the mix? A POST that may be repeated may be a
   query, and so will do only where the mix has no other write. */
bool scenario_stands_for_writes(const struct traffic *traffic, size_t mix);
/* A POST that may be repeated is taken for a query. */
bool scenario_request_is_query(const struct traffic_request *request);
/* Is it a write, and no query, for which neither `verify` nor a register looks afterwards? */
bool scenario_is_unchecked_write(const struct scenario *scenario,
                                 const struct traffic_request *request);

/* Is the status one of those that `right` lists? */
bool scenario_right_names_status(const struct right_answer *right, uint16_t status);

/* The value of a header that the scenario gives the request, whatever its case, or nullptr. */
const char *scenario_header(const struct traffic_request *request, const char *name);

/* Long-lived callers, numbered from 0 in the order of the file. */
uint32_t scenario_stream_callers(const struct traffic *traffic);
/* What the caller of that number reads. */
const struct traffic_stream *scenario_stream(const struct traffic *traffic, uint32_t caller);

/* The streams of one entry have the numbers from `first` on. */
struct stream_callers {
    uint32_t first, count;
};

struct stream_callers scenario_callers_of_entry(const struct traffic *traffic, size_t entry);

/* How many of the targets are nodes? The others are services. */
size_t scenario_count_nodes(const struct scenario *scenario, const uint16_t *targets, size_t count);
/* Returns how many nodes the fault hits, whichever they will be. */
size_t scenario_fault_target_count(const struct scenario *scenario, const struct fault *fault);

/* The times at which a fault is applied if its first time is `at`: 1, or the down phases of a flap
   that begin before its `for` and before traffic ends, or the turns of an upgrade. */
uint64_t scenario_fault_applications(const struct scenario *scenario, const struct fault *fault,
                                     nanos at);

/* Is the node one of those that the fault names? */
bool scenario_fault_names(const struct fault *fault, uint16_t node);
/* Or may it be chosen during the run? */
bool scenario_fault_may_hit(const struct scenario *scenario, const struct fault *fault,
                            uint16_t node);

/* What the fault does to its node: the kind itself, but of a flap what its down phases are,
   and of an upgrade a restart. */
enum fault_kind scenario_fault_acts_as(const struct fault *fault);

#define SCENARIO_SLIGHT_NS (125 * NANOS_PER_MS) /* This is the longest slight wait. */

/* The wait from which a caller is slow, or a built-in client gives an attempt up. */
nanos scenario_patience(const struct scenario *scenario);
/* Does it add so little to a wait that it explains no failure and no silence? */
bool scenario_fault_is_slight(const struct scenario *scenario, const struct fault *fault);

/* The parameters of a fault of that kind where nothing is said of them. */
struct fault_parameters scenario_fault_defaults(enum fault_kind kind);

/* Does it matter whether programs come to a node that no caller asks, as to a database? */
bool scenario_minds_inner_calls(const struct scenario *scenario);
/* What a `direct` client puts before every path: "" or "/v1". */
const char *scenario_direct_prefix(const struct scenario *scenario);
/* Is that node or service the one address of a `direct` client? */
bool scenario_is_asked_directly(const struct scenario *scenario, uint16_t process);
/* May that request of a built-in client go over a connection that others use too? nullptr: a probe.
 */
bool scenario_keeps_connection(const struct scenario *scenario,
                               const struct traffic_request *request);
/* Does it watch addresses, while people do the faults by hand? */
bool scenario_is_drill(const struct scenario *scenario);
/* Returns the first expectation of that metric, or nullptr. */
const struct expectation *scenario_bound(const struct scenario *scenario, enum metric metric);
/* Does bascule come to it on new connections, beside the traffic? It does where callers come
   to it themselves, keep their connection, and something that bascule does not see may close it. */
bool scenario_gets_newcomers(const struct scenario *scenario, uint16_t process);
/* A 2xx acknowledges a write. So does the redirect after a form, if `right` names it. */
bool scenario_status_acknowledges(const struct traffic_request *request, uint16_t status);
/* Is it a GET whose path is the same for all callers? */
bool scenario_request_is_plain_get(const struct traffic_request *request);
/* Has a newcomer who is turned away no other node to go to? */
bool scenario_leaves_no_choice(const struct scenario *scenario);
/* Is each node a stub, whose log tells what it has done? Services do not count. */
bool scenario_has_only_stubs(const struct scenario *scenario);
/* Is each fault, if there is any, a `run`, slight, or a freeze that makes nobody slow? */
bool scenario_has_only_operations(const struct scenario *scenario);
bool scenario_has_fault(const struct scenario *scenario, enum fault_kind kind);
/* Does it hit the leader so that the other nodes may miss it, and not only its own callers? */
bool scenario_fault_deposes(const struct scenario *scenario, const struct fault *fault);

/* May a request wait in the relay, and be executed only when the faults are over? */
static inline bool fault_kind_holds_bytes_back(enum fault_kind kind)
{
    return kind == FAULT_CUT_OFF || kind == FAULT_DELAY || kind == FAULT_THROTTLE;
}
static inline bool scenario_holds_bytes_back(const struct scenario *scenario)
{
    for (size_t i = 0; i < scenario->fault_count; i++) {
        if (fault_kind_holds_bytes_back(scenario->faults[i].kind)) {
            return true;
        }
    }
    return false;
}
/* Does it cut answers only after more bytes than an event may have? */
static inline bool scenario_fault_cuts_late(const struct fault *fault)
{
    return (fault->kind == FAULT_STALL || fault->kind == FAULT_TRUNCATE ||
            fault->kind == FAULT_RESET) &&
           fault->parameters.after_bytes > 1;
}

/* Is it a partition, or loss between nodes? */
bool scenario_fault_is_between_nodes(const struct fault *fault);
bool scenario_has_fault_between_nodes(const struct scenario *scenario);

/* Is there a fault of that class, or kind, or may the seed draw one? */
bool scenario_may_have(const struct scenario *scenario, enum fault_class class);
static inline bool scenario_may_suffer(const struct scenario *scenario, enum fault_kind kind)
{
    return scenario_has_fault(scenario, kind) || scenario->chaos.weights[kind] > 0;
}

/* The most faults that chaos draws: one a stretch. */
uint64_t scenario_chaos_stretches(const struct chaos *chaos);

/* Is it on this machine: "localhost", or an address of 127.0.0.0/8? */
bool scenario_url_is_local(const struct scenario_url *url);

/* Does the scenario have a node or service of that kind? */
bool scenario_has_node(const struct scenario *scenario, enum node_kind kind);

/* Has its command or its environment that, such as "$(port)"? */
bool scenario_node_is_told(const struct scenario_node *node, const char *text);

/* Has a stub a capacity? It may then be unwell without any fault. */
bool scenario_may_drown(const struct scenario *scenario);

/* Does a stub speak TLS? Does anybody else whom the harness may ask? */
bool scenario_has_tls_stub(const struct scenario *scenario);
bool scenario_has_tls_server(const struct scenario *scenario);

/* Returns the entry of `names` for that name, whatever its case and its last dot, or nullptr. */
const struct host *scenario_host(const struct scenario *scenario, const char *name);

/* Where the fault `name` leads, as it is written. */
static inline const char *scenario_moved_to(const struct scenario *scenario,
                                            const struct fault *fault)
{
    return fault->parameters.to == NODE_NONE ? HOST_NOWHERE
                                             : scenario->nodes[fault->parameters.to].name;
}

/* Index of the node or service of that name, NODE_NONE if there is none. */
uint16_t scenario_node_index(const struct scenario *scenario, const char *name);

#endif
