// Holds the corrections of a figure while it is exported, with their undo and their commands.
#pragma once

#include "views/canvas/figure/figure_canvas.h"

#include <QToolButton>

namespace maqueta::app {

class CorrectionsBar : public QWidget {
    Q_OBJECT

public:
    // `frame` is the window's, and has the corrections to begin with.
    CorrectionsBar(const views::Frame& frame, views::FigureCanvas& canvas, QWidget* parent);

    const application::SideFile& sideFile() const { return states_[now_]; }
    void open(const QString& path);
    void searchIn(const QString& folder);

Q_SIGNALS:
    void changed();
    void opened(); // The side file has brought a title and settings.
    void saveWanted();
    void refused(const QString& why);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QToolButton* addButton(const QString& text, const std::function<void()>& does = {});
    QToolButton* addMenu(const QString& text, void (CorrectionsBar::*fill)(QMenu&));
    void fillHidden(QMenu& menu);
    void fillSideFile(QMenu& menu);
    void take(const application::SideFile& side);
    void change(const std::function<void(application::SideFile&)>& how);
    void goTo(std::size_t state);

    std::shared_ptr<const application::Graph> graph_;
    views::FigureCanvas& canvas_;
    bool hasArrangement_;                       // The user has moved boxes in the window.
    std::vector<application::SideFile> states_; // Never empty. Undo and redo walk through them.
    std::size_t now_ = 0;
    QToolButton *undo_ = nullptr, *redo_ = nullptr, *add_ = nullptr, *hidden_ = nullptr,
                *arrange_ = nullptr;
};

} // namespace maqueta::app
