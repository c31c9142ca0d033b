/* A doubly linked list, which its members know. */
#include "world/http/client_list.h"

#include "base/check.h"
#include "world/http/client_attempt.h"

#include <stddef.h>

void http_client_list_remove(struct http_client_attempt *attempt)
{
    struct http_client_list *list = attempt->list;
    if (list == nullptr) {
        return;
    }
    *(attempt->previous != nullptr ? &attempt->previous->next : &list->first) = attempt->next;
    *(attempt->next != nullptr ? &attempt->next->previous : &list->last) = attempt->previous;
    attempt->list = nullptr;
    attempt->next = nullptr;
    attempt->previous = nullptr;
}

void http_client_list_insert(struct http_client_list *list, struct http_client_attempt *after,
                             struct http_client_attempt *attempt)
{
    CHECK(attempt->list == nullptr);
    attempt->list = list;
    attempt->previous = after;
    attempt->next = after != nullptr ? after->next : list->first;
    *(after != nullptr ? &after->next : &list->first) = attempt;
    *(attempt->next != nullptr ? &attempt->next->previous : &list->last) = attempt;
}
