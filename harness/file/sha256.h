/* SHA-256 of bytes in memory. */
#ifndef BASCULE_FILE_SHA256_H
#define BASCULE_FILE_SHA256_H

#include <stddef.h>
#include <stdint.h>

#define SHA256_HEX_MAX 65

/* Source: FIPS 180-4, by libcrypto. Returns buffer. */
const char *sha256_hex(const void *bytes, size_t length, char buffer[static SHA256_HEX_MAX]);
/* Its first 8 bytes, big-endian, by which journals know a body. */
uint64_t sha256_head(const void *bytes, size_t length);

#endif
