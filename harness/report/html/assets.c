/* Style sheet and script are copied into the program when it is built. */
#include "report/html/assets.h"

#include "base/check.h"

#include <openssl/evp.h>

#define BASE64_MAX 64 /* 32 bytes are 44 characters */

static const unsigned char embedded_style[] = {
#embed "html.css" suffix(, 0)
};
static const unsigned char embedded_script[] = {
#embed "html.js" suffix(, 0)
};

const char *html_style(size_t *ret_length)
{
    *ret_length = sizeof embedded_style - 1;
    return (const char *)embedded_style;
}

const char *html_script(size_t *ret_length)
{
    *ret_length = sizeof embedded_script - 1;
    return (const char *)embedded_script;
}

const char *html_script_hash(struct arena *arena)
{
    unsigned char digest[EVP_MAX_MD_SIZE];
    unsigned char base64[BASE64_MAX];
    unsigned count = 0;
    size_t length;
    const char *script = html_script(&length);

    CHECK(EVP_Digest(script, length, digest, &count, EVP_sha256(), nullptr) == 1);
    CHECK(count == 32);
    (void)EVP_EncodeBlock(base64, digest, (int)count);
    return arena_printf(arena, "sha256-%s", (const char *)base64);
}
