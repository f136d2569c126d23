// The part that is selected, and the panel Details that tells of it.
//
// The current view need not draw the selected object, so a Service keeps its pods highlighted
// in every view.
#pragma once

#include "app/window/feature.h"

#include "app/session/inspection.h"

#include <QTimer>

namespace maqueta::app {

class Selection final : public Feature {
    Q_OBJECT

public:
    explicit Selection(Workspace& workspace);

    // The first of what is selected. The view need not draw it.
    Part part() const;
    QPoint centreOfCanvas() const; // Forms open there when no pointer has asked for them.
    void clear();
    // Selects the part, and brings it into sight if this view draws it.
    void goTo(const Part& part);
    void keepDetailsClosed() { openSoon_.stop(); } // for what was selected just now
    void showDetails(const Part& part);
    void showWhy(const Part& part);
    void closeDetails();
    void closeDetailsUnlessPinned();

    std::vector<Action> actions() override;
    void setMoment(const Moment& moment) override;

Q_SIGNALS:
    void menuOpens();
    void changed(const maqueta::views::Part& part); // None while nothing or several are selected.
    void factsKnown(const maqueta::views::Facts& facts);

private:
    void connectPanels();
    void select(const QVector<Part>& parts);
    void inspect(const Part& part);
    void openDetails();
    void openWhereRoomIs();
    void showFacts(const Inspection& facts);
    void showMenu(const Part& part, QPoint at);
    void copy();

    QTimer openSoon_;
    Part inspected_;
    QString yaml_;        // of the inspected part; empty when it is no object
    bool pinned_ = false; // Details stays open while nothing is selected.
};

} // namespace maqueta::app
