#include "cluster/query/beat_pattern.h"

#include "base/strings.h"
#include "trace/beat_object.h"

namespace maqueta::cluster {
namespace {

bool fitsGlob(std::string_view pattern, std::string_view text) {
    const std::size_t star = pattern.find('*');
    if (star == std::string_view::npos) return pattern == text;
    if (!text.starts_with(pattern.substr(0, star))) return false;
    const std::string_view rest = pattern.substr(star + 1);
    for (std::size_t at = star; at <= text.size(); ++at)
        if (fitsGlob(rest, text.substr(at))) return true;
    return false;
}

} // namespace

bool BeatPattern::holds(const Observation& seen) const {
    if (!seen.beat) return false;
    const Beat& beat = *seen.beat;
    const auto fits = [&](const FieldMatch& match) {
        const bool found = match.name == "object" ? fitsGlob(match.glob, beat.object)
                                                  : fitsGlob(match.glob, valueOf(match.name, beat));
        return found != match.negated;
    };
    return (kinds.empty() || base::isAmong(beat.kind, kinds)) &&
           (!machine.valid() || beat.machine == machine) &&
           (!process.valid() || beat.process == process) &&
           std::all_of(fields.begin(), fields.end(), fits);
}

} // namespace maqueta::cluster
