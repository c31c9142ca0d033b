/* The life of one relayed connection. Its two sockets and two flows:

                  client socket                      node socket
        client  ------------------>  flow `in`  ------------------>  node
                <------------------  flow `out` <------------------

   An event of a socket or a timer goes to the flow that it concerns. What the flow returns may end
   the pair (act_on); if it lives, watch_ends tells the loop what to wait for next.

   Example: the client connects, asks, and the node is killed while it answers.

       accepted      pair_open      the node is asked for a connection; `in` is blocked meanwhile
       connected     node_ready     `in` is unblocked: what the client has sent goes to the node
       request       client_ready   `in` reads from the client and writes to the node
       half answer   node_ready     `out` reads from the node and writes to the client
       node killed   node_ready     `out` reads a reset and passes it on: both sockets are reset */
#include "proxy/pair.h"

#include "base/check.h"
#include "base/socket_place.h"
#include "proxy/end.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdlib.h>
#include <sys/ioctl.h>
#include <sys/socket.h>

enum upstream {
    UPSTREAM_CONNECTING,
    UPSTREAM_CONNECTED,
    UPSTREAM_REFUSED,
};

struct relay_pair {
    struct pair_owner *owner;
    struct relay_pair *next;
    struct relay_pair *previous;
    struct end client;
    struct end node;
    struct flow in;
    struct flow out;
    struct tapped_connection tapped;
    struct grip *grips;
    uint64_t number;
    enum upstream upstream; /* the connection to the node */
};

#define PAIR_OF(pointer, member)                                                                   \
    ((struct relay_pair *)(void *)((char *)(pointer) - offsetof(struct relay_pair, member)))

/* ---- The end of a pair -----------------------------------------------------------------------*/

static void unlink_pair(struct relay_pair *pair)
{
    if (pair->next != nullptr) {
        pair->next->previous = pair->previous;
    }
    if (pair->previous != nullptr) {
        pair->previous->next = pair->next;
    } else {
        pair->owner->first = pair->next;
    }
    pair->owner->open--;
}

static void pair_close(struct relay_pair *pair)
{
    end_close(&pair->client, pair->owner->loop);
    end_close(&pair->node, pair->owner->loop);
    flow_done(&pair->in);
    flow_done(&pair->out);
    relay_faults_release_all(&pair->owner->faults, &pair->grips);
    unlink_pair(pair);
    free(pair);
}

static void pair_reset(struct relay_pair *pair)
{
    end_make_abrupt(&pair->client);
    end_make_abrupt(&pair->node);
    pair_close(pair);
}

/* ---- What the flows return -------------------------------------------------------------------*/

/* Does what a flow returned. Returns false if the pair has ended with it. */
static bool act_on(struct relay_pair *pair, const struct flow *flow, enum flow_state state)
{
    struct flow *other = flow == &pair->in ? &pair->out : &pair->in;

    if (state == FLOW_BROKEN) {
        other->from_broken = true; /* its sender is our receiver */
    }
    if (state == FLOW_RESET || (state == FLOW_BROKEN && other->done)) {
        pair_reset(pair);
        return false;
    }
    if (pair->in.done && pair->out.done) {
        if (pair->in.from_broken || pair->out.from_broken) {
            end_make_abrupt(&pair->client);
            end_make_abrupt(&pair->node);
        }
        pair_close(pair);
        return false;
    }
    return true;
}

static unsigned interest_of(const struct end *end, const struct flow *reading,
                            const struct flow *writing)
{
    unsigned interest = 0;

    if (flow_wants_read(reading)) {
        interest |= LOOP_READ;
    }
    if (flow_wants_write(writing)) {
        interest |= LOOP_WRITE;
    }
    if (interest == 0 && !end->deaf) {
        interest = LOOP_HANGUP;
    }
    return interest;
}

/* Tells the loop what the pair waits for next. */
static void watch_ends(struct relay_pair *pair)
{
    struct loop *loop = pair->owner->loop;
    unsigned client = interest_of(&pair->client, &pair->in, &pair->out);
    unsigned node = interest_of(&pair->node, &pair->out, &pair->in);

    if (pair->upstream == UPSTREAM_REFUSED) {
        node = 0;
    } else if (pair->upstream == UPSTREAM_CONNECTING) {
        node = LOOP_WRITE;
        /* What is read counts as arrived, so it waits until the node has accepted. */
        client = (pair->tapped.tells & PROXY_TELLS_PASSED) != 0 ? 0 : client;
    }
    if (loop_watch(loop, &pair->client.watch, client, &(struct error){}) != 0 ||
        loop_watch(loop, &pair->node.watch, node, &(struct error){}) != 0) {
        pair_reset(pair); /* the kernel is out of memory */
    }
}

/* ---- The node's side -------------------------------------------------------------------------*/

/* The client is reset, as late as any answer would come if a fault delays those. */
static bool node_refused(struct relay_pair *pair)
{
    end_close(&pair->node, pair->owner->loop);
    pair->upstream = UPSTREAM_REFUSED;
    if (pair->tapped.tap != nullptr) {
        tap_tell(&pair->tapped, PROXY_REFUSED);
    }
    flow_done(&pair->in);
    return act_on(pair, &pair->out, flow_sender_reset(&pair->out, loop_clock()));
}

static bool node_connected(struct relay_pair *pair)
{
    pair->upstream = UPSTREAM_CONNECTED;
    return act_on(pair, &pair->in, flow_unblock(&pair->in));
}

/* The node may have accepted, answered and reset already: then the answer waits to be read. */
static bool node_answered(struct relay_pair *pair)
{
    int os_errno = end_error(&pair->node);

    if (os_errno == ECONNREFUSED || os_errno == ETIMEDOUT) {
        return node_refused(pair);
    }
    pair->out.from_broken = os_errno != 0;
    return node_connected(pair);
}

static bool node_connect(struct relay_pair *pair)
{
    union socket_place place;
    socklen_t length = socket_place_fill(&place, pair->owner->node_address, pair->owner->node_port);

    pair->upstream = UPSTREAM_CONNECTING;
    if (connect(pair->node.watch.fd, &place.any, length) == 0) {
        return node_connected(pair);
    }
    return errno == EINPROGRESS || errno == EINTR || node_refused(pair);
}

/* ---- Events ----------------------------------------------------------------------------------*/

/* An error or hang-up of a socket that nobody reads from now. */
static bool hear_hangup(struct relay_pair *pair, struct end *end, struct flow *reading)
{
    struct pollfd state = {.fd = end->watch.fd};

    if (poll(&state, 1, 0) <= 0) {
        return true;
    }
    end->deaf = true;
    if (end_error(end) != 0) {
        reading->from_broken = true;
    }
    if (!reading->from_broken) {
        return true;
    }
    if (!reading->done) {
        return act_on(pair, reading, flow_stop_holding(reading));
    }
    pair_reset(pair);
    return false;
}

static void end_ready(struct relay_pair *pair, struct end *end, struct flow *reading,
                      struct flow *writing, unsigned events)
{
    if ((events & LOOP_WRITE) && flow_wants_write(writing) &&
        !act_on(pair, writing, flow_unblock(writing))) {
        return;
    }
    if ((events & LOOP_READ) && flow_wants_read(reading)) {
        if (!act_on(pair, reading, flow_read(reading))) {
            return;
        }
    } else if ((events & LOOP_READ) && !hear_hangup(pair, end, reading)) {
        return;
    }
    watch_ends(pair);
}

/* Whatever a caller is told after its client has hung up, it is not the answer that waits here. */
static void notice_hang_up(struct relay_pair *pair)
{
    char byte;
    int unread = 0;
    ssize_t got = recv(pair->client.watch.fd, &byte, 1, MSG_PEEK | MSG_DONTWAIT);

    if (got > 0 || (got < 0 && (errno == EAGAIN || errno == EINTR))) {
        return;
    }
    pair->in.from_broken |= got < 0; /* The kernel tells of a reset only once. */
    if (!pair->tapped.has_request) { /* The harness knows whether an answer was still due. */
        pair->tapped.next.answered += pair->out.done;
        tap_tell(&pair->tapped, PROXY_HUNG_UP);
        pair->tapped.has_hung_up = true;
        return;
    }
    pair->tapped.has_request = false;
    if (!pair->tapped.has_answer_begun || pair->out.queue.first != nullptr ||
        (ioctl(pair->node.watch.fd, FIONREAD, &unread) == 0 && unread > 0)) {
        tap_tell(&pair->tapped, PROXY_ABANDONED);
    }
}

static void client_ready(struct loop_watch *watch, unsigned events)
{
    struct relay_pair *pair = PAIR_OF(watch, client.watch);

    if (pair->tapped.has_request ||
        (pair->tapped.tells == PROXY_TELLS_PASSED && !pair->tapped.has_hung_up)) {
        notice_hang_up(pair);
    }
    end_ready(pair, &pair->client, &pair->in, &pair->out, events);
}

static void node_ready(struct loop_watch *watch, unsigned events)
{
    struct relay_pair *pair = PAIR_OF(watch, node.watch);

    if (pair->upstream == UPSTREAM_CONNECTING) {
        if (node_answered(pair)) {
            watch_ends(pair);
        }
        return;
    }
    end_ready(pair, &pair->node, &pair->out, &pair->in, events);
}

static void in_rings(struct proxy_alarm *alarm, nanos now)
{
    struct relay_pair *pair = PAIR_OF(alarm, in.alarm);

    if (act_on(pair, &pair->in, flow_wake(&pair->in, now))) {
        watch_ends(pair);
    }
}

static void out_rings(struct proxy_alarm *alarm, nanos now)
{
    struct relay_pair *pair = PAIR_OF(alarm, out.alarm);

    if (act_on(pair, &pair->out, flow_wake(&pair->out, now))) {
        watch_ends(pair);
    }
}

/* ---- Faults ----------------------------------------------------------------------------------*/

static bool add_grip(struct relay_pair *pair, struct wire_fault *fault)
{
    return relay_faults_grip(&pair->owner->faults, fault, pair->number, pair->out.shaper.passed,
                             &pair->grips);
}

/* The grips of a pair have changed. Returns false if it has ended with that. */
static bool follow_grips(struct relay_pair *pair, nanos now)
{
    pair->client.deaf = false;
    pair->node.deaf = false;
    return act_on(pair, &pair->in, flow_follow(&pair->in, pair->grips, now)) &&
           act_on(pair, &pair->out, flow_follow(&pair->out, pair->grips, now));
}

static void link_pair(struct relay_pair *pair)
{
    struct pair_owner *owner = pair->owner;

    pair->next = owner->first;
    if (owner->first != nullptr) {
        owner->first->previous = pair;
    }
    owner->first = pair;
    owner->open++;
}

static struct relay_pair *pair_new(struct pair_owner *owner, int client_fd, int node_fd)
{
    struct relay_pair *pair = calloc(1, sizeof *pair);

    CHECK_MEMORY(pair != nullptr);
    pair->owner = owner;
    pair->number = owner->opened++;
    pair->client.watch = (struct loop_watch){.fd = client_fd, .ready = client_ready};
    pair->node.watch = (struct loop_watch){.fd = node_fd, .ready = node_ready};
    flow_init(&pair->in, owner->kit, PROXY_IN, owner->faults.seed + pair->number, in_rings);
    flow_init(&pair->out, owner->kit, PROXY_OUT, owner->faults.seed + pair->number, out_rings);
    if (owner->tapped.tells != 0) {
        pair->tapped = owner->tapped;
        pair->tapped.next = (struct proxy_passage){.connection = (uint32_t)pair->number,
                                                   .slot = (uint32_t)client_fd};
        pair->in.tapped = pair->out.tapped = &pair->tapped;
    }
    pair->in.from_fd = client_fd;
    pair->in.to_fd = node_fd;
    pair->in.blocked = true; /* until the node is connected */
    pair->out.from_fd = node_fd;
    pair->out.to_fd = client_fd;
    link_pair(pair);
    return pair;
}

void pair_open(struct pair_owner *owner, int client_fd, int node_fd)
{
    struct relay_pair *pair = pair_new(owner, client_fd, node_fd);

    for (size_t i = 0; i < owner->faults.count; i++) {
        (void)add_grip(pair, owner->faults.items[i]);
    }
    if ((pair->grips == nullptr || follow_grips(pair, loop_clock())) && node_connect(pair)) {
        watch_ends(pair);
    }
}

/* All clients are reset first, as closing the sockets takes as long again. */
static uint64_t reset_at_once(struct pair_owner *owner, struct wire_fault *fault)
{
    uint64_t hits = 0;

    for (struct relay_pair *pair = owner->first; pair != nullptr; pair = pair->next) {
        if (shaper_chooses(&fault->order, owner->faults.seed, pair->number)) {
            end_dissolve(&pair->client);
        }
    }
    for (struct relay_pair *pair = owner->first, *next = nullptr; pair != nullptr; pair = next) {
        next = pair->next;
        if (shaper_chooses(&fault->order, owner->faults.seed, pair->number)) {
            pair_reset(pair);
            hits++;
        }
    }
    fault->hits += hits;
    return hits;
}

uint64_t pairs_set(struct pair_owner *owner, struct wire_fault *fault)
{
    nanos now = loop_clock();
    uint64_t hits = 0;

    if (fault->order.kind == PROXY_FAULT_RESET && fault->order.after_bytes == 0) {
        return reset_at_once(owner, fault);
    }
    for (struct relay_pair *pair = owner->first, *next = nullptr; pair != nullptr; pair = next) {
        next = pair->next;
        if (add_grip(pair, fault)) {
            hits++;
            if (follow_grips(pair, now)) {
                watch_ends(pair);
            }
        }
    }
    return hits;
}

void pairs_clear(struct pair_owner *owner, const struct wire_fault *fault)
{
    nanos now = loop_clock();

    for (struct relay_pair *pair = owner->first, *next = nullptr; pair != nullptr; pair = next) {
        next = pair->next;
        if (relay_faults_release(&owner->faults, fault, &pair->grips) && follow_grips(pair, now)) {
            watch_ends(pair);
        }
    }
}

void pairs_close(struct pair_owner *owner)
{
    for (struct relay_pair *pair = owner->first, *next = nullptr; pair != nullptr; pair = next) {
        next = pair->next;
        pair_close(pair);
    }
}
