/* One context of OpenSSL for the run, and its errors in plain words. */
#include "world/tls/client.h"

#include "base/check.h"
#include "ipc/loop.h"
#include "world/tls/files.h"

#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <string.h>

struct tls_refusal {
    struct tls_refusal *next;
    const char *cause; /* static */
    const char *text;
    uint16_t node;
};

struct tls_client {
    struct tls_client_settings settings;
    SSL_CTX *context;
    struct tls_refusal *told;
};

struct tls_client *tls_client_new(const struct tls_client_settings *settings, struct error *reterr)
{
    const struct tls_settings *tls = &settings->scenario->tls;
    SSL_CTX *context = tls_files_read(settings->arena, tls, settings->folder, reterr);
    if (context == nullptr) {
        return nullptr;
    }
    if (tls->ca.path == nullptr && !tls->trusts_anybody &&
        scenario_has_tls_server(settings->scenario)) {
        CHECK(SSL_CTX_set_default_verify_paths(context) == 1);
    }
    /* As with curl, what `ca` holds need not be a root. */
    CHECK(X509_STORE_set_flags(SSL_CTX_get_cert_store(context), X509_V_FLAG_PARTIAL_CHAIN) == 1);
    SSL_CTX_set_verify(context, tls->trusts_anybody ? SSL_VERIFY_NONE : SSL_VERIFY_PEER, nullptr);
    (void)SSL_CTX_set_mode(context,
                           SSL_MODE_ENABLE_PARTIAL_WRITE | SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
    struct tls_client *client = ARENA_NEW(settings->arena, struct tls_client);
    *client = (struct tls_client){.settings = *settings, .context = context};
    return client;
}

void tls_client_free(struct tls_client *client)
{
    if (client != nullptr) {
        SSL_CTX_free(client->context);
    }
}

int tls_client_trust(struct tls_client *client, const char *path, struct error *reterr)
{
    return SSL_CTX_load_verify_file(client->context, path) == 1
               ? 0
               : error_plain(reterr, "cannot read the certificate '%s'", path);
}

bool tls_client_verifies(const struct tls_client *client)
{
    return !client->settings.scenario->tls.trusts_anybody;
}

void tls_client_lend(const struct tls_client *client, SSL_CTX *context)
{
    X509 *certificate = SSL_CTX_get0_certificate(client->context);
    STACK_OF(X509) *chain = nullptr;
    CHECK(SSL_CTX_set1_verify_cert_store(context, SSL_CTX_get_cert_store(client->context)) == 1);
    if (certificate != nullptr) {
        CHECK(SSL_CTX_get0_chain_certs(client->context, &chain) == 1);
        CHECK(SSL_CTX_use_cert_and_key(context, certificate,
                                       SSL_CTX_get0_privatekey(client->context), chain, 1) == 1);
    }
}

static bool has_alternative_address(const X509 *certificate)
{
    GENERAL_NAMES *names = X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr);
    bool has_one = false;

    for (int i = 0; i < sk_GENERAL_NAME_num(names); i++) {
        has_one |= sk_GENERAL_NAME_value(names, i)->type == GEN_IPADD;
    }
    GENERAL_NAMES_free(names);
    return has_one;
}

/* OpenSSL turns to the common name unless there is an alternative name; curl does not even where
   there is only an address. */
static int check_name_as_curl(int is_valid, X509_STORE_CTX *check)
{
    X509 *certificate = X509_STORE_CTX_get0_cert(check);
    const char *host = X509_VERIFY_PARAM_get0_host(X509_STORE_CTX_get0_param(check), 0);

    if (is_valid == 1 && has_alternative_address(certificate) &&
        X509_check_host(certificate, host, 0, X509_CHECK_FLAG_NEVER_CHECK_SUBJECT, nullptr) != 1) {
        X509_STORE_CTX_set_error(check, X509_V_ERR_HOSTNAME_MISMATCH);
        return 0;
    }
    return is_valid;
}

SSL *tls_client_session(const struct tls_client *client, int fd, const char *host)
{
    static const unsigned char protocols[] = "\x08http/1.1"; /* as curl and browsers offer it */
    SSL *session = SSL_new(client->context);
    CHECK_MEMORY(session != nullptr && SSL_set_fd(session, fd) == 1);
    if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(session), host[0] == '[' ? "::1" : host) !=
        1) {
        char name[TLSEXT_MAXLEN_host_name + 1]; /* OpenSSL takes no constant text */
        (void)snprintf(name, sizeof name, "%s", host);
        CHECK(SSL_set1_host(session, name) == 1 && SSL_set_tlsext_host_name(session, name) == 1);
        SSL_set_hostflags(session, X509_CHECK_FLAG_NO_PARTIAL_WILDCARDS);
        SSL_set_verify(session, SSL_get_verify_mode(session), check_name_as_curl);
    }
    CHECK_MEMORY(SSL_set_alpn_protos(session, protocols, sizeof protocols - 1) == 0);
    SSL_set_connect_state(session);
    return session;
}

/* ---- why a handshake failed ---- */

static const char *advice_on_certificate(long verdict)
{
    switch (verdict) {
    case X509_V_ERR_DEPTH_ZERO_SELF_SIGNED_CERT:
    case X509_V_ERR_SELF_SIGNED_CERT_IN_CHAIN:
    case X509_V_ERR_UNABLE_TO_GET_ISSUER_CERT_LOCALLY:
    case X509_V_ERR_UNABLE_TO_VERIFY_LEAF_SIGNATURE:
        return "its certificate is signed by nobody who is trusted; 'ca' names who is";
    case X509_V_ERR_HOSTNAME_MISMATCH:
        return "its certificate is not for the host in its URL";
    default:
        return "its certificate is not valid";
    }
}

/* In TLS 1.3 a server turns a client down after that has sent its request, which nobody reads. */
static const char *advice_on_error(int reason, bool has_sent)
{
    switch (reason) {
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
        return "it wants a client certificate, which 'cert' and 'key' name";
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_REVOKED:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_SSLV3_ALERT_UNSUPPORTED_CERTIFICATE:
        return "it wants another client certificate";
    case SSL_R_UNEXPECTED_EOF_WHILE_READING:
        return nullptr;
    case SSL_R_WRONG_VERSION_NUMBER:
    case SSL_R_PACKET_LENGTH_TOO_LONG:
        return has_sent ? nullptr : "what came from it is not TLS";
    default:
        return has_sent ? nullptr : "the two sides did not agree";
    }
}

static const char *tell(struct tls_client *client, uint16_t node, const char *advice,
                        const char *cause)
{
    const struct tls_client_settings *settings = &client->settings;
    for (const struct tls_refusal *told = client->told; told != nullptr; told = told->next) {
        if (told->node == node && strcmp(told->cause, cause) == 0) {
            return told->text;
        }
    }
    struct tls_refusal *refusal = ARENA_NEW(settings->arena, struct tls_refusal);
    *refusal = (struct tls_refusal){
        .next = client->told,
        .cause = cause,
        .text = arena_printf(settings->arena, "%s (%s)", advice, cause),
        .node = node,
    };
    client->told = refusal;
    const struct world_event event = {
        .at = loop_clock(),
        .kind = WORLD_EVENT_HANDSHAKE_FAILED,
        .node = node,
        .handshake = {.why = refusal->text},
    };
    settings->report(settings->context, &event);
    return refusal->text;
}

const char *tls_client_refusal(struct tls_client *client, struct tls_ending ending)
{
    if (ending.verdict != X509_V_OK && tls_client_verifies(client)) {
        long verdict = ending.verdict == X509_V_ERR_IP_ADDRESS_MISMATCH
                           ? X509_V_ERR_HOSTNAME_MISMATCH
                           : ending.verdict;
        return tell(client, ending.node, advice_on_certificate(verdict),
                    X509_verify_cert_error_string(verdict));
    }
    const char *cause = ending.error != 0 ? ERR_reason_error_string(ending.error) : nullptr;
    const char *advice = advice_on_error(ERR_GET_REASON(ending.error), ending.has_sent);
    return cause != nullptr && advice != nullptr ? tell(client, ending.node, advice, cause)
                                                 : nullptr;
}
