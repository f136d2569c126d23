// This bar comes at a lesson's end. It says what to try and offers what comes next, and it stays
// while the person tries, because the captions go on above it.
#pragma once

#include <QLabel>
#include <QToolButton>

namespace maqueta::views {

class NowYouBar final : public QWidget {
    Q_OBJECT

public:
    explicit NowYouBar(QWidget* parent = nullptr);

    // `next` is a title. Each of the two may be empty.
    void setWords(const QString& nowYou, const QString& next);
    QSize sizeHint() const override;

Q_SIGNALS:
    void nextWanted();
    void closeWanted();

private:
    QLabel* heading_;
    QLabel* text_;
    QToolButton* next_;
    QToolButton* close_;
};

} // namespace maqueta::views
