/* Reads certificates and keys, and says what is wrong with them. */
#include "world/tls/files.h"

#include "base/check.h"
#include "base/utf8.h"
#include "file/input_file.h"

#include <errno.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <string.h>
#include <unistd.h>

/* These return what is wrong with the file, or nullptr. */

static const char *take_ca(SSL_CTX *context, const char *path)
{
    return SSL_CTX_load_verify_file(context, path) == 1 ? nullptr
                                                        : "holds no certificate in PEM form";
}

static const char *take_cert(SSL_CTX *context, const char *path)
{
    if (SSL_CTX_use_certificate_chain_file(context, path) == 1) {
        return nullptr;
    }
    return ERR_GET_LIB(ERR_peek_error()) == ERR_LIB_SSL
               ? "holds a certificate that is too weak for OpenSSL"
               : "holds no certificate in PEM form";
}

static const char *take_key(SSL_CTX *context, const char *path)
{
    char no_passphrase[] = ""; /* else OpenSSL asks at the terminal */
    BIO *file = BIO_new_file(path, "re");
    EVP_PKEY *key =
        file != nullptr ? PEM_read_bio_PrivateKey(file, nullptr, nullptr, no_passphrase) : nullptr;
    BIO_free(file);
    if (key == nullptr) {
        return "holds no private key in PEM form without a passphrase: 'key' has to name one";
    }
    bool fits =
        SSL_CTX_use_PrivateKey(context, key) == 1 && SSL_CTX_check_private_key(context) == 1;
    EVP_PKEY_free(key);
    return fits ? nullptr : "is not the key of the client certificate";
}

static const char *why_unreadable(struct arena *arena, const char *path)
{
    if (access(path, R_OK) < 0) {
        return arena_printf(arena, "cannot be read: %s", strerrordesc_np(errno));
    }
    return input_file_is_regular(path) ? nullptr : "is no regular file";
}

SSL_CTX *tls_files_read(struct arena *arena, const struct tls_settings *tls, const char *folder,
                        struct error *reterr)
{
    const struct {
        const struct tls_file *file;
        const char *(*take)(SSL_CTX *context, const char *path);
    } steps[] = {
        {&tls->ca, take_ca},
        {&tls->cert, take_cert},
        {tls->key.path != nullptr ? &tls->key : &tls->cert, take_key},
    };
    SSL_CTX *context = SSL_CTX_new(TLS_client_method());
    CHECK_MEMORY(context != nullptr);
    for (size_t i = 0; i < sizeof steps / sizeof steps[0]; i++) {
        const char *name = steps[i].file->path;
        if (name == nullptr) {
            continue;
        }
        const char *path = name[0] == '/' ? name : arena_printf(arena, "%s/%s", folder, name);
        const char *wrong = why_unreadable(arena, path);
        wrong = wrong != nullptr ? wrong : steps[i].take(context, path);
        ERR_clear_error();
        if (wrong != nullptr) {
            (void)error_at(reterr, steps[i].file->at, "'%s' %s", utf8_printable(arena, name),
                           wrong);
            SSL_CTX_free(context);
            return nullptr;
        }
    }
    return context;
}

void tls_files_check(const struct tls_settings *tls, const char *folder,
                     struct diagnostics *diagnostics)
{
    struct error error = {.text = ""};
    if (tls->ca.path != nullptr || tls->cert.path != nullptr) {
        SSL_CTX_free(tls_files_read(diagnostics->arena, tls, folder, &error));
    }
    if (error_is_set(&error)) {
        diagnostics_add(diagnostics, error.at, "%s", error.text);
    }
}
