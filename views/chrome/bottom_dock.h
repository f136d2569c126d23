// The dock below the timeline: pages under tabs, of which none or one is open. Each page has a
// button in the status bar that opens and closes it, so that a small screen shows the canvas alone.
#pragma once

#include <QStackedWidget>
#include <QTabBar>
#include <QToolButton>
#include <QWidget>

namespace maqueta::views {

class BottomDock : public QWidget {
    Q_OBJECT

public:
    explicit BottomDock(QWidget* parent = nullptr);

    // A page with a head of its own gets the room of the dock's tabs.
    enum class Head { Tabs, Own };
    // In the order of their tabs. The button belongs to the status bar that it is put into.
    QToolButton* addPage(QWidget* page, Head head = Head::Tabs);
    void setName(const QWidget* page, const QString& name);

    // As a person wants it, dragging its upper edge; 0 = as usual.
    void setWantedHeight(int height);
    // In a window of that height: lower where the picture would have no room.
    void fitInto(int windowHeight);
    // No higher than that, whatever was wanted; 0 = as usual.
    void setMost(int height);
    // nullptr = closed
    QWidget* openPage() const;
    void open(QWidget* page);
    void close();
    void toggle(QWidget* page);

Q_SIGNALS:
    void pageChanged();
    void heightChosen(int height);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void mark();
    int indexOf(const QWidget* page) const;

    QWidget* edge_;
    int wanted_ = 0;
    int windowHeight_ = 0;
    int most_ = 0;
    QTabBar* tabs_;
    QStackedWidget* pages_;
    QToolButton* close_;
    QVector<QToolButton*> openers_;
    QVector<Head> heads_;
};

} // namespace maqueta::views
