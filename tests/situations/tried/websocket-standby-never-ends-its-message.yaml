# The standby sends only parts of a message that never ends.
# Right: fail.
name: websocket-standby-never-ends-its-message
duration: 5s
nodes:
  - {name: a, command: [../server, $(address), $(port)]}
  - name: b
    command:
      - ../scripted
      - $(address)
      - $(port)
      - import base64, hashlib
      - key = r.headers['Sec-WebSocket-Key'].encode() + b'258EAFA5-E914-47DA-95CA-C5AB0DC85B11'
      - r.wfile.write(b'HTTP/1.1 101 X\r\nUpgrade:websocket\r\nConnection:Upgrade\r\n')
      - r.wfile.write(b'Sec-WebSocket-Accept:' + base64.b64encode(hashlib.sha1(key).digest()) + b'\r\n\r\n')
      - for n in range(200):r.wfile.write((b'\x00' if n else b'\x01') + b'\x04tick'); sleep(0.05)
traffic: {rate: 0/s, streams: [{kind: websocket, path: /ws, interval: 50ms}]}
faults: [{at: 1s, kill: a}]
expect: {stream_gap: < 1s}
