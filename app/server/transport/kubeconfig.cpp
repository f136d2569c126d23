#include "app/server/transport/kubeconfig.h"

#include "app/platform/files.h"
#include "app/platform/folders.h"
#include "app/platform/paths.h"
#include "base/bytes/base64.h"
#include "base/json.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

#include <algorithm>
#include <filesystem>
#include <utility>

namespace maqueta::app {
namespace {

using base::Json;

constexpr std::size_t largestKubeconfig = std::size_t{1} << 20;
constexpr const char* ownName = "maqueta";

Json kubeconfigOf(std::uint16_t port, const Credentials& credentials) {
    const Json cluster = {
        {"server", "https://127.0.0.1:" + std::to_string(port)},
        {"certificate-authority-data", base::encodeBase64(credentials.authority)},
        // Says who wrote the file. `kubectl config` keeps it, and would drop a comment.
        {"extensions", Json::array({{{"name", ownName}, {"extension", {{"provider", ownName}}}}})}};
    return {{"apiVersion", "v1"},
            {"kind", "Config"},
            {"clusters", Json::array({{{"name", ownName}, {"cluster", cluster}}})},
            {"users", Json::array({{{"name", ownName}, {"user", {{"token", credentials.token}}}}})},
            {"contexts", Json::array({{{"name", ownName},
                                       {"context", {{"cluster", ownName}, {"user", ownName}}}}})},
            {"current-context", ownName}};
}

bool isOwnCluster(const Json& entry) {
    const Json extensions = entry.value(Json::json_pointer("/cluster/extensions"), Json::array());
    return std::any_of(extensions.begin(), extensions.end(), [](const Json& extension) {
        return extension.value(Json::json_pointer("/extension/provider"), "") == ownName;
    });
}

// Returns whether every cluster in it was written by this program.
bool isOwnKubeconfig(const std::string& text) {
    const auto documents = manifest::parseYaml(text, {}, manifest::YamlRoot::Map);
    if (!documents || documents->size() != 1) return false;
    try {
        const Json clusters = documents->front().json.value("clusters", Json::array());
        return clusters.is_array() && !clusters.empty() &&
               std::all_of(clusters.begin(), clusters.end(), isOwnCluster);
    } catch (const Json::exception&) { // a field has another type than kubectl writes
        return false;
    }
}

} // namespace

base::Result<std::string> ownKubeconfigPath(const std::string& name) {
    const auto folder = platform::runtimeFolder();
    if (!folder) return folder.error();
    return *folder + "/kubeconfig-" + name;
}

base::Status mayReplaceKubeconfig(const std::string& path) {
    std::error_code none;
    if (!std::filesystem::exists(path, none)) return {};
    const auto text = platform::readPlainFile(path, largestKubeconfig);
    if (!text) return text.error();
    if (text->empty() || isOwnKubeconfig(*text)) return {};
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "it was not written by Maqueta, so it is not replaced")}, path);
}

base::Result<Kubeconfig> Kubeconfig::write(const std::string& path, std::uint16_t port,
                                           const Credentials& credentials) {
    if (base::Status may = mayReplaceKubeconfig(path); !may) return may.error();
    const std::string whole = platform::wholePath(path);
    const std::string text = manifest::writeYaml(kubeconfigOf(port, credentials));
    if (base::Status written = platform::replaceFile(whole, text, {.secret = true}); !written)
        return written.error();
    return Kubeconfig(whole, credentials.token);
}

Kubeconfig::Kubeconfig(std::string path, std::string token)
    : path_(std::move(path)), token_(std::move(token)) {}

Kubeconfig::Kubeconfig(Kubeconfig&& other) noexcept
    : path_(std::exchange(other.path_, {})), token_(std::move(other.token_)) {}

Kubeconfig::~Kubeconfig() {
    if (path_.empty()) return;
    // Somebody may have added clusters of their own, and another server may have taken the place.
    const auto text = platform::readPlainFile(path_, largestKubeconfig);
    std::error_code none;
    if (text && text->find(token_) != std::string::npos && isOwnKubeconfig(*text))
        std::filesystem::remove(path_, none);
}

} // namespace maqueta::app
