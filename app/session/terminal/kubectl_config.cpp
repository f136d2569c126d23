#include "app/session/terminal/kubectl_config.h"

#include "api/codec/parts.h"
#include "app/server/handler/world_backend.h"
#include "base/bytes/base64.h"
#include "machines/containers/places.h"
#include "node/machine_files.h"
#include "yaml/yaml.h"

namespace maqueta::app {
namespace {

using api::codec::at;
using base::Json;

std::string textIn(const Json& object, const char* name) {
    return api::codec::textAt(object, name).str();
}

// `kind` is "context", "cluster" or "user".
Json entryNamed(const Json& config, const std::string& kind, const std::string& name) {
    for (const Json& entry : at(config, (kind + 's').c_str()))
        if (textIn(entry, "name") == name) return at(entry, kind.c_str());
    return {};
}

bool isOfThisCluster(std::string_view address, const cluster::World& world) {
    const auto [host, port] = base::cut(address, ':');
    network::ProcessId server =
        base::isListed(host, "localhost 127.0.0.1") ? world.anyApiServer() : network::ProcessId();
    if (const network::MachineId machine = cluster::machineAt(world, host); machine.valid())
        for (const auto kind :
             {cluster::ProcessKind::ApiServer, cluster::ProcessKind::LoadBalancer})
            if (const network::ProcessId id = world.findProcess(machine, kind); id.valid())
                server = id;
    return server.valid() && port == std::to_string(world.portsOf(server).listens);
}

Json realUser(const Json& user, const shell::FileSystem& files, std::string_view folder,
              const std::string& token) {
    Json real = Json::object();
    if (const std::string given = textIn(user, "token"); !given.empty())
        real["token"] = given == node::adminToken ? token : given;
    for (const std::string name : {"client-certificate", "client-key"}) {
        const std::string path = textIn(user, name.c_str());
        std::string data = textIn(user, (name + "-data").c_str());
        if (const auto content = files.read(shell::absolutePath(folder, path));
            content && !path.empty())
            data = base::encodeBase64(*content);
        if (!data.empty()) real[name + "-data"] = data;
    }
    return real;
}

// Joins the lists of all files. The first current-context wins.
base::Result<Json> mergeKubeconfigs(const shell::FileSystem& files,
                                    const std::vector<std::string>& paths, bool mustExist) {
    Json config = Json::object();
    for (const std::string& path : paths) {
        const auto text = files.read(path);
        if (!text && mustExist) return base::Error{"stat " + path + ": no such file or directory"};
        const auto documents = manifest::parseYaml(text ? *text : "", {}, manifest::YamlRoot::Map);
        if (!documents)
            return base::Error{"error loading config file \"" + path +
                               "\": " + documents.error().message};
        if (documents->empty()) continue;

        const Json& one = documents->front().json;
        if (textIn(config, "current-context").empty())
            config["current-context"] = textIn(one, "current-context");
        for (const char* list : {"clusters", "contexts", "users"})
            for (const Json& entry : at(one, list)) config[list].push_back(entry);
    }
    return config;
}

} // namespace

bool namesFiles(const std::string& kubeconfig) {
    const auto documents = manifest::parseYaml(kubeconfig, {}, manifest::YamlRoot::Map);
    if (!documents) return true;
    const std::string text = base::lowerCase(
        base::joined(*documents, "", [](const auto& one) { return base::jsonText(one.json); }));
    return std::ranges::any_of(
        std::array{"\"certificate-authority\"", "\"client-certificate\"", "\"client-key\""},
        [&](const char* member) { return base::contains(text, member); });
}

base::Result<RealKubeconfig> realKubeconfig(const shell::FileSystem& files,
                                            const std::vector<std::string>& paths,
                                            const KubectlLine& line, const cluster::World& world,
                                            const ServerAccess& server) {
    const auto merged = mergeKubeconfigs(files, paths, line.connection.contains("kubeconfig"));
    if (!merged) return merged.error();
    const Json& config = *merged;

    const auto chosen = [&](const char* flag, const std::string& otherwise) {
        return line.connection.contains(flag) ? line.connection.at(flag) : otherwise;
    };
    const std::string name = chosen("context", textIn(config, "current-context"));
    const Json context = entryNamed(config, "context", name);
    if (context.is_null() && !name.empty())
        return base::Error{"context \"" + name + "\" does not exist"};
    const Json user = entryNamed(config, "user", chosen("user", textIn(context, "user")));
    const std::string url =
        chosen("server",
               textIn(entryNamed(config, "cluster", chosen("cluster", textIn(context, "cluster"))),
                      "server"));
    const std::vector<std::string_view> parts = base::wordsOf(url, "/");
    const std::string address(parts.empty() ? "localhost:8080" : parts[parts.size() > 1 ? 1 : 0]);

    // Nothing can listen on port 0, so kubectl says that the connection was refused.
    std::string why;
    const bool answers = isOfThisCluster(address, world) && WorldBackend(world).server(why);
    const std::string real = "127.0.0.1:" + std::to_string(answers ? server.port : 0);
    const auto only = [](const char* kind, const Json& entry) {
        return Json::array({{{"name", "maqueta"}, {kind, entry}}});
    };
    Json credentials =
        realUser(user, files, shell::folderOf(paths.front()), server.credentials->token);
    if (credentials.empty()) credentials["token"] = "none"; // kubectl would ask for a password.
    const Json made{
        {"apiVersion", "v1"},
        {"kind", "Config"},
        {"current-context", "maqueta"},
        {"clusters", only("cluster", {{"server", "https://" + real},
                                      {"certificate-authority-data",
                                       base::encodeBase64(server.credentials->authority)}})},
        {"users", only("user", credentials)},
        {"contexts", only("context", {{"cluster", "maqueta"},
                                      {"user", "maqueta"},
                                      {"namespace", textIn(context, "namespace")}})}};
    return RealKubeconfig{base::jsonText(made), real, address};
}

} // namespace maqueta::app
