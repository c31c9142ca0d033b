/* Arguments of a command, read by a table: options anywhere, operands in order. It refuses to
   guess: no abbreviations, and "did you mean" instead. */
#ifndef BASCULE_CLI_ARGUMENTS_OPTIONS_H
#define BASCULE_CLI_ARGUMENTS_OPTIONS_H

#include "base/arena.h"
#include "base/error.h"

#include <stddef.h>
#include <stdint.h>

/* The commands that have options. */
enum {
    OF_RUN = 1 << 0,
    OF_PLAN = 1 << 1,
    OF_SIMULATE = 1 << 2,
    OF_REPLAY = 1 << 3,
    OF_RENDER = 1 << 4,
    OF_COMPARE = 1 << 5,
    OF_HISTORY = 1 << 6,
    OF_MONITOR = 1 << 7,
    OF_WATCH = 1 << 8,
    OF_SURVEY = 1 << 9,
};

/* One option and all that is known of it. */
struct option {
    const char *name;  /* without the dashes */
    unsigned of;       /* the commands that take it */
    char letter;       /* 'o' for -o; 0: none */
    const char *value; /* "DIR"; nullptr: it takes none, or one of the words */
    const char *words; /* "auto|always|never": all that the value may be */
    uint64_t least;    /* of a number */
    uint64_t most;
    const char *help;  /* half a sentence */
    const char *usual; /* what it is unless given */
};

/* Ended by one without a name. */
extern const struct option option_rows[];

/* "DIR" or "auto|always|never"; nullptr if it takes no value. */
const char *option_takes(const struct option *option);

struct option_use {
    const struct option *option;
    const char *value; /* nullptr if it takes none */
};

struct options {
    const struct option *rows; /* what is understood: those of the command ... */
    unsigned command;          /* ... OF_..., given by the caller */
    struct option_use *uses;   /* in order */
    size_t use_count;
    const char **operands;
    size_t operand_count;
    size_t dashed_count; /* the last so many of them stood behind "--" */
    bool has_dashes;     /* even if nothing stood behind them */
    bool help;           /* --help or -h was among them; then nothing else was judged */
};

/* arguments: without the names of program and command. Understands --name value, --name=value, -o
   value, -ovalue and "--". Memory comes from the arena; strings stay the caller's. */
int options_parse(struct options *options, struct arena *arena, const char *const *arguments,
                  size_t count, struct error *reterr);

bool options_has(const struct options *options, const char *name);
/* Of the last use; nullptr if there is none. */
const char *options_value(const struct options *options, const char *name);
/* All values in order, in the arena. */
const char *const *options_values(const struct options *options, struct arena *arena,
                                  const char *name, size_t *ret_count);

/* The whole decimal number of the last use, within the limits of its row; *ret is left alone if
   there is none. */
int options_number(const struct options *options, const char *name, uint64_t *ret,
                   struct error *reterr);

/* A seed where none was given. Every JSON reader can read it, those that count in doubles too. */
uint64_t options_drawn_seed(void);

/* Which of its words the last use is; *ret is left alone if there is none. */
int options_word(const struct options *options, const char *name, unsigned *ret,
                 struct error *reterr);

/* The same of a list with commas, a bit for each word; 0 if there is none. */
int options_words(const struct options *options, const char *name, unsigned *ret,
                  struct error *reterr);

/* A ratio as in scenarios, "10%" or "0.1", in parts per million; *ret is left alone if there is
   none. A number above 1 is a percentage too ("10"), and what "1" may be is asked. */
int options_ratio(const struct options *options, const char *name, uint32_t most, uint32_t *ret,
                  struct error *reterr);

#endif
