#include "app/window/files/autosave.h"

#include "app/storage/document_file.h"
#include "views/style/trace_words.h"

#include <QFile>
#include <QFileInfo>

#include <algorithm>

namespace maqueta::app {
namespace {

// The act with the highest number, on whatever branch it stands.
QString lastAct(const std::string& copy) {
    const auto document = loadDocument(copy);
    if (!document) return views::errorText(document.error());
    const history::Act* last = nullptr;
    for (const history::Branch& branch : document->journal.branches())
        for (std::size_t i = 0; i + branch.undone < branch.acts.size(); ++i)
            if (!last || branch.acts[i].number > last->number) last = &branch.acts[i];
    return last ? views::actText(last->what) : QString();
}

KeptWork workIn(std::shared_ptr<CopyLock> lock) {
    const QString copy = QString::fromStdString(lock->copy());
    KeptWork work{.copy = copy,
                  .document = QString::fromStdString(lock->document()),
                  .time = QFileInfo(copy).lastModified(),
                  .last = lastAct(lock->copy())};
    const QFileInfo saved(work.document);
    work.savedLater = saved.isFile() && saved.lastModified() > work.time;
    work.lock = std::move(lock);
    return work;
}

} // namespace

Autosave::Autosave(const QString& folder) : folder_(folder.toStdString()), own_(folder_) {
    for (std::shared_ptr<CopyLock>& lock : abandonedCopies(folder_))
        kept_.push_back(workIn(std::move(lock)));
}

void Autosave::setDocument(const QString& path) {
    // The next run may start in another folder.
    document_ = path.isEmpty() ? path : QFileInfo(path).absoluteFilePath();
    own_.setDocument(document_.toStdString());
}

QString Autosave::nameAside() const {
    return QString::fromStdString(newCopyPath(folder_));
}

void Autosave::keptAside(const QString& copy) {
    auto lock = CopyLock::take(copy.toStdString());
    if (!lock) return;
    lock->setDocument(document_.toStdString());
    kept_.insert(kept_.begin(), workIn(std::move(lock)));
}

void Autosave::throwAway(const QString& copy) {
    QFile::remove(copy);
    takenOver(copy);
}

void Autosave::takenOver(const QString& copy) {
    const auto work = std::ranges::find(kept_, copy, &KeptWork::copy);
    if (work == kept_.end()) return;
    work->lock->remove();
    kept_.erase(work);
}

} // namespace maqueta::app
