#include "app/window/files/manifest_saver.h"

#include "app/platform/files.h"
#include "app/window/files/write_dialog.h"
#include "base/bytes/encoding.h"
#include "document/manifests.h"
#include "views/style/file_names.h"
#include "views/style/trace_words.h"

#include <QFileInfo>
#include <QMessageBox>
#include <QStringEncoder>

namespace maqueta::app {
namespace {

constexpr qsizetype mostObjectsNamed = 8;

// With the encoding and the byte order mark of `old`.
std::string encodedLike(const std::string& old, const std::string& text) {
    const auto encoding = QStringConverter::encodingForData(old);
    if (!encoding) return text;
    QStringEncoder encode(*encoding, QStringConverter::Flag::WriteBom);
    return QByteArray(encode(QString::fromStdString(text))).toStdString();
}

// Nothing for a file that is missing.
std::optional<std::string> bytesOnDisk(const std::string& path) {
    auto bytes = platform::readPlainFile(path, path.max_size());
    return bytes ? std::optional(*std::move(bytes)) : std::nullopt;
}

QString shownFile(const std::string& path) {
    return views::shownPath(QString::fromStdString(path));
}

// An edit of this very moment has not reached the store yet.
store::Root storeAfterRequests(cluster::World world) {
    cluster::BlindObserver blind;
    const sim::Time until = world.now() + sim::seconds(2);
    while (world.personBusy() && world.step(until, blind)) {
    }
    return world.storeRoot();
}

} // namespace

struct ManifestSaver::Offer {
    manifest::Proposal proposal;
    std::map<std::string, std::optional<std::string>> bytes; // that the proposal was made from
};

ManifestSaver::ManifestSaver(Session& session, QWidget* window)
    : session_(session), window_(window) {
    const auto forget = [this] {
        opened_ = std::make_shared<manifest::OpenedFiles>();
        hasFiles_ = false;
    };
    forget();
    connect(&session, &Session::opened, this, forget);
}

void ManifestSaver::add(const manifest::Review& review) {
    std::vector<manifest::ManifestObject> objects;
    for (const manifest::ReviewedObject& each : review.accepted) {
        std::string& file = objects.emplace_back(each.manifest).file;
        file = each.manifest.rendered
                   ? ""
                   : QFileInfo(QString::fromStdString(file)).canonicalFilePath().toStdString();
        hasFiles_ = true; // also with a chart, so that saving says why it is not written
    }
    session_.clusterThread().change([opened = opened_, objects](Player&) { opened->add(objects); });
}

ManifestSaver::Offer ManifestSaver::offerFor(const manifest::OpenedFiles& files, Player& player) {
    Offer offer;
    const auto read = [&](const std::string& path) -> std::optional<std::string> {
        const auto& bytes = offer.bytes[path] = bytesOnDisk(path);
        if (!bytes || !base::checkText(base::toUtf8(*bytes), path)) return std::nullopt;
        return base::toUtf8(*bytes);
    };
    const history::History& run = player.history();
    offer.proposal = files.propose(storeAfterRequests(run.world()),
                                   document::originalsOf(run, player.branches().addedActs()), read);
    return offer;
}

void ManifestSaver::save(const std::function<void()>& then) {
    session_.ask([opened = opened_](Player& player) { return offerFor(*opened, player); }, this,
                 [this, then](Offer offer) { show(std::move(offer), then); });
}

void ManifestSaver::show(Offer offer, const std::function<void()>& then) {
    if (window_->findChild<WriteDialog*>()) return; // The key was pressed twice.
    std::map<std::string, QString> warnings;
    QStringList remarks, unwritten;
    for (const auto& [path, bytes] : offer.bytes) {
        std::error_code unknown;
        if (!bytes && !path.ends_with(".added.yaml"))
            remarks << tr("%1 is gone or cannot be read, and is not written.").arg(shownFile(path));
        else if (platform::isReadOnly(path))
            warnings[path] = tr("The file is read-only.");
        else if (std::filesystem::hard_link_count(path, unknown) > 1 && !unknown)
            warnings[path] = tr("The file has hard links, which would keep the old text.");
    }
    for (manifest::FileChange& change : offer.proposal.changes)
        change.ticked = change.ticked && !warnings.contains(change.file);
    for (const cluster::EditedObject& object : offer.proposal.unwritten)
        unwritten << WriteDialog::titleOf(object);
    if (unwritten.size() > mostObjectsNamed) unwritten = unwritten.first(mostObjectsNamed) << "…";
    if (!unwritten.isEmpty())
        remarks << tr("Some changes have no file to go to, such as those of a chart. Use Save as "
                      "YAML for: %1")
                       .arg(unwritten.join(", "));

    auto* dialog = new WriteDialog(offer.proposal.changes, warnings, remarks, window_);
    const auto finish = [this, dialog, then, offer = std::move(offer)](int result) {
        if (result == WriteDialog::simulationWanted) Q_EMIT simulationWanted();
        if (result == QDialog::Accepted && write(offer, dialog->changes()) && then) then();
    };
    connect(dialog, &QDialog::finished, this, finish);
    dialog->open();
}

bool ManifestSaver::write(const Offer& offer, const std::vector<manifest::FileChange>& changes) {
    QStringList written, failures;
    for (const auto& [path, text] : manifest::withTickedChanges(offer.proposal.texts, changes)) {
        const std::optional<std::string>& seen = offer.bytes.at(path);
        if (bytesOnDisk(path) != seen) {
            failures << tr("%1 was changed outside this window meanwhile. Save again.")
                            .arg(shownFile(path));
            continue;
        }
        if (const base::Status done =
                platform::replaceFile(path, encodedLike(seen.value_or(""), text));
            !done) {
            failures << views::errorText(done.error());
            continue;
        }
        written << QFileInfo(QString::fromStdString(path)).fileName();
        for (const manifest::FileChange& change : changes)
            if (change.ticked && change.file == path)
                session_.clusterThread().change(
                    [opened = opened_, change](Player&) { opened->noteWritten(change); });
    }
    Q_EMIT session_.told(written.isEmpty() ? tr("No file was changed.")
                                           : tr("Saved to %1.").arg(written.join(", ")));
    if (failures.isEmpty()) return true;
    auto* box = new QMessageBox(QMessageBox::Warning, "Maqueta",
                                tr("These files were not written:") + "\n\n" + failures.join('\n'),
                                QMessageBox::Ok, window_);
    box->setTextFormat(Qt::PlainText);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->open();
    return false;
}

} // namespace maqueta::app
