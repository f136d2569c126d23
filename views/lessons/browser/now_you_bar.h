// The bar at a lesson's end, which says what to try and offers the next lesson. It is separate from
// the caption, which goes on while the user tries.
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
