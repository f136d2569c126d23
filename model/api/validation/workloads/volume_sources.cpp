// Validation of the volume sources that pods and PersistentVolumes have in common.
#include "api/schema/schema.h"
#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

// An iSCSI qualified name, such as "iqn.2001-04.com.example:storage".
bool isIqn(std::string_view name) {
    constexpr std::string_view date = "iqn.0000-00.";
    const std::size_t colon = name.find(':');
    if (colon == std::string_view::npos || colon <= date.size() || colon + 1 == name.size())
        return false;
    for (std::size_t i = 0; i < colon; ++i) {
        const char c = name[i];
        const bool fits = i >= date.size() ? isAlphanumeric(c) || c == '-' || c == '.'
                          : date[i] == '0' ? base::isDigit(c)
                                           : c == date[i];
        if (!fits) return false;
    }
    return name.find_first_of(",;*&$| \t\n\f\r", colon) == std::string_view::npos;
}

} // namespace

void checkHostPathType(const Field& source) {
    if (source["path"]) source.check("HostPathVolumeSource", "withPath");
}

void checkAbsolutePath(const Field& path) {
    if (!path.text().starts_with('/')) path.invalid("must be an absolute path");
}

void checkIscsiName(const Field& field) {
    const std::string_view name = field.text();
    const bool iqn = name.starts_with("iqn"), eui = name.starts_with("eui");
    if (!iqn && !eui && !name.starts_with("naa"))
        return field.invalid("must be valid format starting with iqn, eui, or naa");
    const bool sound =
        iqn ? isIqn(name) : name.size() == (eui ? 20U : 36U) && isMadeOf(name.substr(4), "");
    if (!sound) field.invalid("must be valid format");
}

void checkIscsiLogin(const Field& source) {
    if (!source["secretRef"] && (source["chapAuthDiscovery"] || source["chapAuthSession"]))
        source["secretRef"].required();
    if (const Field initiator = source["initiatorName"])
        checkIscsiName(initiator.under(source["initiatorname"]));
}

void checkFibreChannel(const Field& source) {
    const Field targets = source["targetWWNs"];
    if (!targets) {
        if (!source["wwids"])
            targets.required("must specify either targetWWNs or wwids, but not both");
        return;
    }
    if (source["wwids"])
        targets.invalid("targetWWNs and wwids can not be specified simultaneously");
    source.check("FCVolumeSource", "withTargets");
}

void checkQuobyte(const Field& source) {
    constexpr const char* pairs = "must be a host:port pair or multiple pairs separated by commas";
    const Field registry = source["registry"];
    if (registry.empty())
        registry.required(pairs);
    else if (source["tenant"].text().size() > 64)
        source["tenant"].required("must be a UUID and may not exceed a length of 64 characters");
    else
        for (const std::string_view pair : base::split(registry.text(), ',')) {
            const std::string_view rest =
                pair.substr(pair.starts_with('[') ? pair.find(']') + 1 : 0);
            if (std::count(rest.begin(), rest.end(), ':') != 1) registry.invalid(pairs);
        }
}

void checkGlusterNamespace(const Field& ns) {
    if (ns.empty())
        ns.invalid("if the endpointnamespace is set, it must be a valid namespace name");
}

void checkFlocker(const Field& source) {
    const Field name = source["datasetName"], id = source["datasetUUID"];
    if (!name && !id) source.required("one of datasetName and datasetUUID is required");
    if (name && id)
        source.invalidAs("\"resource\"",
                         "datasetName and datasetUUID can not be specified simultaneously");
    if (base::contains(name.text(), '/')) name.invalid("must not contain '/'");
}

void checkFlex(const Field& source) {
    for (const std::string& key : source["options"].keys()) {
        const std::string domain = "." + base::lowerCase(key.substr(0, key.find('/')));
        if (domain.ends_with(".kubernetes.io") || domain.ends_with(".k8s.io"))
            source["options"].key(key).invalidAs(
                goQuoted(key), "kubernetes.io and k8s.io namespaces are reserved");
    }
}

void checkAzureDisk(const Field& source) {
    const Field uri = source["diskURI"];
    if (source["kind"].is("Managed")) {
        if (!uri.text().starts_with("/subscriptions/"))
            uri.unsupported({"/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/"
                             "microsoft.compute/disks/{disk-id}"});
    } else if (!uri.text().starts_with("https://")) {
        uri.unsupported(
            {"https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd"});
    }
}

bool stepsBack(std::string_view path) {
    return base::isAmong("..", base::split(path, '/'));
}

void checkDescendingPath(const Field& path) {
    if (path.text().starts_with('/')) path.invalid("must be a relative path");
    checkNoStepBack(path);
}

void checkNoStepBack(const Field& path) {
    if (stepsBack(path.text())) path.invalid("must not contain '..'");
}

void checkCsiDriverName(const Field& name) {
    name.need();
    if (name.text().size() > 63) name.tooLong(63);
    name.invalid(dns1123SubdomainErrors(base::lowerCase(name.text())));
}

void checkVolumeSource(const Field& source, std::string_view type, std::string_view holder) {
    const std::string& record = schema::structNamed(holder).find(type)->record->name;
    if (type != "gcePersistentDisk") return source.check(record);
    // Kubernetes calls it "persistentDisk" here.
    source.under(Path(base::replaced(source.path().text(), type, "persistentDisk"))).check(record);
}

} // namespace maqueta::api::validation
