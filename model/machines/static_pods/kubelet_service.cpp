#include "machines/static_pods/kubelet_service.h"

#include "api/codec/parts.h"
#include "base/strings.h"
#include "base/terminal/shell_words.h"
#include "machines/static_pods/manifests.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"
#include "node/pod/words.h"

namespace maqueta::cluster {
namespace {

using api::codec::textAt;
using Variables = std::map<std::string, std::string, std::less<>>;

// A flag wins over the field of the configuration.
struct KubeletSetting {
    const char* flag;
    const char* field; // A JSON pointer.
};
constexpr KubeletSetting authoritySetting{"--client-ca-file", "/authentication/x509/clientCAFile"},
    certificateSetting{"--tls-cert-file", "/tlsCertFile"},
    keySetting{"--tls-private-key-file", "/tlsPrivateKeyFile"},
    driverSetting{"--cgroup-driver", "/cgroupDriver"},
    runtimeSetting{"--container-runtime-endpoint", "/containerRuntimeEndpoint"},
    folderSetting{"--pod-manifest-path", "/staticPodPath"};
constexpr KubeletSetting readSettings[] = {authoritySetting, certificateSetting, keySetting,
                                           driverSetting,    runtimeSetting,     folderSetting};

void assignVariables(std::string_view text, Variables& variables) {
    for (const std::string& word : base::splitShellLine(text).words) {
        const auto [name, value] = base::cut(word, '=');
        variables[std::string(name)] = value;
    }
}

// Returns the words of the last ExecStart, in which each $NAME has become the words of its value.
std::vector<std::string> commandOfUnit(const std::string& unit, const FileReader& read) {
    Variables variables;
    std::vector<std::string> files;
    std::string command;
    const std::string joined = base::replaced(unit, "\\\n", " ");
    for (const std::string_view line : base::wordsOf(joined, "\n")) {
        const auto [key, value] = base::cut(base::trimmed(line), '=');
        if (key == "Environment") assignVariables(value, variables);
        if (key == "EnvironmentFile") files.emplace_back(base::trimmed(value, "- "));
        if (key == "ExecStart") command = value;
    }

    for (const std::string& path : files) {
        const std::string text = read(path).value_or("");
        for (const std::string_view line : base::wordsOf(text, "\n")) {
            const auto [name, value] = base::cut(line, '=');
            variables[std::string(base::trimmed(name))] = base::trimmed(value, " \"'");
        }
    }

    std::vector<std::string> words;
    for (const std::string_view word : base::wordsOf(command)) {
        const std::string_view text =
            word.starts_with('$') ? variables[std::string(base::trimmed(word, "${}"))] : word;
        for (const std::string_view part : base::wordsOf(text)) words.emplace_back(part);
    }
    return words;
}

class KubeletCheck {
public:
    KubeletCheck(const Machines& w, network::MachineId machine, const std::string& unit)
        : w_(w)
        , machine_(machine)
        , read_(
              [&w, machine](const std::string& path) { return readMachineFile(w, machine, path); })
        , words_(commandOfUnit(unit, read_))
        , line_(readCommandLine(words_)) {}

    KubeletStart run() {
        out_.command = base::joined(words_, " ");
        for (const auto check :
             {&KubeletCheck::checkCommand, &KubeletCheck::checkConfiguration,
              &KubeletCheck::checkFiles, &KubeletCheck::checkServer, &KubeletCheck::checkRuntime})
            if (out_.error.empty()) (this->*check)();

        out_.manifestsFolder = valueOf(folderSetting, "");
        if (!out_.manifestsFolder.empty())
            out_.manifestsFolder = shell::absolutePath("/", out_.manifestsFolder);
        if (out_.error.empty()) findUnread();
        return std::move(out_);
    }

private:
    std::string valueOf(const KubeletSetting& setting, const char* usual) const {
        const base::Json::json_pointer field(setting.field);
        const bool isSet = config_.contains(field) && config_[field].is_string();
        return line_.valueOf(setting.flag, isSet ? config_[field].get<std::string>() : usual);
    }

    void checkCommand() {
        const std::string program = words_.empty() ? "" : words_.front();
        out_.error = line_.error;
        const bool isLinked = shell::baseName(program) == "kubelet" && read_(program);
        if (isLinked || base::isListed(program, "/usr/bin/kubelet /bin/kubelet kubelet")) return;

        out_.error = {"kubelet.service: Unable to locate executable '" + program +
                          "': No such file or directory",
                      {MAQUETA_TEXT("Reasons", "its unit runs {path}, which does not exist"),
                       {{"path", program}}},
                      StartError::Stage::Program};
    }

    void checkConfiguration() {
        const std::string path = line_.valueOf("--config");
        if (path.empty()) return;

        const std::string doing = "failed to load kubelet config file, path: " + path +
                                  ", error: failed to load Kubelet config file " + path +
                                  ", error ";
        const std::optional<std::string> text = read_(path);
        if (!text)
            return void(out_.error = missingFile(doing + "failed to read kubelet config file " +
                                                     node::inQuotes(path) + ", error: ",
                                                 path));

        config_ = parseConfiguration(*text, doing + "failed to decode: ", path, out_.error);
        const base::Text kind = textAt(config_, "kind"), version = textAt(config_, "apiVersion");
        if (!out_.error.empty() ||
            (kind == "KubeletConfiguration" && version == "kubelet.config.k8s.io/v1beta1"))
            return;

        out_.error = {
            doing + (text->empty() ? "kubelet config file " + node::inQuotes(path) + " was empty"
                                   : "failed to decode: no kind " + node::inQuotes(kind) +
                                         " is registered for version " + node::inQuotes(version)),
            {MAQUETA_TEXT("Reasons", "{path} holds no KubeletConfiguration of a known version"),
             {{"path", path}}}};
    }

    void checkFiles() {
        for (const KubeletSetting& setting : {keySetting, certificateSetting, authoritySetting}) {
            const std::string path = valueOf(setting, "");
            const std::string doing = setting.flag == authoritySetting.flag
                                          ? "unable to load client CA file " + path + ": "
                                          : "";
            if (!path.empty() && !read_(path))
                out_.error =
                    missingFile("failed to construct kubelet dependencies: " + doing, path);
        }
    }

    void checkServer() {
        const std::string path = line_.valueOf("--kubeconfig"),
                          bootstrap = line_.valueOf("--bootstrap-kubeconfig");
        static_cast<StartCheck&>(out_) = checkKubeconfig(w_, path, read_);
        if (out_.error.empty()) return;

        // Without a kubeconfig of its own, it tries to join the cluster anew.
        const bool triesToJoin = !read_(path) && !bootstrap.empty();
        out_.error.line =
            "failed to run Kubelet: " +
            (triesToJoin ? missingFile("unable to load bootstrap kubeconfig: ", bootstrap).line
                         : "invalid kubeconfig: " + out_.error.line);
    }

    void checkRuntime() {
        const std::string endpoint = valueOf(runtimeSetting, node::runtimeEndpoint),
                          driver = valueOf(driverSetting, "cgroupfs");
        if (base::replaced(endpoint, "/var/run/", "/run/") != node::runtimeEndpoint)
            out_.error = {"failed to run Kubelet: " + runtimeRefusal(endpoint),
                          {MAQUETA_TEXT("Reasons", "no container runtime listens at {address}"),
                           {{"address", endpoint}}}};
        else if (w_.runtime(machine_).isStopped())
            out_.error = {"failed to run Kubelet: " + runtimeRefusal(endpoint),
                          {MAQUETA_TEXT("Reasons", "containerd is stopped")}};
        else if (driver != "systemd")
            out_.error = {
                "failed to run Kubelet: misconfiguration: kubelet cgroup driver: " +
                    node::inQuotes(driver) +
                    " is different from containerd cgroup driver: \"systemd\"",
                {MAQUETA_TEXT("Reasons",
                              "its cgroup driver is {driver}, but that of containerd is systemd"),
                 {{"driver", driver}}}};
    }

    void findUnread() {
        StartError none;
        base::Json now = config_.flatten();
        base::Json usual =
            parseConfiguration(std::string(node::kubeletConfigText), {}, {}, none).flatten();
        auto flags = line_.flags;
        for (const KubeletSetting& setting : readSettings) {
            now[setting.field] = usual[setting.field] = nullptr;
            flags.erase(setting.flag);
        }

        std::set<std::string> names;
        for (const base::Json* side : {&now, &usual})
            for (const auto& item : side->items())
                if (now.value(item.key(), base::Json()) != usual.value(item.key(), base::Json()))
                    names.emplace(
                        base::cut(std::string_view(item.key())
                                      .substr(std::min<std::size_t>(1, item.key().size())),
                                  '/')
                            .first);
        for (const auto& [flag, value] : flags)
            if (!base::isListed(flag, "--config --kubeconfig --bootstrap-kubeconfig"))
                names.insert(flag);
        out_.unread.assign(names.begin(), names.end());
    }

    const Machines& w_;
    const network::MachineId machine_;
    const FileReader read_;
    const std::vector<std::string> words_;
    const CommandLine line_;
    base::Json config_ = base::Json::object();
    KubeletStart out_;
};

} // namespace

std::string kubeletUnitOf(const Machines& w, network::MachineId machine) {
    const shell::Tree* tree =
        w.volumes().find(node::machineVolumeName(w.machine(machine).spec.name));
    if (!tree) return {};

    // The unit comes before its drop-ins, and a file in /etc hides its namesake in /usr/lib.
    std::map<std::string, std::string> texts;
    for (const auto& [path, file] : tree->files())
        if (node::isOfKubeletUnit(path) && file.type == shell::FileType::Regular)
            texts.try_emplace(
                path.view().ends_with(".service") ? "" : std::string(shell::baseName(path)),
                "# " + path.str() + '\n' + file.content.read());
    return base::joined(texts, "\n", [](const auto& each) { return each.second; });
}

KubeletStart checkKubelet(const Machines& w, network::MachineId machine, const std::string& unit) {
    return KubeletCheck(w, machine, unit).run();
}

std::string runtimeRefusal(std::string_view endpoint) {
    return "validate service connection: validate CRI v1 runtime API for endpoint " +
           node::inQuotes(endpoint) +
           ": rpc error: code = Unavailable desc = connection error: desc = \"transport: Error "
           "while dialing: dial unix " +
           base::replaced(endpoint, "unix://", "") + ": connect: no such file or directory\"";
}

} // namespace maqueta::cluster
