// Opens a real cluster in the window. The import runs on a thread of its own, with progress and
// Cancel, and the cluster that is shown stays until the copy is ready.
#pragma once

#include "app/platform/child.h"
#include "app/session/jobs.h"
#include "app/window/feature.h"

#include <QProgressDialog>
#include <QStringList>

#include <functional>
#include <memory>

namespace maqueta::app {

struct ClusterSource;

class ClusterOpener final : public Feature {
    Q_OBJECT

public:
    explicit ClusterOpener(Workspace& workspace);

    // Asks for a file, a folder or a context.
    void choose();
    // Opens the paths if they are a dump, and calls `otherwise` if they are not.
    void openIfDump(const QStringList& paths, const std::function<void()>& otherwise);

private:
    struct Outcome;
    void open(const ClusterSource& source, const std::function<void()>& otherwise = {});
    static base::Result<Outcome> work(const ClusterSource& source, Job& job,
                                      std::atomic<int>& steps, bool mayBeManifests,
                                      const platform::HearErrors& hear);
    QProgressDialog* showProgress(const ClusterSource& source,
                                  const std::shared_ptr<std::atomic<int>>& steps);
    void show(const Outcome& outcome);

    DocumentFiles& files_ = *workspace_.files;
    QMetaObject::Connection onceOpened_;
    Jobs jobs_;
};

} // namespace maqueta::app
