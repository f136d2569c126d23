// WindowLayout puts the views around the canvas, and shares the window's room among them. The
// canvas keeps a least size. In height the lesson cards give way first, then the dock, and then the
// timeline. In width the palette's names give way, and then a dock at the side.
#pragma once

#include "views/chrome/dock.h"
#include "views/palette/palette_view.h"

#include <QBoxLayout>
#include <QSettings>

namespace maqueta::app {

class WindowLayout final : public QObject {
    Q_OBJECT

public:
    // All of them come to lie in the centre. The layout shows and hides the lessons and the
    // timeline, and leaves that to the window for the others.
    struct Views {
        QWidget *lessons, *recovery, *subjects, *canvas, *request, *compare, *inspector, *caption,
            *timeline;
        views::PaletteView* palette;
        views::Dock* dock;
    };
    WindowLayout(QWidget* centre, const Views& views, QSettings& settings);

    // Each of these takes a widget that its owner shows and hides.
    void addSidePanel(QWidget* panel);   // It stands at the right, as high as the palette.
    void addBottomPanel(QWidget* panel); // It stands below all, in the place of the timeline.
    void addBar(QWidget* bar);           // It stands between the caption and the timeline.
    // It stands in the place of everything else, and keeps plain keys from the window's actions.
    // The layout hides it when another page is shown, and in showBoard().
    void addPage(QWidget* page);
    void keepDockLowFor(const QWidget* page) { lowPage_ = page; } // It holds in a low window.
    void showBoard();
    QWidget* shownPage() const;
    bool showsSidePanel() const;
    // Returns all that was added, in the order in which F6 goes through it.
    QList<QWidget*> addedPanels() const { return bars_ + bottomPanels_ + sidePanels_ + pages_; }

    void setLook(views::Theme theme, bool presenting);
    views::Theme theme() const { return theme_; }
    bool isPresenting() const { return presenting_; }
    // The board of an application has no lessons.
    void setBuilding(bool building);
    // Somebody who has acted has found a way in, and can do without the lesson cards.
    void personActed();
    // The cards come back until the next act, or stay away for good.
    void setLessonsShown(bool shown);
    bool dockWantedBeside() const;
    void setDockBeside(bool beside);
    // Forgets all that a person chose.
    void reset();

Q_SIGNALS:
    void lookChanged(); // It tells of the theme, the size of texts and presenting.
    void pageChanged();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Cards { WhereRoomIs, AskedFor, Gone };

    bool filterPage(QWidget* page, QEvent* event);
    void share();
    void shareWidth(int canvasWidth);
    void shareHeight(int leastHeight);
    void dragDock(int length);

    QWidget* centre_;
    QWidget* board_; // It holds all but the pages.
    Views views_;
    QSettings& settings_;
    QBoxLayout* canvasRow_ = new QHBoxLayout; // The dock stands at the end of this or the next.
    QBoxLayout* rows_ = new QVBoxLayout;
    QBoxLayout* body_ = new QHBoxLayout;
    QBoxLayout* all_ = nullptr;
    QList<QWidget*> sidePanels_, bottomPanels_, bars_, pages_;
    const QWidget* lowPage_ = nullptr;
    views::Theme theme_ = views::Theme::Light;
    Cards cards_ = Cards::WhereRoomIs;
    bool presenting_ = false;
    bool building_ = false;
};

} // namespace maqueta::app
