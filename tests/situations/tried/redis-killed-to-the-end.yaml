# Redis without persistence is killed, and is to come back only after the traffic; all writes are gone.
# Right: inconclusive.
name: redis-killed-to-the-end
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
faults: [{at: 2s, for: 5s, kill: redis}]
expect: {lost: 0, successes: at least 35}
