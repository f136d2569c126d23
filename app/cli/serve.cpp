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
                            [--out FILE]

Runs a cluster without a window and lets kubectl, helm and other clients in, on 127.0.0.1 only.
As soon as they may come, it prints the line that a shell needs:

  export KUBECONFIG=PATH       (on Windows, for PowerShell: $env:KUBECONFIG = 'PATH')

  FILE               a document (.maqueta), or a picture that holds one; without one, the empty
                     default cluster, once every node is Ready
  --apply PATH       deploy the manifests of a file or folder before anybody comes in;
                     example:shop is built in
  --port N           where to listen (6443); 0 takes any port that is free
  --kubeconfig PATH  the file to write for the clients; it is there once they are answered, and
                     goes at the end. A file that something else has written is not replaced
  --speed N          seconds that pass in the cluster in each second, 0.01 to 1000 (1)
  --out FILE         save the cluster at the end, as a document (.maqueta)

Ctrl+C ends it; so do closing the terminal and, outside Windows, SIGTERM. When --out cannot be
written then, the document is saved elsewhere, and a line says where.

With --out, a recovery copy is written to the folder of the settings every 5 s. After a crash the
window offers it at its next start, and the next serve with the same --out names it: give it as
FILE to go on. That folder is ~/.config/maqueta/ (or $XDG_CONFIG_HOME/maqueta/) on Linux,
%LOCALAPPDATA%\Maqueta on Windows, and ~/Library/Application Support/Maqueta on macOS.

Exit status: 0 success, 1 the work failed, 2 wrong usage.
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

} // namespace

int serveCommand(const std::vector<std::string>& words) {
    auto arguments = Arguments::parse(
        words,
        {{"--apply"}, {"--port"}, {"--kubeconfig"}, {"--speed"}, {"--out"}, {"--help", false}});
    if (!arguments) return complainUsage("serve", arguments.error().message);
    if (arguments->has("--help")) return std::fputs(serveHelp, stdout), success;
    const std::vector<std::string>& files = arguments->positional();
    if (files.size() > 1) return complainUsage("serve", "more than one FILE: " + files[1]);
    const std::string portText = arguments->value("--port").value_or("6443");
    const auto port = numberOf<std::uint16_t>(portText);
    if (!port) return complainUsage("serve", "--port is a number from 0 to 65535, not " + portText);
    const std::string speedText = arguments->value("--speed").value_or("1");
    const auto speed = numberOf<double>(speedText);
    if (!speed || !(*speed >= slowest && *speed <= fastest))
        return complainUsage("serve", "--speed is a number from 0.01 to 1000, not " + speedText);
    const auto out = arguments->value("--out");
    const auto kubeconfigPath = arguments->value("--kubeconfig");
    if (out)
        if (base::Status can = canBecomeDocument(*out); !can)
            return complain(can.error(), workFailed);
    if (kubeconfigPath)
        if (base::Status may = mayReplaceKubeconfig(*kubeconfigPath); !may)
            return complain(may.error(), workFailed);

    auto plan = planHeadless({.file = files.empty() ? "" : files.front(),
                              .manifests = arguments->values("--apply"),
                              .script = {},
                              .seed = {}});
    if (!plan) return complain(plan.error(), workFailed);
    const auto credentials = makeCredentials();
    if (!credentials) return complain(credentials.error(), workFailed);

    platform::Wakeup wakeup;
    const platform::EndSignals signals(wakeup);
    RequestQueue requests([&wakeup] { wakeup.wake(); });
    // The port comes first: a long document need not run only to find it taken. Who comes early
    // waits.
    auto opened = Listener::open({.port = *port}, *credentials, requests);
    if (!opened) {
        base::Error error = opened.error();
        error.message += ": choose another with --port, or --port 0 for any that is free";
        return complain(error, workFailed);
    }
    std::unique_ptr<Listener> listener = *std::move(opened);
    auto history = beginHistory(*plan, [&signals] { return signals.came(); });
    if (!history) return complain(history.error(), workFailed);
    ServedHistory served(*std::move(history));
    const auto file =
        out ? std::make_unique<ServedFile>(*out, plan->file, plan->document) : nullptr;
    served.prepare(*plan);
    if (!signals.came()) {
        ApiHandler handler(served, *listener);
        const auto path = kubeconfigPath ? base::Result<std::string>(*kubeconfigPath)
                                         : ownKubeconfigPath(std::to_string(listener->port()));
        if (!path) return complain(path.error(), workFailed);
        const auto kubeconfig = Kubeconfig::write(*path, listener->port(), *credentials);
        if (!kubeconfig) return complain(kubeconfig.error(), workFailed);
        if (!printExportLines(kubeconfig->path())) return workFailed; // finishOutput() says why
        served.run(handler, requests, wakeup, signals, *speed, file.get());
    }
    listener.reset();
    return file ? served.saveTo(*file) : success;
}

} // namespace maqueta::app
