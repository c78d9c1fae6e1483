"""Runs the guide's lock class: tries the lock, then waits for it, and holds it until a line of input."""
import sys

import kazoo.recipe.lock
from kazoo.client import KazooClient

exec(sys.argv[2])
client = KazooClient(hosts=sys.argv[1])
client.start()
lock = SharedLock(client, "/locks/key")
print("tried", lock.acquire(blocking=False), flush=True)
with lock:
    print("holds", flush=True)
    sys.stdin.readline()
client.stop()
