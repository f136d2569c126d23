// A save point holds what a pod has written. The kubelet makes the rest again: the variables, the
// files of ConfigMaps and Secrets, and the processes.
#include "document/saved_runtime.h"

#include "base/hash.h"
#include "document/saved_values.h"
#include "images/catalogue.h"
#include "node/inside/volume_names.h"
#include "shell/limits.h"

#include <array>

namespace maqueta::document {
namespace {

using base::Json;

// Only the end of a log is saved, so that a document stays small.
constexpr shell::Log::Offset savedLogBytes = 16 << 10;
// In the order of FileType and of Channel.
constexpr std::array<std::string_view, 5> fileTypeNames{"file", "folder", "link", "device",
                                                        "removed"};
constexpr std::array<std::string_view, 3> channelNames{"out", "err", "echo"};

template <class Enum, std::size_t Count>
Enum namedIn(const Json& json, const std::array<std::string_view, Count>& names) {
    const auto* const found = std::ranges::find(names, json.get<std::string>());
    expect(found != names.end());
    return static_cast<Enum>(found - names.begin());
}

// A path need not be UTF-8, so it stands among the contents.
std::string savedPathIn(const Json& size, std::string_view& contents) {
    std::string path(takeContent(contents, size));
    expect(path.size() <= 2 * shell::limits::pathBytes && shell::absolutePath("/", path) == path);
    return path;
}

Json treeToJson(const shell::Tree& tree, std::string& contents) {
    Json files = Json::array();
    for (const auto& [path, file] : tree.files())
        files.push_back(
            Json::array({addContent(contents, path),
                         fileTypeNames.at(static_cast<std::size_t>(file.type)), file.mode, file.uid,
                         file.gid, file.modified.ns, addContent(contents, file.content.read())}));
    return {{"capacity", tree.capacity()}, {"files", std::move(files)}};
}

shell::Tree treeIn(const Json& json, std::string_view& contents) {
    shell::Tree tree;
    for (const Json& file : json.at("files")) {
        const std::string path = savedPathIn(file.at(0), contents);
        const shell::Attributes attributes{namedIn<shell::FileType>(file.at(1), fileTypeNames),
                                           numberIn<std::uint16_t>(file.at(2)),
                                           numberIn<std::uint32_t>(file.at(3)),
                                           numberIn<std::uint32_t>(file.at(4)),
                                           {numberIn<std::int64_t>(file.at(5))}};
        expect(tree.put(path, {attributes, shell::Bytes(takeContent(contents, file.at(6)))}));
    }
    tree.setCapacity(numberIn<std::int64_t>(json.at("capacity"), 0));
    return tree;
}

Json logToJson(const shell::Log& log, std::string& contents) {
    Json records = Json::array();
    for (const shell::Printed& printed : log.since(log.end() - std::min(log.end(), savedLogBytes)))
        records.push_back(
            Json::array({printed.at.ns, channelNames.at(static_cast<std::size_t>(printed.channel)),
                         addContent(contents, printed.bytes)}));
    return records;
}

shell::Log logIn(const Json& json, std::string_view& contents) {
    shell::Log log;
    for (const Json& record : json)
        log.add(timeIn(record.at(0)), namedIn<shell::Channel>(record.at(1), channelNames),
                takeContent(contents, record.at(2)), shell::limits::logBytes);
    return log;
}

Json stateToJson(const shell::ContainerState& state, const shell::Session& session,
                 std::string& contents) {
    Json mounts = Json::array();
    for (const shell::Mount& mount : state.config->mounts)
        mounts.push_back(
            Json::array({addContent(contents, mount.path), mount.volume.str(),
                         addContent(contents, mount.subPath), mount.readOnly, mount.outside}));
    Json json{{"name", state.config->name.str()},
              {"image", state.config->image},
              {"running", !session.status},
              {"mounts", std::move(mounts)}};
    json["changed"] = treeToJson(state.changed, contents);
    json["previous"] = logToJson(state.previous, contents);
    json["log"] = logToJson(session.output, contents);
    return json;
}

shell::ContainerState containerStateIn(const Json& json, std::string_view& contents) {
    shell::ContainerState state;
    shell::ContainerConfig& config = state.config.write();
    config.name = json.at("name").get<std::string>();
    config.image = json.at("image").get<std::string>();
    config.root = images::configOf(config.image).root;
    for (const Json& mount : json.at("mounts"))
        config.mounts.push_back({savedPathIn(mount.at(0), contents), mount.at(1).get<std::string>(),
                                 std::string(takeContent(contents, mount.at(2))),
                                 mount.at(3).get<bool>(), mount.at(4).get<bool>()});
    state.running = json.at("running").get<bool>();
    state.changed = treeIn(json.at("changed"), contents);
    state.previous = logIn(json.at("previous"), contents);
    return state;
}

} // namespace

Json volumesToJson(const shell::Volumes& volumes, std::string_view prefix, std::string& contents) {
    Json all = Json::array();
    for (const auto& [name, tree] : volumes)
        if (name.view().starts_with(prefix))
            all.push_back(Json::array({name.str(), treeToJson(tree, contents)}));
    return all;
}

shell::Volumes volumesIn(const Json& json, std::string_view& contents) {
    shell::Volumes volumes;
    for (const Json& volume : json)
        volumes.set(volume.at(0).get<std::string>(), treeIn(volume.at(1), contents));
    return volumes;
}

Json sandboxToJson(const shell::Sandbox& sandbox, std::string& contents) {
    const shell::SandboxConfig& config = sandbox.config();
    Json json{{"hostname", config.hostname},
              {"address", config.address},
              {"sharesProcesses", config.sharesProcesses}};
    json["volumes"] = volumesToJson(sandbox.volumes(), node::scratchVolumes, contents);
    Json& containers = json["containers"] = Json::array();
    for (const shell::ContainerState& state : sandbox.containers())
        containers.push_back(stateToJson(state, *sandbox.session(state.config->name), contents));
    return json;
}

shell::Sandbox sandboxIn(const Json& json, std::string_view& contents) {
    const auto address = json.at("address").get<std::string>();
    shell::Sandbox sandbox({.hostname = json.at("hostname").get<std::string>(),
                            .address = address,
                            .sharesProcesses = json.at("sharesProcesses").get<bool>(),
                            .seed = base::hashBytes(address)});
    sandbox.editVolumes() = volumesIn(json.at("volumes"), contents);
    for (const Json& container : json.at("containers")) {
        shell::ContainerState state = containerStateIn(container, contents);
        sandbox.restore(std::move(state), logIn(container.at("log"), contents));
    }
    return sandbox;
}

} // namespace maqueta::document
