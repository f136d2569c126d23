// Tools that run other programs.
#include "base/sentence.h"
#include "shell/applets/table.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"
#include "shell/sh/builtins/builtins.h"

namespace maqueta::shell::tools {
namespace {

constexpr std::string_view clearScreen = "\033[H\033[J";

class Xargs final : public Cloned<Xargs, Filter> {
public:
    Xargs() : Cloned("+0|null n|max-args: I: r|no-run-if-empty t|verbose P|max-procs:") {}

private:
    Early begin(System& system) override {
        constexpr std::int64_t usualMost = 5000;
        command_ = std::exchange(options_.operands, {});
        if (command_.empty()) command_ = {"echo"};

        most_ = options_.has("n") ? wholeNumber(options_.value("n")).value_or(0) : usualMost;
        if (options_.has("I")) most_ = 1;
        return most_ > 0 ? Early() : Early(invalidNumber(system, options_.value("n")));
    }

    void take(System& system, std::string_view bytes) override {
        const bool byNull = options_.has("0");
        const bool byLine = options_.has("I");
        const bool readsQuotes = isGnu(system) || !byLine;
        if (!byNull && isAmong('\0', bytes))
            return quit(system.unknown(MAQUETA_TEXT("Remarks", "a null byte without xargs -0")));

        for (const char c : bytes) {
            if (c == '\0' && !inItem_ && readsQuotes) items_.emplace_back();
            if (!readsQuotes && !inItem_ && isSpace(c)) continue;

            const bool literal =
                std::exchange(escaped_, false) || (byNull ? c != '\0' : quote_ && c != quote_);
            const bool separates = byNull || c == '\n' || (isSpace(c) && !(byLine && inItem_));
            if (separates && !literal)
                inItem_ = false;
            else
                addToItem(c, readsQuotes && !literal);
        }
        holds(system, (held_ += bytes.size()) + 32 * items_.size());
    }

    // Begins an item if none is open. With `mayQuote`, backslashes and quotes are not text.
    void addToItem(char c, bool mayQuote) {
        if (!std::exchange(inItem_, true)) items_.emplace_back();

        if (mayQuote && c == '\\')
            escaped_ = true;
        else if (mayQuote && isAmong(c, "'\""))
            quote_ = quote_ ? '\0' : c;
        else
            items_.back() += c;
    }

    Next finish(System& system) override {
        if (child_.runs(system)) return Next::wait();
        if (quote_)
            return Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "an unmatched quote in xargs")));
        if (!ran_ && !isGnu(system) && !options_.has("0")) std::erase(items_, "");
        if (child_.status == 255)
            return Next::exit(system.fail(command_[0] + ": exited with status 255; aborting", 124));
        if (child_.status != 0) status_ = 123;
        if (done_ == items_.size() && (std::exchange(ran_, true) || options_.lastOf("rI")))
            return Next::exit(status_);
        Words args = command_;
        if (options_.has("I")) {
            std::size_t size = 0;
            for (std::string& word : args) {
                word = withReplaced(word, options_.value("I"), items_[done_]);
                if ((size += word.size()) > limits::textBytes)
                    return Next::exit(system.unknown(MAQUETA_TEXT("Remarks", "so long a command")));
            }
            system.charge(static_cast<std::int64_t>(size) / limits::bytesPerStep);
            ++done_;
        } else {
            for (std::int64_t i = 0; i < most_ && done_ < items_.size(); ++i)
                args.push_back(items_[done_++]);
        }
        if (options_.has("t")) system.err(joined(args) + '\n');
        ran_ = true;
        child_.start(system, args);
        return child_.pid == 0 ? Next::exit(child_.status) : Next::go();
    }

    Words command_, items_;
    std::int64_t most_ = 0;
    std::size_t done_ = 0, held_ = 0;
    char quote_ = 0;
    bool escaped_ = false, inItem_ = false, ran_ = false;
    Child child_;
};

class Timeout final : public Cloned<Timeout, Tool> {
public:
    Timeout() : Cloned("+s|signal: k|kill-after: preserve-status foreground") {}
    bool catches(Signal signal) override {
        if (signal != Signal::Term && signal != Signal::Int && signal != Signal::Hup) return false;
        passedOn_ = signal;
        return true;
    }

private:
    Early begin(System& system) override {
        const Words& words = options_.operands;
        if (words.size() < 2) return missingOperand(system);
        const std::optional<sim::Duration> length = lengthOfTime(words[0]);
        if (!length) return invalidNumber(system, words[0]);
        const std::optional<int> named = sh::signalIn(options_.value("s", "TERM"));
        if (!named) return system.fail("unknown signal '" + options_.value("s") + "'");
        signal_ = static_cast<Signal>(*named);
        if (length->ns > 0) due_ = system.now() + *length;
        child_.start(system, wordsFrom(words, 1));
        return {};
    }

    Next work(System& system) override {
        if (!child_.runs(system)) {
            const bool tells = expired_ && isGnu(system) && !options_.has("preserve-status") &&
                               child_.status != statusOf(Signal::Kill);
            return Next::exit(tells ? 124 : child_.status);
        }
        if (const auto signal = std::exchange(passedOn_, {})) system.kill(child_.pid, *signal);
        if (system.now() < due_) return Next::wait(due_);
        system.kill(child_.pid, expired_ ? Signal::Kill : signal_);
        const std::optional<sim::Duration> grace = lengthOfTime(options_.value("k"));
        due_ = grace && !expired_ ? system.now() + *grace : sim::Time::never();
        expired_ = true;
        return Next::go();
    }

    Child child_;
    Signal signal_ = Signal::Term;
    std::optional<Signal> passedOn_;
    sim::Time due_ = sim::Time::never();
    bool expired_ = false;
};

class Watch final : public Cloned<Watch, Tool> {
public:
    Watch() : Cloned("+n|interval: t|no-title d|differences") {}

    bool catches(Signal signal) override {
        return interrupted_ = ownScreen_ && signal == Signal::Int;
    }

private:
    Next work(System& system) override {
        if (interrupted_) return system.out("\033[?1049l"), Next::exit(0);
        if (child_.runs(system)) return Next::wait();
        const std::optional<sim::Duration> given = lengthOfTime(options_.value("n", "2"));
        if (!given || options_.operands.empty()) return Next::exit(missingOperand(system));
        const sim::Duration pause = std::max(*given, sim::milliseconds(100));
        if (!due_) due_ = system.now() + pause;
        if (system.now() < *due_) return Next::wait(*due_);
        due_.reset();
        const std::string command = joined(options_.operands);
        const std::int64_t tenths = pause.ns / sim::milliseconds(100).ns;
        const std::string title = concat({"Every ", withPoint(tenths, 1), "s: ", command});
        // The terminal's second screen keeps what was printed before.
        if (system.inWindow() && system.isTerminal(1) && !std::exchange(ownScreen_, true))
            system.out("\033[?1049h");
        std::string head(clearScreen);
        if (!options_.has("t"))
            head += padRight(title, 59) + formatDate(sim::unixSeconds(system.date()), " %F %T\n\n");
        if (ownScreen_) { // The old table stays while kubectl fetches the next.
            child_.start(system,
                         {"sh", "-c", R"(new=$(sh -c "$1" 2>&1); printf '%s%s\n' "$0" "$new")",
                          head, command});
        } else {
            system.out(head);
            child_.start(system, {"sh", "-c", command});
        }
        return Next::go();
    }

    Child child_;
    sim::MaybeTime due_ = sim::Time{}; // Empty while the command runs.
    bool ownScreen_ = false, interrupted_ = false;
};

class Stopwatch final : public Cloned<Stopwatch, Tool> {
public:
    Stopwatch() : Cloned("+") {}

private:
    Early begin(System& system) override {
        if (options_.operands.empty()) return missingOperand(system);
        began_ = system.now();
        child_.start(system, options_.operands);
        return {};
    }
    Next work(System& system) override {
        if (child_.runs(system)) return Next::wait();
        system.err(reportOfTime(system.now() - began_, isGnu(system)));
        return Next::exit(child_.status);
    }

    Child child_;
    sim::Time began_;
};

} // namespace

Started xargs() {
    return started<Xargs>();
}
Started timeout() {
    return started<Timeout>();
}
Started watch() {
    return started<Watch>();
}
Started time() {
    return started<Stopwatch>();
}

int nohup(System& system) {
    const Options options(system, "+");
    if (!options) return options.status;
    if (options.operands.empty()) return missingOperand(system);
    if (const auto file =
            system.isTerminal(1) ? system.open("nohup.out", OpenMode::Append) : Errno::Invalid) {
        complain(system, {"appending output to nohup.out",
                          "ignoring input and appending output to 'nohup.out'"});
        system.redirect({1, *file});
    }
    if (system.isTerminal(2)) system.redirect({2, 1});
    return become(system, options.operands, system.environment());
}

int chroot(System& system) {
    const Options options(system, "+");
    if (!options) return options.status;
    if (options.operands.empty()) return missingOperand(system);
    const std::string& root = options.operands.front();
    const Errno why =
        system.user().uid == 0 ? system.files().stat(root).error : Errno::NotPermitted;
    if (why != Errno::None)
        return system.fail(withReason("can't change root directory to '" + root + "'", why));
    if (!system.enterMachine(root))
        return system.unknown(
            MAQUETA_TEXT("Remarks", "chroot, except to a writable mount of the node's root"));
    return become(system,
                  options.operands.size() > 1 ? wordsFrom(options.operands, 1) : Words{"/bin/sh"},
                  system.withMachineVariables(system.environment()));
}

int busybox(System& system) {
    const Words& args = system.args();
    if (args.size() > 1 && !args[1].starts_with('-'))
        return become(system, wordsFrom(args, 1), system.environment());
    const Options options(system, "list help");
    if (!options) return options.status;
    if (!options.has("list"))
        system.out(concat({busyboxBanner, "\nCurrently defined functions:\n"}));
    for (const Applet& applet : allApplets())
        if (system.which(applet.name, system.environment().value("PATH")))
            system.out(concat({options.has("list") ? "" : "\t", applet.name, "\n"}));
    return 0;
}

int clear(System& system) {
    system.out(clearScreen);
    return 0;
}

} // namespace maqueta::shell::tools
