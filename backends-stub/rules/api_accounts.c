/* Accounts. An id follows from the login, and so does the role of whoever has not registered here:
   a person who logged in at one node is the same person at every other. Any password will do.
   What the answer to a login holds is a shape in api_routes.c. */
#include "backends-stub/rules/api_parts.h"

#include "base/text.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define USER     "USER"
#define PROVIDER "PROVIDER"
#define ADMIN    "ADMIN"

static const struct {
    const char *login;
    const char *name;
} founders[] = {
    {"provider", "Opera"}, {"provider2", "Cinema"}, {"provider3", "Stadium"},
    {"user", "User"},      {"admin", "Admin"},
};
#define FOUNDERS (sizeof founders / sizeof founders[0])

static const char *id_of(struct piece login, char id[static API_ID_MAX])
{
    uint64_t hash = piece_hash(login);

    (void)snprintf(id, API_ID_MAX, "%08" PRIx32 "-0000-4000-a000-%012" PRIx64, (uint32_t)hash,
                   hash >> 16);
    return id;
}

static bool begins_with(struct piece piece, const char *word)
{
    return piece.length >= strlen(word) && memcmp(piece.bytes, word, strlen(word)) == 0;
}

static const char *role_of(struct piece word)
{
    if (begins_with(word, "admin") || piece_is(word, ADMIN)) {
        return ADMIN;
    }
    return begins_with(word, "provider") || piece_is(word, PROVIDER) ? PROVIDER : USER;
}

void api_begin(struct api *api)
{
    for (size_t i = 0; i < FOUNDERS; i++) {
        struct api_account *account = &api->accounts[api->account_count++];

        (void)id_of(piece_of(founders[i].login), account->id);
        (void)snprintf(account->login, API_TEXT_MAX, "%s", founders[i].login);
        (void)snprintf(account->email, API_TEXT_MAX, "%s@example.com", founders[i].login);
        (void)snprintf(account->name, API_TEXT_MAX, "%s", founders[i].name);
        account->role = role_of(piece_of(account->login));
        if (api_is_provider(account)) {
            (void)snprintf(account->company, API_TEXT_MAX, "%s Lines", founders[i].name);
            api_vehicle_found(api, i, account);
        }
    }
}

/* The accounts that a node begins with are at home in any domain. */
static struct api_account *find(struct api *api, struct piece login)
{
    const char *sign = memchr(login.bytes, '@', login.length);
    struct piece local = {login.bytes,
                          sign != nullptr ? (size_t)(sign - login.bytes) : login.length};

    for (size_t i = 0; i < api->account_count; i++) {
        struct api_account *account = &api->accounts[i];

        if (piece_is(i < FOUNDERS ? local : login, account->login) ||
            piece_is(login, account->email)) {
            return account;
        }
    }
    return nullptr;
}

static void tell(struct api_call *call, const struct api_account *account)
{
    fact_text(&call->facts, "id", account->id);
    fact_text(&call->facts, "name", account->name);
    fact_text(&call->facts, "email", account->email);
    fact_text(&call->facts, "company", account->company);
    fact_text(&call->facts, "role", account->role);
}

static struct piece login_of(struct piece body, const char *otherwise)
{
    return member_text(body, "username", member_text(body, "email", piece_of(otherwise)));
}

void api_login(struct api_call *call)
{
    struct piece login = login_of(call->request.object, "user");
    const struct api_account *account = find(call->api, login);

    fact_piece(&call->facts, "login", login);
    if (account != nullptr) {
        tell(call, account);
        return;
    }
    fact_text(&call->facts, "id", id_of(login, call->made));
    fact_piece(&call->facts, "name", login);
    fact_text(&call->facts, "role", role_of(login));
}

/* Whoever registers again is logged in: that is what a request that is sent twice needs. */
void api_register(struct api_call *call)
{
    struct api *api = call->api;
    struct piece body = call->request.object;
    struct piece login = login_of(body, "");
    struct piece name = member_text(
        body, "fullName", member_text(body, "contactName", member_text(body, "name", login)));
    struct piece last_of_path = piece_of(strrchr(call->request.path, '/') + 1);
    struct api_account account = {.role = role_of(member_text(body, "role", last_of_path))};

    if (login.length == 0) {
        api_call_refuse(call, 400, "an account needs a username or an email");
    } else if (find(api, login) != nullptr) {
        api_login(call);
    } else if (api->account_count == API_ACCOUNTS_MAX) {
        api_call_refuse(call, 409, "this stub has no room for more accounts");
    } else if (API_KEEP(call, login, account.login) && API_KEEP(call, name, account.name) &&
               API_KEEP(call, member_text(body, "email", login), account.email) &&
               API_KEEP(call, member_text(body, "companyName", name), account.company)) {
        (void)id_of(login, account.id);
        api->accounts[api->account_count++] = account;
        api_login(call);
    }
}

enum api_item api_each_account(struct api_call *call, size_t index)
{
    if (index >= call->api->account_count) {
        return API_ITEMS_END;
    }
    tell(call, &call->api->accounts[index]);
    return API_ITEM;
}

bool api_is_provider(const struct api_account *account)
{
    return text_equal(account->role, PROVIDER);
}

enum api_item api_each_provider(struct api_call *call, size_t index)
{
    if (api_each_account(call, index) == API_ITEMS_END) {
        return API_ITEMS_END;
    }
    const struct api_account *account = &call->api->accounts[index];
    if (!api_is_provider(account)) {
        return API_ITEM_LEFT_OUT;
    }
    api_tell_seating(call, api_seating_of(call->api, account->id));
    return API_ITEM;
}

/* The index is a rank: so many accounts have more seats taken, or as many and are older. */
enum api_item api_each_top_provider(struct api_call *call, size_t index)
{
    const size_t count = call->api->account_count;
    size_t taken[API_ACCOUNTS_MAX];

    for (size_t i = 0; i < count; i++) {
        taken[i] = api_seating_of(call->api, call->api->accounts[i].id).taken;
    }
    for (size_t i = 0; i < count; i++) {
        size_t rank = 0;

        for (size_t k = 0; k < count; k++) {
            rank += taken[k] > taken[i] || (taken[k] == taken[i] && k < i);
        }
        if (rank == index) {
            return api_each_provider(call, i);
        }
    }
    return API_ITEMS_END;
}
