#include "machines/static_pods/start_checks.h"

#include "api/codec/parts.h"
#include "base/strings.h"
#include "images/certificates.h"
#include "machines/containers/places.h"
#include "machines/static_pods/flag_table.h"
#include "machines/static_pods/manifests.h"
#include "node/pod/words.h"
#include "yaml/yaml.h"

#include <re2/re2.h>

namespace maqueta::cluster {
namespace {

using api::codec::at;
using api::codec::textAt;

// What a program says before "open PATH", where that is more than nothing.
constexpr std::pair<std::string_view, const char*> readingOfFlags[] = {
    {"--etcd-cafile --etcd-certfile --etcd-keyfile", "error creating storage factory: "},
    {"--service-account-signing-key-file", "failed to parse service-account-issuer-key-file: "},
    {"--audit-policy-file", "loading audit policy file: failed to read file path: "},
    {"--encryption-provider-config", "error while parsing file: error while loading file: "},
    {"--client-ca-file", "unable to load client CA provider: "}};

constexpr std::pair<const char*, const char*> certificatesAndKeys[] = {
    {"--tls-cert-file", "--tls-private-key-file"},
    {"--etcd-certfile", "--etcd-keyfile"},
    {"--cert-file", "--key-file"},
    {"--peer-cert-file", "--peer-key-file"},
    {"--cluster-signing-cert-file", "--cluster-signing-key-file"}};

bool namesConfiguration(std::string_view flag) {
    return flag.ends_with("config-file") || flag == "--audit-policy-file" ||
           (flag.ends_with("-config") && flag != "--runtime-config");
}

bool namesFile(std::string_view flag) {
    return flag.ends_with("file") || namesConfiguration(flag) ||
           base::isListed(
               flag,
               "--kubelet-certificate-authority --kubelet-client-certificate --kubelet-client-key");
}

// Returns the port of each URL in a list.
std::vector<std::uint16_t> portsIn(std::string_view urls) {
    std::vector<std::uint16_t> ports;
    for (const std::string_view url : base::wordsOf(urls, ","))
        ports.push_back(
            base::wholeNumber<std::uint16_t>(base::trimmed(url.substr(url.rfind(':') + 1), "/"))
                .value_or(0));
    return ports;
}

base::Json entryOfKubeconfig(const base::Json& config, const std::string& kind,
                             std::string_view name) {
    for (const base::Json& entry : at(config, (kind + 's').c_str()))
        if (textAt(entry, "name") == name) return at(entry, kind.c_str());
    return {};
}

// Returns 0, on which nothing listens, for a host that has no API server or load balancer.
std::uint16_t portOfServer(const Machines& w, std::string_view url) {
    const std::vector<std::string_view> parts = base::wordsOf(url, "/:");
    if (parts.size() < 3 || parts[0] != "https") return 0;

    const network::MachineId host = machineAt(w, parts[1]);
    const bool serves = host.valid() && (w.findProcess(host, ProcessKind::ApiServer).valid() ||
                                         w.findProcess(host, ProcessKind::LoadBalancer).valid());
    const bool isLocal = base::isListed(parts[1], "localhost 127.0.0.1");
    return serves || isLocal ? base::wholeNumber<std::uint16_t>(parts[2]).value_or(0) : 0;
}

class ComponentCheck {
public:
    ComponentCheck(const Machines& w, const Manifest& manifest)
        : w_(w)
        , pod_(*manifest.pod)
        , process_(w.process(manifest.process))
        , line_(commandLineOf(pod_)) {}

    StartCheck run() {
        out_.ports = usualPortsOf(process_.kind);
        for (const auto check :
             {&ComponentCheck::checkImage, &ComponentCheck::checkCommand,
              &ComponentCheck::checkChoices, &ComponentCheck::checkKubeconfigs,
              &ComponentCheck::checkFiles, &ComponentCheck::checkKeys, &ComponentCheck::checkPorts})
            if (out_.error.empty()) (this->*check)();
        return std::move(out_);
    }

private:
    std::optional<std::string> read(const std::string& path) const {
        return readMachineFile(w_, process_.machine, hostPathOf(pod_, path));
    }

    // Returns a name such as "etcd/ca.crt", or an empty text for a file that stands for none.
    std::string certificateOf(std::string_view flag) const {
        const std::string text = read(line_.valueOf(flag)).value_or("");
        if (!text.starts_with(images::certificateStandIn)) return {};
        return std::string(base::trimmed(text.substr(images::certificateStandIn.size())));
    }

    void checkImage() {
        const std::string image = pod_.spec->containers.front().image.str();
        const std::string release = process_.kind == ProcessKind::Etcd ? R"(v?3\.\d\.\d\d?(-\d)?)"
                                                                       : R"(v1\.[1-3]\d\.\d\d?)";
        if (RE2::FullMatch(image, ".+/" + std::string(text(process_.kind)) + ':' + release) ||
            w_.kubeletOptions().images.isOnNodes(image))
            return;

        out_.error = {
            "Failed to pull image " + node::inQuotes(image) + ": " + node::fullImageName(image) +
                ": not found",
            {MAQUETA_TEXT("Reasons", "its image {image} does not exist"), {{"image", image}}},
            StartError::Stage::Image};
    }

    void checkCommand() {
        const std::string program = programOf(pod_);
        out_.error = line_.error;
        if (shell::baseName(program) == text(process_.kind)) return;

        out_.error = {
            "failed to create containerd task: unable to start container process: exec: \"" +
                program + "\": executable file not found in $PATH: unknown",
            {MAQUETA_TEXT("Reasons", "its image has no program “{name}”"), {{"name", program}}},
            StartError::Stage::Program};
    }

    void checkChoices() {
        const auto check = [&](const std::string& flag, bool (*isKnown)(std::string_view),
                               const char* before, const char* after) {
            const std::string list = line_.valueOf("--" + flag);
            for (const std::string_view value : base::wordsOf(list, ","))
                if (!isKnown(value))
                    out_.error = {flag + before + node::inQuotes(value) + after,
                                  {MAQUETA_TEXT("Reasons", "“{value}” is no value for {flag}"),
                                   {{"value", std::string(value)}, {"flag", "--" + flag}}}};
        };
        check("authorization-mode", isAuthorizationMode, " ", " is not a valid mode");
        check("enable-admission-plugins", isAdmissionPlugin, " plugin ", " is unknown");
        check("disable-admission-plugins", isAdmissionPlugin, " plugin ", " is unknown");
    }

    void checkKubeconfigs() {
        const auto reader = [&](const std::string& path) { return read(path); };
        const bool needsOne = takesLease(process_.kind) && !line_.flags.contains("--config");
        if (needsOne || line_.flags.contains("--kubeconfig"))
            out_ = checkKubeconfig(w_, line_.valueOf("--kubeconfig"), reader);

        for (const std::string use : {"authentication", "authorization"}) {
            const std::string path = line_.valueOf("--" + use + "-kubeconfig");
            if (path.empty() || !out_.error.empty()) continue;

            out_.error = checkKubeconfig(w_, path, reader).error;
            if (!out_.error.empty())
                out_.error.line.insert(0, "failed to get delegated " + use + " kubeconfig: ");
        }
    }

    void checkFiles() {
        for (const auto& [flag, path] : line_.flags) {
            if (!namesFile(flag) || path.empty() || !out_.error.empty()) continue;

            std::string doing;
            for (const auto& [flags, words] : readingOfFlags)
                if (base::isListed(flag, flags)) doing = words;

            const std::optional<std::string> text = read(path);
            if (text && namesConfiguration(flag))
                parseConfiguration(*text, doing, path, out_.error);
            if (text) continue;

            out_.error = missingFile(doing, path);
            if (readMachineFile(w_, process_.machine, path))
                out_.error.cause = {
                    MAQUETA_TEXT("Reasons", "no volume brings {path} into its container"),
                    {{"path", path}}};
        }
    }

    void checkKeys() {
        for (const auto& [certificate, key] : certificatesAndKeys) {
            const std::string name = certificateOf(certificate);
            if (!name.empty() && certificateOf(key) != base::replaced(name, ".crt", ".key"))
                out_.error = {
                    "tls: private key does not match public key",
                    {MAQUETA_TEXT("Reasons", "{key} does not name the key of {certificate}"),
                     {{"key", key}, {"certificate", certificate}}}};
        }

        if (const std::string authority = certificateOf("--etcd-cafile");
            !authority.empty() && authority != "etcd/ca.crt")
            out_.error = {
                "error creating storage factory: context deadline exceeded: transport: "
                "authentication handshake "
                "failed: tls: failed to verify certificate: x509: certificate signed by unknown "
                "authority",
                {MAQUETA_TEXT("Reasons", "--etcd-cafile does not name the authority of etcd")}};
    }

    void checkPorts() {
        if (process_.kind == ProcessKind::Etcd) {
            const std::vector<std::uint16_t> ports = portsIn(line_.valueOf("--listen-client-urls"));
            if (!ports.empty()) out_.ports.listens = ports.front();
        }
        if (process_.kind != ProcessKind::ApiServer) return;

        const network::ProcessId etcd = w_.findProcess(process_.machine, ProcessKind::Etcd);
        if (etcd.valid()) out_.ports.dials = w_.portsOf(etcd).listens;
        out_.ports.listens = base::wholeNumber<std::uint16_t>(line_.valueOf("--secure-port"))
                                 .value_or(out_.ports.listens);

        const std::string servers = line_.valueOf("--etcd-servers");
        if (servers.empty())
            out_.error = {"--etcd-servers must be specified",
                          {MAQUETA_TEXT("Reasons", "it needs the flag --etcd-servers")}};
        else if (!base::isAmong(out_.ports.dials, portsIn(servers)))
            out_.error = {
                "error creating storage factory: context deadline exceeded, dialing " + servers +
                    ": connect: connection refused",
                {MAQUETA_TEXT("Reasons", "no etcd listens at {address}"), {{"address", servers}}}};
    }

    const Machines& w_;
    const api::Pod& pod_;
    const Process& process_;
    const CommandLine line_;
    StartCheck out_;
};

} // namespace

StartCheck checkComponent(const Machines& w, const Manifest& manifest) {
    return ComponentCheck(w, manifest).run();
}

StartCheck checkKubeconfig(const Machines& w, const std::string& path, const FileReader& read) {
    StartCheck out;
    const std::optional<std::string> text = read(path);
    if (!text && !path.empty()) return {missingFile("", path)};

    const base::Json config = parseConfiguration(
        text.value_or(""), "error loading config file " + node::inQuotes(path) + ": ", path,
        out.error);
    if (!out.error.empty()) return out;

    const base::Json context =
        entryOfKubeconfig(config, "context", textAt(config, "current-context"));
    const base::Json cluster = entryOfKubeconfig(config, "cluster", textAt(context, "cluster"));
    const base::Json user = entryOfKubeconfig(config, "user", textAt(context, "user"));
    out.ports.server = textAt(cluster, "server").str();
    out.ports.dials = portOfServer(w, out.ports.server);
    if (out.ports.server.empty())
        return {{"invalid configuration: no configuration has been provided",
                 {MAQUETA_TEXT("Reasons", "its kubeconfig names no API server")}}};

    for (const base::Text& file : {textAt(cluster, "certificate-authority"),
                                   textAt(user, "client-certificate"), textAt(user, "client-key")})
        if (!file.empty() && !read(file.str()))
            return {missingFile("invalid configuration: unable to read " + file.str() + " due to ",
                                file.str())};
    return out;
}

StartError missingFile(const std::string& doing, const std::string& path) {
    const char* call = path.ends_with(".conf") ? "stat " : "open ";
    return {doing + call + path + ": no such file or directory",
            {MAQUETA_TEXT("Reasons", "the file {path} does not exist"), {{"path", path}}}};
}

base::Json parseConfiguration(const std::string& text, const std::string& doing,
                              const std::string& path, StartError& error) {
    base::Warnings duplicates;
    const auto documents = manifest::parseYaml(text, {}, manifest::YamlRoot::Map, &duplicates);
    if (documents) return documents->empty() ? base::Json() : documents->front().json;

    error = {doing + "yaml: line " + std::to_string(documents.error().line) + ": " +
                 documents.error().message,
             {MAQUETA_TEXT("Reasons", "{path} is not valid YAML"), {{"path", path}}}};
    return {};
}

} // namespace maqueta::cluster
