# The services of tests/unit/world/test_chosen.c. They are only read, and never brought up.
include: [{path: [common/compose.yaml]}]
services:
  bare: {image: api, command: null}
  full: {command: [a], entrypoint: b, user: c, working_dir: /, stop_signal: SIGTERM, environment: [A=1]}
  child: {extends: parent}
  parent: {user: c, extends: {file: common/compose.yaml, service: base}}
  optional: {env_file: [{path: none.env, required: false}]}
  missing: {env_file: none.env}
  variable: {env_file: [{path: "${STAGE}.env", required: false}]}
  circle: {extends: circle}
