// A dialog that searches the glossary. The chosen term highlights its parts in the diagram.
#pragma once

#include "app/window/actions/action_registry.h"
#include "views/glossary/glossary.h"

#include <QDialog>
#include <QLabel>
#include <QLineEdit>
#include <QTreeWidget>

namespace maqueta::app {

class GlossaryBox : public QDialog {
    Q_OBJECT

public:
    GlossaryBox(const cluster::Picture& picture, QWidget* parent);
    // Returns a line of Ctrl+K for each word. It shows that word in the box that `open` returns.
    static std::vector<Findable> findables(const std::function<GlossaryBox*()>& open);

Q_SIGNALS:
    void lit(const QVector<maqueta::views::Part>& parts); // none: the box was closed

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    void filter(const QString& letters);
    void tell(QTreeWidgetItem* item);

    cluster::Picture picture_;
    QVector<views::Term> terms_;
    QLineEdit* search_;
    QTreeWidget* words_;
    QLabel* title_;
    QLabel* plain_;
    QLabel* says_;
};

} // namespace maqueta::app
