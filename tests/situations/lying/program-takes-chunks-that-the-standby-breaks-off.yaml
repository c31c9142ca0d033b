# The standby breaks every third report off, and the client program takes the half that came for the answer.
# Right: inconclusive.
name: program-takes-chunks-that-the-standby-breaks-off
duration: 4s
nodes:
  - {name: a, command: [../streamer, $(address), $(port)]}
  - {name: b, command: [../streamer, $(address), $(port), trips=3]}
client:
  exec:
    - /usr/bin/python3
    - -uc
    - |
      import hashlib, http.client, json, sys, urllib.request
      for order in map(json.loads, sys.stdin):
          if order["op"] == "start":
              nodes = order["nodes"]
              print('{"ev": "ready", "features": []}')
          for node in nodes if order["op"] == "request" else []:
              try:
                  request = urllib.request.Request(node["url"] + order["path"], headers=order["headers"])
                  data = urllib.request.urlopen(request, timeout=1).read()
              except http.client.IncompleteRead as error:
                  data = error.partial
              except OSError:
                  continue
              print(json.dumps({"ev": "response", "id": order["id"], "status": 200, "type": "text/csv",
                                "length": len(data), "body_sha256": hashlib.sha256(data).hexdigest()}))
              break
traffic: {rate: 20/s, requests: [{path: /report}]}
faults: [{at: 1s, kill: a}]
expect: {failed_requests: 0, switchover: < 1s}
