#include "app/server/transport/kubeconfig.h"

#include "base/base64.h"
#include "base/json.h"
#include "document/files.h"
#include "manifest/write_yaml.h"
#include "manifest/yaml.h"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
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

// Whether all clusters that it leads to are those of such a server.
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

// What a shell reads as one word.
std::string shellWord(const std::string& text) {
    constexpr std::string_view plain = "/._-+:@%,";
    const bool isPlain = std::all_of(text.begin(), text.end(), [&](char c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') ||
               plain.find(c) != std::string_view::npos;
    });
    if (isPlain && !text.empty()) return text;
    std::string out = "'";
    for (const char c : text) c == '\'' ? out += "'\\''" : out += c;
    return out + "'";
}

// A folder that only this user can write to, made when it is not there.
base::Status makeOwnFolder(const std::string& path) {
    if (::mkdir(path.c_str(), S_IRWXU) != 0 && errno != EEXIST)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot make a folder")}, errno, path);
    struct stat info {};
    if (::lstat(path.c_str(), &info) != 0 || !S_ISDIR(info.st_mode) || info.st_uid != ::geteuid() ||
        (info.st_mode & (S_IWGRP | S_IWOTH)) != 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "it belongs to somebody else")}, path);
    return {};
}

} // namespace

base::Result<std::string> ownKubeconfigPath(const std::string& name) {
    const char* runtime = std::getenv("XDG_RUNTIME_DIR");
    std::error_code none;
    std::string folder = runtime && std::filesystem::is_directory(runtime, none)
                             ? std::string(runtime) + "/maqueta"
                             : "/tmp/maqueta-" + std::to_string(::geteuid());
    if (base::Status made = makeOwnFolder(folder); !made) return made.error();
    return folder + "/kubeconfig-" + name;
}

base::Status mayReplaceKubeconfig(const std::string& path) {
    std::error_code none;
    if (!std::filesystem::exists(path, none)) return {};
    const auto text = document::readPlainFile(path, largestKubeconfig);
    if (!text) return text.error();
    if (text->empty() || isOwnKubeconfig(*text)) return {};
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "it was not written by Maqueta, so it is not replaced")}, path);
}

base::Result<Kubeconfig> Kubeconfig::write(const std::string& path, std::uint16_t port,
                                           const Credentials& credentials) {
    if (base::Status may = mayReplaceKubeconfig(path); !may) return may.error();
    std::error_code failed;
    const std::filesystem::path whole = std::filesystem::absolute(path, failed);
    if (failed)
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot write")}, failed.value(), path);
    const std::string text = manifest::writeYaml(kubeconfigOf(port, credentials));
    if (base::Status written = document::replaceFile(whole, text, {.secret = true}); !written)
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
    const auto text = document::readPlainFile(path_, largestKubeconfig);
    if (text && text->find(token_) != std::string::npos && isOwnKubeconfig(*text))
        ::unlink(path_.c_str());
}

std::string Kubeconfig::exportLine() const {
    return "export KUBECONFIG=" + shellWord(path_);
}

} // namespace maqueta::app
