// A choice and a switch apply at once, and always show what the manifest has. Facts are only read.
#pragma once

#include "views/editor/form/field_editor.h"

class QCheckBox;
class QComboBox;

namespace maqueta::views::form {

class ChoiceEditor final : public FieldEditor {
public:
    explicit ChoiceEditor(const Setting& setting);

private:
    void display(const Json& shown) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

    QComboBox* input_;
    QStringList values_;
};

class SwitchEditor final : public FieldEditor {
public:
    explicit SwitchEditor(const Setting& setting);

private:
    void display(const Json& shown) override;

    QCheckBox* input_;
};

class FactsView final : public FieldEditor {
public:
    explicit FactsView(const Setting& setting);

private:
    void display(const Json& shown) override;

    QLabel* table_;
};

} // namespace maqueta::views::form
