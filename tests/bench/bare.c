/* What HTTP through libcurl costs by itself: requests at a steady rate through one multi handle on
   epoll, and nothing else. tests/bench/direct compares bascule with it.

   usage: bare URL RATE SECONDS      prints the answers that came */
#include <curl/curl.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/prctl.h>
#include <time.h>

enum { HANDLES_MAX = 128, BATCH_MAX = 64 };

static int epoll;
static CURLM *multi;
static CURL *idle[HANDLES_MAX];
static int idle_count;
static int64_t timer = INT64_MAX;
static long answers;

static int64_t now(void)
{
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec * INT64_C(1000000000) + time.tv_nsec;
}

/* watched: not nullptr once epoll knows the socket. */
static int socket_wants(CURL *easy, curl_socket_t fd, int what, void *context, void *watched)
{
    struct epoll_event event = {.data.fd = fd};
    int operation = watched == nullptr ? EPOLL_CTL_ADD : EPOLL_CTL_MOD;
    (void)easy;
    (void)context;
    event.events = (what & CURL_POLL_IN ? EPOLLIN : 0U) | (what & CURL_POLL_OUT ? EPOLLOUT : 0U);
    (void)epoll_ctl(epoll, what == CURL_POLL_REMOVE ? EPOLL_CTL_DEL : operation, fd, &event);
    curl_multi_assign(multi, fd, what == CURL_POLL_REMOVE ? nullptr : &epoll);
    return 0;
}

static int timer_wants(CURLM *of, long wait_ms, void *context)
{
    (void)of;
    (void)context;
    timer = wait_ms < 0 ? INT64_MAX : now() + wait_ms * 1000000;
    return 0;
}

static size_t take_body(char *bytes, size_t size, size_t count, void *context)
{
    (void)bytes;
    (void)context;
    return size * count;
}

static void drive(curl_socket_t fd, int events)
{
    int left;
    CURLMsg *message;
    curl_multi_socket_action(multi, fd, events, &left);
    while ((message = curl_multi_info_read(multi, &left)) != nullptr) {
        CURL *easy = message->easy_handle;
        answers += message->data.result == CURLE_OK;
        curl_multi_remove_handle(multi, easy);
        idle[idle_count++] = easy;
    }
}

static void start(const char *url)
{
    CURL *easy = idle_count > 0 ? idle[--idle_count] : curl_easy_init();
    curl_easy_setopt(easy, CURLOPT_URL, url);
    curl_easy_setopt(easy, CURLOPT_NOSIGNAL, 1L);
    curl_easy_setopt(easy, CURLOPT_WRITEFUNCTION, take_body);
    curl_multi_add_handle(multi, easy);
    drive(CURL_SOCKET_TIMEOUT, 0);
}

static void wait_until(int64_t until)
{
    struct epoll_event batch[BATCH_MAX];
    int64_t left = (until < timer ? until : timer) - now();
    struct timespec time = {.tv_sec = left / 1000000000, .tv_nsec = left % 1000000000};
    if (left < 0) {
        time = (struct timespec){};
    }
    int count = epoll_pwait2(epoll, batch, BATCH_MAX, &time, nullptr);
    for (int i = 0; i < count; i++) {
        drive(batch[i].data.fd, (batch[i].events & EPOLLIN ? CURL_CSELECT_IN : 0) |
                                    (batch[i].events & EPOLLOUT ? CURL_CSELECT_OUT : 0));
    }
    if (timer <= now()) {
        timer = INT64_MAX;
        drive(CURL_SOCKET_TIMEOUT, 0);
    }
}

int main(int count, char **words)
{
    if (count != 4) {
        return 2;
    }
    int64_t rate = strtol(words[2], nullptr, 10);
    int64_t requests = rate * strtol(words[3], nullptr, 10);
    prctl(PR_SET_TIMERSLACK, 1UL);
    curl_global_init(CURL_GLOBAL_NOTHING);
    epoll = epoll_create1(EPOLL_CLOEXEC);
    multi = curl_multi_init();
    curl_multi_setopt(multi, CURLMOPT_SOCKETFUNCTION, socket_wants);
    curl_multi_setopt(multi, CURLMOPT_TIMERFUNCTION, timer_wants);
    curl_multi_setopt(multi, CURLMOPT_MAXCONNECTS, (long)HANDLES_MAX);
    int64_t begin = now();
    for (int64_t i = 0; i < requests;) {
        int64_t due = begin + i * 1000000000 / rate;
        if (due <= now() && i - answers < HANDLES_MAX) {
            start(words[1]);
            i++;
        } else {
            wait_until(due);
        }
    }
    for (int64_t end = now() + 1000000000; answers < requests && now() < end;) {
        wait_until(end);
    }
    printf("%ld\n", answers);
    return answers == requests ? 0 : 1;
}
