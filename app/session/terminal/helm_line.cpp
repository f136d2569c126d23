#include "app/session/terminal/helm_line.h"

#include "base/json.h"
#include "base/strings.h"

#include <QCoreApplication>

namespace maqueta::app {
namespace {

constexpr std::string_view commandsWithChart = "install upgrade template show inspect";
constexpr std::string_view commandsOfPaths = "create lint package";
constexpr std::string_view otherHelmCommands =
    "uninstall un del delete list ls status history hist rollback get test version help";

constexpr std::string_view helmPathFlags = "-f --values --output-dir -d --destination";
constexpr std::string_view helmValueFlags =
    "-n --namespace --set --set-string --set-json --set-literal --timeout -o --output --revision "
    "--description "
    "--history-max --max --filter -l --selector --labels -s --show-only  --version --app-version "
    "--kube-version --api-versions --cascade --template --jsonpath";
constexpr std::string_view helmSwitches =
    "-h --help -A --all-namespaces -a --all -i --install -g --generate-name -q --short "
    "--create-namespace --dry-run --debug "
    "--wait --wait-for-jobs --atomic --rollback-on-failure --cleanup-on-fail --force "
    "--force-replace --force-conflicts --server-side "
    "--reuse-values --reset-values --reset-then-reuse-values --keep-history --ignore-not-found "
    "--no-hooks --skip-crds --include-crds "
    "--skip-tests --skip-schema-validation --strict --with-subcharts --logs --no-headers "
    "--deployed --failed --pending "
    "--superseded --uninstalled --hide-notes --is-upgrade --validate --take-ownership --replace";

// helm follows a reference in a schema to any file of the real computer.
bool refersOutside(const base::Json& schema) {
    if (!schema.is_structured()) return false;

    return std::ranges::any_of(schema, refersOutside) ||
           (schema.is_object() &&
            std::ranges::any_of(std::array{"$ref", "$dynamicRef", "$recursiveRef", "$schema"},
                                [&](const char* key) {
                                    if (!schema.contains(key) || !schema[key].is_string())
                                        return false;
                                    const std::string target = schema[key];
                                    return !target.starts_with('#') &&
                                           !target.starts_with("http://json-schema.org/") &&
                                           !target.starts_with("https://json-schema.org/");
                                }));
}

class HelmConfiner {
    Q_DECLARE_TR_FUNCTIONS(HelmConfiner)

public:
    HelmConfiner(const std::vector<std::string>& words, const std::string& workingDir,
                 const shell::FileSystem& files)
        : words_(words), workingDir_(workingDir), files_(files) {}

    base::Result<KubectlLine> confine() {
        while (next_ < words_.size()) {
            const std::string& word = words_[next_++];
            word.starts_with('-') ? takeFlag(word) : line_.args.push_back(word);
        }
        if (!isPortablePath(workingDir_)) pathOf(workingDir_);
        if (!line_.args.empty()) takeOperands();
        if (error_) return *error_;

        line_.args.insert(line_.args.end(), flags_.begin(), flags_.end());
        return line_;
    }

private:
    void refuse(const QString& why, const std::string& what) {
        if (!error_) error_ = base::Error{why.arg(QString::fromStdString(what)).toStdString()};
    }

    void takeFlag(const std::string& word) {
        const std::string name(base::cut(word, '=').first);
        if (base::isListed(name, helmSwitches)) return flags_.push_back(word);

        const bool isPath = base::isListed(name, helmPathFlags),
                   isConnection = base::isListed(name, "--kubeconfig --kube-context");
        if (!isPath && !isConnection && !base::isListed(name, helmValueFlags))
            return refuse(tr("helm does not take %1 in this terminal, which keeps it from your "
                             "real computer."),
                          name);
        if (name == word && next_ == words_.size()) return refuse(tr("%1 needs a value."), name);

        const std::string value = name == word ? words_[next_++] : word.substr(name.size() + 1);
        const auto confined = [&](std::string_view one) {
            return one == "-" ? std::string(one) : pathOf(std::string(one));
        };
        if (isConnection)
            line_.connection[name == "--kubeconfig" ? "kubeconfig" : "context"] = value;
        else
            flags_.push_back(
                name + '=' +
                (isPath ? base::joined(base::split(value, ','), ",", confined) : value));
    }

    void takeOperands() {
        const std::string command = line_.args.front();
        const std::span operands = std::span(line_.args).subspan(1);

        if (base::isListed(command, commandsOfPaths)) {
            for (std::string& path : operands) path = pathOf(path);
            if (operands.empty()) pathOf(".");
        } else if (base::isListed(command, commandsWithChart)) {
            if (!operands.empty()) takeChart(operands.back());
        } else if (!base::isListed(command, otherHelmCommands)) {
            refuse(tr("helm has no “%1” in this terminal: no repositories and no plugins. Bring a "
                      "chart in with File > Copy in, or use the Real shell."),
                   command);
        }

        const bool validates = base::isListed(command, "install upgrade template lint");
        if (validates && std::ranges::any_of(line_.paths, [&](const std::string& path) {
                return maySchemaLeave(path, 0);
            }))
            flags_.emplace_back("--skip-schema-validation");
    }

    void takeChart(std::string& chart) {
        const bool isLocal = chart.starts_with('.') || chart.starts_with('/') ||
                             files_.stat(shell::absolutePath(workingDir_, chart));
        if (!isLocal)
            refuse(tr("There is no chart “%1” here, and this terminal has no repositories. Bring "
                      "it in with File > Copy in, or use the Real shell."),
                   chart);
        chart = pathOf(chart);
    }

    // The schema in a packed chart cannot be seen.
    bool maySchemaLeave(const std::string& path, int depth) const {
        constexpr int deepest = 12;
        if (const auto names = files_.list(path))
            return depth > deepest || std::ranges::any_of(*names, [&](const std::string& name) {
                       return maySchemaLeave(shell::pathIn(path, name), depth + 1);
                   });

        const auto text = files_.read(path);
        if (!text || text->starts_with("\x1f\x8b")) return bool(text);
        if (base::lowerCase(shell::baseName(path)) != "values.schema.json") return false;

        const auto schema = base::parseJson(*text, path);
        return !schema || refersOutside(*schema);
    }

    std::string pathOf(const std::string& path) {
        if (!isPortablePath(path))
            refuse(HelmConfiner::tr("helm cannot use the path “%1” in this terminal. Give the file "
                                    "a plainer name."),
                   path);
        line_.paths.insert(shell::absolutePath(workingDir_, path));

        std::string inside = pathBelowRoot(workingDir_, path);
        if (inside != path) line_.spellings.emplace_back(inside, path);
        return inside;
    }

    const std::vector<std::string>& words_;
    const std::string& workingDir_;
    const shell::FileSystem& files_;
    std::size_t next_ = 0;
    std::vector<std::string> flags_; // Each is one word, so that no value passes for an operand.
    KubectlLine line_;
    std::optional<base::Error> error_;
};

} // namespace

base::Result<KubectlLine> confinedHelmLine(const std::vector<std::string>& words,
                                           const std::string& workingDir,
                                           const shell::FileSystem& files) {
    return HelmConfiner(words, workingDir, files).confine();
}

} // namespace maqueta::app
