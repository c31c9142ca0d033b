/* The files that the key `tls` names, read into a context of OpenSSL. */
#ifndef BASCULE_WORLD_TLS_FILES_H
#define BASCULE_WORLD_TLS_FILES_H

#include "base/arena.h"
#include "base/error.h"
#include "scenario/scenario.h"

#include <openssl/types.h>

/* Returns the context of a client that trusts `ca` and shows `cert`, or nullptr and a sentence with
   its place in the scenario. Relative paths begin in the folder. */
SSL_CTX *tls_files_read(struct arena *arena, const struct tls_settings *tls, const char *folder,
                        struct error *reterr);

/* Adds that sentence, if there is one. */
void tls_files_check(const struct tls_settings *tls, const char *folder,
                     struct diagnostics *diagnostics);

#endif
