#include "base/saved_json.h"

#include "base/bytes/encoding.h"

namespace maqueta::base {
namespace {

bool nestsWithin(std::string_view text, int levels) {
    int depth = 0;
    bool quoted = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const char c = text[i];
        if (c == '"') quoted = !quoted;
        if (quoted && c == '\\') ++i;
        if (quoted) continue;
        if (c == ']' || c == '}') --depth;
        if ((c == '[' || c == '{') && ++depth > levels) return false;
    }
    return true;
}

} // namespace

Result<Json> parseSavedJson(std::string_view text, const std::string& file) {
    std::string converted;
    text = asUtf8(text, converted);
    // parseJson() goes first, because it says where a text is wrong and why.
    Result<Json> usual = parseJson(text, file);
    if (usual || usual.error().message != tooDeep().text()) return usual;
    if (!nestsWithin(text, maxSavedJsonDepth)) return usual;
    Json deep = Json::parse(text, nullptr, false);
    if (deep.is_discarded()) return usual;
    return deep;
}

} // namespace maqueta::base
