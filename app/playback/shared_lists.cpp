#include "app/playback/shared_lists.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::ptrdiff_t mostBeatsShown = 20'000;
constexpr std::ptrdiff_t mostBeatsNear = 600;
constexpr int momentsAList = 12; // the whole list is copied at most five times a second

} // namespace

void SharedLists::put(Moment& moment, const history::History& history, const Lookahead& lookahead,
                      bool rests, const CaptionOf& captionOf) {
    const auto& beats = history.beats();
    const cluster::RecordSeq newest = beats.empty() ? 0 : beats.back().seq;
    if (!allBeats_ ||
        (allBeatsLast_ != newest && (rests || ++momentsSinceBeats_ >= momentsAList))) {
        momentsSinceBeats_ = 0;
        const auto first =
            std::ranges::lower_bound(beats, lookahead.film().begin(), {}, &cluster::Beat::at);
        allBeats_ = std::make_shared<const std::vector<cluster::Beat>>(
            beats.end() - std::min(mostBeatsShown, beats.end() - first), beats.end());
        allBeatsLast_ = newest;
        auto captions = std::make_shared<std::vector<std::pair<cluster::RecordSeq, QString>>>();
        for (const diagram::Director::Told& told : lookahead.director().told()) {
            if (told.movie > lookahead.shown()) break;
            if (!told.story && told.cue < 0) continue;
            const views::Caption said = captionOf(told);
            captions->emplace_back(told.beat.seq, said.bold + QLatin1Char(' ') + said.rest);
        }
        captions_ = std::move(captions);
    }
    const auto reached = std::ranges::upper_bound(beats, history.now(), {}, &cluster::Beat::at);
    const cluster::RecordSeq last = reached == beats.begin() ? 0 : std::prev(reached)->seq;
    if (!nearBeats_ || nearBeatsLast_ != last) {
        const auto count = std::min(mostBeatsNear, reached - beats.begin());
        nearBeats_ = std::make_shared<const std::vector<cluster::Beat>>(reached - count, reached);
        nearBeatsLast_ = last;
    }
    const auto& samples = history.series().samples();
    const bool same = series_ && series_->size() == samples.size() &&
                      (samples.empty() || series_->back() == samples.back());
    if (!same) series_ = std::make_shared<const std::vector<history::Series::Sample>>(samples);
    moment.frame.beats = nearBeats_;
    moment.beats = allBeats_;
    moment.captions = captions_;
    moment.series = series_;
    moment.usage = history.series().usage();
}

} // namespace maqueta::app
