// A small form beside the pointer: never modal; Escape or a click elsewhere leaves it, Enter does
// it.
#pragma once

#include <QFormLayout>
#include <QFrame>
#include <QHBoxLayout>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSpinBox>

#include <functional>

namespace maqueta::app {

class Popover : public QFrame {
    Q_OBJECT

public:
    // Deletes itself when it closes.
    Popover(const QString& title, const QString& doIt, QWidget* parent);

    QFormLayout* form() { return form_; }
    // A box for a number; it is not in the form yet.
    QSpinBox* number(int least, int most, int value, const QString& suffix = {});
    QSpinBox* addNumber(const QString& label, int least, int most, int value,
                        const QString& suffix = {});
    QLabel* addWords(const QString& text, const char* style = ""); // A row that only tells.
    QPushButton* addSideButton(const QString& text);               // It stands left of Cancel.
    // Called by the button and by Enter; an empty answer closes, any other is shown as what is
    // wrong.
    void onDone(std::function<QString()> done) { done_ = std::move(done); }
    void onAccept(const std::function<void()>& accept); // for a form that cannot be wrong
                                                        // After what it holds has changed.
    void fitForm();
    void announceQuestion();
    // At that height, at the edge of the window where the inspector stands.
    void openAt(QPoint global);
    // It opens next to the thing that was pointed at.
    void openBeside(QPoint global) { showAt(global + QPoint(32, 16)); }
    // Below that point, or wherever in the window it covers less of these boxes on the screen.
    void openClearOf(QPoint global, const QList<QRect>& boxes);
    void openOver(const QWidget& window);
    void finish();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    // Its top left corner, or as near to it as there is room: on the screen, and where it is not
    // too high, above the sentence below the picture.
    void showAt(QPoint global);
    QLabel* heading_;
    QScrollArea* scroll_; // of what it asks for: a screen may be lower than that
    QFormLayout* form_;
    QHBoxLayout* buttons_;
    QLabel* wrong_;
    QRect room_; // of the screen that it opened on
    std::function<QString()> done_;
};

} // namespace maqueta::app
