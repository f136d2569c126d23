#include "views/export/figure/unused_corrections.h"

#include "application/figure/corrections.h"
#include "application/figure/figure_graph.h"
#include "views/export/figure/figure_frame.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

using application::SideFile;

QString sentenceWithNames(const QString& pattern, const std::set<std::string>& names) {
    constexpr qsizetype mostNamed = 40;
    QStringList list;
    for (const std::string& name : names) list << toQString(name);
    if (list.size() > mostNamed) list = list.first(mostNamed) << QStringLiteral("…");
    return list.isEmpty() ? QString() : pattern.arg(list.join(", "));
}

class CorrectionCheck {
public:
    CorrectionCheck(const Frame& frame, const PictureOptions& options)
        : side_(options.figure->sideFile)
        , unmatched_(application::unmatchedNames(side_, *frame.figureApplication())) {
        const Frame still = figureFrame(frame, options);
        const diagram::Board board =
            diagram::boardOf(still.picture.get(), still.options(), still.application);
        for (const diagram::Unit& unit : board.units) boxes_.insert(unit.id);
        for (const diagram::Element& element : board.elements)
            if (!board.isFigure || element.folded) boxes_.insert(element.id);

        SideFile unhidden = side_;
        unhidden.hidden.clear();
        std::erase_if(unhidden.calls, [](const SideFile::Call& call) { return call.hide; });
        whole_ = application::figureGraph(*frame.figureApplication(), options.figure->detail, true,
                                          unhidden);

        // A hidden box keeps its corrections for its return.
        for (const std::string& name : side_.hidden) boxes_.merge(objectsOf(name));
    }

    std::set<std::string> namesWithoutBox() const {
        std::set<std::string> names;
        for (const SideFile::Call& call : side_.calls)
            if (!call.hide) names.insert({call.from, call.to});
        for (const auto& [name, group] : side_.groups) names.insert(name);
        for (const auto& [name, label] : side_.labels) names.insert(name);
        for (const auto& [name, role] : side_.roles) names.insert(name);

        std::erase_if(names, [&](const std::string& name) {
            return unmatched_.contains(name) || side_.hidden.contains(name) || hasBox(name);
        });
        return names;
    }

    // A call that stays within one box, or that is to be hidden and is not there.
    std::set<std::string> callsWithoutLine() const {
        std::set<std::string> calls;
        for (const SideFile::Call& call : side_.calls) {
            if (unmatched_.contains(call.from) || unmatched_.contains(call.to)) continue;

            const auto callers = objectsOf(call.from);
            const bool isWithinBox = !callers.empty() && callers == objectsOf(call.to);
            if (call.hide ? application::hidesNothing(call, whole_) : isWithinBox)
                calls.insert(call.from + " → " + call.to);
        }
        return calls;
    }

private:
    std::set<application::ObjectId> objectsOf(const std::string& name) const {
        return application::objectsCalled(whole_, name);
    }

    bool hasBox(const std::string& name) const {
        const std::set<application::ObjectId> meant = objectsOf(name);
        const auto isEntry = [&](const application::ObjectId& id) {
            return id.kind != "Service" && boxes_.contains(application::entryIdOf(id));
        };
        if (std::ranges::any_of(meant, isEntry)) return true;

        return std::ranges::any_of(boxes_, [&](const application::ObjectId& id) {
            return !id.empty() && (meant.contains(id) || application::isCalled(id, name));
        });
    }

    const SideFile& side_;
    const std::set<std::string> unmatched_;
    application::Graph whole_; // Nothing is hidden in it.
    std::set<application::ObjectId> boxes_;
};

std::set<std::string> namesThatFullIgnores(const FigureOptions& figure) {
    std::set<std::string> names;
    if (figure.detail != application::Detail::Full) return names;

    for (const auto& [name, label] : figure.sideFile.labels) names.insert(name);
    for (const auto& [name, role] : figure.sideFile.roles) names.insert(name);
    return names;
}

} // namespace

QString unmatchedText(const Frame& frame, const PictureOptions& options, bool withPlaces) {
    if (!options.isPaperBoard() || !frame.figureApplication()) return {};

    SideFile side = options.figure->sideFile;
    if (!withPlaces) side.layout = {};
    return sentenceWithNames(
        ExportText::tr("Corrections of these are not used, because nothing has that name: %1"),
        application::unmatchedNames(side, *frame.figureApplication()));
}

QString unusedCorrectionsText(const Frame& frame, const PictureOptions& options) {
    if (!options.isPaperBoard() || !frame.figureApplication() || options.figure->sideFile.empty())
        return {};

    const CorrectionCheck check(frame, options);
    QStringList lines{
        unmatchedText(frame, options),
        sentenceWithNames(ExportText::tr("Corrections of these are not used, because they have no "
                                         "box in this diagram: %1"),
                          check.namesWithoutBox()),
        sentenceWithNames(ExportText::tr("These corrections are not used, because there is no "
                                         "such call between two boxes: %1"),
                          check.callsWithoutLine()),
        sentenceWithNames(ExportText::tr("The full detail uses no labels and no roles: %1"),
                          namesThatFullIgnores(*options.figure))};
    lines.removeAll(QString());
    return lines.join('\n');
}

} // namespace maqueta::views
