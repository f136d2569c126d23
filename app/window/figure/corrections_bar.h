// The commands for the corrections of a figure. The document owns the corrections and their undo
// steps. The bar shows each at once, because the cluster's thread may answer late.
#pragma once

#include "app/session/session.h"
#include "views/canvas/figure/figure_canvas.h"

#include <QToolButton>

namespace maqueta::app {

class CorrectionsBar : public QWidget {
    Q_OBJECT

public:
    // `frame` is the window's, and has the corrections to begin with.
    CorrectionsBar(const views::Frame& frame, Session& session, views::FigureCanvas& canvas,
                   QWidget* parent);

    const application::SideFile& sideFile() const { return side_; }
    // Gives the document `figure`, which is sideFile() with the dialog's title and settings.
    void keep(const application::SideFile& figure);
    bool awaitsUndo() const { return awaitsUndo_; } // Or a redo. restored() ends it.
    // The field's text is a correction too, so it must not use an undo list of its own.
    void takeUndoKeysFrom(QWidget& field) { field.installEventFilter(this); }
    void open(const QString& path);
    void searchIn(const QString& folder);

Q_SIGNALS:
    void changed();
    void restored(); // Undo or redo has brought other corrections, with their title and settings.
    void opened();   // The side file has brought a title and settings.
    void saveWanted();
    void refused(const QString& why);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QToolButton* addButton(const QString& text, const std::function<void()>& does = {});
    QToolButton* addMenu(const QString& text, void (CorrectionsBar::*fill)(QMenu&));
    void fillFound(QMenu& menu);
    void fillHidden(QMenu& menu);
    void fillSideFile(QMenu& menu);
    void take(const application::SideFile& side);
    void change(const std::function<void(application::SideFile&)>& how);
    void showFigure(application::SideFile side);
    void step(Reply (Actions::*undoOrRedo)());
    void askDocument();

    std::shared_ptr<const application::Graph> graph_;
    Session& session_;
    views::FigureCanvas& canvas_;
    bool hasArrangement_; // The user has moved boxes in the window.
    application::SideFile side_;
    std::uint64_t questions_ = 0; // Only the answer to the last one counts.
    bool awaitsUndo_ = false;
    QToolButton *undo_ = nullptr, *redo_ = nullptr, *add_ = nullptr, *hidden_ = nullptr,
                *arrange_ = nullptr;
};

} // namespace maqueta::app
