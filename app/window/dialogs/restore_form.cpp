#include "app/window/dialogs/restore_form.h"

#include "views/canvas/words.h"
#include "views/chrome/widgets.h"

#include <QCheckBox>

namespace maqueta::app {

RestoreForm::RestoreForm(std::uint32_t snapshot, const RestorePreview& preview, QWidget* parent)
    : Popover(preview.title, preview.button, parent)
    , act_{.snapshot = snapshot, .remove = preview.remove} {
    form()->setHorizontalSpacing(16);
    form()->setVerticalSpacing(10);
    if (!preview.warning.isEmpty()) addWords(preview.warning, "soft");
    for (const RestorePreview::Row& row : preview.rows) addRow(row);

    QFormLayout* details = addDetails();
    if (!preview.upkeep.isEmpty()) details->addRow(views::wrappingLabel("", preview.upkeep, this));
    addCost(*details, preview.cost);
    addOptions(*details);
}

cluster::RestoreSnapshot RestoreForm::chosen() const {
    cluster::RestoreSnapshot act = act_;
    act.bumpRevision = bump_->isChecked() ? cluster::usualRevisionBump : 0;
    act.restartOthers = restart_->isChecked();
    return act;
}

void RestoreForm::addRow(const RestorePreview::Row& row) {
    QLabel* label = views::plainLabel(row.isLoss ? "loss" : "gain", this);
    label->setText(row.label);
    label->setAlignment(Qt::AlignLeft | Qt::AlignTop);

    QLabel* lines = views::wrappingLabel("", row.lines.join('\n'), this);
    lines->setAlignment(Qt::AlignLeft | Qt::AlignTop);
    lines->setMinimumWidth(400);
    form()->addRow(label, lines);
}

QFormLayout* RestoreForm::addDetails() {
    auto* details = new QWidget(this);
    auto* rows = new QFormLayout(details);
    rows->setContentsMargins(0, 0, 0, 0);
    form()->addRow(details);
    details->hide();

    connect(addSideButton(tr("Details")), &QPushButton::clicked, this, [=, this] {
        details->setVisible(details->isHidden());
        form()->activate();
        fitForm();
    });
    return rows;
}

void RestoreForm::addCost(QFormLayout& details, const cluster::RestoreCost& cost) {
    const std::pair<QString, std::size_t> rows[] = {
        {tr("Objects that come back"), cost.returning},
        {tr("Objects that are lost"), cost.lost},
        {tr("Pods without a record: their containers are ended"), cost.orphaned},
        {tr("Leases that are out of date"), cost.leases},
        {tr("Watches that start again"), cost.watches}};
    for (const auto& [what, count] : rows) {
        auto* number = new QLabel(views::groupedText(static_cast<std::int64_t>(count)), this);
        number->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        details.addRow(what, number);
    }
}

void RestoreForm::addOptions(QFormLayout& details) {
    restart_ =
        new QCheckBox(tr("Restart the Scheduler, the Controller Manager and the kubelets"), this);
    restart_->setChecked(true);
    bump_ = new QCheckBox(
        tr("Raise the revisions by %1").arg(views::groupedText(cluster::usualRevisionBump)), this);
    const QString why =
        tr("A part that is not restarted waits for changes after the last revision "
           "number that it saw. The snapshot has lower numbers, so that part misses "
           "changes. Raising the revisions makes it read everything again.");

    details.addRow(restart_);
    details.addRow(bump_);
    details.addRow(views::wrappingLabel("soft", why, this));
}

} // namespace maqueta::app
