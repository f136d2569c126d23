// What a file would bring, before it is applied: what runs, what is only kept and why, what is
// refused and where.
//
// It shows itself only when there is something to tell or to ask, or when reading takes long.
// It reads the files anew whenever a person comes back to it, so that a mistake can be
// mended in an editor meanwhile; errors never close it.
#pragma once

#include "app/session/jobs.h"
#include "app/session/session.h"
#include "app/window/dialogs/import_form.h"
#include "manifest/review.h"

#include <QDialog>
#include <QLabel>
#include <QPushButton>
#include <QTextBrowser>
#include <QTimer>

#include <memory>
#include <set>

namespace maqueta::app {

class ImportReview : public QDialog {
    Q_OBJECT

public:
    // Begins at once, and deletes itself when it is done.
    ImportReview(Session& session, QStringList files, ImportOccasion occasion,
                 const InputOptions& options, QWidget* parent);

    void read();
    const manifest::Review& review() const { return *review_; } // when applied() is emitted

Q_SIGNALS:
    // The last act applies the objects. Those before it add workers and images.
    void applied(const std::vector<maqueta::cluster::Intervention>& acts, bool toNewCluster);

protected:
    void changeEvent(QEvent* event) override;

private:
    struct Read {
        ManifestInput input;
        std::string name = {};
        std::vector<cluster::MachineSpec> workers = {};
        std::set<std::string> images = {};

        void addWhatIsLacking(bool isRepository, api::Version version,
                              const std::atomic<bool>* stop);
    };

    void judge(ManifestInput input);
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
    QString name_; // of the first file, or of its chart
    ImportOccasion occasion_;
    bool asks_;
    int edits_ = 0;       // Of the form. A review from before the last one is dropped.
    bool waiting_ = true; // No review fits the form yet.
    QTimer afterTyping_;
    std::shared_ptr<const manifest::Review> review_;
    std::vector<cluster::MachineSpec> workers_; // A design needs them beside the usual ones.
    std::set<std::string> images_;              // No registry has them.
    QLabel* title_;
    QLabel* summary_;
    ImportForm* form_;
    QTextBrowser* page_;
    QPushButton* cancel_;
    QPushButton* apply_;
    Jobs jobs_;
};

} // namespace maqueta::app
