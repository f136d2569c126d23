// One run of the real kubectl or helm for a command of a simulated shell. It has its own folder
// with copies of the files that it names, an empty home, and none of this program's environment.
//
// kubectl starts Maqueta itself as its editor and diff program (console/kubectl_helper.h). That
// helper asks this class to run the editor or diff of the simulated machine.
#pragma once

#include "app/session/terminal/child_process.h"
#include "app/session/terminal/copied_files.h"
#include "app/session/terminal/kubectl_config.h"
#include "app/session/terminal/kubectl_folder.h"
#include "app/session/terminal/port_relay.h"

#include <QCoreApplication>
#include <QDeadlineTimer>

namespace maqueta::app {

class KubectlRun {
    Q_DECLARE_TR_FUNCTIONS(KubectlRun)

public:
    struct Setting {
        const cluster::World& world;
        const shell::FileSystem& files; // of the command's machine
        ServerAccess server;
        std::string_view typed; // See confinedLine().
        std::function<void()> wake;
        std::string relayMark = {};
    };

    // Starts kubectl. If that fails, the error is the only output. With `completes`, kubectl does
    // not run the command, but prints the completions of that partial word.
    KubectlRun(const shell::ExternalCommand& command, const Setting& setting,
               const std::optional<std::string>& completes = {});

    // Passes on the command's new input.
    void feed(const shell::ExternalCommand& command);
    // Whether the machine's editor or diff has ended. answerHelper() lets kubectl go on then.
    bool helperIsDone(const shell::ExternalCommand& command) const {
        return command.statuses.size() > answered_;
    }
    void answerHelper(const shell::ExternalCommand& command, const shell::FileSystem& files);
    // Whether kubectl has run for over 3 s, which suggests that it waits for the cluster.
    bool lingers() const { return quick_.hasExpired(); }
    // Returns new output as an action. The caller must fill in its pod, session and command.
    std::optional<cluster::CommandOutput> take();

private:
    base::Status start(const shell::ExternalCommand& command, const Setting& setting,
                       const std::optional<std::string>& completes);
    // Returns the value for KUBECONFIG.
    base::Result<QString> prepareKubeconfig(const std::vector<std::string>& paths,
                                            const KubectlLine& line, const Setting& setting,
                                            bool completes);
    QProcessEnvironment environmentFor(const KubectlLine& line, const QString& kubeconfig) const;
    cluster::CommandOutput withinLimits(cluster::CommandOutput output);
    void takeHelperRequest(cluster::CommandOutput& output);
    std::string asSimulated(const std::string& text) const;

    QDeadlineTimer quick_{std::chrono::seconds(3)};
    KubectlFolder folder_;
    std::optional<CopiedFiles> files_;
    std::vector<std::pair<std::string, std::string>> spellings_; // real, and simulated
    std::string notes_;                                          // to print before its first output
    std::string edited_; // the path that the editor has open
    std::size_t fed_ = 0;
    std::size_t answered_ = 0;
    std::size_t bytes_ = 0;
    std::size_t pieces_ = 0;
    std::optional<PortRelay> relay_;
    std::unique_ptr<ChildProcess> child_; // Declared last, to end before `folder_` is removed.
};

} // namespace maqueta::app
