#include "app/window/files/picture_saver.h"

#include "app/course/lesson_file.h"
#include "app/picture/film_page.h"
#include "app/picture/lesson_page.h"
#include "app/platform/files.h"
#include "app/platform/process.h"
#include "app/playback/player.h"
#include "app/session/questions.h"
#include "app/window/dialogs/common.h"
#include "app/window/files/document_files.h"
#include "base/recover.h"
#include "document/own_text.h"
#include "picture/worker_picture.h"
#include "views/export/figure/live_figure_layout.h"
#include "views/export/report/lesson_sheet.h"
#include "views/export/sheets.h"
#include "views/export/slides.h"
#include "views/style/file_names.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QApplication>
#include <QClipboard>
#include <QElapsedTimer>
#include <QEventLoop>
#include <QFileInfo>
#include <QMimeData>
#include <QProgressDialog>

#include <algorithm>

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
    ExportProgress(const QString& says, Jobs& jobs, QWidget* parent)
        : jobs_(jobs), box_(says, PictureSaver::tr("Cancel"), 0, steps, parent) {
        box_.setObjectName("exporting");
        box_.setWindowModality(Qt::WindowModal);
        box_.setMinimumDuration(progressDelayMs);
        box_.setMinimumWidth(leastWidth);
        since_.start();
    }
    // Runs the work in the background, and waits for it. Returns nothing when it was cancelled.
    template <class Work>
    auto waitFor(Work work) {
        std::optional<decltype(work(nullptr))> result;
        QEventLoop loop;
        QObject::connect(&box_, &QProgressDialog::canceled, &loop, &QEventLoop::quit);
        QObject::connect(&box_, &QDialog::rejected, &loop, &QEventLoop::quit);
        // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns what start() makes.
        const auto job = jobs_.start([work](Job& running) { return work(running.cancelled()); },
                                     [&](auto found) {
                                         result.emplace(std::move(found));
                                         loop.quit();
                                     });
        box_.setRange(0, 0); // nobody knows how long
        box_.show();         // at once: the window is not to be used meanwhile
        loop.exec();
        job->cancel();
        box_.setRange(0, steps);
        return result;
    }
    // The figure's missing boards are then laid out in the background. This must outlive their use.
    void layOutFor(views::PictureOptions& options) {
        if (options.figure) layOutFor(options.figure->boards);
        if (options.liveFigure) layOutFor(options.liveFigure->boards);
    }
    void layOutFor(std::shared_ptr<diagram::BoardCache>& boards) {
        boards = std::make_shared<diagram::BoardCache>(boards ? *boards : diagram::BoardCache());

        boards->worker = [this, cache = boards.get()](const diagram::BoardCache::Task& task) {
            if (cancelled_) return;
            const auto board = waitFor([task](lessons::Stop stop) {
                return base::Result<diagram::Board>(task.layOut(stop));
            });
            cancelled_ = !board || !*board;
            if (!cancelled_) cache->add(task.key, **board);
        };
    }
    bool wasCancelled() const { return cancelled_; }
    bool operator()(double part) {
        if (cancelled_) return false;
        if (since_.elapsed() < betweenLooks) return true;
        since_.restart();
        // The box handles events only once it is shown. Until then, clicks have to wait.
        if (!box_.isVisible()) QCoreApplication::processEvents(QEventLoop::ExcludeUserInputEvents);
        box_.setValue(std::clamp(int(part * steps), 1, steps - 1));
        cancelled_ = box_.wasCanceled();
        return !cancelled_;
    }

private:
    Jobs& jobs_;
    QProgressDialog box_;
    QElapsedTimer since_;
    bool cancelled_ = false;
};

// Returns the player for the film of the document that the picture is of.
base::Result<std::unique_ptr<Player>> playerOfText(const std::string& text, const QString& path,
                                                   const FilmOptions& film, lessons::Stop stop) {
    auto document = document::fromText(text, path.toStdString());
    if (!document) return document.error();
    auto player = filmPlayer(*std::move(document), film, stop);
    if (player && !*player) return lessons::cancelled();
    return player;
}

std::optional<std::string> openWorkerOf(const views::ExportSource& source) {
    const cluster::Picture& picture = *source.frame.picture;
    if (!picture.worker) return std::nullopt;
    return picture.machines[picture.worker->machine].spec.name;
}

views::ExportOutcome filmOf(const views::ExportSource& source, const views::PictureOptions& options,
                            const FilmOptions& film, views::PictureFormat format,
                            const QString& path, ExportProgress& progress) {
    using Kind = views::ExportOutcome::Kind;
    const auto player = progress.waitFor([text = source.document, path, film](lessons::Stop stop) {
        return playerOfText(text, path, film, stop);
    });
    if (!player) return {Kind::Cancelled};
    if (!*player) return {Kind::Failed, views::errorText(player->error())};
    (**player)->moments().setWorker(openWorkerOf(source));
    return exportFilm(***player, options, film, format, path, std::ref(progress));
}

using PageWork = std::function<base::Result<views::WebPage>(lessons::Stop)>;

// The cluster runs on another thread. A scene needs this one, which handles events as it draws.
views::ExportOutcome webPageOf(PageWork work, const views::PictureOptions& options,
                               const QString& path, ExportProgress& progress) {
    using Kind = views::ExportOutcome::Kind;
    const auto page = progress.waitFor(std::move(work));
    if (!page) return {Kind::Cancelled};
    if (!*page) return {Kind::Failed, views::errorText(page->error())};
    const bool isPdf = views::formatOfFile(path)->format == views::PictureFormat::Pdf;
    return (isPdf ? views::exportSlides : views::exportWebPage)(
        **page, options, path, platform::replaceFile, std::ref(progress));
}

PageWork pageWorkOf(const LessonToExport& lesson) {
    return [load = lesson.load](lessons::Stop stop) -> base::Result<views::WebPage> {
        const auto loaded = load();
        if (!loaded) return loaded.error();
        return lessonPage(*loaded, stop);
    };
}

PageWork pageWorkOf(const views::ExportSource& source, const views::PictureOptions& options,
                    const FilmOptions& film, const QString& path) {
    return [text = source.document, path, film, subject = options.subject,
            worker = openWorkerOf(source), inside = source.embedded(options.embedding)](
               lessons::Stop stop) -> base::Result<views::WebPage> {
        const auto player = playerOfText(text, path, film, stop);
        if (!player) return player.error();
        (*player)->moments().setWorker(worker);
        views::WebPage page = filmPage(**player, film, subject, stop);
        page.document = inside;
        return page;
    };
}

// The document was written before the dialog opened.
views::ExportSource withCorrections(views::ExportSource source, const ExportDialog& dialog) {
    const application::SideFile side = dialog.corrections();
    const bool isNeeded =
        dialog.options().isPaperBoard() || !side.empty() || source.frame.options().sideFile;

    if (isNeeded) source.document = document::withFigure(source.document, side);
    source.document = document::withView(source.document, dialog.options().subject);
    source.hasOwnText = source.hasOwnText || document::holdsOwnText(side);
    return source;
}

} // namespace

LessonToExport LessonToExport::named(const QString& name) {
    return {QFileInfo(name).completeBaseName(), [name] { return loadLesson(name.toStdString()); }};
}

void PictureSaver::exportPicture(bool storyboard) {
    session().ask([&thread = session().clusterThread()](Player&) { return exportSourceOf(thread); },
                  this, std::bind_front(&PictureSaver::ask, this, storyboard));
}

void PictureSaver::setName(const QString& name) {
    // A document that gets its first name is still the same one.
    if (name != name_ && !name_.isEmpty()) titles_.clear();
    name_ = name;
}

void PictureSaver::ask(bool storyboard, std::shared_ptr<const views::ExportSource> source) {
    if (std::ranges::any_of(workspace_.window->findChildren<ExportDialog*>(), &QWidget::isVisible))
        return; // asked twice
    if (storyboard && !source->whyNoStoryboard.isEmpty())
        return refuse(tr("There is no storyboard: %1.").arg(source->whyNoStoryboard));

    const auto lesson = findLesson ? findLesson() : std::nullopt;
    auto* dialog = new ExportDialog(preferences_, session(),
                                    {.source = source,
                                     .selected = canvas_->selection(),
                                     .view = canvas_->seen(),
                                     .wider = canvas_->wider(),
                                     .room = canvas_->room(),
                                     .zoom = canvas_->zoom(),
                                     .theme = canvas_->theme(),
                                     .subject = canvas_->subject(),
                                     .name = name_,
                                     .titles = titles_,
                                     .hasLesson = lesson.has_value(),
                                     .wantsStoryboard = storyboard,
                                     .choices = canvas_->choices()},
                                    workspace_.window);
    // The dialog is deleted last, because the boxes that follow run their own event loops.
    connect(dialog, &QDialog::finished, this, [this, dialog, source, lesson](int result) {
        titles_ = dialog->titles();
        if (result == QDialog::Accepted)
            lesson && dialog->wantsLesson() ? exportLesson(*lesson)
                                            : write(withCorrections(*source, *dialog), *dialog);
        dialog->deleteLater();
    });
    connect(dialog, &ExportDialog::copyWanted, this,
            [this, dialog, source] { putOnClipboard(source->frame, dialog->options()); });
    connect(dialog, &ExportDialog::saveWanted, workspace_.files, &DocumentFiles::saveSimulation);
    dialog->open();
}

QString PictureSaver::askForPath(const QString& title, const views::FormatInfo& info,
                                 const QString& name) {
    const QString ending = QLatin1String(info.name);
    QSettings& kept = preferences_.settings();
    QString path = askSavePath(
        workspace_.window,
        {title, views::ExportText::tr(info.says) + QStringLiteral(" (*.%1)").arg(ending), ending,
         views::portableFileName(name, '.' + ending), kept.value("export/folder").toString()});
    if (!path.isEmpty()) kept.setValue("export/folder", QFileInfo(path).absolutePath());
    return path;
}

void PictureSaver::tellOutcome(const views::ExportOutcome& outcome, const QString& written) {
    if (outcome.kind == views::ExportOutcome::Kind::Cancelled)
        return notify(tr("Nothing was written."));
    if (!outcome.why.isEmpty()) return refuse(outcome.why);
    notify(written);
}

void PictureSaver::write(const views::ExportSource& source, const ExportDialog& wish) {
    views::PictureOptions options = wish.options();
    FilmOptions film = wish.film();
    const QString path = askForPath(tr("Export the picture"), views::infoOf(wish.format()),
                                    name_.isEmpty() ? tr("cluster") : name_);
    if (path.isEmpty()) return;
    // Who types another ending means it.
    const views::FormatInfo* typed = views::formatOfFile(path);
    if (!typed) return refuse(tr("A picture's name ends in %1.").arg(views::endingsText()));
    if (const QString lacks = views::whyNotWritten(*typed); !lacks.isEmpty()) return refuse(lacks);
    if (typed->nature == views::Nature::Film) {
        if (options.isPaperBoard()) options.liveFigure = options.figure;
        options.figure.reset();
        options.film = typed->pixels;
    }
    if (typed->nature != views::Nature::Drawn) options.presented = false;
    ExportProgress progress(tr("Writing %1…").arg(QFileInfo(path).fileName()), jobs_,
                            workspace_.window);
    if (const QString why = views::whyEmpty(source.frame, options); !why.isEmpty())
        return refuse(
            views::ExportText::tr("%1 is not written: %2").arg(views::shownPath(path), why));

    progress.layOutFor(options);
    views::fixLiveFigure(source.frame, options, typed->format);
    views::ExportOutcome outcome;
    if (progress.wasCancelled()) {
        outcome = {views::ExportOutcome::Kind::Cancelled};
    } else if (typed->format == views::PictureFormat::Html ||
               (typed->format == views::PictureFormat::Pdf && film.wholeStory)) {
        // The box that was ticked for a picture does not put the document on a web page.
        if (wish.format() != typed->format) options.embedding = views::Embedding::Never;
        outcome = webPageOf(pageWorkOf(source, options, film, path), options, path, progress);
    } else if (typed->nature == views::Nature::Film) {
        film.seconds = std::min(film.seconds, FilmOptions::longest);
        outcome = filmOf(source, options, film, typed->format, path, progress);
    } else {
        outcome = views::exportPicture(source, options, typed->format, path, platform::replaceFile,
                                       std::ref(progress));
    }
    const bool holdsOwnText = typed->opens && options.embedding == views::Embedding::Always;
    const QString written =
        holdsOwnText ? tr("Written to %1, with the whole simulation") : tr("Written to %1");
    tellOutcome(outcome, written.arg(views::shownPath(path)));
    if (outcome.kind == views::ExportOutcome::Kind::Done && outcome.why.isEmpty())
        Q_EMIT exported();
}

void PictureSaver::exportLesson(const LessonToExport& lesson) {
    const views::FormatInfo& html = views::infoOf(views::PictureFormat::Html);
    const QString path = askForPath(tr("Export the lesson as a web page"), html, lesson.name);
    if (path.isEmpty()) return;
    if (views::formatOfFile(path) != &html) return refuse(tr("A web page's name ends in .html."));
    ExportProgress progress(tr("Writing %1…").arg(QFileInfo(path).fileName()), jobs_,
                            workspace_.window);
    tellOutcome(webPageOf(pageWorkOf(lesson), {}, path, progress),
                tr("Written to %1").arg(views::shownPath(path)));
}

void PictureSaver::exportSheet(const LessonToExport& lesson, bool withAnswers) {
    const QString path =
        askForPath(tr("Save the lesson as a sheet"), views::infoOf(views::PictureFormat::Pdf),
                   withAnswers ? tr("%1-answers").arg(lesson.name) : lesson.name);
    if (path.isEmpty()) return;
    ExportProgress progress(tr("Writing %1…").arg(QFileInfo(path).fileName()), jobs_,
                            workspace_.window);
    const auto page = progress.waitFor(pageWorkOf(lesson));
    if (page && !*page) return refuse(views::errorText(page->error()));
    tellOutcome(page ? views::exportLessonSheet(**page, withAnswers, path, platform::replaceFile,
                                                std::ref(progress))
                     : views::ExportOutcome{views::ExportOutcome::Kind::Cancelled},
                tr("Written to %1").arg(views::shownPath(path)));
}

void PictureSaver::copy() {
    if (!session().latest()) return;
    session().ask(
        [&thread = session().clusterThread()](Player&) { return clipboardSourceOf(thread); }, this,
        [this](const std::shared_ptr<views::ExportSource>& source) { copyOf(*source); });
}

void PictureSaver::copyOf(const views::ExportSource& source) {
    const views::Frame& frame = source.frame;
    views::PictureOptions options;
    options.subject = canvas_->subject();
    options.choices = canvas_->choices();
    options.figure = lastExportedFigure(preferences_.settings(), options.subject);
    options.presented = options.isViewOnPage() && options.figure->page == views::Page::Slide;
    if (options.presented) options.figure.reset();

    if (options.figure) {
        const auto& side = frame.options().sideFile;
        if (!options.isPaperBoard())
            options.figure->title = titles_.value({options.subject, options.figure->kind});
        else if (side)
            options.figure->correctBy(*side);
        else
            options.figure->state = false;
        options.figure->source =
            options.isPaperBoard() && name_.isEmpty() ? source.appliedNames : name_;
    } else {
        options.theme = canvas_->theme();
        options.size = canvas_->size();
        options.pixelRatio = copiedPixels;
    }
    putOnClipboard(frame, options);
}

void PictureSaver::putOnClipboard(const views::Frame& frame, views::PictureOptions options) {
    ExportProgress progress(tr("Arranging the diagram…"), jobs_, workspace_.window);
    progress.layOutFor(options);
    views::fixLiveFigure(frame, options, views::PictureFormat::Png);
    views::Sheets sheets(frame, options, std::ref(progress));

    const auto ofHalf = [&](int half) {
        return [&progress, half](double part) { return progress((half + part) / 2); };
    };
    const QImage image = sheets.image(options.pixelRatio, ofHalf(0));
    const QByteArray svg = sheets.svg(ofHalf(1));
    if (progress.wasCancelled()) return;

    auto* picture = new QMimeData;
    if (!image.isNull()) picture->setImageData(image);
    picture->setData(QStringLiteral("image/svg+xml"), svg);
    QApplication::clipboard()->setMimeData(picture);
    notify(tr("The picture is on the clipboard"));
}

} // namespace maqueta::app
