// The long lists of a moment: beats, sentences, figures. Moments share them until something is
// added, because copying them sixty times a second would take too long.
#pragma once

#include "app/playback/lookahead.h"
#include "app/playback/moment.h"

#include <functional>

namespace maqueta::app {

class SharedLists {
public:
    // Turns a sentence of the film into the text of the strip below the picture.
    using CaptionOf = std::function<views::Caption(const diagram::Director::Told&)>;

    // Fills in the lists of the moment; `rests`: no other moment follows soon.
    void put(Moment& moment, const history::History& history, const Lookahead& lookahead,
             bool rests, const CaptionOf& captionOf);
    // After the film has changed.
    void forget() { *this = {}; }
    // After the language has changed: all sentences are made anew.
    void forgetWords() { allBeats_ = nullptr; }

private:
    std::shared_ptr<const std::vector<cluster::Beat>> allBeats_;
    std::shared_ptr<const std::vector<std::pair<cluster::RecordSeq, QString>>> captions_;
    std::shared_ptr<const std::vector<history::Series::Sample>> series_;
    std::shared_ptr<const std::vector<cluster::Beat>> nearBeats_;
    cluster::RecordSeq allBeatsLast_ = 0;
    cluster::RecordSeq nearBeatsLast_ = 0;
    int momentsSinceBeats_ = 0;
};

} // namespace maqueta::app
