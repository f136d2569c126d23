"""A valid object of every kind that is served.

They are changed at random, so it pays to give them many fields. NAME becomes a name that no other
object has, and `status` is written after the object is made. A webhook or a policy that is stored
takes effect on the real server, so theirs are about a resource that does not exist.
"""

from api_workload_samples import (
    CLAIM,
    NODE_TERM,
    SELECTOR,
    THEN,
    WORKLOAD_SAMPLES,
    Tree,
    condition,
    sample,
)

_RBAC = "rbac.authorization.k8s.io"
_ADMISSION = "admissionregistration.k8s.io/v1"
_FLOW = "flowcontrol.apiserver.k8s.io/v1"
_THEN_EXACTLY = "2025-03-04T05:06:07.000008Z"

# This asks for a certificate for the user "reader". Its key was thrown away.
_SIGNING_REQUEST = (
    "LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlHUU1FUUNBUUF3RVRFUE1BMEdBMVVFQXd3R2Nt"
    "VmhaR1Z5TUNvd0JRWURLMlZ3QXlFQXNXVjRPYytUVDdEYwplZVdYc2dQaG11V2RNWWlTQkNHVXp2aEdlQm1EL1BL"
    "Z0FEQUZCZ01yWlhBRFFRQnhnZzR1YjdaQm5uaUNNM3N5Ckk5WlB5Y3JVbEI0dGpPRG1OekJsblZpQkRtRzU5RUtX"
    "a0NJZXVjdk8vYnptM09RY2NCREFGMk9yR1VTa1NGS1cKZ2lzTQotLS0tLUVORCBDRVJUSUZJQ0FURSBSRVFVRVNU"
    "LS0tLS0K"
)


def _record(**properties: Tree) -> Tree:
    return {"type": "object", "properties": properties}


_TEXT = {"type": "string"}
_NUMBER = {"type": "integer"}
KITE_SCHEMA = _record(
    spec=_record(
        tails={"type": "integer", "minimum": 0, "maximum": 100, "default": 1},
        colour={"type": "string", "enum": ["red", "blue"]},
        owner={"type": "string", "pattern": "^[a-z]+$", "maxLength": 10},
        flies={"type": "boolean"},
        notes={"type": "object", "additionalProperties": _TEXT},
        size=_record(width=_NUMBER, height=_NUMBER) | {"x-kubernetes-map-type": "atomic"},
        tags={"type": "array", "items": _TEXT, "x-kubernetes-list-type": "set"},
        winds={"type": "array", "items": _NUMBER, "maxItems": 3},
        lines={
            "type": "array",
            "items": _record(name=_TEXT, length=_NUMBER) | {"required": ["name"]},
            "x-kubernetes-list-type": "map",
            "x-kubernetes-list-map-keys": ["name"],
        },
    ),
    status=_record(tails=_NUMBER, phase=_TEXT),
)


def _definition(group: str, schema: Tree, **version: Tree | list[Tree]) -> Tree:
    served = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema}}
    return sample(
        "apiextensions.k8s.io/v1",
        "CustomResourceDefinition",
        metadata={"name": f"kites.{group}"},
        spec={
            "group": group,
            "scope": "Namespaced",
            "names": {"plural": "kites", "kind": "Kite"},
            "versions": [served | version],
        },
    )


KITE_DEFINITION = _definition(
    "toys.example",
    KITE_SCHEMA,
    subresources={
        "status": {},
        "scale": {"specReplicasPath": ".spec.tails", "statusReplicasPath": ".status.tails"},
    },
)

_POD = {"kind": "Pod", "namespace": "random", "name": "shop"}
_PORTS = [{"name": "http", "port": 80}, {"name": "dns", "port": 53, "protocol": "UDP"}]
_BACKEND = {"service": {"name": "shop", "port": {"number": 80}}}
_BALANCED = {"loadBalancer": {"ingress": [{"ip": "192.0.2.1"}]}}
_RULES = [{"apiGroups": [""], "resources": ["pods"], "verbs": ["get", "list"]}]
_SUBJECTS = [
    {"kind": "User", "name": "reader"},
    {"kind": "ServiceAccount", "name": "robot", "namespace": "random"},
]
_ROLE = {"apiGroup": _RBAC, "kind": "ClusterRole", "name": "reader"}
_NOTHING = {"apiGroups": ["none.example"], "resources": ["nothings"]}
_ADMITTED = [_NOTHING | {"apiVersions": ["v9"], "operations": ["CREATE"]}]
_WEBHOOKS = [
    {
        "name": "check.toys.example",
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
        "clientConfig": {"service": {"namespace": "random", "name": "checker"}},
        "rules": _ADMITTED,
    }
]
_QUESTION = {"resourceAttributes": {"namespace": "random", "verb": "get", "resource": "pods"}}

_CORE = [
    sample("v1", "Namespace", metadata={"annotations": {"team": "a"}}, status={"phase": "Active"}),
    sample(
        "v1",
        "Node",
        spec={"podCIDR": "10.244.9.0/24", "taints": [{"key": "busy", "effect": "NoSchedule"}]},
        status={
            "capacity": {"cpu": "2", "pods": "110"},
            "addresses": [{"type": "InternalIP", "address": "10.0.0.7"}],
            "conditions": [condition("Ready")],
        },
    ),
    sample("v1", "ConfigMap", data={"a": "1", "b": "2"}, binaryData={"c": "YQ=="}),
    sample("v1", "ConfigMap", metadata={"finalizers": ["toys.example/a", "toys.example/b"]}),
    sample("v1", "Secret", data={"a": "YQ=="}, stringData={"b": "2"}),
    sample("v1", "Secret", type="kubernetes.io/tls", data={"tls.crt": "YQ==", "tls.key": "Yg=="}),
    sample("v1", "ServiceAccount", secrets=[{"name": "a"}], imagePullSecrets=[{"name": "b"}]),
    sample("v1", "Event", involvedObject=_POD, reason="Tested", type="Normal", count=1),
    sample(
        "events.k8s.io/v1",
        "Event",
        regarding=_POD,
        eventTime=_THEN_EXACTLY,
        action="Test",
        reason="Tested",
        type="Normal",
        reportingController="toys.example/tester",
        reportingInstance="one",
    ),
    sample(
        "v1",
        "ResourceQuota",
        spec={"hard": {"pods": "20", "requests.cpu": "2"}, "scopes": ["Terminating"]},
        status={"hard": {"pods": "20"}, "used": {"pods": "1"}},
    ),
    sample(
        "v1",
        "LimitRange",
        spec={"limits": [{"type": "Container", "max": {"cpu": "2"}, "min": {"cpu": "10m"}}]},
    ),
    sample("coordination.k8s.io/v1", "Lease", spec={"holderIdentity": "a", "leaseTransitions": 1}),
    sample("scheduling.k8s.io/v1", "PriorityClass", value=5),
    sample("node.k8s.io/v1", "RuntimeClass", handler="runc", overhead={"podFixed": {"cpu": "1"}}),
]

_NETWORK = [
    sample("v1", "Service", spec={"selector": {"app": "shop"}, "ports": _PORTS}),
    sample("v1", "Service", spec={"type": "LoadBalancer", "ports": _PORTS}, status=_BALANCED),
    sample("v1", "Service", spec={"type": "ExternalName", "externalName": "shop.example"}),
    sample("v1", "Service", spec={"clusterIP": "None", "selector": {"app": "shop"}}),
    sample("v1", "Endpoints", subsets=[{"addresses": [{"ip": "10.244.9.9"}], "ports": _PORTS}]),
    sample(
        "discovery.k8s.io/v1",
        "EndpointSlice",
        addressType="IPv4",
        endpoints=[{"addresses": ["10.244.9.9"], "conditions": {"ready": True}}],
        ports=_PORTS,
    ),
    sample(
        "networking.k8s.io/v1",
        "NetworkPolicy",
        spec={
            "podSelector": SELECTOR,
            "ingress": [{"from": [{"ipBlock": {"cidr": "10.0.0.0/8"}}], "ports": [{"port": 80}]}],
            "egress": [{"to": [{"podSelector": SELECTOR}]}],
        },
    ),
    sample(
        "networking.k8s.io/v1",
        "Ingress",
        spec={
            "tls": [{"hosts": ["shop.example"], "secretName": "shop"}],
            "rules": [
                {
                    "host": "shop.example",
                    "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": _BACKEND}]},
                }
            ],
        },
        status=_BALANCED,
    ),
    sample("networking.k8s.io/v1", "IngressClass", spec={"controller": "toys.example/door"}),
]

_STORAGE = [
    sample(
        "v1",
        "PersistentVolume",
        spec={
            "accessModes": ["ReadWriteOnce"],
            "capacity": {"storage": "1Gi"},
            "csi": {"driver": "disks.example", "volumeHandle": "a"},
            "nodeAffinity": {"required": {"nodeSelectorTerms": [NODE_TERM]}},
        },
        status={"phase": "Available", "lastPhaseTransitionTime": THEN},
    ),
    sample("v1", "PersistentVolumeClaim", spec=CLAIM),
    sample(
        "v1",
        "PersistentVolumeClaim",
        spec=CLAIM | {"storageClassName": "fast", "volumeName": "a"},
        status={"phase": "Bound", "capacity": {"storage": "1Gi"}},
    ),
    sample("storage.k8s.io/v1", "StorageClass", provisioner="disks.example", parameters={"a": "b"}),
    sample("storage.k8s.io/v1", "CSIDriver", spec={"attachRequired": False}),
    sample("storage.k8s.io/v1", "CSINode", spec={"drivers": [{"name": "disks", "nodeID": "a"}]}),
    sample("storage.k8s.io/v1", "CSIStorageCapacity", storageClassName="fast", capacity="1Gi"),
    sample(
        "storage.k8s.io/v1",
        "VolumeAttachment",
        spec={"attacher": "disks", "nodeName": "w1", "source": {"persistentVolumeName": "a"}},
        status={"attached": True},
    ),
]

_ACCESS = [
    sample(f"{_RBAC}/v1", "Role", rules=_RULES),
    sample(f"{_RBAC}/v1", "ClusterRole", rules=_RULES),
    sample(f"{_RBAC}/v1", "RoleBinding", roleRef=_ROLE, subjects=_SUBJECTS),
    sample(f"{_RBAC}/v1", "ClusterRoleBinding", roleRef=_ROLE, subjects=_SUBJECTS),
    sample(
        "certificates.k8s.io/v1",
        "CertificateSigningRequest",
        spec={"request": _SIGNING_REQUEST, "signerName": "toys.example/a", "usages": ["any"]},
    ),
]

_EXTENSIONS = [
    _definition(
        "NAME.example",
        _record(spec=_record(tails=_NUMBER, tags={"type": "array", "items": _TEXT})),
        additionalPrinterColumns=[{"name": "Tails", "type": "integer", "jsonPath": ".spec.tails"}],
    ),
    sample(
        "toys.example/v1",
        "Kite",
        spec={
            "colour": "red",
            "notes": {"a": "1"},
            "size": {"width": 1, "height": 2},
            "tags": ["old", "light"],
            "winds": [2, 3],
            "lines": [{"name": "left", "length": 30}, {"name": "right", "length": 31}],
        },
        status={"tails": 1, "phase": "Flying"},
    ),
    sample(_ADMISSION, "ValidatingWebhookConfiguration", webhooks=_WEBHOOKS),
    sample(_ADMISSION, "MutatingWebhookConfiguration", webhooks=_WEBHOOKS),
    sample(
        _ADMISSION,
        "ValidatingAdmissionPolicy",
        spec={
            "matchConstraints": {"resourceRules": _ADMITTED},
            "validations": [{"expression": "true"}],
        },
    ),
    sample(
        _ADMISSION,
        "ValidatingAdmissionPolicyBinding",
        spec={"policyName": "none", "validationActions": ["Deny"]},
    ),
    sample(
        "apiregistration.k8s.io/v1",
        "APIService",
        metadata={"name": "v1.NAME.example"},
        spec={
            "group": "NAME.example",
            "version": "v1",
            "groupPriorityMinimum": 1,
            "versionPriority": 1,
        },
    ),
    sample(
        _FLOW,
        "FlowSchema",
        spec={
            "priorityLevelConfiguration": {"name": "workload-low"},
            "rules": [
                {
                    "subjects": [{"kind": "User", "user": {"name": "reader"}}],
                    "resourceRules": [_NOTHING | {"verbs": ["get"], "clusterScope": True}],
                }
            ],
        },
    ),
    sample(
        _FLOW,
        "PriorityLevelConfiguration",
        spec={"type": "Limited", "limited": {"limitResponse": {"type": "Reject"}}},
    ),
]

_REVIEWS: list[tuple[str, str, Tree]] = [
    ("authentication", "SelfSubjectReview", {}),
    ("authentication", "TokenReview", {"spec": {"token": "none"}}),
    ("authorization", "SelfSubjectAccessReview", {"spec": _QUESTION}),
    ("authorization", "SelfSubjectRulesReview", {"spec": {"namespace": "random"}}),
    ("authorization", "SubjectAccessReview", {"spec": _QUESTION | {"user": "nobody"}}),
    ("authorization", "LocalSubjectAccessReview", {"spec": _QUESTION | {"user": "nobody"}}),
]

# These are asked and never stored.
_QUESTIONS = [
    sample("v1", "Binding", target={"kind": "Node", "name": "w1"}),
    *(
        {"apiVersion": f"{group}.k8s.io/v1", "kind": kind, **fields}
        for group, kind, fields in _REVIEWS
    ),
]

SAMPLES = WORKLOAD_SAMPLES + _CORE + _NETWORK + _STORAGE + _ACCESS + _EXTENSIONS + _QUESTIONS
