// Writes YAML with libyaml, of which kubectl's writer is a port.
#pragma once

#include <yaml.h>

#include <string>
#include <string_view>

namespace maqueta::manifest {

// Returns the style that kubectl asks for. Where it does not fit the text, libyaml adds quotes.
yaml_scalar_style_t styleOf(std::string_view text, bool isKey);

// One document in block style.
class YamlEmitter {
public:
    explicit YamlEmitter(bool foldsLines);
    ~YamlEmitter();
    YamlEmitter(const YamlEmitter&) = delete;
    YamlEmitter& operator=(const YamlEmitter&) = delete;

    void scalar(std::string_view text, yaml_scalar_style_t style);
    void beginMap();
    void endMap();
    void beginList();
    void endList();
    // The text ends with a line break.
    std::string finish();

private:
    void emit(yaml_event_t& event);

    yaml_emitter_t emitter_{};
    std::string out_;
};

// Returns one text without the last line break. The lines of a literal block are indented by two.
std::string scalarText(std::string_view text, yaml_scalar_style_t style);

} // namespace maqueta::manifest
