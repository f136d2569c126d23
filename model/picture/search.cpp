#include "picture/search.h"

#include "api/selectors/selector.h"
#include "base/strings.h"

#include <algorithm>
#include <array>
#include <set>

namespace maqueta::cluster {
namespace {

// Keeps the first few hits of each grade. Grade 0 is the best.
class GradedHits {
public:
    explicit GradedHits(std::size_t most) : most_(most) {}

    bool takes(std::size_t grade) const { return grades_[grade].size() < most_; }
    void add(std::size_t grade, SearchHit hit) { grades_[grade].push_back(std::move(hit)); }
    void moveInto(std::vector<SearchHit>& all) {
        const std::size_t end = all.size() + most_;
        for (std::vector<SearchHit>& grade : grades_)
            for (SearchHit& hit : grade)
                if (all.size() < end) all.push_back(std::move(hit));
    }

private:
    std::size_t most_;
    std::array<std::vector<SearchHit>, 3> grades_;
};

using Grade = std::optional<std::size_t>;

class NameJudge {
public:
    explicit NameJudge(std::string_view lowerText) : words_(base::wordsOf(lowerText, " ")) {}

    Grade operator()(std::string_view kind, std::string_view ns, std::string_view name,
                     const LabelsPicture*) const {
        Grade best;
        for (std::string_view word : words_) {
            if (word.size() == kind.size() && word == base::lowerCase(kind)) continue;
            const std::size_t slash = word.find('/');
            if (slash != word.npos) {
                if (!ns.ends_with(word.substr(0, slash))) return {};
                word.remove_prefix(slash + 1);
            }
            const std::size_t at = name.find(word);
            if (at == name.npos && (slash != word.npos || !ns.starts_with(word))) return {};
            best = std::min<std::size_t>(best.value_or(2), name == word ? 0 : at == 0 ? 1 : 2);
        }
        return best;
    }

private:
    std::vector<std::string_view> words_;
};

class LabelJudge {
public:
    explicit LabelJudge(const api::LabelSelector& selector) : selector_(selector) {
        for (const auto& label : selector.matchLabels) keys_.insert(label.first.view());
        for (const api::Requirement& each : selector.matchExpressions)
            keys_.insert(each.key.view());
    }

    Grade operator()(std::string_view, std::string_view, std::string_view,
                     const LabelsPicture* labels) {
        if (!labels) return {};
        if (!last_ || last_->begin() != labels->begin()) {
            api::StringMap asked;
            for (const auto& [key, value] : *labels)
                if (keys_.contains(key)) asked.set(api::Text(key), api::Text(value));
            matches_ = selector_.matches(asked);
            last_ = labels;
        }
        return matches_ ? Grade(0) : Grade();
    }

private:
    const api::LabelSelector& selector_;
    std::set<std::string_view> keys_;
    const LabelsPicture* last_ = nullptr; // Neighbours mostly share their labels.
    bool matches_ = false;
};

template <class Judge>
SearchResult searchWith(const Picture& picture, Judge judge, bool byLabel, std::size_t most) {
    SearchResult result{{}, {}, 0, byLabel};
    GradedHits nodes(most), workloads(most), pods(most);
    for (std::uint32_t i = 0; i < picture.machines.size(); ++i) {
        const MachinePicture& node = picture.machines[i];
        const Grade grade =
            node.registered ? judge("Node", {}, node.spec.name, &node.labels) : Grade();
        if (!grade) continue;
        result.nodes.push_back(i);
        if (nodes.takes(*grade)) nodes.add(*grade, {"Node", {}, node.spec.name});
    }
    std::set<std::array<std::string_view, 3>> known;
    const auto offer = [&](std::string_view kind, const std::string& ns, const std::string& name,
                           Grade grade) {
        if (grade && workloads.takes(*grade) && known.insert({kind, ns, name}).second)
            workloads.add(*grade, {std::string(kind), ns, name});
    };
    for (const WorkloadPicture& w : picture.workloads)
        offer(w.kindName(), w.ns, w.name, judge(w.kindName(), w.ns, w.name, nullptr));
    for (const PodPicture& pod : picture.pods) {
        const Grade grade = judge("Pod", pod.ns, pod.name, &pod.labels);
        if (!grade) continue;
        ++result.pods;
        if (byLabel && pod.workloadKind != "Pod")
            offer(pod.workloadKind, pod.ns, pod.workload, grade);
        if (pods.takes(*grade))
            pods.add(*grade, {"Pod", pod.ns, pod.name,
                              pod.machine < 0 ? "" : picture.machineAt(pod.machine)->spec.name});
    }
    for (GradedHits* sort : {&nodes, &workloads, &pods}) sort->moveInto(result.hits);
    return result;
}

} // namespace

SearchResult searchPicture(const Picture& picture, std::string_view text, std::size_t most) {
    if (text.find_first_of("=!(<>") == text.npos) {
        SearchResult named = searchWith(picture, NameJudge(base::lowerCase(text)), false, most);
        if (!named.hits.empty()) return named;
    }
    const auto selector = api::parseLabelSelector(text);
    if (!selector || selector->empty()) return {};
    return searchWith(picture, LabelJudge(*selector), true, most);
}

} // namespace maqueta::cluster
