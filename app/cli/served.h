// The cluster of `maqueta serve`: a history whose clock goes on by itself.
#pragma once

#include "app/cli/headless.h"
#include "app/cli/served_file.h"
#include "app/platform/signals.h"
#include "app/server/browser/browser_port.h"
#include "app/server/handler/api_handler.h"
#include "app/server/transport/request_queue.h"

namespace maqueta::app {

class ServedHistory final : public ServedCluster {
public:
    explicit ServedHistory(history::History history) : history_(std::move(history)) {}

    const history::History& history() const override { return history_; }
    base::Status act(cluster::Intervention what) override { return history_.act(std::move(what)); }
    void tell(const base::Sentence& notice) override; // On standard error.

    // Returns the exit status.
    int saveTo(ServedFile& file) { return file.save(history_); }

    // Runs until every node is Ready and the plan's manifests are applied. What was refused of them
    // is told on standard error.
    void prepare(HeadlessPlan& plan);
    // Opens a port that leads to a Service or an Ingress, and names it on standard error.
    base::Status openForBrowser(const std::string& target, platform::Wakeup& wakeup);
    // Advances the clock and hands queued requests to the handler until a signal comes. It sleeps
    // on the wakeup whenever there is nothing to do. `file` keeps its recovery copy meanwhile; it
    // may be null.
    void run(ApiHandler& handler, RequestQueue& requests, platform::Wakeup& wakeup,
             const platform::EndSignals& signals, double speed, ServedFile* file);

private:
    history::History history_;
    std::vector<std::unique_ptr<BrowserPort>> browserPorts_;
};

} // namespace maqueta::app
