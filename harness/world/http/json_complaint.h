/* Tells whether an object of JSON reports an error, as GraphQL and JSON-RPC do with status 200.
   It is given the members of the outermost object while they come. */
#ifndef BASCULE_WORLD_HTTP_JSON_COMPLAINT_H
#define BASCULE_WORLD_HTTP_JSON_COMPLAINT_H

#include <stdint.h>

/* All is zero before the first byte. */
struct json_complaint {
    char head[16];  /* how the present member begins, without blanks */
    uint8_t length; /* of that */
    bool is_open;   /* its next bytes may still tell */
    bool was_found;
};

void json_complaint_begin_member(struct json_complaint *complaint);
/* Takes the next byte of the member, from the quote before its name on, while `is_open`. */
void json_complaint_add(struct json_complaint *complaint, char byte);

#endif
