// The three ways through the fields of an act: to read them from JSON, to write them, and to list
// them for people. intervention.cpp names each field once, for all three.
#pragma once

#include "acts/intervention.h"
#include "api/protocol.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "document/document.h"
#include "document/fields/field_io.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::document {

struct Field {
    const char* name;
    std::string_view says;      // what it means, and what is meant when it is left out
    bool brief = false;         // written only where it is not its default
    std::string_view unit = {}; // of a number
};

// JSON holds only UTF-8, so other bytes stand in this field.
inline constexpr Field base64Field{"base64", "instead of text, for data that is not UTF-8"};

// The values that a field may name, and their names.
template <class Enum>
struct Choices {
    std::vector<Enum> values;
    std::vector<std::string_view> names = {};
};
template <class Enum>
Choices<Enum> namedByText(std::initializer_list<Enum> values) {
    Choices<Enum> choices{values};
    for (const Enum value : values) choices.names.push_back(text(value));
    return choices;
}
// Save points rely on these being in the order of the enum.
inline auto choicesOf(cluster::ProcessKind) {
    using enum cluster::ProcessKind;
    return namedByText(
        {Etcd, ApiServer, Scheduler, ControllerManager, Kubelet, LoadBalancer, Client});
}
inline auto choicesOf(cluster::Role) {
    using enum cluster::Role;
    return namedByText({ControlPlane, Worker, LoadBalancer, Client, Etcd});
}
inline auto choicesOf(cluster::FaultKind) {
    Choices<cluster::FaultKind> choices;
    for (const cluster::FaultInfo& row : cluster::allFaults()) {
        choices.values.push_back(row.kind);
        choices.names.push_back(row.name);
    }
    return choices;
}
inline auto choicesOf(api::FieldValidation) {
    return Choices<api::FieldValidation>{{api::FieldValidation::Strict}, {"strict"}};
}
inline auto choicesOf(cluster::Misbehave::How) {
    using How = cluster::Misbehave::How;
    return Choices<How>{{How::Silent, How::Slow, How::Crash, How::OutOfMemory, How::NoImage,
                         How::FailsProbes, How::KeepsCrashing, How::Well},
                        {"silent", "slow", "crash", "out-of-memory", "no-image", "fails-probes",
                         "keeps-crashing", "well"}};
}
inline auto choicesOf(cluster::SetVisitors::Curve) {
    using Curve = cluster::SetVisitors::Curve;
    return Choices<Curve>{{Curve::Steady, Curve::Day}, {"steady", "day"}};
}
inline auto choicesOf(cluster::WriteToContainer::Then) {
    using Then = cluster::WriteToContainer::Then;
    return Choices<Then>{{Then::Nothing, Then::EndInput, Then::Interrupt, Then::HangUp},
                         {"nothing", "end-input", "interrupt", "hang-up"}};
}
inline auto choicesOf(cluster::ConnectToPod::Way) {
    using Way = cluster::ConnectToPod::Way;
    return Choices<Way>{{Way::PortForward, Way::Proxy, Way::Outside},
                        {"port-forward", "proxy", "outside"}};
}

// Reads or writes as its FieldIo does. With a list, it also describes each field that it passes.
class ActIo {
public:
    explicit ActIo(FieldIo& io, std::vector<ActField>* list = nullptr, std::string group = {})
        : io_(io), list_(list), group_(std::move(group)) {}

    // Whether fields follow that only some values of those before have.
    bool asks(bool theyDo) const { return theyDo || list_; }
    // Of two acts that differ in nothing but their name.
    void fixed(bool& value, bool is) { fits_ = std::exchange(value, is) == is; }
    // Whether the act that was written is one of this name.
    bool fits() const { return fits_; }

    void need(const Field& field, std::string& value) {
        describe(field, "text", {}, true);
        io_.field(required(field.name), value);
    }
    void text(const Field& field, std::string& value, const char* fallback = "") {
        describe(field, "text", fallback);
        if (isThere(field, value, std::string(fallback))) io_.field(field.name, value);
    }
    void texts(const Field& field, std::vector<std::string>& value) {
        describe(field, "list of texts");
        if (isThere(field, value, {})) io_.field(field.name, value);
    }
    void flag(const Field& field, bool& value, bool fallback) {
        describe(field, "true or false", fallback ? "true" : "false");
        if (isThere(field, value, fallback)) io_.field(field.name, value);
    }
    template <class T>
    void number(const Field& field, T& value, std::int64_t fallback, std::int64_t least,
                std::int64_t most) {
        describe(field, range(least, most), std::to_string(fallback));
        if (isThere(field, value, static_cast<T>(fallback)))
            io_.number(field.name, value, least, most);
    }
    void number(const Field& field, std::optional<std::int64_t>& value, std::int64_t least,
                std::int64_t most) {
        describe(field, range(least, most));
        if (io_.has(field.name, value.has_value()))
            io_.number(field.name, value ? *value : value.emplace(), least, most);
    }
    void amount(const Field& field, std::int64_t& value, const cluster::FaultInfo& of) {
        describe(field, "whole number");
        if (isThere(field, value, of.usual)) io_.number(field.name, value, of.least, of.most);
    }
    // Without a fallback, the field is required.
    template <class Enum>
    void choice(const Field& field, Enum& value,
                std::optional<std::type_identity_t<Enum>> fallback = {}) {
        static const Choices<Enum> all = choicesOf(value);
        if (fallback && (io_.reads() || list_)) value = *fallback;
        auto index =
            static_cast<std::size_t>(std::ranges::find(all.values, value) - all.values.begin());
        const std::string_view name = all.names.at(index);
        describe(field, "one of " + base::joined(all.names, ", "), fallback ? name : "", !fallback);
        io_.choice(fallback ? field.name : required(field.name), index, all.names);
        value = all.values[index];
    }
    void objects(const Field& field, std::vector<base::Json>& value) {
        describe(field, "list of objects", {}, true);
        io_.field(required(field.name), value);
    }
    void someObjects(const Field& field, std::vector<base::Json>& value) { // It may be missing.
        describe(field, "list of objects");
        if (isThere(field, value, {})) io_.field(field.name, value);
    }
    void json(const Field& field, base::Json& value) {
        describe(field, "JSON");
        if (io_.has(field.name, !value.is_null())) io_.field(field.name, value);
    }
    void json(const Field& field, std::shared_ptr<const base::Json>& value) {
        describe(field, "JSON");
        if (!io_.has(field.name, value != nullptr)) return;
        base::Json tree = value ? *value : base::Json();
        io_.field(field.name, tree);
        value = std::make_shared<const base::Json>(std::move(tree));
    }
    void bytes(const Field& field, std::string& value) {
        describe(field, "text in base64");
        std::string digits = base::encodeBase64(value);
        io_.field(required(field.name), digits);
        if (!io_.reads()) return;
        auto content = base::decodeBase64(digits);
        io_.check(content.has_value(), MAQUETA_TEXT("Refusals", "{name} is not base64"),
                  field.name);
        value = std::move(content).value_or("");
    }
    void bytes(const Field& field, std::shared_ptr<const std::string>& value) {
        std::string content = value ? *value : "";
        bytes(field, content);
        value = std::make_shared<const std::string>(std::move(content));
    }
    void textOrBytes(const Field& field, std::string& value) {
        const bool isBinary = io_.has(base64Field.name, base::invalidUtf8At(value) != value.npos ||
                                                            base::contains(value, '\0'));
        if (!isBinary) text(field, value);
        if (asks(isBinary)) bytes(base64Field, value);
    }
    void group(const Field& field, const auto& fields) {
        describe(field, "object", {}, true);
        io_.group(required(field.name), [&](FieldIo& io) {
            ActIo inner(io, list_, group_ + field.name + ".");
            fields(inner);
        });
    }
    void someGroups(const Field& field, auto& items, const auto& fields) { // It may be missing.
        if (asks(io_.has(field.name, !items.empty()))) groups(field, items, fields, false);
    }
    void groups(const Field& field, auto& items, const auto& fields, bool needed = true) {
        describe(field, "list of objects", {}, needed);
        if (list_) items.resize(1);
        io_.list(required(field.name), items, [&](FieldIo& io, auto& item) {
            ActIo inner(io, list_, group_ + field.name + "[].");
            fields(inner, item);
        });
    }

private:
    // Whether the field is to be read or written. Reading starts from the fallback.
    template <class T>
    bool isThere(const Field& field, T& value, const T& fallback) {
        if (io_.reads()) value = fallback;
        return io_.reads() || !field.brief || value != fallback;
    }
    static std::string range(std::int64_t least, std::int64_t most) {
        const bool open = most >= INT32_MAX;
        return "whole number from " + std::to_string(least) +
               (open ? "" : " to " + std::to_string(most));
    }
    void describe(const Field& field, std::string type, std::string_view usual = {},
                  bool needed = false) {
        if (!list_) return;
        list_->push_back({.name = group_ + field.name,
                          .type = std::move(type),
                          .unit = std::string(field.unit),
                          .usual = std::string(usual),
                          .says = std::string(field.says),
                          .needed = needed});
    }

    FieldIo& io_;
    std::vector<ActField>* list_;
    std::string group_;
    bool fits_ = true;
};

} // namespace maqueta::document
