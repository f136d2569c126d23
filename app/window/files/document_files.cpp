#include "app/window/files/document_files.h"

#include "app/console/own_inputs.h"
#include "app/import/dump_files.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/dialogs/common.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"
#include "views/style/file_names.h"

#include <QDir>
#include <QFileDialog>
#include <QMainWindow>
#include <QMessageBox>
#include <QProgressBar>
#include <QPushButton>

namespace maqueta::app {
namespace {

constexpr int openingSteps = 1000; // The progress bar has this many.
constexpr const char* ownEnding = ".maqueta";

QString documentFilter() {
    return DocumentFiles::tr("Maqueta simulations (*.maqueta);;All files (*)");
}

// "shop (2).maqueta", the first that nobody has.
QString freeNameBeside(const QString& path) {
    const QFileInfo info(path);
    for (int number = 2;; ++number) {
        const QString name = info.dir().filePath(
            QStringLiteral("%1 (%2)%3")
                .arg(info.completeBaseName(), QString::number(number), QLatin1String(ownEnding)));
        if (!QFileInfo::exists(name)) return name;
    }
}

// A question with answers of its own; Escape is Cancel. Null: that, too.
class FileQuestion : public QMessageBox {
public:
    FileQuestion(const QString& asked, const QString& more, QWidget* parent)
        : QMessageBox(QMessageBox::Question, DocumentFiles::tr("Maqueta"), views::shownAsIs(asked),
                      QMessageBox::Cancel, parent) {
        setInformativeText(more);
    }
    QPushButton* offer(const QString& answer) { return addButton(answer, QMessageBox::AcceptRole); }
    const QAbstractButton* ask() {
        exec();
        return clickedButton() == button(QMessageBox::Cancel) ? nullptr : clickedButton();
    }
};

} // namespace

DocumentFiles::DocumentFiles(const Workspace& workspace, RecoveryBar* bar)
    : QObject(workspace.window), workspace_(workspace), bar_(bar), window_(workspace.window) {
    connectOpening();
    connectSaving();

    session_.keepCopyAt(autosave_.path());
    connect(&autosaveTimer_, &QTimer::timeout, this, [this] {
        typed_.keep();
        session_.autosave();
    });
    autosaveTimer_.start(recoveryCopyEvery);

    connect(bar_, &RecoveryBar::restoreWanted, this, &DocumentFiles::bringBack);
    connect(bar_, &RecoveryBar::forgetWanted, this, [this](const QString& copy) {
        autosave_.throwAway(copy);
        showKeptWork();
    });
    showKeptWork();
}

void DocumentFiles::connectOpening() {
    connect(&session_, &Session::opening, this, &DocumentFiles::showOpening);
    connect(&session_, &Session::openCancelled, this, [this] {
        endOpening();
        onceBroughtBack_ = nullptr;
        tellCancelled();
    });
    connect(&session_, &Session::opened, this, [this](const QString& path, bool recovered) {
        endOpening();
        path_ = path;
        runTitle_.clear();
        dumpFiles_.clear();
        if (!path.isEmpty()) preferences_.addRecentFile(path);
        if (!recovered)
            autosave_.setDocument(path);
        else if (onceBroughtBack_)
            std::exchange(onceBroughtBack_, nullptr)();
        broughtBack_ = recovered;
        Q_EMIT opened();
        Q_EMIT pathChanged();
    });
    connect(&session_, &Session::openFailed, this, [this](const QString&, const QString& why) {
        endOpening();
        onceBroughtBack_ = nullptr;
        refuseOpening(why);
    });
}

void DocumentFiles::connectSaving() {
    connect(&session_, &Session::saved, this, [this](const QString& path) {
        path_ = path;
        broughtBack_ = false;
        autosave_.setDocument(path);
        preferences_.addRecentFile(path);
        Q_EMIT session_.told(tr("Saved to %1").arg(views::shownPath(path)));
        Q_EMIT pathChanged();
        if (onceSaved_) std::exchange(onceSaved_, nullptr)();
    });
    connect(&session_, &Session::handedIn, this, [this](const QString& path) {
        broughtBack_ = false;
        if (QFileInfo(path) == QFileInfo(path_)) path_.clear();
        autosave_.setDocument(path_);
        preferences_.addRecentFile(path);
        Q_EMIT session_.told(tr("Submitted as %1. What you do next does not change that file.")
                                 .arg(views::shownPath(path)));
        Q_EMIT pathChanged();
    });
    connect(&session_, &Session::manifestsSaved, this, [this](const QString& path) {
        Q_EMIT session_.told(tr("The manifests are saved to %1").arg(views::shownPath(path)));
    });

    connect(&session_, &Session::saveFailed, this, [this](const QString&, const QString& why) {
        onceSaved_ = nullptr;
        Q_EMIT session_.refused(why);
    });
    connect(&session_, &Session::changedOnDisk, this, &DocumentFiles::askAboutOthers);
    connect(&session_, &Session::readOnly, this, &DocumentFiles::askAboutReadOnly);
    connect(&manifests_, &ManifestSaver::simulationWanted, this, &DocumentFiles::saveSimulation,
            Qt::QueuedConnection);
}

void DocumentFiles::refuseOpening(const QString& why) {
    if (session_.latest()) return Q_EMIT session_.refused(why);
    // A cluster that opens clears what was said before it.
    connect(
        this, &DocumentFiles::opened, this, [this, why] { Q_EMIT session_.refused(why); },
        Qt::SingleShotConnection);
    session_.openDefault();
}

void DocumentFiles::setRunTitle(const QString& title) {
    runTitle_ = title;
    Q_EMIT pathChanged();
}

void DocumentFiles::tellCancelled() {
    Q_EMIT session_.told(tr("Nothing was opened."));
    if (!session_.latest()) session_.openDefault();
}

bool DocumentFiles::refusesToReplace(const QString& path) {
    if (checkInputsStay({path.toStdString()}, dumpFiles_)) return false;
    Q_EMIT session_.refused(
        tr("This cluster was read from %1. Choose another name.").arg(QFileInfo(path).fileName()));
    return true;
}

// A lesson has no length, and its title stands in the place of the path.
void DocumentFiles::showOpening(const QString& path, double part, const QString& length) {
    if (!opening_) {
        opening_ = new QProgressDialog(window_);
        opening_->setObjectName("opening");
        opening_->setWindowTitle(tr("Open"));
        const QString says = length.isEmpty() ? tr("Preparing “%1”…").arg(path)
                                              : tr("Opening %1: its run of %2 is replayed.")
                                                    .arg(QFileInfo(path).fileName(), length);
        auto* label = new QLabel(views::shownAsIs(says), opening_);
        opening_->setLabel(label);
        opening_->setCancelButtonText(tr("Cancel"));
        opening_->setRange(0, openingSteps);
        // What is asked of the session meanwhile would be done to the cluster that comes.
        opening_->setWindowModality(Qt::WindowModal);
        connect(opening_, &QProgressDialog::canceled, &session_, &Session::cancelOpening);
        connect(opening_, &QDialog::rejected, &session_, &Session::cancelOpening);
        opening_->show();
    }
    // The box's own setValue() would handle events, and so the signal that ends the box.
    opening_->findChild<QProgressBar*>()->setValue(int(part * openingSteps));
}

void DocumentFiles::endOpening() {
    if (!opening_) return;
    opening_->disconnect(&session_);
    opening_->hide();
    std::exchange(opening_, nullptr)->deleteLater();
}

QString DocumentFiles::whyRunBeginsLater(const Moment& moment) {
    const QString at = views::clockLabel(moment.runBegins.value_or(sim::Time{}));
    switch (moment.unknownPast.reason) {
    case history::BeginReason::OtherFingerprint:
        return tr("The replay did not lead to what was saved: the run can be read up to %1, and "
                  "the cluster goes on from its saved state.")
            .arg(at);
    case history::BeginReason::WithoutSecrets:
        return tr("The picture held no typed lines or values of Secrets: the run can be read up to "
                  "%1, "
                  "and the cluster goes on from its saved state.")
            .arg(at);
    case history::BeginReason::OtherSetting:
        return tr("A setting was changed at %1: the run can be read up to there, and the cluster "
                  "goes on from its saved state.")
            .arg(at);
    case history::BeginReason::Preview:
        return tr("This branch went on from the saved state while the past was replayed: it can be "
                  "read up to %1.")
            .arg(at);
    case history::BeginReason::Imported: return tr("A copy: nothing here reaches your cluster");
    case history::BeginReason::OtherModel: break;
    }
    return tr("Another version of Maqueta ran this: it can be read up to %1, and the "
              "cluster goes on from there.")
        .arg(at);
}

// Somebody else saved to the file meanwhile: another window, another program.
void DocumentFiles::askAboutOthers(const QString& path) {
    FileQuestion question(
        tr("%1 was changed outside this window since it was opened or saved here.")
            .arg(QFileInfo(path).fileName()),
        tr("Nothing is written yet."), window_);
    const QString beside = freeNameBeside(path);
    QPushButton* both = question.offer(tr("&Keep both"));
    const QPushButton* theirs = question.offer(tr("&Take theirs"));
    const QPushButton* overwrite = question.offer(tr("&Overwrite theirs"));
    question.setDefaultButton(both);
    question.setToolTip(
        views::shownAsIs(tr("Keep both: yours is saved as %1").arg(views::shownPath(beside))));
    const QAbstractButton* answer = question.ask();
    if (answer == both) return session_.save(beside);
    if (answer == overwrite) return session_.save(path, {.overOthers = true});
    if (answer == theirs && !onceSaved_) return session_.open(path);
    // Whoever leaves the work for theirs has nothing to save any more.
    if (answer == theirs) return std::exchange(onceSaved_, nullptr)();
    onceSaved_ = nullptr;
}

void DocumentFiles::askAboutReadOnly(const QString& path) {
    FileQuestion question(tr("%1 is read-only.").arg(QFileInfo(path).fileName()),
                          tr("It stays read-only when it is replaced."), window_);
    const QPushButton* replace = question.offer(tr("&Replace it"));
    QPushButton* other = question.offer(tr("Save &as…"));
    question.setDefaultButton(other);
    const QAbstractButton* answer = question.ask();
    // The user has already agreed to overwrite changes by others.
    if (answer == replace) return session_.save(path, {.overOthers = true, .overReadOnly = true});
    if (answer == other) return saveAs();
    onceSaved_ = nullptr;
}

// Work that was brought back has no path, but its document had one.
QString DocumentFiles::folder() const {
    return autosave_.document().isEmpty() ? QString() : QFileInfo(autosave_.document()).path();
}

void DocumentFiles::chooseAndOpen() {
    workspace_.paths->open(QFileDialog::getOpenFileNames(
        window_, tr("Open"), folder(),
        tr("Simulations, lessons, manifests, and pictures that hold a simulation (*.maqueta "
           "*.maqueta-lesson *.yaml *.yml *.json *.tgz *.zip *.svg *.png *.html)") +
            QStringLiteral(";;") + tr("Dumps of real clusters") +
            QStringLiteral(
                " (*.json *.yaml *.yml *.zip *.tar *.tgz *.txz *.tzst *.gz *.xz *.zst *.db);;") +
            documentFilter()));
}

bool DocumentFiles::takeInput() {
    Q_EMIT documentNeeded();
    return typed_.enter();
}

bool DocumentFiles::hasCorrections() const {
    const auto moment = session_.latest();
    const auto figure = moment ? moment->frame.options().sideFile : nullptr;
    return figure && !figure->empty();
}

void DocumentFiles::save() {
    const bool needsSimulation = !path_.isEmpty() || !loss_.isEmpty() || hasCorrections();
    manifests_.hasFiles() && !needsSimulation ? saveToOpenedFiles() : saveSimulation();
}

void DocumentFiles::saveSimulation() {
    if (path_.isEmpty()) return saveAs();
    if (!takeInput()) return saveTo(path_);
    // A text that the API refuses must first be back in its editor.
    session_.ask([](Player&) { return true; }, this, [this, path = path_](bool) { saveTo(path); });
}

void DocumentFiles::saveTo(const QString& path) {
    typed_.keep();
    session_.save(path);
}

void DocumentFiles::saveToOpenedFiles() {
    takeInput();
    manifests_.save();
}

void DocumentFiles::saveAs() {
    takeInput();
    QString path = askSavePath(
        window_, {tr("Save as"), documentFilter(), "maqueta", autosave_.document(), folder()});
    // "shop.yaml" would be taken for a manifest by everybody else.
    if (!path.isEmpty() && !path.endsWith(QLatin1String(ownEnding), Qt::CaseInsensitive)) {
        path += QLatin1String(ownEnding);
        if (QFileInfo::exists(path)) {
            FileQuestion question(tr("%1 is there already.").arg(QFileInfo(path).fileName()), {},
                                  window_);
            question.offer(tr("&Replace it"));
            if (!question.ask()) path.clear();
        }
    }
    if (!path.isEmpty() && !refusesToReplace(path))
        saveTo(path);
    else
        onceSaved_ = nullptr;
}

// The document keeps its own file, and stays as changed as it is.
void DocumentFiles::saveAsManifests() {
    takeInput();
    const QString name = path_.isEmpty() ? "application" : QFileInfo(path_).completeBaseName();
    const QString path = askSavePath(window_, {tr("Save as YAML"), tr("Manifests (*.yaml *.yml)"),
                                               "yaml", name + ".yaml", folder()});
    if (!path.isEmpty() && !refusesToReplace(path)) session_.saveManifests(path);
}

void DocumentFiles::showKeptWork() {
    const bool any = !autosave_.kept().empty();
    if (!any && bar_->isVisible()) workspace_.canvas->setFocus();
    bar_->setWork(autosave_.kept());
}

// Looking at one loses none: what was brought back before goes back to the others.
void DocumentFiles::bringBack(const QString& copy) {
    typed_.keep();
    const QString aside = broughtBack_ && changed_ ? autosave_.nameAside() : QString();
    const auto begin = [this, copy, aside] {
        onceBroughtBack_ = [this, copy, aside] {
            if (!aside.isEmpty()) autosave_.keptAside(aside);
            QString document;
            for (const KeptWork& work : autosave_.kept())
                if (work.copy == copy) document = work.document;
            autosave_.takenOver(copy);
            autosave_.setDocument(document);
            showKeptWork();
        };
        session_.openKept(copy, aside);
    };
    if (aside.isEmpty())
        leave(begin);
    else
        begin();
}

bool DocumentFiles::mayLeave(std::function<void()> onceSaved) {
    if (!takeInput() && !changed_) return true;
    QMessageBox box(QMessageBox::Question, tr("Maqueta"), tr("Save what was changed?"),
                    QMessageBox::Save | QMessageBox::Discard | QMessageBox::Cancel, window_);
    box.setDefaultButton(QMessageBox::Save);
    box.setInformativeText(loss_);
    if (const auto moment = session_.latest();
        moment && (moment->lesson.isLeft || !moment->lesson.id.isEmpty()))
        box.setText(tr("Save what you tried during the lesson?"));
    const QPushButton* write = nullptr;
    if (manifests_.hasFiles()) {
        box.setText(hasCorrections()
                        ? tr("Save the simulation? The opened files keep neither its run nor your "
                             "corrections of the print layout.")
                        : tr("Save the simulation? The opened files do not keep its run."));
        write = box.addButton(tr("&Write to the opened files…"), QMessageBox::ActionRole);
    }
    const int answer = box.exec();
    if (write && box.clickedButton() == write) {
        manifests_.save([this, onceSaved] { leave(onceSaved); });
        return false;
    }
    if (answer == QMessageBox::Save) {
        onceSaved_ = std::move(onceSaved);
        saveSimulation();
        return false;
    }
    return answer == QMessageBox::Discard;
}

void DocumentFiles::leave(const std::function<void()>& then) {
    if (mayLeave(then)) then();
}

} // namespace maqueta::app
