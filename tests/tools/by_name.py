"""A client that knows only a name: python3 by_name.py once|again|idly|follows|lags|lags-back [CA].

It looks db.local up once, or for each attempt, and then keeps the last address if there is none. Its log has
each new answer. With `idly` it looks for each attempt, and keeps the first address all the same.
With a CA it speaks TLS. A stream stays where it was opened, but with `follows`. With `lags` it takes 12
events more at the first address; with `lags-back` at the second, and it tells whose they are.
"""

import http.client
import json
import socket
import ssl
import sys
import threading

NAME = "db.local"
answers = [socket.gethostbyname(NAME)]
print(answers[0], file=sys.stderr)
tls = ssl.create_default_context(cafile=sys.argv[2]) if sys.argv[2:] else None


def address():
    if sys.argv[1] != "once":
        try:
            found = socket.getaddrinfo(NAME.upper(), 8080)[0][4][0]
        except socket.gaierror as error:
            found = "nowhere" if error.errno == socket.EAI_NONAME else str(error)
        if found != answers[-1]:
            answers.append(found)
            print(found, file=sys.stderr)
    if sys.argv[1] == "idly":
        return answers[0]
    return next(found for found in reversed(answers) if found != "nowhere")


def ask(request):
    for _ in range(2):
        try:
            connection = http.client.HTTPConnection(NAME)
            plain = socket.create_connection((address(), 8080), 1)
            connection.sock = tls.wrap_socket(plain, server_hostname=NAME) if tls else plain
            connection.request(request["method"], request["path"], request.get("body"), request["headers"])
            return {"ev": "response", "status": connection.getresponse().status}
        except OSError as error:
            reason = type(error).__name__
    return {"ev": "error", "reason": reason}


def say(**line):
    sys.stdout.write(json.dumps(line) + "\n")
    sys.stdout.flush()


def listen(order):
    while True:
        place = address()
        is_first = place == answers[0]
        late = 12 if sys.argv[1] == ("lags" if is_first else "lags-back") else 0
        whose = {"node": "primary" if is_first else "backup-1"} if sys.argv[1] == "lags-back" else {}
        connection = http.client.HTTPConnection(place, 8080)
        connection.request("GET", order["path"], headers={"Accept": "text/event-stream"})
        for line in connection.getresponse():
            if line.startswith(b"id:"):
                say(ev="event", id=order["id"], event=line[3:].strip().decode(), **whose)
            if sys.argv[1] in ("follows", "lags", "lags-back") and address() != place:
                late -= line.startswith(b"id:")
                if late <= 0:
                    break


for order in map(json.loads, sys.stdin):
    if order["op"] == "start":
        say(ev="ready", features=["streams"])
    elif order["op"] == "request":
        say(id=order["id"], **ask(order))
    elif order["op"] == "stream":
        threading.Thread(target=listen, args=(order,), daemon=True).start()
