/* The key `tls`, and whether the scenario has anything that it and "$(ca)" could be about. */
#include "scenario/own_writers.h"
#include "scenario/read/reader.h"
#include "scenario/section_keys.h"

static SETTING_READER(read_file)
{
    struct tls_file *file = target;
    read_text(reader, setting, value, &file->path);
    file->at = value->at;
}

static SETTING_READER(read_tls_verify)
{
    bool verifies = true;
    read_bool(reader, setting, value, &verifies);
    *(bool *)target = !verifies;
}

#define KEY(...) SETTING(struct tls_settings, __VA_ARGS__)

/* A row is a line. */
/* clang-format off */
const struct setting tls_keys[] = {
    KEY("ca", TEXT, ca, .read = read_file, .about = "a PEM file, from the scenario's folder: the certificates that are trusted; those of the system unless given"),
    KEY("cert", TEXT, cert, .read = read_file, .about = "a PEM file: the client certificate, and its chain"),
    KEY("key", TEXT, key, .read = read_file, .about = "a PEM file: its key, without a passphrase; in `cert` unless given"),
    KEY("verify", BOOL, trusts_anybody, .read = read_tls_verify, .write = write_tls_verify, .about = "with `false` any certificate is accepted, and the report says so"),
    {},
};
/* clang-format on */

void check_tls(struct reader *reader)
{
    const struct scenario *scenario = reader->scenario;
    const struct tls_settings *tls = &scenario->tls;
    if (reader->mistakes > 0) {
        return; /* the address that has https may be one of them */
    }
    if (tls->key.path != nullptr && tls->cert.path == nullptr) {
        reader_complain_at(reader, tls->key.at, "'key' needs its certificate: add 'cert: FILE'");
    }
    if (scenario_has_tls_stub(scenario)) {
        return;
    }
    if (reader->wants_ca != nullptr) {
        reader_complain(reader, reader->wants_ca,
                        "'$(ca)' is the CA of the stubs, but no node has 'stub: {tls: true}'");
    }
    bool says_something =
        tls->ca.path != nullptr || tls->cert.path != nullptr || tls->trusts_anybody;
    if (says_something && !scenario_has_tls_server(scenario)) {
        reader_complain_at(reader, key_place(reader->root, "tls"),
                           "'tls' has no effect, since no address begins with https://");
    }
}
