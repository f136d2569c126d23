#include "app/platform/pseudo_terminal.h"

#include <array>
#include <cerrno>
#include <csignal>

#include <fcntl.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>
#if __has_include(<pty.h>)
#include <pty.h>
#else
#include <util.h>
#endif

namespace maqueta::platform {
namespace {

winsize sizeOf(int columns, int rows) {
    winsize size{};
    size.ws_col = static_cast<unsigned short>(columns);
    size.ws_row = static_cast<unsigned short>(rows);
    return size;
}

std::vector<char*> listForExec(std::vector<std::string>& texts) {
    std::vector<char*> list;
    for (std::string& text : texts) list.push_back(text.data());
    list.push_back(nullptr);
    return list;
}

} // namespace

std::unique_ptr<PseudoTerminal> PseudoTerminal::start(std::vector<std::string> command,
                                                      std::vector<std::string> variables,
                                                      int columns, int rows) {
    const std::vector<char*> arguments = listForExec(command), environment = listForExec(variables);
    winsize size = sizeOf(columns, rows);
    int file = -1;
    // Other threads run: the new process may take no memory before exec().
    const pid_t process = ::forkpty(&file, nullptr, nullptr, &size);
    if (process < 0) return nullptr;
    if (process == 0) {
        for (const int signal : {SIGPIPE, SIGINT, SIGQUIT, SIGXFSZ}) ::signal(signal, SIG_DFL);
        ::execve(arguments[0], arguments.data(), environment.data());
        ::_exit(127);
    }
    ::fcntl(file, F_SETFD, FD_CLOEXEC);
    ::fcntl(file, F_SETFL, ::fcntl(file, F_GETFL) | O_NONBLOCK);
    return std::unique_ptr<PseudoTerminal>(new PseudoTerminal(file, process));
}

PseudoTerminal::~PseudoTerminal() {
    ::close(file_);
    // A shell ends with its terminal; one that does not is not waited for.
    ::kill(process_, SIGHUP);
    int state = 0;
    constexpr useconds_t moment = 10'000;
    for (int i = 0; i < 20 && ::waitpid(process_, &state, WNOHANG) == 0; ++i) ::usleep(moment);
}

std::optional<std::string> PseudoTerminal::read() {
    std::array<char, 65536> chunk;
    const ssize_t size = ::read(file_, chunk.data(), chunk.size());
    if (size > 0) return std::string(chunk.data(), static_cast<std::size_t>(size));
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) return std::string();
    return std::nullopt;
}

std::size_t PseudoTerminal::write(std::string_view bytes) {
    std::size_t taken = 0;
    while (taken < bytes.size()) {
        const ssize_t size = ::write(file_, bytes.data() + taken, bytes.size() - taken);
        if (size < 0 && errno == EINTR) continue;
        if (size <= 0) break;
        taken += static_cast<std::size_t>(size);
    }
    return taken;
}

void PseudoTerminal::resize(int columns, int rows) {
    const winsize size = sizeOf(columns, rows);
    ::ioctl(file_, TIOCSWINSZ, &size);
}

} // namespace maqueta::platform
