/* CHECK: an assertion about our own code, which is never compiled out; users' input is never a
   reason for it. CHECK_MEMORY: what happens when there is no memory left. */
#ifndef BASCULE_BASE_CHECK_H
#define BASCULE_BASE_CHECK_H

/* Prints place and condition to stderr and aborts. Users' mistakes are `struct error`, never a
   CHECK. */
#define CHECK(condition)                                                                           \
    do {                                                                                           \
        if (!(condition)) {                                                                        \
            check_failed(__FILE__, __LINE__, #condition);                                          \
        }                                                                                          \
    } while (0)

/* The system gave no memory, which is nobody's mistake. Says "out of memory" on stderr and ends the
   process at once with MEMORY_STATUS; others see to what it started. */
#define CHECK_MEMORY(is_there)                                                                     \
    do {                                                                                           \
        if (!(is_there)) {                                                                         \
            check_memory_failed();                                                                 \
        }                                                                                          \
    } while (0)

/* The exit status of a run that cannot be judged: docs/guide.md. */
enum { MEMORY_STATUS = 3 };

[[noreturn]] void check_memory_failed(void);
[[noreturn]] void check_failed(const char *file, int line, const char *condition);

#endif
