// The pages of the window's dock. Fills them from a moment, and reports what a person wants there.
#pragma once

#include "app/playback/moment.h"
#include "app/session/session.h"
#include "views/charts/charts_page.h"
#include "views/chrome/dock.h"
#include "views/editor/editor_panel.h"
#include "views/events/event_list.h"
#include "views/lessons/lesson_page.h"
#include "views/queue/queue_panel.h"

namespace maqueta::app {

class ContainerShellPage;

class DockPages : public views::Dock {
    Q_OBJECT

public:
    enum class Page { Edit, Events, Queue, Lesson, Charts, Terminal, RealShell };

    DockPages(Session& session, QWidget* parent);

    const QVector<QToolButton*>& openers() const { return openers_; } // for the timeline
    views::EditorPanel* editor() const { return editor_; }
    views::ChartsPage* charts() const { return charts_; }
    ContainerShellPage* terminal() const { return terminal_; }
    bool has(Page page) const { return widgetOf(page) != nullptr; }
    bool isOpen(Page page) const { return openPage() == widgetOf(page); }
    void showPage(Page page) { open(widgetOf(page)); }
    void togglePage(Page page);
    void setSelection(const views::Part& part) { selected_ = part; }
    // Shows it on the open page alone: the others are filled when they are opened.
    void setMoment(const Moment& moment);

Q_SIGNALS:
    void beatWanted(quint64 seq);
    void podChosen(const maqueta::views::Part& pod);
    void courseWanted();
    void timeWanted(double seconds);

private:
    void nameAll();
    QWidget* widgetOf(Page page) const;

    views::EditorPanel* editor_;
    views::EventList* events_;
    views::QueuePanel* queue_;
    views::LessonPage* lesson_;
    views::ChartsPage* charts_;
    ContainerShellPage* terminal_;
    QWidget* realShell_; // May be null.
    QVector<QToolButton*> openers_;
    views::Part selected_;
};

} // namespace maqueta::app
