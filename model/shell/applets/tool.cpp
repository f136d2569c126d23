#include "shell/applets/tool.h"

#include "base/sentence.h"
#include "shell/limits.h"

namespace maqueta::shell::tools {
namespace {

constexpr std::size_t perPiece = 16; // A tool that cuts text needs so much for each piece.

class Gatherer final : public Cloned<Gatherer, Filter> {
public:
    using Use = int (*)(System&, const Options&, const Sources&);
    Gatherer(std::string_view known, Use use, Wording cannotOpen, int failure)
        : Cloned(known, cannotOpen, failure), use_(use) {}

private:
    void opened(System& /*system*/) override { sources_.push_back({name_}); }
    void take(System& system, std::string_view bytes) override {
        sources_.back().bytes += bytes;
        holds(system, held_ += roomFor(bytes));
    }
    Next finish(System& system) override {
        return Next::exit(std::max(status_, use_(system, options_, sources_)));
    }

    Use use_;
    Sources sources_;
    std::size_t held_ = 0;
};

class OperandTool final : public Cloned<OperandTool, Tool> {
public:
    using Treat = int (*)(System&, const Options&, const std::string&);
    OperandTool(std::string_view known, Treat treat, Besides besides, std::string_view otherwise)
        : Cloned(known), treat_(treat), besides_(besides), otherwise_(otherwise) {}

private:
    // In `chmod -x FILE` the mode is no option.
    Words arguments(const System& system) const override {
        Words args = system.args();
        if (besides_ == Besides::First && args.size() > 1 && args[1].starts_with('-') &&
            isAmong(args[1][1], "rwx"))
            args.insert(args.begin() + 1, "--");
        return args;
    }
    Early begin(System& system) override {
        Words& operands = options_.operands;
        const std::size_t least = besides_ == Besides::None ? 1 : 2;
        if (operands.size() < least && !otherwise_.empty()) operands.emplace_back(otherwise_);
        if (operands.size() >= least) return {};
        // Only `rm -f` is content without any.
        return besides_ == Besides::None && options_.has("force") ? 0 : missingOperand(system);
    }
    Next work(System& system) override {
        const Words& operands = options_.operands;
        const std::string& operand = operands[done_++ + (besides_ == Besides::First ? 1 : 0)];
        status_ = std::max(status_, treat_(system, options_, operand));
        const bool more = done_ + (besides_ == Besides::None ? 0 : 1) < operands.size();
        return more && status_ <= 1 ? Next::go() : Next::exit(status_);
    }

    Treat treat_;
    Besides besides_;
    std::string_view otherwise_;
    std::size_t done_ = 0;
};

} // namespace

Next Tool::step(System& system) {
    if (!std::exchange(begun_, true)) {
        options_ = Options(system, known_, arguments(system));
        if (!options_) return Next::exit(options_.status);
        if (const Early status = begin(system)) return Next::exit(*status);
    }
    const Next next = work(system);
    if (!out_.empty()) system.out(std::exchange(out_, {}));
    return next;
}

void Filter::open(System& system) {
    name_ = options_.operands.empty() ? "-" : options_.operands[next_];
    ++next_;
    skips_ = lacksFeed_ = false;
    if (!wants(system)) return;
    const Expected<int> file = name_ == "-" ? Expected(0) : system.open(name_, OpenMode::Read);
    if (!file) return failed(system, file.error);
    descriptor_ = *file;
    opened(system);
}

Next Filter::work(System& system) {
    if (descriptor_ < 0) {
        if (next_ >= std::max<std::size_t>(options_.operands.size(), 1)) return finish(system);
        open(system);
        if (descriptor_ < 0) return quits_ ? Next::exit(status_) : Next::go();
    }
    const Input input = skips_ ? Input{{}, true} : system.read(descriptor_);
    if (input.waits()) return Next::wait();
    if (!input.bytes.empty()) take(system, input.bytes);
    if (input.ended || skips_) {
        lacksFeed_ = !partial_.empty() && !skips_;
        if (const std::string rest = std::exchange(partial_, {}); lacksFeed_) line(system, rest);
        if (descriptor_ != 0) system.close(descriptor_);
        descriptor_ = -1;
        if (input.error != Errno::None)
            failed(system, input.error);
        else if (!quits_)
            closed(system);
    }
    return quits_ ? Next::exit(status_) : Next::go();
}

void Filter::take(System& system, std::string_view bytes) {
    constexpr std::int64_t linesPerStep = 8;
    std::int64_t lines = 0;
    for (std::size_t end = 0; !skips_ && (end = bytes.find('\n')) != nowhere; ++lines) {
        line(system, partial_.append(bytes.substr(0, end)));
        partial_.clear();
        bytes.remove_prefix(end + 1);
        holds(system, out_.size());
    }
    system.charge(lines / linesPerStep);
    holds(system, partial_.append(bytes).size() * perPiece);
}

void Filter::failed(System& system, Errno why) {
    complain(system, why == Errno::IsDirectory ? Wording{"read error", "%"} : cannotOpen_, name_,
             why);
    status_ = failure_;
}

void Filter::quit(int status) {
    if (!std::exchange(quits_, true)) status_ = status;
    skips_ = true;
}

void Filter::holds(System& system, std::size_t bytes) {
    system.holds(bytes);
    if (bytes > limits::textBytes && !quits_)
        quit(system.unknown(MAQUETA_TEXT("Remarks", "so much text at once")));
}

std::size_t roomFor(std::string_view text) {
    return text.size() + perPiece * static_cast<std::size_t>(std::ranges::count_if(text, isSpace));
}

Started gathering(std::string_view known, Gatherer::Use use, Wording cannotOpen, int failure) {
    return std::make_unique<Gatherer>(known, use, cannotOpen, failure);
}

Started forEachOperand(std::string_view known, OperandTool::Treat treat, Besides besides,
                       std::string_view otherwise) {
    return std::make_unique<OperandTool>(known, treat, besides, otherwise);
}

void Child::start(System& system, const Words& args) {
    const Expected<Pid> made = system.spawn(args, system.environment());
    pid = *made;
    if (!made) status = cannotRun(system, args.front(), made.error);
}

bool Child::runs(System& system) {
    if (const std::optional<int> ended = pid != 0 ? system.reap(pid) : std::nullopt)
        status = *ended, pid = 0;
    return pid != 0;
}

int cannotRun(System& system, std::string_view program, Errno why) {
    complain(system, {"can't execute '%'", "'%'"}, program, why);
    return why == Errno::NoEntry ? 127 : 126;
}

int become(System& system, const Words& args, Environment environment) {
    const Errno why = system.exec(args, std::move(environment));
    return why == Errno::None ? 0 : cannotRun(system, args[0], why);
}

Expected<std::vector<Found>> walk(System& system, const std::string& top, Links links) {
    const FileSystem files = system.files();
    const Expected<Stat> first = files.stat(top, links);
    if (!first) return first.error;
    std::vector<Found> all, open{{top, *first}};
    while (!open.empty()) {
        Found& one = all.emplace_back(std::move(open.back()));
        open.pop_back();
        system.charge(1 + one.depth);
        if (one.stat.type != FileType::Directory) continue;
        const Expected<Words> names = files.list(one.path);
        one.unreadable = names.error;
        for (auto name = names->rbegin(); name != names->rend(); ++name) {
            std::string path = pathIn(one.path, *name);
            if (const Expected<Stat> its = files.stat(path, Links::Keep))
                open.push_back({std::move(path), *its, one.depth + 1});
        }
    }
    return all;
}

bool isFolder(const FileSystem& files, std::string_view path) {
    const Expected<Stat> found = files.stat(path);
    return found && found->type == FileType::Directory;
}

std::string modeText(const Attributes& file) {
    std::string shown = "-rwxrwxrwx";
    shown[0] = "-dlc-"[static_cast<int>(file.type)];
    for (std::size_t bit = 0; bit < 9; ++bit)
        if ((file.mode >> bit & 1) == 0) shown[9 - bit] = '-';
    for (std::size_t bit = 0; bit < 3; ++bit)
        if (char& place = shown[9 - 3 * bit]; file.mode >> (9 + bit) & 1)
            place = (place == 'x' ? "tss" : "TSS")[bit];
    return shown;
}

std::int64_t bytesOnDisk(const Stat& file) {
    constexpr std::int64_t block = 4096;
    if (file.type == FileType::Directory) return block;
    return file.type == FileType::Regular ? (file.size + block - 1) / block * block : 0;
}

DiskUse diskOf(const FileSystem& files, std::string_view path) {
    const std::string plain = files.plainPath(path);
    DiskUse nearest;
    for (const DiskUse& disk : files.disks())
        if (isWithin(plain, disk.mountPoint) && disk.mountPoint.size() >= nearest.mountPoint.size())
            nearest = disk;
    return nearest;
}

} // namespace maqueta::shell::tools
