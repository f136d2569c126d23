// A real program that runs beside the cluster's thread, which never waits for it. It gets input
// while it runs, which platform::runChild() cannot give.
#pragma once

#include <QProcessEnvironment>
#include <QThread>

#include <functional>
#include <memory>
#include <mutex>
#include <optional>

namespace maqueta::app {

class ChildProcess {
public:
    struct Start {
        QString program;
        QStringList args;
        QString workingDir;
        QProcessEnvironment environment;
        bool joinsOutputs = false; // Errors then keep their place among the other lines.
        QString ownFolder = {};    // Removed if this program is killed meanwhile.
    };
    struct Output {
        std::string out, err;
        std::optional<int> status;
    };

    // `wake` is called on another thread when there is output.
    ChildProcess(Start start, std::function<void()> wake);
    ~ChildProcess(); // It ends the program.
    ChildProcess(const ChildProcess&) = delete;
    ChildProcess& operator=(const ChildProcess&) = delete;

    void write(std::string_view bytes, bool isLast);
    Output take();

private:
    void run(const Start& start, const std::function<void()>& wake);

    std::mutex mutex_;
    std::string input_;       // under mutex_
    bool inputEnded_ = false; // under mutex_
    Output output_;           // under mutex_
    std::unique_ptr<QThread> thread_;
};

} // namespace maqueta::app
