#include "api/printing/kept_row.h"

#include "api/codec/codec.h"
#include "api/printing/kept_source.h"
#include "base/strings.h"

namespace maqueta::api::printing {
namespace {

// --- core

constexpr Column serviceColumns[] = {
    {"Name"},    {"Type"}, {"Cluster-IP"},           {"External-IP"},
    {"Port(s)"}, {"Age"},  {"Selector", texts, wide}};
Cells serviceCells(const Source& s) {
    return {s.name(),
            textOf(at(s.spec, "type")),
            textOf(at(s.spec, "clusterIP")),
            externalAddresses(s.tree),
            servicePortsText(at(s.spec, "ports")),
            s.age(),
            labelsText(at(s.spec, "selector"))};
}

constexpr Column endpointsColumns[] = {{"Name"}, {"Endpoints"}, {"Age"}};
Cells endpointsCells(const Source& s) {
    return {s.name(), endpointsText(at(s.tree, "subsets")), s.age()};
}

constexpr Column configMapColumns[] = {{"Name"}, {"Data"}, {"Age"}};
Cells configMapCells(const Source& s) {
    const auto entries = at(s.tree, "data").size() + at(s.tree, "binaryData").size();
    return {s.name(), entries, s.age()};
}

constexpr Column secretColumns[] = {{"Name"}, {"Type"}, {"Data"}, {"Age"}};
Cells secretCells(const Source& s) {
    return {s.name(), textAt(s.tree, "type").view(), at(s.tree, "data").size(), s.age()};
}

constexpr Column accountColumns[] = {{"Name"}, {"Secrets"}, {"Age"}};
Cells accountCells(const Source& s) {
    return {s.name(), at(s.tree, "secrets").size(), s.age()};
}

constexpr Column volumeColumns[] = {
    {"Name"},   {"Capacity"}, {"Access Modes"},           {"Reclaim Policy"},
    {"Status"}, {"Claim"},    {"StorageClass"},           {"VolumeAttributesClass"},
    {"Reason"}, {"Age"},      {"VolumeMode", texts, wide}};
std::string phaseOf(const Source& s) {
    return s.object.meta.terminating() ? "Terminating" : textAt(s.status, "phase").str();
}
Cells volumeCells(const Source& s) {
    const Json& claim = at(s.spec, "claimRef");
    return {s.name(),
            textOf(at(s.spec, "capacity", "storage"), ""),
            accessModesText(at(s.spec, "accessModes")),
            textOf(at(s.spec, "persistentVolumeReclaimPolicy"), ""),
            phaseOf(s),
            claim.is_null() ? "" : textAt(claim, "namespace") + "/" + textAt(claim, "name"),
            textOf(at(s.spec, "storageClassName"), ""),
            textOf(at(s.spec, "volumeAttributesClassName"), "<unset>"),
            textOf(at(s.status, "reason"), ""),
            s.age(),
            textOf(at(s.spec, "volumeMode"), "<unset>")};
}

constexpr Column claimColumns[] = {{"Name"},
                                   {"Status"},
                                   {"Volume"},
                                   {"Capacity"},
                                   {"Access Modes"},
                                   {"StorageClass"},
                                   {"VolumeAttributesClass"},
                                   {"Age"},
                                   {"VolumeMode", texts, wide}};
Cells claimCells(const Source& s) {
    const bool bound = !textAt(s.spec, "volumeName").empty();
    return {s.name(),
            phaseOf(s),
            textOf(at(s.spec, "volumeName"), ""),
            bound ? textOf(at(s.status, "capacity", "storage"), "0") : "",
            bound ? accessModesText(at(s.status, "accessModes")) : "",
            textOf(at(s.spec, "storageClassName"), ""),
            textOf(at(s.spec, "volumeAttributesClassName"), "<unset>"),
            s.age(),
            textOf(at(s.spec, "volumeMode"), "<unset>")};
}

constexpr Column quotaColumns[] = {{"Name"}, {"Age"}, {"Request"}, {"Limit"}};
Cells quotaCells(const Source& s) {
    return {s.name(), s.age(), quotaText(s.status, false), quotaText(s.status, true)};
}

constexpr Column createdColumns[] = {{"Name"}, {"Created At", "date"}};
Cells createdCells(const Source& s) {
    return {s.name(), s.created()};
}

// --- network

constexpr Column sliceColumns[] = {{"Name"}, {"AddressType"}, {"Ports"}, {"Endpoints"}, {"Age"}};

Cells sliceCells(const Source& s) {
    std::vector<std::string> ports, addresses;
    for (const Json& port : at(s.tree, "ports")) ports.push_back(textOf(at(port, "port"), "*"));
    for (const Json& endpoint : at(s.tree, "endpoints"))
        for (const Json& address : at(endpoint, "addresses")) addresses.push_back(textOf(address));
    return {s.name(), textAt(s.tree, "addressType").view(), firstOf(ports, 3, "<unset>"),
            firstOf(addresses, 3, "<unset>"), s.age()};
}

constexpr Column policyColumns[] = {{"Name"}, {"Pod-Selector"}, {"Age"}};
Cells policyCells(const Source& s) {
    return {s.name(), selectorText(at(s.spec, "podSelector")), s.age()};
}

constexpr Column ingressColumns[] = {{"Name"},    {"Class"}, {"Hosts"},
                                     {"Address"}, {"Ports"}, {"Age"}};
Cells ingressCells(const Source& s) {
    std::vector<std::string> hosts;
    for (const Json& rule : at(s.spec, "rules"))
        if (!textAt(rule, "host").empty()) hosts.push_back(textAt(rule, "host").str());
    const std::string shown = firstOf(hosts, 3, "*");
    return {s.name(),
            textOf(at(s.spec, "ingressClassName")),
            shown,
            balancerAddresses(s.status),
            at(s.spec, "tls").empty() ? "80" : "80, 443",
            s.age()};
}

constexpr Column ingressClassColumns[] = {{"Name"}, {"Controller"}, {"Parameters"}, {"Age"}};
Cells ingressClassCells(const Source& s) {
    const Json& parameters = at(s.spec, "parameters");
    std::string shown(noneText);
    if (parameters.is_object()) {
        const std::string group = textAt(parameters, "apiGroup").str();
        shown = textAt(parameters, "kind").str() + (group.empty() ? "" : "." + group) + "/" +
                textAt(parameters, "name");
    }
    return {s.name(), textAt(s.spec, "controller").view(), shown, s.age()};
}

// --- access

constexpr Column bindingColumns[] = {{"Name"},
                                     {"Role"},
                                     {"Age"},
                                     {"Users", texts, wide},
                                     {"Groups", texts, wide},
                                     {"ServiceAccounts", texts, wide}};
Cells bindingCells(const Source& s) {
    std::vector<std::string> users, groups, accounts;
    for (const Json& subject : at(s.tree, "subjects")) {
        const std::string kind = textAt(subject, "kind").str();
        const std::string name = textAt(subject, "name").str();
        if (kind == "User") users.push_back(name);
        if (kind == "Group") groups.push_back(name);
        if (kind == "ServiceAccount") accounts.push_back(textAt(subject, "namespace") + "/" + name);
    }
    const Json& role = at(s.tree, "roleRef");
    return {s.name(),
            textAt(role, "kind") + "/" + textAt(role, "name"),
            s.age(),
            base::joined(users, ", "),
            base::joined(groups, ", "),
            base::joined(accounts, ", ")};
}

constexpr Column webhookColumns[] = {{"Name"}, {"Webhooks", numbers}, {"Age"}};
Cells webhookCells(const Source& s) {
    return {s.name(), at(s.tree, "webhooks").size(), s.age()};
}

constexpr Column requestColumns[] = {
    {"Name"}, {"Age"}, {"SignerName"}, {"Requestor"}, {"RequestedDuration"}, {"Condition"}};
Cells requestCells(const Source& s) {
    std::string condition;
    for (const char* type : {"Approved", "Denied", "Failed"})
        if (hasCondition(s.status, type))
            condition += (condition.empty() ? "" : ",") + std::string(type);
    if (condition.empty()) condition = "Pending";
    if (!at(s.status, "certificate").is_null()) condition += ",Issued";
    const std::int64_t seconds = count(s.spec, "expirationSeconds");
    return {s.name(),
            s.age(),
            textOf(at(s.spec, "signerName")),
            textOf(at(s.spec, "username"), ""),
            seconds == 0 ? std::string(noneText) : humanDuration(sim::seconds(seconds)),
            condition};
}

// --- storage and the rest

constexpr Column classColumns[] = {
    {"Name"}, {"Provisioner"}, {"ReclaimPolicy"}, {"VolumeBindingMode"}, {"AllowVolumeExpansion"},
    {"Age"}};
Cells classCells(const Source& s) {
    std::string name(s.name());
    if (s.object.meta.annotations.value("storageclass.kubernetes.io/is-default-class") == "true")
        name += " (default)";
    return {name,
            textAt(s.tree, "provisioner").view(),
            textOf(at(s.tree, "reclaimPolicy"), "Delete"),
            textOf(at(s.tree, "volumeBindingMode"), "Immediate"),
            codec::flagAt(s.tree, "allowVolumeExpansion"),
            s.age()};
}

constexpr Column attachmentColumns[] = {
    {"Name"}, {"Attacher"}, {"PV"}, {"Node"}, {"Attached", "boolean"}, {"Age"}};
Cells attachmentCells(const Source& s) {
    return {s.name(),
            textAt(s.spec, "attacher").view(),
            textOf(at(s.spec, "source", "persistentVolumeName"), ""),
            textAt(s.spec, "nodeName").view(),
            codec::flagAt(s.status, "attached"),
            s.age()};
}

constexpr Column runtimeColumns[] = {{"Name"}, {"Handler"}, {"Age"}};
Cells runtimeCells(const Source& s) {
    return {s.name(), textAt(s.tree, "handler").view(), s.age()};
}

constexpr Column driversColumns[] = {{"Name"}, {"Drivers", numbers}, {"Age"}};
Cells driversCells(const Source& s) {
    return {s.name(), at(s.spec, "drivers").size(), s.age()};
}

constexpr Column podTemplateColumns[] = {{"Name"}, {"Containers"}, {"Images"}, {"Pod Labels"}};
Cells podTemplateCells(const Source& s) {
    Cells row{s.name()};
    addContainers(row, podSpecIn(s.tree));
    row.emplace_back(labelsText(at(s.tree, "template", "metadata", "labels")));
    return row;
}

constexpr Column apiServiceColumns[] = {{"Name"}, {"Service"}, {"Available"}, {"Age"}};
Cells apiServiceCells(const Source& s) {
    const Json& service = at(s.spec, "service");
    const std::string shown = service.is_object()
                                  ? textAt(service, "namespace") + "/" + textAt(service, "name")
                                  : "Local";
    std::string available = "Unknown";
    for (const Json& condition : at(s.status, "conditions")) {
        if (textAt(condition, "type") != "Available") continue;
        available = textAt(condition, "status").str();
        if (const Text why = textAt(condition, "reason"); available != "True" && !why.empty())
            available += " (" + why + ")";
    }
    return {s.name(), shown, available, s.age()};
}

constexpr Column csiDriverColumns[] = {{"Name"},
                                       {"AttachRequired", "boolean"},
                                       {"PodInfoOnMount", "boolean"},
                                       {"StorageCapacity", "boolean"},
                                       {"TokenRequests"},
                                       {"RequiresRepublish", "boolean"},
                                       {"Modes"},
                                       {"Age"}};
Cells csiDriverCells(const Source& s) {
    std::vector<std::string> audiences, modes;
    for (const Json& request : at(s.spec, "tokenRequests"))
        audiences.push_back(textAt(request, "audience").str());
    for (const Json& mode : at(s.spec, "volumeLifecycleModes")) modes.push_back(textOf(mode));
    return {s.name(),
            at(s.spec, "attachRequired") != false,
            codec::flagAt(s.spec, "podInfoOnMount"),
            codec::flagAt(s.spec, "storageCapacity"),
            audiences.empty() ? "<unset>" : base::joined(audiences, ","),
            codec::flagAt(s.spec, "requiresRepublish"),
            modes.empty() ? "Persistent" : base::joined(modes, ","),
            s.age()};
}

constexpr Column flowColumns[] = {
    {"Name"}, {"PriorityLevel"}, {"MatchingPrecedence"}, {"DistinguisherMethod"},
    {"Age"},  {"MissingPL"}};
Cells flowCells(const Source& s) {
    std::string dangling = "?";
    for (const Json& condition : at(s.status, "conditions"))
        if (textAt(condition, "type") == "Dangling") dangling = textAt(condition, "status").str();
    return {s.name(),
            textAt(s.spec, "priorityLevelConfiguration", "name").view(),
            count(s.spec, "matchingPrecedence"),
            textOf(at(s.spec, "distinguisherMethod", "type")),
            s.age(),
            dangling};
}

constexpr Column levelColumns[] = {{"Name"},   {"Type"},     {"NominalConcurrencyShares"},
                                   {"Queues"}, {"HandSize"}, {"QueueLengthLimit"},
                                   {"Age"}};
Cells levelCells(const Source& s) {
    const Json& limited = at(s.spec, "limited");
    const Json& queuing = at(limited, "limitResponse", "queuing");
    const auto orNone = [](const Json& number) {
        return number.is_null() ? Json(noneText) : number;
    };
    return {s.name(),
            textAt(s.spec, "type").view(),
            orNone(at(limited, "nominalConcurrencyShares")),
            orNone(at(queuing, "queues")),
            orNone(at(queuing, "handSize")),
            orNone(at(queuing, "queueLengthLimit")),
            s.age()};
}

constexpr Column admissionColumns[] = {{"Name"}, {"Validations", numbers}, {"ParamKind"}, {"Age"}};
Cells admissionCells(const Source& s) {
    const Json& param = at(s.spec, "paramKind");
    return {s.name(), at(s.spec, "validations").size(),
            param.is_null() ? "<unset>" : textAt(param, "apiVersion") + "/" + textAt(param, "kind"),
            s.age()};
}

constexpr Column admissionBindingColumns[] = {{"Name"}, {"PolicyName"}, {"ParamRef"}, {"Age"}};
Cells admissionBindingCells(const Source& s) {
    const Json& param = at(s.spec, "paramRef");
    std::string shown = "<unset>";
    if (param.contains("name"))
        shown = textOf(at(param, "namespace"), "*") + "/" + textAt(param, "name");
    else if (param.contains("selector"))
        shown = selectorText(at(param, "selector"));
    return {s.name(), textAt(s.spec, "policyName").view(), shown, s.age()};
}

constexpr Column plainColumns[] = {{"Name"}, {"Age"}};
Cells plainCells(const Source& s) {
    return {s.name(), s.age()};
}

constexpr Row rows[] = {
    {Kind::Service, serviceColumns, serviceCells},
    {Kind::Endpoints, endpointsColumns, endpointsCells},
    {Kind::EndpointSlice, sliceColumns, sliceCells},
    {Kind::ConfigMap, configMapColumns, configMapCells},
    {Kind::Secret, secretColumns, secretCells},
    {Kind::ServiceAccount, accountColumns, accountCells},
    {Kind::PersistentVolume, volumeColumns, volumeCells},
    {Kind::PersistentVolumeClaim, claimColumns, claimCells},
    {Kind::ResourceQuota, quotaColumns, quotaCells},
    {Kind::LimitRange, createdColumns, createdCells},
    {Kind::NetworkPolicy, policyColumns, policyCells},
    {Kind::Ingress, ingressColumns, ingressCells},
    {Kind::IngressClass, ingressClassColumns, ingressClassCells},
    {Kind::Role, createdColumns, createdCells},
    {Kind::ClusterRole, createdColumns, createdCells},
    {Kind::RoleBinding, bindingColumns, bindingCells},
    {Kind::ClusterRoleBinding, bindingColumns, bindingCells},
    {Kind::CustomResourceDefinition, createdColumns, createdCells},
    {Kind::ValidatingWebhookConfiguration, webhookColumns, webhookCells},
    {Kind::MutatingWebhookConfiguration, webhookColumns, webhookCells},
    {Kind::CertificateSigningRequest, requestColumns, requestCells},
    {Kind::APIService, apiServiceColumns, apiServiceCells},
    {Kind::StorageClass, classColumns, classCells},
    {Kind::VolumeAttachment, attachmentColumns, attachmentCells},
    {Kind::RuntimeClass, runtimeColumns, runtimeCells},
    {Kind::CSINode, driversColumns, driversCells},
    {Kind::CSIDriver, csiDriverColumns, csiDriverCells},
    {Kind::CSIStorageCapacity, createdColumns, createdCells},
    {Kind::FlowSchema, flowColumns, flowCells},
    {Kind::PriorityLevelConfiguration, levelColumns, levelCells},
    {Kind::ValidatingAdmissionPolicy, admissionColumns, admissionCells},
    {Kind::ValidatingAdmissionPolicyBinding, admissionBindingColumns, admissionBindingCells},
    {Kind::PodTemplate, podTemplateColumns, podTemplateCells},
};

Row rowFor(Kind kind) {
    for (const Row& row : rows)
        if (row.kind == kind) return row;
    for (const Row& row : workloadRows())
        if (row.kind == kind) return row;
    return {kind, plainColumns, plainCells};
}

} // namespace

std::span<const Column> keptColumnsOf(Kind kind) {
    return rowFor(kind).columns;
}

std::vector<Json> keptCellsOf(const Object& object, sim::Time now) {
    // An object without a struct has all but its metadata as a tree, which saves encoding it.
    const Json encoded = hasStruct(object.kind) ? encode(object, 0) : Json();
    const Json& tree = encoded.is_null() ? codec::valueOf(object.rest) : encoded;
    return rowFor(object.kind).cells({object, tree, at(tree, "spec"), at(tree, "status"), now});
}

} // namespace maqueta::api::printing
