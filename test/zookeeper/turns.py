"""Takes turns under a lock that clients of copse and Curator share. Prints the token of each turn."""
import sys

from kazoo.client import KazooClient
from kazoo.recipe.lock import Lock


class SharedLock(Lock):
    _NODE_NAME = "-lock-"
    _EXCLUDE_NAMES = ["lock-"]


client = KazooClient(hosts=sys.argv[1], timeout=10.0)
client.start()
for _ in range(int(sys.argv[3])):
    lock = SharedLock(client, sys.argv[2], "kazoo")
    with lock:
        # Only the holder may read and write this.
        turn = int(client.get("/turn")[0]) + 1
        print(client.exists(f"{sys.argv[2]}/{lock.node}").czxid, turn, flush=True)
        client.set("/turn", str(turn).encode())
client.stop()
