#include "app/window/dialogs/export_preview.h"

#include "story/storyboard.h"
#include "views/chrome/widgets.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/figure/figure_page.h"
#include "views/export/figure/live_figure_layout.h"
#include "views/export/figure/unused_corrections.h"
#include "views/export/sheets.h"
#include "views/style/fonts.h"
#include "views/style/trace_words.h"

#include <QPainter>
#include <QScopeGuard>

namespace maqueta::app {
namespace {

constexpr QSize previewSize{480, 360};
constexpr std::chrono::milliseconds longestCountOfPages{600};
constexpr int squareSide = 8;         // of the pattern that stands for "nothing"
constexpr int mostPreviewed = 20'000; // characters of a text

} // namespace

ExportPreview::ExportPreview(std::shared_ptr<const views::ExportSource> source, QWidget* parent)
    : QWidget(parent)
    , source_(std::move(source))
    , pages_(new QStackedWidget(this))
    , picture_(new QLabel(pages_))
    , text_(new QPlainTextEdit(pages_))
    , canvas_(new views::FigureCanvas(pages_))
    , progress_(new QProgressBar(this))
    , size_(views::newNamed<QLabel>("soft", this))
    , leftOut_(views::plainLabel("soft", this, true))
    , failure_(views::plainLabel("wrong", this, true))
    , overview_(new QPushButton(tr("It does not fit one page. Use the overview"), this)) {
    picture_->setMinimumSize(previewSize);
    picture_->setAlignment(Qt::AlignCenter);
    text_->setReadOnly(true);
    text_->setLineWrapMode(QPlainTextEdit::NoWrap);
    text_->setFont(views::monoFont(12));
    text_->setTabChangesFocus(true);
    for (QWidget* page : QWidgetList{picture_, text_}) {
        page->setAccessibleName(tr("Preview"));
        pages_->addWidget(page);
    }
    pages_->addWidget(canvas_);
    connect(canvas_, &views::CanvasView::refused, this, &ExportPreview::showFailure);

    progress_->setAccessibleName(tr("Arranging the diagram…"));
    size_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    progress_->setRange(0, 0);
    progress_->setFixedSize(120, 6);
    progress_->hide();
    failure_->hide();
    overview_->setAutoDefault(false);
    overview_->hide();
    connect(overview_, &QPushButton::clicked, this, &ExportPreview::overviewWanted);

    views::newColumn(
        this, {}, 10,
        {{pages_, 1}, views::newRow({{size_, 1}, progress_}), leftOut_, failure_, overview_});
}

void ExportPreview::showExport(Request request) {
    request_ = std::move(request);
    countsPages_.setRemainingTime(longestCountOfPages);
    if (!awaitsBoard_) attempt();
}

void ExportPreview::showRemark(const QString& text) {
    leftOut_->setText(text.trimmed());
    leftOut_->setHidden(leftOut_->text().isEmpty());
}

void ExportPreview::showFailure(const QString& why) {
    failure_->setText(why);
    failure_->setHidden(why.isEmpty());
}

void ExportPreview::cancel() {
    jobs_.cancel();
    awaitsBoard_ = false;
}

void ExportPreview::forgetBoards() {
    cancel();
    showFailure({});
    boards_ = std::make_shared<diagram::BoardCache>();
}

void ExportPreview::attempt() {
    const views::Frame& frame = source_->frame;
    const views::PictureOptions& options = request_.options;
    boards_->worker = std::bind_front(&ExportPreview::order, this);
    const auto withoutWorker = qScopeGuard([this] { boards_->worker = nullptr; });

    overview_->hide();
    if (!options.liveBoard) views::fixLiveFigure(frame, request_.options, request_.format);
    remark_ = views::leftOutText(frame, options, request_.format);
    if (!awaitsBoard_) isData() ? showText() : showPicture();

    progress_->setVisible(awaitsBoard_);
    picture_->setDisabled(awaitsBoard_);
    text_->setDisabled(awaitsBoard_);
    if (awaitsBoard_) return size_->setText(tr("Arranging the diagram…"));

    remark_.prepend(views::lostArrangementText(frame, options) + '\n');
    showRemark(remark_.trimmed() + '\n' + views::unusedCorrectionsText(frame, options));
}

// Only the first missing board is ordered, because it decides which others are needed.
void ExportPreview::order(const diagram::BoardCache::Task& task) {
    if (std::exchange(awaitsBoard_, true)) return;

    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns what start() makes.
    jobs_.start(
        [task](Job& job) { return base::Result<diagram::Board>(task.layOut(job.cancelled())); },
        [this, key = task.key](base::Result<diagram::Board> board) {
            awaitsBoard_ = false;
            progress_->hide();
            if (!board) return showFailure(views::errorText(board.error()));
            boards_->add(key, *std::move(board));
            attempt();
        });
}

// The beginning of it.
void ExportPreview::showText() {
    const QByteArray all = views::writeText(*source_, request_.options, request_.format);
    if (awaitsBoard_) return;

    size_->setText(tr("%1 lines").arg(locale().toString(all.count('\n'))));
    text_->setPlainText(all.isEmpty() ? tr("There is nothing to write.")
                                      : QString::fromUtf8(all.left(mostPreviewed)));
    pages_->setCurrentWidget(text_);
}

void ExportPreview::showPicture() {
    views::Frame frame = source_->frame;
    if (request_.options.film && request_.beginsBeforeAction) {
        frame.picture = source_->storyboard->panels.front().picture;
        frame.caption = {};
        frame.step = nullptr;
    }
    const auto sheets = std::make_shared<views::Sheets>(frame, request_.options, [this](double) {
        return !awaitsBoard_ && !countsPages_.hasExpired();
    });
    if (awaitsBoard_) return;

    if (isEditable() && sheets->count() == 1) return showOnCanvas(sheets);

    pages_->setCurrentWidget(picture_);
    if (sheets->count() == 0) {
        size_->clear();
        return picture_->setText(tr("Nothing that is selected is in the diagram."));
    }
    showSize(*sheets);
    sheets->keepFirst();
    picture_->setPixmap(pixmapOf(*sheets));
}

bool ExportPreview::isEditable() const {
    return request_.options.isPaperBoard() && !request_.options.figure->splits();
}

bool ExportPreview::isData() const {
    return request_.format == views::PictureFormat::Json ||
           request_.format == views::PictureFormat::Yaml;
}

void ExportPreview::showOnCanvas(const std::shared_ptr<const views::Sheets>& sheets) {
    const auto& page = dynamic_cast<const views::FigurePage&>(sheets->first());
    const QTransform toBoard = page.drawingTransform().inverted();
    const auto drawWords = [sheets, &page, toBoard](QPainter& painter) {
        painter.setWorldTransform(toBoard, true);
        page.drawWords(painter);
    };

    pages_->setCurrentWidget(canvas_);
    canvas_->showFigure(views::figureFrame(source_->frame, request_.options),
                        {toBoard.mapRect(QRectF({}, page.size())), drawWords});
    showSize(*sheets);
    size_->setText(size_->text() + " · " +
                   tr("Drag a box or its dot. Double-click to rename. Right-click for more."));
}

void ExportPreview::showSize(const views::Sheets& sheets) {
    const views::PictureOptions& shown = request_.options;
    Q_EMIT titleFound(sheets.title());
    if (request_.isLesson)
        return size_->setText(tr("The page has the whole lesson, with its questions."));
    if (request_.format == views::PictureFormat::Html)
        return size_->setText(
            tr("Each sentence of the playback gets a picture. The page keeps under 3 MB."));
    if (request_.format == views::PictureFormat::Mermaid ||
        request_.format == views::PictureFormat::Dot)
        return size_->setText(tr("Mermaid and Graphviz place these boxes by themselves"));
    if (const QSize pixels = sheets.pixels(shown.pixelRatio); !shown.figure)
        return size_->setText(tr("%1 × %2 pixels").arg(pixels.width()).arg(pixels.height()));

    const QSize paper = sheets.millimetres().toSize();
    QString size = tr("%1 × %2 mm").arg(paper.width()).arg(paper.height());
    if (views::infoOf(request_.format).pixels)
        size = tr("%1 at %2 dpi").arg(size).arg(views::printDotsAnInch);
    size_->setText(size);
    overview_->setVisible(sheets.wantsOverview());
    if (!shown.isOwnFigure()) remark_.clear(); // The figure's foot tells what is left out.
    remark_.prepend(sheets.remark() + '\n');
}

QPixmap ExportPreview::pixmapOf(views::Sheets& sheets) const {
    const views::PictureOptions& shown = request_.options;
    const QSize whole = sheets.pixels(1);
    // As it will be, made small: it keeps the proportions of the words, too.
    const QSize room = pages_->size();
    const double ratio = devicePixelRatioF();
    const double part = std::min(
        {1.0, double(room.width()) / whole.width(), double(room.height()) / whole.height()});
    QImage image = sheets.image(part * ratio);
    image.setDevicePixelRatio(ratio);

    QPixmap board(image.size());
    board.setDevicePixelRatio(ratio);
    QPainter painter(&board);
    const QRect all(QPoint(), image.deviceIndependentSize().toSize());
    if (shown.transparent) {
        const bool dark = shown.theme == views::Theme::Dark;
        painter.fillRect(all, dark ? QColor(0x1c, 0x1c, 0x1c) : Qt::white);
        const QColor square = dark ? QColor(0x2c, 0x2c, 0x2c) : QColor(0xe4, 0xe4, 0xe4);
        for (int y = 0; y * squareSide < all.height(); ++y)
            for (int x = y % 2; x * squareSide < all.width(); x += 2)
                painter.fillRect(x * squareSide, y * squareSide, squareSide, squareSide, square);
    }

    painter.drawImage(QPointF(), image);
    painter.setPen(palette().mid().color());
    painter.drawRect(QRectF(all).adjusted(0, 0, -1, -1));
    painter.end();
    return board;
}

} // namespace maqueta::app
