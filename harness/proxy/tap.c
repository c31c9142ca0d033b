#include "proxy/tap.h"

#include "base/check.h"
#include "base/status_line.h"
#include "ipc/loop.h"

#include <errno.h>
#include <string.h>
#include <sys/socket.h>

static void follow_request(struct tapped_connection *connection, enum proxy_direction direction,
                           const char *bytes, size_t size)
{
    const char *end = bytes + size;

    if (direction == PROXY_OUT) {
        connection->has_answer_begun = true;
        return;
    }
    if (connection->has_answer_begun) {
        connection->has_answer_begun = connection->has_request = false;
        connection->search = (struct request_id_search){.length = 0};
    }
    while (
        request_id_next(&connection->search, &bytes, end, &connection->run, &connection->request)) {
        connection->has_request = true;
    }
}

void tap_copy(struct tapped_connection *connection, enum proxy_direction direction,
              const void *bytes, size_t size)
{
    struct proxy_packet *packet = &connection->tap->packet;
    uint16_t status = direction == PROXY_OUT ? status_line_read(bytes, size) : 0;
    size_t copied = direction == PROXY_IN || size < ANSWER_START_MAX ? size : ANSWER_START_MAX;

    CHECK(size <= PROXY_COPY_MAX);
    if ((connection->tells & PROXY_TELLS_ABANDONED) != 0) {
        follow_request(connection, direction, bytes, size);
    }
    const struct proxy_passage passage = connection->next;
    connection->next.offset += direction == PROXY_IN ? (uint32_t)size : 0;
    connection->next.answered = direction == PROXY_IN ? 0 : passage.answered + (uint32_t)size;
    if ((connection->tells & PROXY_TELLS_PASSED) == 0 || (direction == PROXY_OUT && status == 0)) {
        return;
    }
    packet->report = (struct proxy_report){.version = PROXY_CONTROL_VERSION,
                                           .kind = PROXY_PASSED,
                                           .at = loop_clock(),
                                           .node = connection->node,
                                           .status = status,
                                           .passage = passage};
    memcpy(packet->bytes, bytes, copied);
    queue_push(&connection->tap->unsent, 0, packet, sizeof packet->report + copied);
}

void tap_tell(const struct tapped_connection *connection, enum proxy_report_kind kind)
{
    const struct proxy_report report = {.version = PROXY_CONTROL_VERSION,
                                        .kind = kind,
                                        .at = loop_clock(),
                                        .node = connection->node,
                                        .passage = connection->next,
                                        .run = connection->run,
                                        .request = connection->request};

    queue_push(&connection->tap->unsent, 0, &report, sizeof report);
}

/* A harness that is gone is no error: the next look for orders tells. */
void tap_send(struct tap *tap)
{
    const void *packet = nullptr;

    for (size_t size; (size = queue_due(&tap->unsent, 0, &packet)) > 0;) {
        int flags = MSG_NOSIGNAL | (tap->unsent.bytes > TAP_QUEUE_MAX ? 0 : MSG_DONTWAIT);
        if (send(tap->control_fd, packet, size, flags) < 0 && (errno == EAGAIN || errno == EINTR)) {
            return;
        }
        queue_sent(&tap->unsent, size);
    }
}
