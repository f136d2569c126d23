#include "views/editor/form/small_editors.h"

#include "views/editor/form/controls.h"
#include "views/editor/form/form.h"
#include "views/style/colours.h"

#include <QCheckBox>
#include <QComboBox>
#include <QEvent>

#include <algorithm>

namespace maqueta::views::form {

ChoiceEditor::ChoiceEditor(const Setting& setting)
    : FieldEditor(setting), input_(new QComboBox(this)) {
    input_->setFocusPolicy(Qt::StrongFocus);
    input_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    input_->installEventFilter(this);
    setBody(input_, input_);
    // A screen reader chooses without activated().
    connect(input_, &QComboBox::currentIndexChanged, this, [this](int index) {
        enter(values_.value(index).toStdString());
        redisplay();
    });
}

void ChoiceEditor::display(const Json& shown) {
    Options options = field().offer(form().context());
    const QString value = textAt(shown);
    QStringList values;
    for (const Option& option : options) values << option.value;
    if (!value.isEmpty() && !values.contains(value)) {
        values << value;
        options.push_back({value});
    }
    const QSignalBlocker quiet(input_);
    if (std::exchange(values_, values) != values) {
        input_->clear();
        for (const Option& option : options)
            input_->addItem(option.words.isEmpty() ? option.value : option.words);
    }
    input_->setCurrentIndex(std::max(0, int(values.indexOf(value))));
}

// The wheel scrolls the page.
bool ChoiceEditor::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() != QEvent::Wheel) return FieldEditor::eventFilter(watched, event);
    event->ignore();
    return true;
}

SwitchEditor::SwitchEditor(const Setting& setting)
    : FieldEditor(setting), input_(new QCheckBox(field().label, this)) {
    outer() ? label()->clear() : label()->hide();
    setBody(input_, input_);
    connect(input_, &QCheckBox::toggled, this, [this](bool on) { enter(on); });
}

void SwitchEditor::display(const Json& shown) {
    const QSignalBlocker quiet(input_);
    input_->setChecked(shown == true);
}

FactsView::FactsView(const Setting& setting)
    : FieldEditor(setting), table_(wrappedLabel({}, "plain", this)) {
    label()->setProperty("look", "name");
    table_->setTextFormat(Qt::RichText);
    table_->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    table_->setFocusPolicy(Qt::StrongFocus);
    setBody(table_, table_);
}

void FactsView::display(const Json&) {
    QString html;
    for (const auto& [name, value] : form().context().facts)
        html += QStringLiteral("<tr><td style=\"color:%1\">%2&nbsp;&nbsp;</td><td>%3</td></tr>")
                    .arg(panelColour(Tone::InkSoft).name(), name.toHtmlEscaped(),
                         value.toHtmlEscaped());
    label()->setVisible(!html.isEmpty());
    table_->setVisible(!html.isEmpty());
    table_->setText("<table cellspacing=\"0\" cellpadding=\"1\">" + html + "</table>");
}

} // namespace maqueta::views::form
