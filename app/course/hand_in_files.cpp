#include "app/course/hand_in_files.h"

#include "app/course/student_names.h"
#include "app/platform/files.h"
#include "app/platform/paths.h"
#include "base/bytes/archive.h"
#include "base/bytes/encoding.h"
#include "base/hash.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "document/packed.h"
#include "document/picture_file.h"

#include <algorithm>
#include <filesystem>
#include <fstream>

namespace maqueta::app {
namespace {

constexpr std::size_t largestHandIn = std::size_t{64} << 20;
constexpr const char* handInTooLarge =
    MAQUETA_TEXT("Refusals", "it is too large: the limits are 64 MiB and a million values");

class HandInFinder {
public:
    HandInFinder(lessons::Stop stop, bool onlyCounts) : stop_(stop), onlyCounts_(onlyCounts) {}

    // `depth` is 0 for what the teacher named, and 1 in a folder. Each archive adds 1.
    void addPath(const std::filesystem::path& path, int depth) {
        namespace fs = std::filesystem;
        const std::string name = platform::withSlashes(path.string());
        std::error_code failed;
        ++entries_;
        if (!fs::is_directory(path, failed)) return addDiskFile(name, depth);
        if (depth > 0 && path.filename() == "__MACOSX") return;
        if (depth > 0 && (fs::is_symlink(path, failed) || isHidden(name)))
            return addOther(name, notFollowed);
        for (fs::directory_iterator at(path, failed), end; !failed && at != end && goesOn();
             at.increment(failed))
            addPath(at->path(), 1);
        if (failed)
            files.push_back({name, base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot open")},
                                                     failed.value(), name)});
    }
    // Also ends the search in a folder of the wrong kind, such as a home folder.
    bool goesOn() const {
        if (onlyCounts_ && (certain > 1 || bytes_ > 2 * largestHandIn)) return false;
        return entries_ <= 100'000 && !(stop_ && *stop_);
    }

    std::vector<HandInFile> files;
    int certain = 0; // Files with the member "handIn".

private:
    using Flaw = base::ArchiveReader::Flaw;
    static constexpr std::size_t headBytes = 4096, largestArchive = std::size_t{1} << 30;
    static constexpr std::size_t mostInnerFiles = 500;
    static constexpr int deepestArchive = 4;
    static constexpr const char* notFollowed =
        MAQUETA_TEXT("Refusals", "links and hidden folders are not searched");

    static bool isHidden(const std::string& path) {
        return platform::isHiddenName(path.substr(path.rfind('/') + 1));
    }
    static bool isPacked(std::string_view head) {
        constexpr std::size_t tarMarkAt = 257;
        return head.starts_with("PK\3\4") || base::compressionOf(head) != base::Compression::None ||
               head.substr(std::min(head.size(), tarMarkAt)).starts_with("ustar");
    }
    static bool isJson(std::string_view head) {
        std::string converted;
        return base::trimmed(base::asUtf8(head.substr(0, headBytes), converted)).starts_with('{');
    }
    static bool isWorthReading(std::string_view head) {
        return isPacked(head) || isJson(head) || document::looksLikePicture(head);
    }
    void addOther(const std::string& path, const char* why) {
        files.push_back({path, base::refusal({why}), true});
    }
    void addUnread(const std::string& path, const char* why) {
        files.push_back({path, base::refusal({why})});
    }
    void addFlaw(const std::string& path, Flaw flaw) {
        addUnread(
            path,
            flaw == Flaw::Encrypted
                ? MAQUETA_TEXT("Refusals", "the archive needs a password: unpack it first")
            : flaw == Flaw::Damaged
                ? MAQUETA_TEXT("Refusals", "the archive is damaged, so files may be missing")
            : flaw == Flaw::Stopped
                ? MAQUETA_TEXT("Refusals",
                               "the archive holds too much: open it by itself, or unpack it")
                : MAQUETA_TEXT("Refusals", "this kind of archive cannot be read: unpack it first"));
    }

    void addDiskFile(const std::string& path, int depth) {
        std::string head(headBytes, '\0');
        std::error_code unknown;
        // A pipe may never answer.
        const bool isLong = std::filesystem::is_regular_file(path, unknown) &&
                            std::ifstream(path, std::ios::binary).read(head.data(), headBytes);
        if (isLong && !isWorthReading(head)) return addContent(path, head, depth, true);
        const auto bytes =
            platform::readPlainFile(path, isPacked(head) ? largestArchive : largestHandIn);
        if (!bytes) return files.push_back({path, bytes.error()});
        if (!isPacked(head)) bytes_ += bytes->size();
        addContent(path, *bytes, depth, true);
    }

    void addContent(const std::string& path, const std::string& bytes, int depth, bool onDisk) {
        if (!onDisk && bytes.size() > largestHandIn) return addUnread(path, handInTooLarge);
        if (isPacked(bytes)) return addArchive(path, bytes, depth);
        if (bytes.starts_with("7z\xBC\xAF") || bytes.starts_with("Rar!"))
            return addFlaw(path, Flaw::UnknownMethod);
        std::string converted;
        const std::string_view json = isJson(bytes) ? base::asUtf8(bytes, converted) : "";
        const bool isCertain = base::contains(json, "\"handIn\"");
        certain += isCertain;
        if (onlyCounts_ || (!isCertain && depth > 0 && isHidden(path))) return;
        // What was meant as a submission counts as one, however damaged.
        const std::string name = base::lowerCase(path.substr(path.rfind('/') + 1)) + '.';
        if (!isCertain && !base::contains(name, ".maqueta.") &&
            !base::contains(json, "\"cursorNs\"") &&
            !(document::looksLikePicture(bytes) && document::documentInPicture(bytes)))
            return addOther(path, MAQUETA_TEXT("Refusals", "it is not a Maqueta submission"));
        files.push_back({.path = path, .content = base::hashBytes(bytes)});
        if (!onDisk) files.back().packed = std::make_shared<std::string>(document::packed(bytes));
    }

    // An inner archive has lower limits, so that one student cannot use up those of the class.
    void addArchive(const std::string& path, const std::string& bytes, int depth) {
        if (depth > deepestArchive) return addFlaw(path, Flaw::Stopped);
        const std::size_t first = files.size(), entries = entries_;
        const std::uint64_t lastByte =
            bytes_ + (depth == 0 ? 128 : 4) * std::uint64_t{largestHandIn};
        const auto isCrowded = [&] { return depth > 0 && entries_ - entries > mostInnerFiles; };
        std::uint64_t counted = 0;
        base::ArchiveReader archive(bytes, [&](std::uint64_t unpacked) {
            bytes_ += unpacked - std::exchange(counted, unpacked);
            return bytes_ <= lastByte && !isCrowded() && goesOn();
        });
        if (!archive.isArchive()) {
            base::Decompressor stream(bytes, base::compressionOf(bytes));
            const std::string content = stream.readUpTo(largestHandIn);
            bytes_ += content.size();
            if (stream.isDamaged()) return addFlaw(path, Flaw::Damaged);
            return addContent(path, content, depth + 1, false);
        }
        addMembers(path + '/', archive, depth + 1);
        // An office document is a zip, too, and its parts are of no interest.
        if (isCrowded() ||
            std::ranges::all_of(std::span(files).subspan(first), &HandInFile::isOther))
            files.resize(first);
        if (archive.flaw() != Flaw::None) addFlaw(path, archive.flaw());
        for (HandInFile& found : std::span(files).subspan(first))
            found.archives.insert(found.archives.begin(), path);
        if (files.size() == first)
            addOther(path, MAQUETA_TEXT("Refusals", "there is no submission in it"));
    }

    void addMembers(const std::string& folder, base::ArchiveReader& archive, int depth) {
        std::map<std::string, int> uses;
        while (const auto file = archive.nextFile()) {
            ++entries_;
            std::string path = folder + base::fileNameAsUtf8(file->path);
            if (const int use = ++uses[path]; use > 1) path += " (" + std::to_string(use) + ')';
            std::string content = archive.readUpTo(headBytes);
            if (isWorthReading(content)) content += archive.readUpTo(largestHandIn);
            if (archive.flaw() == Flaw::None)
                addContent(path, content, depth, false);
            else if (archive.flaw() != Flaw::Stopped)
                addFlaw(path, archive.flaw());
            archive.skipFile();
        }
        for (const auto& [link, target] : archive.links())
            addOther(folder + base::fileNameAsUtf8(link), notFollowed);
    }

    lessons::Stop stop_;
    bool onlyCounts_;
    std::size_t entries_ = 0;
    std::uint64_t bytes_ = 0; // Read or unpacked.
};

} // namespace

base::Result<document::Document> HandInFile::read() const {
    if (error) return *error;
    const auto bytes = packed ? document::unpacked(*packed, largestHandIn).value_or("")
                              : platform::readPlainFile(path, largestHandIn);
    if (!bytes) return bytes.error();
    // Small values take thirty times their length in memory, and reading cannot be stopped.
    const auto beginsValue = [](char c) { return c == ',' || c == '[' || c == '{'; };
    if (std::ranges::count_if(*bytes, beginsValue) > 1'000'000)
        return base::refusal({handInTooLarge});
    return document::fromFileContent(*bytes, path);
}

base::Result<std::vector<HandInFile>> handInFiles(const std::vector<std::string>& paths,
                                                  lessons::Stop stop) {
    HandInFinder finder(stop, false);
    std::vector<HandInFile>& files = finder.files;
    for (const std::string& path : paths) {
        const std::size_t first = files.size();
        finder.addPath(path, 0);
        std::ranges::sort(std::span(files).subspan(first), {}, &HandInFile::path);
        if (!finder.goesOn() || std::ranges::count(files, false, &HandInFile::isOther) > 2000)
            return base::refusal(
                {MAQUETA_TEXT(
                    "Refusals",
                    "there are too many files: at most 2,000 submissions can be graded at once")},
                path);
    }
    nameStudents(files);
    return std::move(files);
}

int handInsAmong(const std::vector<std::string>& paths, lessons::Stop stop) {
    HandInFinder finder(stop, true);
    for (const std::string& path : paths)
        if (finder.goesOn()) finder.addPath(path, 0);
    return finder.certain;
}

} // namespace maqueta::app
