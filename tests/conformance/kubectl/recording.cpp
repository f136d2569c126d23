#include "conformance/kubectl/recording.h"

#include "app/platform/wakeup.h"
#include "app/server/transport/listener.h"
#include "app/server/transport/request_queue.h"
#include "conformance/kubectl/recorded_cluster.h"
#include "conformance/kubectl/shell.h"
#include "conformance/kubectl/small_handler.h"
#include "conformance/kubectl/text.h"
#include "conformance/names.h"

#include <chrono>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <optional>

#include <unistd.h>

namespace maqueta::tests {
namespace {

using base::Json;
using Clock = std::chrono::steady_clock;
using std::chrono::milliseconds;

constexpr std::chrono::seconds longestCommand{60};
constexpr sim::Duration quiet = sim::milliseconds(700); // between two commands, as recorded
constexpr milliseconds tick{10};

// Commands that the model leaves out on purpose, by their number. At most ten.
const std::map<int, std::string>& excludedCommands() {
    static const std::map<int, std::string> table{
        {3, "names the builds of the recorded programs"},
        {235,
         "prints Kubernetes' sentences and a list of values, where the model has its own words"},
        {237,
         "prints Kubernetes' sentences and lists of values, where the model has its own words"},
        {240, "names the build of the recorded server"},
        {208, "the recorded server had rules of OpenShift"},
        {229, "met a kubelet that could not be reached"},
        {231, "met a kubelet that could not be reached"},
        {232, "met a kubelet that could not be reached"},
        {233, "met a kubelet that could not be reached"},
        {234, "met a kubelet that could not be reached"},
    };
    return table;
}

// What kubectl prints from a Go map comes in any order. Two recordings agreed on these by chance: a
// refused drain, and the data of a ConfigMap that is described.
bool isInAnyOrder(int number, const Json& row) {
    return number == 172 || number == 253 || row.value("reproducible", "yes") != "yes";
}

void writeFile(const std::filesystem::path& path, const std::string& text) {
    std::ofstream(path, std::ios::binary) << text;
}

void replaceAll(std::string& text, const std::string& what, const std::string& by) {
    for (auto at = text.find(what); at != std::string::npos; at = text.find(what, at + by.size()))
        text.replace(at, what.size(), by);
}

class Replay {
public:
    Replay(app::RequestQueue& queue, platform::Wakeup& wakeup, app::Listener& listener,
           const app::Credentials& credentials)
        : queue_(queue)
        , wakeup_(wakeup)
        , handler_(cluster_.cluster(), listener)
        , home_(std::filesystem::temp_directory_path() /
                ("maqueta-kubectl-" + std::to_string(::getpid()))) {
        std::filesystem::create_directories(home_ / "tmp");
        writeFile(home_ / "ca.crt", credentials.authority);
        server_ = "https://127.0.0.1:" + std::to_string(listener.port());
        // With the names of the recording, because kubectl prints them.
        writeFile(home_ / "config",
                  "apiVersion: v1\nkind: Config\nclusters:\n- name: kref\n"
                  "  cluster: {server: \"" +
                      server_ + "\", certificate-authority: \"" + (home_ / "ca.crt").string() +
                      "\"}\nusers:\n- name: admin\n  user: {token: " + credentials.token +
                      "}\ncontexts:\n- name: kref\n"
                      "  context: {cluster: kref, user: admin}\n"
                      "current-context: kref\n");
        // An editor that changes something of a ConfigMap.
        writeFile(home_ / "edit", "#!/bin/sh\nsed -i 's/^  k: .*/  k: edited/' \"$1\"\n");
        std::filesystem::permissions(home_ / "edit", std::filesystem::perms::owner_all);
    }
    ~Replay() {
        std::error_code none;
        std::filesystem::remove_all(home_, none);
    }
    Replay(const Replay&) = delete;
    Replay& operator=(const Replay&) = delete;

    std::string versionOfClient() {
        const Said said =
            type({.line = "kubectl version --client", .input = {}, .environment = {}});
        return said.status == 0 ? said.output.substr(0, said.output.find('\n')) : std::string();
    }

    std::optional<CaseResult> run(int number, const Json& row) {
        ShellCommand command{
            .line = row.at("cmd"), .input = row.value("stdin", ""), .environment = {}};
        replaceAll(command.line, "TMPDIR", (home_ / "tmp").string());
        const Json environment = row.value("env", Json::object());
        for (const auto& [name, value] : environment.items())
            command.environment.emplace_back(name, value == "EDIT_SCRIPT"
                                                       ? (home_ / "edit").string()
                                                       : value.get<std::string>());
        const Said said = type(command, row);
        if (!row.contains("rc")) return {};
        const auto excluded = excludedCommands().find(number);
        if (excluded != excludedCommands().end())
            return CaseResult{CaseResult::Outcome::Excluded, std::to_string(number),
                              excluded->second};
        const std::string difference = compare(number, row, said);
        return CaseResult{difference.empty() ? CaseResult::Outcome::Passed
                                             : CaseResult::Outcome::Failed,
                          std::to_string(number), difference};
    }

private:
    struct Said {
        int status = 0;
        std::string output, errors;
    };

    // The cluster's clock goes with the system's: kubectl waits by its own.
    void serveOnce() {
        const Clock::time_point now = Clock::now();
        cluster_.runFor(sim::nanoseconds(std::chrono::nanoseconds(now - last_).count()));
        last_ = now;
        handler_.movedOn();
        queue_.deliverTo(handler_);
        wakeup_.wait(tick);
    }

    Said type(ShellCommand command, const Json& row = Json::object()) {
        command.environment.emplace_back("HOME", home_.string());
        command.environment.emplace_back("TMPDIR", (home_ / "tmp").string());
        command.environment.emplace_back("KUBECONFIG", (home_ / "config").string());
        command.environment.emplace_back("LC_ALL", "C.UTF-8");
        RunningCommand running(command, home_.string());
        last_ = Clock::now();
        const Clock::time_point begin = last_;
        const bool isStopped = row.contains("killed_after_s");
        const auto most =
            isStopped ? std::chrono::seconds(row["killed_after_s"].get<int>()) : longestCommand;
        std::optional<RunningCommand> meanwhile;
        std::filesystem::create_directories(home_ / "meanwhile");
        while (!running.ended() && Clock::now() < begin + most) {
            serveOnce();
            if (!meanwhile && row.contains("during_after_2s") &&
                Clock::now() > begin + std::chrono::seconds(2)) {
                command.line = row["during_after_2s"];
                meanwhile.emplace(command, (home_ / "meanwhile").string());
            }
        }
        const bool stopped = !running.ended();
        running.stop();
        cluster_.runFor(quiet);
        takeNames();
        // What timeout(1) says of a program that it has stopped.
        return {stopped ? 124 : running.status(), masked(running.output()),
                masked(running.errors())};
    }

    void takeNames() {
        const std::vector<Written>& written = cluster_.cluster().written();
        for (; namesTaken_ < written.size(); ++namesTaken_) {
            const Written& one = written[namesTaken_];
            if (one.before || one.deleted || one.now->meta.ns != "demo") continue;
            names_.onCreated(*one.now.object);
            // Selectors have the hash of a template without a name before it.
            const api::Text* hash = one.now->meta.labels.find(api::names::labelPodTemplateHash);
            if (one.now->kind != api::Kind::ReplicaSet || !hash) continue;
            const std::string placeholder = names_.placeholder(one.now->meta.name.str());
            hashes_[hash->str()] = placeholder.substr(placeholder.rfind('<'));
        }
    }

    // With the recording's placeholders for what only this run knows.
    std::string masked(std::string text) const {
        replaceAll(text, server_, "https://<server>");
        replaceAll(text, (home_ / "tmp").string(), "TMP");
        replaceAll(text, home_.string(), "~");
        text = names_.inText(std::move(text));
        for (const auto& [hash, placeholder] : hashes_) replaceAll(text, hash, placeholder);
        return text;
    }

    std::string compare(int number, const Json& row, const Said& said) const {
        if (row["rc"] != said.status)
            return "the exit status was " + row["rc"].dump() + ", here " +
                   std::to_string(said.status) + ": " + said.errors.substr(0, 300);
        const std::string verdict = row.value("reproducible", "yes");
        const TextRules rules{.podAddresses = verdict != "yes",
                              .order = !isInAnyOrder(number, row),
                              // Two recordings did not agree on it.
                              .count = verdict != "no"};
        for (const auto& [name, ours] :
             {std::pair("stdout", &said.output), std::pair("stderr", &said.errors)}) {
            std::string recorded = row.value(name, "");
            if (name == std::string("stdout")) forgetClient(recorded);
            std::string here = *ours;
            forgetClient(here);
            if (std::string d = textDifference(recorded, here, rules); !d.empty())
                return std::string(name) + ", " + d;
        }
        return {};
    }

    // Which kubectl is here says nothing about the model.
    static void forgetClient(std::string& text) {
        for (const char* line : {"Client Version: ", "Kustomize Version: "})
            if (const auto at = text.find(line); at != std::string::npos)
                text.erase(at, text.find('\n', at) - at);
    }

    app::RequestQueue& queue_;
    platform::Wakeup& wakeup_;
    RecordedCluster cluster_;
    SmallHandler handler_;
    std::filesystem::path home_;
    std::string server_;
    Names names_;
    std::map<std::string, std::string> hashes_;
    std::size_t namesTaken_ = 0;
    Clock::time_point last_;
};

} // namespace

std::string replayKubectl(const KubectlRows& rows,
                          const std::function<void(const CaseResult&)>& tell) {
    platform::Wakeup wakeup;
    app::RequestQueue queue([&wakeup] { wakeup.wake(); });
    const auto credentials = app::makeCredentials();
    if (!credentials) return credentials.error().text();
    const auto listener = app::Listener::open({.port = 0}, *credentials, queue);
    if (!listener) return listener.error().text();
    Replay replay(queue, wakeup, **listener, *credentials);
    const std::string client = replay.versionOfClient();
    if (client.empty()) return "there is no kubectl on this machine";
    std::fprintf(stderr, "%s\n", client.c_str());
    for (const auto& [number, row] : rows)
        if (const auto result = replay.run(number, row)) tell(*result);
    return {};
}

} // namespace maqueta::tests
