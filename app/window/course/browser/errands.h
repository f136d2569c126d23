// Errands run off the GUI thread, and hand their results back to it.
#pragma once

#include "app/platform/process.h"
#include "base/recover.h"

#include <QThreadPool>

#include <atomic>

namespace maqueta::app {

class Errands final : public QObject {
public:
    Errands() { pool_.setMaxThreadCount(4); } // A slow disk must not hold up the others.
    ~Errands() override {
        stop_ = true;
        pool_.waitForDone();
    }

    // `work` gets a flag that tells it to give up. `done` gets its result, unless this has gone.
    template <class Work, class Done>
    void run(Work work, Done done) {
        pool_.start([this, work, done] {
            base::recover([&] {
                platform::onLargeStack([&] {
                    QMetaObject::invokeMethod(
                        this, [done, result = work(&stop_)] { done(result); },
                        Qt::QueuedConnection);
                });
            });
        });
    }

private:
    std::atomic<bool> stop_ = false;
    QThreadPool pool_;
};

} // namespace maqueta::app
