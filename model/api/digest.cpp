#include "api/digest.h"

#include "api/codec/typed.h"
#include "api/fields.h"

namespace maqueta::api {
namespace {

class Digester {
public:
    explicit Digester(sim::Fingerprint& f) : f_(f) {}
    template <class T>
    void operator()(FieldName, const T& value) {
        add(value);
    }
    void flags(FieldName, bool first, FieldName, bool second) {
        put(std::uint64_t{first} * 2 + std::uint64_t{second});
    }
    void rest(const char*, const base::JsonRef& tree) { add(tree); }

    template <class T>
    void add(const T& value) {
        if constexpr (std::is_integral_v<T>)
            put(static_cast<std::uint64_t>(static_cast<std::int64_t>(value)));
        else if constexpr (std::is_enum_v<T>)
            put(static_cast<std::uint64_t>(value));
        else // fields() names them for all directions; a Digester only looks
            fields(*this, const_cast<T&>(value));
    }
    void add(const Text& text) { put(base::hashBytes(text)); }
    void add(sim::Time time) { add(time.ns); }
    void add(sim::MaybeTime time) { add(std::optional<sim::Time>(time)); }
    void add(base::MaybeNumber number) { add(std::optional<std::int64_t>(number)); }
    void add(const base::JsonRef& tree) { put(tree.digest()); }
    void add(const StringMap& map) {
        put(map.size());
        for (const auto& [name, value] : map) {
            add(name);
            add(value);
        }
    }
    void add(const ResourceList& amounts) {
        put(amounts.entries()->size());
        for (const auto& [name, amount] : amounts) {
            add(name);
            // The text, because 1Ki and 1024 are one amount but print differently.
            put(base::hashBytes(amount.text()));
        }
    }
    template <class T>
    void add(const std::vector<T>& all) {
        put(all.size());
        for (const T& one : all) add(one);
    }
    template <class T>
    void add(const sim::Cow<T>& shared) {
        add(*shared);
    }
    template <class T>
    void add(const std::optional<T>& value) {
        put(std::uint64_t{value.has_value()});
        if (value) add(*value);
    }
    void add(const std::optional<std::int32_t>& number) {
        put(std::uint64_t{number.has_value()});
        add(number.value_or(0));
    }
    template <class T>
    void add(const std::optional<std::vector<T>>& all) {
        put(all ? all->size() + 1 : 0);
        if (all)
            for (const T& one : *all) add(one);
    }

private:
    void put(std::uint64_t word) { f_.add(word); }

    sim::Fingerprint& f_;
};

void addContent(Digester& out, const Object& object) {
    if (const auto* kept = objectCast<Kept>(&object)) {
        out.add(kept->apiVersion);
        out.add(kept->kindName);
        if (!kept->plural.empty()) out.add(kept->plural);
        return;
    }
    asItsKind(object, [&]<class T>(const T& typed) {
        if constexpr (storedByField<T>) out.add(typed);
    });
}

void addWhole(sim::Fingerprint& f, const Object& object) {
    const Kept plain;
    const bool asJson = hasStruct(object.kind) && storedAsJson(object.kind);
    Digester out(f);
    out.add(object.kind);
    out.add(object.meta);
    out.add(asJson ? codec::contentOf(object) : object.rest);
    addContent(out, asJson ? plain : object);
}

} // namespace

void addContentTo(sim::Fingerprint& f, const Object& object) {
    Digester out(f);
    addContent(out, object);
}

sim::Fingerprint fingerprintOf(const PodTemplate& podTemplate) {
    sim::Fingerprint f;
    Digester(f).add(podTemplate);
    return f;
}

std::uint64_t Object::digest() const {
    if (digest_ != 0) return digest_;
    sim::Fingerprint f;
    addWhole(f, *this);
    digest_ = f.digest();
    return digest_;
}

} // namespace maqueta::api
