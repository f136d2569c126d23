// A pseudo-terminal (pty) with one program on it, as a desktop's terminal starts it. Reading and
// writing never wait: the owner watches descriptor() in its event loop.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::platform {

class PseudoTerminal {
public:
    // The command's first word is a path, and each variable is "NAME=value". Returns null when the
    // system has no terminal or no process left.
    static std::unique_ptr<PseudoTerminal> start(std::vector<std::string> command,
                                                 std::vector<std::string> variables, int columns,
                                                 int rows);
    // The program hears that its terminal has gone.
    ~PseudoTerminal();
    PseudoTerminal(const PseudoTerminal&) = delete;
    PseudoTerminal& operator=(const PseudoTerminal&) = delete;

    int descriptor() const { return file_; }
    // Returns what the program has written, or nullopt once nobody has the terminal open.
    std::optional<std::string> read();
    // Returns how many bytes the terminal took.
    std::size_t write(std::string_view bytes);
    void resize(int columns, int rows);

private:
    PseudoTerminal(int file, int process) : file_(file), process_(process) {}

    int file_;
    int process_;
};

} // namespace maqueta::platform
