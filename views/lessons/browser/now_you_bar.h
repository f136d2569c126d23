// This bar comes at a lesson's end. It says what to try and offers what comes next, and it stays
// while the person tries, because the captions go on above it.
#pragma once

#include "views/chrome/message_bar.h"

#include <QLabel>
#include <QToolButton>

namespace maqueta::views {

class NowYouBar final : public MessageBar {
    Q_OBJECT

public:
    explicit NowYouBar(QWidget* parent = nullptr);

    // `next` is a title. Each of the two may be empty, and without both the bar hides.
    void setWords(const QString& nowYou, const QString& next);
    QSize sizeHint() const override;

Q_SIGNALS:
    void closeWanted();

private:
    QLabel* heading_;
    QToolButton* close_;
};

} // namespace maqueta::views
