/* Where something is asked: http[s]://HOST[:PORT][/PREFIX]. No other scheme is spoken. */
#include "base/text.h"
#include "scenario/read/reader.h"
#include "scenario/read/typed.h"
#include "scenario/read/units.h"

#include <arpa/inet.h>
#include <ctype.h>
#include <string.h>
#include <strings.h>

#define PORT_MAX       65535
#define PORT_HTTP      80
#define PORT_HTTPS     443
#define URL_BYTES_MAX  2000
#define HOST_BYTES_MAX 253

static const char loopback[] = "[::1]";
static const char expected[] = "a URL like http://127.0.0.1:8090";

static bool is_numeric(const char *host)
{
    struct in_addr address;
    return inet_pton(AF_INET, host, &address) == 1;
}

static bool is_host(const char *host)
{
    static const char alphabet[] = "abcdefghijklmnopqrstuvwxyz"
                                   "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                   "0123456789-.";
    size_t length = strlen(host);
    if (length == 0 || length > HOST_BYTES_MAX || strspn(host, alphabet) != length ||
        strchr("-.", host[0]) != nullptr || strstr(host, "..") != nullptr) {
        return false;
    }
    bool digits = strspn(host, "0123456789.") == length;
    return !digits || is_numeric(host);
}

static bool is_prefix(const char *prefix)
{
    size_t length = strlen(prefix);
    for (size_t i = 0; i < length; i++) {
        if (prefix[i] <= ' ' || prefix[i] > '~' || strchr("?#$", prefix[i]) != nullptr) {
            return false;
        }
    }
    return true;
}

static bool take_port(const char *text, uint16_t *ret)
{
    int64_t port = 0;
    if (!units_parse_whole(text, &port) || port < 1 || port > PORT_MAX) {
        return false;
    }
    *ret = (uint16_t)port;
    return true;
}

static const char *lower(char *text)
{
    for (char *c = text; *c != '\0'; c++) {
        *c = (char)tolower((unsigned char)*c);
    }
    return text;
}

/* What follows the scheme, without a slash at its end. Returns what it should have been, nullptr if
   it is fine. */
static const char *parse(struct arena *arena, const char *rest, struct scenario_url *ret)
{
    size_t length = strcspn(rest, "/");
    const char *place = arena_copy(arena, rest, length);
    bool is_ipv6 = text_has_prefix(place, loopback);
    size_t host_length = is_ipv6 ? strlen(loopback) : strcspn(place, ":");
    ret->prefix = arena_copy(arena, rest + length, strlen(rest + length));
    ret->host = lower(arena_copy(arena, place, host_length));
    ret->port = ret->is_tls ? PORT_HTTPS : PORT_HTTP;
    if (place[0] == '[' && !is_ipv6) {
        return "a URL with a name or an IPv4 address, or with [::1]";
    }
    if (strchr(place, '@') != nullptr) {
        return "a URL without a user: a header says who asks";
    }
    if (!is_ipv6 && !is_host(ret->host)) {
        return expected;
    }
    if (place[host_length] == ':' && !take_port(place + host_length + 1, &ret->port)) {
        return "a URL with a port between 1 and 65535";
    }
    return is_prefix(ret->prefix) ? nullptr : "a URL without query and fragment, in ASCII";
}

static bool is_https(const char *text)
{
    const char *scheme = scenario_scheme(true);
    return strncasecmp(text, scheme, strlen(scheme)) == 0;
}

/* "localhost:8080" and "HTTP://..." with the scheme as it is written; nullptr if it is too long. */
static const char *with_scheme(struct arena *arena, const char *text)
{
    char plain[URL_BYTES_MAX + 1];
    if (!typed_tidy(text, plain, sizeof(plain))) {
        return nullptr;
    }
    const char *scheme = scenario_scheme(is_https(plain));
    bool has_scheme = strncasecmp(plain, scheme, strlen(scheme)) == 0;
    size_t host = strcspn(plain, ":/");
    bool has_port = plain[host] == ':' && isdigit((unsigned char)plain[host + 1]);
    bool is_bare = strstr(plain, "://") == nullptr && host > 0 &&
                   (has_port || text_has_prefix(plain, "localhost"));
    if (!has_scheme && !is_bare) {
        return arena_copy(arena, plain, strlen(plain));
    }
    return arena_printf(arena, "%s%s", scheme, plain + (has_scheme ? strlen(scheme) : 0));
}

SETTING_READER(read_url)
{
    struct scenario_url *url = target;
    struct scenario_url taken = {.at = value->at};
    const char *text =
        yaml_value_is_text(value) ? with_scheme(reader->arena, value->text) : nullptr;
    size_t length = text != nullptr ? strlen(text) : 0;
    if (length == 0 || length > URL_BYTES_MAX) {
        reader_mismatch(reader, value, setting->key, expected);
        return;
    }
    taken.is_tls = is_https(text);
    const char *scheme = scenario_scheme(taken.is_tls);
    if (!text_has_prefix(text, scheme)) {
        reader_mismatch(reader, value, setting->key, expected);
        return;
    }
    while (length > 0 && text[length - 1] == '/') {
        length--;
    }
    taken.text = arena_copy(reader->arena, text, length);
    const char *wanted = length > strlen(scheme)
                             ? parse(reader->arena, taken.text + strlen(scheme), &taken)
                             : expected;
    if (wanted != nullptr) {
        reader_mismatch(reader, value, setting->key, wanted);
        return;
    }
    *url = taken;
}
