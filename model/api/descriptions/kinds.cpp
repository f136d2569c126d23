// Descriptions of each kind, and of the fields that all objects have.
#include "api/descriptions/descriptions.h"

#include "base/sentence.h"

namespace maqueta::api {
namespace {

// clang-format off
constexpr Description kindSentencesTable[] = {
    {"Pod",
     "A pod is a group of containers that run together on one node and share an address. It "
     "never moves: when it is lost, a controller makes another."},
    {"Node", "A node is a machine on which a kubelet runs pods."},
    {"Namespace",
     "A namespace keeps a group of objects apart from others. Deleting it deletes all that is in "
     "it."},
    {"Deployment",
     "A Deployment keeps equal pods running, and replaces them in an orderly way when their "
     "template changes. It makes one ReplicaSet for each template."},
    {"ReplicaSet",
     "A ReplicaSet keeps a number of pods of one template running. Usually a Deployment owns it."},
    {"ReplicationController",
     "A ReplicationController keeps a number of pods running. It is older than the ReplicaSet, "
     "and has a simpler selector."},
    {"StatefulSet",
     "A StatefulSet runs numbered pods, each of which keeps its name and its volumes when it is "
     "made again."},
    {"DaemonSet", "A DaemonSet runs one pod on each node that the pod fits."},
    {"ControllerRevision",
     "A ControllerRevision keeps an earlier template of a StatefulSet or DaemonSet, so that an "
     "update can be taken back."},
    {"PodTemplate", "A PodTemplate stores the template of a pod, and runs nothing."},
    {"Job", "A Job runs pods until enough of them have succeeded, or until too many have failed."},
    {"CronJob", "A CronJob makes a Job each time that its schedule is due."},
    {"HorizontalPodAutoscaler",
     "A HorizontalPodAutoscaler raises and lowers the replicas of a workload, so that what its "
     "pods use stays near a target."},
    {"PodDisruptionBudget",
     "A PodDisruptionBudget limits how many pods of an application may be evicted at the same "
     "time. It does not protect them from crashes or from being deleted."},
    {"PriorityClass",
     "A PriorityClass gives a name to a priority. Pods of a higher one are placed first, and may "
     "push others off a node."},
    {"RuntimeClass",
     "A RuntimeClass lets a pod choose how its containers are run, for example inside a small "
     "virtual machine."},
    {"Service",
     "A Service gives a changing set of pods one name and one address, and shares the "
     "connections among those that are ready."},
    {"Endpoints",
     "An Endpoints object lists the addresses behind the Service of the same name. "
     "EndpointSlices have taken over most of its work."},
    {"EndpointSlice",
     "An EndpointSlice lists some of the addresses behind a Service, and says which of them are "
     "ready."},
    {"Ingress",
     "An Ingress leads HTTP requests from outside to Services, by their host and path. It needs "
     "an ingress controller that carries it out."},
    {"IngressClass",
     "An IngressClass names the controller that carries out the Ingresses of this class."},
    {"NetworkPolicy",
     "A NetworkPolicy says who may connect to some pods, and to whom they may connect. A pod "
     "that no policy selects is open to all."},
    {"ConfigMap", "A ConfigMap holds settings, which pods read as variables or as files."},
    {"Secret",
     "A Secret holds passwords, keys or certificates for pods. Its values are written in base64, "
     "which is no encryption."},
    {"PersistentVolume",
     "A PersistentVolume is a piece of storage that outlives the pods that use it. It is bound "
     "to at most one claim."},
    {"PersistentVolumeClaim",
     "A PersistentVolumeClaim asks for storage. Pods mount the claim, and so get the volume that "
     "it is bound to."},
    {"StorageClass", "A StorageClass says who makes a volume when a claim asks for one, and how."},
    {"VolumeAttachment", "A VolumeAttachment asks a storage driver to connect a volume to a node."},
    {"CSIDriver", "A CSIDriver tells the cluster what a storage driver can do, and what it needs."},
    {"CSINode",
     "A CSINode lists the storage drivers of one node, and how many volumes each can attach "
     "there."},
    {"CSIStorageCapacity",
     "A CSIStorageCapacity tells the scheduler how much room a class of storage has left in one "
     "part of the cluster."},
    {"ResourceQuota",
     "A ResourceQuota limits what all objects of a namespace may ask for together."},
    {"LimitRange",
     "A LimitRange sets bounds and defaults for what each container, pod or claim of a namespace "
     "asks for."},
    {"ServiceAccount", "A ServiceAccount is the identity with which pods speak to the API."},
    {"Role",
     "A Role lists what may be done in one namespace. It has no effect until a RoleBinding gives "
     "it to somebody."},
    {"ClusterRole",
     "A ClusterRole lists what may be done. It can be bound in one namespace or in the whole "
     "cluster."},
    {"RoleBinding",
     "A RoleBinding gives the rights of a role to users, groups or accounts, inside its own "
     "namespace."},
    {"ClusterRoleBinding",
     "A ClusterRoleBinding gives the rights of a ClusterRole to users, groups or accounts, "
     "everywhere."},
    {"CertificateSigningRequest",
     "A CertificateSigningRequest asks a signer for a certificate, which is issued once somebody "
     "has approved it."},
    {"Lease",
     "A Lease says who holds something, and when they last said so. Nodes show with one that "
     "they are alive, and programs elect a leader with one."},
    {"Event", "An Event notes something that happened to an object. It is kept for about an hour."},
    {"CustomResourceDefinition",
     "A CustomResourceDefinition adds a kind to the API, with a schema that its objects must fit."},
    {"APIService", "An APIService hands one version of an API group over to another server."},
    {"MutatingWebhookConfiguration",
     "A MutatingWebhookConfiguration names servers that may change an object before it is stored."},
    {"ValidatingWebhookConfiguration",
     "A ValidatingWebhookConfiguration names servers that may refuse a write."},
    {"ValidatingAdmissionPolicy",
     "A ValidatingAdmissionPolicy holds rules in CEL that writes must obey once a binding puts "
     "it to use."},
    {"ServiceCIDR", "A ServiceCIDR is a range from which Services get their cluster IPs."},
    {"IPAddress", "An IPAddress records that an object, usually a Service, holds one address."},
    {"VolumeAttributesClass",
     "A VolumeAttributesClass has settings of a volume that can change, such as its speed."},
    {"DeviceClass", "A DeviceClass names a sort of device, such as a GPU, that claims ask for."},
    {"ResourceClaim", "A ResourceClaim asks for devices, which the pods that name it share."},
    {"ResourceClaimTemplate", "A ResourceClaimTemplate gives each pod its own ResourceClaim."},
    {"ResourceSlice", "A ResourceSlice lists devices that a driver offers."},
    {"MutatingAdmissionPolicy",
     "A MutatingAdmissionPolicy changes objects by rules in CEL before they are stored."},
    {"MutatingAdmissionPolicyBinding",
     "A MutatingAdmissionPolicyBinding says to which objects such a policy applies."},
    {"ValidatingAdmissionPolicyBinding",
     "A ValidatingAdmissionPolicyBinding says where a policy holds, and what happens to a write "
     "that breaks it."},
    {"FlowSchema", "A FlowSchema sorts requests to the API server into a level of priority."},
    {"PriorityLevelConfiguration",
     "A PriorityLevelConfiguration says how much of the API server one level of requests gets, "
     "and how they queue."},
    {"Binding", "A Binding puts a pod on a node. A scheduler sends it, and it is not stored."},
    {"ComponentStatus",
     "A ComponentStatus tells whether a part of the control plane is healthy. It is deprecated."},
    {"TokenReview", "A TokenReview asks whom a token stands for."},
    {"SelfSubjectReview",
     "A SelfSubjectReview asks who its sender is, as kubectl auth whoami does."},
    {"SubjectAccessReview", "A SubjectAccessReview asks whether some user may do something."},
    {"LocalSubjectAccessReview",
     "A LocalSubjectAccessReview asks whether some user may do something in one namespace."},
    {"SelfSubjectAccessReview",
     "A SelfSubjectAccessReview asks whether its sender may do something, as kubectl auth can-i "
     "does."},
    {"SelfSubjectRulesReview",
     "A SelfSubjectRulesReview asks for all that its sender may do in a namespace."},
    {"NodeMetrics",
     "NodeMetrics tell how much CPU and memory a node uses, as kubectl top shows it."},
    {"PodMetrics", "PodMetrics tell how much CPU and memory each container of a pod uses."},
    {"Object.apiVersion",
     "This names the API group and the version in which the object is written, such as apps/v1."},
    {"Object.kind", "This says what kind of object it is, such as Deployment."},
    {"Object.metadata",
     "The metadata holds the name, labels and owners, and whatever else all objects have."},
    {"Object.spec", "The spec says what is wanted, and the cluster works to make it so."},
    {"Object.status",
     "The status says how things stand. The cluster writes it, and it may lag behind the spec."},
    {"ObjectMeta.name",
     "No other object of this kind in the namespace has this name, and it never changes."},
    {"ObjectMeta.generateName",
     "When the name is left out, the API makes one from this and five random characters."},
    {"ObjectMeta.namespace",
     "The object lives in this namespace. Some kinds, such as nodes, belong to none."},
    {"ObjectMeta.labels", MAQUETA_TEXT("Fields", "Selectors find this object by its labels.")},
    {"ObjectMeta.annotations",
     MAQUETA_TEXT("Fields",
      "Annotations are notes for people and tools, and no selector reads them.")},
    {"ObjectMeta.uid",
     "The API gives each object a uid, which tells it from an earlier one of the same name."},
    {"ObjectMeta.resourceVersion",
     "This changes with each write. An update that names an older one is refused."},
    {"ObjectMeta.generation", "The API raises this number each time that the spec changes."},
    {"ObjectMeta.creationTimestamp", "The object was created at this time."},
    {"ObjectMeta.deletionTimestamp",
     "Once this is set the object is being deleted, and nothing can undo that."},
    {"ObjectMeta.deletionGracePeriodSeconds",
     "The object was given this many seconds to end when it was deleted."},
    {"ObjectMeta.ownerReferences",
     "The garbage collector deletes this object when all of these owners have gone."},
    {"ObjectMeta.finalizers",
     "A deleted object stays until each of these names has been taken off by whoever cleans up."},
    {"ObjectMeta.managedFields",
     "The API notes here who wrote which field, so that server-side apply can find conflicts."},
    {"ObjectMeta.selfLink", "The API leaves this old field empty."},
    {"LabelSelector.matchLabels",
     "An object matches when it has each of these labels with that value."},
    {"LabelSelector.matchExpressions NodeSelectorTerm.matchExpressions",
     "The labels must meet all of these conditions."},
    {"LabelSelectorRequirement.key NodeSelectorRequirement.key",
     "The condition is about the label of this name."},
    {"LabelSelectorRequirement.operator", "The operator is In, NotIn, Exists or DoesNotExist."},
    {"NodeSelectorRequirement.operator",
     "The operator is In, NotIn, Exists, DoesNotExist, Gt or Lt."},
    {"LabelSelectorRequirement.values NodeSelectorRequirement.values",
     "The label is compared with these values. Exists and DoesNotExist take none."},
};
// clang-format on

} // namespace

std::span<const Description> kindSentences() {
    return kindSentencesTable;
}

} // namespace maqueta::api
