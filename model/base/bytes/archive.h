// Streaming readers of compressed bytes and of archives, so that what is skipped takes no memory.
// Formats are recognised by content. The bytes must outlive the reader.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct archive;
struct z_stream_s;

namespace maqueta::base {

enum class Compression { None, Zlib, Gzip, Xz, Zstd };
Compression compressionOf(std::string_view bytes); // Never Zlib, which has no sure mark.

struct CloseStream {
    void operator()(archive* stream) const;
    void operator()(z_stream_s* stream) const;
};

// zlib reads gzip, because libarchive's filter does not verify the checksum.
class Decompressor {
public:
    Decompressor(std::string_view bytes, Compression compression);

    // The next piece, valid until the next call. Empty at the end, or at damage.
    std::string_view next();
    // Stops as soon as it has more than `most` bytes.
    std::string readUpTo(std::size_t most);
    bool isDamaged() const { return isDamaged_; }
    std::uint64_t bytesRead() const; // Of the compressed ones.

private:
    std::string_view nextInflated();

    std::string_view bytes_;
    std::size_t at_ = 0;
    std::string piece_;
    std::unique_ptr<z_stream_s, CloseStream> zlib_;
    std::unique_ptr<archive, CloseStream> filter_;
    bool hasEnded_ = false;
    bool isDamaged_ = false;
};

// Reads the regular files of a zip, or of a tar that may be compressed. Stops at the first flaw.
class ArchiveReader {
public:
    enum class Flaw { None, Damaged, Encrypted, UnknownMethod, Stopped };
    struct File {
        std::string path;       // Unchecked: it may be absolute, hold "..", or not be UTF-8.
        std::uint64_t size = 0; // As the archive claims; 0 if it does not say.
    };
    // Called after each piece with the bytes unpacked so far, including those of skipped files.
    // Returning false stops the reader, which has no limit of its own.
    using GoesOn = std::function<bool(std::uint64_t unpacked)>;

    ArchiveReader(std::string_view bytes, GoesOn goesOn);
    ArchiveReader(const ArchiveReader&) = delete;

    bool isArchive() const { return stream_ != nullptr; }
    // Skips the rest of the current file. Returns nothing at the end, or after a flaw.
    std::optional<File> nextFile();
    // The content of the current file. Stops as soon as it has more than `most` bytes.
    std::string readUpTo(std::size_t most);
    // In a zip, leaves the current file without unpacking its rest, and forgets its flaw.
    void skipFile();
    // The links that were passed so far, with their targets as seen from the link's folder. At most
    // 1,000.
    const std::map<std::string, std::string>& links() const { return links_; }
    Flaw flaw() const { return flaw_; }
    double done() const; // From 0 to 1.

private:
    std::string_view nextPiece();
    bool count(std::size_t bytes);
    void checkEnd();

    std::string_view bytes_;
    bool isZip_;
    GoesOn goesOn_;
    Decompressor source_;
    std::unique_ptr<archive, CloseStream> stream_;
    std::string piece_;
    std::map<std::string, std::string> links_;
    std::uint64_t unpacked_ = 0;
    bool isInFile_ = false;
    Flaw flaw_ = Flaw::None;
};

} // namespace maqueta::base
