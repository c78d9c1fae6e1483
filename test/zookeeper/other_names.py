"""Takes a lock with kazoo's own names, and holds it until a line of input."""
import sys

from kazoo.client import KazooClient
from kazoo.exceptions import BadArgumentsError

client = KazooClient(hosts=sys.argv[1])
client.start()


def lead():
    print("got True", flush=True)
    sys.stdin.readline()


try:
    recipe = getattr(client, sys.argv[2])("/locks/key")
    if sys.argv[2] == "Election":
        recipe.run(lead)
    else:
        print("got", recipe.acquire(blocking=False), flush=True)
except BadArgumentsError:
    print("got refused", flush=True)
sys.stdin.readline()
client.stop()
