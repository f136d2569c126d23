

#include "api/custom/definitions.h"
#include "api/custom/schema_checks.h"
#include "api/validation/objects/objects.h"
#include "base/strings.h"

#include <algorithm>
#include <set>

namespace maqueta::api::custom {
namespace {

using validation::Checks;
using validation::Field;
using validation::Path;

constexpr std::size_t mostSelectableFields = 8;

void checkDefinedNames(const Field& names) {
    names.check("CustomResourceDefinitionNames");
    if (const Field list = names["listKind"]; !list.empty() && list == names["kind"])
        list.invalid("kind and listKind may not be the same");
    names.check("CustomResourceDefinitionNames", "afterKinds");
}

// Returns whether the path has the right form.
bool checkSimplePath(const Field& path) {
    const bool simple = path.text().starts_with('.');
    if (path.need() && !simple) path.invalid("must be a simple json path starting with .");
    return simple;
}

void checkScalePaths(const Field& scale) {
    if (!scale) return;
    for (const std::string part : {"spec", "status"})
        if (const Field path = scale[part + "ReplicasPath"];
            checkSimplePath(path) && !path.text().starts_with("." + part + "."))
            path.invalid("should be a json path under ." + part);
    const Field path = scale["labelSelectorPath"];
    if (!path.empty() && checkSimplePath(path) && !path.text().starts_with(".spec.") &&
        !path.text().starts_with(".status."))
        path.invalid("should be a json path under either .spec or .status");
}

void checkPrinterColumn(const Field& column) {
    column.check("CustomResourceColumnDefinition");
    checkSimplePath(column["jsonPath"].under(column["JSONPath"]));
}

void checkSelectableFields(const Field& fields, const Json& schema) {
    validation::NameSet seen;
    for (const Field& field : fields.items()) {
        const Field place = field["jsonPath"];
        if (!place.need()) continue;
        const std::string& text = place.text();
        const auto found = schemaAtPath(schema, text, false);
        if (!found) {
            place.invalid("is an invalid path: " + found.error().message);
            continue;
        }
        if ((text + ".").starts_with(".metadata."))
            place.invalid("must not point to fields in metadata");
        if (const Text type = textAt(**found, "type");
            type != "string" && type != "boolean" && type != "integer")
            place.invalid("must point to a field of type string, boolean or integer. Enum "
                          "string fields and strings with formats are allowed.");
        place.unique(seen);
    }
    if (seen.size() > mostSelectableFields)
        fields.checks().tooMany(fields.path(), seen.size(), mostSelectableFields);
}

void checkDeprecation(const Field& version) {
    const Field warning = version["deprecationWarning"];
    if (!warning) return;
    const std::string& text = warning.text();
    if (!version["deprecated"].isTrue())
        return warning.invalid("can only be set for deprecated versions");
    version.check("CustomResourceDefinitionVersion", "deprecated");
    if (text.empty()) warning.invalid("must not be an empty string");
    const auto control = std::find_if(text.begin(), text.end(), [](char c) {
        return static_cast<unsigned char>(c) < ' ' || c == '\x7f';
    });
    if (control != text.end())
        warning.invalid("must only contain printable UTF-8 characters; non-printable character "
                        "found at index " +
                        std::to_string(control - text.begin()));
}

void checkConversion(const Field& spec) {
    const Field conversion = spec["conversion"], strategy = conversion["strategy"];
    const Field webhook = conversion["webhook"].under(conversion);
    const Field client = webhook["clientConfig"].under(conversion["webhookClientConfig"]);
    if (!strategy.is("None") && spec["preserveUnknownFields"].isTrue())
        strategy.invalid("must be None if spec.preserveUnknownFields is true");
    conversion.check("CustomResourceConversion");
    if (!strategy.is("Webhook")) {
        for (const Field& part : {client, webhook["conversionReviewVersions"]})
            part.forbid("should not be set when strategy is not set to Webhook");
        return;
    }
    if (client)
        validation::checkWebhookClient(client);
    else
        client.required("required when strategy is set to Webhook");
    webhook.check("WebhookConversion");
}

// Kubernetes judges a definition in an older form, where what all versions share stands once in the
// spec. Its refusals name those places.
class SpecJudge {
public:
    explicit SpecJudge(const Field& spec) : spec_(spec), versions_(spec["versions"].items()) {
        for (const char* part :
             {"schema", "subresources", "additionalPrinterColumns", "selectableFields"})
            if (std::all_of(versions_.begin(), versions_.end(), [&](const Field& version) {
                    return version[part] == versions_.front()[part];
                }))
                shared_.insert(part);
    }

    void check() const {
        const Field group = spec_["group"];
        const Complaints wrong = asOne(dns1123SubdomainErrors(group.text()));
        if (group.need()) group.invalid(wrong);
        if (wrong.empty() && !base::contains(group.text(), '.'))
            group.invalid("should be a domain with at least one dot");
        spec_.check("CustomResourceDefinitionSpec");
        checkVersions();
        spec_.check("CustomResourceDefinitionSpec", "afterVersions");
        checkDefinedNames(spec_["names"]);
        if (!versions_.empty()) checkParts(versions_.front().under(spec_), true);
        checkConversion(spec_);
    }

private:
    static bool writesStatus(const Field& version) {
        return version["subresources"]["status"].json().is_object();
    }

    void checkVersions() const {
        const auto hasDefaults = [](const Field& version) {
            return usesKeyword(schemaIn(version.json()), "default");
        };
        if (const Field keeps = spec_["preserveUnknownFields"];
            keeps.isTrue() && std::ranges::any_of(versions_, hasDefaults))
            keeps.invalid("must be false in order to use defaults in the schema");
        std::set<std::string> names;
        std::size_t stored = 0;
        for (const Field& version : versions_) {
            names.insert(version["name"].text());
            if (version["storage"].isTrue()) ++stored;
            version.check("CustomResourceDefinitionVersion");
            checkDeprecation(version);
            checkParts(version, false);
        }
        const std::string shown = "[]apiextensions.CustomResourceDefinitionVersion{}";
        if (names.size() != versions_.size())
            spec_["versions"].invalidAs(shown, "must contain unique version names");
        if (stored != 1)
            spec_["versions"].invalidAs(shown,
                                        "must have exactly one version marked as storage version");
        if (!versions_.empty() && !versions_.front()["name"].empty())
            versions_.front()["name"].under("spec.version").follows(resourceWordErrors);
    }

    // Checks those parts of a version that all share, or those that they do not.
    void checkParts(const Field& version, bool ofAll) const {
        const auto here = [&](const char* part) { return shared_.contains(part) == ofAll; };
        const bool status = ofAll ? std::any_of(versions_.begin(), versions_.end(), writesStatus)
                                  : writesStatus(version);
        const Field schema =
            version["schema"].under(version[ofAll ? "validation" : "schema"])["openAPIV3Schema"];
        if (here("schema")) checkSchema(schema, status);
        if (here("subresources")) checkScalePaths(version["subresources"]["scale"]);
        if (here("additionalPrinterColumns"))
            for (const Field& column : version["additionalPrinterColumns"].items())
                checkPrinterColumn(column);
        const Field selectable = version["selectableFields"];
        if (!here("selectableFields") || selectable.empty()) return;
        if (here("schema") && schema)
            checkSelectableFields(selectable, schema.json());
        else
            selectable.invalidText(
                "", ofAll ? "selectableFields may only be set when validations.schema "
                            "is included"
                          : "selectableFields may only be set when "
                            "version.schema.openAPIV3Schema is not included");
    }

    const Field& spec_;
    std::vector<Field> versions_;
    std::set<std::string> shared_;
};

void checkStoredVersions(const Field& definition) {
    const Field stored = definition["status"]["storedVersions"];
    if (stored.empty())
        return stored.invalidAs(BadValue::ofStrings({}), "must have at least one stored version");
    std::set<std::string> names;
    for (const Field& version : definition["spec"]["versions"].items()) {
        const std::string name = version["name"].text();
        if (version["storage"].isTrue() && (names.contains(name) || !stored.has(name)))
            stored.invalid("must have the storage version " + name);
        names.insert(name);
    }
    for (const Field& name : stored.items())
        if (!names.contains(name.text())) name.invalid("must appear in spec.versions");
}

void checkApproval(Checks& checks, const Object& definition) {
    const Path path = Path("metadata.annotations").key(approvalAnnotation);
    const std::string must =
        "protected groups must have approval annotation " + goQuoted(approvalAnnotation);
    const std::string see = ", see https://github.com/kubernetes/enhancements/pull/1111";
    const Approval approval = approvalOf(definition);
    if (approval == Approval::Missing) checks.required(path, must + see);
    if (approval == Approval::Invalid)
        checks.invalidText(path, *definition.meta.annotations.find(approvalAnnotation),
                           must + " with either a URL or a reason starting with \"unapproved\"" +
                               see);
}

void checkFixedNames(const Field& spec, const Field& before) {
    const Field old = before["spec"];
    if (hasCondition(before.json(), "Established", "True")) {
        spec["scope"].keeps(old["scope"]);
        spec["names"]["kind"].keeps(old["names"]["kind"]);
    }
    spec["group"].keeps(old["group"]);
    spec["names"]["plural"].keeps(old["names"]["plural"]);
}

} // namespace

FieldErrors checkDefinition(const Object& definition, const Object* before) {
    const Json &content = codec::valueOf(definition.rest), &spec = at(content, "spec");
    Checks checks;
    const std::string name = textAt(spec, "names", "plural") + "." + textAt(spec, "group").str();
    if (!before && !definition.meta.name.empty() && definition.meta.name != name)
        checks.invalidText("metadata.name", definition.meta.name,
                           R"(must be spec.names.plural+"."+spec.group)");
    const Field root(checks, content);
    SpecJudge(root["spec"]).check();
    if (before) checkFixedNames(root["spec"], {checks, codec::valueOf(before->rest)});
    checkStoredVersions(root);
    checkApproval(checks, definition);
    if (flagAt(spec, "preserveUnknownFields"))
        checks.invalid("spec.preserveUnknownFields", "true",
                       "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in "
                       "spec.versions[*].schema instead");
    FieldErrors errors = checks.take();
    if (!before || errors.empty()) return errors;
    // An import stores definitions unchecked. Such a one may keep its faults.
    std::set<std::string> old;
    for (const FieldError& error : checkDefinition(*before, nullptr)) old.insert(error.text());
    std::erase_if(errors, [&](const FieldError& error) { return old.contains(error.text()); });
    return errors;
}

FieldErrors checkDefinitionStatus(const Object& definition) {
    Checks checks;
    checkDefinedNames(Field(checks, codec::valueOf(definition.rest))["status"]["acceptedNames"]);
    return checks.take();
}

} // namespace maqueta::api::custom
