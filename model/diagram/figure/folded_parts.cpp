// Makes a figure smaller by letting one part stand for several.
#include "base/strings.h"
#include "diagram/figure/parts.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

void standFor(FigurePart& part, const FigurePart& other) {
    part.services.push_back(other.node);
    part.services.insert(part.services.end(), other.services.begin(), other.services.end());
}

// All that a figure shows of a part and its lines, but for its name.
auto lookOf(const FigureParts& figure, std::size_t index) {
    const FigurePart& part = figure.parts[index];
    std::set<
        std::tuple<bool, std::size_t, std::set<std::int32_t>, std::vector<std::string>, bool, bool>>
        lines;
    for (const FigureCall& call : figure.calls)
        if (call.from == index || call.to == index)
            lines.emplace(call.from == index, call.from + call.to - index, call.ports, call.paths,
                          call.dashed, call.problem.has_value());
    return std::tuple(part.node->id.kind, part.role, part.group, part.facts, part.ports, part.bytes,
                      part.pods, part.unready, part.broken, lines);
}

} // namespace

void eraseParts(FigureParts& figure, const std::vector<bool>& marked) {
    std::vector<FigurePart> kept;
    std::vector<std::size_t> place;
    for (std::size_t p = 0; p < figure.parts.size(); ++p) {
        place.push_back(kept.size());
        if (!marked[p]) kept.push_back(std::move(figure.parts[p]));
    }
    figure.parts = std::move(kept);
    std::erase_if(figure.calls,
                  [&](const FigureCall& call) { return marked[call.from] || marked[call.to]; });
    for (FigureCall& call : figure.calls) call.from = place[call.from], call.to = place[call.to];
}

FigureParts withNumberedPartsFolded(FigureParts whole) {
    constexpr std::size_t leastParts = 3;
    std::map<std::string, std::map<int, std::size_t>> series; // By what precedes the number.
    for (std::size_t p = 0; p < whole.parts.size(); ++p) {
        const std::string& name = whole.parts[p].name;
        const std::size_t digits = name.rfind('-') + 1;
        if (const auto number = base::wholeNumber<int>(std::string_view(name).substr(digits));
            number && whole.parts[p].pods > 0)
            series[name.substr(0, digits)][*number] = p;
    }
    std::vector<bool> folded(whole.parts.size());
    for (const auto& [stem, parts] : series) {
        const int least = parts.begin()->first, most = parts.rbegin()->first;
        const auto look = lookOf(whole, parts.begin()->second);
        if (parts.size() < leastParts || std::size_t(most - least) + 1 != parts.size() ||
            std::ranges::any_of(
                parts, [&](const auto& each) { return lookOf(whole, each.second) != look; }))
            continue;
        FigurePart& first = whole.parts[parts.begin()->second];
        for (const auto& [number, p] : parts)
            if (number != least) folded[p] = true, standFor(first, whole.parts[p]);
        first.name += "…" + std::to_string(most);
        auto count = std::int32_t(parts.size());
        // One that has no number may belong to them, too.
        for (std::size_t p = 0; p < whole.parts.size(); ++p)
            if (const FigurePart& bare = whole.parts[p]; bare.pods > 0 && bare.name + '-' == stem &&
                                                         !folded[p] && lookOf(whole, p) == look) {
                folded[p] = true;
                standFor(first, bare);
                first.name = bare.name;
                ++count;
                break;
            }
        first.pods *= count;
        first.unready *= count;
        std::erase(first.facts, first.node->id.kind);
        first.facts.insert(first.facts.begin(),
                           std::to_string(count) + ' ' + first.node->id.kind + 's');
    }
    eraseParts(whole, folded);
    return whole;
}

std::vector<std::size_t> callsToOwnStores(const FigureParts& figure) {
    std::vector<std::size_t> calls(figure.parts.size()), callers(figure.parts.size()), found;
    for (const FigureCall& call : figure.calls) ++calls[call.from], ++callers[call.to];
    for (std::size_t c = 0; c < figure.calls.size(); ++c) {
        const FigureCall& call = figure.calls[c];
        const FigurePart &owner = figure.parts[call.from], &store = figure.parts[call.to];
        if (owner.role == FigurePart::Role::Workload && store.role == FigurePart::Role::Store &&
            calls[call.from] == 1 && callers[call.to] == 1 && calls[call.to] == 0 &&
            !call.problem && !store.broken && !store.lacksLines && owner.group == store.group)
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
        standFor(owner, store);
        whole.guessesOwnStores = whole.guessesOwnStores || call.dashed;
    }
    eraseParts(whole, folded);
    whole.knowsCalls =
        !whole.sharedTitle.empty() || std::ranges::any_of(whole.calls, [&](const FigureCall& call) {
            return !isWayIn(whole.parts[call.from]);
        });
    return whole;
}

FigureParts withGroupsFolded(const FigureParts& whole, const Survey& survey) {
    FigureParts out{.parts = {},
                    .calls = {},
                    .sharedTitle = whole.sharedTitle,
                    .leftOut = whole.leftOut,
                    .shortenedNames = whole.shortenedNames,
                    .knowsCalls = true};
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
