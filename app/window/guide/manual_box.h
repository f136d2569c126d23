// Help > Manual: the pages of resources/manual, with their contents and a search beside them.
#pragma once

#include <QDialog>
#include <QLineEdit>
#include <QTextBrowser>
#include <QTimer>
#include <QTreeWidget>

namespace maqueta::app {

class ManualBox final : public QDialog {
    Q_OBJECT

public:
    // Shows the pages in the subfolder `language` in place of the English ones.
    ManualBox(QString language, QWidget* parent, const QString& searched = {});

private:
    QString markdownOf(const QString& page) const;
    void addPage(const QString& page);
    void follow(const QUrl& link);
    void select(QTreeWidgetItem* row);
    void filter();
    void showPage(const QString& page);
    void showSection(const QTreeWidgetItem* row);

    QString language_;
    QString page_; // The file that is shown; empty when the search finds nothing.
    QLineEdit* search_;
    QTimer typing_; // The search waits for a pause, because laying out a page takes a while.
    QTreeWidget* contents_; // A row for each page, and below it one for each heading.
    QTextBrowser* text_;
};

} // namespace maqueta::app
