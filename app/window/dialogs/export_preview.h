// Shows the first page of an export as it will be, with its size and what it leaves out.
//
// Drawing needs the window's thread, but a figure's layout does not. So an attempt that misses a
// board orders it in the background and shows nothing, and is repeated when the board has come.
#pragma once

#include "app/session/jobs.h"
#include "diagram/application/board_cache.h"
#include "views/canvas/figure/figure_canvas.h"
#include "views/export/picture_export.h"

#include <QDeadlineTimer>
#include <QLabel>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QStackedWidget>

namespace maqueta::views {
class Sheets;
}

namespace maqueta::app {

class ExportPreview : public QWidget {
    Q_OBJECT

public:
    struct Request {
        views::PictureFormat format = views::PictureFormat::Svg;
        views::PictureOptions options = {};
        bool isLesson = false;
        bool beginsBeforeAction = false;
    };

    ExportPreview(std::shared_ptr<const views::ExportSource> source, QWidget* parent);

    void showExport(Request request);
    void showRemark(const QString& text);
    void showFailure(const QString& why); // It stays until the export changes.
    // What it has laid out so far, for the export itself.
    const std::shared_ptr<diagram::BoardCache>& boards() const { return boards_; }
    // The figure of an application is shown on this, where it can be corrected.
    views::FigureCanvas& canvas() { return *canvas_; }
    void cancel();
    void forgetBoards(); // Also cancels.

Q_SIGNALS:
    void overviewWanted();
    void titleFound(const QString& title);

private:
    void attempt();
    void order(const diagram::BoardCache::Task& task);
    void showText();
    void showPicture();
    bool isEditable() const;
    bool isData() const; // It describes no picture.
    void showOnCanvas(const std::shared_ptr<const views::Sheets>& sheets);
    void showSize(const views::Sheets& sheets);
    QPixmap pixmapOf(views::Sheets& sheets) const;

    std::shared_ptr<const views::ExportSource> source_;
    Request request_;
    std::shared_ptr<diagram::BoardCache> boards_ = std::make_shared<diagram::BoardCache>();
    QDeadlineTimer countsPages_; // After it, the pages behind the first are no longer counted.
    bool awaitsBoard_ = false;
    QString remark_;
    QStackedWidget* pages_;
    QLabel* picture_;
    QPlainTextEdit* text_;
    views::FigureCanvas* canvas_;
    QProgressBar* progress_;
    QLabel* size_;
    QLabel* leftOut_;
    QLabel* failure_;
    QPushButton* overview_;
    Jobs jobs_;
};

} // namespace maqueta::app
