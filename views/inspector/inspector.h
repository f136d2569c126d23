// The inspector shows what is known about the selected part: what can be done with it, an overview,
// why it is so (the chain of causes, each a link that moves time), its events, and a pod's logs.
// Why? and Events are filled only while one of them is open, which keeps selecting quick.
#pragma once

#include "views/events/events_page.h"
#include "views/inspector/action_row.h"
#include "views/inspector/chip_list.h"
#include "views/inspector/fact_page.h"
#include "views/inspector/logs_page.h"
#include "views/inspector/why_page.h"

#include <QLabel>
#include <QTabWidget>
#include <QToolButton>

namespace maqueta::views {

class Inspector : public QWidget {
    Q_OBJECT

public:
    explicit Inspector(QWidget* parent = nullptr);

    // Its pages scroll, so its wrapped title must not claim the dock's height.
    bool hasHeightForWidth() const override { return false; }

    void setFacts(const Facts& facts);
    void setPicture(std::shared_ptr<const cluster::Picture> picture) {
        chips_->setPicture(std::move(picture));
    }
    // None or several are selected: nobody in particular is told of.
    void setSelection(const QVector<Part>& parts);
    void showLogs();                      // It takes effect when the facts of a pod are there.
    void showWhy() { whyWanted_ = true; } // It takes effect with the next facts.
    // It fills the part's context menu, from which the buttons are made.
    void setMenuSource(ActionRow::Source source) { actions_->setSource(std::move(source)); }

Q_SIGNALS:
    void shown(bool shown);
    void beatWanted(quint64 seq);
    void partWanted(const maqueta::views::Part& part);
    // These parts belong to the chip that is pressed. There are none when no chip is.
    void lit(const QVector<maqueta::views::Part>& parts);
    void closeWanted();

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void takeWidth();
    void retranslate();
    void showFacts(const Facts& facts, bool withCauses = true);
    void showCauses();
    void showCurrent();
    Facts ofSelection() const;
    QWidget* makeOverview();

    Facts facts_;
    QVector<Part> several_;
    std::optional<Facts> causes_; // The pages Why? and Events do not show these yet.
    bool logsWanted_ = false;
    bool whyWanted_ = false;
    QLabel* title_;
    QLabel* subtitle_;
    QToolButton* close_;
    QTabWidget* tabs_;
    ActionRow* actions_;
    ChipList* chips_;
    FactPage* overview_;
    FactPage* lists_; // It stands below the chips.
    WhyPage* why_;
    EventsPage* events_;
    LogsPage* logs_;
};

} // namespace maqueta::views
