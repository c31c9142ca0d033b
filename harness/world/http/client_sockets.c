/* Which sockets of libcurl wait for what, and how idle connections are kept honest. */
#include "world/http/client_sockets.h"

#include "base/check.h"

#include <netinet/in.h>
#include <stddef.h>
#include <sys/socket.h>
#include <unistd.h>

enum {
    SOCKETS_PER_CHUNK = 256,
    CHUNKS_MAX = 4096, /* a million descriptors, the kernel's usual hard limit */
    DRAIN_READS_MAX = 16,
    SERVED_A_TURN = 2, /* each time libcurl reads up to 400 KB */
};

void http_client_sockets_init(struct http_client_sockets *sockets, struct arena *arena,
                              struct loop *loop,
                              void (*ready)(void *owner, int fd, unsigned events))
{
    *sockets = (struct http_client_sockets){
        .arena = arena,
        .loop = loop,
        .ready = ready,
        .chunks = ARENA_ARRAY(arena, struct http_client_socket *, CHUNKS_MAX),
    };
}

int http_client_sockets_open(int family)
{
    return socket(family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, IPPROTO_TCP);
}

static struct http_client_socket *socket_at(struct http_client_sockets *sockets, int fd)
{
    CHECK(fd >= 0 && fd < SOCKETS_PER_CHUNK * CHUNKS_MAX);
    struct http_client_socket **chunk = &sockets->chunks[fd / SOCKETS_PER_CHUNK];
    if (*chunk == nullptr) {
        *chunk = ARENA_ARRAY(sockets->arena, struct http_client_socket, SOCKETS_PER_CHUNK);
    }
    return &(*chunk)[fd % SOCKETS_PER_CHUNK];
}

static void watch(struct http_client_socket *socket, unsigned interest)
{
    struct error error = {};
    CHECK(loop_watch(socket->sockets->loop, &socket->watch, interest, &error) == 0);
}

/* libcurl takes a connection for dead if reading gives 0, so bytes or an error that are left must
   be read first. */
static void end_idle(struct http_client_socket *socket)
{
    char junk[4096];

    watch(socket, 0);
    (void)shutdown(socket->watch.fd, SHUT_RDWR);
    for (int i = 0; i < DRAIN_READS_MAX; i++) {
        if (recv(socket->watch.fd, junk, sizeof junk, MSG_DONTWAIT) == 0) {
            return;
        }
    }
}

/* Returns whether the socket has had its share of this turn. */
static bool is_served(struct http_client_socket *socket)
{
    uint64_t turn = socket->sockets->turn;

    socket->served = socket->turn == turn ? socket->served + 1 : 1;
    socket->turn = turn;
    return socket->served > SERVED_A_TURN;
}

static void rest(struct http_client_socket *socket)
{
    struct http_client_sockets *sockets = socket->sockets;

    socket->rests_from = socket->watch.watched;
    watch(socket, 0);
    if (!socket->has_rested) {
        socket->has_rested = true;
        socket->next_rested = sockets->resting;
        sockets->resting = socket;
    }
}

void http_client_sockets_go_on(struct http_client_sockets *sockets)
{
    struct http_client_socket *socket = sockets->resting;

    sockets->turn++;
    sockets->resting = nullptr;
    for (; socket != nullptr; socket = socket->next_rested) {
        socket->has_rested = false;
        if (socket->rests_from != 0) {
            watch(socket, socket->rests_from);
            socket->rests_from = 0;
        }
    }
}

static void socket_ready(struct loop_watch *ready, unsigned events)
{
    struct http_client_socket *socket = (struct http_client_socket *)ready;

    if (socket->idle) {
        end_idle(socket);
        return;
    }
    if (is_served(socket)) {
        rest(socket);
        return;
    }
    socket->sockets->ready(socket->owner, ready->fd, events & ready->watched);
}

void http_client_sockets_watch(struct http_client_sockets *sockets, int fd, unsigned interest,
                               void *owner)
{
    struct http_client_socket *socket = socket_at(sockets, fd);

    if (socket->watch.watched == 0) {
        socket->sockets = sockets;
        socket->watch.fd = fd;
        socket->watch.ready = socket_ready;
    }
    socket->owner = owner;
    socket->rests_from = 0;
    /* An idle connection goes on waiting for something to read, which saves two system calls a
       request. */
    socket->idle = interest == 0 && socket->link != nullptr;
    watch(socket, socket->idle ? LOOP_READ : interest);
}

static void unchain(struct http_client_socket *socket)
{
    if (socket->link == nullptr) {
        return;
    }
    *socket->link = socket->next;
    if (socket->next != nullptr) {
        socket->next->link = socket->link;
    }
    socket->link = nullptr;
}

void http_client_sockets_connected(struct http_client_sockets *sockets, int fd,
                                   struct http_client_socket **chain)
{
    struct http_client_socket *socket = socket_at(sockets, fd);

    unchain(socket);
    socket->watch.fd = fd;
    socket->next = *chain;
    socket->link = chain;
    if (socket->next != nullptr) {
        socket->next->link = &socket->next;
    }
    *chain = socket;
}

void http_client_sockets_end_idle(struct http_client_socket *chain)
{
    for (struct http_client_socket *socket = chain; socket != nullptr; socket = socket->next) {
        if (socket->idle) {
            socket->idle = false;
            end_idle(socket);
        }
    }
}

void http_client_sockets_close(struct http_client_sockets *sockets, int fd)
{
    unchain(socket_at(sockets, fd));
    http_client_sockets_watch(sockets, fd, 0, nullptr);
    close(fd);
}
