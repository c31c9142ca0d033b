/* Memory for objects that live equally long: it is given out piece by piece and freed all at
   once. */
#ifndef BASCULE_BASE_ARENA_H
#define BASCULE_BASE_ARENA_H

#include <stddef.h>

struct arena_chunk;

struct arena {
    struct arena_chunk *chunks; /* newest first */
    size_t used;                /* bytes handed out */
    size_t limit; /* hard cap in bytes; passing it, or malloc failing, is a CHECK failure */
};

/* limit 0 means "no cap". The arena starts empty and takes memory as needed. */
void arena_init(struct arena *arena, size_t limit);

/* Frees everything; the arena may be used again. Accepts an arena that is all zero. */
void arena_done(struct arena *arena);

/* Zeroed memory, aligned for any type, valid until arena_done. Never nullptr. */
void *arena_alloc(struct arena *arena, size_t size);

/* The same for count objects, the product checked for overflow. */
void *arena_array(struct arena *arena, size_t count, size_t size);

/* A NUL-terminated copy of length bytes. */
char *arena_copy(struct arena *arena, const char *text, size_t length);

/* To be used through ARENA_GROW. */
void *arena_grow(struct arena *arena, void *items, size_t count, size_t *capacity, size_t size);

[[gnu::format(printf, 2, 3)]]
char *arena_printf(struct arena *arena, const char *format, ...);

#define ARENA_NEW(arena, type)          ((type *)arena_alloc((arena), sizeof(type)))
#define ARENA_ARRAY(arena, type, count) ((type *)arena_array((arena), (count), sizeof(type)))

/* Makes room for one more item in an array that holds `count`: when it is full the items move to
   one of twice the size. An array begins as nullptr with capacity 0. */
#define ARENA_GROW(arena, items, count, capacity)                                                  \
    ((items) = arena_grow((arena), (items), (count), &(capacity), sizeof *(items)))

#endif
