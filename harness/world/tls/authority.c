/* Makes the keys and certificates of a run, with the extensions that strict clients demand. */
#include "world/tls/authority.h"

#include "base/check.h"
#include "file/atomic_file.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#define DAY_S      86400L
#define VALID_DAYS 30

struct identity {
    X509 *certificate;
    EVP_PKEY *key;
};

static struct identity identity_new(const char *name, long serial)
{
    X509 *certificate = X509_new();
    EVP_PKEY *key = EVP_PKEY_Q_keygen(nullptr, nullptr, "EC", "P-256");
    CHECK(certificate != nullptr && key != nullptr);
    CHECK(X509_set_version(certificate, X509_VERSION_3) == 1);
    CHECK(ASN1_INTEGER_set(X509_get_serialNumber(certificate), serial) == 1);
    CHECK(X509_gmtime_adj(X509_getm_notBefore(certificate), -DAY_S) != nullptr);
    CHECK(X509_gmtime_adj(X509_getm_notAfter(certificate), VALID_DAYS * DAY_S) != nullptr);
    CHECK(X509_NAME_add_entry_by_txt(X509_get_subject_name(certificate), "CN", MBSTRING_ASC,
                                     (const unsigned char *)name, -1, -1, 0) == 1);
    CHECK(X509_set_pubkey(certificate, key) == 1);
    return (struct identity){.certificate = certificate, .key = key};
}

static void identity_free(struct identity identity)
{
    X509_free(identity.certificate);
    EVP_PKEY_free(identity.key);
}

static void extend(struct identity subject, struct identity issuer, int kind, const char *value)
{
    X509V3_CTX context = {};
    X509V3_set_ctx(&context, issuer.certificate, subject.certificate, nullptr, nullptr, 0);
    X509_EXTENSION *extension = X509V3_EXT_nconf_nid(nullptr, &context, kind, value);
    CHECK(extension != nullptr && X509_add_ext(subject.certificate, extension, -1) == 1);
    X509_EXTENSION_free(extension);
}

static void sign(struct identity subject, struct identity issuer)
{
    CHECK(X509_set_issuer_name(subject.certificate, X509_get_subject_name(issuer.certificate)) ==
          1);
    extend(subject, issuer, NID_subject_key_identifier, "hash");
    extend(subject, issuer, NID_authority_key_identifier, "keyid:always");
    CHECK(X509_sign(subject.certificate, issuer.key, EVP_sha256()) > 0);
}

/* Nodes in networks of their own reach each other by their addresses there. */
static const char *names_of_stubs(struct arena *arena, const struct scenario *scenario,
                                  const struct node_places *places)
{
    const char *names = "DNS:localhost,IP:127.0.0.1";
    for (size_t i = 0; places->networks != nullptr && i < places->node_count; i++) {
        names = arena_printf(arena, "%s,IP:%s,IP:%s", names,
                             node_places_address_text(arena, places->seen[i].address),
                             node_places_address_text(arena, places->own[i].address));
    }
    for (size_t i = 0; i < scenario->host_count; i++) {
        names = arena_printf(arena, "%s,DNS:%s", names, scenario->hosts[i].name);
    }
    return names;
}

/* The key may be nullptr. */
static int write_pem(const char *path, const X509 *certificate, const EVP_PKEY *key,
                     struct error *reterr)
{
    char *bytes = nullptr;
    BIO *text = BIO_new(BIO_s_mem());
    CHECK(text != nullptr && PEM_write_bio_X509(text, certificate) == 1);
    CHECK(key == nullptr ||
          PEM_write_bio_PrivateKey(text, key, nullptr, nullptr, 0, nullptr, nullptr) == 1);
    long length = BIO_get_mem_data(text, &bytes);
    int status = atomic_file_put(path, bytes, (size_t)length, reterr);
    BIO_free(text);
    return status;
}

int tls_authority_write(struct arena *arena, const struct scenario *scenario,
                        const struct node_places *places, const char *folder, struct error *reterr)
{
    struct identity ca = identity_new("bascule, for one run", 1);
    extend(ca, ca, NID_basic_constraints, "critical,CA:TRUE");
    extend(ca, ca, NID_key_usage, "critical,keyCertSign");
    sign(ca, ca);

    struct identity stubs = identity_new("bascule-stub", 2);
    extend(stubs, ca, NID_ext_key_usage, "serverAuth");
    extend(stubs, ca, NID_subject_alt_name, names_of_stubs(arena, scenario, places));
    sign(stubs, ca);

    int status = write_pem(arena_printf(arena, "%s/" TLS_AUTHORITY_CA, folder), ca.certificate,
                           nullptr, reterr);
    if (status == 0) {
        status = write_pem(arena_printf(arena, "%s/" TLS_AUTHORITY_STUBS, folder),
                           stubs.certificate, stubs.key, reterr);
    }
    identity_free(stubs);
    identity_free(ca);
    return status;
}
