/* What machine a report comes from. */
#ifndef BASCULE_REPORT_JSON_ENVIRONMENT_H
#define BASCULE_REPORT_JSON_ENVIRONMENT_H

#define ENVIRONMENT_TEXT_MAX 128

struct environment {
    char os[ENVIRONMENT_TEXT_MAX];     /* "Debian GNU/Linux 12 (bookworm)" */
    char kernel[ENVIRONMENT_TEXT_MAX]; /* "6.1.0-18-amd64" */
    unsigned cpus;                     /* that this process may use */
    const char *isolation;             /* "none", "namespaces" or "simulation" */
    struct json_t *images; /* of the containers of the scenario that is run; may be nullptr */
};

/* The machine of a simulation, which is the same everywhere. */
void environment_simulated(struct environment *ret);

/* What cannot be found out is "unknown"; cpus is then 1. */
void environment_read(struct environment *ret);

#endif
