#include "yaml/pasted_text.h"

#include <cstdlib>
#include <optional>

namespace maqueta::manifest {
namespace {

// An indented fence may be a part of a text, such as a README in a ConfigMap.
bool isFence(std::string_view line, bool mayBeIndented) {
    if (mayBeIndented) line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
    return line.starts_with("```") || line.starts_with("~~~");
}

// Where a no-break space stands in the indentation, around the key or in front of the value.
std::size_t misplacedSpaceIn(std::string_view line) {
    const std::size_t at = line.find(noBreakSpace);
    if (at == line.npos) return at;
    const std::size_t colon = line.find(':');
    const bool inValue = colon < at && line.find_first_not_of(' ', colon + 1) < at;
    return inValue || line.find('#') < at ? line.npos : at;
}

} // namespace

base::Error noBreakSpaceAt(const std::string& file, base::TextPlace place) {
    return base::refusal({MAQUETA_TEXT("Refusals", "a no-break space (U+00A0) stands here, which "
                                                   "does not count as a space: type a plain one")},
                         file, place.line, place.column);
}

base::Error causeInPastedText(std::string_view text, const base::Error& error,
                              const std::function<base::Status(std::string)>& read) {
    std::optional<base::TextPlace> nearest; // The no-break space nearest to the error.
    std::string mended;
    int number = 0;
    for (std::string_view rest = text; !rest.empty();) {
        const std::string_view line =
            rest.substr(0, std::min(rest.find('\n'), rest.size() - 1) + 1);
        rest.remove_prefix(line.size());
        ++number;
        if (isFence(line, number == 1 || number == error.line))
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "this line is the fence of a Markdown code block: keep "
                                          "only what stands between the fences")},
                error.file, number, 1);
        std::string plain(line);
        if (const std::size_t first = misplacedSpaceIn(line); first != line.npos) {
            if (!nearest || std::abs(number - error.line) < std::abs(nearest->line - error.line))
                nearest = base::TextPlace{number, base::placeAt(line, first).column};
            for (std::size_t at = first; at != plain.npos; at = plain.find(noBreakSpace, at))
                plain.replace(at, noBreakSpace.size(), " ");
        }
        mended += plain;
    }
    if (!nearest) return error;
    const base::Status again = read(std::move(mended));
    const bool same =
        !again && again.error().line == error.line && again.error().message == error.message;
    return same ? error : noBreakSpaceAt(error.file, *nearest);
}

} // namespace maqueta::manifest
