// The panel "What happened": the sentences since the last action, each with its delay, and below
// them the conclusion.
#pragma once

#include <QLabel>
#include <QListWidget>
#include <QToolButton>

namespace maqueta::views {

struct Story {
    struct Step {
        quint64 seq = 0; // of its beat
        QString delay;   // since the action
        QString text;
        bool reached = true; // Not later than the moment that is shown.
        friend bool operator==(const Step&, const Step&) = default;
    };
    QVector<Step> steps;
    QString verdict;
    QStringList findings;
};

class WhatHappenedPanel final : public QWidget {
    Q_OBJECT

public:
    explicit WhatHappenedPanel(QWidget* parent = nullptr);

    void setStory(const Story& story);
    QSize sizeHint() const override;
    bool hasHeightForWidth() const override { return false; } // The list shrinks instead.

Q_SIGNALS:
    void stepWanted(quint64 seq);
    void closeWanted();

private:
    QLabel* title_;
    QToolButton* close_;
    QListWidget* list_;
    QLabel* conclusion_;
    QVector<Story::Step> steps_;
};

} // namespace maqueta::views
