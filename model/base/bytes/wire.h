// Protobuf's wire format, in which kubectl sends objects and etcd stores them.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace maqueta::base {

// At most eight bytes.
inline std::uint64_t littleEndian(std::string_view bytes) {
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i)
        value |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
    return value;
}

// One field as it stands on the wire: a number, or bytes.
struct WireField {
    std::uint32_t number = 0;
    std::uint64_t value = 0;
    std::string_view bytes;
};

// Goes through the fields of a message (protobuf.dev, Encoding).
class Wire {
public:
    explicit Wire(std::string_view bytes) : rest_(bytes) {}

    bool next(WireField& field) {
        if (rest_.empty() || broken_) return false;
        const std::uint64_t tag = varint();
        field = {static_cast<std::uint32_t>(tag >> 3), 0, {}};
        switch (tag & 7) {
        case 0: field.value = varint(); break;
        case 1: field.value = littleEndian(take(8)); break;
        case 2: field.bytes = take(varint()); break;
        case 5: field.value = littleEndian(take(4)); break;
        default: broken_ = true;
        }
        return !broken_;
    }
    bool broken() const { return broken_; }

private:
    std::uint64_t varint() {
        std::uint64_t value = 0;
        for (int shift = 0; shift < 64; shift += 7) {
            if (rest_.empty()) break;
            const auto byte = static_cast<unsigned char>(rest_.front());
            rest_.remove_prefix(1);
            value |= std::uint64_t{byte & 0x7Fu} << shift;
            if (byte < 0x80) return value;
        }
        broken_ = true;
        return 0;
    }
    std::string_view take(std::uint64_t size) {
        if (size > rest_.size()) {
            broken_ = true;
            return {};
        }
        const std::string_view taken = rest_.substr(0, size);
        rest_.remove_prefix(size);
        return taken;
    }

    std::string_view rest_;
    bool broken_ = false;
};

inline std::string varintOf(std::uint64_t value) {
    std::string bytes;
    for (; value >= 0x80; value >>= 7) bytes += static_cast<char>(value | 0x80);
    return bytes + static_cast<char>(value);
}

inline std::string wireNumber(std::uint64_t field, std::int64_t value) {
    return varintOf(field << 3) + varintOf(static_cast<std::uint64_t>(value));
}

inline std::string wireBytes(std::uint64_t field, const std::string& bytes) {
    return varintOf(field << 3 | 2) + varintOf(bytes.size()) + bytes;
}

// The first field of that number in a message; of a text, a number, or another message.
inline WireField fieldIn(std::string_view message, std::uint32_t number) {
    Wire wire(message);
    for (WireField field; wire.next(field);)
        if (field.number == number) return field;
    return {};
}

} // namespace maqueta::base
