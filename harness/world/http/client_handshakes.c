/* Who may begin a handshake now. */
#include "world/http/client_handshakes.h"

#define HANDSHAKE_GAP (3 * NANOS_PER_MS)

static bool admits(struct http_client_handshakes *handshakes, size_t pair, nanos now)
{
    struct http_client_queue *queue = &handshakes->queues[pair];

    if (http_client_pools_have_idle(handshakes->pools, pair)) {
        return true;
    }
    if (queue->turn <= now) {
        queue->turn = now + HANDSHAKE_GAP;
        return true;
    }
    handshakes->deadline = nanos_min(handshakes->deadline, queue->turn);
    return false;
}

bool http_client_handshakes_hold(struct http_client_handshakes *handshakes, size_t pair,
                                 struct http_client_attempt *attempt)
{
    if (!attempt->target->place->is_tls || attempt->message->own_connection) {
        return false;
    }
    struct http_client_list *waiting = &handshakes->queues[pair].waiting;
    nanos now = loop_clock();
    if (waiting->first == nullptr && admits(handshakes, pair, now)) {
        return false;
    }
    attempt->held_since = now;
    http_client_list_insert(waiting, waiting->last, attempt);
    return true;
}

struct http_client_attempt *
http_client_handshakes_release(struct http_client_handshakes *handshakes, size_t pair, nanos now)
{
    struct http_client_attempt *first = handshakes->queues[pair].waiting.first;

    if (first == nullptr || !admits(handshakes, pair, now)) {
        return nullptr;
    }
    http_client_list_remove(first);
    return first;
}

void http_client_handshakes_failed(struct http_client_handshakes *handshakes, size_t pair)
{
    handshakes->queues[pair].turn = 0;
    if (handshakes->queues[pair].waiting.first != nullptr) {
        handshakes->deadline = 0;
    }
}
