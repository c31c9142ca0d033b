/* The body of an answer while it comes: how long it is, whether it says anything, and whether it
   holds what the scenario calls right. */
#ifndef BASCULE_WORLD_HTTP_ANSWER_BODY_H
#define BASCULE_WORLD_HTTP_ANSWER_BODY_H

#include "core/journal/journal.h"
#include "scenario/scenario.h"
#include "world/http/json_syntax.h"

#include <stddef.h>
#include <stdint.h>

#define ANSWER_BODY_KEPT_MAX 16777216 /* bytes; a longer one cannot be judged */

enum {
    ANSWER_BODY_SIGNS = 5, /* one more than `null` has */
};

/* All zero before the first use. */
struct answer_body {
    const struct right_answer *right; /* nullptr: nobody asks what it holds, and it is not kept */
    const char *field;                /* not nullptr: it is kept for a register */
    uint64_t length;
    char signs[ANSWER_BODY_SIGNS]; /* its first characters, blanks apart */
    uint8_t sign_count;
    bool ends_as_asked; /* once it is judged: with the text of `has`, and nowhere else holds it */
    bool is_binary;     /* by its first bytes */
    struct json_syntax syntax;
    char *kept;
    size_t kept_max; /* bytes that there is room for */
};

/* right nullptr, or without `has` and `field`: it will not be judged. */
void answer_body_begin(struct answer_body *body, const struct right_answer *right);
void answer_body_add(struct answer_body *body, const char *bytes, size_t length);
/* Returns whether the body is empty, or JSON that holds nothing: [], {} or null. Blanks do not
   count. */
bool answer_body_is_hollow(const struct answer_body *body);
/* Returns whether the answer calls itself JSON, and breaks off. */
bool answer_body_is_unclosed(const struct answer_body *body, uint16_t status,
                             const char *media_type);
/* Once it is judged: would it have shown if its end were missing? */
bool answer_body_shows_end(const struct answer_body *body, uint16_t status, const char *media_type);
/* Sets the facts that tell of its JSON, or of other text. They must have their media type. */
void answer_body_tell_mistakes(const struct answer_body *body, uint16_t status,
                               struct answer_facts *facts);
/* To be called once the body is complete. BODY_UNJUDGED: nothing was asked of it, or it is too
   long. */
enum body_judgement answer_body_judge(struct answer_body *body);
/* Frees what was kept. */
void answer_body_done(struct answer_body *body);

#endif
