// The card "What happened" below the palette: a row for each action, and the steps of the one that
// is told. A click or an arrow key goes to a row's moment.
#pragma once

#include "views/guide/story_row.h"

#include <QFrame>
#include <QLabel>
#include <QListWidget>
#include <QToolButton>

namespace maqueta::views {

class WhatHappenedCard final : public QFrame {
    Q_OBJECT

public:
    explicit WhatHappenedCard(QWidget* parent = nullptr);

    void setRows(const QVector<StoryRow>& rows, int current, bool offersStoryboard);
    void setCommand(const QString& command); // Of the current row. It may be empty.
    // While a story is told, its earlier steps give way to the rows of unfinished actions.
    void setTelling(bool telling);
    const QVector<StoryRow>& rows() const { return rows_; }
    QSize sizeHint() const override;

Q_SIGNALS:
    void rowWanted(int row);
    void foldWanted(int row);
    void closeWanted();
    void storyboardWanted();
    // The next signals concern the current row.
    void copyWanted();
    void explanationWanted();
    void anotherWayWanted();

protected:
    void changeEvent(QEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void fill();
    void scrollToCurrent();
    void hideStepsWithoutRoom(int firstRow);

    QLabel* title_;
    QToolButton* close_;
    QListWidget* list_;
    QLabel* command_;
    QToolButton *copy_, *explain_, *anotherWay_, *storyboard_;
    QVector<StoryRow> rows_;
    int current_ = 0;
    bool telling_ = false;
};

} // namespace maqueta::views
