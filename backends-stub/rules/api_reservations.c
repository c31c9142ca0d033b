/* Reservations: a seat is taken, listed and given back. */
#include "backends-stub/rules/api_parts.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define MS_PER_HOUR INT64_C(3600000)
#define MS_PER_DAY  (API_HOURS * MS_PER_HOUR)

static int days_of(unsigned year, unsigned month)
{
    static const int days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};

    return days[month] + (month == 1 && year % 4 == 0 && (year % 100 != 0 || year % 400 == 0));
}

/* As RFC 3339 writes it. gmtime is not for pure code, since it reads the files of time zones. */
static const char *date_of(int64_t ms, char date[static API_ID_MAX])
{
    int64_t day = ms / MS_PER_DAY;
    unsigned second = (unsigned)(ms % MS_PER_DAY / 1000);
    unsigned month = 1970 * 12;

    for (; day >= days_of(month / 12, month % 12); month++) {
        day -= days_of(month / 12, month % 12);
    }
    (void)snprintf(date, API_ID_MAX, "%u-%02u-%02uT%02u:%02u:%02uZ", month / 12, month % 12 + 1,
                   (unsigned)day + 1, second / 3600, second / 60 % 60, second % 60);
    return date;
}

static void tell_number(struct api_call *call, uint64_t number)
{
    fact_number(&call->facts, "index", call->api->node);
    fact_number(&call->facts, "incarnation", call->api->incarnation);
    fact_number(&call->facts, "number", number);
}

static void tell(struct api_call *call, const struct api_seat *seat)
{
    api_tell_seat(call, seat);
    tell_number(call, seat->reservation);
    fact_text(&call->facts, "user", seat->user);
    fact_text(&call->facts, "date", date_of(seat->reserved_ms, call->made));
}

static uint64_t count_one(struct api *api)
{
    api_this_second(api)->reservations++;
    api->by_hour[api->wall_ms % MS_PER_DAY / MS_PER_HOUR]++;
    return ++api->reservations;
}

static struct api_seat *wanted_seat(const struct api_call *call)
{
    struct piece id = member_text(call->request.object, "seatId", piece_of(nullptr));

    for (size_t i = 0; id.bytes != nullptr && i < call->api->seat_count; i++) {
        if (piece_is(id, call->api->seats[i].id)) {
            return &call->api->seats[i];
        }
    }
    return nullptr;
}

void api_reserve(struct api_call *call)
{
    struct api_seat *seat = wanted_seat(call);

    if (seat == nullptr) {
        api_call_refuse(call, 404, "no such seat on this node");
    } else if (seat->reservation != 0) {
        api_call_refuse(call, 409, "the seat is taken");
    } else if (API_KEEP(call, member_text(call->request.object, "userId", api_caller(call)),
                        seat->user)) {
        seat->reservation = count_one(call->api);
        seat->reserved_ms = call->api->wall_ms;
        tell(call, seat);
        return;
    }
    call->api->refused++;
}

/* The traffic of scenarios reserves without end and names no real seat. That succeeds, and is
   counted but not kept. */
void api_reserve_any(struct api_call *call)
{
    if (wanted_seat(call) != nullptr) {
        api_reserve(call);
        return;
    }
    struct piece seat = member_scalar(call->request.object, "seat");
    call->shape = api_shape_without_seat;
    fact_piece(&call->facts, "seat", seat.bytes != nullptr ? seat : piece_of("null"));
    tell_number(call, count_one(call->api));
}

void api_cancel_any(struct api_call *call)
{
    struct api *api = call->api;

    for (struct api_seat *seat = api->seats; seat < api->seats + api->seat_count; seat++) {
        if (seat->reservation == 0) {
            continue;
        }
        (void)snprintf(call->made, sizeof call->made, "%u-%u-%" PRIu64, (unsigned)api->node,
                       (unsigned)api->incarnation, seat->reservation);
        if (piece_is(call->id, call->made)) {
            seat->reservation = 0;
            api->cancelled++;
        }
    }
}

void api_cancel(struct api_call *call)
{
    uint64_t before = call->api->cancelled;

    api_cancel_any(call);
    if (call->api->cancelled == before) {
        api_call_refuse(call, 404, "no such reservation on this node");
    }
}

struct piece api_caller(const struct api_call *call)
{
    const char *user = call->request.user;

    return piece_of(user != nullptr && user[strspn(user, API_ID_LETTERS)] == '\0' ? user : "");
}

/* The older frontend does not say who asks, and must see what it reserved: it is shown all. */
void api_of_caller(struct api_call *call)
{
    call->id = call->request.user != nullptr ? api_caller(call) : piece_of(nullptr);
}

/* All of them, or those of one user. */
enum api_item api_each_reservation(struct api_call *call, size_t index)
{
    if (index >= call->api->seat_count) {
        return API_ITEMS_END;
    }
    const struct api_seat *seat = &call->api->seats[index];
    if (seat->reservation == 0 || (call->id.bytes != nullptr && !piece_is(call->id, seat->user))) {
        return API_ITEM_LEFT_OUT;
    }
    tell(call, seat);
    return API_ITEM;
}
