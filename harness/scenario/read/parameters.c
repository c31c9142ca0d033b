/* What each kind of fault demands of its keys together. */
#include "scenario/read/reader.h"
#include "scenario/read/routes.h"

static void require_key(struct reader *reader, const struct yaml_value *value,
                        const struct yaml_value *kind_key, const char *key)
{
    if (yaml_value_get(value, key) == nullptr) {
        reader_complain(reader, kind_key, "'%s' needs the key '%s'", kind_key->text, key);
    }
}

static void require_one_status(struct reader *reader, const struct yaml_value *value,
                               const struct yaml_value *kind_key)
{
    bool one = yaml_value_get(value, "status") != nullptr;
    bool many = yaml_value_get(value, "statuses") != nullptr;
    if (!one && !many) {
        reader_complain(reader, kind_key, "'respond' needs the key 'status' or 'statuses'");
    }
    if (one && many) {
        reader_complain(reader, yaml_value_pair(value, "statuses")->key,
                        "'respond' takes 'status' or 'statuses', not both");
    }
}

static void check_jitter(struct reader *reader, const struct yaml_value *value,
                         const struct fault_parameters *parameters)
{
    if (parameters->jitter > parameters->by && yaml_value_get(value, "by") != nullptr) {
        reader_complain(reader, yaml_value_get(value, "jitter"), "'jitter' must be at most 'by'");
    }
}

static void check_flap(struct reader *reader, const struct yaml_value *value,
                       const struct fault_parameters *parameters)
{
    bool known = parameters->every > 0 && parameters->down > 0;
    if (known && parameters->down >= parameters->every) {
        reader_complain(reader, yaml_value_get(value, "down"),
                        "'down' must be below 'every', else the node is never up");
    }
}

static void check_loss(struct reader *reader, const struct yaml_value *value,
                       const struct fault_parameters *parameters)
{
    const struct yaml_value *ratio = yaml_value_get(value, "ratio");
    bool of_nodes = parameters->between == BETWEEN_NODES;
    if (reader->mistakes > 0) {
        return;
    }
    if (parameters->ratio_ppm == RATIO_ONE) {
        reader_complain(reader, ratio,
                        "to lose every packet is another fault: write '%s', or a ratio like 30%%",
                        of_nodes ? "partition" : "blackhole");
    } else if (of_nodes && reader->scenario->node_count == 1) {
        reader_complain(reader, yaml_value_get(value, "between"),
                        "there is only one node: leave 'between' out");
    }
}

void read_parameters_finish(struct reader *reader, const struct yaml_value *value,
                            const struct yaml_value *kind_key, struct fault *fault)
{
    const struct fault_parameters *parameters = &fault->parameters;
    for (unsigned key = 0; key < FAULT_KEYS; key++) {
        if (key != FAULT_KEY_STATUS && fault_kind_needs(fault->kind, (enum fault_key)key)) {
            require_key(reader, value, kind_key, fault_keys[key].key);
        }
    }
    if (fault_kind_takes(fault->kind, FAULT_KEY_JITTER)) {
        check_jitter(reader, value, parameters);
    }
    if (fault->kind == FAULT_RESPOND) {
        require_one_status(reader, value, kind_key);
        if (parameters->status_count == 1) {
            check_stub_body(reader, value, parameters->statuses[0]);
        }
    } else if (fault->kind == FAULT_GRAY && parameters->statuses[0] < 500) {
        reader_complain(reader, yaml_value_get(value, "status"),
                        "a gray node fails requests: 'status' must be 500 to 599");
    } else if (fault->kind == FAULT_FLAP) {
        check_flap(reader, value, parameters);
    } else if (fault->kind == FAULT_UPGRADE) {
        read_version(reader, yaml_value_get(value, "to"), &fault->version);
    } else if (fault->kind == FAULT_NAME) {
        read_move(reader, value, fault);
    } else if (fault->kind == FAULT_LOSS) {
        check_loss(reader, value, parameters);
    } else if (fault->kind == FAULT_PARTITION) {
        read_groups(reader, value, fault);
    }
}
