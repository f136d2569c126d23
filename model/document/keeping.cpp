#include "document/keeping.h"

#include "document/document.h"
#include "document/save_point_text.h"
#include "picture/picture.h"
#include "story/closed/saving.h"

#include <algorithm>

namespace maqueta::document {
namespace {

// Null when the text would not be read again. Such a save point must stay out of the document:
// another model would refuse all of it, while it can still replay a branch that has none.
std::shared_ptr<const std::string> readableTextOf(const history::SavePoint& savePoint) {
    try {
        std::string text = document::textOf(savePoint);
        if (savePointIn(text)) return std::make_shared<const std::string>(std::move(text));
    } catch (const base::Json::exception&) { // a stored object has a text that is not UTF-8
        return nullptr;
    } catch (const std::bad_alloc&) { // The actions alone may still be saved.
        return nullptr;
    }
    return nullptr;
}

} // namespace

history::History::StoriesOf storiesToSave(base::Translate spanish, const story::Stories& settled) {
    return [spanish, settled](story::Past past, std::span<const cluster::Beat> beats,
                              const cluster::World& world) -> story::SavedStories {
        story::Teller teller(std::move(past));
        for (const cluster::Beat& beat : beats) teller.see(beat);
        teller.adoptRows(settled);

        if (teller.stories().empty()) return {}; // A large cluster's picture takes time.
        return story::savedStoriesOf(teller, cluster::pictureOf(world), spanish);
    };
}

Document kept(Document document, history::History& run, base::Translate spanish) {
    return keptWithRows(std::move(document), run, spanish, {});
}

Document keptWithRows(Document document, history::History& run, base::Translate spanish,
                      const story::Stories& shown) {
    // A run that was interrupted may stand between two events of one moment. A replay never does.
    run.advance(run.now());
    const std::uint32_t current = run.journal().current();
    const auto branches = static_cast<std::uint32_t>(run.journal().branches().size());
    // Many branches with full disks must not make the file too large to save.
    constexpr std::size_t mostForOthers = largestDocument / 8;
    std::size_t bytes = 0;
    for (std::uint32_t i = branches; i-- > 0;) {
        if (i == current) continue;
        if (bytes > mostForOthers)
            run.keepSavePoint(i, nullptr);
        else if (!run.journal().branches()[i].left)
            run.keepSavePoint(i, readableTextOf(run.savePoint(i, storiesToSave(spanish))));
        if (const auto& text = run.journal().branches()[i].left) bytes += text->size();
    }
    const bool knowsEnd = run.journal().branches()[current].ended &&
                          run.journal().branches()[current].endedAt >= run.lastMoment();
    if (run.lastMoment() > run.now() && !knowsEnd)
        run.keepEnd(run.lastMoment(), readableTextOf(run.endSavePoint(storiesToSave(spanish))));
    document.journal = run.journal();
    document.journal.keepSavePoint(
        current, readableTextOf(run.savePoint(current, storiesToSave(spanish, shown))));
    document.cursor = run.now();
    return document;
}

std::optional<base::Error> warningOfSave(const Document& document, const std::string& path) {
    const auto& branches = document.journal.branches();
    if (std::all_of(branches.begin(), branches.end(), [&](const history::Branch& branch) {
            return branch.left || (branch.begin && branch.acts.empty() &&
                                   document.cursor <= branch.begin->state.at);
        }))
        return std::nullopt;
    return base::refusal(
        {MAQUETA_TEXT("Refusals",
                      "it is saved without the state of its cluster, which is too large or "
                      "unreadable: a later "
                      "version will repeat its actions, and may come to another cluster")},
        path);
}

} // namespace maqueta::document
