// Keeps the window's shells in containers, and its tree of a container's files.
#pragma once

#include "app/session/cluster_thread.h"
#include "app/session/containers/container_shell.h"
#include "views/files/file_facts.h"

namespace maqueta::app {

class ContainerService final : public SessionService {
    Q_OBJECT

public:
    using SessionService::SessionService;

    // shellShown() tells the screen of a shell whenever it changes, until the shell is closed.
    void openShell(const ShellRequest& request);
    void typeInShell(const QString& id, const QByteArray& keys);
    void resizeShell(const QString& id, int columns);
    void closeShell(const QString& id);
    // filesRead() answers, and again whenever they change.
    void lookAtFiles(const views::FilesRequest& request);

Q_SIGNALS:
    void shellShown(const maqueta::app::ShellScreen& screen);
    void filesRead(const maqueta::views::FileFacts& facts);

private:
    void beforeMoment(Player& player) override;
    void refresh(Player& player) override;
    bool needsClock() const override;
    void clusterGoes() override;
    void languageChanged() override { clusterGoes(); }
    void abort() override { filesRequest_ = {}; }

    std::map<QString, ContainerShell> shells_;
    views::FilesRequest filesRequest_;
    std::optional<views::FileFacts> files_; // The last facts sent to the window.
    // The world had this many events and acts when the files were read.
    std::pair<std::uint64_t, std::size_t> filesAt_;
};

} // namespace maqueta::app
