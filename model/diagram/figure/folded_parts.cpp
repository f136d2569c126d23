// Makes a figure smaller by letting one part stand for several.
#include "diagram/figure/parts.h"

#include <algorithm>

namespace maqueta::diagram {

std::vector<std::size_t> callsToOwnStores(const FigureParts& figure) {
    std::vector<std::size_t> calls(figure.parts.size()), callers(figure.parts.size()), found;
    for (const FigureCall& call : figure.calls) ++calls[call.from], ++callers[call.to];
    for (std::size_t c = 0; c < figure.calls.size(); ++c) {
        const FigureCall& call = figure.calls[c];
        const FigurePart &owner = figure.parts[call.from], &store = figure.parts[call.to];
        if (owner.role == FigurePart::Role::Workload && store.role == FigurePart::Role::Store &&
            calls[call.from] == 1 && callers[call.to] == 1 && calls[call.to] == 0 &&
            !call.problem && !store.broken && store.badges.empty() && store.letter.empty() &&
            owner.group == store.group)
            found.push_back(c);
    }
    return found;
}

FigureParts withOwnStoresFolded(FigureParts whole) {
    constexpr std::size_t leastStores = 8;
    const std::vector<std::size_t> own = callsToOwnStores(whole);
    if (own.size() < leastStores) return whole;
    std::vector<bool> folded(whole.parts.size());
    for (const std::size_t c : own) {
        const FigureCall& call = whole.calls[c];
        FigurePart &owner = whole.parts[call.from], &store = whole.parts[call.to];
        owner.hasOwnStore = folded[call.to] = true;
        owner.services.push_back(store.node);
        owner.services.insert(owner.services.end(), store.services.begin(), store.services.end());
        whole.guessesOwnStores = whole.guessesOwnStores || call.dashed;
    }
    std::vector<FigurePart> kept;
    std::vector<std::size_t> place;
    for (std::size_t p = 0; p < whole.parts.size(); ++p) {
        place.push_back(kept.size());
        if (!folded[p]) kept.push_back(std::move(whole.parts[p]));
    }
    whole.parts = std::move(kept);
    std::erase_if(whole.calls, [&](const FigureCall& call) { return folded[call.to]; });
    for (FigureCall& call : whole.calls) call.from = place[call.from], call.to = place[call.to];
    whole.knowsCalls = std::ranges::any_of(
        whole.calls, [&](const FigureCall& call) { return !isWayIn(whole.parts[call.from]); });
    whole.usualPort = 0; // It was the stores'.
    return whole;
}

FigureParts withGroupsFolded(const FigureParts& whole, const Survey& survey) {
    FigureParts out{
        .parts = {}, .calls = {}, .shortenedNames = whole.shortenedNames, .knowsCalls = true};
    std::vector<std::size_t> into;
    std::map<std::string, std::size_t> groups, sizes;
    for (const FigurePart& part : whole.parts) {
        if (part.group.empty()) {
            into.push_back(out.parts.size());
            out.parts.push_back(part);
            continue;
        }
        if (groups.emplace(part.group, out.parts.size()).second)
            out.parts.push_back({.key = part.group,
                                 .role = FigurePart::Role::Group,
                                 .name = whole.frames.at(part.group)});
        FigurePart& group = out.parts[into.emplace_back(groups[part.group])];
        group.facts = {survey.count(++sizes[part.group], MAQUETA_TEXT("Board", "{n} part"),
                                    MAQUETA_TEXT("Board", "{n} parts"))};
        if (part.node) group.services.push_back(part.node);
        group.broken = group.broken || part.broken;
        group.badges.insert(part.badges.begin(), part.badges.end());
        if (!part.letter.empty()) group.letter = part.letter;
    }
    // A line fails only if every call does that it stands for.
    for (const FigureCall& call : whole.calls)
        if (into[call.from] != into[call.to]) {
            const std::size_t before = out.calls.size();
            FigureCall& folded = callBetween(out, into[call.from], into[call.to]);
            folded.dashed = folded.dashed && call.dashed;
            if (out.calls.size() > before || !call.problem) folded.problem = call.problem;
        }
    return out;
}

} // namespace maqueta::diagram
