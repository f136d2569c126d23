#include "yaml/emitter.h"

#include "base/check.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "yaml/yaml_scalar.h"

namespace maqueta::manifest {

yaml_scalar_style_t styleOf(std::string_view text, bool isKey) {
    // YAML reads these as line breaks, so only their escapes come back as they were.
    for (const std::string_view lineBreak : {"\u0085", "\u2028", "\u2029"})
        if (base::contains(text, lineBreak)) return YAML_DOUBLE_QUOTED_SCALAR_STYLE;

    if (base::contains(text, '\n')) return YAML_LITERAL_SCALAR_STYLE;
    const bool meansMerge = isKey && text == "<<";
    return isPlainString(text) && !meansMerge ? YAML_PLAIN_SCALAR_STYLE
                                              : YAML_DOUBLE_QUOTED_SCALAR_STYLE;
}

YamlEmitter::YamlEmitter(bool foldsLines) {
    if (!yaml_emitter_initialize(&emitter_)) throw std::bad_alloc();
    yaml_emitter_set_unicode(&emitter_, 1);
    yaml_emitter_set_width(&emitter_, foldsLines ? 80 : -1);
    const auto append = [](void* out, unsigned char* bytes, std::size_t size) {
        static_cast<std::string*>(out)->append(reinterpret_cast<const char*>(bytes), size);
        return 1;
    };
    yaml_emitter_set_output(&emitter_, append, &out_);

    yaml_event_t event{};
    yaml_stream_start_event_initialize(&event, YAML_UTF8_ENCODING);
    emit(event);
    yaml_document_start_event_initialize(&event, nullptr, nullptr, nullptr, 1);
    emit(event);
}

YamlEmitter::~YamlEmitter() {
    yaml_emitter_delete(&emitter_);
}

void YamlEmitter::scalar(std::string_view text, yaml_scalar_style_t style) {
    const std::string valid = base::validUtf8(text);
    yaml_event_t event{};
    yaml_scalar_event_initialize(&event, nullptr, nullptr,
                                 reinterpret_cast<const yaml_char_t*>(valid.data()),
                                 static_cast<int>(valid.size()), 1, 1, style);
    emit(event);
}

void YamlEmitter::beginMap() {
    yaml_event_t event{};
    yaml_mapping_start_event_initialize(&event, nullptr, nullptr, 1, YAML_BLOCK_MAPPING_STYLE);
    emit(event);
}

void YamlEmitter::endMap() {
    yaml_event_t event{};
    yaml_mapping_end_event_initialize(&event);
    emit(event);
}

void YamlEmitter::beginList() {
    yaml_event_t event{};
    yaml_sequence_start_event_initialize(&event, nullptr, nullptr, 1, YAML_BLOCK_SEQUENCE_STYLE);
    emit(event);
}

void YamlEmitter::endList() {
    yaml_event_t event{};
    yaml_sequence_end_event_initialize(&event);
    emit(event);
}

// The stream is not ended, because libyaml would then write "..." after some literal blocks.
std::string YamlEmitter::finish() {
    yaml_event_t event{};
    yaml_document_end_event_initialize(&event, 1);
    emit(event);

    if (!out_.ends_with('\n')) out_ += '\n';
    return std::move(out_);
}

void YamlEmitter::emit(yaml_event_t& event) {
    const bool isWritten = yaml_emitter_emit(&emitter_, &event) != 0;
    MAQUETA_CHECK(isWritten);
}

std::string scalarText(std::string_view text, yaml_scalar_style_t style) {
    YamlEmitter emitter(false);
    emitter.scalar(text, style);

    std::string out = emitter.finish();
    out.pop_back();
    return out;
}

} // namespace maqueta::manifest
