#include "app/session/containers/file_writer.h"

#include "machines/containers/sessions.h"

namespace maqueta::app {

FileWriter::FileWriter(const views::ObjectReference& pod, const QString& container,
                       const std::vector<FileToWrite>& files)
    : exec_{.ns = pod.ns.toStdString(),
            .pod = pod.name.toStdString(),
            .container = container.toStdString(),
            .opensStdin = true,
            .session = "copy"} {
    for (const FileToWrite& file : files) add(file);
}

void FileWriter::add(const FileToWrite& file) {
    // A command with more input would need simulated time, and the next one would cut it short.
    constexpr std::size_t pieceBytes = 128 << 10;
    std::string first = R"(mkdir -p "${0%/*}/" && cat > "$0")";
    if (file.executable) first += R"( && chmod +x "$0")";

    for (std::size_t from = 0; from == 0 || from < file.content.size(); from += pieceBytes) {
        exec_.command = {"sh", "-c", from == 0 ? first : R"(cat >> "$0")", file.path};
        acts_.emplace_back(exec_);
        acts_.emplace_back(
            cluster::WriteToContainer{.ns = exec_.ns,
                                      .pod = exec_.pod,
                                      .session = exec_.session,
                                      .bytes = file.content.substr(from, pieceBytes),
                                      .then = cluster::WriteToContainer::Then::EndInput});
    }
}

Reply FileWriter::tryOn(cluster::World world) const {
    cluster::BlindObserver nobody;
    for (const cluster::Intervention& act : acts_) {
        if (const base::Status done = world.apply(act, 0, nobody); !done)
            return Reply::refusal(done.error());
        if (!std::holds_alternative<cluster::WriteToContainer>(act)) continue;

        const shell::Sandbox* sandbox = cluster::findPod(world, exec_.ns, exec_.pod).sandbox;
        const shell::Session* command =
            sandbox ? sandbox->session(cluster::sessionIdOf(exec_.session)) : nullptr;
        if (command && command->status == 0) continue;

        const std::string printed = command ? command->startError + command->output.text() : "";
        return {false, QCoreApplication::translate("FileWriter", "Nothing was written. %1")
                           .arg(QString::fromStdString(printed).simplified())};
    }
    return {};
}

Reply FileWriter::write(Player& player) const {
    if (const Reply tried = tryOn(player.history().world()); !tried.ok || acts_.empty())
        return tried;
    return player.actions().actTogether(acts_, player.displayed());
}

} // namespace maqueta::app
