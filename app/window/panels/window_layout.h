// WindowLayout puts the views around the canvas, and shares the window's room among them. The
// caption and the timeline stay at the bottom, and panels open above them. The canvas keeps a least
// size. In height the dock gives way first, and then the timeline. In width the palette's names
// give way, and then a dock at the side.
//
// The minimum is 560 x 280 pixels, or 760 x 330 of a slide. A QSplitter would need a hard
// minimum, which a small screen could not provide. No panel makes the window higher. The Edit panel
// is always below, because its form and YAML need the width.
#pragma once

#include "views/chrome/dock.h"
#include "views/palette/palette_view.h"

#include <QBoxLayout>
#include <QSettings>

namespace maqueta::app {

class WindowLayout final : public QObject {
    Q_OBJECT

public:
    // All of these are placed in the central widget. The layout shows and hides the palette and the
    // timeline, and leaves that to their owners for the others.
    struct Views {
        QWidget *recovery, *canvas, *compare, *caption, *timeline,
            *question; // The question lies on the timeline.
        views::PaletteView* palette;
        views::Dock* dock;
    };
    WindowLayout(QWidget* centre, const Views& views, QSettings& settings);

    // Each of these takes a widget that its owner shows and hides.
    // Side panels share one place at the right: the one that was shown last covers the others.
    // For one that stays long, the palette gives up its names on a small screen.
    void addSidePanel(QWidget* panel);
    void addCard(QWidget* card);         // Below the palette.
    void addBottomPanel(QWidget* panel); // Below everything, in place of the timeline.
    void addBar(QWidget* bar);           // Above the caption.
    void addTopBar(QWidget* bar);        // Above the diagram.
    void addCodePanels(QWidget* beside, QWidget* below); // At the diagram.
    // A page replaces everything else, and keeps plain keys from the window's actions. The layout
    // hides it when another page is shown, and in showBoard().
    void addPage(QWidget* page);
    void keepDockLowFor(const QWidget* page) { lowPage_ = page; } // Applies in a low window.
    void makeDockHighFor(const QWidget* page) { highPage_ = page; }
    void showSidePanel(QWidget* panel); // Also when another one covers it.
    void showBoard();
    // Returns a function that first brings the picture back from behind a page.
    std::function<void()> withBoard(std::function<void()> run);
    QWidget* shownPage() const;
    bool showsSidePanel() const;
    QList<QWidget*> panels() const; // In the order in which F6 goes through them.

    void setPresenting(bool presenting, double slide); // See views::Look::slide.
    // While presenting, it lies over what is above the caption. Only a question gives it room.
    void revealTimeline(bool revealed);
    bool isPresenting() const { return presenting_; }
    double slide() const { return slide_; }
    bool dockWantedBeside() const;
    void setDockBeside(bool beside);
    // The dock takes the place of the diagram, until it is closed.
    bool isDockMaximized() const { return isDockMaximized_; }
    void setDockMaximized(bool maximized);
    // Forgets all that a person chose.
    void reset();

Q_SIGNALS:
    void lookChanged(); // The theme, the text size or presenting has changed.

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    bool filterPage(QWidget* page, QEvent* event);
    void coverSidePanels();
    bool hidesPalette() const { return presenting_ || !views_.compare->isHidden(); }
    void share();
    void shareWidth(int canvasWidth);
    void shareHeight(int leastHeight);
    bool timelineFloats() const { return presenting_ && views_.question->isHidden(); }
    void placeTimeline(bool isHidden);
    void dragDock(int length);

    QWidget* centre_;
    QWidget* board_; // Holds everything but the pages.
    Views views_;
    QSettings& settings_;
    QBoxLayout* canvasRow_ = new QHBoxLayout; // The dock stands at the end of this or the next.
    QBoxLayout* canvasColumn_ = nullptr;
    QBoxLayout* rows_ = new QVBoxLayout;
    QBoxLayout* middle_ = new QHBoxLayout;
    QBoxLayout* right_ = new QVBoxLayout;
    QBoxLayout* all_ = nullptr;
    QList<QWidget*> sidePanels_; // The one that was shown last comes first.
    QList<QWidget*> bottomPanels_, cards_, bars_, pages_;
    const QWidget* lowPage_ = nullptr;
    const QWidget* highPage_ = nullptr;
    double slide_ = 1;
    bool presenting_ = false;
    bool isDockMaximized_ = false;
    bool isTimelineRevealed_ = false;
};

} // namespace maqueta::app
