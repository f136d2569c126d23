// Shows labels or selector terms as chips, with a line that adds more. A click takes a chip into
// the line, and its × or the key Delete removes it.
#pragma once

#include "views/editor/form/typed_editor.h"

namespace maqueta::views::form {

class ChipsEditor final : public TypedEditor {
public:
    explicit ChipsEditor(const Setting& setting);
    void keepRefused() override;
    void takeBack() override;

private:
    QString text() const override;
    void setText(const QString& words) override;
    Json entryOf(const QString& words) const override;
    void display(const Json& shown) override;
    bool eventFilter(QObject* watched, QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

    QWidget* makeChip(const QString& term);
    void change(QString term);
    void remove(const QString& term);
    void arrange();

    QLineEdit* input_;
    QToolButton* add_;
    QStringList terms_;
    QList<QWidget*> chips_;
    QString changed_; // The chip that is being edited.
};

} // namespace maqueta::views::form
