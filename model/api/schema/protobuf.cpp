#include "api/schema/protobuf.h"

#include "api/codec/versions.h"
#include "api/schema/times.h"
#include "api/schema/tree.h"
#include "base/bytes/base64.h"
#include "base/utf8.h"
#include "sim/time.h"

#include <cstring>

namespace maqueta::api::schema {
namespace {

using base::Json;

constexpr int deepestMessage = 60; // messages inside messages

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
        case 1: field.value = fixed(8); break;
        case 2: field.bytes = take(varint()); break;
        case 5: field.value = fixed(4); break;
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
    std::uint64_t fixed(std::size_t size) {
        std::uint64_t value = 0;
        const std::string_view bytes = take(size);
        for (std::size_t i = 0; i < bytes.size(); ++i)
            value |= std::uint64_t{static_cast<unsigned char>(bytes[i])} << (8 * i);
        return value;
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

// The first field of that number in a message; of a text, a number, or another message.
WireField fieldIn(std::string_view message, std::uint32_t number) {
    Wire wire(message);
    for (WireField field; wire.next(field);)
        if (field.number == number) return field;
    return {};
}

std::string printedTime(std::string_view message, bool micro) {
    const auto seconds = static_cast<std::int64_t>(fieldIn(message, 1).value);
    const auto nanos = static_cast<std::int32_t>(fieldIn(message, 2).value);
    const sim::Time time = sim::fromUnixSeconds(seconds) + sim::nanoseconds(nanos);
    return micro ? rfc3339Micro(time) : sim::rfc3339(time);
}

Json intOrString(std::string_view message) {
    if (fieldIn(message, 1).value == 0) return static_cast<std::int32_t>(fieldIn(message, 2).value);
    return base::validUtf8(fieldIn(message, 3).bytes);
}

class ProtobufReader {
public:
    bool readStruct(std::string_view message, const Struct& type, std::uint8_t outer, Json& tree) {
        if (++depth_ > deepestMessage) return false;
        Wire wire(message);
        for (WireField field; wire.next(field);)
            if (!readField(field, type, outer, tree)) return false;
        --depth_;
        return !wire.broken();
    }

private:
    bool readField(const WireField& wire, const Struct& type, std::uint8_t outer, Json& tree) {
        for (const Field& field : type.fields)
            if (field.outer == outer && field.number == wire.number && field.number != 0)
                return put(wire, field, tree);
        if (outer != 0) return true; // of a newer version
        // A struct that Go embeds is a message of its own.
        for (const Field& field : type.fields)
            if (field.outer != 0 && field.outer == wire.number)
                return readStruct(wire.bytes, type, field.outer, tree);
        return true;
    }

    bool put(const WireField& wire, const Field& field, Json& tree) {
        if (field.shape == Shape::List) {
            Json element;
            if (!readValue(wire, field, element)) return false;
            tree[field.name].push_back(std::move(element));
            return true;
        }
        if (field.shape == Shape::Map) {
            WireField value = fieldIn(wire.bytes, 2);
            Json element;
            if (!readValue(value, field, element)) return false;
            tree[field.name][base::validUtf8(fieldIn(wire.bytes, 1).bytes)] = std::move(element);
            return true;
        }
        return readValue(wire, field, tree[field.name]);
    }

    bool readValue(const WireField& wire, const Field& field, Json& out) {
        switch (field.leaf) {
        case Leaf::String: out = base::validUtf8(wire.bytes); return true;
        case Leaf::Bool: out = wire.value != 0; return true;
        case Leaf::Int32: out = static_cast<std::int32_t>(wire.value); return true;
        case Leaf::Int64: out = static_cast<std::int64_t>(wire.value); return true;
        case Leaf::Double: {
            double number = 0;
            std::memcpy(&number, &wire.value, sizeof number);
            out = number;
            return true;
        }
        case Leaf::Bytes: out = base::encodeBase64(wire.bytes); return true;
        case Leaf::Quantity: out = base::validUtf8(fieldIn(wire.bytes, 1).bytes); return true;
        // A zero time is a message without anything.
        case Leaf::Time:
        case Leaf::MicroTime:
            out = wire.bytes.empty() ? Json()
                                     : Json(printedTime(wire.bytes, field.leaf == Leaf::MicroTime));
            return true;
        case Leaf::IntOrString: out = intOrString(wire.bytes); return true;
        case Leaf::Strings: {
            out = Json::array();
            Wire items(wire.bytes);
            for (WireField item; items.next(item);)
                if (item.number == 1) out.push_back(base::validUtf8(item.bytes));
            return true;
        }
        case Leaf::Struct:
            if (!out.is_object()) out = Json::object();
            return readStruct(wire.bytes, *field.record, 0, out);
        case Leaf::Any: { // JSON in a message of its own
            auto inner = base::parseJson(fieldIn(wire.bytes, 1).bytes, {});
            if (!inner) return false;
            out = *std::move(inner);
            return true;
        }
        }
        return false;
    }

    int depth_ = 0;
};

const Struct* typeOf(const std::string& apiVersion, const std::string& kind) {
    const Kind known = findKind(apiVersion, kind);
    if (known == Kind::CustomResourceDefinition || known == Kind::APIService) return nullptr;
    return known == Kind::Other ? findStruct(kind) : codec::schemaOf(known, apiVersion);
}

} // namespace

std::optional<Json> readProtobuf(std::string_view bytes) {
    if (!bytes.starts_with(protobufMark)) return std::nullopt;
    const std::string_view envelope = bytes.substr(protobufMark.size());
    const std::string_view about = fieldIn(envelope, 1).bytes;
    const std::string apiVersion = base::validUtf8(fieldIn(about, 1).bytes);
    const std::string kind(fieldIn(about, 2).bytes);
    const Struct* type = typeOf(apiVersion, kind);
    Json tree = Json::object();
    if (!type || !ProtobufReader().readStruct(fieldIn(envelope, 2).bytes, *type, 0, tree))
        return std::nullopt;
    // Go writes a plain value on the wire also when it is empty, and leaves it out of JSON.
    auto read = schema::read(tree, *type);
    if (!read || base::sizeOf(*read).depth > base::maxJsonDepth) return std::nullopt;
    tree = *std::move(read);
    tree["apiVersion"] = apiVersion;
    tree["kind"] = kind;
    return tree;
}

} // namespace maqueta::api::schema
