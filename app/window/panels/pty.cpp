#include "app/window/panels/pty.h"

#include <QFile>

#include <array>
#include <cerrno>
#include <csignal>
#include <vector>

#include <fcntl.h>
#include <pty.h>
#include <sys/ioctl.h>
#include <sys/wait.h>
#include <unistd.h>

namespace maqueta::app {
namespace {

winsize sizeOf(int columns, int rows) {
    winsize size{};
    size.ws_col = static_cast<unsigned short>(columns);
    size.ws_row = static_cast<unsigned short>(rows);
    return size;
}

// Words as exec() wants them; they live as long as `texts`.
std::vector<char*> pointersTo(std::vector<QByteArray>& texts) {
    std::vector<char*> out;
    for (QByteArray& text : texts) out.push_back(text.data());
    out.push_back(nullptr);
    return out;
}

} // namespace

Pty::~Pty() {
    close();
}

bool Pty::start(const QStringList& words, const QProcessEnvironment& environment,
                const QString& folder, int columns, int rows) {
    close();
    std::vector<QByteArray> wordTexts, environmentTexts;
    for (const QString& word : words) wordTexts.push_back(QFile::encodeName(word));
    for (const QString& one : environment.toStringList())
        environmentTexts.push_back(QFile::encodeName(one));
    const std::vector<char*> argv = pointersTo(wordTexts);
    const std::vector<char*> env = pointersTo(environmentTexts);
    const QByteArray place = QFile::encodeName(folder);
    const winsize size = sizeOf(columns, rows);
    // Other threads run: the new process may take no memory before exec().
    process_ = ::forkpty(&file_, nullptr, nullptr, &size);
    if (process_ < 0) {
        file_ = -1;
        return false;
    }
    if (process_ == 0) {
        for (const int signal : {SIGPIPE, SIGINT, SIGQUIT, SIGXFSZ}) ::signal(signal, SIG_DFL);
        if (::chdir(place.constData()) != 0) ::_exit(126);
        ::execve(argv[0], argv.data(), env.data());
        ::_exit(127);
    }
    ::fcntl(file_, F_SETFD, FD_CLOEXEC);
    ::fcntl(file_, F_SETFL, ::fcntl(file_, F_GETFL) | O_NONBLOCK);
    readable_ = std::make_unique<QSocketNotifier>(file_, QSocketNotifier::Read);
    writable_ = std::make_unique<QSocketNotifier>(file_, QSocketNotifier::Write);
    writable_->setEnabled(false);
    connect(readable_.get(), &QSocketNotifier::activated, this, &Pty::read);
    connect(writable_.get(), &QSocketNotifier::activated, this, &Pty::writeOn);
    return true;
}

void Pty::read() {
    std::array<char, 65536> chunk;
    const ssize_t size = ::read(file_, chunk.data(), chunk.size());
    if (size > 0) return Q_EMIT said(QByteArray(chunk.data(), size));
    if (size < 0 && (errno == EINTR || errno == EAGAIN)) return;
    close(); // nobody has the terminal open any more
    Q_EMIT ended();
}

void Pty::write(const QByteArray& bytes) {
    if (file_ < 0) return;
    waiting_ += bytes;
    writeOn();
}

void Pty::writeOn() {
    while (!waiting_.isEmpty()) {
        const ssize_t size =
            ::write(file_, waiting_.constData(), static_cast<std::size_t>(waiting_.size()));
        if (size < 0 && errno == EINTR) continue;
        if (size <= 0) break;
        waiting_.remove(0, size);
    }
    writable_->setEnabled(!waiting_.isEmpty());
}

void Pty::resize(int columns, int rows) {
    if (file_ < 0) return;
    const winsize size = sizeOf(columns, rows);
    ::ioctl(file_, TIOCSWINSZ, &size);
}

void Pty::close() {
    if (file_ < 0) return;
    // It may be the one that calls.
    for (auto* notifier : {&readable_, &writable_}) {
        (*notifier)->setEnabled(false);
        notifier->release()->deleteLater();
    }
    waiting_.clear();
    ::close(file_);
    file_ = -1;
    // A shell ends with its terminal; one that does not is not waited for.
    ::kill(process_, SIGHUP);
    int state = 0;
    constexpr useconds_t moment = 10'000;
    for (int i = 0; i < 20 && ::waitpid(process_, &state, WNOHANG) == 0; ++i) ::usleep(moment);
    process_ = 0;
}

} // namespace maqueta::app
