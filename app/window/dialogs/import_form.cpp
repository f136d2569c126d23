#include "app/window/dialogs/import_form.h"

#include "base/strings.h"
#include "views/chrome/widgets.h"

#include <QFileDialog>
#include <QPushButton>

namespace maqueta::app {
namespace {

enum ImportRow : std::uint8_t {
    ClusterRow,
    VariantRow,
    NamespaceRow,
    ValuesRow,
    SetRow,
    VersionsRow,
    HelmRow,
    AdaptRow
};

std::vector<std::string> entriesOfField(const QLineEdit* field) {
    std::vector<std::string> entries;
    for (const QString& entry : field->text().split("; "))
        if (!entry.trimmed().isEmpty()) entries.push_back(entry.trimmed().toStdString());
    return entries;
}

} // namespace

ImportForm::ImportForm(ImportOccasion occasion, const InputOptions& options, QWidget* parent)
    : QWidget(parent)
    , rows_(new QFormLayout(this))
    , cluster_(new QComboBox(this))
    , variant_(views::newNamed<QComboBox>("variant", this)) {
    cluster_->addItems({tr("The current cluster"), tr("A new cluster")});
    namespace_ = newField("namespace", options.targetNamespace, "default");
    namespace_->setToolTip(tr("For the objects that name no namespace"));
    values_ = newField("values", base::joined(options.values, "; "), tr("Only those of the chart"));
    values_->setAccessibleName(tr("Values files"));
    auto* add = new QPushButton(tr("Add…"), this);
    add->setAutoDefault(false);
    set_ = newField("set", base::joined(options.set, "; "), tr("key=value; other.key=value"));
    versions_ = newField("versions", base::joined(options.apiVersions, "; "), tr("group/version"));
    helm_ = new QCheckBox(tr("Allow it to run helm, which may download charts"), this);
    helm_->setChecked(options.enableHelm);
    rows_->setContentsMargins(0, 8, 0, 8);
    rows_->addRow(tr("Apply to"), cluster_);
    rows_->addRow(tr("Variant"), variant_);
    variant_->setToolTip(tr("These folders define the same workloads, so only one is applied"));
    variant_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    rows_->addRow(tr("Namespace"), namespace_);
    rows_->addRow(tr("Values files"), views::newRow({values_, add}));
    rows_->addRow(tr("Set values"), set_);
    rows_->addRow(tr("More API versions"), versions_);
    rows_->addRow(helm_);
    adapt_ = views::newNamed<QCheckBox>(
        "adapt", tr("Adapt for a drawing, and add what the objects need"), this);
    adapt_->setToolTip(tr("Converts old API versions, fills placeholders and builds charts in "
                          "subfolders. Adds the accounts and workers that are missing."));
    adapt_->setChecked(options.adapts);
    rows_->addRow(adapt_);
    connect(adapt_, &QCheckBox::toggled, this, &ImportForm::changed);

    rows_->setRowVisible(ClusterRow, occasion != ImportOccasion::Start);
    for (int row = VariantRow; row <= AdaptRow; ++row) rows_->setRowVisible(row, false);
    rows_->setRowVisible(AdaptRow, options.adapts);
    connect(cluster_, &QComboBox::currentIndexChanged, this, &ImportForm::changed);
    connect(variant_, &QComboBox::activated, this, [this] {
        wantedVariant_ = variant_->currentText();
        Q_EMIT changed();
    });
    connect(helm_, &QCheckBox::toggled, this, &ImportForm::changed);
    connect(add, &QPushButton::clicked, this, [this] {
        for (const QString& file : QFileDialog::getOpenFileNames(this, tr("Values files")))
            values_->setText(values_->text().isEmpty() ? file : values_->text() + "; " + file);
    });
}

QLineEdit* ImportForm::newField(const char* name, const std::string& text, const QString& example) {
    auto* field = views::newNamed<QLineEdit>(name, QString::fromStdString(text), this);
    field->setPlaceholderText(example);
    connect(field, &QLineEdit::textChanged, this, &ImportForm::changed);
    return field;
}

void ImportForm::showRowsFor(const ManifestInput& input) {
    variant_->clear();
    for (const std::string& name : input.variants) variant_->addItem(QString::fromStdString(name));
    variant_->setCurrentText(QString::fromStdString(input.chosenVariant));
    rows_->setRowVisible(VariantRow, !input.variants.empty());

    if (input.hasChart || input.lacksNamespace || !namespace_->text().isEmpty())
        rows_->setRowVisible(NamespaceRow, true);
    if (input.hasChart)
        for (const int row : {ValuesRow, SetRow, VersionsRow}) rows_->setRowVisible(row, true);
    if (input.gainsByAdapting) rows_->setRowVisible(AdaptRow, true);
    if (input.needsEnableHelm) rows_->setRowVisible(HelmRow, true);
}

InputOptions ImportForm::options() const {
    return {.targetNamespace = namespace_->text().trimmed().toStdString(),
            .values = entriesOfField(values_),
            .set = entriesOfField(set_),
            .apiVersions = entriesOfField(versions_),
            .enableHelm = helm_->isChecked(),
            .skipTests = true,
            .adapts = adapt_->isChecked(),
            .variant = adapt_->isChecked() ? wantedVariant_.toStdString() : std::string()};
}

} // namespace maqueta::app
