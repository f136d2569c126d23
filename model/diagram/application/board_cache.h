// Caches the boards of one export: the whole application, its overview and its pages. The preview,
// the file and the remarks on it need the same boards, and each is laid out only once.
//
// Boards are told apart only by their Key, so another moment, level of detail or side file needs a
// new cache. The cache is not thread-safe, but a Task may run on any thread.
#pragma once

#include "diagram/application/board.h"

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

    // Called for each missing board. It must run the task and pass the result to add(), now or
    // later. Until then, boardOf() returns an empty board. Without a worker, boardOf() runs the
    // task itself.
    std::function<void(const Task&)> worker;

    Board boardOf(const cluster::Picture& picture, const LayoutOptions& options,
                  const std::shared_ptr<const application::Graph>& graph);
    void add(Key key, Board board);

private:
    const Board* find(const Key& key) const;

    std::vector<std::pair<Key, Board>> boards_;
};

} // namespace maqueta::diagram
