// The three ways through the fields of an act: to read them from JSON, to write them, and to list
// them for people. intervention.cpp names each field once, for all three.
#pragma once

#include "base/bytes/base64.h"
#include "base/fields.h"
#include "base/utf8.h"
#include "cluster/acts/intervention.h"
#include "document/document.h"

#include <array>
#include <concepts>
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
inline constexpr std::array namedProcesses{
    cluster::ProcessKind::Etcd,      cluster::ProcessKind::ApiServer,
    cluster::ProcessKind::Scheduler, cluster::ProcessKind::ControllerManager,
    cluster::ProcessKind::Kubelet,   cluster::ProcessKind::LoadBalancer,
    cluster::ProcessKind::Client};
inline constexpr std::array namedRoles{cluster::Role::ControlPlane, cluster::Role::Worker,
                                       cluster::Role::LoadBalancer, cluster::Role::Client,
                                       cluster::Role::Etcd};
inline std::string_view nameOf(cluster::FaultKind kind) {
    return cluster::info(kind).name;
}
inline std::string_view nameOf(cluster::ProcessKind kind) {
    return text(kind);
}
inline std::string_view nameOf(cluster::Role role) {
    return text(role);
}
inline std::string_view nameOf(cluster::ApplyObjects::Validation validation) {
    return validation == cluster::ApplyObjects::Validation::Strict ? "strict" : "as-before";
}
inline std::string_view nameOf(cluster::Misbehave::How how) {
    using How = cluster::Misbehave::How;
    switch (how) {
    case How::Silent: return "silent";
    case How::Crash: return "crash";
    case How::OutOfMemory: return "out-of-memory";
    case How::Well: return "well";
    case How::Slow: return "slow";
    }
    return {};
}
inline void eachNamed(cluster::Misbehave::How, auto&& f) {
    using How = cluster::Misbehave::How;
    for (const How how : {How::Silent, How::Slow, How::Crash, How::OutOfMemory, How::Well}) f(how);
}
inline std::string_view nameOf(cluster::SetVisitors::Curve curve) {
    return curve == cluster::SetVisitors::Curve::Day ? "day" : "steady";
}
inline void eachNamed(cluster::SetVisitors::Curve, auto&& f) {
    f(cluster::SetVisitors::Curve::Steady);
    f(cluster::SetVisitors::Curve::Day);
}
inline std::string_view nameOf(cluster::WriteToContainer::Then then) {
    constexpr std::array names{"nothing", "end-input", "interrupt", "hang-up"};
    return names.at(static_cast<std::size_t>(then));
}
inline void eachNamed(cluster::WriteToContainer::Then, auto&& f) {
    using Then = cluster::WriteToContainer::Then;
    for (const Then then : {Then::Nothing, Then::EndInput, Then::Interrupt, Then::HangUp}) f(then);
}
inline std::string_view nameOf(cluster::ConnectToPod::Way way) {
    constexpr std::array names{"port-forward", "proxy", "outside"};
    return names.at(static_cast<std::size_t>(way));
}
inline void eachNamed(cluster::ConnectToPod::Way, auto&& f) {
    using Way = cluster::ConnectToPod::Way;
    for (const Way way : {Way::PortForward, Way::Proxy, Way::Outside}) f(way);
}
inline void eachNamed(cluster::FaultKind, auto&& f) {
    for (const cluster::FaultInfo& row : cluster::allFaults()) f(row.kind);
}
inline void eachNamed(cluster::ProcessKind, auto&& f) {
    for (const cluster::ProcessKind kind : namedProcesses) f(kind);
}
inline void eachNamed(cluster::Role, auto&& f) {
    for (const cluster::Role role : namedRoles) f(role);
}
inline void eachNamed(cluster::ApplyObjects::Validation, auto&& f) {
    f(cluster::ApplyObjects::Validation::Strict);
    f(cluster::ApplyObjects::Validation::AsBefore);
}
template <class Enum>
std::string namesOf() {
    std::string names;
    eachNamed(Enum{}, [&](Enum value) {
        names += (names.empty() ? "" : ", ") + std::string(nameOf(value));
    });
    return names;
}

class FieldReader {
public:
    explicit FieldReader(base::Fields& f) : f_(f) {}

    // Whether fields follow that only some values of those before have.
    static bool asks(bool theyDo) { return theyDo; }
    // Of two acts that differ in nothing but their name.
    static void fixed(bool& value, bool is) { value = is; }

    void need(const Field& field, std::string& value) { value = f_.needText(field.name); }
    void text(const Field& field, std::string& value, const char* fallback = "") {
        value = f_.text(field.name, fallback);
    }
    void texts(const Field& field, std::vector<std::string>& value) {
        value = f_.texts(field.name);
    }
    void flag(const Field& field, bool& value, bool fallback) {
        value = f_.flag(field.name, fallback);
    }
    template <std::integral T>
    void number(const Field& field, T& value, std::int64_t fallback, std::int64_t least,
                std::int64_t most) {
        value = static_cast<T>(f_.number(field.name, fallback, least, most));
    }
    void number(const Field& field, std::optional<std::int64_t>& value, std::int64_t least,
                std::int64_t most) {
        if (f_.has(field.name)) value = f_.number(field.name, least, least, most);
    }
    template <class Enum>
    void choice(const Field& field, Enum& value) {
        chosen(field, f_.needText(field.name), value);
    }
    template <class Enum>
    void choice(const Field& field, Enum& value, Enum fallback) {
        chosen(field, f_.text(field.name, std::string(nameOf(fallback))), value);
    }
    void amount(const Field& field, std::int64_t& value, const cluster::FaultInfo& of) {
        number(field, value, of.usual, of.least, of.most);
    }
    void objects(const Field& field, std::vector<base::Json>& value) {
        const base::Json* objects = f_.find(field.name);
        if (!objects || !objects->is_array())
            return f_.fail(
                base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is not a list"), field.name));
        value.assign(objects->begin(), objects->end());
    }
    void json(const Field& field, std::shared_ptr<const base::Json>& value) {
        if (const base::Json* found = f_.find(field.name))
            value = std::make_shared<const base::Json>(*found);
    }
    void json(const Field& field, base::Json& value) {
        if (const base::Json* found = f_.find(field.name)) value = *found;
    }
    void bytes(const Field& field, std::shared_ptr<const std::string>& value) {
        auto content = base::decodeBase64(f_.needText(field.name));
        if (!content)
            return f_.fail(
                base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is not base64"), field.name));
        value = std::make_shared<const std::string>(*std::move(content));
    }
    void textOrBytes(const Field& field, std::string& value) {
        if (!f_.has(base64Field.name)) return text(field, value);
        auto content = std::make_shared<const std::string>();
        bytes(base64Field, content);
        value = *content;
    }
    void group(const Field& field, auto&& fields) {
        const base::Json* json = f_.find(field.name);
        if (!json)
            return f_.fail(
                base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), field.name));
        readGroup(field, *json, fields);
    }
    template <class T>
    void groups(const Field& field, std::vector<T>& value, auto&& fields) {
        std::vector<base::Json> list;
        objects(field, list);
        for (const base::Json& one : list)
            readGroup(field, one, [&](FieldReader& inner) { fields(inner, value.emplace_back()); });
    }

private:
    void readGroup(const Field& field, const base::Json& object, auto&& fields) {
        base::Fields inner(object, base::verbatim(field.name));
        FieldReader reader(inner);
        fields(reader);
        inner.nothingElse();
        if (inner.error()) f_.fail(inner.error()->sentence);
    }
    template <class Enum>
    void chosen(const Field& field, const std::string& name, Enum& value) {
        bool known = false;
        eachNamed(Enum{}, [&](Enum each) {
            if (nameOf(each) != name) return;
            value = each;
            known = true;
        });
        if (!known)
            f_.fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
                     {{"name", field.name}, {"given", name}, {"known", namesOf<Enum>()}}});
    }

    base::Fields& f_;
};

class FieldWriter {
public:
    explicit FieldWriter(base::Json& json) : json_(json) {}

    static bool asks(bool theyDo) { return theyDo; }
    void fixed(bool value, bool is) { fits_ = fits_ && value == is; }
    // Whether the act is one of this name.
    bool fits() const { return fits_; }

    void need(const Field& field, const std::string& value) { json_[field.name] = value; }
    void text(const Field& field, const std::string& value, const char* fallback = "") {
        put(field, value, std::string(fallback));
    }
    void texts(const Field& field, const std::vector<std::string>& value) { put(field, value, {}); }
    void flag(const Field& field, bool value, bool fallback) { put(field, value, fallback); }
    void number(const Field& field, std::int64_t value, std::int64_t fallback, std::int64_t,
                std::int64_t) {
        put(field, value, fallback);
    }
    void number(const Field& field, const std::optional<std::int64_t>& value, std::int64_t,
                std::int64_t) {
        if (value) json_[field.name] = *value;
    }
    template <class Enum>
    void choice(const Field& field, Enum value) {
        json_[field.name] = nameOf(value);
    }
    template <class Enum>
    void choice(const Field& field, Enum value, Enum) {
        json_[field.name] = nameOf(value);
    }
    void amount(const Field& field, std::int64_t value, const cluster::FaultInfo&) {
        json_[field.name] = value;
    }
    void objects(const Field& field, const std::vector<base::Json>& value) {
        json_[field.name] = value;
    }
    void json(const Field& field, const std::shared_ptr<const base::Json>& value) {
        if (value) json_[field.name] = *value;
    }
    void json(const Field& field, const base::Json& value) {
        if (!value.is_null()) json_[field.name] = value;
    }
    void bytes(const Field& field, const std::shared_ptr<const std::string>& value) {
        json_[field.name] = base::encodeBase64(*value);
    }
    void textOrBytes(const Field& field, const std::string& value) {
        if (base::invalidUtf8At(value) == value.npos && value.find('\0') == value.npos)
            return text(field, value);
        json_[base64Field.name] = base::encodeBase64(value);
    }
    void group(const Field& field, auto&& fields) {
        base::Json inner = base::Json::object();
        FieldWriter writer(inner);
        fields(writer);
        json_[field.name] = std::move(inner);
    }
    template <class T>
    void groups(const Field& field, const std::vector<T>& value, auto&& fields) {
        base::Json& list = json_[field.name] = base::Json::array();
        for (const T& one : value) {
            FieldWriter writer(list.emplace_back(base::Json::object()));
            fields(writer, one);
        }
    }

private:
    template <class T>
    void put(const Field& field, const T& value, const T& fallback) {
        if (!field.brief || value != fallback) json_[field.name] = value;
    }

    base::Json& json_;
    bool fits_ = true;
};

class FieldLister {
public:
    explicit FieldLister(std::vector<ActField>& fields, std::string group = {})
        : fields_(fields), group_(std::move(group)) {}

    static bool asks(bool) { return true; }
    static void fixed(bool, bool) {}

    void need(const Field& field, const std::string&) { add(field, "text", {}, true); }
    void text(const Field& field, const std::string&, const char* fallback = "") {
        add(field, "text", fallback);
    }
    void texts(const Field& field, const std::vector<std::string>&) {
        add(field, "list of texts", {});
    }
    void flag(const Field& field, bool, bool fallback) {
        add(field, "true or false", fallback ? "true" : "false");
    }
    void number(const Field& field, std::int64_t, std::int64_t fallback, std::int64_t least,
                std::int64_t most) {
        add(field, range(least, most), std::to_string(fallback));
    }
    void number(const Field& field, const std::optional<std::int64_t>&, std::int64_t least,
                std::int64_t most) {
        add(field, range(least, most), {});
    }
    template <class Enum>
    void choice(const Field& field, Enum) {
        add(field, "one of " + namesOf<Enum>(), {}, true);
    }
    template <class Enum>
    void choice(const Field& field, Enum, Enum fallback) {
        add(field, "one of " + namesOf<Enum>(), std::string(nameOf(fallback)));
    }
    void amount(const Field& field, std::int64_t, const cluster::FaultInfo&) {
        add(field, "whole number", {});
    }
    void objects(const Field& field, const std::vector<base::Json>&) {
        add(field, "list of objects", {}, true);
    }
    void json(const Field& field, const auto&) { add(field, "JSON", {}); }
    void bytes(const Field& field, const std::shared_ptr<const std::string>&) {
        add(field, "text in base64", {});
    }
    void textOrBytes(const Field& field, const std::string& value) {
        text(field, value);
        bytes(base64Field, {});
    }
    void group(const Field& field, auto&& fields) {
        add(field, "object", {}, true);
        FieldLister inner(fields_, group_ + field.name + ".");
        fields(inner);
    }
    template <class T>
    void groups(const Field& field, const std::vector<T>&, auto&& fields) {
        add(field, "list of objects", {}, true);
        FieldLister inner(fields_, group_ + field.name + "[].");
        const T any;
        fields(inner, any);
    }

private:
    static std::string range(std::int64_t least, std::int64_t most) {
        const bool open = most >= INT32_MAX;
        return "whole number from " + std::to_string(least) +
               (open ? "" : " to " + std::to_string(most));
    }
    void add(const Field& field, std::string type, std::string usual, bool needed = false) {
        fields_.push_back({.name = group_ + field.name,
                           .type = std::move(type),
                           .unit = std::string(field.unit),
                           .usual = std::move(usual),
                           .says = std::string(field.says),
                           .needed = needed});
    }

    std::vector<ActField>& fields_;
    std::string group_;
};

} // namespace maqueta::document
