#!/usr/bin/env python3
"""Measures how far the model's API agrees with a real kube-apiserver.

It sends random requests about every kind that is served to the real server, and lets
`conformance agreement` send them to the model and compare. The variable MAQUETA_REAL names the
folder of etcd and kube-apiserver.
"""

import argparse
import gzip
import json
import random
import subprocess
import sys
import tempfile
from pathlib import Path

from api_changes import Changer, Schemas
from api_samples import KITE_DEFINITION, KITE_SCHEMA, SAMPLES
from api_stories import JSON, Recorder, Resource, Story
from api_workload_samples import Tree
from control_plane import Client, control_plane

# A limit or a quota that a story stores must not meet the pods of the next story.
NAMESPACE, NAMESPACE_OF_LIMITS = "random", "limited"
REQUESTS_IN_A_STORY = 15


def set_scenery(recorder: Recorder) -> None:
    for name in (NAMESPACE, NAMESPACE_OF_LIMITS):
        recorder.ask("POST", "/api/v1/namespaces", {"metadata": {"name": name}}, JSON)
    # No controller runs that would make it.
    account = {"metadata": {"name": "default"}}
    recorder.ask("POST", f"/api/v1/namespaces/{NAMESPACE}/serviceaccounts", account, JSON)
    definitions = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
    recorder.ask("POST", definitions, KITE_DEFINITION, JSON)
    recorder.wait_until_settled(f"{definitions}/{KITE_DEFINITION['metadata']['name']}")


def root_of(api_version: str) -> str:
    return f"/apis/{api_version}" if "/" in api_version else f"/api/{api_version}"


def served_resources(real: Client) -> dict[tuple[str, str], Resource]:
    """Gives all that can be created, by apiVersion and kind."""
    groups = real.ask("GET", "/apis").body["groups"]
    served = {}
    for version in ["v1", *(v["groupVersion"] for group in groups for v in group["versions"])]:
        listed = real.ask("GET", root_of(version)).body["resources"]
        for each in listed:
            name, kind = each["name"], each["kind"]
            if "/" in name or "create" not in each["verbs"]:
                continue
            home = NAMESPACE_OF_LIMITS if kind in ("LimitRange", "ResourceQuota") else NAMESPACE
            scope = f"/namespaces/{home}" if each["namespaced"] else ""
            below = [other["name"].partition("/") for other in listed]
            served[version, kind] = Resource(
                collection=f"{root_of(version)}{scope}/{name}",
                stored="get" in each["verbs"],
                subresources=frozenset(sub for parent, _, sub in below if parent == name),
            )
    return served


def read_schemas(real: Client, versions: set[str]) -> Schemas:
    by_name: dict[str, Tree] = {}
    for version in sorted(versions - {"toys.example/v1"}):
        by_name |= real.ask("GET", f"/openapi/v3{root_of(version)}").body["components"]["schemas"]
    # The server publishes the schema of a definition only after a while.
    metadata = {"$ref": "/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta"}
    by_name["Kite"] = {
        "properties": KITE_SCHEMA["properties"] | {"metadata": metadata},
        "x-kubernetes-group-version-kind": [
            {"group": "toys.example", "version": "v1", "kind": "Kite"}
        ],
    }
    return Schemas(by_name, SAMPLES)


def record(real: Client, seed: int, rounds: int, kinds: list[str]) -> list[Tree]:
    recorder = Recorder(real)
    set_scenery(recorder)
    served = served_resources(real)
    if missing := served.keys() - {(each["apiVersion"], each["kind"]) for each in SAMPLES}:
        sys.exit(f"api_samples.py has no sample of {sorted(missing)}.")
    schemas = read_schemas(real, {version for version, _ in served})
    for number, sample in enumerate(SAMPLES * rounds):
        if kinds and sample["kind"] not in kinds:
            continue
        recorder.story = f"s{seed}-{number}"
        named = json.loads(json.dumps(sample).replace("NAME", recorder.story))
        changer = Changer(schemas, random.Random(recorder.story))
        resource = served[sample["apiVersion"], sample["kind"]]
        Story(recorder, changer, resource, named).play(REQUESTS_IN_A_STORY)
    return recorder.rows


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("conformance", help="the program, which lies beside maqueta")
    parser.add_argument("--seed", type=int, default=random.randrange(1_000_000))
    parser.add_argument("--rounds", type=int, default=3, help="the stories of each sample")
    parser.add_argument("--kind", action="append", default=[], help="leaves out the other kinds")
    parser.add_argument("--save", type=Path, help="keeps the rows in this file (.jsonl.gz)")
    options = parser.parse_args()
    with control_plane() as plane:
        print(f"The seed is {options.seed}.", flush=True)
        rows = record(plane.client(), options.seed, options.rounds, options.kind)
    text = "".join(json.dumps(row, separators=(",", ":")) + "\n" for row in rows)
    with tempfile.TemporaryDirectory() as folder:
        file = options.save or Path(folder) / "rows.jsonl.gz"
        file.write_bytes(gzip.compress(text.encode(), mtime=0))
        return subprocess.run([options.conformance, "agreement", file], check=False).returncode


if __name__ == "__main__":
    sys.exit(main())
