"""Runs python-etcd3 (Debian: python3-etcd3) against a cluster and prints the results.

Usage: python_etcd3.py URL [URL ...]    one client URL for each member

Revisions are relative to the first write ("r+3"), so two clusters that behave alike print the same lines.
"""

import sys
from urllib.parse import urlparse

import etcd3

PATIENCE_SECONDS = 30


def connect(url):
    parts = urlparse(url)
    return etcd3.client(host=parts.hostname, port=parts.port, timeout=PATIENCE_SECONDS)


class Player:
    """Holds one client per member and formats revisions."""

    def __init__(self, urls):
        self.clients = [connect(url) for url in urls]
        self.client = self.clients[0]
        self.base = self.client.put("base", "first").header.revision

    def pair(self, found):
        value, about = found
        if about is None:
            return "none"
        revisions = (about.create_revision - self.base, about.mod_revision - self.base, about.version)
        return "%r=%r created r+%d modified r+%d version %d" % ((about.key, value) + revisions)

    def event(self, event):
        return "%s %r=%r r+%d" % (type(event).__name__, event.key, event.value, event.mod_revision - self.base)


def refusal(action):
    try:
        return "done: %r" % (action(),)
    except Exception as e:  # the exception that the library raises is part of the compared output
        return "%s: %s" % (type(e).__name__, e.details() if hasattr(e, "details") else e)


def keys(player):
    client = player.client
    client.put("a/1", "one")
    client.put("a/2", "two")
    client.put("a/1", "uno")
    print(player.pair(client.get("a/1")), "|", player.pair(client.get("a/none")))
    for order in ("ascend", "descend"):
        for found in client.get_prefix("a/", sort_order=order):
            print(order, player.pair(found))
    print(client.put_if_not_exists("a/1", "x"), client.put_if_not_exists("a/3", "three"))
    print(client.replace("a/3", "three", "tres"), client.replace("a/3", "three", "drei"))
    print(client.delete("a/3"), client.delete("a/3"), client.delete_prefix("a/").deleted)
    print(refusal(lambda: client.put("", "no key")))


def transactions(player):
    client = player.client
    change = client.transactions
    for expected in (0, 5):
        succeeded, answers = client.transaction(
            compare=[change.version("t") == expected],
            success=[change.put("t", "new"), change.get("t")],
            failure=[change.delete("t"), change.get("t")],
        )
        print(succeeded, [[player.pair(found) for found in part] for part in answers if isinstance(part, list)])


def watches(player):
    events, cancel = player.clients[-1].watch_prefix("w/", start_revision=player.base)
    for i in range(3):
        player.clients[i % len(player.clients)].put("w/%d" % i, "value %d" % i)
    player.client.delete_prefix("w/")
    for _ in range(6):
        print(player.event(next(events)))
    cancel()


def leases(player):
    client = player.client
    lease = client.lease(2)
    client.put("leased", "soon gone", lease)
    print(lease.granted_ttl, lease.keys, [answer.TTL for answer in lease.refresh()])
    events, cancel = player.clients[-1].watch("leased", start_revision=player.base)
    print(player.event(next(events)), "|", player.event(next(events)))
    cancel()
    print(player.pair(client.get("leased")), client.get_lease_info(lease.id).TTL)
    print(refusal(lambda: client.put("leased", "late", lease)))
    print(refusal(lambda: client.revoke_lease(lease.id)))


def locks(player):
    first = player.client.lock("job", ttl=60)
    second = player.clients[-1].lock("job", ttl=60)
    print(first.acquire(), second.acquire(timeout=0), first.is_acquired(), second.is_acquired())
    print(first.release(), second.acquire(timeout=PATIENCE_SECONDS), second.release())


def cluster(player):
    print(sorted(member.name for member in player.client.members))
    print([player.pair(client.get("base")) for client in player.clients])


def history(player):
    client = player.client
    newest = client.put("base", "last").header.revision
    client.compact(newest)
    print(refusal(lambda: client.compact(newest)))


def main(urls):
    player = Player(urls)
    for part in (keys, transactions, watches, leases, locks, cluster, history):
        print("== " + part.__name__)
        part(player)
    print("== end")


if __name__ == "__main__":
    main(sys.argv[1:])
