// Validation of the volume sources that pods and PersistentVolumes have in common.
#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

void needAll(const Field& source, std::initializer_list<const char*> names) {
    for (const char* name : names) source[name].need();
}

void checkHostPathSource(const Field& source) {
    if (!source["path"].need()) return;
    if (stepsBack(source["path"].text())) source["path"].invalid("must not contain '..'");
    source["type"].oneOf({"", "BlockDevice", "CharDevice", "Directory", "DirectoryOrCreate", "File",
                          "FileOrCreate", "Socket"});
}

void checkNfsSource(const Field& source) {
    needAll(source, {"server", "path"});
    if (!source["path"].text().starts_with('/')) source["path"].invalid("must be an absolute path");
}

void checkPartition(const Field& disk) {
    if (const Field part = disk["partition"]; part.number() < 0 || part.number() > 255)
        part.invalid(rangeError(1, 255));
}

// An iSCSI qualified name, such as "iqn.2001-04.com.example:storage".
bool isIqn(std::string_view name) {
    constexpr std::string_view date = "iqn.0000-00.";
    const std::size_t colon = name.find(':');
    if (colon == std::string_view::npos || colon <= date.size() || colon + 1 == name.size())
        return false;
    for (std::size_t i = 0; i < colon; ++i) {
        const char c = name[i];
        const bool fits = i >= date.size() ? isAlphanumeric(c) || c == '-' || c == '.'
                          : date[i] == '0' ? c >= '0' && c <= '9'
                                           : c == date[i];
        if (!fits) return false;
    }
    return name.find_first_of(",;*&$| \t\n\f\r", colon) == std::string_view::npos;
}

void checkIscsiName(const Field& field) {
    const std::string_view name = field.text();
    const bool iqn = name.starts_with("iqn"), eui = name.starts_with("eui");
    if (!iqn && !eui && !name.starts_with("naa"))
        return field.invalid("must be valid format starting with iqn, eui, or naa");
    const bool sound = iqn ? isIqn(name)
                           : name.size() == (eui ? 20U : 36U) &&
                                 std::all_of(name.begin() + 4, name.end(), isAlphanumeric);
    if (!sound) field.invalid("must be valid format");
}

void checkIscsi(const Field& source, bool persistent) {
    source["targetPortal"].need();
    if (source["iqn"].need()) checkIscsiName(source["iqn"]);
    checkWithin(source["lun"], 0, 255);
    const Field secret = source["secretRef"];
    if (!secret && (source["chapAuthDiscovery"] || source["chapAuthSession"])) secret.required();
    if (secret && persistent) secret["name"].need();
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
    if (!source["lun"]) source["lun"].required("lun is required if targetWWNs is specified");
    checkWithin(source["lun"], 0, 255);
}

void checkQuobyte(const Field& source) {
    constexpr const char* pairs = "must be a host:port pair or multiple pairs separated by commas";
    const Field registry = source["registry"];
    if (registry.empty())
        registry.required(pairs);
    else if (source["tenant"].text().size() > 64)
        source["tenant"].required("must be a UUID and may not exceed a length of 64 characters");
    else
        for (const std::string_view pair : splitAt(registry.text(), ',')) {
            const std::string_view rest =
                pair.substr(pair.starts_with('[') ? pair.find(']') + 1 : 0);
            if (std::count(rest.begin(), rest.end(), ':') != 1) registry.invalid(pairs);
        }
    source["volume"].need();
}

void checkGluster(const Field& source) {
    needAll(source, {"endpoints", "path"});
    const Field ns = source["endpointsNamespace"];
    if (ns && ns.empty())
        ns.invalid("if the endpointnamespace is set, it must be a valid namespace name");
    else if (ns)
        ns.follows(dns1123LabelErrors);
}

void checkFlocker(const Field& source) {
    const Field name = source["datasetName"], id = source["datasetUUID"];
    if (!name && !id) source.required("one of datasetName and datasetUUID is required");
    if (name && id)
        source.invalidAs("\"resource\"",
                         "datasetName and datasetUUID can not be specified simultaneously");
    if (name.text().find('/') != std::string::npos) name.invalid("must not contain '/'");
}

void checkFlex(const Field& source) {
    source["driver"].need();
    for (const std::string& key : source["options"].keys()) {
        const std::string domain = "." + lowerCase(key.substr(0, key.find('/')));
        if (domain.ends_with(".kubernetes.io") || domain.ends_with(".k8s.io"))
            source["options"].key(key).invalidAs(
                goQuoted(key), "kubernetes.io and k8s.io namespaces are reserved");
    }
}

void checkAzureDisk(const Field& source) {
    needAll(source, {"diskName", "diskURI"});
    source["cachingMode"].oneOf({"None", "ReadOnly", "ReadWrite"});
    source["kind"].oneOf({"Dedicated", "Managed", "Shared"});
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

void checkSourceSecret(const Field& source, bool persistent) {
    const Field secret = source["secretRef"];
    if (secret) secret["name"].need();
    if (secret && persistent) secret["namespace"].need();
}

} // namespace

bool stepsBack(std::string_view path) {
    const auto parts = splitAt(path, '/');
    return std::find(parts.begin(), parts.end(), "..") != parts.end();
}

void checkDescendingPath(const Field& path) {
    if (path.text().starts_with('/')) path.invalid("must be a relative path");
    if (stepsBack(path.text())) path.invalid("must not contain '..'");
}

void checkCsiDriverName(const Field& name) {
    name.need();
    if (name.text().size() > 63) name.checks().tooLong(name.path(), 63);
    name.invalid(dns1123SubdomainErrors(lowerCase(name.text())));
}

void checkVolumeSource(const Field& source, std::string_view type, bool persistent) {
    if (type == "hostPath") return checkHostPathSource(source);
    if (type == "nfs") return checkNfsSource(source);
    if (type == "iscsi") return checkIscsi(source, persistent);
    if (type == "fc") return checkFibreChannel(source);
    if (type == "quobyte") return checkQuobyte(source);
    if (type == "glusterfs") return checkGluster(source);
    if (type == "flocker") return checkFlocker(source);
    if (type == "flexVolume") return checkFlex(source);
    if (type == "azureDisk") return checkAzureDisk(source);
    if (type == "rbd") return needAll(source, {"monitors", "image"});
    if (type == "cephfs") return needAll(source, {"monitors"});
    if (type == "vsphereVolume") return needAll(source, {"volumePath"});
    if (type == "photonPersistentDisk") return needAll(source, {"pdID"});
    if (type == "portworxVolume") return needAll(source, {"volumeID"});
    if (type == "scaleIO") return needAll(source, {"gateway", "system", "volumeName"});
    if (type == "gcePersistentDisk") {
        // Kubernetes calls it "persistentDisk" here.
        const std::string& path = source.path().text();
        const Field disk =
            source.under(Path(path.substr(0, path.rfind('.'))).child("persistentDisk"));
        disk["pdName"].need();
        checkPartition(disk);
    } else if (type == "awsElasticBlockStore") {
        source["volumeID"].need();
        checkPartition(source);
    } else if (type == "cinder") {
        source["volumeID"].need();
        checkSourceSecret(source, persistent);
    } else if (type == "azureFile") {
        needAll(source, {"secretName", "shareName"});
        if (source["secretNamespace"]) source["secretNamespace"].need();
    } else if (type == "storageos") {
        if (source["volumeName"].need()) source["volumeName"].follows(dns1123LabelErrors);
        if (const Field ns = source["volumeNamespace"]) ns.follows(dns1123LabelErrors);
        checkSourceSecret(source, persistent);
    }
}

} // namespace maqueta::api::validation
