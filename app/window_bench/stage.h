// The fixture on which the benchmarks measure the real window.
#pragma once

#include "app/platform/wall_clock.h"
#include "app/window/main_window.h"
#include "app/window/window.h"
#include "document/document.h"

#include <QApplication>
#include <QDeadlineTimer>
#include <QTemporaryDir>
#include <QTimer>
#include <QWindow>

namespace maqueta::app {

inline constexpr QSize fullHd(1920, 1080);
inline constexpr int timeoutMs = 30'000;
inline constexpr int openTimeoutMs = 300'000; // A large cluster fills first.

double msSince(WallClock::time_point begin);
double busyMs(); // Processor time of this thread.
double quantile(std::vector<double> values, double q);
// No display is needed: the raster engine is the same with one.
void useSoftwareRendering();
// Its Deployments are load-0, load-1 and so on. Ten thousand pods all run at its cursor.
document::Document loadedCluster(int workers, int deployments, int pods);

// Tells how much processor time the window's thread took from one painted frame to the next: with
// the frame itself, and with everything that was done for it or for anybody's wish before it.
class TimedApplication final : public QApplication {
public:
    TimedApplication(int& argc, char** argv) : QApplication(argc, argv) { dress(*this); }

    bool notify(QObject* receiver, QEvent* event) override {
        // Often sent from within another event: a timer's, or the window system's.
        if (event->type() == QEvent::UpdateRequest && window_ &&
            (receiver == window_ || receiver == window_->windowHandle()))
            painted_ = true;
        if (inside_) return QApplication::notify(receiver, event);
        inside_ = true;
        const double begin = busyMs();
        const bool result = QApplication::notify(receiver, event);
        busy_ += busyMs() - begin;
        inside_ = false;
        if (!painted_) return result;
        painted_ = false;
        busyFrames.push_back(busy_);
        busy_ = 0;
        if (onFrame) onFrame();
        return result;
    }
    void watch(QWidget* window) {
        window_ = window;
        busy_ = 0;
        busyFrames.clear();
    }

    std::vector<double> busyFrames; // ms
    std::function<void()> onFrame;

private:
    QWidget* window_ = nullptr;
    bool inside_ = false;
    bool painted_ = false;
    double busy_ = 0;
};

// The window, in a place of its own: nobody's settings are read or written.
struct Stage {
    // With the document in that file, or as it opens without one.
    explicit Stage(const QString& file = {}) : app(argc, argv) {
        preferences = std::make_unique<Preferences>(settings.path());
        window = std::make_unique<MainWindow>(*preferences, file);
        window->resize(fullHd);
        person.callOnTimeout([this] { window->session().pacer().noteInput(); });
        person.start(1000);
    }
    bool waitFor(const std::function<bool()>& done, int longestMs = timeoutMs) {
        QDeadlineTimer limit(longestMs);
        QTimer heartbeat; // so that waiting for an event that does not come ends
        heartbeat.start(250);
        while (!done() && !limit.hasExpired())
            QCoreApplication::processEvents(QEventLoop::WaitForMoreEvents);
        return done();
    }
    bool waitForFrames(std::size_t count, int longestMs = openTimeoutMs) {
        app.watch(window.get());
        return waitFor([&] { return app.busyFrames.size() >= count; }, longestMs);
    }
    std::shared_ptr<const Moment> moment() { return window->session().latest(); }
    // The window shows a cluster of ten nodes in which something happens.
    bool ready() {
        window->show();
        const auto open = [this] { return moment() && moment()->shown > 0; };
        if (!waitFor(open)) return false;
        Session& session = window->session();
        cluster::MachineSpec worker;
        worker.role = cluster::Role::Worker;
        for (int i = 0; i < 3; ++i) session.act(cluster::AddMachine{.spec = worker});
        session.act(cluster::PowerOff{"control-plane-1"});
        session.act(cluster::ScaleObject{.name = "web", .replicas = 9});
        return true;
    }

    QTemporaryDir settings;
    int argc = 1;
    char name[8] = "maqueta";
    char* argv[2] = {name, nullptr};
    TimedApplication app;
    std::unique_ptr<Preferences> preferences;
    std::unique_ptr<MainWindow> window;
    QTimer person; // Without input the window would come to rest, and paint fewer frames.
};

} // namespace maqueta::app
