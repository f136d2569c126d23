// Tools that report on files, their names and their disks.
#include "base/hash.h"
#include "base/sentence.h"
#include "shell/applets/conversion.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"

namespace maqueta::shell::tools {
namespace {

std::string kindOf(const Stat& file) {
    constexpr std::string_view kinds[] = {"regular file", "directory", "symbolic link",
                                          "character special file"};
    if (file.type == FileType::Regular && file.size == 0) return "regular empty file";
    return std::string(kinds[static_cast<std::size_t>(file.type) % std::size(kinds)]);
}

// The file that `stat` describes.
struct StatSubject {
    const FileSystem& files;
    const std::string& path;
    const Stat& file;
    Accounts users;
    Accounts groups;

    // Returns the text of a conversion such as %s, or nothing for an unsupported letter.
    std::optional<std::string> fact(char letter) const {
        const std::int64_t modified = sim::unixSeconds(file.modified);
        if (isAmong(letter, "xyz")) return formatDate(modified, "%F %T.%N %z");
        if (isAmong(letter, "XYZ")) return std::to_string(modified);

        switch (letter) {
        case 'a': return inRadix(file.mode, 8);
        case 'A': return modeText(file);
        case 'b': return std::to_string(bytesOnDisk(file) / 512);
        case 'F': return kindOf(file);
        case 'g': return std::to_string(file.gid);
        case 'G': return groups.find(file.gid) ? groups.nameOf(file.gid) : "UNKNOWN";
        case 'h': return file.type == FileType::Directory ? "2" : "1";
        case 'i': return std::to_string(base::fnv1a32(files.plainPath(path)) >> 10);
        case 'n': return path;
        case 'N':
            if (file.type != FileType::Link) return path;
            return concat({"'", path, "' -> '", *files.readLink(path), "'"});
        case 's': return std::to_string(file.size);
        case 'u': return std::to_string(file.uid);
        case 'U': return users.find(file.uid) ? users.nameOf(file.uid) : "UNKNOWN";
        case '%': return "%";
        default: return std::nullopt;
        }
    }
};

int describe(System& system, const Options& options, const std::string& path) {
    const FileSystem files = system.files();
    const Expected<Stat> file = files.stat(path, options.has("L") ? Links::Follow : Links::Keep);
    if (complain(system, {"can't stat '%'", "cannot statx '%'"}, path, file.error)) return 1;

    const std::string format = options.value(
        "c",
        "  File: %N\n  Size: %-10s\tBlocks: %-10b IO Block: 4096   %F\n"
        "Device: 801h/2049d\tInode: %-10i  Links: %h\n"
        "Access: (%04a/%A)  Uid: (%5u/%8U)   Gid: (%5g/%8G)\nAccess: %x\nModify: %y\nChange: %z");
    if (format.size() > limits::pathBytes)
        return system.unknown(MAQUETA_TEXT("Remarks", "so long a format"));

    const StatSubject subject{files, path, *file, Accounts::users(system),
                              Accounts::groups(system)};
    std::string out;
    for (std::size_t i = 0; i < format.size();) {
        if (const char c = format[i++]; c != '%') {
            out += c;
            continue;
        }

        const Conversion how = Conversion::read(format, i);
        const std::optional<std::string> said = subject.fact(how.letter);
        if (!said || how.precision || how.has('#') || how.width > limits::nameBytes)
            return system.unknown("stat -c " + format);
        out += how.padded({}, *said, true);
    }
    system.out(out + '\n');
    return 0;
}

int printTarget(System& system, const Options& options, const std::string& path) {
    const FileSystem files = system.files();
    const Expected<std::string> target =
        options.has("f") ? files.realPath(path) : files.readLink(path);
    if (target) system.out(*target + (options.has("n") ? "" : "\n"));
    return target ? 0 : 1;
}

int printRealPath(System& system, const Options& /*options*/, const std::string& path) {
    const Expected<std::string> real = system.files().realPath(path);
    if (real) system.out(*real + '\n');
    return complain(system, {}, path, real.error);
}

int printFolder(System& system, const Options& /*options*/, const std::string& path) {
    system.out(concat({folderOf(path), "\n"}));
    return 0;
}

int printProgram(System& system, const Options& /*options*/, const std::string& name) {
    const Expected<std::string> file = system.which(name, system.environment().value("PATH"));
    if (file) system.out(*file + '\n');
    return file ? 0 : 1;
}

int printUse(System& system, const Options& options, const std::string& path) {
    const auto all = walk(system, path);
    if (complain(system, {"%", "cannot access '%'"}, path, all.error)) return 1;
    const auto deepest = options.has("s") ? 0 : wholeNumber(options.value("d")).value_or(INT32_MAX);
    const char unit = options.lastOf("hkmb");
    const std::int64_t block = unit == 'b' ? 1 : unit == 'm' ? 1 << 20 : 1 << 10;
    std::vector<std::pair<const Found*, std::int64_t>> open;
    const auto closeDownTo = [&](int depth) {
        while (std::ssize(open) > depth) {
            const auto [one, bytes] = open.back();
            open.pop_back();
            if (!open.empty()) open.back().second += bytes;
            if (one->depth <= deepest &&
                (open.empty() || one->stat.type == FileType::Directory || options.has("a")))
                system.out(concat({unit == 'h' ? humanSize(system, bytes)
                                               : std::to_string((bytes + block - 1) / block),
                                   "\t", one->path, "\n"}));
        }
    };
    int status = 0;
    for (const Found& one : *all) {
        closeDownTo(one.depth);
        open.emplace_back(&one, unit == 'b' ? one.stat.size : bytesOnDisk(one.stat));
        status |= cannot(system, "open", one.path, one.unreadable);
    }
    closeDownTo(0);
    return status;
}

// Returns the device and the type that a node would usually show.
std::pair<std::string, std::string> deviceOf(const DiskUse& disk) {
    if (disk.mountPoint == "/") return {"overlay", "overlay"};
    if (disk.mountPoint.ends_with("/serviceaccount")) return {"tmpfs", "tmpfs"};
    return {"/dev/vda1", "ext4"};
}

} // namespace

Started stat() {
    return forEachOperand("c|format: L|dereference", describe);
}
Started readlink() {
    return forEachOperand("f|canonicalize n", printTarget);
}
Started realpath() {
    return forEachOperand("", printRealPath);
}
Started dirname() {
    return forEachOperand("", printFolder);
}
Started which() {
    return forEachOperand("", printProgram);
}
Started du() {
    return forEachOperand("s|summarize h|human-readable k m b a|all d|max-depth:", printUse,
                          Besides::None, ".");
}

int basename(System& system) {
    const Options options(system, "+");
    if (!options) return options.status;
    const Words& words = options.operands;
    if (words.empty() || words.size() > 2) return missingOperand(system);
    std::string_view name = baseName(words[0]);
    if (words.size() > 1 && name != words[1] && name.ends_with(words[1]))
        name.remove_suffix(words[1].size());
    system.out(concat({name, "\n"}));
    return 0;
}

int df(System& system) {
    const Options options(system, "h|human-readable k P T|print-type");
    if (!options) return options.status;
    const FileSystem files = system.files();
    std::vector<DiskUse> disks = options.operands.empty() ? files.disks() : std::vector<DiskUse>();
    int status = 0;
    system.charge(std::ssize(options.operands));
    for (const std::string& path : options.operands) {
        if (complain(system, {}, path, files.stat(path).error))
            status = 1;
        else
            disks.push_back(diskOf(files, path));
    }
    const bool gnu = isGnu(system), human = options.has("h");
    const auto row = [&](const Words& cells) {
        const std::size_t width = gnu && human ? 6 : 10;
        system.out(concat({padRight(cells[0], gnu ? 14 : 20),
                           options.has("T") ? " " + padRight(cells[1], 8) : "",
                           padLeft(cells[2], width), padLeft(cells[3], width),
                           padLeft(cells[4], width), padLeft(cells[5], 5), " ", cells[6], "\n"}));
    };
    const auto amount = [&](std::int64_t bytes) {
        return human ? humanSize(system, bytes) : std::to_string((bytes + 1023) / 1024);
    };
    row({"Filesystem", "Type", human ? "Size" : "1K-blocks", "Used",
         gnu && human ? "Avail" : "Available", "Use%", "Mounted on"});
    for (const DiskUse& disk : disks) {
        const std::int64_t size = std::max<std::int64_t>({disk.capacity, disk.used, 1});
        const std::int64_t usable = std::max<std::int64_t>(disk.used + disk.available, 1);
        row({deviceOf(disk).first, deviceOf(disk).second, amount(size), amount(disk.used),
             amount(disk.available), std::to_string((disk.used * 100 + usable / 2) / usable) + '%',
             disk.mountPoint});
    }
    return status;
}

int mount(System& system) {
    if (system.args().size() > 1)
        return system.unknown(MAQUETA_TEXT("Remarks", "mount with arguments"));
    for (const DiskUse& disk : system.files().disks())
        system.out(
            concat({deviceOf(disk).first, " on ", disk.mountPoint, " type ", deviceOf(disk).second,
                    disk.readOnly ? " (ro" : " (rw", ",relatime)\n"}));
    return 0;
}

int mktemp(System& system) {
    constexpr std::string_view letters =
        "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    const Options options(system, "d|directory t p: u|dry-run");
    if (!options) return options.status;
    std::string pattern = options.operands.empty()
                              ? Wording{"tmp.XXXXXX", "tmp.XXXXXXXXXX"}.about(system)
                              : options.operands[0];
    const std::string* usual = system.environment().find("TMPDIR");
    if (options.operands.empty() || options.lastOf("tp"))
        pattern = pathIn(options.value("p", usual ? *usual : "/tmp"), pattern);
    std::string path = pattern;
    for (std::size_t i = path.rfind('X'); i < path.size() && pattern[i] == 'X'; --i)
        path[i] = letters[system.random() % letters.size()];
    FileSystem files = system.files();
    Errno why = pattern.find(std::string(3, 'X')) == nowhere ? Errno::Invalid
                : files.stat(path)                           ? Errno::Exists
                                                             : Errno::None;
    if (why == Errno::None && !options.has("u")) {
        why = options.has("d") ? files.makeDirectory(path) : files.touch(path);
        files.setMode(path, options.has("d") ? 0700 : 0600);
    }
    if (why == Errno::None) system.out(path + '\n');
    return complain(system, {"", "failed to create file via template '%'"}, pattern, why);
}

int sync(System& /*system*/) {
    return 0;
}

} // namespace maqueta::shell::tools
