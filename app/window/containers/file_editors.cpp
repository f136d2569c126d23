#include "app/window/containers/file_editors.h"

#include "app/window/containers/container_shell_page.h"
#include "app/window/files/document_files.h"
#include "app/window/panels/dock_pages.h"
#include "views/canvas/object_ids.h"
#include "views/style/as_is.h"

#include <QMessageBox>

namespace maqueta::app {

FileEditors::FileEditors(Workspace& workspace) : Feature(workspace) {
    connect(&service_, &ContainerService::editWanted, this, &FileEditors::followCommand);
    connect(&service_, &ContainerService::editWritten, this,
            [this](TabId id, bool ok, const QString& why) {
                if (tabs_.contains(id)) tabs_.at(id).page->showWritten(ok, why);
            });
    connect(dock_, &views::Dock::closeWanted, this, &FileEditors::askToClose);
    workspace.files->typed().add({.texts = std::bind_front(&FileEditors::typedTexts, this),
                                  .setTexts = std::bind_front(&FileEditors::setTypedTexts, this)});
}

void FileEditors::followCommand(const EditedFile& file) {
    detachCommand();
    if (file.path.isEmpty()) return;

    Tab& tab = tabFor(file);
    tab.file = file;
    tab.page->setSavedText(file.text);
    tab.page->setCommandFolder(file.folder);

    if (dock_->openPage() != tab.page) tab.openedFrom = dock_->openPage();
    dock_->open(tab.page);
    tab.page->setFocus();
}

// Also closes the tabs that have nothing to keep, because they may show an old state of their file.
void FileEditors::detachCommand() {
    std::vector<TabId> unchanged;
    for (auto& [id, tab] : tabs_) {
        tab.file.shell.clear();
        tab.page->setCommandFolder(std::nullopt);
        if (!tab.page->isChanged()) unchanged.push_back(id);
    }
    for (const TabId id : unchanged) close(id);
}

FileEditors::Tab& FileEditors::tabFor(const EditedFile& file) {
    for (auto& [id, tab] : tabs_)
        if (tab.file.machine == file.machine && tab.file.path == file.path) return tab;
    return addTab(file);
}

FileEditors::Tab& FileEditors::addTab(const EditedFile& file) {
    const TabId id = ++lastId_;
    const QString machine = file.machine.name.section('/', -1);
    auto* page = new views::FileEditor(file.path, machine, file.text, dock_);

    connect(page, &views::FileEditor::closed, this, [this, id] { close(id); });
    connect(page, &views::FileEditor::writeWanted, this,
            [this, id](const views::EditorWrite& write) {
                service_.writeEdited(id, tabs_.at(id).file, write);
            });

    dock_->addPassingPage(page);
    tabs_[id] = {file, page, dock_->terminal()};
    retranslate();
    return tabs_.at(id);
}

void FileEditors::retranslate() {
    constexpr int widestName = 160; // px
    for (const auto& [id, tab] : tabs_) {
        const QString name = dock_->fontMetrics().elidedText(tab.file.path.section('/', -1),
                                                             Qt::ElideMiddle, widestName);
        dock_->setName(tab.page, tr("Files · %1").arg(views::menuAsIs(name)));
    }
}

void FileEditors::askToClose(const QWidget* page) {
    const auto found =
        std::ranges::find_if(tabs_, [&](const auto& each) { return each.second.page == page; });
    if (found == tabs_.end()) return;
    const TabId id = found->first;
    if (!found->second.page->isChanged()) return close(id);

    const auto answer = QMessageBox::question(
        workspace_.window, tr("Maqueta"),
        views::shownAsIs(tr("Save the changes to %1?").arg(found->second.file.path)),
        QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, QMessageBox::Save);
    if (!tabs_.contains(id)) return;
    if (answer == QMessageBox::Discard) return close(id);
    if (answer != QMessageBox::Save) return;

    dock_->open(tabs_.at(id).page); // It says why, if it cannot be written.
    tabs_.at(id).page->saveAndClose();
}

void FileEditors::close(TabId id) {
    const Tab tab = tabs_.at(id);
    tabs_.erase(id);
    if (!tab.file.shell.isEmpty()) service_.endEdit(tab.file);

    const bool goesBack = tab.openedFrom && dock_->openPage() == tab.page;
    if (goesBack) dock_->open(tab.openedFrom);
    dock_->removePage(tab.page);
    if (goesBack) tab.openedFrom->setFocus();

    tab.page->disconnect(this);
    tab.page->deleteLater();
}

document::TypedTexts FileEditors::typedTexts() const {
    document::TypedTexts texts;
    for (const auto& [id, tab] : tabs_)
        if (tab.page->isChanged())
            texts.push_back({views::idOf(tab.file.machine), tab.file.path.toStdString(),
                             tab.page->savedText().toStdString(), tab.page->text().toStdString()});
    return texts;
}

void FileEditors::setTypedTexts(const document::TypedTexts& texts) {
    while (!tabs_.empty()) close(tabs_.begin()->first);

    for (const document::TypedText& typed : texts) {
        if (typed.path.empty()) continue;
        const Tab& tab = addTab({.machine = views::partOf(typed.object).object,
                                 .path = QString::fromStdString(typed.path),
                                 .text = QString::fromStdString(typed.text)});
        tab.page->setSavedText(QString::fromStdString(typed.original));
        dock_->open(tab.page);
    }
}

} // namespace maqueta::app
