// Finds what most workloads of a figure share: a part of their names, their kind, their number of
// pods, a Service, a port and the tag of their images.
#include "base/strings.h"
#include "diagram/figure/parts.h"
#include "diagram/text/short_names.h"

namespace maqueta::diagram {
namespace {

using Workloads = std::vector<FigurePart*>;

// Returns the value that more than half have, and two at least.
template <class ValueOf>
auto usualAmong(const Workloads& workloads, const ValueOf& valueOf) {
    std::map<decltype(valueOf(*workloads.front())), std::size_t> counts;
    std::optional<decltype(valueOf(*workloads.front()))> usual;
    for (const FigurePart* part : workloads)
        if (const std::size_t n = ++counts[valueOf(*part)]; n > 1 && 2 * n > workloads.size())
            usual = valueOf(*part);
    return usual;
}

bool hasPartCalled(const FigureParts& figure, const std::string& name) {
    return std::ranges::any_of(figure.parts, [&](const FigurePart& part) {
        return part.name == name && part.role != FigurePart::Role::Missing;
    });
}

std::string& shownNameOf(FigurePart& part) {
    return part.role == FigurePart::Role::Entry ? part.facts.back() : part.name;
}

// Nobody has chosen the name under which a chart is rendered, and "web-release-web" repeats itself.
void dropReleaseName(FigureParts& figure) {
    constexpr std::string_view release = "release-name-", within = "-release-";
    std::set<std::pair<FigurePart::Role, std::string>> taken;
    for (FigurePart& part : figure.parts) taken.emplace(part.role, shownNameOf(part));

    for (FigurePart& part : figure.parts) {
        std::string& name = shownNameOf(part);
        std::string rest = name.starts_with(release) ? name.substr(release.size()) : name;
        if (const std::size_t at = name.find(within);
            at != name.npos && name.substr(at + within.size()) == name.substr(0, at))
            rest = name.substr(0, at);
        if (!taken.contains({part.role, rest})) name = std::move(rest);
    }
}

// The box or the line below the title says the kind.
void dropKindEndings(FigureParts& figure, const Workloads& workloads) {
    for (FigurePart* part : workloads)
        for (const std::string_view end : {"-deployment", "-deploy", "-depl", "-statefulset",
                                           "-stateful-set", "-daemonset", "-cronjob"})
            if (std::string& name = part->name;
                name.ends_with(end) &&
                !hasPartCalled(figure, name.substr(0, name.size() - end.size())))
                name.erase(name.size() - end.size());
}

// A chart puts the time into the name of a Job, so that each upgrade makes a new one.
void dropTimesOfJobs(const Workloads& workloads) {
    constexpr std::size_t leastDigits = 8;
    for (FigurePart* part : workloads) {
        const std::size_t end = part->name.find_last_not_of("-0123456789") + 1;
        if (part->node->id.kind == "Job" && end > 0 && part->name.size() > end + leastDigits)
            part->name.erase(end);
    }
}

// A shorter prefix is better if more names have it, or those would stay long among short ones.
std::string prefixToDrop(const std::vector<std::string>& names) {
    const auto countOf = [&](std::string_view prefix) {
        return std::ranges::count_if(
            names, [&](const std::string& name) { return name.starts_with(prefix); });
    };
    std::string best = sharedPrefixOf(names);
    for (std::size_t size = best.size(); size-- > 3;)
        if (best[size - 1] == '-' && countOf(best.substr(0, size)) > countOf(best) + 1)
            best.resize(size);
    return best;
}

// A name stays whole where its short form would be another part's, too.
std::string shortenNames(const Survey& survey, FigureParts& figure, const Workloads& workloads) {
    dropReleaseName(figure);
    dropKindEndings(figure, workloads);
    dropTimesOfJobs(workloads);

    std::vector<std::string> names;
    for (const FigurePart* part : workloads) names.push_back(part->name);

    const std::string prefix = prefixToDrop(names), ending = sharedEndingOf(names);
    const auto shortOf = [&](std::string_view name) {
        if (name.starts_with(prefix) && name.size() > prefix.size() &&
            !base::isDigit(name[prefix.size()]))
            name.remove_prefix(prefix.size());
        if (name.ends_with(ending) && name.size() > ending.size() + 1)
            name.remove_suffix(ending.size());
        return std::string(name.ends_with('-') ? name.substr(0, name.size() - 1) : name);
    };

    // A stale address must not cost a real part its short name.
    std::map<std::pair<bool, std::string>, std::set<std::string>> longNames;
    const auto namesakesOf = [&](FigurePart & part) -> auto& {
        return longNames[{part.role == FigurePart::Role::Entry, shortOf(shownNameOf(part))}];
    };
    for (FigurePart& part : figure.parts)
        if (part.role != FigurePart::Role::Missing) namesakesOf(part).insert(shownNameOf(part));
    for (FigurePart& part : figure.parts) {
        std::string& name = shownNameOf(part);
        const std::size_t owners = part.role == FigurePart::Role::Missing ? 0 : 1;
        if (namesakesOf(part).size() == owners && !name.contains('.')) name = shortOf(name);
    }

    if (prefix.empty() && ending.empty()) return {};
    const char* pattern =
        MAQUETA_TEXT("Board", "Names are shown without “{prefix}” and “{ending}”.");
    if (ending.empty()) pattern = MAQUETA_TEXT("Board", "Names are shown without “{prefix}”.");
    if (prefix.empty())
        pattern = MAQUETA_TEXT("Board", "Names are shown without the ending “{ending}”.");
    return survey.say({pattern, {{"prefix", prefix}, {"ending", ending}}});
}

// Without its registry and its digest.
std::string plainImageOf(const FigurePart& part) {
    constexpr std::size_t longest = 26;
    std::string image = part.node->as<application::Workload>()->mainImage;
    image = image.substr(0, image.find('@'));
    image.erase(0, image.rfind('/') + 1);
    return image.size() > longest ? image.substr(0, image.find(':')) : image;
}

std::string tagOf(const FigurePart& part) {
    const std::string& image = part.node->as<application::Workload>()->mainImage;
    const std::string_view name =
        base::cut(std::string_view(image).substr(image.rfind('/') + 1), '@').first;
    return std::string(base::cut(name, ':').second);
}

// Returns the name of a workload's only Service, if that leads to other workloads, too.
std::string sharedServiceOf(const Survey& survey, const FigurePart& part) {
    const auto selects = survey.to(part.node->id, application::EdgeType::Selects);
    if (selects.size() != 1) return {};
    const application::ObjectId& service = survey.graph().edges[selects.front()].from;
    return survey.from(service, application::EdgeType::Selects).size() > 1 ? service.name : "";
}

bool isBehindService(const Survey& survey, const FigurePart& part) {
    return !survey.to(part.node->id, application::EdgeType::Selects).empty();
}

// Without a majority, two Deployments make that the usual kind, because readers expect it.
std::optional<std::string> usualKindOf(const Workloads& workloads) {
    const auto kindOf = [](const FigurePart& part) { return part.node->id.kind; };
    if (auto kind = usualAmong(workloads, kindOf)) return kind;

    std::string expected(api::info(api::Kind::Deployment).name);
    const auto isExpected = [&](const FigurePart* part) { return kindOf(*part) == expected; };
    if (std::ranges::count_if(workloads, isExpected) > 1) return expected;
    return std::nullopt;
}

// Returns the image tag that at least four in five workloads have, if it looks like a version.
std::string usualTagOf(const Workloads& workloads) {
    constexpr std::size_t longestVersion = 24, shortestHash = 7;
    std::string tag = usualAmong(workloads, tagOf).value_or("");
    const auto others = std::ranges::count_if(
        workloads, [&](const FigurePart* part) { return tagOf(*part) != tag; });

    // The hash of a commit tells a reader nothing.
    const bool isHash = tag.size() >= shortestHash && std::ranges::any_of(tag, base::isLower) &&
                        tag.find_first_not_of("0123456789abcdef") == tag.npos;
    const bool isVersion =
        std::ranges::any_of(tag, base::isDigit) && tag.size() <= longestVersion && !isHash;
    return isVersion && 5 * others <= std::ssize(workloads) ? tag : std::string();
}

struct UsualWorkload {
    std::optional<std::string> kind;
    std::optional<std::int32_t> pods;
    bool hasService = false;
    std::string tag;
};

void addUnusualFacts(const Survey& survey, const UsualWorkload& usual, FigurePart& part) {
    const std::string& kind = part.node->id.kind;
    if (kind != usual.kind) part.facts.insert(part.facts.begin() + (part.broken ? 1 : 0), kind);
    if (part.pods == 0 && part.rangeOfPods.empty())
        part.facts.push_back(survey.say({MAQUETA_TEXT("Board", "no pod")}));

    if (usual.hasService && !isBehindService(survey, part) && !kind.ends_with("Job"))
        part.facts.push_back(survey.say({MAQUETA_TEXT("Board", "no Service")}));
    if (const std::string shared = sharedServiceOf(survey, part); !shared.empty())
        part.facts.push_back("Service " + shared);

    if (!usual.tag.empty() && tagOf(part) != usual.tag) part.facts.push_back(part.image);
}

const char* usualKindPattern(const UsualWorkload& usual) {
    const bool hasOnePod = usual.pods == 1 && usual.kind != api::info(api::Kind::Pod).name;
    if (hasOnePod && usual.hasService)
        return MAQUETA_TEXT("Board",
                            "Unless marked, each part is a {kind} of one pod, behind a Service.");
    if (hasOnePod) return MAQUETA_TEXT("Board", "Unless marked, each part is a {kind} of one pod.");
    if (usual.hasService)
        return MAQUETA_TEXT("Board", "Unless marked, each part is a {kind} behind a Service.");
    return MAQUETA_TEXT("Board", "Unless marked, each part is a {kind}.");
}

std::string describeUsualWorkload(const Survey& survey, const UsualWorkload& usual) {
    const base::SentenceFields fields{{"kind", usual.kind.value_or("")}, {"tag", usual.tag}};
    std::vector<std::string> sentences;
    if (usual.kind) sentences.push_back(survey.say({usualKindPattern(usual), fields}));
    if (!usual.tag.empty())
        sentences.push_back(
            survey.say({MAQUETA_TEXT("Board", "The usual image tag is {tag}."), fields}));
    return base::joined(sentences, " · ");
}

void addUsual(std::string_view sentence, FigureParts& figure) {
    figure.usual.append(figure.usual.empty() ? "" : " · ").append(sentence);
}

// A port goes off the lines if most parts that are called have it, and no line lacks one. Stores
// have the ports of their products, so they do not count.
void sayUsualPortOnce(const Survey& survey, FigureParts& figure) {
    constexpr std::ptrdiff_t leastParts = 5;
    std::map<std::size_t, std::set<std::int32_t>> portsOf;
    for (const FigureCall& call : figure.calls) {
        const FigurePart& target = figure.parts[call.to];
        const bool isOfOpenService = isWayIn(figure.parts[call.from]) && call.ports.empty();
        if (isWayIn(target) || holdsData(target) || isOfOpenService) continue;
        if (call.ports.empty() && target.pods > 0) return;
        portsOf[call.to].insert(call.ports.begin(), call.ports.end());
    }

    std::map<std::set<std::int32_t>, std::ptrdiff_t> counts;
    for (const auto& [part, ports] : portsOf) counts[ports] += ports.size() == 1 ? 1 : 0;
    const auto usual =
        std::ranges::max_element(counts, {}, [](const auto& each) { return each.second; });
    if (usual == counts.end() || usual->second < leastParts ||
        2 * usual->second <= std::ssize(portsOf))
        return;

    for (FigureCall& call : figure.calls)
        call.hasUsualPort =
            (holdsData(figure.parts[call.to]) ? call.ports : portsOf[call.to]) == usual->first;
    addUsual(survey.say({MAQUETA_TEXT("Board", "The usual port is {port}."),
                         {{"port", std::to_string(*usual->first.begin())}}}),
             figure);
}

// Some applications open nearly every Service, for their developers.
void sayUsualTypeOnce(const Survey& survey, FigureParts& figure, const Workloads& workloads) {
    constexpr std::ptrdiff_t leastParts = 5;
    const auto services =
        std::ranges::count_if(survey.graph().nodes, [](const application::Node& node) {
            return node.as<application::Service>() != nullptr;
        });

    for (const std::string type : {"NodePort", "LoadBalancer"}) {
        const auto count = std::ranges::count_if(
            workloads, [&](const FigurePart* part) { return base::isAmong(type, part->facts); });
        if (count < leastParts || 2 * count <= services) continue;

        for (FigurePart* part : workloads) std::erase(part->facts, type);
        addUsual(
            survey.say({MAQUETA_TEXT("Board", "Most Services are {type}s."), {{"type", type}}}),
            figure);
    }
}

// Stores and Jobs hardly have an autoscaler, so they need not say so.
void sayUsualScalingOnce(const Survey& survey, FigureParts& figure, Workloads workloads) {
    constexpr std::ptrdiff_t leastParts = 4;
    std::erase_if(workloads, [](const FigurePart* part) {
        return holdsData(*part) || !api::info(part->node->id.kind).workload.scales();
    });
    const std::string usual =
        usualAmong(workloads, [](const FigurePart& part) { return part.rangeOfPods; }).value_or("");
    const auto count = std::ranges::count(workloads, usual, &FigurePart::rangeOfPods);
    const auto unscaled = std::ranges::count(workloads, "", &FigurePart::rangeOfPods);
    if (usual.empty() || count < leastParts || 3 * unscaled > count) return;

    for (FigurePart* part : workloads) {
        std::erase(part->facts, usual);
        if (part->rangeOfPods.empty())
            part->facts.push_back(survey.say({MAQUETA_TEXT("Board", "no autoscaler")}));
    }
    addUsual(survey.say({MAQUETA_TEXT("Board", "Autoscalers keep {range}."), {{"range", usual}}}),
             figure);
}

} // namespace

void sayCommonOnce(const Survey& survey, FigureParts& figure) {
    Workloads workloads;
    for (FigurePart& part : figure.parts)
        if (part.node && part.node->as<application::Workload>()) workloads.push_back(&part);
    if (workloads.empty()) return;
    figure.shortenedNames = shortenNames(survey, figure, workloads);

    const auto hasService = [&](const FigurePart& part) { return isBehindService(survey, part); };
    UsualWorkload usual;
    usual.kind = usualKindOf(workloads);
    usual.pods = usualAmong(workloads, [](const FigurePart& part) { return part.pods; });
    usual.hasService = usualAmong(workloads, hasService).value_or(false) && usual.kind;
    usual.tag = usualTagOf(workloads);

    for (FigurePart* part : workloads) {
        part->image = plainImageOf(*part);
        addUnusualFacts(survey, usual, *part);
    }
    figure.usual = describeUsualWorkload(survey, usual);
    sayUsualTypeOnce(survey, figure, workloads);
    sayUsualScalingOnce(survey, figure, workloads);
    if (figure.knowsCalls) sayUsualPortOnce(survey, figure);
}

} // namespace maqueta::diagram
