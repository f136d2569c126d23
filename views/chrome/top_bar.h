// The one row above everything: the menus, undo and redo, the four views, and Search, Export and
// Present.
#pragma once

#include "views/canvas/controls/subject_tabs.h"
#include "views/chrome/chrome_style.h"

#include <QHBoxLayout>
#include <QMenuBar>
#include <QToolButton>

namespace maqueta::views {

class TopBar : public QWidget {
    Q_OBJECT

public:
    struct Actions {
        QAction *undo, *redo, *search, *exportPicture, *present;
    };

    explicit TopBar(QWidget* parent = nullptr);

    void addMenu(QMenu* menu) { menus_->addMenu(menu); }
    void setActions(const Actions& actions);
    // It stands behind the views. Its owner shows and hides it, and the buttons give way to it.
    void addSign(QWidget* sign);
    SubjectTabs* tabs() const { return tabs_; }
    void setPresenting(bool presenting); // Only the views stay.
    // Takes the words off buttons that have no room, and then hides them. Call it when the texts or
    // their size have changed.
    void fit();

    QSize minimumSizeHint() const override { return {200, 46}; }
    QSize sizeHint() const override { return {600, 46}; }

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QToolButton* addButton(ButtonIcon icon);

    QHBoxLayout* row_;
    QMenuBar* menus_;
    SubjectTabs* tabs_;
    QToolButton *undo_, *redo_, *search_, *export_, *present_;
    bool presenting_ = false;
};

} // namespace maqueta::views
