// The dialogs before and after the import of a real cluster.
#pragma once

#include "base/result.h"

#include <QDialog>

#include <string>
#include <vector>

class QLabel;
class QListWidget;

namespace maqueta::document {
struct Origin;
}

namespace maqueta::app {

// Asks where the cluster comes from, and deletes itself.
class ClusterChooser final : public QDialog {
    Q_OBJECT

public:
    explicit ClusterChooser(QWidget* parent);
    void setContexts(const base::Result<std::vector<std::string>>& contexts);

Q_SIGNALS:
    void pathsChosen(const QStringList& paths);
    void contextChosen(const QString& context);

private:
    void choosePaths(const QStringList& paths);
    void chooseContext();

    QListWidget* contexts_;
    QLabel* whyNone_;
};

// "120 nodes · 2,500 pods · 214 workloads"
QString countsOf(const document::Origin& origin);
// Opens a box that says what was found, assumed, not modelled and left out.
void showOrigin(const document::Origin& origin, QWidget* parent);

} // namespace maqueta::app
