#!/usr/bin/env python3
"""Measures how long a client waits for 500 ConfigMaps, from the model and from a kube-apiserver.

Both servers get the same objects and are asked in alternating pairs. Before each pair ten of
the objects change. The variable MAQUETA_REAL names the folder of etcd and kube-apiserver.
"""

import argparse
import base64
import contextlib
import json
import re
import statistics
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator
from pathlib import Path

from control_plane import Client, control_plane

COUNT = 500
AIM = 0.5
COLLECTION = "/api/v1/namespaces/listed/configmaps"
FORMS = {
    "objects": "application/json",
    "table": "application/json;as=Table;v=v1;g=meta.k8s.io",
}


@contextlib.contextmanager
def served_model(maqueta: str) -> Iterator[Client]:
    with tempfile.TemporaryDirectory() as folder:
        kubeconfig, authority = Path(folder) / "kubeconfig", Path(folder) / "authority.crt"
        command = [maqueta, "serve", "--port", "0", "--kubeconfig", str(kubeconfig)]
        with subprocess.Popen(command, stdout=subprocess.PIPE) as server:
            try:
                if server.stdout is None or not server.stdout.readline():
                    sys.exit("maqueta serve did not start.")
                fields = dict(re.findall(r'([\w-]+): "?([^\s"]+)', kubeconfig.read_text()))
                authority.write_bytes(base64.b64decode(fields["certificate-authority-data"]))
                yield Client(int(fields["server"].rpartition(":")[2]), fields["token"], authority)
            finally:
                server.terminate()


@contextlib.contextmanager
def real_server() -> Iterator[Client]:
    with control_plane() as plane:
        yield plane.client()


def write(client: Client, method: str, path: str, body: object) -> None:
    answer = client.ask(method, path, body)
    if answer.code >= 300:
        sys.exit(f"{method} {path} was refused: {answer.body}")


def config_map(number: int, turn: int) -> object:
    return {
        "metadata": {"name": f"settings-{number}", "labels": {"app": f"app-{number % 20}"}},
        "data": {"turn": str(turn), "settings.ini": "colour = blue\n" * 10},
    }


def milliseconds_of_list(client: Client, accept: str) -> float:
    began = time.perf_counter()
    body = client.fetch(COLLECTION, accept)
    taken = time.perf_counter() - began
    listed = json.loads(body)
    if len(listed.get("items", listed.get("rows", ()))) < COUNT:
        sys.exit(f"A list has fewer than {COUNT} ConfigMaps.")
    return taken * 1e3


def compare(model: Client, real: Client, form: str, pairs: int) -> float:
    """Prints the times of one form of list, and gives the median of the pairs' ratios."""
    taken: dict[Client, list[float]] = {model: [], real: []}
    for turn in range(pairs):
        for client in taken:
            for number in range(turn % 50, COUNT, 50):
                body = config_map(number, time.time_ns())
                write(client, "PUT", f"{COLLECTION}/settings-{number}", body)
        for client in (model, real) if turn % 2 == 0 else (real, model):
            taken[client].append(milliseconds_of_list(client, FORMS[form]))
    ratio = statistics.median(ours / theirs for ours, theirs in zip(taken[model], taken[real]))
    print(
        f"{form}: the model takes {statistics.median(taken[model]):.2f} ms and the other server "
        f"{statistics.median(taken[real]):.2f} ms, {ratio:.2f} times as long; "
        f"the first list took {taken[model][0]:.2f} and {taken[real][0]:.2f} ms"
    )
    return ratio


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("maqueta", help="the program")
    parser.add_argument("--pairs", type=int, default=15)
    parser.add_argument("--against", help="another build, which takes the real server's place")
    options = parser.parse_args()
    other = served_model(options.against) if options.against else real_server()
    with other as real, served_model(options.maqueta) as model:
        for client in (model, real):
            write(client, "POST", "/api/v1/namespaces", {"metadata": {"name": "listed"}})
            for number in range(COUNT):
                write(client, "POST", COLLECTION, config_map(number, 0))
        ratios = [compare(model, real, form, options.pairs) for form in FORMS]
    return 0 if options.against or max(ratios) <= AIM else 1


if __name__ == "__main__":
    sys.exit(main())
