"""Runs seeded sequences of etcdctl commands on the model, and compares with three real members.

--record needs etcd, etcdctl and etcdutl 3.5 on the PATH, and starts the members on 127.0.0.1.
Ids, addresses, sizes, times and revisions differ by nature, and are masked. Log lines are left out.
"""

import argparse
import gzip
import json
import os
import random
import re
import socket
import subprocess
import sys
import tempfile
import time
from pathlib import Path

KEYS = "/registry/configmaps/default/k"
NAMES = ["1", "2", "21", "3"]
REVISION = "$(etcdctl get a --consistency s -w fields | grep Revision | cut -d: -f2)"

# The real members run without TLS. The model's etcdctl would warn without these.
SETTINGS = ("PEER=https://10.0.0.11:2380; P=/etc/kubernetes/pki/etcd; "
            "export ETCDCTL_CACERT=$P/ca.crt ETCDCTL_CERT=$P/peer.crt ETCDCTL_KEY=$P/peer.key; ")


def choose_step(rng: random.Random) -> str:
    pick = rng.choice
    form = pick(["", " -w table"])
    who = pick(["plane-2", "plane-3", "127.0.0.1:1,", "127.0.0.1:2,"])
    member = f"$(etcdctl member list 2>/dev/null | grep {who} | cut -d, -f1)"
    return pick([
        f"{pick(['stop', 'start', 'start'])} {pick('23')}",
        f"{pick(['stop', 'start', 'start'])} {pick('23')}",
        f"etcdctl member list{form}",
        f"etcdctl member add new --peer-urls={pick(['http://127.0.0.1:1', 'http://127.0.0.1:2', '$PEER', 'x'])}"
        + pick(["", " --learner"]),
        f"etcdctl member {pick(['remove', 'remove', 'promote'])} {pick([member, member, member, '12', 'xyz'])}",
        f"etcdctl endpoint health{pick(['', ' --cluster'])}{form}",
        f"etcdctl endpoint status{pick(['', ' --cluster'])} | cut -d, -f1-4,6,10",
        f"etcdctl get {KEYS}{pick(['', '2', '9'])} --keys-only"
        + "".join(rng.sample([" --prefix", " --prefix", " --limit 2", f" {KEYS}3", " --consistency=s"], 2)),
        f"etcdctl get {KEYS} --prefix {pick(['--rev 999999', '--count-only', '--count-only -w fields | tail -2'])}",
        f"r={REVISION}; etcdctl compact $r; etcdctl compaction {pick(['$r', '999999', 'x'])}; etcdctl get a --rev 2",
        f"etcdctl defrag{pick(['', ' --cluster'])}",
        f"etcdctl alarm {pick(['list', 'disarm'])}",
        f"etcdctl snapshot save {pick(['a.db', 'a.db', 'no/a.db', ''])}",
        f"{pick(['etcdctl', 'etcdutl'])} snapshot status a.db | cut -d, -f4",
        f"ls a.db >/dev/null 2>&1 && etcdutl snapshot restore a.db --data-dir r{pick('12')}{pick(['', ' --name x'])}",
    ])


def masked(output: str, status: int) -> list[str]:
    for pattern, mask in [
        (r'(?m)^(\{"level"|\d{4}-\d\d-\d\dT|\+-).*\n', ""),
        (r"(https?://)?(127\.0\.0\.1|10\.0\.0\.\d+):\d{4,}", "ADDRESS"),
        (r"\b[0-9a-f]{12,16}\b", "ID"),
        (r"[\d.]+( [kM]B|[mµ]?s)\b", "AMOUNT"),
        (r"revision \d+", "revision N"),
        (r" +", " "),
    ]:
        output = re.sub(pattern, mask, output)
    lines = [",".join(sorted(re.split('[,"]', x))) if "CLUSTER=" in x else x for x in output.splitlines()]
    # Members are listed by id.
    return (sorted(lines) if "ADDRESS" in output else lines) + [f"status {status}"]


def free_url() -> str:
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return f"http://127.0.0.1:{probe.getsockname()[1]}"


def ask_real(steps: list[str], folder: str) -> list[list[str]]:
    peers, clients = ({n: free_url() for n in "123"} for _ in range(2))
    cluster = ",".join(f"control-plane-{n}={url}" for n, url in peers.items())
    env = dict(os.environ, ETCDCTL_ENDPOINTS=clients["1"], ETCDCTL_COMMAND_TIMEOUT="2s", PEER=peers["1"])
    running: dict[str, subprocess.Popen[bytes]] = {}

    def start(n: str) -> None:
        running[n] = subprocess.Popen(
            f"etcd --name control-plane-{n} --initial-cluster {cluster} --listen-peer-urls {peers[n]} "
            f"--initial-advertise-peer-urls {peers[n]} --listen-client-urls {clients[n]} "
            f"--advertise-client-urls {clients[n]}".split(), cwd=folder, stderr=subprocess.DEVNULL)

    def shell(line: str) -> list[str]:
        done = subprocess.run(["bash", "-c", line], cwd=folder, env=env, text=True, check=False,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        return masked(done.stdout, done.returncode)

    answers = []
    try:
        for n in peers:
            start(n)
        time.sleep(8)
        for name in [*NAMES, "ube-root-ca.crt"]:  # Every namespace has kube-root-ca.crt.
            shell(f"etcdctl put {KEYS}{name} x")
        for step in steps:
            verb, n = step.split()[:2]
            if verb == "stop":
                running[n].kill()
            elif verb == "start" and running[n].poll() is not None:
                start(n)
            elif "compact" in step:
                shell("etcdctl put lease x")  # A cluster's revision never stands still.
            answers.append([] if n in peers else shell(step))
            if n in peers or any(line.startswith("Member") for line in answers[-1]):
                time.sleep(8)
    finally:
        for process in running.values():
            process.kill()
            process.wait()
    return answers


def ask_model(maqueta: str, steps: list[str], folder: str) -> list[list[str]]:
    maps = [{"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "k" + name}} for name in NAMES]
    acts: list[dict[str, object]] = [{"act": "apply", "objects": maps}]
    for step in steps:
        verb, n = step.split()[:2]
        places = ["/etc/kubernetes/manifests", "/tmp"][::1 if verb == "stop" else -1]
        moves = verb in ("stop", "start")
        line = f"mv {places[0]}/etcd.yaml {places[1]}" if moves else SETTINGS + step
        acts.append({"act": "exec", "pod": f"node/control-plane-{n if moves else 1}", "command": ["bash", "-c", line]})
    script = Path(folder) / "script.json"
    script.write_text(json.dumps([dict(act, at=f"{29 * (i + 1)}s") for i, act in enumerate(acts)]))
    output = subprocess.check_output([maqueta, "run", "--script", str(script), "--format", "json",
                                      "--kubernetes-version", "1.32", "--for", f"{29 * (len(acts) + 1)}s"])
    # The model's warning of a split is its own, and tests/session/terminal_test.cpp checks it.
    return [masked(re.sub(r"\[model\] Warning: etcd has several members.*\n", "", each["output"]), each["exit_code"])
            for each in json.loads(output)["commands"]]


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("maqueta")
    parser.add_argument("recording", help="a .jsonl.gz file")
    parser.add_argument("--record", type=int, nargs="+", default=[], metavar="SEED")
    options = parser.parse_args()
    for seed in options.record:
        rng = random.Random(seed)
        steps = [choose_step(rng) for _ in range(40)]
        with tempfile.TemporaryDirectory() as folder, gzip.open(options.recording, "at") as file:
            print(json.dumps({"seed": seed, "steps": steps, "answers": ask_real(steps, folder)}), file=file)
    compared = different = 0
    with tempfile.TemporaryDirectory() as folder, gzip.open(options.recording, "rt") as file:
        for row in map(json.loads, file):
            ours = ask_model(options.maqueta, row["steps"], folder)
            for step, real, model in zip(row["steps"], row["answers"], ours, strict=True):
                compared += bool(real)
                if real and real != model:
                    different += 1
                    print(f"seed {row['seed']}: {step}\n  real:  {real}\n  model: {model}")
    print(f"{different} of {compared} answers differ.")
    return 1 if different or not compared else 0


if __name__ == "__main__":
    sys.exit(main())
