/* Lists of attempts. Each attempt is on one list at most. */
#ifndef BASCULE_WORLD_HTTP_CLIENT_LIST_H
#define BASCULE_WORLD_HTTP_CLIENT_LIST_H

struct http_client_attempt;

struct http_client_list {
    struct http_client_attempt *first;
    struct http_client_attempt *last;
};

/* Takes the attempt from the list that it is on, if any. */
void http_client_list_remove(struct http_client_attempt *attempt);
/* Behind `after`, nullptr: in front. */
void http_client_list_insert(struct http_client_list *list, struct http_client_attempt *after,
                             struct http_client_attempt *attempt);

#endif
