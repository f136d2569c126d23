// A bar with a plain text and at most one button: a message that may offer a way on, or running
// work with its progress and Cancel. The style sheet gives it colours and padding by its name.
#pragma once

#include <QFrame>

class QBoxLayout;
class QLabel;
class QProgressBar;
class QPushButton;

namespace maqueta::views {

class MessageBar : public QFrame {
    Q_OBJECT

public:
    // The progress stands below a text that wraps, and beside one that does not.
    enum class Text : quint8 { Wrapped, OneLine };
    explicit MessageBar(const char* name, QWidget* parent = nullptr, Text text = Text::Wrapped);

    // The bar hides when both are empty. Screen readers announce a new text.
    void showMessage(const QString& text, const QString& button = {});
    // `done` goes from 0 to 1, and is negative when nobody knows.
    void showProgress(const QString& text, double done);

Q_SIGNALS:
    void accepted(); // The button of a message was pressed.
    void cancelled();

protected:
    void keyPressEvent(QKeyEvent* event) override;
    QBoxLayout* row() const { return row_; } // Holds the text and then the button.
    QPushButton* button() const { return button_; }

private:
    void setTexts(const QString& text, const QString& button);

    QBoxLayout* row_;
    QLabel* text_;
    QProgressBar* progress_;
    QPushButton* button_;
};

} // namespace maqueta::views
