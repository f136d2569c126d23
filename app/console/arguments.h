// The words of a command line, taken apart by a list of options that the command declares.
#pragma once

#include "base/result.h"
#include "sim/duration_text.h"

#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::app {

// Exit statuses of every command.
enum ExitStatus : int { success = 0, workFailed = 1, wrongUsage = 2 };

struct Option {
    std::string_view name; // "--for"
    bool takesValue = true;
    // What a command does with the path that the option names. It reads all positional words.
    enum class Path : std::uint8_t {
        None,
        Read,
        Written,
        SavedAgain // It is written, and may be the simulation that the first word names.
    } path = Path::None;
};

constexpr Option inputOption(std::string_view name) {
    return {name, true, Option::Path::Read};
}
constexpr Option outputOption(std::string_view name) {
    return {name, true, Option::Path::Written};
}
inline constexpr Option saveOption{"--out", true, Option::Path::SavedAgain};

class Arguments {
public:
    // An error names the word that was not understood, or an output that would replace an input.
    static base::Result<Arguments> parse(const std::vector<std::string>& words,
                                         std::initializer_list<Option> own,
                                         std::span<const Option> shared = {});

    bool has(std::string_view option) const;
    // The last value given.
    std::optional<std::string> value(std::string_view option) const;
    std::vector<std::string> values(std::string_view option) const;
    const std::vector<std::string>& positional() const { return positional_; }
    // For inputs that only another input names; see own_inputs.h.
    const std::vector<std::string>& outputs() const { return outputs_; }

private:
    base::Status checkPaths(const std::vector<Option>& options);

    std::vector<std::string> outputs_;
    std::vector<std::pair<std::string, std::string>> given_;
    std::vector<std::string> positional_;
};

// Of the names the one that was probably meant; empty when none is near.
std::string nearestName(std::string_view word, const std::vector<std::string_view>& names);

base::Result<std::uint64_t> parseCount(std::string_view text);

// Prints "maqueta: ..." to standard error and returns the status.
int complain(const base::Error& error, ExitStatus status);
int complainUsage(std::string_view command, std::string_view message);

// What was printed is written by now; says why when it is not, and then a success is none.
int finishOutput(int status);

} // namespace maqueta::app
