// A ShellView for screen readers: the text of the rows in view, the cursor and the selection.
#pragma once

#include <QAccessibleWidget>

namespace maqueta::views {

class ShellView;

class ShellAccess final : public QAccessibleWidget, public QAccessibleTextInterface {
public:
    explicit ShellAccess(ShellView* view);

    static void install();
    // Sends the changes since the last call as text events, which screen readers speak.
    void reportChanges(QAccessible::UpdateHandler handler = QAccessible::updateAccessibility);

    void* interface_cast(QAccessible::InterfaceType type) override;
    QAccessible::State state() const override;

    using QAccessibleWidget::text;
    QString text(int start, int end) const override;
    int characterCount() const override;
    int cursorPosition() const override;
    QRect characterRect(int offset) const override;
    int offsetAtPoint(const QPoint& point) const override;
    int selectionCount() const override;
    void selection(int index, int* start, int* end) const override;
    QString attributes(int offset, int* start, int* end) const override;

    // The program moves the cursor, and the mouse selects.
    void setCursorPosition(int) override {}
    void addSelection(int, int) override {}
    void removeSelection(int) override {}
    void setSelection(int, int, int) override {}
    void scrollToSubstring(int, int) override {}

private:
    struct Contents {
        QString text;
        QList<QPoint> cells; // of each character, and of the end of the text
        int offsetOf(QPoint cell) const;
    };
    Contents contents() const;
    QPoint cursorCell() const;

    ShellView* view_;
    QString reported_;
};

} // namespace maqueta::views
