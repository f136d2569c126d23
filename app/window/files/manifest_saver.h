// Writes changed objects back to the manifest files that were opened in this window.
#pragma once

#include "app/session/session.h"
#include "manifest/opened_files.h"
#include "manifest/review.h"

namespace maqueta::app {

class ManifestSaver : public QObject {
    Q_OBJECT

public:
    enum class Outcome : std::uint8_t { Saved, NotSaved, SimulationWanted };

    ManifestSaver(Session& session, QWidget* window);
    void add(const manifest::Review& review); // before its objects are applied
    bool hasFiles() const { return !seen_.empty(); }
    // With `then` the work has no simulation file, so the person is asked once which to save.
    void save(const std::function<void(Outcome)>& then = {});
    void askAgain() { chosen_ = false; }

private:
    Outcome write(const manifest::OpenedFiles::Saved& saved, bool asks);

    Session& session_;
    QWidget* window_;
    std::shared_ptr<manifest::OpenedFiles> opened_; // Only the cluster's thread looks into it.
    manifest::OpenedFiles::Texts seen_;             // the bytes that were read or written last
    bool chosen_ = false;
};

} // namespace maqueta::app
