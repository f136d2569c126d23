#include "manifest/image_remarks.h"

#include "api/codec/parts.h"
#include "api/view/manifests.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "images/catalogue.h"
#include "manifest/known_ports.h"

#include <algorithm>

namespace maqueta::manifest {
namespace {

using api::codec::at;
using api::codec::textAt;
using base::Json;

constexpr char imageIsUnknown[] = MAQUETA_TEXT(
    "Treatment", "the model does not run the image, and assumes that its program works");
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

bool isTcp(const Json& port) {
    return textAt(port, "protocol").empty() || textAt(port, "protocol") == "TCP";
}

bool has(const KnownPorts& known, const Json& port) {
    return std::ranges::any_of(known, [&](const KnownPort& one) { return port == one.port; });
}

// A port that is given by its name is judged where the container declares it.
void judge(const KnownPorts& known, const Json& port, std::string field, ReviewedObject& object,
           std::size_t container = 0) {
    if (known.empty() || !port.is_number_integer() || has(known, port)) return;

    const auto& [its, image] = known[container];
    object.remarks.push_back(
        {std::move(field),
         {imageListensElsewhere,
          {{"port", port.dump()}, {"image", image}, {"its", std::to_string(its)}}}});
}

void remarkOnPorts(ReviewedObject& object, const PodOfObject& pod) {
    const Json& spec = at(*pod.pod, "spec");
    const KnownPorts known = knownPortsOf(spec);
    for (std::size_t i = 0; i < at(spec, "containers").size(); ++i) {
        const Json& container = at(spec, "containers")[i];
        const std::string field = pod.field + "containers[" + std::to_string(i) + "].";
        // A port that is declared beside the right one does no harm.
        const Json& ports = at(container, "ports");
        if (ports.is_array() && !ports.empty() && isTcp(ports[0]) &&
            std::none_of(ports.begin(), ports.end(),
                         [&](const Json& one) { return has(known, at(one, "containerPort")); }))
            judge(known, at(ports[0], "containerPort"), field + "ports[0].containerPort", object,
                  i);
        for (const char* probe : {"startupProbe", "livenessProbe", "readinessProbe"})
            for (const char* way : {"httpGet", "tcpSocket"})
                if (const Json& asks = at(container, probe, way); textAt(asks, "host").empty())
                    judge(known, at(asks, "port"), field + probe + '.' + way + ".port", object, i);
    }
}

bool selectsPod(const ReviewedObject& service, const ReviewedObject& workload, const Json& pod) {
    const auto selector = api::selectorOf(service.manifest.json);
    return selector && selector->matches(api::codec::stringMapAt(at(pod, "metadata"), "labels")) &&
           api::idOf(service.manifest.json).ns == api::idOf(workload.manifest.json).ns;
}

void remarkOnService(ReviewedObject& service, const Json& pod) {
    const KnownPorts known = knownPortsOf(at(pod, "spec"));
    std::size_t index = 0;
    for (const Json& port : at(service.manifest.json, "spec", "ports")) {
        const std::string name = port.contains("targetPort") ? "targetPort" : "port";
        if (isTcp(port))
            judge(known, at(port, name.c_str()),
                  "spec.ports[" + std::to_string(index) + "]." + name, service);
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
    // The authors of the files build their own images.
    node::ImageTable table = world.kubeletOptions().images;
    for (const ReviewedObject& object : review.accepted)
        table.addRepositoriesOf(object.manifest.json);

    std::vector<std::pair<const ReviewedObject*, const Json*>> workloads;
    for (ReviewedObject& object : review.accepted) {
        const PodOfObject pod = podOf(object);
        if (!pod.pod) continue;
        for (const char* list : {"initContainers", "containers"}) {
            std::size_t index = 0;
            for (const Json& container : at(*pod.pod, "spec", list)) {
                const std::string field =
                    pod.field + list + '[' + std::to_string(index++) + "].image";
                if (base::Sentence says = remarkOnImage(container, table); !says.empty())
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
