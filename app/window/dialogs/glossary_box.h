// The words of the cluster, to be searched. The one that is chosen lights its parts in the picture
// beside it.
#pragma once

#include "views/glossary/glossary.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>

namespace maqueta::app {

class GlossaryBox : public QDialog {
    Q_OBJECT

public:
    GlossaryBox(const cluster::Picture& picture, QWidget* parent);

Q_SIGNALS:
    void lit(const QVector<maqueta::views::Part>& parts); // none: the box was closed

private:
    void filter(const QString& words);
    void tell(int row);

    QVector<views::Term> terms_;
    QLineEdit* search_;
    QListWidget* names_;
    QLabel* says_;
};

} // namespace maqueta::app
