// Help > Manual: the pages of resources/manual, with their contents and a search beside them.
#pragma once

#include <QDialog>
#include <QLineEdit>
#include <QTextBrowser>
#include <QTreeWidget>

namespace maqueta::app {

class ManualBox final : public QDialog {
    Q_OBJECT

public:
    // Shows the pages in the subfolder `language` in place of the English ones.
    ManualBox(QString language, QWidget* parent);

private:
    QString markdownOf(const QString& page) const;
    void addPage(const QString& page);
    void follow(const QUrl& link);
    void filter();
    void showSection(const QTreeWidgetItem* row);

    QString language_;
    QLineEdit* search_;
    QTreeWidget* contents_; // A row for each page, and below it one for each heading.
    QTextBrowser* text_;
};

} // namespace maqueta::app
