// These classes read gzip and tar piece by piece, so that the logs of an archive take no memory.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

struct z_stream_s;

namespace maqueta::dump::reading {

// It gives the content of a file, and unpacks it when it is compressed by gzip.
class Content {
public:
    explicit Content(std::string_view bytes);
    ~Content();
    Content(const Content&) = delete;
    Content& operator=(const Content&) = delete;

    // Appends so many bytes. It returns false when there were fewer.
    bool read(std::string& to, std::size_t size);
    bool isPacked() const { return stream_ != nullptr; }
    bool isDamaged() const { return isDamaged_; }
    // It tells how much of the file was read, from 0 to 1.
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
