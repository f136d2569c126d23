// People open shells in containers and look at their files, and choose whether commands are read.
#include "app/kubectl/prompt.h"
#include "app/playback/open_player.h"
#include "app/session/containers/container_desk.h"
#include "app/session/containers/file_reader.h"
#include "app/session/session.h"
#include "cluster/defaults.h"
#include "document/saved_states.h"
#include "views/style/trace_words.h"

namespace maqueta::app {

void Session::openShell(const ShellWish& wish) {
    post([this, wish] {
        if (player_) containers_->shells.try_emplace(wish.id, *player_, wish), dirty_ = true;
    });
}

void Session::typeInShell(const QString& id, const QByteArray& keys) {
    post([this, id, keys] {
        const auto shell = containers_->shells.find(id);
        if (shell == containers_->shells.end()) return;
        answer(shell->second.type(*player_, keys.toStdString()));
        tellScreens();
    });
}

void Session::resizeShell(const QString& id, int columns) {
    post([this, id, columns] {
        const auto shell = containers_->shells.find(id);
        if (shell != containers_->shells.end()) shell->second.setColumns(columns), dirty_ = true;
    });
}

void Session::closeShell(const QString& id) {
    post([this, id] {
        if (auto shell = containers_->shells.extract(id))
            shell.mapped().hangUp(*player_), dirty_ = true;
    });
}

void Session::tellScreens() {
    bool busy = browserWaits() || (prompt_ && prompt_->needsClock());
    for (auto& [id, shell] : containers_->shells) {
        if (const auto screen = shell.takeScreen(player_->history())) Q_EMIT shellShown(*screen);
        busy = busy || shell.busy();
    }
    if (!busy) player_->setHurried(false);
}

void Session::lookAtFiles(const views::FilesWish& wish) {
    post([this, wish] {
        containers_->filesWish = wish;
        containers_->files.reset();
        if (player_) tellFiles();
    });
}

void Session::tellFiles() {
    ContainerDesk& desk = *containers_;
    if (desk.filesWish.pod.name.isEmpty()) return;
    const history::History& history = player_->history();
    const std::pair at(history.world().events(), history.actsDone());
    if (std::exchange(desk.filesAt, at) == at && desk.files) return;
    views::FileFacts facts = readFiles(history.world(), desk.filesWish);
    if (desk.files != facts) Q_EMIT filesRead(desk.files.emplace(std::move(facts)));
}

void Session::setReadsCommands(bool reads) {
    post([this, reads] {
        if (!player_) return;
        if (player_->lesson().exercise())
            return Q_EMIT refused(tr("Not in this exercise: its settings stay as they are"));
        auto document = document::withSetting(player_->documentToKeep(), "kubelet.readsCommands",
                                              reads ? 1 : 0);
        if (!document) return Q_EMIT refused(views::errorText(document.error()));
        const auto configuration = cluster::configured(document->settings.values);
        if (!configuration) return Q_EMIT refused(views::errorText(configuration.error()));
        SeenFile file = std::move(file_);
        take(openPlayer(*std::move(document), *configuration,
                        [](sim::Duration, sim::Duration) { return true; }));
        file_ = std::move(file);
        player_->editor().setChanged();
        player_->play(); // The control plane needs a moment to come up from a saved state.
        showAtOnce();
    });
}

} // namespace maqueta::app
