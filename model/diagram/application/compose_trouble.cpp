// A card says what is wrong with its workload. The words take only room that the card has anyway,
// because a change of state must not move a unit.
#include "diagram/application/composer.h"
#include "picture/words/workload_trouble.h"

namespace maqueta::diagram {
namespace {

// Returns a test for the labels that name the image, which may wrap.
auto imageLabelTest(double baseline) {
    return [baseline](const Label& label) {
        return label.at.y > baseline - 1 && label.align == Label::Align::Left;
    };
}

} // namespace

// Puts the label into the free part of its line, in place of the labels that `yields` accepts.
// Returns false, and changes nothing, if the label does not fit.
bool Composer::fitLabel(std::size_t body, const Label& words, const LabelTest& yields) {
    constexpr double apart = 6;
    constexpr double sameLine = 8;
    Element& host = at(body);
    const bool atRight = words.align == Label::Align::Right;

    double left = isFolded(UnitFold::Volumes) ? 10 : 12;
    double right = host.box.w - (atRight ? 11 : 5);
    for (const Label& label : host.labels) {
        if (std::abs(label.at.y - words.at.y) > sameLine || (yields && yields(label))) continue;
        const double taken = labelWidth(label.text, label.style) + apart;
        if (label.align == Label::Align::Right)
            right = std::min(right, label.at.x - taken);
        else
            left = std::max(left, label.at.x + taken);
    }
    for (const Element& pod : piece_.elements)
        if (pod.form == Form::Pod && !pod.folded &&
            std::abs(pod.box.centre().y - host.box.y - words.at.y) < sameLine)
            left = std::max(left, pod.box.right() - host.box.x + apart);
    if (words.text.empty() || labelWidth(words.text, words.style) > right - left) return false;

    if (yields) std::erase_if(host.labels, yields);
    host.labels.push_back(words);
    host.labels.back().at.x = atRight ? right : left;
    return true;
}

// As fitLabel(), in bold if there is room for that.
bool Composer::fitHeadline(std::size_t body, const CardLines& lines, const std::string& text,
                           double baseline, const LabelTest& yields) {
    const Label::Align align = baseline == lines.name ? Label::Align::Right : Label::Align::Left;
    return fitLabel(body, {{0, baseline}, text, {m_.plain.px, 600}, align}, yields) ||
           fitLabel(body, {{0, baseline}, text, m_.plain, align}, yields);
}

void Composer::trouble(std::size_t body, const CardLines& lines) {
    const cluster::Trouble* wrong = survey_.troubleOf(plan_.main->id);
    const auto stopsPods = [&](std::size_t index) { return graph_.problems[index].stopsPods(); };
    if (!wrong || std::ranges::any_of(plan_.hints, stopsPods)) return;
    const bool showsCauseOutside = std::ranges::any_of(plan_.problems, stopsPods) ||
                                   std::ranges::any_of(plan_.apart, stopsPods);
    if (paper_ && showsCauseOutside) return;

    Element& host = at(body);
    host.broken = cluster::isFailure(*wrong);
    const std::string headline = survey_.say(cluster::headlineOf(*wrong));
    if (host.broken) host.detail += (host.detail.empty() ? "" : " · ") + headline;

    const bool isMinor = !host.broken && headline != wrong->word;
    if ((isMinor && paper_) || showsCauseOutside) return;
    if (writeKeepingPods(body, lines, headline, wrong->plain) || isMinor) return;
    if (writeInPlaceOfPods(body, lines, headline) || writeBesideCount(body, lines, headline))
        return;

    const std::string brief = say(MAQUETA_TEXT("Board", "fails"));
    if (host.broken && !paper_ && !writeKeepingPods(body, lines, brief, {}))
        writeBesideCount(body, lines, brief);
}

// Tries the room beside the pods and the name, and then the place of the image. The kind stays.
bool Composer::writeKeepingPods(std::size_t body, const CardLines& lines,
                                const std::string& headline, const base::Sentence& explanation) {
    const std::string text = survey_.say(explanation);
    const auto replacesImage = [&](const std::string& words) {
        return lines.image &&
               fitHeadline(body, lines, words, *lines.image, imageLabelTest(*lines.image));
    };
    const bool written = fitHeadline(body, lines, headline, lines.pods, {}) ||
                         (lines.name && fitHeadline(body, lines, headline, *lines.name, {}));
    if (!written)
        return (!text.empty() && replacesImage(headline + ": " + text)) || replacesImage(headline);

    const bool isExplained = lines.image && fitLabel(body, {{0, *lines.image}, text, m_.plain},
                                                     imageLabelTest(*lines.image));
    if (!isExplained) fitLabel(body, {{0, lines.pods}, text, m_.soft}, {});
    return true;
}

// Hides the pods, and moves their count up beside the name. They stay hidden even if this fails.
bool Composer::writeInPlaceOfPods(std::size_t body, const CardLines& lines,
                                  const std::string& headline) {
    if (!lines.name) return false;
    const std::vector<Label> before = at(body).labels;
    setPodsFolded(true);

    const auto isOnPodLine = [&](const Label& label) {
        return std::abs(label.at.y - lines.pods) < 1;
    };
    if (fitHeadline(body, lines, headline, lines.pods, isOnPodLine))
        for (const bool brief : {false, true})
            if (fitHeadline(body, lines, tallyText(brief), *lines.name, {})) return true;

    at(body).labels = before;
    return false;
}

// Writes the short count of pods and the headline if they fit.
// On paper it writes nothing, because the legend has the whole reason.
bool Composer::writeBesideCount(std::size_t body, const CardLines& lines,
                                const std::string& headline) {
    const LabelTest isCount = [&](const Label& label) {
        return (label.align == Label::Align::Right || label.text.starts_with("×")) &&
               std::abs(label.at.y - lines.pods) < 1;
    };
    const std::string count = tallyText(true);
    const std::string text = count.empty() ? headline : count + " " + headline;

    for (const bool folded : {false, true}) {
        setPodsFolded(folded);
        if (!paper_ && fitHeadline(body, lines, text, lines.pods, isCount)) return true;
    }
    setPodsFolded(false);
    return false;
}

void Composer::setPodsFolded(bool folded) {
    for (Element& pod : piece_.elements)
        if (pod.form == Form::Pod) pod.folded = folded;
}

} // namespace maqueta::diagram
