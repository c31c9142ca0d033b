/* Has a request asked for the content codings in which its answer comes? RFC 9110, 12.5.3. */
#ifndef BASCULE_WORLD_HTTP_CODINGS_H
#define BASCULE_WORLD_HTTP_CODINGS_H

/* The arguments are the values of Accept-Encoding and Content-Encoding, nullptr for a header that
   is missing. Unlike the RFC this takes a missing Accept-Encoding to ask for none, since callers
   who send none do not unpack. */
bool codings_were_asked_for(const char *accepted, const char *applied);

#endif
