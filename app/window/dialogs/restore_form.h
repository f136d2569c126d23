// Asks whether to restore a snapshot. Counts and options are folded away under Details.
#pragma once

#include "app/session/previews/restore_preview.h"
#include "app/window/dialogs/popover.h"

class QCheckBox;

namespace maqueta::app {

class RestoreForm final : public Popover {
    Q_OBJECT

public:
    RestoreForm(std::uint32_t snapshot, const RestorePreview& preview, QWidget* parent);

    cluster::RestoreSnapshot chosen() const;

private:
    void addRow(const RestorePreview::Row& row);
    QFormLayout* addDetails();
    void addCost(QFormLayout& details, const cluster::RestoreCost& cost);
    void addOptions(QFormLayout& details);

    cluster::RestoreSnapshot act_;
    QCheckBox* restart_ = nullptr;
    QCheckBox* bump_ = nullptr;
};

} // namespace maqueta::app
