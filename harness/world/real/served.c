/* Reads on in the execution logs, each from where it was read before. */
#include "world/real/served.h"

#include "base/check.h"

#include <stdlib.h>

/* How far the log of one incarnation was read. */
struct log_position {
    struct log_position *next;
    uint32_t record;
    uint16_t node;
    uint16_t incarnation;
};

struct execution {
    nanos start; /* 0: none so far */
    uint16_t node;
};

struct served {
    struct arena *arena;
    struct log_position *readings;
    struct execution *executions; /* by request; memory is taken where it is touched */
    uint64_t request_count;
    uint32_t run;
};

struct served *served_new(struct arena *arena, uint64_t request_count, uint32_t run)
{
    struct served *served = ARENA_NEW(arena, struct served);
    *served = (struct served){
        .arena = arena,
        .executions = calloc(request_count + 1, sizeof *served->executions),
        .request_count = request_count,
        .run = run,
    };
    CHECK_MEMORY(served->executions != nullptr);
    return served;
}

struct served *served_free(struct served *served)
{
    if (served != nullptr) {
        free(served->executions);
        served->executions = nullptr;
    }
    return nullptr;
}

static struct log_position *reading_of(struct served *served,
                                       const struct execution_log_header *header)
{
    struct log_position *reading = served->readings;
    while (reading != nullptr &&
           (reading->node != header->node || reading->incarnation != header->incarnation)) {
        reading = reading->next;
    }
    if (reading == nullptr) {
        reading = ARENA_NEW(served->arena, struct log_position);
        *reading = (struct log_position){
            .next = served->readings,
            .node = header->node,
            .incarnation = header->incarnation,
        };
        served->readings = reading;
    }
    return reading;
}

static void note(struct served *served, const struct execution_record *record, uint16_t node)
{
    if (record->run != served->run || record->request >= served->request_count ||
        (record->flags & EXECUTION_HUNG) != 0) {
        return;
    }
    struct execution *execution = &served->executions[record->request];
    if (record->start >= execution->start) {
        *execution = (struct execution){.start = record->start, .node = node};
    }
}

static void read_log(void *context, const struct execution_log *log)
{
    struct served *served = context;
    struct log_position *reading = reading_of(served, log->header);
    uint32_t count = execution_log_count(log);
    while (reading->record < count) {
        const struct execution_record *record = &log->records[reading->record];
        bool committed = atomic_load_explicit(&record->committed, memory_order_acquire) != 0;
        if (!committed && reading->record + 1 == count) {
            return; /* it is being written */
        }
        if (committed) {
            note(served, record, log->header->node);
        }
        reading->record++;
    }
}

void served_read_on(struct served *served, const struct supervisor *supervisor)
{
    bool full;
    supervisor_visit_logs(supervisor, read_log, served, &full);
}

uint16_t served_by(struct served *served, const struct supervisor *supervisor, uint32_t request)
{
    CHECK(request < served->request_count);
    served_read_on(served, supervisor);
    const struct execution *execution = &served->executions[request];
    return execution->start == 0 ? NODE_NONE : execution->node;
}
