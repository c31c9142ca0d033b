#!/usr/bin/env python3
"""The usual loop over nodes around urllib3: keep to the last node that answered, else try the next.

Needs urllib3 (Debian: python3-urllib3). Options: connect_s, read_s (limits of an attempt), workers.
"""

import concurrent.futures
import hashlib
import json
import os
import sys
import threading
from typing import Any, Callable, Dict, List, Optional, Set, cast

import urllib3
from urllib3.exceptions import ConnectTimeoutError, HTTPError, NewConnectionError, ProtocolError, TimeoutError

Order = Dict[str, Any]

FEATURES = ["status", "switch", "telemetry"]
BODY_TOLD = 1024 * 1024  # bytes
TEXT_TOLD = 16 * 1024  # So much is told unasked, and bascule sees whether it breaks off or is binary.
lock = threading.Lock()


def say(**what: Any) -> None:
    line = json.dumps(what, separators=(",", ":")) + "\n"
    with lock:
        sys.stdout.write(line)
        sys.stdout.flush()


def reason_of(error: HTTPError) -> str:
    """In the words that reports explain."""
    if isinstance(error, NewConnectionError):
        refused = isinstance(error.__context__, ConnectionRefusedError)
        return "refused" if refused else str(error.__context__)
    if isinstance(error, ConnectTimeoutError):
        return "connect_timeout"
    if isinstance(error, TimeoutError):
        return "timeout"
    if isinstance(error, ProtocolError):
        return "reset" if str(error.args[0]).startswith("Connection aborted") else "truncated"
    return type(error).__name__


def told(answer: urllib3.HTTPResponse, order: Order) -> Dict[str, Any]:
    """What a `response` says of an answer."""
    data = cast(bytes, answer.data)
    what = {
        "status": answer.status,
        "length": len(data),
        "body_sha256": hashlib.sha256(data).hexdigest(),
        "type": answer.headers.get("Content-Type", ""),
        "encoding": answer.headers.get("Content-Encoding"),
        "location": answer.headers.get("Location", "" if 300 <= answer.status < 400 else None),
    }
    is_text = any(word in str(what["type"]).lower() for word in ("json", "text/", "xml", "javascript"))
    if order.get("want") == "body" or (is_text and len(data) <= TEXT_TOLD):
        what["body"] = data[:BODY_TOLD].decode(errors="replace")
    return what


class Client:
    def __init__(self, nodes: List[Dict[str, str]], options: Dict[str, Any]) -> None:
        self.nodes = nodes
        self.active = 0
        self.failed: Set[int] = set()  # but for telemetry nobody looks at it
        self.failures = [0] * len(nodes)
        self.moving = threading.Lock()
        workers = options.get("workers", 64)
        timeout = urllib3.Timeout(connect=options.get("connect_s", 1), read=options.get("read_s", 2))
        self.pools = urllib3.PoolManager(maxsize=workers, timeout=timeout, retries=False,
                                         ca_certs=os.environ.get("SSL_CERT_FILE"))
        self.workers = concurrent.futures.ThreadPoolExecutor(workers)

    def attempt(self, index: int, order: Order) -> urllib3.HTTPResponse:
        body = order.get("body")
        return self.pools.urlopen(
            order["method"],
            self.nodes[index]["url"] + order["path"],
            headers=order["headers"],
            body=None if body is None else body.encode(),
            redirect=False,
            decode_content="accept-encoding" in map(str.lower, order["headers"]),
        )

    def tell(self, index: int, why: Optional[str] = None) -> None:
        state = "failed" if index in self.failed else "healthy"
        say(ev="node", name=self.nodes[index]["name"], state=state, why=why, failures=self.failures[index])

    def move_from(self, index: int, why: str) -> None:
        """Only who fails on the node that is still the active one moves everybody on."""
        with self.moving:
            moves = self.active == index
            self.failures[index] += 1
            if moves:
                self.failed.add(index)
            self.tell(index, why)
            if moves:
                self.active = (index + 1) % len(self.nodes)
                self.trust(self.active)

    def trust(self, index: int) -> None:
        """The active node counts as healthy, whatever was before."""
        if index in self.failed:
            self.failed.remove(index)
            self.tell(index, "in use again")
        say(ev="active", name=self.nodes[index]["name"])

    def serve(self, order: Order) -> None:
        why, attempts = "no node", 0
        for attempts in range(1, len(self.nodes) + 1):
            index = self.active
            try:
                answer = self.attempt(index, order)
            except HTTPError as error:
                why = reason_of(error)
                self.move_from(index, why)
                continue
            name = self.nodes[index]["name"]
            say(ev="response", id=order["id"], node=name, attempts=attempts, **told(answer, order))
            return
        say(ev="error", id=order["id"], reason=why, attempts=attempts)

    def request(self, order: Order) -> None:
        self.workers.submit(self.serve, order)

    def switch(self, order: Order) -> None:
        names = [node["name"] for node in self.nodes]
        with self.moving:
            self.active = names.index(order["name"])
            say(ev="done", op="switch")
            self.trust(self.active)

    def status(self, _: Order) -> None:
        nodes = [
            {"name": node["name"], "state": "failed" if index in self.failed else "healthy"}
            for index, node in enumerate(self.nodes)
        ]
        say(ev="status", active=self.nodes[self.active]["name"], nodes=nodes)


def main() -> None:
    orders: Dict[str, Callable[[Order], None]] = {}
    for line in sys.stdin:
        order = json.loads(line)
        if order["op"] == "start":
            client = Client(order["nodes"], order.get("options", {}))
            orders = {"request": client.request, "switch": client.switch, "status": client.status}
            say(ev="ready", features=FEATURES)
        elif order["op"] == "stop":
            break
        elif order["op"] in orders:
            orders[order["op"]](order)
    sys.stdout.flush()


if __name__ == "__main__":
    main()
    os._exit(0)  # threads that still wait for a node must not hold up the end
