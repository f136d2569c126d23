#include "app/window/dialogs/workload_form.h"

#include "views/style/texts.h"

#include <QLineEdit>

namespace maqueta::app {

WorkloadForm::WorkloadForm(const QString& kind, const application::WorkloadWish& usual,
                           QWidget* parent)
    : Popover(tr("New %1").arg(kind), tr("Deploy"), parent)
    , name_(addText(tr("Name"), usual.name))
    , image_(addText(tr("Image"), usual.image)) {
    constexpr int mostPods = 10'000;
    if (usual.replicas) replicas_ = addNumber(tr("Pods"), 0, mostPods, *usual.replicas);
}

application::WorkloadWish WorkloadForm::wish() const {
    application::WorkloadWish out{name_->text().trimmed().toStdString(),
                                  image_->text().trimmed().toStdString()};
    if (replicas_) out.replicas = replicas_->value();
    return out;
}

QLineEdit* WorkloadForm::addText(const QString& label, const std::string& text) {
    auto* field = new QLineEdit(views::toQString(text), this);
    field->setMinimumWidth(260);
    form()->addRow(label, field);
    return field;
}

} // namespace maqueta::app
