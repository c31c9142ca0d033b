/* What a client program tells of an answer beside its status, as the journal has it: of what kind
   it is, where it leads, and whether its body is what the scenario calls right. What is not told
   stays unknown. */
#include "world/exec/client_parts.h"
#include "world/http/answer_body.h"

#include "base/text.h"
#include "world/http/answer_field.h"

#include <string.h>

#define HTTP_NO_CONTENT   204
#define HTTP_NOT_MODIFIED 304
/* A client cuts at a character, which has up to four bytes. */
#define IS_CUT_FROM       (EXEC_BODY_MAX - 3)

/* A decoder may drop a byte-order mark, or half a character. */
#define DECODING_LOSS_MAX 3

/* ---- its body ---- */

/* Returns the text of the body, or nullptr if it is not known. */
static const char *text_of(const struct exec_line *line)
{
    return line->body == nullptr && line->has_length && line->length == 0 ? "" : line->body;
}

/* If the end of a text is missing, what was not found may come in it. */
static enum body_judgement judge(struct answer_body *body, const struct exec_line *line)
{
    enum body_judgement judgement = answer_body_judge(body);
    bool may_be_cut =
        body->length >= IS_CUT_FROM || (line->has_length && line->length > EXEC_BODY_MAX);
    return judgement == BODY_WRONG && may_be_cut ? BODY_UNJUDGED : judgement;
}

/* The hashes of JSON that holds nothing are known, so that a client which tells only body_sha256 is
   understood as well. */
static bool is_hash_of_nothing(const struct exec_line *line)
{
    static const uint64_t hashes[] = {
        HASH_OF_NOTHING,                                            /* no byte */
        0x4f53cda18c2baa0c, 0x44136fa355b3678a, 0x74234e98afe7498f, /* [], {}, null */
        0x37517e5f3dc66819, 0xca3d163bab055381, 0x38e0b9de817f645c, /* and a line feed */
    };
    bool is_one = false;
    for (size_t i = 0; i < sizeof hashes / sizeof hashes[0]; i++) {
        is_one = is_one || (line->has_body_hash && line->body_hash == hashes[i]);
    }
    return is_one;
}

static bool may_have_body(const struct traffic_request *entry, uint16_t status)
{
    return entry->method != METHOD_HEAD && status != HTTP_NO_CONTENT && status != HTTP_NOT_MODIFIED;
}

static void add_body(struct answer_facts *facts, const struct exec_line *line,
                     const struct traffic_request *entry)
{
    struct answer_body body = {.right = nullptr};
    const char *text = text_of(line);
    bool is_hollow = is_hash_of_nothing(line);
    uint64_t length = line->length;
    if (text != nullptr) {
        answer_body_begin(&body, &entry->right);
        if (text[0] != '\0') {
            answer_body_add(&body, text, strlen(text));
        }
        is_hollow = answer_body_is_hollow(&body);
        length = line->has_length ? length : body.length;
        facts->body = judge(&body, line);
        /* Only its length shows that the client has told all of the body. */
        facts->is_unclosed = line->has_length && body.length < IS_CUT_FROM &&
                             line->length <= body.length + DECODING_LOSS_MAX &&
                             answer_body_is_unclosed(&body, line->http_status, facts->media_type);
        facts->shows_end = answer_body_shows_end(&body, line->http_status, facts->media_type);
        answer_body_tell_mistakes(&body, line->http_status, facts);
        answer_body_done(&body);
    }
    facts->length = length < UINT32_MAX ? (uint32_t)length : UINT32_MAX;
    if (line->type != nullptr && (line->has_length || text != nullptr)) {
        facts->flags |= ANSWER_TOLD;
    }
    if (is_hollow && may_have_body(entry, line->http_status)) {
        facts->flags |= ANSWER_HOLLOW;
    }
}

const char *exec_answer_field(struct exec_client *client, const struct exec_line *line)
{
    const char *field = exec_entry_of(client, line->id)->field;
    const char *text = text_of(line);
    return text == nullptr ? nullptr
                           : answer_field(client->settings.arena, text, strlen(text), field);
}

/* ---- where it leads ---- */

/* "http://host/path" and "//host/path", but not "/path?next=http://host/". */
static bool names_host(const char *location)
{
    return location[strcspn(location, ":/?#")] == ':' || text_has_prefix(location, "//");
}

/* A location without a host leads to another path of the same node. */
static void add_location(struct answer_facts *facts, const struct exec_client *client,
                         const struct exec_line *line, uint16_t node)
{
    if (line->location == nullptr || line->http_status < 300 || line->http_status >= 400) {
        return;
    }
    if (line->location[0] == '\0') {
        facts->flags |=
            answer_needs_location(line->http_status) ? ANSWER_LEADS_AWAY | ANSWER_LEADS_INWARD : 0;
    } else if (names_host(line->location)) {
        http_client_targets_follow(&client->targets, line->location, facts);
    } else if (node != NODE_NONE) {
        facts->leads_to = node & ANSWER_LEADS_TO_MASK;
        facts->flags |= ANSWER_LEADS_ON;
    }
    const struct traffic_request *entry = exec_entry_of(client, line->id);
    http_client_mark_circle(entry->path, scenario_header(entry, "Host"), node, line->location,
                            facts);
}

struct answer_facts exec_answer_facts(struct exec_client *client, const struct exec_line *line,
                                      uint16_t node)
{
    struct answer_facts facts = {
        .media_type = http_client_media_type(&client->media_types, line->type),
    };
    add_body(&facts, line, exec_entry_of(client, line->id));
    add_location(&facts, client, line, node);
    if (line->encoding != nullptr && line->encoding[0] != '\0' &&
        !text_equal_caseless(line->encoding, "identity")) {
        facts.flags |= ANSWER_ENCODED;
    }
    return facts;
}
