#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

void checkContainerPorts(const Field& ports) {
    NameSet names;
    for (const Field& port : ports.items()) {
        if (const Field name = port["name"]) {
            const Complaints wrong = portNameErrors(name.text());
            name.invalid(wrong);
            if (wrong.empty() && !names.insert(name.text()).second) name.duplicate();
        }
        port["containerPort"].need();
        checkWithin(port["containerPort"], 1, 65535);
        if (port["hostPort"].number() != 0) checkWithin(port["hostPort"], 1, 65535);
        checkRequiredChoice(port["protocol"], {"SCTP", "TCP", "UDP"});
    }
}

void takeHostPorts(const Field& container, NameSet& taken) {
    for (const Field& port : container["ports"].items()) {
        const Field host = port["hostPort"];
        if (host.number() == 0) continue;
        const std::string use =
            port["protocol"].text() + "/" + port["hostIP"].text() + "/" + host.shown();
        if (!taken.insert(use).second) port.checks().duplicate(host.path(), goQuoted(use));
    }
}

// For each volume's name, the last path at which the container uses it.
using Places = std::map<std::string, std::string>;

Places placesIn(const Field& list, const char* place) {
    Places places;
    for (const Field& item : list.items()) places[item["name"].text()] = item[place].text();
    return places;
}

void checkNoOverlap(const Field& name, const Field& place, const Places& others,
                    const std::string& list) {
    if (others.contains(name.text())) name.invalid("must not already exist in " + list);
    if (std::any_of(others.begin(), others.end(),
                    [&](const auto& other) { return place.is(other.second); }))
        place.invalid("must not already exist as a path in " + list);
}

// `mount` has the path of its list here, for Kubernetes leaves the index out of these errors.
void checkMountModes(const Field& mount, bool privileged) {
    const Field propagation = mount["mountPropagation"], recursive = mount["recursiveReadOnly"];
    if (propagation) propagation.oneOf({"Bidirectional", "HostToContainer", "None"});
    if (propagation.is("Bidirectional") && !privileged)
        propagation.forbidden(
            "Bidirectional mount propagation is available only to privileged containers");
    if (recursive) recursive.oneOf({"Disabled", "Enabled", "IfPossible"});
    if (!recursive.isOneOf({"Enabled", "IfPossible"})) return;
    if (!mount["readOnly"]) recursive.forbidden("may only be specified when readOnly is true");
    if (propagation && !propagation.is("None"))
        recursive.forbidden("may only be specified when mountPropagation is None or not specified");
}

void checkMounts(const Field& container, const SoundVolumes& volumes) {
    const Field mounts = container["volumeMounts"];
    const Places devices = placesIn(container["volumeDevices"], "devicePath");
    NameSet places;
    for (const Field& mount : mounts.items()) {
        const Field name = mount["name"], place = mount["mountPath"], plain = mount.under(mounts);
        name.need();
        if (!volumes.contains(name.text())) name.checks().notFound(name.path(), name.text());
        place.need();
        if (!places.insert(place.text()).second) place.invalid("must be unique");
        checkNoOverlap(name, place, devices, "volumeDevices");
        checkDescendingPath(plain["subPath"]);
        if (mount["subPath"] && mount["subPathExpr"])
            mount["subPathExpr"].invalid("subPathExpr and subPath are mutually exclusive");
        checkDescendingPath(plain["subPathExpr"]);
        checkMountModes(plain, container["securityContext"]["privileged"].json() == true);
    }
}

void checkDevices(const Field& container, const SoundVolumes& volumes) {
    if (!container["volumeDevices"]) return;
    const Places mounts = placesIn(container["volumeMounts"], "mountPath");
    NameSet names, places;
    for (const Field& device : container["volumeDevices"].items()) {
        const Field name = device["name"], place = device["devicePath"];
        if (name.need() && !names.insert(name.text()).second) name.invalid("must be unique");
        if (const auto volume = volumes.find(name.text()); volume == volumes.end())
            name.checks().notFound(name.path(), name.text());
        else if (!volume->second)
            name.invalid("can only use volume source type of PersistentVolumeClaim or Ephemeral "
                         "for block mode");
        place.need();
        if (stepsBack(place.text()))
            place.invalid("can not contain backsteps ('..')");
        else if (!places.insert(place.text()).second)
            place.invalid("must be unique");
        checkNoOverlap(name, place, mounts, "volumeMounts");
    }
}

void checkAnyContainer(const Field& container, const SoundVolumes& volumes) {
    if (container["name"].need()) container["name"].follows(dns1123LabelErrors);
    container["image"].need();
    checkRequiredChoice(container["terminationMessagePolicy"], {"File", "FallbackToLogsOnError"});
    checkContainerPorts(container["ports"]);
    checkEnvironment(container);
    checkMounts(container, volumes);
    checkDevices(container, volumes);
    checkRequiredChoice(container["imagePullPolicy"], {"Always", "IfNotPresent", "Never"});
    checkResources(container["resources"]);
    checkContainerSecurity(container["securityContext"]);
}

void takeContainerName(const Field& container, NameSet& names) {
    if (!names.insert(container["name"].text()).second) container["name"].duplicate();
}

void checkRegularContainers(const Field& list, const SoundVolumes& volumes, std::int64_t grace,
                            NameSet& names) {
    list.need();
    for (const Field& container : list.items()) {
        checkAnyContainer(container, volumes);
        takeContainerName(container, names);
        checkProbesAndHooks(container, grace);
        if (const Field policy = container["restartPolicy"])
            policy.forbidden("may not be set for non-init containers");
    }
    NameSet hostPorts;
    for (const Field& container : list.items()) takeHostPorts(container, hostPorts);
}

void checkInitContainers(const Field& list, const SoundVolumes& volumes, std::int64_t grace,
                         NameSet& names) {
    for (const Field& container : list.items()) {
        checkAnyContainer(container, volumes);
        const Field policy = container["restartPolicy"];
        if (policy) policy.oneOf({"Always"});
        if (container["name"] || names.contains("")) takeContainerName(container, names);
        // Init containers run one at a time, so Kubernetes checks the host ports of each
        // separately.
        NameSet hostPorts;
        takeHostPorts(container.under(list.path().index(0)), hostPorts);
        if (policy.is("Always")) {
            checkProbesAndHooks(container, grace);
            continue;
        }
        for (const char* name : {"lifecycle", "livenessProbe", "readinessProbe", "startupProbe"})
            if (container[name])
                container[name].forbidden(
                    "may not be set for init containers without restartPolicy=Always");
    }
}

void checkEphemeralContainers(const Field& list, const SoundVolumes& volumes,
                              const NameSet& targets) {
    constexpr std::string_view notHere = "cannot be set for an Ephemeral Container";
    NameSet names = targets;
    for (const Field& container : list.items()) {
        checkAnyContainer(container, volumes);
        checkImageIsTrimmed(container);
        takeContainerName(container, names);
        if (const Field target = container["targetContainerName"];
            target && !targets.contains(target.text()))
            target.checks().notFound(target.path(), target.text());
        for (const char* name : {"ports", "resources", "resizePolicy", "restartPolicy",
                                 "livenessProbe", "readinessProbe", "startupProbe", "lifecycle"})
            if (container[name]) container[name].forbidden(notHere);
        for (const Field& mount : container["volumeMounts"].items())
            for (const char* name : {"subPath", "subPathExpr"})
                if (mount[name]) mount[name].forbidden(notHere);
    }
}

} // namespace

void checkImageIsTrimmed(const Field& container) {
    if (const Field image = container["image"]; isPadded(image.text()))
        image.invalid("must not have leading or trailing whitespace");
}

void checkContainers(const Field& spec, const SoundVolumes& volumes) {
    const std::int64_t grace = spec["terminationGracePeriodSeconds"].number();
    NameSet names;
    checkRegularContainers(spec["containers"], volumes, grace, names);
    checkInitContainers(spec["initContainers"], volumes, grace, names);
    checkEphemeralContainers(spec["ephemeralContainers"], volumes, names);
}

std::vector<Field> allContainers(const Field& spec) {
    std::vector<Field> all;
    for (const char* list : {"initContainers", "containers", "ephemeralContainers"})
        for (Field& container : spec[list].items()) all.push_back(std::move(container));
    return all;
}

} // namespace maqueta::api::validation
