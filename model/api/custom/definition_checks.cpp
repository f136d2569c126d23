

#include "api/custom/definitions.h"
#include "api/custom/schema_checks.h"
#include "api/validation/objects/objects.h"

#include <algorithm>
#include <set>

namespace maqueta::api::custom {
namespace {

using validation::Checks;
using validation::Path;

constexpr std::size_t mostSelectableFields = 8, mostWarningBytes = 256;

void checkWord(Checks& checks, const Path& path, std::string_view word, bool anyCase = false) {
    const Complaints wrong = dns1035LabelErrors(anyCase ? lowerCase(word) : std::string(word));
    if (wrong.empty()) return;
    checks.invalidText(path, word,
                       (anyCase ? "may have mixed case, but should otherwise match: " : "") +
                           joined(wrong, ","));
}

void checkDefinedNames(Checks& checks, const Path& path, const Json& names) {
    const auto checkList = [&](const char* field) {
        const std::vector<Text> words = codec::textsAt(names, field);
        for (std::size_t i = 0; i < words.size(); ++i)
            checkWord(checks, path.child(field).index(i), words[i]);
    };
    for (const char* field : {"plural", "singular", "kind", "listKind"})
        if (const Text word = textAt(names, field); !word.empty())
            checkWord(checks, path.child(field), word, std::string_view(field).ends_with("ind"));
    checkList("shortNames");
    if (const Text kind = textAt(names, "kind"); !kind.empty() && kind == textAt(names, "listKind"))
        checks.invalidText(path.child("listKind"), kind, "kind and listKind may not be the same");
    checkList("categories");
}

void checkChoice(Checks& checks, const Path& path, const Text& word,
                 std::initializer_list<std::string_view> choices) {
    if (word.empty())
        checks.required(path);
    else if (std::find(choices.begin(), choices.end(), word.view()) == choices.end())
        checks.notSupported(path, goQuoted(word), choices);
}

// Returns whether the path has the right form.
bool checkSimplePath(Checks& checks, const Path& path, const Text& text) {
    if (text.empty())
        checks.required(path);
    else if (!text.view().starts_with('.'))
        checks.invalidText(path, text, "must be a simple json path starting with .");
    return text.view().starts_with('.');
}

void checkScalePaths(Checks& checks, const Path& path, const Json& scale) {
    if (!scale.is_object()) return;
    for (const std::string part : {"spec", "status"}) {
        const std::string field = part + "ReplicasPath";
        const Text text = textAt(scale, field.c_str());
        if (checkSimplePath(checks, path.child(field), text) &&
            !text.view().starts_with("." + part + "."))
            checks.invalidText(path.child(field), text, "should be a json path under ." + part);
    }
    const Text text = textAt(scale, "labelSelectorPath");
    if (!text.empty() && checkSimplePath(checks, path.child("labelSelectorPath"), text) &&
        !text.view().starts_with(".spec.") && !text.view().starts_with(".status."))
        checks.invalidText(path.child("labelSelectorPath"), text,
                           "should be a json path under either .spec or .status");
}

void checkPrinterColumn(Checks& checks, const Path& path, const Json& column) {
    const auto checkListed = [&](const char* field, const std::string& list) {
        const Text word = textAt(column, field);
        const std::vector<std::string_view> all = splitAt(list, ',');
        if (word.empty())
            checks.required(path.child(field), "must be one of " + list);
        else if (std::find(all.begin(), all.end(), word.view()) == all.end())
            checks.invalidText(path.child(field), word, "must be one of " + list);
    };
    if (textAt(column, "name").empty()) checks.required(path.child("name"));
    checkListed("type", "boolean,date,integer,number,string");
    if (column.contains("format"))
        checkListed("format", "byte,date,date-time,double,float,int32,int64,password");
    checkSimplePath(checks, path.child("JSONPath"), textAt(column, "jsonPath"));
}

void checkSelectableFields(Checks& checks, const Path& path, const Json& version) {
    const Json::array_t& fields = elementsOf(at(version, "selectableFields"));
    std::set<std::string> seen;
    for (std::size_t i = 0; i < fields.size(); ++i) {
        const Path place = path.index(i).child("jsonPath");
        const std::string text = textAt(fields[i], "jsonPath").str();
        const auto found = schemaAtPath(schemaIn(version), text, false);
        if (text.empty())
            checks.required(place);
        else if (!found)
            checks.invalidText(place, text, "is an invalid path: " + found.error().message);
        if (text.empty() || !found) continue;
        if ((text + ".").starts_with(".metadata."))
            checks.invalidText(place, text, "must not point to fields in metadata");
        if (const Text type = textAt(**found, "type");
            type != "string" && type != "boolean" && type != "integer")
            checks.invalidText(place, text,
                               "must point to a field of type string, boolean or integer. Enum "
                               "string fields and strings with formats are allowed.");
        if (!seen.insert(text).second) checks.duplicate(place, goQuoted(text));
    }
    if (seen.size() > mostSelectableFields) checks.tooMany(path, seen.size(), mostSelectableFields);
}

void checkDeprecation(Checks& checks, const Path& path, const Json& version) {
    if (!version.contains("deprecationWarning")) return;
    const std::string text = textAt(version, "deprecationWarning").str();
    if (!flagAt(version, "deprecated"))
        return checks.invalidText(path, text, "can only be set for deprecated versions");
    if (text.size() > mostWarningBytes)
        checks.invalidText(path, text, "must be <= 256 characters long");
    if (text.empty()) checks.invalidText(path, text, "must not be an empty string");
    const auto control = std::find_if(text.begin(), text.end(), [](char c) {
        return static_cast<unsigned char>(c) < ' ' || c == '\x7f';
    });
    if (control != text.end())
        checks.invalidText(path, text,
                           "must only contain printable UTF-8 characters; non-printable character "
                           "found at index " +
                               std::to_string(control - text.begin()));
}

void checkReviewVersions(Checks& checks, const Path& path, const Json& webhook) {
    const std::vector<Text> versions = codec::textsAt(webhook, "conversionReviewVersions");
    if (versions.empty()) return checks.required(path);
    std::set<std::string> seen;
    for (std::size_t i = 0; i < versions.size(); ++i)
        if (seen.insert(versions[i].str()).second)
            checks.invalidText(path.index(i), versions[i], dns1035LabelErrors(versions[i]));
        else
            checks.invalidText(path.index(i), versions[i], "duplicate version");
    if (!seen.contains("v1") && !seen.contains("v1beta1"))
        checks.invalid(path, shownTexts(at(webhook, "conversionReviewVersions")),
                       "must include at least one of v1, v1beta1");
}

void checkConversion(Checks& checks, const Json& spec) {
    const Json &conversion = at(spec, "conversion"), &webhook = at(conversion, "webhook");
    const Json& client = at(webhook, "clientConfig");
    const Path ofClient("spec.conversion.webhookClientConfig");
    const Path ofVersions("spec.conversion.conversionReviewVersions");
    const Text strategy = textAt(conversion, "strategy");
    if (strategy != "None" && flagAt(spec, "preserveUnknownFields"))
        checks.invalidText("spec.conversion.strategy", strategy,
                           "must be None if spec.preserveUnknownFields is true");
    checkChoice(checks, "spec.conversion.strategy", strategy, {"None", "Webhook"});
    if (strategy != "Webhook") {
        constexpr std::string_view why = "should not be set when strategy is not set to Webhook";
        if (!client.is_null()) checks.forbidden(ofClient, why);
        if (!at(webhook, "conversionReviewVersions").empty()) checks.forbidden(ofVersions, why);
        return;
    }
    if (client.is_null())
        checks.required(ofClient, "required when strategy is set to Webhook");
    else
        validation::checkWebhookClient({checks, client, ofClient});
    checkReviewVersions(checks, ofVersions, webhook);
}

// Kubernetes judges a definition in an older form, where what all versions share stands once in the
// spec. Its refusals name those places.
class SpecJudge {
public:
    explicit SpecJudge(const Json& spec)
        : spec_(spec), versions_(elementsOf(at(spec, "versions"))) {
        for (const char* part :
             {"schema", "subresources", "additionalPrinterColumns", "selectableFields"})
            if (std::all_of(versions_.begin(), versions_.end(), [&](const Json& version) {
                    return at(version, part) == at(versions_.front(), part);
                }))
                shared_.insert(part);
    }

    void check(Checks& checks) const {
        const std::string group = textAt(spec_, "group").str();
        if (group.empty())
            checks.required("spec.group");
        else if (const Complaints wrong = dns1123SubdomainErrors(group); !wrong.empty())
            checks.invalidText("spec.group", group, joined(wrong, ","));
        else if (group.find('.') == std::string::npos)
            checks.invalidText("spec.group", group, "should be a domain with at least one dot");
        checkChoice(checks, "spec.scope", textAt(spec_, "scope"), {"Cluster", "Namespaced"});
        checkVersions(checks);
        for (const char* field : {"plural", "singular", "kind", "listKind"})
            if (textAt(at(spec_, "names"), field).empty())
                checks.required(Path("spec.names").child(field));
        checkDefinedNames(checks, "spec.names", at(spec_, "names"));
        if (!versions_.empty()) checkParts(checks, "spec", versions_.front(), true);
        checkConversion(checks, spec_);
    }

private:
    static bool writesStatus(const Json& version) {
        return at(at(version, "subresources"), "status").is_object();
    }

    void checkVersions(Checks& checks) const {
        const Path path("spec.versions");
        bool defaults = false;
        for (std::size_t i = 0; i < versions_.size(); ++i) {
            if (schemaIn(versions_[i]).is_null())
                checks.required(path.index(i).child("schema.openAPIV3Schema"),
                                "schemas are required");
            defaults = defaults || usesKeyword(schemaIn(versions_[i]), "default");
        }
        if (defaults && flagAt(spec_, "preserveUnknownFields"))
            checks.invalid("spec.preserveUnknownFields", "true",
                           "must be false in order to use defaults in the schema");
        std::set<std::string> names;
        std::size_t stored = 0;
        for (std::size_t i = 0; i < versions_.size(); ++i) {
            const Json& version = versions_[i];
            names.insert(textAt(version, "name").str());
            if (flagAt(version, "storage")) ++stored;
            checkWord(checks, path.index(i).child("name"), textAt(version, "name"));
            checkDeprecation(checks, path.index(i).child("deprecationWarning"), version);
            checkParts(checks, path.index(i), version, false);
        }
        const std::string shown = "[]apiextensions.CustomResourceDefinitionVersion{}";
        if (names.size() != versions_.size())
            checks.invalid(path, shown, "must contain unique version names");
        if (stored != 1)
            checks.invalid(path, shown, "must have exactly one version marked as storage version");
        if (!versions_.empty() && !textAt(versions_.front(), "name").empty())
            checkWord(checks, "spec.version", textAt(versions_.front(), "name"));
    }

    // Checks those parts of a version that all share, or those that they do not.
    void checkParts(Checks& checks, const Path& path, const Json& version, bool ofAll) const {
        const auto here = [&](const char* part) { return shared_.contains(part) == ofAll; };
        const bool status = ofAll ? std::any_of(versions_.begin(), versions_.end(), writesStatus)
                                  : writesStatus(version);
        if (here("schema"))
            checks.add(
                checkSchema(path.child(ofAll ? "validation" : "schema").child("openAPIV3Schema"),
                            schemaIn(version), status));
        if (here("subresources"))
            checkScalePaths(checks, path.child("subresources.scale"),
                            at(at(version, "subresources"), "scale"));
        const Json::array_t& columns = elementsOf(at(version, "additionalPrinterColumns"));
        for (std::size_t i = 0; here("additionalPrinterColumns") && i < columns.size(); ++i)
            checkPrinterColumn(checks, path.child("additionalPrinterColumns").index(i), columns[i]);
        if (!here("selectableFields") || at(version, "selectableFields").empty()) return;
        if (here("schema") && !schemaIn(version).is_null())
            checkSelectableFields(checks, path.child("selectableFields"), version);
        else
            checks.invalidText(path.child("selectableFields"), "",
                               ofAll ? "selectableFields may only be set when validations.schema "
                                       "is included"
                                     : "selectableFields may only be set when "
                                       "version.schema.openAPIV3Schema is not included");
    }

    const Json& spec_;
    const Json::array_t& versions_;
    std::set<std::string> shared_;
};

void checkStoredVersions(Checks& checks, const Json& content) {
    const Path path("status.storedVersions");
    const Json& stored = at(at(content, "status"), "storedVersions");
    if (stored.empty())
        return checks.invalid(path, "[]string(nil)", "must have at least one stored version");
    std::set<Json> names;
    for (const Json& version : elementsOf(at(at(content, "spec"), "versions"))) {
        const Json name = textAt(version, "name").view();
        if (flagAt(version, "storage") &&
            (names.contains(name) || std::find(stored.begin(), stored.end(), name) == stored.end()))
            checks.invalid(path, shownTexts(stored),
                           "must have the storage version " + name.get<std::string>());
        names.insert(name);
    }
    for (std::size_t i = 0; i < elementsOf(stored).size(); ++i)
        if (!names.contains(stored[i]))
            checks.invalid(path.index(i), shownValue(stored[i]), "must appear in spec.versions");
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

void checkFixedNames(Checks& checks, const Json& spec, const Json& before) {
    const bool established = hasCondition(before, "Established", "True");
    for (const std::string path : {"scope", "names.kind", "group", "names.plural"}) {
        const auto wordIn = [&](const Json& one) {
            return path.starts_with("names.") ? textAt(at(one, "names"), path.substr(6).c_str())
                                              : textAt(one, path.c_str());
        };
        const bool fixed = established || path == "group" || path == "names.plural";
        if (fixed && wordIn(spec) != wordIn(at(before, "spec")))
            checks.immutable(Path("spec").child(path), goQuoted(wordIn(spec)));
    }
}

} // namespace

FieldErrors checkDefinition(const Object& definition, const Object* before) {
    const Json &content = codec::valueOf(definition.rest), &spec = at(content, "spec");
    Checks checks;
    const std::string name =
        textAt(at(spec, "names"), "plural") + "." + textAt(spec, "group").str();
    if (!before && !definition.meta.name.empty() && definition.meta.name != name)
        checks.invalidText("metadata.name", definition.meta.name,
                           R"(must be spec.names.plural+"."+spec.group)");
    SpecJudge(spec).check(checks);
    if (before) checkFixedNames(checks, spec, codec::valueOf(before->rest));
    checkStoredVersions(checks, content);
    checkApproval(checks, definition);
    if (flagAt(spec, "preserveUnknownFields"))
        checks.invalid("spec.preserveUnknownFields", "true",
                       "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in "
                       "spec.versions[*].schema instead");
    FieldErrors errors = checks.take();
    if (!before || errors.empty()) return errors;
    // Older versions of this program stored definitions unchecked. Such a one may keep its faults.
    std::set<std::string> old;
    for (const FieldError& error : checkDefinition(*before, nullptr)) old.insert(error.text());
    std::erase_if(errors, [&](const FieldError& error) { return old.contains(error.text()); });
    return errors;
}

FieldErrors checkDefinitionStatus(const Object& definition) {
    Checks checks;
    checkDefinedNames(checks, "status.acceptedNames",
                      at(at(codec::valueOf(definition.rest), "status"), "acceptedNames"));
    return checks.take();
}

} // namespace maqueta::api::custom
