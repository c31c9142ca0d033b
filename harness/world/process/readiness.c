/* Asks one question after the other, until one is answered right. */
#include "world/process/readiness.h"

#include "base/socket_place.h"
#include "world/network/port.h"

#include <errno.h>
#include <string.h>

void readiness_begin(struct readiness *readiness, const struct readiness_settings *settings,
                     nanos now)
{
    *readiness = (struct readiness){.settings = *settings, .next = now, .is_on = true};
}

static void ask(struct readiness *readiness, nanos now)
{
    const struct node_question_what what = {
        .loop = readiness->settings.loop,
        .http = readiness->settings.http,
        .place = readiness->settings.place,
        .path = readiness->settings.path,
        .node = readiness->settings.node,
        .limit = now + READINESS_TRY,
    };
    readiness->next = NANOS_NEVER;
    node_question_ask(&readiness->question, &what, now);
}

/* Returns whether the process is ready by that answer. */
static bool take_answer(struct readiness *readiness, nanos now)
{
    const struct node_question *question = &readiness->question;
    bool is_answer = question->outcome == OUTCOME_ANSWER;
    readiness->status = question->status;
    readiness->refusal = question->refusal;
    readiness->late = question->outcome == OUTCOME_TIMEOUT;
    readiness->os_errno = question->os_errno;
    if (readiness->settings.path != nullptr && !is_answer) {
        readiness->os_errno = question->outcome == OUTCOME_REFUSED ? ECONNREFUSED : ECONNRESET;
    }
    readiness->next = now + READINESS_INTERVAL;
    if (readiness->os_errno == ECONNREFUSED && readiness->settings.places != nullptr &&
        node_places_follow(readiness->settings.places, readiness->settings.node)) {
        readiness->next = now;
    }
    bool is_ready = is_answer && (readiness->settings.path == nullptr ||
                                  (question->status >= 200 && question->status < 300));
    if (!is_ready && (is_answer || readiness->late) && readiness->open_since == 0) {
        readiness->open_since = question->start;
    }
    return is_ready;
}

bool readiness_poll(struct readiness *readiness, nanos now)
{
    if (!readiness->is_on) {
        return false;
    }
    if (readiness->settings.place->port == 0 ||
        (node_question_poll(&readiness->question, now) && take_answer(readiness, now))) {
        readiness_stop(readiness);
        return true;
    }
    if (readiness->next <= now) {
        ask(readiness, now);
    }
    return false;
}

nanos readiness_deadline(const struct readiness *readiness)
{
    return readiness->is_on
               ? nanos_min(readiness->next, node_question_deadline(&readiness->question))
               : NANOS_NEVER;
}

void readiness_stop(struct readiness *readiness)
{
    if (readiness->is_on) {
        node_question_drop(&readiness->question);
        readiness->is_on = false;
    }
}

void readiness_why(const struct readiness *readiness, struct text *ret)
{
    const struct node_place *place = readiness->settings.place;
    if (readiness->settings.path != nullptr) {
        text_printf(ret, "GET %s at %s ", readiness->settings.path, place->authority);
    } else {
        text_printf(ret, "port %u ", (unsigned)place->port);
    }
    if (readiness->status != 0) {
        text_printf(ret, "answered %u", (unsigned)readiness->status);
    } else if (readiness->refusal != nullptr) {
        text_printf(ret, "fails in the TLS handshake: %s", readiness->refusal);
    } else if (readiness->late) {
        text_add(ret, "did not answer");
    } else if (readiness->os_errno == ECONNREFUSED) {
        text_add(ret, "is refused");
        if (place->address == INADDR_LOOPBACK &&
            port_ask(SOCKET_PLACE_IPV6_LOOPBACK, place->port) == PORT_ACCEPTS) {
            text_add(ret,
                     " on 127.0.0.1, but not on ::1: begin its url with http://[::1], or let it "
                     "listen on $(address)");
        }
    } else {
        text_printf(ret, "fails: %s", strerror(readiness->os_errno));
    }
}
