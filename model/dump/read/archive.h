// Streaming readers of gzip and tar (ustar, GNU long names, pax), so that the logs in an archive
// take no memory. An archive may unpack to 8 GiB with its logs. Nested archives are skipped.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct z_stream_s;

namespace maqueta::dump::reading {

// The content of a file, decompressed if it is gzip.
class Content {
public:
    explicit Content(std::string_view bytes);
    ~Content();
    Content(const Content&) = delete;
    Content& operator=(const Content&) = delete;

    // Appends `size` bytes. Returns false if fewer were left.
    bool read(std::string& to, std::size_t size);
    bool isPacked() const { return stream_ != nullptr; }
    bool isDamaged() const { return isDamaged_; }
    // Share of the file read, from 0 to 1.
    double done() const;

private:
    std::string_view rest_;
    std::size_t size_;
    std::unique_ptr<z_stream_s> stream_;
    bool hasEnded_ = false;
    bool isDamaged_ = false;
};

inline constexpr std::size_t tarBlock = 512;

struct TarHeader {
    enum class Type { File, LongName, Pax, Other };
    Type type = Type::Other;
    std::string name = {};
    std::uint64_t size = 0;
};
// Returns nothing when the block is no header: its checksum is wrong.
std::optional<TarHeader> readTarHeader(std::string_view block);
// Returns the path among the records of a pax header, or an empty text.
std::string pathInPax(std::string_view records);

} // namespace maqueta::dump::reading
