/* Vehicles and their seats. Those that a node begins with have the same ids on every node. The ids
   of later ones name the process that made them, so that no other takes them for its own. */
#include "backends-stub/rules/api_parts.h"

#include "base/text.h"

#include <stdio.h>

#define USUAL_CAPACITY 8
#define SEATS_A_ROW    4
#define CAPACITY_MAX   100

static void make_id(struct api *api, char id[static API_ID_MAX])
{
    bool is_common = api->requests == 0;

    (void)snprintf(id, API_ID_MAX, "%08x-%04x-4000-8000-%012x", (unsigned)++api->ids,
                   is_common ? 0U : api->node + 1U, is_common ? 0U : api->incarnation);
}

static const char *make_label(size_t index, char label[static API_ID_MAX])
{
    label[0] = (char)('A' + index / SEATS_A_ROW);
    label[1] = (char)('1' + index % SEATS_A_ROW);
    label[2] = '\0';
    return label;
}

/* Adds seats at the vehicle's end, or takes them from there with their reservations. */
static void resize(struct api *api, struct api_vehicle *vehicle, uint32_t capacity)
{
    const uint8_t place = (uint8_t)(vehicle - api->vehicles);
    size_t kept = 0;
    uint32_t own = 0;

    for (size_t i = 0; i < api->seat_count; i++) {
        if (api->seats[i].vehicle != place || own++ < capacity) {
            api->seats[kept++] = api->seats[i];
        }
    }
    for (; own < capacity; own++) {
        struct api_seat *seat = &api->seats[kept++];

        *seat = (struct api_seat){.vehicle = place};
        make_id(api, seat->id);
        (void)make_label(own, seat->label);
    }
    api->seat_count = kept;
    vehicle->capacity = capacity;
}

static bool has_room(struct api_call *call, const struct api_vehicle *vehicle, uint32_t capacity)
{
    if (capacity < 1 || capacity > CAPACITY_MAX) {
        api_call_refuse(call, 400, "the capacity of a vehicle is a number from 1 to 100");
        return false;
    }
    if (call->api->seat_count - vehicle->capacity + capacity > API_SEATS_MAX) {
        api_call_refuse(call, 409, "this stub has no room for more seats");
        return false;
    }
    return true;
}

/* ---- vehicles ---- */

void api_vehicle_found(struct api *api, size_t place, const struct api_account *provider)
{
    struct api_vehicle *vehicle = &api->vehicles[place];

    *vehicle = (struct api_vehicle){.make = "Stub", .model = "Minibus", .published = true};
    make_id(api, vehicle->id);
    (void)snprintf(vehicle->provider, API_ID_MAX, "%s", provider->id);
    (void)snprintf(vehicle->name, API_TEXT_MAX, "%.20s shuttle", provider->name);
    (void)snprintf(vehicle->plate, API_TEXT_MAX, "ST-%03zu-UB", place + 1);
    resize(api, vehicle, USUAL_CAPACITY);
}

/* Returns nullptr after a refusal. */
static struct api_vehicle *find(struct api_call *call, struct piece id)
{
    for (size_t i = 0; id.length > 0 && i < API_VEHICLES_MAX; i++) {
        if (piece_is(id, call->api->vehicles[i].id)) {
            return &call->api->vehicles[i];
        }
    }
    api_call_refuse(call, 404, "no such vehicle on this node");
    return nullptr;
}

static void tell(struct api_call *call, const struct api_vehicle *vehicle)
{
    fact_text(&call->facts, "id", vehicle->id);
    fact_text(&call->facts, "provider", vehicle->provider);
    fact_text(&call->facts, "name", vehicle->name);
    fact_text(&call->facts, "make", vehicle->make);
    fact_text(&call->facts, "model", vehicle->model);
    fact_text(&call->facts, "plate", vehicle->plate);
    fact_text(&call->facts, "published", vehicle->published ? "true" : "false");
    fact_number(&call->facts, "capacity", vehicle->capacity);
}

/* A form may send the number as a text. Returns 0 for what is no capacity. */
static uint32_t capacity_in(struct piece body, uint32_t otherwise)
{
    struct piece digits = member_text(body, "capacity", member_scalar(body, "capacity"));
    uint32_t capacity = 0;

    if (digits.bytes == nullptr) {
        return otherwise;
    }
    for (size_t i = 0; i < digits.length; i++) {
        if (digits.bytes[i] < '0' || digits.bytes[i] > '9' || capacity > CAPACITY_MAX) {
            return 0;
        }
        capacity = capacity * 10 + (uint32_t)(digits.bytes[i] - '0');
    }
    return capacity;
}

/* Takes over all that the request says of the vehicle, or refuses and changes nothing. */
static void describe(struct api_call *call, struct api_vehicle *vehicle)
{
    const struct piece body = call->request.object;
    const struct piece none = {};
    const struct piece published = member_scalar(body, "published");
    const bool is_new = vehicle->id[0] == '\0';
    uint32_t capacity = capacity_in(body, is_new ? USUAL_CAPACITY : vehicle->capacity);
    struct api_vehicle draft = *vehicle;

    if (!has_room(call, vehicle, capacity) ||
        !API_KEEP(call, member_text(body, "providerId", is_new ? api_caller(call) : none),
                  draft.provider) ||
        !API_KEEP(call, member_text(body, "name", none), draft.name) ||
        !API_KEEP(call, member_text(body, "make", none), draft.make) ||
        !API_KEEP(call, member_text(body, "model", none), draft.model) ||
        !API_KEEP(call, member_text(body, "licensePlate", none), draft.plate)) {
        return;
    }
    if (published.bytes != nullptr) {
        draft.published = piece_is(published, "true");
    }
    if (is_new) {
        make_id(call->api, draft.id);
    }
    *vehicle = draft;
    resize(call->api, vehicle, capacity);
    tell(call, vehicle);
}

void api_vehicle_add(struct api_call *call)
{
    for (size_t i = 0; i < API_VEHICLES_MAX; i++) {
        if (call->api->vehicles[i].id[0] == '\0') {
            describe(call, &call->api->vehicles[i]);
            return;
        }
    }
    api_call_refuse(call, 409, "this stub has no room for more vehicles");
}

void api_vehicle_show(struct api_call *call)
{
    const struct api_vehicle *vehicle = find(call, call->id);

    if (vehicle != nullptr) {
        tell(call, vehicle);
    }
}

void api_vehicle_change(struct api_call *call)
{
    struct api_vehicle *vehicle = find(call, call->id);

    if (vehicle != nullptr) {
        describe(call, vehicle);
    }
}

void api_vehicle_publish(struct api_call *call)
{
    call->request.object = piece_of("{\"published\":true}");
    api_vehicle_change(call);
}

void api_vehicle_unpublish(struct api_call *call)
{
    call->request.object = piece_of("{\"published\":false}");
    api_vehicle_change(call);
}

void api_vehicle_delete(struct api_call *call)
{
    struct api_vehicle *vehicle = find(call, call->id);

    if (vehicle != nullptr) {
        resize(call->api, vehicle, 0);
        *vehicle = (struct api_vehicle){};
    }
}

/* All of them, or those of the provider that the path names. */
enum api_item api_each_vehicle(struct api_call *call, size_t index)
{
    if (index >= API_VEHICLES_MAX) {
        return API_ITEMS_END;
    }
    const struct api_vehicle *vehicle = &call->api->vehicles[index];
    if (vehicle->id[0] == '\0' ||
        (call->id.bytes != nullptr && !piece_is(call->id, vehicle->provider))) {
        return API_ITEM_LEFT_OUT;
    }
    tell(call, vehicle);
    return API_ITEM;
}

/* ---- seats ---- */

void api_tell_seat(struct api_call *call, const struct api_seat *seat)
{
    fact_text(&call->facts, "seat", seat->id);
    fact_text(&call->facts, "label", seat->label);
    fact_text(&call->facts, "vehicle", call->api->vehicles[seat->vehicle].id);
    fact_text(&call->facts, "provider", call->api->vehicles[seat->vehicle].provider);
    fact_text(&call->facts, "available", seat->reservation == 0 ? "true" : "false");
    fact_text(&call->facts, "state", seat->reservation == 0 ? "AVAILABLE" : "RESERVED");
}

void api_seat_add(struct api_call *call)
{
    const struct piece body = call->request.object;
    struct api_vehicle *vehicle = find(call, member_text(body, "vehicleId", piece_of(nullptr)));

    if (vehicle == nullptr || !has_room(call, vehicle, vehicle->capacity + 1)) {
        return;
    }
    resize(call->api, vehicle, vehicle->capacity + 1);

    struct api_seat *seat = &call->api->seats[call->api->seat_count - 1];
    if (API_KEEP(call, member_text(body, "label", piece_of(nullptr)), seat->label)) {
        api_tell_seat(call, seat);
    } else {
        resize(call->api, vehicle, vehicle->capacity - 1);
    }
}

/* Those of the vehicle that the path names, or those that the provider it names has published. */
enum api_item api_each_seat(struct api_call *call, size_t index)
{
    if (index >= call->api->seat_count) {
        return API_ITEMS_END;
    }
    const struct api_seat *seat = &call->api->seats[index];
    const struct api_vehicle *vehicle = &call->api->vehicles[seat->vehicle];
    if (!piece_is(call->id, vehicle->id) &&
        !(vehicle->published && piece_is(call->id, vehicle->provider))) {
        return API_ITEM_LEFT_OUT;
    }
    api_tell_seat(call, seat);
    return API_ITEM;
}

enum api_item api_each_sample_seat(struct api_call *call, size_t index)
{
    fact_number(&call->facts, "number", index + 1);
    fact_text(&call->facts, "label", make_label(index, call->made));
    return index < USUAL_CAPACITY ? API_ITEM : API_ITEMS_END;
}

struct api_seating api_seating_of(const struct api *api, const char *provider)
{
    struct api_seating seating = {};

    for (size_t i = 0; i < api->seat_count; i++) {
        const struct api_vehicle *vehicle = &api->vehicles[api->seats[i].vehicle];

        if (vehicle->published &&
            (provider == nullptr || text_equal(provider, vehicle->provider))) {
            seating.seats++;
            seating.taken += api->seats[i].reservation != 0;
        }
    }
    return seating;
}

void api_tell_seating(struct api_call *call, struct api_seating seating)
{
    fact_number(&call->facts, "seats", seating.seats);
    fact_number(&call->facts, "taken", seating.taken);
    fact_number(&call->facts, "free", seating.seats - seating.taken);
}
