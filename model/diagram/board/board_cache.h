// The boards of one export: of the whole application, its overview and its pages. The preview, the
// file and the remarks on it ask for the same ones, and each is laid out once.
//
// It tells boards apart only by their objects, their positions and their room. So another moment,
// detail or side file needs another cache. Only a Task may leave its thread.
#pragma once

#include "diagram/board/board.h"

#include <atomic>
#include <functional>

namespace maqueta::diagram {

class BoardCache {
public:
    struct Key {
        std::vector<application::ObjectId> objects;
        std::size_t edges = 0;
        std::map<std::string, Point> positions;
        Point page;
        double larger = 1;
        friend bool operator==(const Key&, const Key&) = default;
    };
    struct Task {
        Key key;
        std::function<Board(const std::atomic<bool>* stop)> layOut;
    };

    // Is handed each missing board, and calls add() when it has it, now or later. Until then that
    // board is empty. Without a worker, it is laid out at once.
    std::function<void(const Task&)> worker;

    Board boardOf(const cluster::Picture& picture, const LayoutOptions& options,
                  const std::shared_ptr<const application::Graph>& graph);
    void add(Key key, Board board);

private:
    const Board* find(const Key& key) const;

    std::vector<std::pair<Key, Board>> boards_;
};

} // namespace maqueta::diagram
