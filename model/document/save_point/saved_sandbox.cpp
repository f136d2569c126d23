// A save point holds what a pod has written. The kubelet makes the rest again: the variables, the
// files of ConfigMaps and Secrets, and the processes.
#include "document/save_point/saved_runtime.h"

#include "base/hash.h"
#include "document/migrations.h"
#include "images/catalogue.h"
#include "node/inside/volume_names.h"
#include "shell/limits.h"

#include <array>

namespace maqueta::document {
namespace {

// Only the end of a log is saved, so that a document stays small.
constexpr shell::Log::Offset savedLogBytes = 16 << 10;
constexpr std::int64_t largestDisk = INT64_MAX / shell::limits::treeFiles;
// In the order of FileType and of Channel.
constexpr std::array<std::string_view, 5> fileTypeNames{"file", "folder", "link", "device",
                                                        "removed"};
constexpr std::array<std::string_view, 3> channelNames{"out", "err", "echo"};

// A path need not be UTF-8, so it stands among the contents.
void pathContent(SavedIo io, std::string& path) {
    io.content(path);
    io.expect(path.size() <= 2 * shell::limits::pathBytes &&
              shell::absolutePath("/", path) == path);
}

void treeFields(SavedIo io, shell::Tree& tree) {
    io["files"].entries<std::string, shell::File>(
        tree.files(), [&](SavedIo row, auto& path, auto& file) {
            pathContent(row[0], path);
            row[1].named(file.type, fileTypeNames);
            row.field(2, file.mode);
            row.field(3, file.uid);
            row.field(4, file.gid);
            row.field(5, file.modified.ns);
            std::string content(file.content.read());
            row[6].content(content);
            if (row.reads() ? row.has(7) : file.allocated > 0)
                row.field(7, file.allocated, 0, largestDisk);
            if (!row.reads()) return;
            upgradeSnapshot(content);
            shell::File read = file;
            read.content = shell::Bytes(content);
            row.expect(tree.put(path, std::move(read)));
        });
    std::int64_t capacity = tree.capacity();
    io.field("capacity", capacity, 0);
    tree.setCapacity(capacity);
    std::int64_t disk = tree.diskBytes();
    if (io.has("disk", disk > 0)) io.field("disk", disk, 0);
    tree.setDiskBytes(disk);
}

void logFields(SavedIo io, shell::Log& log) {
    std::vector<shell::Printed> records = log.since(log.end() - std::min(log.end(), savedLogBytes));
    io.list(records, [&](SavedIo row, shell::Printed& printed) {
        row.field(0, printed.at);
        row[1].named(printed.channel, channelNames);
        row[2].content(printed.bytes);
        if (row.reads())
            log.add(printed.at, printed.channel, printed.bytes, shell::limits::logBytes);
    });
}

void containerConfigFields(SavedIo io, shell::ContainerConfig& config) {
    io.field("name", config.name);
    io.field("image", config.image);
    if (io.reads()) config.root = images::configOf(config.image).root;
    io["mounts"].list(config.mounts, [](SavedIo row, shell::Mount& mount) {
        pathContent(row[0], mount.path);
        row.field(1, mount.volume);
        row[2].content(mount.subPath);
        row.field(3, mount.readOnly);
        row.field(4, mount.outside);
    });
}

} // namespace

void volumesFields(SavedIo io, shell::Volumes& volumes) {
    io.entries<base::Text, shell::Tree>(volumes, [&](SavedIo row, auto& name, auto& tree) {
        row.field(0, name);
        treeFields(row[1], tree);
        volumes.set(name, tree);
    });
}

void sandboxFields(SavedIo io, shell::Sandbox& sandbox) {
    shell::SandboxConfig config = sandbox.config();
    io.field("hostname", config.hostname);
    io.field("address", config.address);
    io.field("sharesProcesses", config.sharesProcesses);
    shell::Volumes scratch;
    for (const auto& [name, tree] : sandbox.volumes())
        if (name.view().starts_with(node::scratchVolumes)) scratch.set(name, tree);
    volumesFields(io["volumes"], scratch);
    if (io.reads()) {
        config.seed = base::hashBytes(config.address);
        sandbox = shell::Sandbox(config);
        sandbox.editVolumes() = scratch;
    }
    std::vector<shell::ContainerState> containers = sandbox.containers();
    io["containers"].list(containers, [&](SavedIo item, shell::ContainerState& state) {
        shell::Log log;
        if (!item.reads()) {
            const shell::Session& session = *sandbox.session(state.config->name);
            state.running = !session.status;
            log = session.output;
        }
        containerConfigFields(item, state.config.write());
        item.field("running", state.running);
        treeFields(item["changed"], state.changed);
        logFields(item["previous"], state.previous);
        logFields(item["log"], log);
        if (item.reads()) sandbox.restore(std::move(state), std::move(log));
    });
}

} // namespace maqueta::document
