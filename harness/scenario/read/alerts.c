/* Reads which program is told of alerts. Whether it exists is checked in
   cli/run/scenario_programs.c, since simulations do without it. */
#include "scenario/read/reader.h"
#include "scenario/section_keys.h"

/* A row is a line. */
/* clang-format off */
const struct setting alert_keys[] = {
    SETTING(struct alert_settings, "command", COMMAND, command, .required = true, .about = "a program and its arguments, never a line for a shell; it gets one line of JSON on its standard input"),
    {},
};
/* clang-format on */

void read_alerts(struct reader *reader, const struct yaml_value *value)
{
    static const struct section section = {.where = "'alerts'", .keys = alert_keys};
    if (value != nullptr) {
        (void)read_settings(reader, &section, value, &reader->scenario->alerts);
    }
}
