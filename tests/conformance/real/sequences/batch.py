"""Holds the scripts for Jobs and CronJobs."""

import dataclasses
from collections.abc import Iterator
from typing import Any

from .stage import (
    DELETING,
    NEVER,
    SHORT,
    Change,
    Choices,
    Stage,
    container,
    create,
    delete,
    evict,
    finish,
    patch,
    patch_metadata,
    patch_spec,
    set_status,
    spread,
    template,
    together,
)


def _failure_rules(stage: Stage, per_index: bool) -> list[Any]:
    actions = ["FailJob", "Ignore", "Count", *(["FailIndex"] * 2 if per_index else [])]
    conditions: list[dict[str, Any]] = [
        {"onExitCodes": {"operator": "In", "values": [42]}},
        {"onExitCodes": {"containerName": "c", "operator": "NotIn", "values": [1, 42]}},
        {"onPodConditions": [{"type": "DisruptionTarget"}]},
    ]
    chosen = stage.random.sample(conditions, stage.one(1, 2, 3))
    return [{"action": stage.one(*actions)} | condition for condition in chosen]


def _job_spec(stage: Stage) -> dict[str, Any]:
    spec: dict[str, Any] = {"parallelism": stage.one(1, 2, 2, 3)}
    spec |= stage.some(0.8, completions=[1, 2, 3, 4, 5], backoffLimit=[0, 1, 2, 3, 6])
    spec |= stage.some(0.15, suspend=[True], activeDeadlineSeconds=[NEVER])
    spec |= stage.some(0.2, ttlSecondsAfterFinished=[0, SHORT, NEVER])
    restart = stage.one("Never", "Never", "Never", "OnFailure")
    if "completions" in spec and stage.chance(0.55):
        spec["completionMode"] = "Indexed"
        last = spec["completions"] - 1
        if restart == "Never" and stage.chance(0.5):
            spec["backoffLimitPerIndex"] = stage.one(0, 1, 2)
            spec |= stage.some(0.5, maxFailedIndexes=[0, 1])
        rules = [
            {"succeededCount": min(2, last + 1)},
            {"succeededIndexes": str(last)},
            {"succeededIndexes": f"0-{last}" if last else "0", "succeededCount": 1},
        ]
        spec |= stage.some(0.3, successPolicy=[{"rules": [rule]} for rule in rules])
    if restart == "Never" and stage.chance(0.4):
        spec["podFailurePolicy"] = {"rules": _failure_rules(stage, "backoffLimitPerIndex" in spec)}
    else:
        spec |= stage.some(0.4, podReplacementPolicy=["Failed", "TerminatingOrFailed"])
    return spec | {"template": template("work", restartPolicy=restart)}


def _work(stage: Stage) -> Choices:
    """Offers that pods start, end by themselves, or end because they were deleted."""
    active = stage.active_pods()
    running = [key for key, pod in active.items() if pod["status.phase"] == "Running"]
    ending = [
        together([finish(key, stage.one(0, 137, 137)), delete(key, gracePeriodSeconds=0)])
        for key, pod in stage.all("Pod").items()
        if DELETING in pod and "spec.nodeName" in pod and pod["status.phase"] != "Failed"
    ]
    return [
        *([(12, stage.start_all())] if stage.waiting_pods() else []),
        *spread(1.5, [stage.start(key, stage.chance(0.5)) for key in stage.waiting_pods()]),
        *spread(5, [finish(key, 0) for key in running]),
        *spread(4, [finish(key, stage.one(1, 1, 42, 137)) for key in running]),
        *spread(6, ending),
    ]


def _suspend(key: str) -> Change:
    """Kubernetes 1.32.3 refuses the status of a Job that resumes with a start time."""
    unstarted = patch(key, {"status": {"startTime": None}}, "/status")
    return together([patch_spec(key, suspend=True), unstarted], f"suspend {key}")


def job(stage: Stage) -> Iterator[Change]:
    key = "Job/work"
    spec = _job_spec(stage)
    losses = restarts = 0
    yield stage.begin()
    yield create("Job", "work", spec=spec)
    for _ in range(16):
        now = stage.state.get(key, {})
        over = any(f"status.conditions.{end}.type" in now for end in ("Complete", "Failed"))
        if not now or (over and not _work(stage) and stage.chance(0.6)):
            # Whatever the Job left behind meets another one of the same name.
            spec = _job_spec(stage)
            yield stage.delete_somehow(key) if now else create("Job", "work", spec=spec)
            continue
        active = stage.active_pods()
        running = [each for each, pod in active.items() if pod["status.phase"] == "Running"]
        suspended = now["spec.suspend"] == "true"
        size = stage.one(1, 2, 3, 4)
        choices = [
            *_work(stage),
            (5, patch_spec(key, suspend=False)) if suspended else (0.8, _suspend(key)),
            (1, patch_spec(key, parallelism=stage.one(0, 1, 2, 3, 4))),
            (0.4, patch_spec(key, parallelism=size, completions=size)),
            (0.3, patch_spec(key, activeDeadlineSeconds=1)),
            (0.2, patch_spec(key, backoffLimit=stage.one(0, 1, 5))),
            (0.2, patch_spec(key, ttlSecondsAfterFinished=0)),
            (0.3, stage.delete_somehow(key)),
            *spread(0.3, [set_status(each, "make unready", False) for each in running]),
            *spread(0.4, [delete(each) for each in stage.all("Pod") if each not in active]),
        ]
        if spec["template"]["spec"]["restartPolicy"] == "OnFailure":
            status = {"containerStatuses": container({"running": {}}, restarts + 1)}
            choices += spread(3, [patch(each, {"status": status}, "/status") for each in running])
        if losses < 2:
            # A pod that is lost has failed just now, so the step waits for the Job's back-off.
            lost = [stage.one(delete(each), evict(each)) for each in running]
            choices += spread(2, [dataclasses.replace(c, quiet=10 * 2**losses + 3) for c in lost])
            unselected = {"batch.kubernetes.io/controller-uid": None}
            choices += spread(0.3, [patch_metadata(each, labels=unselected) for each in running])
        change = stage.pick(choices)
        restarts += "restartCount" in change.what
        losses += change.quiet > 0 or change.what.startswith(("exit 1", "exit 42"))
        yield dataclasses.replace(change, quiet=max(change.quiet, SHORT + 1.5))


def cron_job(stage: Stage) -> Iterator[Change]:
    key = "CronJob/tick"
    schedules = ["* * * * *"] * 4 + ["*/2 * * * *", "1-59/2 * * * *", "0 0 30 2 *"]
    policies = ["Allow", "Forbid", "Replace"]
    job_spec = {"backoffLimit": 0, "template": template("tick", restartPolicy="Never")}
    job_spec |= stage.some(0.15, ttlSecondsAfterFinished=[0])
    metadata = stage.some(0.3, labels=[{"team": "a"}], annotations=[{"note": "b"}])
    spec = {"schedule": stage.one(*schedules[:-1]), "concurrencyPolicy": stage.one(*policies)}
    spec |= stage.some(0.5, successfulJobsHistoryLimit=[0, 1], failedJobsHistoryLimit=[0, 1, 2])
    spec |= stage.some(0.25, startingDeadlineSeconds=[30, 200], timeZone=["Etc/UTC"])
    spec |= stage.some(0.15, suspend=[True])
    job_template = {"metadata": metadata, "spec": job_spec}
    made = create("CronJob", "tick", spec=spec | {"jobTemplate": job_template})
    yield stage.begin()
    yield made
    for _ in range(4):
        yield Change("wait for the next minute", [], until_next_minute=True)
        for _ in range(stage.one(1, 2, 3, 3)):
            if key not in stage.state:
                yield made
                continue
            suspended = stage.state[key]["spec.suspend"] == "true"
            yield stage.pick(
                [
                    *_work(stage),
                    (6 if suspended else 1, patch_spec(key, suspend=not suspended)),
                    (0.7, patch_spec(key, schedule=stage.one(*schedules))),
                    (0.7, patch_spec(key, concurrencyPolicy=stage.one(*policies))),
                    (0.4, patch_spec(key, successfulJobsHistoryLimit=0, failedJobsHistoryLimit=0)),
                    (0.3, patch_spec(key, startingDeadlineSeconds=stage.one(30, None))),
                    (0.3, stage.delete_somehow(key)),
                    *spread(1, [stage.delete_somehow(each) for each in stage.all("Job")]),
                ]
            )
