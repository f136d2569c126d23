// Validation of the group storage.k8s.io (pkg/apis/storage/validation).
#include "api/kinds/volumes.h"
#include "api/validation/objects/rules.h"
#include "api/validation/workloads/kind_rules.h"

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
    if (parameters.size() > most) return parameters.tooLong(most);
    if (parameters.key("")) parameters.invalidAs("\"\"", "field can not be empty.");
    if (bytesIn(parameters) > mostParameterBytes) parameters.tooLong(mostParameterBytes);
}

void checkTopologies(const Field& terms) {
    using Term = std::map<std::string, std::set<std::string>>;
    std::set<Term> seen{Term()}; // Kubernetes takes an empty term for a duplicate.
    for (const Field& each : terms.items()) {
        Term term;
        for (const Field& requirement : each["matchLabelExpressions"].items()) {
            requirement.check("TopologySelectorLabelRequirement");
            std::set<std::string> values;
            for (const Field& value : requirement["values"].items()) values.insert(value.text());
            if (term.contains(requirement["key"].text())) requirement["key"].duplicate();
            term[requirement["key"].text()] = std::move(values);
        }
        if (!seen.insert(term).second) each["matchLabelExpressions"].duplicate("\"\"");
    }
}

} // namespace

void storageClass(const Field& object) {
    const Field provisioner = object["provisioner"];
    if (provisioner.need())
        provisioner.invalid(qualifiedNameErrors(base::lowerCase(provisioner.text())));
    checkClassParameters(object["parameters"]);
    object.check("StorageClass", "afterParameters");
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
        if (object[field] != old[field])
            object[field].forbidden(std::string("updates to ") + field + " are forbidden.");
    object["volumeBindingMode"].keeps(old["volumeBindingMode"]);
}

void attachment(const Field& object) {
    const Field spec = object["spec"], source = spec["source"];
    const Field name = source["persistentVolumeName"], inlined = source["inlineVolumeSpec"];
    constexpr std::string_view onlyOne =
        "must specify exactly one of inlineVolumeSpec and persistentVolumeName";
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

void attachmentChange(const Field& object, const Field& old) {
    object["spec"].keeps(old["spec"], "storage.VolumeAttachmentSpec");
}

void attachmentStatus(const Field& object, const Field&) {
    const Field status = object["status"], metadata = status["attachmentMetadata"];
    if (bytesIn(metadata) > mostParameterBytes) metadata.tooLong(mostParameterBytes);
    for (const char* error : {"attachError", "detachError"})
        if (const Field message = status[error]["message"]; message.text().size() > 1024)
            message.tooLong(mostParameterBytes);
}

void csiDriver(const Field& object) {
    const Field spec = object["spec"], modes = spec["volumeLifecycleModes"];
    NameSet audiences;
    for (const Field& request : spec["tokenRequests"].items())
        if (audiences.insert(request["audience"].text()).second)
            request.check("storage/TokenRequest");
        else
            request["audience"].duplicate();
    for (const Field& mode : modes.items()) mode.under(modes).oneOf({"Persistent", "Ephemeral"});
}

void csiDriverChange(const Field& object, const Field& old) {
    const Field spec = object["spec"], modes = spec["volumeLifecycleModes"];
    spec["attachRequired"].under("spec.attachedRequired").keeps(old["spec"]["attachRequired"]);
    if (modes != old["spec"]["volumeLifecycleModes"])
        object.checks().immutable(modes.path(), modes.shownList("storage.VolumeLifecycleMode"));
}

void csiNode(const Field& object) {
    NameSet names;
    for (const Field& driver : object["spec"]["drivers"].items()) {
        driver.check("CSINodeDriver");
        driver["name"].unique(names);
        NameSet keys;
        for (const Field& key : driver["topologyKeys"].items()) {
            if (key.empty()) driver.required();
            key.under(driver).unique(keys);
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
    checkResourceAmount(object["capacity"], "storage");
}

void storageCapacityChange(const Field& object, const Field& old) {
    checkSelectorStays(old["nodeTopology"], object["nodeTopology"]);
    object["storageClassName"].keeps(old["storageClassName"]);
}

} // namespace maqueta::api::validation::objects
