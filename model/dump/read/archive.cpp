#include "dump/read/archive.h"

#include <algorithm>

#include <zlib.h>

namespace maqueta::dump::reading {
namespace {

constexpr std::string_view gzipMark = "\x1f\x8b";

// A number is octal, or binary when its first bit is set.
std::uint64_t numberInTar(std::string_view field) {
    std::uint64_t number = 0;
    if ((field.front() & 0x80) != 0) {
        for (const char c : field.substr(1)) number = number << 8 | static_cast<unsigned char>(c);
        return number;
    }
    for (const char c : field)
        if (c >= '0' && c <= '7') number = number * 8 + static_cast<unsigned>(c - '0');
    return number;
}

std::string textInTar(std::string_view field) {
    return std::string(field.substr(0, field.find('\0')));
}

} // namespace

Content::Content(std::string_view bytes) : rest_(bytes), size_(bytes.size()) {
    if (!bytes.starts_with(gzipMark)) return;
    stream_ = std::make_unique<z_stream>();
    constexpr int onlyGzip = 15 + 16;
    hasEnded_ = isDamaged_ = inflateInit2(stream_.get(), onlyGzip) != Z_OK;
}

Content::~Content() {
    if (stream_) inflateEnd(stream_.get());
}

double Content::done() const {
    return 1 - static_cast<double>(rest_.size()) / static_cast<double>(size_ + 1);
}

bool Content::read(std::string& to, std::size_t size) {
    if (!stream_) {
        const std::string_view taken = rest_.substr(0, size);
        to += taken;
        rest_.remove_prefix(taken.size());
        return taken.size() == size;
    }
    const std::size_t before = to.size();
    to.resize(before + size);
    stream_->next_out = reinterpret_cast<Bytef*>(to.data() + before);
    stream_->avail_out = static_cast<uInt>(size);
    while (stream_->avail_out > 0 && !hasEnded_) {
        stream_->next_in = reinterpret_cast<Bytef*>(const_cast<char*>(rest_.data()));
        stream_->avail_in = static_cast<uInt>(rest_.size());
        const int state = inflate(stream_.get(), Z_NO_FLUSH);
        rest_.remove_prefix(rest_.size() - stream_->avail_in);
        // Several compressed texts in a row are one text.
        if (state == Z_STREAM_END)
            hasEnded_ = !rest_.starts_with(gzipMark) || inflateReset(stream_.get()) != Z_OK;
        else if (state != Z_OK)
            hasEnded_ = isDamaged_ = true;
    }
    to.resize(to.size() - stream_->avail_out);
    return stream_->avail_out == 0;
}

std::optional<TarHeader> readTarHeader(std::string_view block) {
    if (block.size() != tarBlock || block.find('\0') == block.npos) return {};
    constexpr std::size_t sumAt = 148;
    std::uint64_t sum = 0;
    for (std::size_t i = 0; i < tarBlock; ++i)
        sum += static_cast<unsigned char>(i >= sumAt && i < sumAt + 8 ? ' ' : block[i]);
    if (sum != numberInTar(block.substr(sumAt, 8))) return {};
    TarHeader header{.name = textInTar(block.substr(0, 100)),
                     .size = numberInTar(block.substr(124, 12))};
    // GNU's own form has times where POSIX has the beginning of a long name.
    if (textInTar(block.substr(257, 6)) == "ustar" && block[345] != '\0')
        header.name = textInTar(block.substr(345, 155)) + "/" + header.name;
    const char type = block[156];
    if (type == '0' || type == '\0') header.type = TarHeader::Type::File;
    if (type == 'L') header.type = TarHeader::Type::LongName;
    if (type == 'x') header.type = TarHeader::Type::Pax;
    return header;
}

std::string pathInPax(std::string_view records) {
    constexpr std::string_view key = " path=";
    const std::size_t at = records.find(key);
    if (at == records.npos) return {};
    records.remove_prefix(at + key.size());
    return std::string(records.substr(0, records.find('\n')));
}

} // namespace maqueta::dump::reading
