// Validation of the group storage.k8s.io (pkg/apis/storage/validation).
#include "api/kinds/volumes.h"
#include "api/validation/objects/rules.h"

#include <map>

namespace maqueta::api::validation::objects {
namespace {

constexpr std::size_t mostParameterBytes = std::size_t{256} * 1024;

std::size_t bytesIn(const Field& map) {
    std::size_t bytes = 0;
    for (const std::string& key : map.keys()) bytes += key.size() + map.key(key).text().size();
    return bytes;
}

void checkClassParameters(const Field& parameters) {
    constexpr std::size_t most = 512;
    if (parameters.size() > most) return parameters.checks().tooLong(parameters.path(), most);
    if (parameters.key("")) parameters.invalidAs("\"\"", "field can not be empty.");
    if (bytesIn(parameters) > mostParameterBytes)
        parameters.checks().tooLong(parameters.path(), mostParameterBytes);
}

void checkTopologies(const Field& terms) {
    using Term = std::map<std::string, std::set<std::string>>;
    std::set<Term> seen{Term()}; // Kubernetes takes an empty term for a duplicate.
    for (const Field& each : terms.items()) {
        Term term;
        for (const Field& requirement : each["matchLabelExpressions"].items()) {
            std::set<std::string> values;
            requirement["values"].need();
            for (const Field& value : requirement["values"].items()) checkUnique(value, values);
            requirement["key"].follows(qualifiedNameErrors);
            if (term.contains(requirement["key"].text())) requirement["key"].duplicate();
            term[requirement["key"].text()] = std::move(values);
        }
        if (!seen.insert(term).second)
            terms.checks().duplicate(each["matchLabelExpressions"].path(), "\"\"");
    }
}

void checkTokenRequests(const Field& requests) {
    std::set<std::string> audiences;
    for (const Field& request : requests.items()) {
        const Field seconds = request["expirationSeconds"];
        if (!audiences.insert(request["audience"].text()).second)
            request["audience"].duplicate();
        else if (seconds && seconds.number() < 600)
            seconds.invalid("may not specify a duration less than 10 minutes");
        else if (seconds.number() > std::int64_t{1} << 32)
            seconds.invalid("may not specify a duration larger than 2^32 seconds");
    }
}

void checkNodeDriver(const Field& driver) {
    checkCsiDriverName(driver["name"]);
    if (const Field id = driver["nodeID"]; id.need() && id.text().size() > 256)
        id.invalid("must be 256 characters or less");
    driver["allocatable"]["count"].notNegative();
}

} // namespace

void storageClass(const Field& object) {
    const Field provisioner = object["provisioner"];
    if (provisioner.need()) provisioner.invalid(qualifiedNameErrors(lowerCase(provisioner.text())));
    checkClassParameters(object["parameters"]);
    if (!object["reclaimPolicy"].empty()) object["reclaimPolicy"].oneOf({"Delete", "Retain"});
    object["volumeBindingMode"].oneOf({"Immediate", "WaitForFirstConsumer"});
    checkTopologies(object["allowedTopologies"]);
}

void storageClassChange(const Field& object, const Field& old) {
    // People's files bring the class "standard" of minikube or a cloud. It replaces the model's
    // own.
    const std::string applied = "kubectl.kubernetes.io/last-applied-configuration";
    if (old["metadata"]["name"].is("standard") && old["provisioner"].is(names::localProvisioner) &&
        !annotation(old, applied) && annotation(object, applied))
        return;
    for (const char* field : {"parameters", "provisioner", "reclaimPolicy"})
        if (object[field].json() != old[field].json())
            object[field].forbidden(std::string("updates to ") + field + " are forbidden.");
    object["volumeBindingMode"].keeps(old["volumeBindingMode"]);
}

void attachment(const Field& object) {
    const Field spec = object["spec"], source = spec["source"];
    const Field name = source["persistentVolumeName"], inlined = source["inlineVolumeSpec"];
    constexpr std::string_view onlyOne =
        "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
    spec["attacher"].need();
    if (!name && !inlined)
        source.required(onlyOne);
    else if (name && inlined)
        source.forbidden(onlyOne);
    else if (name)
        name.need("must specify non empty persistentVolumeName");
    else
        checkVolumeSpec(inlined, true);
    spec["nodeName"].follows(dns1123SubdomainErrors);
}

void newAttachment(const Field& object) {
    checkCsiDriverName(object["spec"]["attacher"]);
    if (const Field name = object["spec"]["source"]["persistentVolumeName"])
        name.follows(dns1123SubdomainErrors);
}

void attachmentChange(const Field& object, const Field& old) {
    object["spec"].keeps(old["spec"], "storage.VolumeAttachmentSpec");
}

void attachmentStatus(const Field& object, const Field&) {
    const Field status = object["status"], metadata = status["attachmentMetadata"];
    if (bytesIn(metadata) > mostParameterBytes)
        object.checks().tooLong(metadata.path(), mostParameterBytes);
    for (const char* error : {"attachError", "detachError"})
        if (const Field message = status[error]["message"]; message.text().size() > 1024)
            object.checks().tooLong(message.path(), mostParameterBytes);
}

void csiDriver(const Field& object) {
    const Field spec = object["spec"], modes = spec["volumeLifecycleModes"];
    spec["fsGroupPolicy"].oneOf({"File", "None", "ReadWriteOnceWithFSType"});
    checkTokenRequests(spec["tokenRequests"]);
    for (const Field& mode : modes.items()) mode.under(modes).oneOf({"Persistent", "Ephemeral"});
}

void csiDriverChange(const Field& object, const Field& old) {
    const Field spec = object["spec"], modes = spec["volumeLifecycleModes"];
    spec["attachRequired"].under("spec.attachedRequired").keeps(old["spec"]["attachRequired"]);
    if (modes.json() != old["spec"]["volumeLifecycleModes"].json())
        object.checks().immutable(modes.path(), modes.shownList("storage.VolumeLifecycleMode"));
}

void csiNode(const Field& object) {
    std::set<std::string> names;
    for (const Field& driver : object["spec"]["drivers"].items()) {
        checkNodeDriver(driver);
        checkUnique(driver["name"], names);
        std::set<std::string> keys;
        for (const Field& key : driver["topologyKeys"].items()) {
            if (key.empty()) driver.required();
            checkUnique(key.under(driver), keys);
            key.under(driver).follows(qualifiedNameErrors);
        }
    }
}

void csiNodeChange(const Field& object, const Field& old) {
    for (const Field& before : old["spec"]["drivers"].items())
        for (const Field& driver : object["spec"]["drivers"].items())
            if (driver["name"].is(before["name"].text()))
                driver.under("CSINodeDriver").keeps(before, "storage.CSINodeDriver");
}

void storageCapacity(const Field& object) {
    checkSelector(object["nodeTopology"]);
    object["storageClassName"].follows(dns1123SubdomainErrors);
    if (const auto amount = object["capacity"].amount(); amount && amount->sign() < 0)
        object["capacity"].invalid(notNegativeDetail);
}

void storageCapacityChange(const Field& object, const Field& old) {
    const Field topology = object["nodeTopology"];
    if (topology.json() != old["nodeTopology"].json())
        object.checks().immutable(topology.path(),
                                  topology ? goSelector(topology.json()) : "\"null\"");
    object["storageClassName"].keeps(old["storageClassName"]);
}

} // namespace maqueta::api::validation::objects
