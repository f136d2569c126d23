#include "dump/read/cleaning.h"

#include "api/schema/schema.h"
#include "dump/read/members.h"

namespace maqueta::dump::reading {
namespace {

void emptySecret(Json& secret) {
    Json keys = Json::object();
    for (const char* field : {"data", "stringData"}) {
        if (const Json* values = mapAt(secret, {field}))
            for (auto value = values->begin(); value != values->end(); ++value)
                keys[value.key()] = "";
        secret.erase(field);
    }
    if (!keys.empty()) secret["data"] = std::move(keys);
    // kubectl, kapp, Rancher and OpenShift each keep the values in an annotation of their own.
    if (Json* annotations = mapAt(secret, {"metadata", "annotations"}))
        std::erase_if(annotations->get_ref<Json::object_t&>(), [](const auto& annotation) {
            return !annotation.first.starts_with("kubernetes.io/service-account.");
        });
}

bool isHiddenAddress(const Json* value) {
    if (!value || !value->is_string()) return false;
    const auto& text = value->get_ref<const std::string&>();
    return text != "None" && text.find_first_not_of("0123456789abcdefABCDEF.:/") != text.npos;
}

// An address stands in a field by itself, or in the "ip" or "address" of an element of a list.
bool dropHiddenIn(Json* map, MemberPath fields) {
    if (!map) return false;
    const auto isHidden = [](const Json& value) {
        return isHiddenAddress(&value) || isHiddenAddress(memberAt(value, {"ip"})) ||
               (textAt(value, "type").view().ends_with("IP") &&
                isHiddenAddress(memberAt(value, {"address"})));
    };
    std::size_t found = 0;
    for (const char* field : fields) {
        Json* value = memberAt(*map, {field});
        if (value && value->is_array())
            found += std::erase_if(value->get_ref<Json::array_t&>(), isHidden);
        else if (isHiddenAddress(value))
            found += map->erase(field);
    }
    return found > 0;
}

// The names of the fields on the way are joined only when one is unknown.
struct FieldTrail {
    std::string_view name;
    const FieldTrail* outer = nullptr;

    std::string text() const {
        return outer ? outer->text().append(".").append(name) : std::string(name);
    }
};

void dropUnknownIn(Json& tree, const api::schema::Struct& type, const FieldTrail& trail,
                   Tally& dropped) {
    if (!tree.is_object()) return;
    auto& members = tree.get_ref<Json::object_t&>();
    for (auto member = members.begin(); member != members.end();) {
        const api::schema::Field* field = type.find(member->first);
        Json& value = member->second;
        if (!field) {
            ++dropped[trail.text() + "." + base::excerpt(member->first)];
            member = members.erase(member);
            continue;
        }
        if (field->leaf == api::schema::Leaf::Struct) {
            const FieldTrail inner{field->name, &trail};
            if (value.is_array() || field->shape == api::schema::Shape::Map)
                for (Json& each : value) dropUnknownIn(each, *field->record, inner, dropped);
            else
                dropUnknownIn(value, *field->record, inner, dropped);
        }
        ++member;
    }
}

} // namespace

std::size_t dropSecretValues(Json& tree) {
    if (!tree.is_structured()) return 0;
    // A reference to a Secret has a kind, too, but no values.
    const bool isSecret =
        textAt(tree, "kind") == "Secret" &&
        (tree.contains("metadata") || tree.contains("data") || tree.contains("stringData"));
    if (isSecret) emptySecret(tree);
    std::size_t found = isSecret ? 1 : 0;
    for (Json& part : tree) found += dropSecretValues(part);
    if (Json* annotations = found > 0 ? mapAt(tree, {"metadata", "annotations"}) : nullptr)
        annotations->erase("kubectl.kubernetes.io/last-applied-configuration");
    return found;
}

bool dropHiddenAddresses(api::Kind kind, Json& object) {
    bool found = false;
    const auto drop = [&](Json* map, MemberPath fields) { found |= dropHiddenIn(map, fields); };
    switch (kind) {
    case api::Kind::Pod:
        drop(mapAt(object, {"status"}), {"podIP", "podIPs", "hostIP", "hostIPs"});
        break;
    case api::Kind::Node:
        drop(mapAt(object, {"spec"}), {"podCIDR", "podCIDRs"});
        drop(mapAt(object, {"status"}), {"addresses"});
        break;
    case api::Kind::Service:
        drop(mapAt(object, {"spec"}), {"clusterIP", "clusterIPs", "externalIPs", "loadBalancerIP"});
        drop(mapAt(object, {"status", "loadBalancer"}), {"ingress"});
        break;
    case api::Kind::Endpoints:
        forEachMapAt(object, {"subsets"}, [&](Json& subset) {
            drop(&subset, {"addresses", "notReadyAddresses"});
        });
        break;
    case api::Kind::EndpointSlice:
        if (textAt(object, "addressType") != "FQDN")
            forEachMapAt(object, {"endpoints"}, [&](Json& each) { drop(&each, {"addresses"}); });
        if (found) object.erase("endpoints"); // An endpoint without an address is refused.
        break;
    default: break;
    }
    return found;
}

void dropUnknownFields(api::Kind kind, Json& object, Tally& dropped) {
    if (const api::schema::Struct* type = api::schema::structOf(kind))
        dropUnknownIn(object, *type, {api::info(kind).name}, dropped);
}

} // namespace maqueta::dump::reading
