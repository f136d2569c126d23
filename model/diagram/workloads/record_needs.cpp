#include "diagram/workloads/record_needs.h"

#include "diagram/text/label_width.h"
#include "diagram/text/short_names.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// In small words.
constexpr double recordMargins = 2.7, beforeName = 2.9, scaleButtons = 3.4, betweenFacts = 0.7;
constexpr double nameWithPrefix = 11; // Names up to this width keep their prefix.
constexpr double widestWholeName =
    17; // A longer name rather loses its middle than takes more room.

double widestOf(const std::vector<std::string>& names) {
    double widest = 0;
    for (const std::string& name : names)
        widest = std::max(widest, labelWidth(name, 1, Typeface::Bold));
    return widest;
}

void chooseNames(const GridOwners& owners, RecordNeeds& needs) {
    for (const PodOwner& owner : owners.owners) needs.names.push_back(owner.id.name);
    if (widestOf(needs.names) <= nameWithPrefix) return;

    constexpr std::size_t shortestPrefix = 5; // A shorter one is not worth a "…".
    if (std::string prefix = sharedPrefixOf(needs.names); prefix.size() >= shortestPrefix)
        needs.prefix = std::move(prefix);
    needs.allHavePrefix =
        !needs.prefix.empty() && std::ranges::all_of(needs.names, [&](const std::string& name) {
            return name.starts_with(needs.prefix);
        });
    for (std::string& name : needs.names) name = needs.shownName(name);
}

} // namespace

std::string RecordNeeds::shownName(const std::string& name) const {
    if (prefix.empty() || !name.starts_with(prefix)) return name;
    return (allHavePrefix ? "" : "…") + name.substr(prefix.size());
}

base::Sentence readyCountOf(std::int64_t ready, std::int64_t wanted) {
    return {ready > wanted ? MAQUETA_TEXT("Grid", "{n} Ready")
                           : MAQUETA_TEXT("Grid", "{n} of {all} Ready"),
            {story::number("n", ready), story::number("all", wanted)}};
}

RecordNeeds recordNeedsOf(const GridOwners& owners, const LayoutOptions& options) {
    RecordNeeds needs;
    chooseNames(owners, needs);

    double kind = 0;
    std::int64_t widestCount = 88; // Room for two digits, so that scaling moves nothing.
    for (const PodOwner& owner : owners.owners) {
        kind = std::max(kind, labelWidth(owner.id.kind, 1));
        while (widestCount < owner.wanted) widestCount = 10 * widestCount + 8;
    }

    const double name = std::min(widestOf(needs.names), widestWholeName);
    const double count = labelWidth("×" + std::to_string(widestCount), 1, Typeface::Bold);
    const double ready = labelWidth(
        localText(readyCountOf(widestCount, widestCount), options.local), 1, Typeface::Bold);
    const double head =
        beforeName + name + betweenFacts + count + (options.room.buttons ? scaleButtons : 0);
    const double facts = kind + betweenFacts + ready;

    needs.inTwoLines = recordMargins + std::max(head, facts + betweenFacts);
    needs.inOneLine = recordMargins + head + facts + 2 * betweenFacts;
    needs.growing = name + count + beforeName / 2;
    return needs;
}

} // namespace maqueta::diagram
