/* The words of the scenario language as enums, made from the .def lists; pure tables, no file is
   read here. */
#ifndef BASCULE_SCENARIO_NAMES_H
#define BASCULE_SCENARIO_NAMES_H

#include "base/figure.h"

#include <stddef.h>

enum fault_kind {
#define FAULT_KIND(name, ...) FAULT_##name,
#include "scenario/fault_kinds.def"
#undef FAULT_KIND
    FAULT_KINDS
};

/* What some kinds take and others do not. */
enum fault_key {
#define FAULT_KEY(name, ...) FAULT_KEY_##name,
#include "scenario/fault_keys.def"
#undef FAULT_KEY
    FAULT_KEYS
};

enum fault_class {
    FAULT_CLASS_PROCESS,
    FAULT_CLASS_ANSWER,
    FAULT_CLASS_WIRE,
    FAULT_CLASS_PACKET,
    FAULT_CLASS_DISK,
    FAULT_CLASS_CLIENT,
    FAULT_CLASS_OPERATION,
};

const char *fault_kind_word(enum fault_kind kind);
enum fault_class fault_kind_class(enum fault_kind kind);
bool fault_kind_opens(
    enum fault_kind kind); /* opens a disturbance (restart: only of a node that was up) */
bool fault_kind_takes(enum fault_kind kind, enum fault_key key);
bool fault_kind_needs(enum fault_kind kind, enum fault_key key);
/* What it does to the node that it hits: "its process is killed". */
const char *fault_kind_does(enum fault_kind kind);
/* May chaos draw it? It must hit one node and end by itself (`for`). Orders to the client,
   `flap`, which is a schedule itself, and `partition`, which needs several nodes, are not drawn;
   nor is `disk`, for which a program is prepared when it starts. */
bool fault_kind_suits_chaos(enum fault_kind kind);
/* Does it count what it hits? Faults of the answer count requests (but `refuse` sees none),
   those on the wire connections, those of packets packets, and those of disks system calls. */
bool fault_kind_counts_hits(enum fault_kind kind);
/* Is a fault without a hit one that did nothing? Not a partition: nodes need not talk to each
   other. Nor a name: a client that never looks it up again is what it is there to find. */
bool fault_kind_needs_hits(enum fault_kind kind);

enum metric {
#define METRIC(name, ...) METRIC_##name,
#include "scenario/metrics.def"
#undef METRIC
    METRICS
};

enum metric_scope {
    METRIC_SCOPE_DISTURBANCE,
    METRIC_SCOPE_RUN,
};

const char *metric_word(enum metric metric);
enum unit metric_unit(enum metric metric);
enum metric_scope metric_scope(enum metric metric);
/* Only a page in a browser has such a figure. */
static inline bool metric_is_of_pages(enum metric metric)
{
    return metric >= METRIC_PAGE_WAIT && metric <= METRIC_PAGE_LOOPS;
}
/* In one clause: "the longest time in which nobody got any answer". */
const char *metric_means(enum metric metric);

enum http_method {
    METHOD_GET,
    METHOD_HEAD,
    METHOD_POST,
    METHOD_PUT,
    METHOD_PATCH,
    METHOD_DELETE,
    METHOD_OPTIONS,
    HTTP_METHODS
};

extern const char *const http_method_words[HTTP_METHODS + 1]; /* and a nullptr */
const char *http_method_word(enum http_method method);
bool http_method_is_idempotent(
    enum http_method method); /* RFC 9110, 9.2.2; PATCH and POST are not */

/* All words of one kind, for the reader's "did you mean": sets *ret_count. */
const char *const *fault_kind_words(size_t *ret_count);
const char *const *metric_words(size_t *ret_count);
/* What people say for each of them, with blanks between. */
const char *const *fault_kind_synonyms(void);
const char *const *metric_synonyms(void);

#endif
