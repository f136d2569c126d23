// Shows every line that would be written into the opened manifests, with a tick for each change.
#pragma once

#include "manifest/file_changes.h"

#include <QDialog>

class QLabel;
class QTreeWidget;
class QTreeWidgetItem;

namespace maqueta::app {

class WriteDialog : public QDialog {
    Q_OBJECT

public:
    static constexpr int simulationWanted = QDialog::Accepted + 1; // a result of the dialog

    // `warnings` are by path. `remarks` stand below the list.
    WriteDialog(std::vector<manifest::FileChange> changes,
                const std::map<std::string, QString>& warnings, const QStringList& remarks,
                QWidget* parent);

    const std::vector<manifest::FileChange>& changes() const { return changes_; }

    // "Deployment shop/web"
    static QString titleOf(const cluster::EditedObject& object);

private:
    static QString wordsFor(const manifest::FileChange& change);
    void addFile(const std::string& path, const QString& warning);
    QTreeWidgetItem* addChange(const manifest::FileChange& change);
    void takeTicks();

    std::vector<manifest::FileChange> changes_;
    std::vector<QTreeWidgetItem*> rows_; // one for each change
    QTreeWidget* list_;
    QLabel* needs_;
    QPushButton* write_ = nullptr;
};

} // namespace maqueta::app
