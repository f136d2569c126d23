// ValidateConfigMap, ValidateSecret, ValidateLimitRange (pkg/apis/core/validation/validation.go)
// and ValidatePriorityClass (pkg/apis/scheduling/validation).
#include "api/codec/parts.h"
#include "api/names.h"
#include "api/validation/kept_checks.h"
#include "base/base64.h"
#include "base/quantity.h"

#include <algorithm>
#include <set>

namespace maqueta::api::validation {
namespace {

using codec::at;
using codec::textAt;

constexpr std::size_t mostData = 1024 * 1024;
constexpr std::int64_t highestOwnPriority = 1'000'000'000;

// Returns how much there is.
std::size_t checkKeys(Checks& checks, const Path& path, const Json& data) {
    std::size_t bytes = 0;
    if (!data.is_object()) return bytes;
    for (const auto& [key, value] : data.items()) {
        checks.invalidText(path.key(key), key, configKeyErrors(key));
        if (value.is_string()) bytes += value.get_ref<const std::string&>().size();
    }
    return bytes;
}

void checkJsonOf(Checks& checks, const Json& data, const char* key) {
    const Path path = Path("data").key(key);
    const Json& text = at(data, key);
    if (!text.is_string()) return checks.required(path);
    const auto plain = base::decodeBase64(text.get<std::string>());
    if (plain && !Json::accept(*plain))
        checks.invalid(path, "\"<secret contents redacted>\"", "unexpected end of JSON input");
}

void requireKeys(Checks& checks, const Json& data, std::initializer_list<const char*> keys) {
    for (const char* key : keys)
        if (at(data, key).is_null()) checks.required(Path("data").key(key));
}

std::string goQuantityDump() {
    return "resource.Quantity{}";
}

// One resource that a LimitRange speaks of.
class Limit {
public:
    Limit(Checks& checks, const Path& path, const Json& tree, const std::string& resource)
        : checks_(checks), path_(path), tree_(tree), resource_(resource) {}

    void check() {
        compare("min", "max", "min", "min value ", " is greater than max value ");
        compare("min", "defaultRequest", "defaultRequest", "min value ",
                " is greater than default request value ");
        compareBack("defaultRequest", "max", "defaultRequest", "max value ",
                    " is less than default request value ");
        compare("defaultRequest", "default", "defaultRequest", "default request value ",
                " is greater than default limit value ");
        compare("min", "default", "default", "min value ", " is greater than default value ");
        compareBack("default", "max", "default", "max value ", " is less than default value ");
        checkRatio();
    }

private:
    std::optional<base::Quantity> amount(const char* part) const {
        const Json& text = at(at(tree_, part), resource_.c_str());
        if (!text.is_string()) return std::nullopt;
        const auto read = base::Quantity::parse(text.get<std::string>());
        return read ? std::optional(*read) : std::nullopt;
    }
    void wrong(const char* place, const std::string& why) {
        checks_.invalid(path_.child(place).key(resource_), goQuantityDump(), why);
    }
    // `small` may not be larger than `large`.
    void compare(const char* small, const char* large, const char* place, const char* first,
                 const char* second) {
        const auto a = amount(small), b = amount(large);
        if (a && b && *a > *b) wrong(place, first + a->text() + second + b->text());
    }
    void compareBack(const char* small, const char* large, const char* place, const char* first,
                     const char* second) {
        const auto a = amount(small), b = amount(large);
        if (a && b && *a > *b) wrong(place, first + b->text() + second + a->text());
    }
    void checkRatio() {
        const auto ratio = amount("maxLimitRequestRatio");
        if (!ratio) return;
        if (ratio->milliValue() < 1000)
            wrong("maxLimitRequestRatio", "ratio " + ratio->text() + " is less than 1");
        const auto least = amount("min"), most = amount("max");
        if (!least || !most || least->milliValue() == 0) return;
        const double widest =
            static_cast<double>(most->milliValue()) / static_cast<double>(least->milliValue());
        if (static_cast<double>(ratio->value()) > widest)
            wrong("maxLimitRequestRatio", "ratio " + ratio->text() + " is greater than max/min = " +
                                              std::to_string(widest));
    }

    Checks& checks_;
    const Path path_;
    const Json& tree_;
    const std::string resource_;
};

void checkLimit(Checks& checks, const Path& path, const Json& limit) {
    const Text type = textAt(limit, "type");
    if (type == "Pod")
        for (const char* part : {"default", "defaultRequest"})
            if (!at(limit, part).empty())
                checks.forbidden(path.child(part), "may not be specified when `type` is 'Pod'");
    if (type == "PersistentVolumeClaim" && at(at(limit, "min"), "storage").is_null() &&
        at(at(limit, "max"), "storage").is_null())
        checks.required(path.child("limits"), "either minimum or maximum storage value is "
                                              "required, but neither was provided");
    std::set<std::string> resources;
    for (const char* part : {"max", "min", "default", "defaultRequest", "maxLimitRequestRatio"})
        if (const Json& amounts = at(limit, part); amounts.is_object())
            for (const auto& each : amounts.items()) resources.insert(each.key());
    for (const std::string& resource : resources) Limit(checks, path, limit, resource).check();
}

} // namespace

void checkConfigMap(Checks& checks, const Json& tree) {
    const Json& binary = at(tree, "binaryData");
    const Json& data = at(tree, "data");
    std::size_t bytes = checkKeys(checks, "data", data);
    if (data.is_object())
        for (const auto& each : data.items())
            if (binary.is_object() && binary.contains(each.key()))
                checks.invalidText(Path("data").key(each.key()), each.key(),
                                   "duplicate of key present in binaryData");
    bytes += checkKeys(checks, "binaryData", binary);
    if (bytes > mostData) checks.tooLong("", mostData);
}

void checkSecret(Checks& checks, const Json& tree) {
    const Json& data = at(tree, "data");
    if (checkKeys(checks, "data", data) > mostData * 4 / 3) checks.tooLong("data", mostData);
    const std::string type = textAt(tree, "type").str();
    if (type == "kubernetes.io/service-account-token") {
        constexpr const char* account = "kubernetes.io/service-account.name";
        if (textAt(at(at(tree, "metadata"), "annotations"), account).empty())
            checks.required(Path("metadata.annotations").key(account));
    } else if (type == "kubernetes.io/dockercfg") {
        checkJsonOf(checks, data, ".dockercfg");
    } else if (type == "kubernetes.io/dockerconfigjson") {
        checkJsonOf(checks, data, ".dockerconfigjson");
    } else if (type == "kubernetes.io/basic-auth") {
        if (at(data, "username").is_null() && at(data, "password").is_null())
            requireKeys(checks, data, {"username", "password"});
    } else if (type == "kubernetes.io/ssh-auth") {
        requireKeys(checks, data, {"ssh-privatekey"});
    } else if (type == "kubernetes.io/tls") {
        requireKeys(checks, data, {"tls.crt", "tls.key"});
    }
}

void checkLimitRange(Checks& checks, const Json& tree) {
    const Json& limits = at(at(tree, "spec"), "limits");
    std::set<std::string> types;
    for (std::size_t i = 0; i < limits.size(); ++i) {
        const Path path = Path("spec.limits").index(i);
        const std::string type = textAt(limits[i], "type").str();
        if (!types.insert(type).second) checks.duplicate(path.child("type"), goQuoted(type));
        checkLimit(checks, path, limits[i]);
    }
}

void checkPriorityClass(Checks& checks, const Json& tree) {
    const std::string name = textAt(at(tree, "metadata"), "name").str();
    const std::int64_t value = codec::numberAt(tree, "value");
    const bool known = name == "system-cluster-critical" || name == "system-node-critical";
    if (name.starts_with("system-") && !known)
        checks.forbidden("metadata.name",
                         "priority class names with 'system-' prefix are reserved for system use "
                         "only. error: " +
                             name + " is not a known system priority class");
    else if (!known && value > highestOwnPriority)
        checks.forbidden("value", "maximum allowed value of a user defined priority is " +
                                      std::to_string(highestOwnPriority));
    checkOneOf(checks, "preemptionPolicy", at(tree, "preemptionPolicy"),
               {"PreemptLowerPriority", "Never"});
}

} // namespace maqueta::api::validation
