#include "document/typed_text.h"

#include "document/fields/field_io.h"

namespace maqueta::document {
namespace {

constexpr std::size_t mostTypedTexts = 1000;

void typedTextFields(FieldIo& io, TypedText& typed) {
    io.field(brief("group"), typed.object.group);
    io.field("kind", typed.object.kind);
    io.field("namespace", typed.object.ns);
    io.field("name", typed.object.name);
    io.field(brief("path"), typed.path);
    io.field("original", typed.original);
    io.field("text", typed.text);
}

void typedTextsFields(FieldIo& io, TypedTexts& texts) {
    io.list("texts", texts, typedTextFields, mostTypedTexts);
}

} // namespace

base::Json typedTextsToJson(const TypedTexts& texts) {
    return writeFields(texts, typedTextsFields);
}

base::Result<TypedTexts> typedTextsFromJson(const base::Json& json) {
    TypedTexts texts;
    const base::Status read = FieldIo::read(json, base::verbatim("editors"),
                                            [&](FieldIo& io) { typedTextsFields(io, texts); });
    if (!read) return read.error();
    return texts;
}

} // namespace maqueta::document
