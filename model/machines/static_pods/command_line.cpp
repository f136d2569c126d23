#include "machines/static_pods/command_line.h"

#include "base/strings.h"
#include "machines/static_pods/flag_table.h"

#include <re2/re2.h>

namespace maqueta::cluster {
namespace {

// Returns Go's words for a value that does not fit its type, or else an empty text.
std::string parseErrorOf(const std::string& value, FlagType type) {
    const std::string quoted = base::jsonText(value);
    switch (type) {
    case FlagType::Switch:
        if (base::isListed(value, "1 t T TRUE true True 0 f F FALSE false False")) return {};
        return "strconv.ParseBool: parsing " + quoted + ": invalid syntax";
    case FlagType::Number:
        if (RE2::FullMatch(value, R"([-+]?\d+)")) return {};
        return "strconv.ParseInt: parsing " + quoted + ": invalid syntax";
    case FlagType::Duration:
        if (RE2::FullMatch(value, R"([-+]?(0|([\d.]+([num]?s|m|h))+))")) return {};
        return "time: invalid duration " + quoted;
    case FlagType::Address:
        if (network::readIp(value).valid() || value == "0.0.0.0" || base::contains(value, "::"))
            return {};
        return "failed to parse IP: " + quoted;
    case FlagType::Text: break;
    }
    return {};
}

class CommandLineReader {
public:
    explicit CommandLineReader(const std::vector<std::string>& words)
        : words_(words), program_(shell::baseName(words.front())) {}

    CommandLine read() {
        while (next_ < words_.size()) {
            const std::string& word = words_[next_++];
            if (word.size() > 1 && word.starts_with('-'))
                takeFlag(word);
            else if (!word.empty())
                refuseArgument(word);
        }
        return std::move(line_);
    }

private:
    bool isEtcd() const { return program_ == "etcd"; }

    void refuse(const std::string& why, base::Sentence cause) {
        if (!line_.error.empty()) return;

        if (program_ == "kubelet")
            line_.error = {"failed to parse kubelet flag: " + why, std::move(cause)};
        else
            line_.error = {isEtcd() ? why : "Error: " + why, std::move(cause),
                           StartError::Stage::Flags};
    }

    void refuseArgument(const std::string& word) {
        refuse(isEtcd() ? '\'' + word + "' is not a valid flag"
                        : base::jsonText(program_) + " does not take any arguments, got [" +
                              base::jsonText(word) + ']',
               {MAQUETA_TEXT("Reasons", "“{word}” in its command is no flag"), {{"word", word}}});
    }

    void refuseFlag(const std::string& word, const std::string& name) {
        std::string why = "unknown flag: --" + name;
        if (!word.starts_with("--"))
            why = "unknown shorthand flag: '" + word.substr(1, 1) + "' in " + word;
        if (isEtcd()) why = "flag provided but not defined: -" + name;
        refuse(why, {MAQUETA_TEXT("Reasons", "it has no flag {flag}"),
                     {{"flag", std::string(base::cut(word, '=').first)}}});
    }

    void takeFlag(const std::string& word) {
        const bool isLong = word.starts_with("--");
        const auto [head, attached] = base::cut(std::string_view(word).substr(isLong ? 2 : 1), '=');
        const std::string name = isEtcd() ? std::string(head) : base::replaced(head, "_", "-");
        const auto type =
            isLong || isEtcd() || name == "v" ? typeOfFlag(program_, name) : std::nullopt;
        if (!type) refuseFlag(word, name);

        std::string value(attached);
        if (!base::contains(word, '=') && type == FlagType::Switch)
            value = "true";
        else if (!base::contains(word, '=') && type && next_ < words_.size())
            value = words_[next_++];

        // A list that is given twice has the entries of both.
        std::string& known = line_.flags["--" + name];
        const bool isList = name.ends_with("admission-plugins") ||
                            base::isListed(name, "authorization-mode etcd-servers");
        known = isList && !known.empty() ? known + ',' + value : value;

        const std::string error = parseErrorOf(value, type.value_or(FlagType::Text));
        if (error.empty()) return;
        refuse(isEtcd() ? "invalid value " + base::jsonText(value) + " for flag -" + name +
                              ": parse error"
                        : "invalid argument " + base::jsonText(value) + " for \"--" + name +
                              "\" flag: " + error,
               {MAQUETA_TEXT("Reasons", "“{value}” is no value for {flag}"),
                {{"value", value}, {"flag", "--" + name}}});
    }

    const std::vector<std::string>& words_;
    const std::string program_;
    std::size_t next_ = 1;
    CommandLine line_;
};

} // namespace

std::string CommandLine::valueOf(std::string_view flag, std::string_view otherwise) const {
    const auto found = flags.find(flag);
    return found == flags.end() ? std::string(otherwise) : found->second;
}

CommandLine readCommandLine(const std::vector<std::string>& words) {
    return words.empty() ? CommandLine() : CommandLineReader(words).read();
}

} // namespace maqueta::cluster
