// tar writes the archives of GNU tar, and also reads those of POSIX, which kubectl cp sends.
#include "base/sentence.h"
#include "shell/applets/tools.h"
#include "shell/limits.h"

#define ZLIB_CONST
#include <zlib.h>

namespace maqueta::shell::tools {
namespace {

constexpr std::size_t tarBlock = 512;

struct TarField {
    std::size_t at = 0, size = 0;

    std::string text(std::string_view header) const {
        const std::string_view field = header.substr(at, size);
        return std::string(field.substr(0, field.find('\0')));
    }
    std::int64_t number(std::string_view header) const {
        return std::max<std::int64_t>(wholeNumber(base::trimmed(text(header)), 8).value_or(0), 0);
    }
    void put(std::string& header, std::string_view text) const { text.copy(&header[at], size); }
    void put(std::string& header, std::int64_t number) const {
        put(header, inRadix(static_cast<std::uint64_t>(number), 8, size - 1));
    }
};
constexpr TarField tarName{0, 100}, tarMode{100, 8}, tarUid{108, 8}, tarGid{116, 8},
    tarSize{124, 12}, tarTime{136, 12}, tarSum{148, 8}, tarType{156, 1}, tarLink{157, 100},
    tarMagic{257, 8}, tarUser{265, 32}, tarGroup{297, 32}, tarPrefix{345, 155};

std::size_t inBlocks(std::size_t size, std::size_t block = tarBlock) {
    return (size + block - 1) / block * block;
}

std::int64_t sumOfHeader(std::string header) {
    tarSum.put(header, "        ");
    std::int64_t sum = 0;
    for (const char c : header) sum += c & 0xff;
    return sum;
}

struct Member {
    std::string name;
    Attributes file = {};
    std::string link = {};
    std::string user = {}, group = {};
};

void addMember(std::string& archive, const Member& member, char type, std::string_view content) {
    if (member.name.size() > tarName.size)
        addMember(archive, {"././@LongLink"}, 'L', member.name + '\0');
    if (member.link.size() > tarLink.size)
        addMember(archive, {"././@LongLink"}, 'K', member.link + '\0');
    std::string header(tarBlock, '\0');
    tarName.put(header, member.name);
    tarMode.put(header, member.file.mode);
    tarUid.put(header, member.file.uid);
    tarGid.put(header, member.file.gid);
    tarSize.put(header, std::ssize(content));
    tarTime.put(header, std::max<std::int64_t>(sim::unixSeconds(member.file.modified), 0));
    tarType.put(header, std::string{type});
    tarLink.put(header, member.link);
    tarMagic.put(header, "ustar  ");
    tarUser.put(header, member.user);
    tarGroup.put(header, member.group);
    tarSum.put(header, sumOfHeader(header));
    archive.append(header) += content;
    archive.resize(inBlocks(archive.size()));
}

// Compresses or decompresses gzip. Stops a little beyond limits::textBytes.
std::optional<std::string> throughZlib(std::string_view bytes, bool packs) {
    constexpr int gzipWindow = 15 + 16;
    z_stream stream{};
    int state = packs ? deflateInit2(&stream, Z_DEFAULT_COMPRESSION, Z_DEFLATED, gzipWindow, 8,
                                     Z_DEFAULT_STRATEGY)
                      : inflateInit2(&stream, gzipWindow);
    stream.next_in = reinterpret_cast<const Bytef*>(bytes.data());
    stream.avail_in = static_cast<uInt>(bytes.size());
    std::string made;
    while (state == Z_OK && made.size() <= limits::textBytes) {
        char piece[16 << 10];
        stream.next_out = reinterpret_cast<Bytef*>(piece);
        stream.avail_out = sizeof piece;
        state = packs ? deflate(&stream, Z_FINISH) : inflate(&stream, Z_NO_FLUSH);
        made.append(piece, sizeof piece - stream.avail_out);
    }
    (packs ? deflateEnd : inflateEnd)(&stream);
    // zlib names the host's system in the header, but a container runs on Linux.
    constexpr std::size_t systemAt = 9;
    constexpr char gzipUnix = 3;
    if (packs && made.size() > systemAt) made[systemAt] = gzipUnix;
    return state == Z_STREAM_END || state == Z_OK ? std::optional(std::move(made)) : std::nullopt;
}

class Tar final : public Cloned<Tar, Filter> {
public:
    Tar()
        : Cloned("c|create x|extract t|list f|file: C|directory: m|touch v|verbose z|gzip p "
                 "o|no-same-owner no-same-permissions O|to-stdout strip-components:",
                 {"can't open '%'", "%: Cannot open"}) {}

private:
    // The first word may be letters without a dash, whose values follow in their order.
    Words arguments(const System& system) const override {
        const Words& given = system.args();
        if (given.size() < 2 || given[1].starts_with('-')) return given;
        Words args{given[0]};
        auto rest = given.begin() + 2;
        for (const char letter : given[1]) {
            args.push_back({'-', letter});
            if (isAmong(letter, "fC") && rest != given.end()) args.push_back(*rest++);
        }
        args.insert(args.end(), rest, given.end());
        return args;
    }

    Early begin(System& system) override {
        if (!options_.lastOf("cxt")) return missingOperand(system);
        folder_ = options_.value("C", ".");
        if (complain(system, {"can't change directory to '%'", "%: Cannot open"}, folder_,
                     system.files().list(folder_).error))
            return failure(system);
        chosen_ = std::exchange(options_.operands, {options_.value("f", "-")});
        met_.resize(chosen_.size());
        return options_.has("c") ? Early(create(system)) : Early();
    }

    static int failure(const System& system) { return isGnu(system) ? 2 : 1; }
    std::string placeOf(const std::string& name) const {
        return name.starts_with('/') ? name : pathIn(folder_, name);
    }
    void check(System& system, Wording wording, std::string_view name, Errno why) {
        if (complain(system, wording, name, why)) status_ = failure(system);
    }
    int verdict(System& system) const {
        if (status_ != 0 && (isGnu(system) || options_.has("c")))
            complain(system, {"error exit delayed from previous errors",
                              "Exiting with failure status due to previous errors"});
        return status_;
    }

    std::string withoutRoot(System& system, const std::string& name) {
        std::size_t start = 0;
        while (name[start] == '/' || name.compare(start, 3, "../") == 0)
            start = name.find('/', start) + 1;
        if (start > 0 && !std::exchange(warned_, true))
            complain(system,
                     {"removing leading '%' from member names",
                      "Removing leading `%' from member names"},
                     name.substr(0, start));
        return name.substr(start);
    }

    int create(System& system) {
        if (chosen_.empty())
            return system.fail(
                Wording{"empty archive", "Cowardly refusing to create an empty archive"}.about(
                    system),
                failure(system));

        const Accounts users = Accounts::users(system);
        const Accounts groups = Accounts::groups(system);
        std::string archive;
        for (const std::string& top : chosen_) {
            const auto all = walk(system, placeOf(top));
            check(system, {"%", "%: Cannot stat"}, top, all.error);
            for (const Found& one : *all) {
                Member member{
                    withoutRoot(system, top + one.path.substr(placeOf(top).size())),
                    {one.stat.type, one.stat.mode, one.stat.uid, one.stat.gid, one.stat.modified},
                    *system.files().readLink(one.path),
                    users.nameOf(one.stat.uid),
                    groups.nameOf(one.stat.gid)};
                addFile(system, archive, one, std::move(member));
                if (archive.size() > limits::textBytes - limits::pipeBytes)
                    return system.unknown(MAQUETA_TEXT("Remarks", "so large an archive"));
            }
        }
        return writeArchive(system, std::move(archive));
    }

    void addFile(System& system, std::string& archive, const Found& file, Member member) {
        const FileType type = file.stat.type;
        if (member.name.empty()) member.name = ".";
        if (type == FileType::Directory && !member.name.ends_with('/')) member.name += '/';

        const auto content =
            type == FileType::Regular ? system.files().read(file.path) : file.unreadable;
        check(system, {"can't open '%'", "%: Cannot open"}, file.path, content.error);
        if (content) addMember(archive, member, "05230"[static_cast<int>(type)], *content);
        if (options_.has("v"))
            system.write(options_.operands[0] == "-" ? 2 : 1, member.name + '\n');
    }

    // Adds the end marker, compresses if asked to, and writes. Returns the exit status.
    int writeArchive(System& system, std::string archive) {
        archive.resize(
            inBlocks(archive.size() + 2 * tarBlock, isGnu(system) ? 20 * tarBlock : tarBlock));
        if (options_.has("z")) {
            system.chargeFor(archive);
            archive = throughZlib(archive, true).value_or("");
        }

        const std::string& target = options_.operands[0];
        const Expected<int> file =
            target == "-" ? Expected(1) : system.open(target, OpenMode::Truncate);
        if (complain(system, {"can't open '%'", "%: Cannot open"}, target, file.error) ||
            complain(system, {"write error", "%: Cannot write"}, target,
                     system.write(*file, archive)))
            return failure(system);
        return verdict(system);
    }

    void take(System& system, std::string_view bytes) override {
        holds(system, archive_.append(bytes).size());
    }

    void closed(System& system) override {
        if (!archive_.starts_with("\x1f\x8b")) return;
        archive_ = throughZlib(archive_, false).value_or("");
        system.chargeFor(archive_);
        holds(system, archive_.size());
    }

    // Handles one archive member per step.
    Next finish(System& system) override {
        if (status_ != 0 && at_ == 0) return Next::exit(failure(system));
        const std::string_view rest =
            std::string_view(archive_).substr(std::min(at_, archive_.size()));
        const std::string header(rest.substr(0, tarBlock));
        if (!archive_.empty() && header.find_first_not_of('\0') == nowhere) return end(system);
        const std::size_t size =
            header.size() < tarBlock ? 0 : static_cast<std::size_t>(tarSize.number(header));
        if (tarBlock + size > rest.size() || sumOfHeader(header) != tarSum.number(header))
            return Next::exit(
                system.fail(Wording{tarBlock > rest.size() ? "short read" : "invalid tar magic",
                                    "This does not look like a tar archive"}
                                .about(system),
                            failure(system)));
        const std::string_view content = rest.substr(tarBlock, size);
        at_ += tarBlock + inBlocks(size);
        const char type = header[tarType.at];
        if (type == 'L' || type == 'K')
            (type == 'L' ? longName_ : longLink_) = content.substr(0, content.find('\0'));
        else if (type == 'x')
            readRecords(content);
        else if (type != 'g')
            treat(system, memberOf(header), type, content);
        return Next::go();
    }

    Next end(System& system) {
        for (std::size_t i = 0; i < chosen_.size(); ++i)
            if (!met_[i])
                status_ =
                    system.fail(Wording{"%: not found in archive", "%: Not found in archive"}.about(
                                    system, chosen_[i]),
                                failure(system));
        return Next::exit(verdict(system));
    }

    // A record of POSIX reads "LENGTH KEY=VALUE\n".
    void readRecords(std::string_view records) {
        for (;;) {
            const std::size_t gap = records.find(' ');
            const auto length =
                static_cast<std::size_t>(wholeNumber(records.substr(0, gap)).value_or(0));
            if (gap == nowhere || length < gap + 2 || length > records.size()) return;
            const auto [key, value] = base::cut(records.substr(gap + 1, length - gap - 2), '=');
            if (key == "path") longName_ = value;
            if (key == "linkpath") longLink_ = value;
            records.remove_prefix(length);
        }
    }

    Member memberOf(const std::string& header) {
        const std::string prefix = tarMagic.text(header) == "ustar" ? tarPrefix.text(header) : "";
        const char type = header[tarType.at];
        Member member{std::exchange(longName_, {}),
                      {type == '5'   ? FileType::Directory
                       : type == '2' ? FileType::Link
                                     : FileType::Regular,
                       static_cast<std::uint16_t>(tarMode.number(header) & 07777),
                       static_cast<std::uint32_t>(tarUid.number(header)),
                       static_cast<std::uint32_t>(tarGid.number(header)),
                       sim::fromUnixSeconds(tarTime.number(header))},
                      std::exchange(longLink_, {}),
                      tarUser.text(header),
                      tarGroup.text(header)};
        if (member.name.empty())
            member.name = (prefix.empty() ? "" : prefix + '/') + tarName.text(header);
        if (member.link.empty()) member.link = tarLink.text(header);
        return member;
    }

    void treat(System& system, const Member& member, char type, std::string_view content) {
        bool wanted = chosen_.empty();
        for (std::size_t i = 0; i < chosen_.size(); ++i)
            if (isWithin(absolutePath("/", member.name), absolutePath("/", chosen_[i])))
                wanted = met_[i] = true;
        system.charge(std::ssize(chosen_));
        if (!wanted) return;
        if (options_.has("t") && options_.has("v"))
            print(joined(Words{modeText(member.file), member.user + '/' + member.group,
                               padLeft(std::ssize(content), 9),
                               formatDate(sim::unixSeconds(member.file.modified), "%F %T"),
                               member.name + (type == '2' ? " -> " + member.link : "")}));
        else if (options_.lastOf("tv"))
            print(member.name);
        if (options_.has("t")) return;
        if (options_.has("O")) return system.out(content);
        std::string name = withoutRoot(system, member.name);
        for (auto strip = wholeNumber(options_.value("strip-components")).value_or(0);
             strip > 0 && !name.empty(); --strip)
            name = base::cut(name, '/').second;
        if (!name.empty())
            check(system, {"can't open '%'", "%: Cannot open"}, name,
                  extract(system, member, type, placeOf(name), content));
    }

    Errno extract(System& system, const Member& member, char type, const std::string& path,
                  std::string_view content) const {
        FileSystem files = system.files();
        const std::string folder = type == '5' ? path : path.substr(0, path.rfind('/') + 1);
        if (const Errno why = files.makeDirectories(folder); why != Errno::None) return why;
        if (type != '5') {
            // The model has no hard links, so a copy stands in for one.
            const std::string bytes =
                type == '1' ? *files.read(placeOf(member.link)) : std::string(content);
            system.chargeFor(bytes);
            files.remove(path);
            if (type == '2') return files.makeLink(member.link, path);
            if (const Errno why = files.write(path, bytes); why != Errno::None) return why;
        }
        const bool root = system.user().uid == 0;
        files.setMode(path,
                      static_cast<std::uint16_t>(member.file.mode & ~(root ? 0 : system.umask())));
        if (!options_.has("m")) files.setModified(path, member.file.modified);
        if (root && !options_.has("o")) files.setOwner(path, member.file.uid, member.file.gid);
        return Errno::None;
    }

    Words chosen_;
    std::vector<bool> met_;
    std::string folder_, archive_, longName_, longLink_;
    std::size_t at_ = 0;
    bool warned_ = false;
};

} // namespace

Started tar() {
    return started<Tar>();
}

} // namespace maqueta::shell::tools
