#include "api/import_marks.h"
#include "api/kinds/network/service.h"
#include "api/names.h"
#include "api/registry/registry.h"
#include "controllers/endpoints/service_pods.h"
#include "controllers/endpoints/slices.h"
#include "dump/objects/steps.h"

namespace maqueta::dump {
namespace {

using api::Kind;
using base::Json;
using network::Ip;

Ip clusterIpOf(const api::Object& service) {
    return network::readIp(api::readService(service).clusterIP);
}

// A dump does not name the range. It is taken to be a usual one that has all addresses in it.
network::IpRange rangeAround(const std::set<Ip>& taken, Ip ofApi) {
    const auto holdsAll = [&](network::IpRange range) {
        return taken.empty() || (range.contains(*taken.begin()) && range.contains(*taken.rbegin()));
    };
    const network::IpRange usual = api::usualServiceRange;
    if (holdsAll(usual) && (!ofApi.valid() || ofApi.value == usual.first.value + 1)) return usual;
    // The Service of the API has the first address, and most ranges that begin so are a /16.
    const Ip inside = ofApi.valid() ? ofApi : *taken.begin();
    network::IpRange range{inside, ofApi.valid() && (inside.value & 0xffff) != 1 ? 24 : 16};
    while (range.bits > 8 && !holdsAll(range)) --range.bits;
    range.first.value &= ~((1U << (32 - range.bits)) - 1);
    return range;
}

void setClusterIp(api::Object& service, Ip ip) {
    editContent(service, [&](Json& content) {
        content["spec"]["clusterIP"] = ip.text();
        content["spec"]["clusterIPs"] = Json::array({ip.text()});
    });
}

bool servesNames(const Objects& objects, const api::Object& object) {
    const api::Service& service = api::readService(object);
    const bool answers = std::ranges::any_of(service.ports, [](const api::ServicePort& port) {
        return port.port == 53 && port.protocol == "UDP";
    });
    if (!answers || !clusterIpOf(object).valid()) return false;
    return std::ranges::any_of(objects.all<api::Pod>(), [&](const api::Pod* pod) {
        return pod->meta.ns == object.meta.ns && service.selects(pod->meta.labels);
    });
}

// Returns no address when the dump lacks the Service or its pods.
Ip dnsAddressIn(const Objects& objects) {
    Ip found;
    for (const api::Object* service : objects.all(Kind::Service)) {
        const api::ObjectMeta& meta = service->meta;
        if ((meta.ns == api::names::systemNamespace || meta.ns == "openshift-dns") &&
            (!found.valid() || meta.name == "kube-dns") && servesNames(objects, *service))
            found = clusterIpOf(*service);
    }
    return found;
}

} // namespace

std::map<std::string, double> placeServices(Objects& objects, document::Origin& origin) {
    std::set<Ip> taken;
    for (const api::Object* service : objects.all(Kind::Service))
        if (const Ip ip = clusterIpOf(*service); ip.valid()) taken.insert(ip);
    api::Object* ofApi = objects.find(Kind::Service, "default", "kubernetes");
    const network::IpRange range = rangeAround(taken, ofApi ? clusterIpOf(*ofApi) : Ip());
    Ip next = range.first;
    const auto giveNext = [&](api::Object& service) {
        do ++next.value;
        while (taken.contains(next));
        setClusterIp(service, next);
    };
    if (!ofApi) {
        Json content;
        content["spec"]["ports"].push_back(
            {{"name", "https"}, {"port", 443}, {"targetPort", 6443}});
        ofApi = &objects.standIn(Kind::Service, "default", "kubernetes", std::move(content));
        giveNext(*ofApi);
    }
    std::vector<api::Object*> services = objects.all(Kind::Service);
    std::stable_partition(services.begin(), services.end(),
                          [&](const api::Object* one) { return one == ofApi; });
    std::set<std::string> given;
    for (api::Object* object : services)
        if (const api::Service& service = api::readService(*object);
            service.type != "ExternalName" && service.clusterIP != "None" &&
            !clusterIpOf(*object).valid()) {
            giveNext(*object);
            given.insert(qualifiedName(*object));
        }

    tellOf(origin.assumed,
           MAQUETA_TEXT("Import",
                        "The dump has no IPv4 address for {count} {count|Service|Services}"
                        ", so the model has chosen one: {names}."),
           given);
    std::map<std::string, double> settings{{"serviceNetwork.address", range.first.value},
                                           {"serviceNetwork.maskSize", range.bits}};
    if (const Ip dns = dnsAddressIn(objects); dns.valid())
        settings["serviceNetwork.dnsAddress"] = dns.value;
    else
        origin.assumed.push_back({MAQUETA_TEXT(
            "Import", "The dump has no DNS Service with pods, so names are always found.")});
    return settings;
}

void addSlices(Objects& objects) {
    std::set<std::pair<base::Text, base::Text>> sliced;
    for (const api::Object* slice : objects.all(Kind::EndpointSlice))
        if (const base::Text* name = slice->meta.labels.find(api::names::labelServiceName))
            sliced.emplace(slice->meta.ns, *name);
    // A Service looks only at the pods that have the rarest label of its selector.
    std::map<std::pair<base::Text, api::StringMap::Entry>, std::vector<const api::Pod*>> byLabel;
    for (const api::Pod* pod : objects.all<api::Pod>())
        for (const api::StringMap::Entry& label : pod->meta.labels)
            byLabel[{pod->meta.ns, label}].push_back(pod);
    const auto zoneOf = [&](const base::Text& name) {
        const api::Object* node = objects.find(Kind::Node, {}, name);
        const base::Text* zone = node ? node->meta.labels.find(api::names::labelZone) : nullptr;
        return zone ? *zone : base::Text();
    };
    for (const api::Object* object : objects.all(Kind::Service)) {
        const api::ObjectMeta& meta = object->meta;
        const api::Service& service = api::readService(*object);
        if (!service.hasSelector() || sliced.contains({meta.ns, meta.name})) continue;
        const std::vector<const api::Pod*>* fewest = &byLabel[{meta.ns, *service.selector.begin()}];
        for (const api::StringMap::Entry& label : service.selector)
            if (const auto& with = byLabel[{meta.ns, label}]; with.size() < fewest->size())
                fewest = &with;
        std::vector<const api::Pod*> pods = *fewest;
        std::erase_if(pods,
                      [&](const api::Pod* pod) { return !controllers::isBehind(service, *pod); });
        std::uint64_t number = 0;
        for (const base::Ref<api::Object>& slice :
             controllers::newSlices(*object, controllers::wantedSlices(*object, pods, zoneOf))) {
            sim::Rng rng = sim::Rng::stream(number++, meta.uid.view());
            slice->meta.name = api::generateName(slice->meta.generateName, rng);
            slice->meta.uid = uidFor(slice->key());
            slice->meta.creationTime = meta.creationTime;
            objects.put(*slice);
        }
    }
}

} // namespace maqueta::dump
