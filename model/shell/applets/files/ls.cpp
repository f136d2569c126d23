#include "shell/applets/tools.h"

#include <array>

namespace maqueta::shell::tools {
namespace {

constexpr std::size_t terminalColumns = 80;

// Lists one folder in each step.
class Ls final : public Cloned<Ls, Tool> {
public:
    Ls()
        : Cloned("l a|all A|almost-all 1 C d|directory R|recursive h|human-readable t r|reverse S "
                 "n|numeric-uid-gid F|classify p L|dereference color?") {}

private:
    struct Item {
        std::string name;
        std::string path;
        Stat stat;
    };
    using Items = std::vector<Item>;

    bool isLong() const { return options_.lastOf("ln") != 0; }

    Expected<Stat> statOf(const FileSystem& files, const std::string& path, bool follows) const {
        const Expected<Stat> target = follows ? files.stat(path) : Errno::NoEntry;
        return target ? target : files.stat(path, Links::Keep);
    }

    Early begin(System& system) override {
        Words& operands = options_.operands;
        if (operands.empty()) operands.emplace_back(".");
        system.charge(std::ssize(operands));
        Items plain, folders;
        for (const std::string& path : operands) {
            const auto found =
                statOf(system.files(), path, options_.has("L") || !options_.lastOf("lndF"));
            if (complain(system, {"%", "cannot access '%'"}, path, found.error))
                status_ = isGnu(system) ? 2 : 1;
            else
                (found->type == FileType::Directory && !options_.has("d") ? folders : plain)
                    .push_back({path, path, *found});
        }
        order(plain);
        show(system, plain);
        printed_ = !plain.empty();
        order(folders);
        for (auto one = folders.rbegin(); one != folders.rend(); ++one) todo_.push_back(one->path);
        return {};
    }

    Next work(System& system) override {
        if (todo_.empty()) return Next::exit(status_);
        const std::string folder = std::move(todo_.back());
        todo_.pop_back();
        const FileSystem files = system.files();
        Expected<Words> names = files.list(folder);
        if (complain(system, {"can't open '%'", "cannot open directory '%'"}, folder,
                     names.error)) {
            status_ = isGnu(system) ? 2 : 1;
            return Next::go();
        }
        if (options_.operands.size() > 1 || options_.has("R"))
            out_ += concat({std::exchange(printed_, true) ? "\n" : "", folder, ":\n"});
        const char hidden = options_.lastOf("aA");
        if (hidden == 'a') names->insert(names->begin(), {".", ".."});
        system.charge(std::ssize(*names));
        Items items;
        std::int64_t total = 0;
        for (const std::string& name : *names) {
            const std::string path = pathIn(folder, name);
            const Expected<Stat> found = statOf(files, path, options_.has("L"));
            if (!found || (name.starts_with('.') && !hidden)) continue;
            items.push_back({name, path, *found});
            total += bytesOnDisk(*found);
        }
        if (isLong())
            out_ +=
                concat({"total ",
                        options_.has("h") ? humanSize(system, total) : std::to_string(total / 1024),
                        "\n"});
        order(items);
        show(system, items);
        for (auto one = items.rbegin(); one != items.rend() && options_.has("R"); ++one)
            if (files.stat(one->path, Links::Keep)->type == FileType::Directory &&
                one->name != "." && one->name != "..")
                todo_.push_back(one->path);
        return Next::go();
    }

    void order(Items& items) const {
        const char by = options_.lastOf("tS");
        std::ranges::sort(items, [&](const Item& a, const Item& b) {
            if (by == 't' && a.stat.modified != b.stat.modified)
                return a.stat.modified > b.stat.modified;
            return by == 'S' && a.stat.size != b.stat.size ? a.stat.size > b.stat.size
                                                           : a.name < b.name;
        });
        if (options_.has("r")) std::ranges::reverse(items);
    }

    std::string labelOf(const Item& item) const {
        const char marks = options_.lastOf("Fp");
        if (marks && item.stat.type == FileType::Directory) return item.name + '/';
        if (marks != 'F') return item.name;
        if (item.stat.type == FileType::Link) return item.name + (isLong() ? "" : "@");
        return item.name + (item.stat.mode & 0111 ? "*" : "");
    }

    void show(System& system, const Items& items) {
        if (isLong()) return showLong(system, items);
        const char layout = options_.lastOf("1C");
        const bool inColumns = layout ? layout == 'C' : system.isTerminal(1);
        Words labels;
        std::size_t width = 1;
        for (const Item& item : items)
            width = std::max(width, labels.emplace_back(labelOf(item)).size() + 2);
        // GNU gives short lists no more room than they need.
        if (const std::string row = joined(labels, "  ");
            inColumns && isGnu(system) && !row.empty() && row.size() < terminalColumns) {
            out_ += row + '\n';
            return;
        }
        const std::size_t across =
            inColumns ? std::max<std::size_t>(terminalColumns / width, 1) : 1;
        const std::size_t rows = (labels.size() + across - 1) / across;
        for (std::size_t row = 0; row < rows; ++row)
            for (std::size_t i = row; i < labels.size(); i += rows)
                out_ += i + rows < labels.size() ? padRight(labels[i], width) : labels[i] + '\n';
    }

    void showLong(System& system, const Items& items) {
        constexpr std::int64_t halfYear = 182LL * 86400;
        if (items.empty()) return;
        const Accounts users = Accounts::users(system), groups = Accounts::groups(system);
        const bool gnu = isGnu(system), numeric = options_.has("n"), human = options_.has("h");
        std::vector<std::array<std::string, 4>> cells;
        std::array<std::size_t, 4> widths{4, 8, 8, human ? 7U : 9U};
        if (gnu) widths = {};
        for (const Item& item : items) {
            const Stat& its = item.stat;
            cells.push_back({its.type == FileType::Directory ? "2" : "1",
                             numeric ? std::to_string(its.uid) : users.nameOf(its.uid),
                             numeric ? std::to_string(its.gid) : groups.nameOf(its.gid),
                             human ? humanSize(system, its.size) : std::to_string(its.size)});
            for (std::size_t i = 0; i < widths.size() && gnu; ++i)
                widths[i] = std::max(widths[i], cells.back()[i].size());
        }
        const std::int64_t today = sim::unixSeconds(system.date());
        for (std::size_t i = 0; i < items.size(); ++i) {
            const Item& item = items[i];
            const std::int64_t modified = sim::unixSeconds(item.stat.modified);
            const bool recent = modified > today - halfYear && modified < today + 3600;
            out_ += joined(Words{modeText(item.stat), padLeft(cells[i][0], widths[0]),
                                 padRight(cells[i][1], widths[1]), padRight(cells[i][2], widths[2]),
                                 padLeft(cells[i][3], widths[3]),
                                 formatDate(modified, recent ? "%b %e %R" : "%b %e  %Y"),
                                 labelOf(item)});
            if (item.stat.type == FileType::Link)
                out_.append(" -> ") += *system.files().readLink(item.path);
            out_ += '\n';
        }
    }

    Words todo_; // The last is listed next.
    bool printed_ = false;
};

} // namespace

Started ls() {
    return started<Ls>();
}

} // namespace maqueta::shell::tools
