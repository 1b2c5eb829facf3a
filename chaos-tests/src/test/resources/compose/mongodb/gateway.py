"""An HTTP gateway beside each member. It logs the keys that MongoDB acknowledged, and those that it rolled back."""
import os
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import unquote

import bson
from pymongo import MongoClient, WriteConcern
from pymongo.errors import PyMongoError

HOSTS = ["mongo1:27017", "mongo2:27017", "mongo3:27017"]
member = MongoClient("localhost", directConnection=True, serverSelectionTimeoutMS=1000).admin
# These timeouts add up to less than Longhaul's, so that Longhaul sees every acknowledgement.
database = MongoClient(HOSTS, replicaSet="rs", w=1, retryWrites=False, retryReads=False, heartbeatFrequencyMS=1000,
                       serverSelectionTimeoutMS=500, connectTimeoutMS=1000, socketTimeoutMS=1500).test


def log(event, key):
    os.write(1, f"{event} {key}\n".encode())


def initiate():
    """Only mongo1 can win the first election, so the scenario knows the primary's region."""
    if "setName" not in member.command("hello"):
        members = [{"_id": n, "host": host, "priority": int(n == 0)} for n, host in enumerate(HOSTS)]
        member.command("replSetInitiate", {"_id": "rs", "members": members})


def allow_failover():
    config = member.command("replSetGetConfig")["config"]
    config["version"] += 1
    for each in config["members"]:
        each["priority"] = 1
    member.command("replSetReconfig", config)


def replicate():
    """Succeeds only when every member has finished its first sync or its rollback."""
    database.get_collection("sync", write_concern=WriteConcern(w=len(HOSTS), wtimeout=1000)).insert_one({})


def log_rollbacks():
    logged = set()
    while True:
        for file in Path("/data/db/rollback").glob("*/*.bson"):
            try:
                keys = {document["_id"] for document in bson.decode_all(file.read_bytes())}
            except bson.InvalidBSON:
                continue  # MongoDB is still writing the file.
            for key in keys - logged:
                log("rolled-back", key)
            logged |= keys
        time.sleep(0.2)


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def execute(self, key, value=None):
        if self.command == "GET":
            document = database.data.find_one({"_id": key})
            return (200, document["value"]) if document else (404, "")
        if self.command == "PUT":
            database.data.replace_one({"_id": key}, {"value": value}, upsert=True)
            log("acknowledged", key)
        else:
            {"initiate": initiate, "allow_failover": allow_failover, "replicate": replicate}[key]()
        return 200, ""

    def respond(self):
        try:
            status, text = self.execute(*map(unquote, self.path[1:].split("/")))
        except PyMongoError as error:
            status, text = 503, str(error)
        self.send_response_only(status)
        self.send_header("Content-Length", len(text.encode()))
        self.end_headers()
        self.wfile.write(text.encode())

    do_GET = do_PUT = do_POST = respond


threading.Thread(target=log_rollbacks, daemon=True).start()
ThreadingHTTPServer.request_queue_size = 128
ThreadingHTTPServer(("", 8080), Handler).serve_forever()
