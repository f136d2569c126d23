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
public:
    // All of them are children of the centre. The layout shows and hides the lessons and the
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
    void addPage(QWidget* page);         // It stands in the place of everything else.

    void setPresenting(bool presenting);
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

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    enum class Cards { WhereRoomIs, AskedFor, Gone };

    void share();
    void shareWidth(int canvasWidth);
    void shareHeight(int leastHeight);
    void dragDock(int length);

    QWidget* centre_;
    Views views_;
    QSettings& settings_;
    QBoxLayout* canvasRow_ = new QHBoxLayout; // The dock stands at the end of this or the next.
    QBoxLayout* rows_ = new QVBoxLayout;
    QBoxLayout* body_ = new QHBoxLayout;
    QBoxLayout* all_ = nullptr;
    QList<QWidget*> sidePanels_, bottomPanels_, pages_;
    Cards cards_ = Cards::WhereRoomIs;
    bool presenting_ = false;
    bool building_ = false;
};

} // namespace maqueta::app
