// A card says what is wrong with its workload. The words take only room that the card has anyway,
// because a change of state must not move a unit.
#include "diagram/board/composer.h"
#include "picture/words/workload_trouble.h"

namespace maqueta::diagram {

// Writes the text into what is free of a line. The labels that `yield` make way if it fits then.
bool Composer::squeeze(std::size_t body, const Label& words, const LabelTest& yields) {
    constexpr double apart = 6, sameLine = 8;
    Element& host = at(body);
    const bool atRight = words.align == Label::Align::Right;
    double left = gaveWay(UnitFold::Volumes) ? 10 : 12, right = host.box.w - (atRight ? 11 : 5);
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

bool Composer::causeDangles() const {
    const auto stopsPods = [&](std::size_t index) { return graph_.problems[index].stopsPods(); };
    return std::ranges::any_of(plan_.problems, stopsPods) ||
           std::ranges::any_of(plan_.apart, stopsPods);
}

void Composer::trouble(std::size_t body, const CardLines& lines) {
    const cluster::Trouble* wrong = survey_.troubleOf(plan_.main->id);
    const auto waitsFor = [&](std::size_t hint) { return graph_.problems[hint].stopsPods(); };
    if (!wrong || std::ranges::any_of(plan_.hints, waitsFor) || (paper_ && causeDangles())) return;
    Element& host = at(body);
    host.broken = cluster::isFailure(*wrong);
    const std::string word = survey_.say(cluster::headlineOf(*wrong));
    if (host.broken) host.detail += (host.detail.empty() ? "" : " · ") + word;
    if (!host.broken && paper_ && word != wrong->word) return;
    if (causeDangles()) return;

    const LabelTest isKind = [&](const Label& label) {
        return label.at.y == lines.name && label.text == host.id.kind;
    };
    const LabelTest isImage = [&](const Label& label) {
        return label.at.y > *lines.image - 1 && label.align == Label::Align::Left;
    };
    const auto tell = [&](const std::string& text, double line, const LabelTest& yields) {
        const Label::Align align = line == lines.name ? Label::Align::Right : Label::Align::Left;
        return squeeze(body, {{0, line}, text, {m_.plain.px, 600}, align}, yields) ||
               squeeze(body, {{0, line}, text, m_.plain, align}, yields);
    };
    if (tell(word, lines.pods, {}) || (lines.name && tell(word, *lines.name, isKind))) {
        const std::string plain = survey_.say(wrong->plain);
        if (!lines.image || !squeeze(body, {{0, *lines.image}, plain, m_.plain}, isImage))
            squeeze(body, {{0, lines.pods}, plain, m_.soft}, {});
        return;
    }
    if (lines.image && tell(word, *lines.image, isImage)) return;
    if (!host.broken && word != wrong->word) return;
    const auto foldPods = [&](bool folded) {
        for (Element& pod : piece_.elements)
            if (pod.form == Form::Pod) pod.folded = folded;
    };
    // The count stays, in its short form. Paper has the whole reason in its legend.
    const auto tellBeginning = [&] {
        const LabelTest isCount = [&](const Label& label) {
            return (label.align == Label::Align::Right || label.text.starts_with("×")) &&
                   std::abs(label.at.y - lines.pods) < 1;
        };
        const std::string count = tallyText(true), text = count.empty() ? word : count + " " + word;
        for (std::size_t n = text.size(); n > count.size() + 3 && !paper_; --n)
            for (const bool folded : {false, true}) {
                foldPods(folded);
                if (tell(n == text.size() ? text : text.substr(0, n) + "…", lines.pods, isCount))
                    return;
            }
        foldPods(false);
    };
    if (!lines.name) return tellBeginning();

    // At last the pods give way to the word, and their count moves up beside the name.
    const std::vector<Label> before = host.labels;
    foldPods(true);
    if (tell(word, lines.pods,
             [&](const Label& label) { return std::abs(label.at.y - lines.pods) < 1; }) &&
        (tell(tallyText(false), *lines.name, isKind) || tell(tallyText(true), *lines.name, isKind)))
        return;
    host.labels = before;
    tellBeginning();
}

} // namespace maqueta::diagram
