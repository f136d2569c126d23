"""Plays random sequences of changes on the real controllers.

A seeded script changes a workload and acts as its kubelet. After each change the recorder waits
until the state has settled, and writes it down. `conformance controllers` does the same to the
model and compares. With MAQUETA_REAL set:

    record_sequences.py FOLDER --kinds job --seed 500 --count 30 --replay build/dev/conformance
    record_sequences.py FOLDER --again job-507        plays a recording twice more
    record_sequences.py FOLDER --script mine.jsonl    records written sequences

Format

Each line is one sequence, with an `id` such as "job-7" and its `steps`. A written step needs only
`requests` (`method`, `path`, `contentType`, `body`); `quiet` asks for more seconds of standstill.
The recorder adds each `response`, the second `until` which the step lasted, the `changes` of the
state as a merge patch, and what `varies`.

<ns> is the run's namespace, and begins the names of its nodes, classes and volumes. <h1> is the
first template's hash. Pod/web-<h1>-<p>#2 is the third pod of that name, sorted by their fields. A
request may hold ${name KEY}, ${uid KEY}, ${node KEY} and ${ago SECONDS}.

Method

* Each sequence runs in two namespaces at once. A field in which they differ is left out of that
  step's comparison. If they have different objects, the sequence ends there. Two runs can agree by
  luck, so --again adds more. It cannot repeat a CronJob's minutes.
* A state is settled when the kernel reports the programs' threads as idle, and nothing has changed
  for longer than any timer that could act. Silence alone is no proof on a busy machine.
* The scripts avoid what Kubernetes leaves to chance. They bind pods themselves, except those with
  volumes. One claim waits at a time, a second budget comes last, and a DaemonSet either has
  identical nodes or updates all at once.

Limits

* No metrics are served, so only its bounds move an autoscaler's target. No provisioner runs.
* Events, the order of conditions and the values of times are not compared. Nor is a Job's back-off
  after a container fails, because the kubelet backdates the failure.
* A step does not wait for a controller's back-off after a refused request, so the retry can fall
  into another step.
* The script removes a Job's start time when it suspends the Job, because Kubernetes 1.32.3 cannot
  resume it otherwise.
* The TTL controller is off, because the model does not write its annotation on nodes.
"""
