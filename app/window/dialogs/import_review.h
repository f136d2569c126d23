// What a file would bring, before it is applied: what runs, what is only kept and why, what is
// refused and where.
//
// It shows itself only when there is something to tell: a file without any remark is applied at
// once. It reads the files anew whenever a person comes back to it, so that a mistake can be
// mended in an editor meanwhile; errors never close it.
#pragma once

#include "app/session/jobs.h"
#include "app/session/session.h"
#include "manifest/review.h"

#include <QDialog>
#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>

#include <memory>

namespace maqueta::app {

class ImportReview : public QDialog {
    Q_OBJECT

public:
    // Begins at once, and deletes itself when it is done.
    ImportReview(Session& session, QStringList files, QWidget* parent);

    void read();

Q_SIGNALS:
    void applied(const maqueta::cluster::ApplyObjects& objects);

protected:
    void changeEvent(QEvent* event) override;

private:
    void take(std::shared_ptr<const manifest::Review> review);
    void retranslate();
    void apply();
    QString page() const;
    QString called() const; // one file by its name
    static QString shortList(const QStringList& names);
    // As people know it: from the folder on that was dropped.
    QString shortName(const std::string& file) const;

    Session& session_;
    QStringList files_;
    std::shared_ptr<const manifest::Review> review_;
    QLabel* title_;
    QLabel* summary_;
    QTextBrowser* page_;
    QPushButton* cancel_;
    QPushButton* apply_;
    Jobs jobs_;
};

} // namespace maqueta::app
