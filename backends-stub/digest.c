#include "backends-stub/digest.h"

#include "base/check.h"

#include <openssl/evp.h>
#include <stdlib.h>

/* The algorithm is looked up once, which costs more than the hash of a small body. */
static EVP_MD_CTX *context;
static EVP_MD *sha256;

static void release(void)
{
    EVP_MD_CTX_free(context);
    EVP_MD_free(sha256);
}

static void prepare(void)
{
    sha256 = EVP_MD_fetch(nullptr, "SHA256", nullptr);
    context = EVP_MD_CTX_new();
    CHECK(sha256 != nullptr && context != nullptr);
    CHECK(atexit(release) == 0);
}

uint64_t digest_first8(const void *data, size_t length)
{
    unsigned char digest[EVP_MAX_MD_SIZE];
    uint64_t first = 0;

    if (context == nullptr) {
        prepare();
    }
    CHECK(EVP_DigestInit_ex2(context, sha256, nullptr) == 1);
    CHECK(EVP_DigestUpdate(context, data, length) == 1);
    CHECK(EVP_DigestFinal_ex(context, digest, nullptr) == 1);
    for (size_t i = 0; i < sizeof first; i++) {
        first = first << 8 | digest[i];
    }
    return first;
}
