"""Starts the real programs of Kubernetes on 127.0.0.1, for tests that compare the model with them.

The variable MAQUETA_REAL names the folder that holds etcd, kube-apiserver, kube-controller-manager
and kube-scheduler. No kubelet runs. The programs and their data end with the `with` block.
"""

import contextlib
import dataclasses
import http.client
import json
import os
import secrets
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any

# ctest counts a test that ends with this code as skipped.
SKIPPED = 77
START_SECONDS = 180


@dataclasses.dataclass(frozen=True)
class Answer:
    """The body is parsed if it is JSON, and text if it is not."""

    code: int
    body: Any
    warnings: tuple[str, ...] = ()


class Client:
    """Holds one connection to an API server on 127.0.0.1, and asks as its administrator."""

    def __init__(self, port: int, token: str, certificate: Path) -> None:
        trust = ssl.create_default_context(cafile=certificate)
        self._connection = http.client.HTTPSConnection("127.0.0.1", port, context=trust, timeout=90)
        self._headers = {
            "Authorization": f"Bearer {token}",
            "Accept": "application/json, */*",
            "User-Agent": "recorder",
        }

    def ask(
        self,
        method: str,
        path: str,
        body: Any = None,
        content_type: str = "application/json",
        headers: Mapping[str, str] | None = None,
    ) -> Answer:
        """Sends bytes as they are, and any other body as JSON."""
        sent = body if body is None or isinstance(body, bytes) else json.dumps(body).encode()
        all_headers = {**self._headers, "Content-Type": content_type, **(headers or {})}
        try:
            self._connection.request(method, path, sent, all_headers)
            response = self._connection.getresponse()
            text = response.read().decode(errors="replace")
        except (OSError, http.client.HTTPException):
            # A closed connection opens again with the next request.
            self._connection.close()
            raise
        warnings = tuple(response.headers.get_all("Warning") or ())
        try:
            return Answer(response.status, json.loads(text), warnings)
        except ValueError:
            return Answer(response.status, text, warnings)

    def fetch(self, path: str, accept: str) -> bytes:
        """Gives the body of a GET as it came, for those who measure the time."""
        self._connection.request("GET", path, headers={**self._headers, "Accept": accept})
        return self._connection.getresponse().read()

    def watch(self, path: str) -> Iterator[Any]:
        """Yields the events of a watch until the server ends it."""
        self._connection.timeout = None
        self._connection.request("GET", path, headers=self._headers)
        for line in self._connection.getresponse():
            yield json.loads(line)


def real_programs() -> Path:
    """Gives the folder of the real programs, or ends the test as skipped if they are missing."""
    folder = os.environ.get("MAQUETA_REAL", "")
    if not folder or not (Path(folder) / "kube-apiserver").is_file():
        print("Skipped: MAQUETA_REAL does not name a folder with kube-apiserver and etcd.")
        sys.exit(SKIPPED)
    return Path(folder).resolve()


def _unused_ports(count: int) -> list[int]:
    # All stay open until the last is chosen, so that no two are the same.
    listeners = [socket.create_server(("127.0.0.1", 0)) for _ in range(count)]
    ports = [int(listener.getsockname()[1]) for listener in listeners]
    for listener in listeners:
        listener.close()
    return ports


class ControlPlane:
    """Owns the processes. `control_plane()` makes one."""

    def __init__(self, programs: Path, folder: Path) -> None:
        self.folder = folder
        self.kubeconfig = folder / "kubeconfig"
        self._programs = programs
        self._children: dict[str, subprocess.Popen[bytes]] = {}
        self._token = secrets.token_urlsafe()
        self._port, self._etcd_port, self._peer_port = _unused_ports(3)

    def client(self) -> Client:
        """Each thread needs a client of its own."""
        return Client(self._port, self._token, self.folder / "server.crt")

    def start_api_server(self, *flags: str) -> None:
        self._write_credentials()
        clients = f"http://127.0.0.1:{self._etcd_port}"
        peers = f"http://127.0.0.1:{self._peer_port}"
        etcd = {
            "data-dir": "etcd",
            "listen-client-urls": clients,
            "advertise-client-urls": clients,
            "listen-peer-urls": peers,
            "initial-advertise-peer-urls": peers,
            "initial-cluster": f"default={peers}",
        }
        server = {
            "etcd-servers": clients,
            "bind-address": "127.0.0.1",
            "secure-port": str(self._port),
            # The reconciler of the Service `kubernetes` refuses a loopback address.
            "advertise-address": "127.0.0.1",
            "endpoint-reconciler-type": "none",
            "tls-cert-file": "server.crt",
            "tls-private-key-file": "server.key",
            "token-auth-file": "users.csv",
            "authorization-mode": "Node,RBAC",
            "allow-privileged": "true",
            "service-cluster-ip-range": "10.96.0.0/12",
            "service-account-issuer": "https://kubernetes.default.svc.cluster.local",
            "service-account-key-file": "server.key",
            "service-account-signing-key-file": "server.key",
        }
        self._start("etcd", etcd, ())
        self._start("kube-apiserver", server, flags)
        self._wait_until_ready()

    def start_controller_manager(self, *flags: str) -> None:
        """A flag that is given here wins over the usual one of its name."""
        usual = {
            "root-ca-file": "server.crt",
            "service-account-private-key-file": "server.key",
            "flex-volume-plugin-dir": str(self.folder / "plugins"),
            # No kubelet reports, and the nodes must stay ready all the same.
            "node-monitor-grace-period": "24h",
        }
        self._start("kube-controller-manager", self._as_component() | usual, flags)

    def start_scheduler(self, *flags: str) -> None:
        self._start("kube-scheduler", self._as_component(), flags)

    def etcd_address(self) -> str:
        return f"127.0.0.1:{self._etcd_port}"

    def process_ids(self) -> list[int]:
        return [child.pid for child in self._children.values()]

    def stop(self) -> None:
        for child in reversed(self._children.values()):
            child.kill()
            child.wait()

    def _as_component(self) -> dict[str, str]:
        return {"kubeconfig": str(self.kubeconfig), "leader-elect": "false", "secure-port": "0"}

    def _start(self, program: str, usual: Mapping[str, str], more: Sequence[str]) -> None:
        flags = [f"--{name}={value}" for name, value in usual.items()]
        with (self.folder / f"{program}.log").open("wb") as log:
            self._children[program] = subprocess.Popen(
                [str(self._programs / program), *flags, *more],
                cwd=self.folder,
                stdout=log,
                stderr=log,
            )

    def _write_credentials(self) -> None:
        request = ["openssl", "req", "-x509", "-nodes", "-newkey", "rsa:2048", "-days", "7"]
        names = ["-subj", "/CN=kube-apiserver", "-addext", "subjectAltName=IP:127.0.0.1"]
        files = ["-keyout", "server.key", "-out", "server.crt"]
        subprocess.run(request + names + files, cwd=self.folder, check=True, capture_output=True)
        (self.folder / "users.csv").write_text(f"{self._token},kubernetes-admin,1,system:masters\n")
        cluster = {
            "server": f"https://127.0.0.1:{self._port}",
            "certificate-authority": str(self.folder / "server.crt"),
        }
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "clusters": [{"name": "test", "cluster": cluster}],
            "users": [{"name": "test", "user": {"token": self._token}}],
            "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
            "current-context": "test",
        }
        self.kubeconfig.write_text(json.dumps(config))

    def _wait_until_ready(self) -> None:
        client = self.client()
        give_up = time.monotonic() + START_SECONDS
        while time.monotonic() < give_up and self._children["kube-apiserver"].poll() is None:
            with contextlib.suppress(OSError, http.client.HTTPException):
                if client.ask("GET", "/readyz").code == 200:
                    return
            time.sleep(0.2)
        log = (self.folder / "kube-apiserver.log").read_text(errors="replace")
        raise RuntimeError(f"kube-apiserver did not become ready. Its log ends:\n{log[-1000:]}")


@contextlib.contextmanager
def control_plane(*api_server_flags: str) -> Iterator[ControlPlane]:
    """Runs etcd and the API server. The caller starts the other programs if it needs them."""
    programs = real_programs()
    # A test that is told to end must end its programs too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with tempfile.TemporaryDirectory(prefix="maqueta-real-") as folder:
        plane = ControlPlane(programs, Path(folder))
        try:
            plane.start_api_server(*api_server_flags)
            yield plane
        finally:
            plane.stop()
