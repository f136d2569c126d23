// Line editing between the user's keys and a command on a terminal: echo, editing and history. Only
// whole lines, Ctrl+C and Ctrl+D reach the command.
//
// Not part of a World. Keys and echo are xterm bytes. A caller that draws the line itself ignores
// the echo and reads line() and cursor().
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::base {

class LineEditor {
public:
    struct Typed {
        enum class Sends : std::uint8_t { Nothing, Line, Interrupt, EndInput };
        Sends sends = Sends::Nothing;
        std::string line = {}; // Includes the line break.
        std::string echo = {};
    };
    // Returns the completions of `word`, as whole words. A folder's name ends with a slash.
    using Complete = std::function<std::vector<std::string>(std::string_view word, bool isCommand)>;

    // Takes keys from the front of `keys`, up to the first one that sends something.
    Typed take(std::string_view& keys, const Complete& complete = {});
    // Returns what the terminal gets for a command's output. A half-typed line follows it again.
    std::string show(std::string_view printed);
    void setColumns(std::size_t columns);
    void forgetHistory() { history_.clear(), recalled_ = 0; }

    const std::string& line() const { return line_; }
    std::size_t cursor() const { return cursor_; } // in bytes

private:
    void press(char key, Typed& typed, const Complete& complete);
    void pressEscaped(std::string_view sequence, std::string& echo);
    void send(Typed::Sends what, std::string_view mark, Typed& typed);
    void recall(std::size_t entry, std::string& echo);
    // Returns false for a key that ends the search, and then has its usual meaning.
    bool pressInSearch(const std::string& key, std::string& echo);
    void search(std::size_t before, std::string& echo);
    void setPrompt(std::string prompt, std::string& echo);
    void completeWord(const Complete& complete, std::string& echo);
    void replace(std::size_t from, std::size_t to, std::string_view text, std::string& echo);
    void moveTo(std::size_t place, std::string& echo);
    void drawFrom(std::size_t place, std::string& echo);
    std::size_t cellOf(std::size_t place) const;
    std::size_t before(std::size_t place) const;
    std::size_t after(std::size_t place) const;
    std::size_t wordBefore() const;
    std::size_t wordAfter() const;

    std::string prompt_; // The command's output since its last line break.
    std::string line_;
    std::size_t cursor_ = 0;
    std::size_t columns_ = 80;
    std::string unfinished_; // An incomplete escape sequence or character.
    bool afterReturn_ = false;
    bool overflowed_ = false; // The line lacks something, so it must not run.
    std::vector<std::string> history_;
    std::size_t recalled_ = 0; // Equals history_.size() while a new line is typed.
    std::string fresh_;
    // Ctrl+R puts its own prompt in the place of the command's.
    struct Search {
        std::string sought, prompt;
    };
    std::optional<Search> search_;
};

} // namespace maqueta::base
