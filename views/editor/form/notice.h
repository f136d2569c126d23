// A notice stands above the form. It says something about the whole object, and may offer a way on.
#pragma once

#include <QFrame>

#include <functional>

class QLabel;
class QToolButton;

namespace maqueta::views::form {

class Notice final : public QFrame {
public:
    // `look` is that of the words.
    Notice(const char* look, QWidget* parent);
    void say(const QString& words, const QString& offer = {}, std::function<void()> take = {});

private:
    QLabel* words_;
    QToolButton* offer_;
    std::function<void()> take_;
};

} // namespace maqueta::views::form
