/* Tells whether a text of JSON breaks off, and whether a strict reader (RFC 8259) would refuse it.
   It reads the bytes while they come, so that no answer has to be kept for it. */
#ifndef BASCULE_WORLD_HTTP_JSON_SYNTAX_H
#define BASCULE_WORLD_HTTP_JSON_SYNTAX_H

#include "world/http/json_complaint.h"

#include <stddef.h>
#include <stdint.h>

/* All is zero before the first byte. */
struct json_syntax {
    uint64_t open;    /* so many objects and lists */
    uint64_t objects; /* a bit for each of them, the innermost last: it is an object */
    const char *word; /* what is still to come of `true`, `false`, `null` or `while(1);` */
    uint8_t state;
    char letter[4]; /* the bytes of a letter so far */
    uint8_t taken;  /* how many these are */
    uint8_t owed;   /* bytes of a letter, or digits of its escape */
    bool is_name;   /* the string is that of a member */
    bool skims;     /* from the first mistake on, or from the 65th open bracket */
    bool has_mistake;
    bool is_guarded;  /* something before it keeps pages from running it as a script */
    bool is_garbled;  /* by bytes that are foreign to JSON: NaN, a warning */
    bool has_bom;     /* a byte-order mark */
    bool has_several; /* another value follows the first */
    struct json_complaint complaint;
};

/* Returns whether an answer says that it is a whole text of JSON. The type may be nullptr. */
bool json_is_claimed(uint16_t status, const char *media_type);
/* Returns whether the type, which may be nullptr, is one like application/x-ndjson. */
bool json_allows_several(const char *media_type);
void json_syntax_add(struct json_syntax *syntax, const char *bytes, size_t length);
/* Returns a bit for each json_flaw so far. To break off is none. */
unsigned json_syntax_flaws(const struct json_syntax *syntax, bool allows_several);
/* Returns whether the bytes so far end within an object, a list or a string. */
bool json_syntax_is_unclosed(const struct json_syntax *syntax);
/* Returns whether the bytes so far are a guard, and nothing else. */
bool json_syntax_is_behind_guard(const struct json_syntax *syntax);

#endif
