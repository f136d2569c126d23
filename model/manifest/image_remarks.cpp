#include "manifest/image_remarks.h"

#include "api/codec/parts.h"
#include "api/view/manifests.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "images/catalogue.h"

#include <algorithm>

namespace maqueta::manifest {
namespace {

using api::codec::at;
using api::codec::textAt;
using base::Json;

constexpr char imageIsUnknown[] = MAQUETA_TEXT(
    "Treatment", "the model does not know the image, and assumes that its program works");
constexpr char imageIsNotPublished[] = MAQUETA_TEXT(
    "Treatment",
    "{image} cannot be pulled: the model's catalogue of images has no such name or tag");
constexpr char imageNeedsPassword[] =
    MAQUETA_TEXT("Treatment", "{image} does not start for the first time without {variable}");
constexpr char imageListensElsewhere[] =
    MAQUETA_TEXT("Treatment", "nothing listens on port {port}: {image} listens on {its}");

struct PodOfObject {
    const Json* pod = nullptr; // An object with `metadata` and `spec`.
    std::string field;
};

PodOfObject podOf(const ReviewedObject& object) {
    const api::Located pod = api::templateOf(object.manifest.json);
    if (!at(pod.value, "spec", "containers").is_array()) return {};
    return {&pod.value, base::replaced(pod.pointer + "/spec/", "/", ".").substr(1)};
}

bool anyHas(const Json& list, const char* field, std::string_view part) {
    return std::any_of(list.begin(), list.end(), [&](const Json& one) {
        return std::string_view(textAt(one, field)).find(part) != std::string_view::npos;
    });
}

bool isTcp(const Json& port) {
    return textAt(port, "protocol").empty() || textAt(port, "protocol") == "TCP";
}

// A false remark costs more trust than a missing one. So a port counts as known only where no
// command, variable or file can have changed it, in any container of the pod.
class KnownPorts {
public:
    explicit KnownPorts(const Json& spec) {
        for (const Json& container : at(spec, "initContainers"))
            if (container.contains("restartPolicy")) return;
        for (const Json& container : at(spec, "containers")) {
            const base::Text image = textAt(container, "image");
            const Json& mounts = at(container, "volumeMounts");
            const std::uint16_t port = images::isKnown(image) ? images::configOf(image).port : 0;
            if (port == 0 || !at(container, "command").empty() || !at(container, "args").empty() ||
                anyHas(at(container, "env"), "name", "PORT") || !at(container, "envFrom").empty() ||
                anyHas(mounts, "mountPath", "/etc") || anyHas(mounts, "mountPath", "conf") ||
                anyHas(mounts, "mountPath", "docker-entrypoint")) {
                ports_.clear();
                return;
            }
            ports_.emplace_back(port, image.str());
        }
    }

    bool has(const Json& port) const {
        return std::ranges::any_of(ports_, [&](const auto& one) { return port == one.first; });
    }

    // A port that is given by its name is judged where the container declares it.
    void judge(const Json& port, std::string field, ReviewedObject& object,
               std::size_t container = 0) const {
        if (ports_.empty() || !port.is_number_integer() || has(port)) return;
        const auto& [its, image] = ports_[container];
        object.remarks.push_back(
            {std::move(field),
             {imageListensElsewhere,
              {{"port", port.dump()}, {"image", image}, {"its", std::to_string(its)}}}});
    }

private:
    std::vector<std::pair<std::uint16_t, std::string>> ports_;
};

void remarkOnPorts(ReviewedObject& object, const PodOfObject& pod) {
    const Json& spec = at(*pod.pod, "spec");
    const KnownPorts known(spec);
    for (std::size_t i = 0; i < at(spec, "containers").size(); ++i) {
        const Json& container = at(spec, "containers")[i];
        const std::string field = pod.field + "containers[" + std::to_string(i) + "].";
        // A port that is declared beside the right one does no harm.
        const Json& ports = at(container, "ports");
        if (ports.is_array() && !ports.empty() && isTcp(ports[0]) &&
            std::none_of(ports.begin(), ports.end(),
                         [&](const Json& one) { return known.has(at(one, "containerPort")); }))
            known.judge(at(ports[0], "containerPort"), field + "ports[0].containerPort", object, i);
        for (const char* probe : {"startupProbe", "livenessProbe", "readinessProbe"})
            for (const char* way : {"httpGet", "tcpSocket"})
                if (const Json& asks = at(container, probe, way); textAt(asks, "host").empty())
                    known.judge(at(asks, "port"), field + probe + '.' + way + ".port", object, i);
    }
}

bool selectsPod(const ReviewedObject& service, const ReviewedObject& workload, const Json& pod) {
    const auto selector = api::selectorOf(service.manifest.json);
    return selector && selector->matches(api::codec::stringMapAt(at(pod, "metadata"), "labels")) &&
           api::idOf(service.manifest.json).ns == api::idOf(workload.manifest.json).ns;
}

void remarkOnService(ReviewedObject& service, const Json& pod) {
    const KnownPorts known(at(pod, "spec"));
    std::size_t index = 0;
    for (const Json& port : at(service.manifest.json, "spec", "ports")) {
        const std::string name = port.contains("targetPort") ? "targetPort" : "port";
        if (isTcp(port))
            known.judge(at(port, name.c_str()), "spec.ports[" + std::to_string(index) + "]." + name,
                        service);
        ++index;
    }
}

base::Sentence remarkOnImage(const Json& container, const node::ImageTable& table) {
    const std::string image = textAt(container, "image").str();
    if (!table.doubtOf(image).empty()) return {imageIsNotPublished, {{"image", image}}};
    if (!table.exists(image)) return {};
    if (!images::isKnown(image)) return {imageIsUnknown};
    const std::vector<std::string_view> passwords = images::passwordsOf(image);
    const std::vector<base::Text> args = api::codec::textsAt(container, "args");
    if (passwords.empty() || !at(container, "command").empty() ||
        !at(container, "envFrom").empty() ||
        (!args.empty() && !std::string_view(args[0]).starts_with('-')) ||
        std::ranges::any_of(passwords, [&](std::string_view name) {
            return anyHas(at(container, "env"), "name", name);
        }))
        return {};
    return {imageNeedsPassword, {{"image", image}, {"variable", std::string(passwords[0])}}};
}

} // namespace

RemarkSubject subjectOf(const base::Sentence& remark) {
    if (api::namesMissingObject(remark)) return RemarkSubject::MissingObject;
    if (remark.pattern == std::data(imageIsUnknown)) return RemarkSubject::UnknownImage;
    for (const char* mistake : {imageIsNotPublished, imageNeedsPassword, imageListensElsewhere})
        if (remark.pattern == mistake) return RemarkSubject::Mistake;
    return RemarkSubject::LeftOut;
}

void addImageRemarks(Review& review, const cluster::World& world) {
    if (!world.kubeletOptions().readsCommands) return;
    std::vector<std::pair<const ReviewedObject*, const Json*>> workloads;
    for (ReviewedObject& object : review.accepted) {
        const PodOfObject pod = podOf(object);
        if (!pod.pod) continue;
        for (const char* list : {"initContainers", "containers"}) {
            std::size_t index = 0;
            for (const Json& container : at(*pod.pod, "spec", list)) {
                const std::string field =
                    pod.field + list + '[' + std::to_string(index++) + "].image";
                if (base::Sentence says = remarkOnImage(container, world.kubeletOptions().images);
                    !says.empty())
                    object.remarks.push_back({field, std::move(says)});
            }
        }
        remarkOnPorts(object, pod);
        workloads.emplace_back(&object, pod.pod);
    }
    for (ReviewedObject& service : review.accepted) {
        if (service.kind != api::Kind::Service) continue;
        const auto selected = std::ranges::find_if(workloads, [&](const auto& one) {
            return selectsPod(service, *one.first, *one.second);
        });
        if (selected != workloads.end()) remarkOnService(service, *selected->second);
    }
}

} // namespace maqueta::manifest
