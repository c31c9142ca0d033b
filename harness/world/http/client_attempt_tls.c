/* What an attempt needs for HTTPS, and what libcurl tells of a handshake that failed. */
#include "base/check.h"
#include "world/http/client_attempt.h"
#include "world/tls/client.h"

#include <openssl/x509_vfy.h>
#include <stdlib.h>
#include <string.h>

#define SET(easy, option, value) CHECK(curl_easy_setopt((easy), (option), (value)) == CURLE_OK)

static CURLcode prepare_context(CURL *easy, void *context, void *tls)
{
    (void)easy;
    tls_client_lend(tls, context);
    return CURLE_OK;
}

void http_client_attempt_allow_tls(struct http_client_attempt *attempt)
{
    CURL *easy = attempt->easy;
    bool verifies = tls_client_verifies(attempt->ground->tls);

    attempt->complaint = arena_alloc(attempt->ground->arena, CURL_ERROR_SIZE);
    SET(easy, CURLOPT_ERRORBUFFER, attempt->complaint);
    SET(easy, CURLOPT_PROTOCOLS_STR, "http,https");
    SET(easy, CURLOPT_CAINFO, nullptr);
    SET(easy, CURLOPT_CAPATH, nullptr);
    SET(easy, CURLOPT_SSL_CTX_FUNCTION, prepare_context);
    SET(easy, CURLOPT_SSL_CTX_DATA, attempt->ground->tls);
    SET(easy, CURLOPT_SSL_VERIFYPEER, verifies ? 1L : 0L);
    SET(easy, CURLOPT_SSL_VERIFYHOST, verifies ? 2L : 0L);
    /* A resumed session would hide that a server has come back with a bad certificate. */
    SET(easy, CURLOPT_SSL_SESSIONID_CACHE, 0L);
}

/* libcurl gives OpenSSL's number only within its text: "error:0A00010B:SSL routines::...". */
static unsigned long error_in(const char *complaint)
{
    static const char mark[] = "error:0";
    const char *found = strstr(complaint, mark);
    return found != nullptr ? strtoul(found + strlen(mark), nullptr, 16) : 0;
}

const char *http_client_attempt_refusal(const struct http_client_attempt *attempt, CURLcode code)
{
    if (!attempt->target->place->is_tls || attempt->fd < 0 || attempt->header_bytes > 0) {
        return nullptr;
    }
    struct tls_ending ending = {
        .error = error_in(attempt->complaint),
        .node = attempt->what.node,
        .has_sent = attempt->sent,
    };
    if (code == CURLE_PEER_FAILED_VERIFICATION) {
        CHECK(curl_easy_getinfo(attempt->easy, CURLINFO_SSL_VERIFYRESULT, &ending.verdict) ==
              CURLE_OK);
        /* libcurl compares the names by itself, after OpenSSL was content. */
        if (ending.verdict == X509_V_OK || ending.verdict == X509_V_ERR_UNSPECIFIED) {
            ending.verdict = X509_V_ERR_HOSTNAME_MISMATCH;
        }
    }
    return tls_client_refusal(attempt->ground->tls, ending);
}
