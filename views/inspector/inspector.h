// The inspector shows what is known about the selected part: an overview with its labels, why it is
// so (the chain of causes, each a link that moves time), and its events.
#pragma once

#include "views/events/events_page.h"
#include "views/inspector/chip_list.h"
#include "views/inspector/facts.h"
#include "views/inspector/why_page.h"

#include <QLabel>
#include <QTabWidget>
#include <QTextBrowser>
#include <QToolButton>

namespace maqueta::views {

class Inspector : public QWidget {
    Q_OBJECT

public:
    explicit Inspector(QWidget* parent = nullptr);
    void setFacts(const Facts& facts);
    // None or several are selected: nobody in particular is told of.
    void setSelection(const QVector<Part>& parts);
    void setTheme(Theme theme);
    // Below the picture instead of beside it: wide and low, its name left of its pages.
    void setBelow(bool below);

Q_SIGNALS:
    void shown(bool shown);
    void beatWanted(quint64 seq);
    void editWanted();
    // These parts belong to the chip that is pressed. There are none when no chip is.
    void lit(const QVector<maqueta::views::Part>& parts);
    void closeWanted();

protected:
    void changeEvent(QEvent* event) override;
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void arrange();
    void retranslate();
    void showFacts(const Facts& facts);
    void showCurrent();
    Facts ofSelection() const;
    QWidget* makeOverview();

    Facts facts_;
    QVector<Part> several_;
    Theme theme_ = Theme::Light;
    bool below_ = false;
    QLabel* title_;
    QLabel* subtitle_;
    QToolButton* close_;
    QTabWidget* tabs_;
    QToolButton* edit_;
    ChipList* chips_;
    QTextBrowser* overview_;
    WhyPage* why_;
    EventsPage* events_;
};

} // namespace maqueta::views
