#include "proxy/notes.h"

#include "base/status_line.h"
#include "ipc/loop.h"

#include <sys/socket.h>

static void add(const struct conversation *conversation, uint16_t status)
{
    const struct note_taker *taker = conversation->taker;
    struct proxy_report *report = &taker->notes->report;

    report->arrivals[report->hits++] = (struct proxy_arrival){.at = loop_clock(),
                                                              .request = conversation->request,
                                                              .node = taker->node,
                                                              .status = status};
    if (report->hits == PROXY_ARRIVALS_MAX) {
        notes_send(taker->notes);
    }
}

void notes_read_request(struct conversation *conversation, const void *bytes, size_t size)
{
    const char *at = bytes;
    const char *end = at + size;
    uint32_t run = 0;
    uint32_t request = 0;

    conversation->taker->notes->report.reads++;
    while (request_id_next(&conversation->search, &at, end, &run, &request)) {
        if (run == conversation->taker->run) {
            conversation->request = request;
            conversation->is_open = true;
            add(conversation, 0);
        }
    }
}

void notes_read_answer(struct conversation *conversation, const void *bytes, size_t size)
{
    uint16_t status = conversation->is_open ? status_line_read(bytes, size) : 0;

    if (status >= 200) {
        conversation->is_open = false;
        conversation->search.last = 0; /* From now on the same number is a repetition. */
        add(conversation, status);
    }
}

void notes_send(struct arrival_notes *notes)
{
    if (notes->report.hits == 0 && notes->report.reads == notes->reads_told) {
        return;
    }
    notes->report.version = PROXY_CONTROL_VERSION;
    notes->report.kind = PROXY_ARRIVED;
    if (send(notes->control_fd, &notes->report, sizeof notes->report, MSG_DONTWAIT | MSG_NOSIGNAL) >
        0) {
        notes->reads_told = notes->report.reads;
    }
    notes->report.hits = 0;
}
