/* What the files api_*.c of this folder share, and the functions that the table of routes names. */
#ifndef BASCULE_STUB_RULES_API_PARTS_H
#define BASCULE_STUB_RULES_API_PARTS_H

#include "backends-stub/rules/api_call.h"
#include "backends-stub/rules/members.h"

/* Of ids that come in a path or a header: none of them needs escaping in JSON. */
#define API_ID_LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_."

/* Copies the text into the state, if there is one. Returns false after a refusal. */
bool api_keep(struct api_call *call, struct piece text, char *place, size_t capacity);
#define API_KEEP(call, text, array) api_keep((call), (text), (array), sizeof(array))

/* Returns who X-User-Id says is asking, or "". */
struct piece api_caller(const struct api_call *call);
bool api_is_provider(const struct api_account *account);
struct api_second *api_this_second(struct api *api);

/* Makes the vehicle that a provider begins with. */
void api_vehicle_found(struct api *api, size_t place, const struct api_account *provider);
void api_tell_seat(struct api_call *call, const struct api_seat *seat);

struct api_seating {
    size_t seats;
    size_t taken;
};
/* Counts in the published vehicles of that provider; nullptr: of all. */
struct api_seating api_seating_of(const struct api *api, const char *provider);
void api_tell_seating(struct api_call *call, struct api_seating seating);

extern const char api_shape_without_seat[];

/* api_accounts.c */
void api_login(struct api_call *call);
void api_register(struct api_call *call);
enum api_item api_each_account(struct api_call *call, size_t index);
enum api_item api_each_provider(struct api_call *call, size_t index);
enum api_item api_each_top_provider(struct api_call *call, size_t index);

/* api_vehicles.c */
void api_vehicle_add(struct api_call *call);
void api_vehicle_show(struct api_call *call);
void api_vehicle_change(struct api_call *call);
void api_vehicle_publish(struct api_call *call);
void api_vehicle_unpublish(struct api_call *call);
void api_vehicle_delete(struct api_call *call);
enum api_item api_each_vehicle(struct api_call *call, size_t index);
void api_seat_add(struct api_call *call);
enum api_item api_each_seat(struct api_call *call, size_t index);
enum api_item api_each_sample_seat(struct api_call *call, size_t index);

/* api_reservations.c */
void api_reserve(struct api_call *call);
void api_reserve_any(struct api_call *call);
void api_cancel_any(struct api_call *call);
void api_cancel(struct api_call *call);
void api_of_caller(struct api_call *call);
enum api_item api_each_reservation(struct api_call *call, size_t index);

/* api_values.c */
void api_value_write(struct api_call *call);
void api_value_read(struct api_call *call);

/* api_figures.c */
void api_raft(struct api_call *call);
void api_bookings(struct api_call *call);
void api_stats(struct api_call *call);
enum api_item api_each_second(struct api_call *call, size_t index);
enum api_item api_each_hour(struct api_call *call, size_t index);
enum api_item api_each_raft_point(struct api_call *call, size_t index);

#endif
