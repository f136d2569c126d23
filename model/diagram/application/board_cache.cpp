#include "diagram/application/board_cache.h"

#include "diagram/layout/layout.h"

namespace maqueta::diagram {

Board BoardCache::boardOf(const cluster::Picture& picture, const LayoutOptions& options,
                          const std::shared_ptr<const application::Graph>& graph) {
    Key key{{},
            graph->edges.size(),
            options.positions,
            {options.pageWidth, options.pageHeight},
            options.larger};
    for (const application::Node& node : graph->nodes) key.objects.push_back(node.id);
    if (const Board* known = find(key)) return *known;

    LayoutOptions uncached = options;
    uncached.boards = nullptr;
    const auto layOut = [picture, uncached, graph](const std::atomic<bool>* stop) {
        LayoutOptions stoppable = uncached;
        stoppable.stop = stop;
        return diagram::boardOf(&picture, stoppable, graph);
    };
    worker ? worker({key, layOut}) : add(key, layOut(nullptr));

    const Board* made = find(key);
    return made ? *made : diagram::boardOf(&picture, uncached, nullptr);
}

void BoardCache::add(Key key, Board board) {
    boards_.emplace_back(std::move(key), std::move(board));
}

const Board* BoardCache::find(const Key& key) const {
    for (const auto& [its, board] : boards_)
        if (its == key) return &board;
    return nullptr;
}

} // namespace maqueta::diagram
