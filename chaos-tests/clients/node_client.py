"""Example client program for the built-in node. It needs Python 3.15.

For another product, replace Store. The rest implements the protocol in docs/reference/descriptor.md.
"""

import http.client
import json
import queue
import select
import sys
import threading
from concurrent.futures import ThreadPoolExecutor
from typing import Any

Answer = dict[str, Any]


class NotSent(Exception):
    """The request certainly did not reach the node."""


class Store:
    """Executes operations through the node's REST API. Put your product's client library here."""

    def __init__(self, region: str, nodes: list[str]) -> None:
        """Must not wait for the nodes, which may not be running yet."""
        self.nodes = nodes
        self.idle: list[queue.SimpleQueue[http.client.HTTPConnection]] = [queue.SimpleQueue() for _ in nodes]

    def status(self, node: int, seconds: float) -> Answer:
        response, body = self.ask(node, seconds, "GET", "/status")
        said = json.loads(body) if response.status == 200 else {}
        return {"is": "done", "leader": said.get("leader"), "term": said.get("current_term", 0)}

    def put(self, node: int, seconds: float, key: str, value: str) -> Answer:
        return self.written(*self.ask(node, seconds, "PUT", f"/kv/{key}", value))

    def put_if(self, node: int, seconds: float, key: str, version: int, value: str) -> Answer:
        return self.written(*self.ask(node, seconds, "PUT", f"/kv/{key}", value, {"If-Match": f'"{version}"'}))

    def get(self, node: int, seconds: float, key: str) -> Answer:
        response, body = self.ask(node, seconds, "GET", f"/kv/{key}")
        if response.status == 200:
            return {"is": "done", "value": body, "version": int(response.headers["ETag"].strip('"'))}
        return {"is": "absent"} if response.status == 404 else self.not_done(response)

    def written(self, response: http.client.HTTPResponse, body: str) -> Answer:
        if response.status in (200, 412):
            return {"is": "done" if response.status == 200 else "conflict", "version": json.loads(body).get("version", 0)}
        return self.not_done(response)

    def not_done(self, response: http.client.HTTPResponse) -> Answer:
        """The node documents which responses mean that nothing was written. All others are unknown."""
        if response.status in (307, 503):
            leader = int(response.headers.get("Longhaul-Leader", -1))
            return {"is": "not_leader", "leader": leader if leader >= 0 else None}
        return {"is": "refused" if 400 <= response.status < 500 else "unknown"}

    def ask(self, node: int, seconds: float, method: str, path: str, body: str | None = None,
            headers: dict[str, str] | None = None) -> tuple[http.client.HTTPResponse, str]:
        connection = self.connection(node, seconds)
        try:
            connection.request(method, path, body and body.encode(), headers or {})
            response = connection.getresponse()
            text = response.read().decode()
        except BaseException:
            connection.close()
            raise
        self.idle[node].put(connection)
        return response, text

    def connection(self, node: int, seconds: float) -> http.client.HTTPConnection:
        """Returns an open connection. A request sent on a closed one would have an unknown outcome."""
        while True:
            try:
                connection = self.idle[node].get_nowait()
            except queue.Empty:
                break
            if connection.sock and not select.select([connection.sock], [], [], 0)[0]:
                connection.sock.settimeout(seconds)
                return connection
            connection.close()
        connection = http.client.HTTPConnection(self.nodes[node], timeout=seconds)
        try:
            connection.connect()
        except OSError as refused:
            raise NotSent from refused
        return connection


def carry_out(store: Store, request: dict[str, Any]) -> Answer:
    """Reports the outcome as unknown if the node may have applied the request."""
    asked = request["do"]
    operation = {"status": store.status, "put": store.put, "put_if": store.put_if, "get": store.get}.get(asked)
    if operation is None:
        return {"is": "refused", "text": f"unsupported operation {asked}"}
    given = {name: request[name] for name in ("key", "value", "version") if name in request}
    try:
        return operation(request["node"], request["within"] / 1000, **given)
    except NotSent:
        return {"is": "not_leader" if asked.startswith("put") else "unknown"}
    except (OSError, http.client.HTTPException) as lost:
        print(asked, repr(lost), file=sys.stderr, flush=True)
        return {"is": "unknown"}


def main() -> None:
    printing = threading.Lock()
    answers, sys.stdout = sys.stdout, sys.stderr  # libraries may print to it

    def answer(request: dict[str, Any], said: Answer) -> None:
        with printing:
            print(json.dumps({"id": request["id"], **said}), file=answers, flush=True)

    start = json.loads(sys.stdin.readline())
    store = Store(start["region"], start["nodes"])
    answer(start, {"is": "done"})
    threads = ThreadPoolExecutor(64 * len(start["nodes"]))
    for line in sys.stdin:
        request = json.loads(line)
        if request["do"] == "echo":
            answer(request, {"is": "done"})
        else:
            threads.submit(lambda asked: answer(asked, carry_out(store, asked)), request)
    threads.shutdown(wait=False, cancel_futures=True)


main()
