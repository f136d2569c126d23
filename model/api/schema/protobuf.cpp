#include "api/schema/protobuf.h"

#include "api/codec/versions.h"
#include "api/schema/times.h"
#include "api/schema/tree.h"
#include "base/bytes/base64.h"
#include "base/bytes/wire.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "sim/time.h"

#include <cstring>

namespace maqueta::api::schema {
namespace {

using base::fieldIn;
using base::Json;
using base::Wire;
using base::WireField;

constexpr int deepestMessage = 60; // messages inside messages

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
    bool readStruct(std::string_view message, const Struct& type, std::string_view outer,
                    Json& tree) {
        if (++depth_ > deepestMessage) return false;
        Wire wire(message);
        for (WireField field; wire.next(field);)
            if (!readField(field, type, outer, tree)) return false;
        --depth_;
        return !wire.broken();
    }

private:
    bool readField(const WireField& wire, const Struct& type, std::string_view outer, Json& tree) {
        for (const Field& field : type.fields)
            if (field.number == wire.number && field.outer == outer && field.number != 0)
                return put(wire, field, tree);
        // A struct that Go embeds is a message of its own.
        for (const Field& field : type.fields)
            if (field.outer.size() > outer.size() && field.outer.starts_with(outer) &&
                static_cast<std::uint8_t>(field.outer[outer.size()]) == wire.number)
                return readStruct(wire.bytes, type, field.outer.substr(0, outer.size() + 1), tree);
        return true; // of a newer version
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
            return readStruct(wire.bytes, *field.record, {}, out);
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

using base::wireBytes;
using base::wireNumber;

std::string messageOfStruct(const Json& tree, const Struct& type);

std::string wireValue(std::uint8_t number, const Json& value, const Field& field) {
    const std::string text = value.is_string() ? value.get<std::string>() : "";
    const std::int64_t whole = value.is_number() ? value.get<std::int64_t>() : value == true;
    sim::Time time;
    switch (field.leaf) {
    case Leaf::String: return wireBytes(number, text);
    case Leaf::Bool:
    case Leaf::Int32:
    case Leaf::Int64: return wireNumber(number, whole);
    case Leaf::Bytes: return wireBytes(number, base::decodeBase64(text).value_or(""));
    case Leaf::Quantity: return wireBytes(number, wireBytes(1, text));
    case Leaf::Time:
    case Leaf::MicroTime:
        return wireBytes(number, sim::parseRfc3339(text, time)
                                     ? wireNumber(1, sim::unixSeconds(time)) +
                                           wireNumber(2, time.ns % sim::seconds(1).ns)
                                     : "");
    case Leaf::IntOrString:
        return wireBytes(number, wireNumber(1, value.is_string()) + wireNumber(2, whole) +
                                     wireBytes(3, text));
    case Leaf::Strings:
        return wireBytes(
            number, base::joined(value, "", [](const Json& item) { return wireBytes(1, item); }));
    case Leaf::Struct: return wireBytes(number, messageOfStruct(value, *field.record));
    case Leaf::Any: return wireBytes(number, wireBytes(1, base::jsonText(value)));
    case Leaf::Double: break; // Only definitions have one, and they are stored as JSON.
    }
    return {};
}

std::string messageOfStruct(const Json& tree, const Struct& type) {
    std::map<std::string, std::string> messages; // By Field::outer.
    for (const Field& field : type.fields) {
        const auto value = tree.find(field.name);
        if (field.number == 0 || value == tree.end() || value->is_null()) continue;
        std::string& bytes = messages[field.outer];
        if (field.shape == Shape::List)
            for (const Json& item : *value) bytes += wireValue(field.number, item, field);
        else if (field.shape == Shape::Map)
            for (const auto& item : value->items())
                bytes += wireBytes(field.number,
                                   wireBytes(1, item.key()) + wireValue(2, item.value(), field));
        else
            bytes += wireValue(field.number, *value, field);
    }
    // An inner message sorts after the one around it.
    while (!messages.empty() && !messages.rbegin()->first.empty()) {
        const auto inner = messages.extract(std::prev(messages.end()));
        const std::string& outer = inner.key();
        messages[outer.substr(0, outer.size() - 1)] +=
            wireBytes(static_cast<std::uint8_t>(outer.back()), inner.mapped());
    }
    return messages[""];
}

const Struct* typeOf(const std::string& apiVersion, const std::string& kind) {
    const Kind known = findKind(apiVersion, kind);
    if (known == Kind::CustomResourceDefinition || known == Kind::APIService) return nullptr;
    return known == Kind::Other ? findStruct(kind) : codec::schemaOf(known, apiVersion);
}

} // namespace

std::optional<std::string> writeProtobuf(const Json& object) {
    const std::string apiVersion = object.value("apiVersion", ""), kind = object.value("kind", "");
    const Struct* type =
        findKind(apiVersion, kind) == Kind::Other ? nullptr : typeOf(apiVersion, kind);
    if (!type) return std::nullopt;
    return std::string(protobufMark) + wireBytes(1, wireBytes(1, apiVersion) + wireBytes(2, kind)) +
           wireBytes(2, messageOfStruct(object, *type));
}

std::optional<Json> readProtobuf(std::string_view bytes) {
    if (!bytes.starts_with(protobufMark)) return std::nullopt;
    const std::string_view envelope = bytes.substr(protobufMark.size());
    const std::string_view about = fieldIn(envelope, 1).bytes;
    const std::string apiVersion = base::validUtf8(fieldIn(about, 1).bytes);
    const std::string kind(fieldIn(about, 2).bytes);
    const Struct* type = typeOf(apiVersion, kind);
    Json tree = Json::object();
    if (!type || !ProtobufReader().readStruct(fieldIn(envelope, 2).bytes, *type, {}, tree))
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
