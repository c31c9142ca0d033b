/* All that is in the image of the tests: a web server on port 80, to be linked statically.

   It answers /health and what is below /api/ with its VERSION, a variable. If the variable PEER
   names a host, /api/ fails unless that host takes a connection (at PEER_PORT, or 80). With an
   argument it only says so, and ends with that status. With the variable IDLE it serves nobody.
   With SAVES it needs 0.9 s to end. With TELLS it says when it has served 20 callers. */
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/ip.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/time.h>
#include <unistd.h>

static bool reaches(const char *host)
{
    const struct timeval patience = {.tv_usec = 200000};
    const char *port = getenv("PEER_PORT");
    struct addrinfo *found = nullptr;
    if (getaddrinfo(host, port != nullptr ? port : "80", &(struct addrinfo){.ai_family = AF_INET},
                    &found) != 0) {
        return false;
    }
    int fd = socket(AF_INET, SOCK_STREAM, 0);
    setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience);
    bool is_there = connect(fd, found->ai_addr, found->ai_addrlen) == 0;
    close(fd);
    freeaddrinfo(found);
    return is_there;
}

static int status_of(const char *request)
{
    if (strstr(request, " /api/") == nullptr) {
        return strstr(request, " /health ") != nullptr ? 200 : 404;
    }
    return getenv("PEER") == nullptr || reaches(getenv("PEER")) ? 200 : 503;
}

static void *serve(void *context)
{
    static atomic_int callers;
    int fd = (int)(intptr_t)context;
    char request[4096];
    for (ssize_t length; (length = read(fd, request, sizeof request - 1)) > 0;) {
        request[length] = '\0';
        dprintf(fd, "HTTP/1.1 %d X\r\nContent-Length: 13\r\n\r\n{\"version\":%.1s}",
                status_of(request), getenv("VERSION"));
        if (getenv("TELLS") != nullptr && strstr(request, " /api/") != nullptr && ++callers == 20) {
            dprintf(STDOUT_FILENO, "version %s has served\n", getenv("VERSION"));
        }
    }
    close(fd);
    return nullptr;
}

static bool saves;

static void end(int signal)
{
    if (saves) {
        (void)poll(nullptr, 0, 900);
        _exit(write(STDOUT_FILENO, "saved\n", strlen("saved\n")) < 0);
    }
    _exit(signal == SIGQUIT && write(STDOUT_FILENO, "quits\n", sizeof "quits") < 0);
}

int main(int argc, char **argv)
{
    const struct sockaddr_in place = {.sin_family = AF_INET, .sin_port = htons(80)};
    if (argc > 1) {
        (void)fprintf(stderr, "told to end with %s\n", argv[1]);
        return (int)strtol(argv[1], nullptr, 10);
    }
    saves = getenv("SAVES") != nullptr;
    (void)signal(SIGTERM, end);
    (void)signal(SIGQUIT, end);
    (void)signal(SIGPIPE, SIG_IGN);
    if (getenv("IDLE") != nullptr) {
        return pause();
    }
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    setsockopt(listener, SOL_SOCKET, SO_REUSEADDR, &(int){1}, sizeof(int));
    if (bind(listener, (const struct sockaddr *)&place, sizeof place) < 0 ||
        listen(listener, 1024) < 0) {
        return 1;
    }
    int hops = 0;
    (void)getsockopt(listener, IPPROTO_IP, IP_TTL, &hops, &(socklen_t){sizeof hops});
    if (hops != IPDEFTTL) { /* A sysctl has changed it. */
        dprintf(STDOUT_FILENO, "%d hops\n", hops);
    }
    dprintf(STDOUT_FILENO, "version %s listens\n", getenv("VERSION"));
    for (pthread_t thread;;) {
        intptr_t fd = accept(listener, nullptr, nullptr);
        if (pthread_create(&thread, nullptr, serve, (void *)fd) == 0) {
            pthread_detach(thread);
        }
    }
}
