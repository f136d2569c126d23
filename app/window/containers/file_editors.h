// The tabs that vi, nano and `kubectl edit` open. Ctrl+C or a jump in time ends such a command. Its
// tab then stays for as long as it has a changed text, and the next command for that file gets it.
#pragma once

#include "app/session/containers/container_service.h"
#include "app/window/feature.h"
#include "document/typed_text.h"
#include "views/files/file_editor.h"

#include <QPointer>

namespace maqueta::app {

class FileEditors final : public Feature {
    Q_OBJECT

public:
    explicit FileEditors(Workspace& workspace);

    void retranslate() override;

private:
    using TabId = quint64;
    struct Tab {
        EditedFile file; // It names a shell only while a command waits for it.
        views::FileEditor* page = nullptr;
        QPointer<QWidget> openedFrom = {};
    };

    void followCommand(const EditedFile& file);
    void detachCommand();
    Tab& tabFor(const EditedFile& file);
    Tab& addTab(const EditedFile& file);
    void askToClose(const QWidget* page);
    void close(TabId id);
    document::TypedTexts typedTexts() const;
    void setTypedTexts(const document::TypedTexts& texts);

    ContainerService& service_ = session().service<ContainerService>();
    DockPages* dock_ = workspace_.dock;
    std::map<TabId, Tab> tabs_;
    TabId lastId_ = 0;
};

} // namespace maqueta::app
