// The items of a scene, found by their place or by their part.
#pragma once

#include "diagram/layout/layout.h"
#include "diagram/notes/placed_note.h"
#include "views/canvas/items/item.h"
#include "views/canvas/progress.h"

#include <QHash>

#include <deque>

namespace maqueta::views {

class TileSheet;

class SceneItems {
public:
    explicit SceneItems(const CanvasScene& scene);
    ~SceneItems();
    Q_DISABLE_COPY_MOVE(SceneItems)

    // Replaces all items by those of the scene's layout. They point into that layout.
    void remake(const diagram::LayoutOptions& options);
    void followView(QPointF by);
    // Returns the drawing of those that touch `area`, or nothing if `progress` has ended it.
    std::optional<DrawnParts> draw(const QRectF& area, const Progress& progress) const;

    // The topmost part at a point of the scene; none on empty ground.
    Part partAt(QPointF at) const;
    // The same for what is dropped: a part is at least `least` units wide and high.
    Part dropPartAt(QPointF at, double least) const;
    // The machine whose power switch is there, or nothing.
    QString powerSwitchAt(QPointF at) const;
    QVector<Part> partsIn(const QRectF& area) const; // Only machines and pods.
    bool hasPartsBeyond(const QRectF& area) const;
    QVector<Part> walk() const; // In the order of Tab: as one reads.
    const Item* itemOf(const Part& part) const;
    std::span<const Item> all() const { return all_; }

    // The rest serves the functions of view_items.h. Items of one level are drawn in the order in
    // which they come.
    void add(Item item);
    // Adds an item that stands for no part, and may draw anywhere.
    void addLayer(const char* key, double level, std::function<void(Drawing&, const Item&)> draw,
                  Item::Question inFocus = {});
    // The same for one that moves by itself.
    void addMotion(const char* key, double level, std::function<void(Drawing&, const Item&)> draw);
    // All of a card lies above the cards before it, and those that were moved above the others.
    double levelOn(std::uint32_t machine, double level) const;
    std::span<const diagram::WorkerCard> keep(std::vector<diagram::WorkerCard> cards) {
        return cards_.emplace_back(std::move(cards));
    }
    Look look() const;

    const CanvasScene& scene;
    ItemUnits units; // Items get these when they are added.
    std::vector<diagram::PlacedNote> notes;
    const std::unique_ptr<TileSheet> tileSheet;

private:
    QVector<Part> walkBoard() const;

    std::vector<Item> all_;
    std::deque<std::vector<diagram::WorkerCard>> cards_; // Those that the layout does not have.
    mutable QHash<QString, const Item*> machines_; // There may be thousands. Filled on demand.
};

} // namespace maqueta::views
