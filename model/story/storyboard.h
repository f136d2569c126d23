// A storyboard tells a story in three or four still pictures, for a handout.
#pragma once

#include "picture/picture.h"
#include "story/story.h"

#include <functional>

namespace maqueta::story {

struct Panel {
    std::shared_ptr<const cluster::Picture> picture;
    std::shared_ptr<const Step> step; // The first and the last panel may have none.
    base::Sentence title = {};
    base::Sentence says = {}; // A step says its own. A failed request adds its fix.
};

// Its sentences may point into its story.
struct Storyboard {
    std::shared_ptr<const Story> story;
    base::Sentence title;
    std::vector<Panel> panels;
};

using PictureAt = std::function<std::shared_ptr<const cluster::Picture>(sim::Time)>;

// `story` is as the teller had it at `now`, and has a step.
Storyboard storyboardOf(std::shared_ptr<const Story> story, sim::Time now,
                        const PictureAt& pictureAt, const Stories& all = {});

} // namespace maqueta::story
