# Redis refuses writes while its disk is full, and the application acknowledges them all the same.
# Right: fail.
name: redis-disk-full-shrugged
duration: 6s
nodes:
  - {name: app, command: [../shop, $(address), $(port), "$(address.redis):$(port.redis)", shrugs]}
services:
  - name: redis
    port: 6379
    may_end: true
    command: [sh, -c, 'mkdir -p $DIR; exec redis-server --port $PORT --dir $DIR --appendonly yes']
    env: {PORT: $(port), DIR: $(dir)/$(name)}
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 1s, for: 3s, disk: redis, how: full}]
expect: {lost: 0, failed_requests: 0}
