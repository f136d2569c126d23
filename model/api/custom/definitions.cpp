#include "api/custom/definitions.h"

#include "api/custom/patterns.h"
#include "api/schema/tree.h"
#include "api/validation/name_rules.h"
#include "base/strings.h"

#include <algorithm>
#include <set>

namespace maqueta::api::custom {
namespace {

base::Status readSchemasInside(Json& value);

// Go drops the unknown keywords of these schemas without a word.
base::Status readLooseSchema(Json& value) {
    const schema::Struct& type = schema::structNamed("JSONSchemaProps");
    auto read = schema::read(value, type);
    if (!read) return read.error();
    value = *std::move(read);
    schema::dropUnknown(value, type);
    return readSchemasInside(value);
}

base::Status readSchemasInside(Json& value) {
    if (!value.is_object()) return {};
    for (auto one = value.begin(); one != value.end(); ++one) {
        const std::string& keyword = one.key();
        const bool loose = keyword == "items" || keyword == "additionalProperties";
        base::Status status;
        if (loose && one->is_object())
            status = readLooseSchema(*one);
        else if (keyword == "additionalProperties" && !one->is_boolean())
            status = base::Error{"boolean or JSON schema expected"};
        else if (keyword == "not")
            status = readSchemasInside(*one);
        else if (keyword == "properties" || keyword.ends_with("Of"))
            for (auto inner = one->begin(); status && inner != one->end(); ++inner)
                status = readSchemasInside(*inner);
        if (!status) return status;
    }
    return {};
}

// A condition keeps its time for as long as it keeps its value.
void setDefinitionCondition(Json& status, const char* type, bool holds, const std::string& reason,
                            const std::string& message, sim::Time now) {
    Json wanted = {{"type", type},
                   {"status", holds ? "True" : "False"},
                   {"lastTransitionTime", sim::rfc3339(now)},
                   {"reason", reason},
                   {"message", message}};
    Json& conditions = status["conditions"];
    for (Json& known : conditions) {
        if (at(known, "type") != type) continue;
        if (at(known, "status") == wanted["status"])
            wanted["lastTransitionTime"] = at(known, "lastTransitionTime");
        known = std::move(wanted);
        return;
    }
    conditions.push_back(std::move(wanted));
}

// The names of resources and the names of kinds are two sets in each group
// (pkg/controller/status/naming_controller.go).
class Naming {
public:
    std::string reason, message; // Empty while no name is in conflict.

    void noteTaken(const Json& names) {
        for (const char* field : {"plural", "singular", "shortNames"})
            for (const std::string& name : namesIn(names, field)) resources_.insert(name);
        for (const char* field : {"kind", "listKind"}) kinds_.insert(textAt(names, field).str());
    }
    // A name that is in conflict leaves the one that was accepted before.
    void accept(const Json& wanted, Json& accepted) {
        constexpr std::pair<const char*, const char*> fields[] = {
            {"plural", "PluralConflict"},         {"singular", "SingularConflict"},
            {"shortNames", "ShortNamesConflict"}, {"kind", "KindConflict"},
            {"listKind", "ListKindConflict"},     {"categories", ""}};
        for (const auto& [field, conflict] : fields) {
            const std::string_view why = conflict;
            const auto& taken = why.ends_with("KindConflict") ? kinds_ : resources_;
            const std::vector<std::string> own = namesIn(accepted, field);
            Complaints used;
            for (const std::string& name : namesIn(wanted, field))
                if (!why.empty() && taken.contains(name) && !base::isAmong(name, own))
                    used.push_back(goQuoted(name) + " is already in use");
            if (!used.empty()) {
                reason = why;
                message = aggregated(used);
            } else if (at(wanted, field).is_null()) {
                accepted.erase(field);
            } else {
                accepted[field] = at(wanted, field);
            }
        }
    }

private:
    static std::vector<std::string> namesIn(const Json& names, const char* field) {
        std::vector<std::string> all;
        for (const Json& name : at(names, field))
            if (name.is_string()) all.push_back(name.get<std::string>());
        return all;
    }

    std::set<std::string> resources_, kinds_;
};

void noteApproval(Json& status, const Object& definition, sim::Time now) {
    const Approval approval = approvalOf(definition);
    if (approval != Approval::Given && approval != Approval::Bypassed) return;
    const bool given = approval == Approval::Given;
    const std::string text = definition.meta.annotations.find(approvalAnnotation)->str();
    setDefinitionCondition(status, "KubernetesAPIApprovalPolicyConformant", given,
                           given ? "ApprovedAnnotation" : "UnapprovedAnnotation",
                           given ? "approved in " + text : "not approved: " + goQuoted(text), now);
}

} // namespace

base::Status readInnerSchemas(Json& definition) {
    if (!at(definition, "spec", "versions").is_array()) return {};
    for (Json& version : definition["spec"]["versions"])
        if (schemaIn(version).is_object())
            if (base::Status status = readSchemasInside(version["schema"]["openAPIV3Schema"]);
                !status)
                return status;
    return {};
}

void defaultDefinition(Json& definition) {
    Json& spec = definition["spec"];
    if (const std::string kind = textAt(spec, "names", "kind").str(); !kind.empty()) {
        spec["names"].emplace("singular", base::lowerCase(kind));
        spec["names"].emplace("listKind", kind + "List");
    }
    spec.emplace("conversion", Json{{"strategy", "None"}});
}

Json settledStatus(const Object& definition, const std::vector<ObjectRef>& all, sim::Time now) {
    const Json &content = codec::valueOf(definition.rest), &spec = at(content, "spec");
    Json status = at(content, "status").is_object() ? at(content, "status") : Json::object();
    for (const char* list : {"conditions", "storedVersions"})
        if (!status[list].is_array()) status[list] = Json::array();
    if (!status["acceptedNames"].is_object()) status["acceptedNames"] = Json::object();
    Json& stored = status["storedVersions"];
    for (const Json& version : elementsOf(at(spec, "versions"))) {
        if (!flagAt(version, "storage")) continue;
        const Json name = textAt(version, "name").view();
        if (!base::isAmong(name, stored)) stored.push_back(name);
        break;
    }
    Naming naming;
    for (const ObjectRef& other : all)
        if (const Json& its = codec::valueOf(other->rest);
            other->meta.name != definition.meta.name &&
            at(its, "spec", "group") == at(spec, "group"))
            naming.noteTaken(at(its, "status", "acceptedNames"));
    naming.accept(at(spec, "names"), status["acceptedNames"]);
    const bool free = naming.reason.empty();
    noteApproval(status, definition, now);
    setDefinitionCondition(status, "NamesAccepted", free, free ? "NoConflicts" : naming.reason,
                           free ? "no conflicts found" : naming.message, now);
    if (!hasCondition(content, "Established", "True"))
        setDefinitionCondition(
            status, "Established", free, free ? "InitialNamesAccepted" : "NotAccepted",
            free ? "the initial names have been accepted" : "not all names are accepted", now);
    return status;
}

bool hasCondition(const Json& definition, std::string_view type, std::string_view value) {
    const Json::array_t& all = elementsOf(at(definition, "status", "conditions"));
    return std::any_of(all.begin(), all.end(), [&](const Json& one) {
        return textAt(one, "type") == type && textAt(one, "status") == value;
    });
}

void showUnsettled(Json& definition) {
    definition["status"]["conditions"] = nullptr;
    definition["status"]["acceptedNames"] = {{"plural", ""}, {"kind", ""}};
}

Approval approvalOf(const Object& definition) {
    const std::string group = "." + textAt(codec::valueOf(definition.rest), "spec", "group").str();
    if (!group.ends_with(".k8s.io") && !group.ends_with(".kubernetes.io"))
        return Approval::Needless;
    const Text* text = definition.meta.annotations.find(approvalAnnotation);
    if (!text || text->empty()) return Approval::Missing;
    if (text->view().starts_with("unapproved")) return Approval::Bypassed;
    return Patterns().isFoundIn("^[a-zA-Z][a-zA-Z0-9+.-]*://[^/ ]+(/|$)", text->str())
               ? Approval::Given
               : Approval::Invalid;
}

} // namespace maqueta::api::custom
