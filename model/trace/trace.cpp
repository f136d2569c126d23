#include "trace/trace.h"

namespace maqueta::cluster {

std::string_view text(BeatKind kind) {
    switch (kind) {
#define MAQUETA_NAME(name)                                                                         \
    case BeatKind::name: return #name;
        MAQUETA_BEAT_KINDS(MAQUETA_NAME)
#undef MAQUETA_NAME
    }
    return {};
}

std::optional<BeatKind> beatKindNamed(std::string_view name) {
#define MAQUETA_NAMED(kind)                                                                        \
    if (name == #kind) return BeatKind::kind;
    MAQUETA_BEAT_KINDS(MAQUETA_NAMED)
#undef MAQUETA_NAMED
    return std::nullopt;
}

const std::string* Beat::field(std::string_view name) const {
    for (const BeatField& one : fields)
        if (one.name == name) return &one.text;
    return nullptr;
}

void Beat::setSentence(base::Sentence sentence) {
    text = sentence.text();
    // One within another, such as "heal: {sentence}", has no fields of its own.
    const bool within = !sentence.parts.empty();
    const char* around = sentence.pattern;
    if (within) sentence = base::Sentence(sentence.parts.front().value);
    fields.clear();
    for (auto& one : sentence.fields) fields.push_back(BeatField::ofText(std::move(one)));
    fields.emplace_back(field::sentence, sentence.pattern);
    if (within) fields.emplace_back(field::around, around);
}

Beat plainBeat(BeatKind kind, std::string part, std::string object, std::string what,
               Fields fields) {
    Beat b;
    b.kind = kind;
    b.part = std::move(part);
    b.object = std::move(object);
    b.text = std::move(what);
    b.fields = std::move(fields);
    return b;
}

} // namespace maqueta::cluster
