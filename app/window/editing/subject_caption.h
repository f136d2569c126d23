// A subject may have more to say than the story's last beat: the application tells its problems,
// and a subject that is empty says how to fill it.
#pragma once

#include "app/playback/moment.h"
#include "views/chrome/caption_strip.h"

namespace maqueta::app {

struct SubjectCaption {
    views::Caption caption;
    views::CaptionStrip::Counts counts = views::CaptionStrip::Counts::Beats;
    QString offer = {}; // A button with this text makes a Service.
};

SubjectCaption captionOfSubject(cluster::Subject subject, const Moment& moment,
                                const views::Part& selected);
bool hasWorkloads(const views::Frame& frame);

} // namespace maqueta::app
