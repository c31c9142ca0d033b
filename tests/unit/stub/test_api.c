/* The frontend's API as a page uses it: shapes, state, its bounds, and what another node knows. */
#include "backends-stub/api.h"
#include "backends-stub/rules/members.h"
#include "backends-stub/rules/stream.h"
#include "base/arena.h"
#include "ipc/shared_values.h"

#include "unit/test.h"

#include <jansson.h>
#include <stdlib.h>
#include <string.h>

#define VEHICLES  "/api/integrated/vehicles"
#define TEXT(...) arena_printf(&arena, __VA_ARGS__)

static struct arena arena;
static struct api first;
static struct api second;
static json_t *answers; /* keeps them until the test ends */

static int setup(void **state)
{
    (void)state;
    answers = json_array();
    first = (struct api){.name = "first", .wall_ms = INT64_C(1835443425000)};
    second = (struct api){.name = "second", .node = 1, .wall_ms = first.wall_ms};
    api_begin(&first);
    api_begin(&second);
    return 0;
}

static int teardown(void **state)
{
    (void)state;
    json_decref(answers);
    arena_done(&arena);
    return 0;
}

static json_t *parsed(struct api_answer answer)
{
    json_t *json = json_loadb(answer.body, answer.body_length, JSON_REJECT_DUPLICATES, nullptr);

    assert_non_null(json);
    assert_int_equal(json_array_append_new(answers, json), 0);
    free(answer.body);
    return json;
}

static json_t *ask(struct api *api, enum http_method method, const char *path, const char *body,
                   unsigned status)
{
    const struct api_request request = {
        .method = method, .path = path, .object = piece_of(body), .user = "me"};
    struct api_answer answer = api_execute(api, request, &(struct api_wish){});

    if (answer.status != status) {
        fail_msg("%s: %u %s", path, answer.status, answer.body);
    }
    return parsed(answer);
}

static json_t *get(const char *path)
{
    return ask(&first, METHOD_GET, path, nullptr, 200);
}

static json_t *post(const char *path, const char *body, unsigned status)
{
    return ask(&first, METHOD_POST, path, body, status);
}

static const char *text_of(const json_t *object, const char *key)
{
    assert_true(json_is_string(json_object_get(object, key)));
    return json_string_value(json_object_get(object, key));
}

static json_int_t number_of(const json_t *object, const char *key)
{
    assert_true(json_is_integer(json_object_get(object, key)));
    return json_integer_value(json_object_get(object, key));
}

static const char *wish_for(size_t seat)
{
    return TEXT("{\"seatId\":\"%s\"}", first.seats[seat].id);
}

/* Fills in the free part with something that is there. */
static const char *path_of(const struct api_route *route)
{
    const char *open = strchr(route->path, '{');
    const char *id = "0-0-1";

    if (open == nullptr) {
        return route->path;
    }
    if (strstr(route->path, "vehicles/") != nullptr) {
        id = first.vehicles[0].id;
    } else if (strstr(route->path, "byUser") != nullptr) {
        id = "me";
    } else if (strstr(open, "uuid") != nullptr || strstr(open, "vehicles") != nullptr) {
        id = first.accounts[0].id;
    }
    return TEXT("%.*s%s%s", (int)(open - route->path), route->path, id, strchr(open, '}') + 1);
}

TEST(every_row_is_reached_and_its_shape_is_json)
{
    struct api *usual = ARENA_NEW(&arena, struct api);

    post("/reservations/", wish_for(0), 201);
    first.name = TEXT("%0*d", CONTROL_NAME_MAX - 1, 0);
    first.value_capacity = 2;
    first.values = arena_alloc(&arena, shared_values_bytes(first.value_capacity));
    *usual = first;
    for (const struct api_route *route = api_routes; route->path != nullptr; route++) {
        first = *usual;
        const char *body =
            TEXT("{\"value\":1,\"email\":\"a@b\",\"seatId\":\"%s\",\"vehicleId\":\"%s\"}",
                 first.seats[1].id, first.vehicles[0].id);
        struct api_call call;

        api_call_run(&first,
                     (struct api_request){.method = route->method,
                                          .path = path_of(route),
                                          .object = piece_of(body),
                                          .user = "me"},
                     &call);
        assert_ptr_equal(call.route, route);
        if (api_route_is_stream(route)) {
            api_call_event(&first, route, UINT64_MAX - 1, &call);
            assert_true(api_call_body(&call, nullptr, 0) <
                        STREAM_BYTES_MAX - 200); /* counts grow */
            api_call_event(&first, route, 1, &call);
        }
        json_t *json = parsed(api_answer_of(&call));
        assert_true(json_array_size(json) + json_object_size(json) > 0);
    }
}

TEST(a_login_is_the_same_person_on_every_node)
{
    static const char *const logins[][2] = {{"admin@x.fr", "ADMIN"},
                                            {"provider", "PROVIDER"},
                                            {"provider-9", "PROVIDER"},
                                            {"zoé", "USER"}};

    for (size_t i = 0; i < sizeof logins / sizeof logins[0]; i++) {
        const char *body = TEXT("{\"email\":\"%s\"}", logins[i][0]);
        json_t *here = post("/api/auth/login", body, 200);
        json_t *there = ask(&second, METHOD_POST, "/api/auth/login", body, 200);

        assert_string_equal(text_of(here, "role"), logins[i][1]);
        assert_string_equal(text_of(here, "userId"), text_of(there, "userId"));
    }
}

TEST(who_registers_is_known_once_and_text_stays_text)
{
    static const char body[] = "{\"email\":\"z@x\",\"contactName\":\"l'<node> (\\\"\\u00e9\"}";

    post("/api/auth/register/provider", body, 201);
    post("/api/auth/register/provider", body, 201);
    post("/api/auth/register", "{}", 400);
    post("/api/auth/register", TEXT("{\"email\":\"%0101d\"}", 0), 400);
    json_t *session = post("/api/auth/login", "{\"email\":\"z@x\"}", 200);
    assert_string_equal(text_of(session, "role"), "PROVIDER");
    assert_string_equal(text_of(session, "userName"), "l'<node> (\"é");
    assert_int_equal(json_array_size(get("/api/providers")), 4);
}

TEST(a_seat_is_taken_listed_and_given_back)
{
    json_t *made = post("/reservations/", wish_for(8), 201);
    const char *path = TEXT("/reservations/%s", text_of(made, "id"));

    assert_string_equal(text_of(made, "createdAt"), "2028-02-29T13:23:45Z");
    post("/api/reservations", wish_for(8), 409);
    assert_true(json_equal(json_array_get(get("/reservations/byUser/me"), 0), made));
    assert_int_equal(json_array_size(get("/reservations/byUser/you")), 0);
    assert_string_equal(
        text_of(json_array_get(get("/api/admin/charts/top-providers"), 0), "providerId"),
        text_of(made, "providerId"));
    assert_int_equal(number_of(get("/api/admin/stats"), "availableSeats"), 23);
    assert_int_equal(number_of(get("/api/metrics/reservations/current"), "successRate"), 50);
    ask(&first, METHOD_DELETE, path, nullptr, 200);
    ask(&first, METHOD_DELETE, path, nullptr, 404);
    post("/api/reservations", wish_for(8), 201);
}

TEST(another_node_knows_the_first_seats_and_nothing_that_was_written)
{
    const char *vehicle = text_of(post(VEHICLES, "{}", 201), "id");
    const char *reservation = text_of(post("/reservations/", wish_for(0), 201), "id");

    ask(&second, METHOD_POST, VEHICLES, "{}", 201);
    ask(&second, METHOD_POST, "/reservations/", wish_for(0), 201);
    ask(&second, METHOD_POST, "/reservations/", wish_for(24), 404);
    ask(&second, METHOD_GET, TEXT(VEHICLES "/%s/seats", vehicle), nullptr, 404);
    ask(&second, METHOD_DELETE, TEXT("/reservations/%s", reservation), nullptr, 404);
}

TEST(a_caller_without_a_name_sees_all_reservations)
{
    const struct api_request nameless = {.method = METHOD_GET, .path = "/api/reservations/user"};

    post("/api/reservations", TEXT("{\"seatId\":\"%s\",\"userId\":\"you\"}", first.seats[0].id),
         201);
    assert_int_equal(json_array_size(get(nameless.path)), 0);
    assert_int_equal(json_array_size(parsed(api_execute(&first, nameless, &(struct api_wish){}))),
                     1);
}

TEST(traffic_neither_fails_nor_pushes_out_a_reservation)
{
    post("/api/reservations", wish_for(0), 201);
    for (int i = 0; i < API_SEATS_MAX; i++) {
        post("/api/reservations", "{\"seat\":\"A1\",\"seatId\":\"7\"}", 201);
    }
    assert_int_equal(json_array_size(get("/api/reservations/user")), 1);
}

TEST(a_vehicle_is_published_changed_and_deleted_with_its_reservations)
{
    const char *path =
        TEXT(VEHICLES "/%s",
             text_of(post(VEHICLES, "{\"name\":\"Bus\",\"capacity\":\"40\"}", 201), "id"));

    assert_int_equal(number_of(get("/api/admin/stats"), "totalSeats"), 24);
    post(TEXT("%s/publish", path), nullptr, 200);
    assert_int_equal(number_of(get("/api/admin/stats"), "totalSeats"), 64);
    post("/reservations/", wish_for(24), 201);
    ask(&first, METHOD_PUT, path, "{\"name\":\"Tram\",\"capacity\":-1}", 400);
    assert_string_equal(text_of(ask(&first, METHOD_PUT, path, "{\"capacity\":2}", 200), "name"),
                        "Bus");
    assert_int_equal(json_array_size(get(TEXT("%s/seats", path))), 2);
    assert_int_equal(json_array_size(get("/reservations/")), 1);
    ask(&first, METHOD_DELETE, path, nullptr, 200);
    assert_int_equal(json_array_size(get("/reservations/")), 0);
}

TEST(a_full_node_refuses_more)
{
    for (int i = 0; i < 5; i++) {
        post(VEHICLES, "{\"capacity\":100}", i < 4 ? 201 : 409);
    }
    for (int i = 3 + 4; i <= API_VEHICLES_MAX; i++) {
        post(VEHICLES, "{\"capacity\":1}", i < API_VEHICLES_MAX ? 201 : 409);
    }
    for (int i = 5; i <= API_ACCOUNTS_MAX; i++) {
        post("/api/auth/register", TEXT("{\"username\":\"u%d\"}", i),
             i < API_ACCOUNTS_MAX ? 201 : 409);
    }
    assert_int_equal(json_array_size(get("/api/admin/users")), API_ACCOUNTS_MAX);
}

TEST(a_reservation_moves_through_the_chart_and_out_of_it)
{
    post("/api/reservations", "{}", 201);
    for (size_t age = 0; age <= API_SECONDS; age++, first.wall_ms += 1000) {
        json_t *chart = get("/api/admin/charts/reservations-per-second");

        for (size_t i = 0; i < API_SECONDS; i++) {
            assert_int_equal(number_of(json_array_get(chart, i), "value"),
                             i + age == API_SECONDS - 1);
        }
    }
}

TEST(members_are_of_the_first_level_and_a_cut_text_has_none)
{
    static const char json[] =
        "{\"x\":\"a\", \"y\":[{\"a\":1},\"]\\\\\"],\"n\":-1e3, \"a\" : \"b\\\"\"}";

    assert_true(piece_is(member_scalar(piece_of(json), "a"), "\"b\\\"\""));
    assert_true(piece_is(member_scalar(piece_of(json), "n"), "-1e3"));
    assert_null(member_scalar(piece_of(json), "y").bytes);
    for (size_t length = 0; length < strlen(json) - 1; length++) {
        assert_null(member_scalar((struct piece){json, length}, "a").bytes);
    }
}

EACH_TEST(setup, teardown)
