#include "app/window/frame/search.h"

#include "app/window/actions/acts.h"
#include "app/window/dialogs/find_action.h"
#include "app/window/dialogs/find_in_cluster.h"
#include "app/window/frame/selection.h"
#include "app/window/guide/manual_box.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "application/graph.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/words.h"
#include "views/palette/palette_entries.h"

namespace maqueta::app {

std::vector<Action> Search::actions() {
    return {{"find", tr("Search…"), {Qt::CTRL | Qt::Key_K}, [this] { open(); }}};
}

void Search::open() {
    std::vector<Findable> all = workspace_.registry->findables();
    addPaletteItems(all);
    const QSet<QString> listed = addParts(all);
    for (Feature* feature : workspace_.features)
        std::ranges::move(feature->findables(), std::back_inserter(all));
    auto* box =
        new FindAction(std::move(all), tr("Find an action, a name, or a label such as app=web"),
                       workspace_.window);
    box->setSource([this, listed](const QString& text) {
        const auto picture = workspace_.canvas->currentFrame().picture;
        const auto chosen = [this](const QVector<Part>& parts) { show(parts); };
        return picture ? findInCluster(*picture, text, listed, chosen) : std::vector<Findable>();
    });
    box->setFallback([this](const QString& text) {
        const auto open = [this, text] {
            new ManualBox(workspace_.preferences->language(), workspace_.window, text);
        };
        return Findable{tr("Search the manual for “%1”").arg(text.trimmed()), {}, open};
    });
}

void Search::addPaletteItems(std::vector<Findable>& all) {
    for (const views::PaletteGroup& group : views::paletteGroups())
        for (const views::PaletteEntry& entry : group.entries) {
            const bool object =
                std::holds_alternative<views::NewObject>(views::itemNamed(entry.item));
            const auto use = [this, object, item = entry.item] {
                workspace_.layout->showBoard();
                workspace_.canvas->setFocus();
                if (object || workspace_.selection->part())
                    return workspace_.acts->useOnSelection(item);
                workspace_.palette->arm(item);
            };
            // The menu Deploy has the kinds, too, but does not join them to the selection.
            const auto twin = std::ranges::find(all, entry.name, &Findable::name);
            const Findable line{entry.name, tr("in the palette"), use, entry.keywords};
            if (twin == all.end() || !object)
                all.push_back(line);
            else
                *twin = line;
        }
}

// A Service and its workload often have one name, so the kind is said and searched, too.
QSet<QString> Search::addParts(std::vector<Findable>& all) {
    QSet<QString> listed;
    const auto add = [&](const Part& part, const QString& where, Action::Run run) {
        listed.insert(findKeyOf(part));
        const QString& kind = part.object.kind;
        all.push_back({views::partName(part), kind.isEmpty() ? where : kind + " · " + where,
                       std::move(run), kind});
    };
    constexpr qsizetype mostParts = 300; // The source finds the nodes and pods of a larger picture.
    QVector<Part> parts = workspace_.canvas->parts();
    if (parts.size() > mostParts)
        parts.removeIf([](const Part& part) {
            return part.kind == Part::Kind::Machine || part.kind == Part::Kind::Pod;
        });
    for (const Part& part : std::as_const(parts))
        add(part, tr("on the diagram"), [this, part] { show({part}); });
    if (const auto graph = workspace_.canvas->currentFrame().application)
        for (const application::Node& node : graph->nodes)
            if (const Part part = views::partOf(node.id); !listed.contains(findKeyOf(part)))
                add(part, tr("in the cluster"), workspace_.layout->withBoard([this, part] {
                    workspace_.selection->goTo(part);
                }));
    return listed;
}

void Search::show(const QVector<Part>& parts) {
    views::CanvasView* canvas = workspace_.canvas;
    workspace_.layout->showBoard();
    canvas->setFocus();
    if (parts.size() != 1) return canvas->select(parts);
    workspace_.selection->goTo(parts.first());
    if (canvas->boxOf(parts.first()).isNull())
        workspace_.selection->showDetails(parts.first());
    else
        canvas->setFocusedPart(parts.first());
}

} // namespace maqueta::app
