/* The append-only record of everything that happened in a run; every figure is computed from it,
   none beside it. Times are nanoseconds from the run's first due time. An event carries the time of
   what it tells, which may be earlier than its place in the journal (acknowledgements, execution
   logs): readers sort by (at, sequence). */
#ifndef BASCULE_CORE_JOURNAL_JOURNAL_H
#define BASCULE_CORE_JOURNAL_JOURNAL_H

#include "base/arena.h"
#include "base/nanos.h"
#include "scenario/scenario.h"

#include <stddef.h>
#include <stdint.h>

#define REQUEST_NONE UINT32_MAX /* of a probe */
#define ATTEMPT_NONE UINT32_MAX

/* The least time between two `called` of a node. */
#define JOURNAL_CALLS_APART (100 * NANOS_PER_MS)

/* A client that hangs up so soon after its request may have ended only its half of the connection.
 */
#define JOURNAL_HALF_CLOSE_WITHIN (50 * NANOS_PER_MS)

enum outcome {
#define OUTCOME(name, word) OUTCOME_##name,
#include "core/journal/outcomes.def"
#undef OUTCOME
    OUTCOMES
};

enum reason {
#define REASON(name, ...) REASON_##name,
#include "scenario/reasons.def"
#undef REASON
    REASONS
};

const char *outcome_word(enum outcome outcome);
const char *reason_code(enum reason reason);
bool reason_is_noise(enum reason reason);

enum attempt_purpose {
    PURPOSE_REQUEST,
    PURPOSE_TRIAL,       /* a request that tests whether an ejected node is able again */
    PURPOSE_PROBE,       /* a health check */
    PURPOSE_HEDGE,       /* a second one beside an attempt that takes long */
    PURPOSE_LAST_RESORT, /* on an ejected node, since no node in rotation is left to the request */
};

enum belief {
    BELIEF_HEALTHY,
    BELIEF_FAILED,  /* out of rotation */
    BELIEF_PROBING, /* its one trial is under way */
};

enum node_state {
    NODE_STATE_STARTING,
    NODE_STATE_READY,
    NODE_STATE_STOPPED, /* paused by SIGSTOP */
    NODE_STATE_EXITED,
};

enum confirmed_by {
    CONFIRMED_BY_NOTHING,
    CONFIRMED_BY_EXIT,      /* exit seen, no member of the group lives, the port refuses */
    CONFIRMED_BY_STOPPED,   /* waitid saw the stop */
    CONFIRMED_BY_CONTINUED, /* waitid saw the continuation */
    CONFIRMED_BY_STUB,      /* acknowledged on the control channel */
    CONFIRMED_BY_READY,     /* the node said that it is ready */
    CONFIRMED_BY_CLIENT,    /* the client said done */
    CONFIRMED_BY_PROXY,     /* acknowledged by the relay between client and node */
    CONFIRMED_BY_RESOLVER,  /* the resolver of the run answers so */
    CONFIRMED_BY_RULE,      /* the packet filter of the run's network holds the rule */
    CONFIRMED_BY_STARTED,   /* the command of an operation was */
    CONFIRMED_BY_CALL,      /* a sync or a write of the node was hit */
    CONFIRMED_BY_INSPECT,   /* the engine of containers says so */
};

enum operation_stage {
    OPERATION_TRUE_BEFORE, /* its `until` was */
    OPERATION_STARTED,
    OPERATION_EXITED,          /* its command */
    OPERATION_LEFTOVER_FAILED, /* a process that the command left behind */
    OPERATION_DONE,            /* The command is, what it left behind, and `until`. */
    OPERATION_RESUMED, /* What seemed a server is at work again, and DONE comes once more. */
    OPERATION_UNDONE,
    OPERATION_STAGES
};

struct operation_news {
    const char *last_words; /* of a program that failed, else ""; of a leftover its name */
    uint32_t fault;
    uint8_t stage;
    uint8_t status; /* of the program that ended with this stage */
};

enum register_step {
    REGISTER_STEP_WRITE, /* of a caller, as the next; at = the end of its request */
    REGISTER_STEP_READ,
    REGISTER_STEP_KEPT, /* the last answer of a node to `read`, after the run */
    REGISTER_STEP_COPY, /* likewise to `local` */
};

struct register_news {
    uint32_t request; /* KEPT: the write that the node owes; COPY: the first that wrote the key */
    uint32_t key;
    uint32_t value; /* as in scenario/register.h */
    uint8_t step;
    bool is_owed; /* of kept: the value is unknown, although the node leads and has to tell it */
};

/* Each trait of a stream's event sets so many bits, at most. */
enum { STREAM_BITS_A_TRAIT = 3 };

/* What became of the program that was told of an alert. */
enum hook_end {
    HOOK_EXITED,
    HOOK_SIGNALLED,
    HOOK_TIMED_OUT,   /* and was killed */
    HOOK_NOT_STARTED, /* the system refused */
    HOOK_TOO_MANY,    /* a run has only so many; told once, later ones not at all */
    HOOK_CUT,         /* the run ended first */
};

/* What a message of a stream that is no error says of one. */
enum error_hint {
    ERROR_HINT_NONE,
    ERROR_HINT_VAGUE, /* as by "error":{}, or it follows `event: error` */
    ERROR_HINT_PLAIN, /* as by "ok":false */
};

/* What a client program says that it can do. */
enum {
    CLIENT_FEATURE_STATUS = 1 << 0,
    CLIENT_FEATURE_SWITCH = 1 << 1,
    CLIENT_FEATURE_RESET = 1 << 2,
    CLIENT_FEATURE_CANCEL = 1 << 3,
    CLIENT_FEATURE_STREAMS = 1 << 4,
    CLIENT_FEATURE_TELEMETRY = 1 << 5,
    CLIENT_FEATURES = 6, /* their number */
};

/* The hash of an empty body: the first eight bytes of its SHA-256. */
#define HASH_OF_NOTHING UINT64_C(0xe3b0c44298fc1c14)

/* What is known of an answer beside its status. */
enum {
    ANSWER_TOLD = 1 << 0,       /* media type, length and the flags below are known; of clients that
                                   tell less, HOLLOW and ENCODED hold where they are set */
    ANSWER_HOLLOW = 1 << 1,     /* no byte at all, or JSON that holds nothing: [], {} or null */
    ANSWER_OPEN_ENDED = 1 << 2, /* neither a length nor chunks: it ends where its connection ends */
    ANSWER_ENCODED = 1 << 3,    /* compressed: its bytes need not be those of the node */
    ANSWER_LEADS_ON = 1 << 4,   /* a redirect to the node or service `leads_to` */
    ANSWER_LEADS_AWAY = 1 << 5, /* a redirect to an address that the scenario does not have */
    ANSWER_LEADS_BACK = 1 << 6, /* a redirect to the one URL of the client, or to what was asked */
    ANSWER_LEADS_INWARD = 1 << 7, /* with AWAY: it is invalid, loopback, or a name without a dot */
};

/* Does the body hold what `right` of its entry asks for? */
enum body_judgement {
    BODY_UNJUDGED, /* nothing was asked, or nobody saw the body */
    BODY_RIGHT,
    BODY_WRONG,
};

/* A body of less than this part of the shortest usual one is hollow. */
enum { HOLLOW_PART = 10 };

/* Why some callers may be unable to read or use a text of JSON. */
enum json_flaw {
    JSON_LAX,       /* a strict reader refuses it */
    JSON_GARBLED,   /* it has foreign bytes: NaN, a warning; or it is other text, and binary */
    JSON_BOM,       /* it stands behind a byte-order mark */
    JSON_GUARDED,   /* it stands behind `while(1);` or the like */
    JSON_COMPLAINS, /* it reports an error, as by a member `errors` */
    JSON_FLAWS
};

/* More than a scenario has nodes and services. */
#define ANSWER_LEADS_TO_MASK 0x7ffU

#define MEDIA_TYPE_HTML "text/html"

struct answer_facts {
    const char *media_type;      /* small letters, no parameters; nullptr: none, or not told */
    uint32_t length;             /* bytes of the body as they came; UINT32_MAX: that many or more */
    uint16_t leads_to : 11;      /* a node or service, if ANSWER_LEADS_ON */
    uint16_t flaws : JSON_FLAWS; /* a bit for each */
    uint8_t flags;               /* ANSWER_... */
    enum body_judgement body : 2;
    bool is_unclosed : 1; /* JSON that ends within an object, a list or a string */
    bool shows_end : 1;   /* JSON that is closed, or a body that ends with the text of `has` */
    bool is_circle : 1;   /* a redirect to the very path and host that were asked */
};

static inline bool answer_has_flaw(const struct answer_facts *answer, enum json_flaw flaw)
{
    return (answer->flaws & 1U << flaw) != 0;
}

static inline bool answer_needs_location(uint16_t status)
{
    return status > 300 && status < 400 && status != 304;
}

/* The body of an answer as it left its node. 0: that was not seen. */
struct overheard_body {
    uint64_t hash;
    uint32_t length;
    bool may_go_on;     /* both may be only of its beginning */
    bool is_open_ended; /* its head has neither a length nor chunks */
    bool is_html;       /* by its media type */
};

enum page_sign {
    PAGE_NO_SIGN,
#define PAGE_SIGN(name, word, has_span) PAGE_##name,
#include "core/journal/page_signs.def"
#undef PAGE_SIGN
    PAGE_SIGNS
};

/* What the driver of a browser saw. */
struct page_facts {
    const char *text;   /* never nullptr where there is a sign */
    nanos length, span; /* STARVED; span also DATA, UNANSWERED, ACCEPTED */
    int32_t bytes;      /* DATA, SERVED: of the whole answer; -1: it has not ended */
    uint32_t question;  /* of an answer: numbers query and body; 0: not told */
    uint8_t sign;       /* enum page_sign */
    uint8_t reason;     /* FLAW */
    bool is_relayed;    /* DATA, FAILED: the page asked a service, not a node itself */
    bool is_early;      /* BEGAN, DONE: on a page that has lain open since before a fault */
};

enum phase {
    PHASE_TRAFFIC_BEGIN, /* at 0 */
    PHASE_TRAFFIC_END,   /* planned end: `duration` after 0, or the interruption */
    PHASE_DRAIN_END,     /* what is still open now is unfinished */
};

enum event_kind {
    EVENT_REQUEST, /* at = due time */
    EVENT_ATTEMPT, /* at = start */
    EVENT_ATTEMPT_END,
    EVENT_REQUEST_END,   /* node: who served it, NODE_NONE without an answer */
    EVENT_FAULT_PLANNED, /* at = planned time; one a target, before it is hit */
    EVENT_FAULT_APPLIED,
    EVENT_FAULT_EFFECTIVE,
    EVENT_FAULT_CLEARED, /* with hits */
    EVENT_FAULT_FAILED,  /* could not be applied or confirmed, with text */
    EVENT_NODE,          /* what the harness saw of the process */
    EVENT_BELIEF,        /* what a client thinks of a node */
    EVENT_ACTIVE,        /* the node a client now prefers */
    EVENT_PANIC,  /* a client with every node ejected tries one anyway (on), or no longer (off) */
    EVENT_STATUS, /* a client, asked for it, says what it thinks of a node; at = its answer */
    EVENT_ALERT,  /* an incident begins (raised) or is over; at = from when that held */
    EVENT_ALERT_HOOK, /* the program that was told of it came to its end */
    EVENT_EXECUTED,   /* from a node's execution log; at = start of execution */
    EVENT_TURN,       /* an engine turn that woke for a deadline, with its lateness */
    EVENT_STALL,      /* the harness itself stood still for over 250 ms */
    EVENT_PHASE,
    EVENT_COMMAND,       /* switch_to or reset_failed: what the client answered */
    EVENT_PROBLEM,       /* a reason for doubt, with text */
    EVENT_STREAM_OPEN,   /* a client begins to open a stream; number: the last event it has */
    EVENT_STREAM_OPENED, /* the node lets it in */
    EVENT_STREAM_EVENT,
    EVENT_STREAM_END, /* whoever ended it */
    EVENT_CLIENT,     /* a client program is ready, and what it can do; or what it saw of a page */
    EVENT_LEADER,     /* a node said that it leads; at = when its answer came */
    EVENT_OPERATION,  /* the fault `run` has come to its next stage */
    EVENT_VERIFIED,   /* an acknowledged write was looked for after the run */
    EVENT_REGISTER,   /* a value was written or read */
    EVENT_ARRIVED, /* a caller's request came to a node that keeps no log, or to a stub that hangs
                    */
    EVENT_REPLIED, /* such a node was seen to begin its answer; as `arrived` */
    EVENT_UNNUMBERED, /* a write reached a node without the number of a request; as `arrived` */
    EVENT_ANSWERED,   /* as `replied`, to what is like a caller's request and has no number */
    EVENT_ABANDONED,  /* a client hung up before it had its answer; as `arrived` */
    EVENT_CALLED,     /* bytes without a number that could be read came to a node; as `arrived` */
    EVENT_ASKED,    /* the harness itself asked a node that was told to end, or started again; at =
                           start */
    EVENT_NEWCOMER, /* it came on a new connection after the last request; as `asked` */
    EVENT_HANDSHAKE_FAILED, /* of TLS: the first with that node for that reason */
    EVENT_KINDS
};

const char *event_kind_word(enum event_kind kind);
const char *attempt_purpose_word(enum attempt_purpose purpose);
const char *belief_word(enum belief belief);
const char *node_state_word(enum node_state state);
const char *confirmed_by_word(enum confirmed_by confirmed_by);
const char *hook_end_word(enum hook_end end);
const char *phase_word(enum phase phase);
const char *page_sign_word(enum page_sign sign);
/* Of the bit of that number. */
const char *client_feature_word(unsigned bit);

/* 64 bytes at most; texts live as long as the journal's arena. */
struct event {
    nanos at;
    uint32_t sequence;
    uint16_t node; /* NODE_NONE where none is meant */
    uint8_t kind;  /* enum event_kind */
    uint8_t pad;
    union {
        struct {
            nanos started; /* when it was given to the client; NANOS_NEVER: unsent */
            uint32_t request;
            uint16_t client;
            uint16_t mix; /* index into traffic.requests */
        } request;
        struct {
            uint32_t attempt; /* unique in the run */
            uint32_t request; /* REQUEST_NONE: probe */
            uint16_t client;
            uint8_t purpose;
        } attempt;
        struct {
            uint64_t
                body_hash; /* first 8 bytes of the body's SHA-256, big-endian; of an ANSWER only */
            uint32_t attempt;
            uint32_t request;
            uint16_t client;
            uint16_t status; /* 0 without an answer */
            uint8_t outcome;
            bool sent;   /* the request may have reached the node */
            bool reused; /* its connection had carried an attempt before; false where the client
                            ended it */
        } attempt_end;
        struct {
            struct answer_facts answer; /* of OUTCOME_ANSWER, as far as they are known */
            uint64_t body_hash;         /* as an external client tells it, if has_body_hash */
            const char *why;            /* OUTCOME_CLIENT_ERROR: the client's word, else nullptr */
            uint32_t request;
            uint32_t attempt; /* whose answer the caller got, ATTEMPT_NONE */
            uint16_t status;
            uint16_t attempts;
            uint16_t client;
            uint8_t outcome;
            bool has_body_hash;
        } request_end; /* node: of an external client its word, which measures nothing */
        struct {
            uint32_t fault; /* index into scenario.faults */
            uint8_t confirmed_by;
            bool was_up;      /* FAULT_APPLIED of restart, kill, terminate: the node was up */
            bool was_used;    /* FAULT_APPLIED on a service: a connection to it had carried bytes */
            uint64_t hits;    /* FAULT_CLEARED */
            const char *text; /* FAULT_FAILED */
        } fault;
        struct {
            const char *why; /* never nullptr */
            nanos open_for;  /* READY: for so long before, its port had taken connections */
            uint8_t state;
            uint8_t signal;     /* EXITED: by which it ended; 0: by itself */
            bool planned;       /* a fault did it, or the harness itself */
            bool out_of_memory; /* EXITED by KILL: the kernel had run out of memory */
        } node_change;
        struct {
            const char *why; /* never nullptr: an outcome's word, "probe", "status", "passed",
                                "trial", "reset" ... */
            uint16_t client;
            uint8_t belief;
        } belief;
        struct {
            uint16_t client;
            bool on; /* PANIC */
        } client;
        struct {
            nanos asked;
            nanos latency; /* of the node's answers, smoothed; 0: unknown */
            uint16_t client;
            uint8_t belief;
            bool active; /* it is the node that the client prefers */
        } status;
        struct {
            const char *why; /* never nullptr: of the belief that began it, or ended it */
            uint32_t alert;  /* its number in the run, from 0 */
            bool raised;
        } alert;
        struct {
            uint32_t alert;
            uint8_t end;         /* enum hook_end */
            uint8_t exit_status; /* EXITED only */
        } hook;
        struct {
            nanos end;
            uint64_t body_hash;   /* of the request's body, as above */
            uint64_t answer_hash; /* of the answer's body, whole, as the node means it */
            uint64_t form;        /* see base/request_form.h */
            uint32_t request;
            uint16_t incarnation; /* of the node, from 0 */
            uint16_t status;
            uint8_t method; /* enum http_method */
            bool executed;  /* false: answered so without executing (respond, gray, wrong_role) */
            bool cut;       /* the answer was deliberately not sent whole */
        } executed;
        struct {
            nanos lateness; /* TURN: after the time it was to wake; STALL: length of the gap */
        } turn;
        struct {
            uint8_t phase;
        } phase;
        struct {
            const char *why; /* of a refusal, else "" */
            uint32_t fault;
            uint16_t client;
            bool done;
        } command;
        struct {
            union {
                const char *why;  /* STREAM_END: static text, never nullptr */
                uint64_t members; /* STREAM_EVENT: `traits` as if it named no type */
            };
            uint64_t number;  /* of the event; 0: it has none */
            uint64_t traits;  /* STREAM_EVENT: one that has all bits of another is of its kind; 0:
                                 not known */
            uint32_t stream;  /* the caller's number, from 0 */
            uint32_t opening; /* unique in the run */
            uint16_t family; /* STREAM_EVENT: a hash of its type, and of being a list or an error */
            uint16_t client;
            uint16_t status; /* of the HTTP answer; 0 without one */
            uint8_t outcome; /* STREAM_END: TIMEOUT, MOVED and UNFINISHED if the client ended it,
                                ANSWER if the node said no, or goodbye */
            bool dropped; /* STREAM_EVENT: the client knew it already and kept it from the caller */
            bool is_heartbeat; /* STREAM_EVENT: it says of itself that it is no more */
            bool is_error;     /* STREAM_EVENT: it is an error message */
            uint8_t hint;      /* STREAM_EVENT: enum error_hint */
        } stream;
        struct {
            const char *text; /* never nullptr */
            uint8_t reason;
        } problem;
        struct {
            const char *why; /* never nullptr */
        } handshake;
        struct {
            struct page_facts page;
            uint16_t client;  /* of a page: the tab */
            uint8_t features; /* CLIENT_FEATURE_... */
        } program;
        struct {
            const char *text; /* what it answered; never nullptr */
            uint32_t fault;   /* for which it was asked */
        } leader;
        struct operation_news operation;
        struct {
            uint32_t request;
            uint16_t status; /* 0: nobody answered */
            bool found;
            bool is_on_no_node; /* The callers' URL has shown it, and no node does. */
        } verified;             /* node: who said so */
        struct register_news registered;
        struct {
            uint32_t request;           /* REQUEST_NONE: none so far, but the node is watched */
            uint64_t form;              /* see base/request_form.h */
            uint16_t status;            /* of EVENT_REPLIED */
            bool is_get;                /* the request was, as far as that was seen */
            struct overheard_body body; /* of EVENT_REPLIED */
        } arrived;
        struct {
            nanos end;
            uint16_t status; /* 0: no answer */
            uint8_t outcome;
            bool right; /* the answer is one that callers could use */
        } asked;
    };
};

#define JOURNAL_CHUNK_EVENTS 4096

/* Grows by chunks from the arena, up to count_max; past it events are dropped and `full` is set
   (REASON_LOG_FULL). */
struct journal {
    struct arena *arena;
    struct event **chunks;
    size_t chunk_count;
    size_t chunk_capacity;
    size_t count;
    size_t count_max;
    bool full;
    int64_t t0_realtime; /* nanoseconds of both clocks at time 0; 0 in simulation */
    int64_t t0_monotonic;
};

void journal_init(struct journal *journal, struct arena *arena, size_t count_max);
/* Copies the event and gives it its sequence number. */
void journal_append(struct journal *journal, struct event event);
const struct event *journal_at(const struct journal *journal, size_t index);
/* Drops the events for whose index `keeps` is false. The others keep their order and are numbered
   anew, and the memory is used again. */
void journal_thin(struct journal *journal, const bool *keeps);
/* Sorts by time; events of one time keep their order, which for events in order of the journal is
   the sequence. */
void journal_sort_events(const struct event **events, size_t count, struct arena *scratch);
/* All events in the order in which they were appended; in the given arena. */
const struct event **journal_events(const struct journal *journal, struct arena *arena);
/* The same, sorted by (at, sequence). */
const struct event **journal_sorted(const struct journal *journal, struct arena *arena);

#endif
