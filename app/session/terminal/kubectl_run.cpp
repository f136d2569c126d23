#include "app/session/terminal/kubectl_run.h"

#include "app/console/kubectl_helper.h"
#include "app/platform/process.h"
#include "app/session/terminal/helm_line.h"
#include "base/utf8.h"

#include <QSaveFile>
#include <QStandardPaths>

namespace maqueta::app {
namespace {

// All of it stays in the document.
constexpr std::size_t mostOutputBytes = 8 << 20, mostOutputPieces = 2000;

constexpr const char* editScript = R"(eval "${KUBE_EDITOR:-${EDITOR:-vi}}" '"$0"')";
constexpr const char* diffScript =
    R"(status=0; for name in $(ls "$1"); do diff -u "$0/$name" "$1/$name" || status=1; done; )"
    R"(rm -r "$0" "$1"; exit $status)";

QString ownFolder() {
    return QString::fromStdU16String(platform::ownProgram().parent_path().u16string());
}

// The package's own comes first, because the person's may be too old for this server.
QString findClient(const QString& name) {
    const QString own =
        QStandardPaths::findExecutable(name, {ownFolder() + "/../lib/maqueta", ownFolder()});
    return own.isEmpty() ? QStandardPaths::findExecutable(name) : own;
}

std::vector<std::string> kubeconfigPathsOf(const shell::ExternalCommand& command,
                                           const KubectlLine& line) {
    std::vector<std::string_view> listed =
        base::wordsOf(command.environment.value("KUBECONFIG"), ":");
    if (line.connection.contains("kubeconfig")) listed = {line.connection.at("kubeconfig")};
    if (listed.empty()) listed = {"/root/.kube/config"};
    std::vector<std::string> paths;
    paths.reserve(listed.size());
    for (const std::string_view path : listed)
        paths.push_back(shell::absolutePath(command.workingDir, path));
    return paths;
}

bool writeRealFile(const QString& path, const std::string& content) {
    QSaveFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(QByteArray::fromStdString(content)) >= 0 &&
           file.commit();
}

} // namespace

KubectlRun::KubectlRun(const shell::ExternalCommand& command, const Setting& setting,
                       const std::optional<std::string>& completes) {
    if (const base::Status started = start(command, setting, completes); !started)
        notes_ = "error: " + started.error().message + '\n';
}

base::Status KubectlRun::start(const shell::ExternalCommand& command, const Setting& setting,
                               const std::optional<std::string>& completes) {
    const bool isHelm = command.args.front() == "helm";
    const QString program = findClient(isHelm ? "helm" : "kubectl");
    if (program.isEmpty() && isHelm)
        return base::Error{tr("helm is missing. Install it on your real computer, and put it "
                              "beside Maqueta or on your PATH.")
                               .toStdString()};
    if (program.isEmpty())
        return base::Error{tr("kubectl is missing. Put it beside Maqueta or on your PATH; every "
                              "package of Maqueta has it.")
                               .toStdString()};
    if (!folder_.isValid()) return base::Error{folder_.errorString().toStdString()};

    const shell::Words words = shell::wordsFrom(command.args, 1);
    auto line = isHelm ? confinedHelmLine(words, command.workingDir, setting.files)
                       : confinedLine(words, command.workingDir, setting.typed);
    if (!line) return line.error();

    // kubectl names its folder without links, as macOS has one in /var.
    files_.emplace(QDir(folder_.path()).canonicalPath() + "/root", line->kustomizes);
    for (const std::string& folder : {command.workingDir, std::string("/tmp")})
        files_->makeFolder(folder);
    if (line->kustomizes) line->paths.insert("/");
    for (const std::string& path : line->paths) files_->copyIn(setting.files, path);
    spellings_ = line->spellings;
    if (command.wantsTty)
        spellings_.emplace_back(
            "Unable to use a TTY - input is not a terminal or the right kind of file\n", "");

    const auto kubeconfig =
        prepareKubeconfig(kubeconfigPathsOf(command, *line), *line, setting, completes.has_value());
    if (!kubeconfig) return kubeconfig.error();

    if (line->command == "edit")
        line->args.insert(line->args.begin() + 1, "--windows-line-endings=false");
    if (base::isListed(line->command, "port-forward proxy") && !completes) {
        relay_.emplace(line->command == "proxy", setting.relayMark, setting.wake);
        notes_ =
            "[model] " +
            tr("This port also opens on localhost of your real computer. + opens another terminal.")
                .toStdString() +
            '\n';
    }

    QStringList args;
    for (const std::string& word : line->args) args << QString::fromStdString(word);
    if (completes)
        args = QStringList{"__completeNoDesc"} + args +
               QStringList{QString::fromStdString(*completes)};
    child_ = std::make_unique<ChildProcess>(
        ChildProcess::Start{program, args, files_->realPath(command.workingDir),
                            environmentFor(*line, *kubeconfig), command.printsToTerminal,
                            folder_.path()},
        setting.wake);
    return {};
}

base::Result<QString> KubectlRun::prepareKubeconfig(const std::vector<std::string>& paths,
                                                    const KubectlLine& line, const Setting& setting,
                                                    bool completes) {
    // `kubectl config` connects to nothing, and changes the simulated files.
    if (line.command == "config" && !completes && std::ranges::all_of(paths, isPortablePath)) {
        const bool flattens = std::ranges::any_of(
            line.args, [](const std::string& word) { return word.starts_with("--flatten"); });
        QStringList real;
        for (const std::string& path : paths) {
            if (const auto text = setting.files.read(path); text && flattens && namesFiles(*text))
                return base::Error{tr("--flatten does not read the files that a kubeconfig names "
                                      "here. Use --embed-certs when you add them.")
                                       .toStdString()};
            files_->copyIn(setting.files, path);
            real << files_->realPath(path);
        }
        return real.join(QDir::listSeparator());
    }
    const auto made = realKubeconfig(setting.files, paths, line, setting.world, setting.server);
    if (!made) return made.error();
    const QString path = folder_.filePath("kubeconfig");
    if (!writeRealFile(path, made->text)) return base::Error{"cannot write " + path.toStdString()};
    spellings_.emplace_back(made->address, made->simulatedAddress);
    spellings_.emplace_back(path.toStdString(), paths.front());
    return path;
}

QProcessEnvironment KubectlRun::environmentFor(const KubectlLine& line,
                                               const QString& kubeconfig) const {
    const QProcessEnvironment own = QProcessEnvironment::systemEnvironment();
    QProcessEnvironment its;
    const auto set = [&](std::initializer_list<const char*> names, const QString& value) {
        for (const char* name : names) its.insert(name, value);
    };
    set({"KUBECONFIG"}, kubeconfig);
    set({"HOME", "USERPROFILE", "PATH", kubectlHelperVariable},
        QDir::toNativeSeparators(folder_.path()));
    set({"TMPDIR", "TMP", "TEMP"}, QDir::toNativeSeparators(files_->realPath("/tmp")));
    if (base::isListed(line.command, "apply create diff edit"))
        set({"PATH"}, QDir::toNativeSeparators(ownFolder()));
    set({"KUBE_EDITOR", "KUBECTL_EXTERNAL_DIFF"},
        QDir::separator() == '/' ? "maqueta" : "maqueta.exe");
    set({"KUBERC"}, "off");
    set({"HELM_NO_PLUGINS"}, "1");
    set({"HELM_CACHE_HOME", "HELM_CONFIG_HOME", "HELM_DATA_HOME"}, folder_.filePath("helm"));
    set({"GIT_ALLOW_PROTOCOL"}, "none"); // A kustomization may name a repository.
    set({"NoDefaultCurrentDirectoryInExePath"}, "1");
    // Go uses no proxy for 127.0.0.1, so only the window's server can be reached.
    if (!line.downloads) set({"HTTP_PROXY", "HTTPS_PROXY"}, "http://127.0.0.1:0");
    for (const QString& name : own.keys())
        if (name.toUpper() == "SYSTEMROOT" || name == "LD_LIBRARY_PATH" ||
            (line.downloads && name.endsWith("_proxy", Qt::CaseInsensitive)))
            its.insert(name, own.value(name));
    return its;
}

void KubectlRun::feed(const shell::ExternalCommand& command) {
    if (relay_) relay_->feed(command);
    if (child_)
        child_->write(
            std::string_view(command.input).substr(std::exchange(fed_, command.input.size())),
            command.inputEnded);
}

void KubectlRun::answerHelper(const shell::ExternalCommand& command,
                              const shell::FileSystem& files) {
    answered_ = command.statuses.size();
    if (!edited_.empty()) files_->copyIn(files, std::exchange(edited_, {}));
    writeRealFile(folder_.filePath(kubectlHelperStatus), std::to_string(command.statuses.back()));
}

void KubectlRun::takeHelperRequest(cluster::CommandOutput& output) {
    QFile request(folder_.filePath(kubectlHelperRequest));
    if (!request.open(QIODevice::ReadOnly)) return;
    const std::string text = files_->withoutRoot(request.readAll().toStdString());
    request.remove();
    const std::vector<std::string_view> words = base::wordsOf(text, "\n");
    const bool edits = words.size() == 1; // A diff has two folders.
    if (edits) edited_ = words.back();
    output.files = files_->takeWritten();
    output.run = {"sh", "-c", edits ? editScript : diffScript};
    output.run.insert(output.run.end(), words.begin(), words.end());
}

std::string KubectlRun::asSimulated(const std::string& text) const {
    std::string simulated = files_->withoutRoot(text);
    for (const auto& [real, typed] : spellings_)
        if (real.find_first_not_of("./") != std::string::npos)
            simulated = base::replaced(simulated, real, typed);
    return simulated;
}

std::optional<cluster::CommandOutput> KubectlRun::take() {
    cluster::CommandOutput output;
    output.err = base::validUtf8(std::exchange(notes_, {}));
    if (!child_) return output.status = 1, output;
    if (auto relayed = relay_ ? relay_->take() : std::nullopt)
        return withinLimits(*std::move(relayed));

    const ChildProcess::Output printed = child_->take();
    if (relay_) relay_->hear(printed.out);
    output.out = asSimulated(printed.out);
    output.err += base::validUtf8(asSimulated(printed.err));
    output.status = printed.status;
    takeHelperRequest(output);
    if (printed.status) {
        output.files = files_->takeWritten();
        output.run = files_->removed();
        if (!output.run.empty()) output.run.insert(output.run.begin(), {"rm", "-f"});
    }
    if (output == cluster::CommandOutput()) return std::nullopt;
    return withinLimits(std::move(output));
}

cluster::CommandOutput KubectlRun::withinLimits(cluster::CommandOutput output) {
    bytes_ += output.out.size() + output.err.size();
    for (const CopiedFiles::File& file : output.files) bytes_ += file.content.size();
    if (bytes_ <= mostOutputBytes && ++pieces_ <= mostOutputPieces) return output;
    const QString why = tr("kubectl was stopped: a command may bring %1 MiB, in %2 pieces.")
                            .arg(mostOutputBytes >> 20)
                            .arg(mostOutputPieces);
    output = {};
    output.err = "[model] " + why.toStdString() + '\n';
    output.status = 1;
    return output;
}

} // namespace maqueta::app
