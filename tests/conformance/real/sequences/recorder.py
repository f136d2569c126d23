"""Plays many sequences side by side on one control plane, each in two namespaces at once."""

import collections
import concurrent.futures
import contextlib
import http.client
import json
import queue
import threading
import time
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from control_plane import Client, ControlPlane

from .stage import Change, Request, Script, quiet_for
from .state import COMPARED, PATHS, Masks, State, changed, changes, differences

# The names of a run's namespaces, nodes, classes and volumes begin with eight letters of its own.
RUN_NAME = 8
AT_ONCE = 120
MOVES_IN_A_ROUND = 32
CALM_SECONDS = 0.3
WORK_SHARE = 0.1
WAIT_SHARE = 0.6


class Mirror:
    """Follows the objects of all runs by watches."""

    def __init__(self, plane: ControlPlane) -> None:
        self.objects: dict[str, dict[str, Any]] = collections.defaultdict(dict)
        self.writes: collections.Counter[str] = collections.Counter()
        self._events: queue.SimpleQueue[Any] = queue.SimpleQueue()
        self._plane = plane
        for kind in COMPARED.keys() - {"*"}:
            threading.Thread(target=self._follow, args=(kind,), daemon=True).start()

    def wait_for_calm(self) -> None:
        """Returns once nothing is written and no program works or waits for a processor.

        Silence alone would not do: on a busy machine a controller can be silent for seconds.
        """
        while True:
            before = self._accounts()
            time.sleep(CALM_SECONDS)
            spent = [
                (running - before.get(thread, (0, 0))[0], waiting - before.get(thread, (0, 0))[1])
                for thread, (running, waiting) in self._accounts().items()
            ]
            works = sum(running for running, _ in spent) > CALM_SECONDS * WORK_SHARE
            # An idle thread waits for a processor, too, but not for most of the time.
            starves = max(waiting for _, waiting in spent) > CALM_SECONDS * WAIT_SHARE
            if not self._take_events() and not works and not starves:
                return

    def _follow(self, kind: str) -> None:
        path = PATHS[kind].replace("/namespaces/<ns>", "")
        version = "0"
        # The server ends a watch that is read too slowly. The next goes on where it ended.
        with contextlib.suppress(OSError, http.client.HTTPException):
            while version:
                query = f"?watch=1&timeoutSeconds=86400&resourceVersion={version}"
                for event in self._plane.client().watch(path + query):
                    version = event["object"]["metadata"].get("resourceVersion", "")
                    self._events.put(event)
        self._events.put({"type": "ERROR", "object": f"The watch of {path} has ended."})

    def _take_events(self) -> bool:
        some = not self._events.empty()
        while not self._events.empty():
            event = self._events.get()
            if event["type"] == "ERROR":
                raise RuntimeError(event["object"])
            metadata = event["object"]["metadata"]
            run = metadata.get("namespace", metadata["name"])[:RUN_NAME]
            self.writes[run] += 1
            self.objects[run][metadata["uid"]] = event["object"]
            if event["type"] == "DELETED":
                del self.objects[run][metadata["uid"]]
        return some

    def _accounts(self) -> dict[Path, tuple[float, float]]:
        """Gives the seconds for which each thread has run, and waited for a processor."""
        accounts = {}
        for process in self._plane.process_ids():
            for thread in Path(f"/proc/{process}/task").iterdir():
                with contextlib.suppress(OSError):
                    running, waiting, _ = (thread / "schedstat").read_text().split()
                    accounts[thread] = (int(running) / 1e9, int(waiting) / 1e9)
        return accounts


class Run:
    """Is one of the two runs of a sequence."""

    def __init__(self, name: str) -> None:
        self.masks = Masks(name)
        self.state: State = {}
        self._uids: set[str] = set()
        self._writes = 0

    def look(self, mirror: Mirror) -> bool:
        """Says whether anything has changed since the last look."""
        name = self.masks.namespace
        if mirror.writes[name] == self._writes:
            return False
        self._writes = mirror.writes[name]
        before = self.state, self._uids
        # Hashes are numbered as settled states show them, so this look must not number any.
        self.state = Masks(name).state_of(mirror.objects[name].values())
        self._uids = set(mirror.objects[name])
        return before != (self.state, self._uids)

    def send(self, client: Client, request: Request) -> dict[str, Any]:
        body = self.masks.fill(json.dumps(request["body"])).encode() if "body" in request else None
        content_type = request.get("contentType", "application/json")
        answer = client.ask(request["method"], self.masks.fill(request["path"]), body, content_type)
        # These refusals come from a quota or a budget, and tell what it has counted.
        if answer.code in (403, 429):
            return {"code": answer.code, "message": self.masks.hide(answer.body["message"])}
        return {"code": answer.code}


class Sequence:
    """Takes its changes from a script, and writes down what its two runs make of them."""

    def __init__(self, script: Script, number: int) -> None:
        self.script = script
        self.steps: list[dict[str, Any]] = []
        self.runs = [Run(f"run{number:04}{twin}") for twin in "ab"]
        self.last_change = 0.0
        self._start = 0.0
        self._not_before = 0.0
        self._change = Change("", [])
        self._apart = False

    def has_settled(self, mirror: Mirror, now: float) -> bool:
        if any([run.look(mirror) for run in self.runs]):
            self.last_change = now
        # A timer that happened to fire early here may fire late in the model.
        self._not_before = max(self._not_before, self.last_change + self._quiet())
        if self.script.by_the_clock and not (4 <= now % 60 <= 20 or 33 <= now % 60 <= 48):
            return False
        return now >= self._not_before

    def move(self, mirror: Mirror, client: Client) -> bool:
        """Closes the last step and does the next. Says whether there was one."""
        now = time.time()
        if self.steps:
            self._close_step(mirror, now)
        else:
            self._start = now
            for run in self.runs:
                run.masks.first_minute = int(now // 60)
        change = None if self._apart else next(self.script.changes, None)
        if change is None:
            self._tidy(client)
            return False
        self._change = change
        one, other = ([run.send(client, r) for r in change.requests] for run in self.runs)
        requests = []
        for request, a, b in zip(change.requests, one, other):
            self._apart = self._apart or a["code"] != b["code"]
            requests.append(request | {"response": {k: v for k, v in a.items() if b.get(k) == v}})
        self.steps.append({"what": change.what, "requests": requests})
        self.last_change = time.time()
        self._not_before = (now // 60 + 1) * 60 if change.until_next_minute else 0
        return True

    def recording(self) -> dict[str, Any]:
        clock = {"clock": round(self._start % 360, 2)} if self.script.by_the_clock else {}
        head = {"id": self.script.name, "runs": 2, "compared": COMPARED}
        return {**head, "steps": self.steps, **clock}

    def _quiet(self) -> float:
        return max(self._change.quiet, *(quiet_for(run.state) for run in self.runs))

    def _close_step(self, mirror: Mirror, now: float) -> None:
        one, other = (
            run.masks.state_of(mirror.objects[run.masks.namespace].values()) for run in self.runs
        )
        step = self.steps[-1]
        step["quiet"] = self._change.quiet
        step["until"] = round(now - self._start, 2)
        step["changes"] = changes(self.script.stage.state, one)
        if varies := differences(one, other):
            step["varies"] = varies
        self._apart = self._apart or _are_apart(varies)
        self.script.stage.state = one

    def _tidy(self, client: Client) -> None:
        """These two kinds would keep the controllers at work for ever."""
        for run in self.runs:
            for kind in ("CronJob", "HorizontalPodAutoscaler"):
                if any(key.startswith(kind) for key in run.state):
                    client.ask("DELETE", run.masks.fill(PATHS[kind]))


def _are_apart(varies: dict[str, list[str]]) -> bool:
    """Runs that have other objects or other pods cannot be given the same next change."""
    return any(not fields or key.startswith("Pod/") for key, fields in varies.items())


def add_runs(recording: dict[str, Any], again: dict[str, Any]) -> dict[str, Any]:
    """Adds to a recording what varied when its changes were played twice more."""
    one: State = {}
    other: State = {}
    steps = []
    for step, repeated in zip(recording["steps"], again["steps"]):
        one, other = changed(one, step["changes"]), changed(other, repeated["changes"])
        varies = step.get("varies", {})
        for key, fields in [*differences(one, other).items(), *repeated.get("varies", {}).items()]:
            whole = not fields or varies.get(key) == []
            varies[key] = [] if whole else sorted({*varies.get(key, []), *fields})
        for a, b in zip(step["requests"], repeated["requests"]):
            a["response"] = {k: v for k, v in a["response"].items() if b["response"].get(k) == v}
        steps.append(step | ({"varies": varies} if varies else {}))
        if _are_apart(varies):
            break
    return recording | {"runs": recording["runs"] + again["runs"], "steps": steps}


def record(plane: ControlPlane, scripts: list[Script]) -> Iterator[dict[str, Any]]:
    """Yields each recording as soon as its sequence is over."""
    mirror = Mirror(plane)
    waiting = collections.deque(Sequence(script, i) for i, script in enumerate(scripts))
    playing: list[Sequence] = []

    def move(sequence: Sequence) -> bool:
        # The server would close a connection that is kept through a long wait.
        return sequence.move(mirror, plane.client())

    with concurrent.futures.ThreadPoolExecutor(4) as pool:
        while waiting or playing:
            while waiting and len(playing) < AT_ONCE:
                playing.append(waiting.popleft())
            mirror.wait_for_calm()
            now = time.time()
            settled = [each for each in playing if each.has_settled(mirror, now)]
            settled.sort(key=lambda each: (not each.script.by_the_clock, each.last_change))
            moving = settled[:MOVES_IN_A_ROUND]
            for sequence, goes_on in zip(moving, list(pool.map(move, moving))):
                if not goes_on:
                    playing.remove(sequence)
                    yield sequence.recording()
