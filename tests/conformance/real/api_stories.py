"""Plays stories on the real server, and writes them down as rows for `conformance`.

A story makes one object from a sample, sends random requests about it, and deletes it. Most
requests are dry runs. The others are stored, so that later ones meet an object with a past.
"""

import dataclasses
import http.client
import json
import re
import time
from collections.abc import Callable
from typing import Any

from api_changes import Changer
from api_patches import json_patch, merge_patch, strategic_patch
from api_workload_samples import Tree
from control_plane import Answer, Client

JSON = "application/json"
MERGE = "application/merge-patch+json"
APPLY = "application/apply-patch+yaml"

# Controllers inside the real API server write the status of these, a moment after each write.
_SETTLING = {"CustomResourceDefinition", "APIService", "FlowSchema"}

# What chance or the clock decides becomes a placeholder. The tests' own times lie in 2025.
_UID = r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}"
_BY_CHANCE = {
    "<uid>": re.compile(_UID),
    "<time>": re.compile(r"20(2[6-9]|[3-9]\d)-\d\d-\d\dT[\d:.]+Z"),
    "<address>": re.compile(r"10\.(9[6-9]|10\d|11[01])\.\d+\.\d+"),
    "<token volume>": re.compile(r"kube-api-access-\w{5}"),
}
_NODE_PORTS = ("nodePort", "healthCheckNodePort")


def _placeholder(field: str, value: Any) -> Any:
    if field == "resourceVersion" and isinstance(value, str) and len(value) < 9 and value.isdigit():
        return "<rv>"
    # A dry run gets ports that lie just above the range.
    if field in _NODE_PORTS and value in range(30000, 32800) and value != 30080:
        return "<port>"
    if isinstance(value, str):
        for name, pattern in _BY_CHANCE.items():
            value = pattern.sub(name, value)
    return value


def _mapped(
    value: Any, leaf: Callable[[str, Any, str], Any], field: str = "", pointer: str = ""
) -> Any:
    """Gives a copy in which `leaf` has replaced each value that is no list and no object."""
    if isinstance(value, dict):
        return {
            name: _mapped(member, leaf, name, f"{pointer}/{name.replace('/', '~1')}")
            for name, member in value.items()
        }
    if isinstance(value, list):
        return [_mapped(each, leaf, field, f"{pointer}/{i}") for i, each in enumerate(value)]
    return leaf(field, value, pointer)


@dataclasses.dataclass(frozen=True)
class Resource:
    collection: str  # This is its path.
    stored: bool
    subresources: frozenset[str]


class Recorder:
    """Asks the real server, and keeps the rows."""

    def __init__(self, real: Client) -> None:
        self.real = real
        self.rows: list[Tree] = []
        self.story = "scenery"
        self._real_values: dict[str, Any] = {}

    def ask(self, method: str, path: str, body: Any, content_type: str, **notes: str) -> Answer:
        """A row that has a `verb` among its notes is compared."""
        filled = _mapped(body, lambda _, value, __: self._real_values.get(value, value))
        try:
            answer = self.real.ask(method, path, filled, content_type)
        except http.client.RemoteDisconnected:
            # The real server hangs up when its handler panics, as it does over some JSON patches.
            print(f"The real server gave no answer to {method} {path} {json.dumps(body)}")
            return Answer(500, {})
        request = {"method": method, "path": path, "body": body, "contentType": content_type}
        row: Tree = {
            "id": f"{self.story}-{len(self.rows)}",
            "kind": "random/scenery" if self.story == "scenery" else "random/stories",
            "story": self.story,
            **notes,
            "request": request | {"headers": {"User-Agent": "recorder"}},
        }
        if "verb" in notes:
            masked = _mapped(answer.body, lambda field, value, _: _placeholder(field, value))
            meta = masked.get("metadata", {}) if answer.code < 300 else {}
            if "generateName" in meta and meta["name"][:-5] == meta["generateName"][:58]:
                masked = json.loads(json.dumps(masked).replace(meta["name"], "<name>"))
            row["response"] = {"code": answer.code, "body": masked}
        self.rows.append(row)
        return answer

    def read(self, path: str) -> Tree | None:
        """Gives the object with placeholders, which a replay fills with its own values."""
        answer = self.ask("GET", path, None, JSON)
        if answer.code != 200:
            return None
        binds = self.rows[-1]["binds"] = {}

        def bound(field: str, value: Any, pointer: str) -> Any:
            if _placeholder(field, value) == value:
                return value
            name = f"<{field} {len(binds)}th>"
            binds[name] = pointer
            self._real_values[name] = value
            return name

        del answer.body["metadata"]["creationTimestamp"]
        answer.body["metadata"].pop("managedFields", None)
        if answer.body["kind"] in _SETTLING:
            answer.body.pop("status", None)
        thing: Tree = _mapped(answer.body, bound)
        return thing

    def wait_until_settled(self, path: str) -> None:
        """Gives up after five seconds, so that an object which never rests cannot hang the test."""
        before = self.real.ask("GET", path)
        for _ in range(20):
            time.sleep(0.25)
            now = self.real.ask("GET", path)
            if now == before:
                return
            before = now


class Story:
    def __init__(self, recorder: Recorder, changer: Changer, resource: Resource, sample: Tree):
        self._recorder = recorder
        self._changer = changer
        self._resource = resource
        self._sample = {name: part for name, part in sample.items() if name != "status"}
        self._status = sample.get("status")
        self._schema = changer.schemas.of_kind(sample["apiVersion"], sample["kind"])
        self._name = sample.get("metadata", {}).get("name", "")
        self._path = f"{resource.collection}/{self._name}"
        self._current: Tree | None = None

    def play(self, length: int) -> None:
        for _ in range(length // 5):
            body = self._changer.changed(self._sample, self._schema)
            self._ask("create", "POST", self._resource.collection, body)
        if not self._resource.stored:
            return
        self._begin()
        steps: list[Callable[[Tree], None]] = [self._update, self._update, self._json, self._merge]
        steps += [self._strategic, self._apply, self._apply, self._apply]
        if "status" in self._resource.subresources and self._sample["kind"] not in _SETTLING:
            steps.append(self._write_status)
        if "scale" in self._resource.subresources:
            steps.append(self._scale)
        for step in [*self._changer.chance.choices(steps, k=length - length // 5), self._delete]:
            if self._current:
                step(self._current)
        if self._current:
            self._changer.chance.choice([self._delete, self._update, self._apply])(self._current)
        self._end()

    def _begin(self) -> None:
        self._changer.note("the sample as it is")
        if self._changer.sometimes(0.3):
            path = f"{self._path}?fieldManager=ana"
            answer = self._ask("apply", "PATCH", path, self._sample, APPLY, stores=True)
        else:
            path, body = self._resource.collection, self._sample
            if self._changer.sometimes(0.3):
                path += "?fieldManager=kubectl-client-side-apply"
                noted = {"kubectl.kubernetes.io/last-applied-configuration": json.dumps(body)}
                body = body | {"metadata": body["metadata"] | {"annotations": noted}}
            answer = self._ask("create", "POST", path, body, stores=True)
        if answer.code != 201:
            raise RuntimeError(f"The real server refuses the sample {self._path}: {answer.body}")
        if self._status and self._changer.sometimes(0.7):
            self._changer.note("the status of the sample")
            status = {"status": self._status}
            self._ask("status", "PATCH", f"{self._path}/status", status, MERGE, stores=True)

    def _end(self) -> None:
        at_once = {"gracePeriodSeconds": 0, "propagationPolicy": "Background"}
        self._recorder.ask("DELETE", self._path, at_once, JSON)
        self._recorder.ask("PATCH", self._path, {"metadata": {"finalizers": None}}, MERGE)

    def _ask(
        self, verb: str, method: str, path: str, body: Any, form: str = JSON, stores: bool = False
    ) -> Answer:
        if not stores:
            path += "&dryRun=All" if "?" in path else "?dryRun=All"
        kind, words = self._sample["kind"], self._changer.take_words()
        answer = self._recorder.ask(method, path, body, form, verb=verb, about=kind, what=words)
        if stores and answer.code < 300:
            if kind in _SETTLING:
                self._recorder.wait_until_settled(self._path)
            self._current = self._recorder.read(self._path)
        return answer

    def _write(self, verb: str, method: str, suffix: str, body: Any, form: str = JSON) -> None:
        stores = self._changer.sometimes(0.7 if form == APPLY else 0.25)
        self._ask(verb, method, self._path + suffix, body, form, stores)

    def _update(self, current: Tree) -> None:
        # `kubectl replace` sends a manifest, which lacks what the server has filled in.
        start = current
        if self._changer.sometimes(0.2):
            start = self._sample
            self._changer.note("from the sample")
        self._write("update", "PUT", "", self._changer.changed(start, self._schema))

    def _json(self, current: Tree) -> None:
        patch = json_patch(self._changer, current, self._changer.changed(current, self._schema))
        self._write("json-patch", "PATCH", "", patch, "application/json-patch+json")

    def _merge(self, current: Tree) -> None:
        patch = merge_patch(current, self._changer.changed(current, self._schema))
        self._write("merge-patch", "PATCH", "", patch, MERGE)

    def _strategic(self, current: Tree) -> None:
        changed = self._changer.changed(current, self._schema)
        patch = strategic_patch(self._changer, current, changed, self._schema)
        self._write("strategic-patch", "PATCH", "", patch, "application/strategic-merge-patch+json")

    def _identity(self) -> Tree:
        identity = {name: self._sample[name] for name in ("apiVersion", "kind")}
        return identity | {"metadata": {"name": self._name}}

    def _applier(self) -> str:
        manager = self._changer.chance.choice(["ana", "ana", "ben", "ben", "kubectl"])
        query = f"?fieldManager={manager}" + ("&force=true" if self._changer.sometimes(0.4) else "")
        self._changer.note(query)
        return query

    def _apply(self, _: Tree) -> None:
        wish = self._sample
        if self._changer.sometimes(0.5):
            wish = self._identity() | self._changer.thinned(wish, self._schema)
            wish["metadata"]["name"] = self._name
            self._changer.note("a part of the sample")
        if self._changer.sometimes(0.7):
            wish = self._changer.changed(wish, self._schema)
        self._write("apply", "PATCH", self._applier(), wish, APPLY)

    def _write_status(self, current: Tree) -> None:
        if self._changer.sometimes(0.3):
            wish = self._identity() | {"status": self._status or {}}
            wish = self._changer.changed(wish, self._schema, "status")
            self._write("status", "PATCH", "/status" + self._applier(), wish, APPLY)
        else:
            part = "status" if self._changer.sometimes(0.8) else ""
            changed = self._changer.changed(current, self._schema, part)
            self._write("status", "PUT", "/status", changed)

    def _scale(self, _: Tree) -> None:
        start = {"apiVersion": "autoscaling/v1", "kind": "Scale", "metadata": {"name": self._name}}
        schema = self._changer.schemas.of_kind("autoscaling/v1", "Scale")
        scale = self._changer.changed(start, schema)
        how = self._changer.chance.random()
        if how < 0.4:
            self._write("scale", "PUT", "/scale", scale)
        elif how < 0.7:
            self._write("scale", "PATCH", "/scale", merge_patch(start, scale), MERGE)
        else:
            self._write("scale", "PATCH", "/scale" + self._applier(), scale, APPLY)

    def _delete(self, current: Tree) -> None:
        meta = current["metadata"]
        choices: dict[str, list[Any]] = {
            "gracePeriodSeconds": [-1, 0, 1, 10, 100],
            "propagationPolicy": ["Background", "Foreground", "Orphan"] * 3 + ["Later"],
            "orphanDependents": [False, True],
            "preconditions": [
                {name: value}
                for name in ("uid", "resourceVersion")
                for value in (meta[name], meta[name], "1")
            ],
        }
        options = {
            name: self._changer.chance.choice(values)
            for name, values in choices.items()
            if self._changer.sometimes(0.3)
        }
        self._changer.note(json.dumps(options))
        # The real server removes a definition by itself, at a moment that nobody can tell.
        stores = self._sample["kind"] not in _SETTLING and self._changer.sometimes(0.7)
        if "preconditions" not in options and self._changer.sometimes(0.3):
            query = "&".join(f"{name}={value}" for name, value in options.items())
            self._ask("delete", "DELETE", f"{self._path}?{query}", None, stores=stores)
        else:
            # A server that gets options in the body does not read those of the URL.
            body = options if stores else options | {"dryRun": ["All"]}
            self._ask("delete", "DELETE", self._path, body, stores=stores)
