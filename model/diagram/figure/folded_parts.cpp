// Makes a figure smaller by letting one part stand for several.
#include "application/figure/side_file.h"
#include "base/strings.h"
#include "diagram/figure/parts.h"
#include "picture/indices.h"

#include <algorithm>
#include <span>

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
                      part.broken, lines);
}

// Lets one part stand for all of a series, if they are enough and look alike.
bool foldSeries(FigureParts& whole, const std::vector<std::size_t>& series, std::string name,
                std::vector<bool>& folded) {
    constexpr std::size_t leastParts = 3;
    if (series.size() < leastParts || std::ranges::any_of(series, [&](std::size_t p) {
            return folded[p] || lookOf(whole, p) != lookOf(whole, series.front());
        }))
        return false;
    FigurePart& first = whole.parts[series.front()];
    for (const std::size_t p : std::span(series).subspan(1)) {
        folded[p] = true;
        standFor(first, whole.parts[p]);
        first.pods += whole.parts[p].pods;
        first.unready += whole.parts[p].unready;
        if (!first.hasBytesPerPod) first.bytes += whole.parts[p].bytes;
    }
    first.name = std::move(name);
    std::erase(first.facts, first.node->id.kind);
    first.facts.insert(first.facts.begin(),
                       std::to_string(series.size()) + ' ' + first.node->id.kind + 's');
    return true;
}

FigureParts withShardsFolded(FigureParts whole) {
    std::vector<bool> folded(whole.parts.size());
    std::map<std::string, std::map<int, std::size_t>> numbered; // By what precedes the number.
    for (std::size_t p = 0; p < whole.parts.size(); ++p) {
        const std::string name = whole.parts[p].name;
        if (whole.parts[p].pods == 0) continue;
        const std::size_t digits = name.rfind('-') + 1;
        if (const auto number = base::wholeNumber<int>(std::string_view(name).substr(digits)))
            numbered[name.substr(0, digits)][*number] = p;
    }
    for (const auto& [stem, parts] : numbered) {
        const int least = parts.begin()->first, most = parts.rbegin()->first;
        std::vector<std::size_t> series;
        for (const auto& [number, p] : parts) series.push_back(p);
        if (std::size_t(most - least) + 1 == series.size())
            foldSeries(whole, series, whole.parts[series.front()].name + "…" + std::to_string(most),
                       folded);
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
            !call.isGiven && !store.keepsLines && callers[call.to] == 1 && calls[call.to] == 0 &&
            !call.problem && !store.broken && !store.lacksLines && owner.group == store.group)
            found.push_back(c);
    }
    return found;
}

FigureParts withOwnStoresFolded(FigureParts whole) {
    const std::vector<std::size_t> own = callsToOwnStores(whole);
    if (own.empty()) return whole;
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

FigureParts simplified(FigureParts whole, const Survey& survey, Simplification how) {
    whole.isFolded = how.folds;
    whole.sharedLines = how.sharedLines;
    if (how.folds) whole = withShardsFolded(std::move(whole));

    for (FigurePart& part : whole.parts)
        if (holdsData(part) && how.sharedLines == SharedLines::OfStores) part.isHub = false;
    if (how.sharedLines != SharedLines::All)
        whole = withSharedPartsApart(std::move(whole), survey, how.omitsShared);
    return how.folds ? withOwnStoresFolded(std::move(whole)) : whole;
}

FigureParts withoutFrames(FigureParts whole) {
    whole.frames.clear();
    whole.lacksFrames = true;
    for (FigurePart& part : whole.parts) part.group.clear();
    return whole;
}

FigureParts withoutManyJobs(FigureParts whole, const Survey& survey) {
    constexpr std::ptrdiff_t mostJobs = 2;
    const LayoutOptions& options = survey.options();
    std::vector<bool> jobs;
    for (const FigurePart& part : whole.parts)
        jobs.push_back(part.id.kind == "Job" && !part.broken &&
                       !(options.sideFile && application::isCorrected(part.id, *options.sideFile)));

    const std::ptrdiff_t count = std::ranges::count(jobs, true);
    const auto runsPods = [](const FigurePart& part) {
        return part.node && part.node->podLabels();
    };
    const bool isAboutJobs = 2 * count >= std::ranges::count_if(whole.parts, runsPods);
    if (count <= mostJobs || isAboutJobs || options.detail == application::Detail::Full)
        return whole;

    // A page counts them in its footer, which a slide lacks.
    if (options.fillsPage) whole.omitted.insert(std::to_string(count) + " Jobs");
    eraseParts(whole, jobs);
    return whole;
}

std::string omissionsText(const FigureParts& figure, const Survey& survey) {
    return survey.say({MAQUETA_TEXT("Board", "Not shown: {parts}"),
                       {{"parts", base::joined(figure.omitted, ", ")}}});
}

FigureParts withLonePartsFolded(FigureParts whole, std::size_t most, const Survey& survey) {
    std::vector<bool> folded(whole.parts.size());
    std::map<std::pair<FigurePart::Role, bool>, std::vector<std::size_t>> sorts;
    for (const std::size_t p :
         cluster::indicesBy(whole.parts.size(), [&](std::size_t i) { return whole.parts[i].name; }))
        if (const FigurePart& part = whole.parts[p];
            !part.broken && part.node && !hasLine(whole, p))
            sorts[{part.role, part.hasOwnStore}].push_back(p);
    for (const auto& [sort, parts] : sorts) {
        if (parts.size() <= most + 1) continue;
        FigurePart& rest = whole.parts[parts[most]];
        for (const std::size_t p : std::span(parts).subspan(most + 1))
            folded[p] = true, standFor(rest, whole.parts[p]);
        rest.isRest = true;
        rest.name = survey.say(
            {MAQUETA_TEXT("Board", "{n} more"), {{"n", std::to_string(parts.size() - most)}}});
    }
    eraseParts(whole, folded);
    return whole;
}

FigureParts withGroupsFolded(const FigureParts& whole, const Survey& survey) {
    FigureParts out{.parts = {},
                    .calls = {},
                    .sharedTitle = whole.sharedTitle,
                    .omitted = whole.omitted,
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
