#include "app/playback/compared_branch.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::ptrdiff_t mostBeatsBeside = 600;

} // namespace

ComparedBranch::ComparedBranch(std::uint32_t branch, const history::History& shown)
    : branch_(branch), history_(shown) {
    history_.switchTo(branch, shown.now());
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
    views::Frame& frame = out.frame;
    frame.picture = std::make_shared<const cluster::Picture>(pictures_.make(history_.world()));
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
    return out;
}

} // namespace maqueta::app
