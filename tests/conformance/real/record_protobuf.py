"""Records the protobuf of a real kube-apiserver for tests/api/protobuf_test.cpp.

    MAQUETA_REAL=FOLDER record_protobuf.py tests/data/api/protobuf.json.gz

`messages` has the field numbers from the descriptors that are compiled into the program, also for
types that are never stored. `objects` has one object of each stored kind with every field set, as
the server sends it in JSON and in protobuf. No such object is valid, so it goes straight into etcd.
"""

import base64
import gzip
import itertools
import json
import re
import subprocess
import sys
import zlib
from collections import defaultdict
from pathlib import Path
from typing import Any

from control_plane import ControlPlane, control_plane, real_programs

KEYS = {
    "nodes": "minions",
    "services": "services/specs",
    "endpoints": "services/endpoints",
    "ingresses": "ingress",
    "replicationcontrollers": "controllers",
}
# These two are stored as JSON, and the last is not stored.
LEFT_OUT = ("CustomResourceDefinition", "APIService", "ComponentStatus")
REPEATED = 3
counter = itertools.count(1)


def fields_of(message: bytes) -> dict[int, list[Any]]:
    rest = iter(message)

    def varint(byte: int) -> int:
        return byte if byte < 128 else byte - 128 + 128 * varint(next(rest))

    fields: dict[int, list[Any]] = defaultdict(list)
    for first in rest:
        tag = varint(first)
        value = varint(next(rest))
        fields[tag >> 3].append(bytes(itertools.islice(rest, value)) if tag & 7 == 2 else value)
    return fields


def messages_in(program: bytes) -> dict[str, Any]:
    """Gives [number, is repeated, type of message or ""] for each field (descriptor.proto)."""
    messages = {}
    for found in re.finditer(b"\x1f\x8b\x08\0\0\0\0\0\x02\xff", program):
        packed = program[found.start() : found.start() + 100_000]
        descriptor = zlib.decompressobj(31).decompress(packed)
        if not re.match(rb"..k8s\.io/[\w/-]+/v\d/generated", descriptor, re.DOTALL):
            continue
        file = fields_of(descriptor)
        pending = [(file[2][0].decode(), message) for message in file[4]]
        for scope, message in pending:
            parts = fields_of(message)
            name = f"{scope}.{parts[1][0].decode()}"
            pending += [(name, inner) for inner in parts[3]]
            messages[name] = {
                f[1][0].decode(): [f[3][0], f[4][0] == REPEATED, b"".join(f[6]).decode()[1:]]
                for f in map(fields_of, parts[2])
            }
    return messages


def filled(schema: Any, definitions: Any) -> Any:
    number = next(counter) % 59 + 1
    if reference := schema.get("$ref"):
        special = {
            "Quantity": str(number),
            "Time": f"2026-01-01T00:00:{number:02}Z",
            "MicroTime": f"2026-01-01T00:00:{number:02}.000001Z",
            "FieldsV1": {"f:spec": {}},
            "RawExtension": {"any": number},
        }
        return special.get(reference.split(".")[-1]) or filled(
            definitions[reference.split("/")[-1]], definitions
        )
    if "additionalProperties" in schema:
        return {"key": filled(schema["additionalProperties"], definitions)}
    if schema["type"] == "object":
        return {name: filled(part, definitions) for name, part in schema["properties"].items()}
    if schema["type"] == "array":
        return [filled(schema["items"], definitions)]
    # Four characters are also base64.
    return {"boolean": True, "integer": number, "string": f"tx{number:02}"}[schema["type"]]


def objects_of(plane: ControlPlane) -> list[Any]:
    client = plane.client()
    api = client.ask("GET", "/openapi/v2").body
    objects = []
    for path, verbs in api["paths"].items():
        get = verbs.get("get", {})
        if not path.endswith("/{name}") or get.get("x-kubernetes-action") != "get":
            continue
        about = get["x-kubernetes-group-version-kind"]
        if about["kind"] in LEFT_OUT:
            continue
        name = f"sample-{len(objects)}"
        ns = "default" if "{namespace}" in path else ""
        sample = filled(get["responses"]["200"]["schema"], api["definitions"])
        sample["apiVersion"] = f"{about['group']}/{about['version']}".lstrip("/")
        sample["kind"] = about["kind"]
        sample["metadata"] |= {"name": name, "namespace": ns}
        plural = path.split("/")[-2]
        key = "/".join(filter(None, ["/registry", KEYS.get(plural, plural), ns, name]))
        put = [str(real_programs() / "etcdctl"), "--endpoints", plane.etcd_address(), "put", key]
        subprocess.run(put, input=json.dumps(sample).encode(), check=True, capture_output=True)
        url = path.format(namespace=ns, name=name)
        answer = client.ask("GET", url)
        if answer.code != 200:
            raise RuntimeError(f"{url}: {answer.body}")
        body = client.fetch(url, "application/vnd.kubernetes.protobuf")
        objects.append({"json": answer.body, "protobuf": base64.b64encode(body).decode()})
    return objects


def main() -> None:
    messages = messages_in((real_programs() / "kube-apiserver").read_bytes())
    with control_plane("--enable-priority-and-fairness=false") as plane:
        text = json.dumps({"messages": messages, "objects": objects_of(plane)})
    Path(sys.argv[1]).write_bytes(gzip.compress(text.encode(), mtime=0))


if __name__ == "__main__":
    main()
