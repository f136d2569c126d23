#include "api/packing/pack.h"

#include "api/codec/typed.h"
#include "api/packing/archive.h"

namespace maqueta::api {
namespace {

using packing::Reader;
using packing::Writer;

// Files have two texts for a custom resource, its apiVersion and its kind; a plural of its own
// stands behind the kind, after a space.
base::Ref<Kept> withPluralInKind(const Kept& object) {
    const base::Ref<Kept> joined = mutableCopy(object);
    joined->kindName = object.kindName + " " + object.plural;
    joined->plural = {};
    return joined;
}

void takePluralOutOfKind(Kept& object) {
    const std::string_view both = object.kindName;
    const std::size_t space = both.find(' ');
    if (space == std::string_view::npos) return;
    object.plural = both.substr(space + 1);
    object.kindName = Text(both.substr(0, space));
}

} // namespace

Packer::Packer(std::string head, std::size_t objects)
    : writer_(std::make_unique<Writer>(std::move(head), objects)) {}
Packer::~Packer() = default;

void Packer::put(const Object& object) {
    if (const auto* kept = objectCast<Kept>(&object); kept && !kept->plural.empty()) {
        const base::Ref<Kept> joined = withPluralInKind(*kept);
        written_.push_back(joined);
        return put(*joined);
    }
    writer_->put(static_cast<std::int64_t>(object.kind), object.meta);
    if (hasStruct(object.kind) && storedAsJson(object.kind)) {
        // As it stood there when it had no struct.
        const base::Ref<Kept> kept(new Kept);
        kept->rest = codec::contentOf(object);
        written_.push_back(kept);
        return writer_->put(kept->rest, *kept);
    }
    writer_->put(object.rest);
    asItsKind(object, [this]<class T>(const T& typed) {
        if constexpr (storedByField<T>) writer_->put(typed);
    });
}

void Packer::put(std::string_view text) {
    writer_->putOnce(text);
}

void Packer::put(std::int64_t number) {
    writer_->put(number);
}

std::string Packer::take() {
    return std::exchange(writer_->bytes, {});
}

Unpacker::Unpacker(std::string_view bytes) : reader_(std::make_unique<Reader>(bytes)) {}
Unpacker::~Unpacker() = default;

ObjectRef Unpacker::object() {
    const std::int64_t kind = number();
    if (kind < 0 || kind >= static_cast<std::int64_t>(Kind::Count)) reader_->fail();
    if (damaged()) return {};
    const auto known = static_cast<Kind>(kind);
    const bool json = hasStruct(known) && storedAsJson(known);
    base::Ref<Object> object = json ? base::Ref<Object>(new Kept) : makeObject(known);
    reader_->get(object->meta, object->rest);
    asItsKind(*object, [this]<class T>(T& typed) {
        if constexpr (storedByField<T>) reader_->get(typed);
    });
    if (damaged()) return {};
    if (json) return codec::objectWith(known, object->meta, object->rest);
    if (object->kind == Kind::Other) takePluralOutOfKind(static_cast<Kept&>(*object));
    return object;
}

Text Unpacker::text() {
    Text text;
    reader_->get(text);
    return text;
}

std::int64_t Unpacker::number() {
    std::int64_t number = 0;
    reader_->get(number);
    return number;
}

bool Unpacker::damaged() const {
    return reader_->damaged();
}

bool Unpacker::atEnd() const {
    return reader_->atEnd();
}

} // namespace maqueta::api
