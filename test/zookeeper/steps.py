"""Runs one step for each line of its input, and prints the result, as Steps.java does."""
import json
import logging
import sys
import threading

from kazoo.client import KazooClient
from kazoo.exceptions import AuthFailedError, ConnectionClosedError, ZookeeperError
from kazoo.security import ACL, Id

logging.disable(logging.CRITICAL)
logins = json.loads(sys.argv[1])
hosts = zk = None


def connect(login=None):
    global zk
    if zk is not None:
        zk.stop()
    options = None
    if login is not None:
        user, password = logins[login]
        options = {"mechanism": "DIGEST-MD5", "username": user, "password": password}
    retry = {"max_tries": -1, "max_delay": 1}
    zk = KazooClient(hosts, 20, sasl_options=options, read_only=True, connection_retry=retry)
    connected = threading.Event()
    states = []
    zk.add_listener(lambda state: (states.append(zk.client_state), connected.set()))
    zk.start_async()
    connected.wait()
    try:
        zk.exists("/")
    except ConnectionClosedError:
        # kazoo closes after a refused login, and from then on no call names that reason.
        if "AUTH_FAILED" in states:
            raise AuthFailedError()
        raise


def run(step, *words):
    global hosts
    if step == "hosts":
        hosts = words[0]
    elif step in ("connect", "login"):
        connect(*words)
    elif step == "auth":
        zk.add_auth(*words)
    elif step == "create":
        zk.create(words[0], acl=[ACL(31, Id(words[1], "".join(words[2:])))])
    elif step == "ephemeral":
        zk.create("/e", ephemeral=True, sequence=True)
    elif step == "set":
        zk.set(words[0], b"")
    elif step == "acl":
        return " ".join(sorted(":".join(item.id) for item in zk.get_acls(words[0])[0]))
    elif step == "session":
        return zk.client_id[0]
    else:
        raise ValueError(step)
    return 0


for line in sys.stdin:
    try:
        print(run(*line.rstrip("\n").split("|")), flush=True)
    except ZookeeperError as error:
        print(error.code, flush=True)
