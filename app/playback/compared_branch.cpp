#include "app/playback/compared_branch.h"

#include "app/playback/told_write.h"
#include "story/conclusion.h"
#include "views/canvas/words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::ptrdiff_t mostBeatsBeside = 600;

} // namespace

ComparedBranch::ComparedBranch(std::uint32_t branch, const history::History& shown)
    : branch_(branch), shown_(shown.journal().current()), history_(shown) {
    history_.switchTo(branch, shown.now());

    // What was undone to try the shown branch instead is what people want to compare it with.
    if (shown.journal().branches()[shown_].parent == branch)
        while (history_.redo()) {
        }
    teller_ = firstTeller();
}

story::Teller ComparedBranch::firstTeller() const {
    return story::Teller(history::pastOf(history_.journal().begin()));
}

// `beats` end at the displayed moment. A teller cannot go back, so it then begins again.
void ComparedBranch::followStories(std::span<const cluster::Beat> beats) {
    if (beats.empty() || beats.back().seq < told_) {
        teller_ = firstTeller();
        told_ = 0;
    }

    const auto unseen = std::ranges::upper_bound(beats, told_, {}, &cluster::Beat::seq);
    for (const cluster::Beat& beat : std::span(unseen, beats.end())) {
        teller_.see(beat);
        told_ = beat.seq;
    }
}

views::Caption ComparedBranch::conclusionAt(const cluster::Picture& now) const {
    if (const auto last = teller_.story()) {
        views::Caption closing =
            views::captionText(story::closingOf(*last, teller_.stories(), now));
        if (!closing.bold.isEmpty()) return closing;
    }
    return views::captionText(story::stateOf(now));
}

Comparison ComparedBranch::beside(const Moment& mine, QString name, sim::Time trail) {
    const sim::Time now = mine.frame.picture->now;
    if (history_.now() != now) history_.seek(now);
    const auto& beats = history_.beats();
    const auto end = std::ranges::upper_bound(beats, history_.now(), {}, &cluster::Beat::at);
    const auto near = std::min(mostBeatsBeside, end - beats.begin());
    const auto& transits = history_.transits();
    const auto from =
        std::ranges::find_if(transits, [&](const cluster::Transit& t) { return t.sent >= trail; });

    Comparison out{.name = std::move(name), .frame = {}};
    out.series = history_.series().samples();
    out.usage = history_.series().usage();
    views::Frame& frame = out.frame;
    const auto picture = std::make_shared<cluster::Picture>(pictures_.make(history_.world()));
    if (const auto& store = mine.frame.picture->store)
        picture->store = stores_.make(history_.world(), *picture, store->query,
                                      {toldWriteOf(mine.frame).object});
    frame.picture = picture;
    frame.application = graphs_.make(history_.world().storeRoot(), mine.frame.picture->scope);
    auto shown = std::make_shared<std::vector<cluster::Beat>>(end - near, end);
    frame.film = std::make_shared<const diagram::MovieMap>(mine.frame.film->carrying(*shown));
    frame.beats = std::move(shown);
    frame.transits = std::make_shared<const std::vector<cluster::Transit>>(from, transits.end());
    frame.cast = mine.frame.cast;
    frame.movieMs = mine.frame.movieMs;
    frame.layout = mine.frame.layout;
    frame.messages = mine.frame.messages;
    frame.speed = mine.frame.speed;
    frame.settled = mine.frame.settled;

    followStories({beats.begin(), end});
    frame.caption = conclusionAt(*frame.picture);
    out.story = teller_.story();
    out.stories = teller_.stories();
    out.parting = parting();
    frame.compared = mine.frame.picture;
    frame.comparedParts = diagram::partsOf(mine.frame.story.get());
    if (frame.comparedParts == diagram::StoryParts{})
        frame.comparedParts = diagram::partsOf(teller_.story().get());
    return out;
}

} // namespace maqueta::app
