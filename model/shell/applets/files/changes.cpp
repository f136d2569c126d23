// Tools that create, copy, move and remove files, and change their permissions.
#include "base/sentence.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"

namespace maqueta::shell::tools {
namespace {

// Returns the bits that a letter after +, - or = stands for, for owner, group and others alike.
unsigned bitsOfPermission(char letter, unsigned mode, FileType type) {
    switch (letter) {
    case 'r': return 0444;
    case 'w': return 0222;
    case 'x': return 0111;
    case 'X': return type == FileType::Directory || (mode & 0111) != 0 ? 0111 : 0;
    case 's': return 06000;
    case 't': return 01000;

    // These copy present permissions, as in "g=u".
    case 'u': return (mode >> 6 & 7) * 0111;
    case 'g': return (mode >> 3 & 7) * 0111;
    case 'o': return (mode & 7) * 0111;
    default: return 0;
    }
}

// Applies a clause such as "go-w+r". Returns nothing for an invalid clause.
std::optional<unsigned> modeAfterClause(std::string_view clause, unsigned mode, FileType type,
                                        unsigned umask) {
    constexpr unsigned bitsOfWho[] = {04700, 02070, 01007, 07777};
    unsigned who = 0;
    std::size_t i = 0;
    for (; i < clause.size() && isAmong(clause[i], "ugoa"); ++i)
        who |= bitsOfWho[std::string_view("ugoa").find(clause[i])];
    if (i == clause.size()) return std::nullopt;

    while (i < clause.size()) {
        const char how = clause[i++];
        if (!isAmong(how, "+-=")) return std::nullopt;

        unsigned bits = 0;
        for (; i < clause.size() && isAmong(clause[i], "rwxstXugo"); ++i)
            bits |= bitsOfPermission(clause[i], mode, type);
        bits &= who ? who : ~umask;

        if (how == '=') mode &= who ? ~who : 0;
        mode = how == '-' ? mode & ~bits : mode | bits;
    }
    return mode;
}

// Applies "644" or "u+x,go-w" to a file's mode.
std::optional<std::uint16_t> changedMode(std::string_view change, const Attributes& file,
                                         unsigned umask) {
    if (const auto octal = base::wholeNumber<std::uint16_t>(change, 8))
        return *octal <= 07777 ? octal : std::nullopt;

    unsigned mode = file.mode;
    for (const std::string_view clause : split(change, ',')) {
        const std::optional<unsigned> changed = modeAfterClause(clause, mode, file.type, umask);
        if (!changed) return std::nullopt;
        mode = *changed;
    }
    return static_cast<std::uint16_t>(mode);
}

int invalidMode(System& system, std::string_view mode) {
    return complain(system, {"invalid mode '%'", "invalid mode: '%'"}, mode);
}

int touchOne(System& system, const Options& options, const std::string& path) {
    FileSystem files = system.files();
    if (options.has("c") && !files.stat(path)) return 0;
    const auto when =
        readDate(options.value("d", "now"), options.has("d") ? sim::unixSeconds(system.date()) : 0);
    if (!when) return system.unknown(MAQUETA_TEXT("Remarks", "the date ") + options.value("d"));
    Errno why = files.touch(path);
    if (why == Errno::None && options.has("d"))
        why = files.setModified(path, sim::fromUnixSeconds(*when));
    return complain(system, {"%", "cannot touch '%'"}, path, why);
}

int makeFolder(System& system, const Options& options, const std::string& path) {
    FileSystem files = system.files();
    const auto mode = changedMode(options.value("m", "777"), {FileType::Directory, 0777}, 0);
    if (!mode) return invalidMode(system, options.value("m"));
    if (options.has("p") && isFolder(files, path)) return 0;
    if (options.has("p") && options.has("v") && !isFolder(files, folderOf(path)))
        return system.unknown(MAQUETA_TEXT("Remarks", "mkdir -v of several levels"));
    Errno why = options.has("p") ? files.makeDirectories(path) : files.makeDirectory(path);
    if (why == Errno::None && options.has("m")) why = files.setMode(path, *mode);
    if (why == Errno::None && options.has("v"))
        system.out(Wording{"created directory: '%'\n", "mkdir: created directory '%'\n"}.about(
            system, path));
    return cannot(system, "create directory", path, why);
}

int removeFolder(System& system, const Options& options, const std::string& path) {
    FileSystem files = system.files();
    for (std::string_view one = path;;) {
        const Expected<Stat> found = files.stat(one, Links::Keep);
        const Errno why =
            found && found->type != FileType::Directory ? Errno::NotDirectory : files.remove(one);
        if (complain(system, {"'%'", "failed to remove '%'"}, one, why)) return 1;
        one = one.substr(0, static_cast<std::size_t>(baseName(one).data() - one.data()));
        if (!options.has("p") || one.find_first_not_of('/') == nowhere) return 0;
    }
}

int removeOne(System& system, const Options& options, const std::string& path) {
    FileSystem files = system.files();
    const Expected<Stat> top = files.stat(path, Links::Keep);
    if (top.error == Errno::NoEntry && options.has("force")) return 0;
    if (!top) return cannot(system, "remove", path, top.error);
    if (top->type == FileType::Directory && !options.has("r"))
        return complain(system, {"'%' is a directory", "cannot remove '%': Is a directory"}, path);
    if (baseName(path) == "." || baseName(path) == "..")
        return complain(
            system,
            {"can't remove '.' or '..'", "refusing to remove '.' or '..' directory: skipping '%'"},
            path);
    if (isGnu(system) && baseName(path) == "/")
        return system.fail("it is dangerous to operate recursively on '/'");
    const std::vector<Found> all = walk(system, path).value;
    int status = 0;
    for (auto one = all.rbegin(); one != all.rend(); ++one) {
        const Errno why = files.remove(one->path);
        if (why != Errno::NotEmpty || status == 0)
            status |= cannot(system, "remove", one->path, why);
        if (why == Errno::None && options.has("v"))
            system.out((one->stat.type == FileType::Directory
                            ? Wording{"removed directory: '%'\n", "removed directory '%'\n"}.about(
                                  system, one->path)
                            : "removed '" + one->path + "'\n"));
    }
    return status;
}

// Returns where a source of cp, mv or ln goes, or complains.
std::optional<std::string> targetOf(System& system, const Options& options,
                                    std::string_view source) {
    const std::string& last = options.operands.back();
    const FileSystem files = system.files();
    if (isFolder(files, last) && !options.has("T") &&
        !(options.has("no-dereference") && files.readLink(last)))
        return pathIn(last, baseName(source));
    if (options.operands.size() == 2) return last;
    complain(system, {"'%' is not a directory", "target '%' is not a directory"}, last);
    return std::nullopt;
}

int copyContent(System& system, const Options& options, const std::string& from,
                const std::string& to) {
    FileSystem files = system.files();
    const Expected<std::string> bytes = files.read(from);
    if (complain(system, {"can't open '%'", "cannot open '%' for reading"}, from, bytes.error))
        return 1;

    if (options.has("f") && files.access(to, Access::Write) == Errno::Denied) files.remove(to);
    const Expected<int> file = system.open(to, OpenMode::Truncate);
    if (complain(system, {"can't create '%'", "cannot create regular file '%'"}, to, file.error))
        return 1;

    const Errno why = system.write(*file, *bytes);
    system.close(*file);
    return complain(system, {"write error", "error writing '%'"}, to, why);
}

int copyEntry(System& system, const Options& options, const Found& from, const std::string& to) {
    FileSystem files = system.files();
    const bool existed = static_cast<bool>(files.stat(to, Links::Keep));
    const bool keeps = options.lastOf("ap") != 0;
    if (from.stat.type == FileType::Directory) {
        if (!isFolder(files, to) && cannot(system, "create directory", to, files.makeDirectory(to)))
            return 1;
        if (cannot(system, "open", from.path, from.unreadable)) return 1;
    } else if (existed && options.has("n")) {
        return 0;
    } else if (from.stat.type == FileType::Link && !options.has("L")) {
        if (existed) files.remove(to);
        return cannot(system, "create symlink", to, files.makeLink(*files.readLink(from.path), to));
    } else {
        if (copyContent(system, options, from.path, to) != 0) return 1;
        if (!existed) files.setMode(to, files.stat(from.path)->mode & ~system.umask() & 0777);
    }

    if (keeps) {
        files.setModified(to, from.stat.modified);
        files.setMode(to, files.stat(from.path)->mode);
        files.setOwner(to, from.stat.uid, from.stat.gid);
    }
    if (options.has("v")) system.out(concat({"'", from.path, "' -> '", to, "'\n"}));
    return 0;
}

// Prints an error and returns the status if `cp` must not make this copy.
Early checkCopy(System& system, const Options& options, const std::string& source,
                const std::string& target, bool folder) {
    if (folder && !options.lastOf("ra"))
        return system.fail(
            Wording{"omitting directory '%'", "-r not specified; omitting directory '%'"}.about(
                system, source));

    const FileSystem files = system.files();
    const std::string here = files.plainPath(source);
    const std::string there = files.plainPath(target);
    if (!isGnu(system) && source != target && isWithin(there, here))
        return system.unknown(MAQUETA_TEXT("Remarks", "a copy into itself"));
    if (here == there)
        return system.fail(concat({"'", source, "' and '", target, "' are the same file"}));
    if (folder && isWithin(there, here))
        return system.fail(
            concat({"cannot copy a directory, '", source, "', into itself, '", target, "'"}));
    return {};
}

int copyTree(System& system, const Options& options, const std::string& source,
             const std::string& target, int links) {
    const FileSystem files = system.files();
    const bool follows = options.has("L") || !options.lastOf("radP");
    const auto all = walk(system, source, follows ? Links::Follow : Links::Keep);
    if (!all) return cannot(system, "stat", source, all.error);
    const bool folder = all->front().stat.type == FileType::Directory;
    if (const Early refused = checkCopy(system, options, source, target, folder)) return *refused;

    int status = 0;
    std::int64_t bytes = 0;
    for (const Found& one : *all) {
        std::string_view below = std::string_view(one.path).substr(source.size());
        if (below.starts_with('/')) below.remove_prefix(1);
        const std::string to = below.empty() ? target : pathIn(target, below);

        // Links can name the same files many times, so the work has its own bounds.
        bytes += files.stat(one.path)->size;
        const bool leadsToFolder = one.stat.type == FileType::Link && isFolder(files, one.path);
        const bool entersLink = leadsToFolder && options.has("L");
        if (bytes > 4 * limits::treeBytes || (entersLink && links-- <= 0))
            return system.unknown(MAQUETA_TEXT("Remarks", "so large a copy"));

        status = std::max(status, entersLink ? copyTree(system, options, one.path, to, 0)
                                             : copyEntry(system, options, one, to));
        if (status > 1 || (status == 1 && one.depth == 0)) break;
    }
    return status;
}

int copyOne(System& system, const Options& options, const std::string& source) {
    const std::optional<std::string> target = targetOf(system, options, source);
    return target ? copyTree(system, options, source, *target, limits::linksInPath) : 1;
}

int moveOne(System& system, const Options& options, const std::string& source) {
    const std::optional<std::string> target = targetOf(system, options, source);
    if (!target) return 1;
    FileSystem files = system.files();
    if (complain(system, {"can't rename '%'", "cannot stat '%'"}, source,
                 walk(system, source).error))
        return 1;
    if (options.has("n") && files.stat(*target, Links::Keep)) return 0;
    const Errno why = files.rename(source, *target);
    const std::string both = concat({"'", source, isGnu(system) ? "' to '" + *target : "", "'"});
    if (why == Errno::None && options.has("v"))
        system.out(concat({isGnu(system) ? "renamed '" : "'", source, "' -> '", *target, "'\n"}));
    return complain(system, {"can't rename %", "cannot move %"}, both, why);
}

int linkOne(System& system, const Options& options, const std::string& source) {
    if (!options.has("s")) return system.unknown(MAQUETA_TEXT("Remarks", "hard links"));
    const std::optional<std::string> target = targetOf(system, options, source);
    if (!target) return 1;
    FileSystem files = system.files();
    if (options.has("f")) files.remove(*target);
    return complain(system, {"%", "failed to create symbolic link '%'"}, *target,
                    files.makeLink(source, *target));
}

// Changes a file and, with -R, everything below it except links.
int changeAll(System& system, const Options& options, const std::string& path, Wording wording,
              const std::function<Errno(const Found&)>& change) {
    const Expected<Stat> top = system.files().stat(path);
    if (!top)
        return options.has("f") ? 1 : complain(system, {"%", "cannot access '%'"}, path, top.error);
    int status = 0;
    std::vector<Found> all{{path, *top}};
    if (options.has("R")) all = walk(system, path, Links::Follow).value;
    for (const Found& one : all)
        if (const Errno why = one.stat.type == FileType::Link ? Errno::None : change(one);
            why != Errno::None)
            status = options.has("f") ? 1 : complain(system, wording, one.path, why);
    return status;
}

int changeMode(System& system, const Options& options, const std::string& path) {
    const std::string& change = options.operands.front();
    if (change.size() > limits::nameBytes || !changedMode(change, {}, 0))
        return invalidMode(system, change);
    return changeAll(
        system, options, path, {"%", "changing permissions of '%'"}, [&](const Found& one) {
            return system.files().setMode(one.path, *changedMode(change, one.stat, system.umask()));
        });
}

int changeOwner(System& system, const Options& options, const std::string& path) {
    const bool onlyGroup = system.name() == "chgrp";
    const std::string owner = (onlyGroup ? ":" : "") + options.operands.front();
    const auto [user, group] = base::cut(owner, isAmong(':', owner) ? ':' : '.');
    const auto uid = Accounts::users(system).idOf(user), gid = Accounts::groups(system).idOf(group);
    if (!uid && !user.empty())
        return complain(system, {"unknown user %", "invalid user: '%'"}, user);
    if (!gid && !group.empty())
        return complain(system, {"unknown group %", "invalid group: '%'"}, group);
    return changeAll(system, options, path,
                     {"%", onlyGroup ? "changing group of '%'" : "changing ownership of '%'"},
                     [&](const Found& one) { return system.files().setOwner(one.path, uid, gid); });
}

int resizeOne(System& system, const Options& options, const std::string& path) {
    const bool allocates = options.has("l");
    if (!allocates && !options.has("s")) return missingOperand(system);
    const std::string given = options.value(allocates ? "l" : "s");
    const std::optional<std::int64_t> size = sizeInBytes(given);
    if (!size) return system.unknown(MAQUETA_TEXT("Remarks", "the size ") + given);
    FileSystem files = system.files();
    if (*size >= limits::allocatedBytes && allocates)
        if (const Errno why = files.allocate(path, *size);
            why != Errno::Invalid || *size > limits::treeBytes)
            return complain(system, {"fallocate '%'", "fallocate failed"}, path,
                            why == Errno::Invalid ? Errno::NoSpace : why);
    if (*size > limits::treeBytes)
        return system.unknown(MAQUETA_TEXT("Remarks", "files with holes"));

    if (options.has("c") && !files.stat(path)) return 0;
    std::string bytes = files.read(path).value;
    bytes.resize(std::max(static_cast<std::size_t>(*size), allocates ? bytes.size() : 0));
    system.chargeFor(bytes);
    return complain(system, {"%: open", "cannot open '%' for writing"}, path,
                    files.write(path, bytes));
}

} // namespace

Started touch() {
    return forEachOperand("c|no-create a m d|date:", touchOne);
}
Started mkdir() {
    return forEachOperand("p|parents m|mode: v|verbose", makeFolder);
}
Started rmdir() {
    return forEachOperand("p|parents", removeFolder);
}
Started rm() {
    return forEachOperand("r|R|recursive force|f v|verbose", removeOne);
}
Started cp() {
    return forEachOperand(
        "r|R|recursive a|archive p d P L|dereference f|force n|no-clobber v|verbose T", copyOne,
        Besides::Last);
}
Started mv() {
    return forEachOperand("f|force n|no-clobber v|verbose T", moveOne, Besides::Last);
}
Started ln() {
    return forEachOperand("s|symbolic f|force no-dereference|n T", linkOne, Besides::Last, ".");
}
Started chmod() {
    return forEachOperand("R|recursive f", changeMode, Besides::First);
}
Started chown() {
    return forEachOperand("R|recursive f h", changeOwner, Besides::First);
}
Started truncate() {
    return forEachOperand("s|size: l|length: c|no-create", resizeOne);
}

} // namespace maqueta::shell::tools
