# Redis keeps its data in a hidden folder, and comes back without it; all earlier writes are gone.
# Right: fail.
name: redis-hidden-folder-lost
duration: 6s
nodes:
  - {name: app, command: [../shop, $(address), $(port), "$(address.redis):$(port.redis)"]}
services:
  - name: redis
    port: 6379
    may_end: true
    command: [sh, -c, 'mkdir -p $DIR; exec redis-server --port $PORT --dir $DIR --appendonly yes --appenddirname .aof --pidfile $DIR/pid --logfile $DIR/log']
    env: {PORT: $(port), DIR: $(dir)/$(name)}
client: {profile: none}
traffic: {rate: 20/s, requests: [{method: POST, path: /docs, body: {id: $(request), seat: a}}]}
verify: {get: /docs/$(request), field: seat}
faults: [{at: 2s, restart: redis, data: lost}]
expect: {lost: 0, downtime: < 1s}
