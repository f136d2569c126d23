#include "app/window/files/picture_saver.h"

#include "app/platform/files.h"
#include "app/playback/player.h"
#include "app/window/dialogs/export_dialog.h"
#include "views/export/sheets.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QApplication>
#include <QClipboard>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFileDialog>
#include <QFileInfo>
#include <QMimeData>
#include <QProgressDialog>
#include <QThreadPool>
#include <QTimer>

#include <algorithm>
#include <functional>

namespace maqueta::app {
namespace {

// A copied picture has this many pixels for each pixel of the canvas.
constexpr double copiedPixels = 2;
constexpr int progressDelayMs = 1000; // ms until a box says how far it is
constexpr int betweenLooks = 40;      // ms between two looks whether it was cancelled
constexpr int leastWidth = 360;
constexpr int steps = 1000; // of the bar

// Says how far the work is once it has taken a second, and whether it is still wanted.
class ExportProgress {
public:
    ExportProgress(const QString& says, QWidget* parent)
        : box_(says, PictureSaver::tr("Cancel"), 0, steps, parent) {
        box_.setObjectName(QStringLiteral("exporting"));
        box_.setWindowModality(Qt::WindowModal);
        box_.setMinimumDuration(progressDelayMs);
        box_.setMinimumWidth(leastWidth);
        since_.start();
    }
    // While another thread works; false when it was cancelled.
    bool waitFor(const std::function<bool()>& done) {
        QEventLoop loop;
        QTimer look;
        QObject::connect(&look, &QTimer::timeout, &loop, [&] {
            if (done() || box_.wasCanceled()) loop.quit();
        });
        look.start(betweenLooks);
        box_.setRange(0, 0); // nobody knows how long
        box_.show();         // at once: the window is not to be used meanwhile
        if (!done()) loop.exec();
        box_.setRange(0, steps);
        return !box_.wasCanceled();
    }
    bool operator()(double part) {
        if (since_.elapsed() < betweenLooks) return true;
        since_.restart();
        // Above the least it handles events, too.
        box_.setValue(std::clamp(int(part * steps), 1, steps - 1));
        return !box_.wasCanceled();
    }

private:
    QProgressDialog box_;
    QElapsedTimer since_;
};

// A film that is being found: shared with the thread that does it, which may outlive the wish.
struct FilmSearch {
    std::atomic<bool> stop = false;
    std::atomic<bool> done = false; // the rest is read after it
    std::unique_ptr<Player> player;
    base::Error error;
};

// The film of the document that the picture is of.
views::ExportOutcome filmOf(const views::ExportSource& source, const views::PictureOptions& options,
                            const FilmOptions& film, views::PictureFormat format,
                            const QString& path, ExportProgress& progress) {
    using Kind = views::ExportOutcome::Kind;
    const auto search = std::make_shared<FilmSearch>();
    QThreadPool::globalInstance()->start(
        [search, film, text = source.document, file = path.toStdString()] {
            auto document = document::fromText(text, file);
            auto player = document ? filmPlayer(*std::move(document), film, &search->stop)
                                   : base::Result<std::unique_ptr<Player>>(document.error());
            if (player)
                search->player = *std::move(player);
            else
                search->error = player.error();
            search->done = true;
        });
    if (!progress.waitFor([&] { return search->done.load(); })) {
        search->stop = true;
        return {Kind::Cancelled};
    }
    if (!search->player) return {Kind::Failed, views::errorText(search->error)};
    return exportFilm(*search->player, options, film, format, path,
                      [&](double part) { return progress(part); });
}

} // namespace

PictureSaver::PictureSaver(Session& session, Preferences& preferences, views::CanvasView* canvas,
                           QWidget* window)
    : QObject(window)
    , session_(session)
    , preferences_(preferences)
    , canvas_(canvas)
    , window_(window) {
    connect(&session, &Session::pictureReady, this, &PictureSaver::ask);
}

void PictureSaver::setName(const QString& name) {
    // A document that gets its first name is still the same one.
    if (name != name_ && !name_.isEmpty()) title_.clear();
    name_ = name;
}

void PictureSaver::ask(std::shared_ptr<const views::ExportSource> source) {
    const auto boxes = window_->findChildren<ExportDialog*>();
    if (std::any_of(boxes.cbegin(), boxes.cend(), [](const auto* box) { return box->isVisible(); }))
        return; // asked twice
    auto* dialog = new ExportDialog(preferences_,
                                    {.source = source,
                                     .selected = canvas_->selection(),
                                     .view = canvas_->seen(),
                                     .wider = canvas_->wider(),
                                     .room = canvas_->room(),
                                     .zoom = canvas_->zoom(),
                                     .theme = canvas_->theme(),
                                     .subject = canvas_->subject(),
                                     .name = name_,
                                     .title = title_},
                                    window_);
    // It goes when all that it asked for is done: the boxes that follow have loops of their own.
    connect(dialog, &QDialog::finished, this, [this, dialog, source](int result) {
        if (result == QDialog::Accepted) write(*source, *dialog);
        dialog->deleteLater();
    });
    dialog->open();
}

void PictureSaver::write(const views::ExportSource& source, const ExportDialog& wish) {
    views::PictureOptions options = wish.options();
    title_ = wish.title();
    const FilmOptions film = wish.film();
    const views::FormatInfo& info = views::infoOf(wish.format());
    const QString ending = QLatin1String(info.name);
    QSettings& kept = preferences_.settings();
    QFileDialog dialog(window_, tr("Export the picture"),
                       kept.value(QStringLiteral("export/folder")).toString(),
                       views::ExportText::tr(info.says) + QStringLiteral(" (*.%1)").arg(ending));
    dialog.setAcceptMode(QFileDialog::AcceptSave);
    dialog.setDefaultSuffix(ending);
    dialog.selectFile((name_.isEmpty() ? tr("cluster") : name_) + '.' + ending);
    if (dialog.exec() != QDialog::Accepted) return;
    const QString path = dialog.selectedFiles().constFirst();
    // Who types another ending means it.
    const views::FormatInfo* typed = views::formatOfFile(path);
    if (!typed) {
        Q_EMIT refused(tr("A picture's name ends in %1.").arg(views::endingsText()));
        return;
    }
    if (const QString lacks = views::whyNotWritten(*typed); !lacks.isEmpty()) {
        Q_EMIT refused(lacks);
        return;
    }
    kept.setValue(QStringLiteral("export/folder"), QFileInfo(path).absolutePath());
    if (typed->nature == views::Nature::Film) options.figure.reset();
    ExportProgress progress(tr("Writing %1…").arg(QFileInfo(path).fileName()), window_);
    const auto outcome =
        typed->nature == views::Nature::Film
            ? filmOf(source, options, film, typed->format, path, progress)
            : views::exportPicture(source, options, typed->format, path, platform::replaceFile,
                                   [&](double part) { return progress(part); });
    using Kind = views::ExportOutcome::Kind;
    switch (outcome.kind) {
    case Kind::Done:
        if (!outcome.why.isEmpty())
            Q_EMIT refused(outcome.why);
        else if (typed->opens && options.document && !options.secrets &&
                 !source.withoutSecrets.empty())
            Q_EMIT told(tr("Written to %1, without the values of Secrets").arg(path));
        else
            Q_EMIT told(tr("Written to %1").arg(path));
        break;
    case Kind::Cancelled: Q_EMIT told(tr("Nothing was written.")); break;
    case Kind::Failed: Q_EMIT refused(outcome.why); break;
    }
}

void PictureSaver::copy() {
    const auto moment = session_.latest();
    if (!moment) return;
    views::Frame frame = moment->frame;
    frame.invitation = {};
    views::PictureOptions options;
    options.subject = canvas_->subject();
    options.figure = ExportDialog::lastFigure(preferences_);
    if (options.figure) {
        options.figure->title = title_;
        options.figure->source = name_;
    } else {
        options.theme = canvas_->theme();
        options.size = canvas_->size();
        options.pixelRatio = copiedPixels;
    }
    views::Sheets sheets(frame, options);
    auto* picture = new QMimeData;
    if (const QImage image = sheets.image(options.pixelRatio); !image.isNull())
        picture->setImageData(image);
    picture->setData(QStringLiteral("image/svg+xml"), sheets.svg({}));
    QApplication::clipboard()->setMimeData(picture);
    Q_EMIT told(tr("The picture is on the clipboard"));
}

} // namespace maqueta::app
