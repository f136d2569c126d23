#include "app/window/files/manifest_saver.h"

#include "app/platform/files.h"
#include "base/bytes/encoding.h"
#include "base/strings.h"
#include "document/manifests.h"
#include "views/style/trace_words.h"

#include <QFileInfo>
#include <QMessageBox>
#include <QPushButton>
#include <QStringEncoder>

namespace maqueta::app {
namespace {

// With the encoding and the byte order mark of `old`.
std::string encodedLike(const std::string& old, const std::string& text) {
    const auto encoding = QStringConverter::encodingForData(old);
    if (!encoding) return text;
    QStringEncoder encode(*encoding, QStringConverter::Flag::WriteBom);
    return QByteArray(encode(QString::fromStdString(text))).toStdString();
}

} // namespace

ManifestSaver::ManifestSaver(Session& session, QWidget* window)
    : session_(session), window_(window) {
    const auto forget = [this] {
        opened_ = std::make_shared<manifest::OpenedFiles>();
        seen_.clear();
        chosen_ = false;
    };
    forget();
    connect(&session, &Session::opened, this, forget);
}

void ManifestSaver::add(const manifest::Review& review) {
    std::vector<manifest::ManifestObject> objects;
    manifest::OpenedFiles::Texts texts;
    for (const manifest::ReviewedObject& each : review.accepted) {
        std::string& file = objects.emplace_back(each.manifest).file;
        file = each.manifest.rendered
                   ? ""
                   : QFileInfo(QString::fromStdString(file)).canonicalFilePath().toStdString();
        if (texts.contains(file)) continue;
        seen_.try_emplace(file); // also a chart, so that saving says why it is not written
        const auto bytes = platform::readPlainFile(file, file.max_size());
        if (bytes && base::checkText(base::toUtf8(*bytes), file))
            texts[file] = base::toUtf8(seen_[file] = *bytes);
    }
    chosen_ = false;
    session_.clusterThread().change([opened = opened_, objects, texts](Player& player) {
        opened->add(objects, texts, player.history().world().storeRoot());
    });
}

void ManifestSaver::save(const std::function<void(Outcome)>& then) {
    const auto read = [opened = opened_](Player& player) {
        const history::History& run = player.history();
        return std::pair(opened->saved(run.world().storeRoot(), document::originalsOf(run)),
                         player.editor().changes());
    };
    session_.ask(read, this, [this, then](const auto& answer) {
        const Outcome outcome = write(answer.first, bool(then));
        if (then && outcome == Outcome::Saved)
            session_.clusterThread().change([changes = answer.second](Player& player) {
                if (player.editor().changes() == changes && player.document().notes.empty())
                    player.editor().saved();
            });
        if (then) then(outcome);
    });
}

ManifestSaver::Outcome ManifestSaver::write(const manifest::OpenedFiles::Saved& saved, bool asks) {
    manifest::OpenedFiles::Texts contents;
    QStringList names, outdated, unwritten, lines;
    const auto nameOf = [](const std::string& file) {
        return QFileInfo(QString::fromStdString(file)).fileName();
    };
    for (const auto& [file, text] : saved.texts) seen_.try_emplace(file);
    for (const auto& [file, old] : seen_) {
        // A file for added objects has no text when adding them was undone.
        std::string text = saved.texts.contains(file) ? saved.texts.at(file) : "";
        // An empty file would keep its folder from opening.
        if (base::trimmed(text).empty() && !old.empty()) text = "---\n";
        if (text == base::toUtf8(old)) continue;
        contents[file] = encodedLike(old, text);
        names << nameOf(file);
    }
    const auto ask = [this](const QString& question, const QString& yes,
                            const QString& other = {}) {
        QMessageBox box(QMessageBox::Question, "Maqueta", question, QMessageBox::Cancel, window_);
        box.setTextFormat(Qt::PlainText);
        box.setDefaultButton(box.addButton(yes, QMessageBox::YesRole));
        other.isEmpty() ? box.setDefaultButton(QMessageBox::Cancel)
                        : void(box.addButton(other, QMessageBox::NoRole));
        box.exec();
        return box.buttonRole(box.clickedButton());
    };
    for (const std::string& object : saved.unwritten) unwritten << QString::fromStdString(object);
    if (!unwritten.isEmpty())
        lines << tr("Only plain files are written back, not charts or kustomizations. Use Save as "
                    "YAML for: %1")
                     .arg(unwritten.join(", "));
    if (asks && !chosen_) {
        if (!lines.isEmpty()) Q_EMIT session_.told(lines[0]);
        const auto answer = names.isEmpty()
                                ? QMessageBox::NoRole
                                : ask(tr("Write the changes to %1?\n\nOnly a simulation file also "
                                         "keeps the run, notes and positions.")
                                          .arg(names.join(", ")),
                                      tr("&Write to the files"), tr("Save a &simulation…"));
        if (answer == QMessageBox::NoRole) return Outcome::SimulationWanted;
        if (answer != QMessageBox::YesRole) return Outcome::NotSaved;
        chosen_ = true;
    }
    for (const auto& [file, content] : contents)
        if (const QString path = QString::fromStdString(file);
            SeenFile(path, seen_[file]).changed(path, content))
            outdated << nameOf(file);
    if (!outdated.isEmpty() &&
        ask(tr("Changed outside this window: %1. Nothing is written yet.").arg(outdated.join(", ")),
            tr("&Overwrite theirs")) != QMessageBox::YesRole)
        return Outcome::NotSaved;
    for (const auto& [file, content] : contents) {
        if (const base::Status written = platform::replaceFile(file, content)) {
            seen_[file] = content;
        } else {
            names.removeOne(nameOf(file));
            lines << views::errorText(written.error());
        }
    }
    const bool whole = lines.isEmpty();
    lines.prepend(names.isEmpty() ? tr("No file was changed.")
                                  : tr("Saved to %1.").arg(names.join(", ")));
    Q_EMIT whole ? session_.told(lines[0]) : session_.refused(lines.join(' '));
    return whole ? Outcome::Saved : Outcome::NotSaved;
}

} // namespace maqueta::app
