"""Stands in for webhook servers and for the heartbeats of kubelets, on 127.0.0.1."""

import base64
import datetime
import http.server
import json
import ssl
import threading

from control_plane import ControlPlane
from random_clusters import Json

LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"


def is_ready(pod: Json) -> bool:
    conditions = {each["type"]: each["status"] for each in pod["status"].get("conditions", [])}
    return conditions.get("Ready") == "True" and "deletionTimestamp" not in pod["metadata"]


class StandIns:
    """An endpoint cannot have a loopback address, so the API server calls the webhook by a URL.

    The server behind it fails while the workload `gate` has no ready pod.
    """

    def __init__(self, plane: ControlPlane) -> None:
        self.alive: list[str] = []  # These nodes renew their Leases.
        self.injected: Json = {}  # Lists of a pod's spec, and what the webhook appends to each.
        self._client, self._lock = plane.client(), threading.Lock()
        self._stopped = threading.Event()
        review = self._review

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self) -> None:
                answer = review(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))
                self.send_response_only(200 if answer else 503)
                self.send_header("Content-Length", str(len(answer)))
                self.end_headers()
                self.wfile.write(answer)

        certificate = plane.folder / "server.crt"
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(certificate, plane.folder / "server.key")
        self._server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self._server.socket = tls.wrap_socket(self._server.socket, server_side=True)
        self.client_config = {
            "url": f"https://127.0.0.1:{self._server.server_port}/",
            "caBundle": base64.b64encode(certificate.read_bytes()).decode(),
        }
        self._heartbeats = threading.Thread(target=self._renew_leases, args=[plane])
        self._heartbeats.start()
        threading.Thread(target=self._server.serve_forever).start()

    def close(self) -> None:
        self._stopped.set()
        self._heartbeats.join()
        self._server.shutdown()

    def _renew_leases(self, plane: ControlPlane) -> None:
        client = plane.client()
        while not self._stopped.wait(2):
            now = datetime.datetime.now(datetime.UTC).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
            for name in self.alive:
                lease = {"metadata": {"name": name}, "spec": {"renewTime": now}}
                merge = "application/merge-patch+json"
                if client.ask("PATCH", f"{LEASES}/{name}", lease, merge).code == 404:
                    client.ask("POST", LEASES, lease)

    def _review(self, review: Json) -> bytes:
        with self._lock:
            gates = self._client.ask("GET", "/api/v1/pods?labelSelector=app%3Dgate").body["items"]
        if not any(map(is_ready, gates)):
            return b""
        request = review.pop("request")
        response = {"uid": request["uid"], "allowed": True}
        pod = request["object"]
        if self.injected and pod["metadata"].get("labels", {}).get("app") != "gate":
            patch = [
                {"op": "add", "path": f"/spec/{field}", "value": [*pod["spec"].get(field, []), one]}
                for field, one in self.injected.items()
            ]
            encoded = base64.b64encode(json.dumps(patch).encode()).decode()
            response |= {"patchType": "JSONPatch", "patch": encoded}
        return json.dumps(review | {"response": response}).encode()
