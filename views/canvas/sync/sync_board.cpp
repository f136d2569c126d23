#include "views/canvas/application/board_items.h"
#include "views/canvas/control_plane/record_items.h"
#include "views/canvas/sync/scene_sync.h"

namespace maqueta::views {
namespace {

// One part may be shown several times, so its items are numbered.
template <class Item, class Things>
void onBoard(SceneSync& sync, const diagram::Board& board, const Things& things, QChar prefix) {
    QHash<QString, int> counts;
    for (std::size_t i = 0; i < things.size(); ++i) {
        const Part part = partOf(board, things[i]);
        const QString key = SceneSync::keyOf(part);
        sync.keep<Item>(prefix + QString::number(counts[key]++) + key, part)->setIndex(i);
    }
}

// A budget or a policy may be only a mark on its workload.
bool isNamedOn(const diagram::Board& board, const api::ObjectId& id) {
    // A name may have lost a prefix that others share.
    const auto hasName = [&](const diagram::Label& label) {
        return label.text.find(id.name.substr(id.name.rfind('-') + 1)) != std::string::npos;
    };
    return std::ranges::any_of(board.elements, [&](const diagram::Element& element) {
        return element.id.text() == id.text() && std::ranges::any_of(element.labels, hasName);
    });
}

} // namespace

void syncBoard(SceneSync& sync, const diagram::Board& board) {
    onBoard<ElementItem>(sync, board, board.elements, u'e');
    onBoard<ConnectorItem>(sync, board, board.connectors, u'c');

    const cluster::RecordPicture* told = sync.scene.picture().toldRecord();
    if (told && !isNamedOn(board, told->id)) {
        const QRectF seen = sync.scene.seen();
        sync.single<ToldRecordItem>("told record",
                                    {seen.x(), seen.y(), seen.width(), seen.height()});
    }

    const WorkerLine& line = sync.scene.workerLine();
    if (line.road.empty()) return;
    sync.single<WorkerRoadItem>("workers' road", line.road);
    for (const WorkerLine::Pill& pill : line.pills) {
        const Part part = sync.machinePart(pill.machine);
        auto* item = sync.keep<WorkerPillItem>(QStringLiteral("pill:") + part.machine, part);
        item->setMachine(pill.machine);
        item->place(pill.box);
        item->setZValue(static_cast<double>(Level::OnBridge));
    }
}

} // namespace maqueta::views
