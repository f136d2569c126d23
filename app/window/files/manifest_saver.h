// Writes changed objects back to the manifest files that were opened in this window. It writes only
// what the person has seen in a WriteDialog, and never counts as saving the simulation.
#pragma once

#include "app/session/session.h"
#include "manifest/opened_files.h"
#include "manifest/review.h"

namespace maqueta::app {

class ManifestSaver : public QObject {
    Q_OBJECT

public:
    ManifestSaver(Session& session, QWidget* window);
    void add(const manifest::Review& review); // before its objects are applied
    bool hasFiles() const { return hasFiles_; }
    // Calls `then` when the dialog has been accepted and all that was ticked is written.
    void save(const std::function<void()>& then = {});

Q_SIGNALS:
    void simulationWanted(); // in the place of the manifests

private:
    struct Offer;

    static Offer offerFor(const manifest::OpenedFiles& files, Player& player);
    void show(Offer offer, const std::function<void()>& then);
    bool write(const Offer& offer, const std::vector<manifest::FileChange>& changes);

    Session& session_;
    QWidget* window_;
    std::shared_ptr<manifest::OpenedFiles> opened_; // Only the cluster's thread looks into it.
    bool hasFiles_ = false;
};

} // namespace maqueta::app
