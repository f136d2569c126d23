// Asks how manifests are read, and where they go. A row appears once it applies, and then stays.
#pragma once

#include "app/input/manifests.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLineEdit>

namespace maqueta::app {

// Open always asks. Apply asks for a chart's values. At the start, the command line has answered.
enum class ImportOccasion : std::uint8_t { Open, Apply, Start };

class ImportForm : public QWidget {
    Q_OBJECT

public:
    ImportForm(ImportOccasion occasion, const InputOptions& options, QWidget* parent);

    void chooseNewCluster() { cluster_->setCurrentIndex(1); }
    void showRowsFor(const ManifestInput& input);
    InputOptions options() const;
    bool wantsNewCluster() const { return cluster_->currentIndex() == 1; }

Q_SIGNALS:
    void changed();

private:
    QLineEdit* newField(const char* name, const std::string& text, const QString& example);

    QFormLayout* rows_;
    QComboBox* cluster_;
    QComboBox* variant_;
    QLineEdit *namespace_, *values_, *set_, *versions_;
    QCheckBox *helm_, *adapt_;
    QString wantedVariant_; // Empty until a person chooses one.
};

} // namespace maqueta::app
