# Redis without persistence is killed twice; all earlier writes are gone.
# Right: fail.
name: redis-flaps
duration: 6s
nodes:
  - {name: app, command: [../shop, $(address), $(port), "$(address.redis):$(port.redis)"]}
services:
  - name: redis
    port: 6379
    may_end: true
    command: [sh, -c, 'mkdir -p $DIR; exec redis-server --port $PORT --dir $DIR ']
    env: {PORT: $(port), DIR: $(dir)/$(name)}
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 1s..2s, for: 3s, flap: redis, every: 1500ms, down: 300ms}]
expect: {lost: 0, downtime: < 3s}
