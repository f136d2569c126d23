#include "views/editor/form/field_editor.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/editor/form/chips_editor.h"
#include "views/editor/form/controls.h"
#include "views/editor/form/form.h"
#include "views/editor/form/links_editor.h"
#include "views/editor/form/rows_editor.h"
#include "views/editor/form/small_editors.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"

#include <QMenu>
#include <QToolButton>

namespace maqueta::views::form {

FieldEditor* FieldEditor::make(const Setting& setting) {
    switch (setting.field.editor) {
    case Editor::Line:
    case Editor::Number: return new LineEditor(setting);
    case Editor::Text:
    case Editor::HiddenText: return new TextEditor(setting);
    case Editor::Choice: return new ChoiceEditor(setting);
    case Editor::Switch: return new SwitchEditor(setting);
    case Editor::Chips: return new ChipsEditor(setting);
    case Editor::Rows: return new RowsEditor(setting);
    case Editor::Links: return new LinksEditor(setting);
    case Editor::Facts: break;
    }
    return new FactsView(setting);
}

FieldEditor::FieldEditor(const Setting& setting)
    : QWidget(setting.parent)
    , field_(setting.field)
    , form_(setting.form)
    , outer_(setting.outer)
    , column_(newColumn(this, {}, 2))
    , label_(new ElidedLabel(field_.label, this)) {
    setToolTip(paragraphAsIs(field_.help));
    column_->addWidget(label_);
}

void FieldEditor::setBody(QWidget* body, QWidget* input) {
    body_ = body;
    column_->addWidget(body);
    input->setAccessibleName(outer_ ? outer_->field_.label + ": " + field_.label : field_.label);
    input->setAccessibleDescription(field_.help);
    input_ = input;
}

QToolButton* FieldEditor::setListBody(const QString& add) {
    QToolButton* button = formButton(add, "add", this);
    button->setMaximumHeight(scaled(20));
    remark_ = new ElidedLabel({}, this);
    remark_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* all = new QWidget(this);
    list_ = newColumn(all, {}, 4);
    setBody(all, button);
    auto* line = new QHBoxLayout;
    line->setSpacing(6);
    if (outer_) {
        label_->hide();
        button->raise(); // Tab follows this order.
    } else {
        label_->setProperty("look", "name");
        column_->removeWidget(label_);
        line->addWidget(label_);
    }
    line->addWidget(button);
    line->addWidget(remark_, 1);
    column_->insertLayout(outer_ ? -1 : 0, line);
    return button;
}

void FieldEditor::setRemark(const QString& words) {
    remark_->setText(words);
}

void FieldEditor::setLabelShown(bool shown) {
    label_->setVisible(shown && !list_);
}

void FieldEditor::present(const Json& scope, const std::string& at) {
    pointer_ = at + field_.path;
    if (!pointer_.empty()) input_->setObjectName(toQString(pointer_));
    const Json& value = valueAt(scope, field_.path);
    const bool ownValue = !outer_ && !field_.path.empty();
    setStyleFlag(body_, "previewed", ownValue && form_.previews(field_.path));
    if (outer_ || ownValue) value_ = value;
    writable_ = canWriteAt(scope, field_.path);
    redisplay();
    setVisible(field_.isShownIn(scope));
}

void FieldEditor::redisplay() {
    const Json shown = field_.lens.show ? field_.lens.show(value_, form_.context()) : Json(true);
    const bool expressed = writable_ && !shown.is_null();
    if (!expressed && !toYaml_) {
        toYaml_ = formButton(FormText::tr("in the YAML"), "toYaml", this);
        toYaml_->setAccessibleName(field_.label + ": " + toYaml_->text());
        toYaml_->setToolTip(
            shownAsIs(FormText::tr("The form cannot show this value, and leaves it alone.")));
        toYaml_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
        column_->insertWidget(1, toYaml_);
        connect(toYaml_, &QToolButton::clicked, &form_, &Form::yamlWanted);
    }
    if (toYaml_) toYaml_->setVisible(!expressed);
    body_->setVisible(expressed);
    if (list_) input_->setVisible(expressed);
    expressed ? display(shown) : takeBack();
}

std::optional<Reading> FieldEditor::read(const Json& entered) {
    outermost()->forgive();
    Reading reading = field_.lens.read(entered, value_, form_.context());
    if (reading.complaint.isEmpty()) return reading;
    blame(reading.complaint);
    return std::nullopt;
}

void FieldEditor::submit(const Reading& reading) {
    if (reading.act)
        form_.ask(*reading.act, this);
    else if (reading.value != value_)
        Q_EMIT changed(reading.value);
    redisplay();
}

void FieldEditor::enter(const Json& entered) {
    if (const auto reading = read(entered)) submit(*reading);
}

void FieldEditor::blame(const QString& words) {
    setStyleFlag(body_, "wrong", true);
    if (words.isEmpty()) return;
    FieldEditor* top = outermost();
    if (!top->message_) {
        top->message_ = wrappedLabel({}, "wrong", top);
        top->column_->addWidget(top->message_);
    }
    const QString before = top->message_->text();
    top->message_->setText(before.isEmpty() ? words : before + '\n' + words);
    top->message_->show();
    input_->setAccessibleDescription(words);
    form_.reveal(top->message_);
}

void FieldEditor::forgive() {
    QList<FieldEditor*> all = findChildren<FieldEditor*>();
    all << this;
    for (FieldEditor* each : all) {
        setStyleFlag(each->body_, "wrong", false);
        each->input_->setAccessibleDescription(each->field_.help);
    }
    if (!message_) return;
    message_->clear();
    message_->hide();
}

void FieldEditor::suggest(QWidget* below, const std::function<void(const QString&)>& take) {
    QMenu* menu = menuBelow(below);
    for (const Option& option : field_.offer(form_.context()))
        menu->addAction(menuAsIs(option.value + '\t' + option.words), this,
                        [take, option] { take(option.value); });
    popUp(menu);
}

} // namespace maqueta::views::form
