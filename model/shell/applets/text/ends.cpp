// head and tail show the ends of files.
#include "shell/applets/tools.h"

namespace maqueta::shell::tools {
namespace {

class EndFilter : public Filter {
public:
    using Filter::Filter;

protected:
    // "-5" is an old way to say "-n 5".
    Words arguments(const System& system) const override {
        Words args = system.args();
        if (args.size() > 1 && args[1].size() > 1 && isAmong(args[1][0], "-+") &&
            isDigit(args[1][1])) {
            const bool follows = args[1].ends_with('f');
            if (follows) args[1].pop_back();
            args[1].replace(0, args[1][0] == '-' ? 1 : 0, follows ? "-fn" : "-n");
        }
        return args;
    }

    Early begin(System& system) override {
        inBytes_ = options_.lastOf("nc") == 'c';
        const std::string given = options_.value(inBytes_ ? "c" : "n", "10");
        sign_ = isAmong(given[0], "-+") ? given[0] : '\0';
        const std::optional<std::int64_t> count = sizeInBytes(given.substr(sign_ ? 1 : 0));
        if (!count) return invalidNumber(system, given);
        count_ = static_cast<std::size_t>(*count);
        return {};
    }

    void announce(const std::string& name) {
        const char wish = options_.lastOf("qv");
        if (wish ? wish == 'q' : options_.operands.size() < 2) return;
        out_ += concat({announced_.empty() ? "" : "\n", "==> ",
                        name == "-" ? "standard input" : name, " <==\n"});
        announced_ = name;
    }

    // Returns how many of these bytes belong to the `left_` units at the front, and counts them.
    std::size_t front(std::string_view bytes) {
        std::size_t length = 0;
        while (left_ > 0 && length < bytes.size())
            if (bytes[length++] == '\n' || inBytes_) --left_;
        return length;
    }

    // Returns where the last `count_` units of what is kept begin.
    std::size_t startOfBack() const {
        if (inBytes_) return kept_.size() - std::min(count_, kept_.size());
        std::size_t start = kept_.size();
        for (std::size_t lines = 0; lines < count_ && start > 0; ++lines)
            start = start == 1 ? 0 : kept_.rfind('\n', start - 2) + 1;
        return start;
    }

    // Returns what has left the back. It looks only when the size has doubled, to stay linear.
    std::string keep(System& system, std::string_view bytes) {
        holds(system, kept_.append(bytes).size());
        if (kept_.size() < 2 * afterTrim_) return {};
        std::string gone = kept_.substr(0, startOfBack());
        afterTrim_ = kept_.erase(0, gone.size()).size();
        return gone;
    }

    bool inBytes_ = false;
    char sign_ = 0;
    std::size_t count_ = 0, left_ = 0, afterTrim_ = 0;
    std::string kept_, announced_;
};

class Head final : public Cloned<Head, EndFilter> {
public:
    Head()
        : Cloned("n|lines: c|bytes: q|quiet|silent v|verbose",
                 {"%", "cannot open '%' for reading"}) {}

private:
    void opened(System& /*system*/) override {
        announce(name_);
        left_ = count_;
        if (left_ == 0 && sign_ != '-') skipFile();
    }
    void take(System& system, std::string_view bytes) override {
        out_ += sign_ == '-' ? keep(system, bytes) : std::string(bytes.substr(0, front(bytes)));
        if (left_ == 0 && sign_ != '-') skipFile();
    }
    void closed(System& /*system*/) override {
        out_ += kept_.substr(0, startOfBack());
        kept_.clear();
    }
};

class Tail final : public Cloned<Tail, EndFilter> {
public:
    Tail()
        : Cloned("n|lines: c|bytes: q|quiet|silent v|verbose f follow? F retry s|sleep-interval:",
                 {"can't open '%'", "cannot open '%' for reading"}) {}

private:
    struct Followed {
        std::string name;
        std::size_t offset = 0;
        bool missing = false;
    };

    bool retries() const { return options_.has("F") || options_.has("retry"); }

    void opened(System& system) override {
        // BusyBox names no file when it can open only one.
        const Words& names = options_.operands;
        if (names.size() == 2 && !isGnu(system) && !retries() &&
            !system.files().stat(names[2 - next_]))
            options_.given.emplace(options_.given.begin(), "q", "");
        announce(name_);
        left_ = std::max<std::size_t>(count_, 1) - 1;
        followed_.push_back({name_});
    }
    void take(System& system, std::string_view bytes) override {
        followed_.back().offset += bytes.size();
        if (sign_ == '+')
            out_ += bytes.substr(front(bytes));
        else
            keep(system, bytes);
    }
    void closed(System& /*system*/) override {
        out_ += kept_.substr(startOfBack());
        kept_.clear();
    }
    void failed(System& system, Errno why) override {
        Filter::failed(system, why);
        if (why == Errno::IsDirectory)
            followed_.pop_back();
        else if (retries())
            followed_.push_back({name_, 0, true});
    }

    Next finish(System& system) override {
        if (!options_.has("f") && !options_.has("follow") && !options_.has("F"))
            return Next::exit(status_);
        if (followed_.empty())
            return Next::exit(complain(system, {"no files", "no files remaining"}));
        if (isGnu(system) && options_.operands.empty()) return Next::exit(status_);
        system.charge(std::ssize(followed_) - 1);
        bool polls = false;
        for (Followed& file : followed_) {
            if (file.name == "-") continue;
            if (look(system, file)) return Next::go();
            // A change in the pod wakes the process, but one that another pod makes does not.
            polls = polls || diskOf(system.files(), file.name).outside;
        }
        return Next::wait(polls ? system.now() + sim::seconds(1) : sim::Time::never());
    }

    // Returns whether the file had more.
    bool look(System& system, Followed& file) {
        const FileSystem files = system.files();
        const Expected<Stat> found = files.stat(file.name);
        if (!found) {
            if (!std::exchange(file.missing, true) && retries())
                complain(system, {"% has become inaccessible", "'%' has become inaccessible"},
                         file.name, found.error);
            return false;
        }
        if (found->type != FileType::Regular || (file.missing && !retries())) return false;
        if (std::exchange(file.missing, false)) {
            file.offset = 0;
            system.fail(Wording{"% has appeared; following end of new file",
                                "'%' has appeared;  following new file"}
                            .about(system, file.name));
        } else if (static_cast<std::size_t>(found->size) < file.offset) {
            file.offset = 0;
            if (isGnu(system)) system.fail(file.name + ": file truncated");
        }
        const std::string more = files.read(file.name, file.offset, 16 << 10).value;
        if (!more.empty() && announced_ != file.name) announce(file.name);
        file.offset += more.size();
        out_ += more;
        return !more.empty();
    }

    std::vector<Followed> followed_;
};

} // namespace

Started head() {
    return started<Head>();
}
Started tail() {
    return started<Tail>();
}

} // namespace maqueta::shell::tools
