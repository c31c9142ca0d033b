#include "world/http/node_question.h"

#include "base/check.h"
#include "base/socket_place.h"
#include "world/http/answer_body.h"

#include <errno.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

/* ---- only a connection ---- */

static void close_connection(struct node_question *question)
{
    if (question->connection.fd >= 0) {
        (void)loop_watch(question->what.loop, &question->connection, 0, nullptr);
        close(question->connection.fd);
        question->connection.fd = -1;
    }
}

static void end_connection(struct node_question *question, int os_errno)
{
    close_connection(question);
    question->end = loop_clock();
    question->os_errno = os_errno;
    question->outcome = os_errno == 0 ? OUTCOME_ANSWER : OUTCOME_REFUSED;
}

static void connection_ready(struct loop_watch *watch, unsigned events)
{
    struct node_question *question = (struct node_question *)(void *)watch;
    int failure = 0;
    socklen_t length = sizeof failure;
    (void)events;
    if (getsockopt(watch->fd, SOL_SOCKET, SO_ERROR, &failure, &length) < 0) {
        failure = errno;
    }
    end_connection(question, failure);
}

static void connect_there(struct node_question *question)
{
    struct error error = {.text = ""};
    const struct node_place *place = question->what.place;
    union socket_place where;
    socklen_t length = socket_place_fill(&where, place->address, place->port);
    question->connection.fd =
        socket(socket_place_family(place->address), SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (question->connection.fd < 0 ||
        (connect(question->connection.fd, &where.any, length) < 0 && errno != EINPROGRESS)) {
        end_connection(question, errno);
    } else if (loop_watch(question->what.loop, &question->connection, LOOP_WRITE, &error) < 0) {
        end_connection(question, error.os_errno != 0 ? error.os_errno : ENOMEM);
    }
}

/* ---- either ---- */

void node_question_ask(struct node_question *question, const struct node_question_what *what,
                       nanos now)
{
    CHECK(!question->is_on);
    question->connection = (struct loop_watch){.fd = -1, .ready = connection_ready};
    question->what = *what;
    question->is_on = true;
    question->start = now;
    question->end = NANOS_NEVER;
    question->outcome = OUTCOME_TIMEOUT;
    question->status = 0;
    question->body = BODY_UNJUDGED;
    question->is_hollow = false;
    question->is_no_json = false;
    question->flaws = 0;
    question->length = SIZE_MAX;
    question->os_errno = 0;
    question->refusal = nullptr;
    if (what->path == nullptr) {
        connect_there(question);
        return;
    }
    const struct http_question_what asked = {
        .path = what->path,
        .get = what->get,
        .limit = what->limit,
        .node = what->is_direct ? NODE_NONE : what->node,
        .fresh = true,
        .status_only = what->judged_by == nullptr,
    };
    http_question_ask(&question->http, what->http, &asked);
}

static void judge_body(struct node_question *question)
{
    struct answer_body body = {.right = nullptr};

    answer_body_begin(&body, question->what.judged_by);
    if (question->http.length > 0) {
        answer_body_add(&body, question->http.bytes, question->http.length);
    }
    question->is_hollow = answer_body_is_hollow(&body);
    question->length = question->http.length;
    question->is_no_json = question->length > 0 && !question->http.claims_json;
    bool must_be_strict = question->http.claims_json && question->what.judged_by->has == nullptr;
    question->flaws =
        must_be_strict ? json_syntax_flaws(&body.syntax, question->http.allows_several) : 0;
    bool is_unclosed = question->http.claims_json && json_syntax_is_unclosed(&body.syntax);
    question->body = is_unclosed ? BODY_WRONG : answer_body_judge(&body);
    answer_body_done(&body);
}

static void take_answer(struct node_question *question, nanos now)
{
    question->end = now;
    question->outcome = question->http.outcome;
    question->status = question->http.status;
    question->refusal = question->http.refusal;
    if (question->what.judged_by != nullptr && question->outcome == OUTCOME_ANSWER) {
        judge_body(question);
    }
    http_question_done(&question->http);
}

bool node_question_poll(struct node_question *question, nanos now)
{
    if (!question->is_on) {
        return false;
    }
    if (question->what.path != nullptr && http_question_poll(&question->http, now)) {
        take_answer(question, now);
    } else if (question->end == NANOS_NEVER && question->what.limit <= now) {
        close_connection(question);
        question->end = now;
    }
    question->is_on = question->end == NANOS_NEVER;
    return !question->is_on;
}

nanos node_question_deadline(const struct node_question *question)
{
    if (!question->is_on) {
        return NANOS_NEVER;
    }
    if (question->end != NANOS_NEVER) {
        return 0;
    }
    return question->what.path == nullptr ? question->what.limit
                                          : http_question_deadline(&question->http);
}

void node_question_drop(struct node_question *question)
{
    if (question->is_on) {
        close_connection(question);
        http_question_done(&question->http);
        question->is_on = false;
    }
}
