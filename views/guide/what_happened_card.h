// The card "What happened" below the palette: the steps of the last action's story, and its
// conclusion. A click or an arrow key goes to a step.
#pragma once

#include "views/canvas/frame.h"

#include <QFrame>
#include <QLabel>
#include <QListWidget>
#include <QToolButton>

namespace maqueta::views {

class WhatHappenedCard final : public QFrame {
    Q_OBJECT

public:
    explicit WhatHappenedCard(QWidget* parent = nullptr);

    // `current` counts from 1, and the conclusion comes after the steps. It may have no words.
    void setStory(const QStringList& steps, const Caption& conclusion, int current);
    QSize sizeHint() const override;

Q_SIGNALS:
    void rowWanted(int row);
    void closeWanted();
    void storyboardWanted();

protected:
    void changeEvent(QEvent* event) override;

private:
    void fill();

    QLabel* title_;
    QToolButton* close_;
    QListWidget* list_;
    QToolButton* storyboard_;
    QStringList steps_;
    Caption conclusion_;
    int current_ = 0;
};

} // namespace maqueta::views
