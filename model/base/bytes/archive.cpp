#include "base/bytes/archive.h"

#include "base/bytes/wire.h"
#include "base/strings.h"

#include <algorithm>

#include <archive.h>
#include <archive_entry.h>
#include <zlib.h>

namespace maqueta::base {
namespace {

constexpr std::size_t pieceBytes = 64 << 10;
constexpr std::string_view zipHeaderMark = "PK\3\4";

std::string piecesUpTo(std::size_t most, const auto& next) {
    std::string all;
    for (std::string_view piece; all.size() <= most && !(piece = next()).empty();) all += piece;
    return all;
}

std::uint64_t positionIn(archive* stream) {
    return static_cast<std::uint64_t>(archive_filter_bytes(stream, -1));
}

// Empty for what is no link. A hard link names its target from the archive's root.
std::string targetOfLink(archive_entry* entry) {
    const char* path = archive_entry_pathname(entry);
    const char* hard = archive_entry_hardlink(entry);
    const char* soft = archive_entry_symlink(entry);
    if (!path || !hard) return path && soft ? soft : "";
    std::string upwards;
    for (const std::string_view part : wordsOf(path, "/"))
        if (part != ".") upwards += "../";
    return upwards.substr(std::min<std::size_t>(upwards.size(), 3)) + hard;
}

// libarchive drops a name in a zip that the locale cannot spell. `passed` ends with its header.
std::string_view nameInZipHeader(std::string_view passed) {
    constexpr std::size_t lengthAt = 26, nameAt = 30;
    passed.remove_prefix(std::min(passed.rfind(zipHeaderMark), passed.size()));
    if (passed.size() < nameAt) return {};
    return passed.substr(nameAt, littleEndian(passed.substr(lengthAt, 2)));
}

} // namespace

Compression compressionOf(std::string_view bytes) {
    if (bytes.starts_with("\x1f\x8b")) return Compression::Gzip;
    if (bytes.starts_with("\xfd\x37zXZ")) return Compression::Xz;
    // pzstd begins with a skippable frame.
    if (bytes.starts_with("\x28\xb5\x2f\xfd") || bytes.starts_with("P*M\x18"))
        return Compression::Zstd;
    return Compression::None;
}

void CloseStream::operator()(archive* stream) const {
    archive_read_free(stream);
}

void CloseStream::operator()(z_stream* stream) const {
    inflateEnd(stream);
    delete stream;
}

Decompressor::Decompressor(std::string_view bytes, Compression compression)
    : bytes_(bytes), piece_(pieceBytes, '\0') {
    if (compression == Compression::Zlib || compression == Compression::Gzip) {
        zlib_.reset(new z_stream{});
        const int gzipHeader = compression == Compression::Gzip ? 16 : 0;
        isDamaged_ = inflateInit2(zlib_.get(), MAX_WBITS + gzipHeader) != Z_OK;
    } else if (compression != Compression::None) {
        filter_.reset(archive_read_new());
        archive* const stream = filter_.get();
        archive_entry* entry = nullptr;
        const bool isXz = compression == Compression::Xz;
        archive_read_support_format_raw(stream);
        // A libarchive that lacks the filter warns, and would start an external program. Naming
        // the one filter keeps it from unpacking layer after layer.
        isDamaged_ = (isXz ? archive_read_support_filter_xz(stream)
                           : archive_read_support_filter_zstd(stream)) != ARCHIVE_OK ||
                     archive_read_append_filter(stream, isXz ? ARCHIVE_FILTER_XZ
                                                             : ARCHIVE_FILTER_ZSTD) != ARCHIVE_OK ||
                     archive_read_open_memory(stream, bytes.data(), bytes.size()) != ARCHIVE_OK ||
                     archive_read_next_header(stream, &entry) != ARCHIVE_OK;
    }
}

std::string_view Decompressor::next() {
    if (isDamaged_) return {};
    if (zlib_) return nextInflated();
    if (filter_) {
        const auto size = archive_read_data(filter_.get(), piece_.data(), pieceBytes);
        isDamaged_ = size < 0;
        return {piece_.data(), isDamaged_ ? 0 : static_cast<std::size_t>(size)};
    }
    const std::string_view piece = bytes_.substr(at_, pieceBytes);
    at_ += piece.size();
    return piece;
}

std::string_view Decompressor::nextInflated() {
    zlib_->next_out = reinterpret_cast<Bytef*>(piece_.data());
    zlib_->avail_out = pieceBytes;
    while (zlib_->avail_out > 0 && !hasEnded_) {
        const std::string_view input = bytes_.substr(at_, pieceBytes);
        zlib_->next_in = reinterpret_cast<Bytef*>(const_cast<char*>(input.data()));
        zlib_->avail_in = static_cast<uInt>(input.size());
        const int state = inflate(zlib_.get(), Z_NO_FLUSH);
        at_ += input.size() - zlib_->avail_in;
        // Several compressed texts in a row are one text.
        if (state == Z_STREAM_END)
            hasEnded_ = compressionOf(bytes_.substr(at_)) != Compression::Gzip ||
                        inflateReset(zlib_.get()) != Z_OK;
        else if (state != Z_OK)
            hasEnded_ = isDamaged_ = true;
        // Only padding may follow a gzip. Anything else may be a further one with a damaged mark.
        if (hasEnded_ && compressionOf(bytes_) == Compression::Gzip)
            isDamaged_ |= bytes_.find_first_not_of({"\0\r\n", 3}, at_) != bytes_.npos;
    }
    return {piece_.data(), pieceBytes - zlib_->avail_out};
}

std::string Decompressor::readUpTo(std::size_t most) {
    return piecesUpTo(most, [this] { return next(); });
}

std::uint64_t Decompressor::bytesRead() const {
    return filter_ ? positionIn(filter_.get()) : at_;
}

ArchiveReader::ArchiveReader(std::string_view bytes, GoesOn goesOn)
    : bytes_(bytes)
    , isZip_(bytes.starts_with(zipHeaderMark))
    , goesOn_(std::move(goesOn))
    , source_(bytes, compressionOf(bytes))
    , stream_(archive_read_new())
    , piece_(pieceBytes, '\0') {
    if (isZip_) {
        archive_read_support_format_zip(stream_.get());
        if (archive_read_open_memory(stream_.get(), bytes.data(), bytes.size()) != ARCHIVE_OK)
            flaw_ = Flaw::Damaged;
        return;
    }
    const auto supply = [](archive*, void* source, const void** data) {
        const std::string_view piece = static_cast<Decompressor*>(source)->next();
        *data = piece.data();
        return static_cast<la_ssize_t>(piece.size());
    };
    archive_read_support_format_tar(stream_.get());
    if (archive_read_open(stream_.get(), &source_, nullptr, supply, nullptr) != ARCHIVE_OK)
        stream_.reset();
}

std::optional<ArchiveReader::File> ArchiveReader::nextFile() {
    while (stream_) {
        // libarchive's own skipping could neither be limited nor cancelled.
        while (!nextPiece().empty()) {
        }
        if (!count(0)) break;
        archive_entry* entry = nullptr;
        const int state = archive_read_next_header(stream_.get(), &entry);
        isInFile_ = state == ARCHIVE_OK || state == ARCHIVE_WARN;
        if (state == ARCHIVE_EOF) {
            checkEnd();
            break;
        }
        if (!isInFile_) {
            flaw_ = Flaw::Damaged;
        } else if (archive_entry_is_encrypted(entry)) {
            flaw_ = Flaw::Encrypted;
        } else if (const std::string target = targetOfLink(entry); !target.empty()) {
            if (links_.size() < 1000) links_.emplace(archive_entry_pathname(entry), target);
        } else if (archive_entry_filetype(entry) == AE_IFREG) {
            const char* path = archive_entry_pathname(entry);
            if (!path) path = archive_entry_pathname_utf8(entry);
            return File{
                std::string(path ? path
                                 : nameInZipHeader(bytes_.substr(0, positionIn(stream_.get())))),
                static_cast<std::uint64_t>(archive_entry_size(entry))};
        }
    }
    return {};
}

std::string ArchiveReader::readUpTo(std::size_t most) {
    return piecesUpTo(most, [this] { return nextPiece(); });
}

void ArchiveReader::skipFile() {
    if (!isZip_ || flaw_ == Flaw::Stopped) return;
    isInFile_ = false;
    flaw_ = Flaw::None;
}

double ArchiveReader::done() const {
    const std::uint64_t at = isZip_ ? positionIn(stream_.get()) : source_.bytesRead();
    return static_cast<double>(at) / static_cast<double>(bytes_.size() + 1);
}

std::string_view ArchiveReader::nextPiece() {
    if (!isInFile_ || flaw_ != Flaw::None) return {};
    const auto size = archive_read_data(stream_.get(), piece_.data(), pieceBytes);
    isInFile_ = size > 0;
    if (size < 0) {
        const char* why = archive_error_string(stream_.get());
        flaw_ = why && contains(why, "compression method") ? Flaw::UnknownMethod : Flaw::Damaged;
        return {};
    }
    count(static_cast<std::size_t>(size));
    return {piece_.data(), static_cast<std::size_t>(size)};
}

// The position also counts the headers of a tar.
bool ArchiveReader::count(std::size_t bytes) {
    unpacked_ = std::max(unpacked_ + bytes, positionIn(stream_.get()));
    if (flaw_ == Flaw::None && !goesOn_(unpacked_)) flaw_ = Flaw::Stopped;
    return flaw_ == Flaw::None;
}

// libarchive accepts a tar that is cut off between two files, and does not read on to the checksum
// of its compression.
void ArchiveReader::checkEnd() {
    if (isZip_) return;
    while (const std::size_t size = source_.next().size())
        if (!count(size)) return;
    const bool hasEndMark =
        archive_filter_bytes(stream_.get(), 0) > archive_read_header_position(stream_.get());
    if (!hasEndMark || source_.isDamaged()) flaw_ = Flaw::Damaged;
}

} // namespace maqueta::base
