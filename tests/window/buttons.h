// Finds the controls of a window or a dialog by what people read on them.
#pragma once

#include "test_program.h"

#include <QAbstractButton>
#include <QComboBox>
#include <QMenu>

namespace maqueta::tests {

// These three return null if there is none.
inline QAbstractButton* buttonOf(const QWidget& parent, const QString& text) {
    for (QAbstractButton* button : parent.findChildren<QAbstractButton*>())
        if (button->isVisible() && button->text().remove('&') == text) return button;
    return nullptr;
}

inline QComboBox* choiceOf(const QWidget& parent, const QString& name) {
    for (QComboBox* choice : parent.findChildren<QComboBox*>())
        if (choice->accessibleName() == name) return choice;
    return nullptr;
}

inline QAction* entryOf(const QMenu& menu, const QString& beginning) {
    for (QAction* entry : menu.actions())
        if (entry->text().remove('&').startsWith(beginning)) return entry;
    return nullptr;
}

inline void clickButton(const QWidget& parent, const QString& text) {
    QAbstractButton* button = buttonOf(parent, text);
    QVERIFY2(button && button->isEnabled(), qPrintable(text));
    QTest::mouseClick(button, Qt::LeftButton);
}

} // namespace maqueta::tests
