// Asks for the name, the image and the number of pods of a new workload.
#pragma once

#include "app/window/dialogs/popover.h"
#include "application/editing/new_object.h"

class QLineEdit;

namespace maqueta::app {

class WorkloadForm final : public Popover {
    Q_OBJECT

public:
    WorkloadForm(const QString& kind, const application::WorkloadWish& usual, QWidget* parent);

    application::WorkloadWish wish() const;

private:
    QLineEdit* addText(const QString& label, const std::string& text);

    QLineEdit* name_;
    QLineEdit* image_;
    QSpinBox* replicas_ = nullptr; // Null for a kind that has none.
};

} // namespace maqueta::app
