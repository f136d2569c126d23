// The whole window, with a person at its terminal.
#pragma once

#include "views/terminal/shell_view.h"
#include "window/window_stage.h"

#include <QMessageBox>

namespace maqueta::tests {

class TerminalWindowTest : public QObject {
protected:
    QWidget* terminal() const { return stage_.window().findChild<QWidget*>("terminal"); }
    views::ShellView* screen() const { return terminal()->findChild<views::ShellView*>(); }

    void type(const QString& line) {
        stage_.window().dock()->open(terminal());
        QTest::keyClicks(screen(), line);
        QTest::keyClick(screen(), Qt::Key_Return);
        stage_.settle();
    }
    bool prints(const QString& line, const QString& expected) {
        type("clear; " + line);
        const bool seen = QTest::qWaitFor(
            [&] { return screen()->text().contains(expected + "\nroot@"); }, waitMs);
        if (!seen) qWarning("%s", qPrintable(screen()->text()));
        return seen;
    }
    bool shows(const QString& words) const {
        const auto hasWords = [&](const QLabel* label) {
            return label->isVisible() && label->text().contains(words);
        };
        return QTest::qWaitFor(
            [&] { return std::ranges::any_of(stage_.window().findChildren<QLabel*>(), hasWords); },
            waitMs);
    }
    bool answers(const std::function<void()>& asks, const QString& answer) {
        return stage_.withBox(asks, [&](QWidget* box) {
            for (QAbstractButton* button : box->findChildren<QAbstractButton*>())
                if (button->text().remove('&').startsWith(answer)) return button->click();
            box->close();
            QFAIL(qPrintable("nothing offers " + answer));
        });
    }

    WindowStage stage_;
};

} // namespace maqueta::tests
