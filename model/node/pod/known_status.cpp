#include "node/pod/known_status.h"

#include "base/strings.h"

namespace maqueta::node {
namespace {

std::string_view programName(std::string_view path) {
    return path.substr(path.rfind('/') + 1);
}

// `last` is the status of the command before it.
std::optional<int> statusOfSimple(std::string_view command, int last) {
    const auto [path, rest] = base::cut(command, ' ');
    const std::string_view name = programName(path);
    if (name == "exit") return rest.empty() ? last : base::wholeNumber<int>(base::trimmed(rest));
    if (name == "false") return 1;
    return base::isListed(name, "true echo :") ? std::optional(0) : std::nullopt;
}

std::optional<int> statusOfScript(std::string_view script) {
    if (script.find_first_of("$`<>(){}#\\") != std::string_view::npos) return {};

    int status = 0;
    for (bool runs = true; !script.empty();) {
        const std::size_t end = std::min(script.find_first_of(";\n&|"), script.size());
        const std::string_view command = base::trimmed(script.substr(0, end));
        if (runs && !command.empty()) {
            const std::optional<int> own = statusOfSimple(command, status);
            if (!own || command.starts_with("exit")) return own;
            status = *own;
        }

        script.remove_prefix(end);
        const bool isAnd = script.starts_with("&&"), isOr = script.starts_with("||");
        if (!isAnd && !isOr && (script.starts_with('&') || script.starts_with('|'))) return {};
        runs = isAnd ? status == 0 : !isOr || status != 0;
        script.remove_prefix(std::min<std::size_t>(isAnd || isOr ? 2 : 1, script.size()));
    }
    return status;
}

} // namespace

std::optional<int> knownStatusOf(std::span<const base::Text> command) {
    if (command.empty()) return {};

    const std::string_view program = programName(command.front());
    if (base::isListed(program, "true false")) return program == "false" ? 1 : 0;

    const bool isScript =
        command.size() >= 3 && base::isListed(program, "sh bash ash dash") && command[1] == "-c";
    return isScript ? statusOfScript(command[2]) : std::nullopt;
}

} // namespace maqueta::node
