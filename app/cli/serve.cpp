// maqueta serve: a cluster without a window, for kubectl and every other client.
#include "app/cli/headless.h"
#include "app/cli/served.h"
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/platform/shell.h"
#include "app/server/transport/kubeconfig.h"
#include "app/server/transport/listener.h"

#include <charconv>
#include <cstdio>

namespace maqueta::app {
namespace {

constexpr const char* serveHelp =
    R"(Usage: maqueta serve [FILE] [--apply PATH]... [--port N] [--kubeconfig PATH] [--speed N]
                            [--open TARGET]... [--out FILE] [--course]

Runs a cluster without a window for kubectl, helm and other clients. It listens on 127.0.0.1 only.
When the cluster is ready for clients, it prints a line to paste into your shell:

  export KUBECONFIG=PATH       (on Windows, for PowerShell: $env:KUBECONFIG = 'PATH')

  FILE               a simulation file (.maqueta), or an exported picture that contains one.
                     Without FILE, the empty default cluster is served once every node is Ready
  --course           instead of FILE, serve the empty cluster that public courses assume: the
                     machines controlplane and node01
  --apply PATH       deploy the manifests in a file or folder before clients connect.
                     example:shop is a built-in example
  --port N           the port to listen on; 0 picks a free one (default: 6443)
  --kubeconfig PATH  where to write the kubeconfig. It appears when clients can connect and is
                     removed on exit. A file that Maqueta did not write is never replaced
  --speed N          simulated seconds per real second, 0.01 to 1000 (default: 1)
  --open TARGET      open a free port for your browser, and print its address. TARGET is
                     service/NAMESPACE/NAME[:PORT] or ingress/HOST, and need not exist yet
  --from WHERE       start: replay FILE, and continue exactly (default). saved: continue at once
                     from its saved state, where commands begin again; not with --out
  --out FILE         save a simulation file (.maqueta) on exit

To stop it, press Ctrl+C, close the terminal or, except on Windows, send SIGTERM. If the --out file
cannot be written, the simulation is saved elsewhere and a message says where.

With --out, a recovery copy is written to the settings folder every 5 s. After a crash, the window
offers the copy when it next starts, and the next serve with the same --out prints its path. Pass
that path as FILE to continue. The folder is ~/.config/maqueta/ (or $XDG_CONFIG_HOME/maqueta/) on
Linux, %LOCALAPPDATA%\Maqueta on Windows, and ~/Library/Preferences/maqueta on macOS.

Exit status: 0 success, 1 failure, 2 wrong usage.
)";

constexpr double slowest = 0.01;
constexpr double fastest = 1000;

template <class Number>
std::optional<Number> numberOf(const std::string& text) {
    Number out{};
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), out);
    if (error != std::errc() || end != text.data() + text.size()) return {};
    return out;
}

// Standard output gets one line alone, so that a script can run it.
bool printExportLines(const std::string& kubeconfig) {
    const auto lines = platform::exportLines("KUBECONFIG", kubeconfig);
    std::printf("%s\n", lines[0].line.c_str());
    if (std::fflush(stdout) != 0) return false;
    for (std::size_t other = 1; other < lines.size(); ++other)
        std::fprintf(stderr, "That line is for %s. In %s, use this one:\n%s\n",
                     lines[0].shell.c_str(), lines[other].shell.c_str(), lines[other].line.c_str());
    std::fflush(stderr);
    return true;
}

struct ServeSettings {
    std::string file; // Empty for a built-in cluster.
    std::uint16_t port = 0;
    double speed = 1;
    bool fromSaved = false;
    std::optional<std::string> out;
    std::optional<std::string> kubeconfigPath;
    std::vector<std::string> browserTargets;
};

// Every error is a usage error.
base::Result<ServeSettings> serveSettingsIn(const Arguments& arguments) {
    const std::vector<std::string>& files = arguments.positional();
    if (files.size() > 1) return base::Error{"more than one FILE: " + files[1]};
    if (!files.empty() && arguments.has("--course"))
        return base::Error{"--course and FILE both name a cluster"};

    const std::string portText = arguments.value("--port").value_or("6443");
    const auto port = numberOf<std::uint16_t>(portText);
    if (!port) return base::Error{"--port is a number from 0 to 65535, not " + portText};

    const std::string speedText = arguments.value("--speed").value_or("1");
    const auto speed = numberOf<double>(speedText);
    if (!speed || !(*speed >= slowest && *speed <= fastest))
        return base::Error{"--speed is a number from 0.01 to 1000, not " + speedText};

    const auto fromSaved = asksForSavedState(arguments);
    if (!fromSaved) return fromSaved.error();

    return ServeSettings{.file = files.empty() ? "" : files.front(),
                         .port = *port,
                         .speed = *speed,
                         .fromSaved = *fromSaved,
                         .out = arguments.value("--out"),
                         .kubeconfigPath = arguments.value("--kubeconfig"),
                         .browserTargets = arguments.values("--open")};
}

base::Status checkServeOutputs(const ServeSettings& settings) {
    if (settings.out)
        if (base::Status usable = canBecomeDocument(*settings.out); !usable) return usable;
    if (settings.kubeconfigPath) return mayReplaceKubeconfig(*settings.kubeconfigPath);
    return {};
}

// Serves the cluster until a signal ends the program. Returns the exit status.
int servePlan(HeadlessPlan& plan, const ServeSettings& settings) {
    const auto credentials = makeCredentials();
    if (!credentials) return complain(credentials.error(), workFailed);

    platform::Wakeup wakeup;
    const platform::EndSignals signals(wakeup);
    RequestQueue requests([&wakeup] { wakeup.wake(); });
    // Open the port before the replay, so that a taken port is reported at once. Clients that
    // connect early wait.
    auto opened = Listener::open({.port = settings.port}, *credentials, requests);
    if (!opened) {
        base::Error error = opened.error();
        error.message += ": choose another with --port, or --port 0 for any free port";
        return complain(error, workFailed);
    }
    std::unique_ptr<Listener> listener = *std::move(opened);

    if (settings.fromSaved) skipPast(plan);
    auto history = beginHistory(plan, [&signals] { return signals.came(); });
    if (!history) return complain(history.error(), workFailed);
    ServedHistory served(*std::move(history));
    const auto file = settings.out
                          ? std::make_unique<ServedFile>(*settings.out, plan.file, plan.document)
                          : nullptr;
    served.prepare(plan);
    for (const std::string& target : settings.browserTargets)
        if (base::Status open = served.openForBrowser(target, wakeup); !open)
            return complain(open.error(), workFailed);

    if (!signals.came()) {
        ApiHandler handler(served, *listener);
        const auto path = settings.kubeconfigPath
                              ? base::Result<std::string>(*settings.kubeconfigPath)
                              : ownKubeconfigPath(std::to_string(listener->port()));
        if (!path) return complain(path.error(), workFailed);
        const auto kubeconfig = Kubeconfig::write(*path, listener->port(), *credentials);
        if (!kubeconfig) return complain(kubeconfig.error(), workFailed);
        if (!printExportLines(kubeconfig->path())) return workFailed; // finishOutput() says why
        served.run(handler, requests, wakeup, signals, settings.speed, file.get());
    }

    listener.reset();
    return file ? served.saveTo(*file) : success;
}

} // namespace

int serveCommand(const std::vector<std::string>& words) {
    auto arguments = Arguments::parse(words,
                                      {inputOption("--apply"),
                                       {"--port"},
                                       outputOption("--kubeconfig"),
                                       {"--speed"},
                                       {"--open"},
                                       {"--from"},
                                       saveOption,
                                       {"--course", false},
                                       {"--help", false}},
                                      inputFlags);
    if (!arguments) return complainUsage("serve", arguments.error().message);
    if (arguments->has("--help")) return printHelpWithInput(serveHelp);

    const auto settings = serveSettingsIn(*arguments);
    if (!settings) return complainUsage("serve", settings.error().message);
    if (const base::Status writable = checkServeOutputs(*settings); !writable)
        return complain(writable.error(), workFailed);

    const auto options = inputOptions(*arguments);
    if (!options) return complainUsage("serve", options.error().message);
    auto plan = planHeadless({.file = settings->file,
                              .manifests = arguments->values("--apply"),
                              .script = {},
                              .seed = {},
                              .options = *options,
                              .course = arguments->has("--course")});
    if (!plan) return complain(plan.error(), workFailed);
    return servePlan(*plan, *settings);
}

} // namespace maqueta::app
