#include "app/window/files/cluster_opener.h"

#include "app/import/cluster_import.h"
#include "app/import/dump_files.h"
#include "app/input/helm.h"
#include "app/window/dialogs/cluster_boxes.h"
#include "app/window/dialogs/common.h"
#include "app/window/files/document_files.h"
#include "document/origin.h"
#include "views/style/trace_words.h"

#include <QFileInfo>
#include <QLabel>
#include <QPointer>
#include <QProgressBar>

namespace maqueta::app {
namespace {

constexpr int importSteps = 1000;
constexpr int widestMessage = 800;
constexpr std::chrono::milliseconds importUntold{500}; // Manifests are told from dumps by then.
constexpr std::chrono::milliseconds importToldEvery{100};

ClusterSource sourceOfPaths(const QStringList& paths) {
    ClusterSource source;
    for (const QString& path : paths) source.paths.push_back(path.toStdString());
    return source;
}

// A sign-in prompt has an address and a code to copy.
void showMessages(QProgressDialog* box, const QString& text) {
    auto* label = box->findChild<QLabel*>();
    label->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    label->setWordWrap(true);
    label->setMaximumWidth(widestMessage);
    box->setLabelText(text);
    box->resize(box->size().boundedTo({widestMessage, box->height()}));
}

} // namespace

// Without a document when the files are not a dump.
struct ClusterOpener::Outcome {
    // The counts inside a document are not atomic, so it is only ever moved out of here.
    std::shared_ptr<document::Document> document = {};
    std::vector<std::string> files = {};
};

ClusterOpener::ClusterOpener(Workspace& workspace) : Feature(workspace) {
    connect(&session(), &Session::openCancelled, this, [this] { disconnect(onceOpened_); });
}

void ClusterOpener::choose() {
    const QPointer<ClusterChooser> box = new ClusterChooser(workspace_.window);
    connect(box, &ClusterChooser::pathsChosen, this,
            [this](const QStringList& paths) { open(sourceOfPaths(paths)); });
    connect(box, &ClusterChooser::contextChosen, this,
            [this](const QString& context) { open({.context = context.toStdString()}); });
    jobs_.start([](Job& job) { return knownContexts(job.stopToken()); },
                [box](const base::Result<std::vector<std::string>>& contexts) {
                    if (box) box->setContexts(contexts);
                });
    box->open();
}

void ClusterOpener::openIfDump(const QStringList& paths, const std::function<void()>& otherwise) {
    const ClusterSource source = sourceOfPaths(paths);
    // A pipe can be read only once.
    const bool canLookTwice = std::ranges::all_of(paths, [](const QString& path) {
        const QFileInfo file(path);
        return file.isReadable() && (file.isFile() || file.isDir());
    });
    if (!canLookTwice && !dump::isNamedAsDump(source.paths.front())) return otherwise();
    open(source, otherwise);
}

base::Result<ClusterOpener::Outcome> ClusterOpener::work(const ClusterSource& source, Job& job,
                                                         std::atomic<int>& steps,
                                                         bool mayBeManifests,
                                                         const platform::HearErrors& hear) {
    const auto half = [&](int which) {
        return [&, which](double done) {
            steps = static_cast<int>((which + done) * importSteps / 2);
            return !*job.cancelled();
        };
    };
    if (mayBeManifests && !chartName(source.paths[0]).empty()) return Outcome{};
    mayBeManifests = mayBeManifests && !dump::isNamedAsDump(source.paths[0]);
    auto reading = readCluster(source, half(0), job.stopToken(), hear);
    // A folder of manifests may have large files that are of no interest.
    if (mayBeManifests && (reading ? !holdsCluster(reading->dump)
                                   : QFileInfo(QString::fromStdString(source.paths[0])).isDir()))
        return Outcome{};
    if (!reading) return reading.error();
    std::vector<std::string> files = source.paths;
    if (!files.empty()) files.insert(files.end(), reading->files.begin(), reading->files.end());
    auto document = documentOfCluster(*std::move(reading), source, half(1));
    if (!document) return document.error();
    return Outcome{.document = std::make_shared<document::Document>(*std::move(document)),
                   .files = std::move(files)};
}

void ClusterOpener::open(const ClusterSource& source, const std::function<void()>& otherwise) {
    const auto steps = std::make_shared<std::atomic<int>>(0);
    QProgressDialog* box = showProgress(source, steps);
    const auto read = [source, steps, box, mayBeManifests = bool(otherwise),
                       title = box->labelText()](Job& running) {
        QString said;
        return work(source, running, *steps, mayBeManifests, [&](const std::string& piece) {
            said = lastMessages(said, piece);
            running.report(
                [box, text = title + "\n\n" + said.trimmed()] { showMessages(box, text); });
        });
    };
    const auto job =
        jobs_.start(read, [this, box, otherwise](const base::Result<Outcome>& outcome) {
            delete box;
            if (!outcome) return files_.refuseOpening(views::errorText(outcome.error()));
            if (!outcome->document) return otherwise();
            files_.leave([this, outcome] { show(*outcome); });
        });
    const auto cancel = [this, box, job] {
        box->deleteLater();
        if (job->cancel()) files_.tellCancelled();
    };
    connect(box, &QProgressDialog::canceled, this, cancel);
    connect(box, &QDialog::rejected, this, cancel);
}

QProgressDialog* ClusterOpener::showProgress(const ClusterSource& source,
                                             const std::shared_ptr<std::atomic<int>>& steps) {
    auto* box = new QProgressDialog(workspace_.window);
    box->reset(); // It would show itself after four seconds, also when it was cancelled.
    box->setObjectName("importing");
    box->setWindowTitle(tr("Import a real cluster"));
    const QString says =
        source.paths.empty() ? tr("Reading %1 with your kubectl…") : tr("Reading %1…");
    auto* label = new QLabel(box);
    label->setTextFormat(Qt::PlainText);
    label->setText(says.arg(QString::fromStdString(source.name())));
    box->setLabel(label);
    box->setCancelButtonText(tr("Cancel"));
    box->setWindowModality(Qt::WindowModal);
    auto* timer = new QTimer(box);
    connect(timer, &QTimer::timeout, box, [box, timer, steps] {
        // kubectl tells no progress, so the bar only shows that something goes on.
        auto* bar = box->findChild<QProgressBar*>();
        bar->setRange(0, *steps == 0 ? 0 : importSteps);
        bar->setValue(*steps);
        timer->setInterval(importToldEvery);
        box->show();
    });
    timer->start(importUntold);
    return box;
}

void ClusterOpener::show(const Outcome& outcome) {
    disconnect(onceOpened_);
    onceOpened_ = connect(
        &files_, &DocumentFiles::opened, this,
        [this, origin = outcome.document->origin, files = outcome.files] {
            files_.setDumpFiles(files);
            session().play();
            showOrigin(*origin, workspace_.window);
        },
        Qt::SingleShotConnection);
    session().openRun(std::move(*outcome.document));
}

} // namespace maqueta::app
