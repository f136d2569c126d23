#include "app/window/whatif/question_menu.h"

#include "app/window/dialogs/find_action.h"
#include "app/window/dialogs/popover.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"
#include "views/style/trace_words.h"
#include "views/whatif/whatif_words.h"

namespace maqueta::app {
namespace {

constexpr std::size_t mostZonesAtTheTop = 4, mostInASubmenu = 14;
constexpr int mostReplicasAsked = 100'000, mostNodesAdded = 1000;

Findable workloadOffer(const whatif::Choices::Scalable& one, std::function<void()> run) {
    const QString kind = views::toQString(one.workload.kind);
    return {views::toQString(one.workload.ns + '/' + one.workload.name),
            kind + " · " + views::requestsText(one.each), std::move(run), kind};
}

void askHowMany(QWidget* window, const QString& title, const QString& label,
                std::array<int, 3> range, const std::function<void(int)>& chosen) {
    auto* form = new Popover(title, QuestionMenu::tr("Ask"), window);
    QSpinBox* number = form->addNumber(label, range[0], range[2], range[1]);
    form->onAccept([number, chosen] {
        number->interpretText();
        chosen(number->value());
    });
    form->openOver(*window);
}

} // namespace

QuestionMenu::QuestionMenu(whatif::Choices choices, Chosen chosen, QWidget* window)
    : choices_(std::move(choices)), chosen_(std::move(chosen)), window_(window) {}

Findable QuestionMenu::offer(const whatif::Change& change) const {
    return {views::sentenceText(whatif::sentenceOf(change)), {}, [chosen = chosen_, change] {
                chosen(change);
            }};
}

// The callback of each offer outlives this object, so it captures copies.
Findable QuestionMenu::addNodesOffer(const whatif::Nodes& like) const {
    const QString name =
        tr("More nodes like %1").arg(views::sentenceText(whatif::sentenceOf(like)));
    const auto ask = [chosen = chosen_, window = window_, name, like] {
        askHowMany(window, name, tr("Nodes"), {1, 1, mostNodesAdded}, [=](int count) {
            chosen(whatif::AddNodes{like, count});
        });
    };
    return {name, {}, ask};
}

Findable QuestionMenu::scaleOffer(const whatif::Choices::Scalable& one) const {
    return workloadOffer(one, [chosen = chosen_, window = window_, one] {
        askHowMany(window,
                   tr("Scale %1, which has %2 today")
                       .arg(views::toQString(one.workload.name), QString::number(one.replicas)),
                   tr("Replicas"),
                   {0, std::clamp(one.replicas, 1, mostReplicasAsked) * 2, mostReplicasAsked},
                   [=](int replicas) {
                       chosen(whatif::Scale{one.workload, replicas});
                   });
    });
}

std::vector<Findable> QuestionMenu::offers(Kind kind) const {
    std::vector<Findable> out;
    const auto each = [&](const char* key, const std::vector<std::string>& values, auto make) {
        for (const std::string& value : values) out.push_back(make(whatif::Nodes{key, value}));
    };
    const auto lose = [this](const whatif::Nodes& nodes) { return offer(whatif::Lose{nodes}); };
    const auto drain = [this](const whatif::Nodes& nodes) { return offer(whatif::Drain{nodes}); };
    const auto upgrade = [this](const whatif::Nodes& nodes) {
        return offer(whatif::Upgrade{nodes});
    };
    const auto add = [this](const whatif::Nodes& like) { return addNodesOffer(like); };

    switch (kind) {
    case Kind::LoseZone: each("zone", choices_.zones, lose); break;
    case Kind::LosePool: each("pool", choices_.pools, lose); break;
    case Kind::LoseNode: each("node", choices_.nodes, lose); break;
    case Kind::Drain:
        each("zone", choices_.zones, drain);
        each("pool", choices_.pools, drain);
        each("node", choices_.nodes, drain);
        break;
    case Kind::Upgrade:
        out.push_back(upgrade({}));
        each("pool", choices_.pools, upgrade);
        each("zone", choices_.zones, upgrade);
        break;
    case Kind::Scale:
        for (const whatif::Choices::Scalable& one : choices_.workloads)
            out.push_back(scaleOffer(one));
        break;
    case Kind::AddNodes:
        if (choices_.pools.empty())
            each("node", choices_.nodes, add);
        else
            each("pool", choices_.pools, add);
        break;
    }
    return out;
}

void QuestionMenu::popUp(QPoint at, QAction* last) const {
    auto* menu = new QMenu(window_);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    for (const auto& [kind, title] :
         {std::pair(Kind::LoseZone, tr("Lose a zone")),
          std::pair(Kind::LosePool, tr("Lose a pool")),
          std::pair(Kind::LoseNode, tr("Lose a node")), std::pair(Kind::Drain, tr("Drain nodes")),
          std::pair(Kind::Upgrade, tr("Upgrade node by node")),
          std::pair(Kind::Scale, tr("Scale a workload")),
          std::pair(Kind::AddNodes, tr("Add nodes"))}) {
        const std::vector<Findable> all = offers(kind);
        if (all.empty()) continue;
        if (all.size() > mostInASubmenu) {
            menu->addAction(title + "…", window_, [all, prompt = title, window = window_] {
                new FindAction(all, prompt, window);
            });
            continue;
        }
        const bool top = kind == Kind::LoseZone && all.size() <= mostZonesAtTheTop;
        QMenu* into = top ? menu : menu->addMenu(title);
        for (const Findable& one : all)
            into->addAction(views::menuAsIs(one.name), window_, one.run);
        if (top) menu->addSeparator();
    }
    if (last) {
        menu->addSeparator();
        menu->addAction(last);
    }
    menu->popup(at);
}

void QuestionMenu::search(const std::vector<Kind>& kinds, const QString& prompt) const {
    std::vector<Findable> all;
    for (const Kind kind : kinds) std::ranges::move(offers(kind), std::back_inserter(all));
    new FindAction(std::move(all), prompt, window_);
}

void QuestionMenu::searchWorkloads(const whatif::Choices& choices, QWidget* window,
                                   const std::function<void(const whatif::Workload&)>& chosen,
                                   const std::function<void()>& fromFile) {
    std::vector<Findable> all{{tr("A new pod from a file…"), {}, fromFile}};
    for (const whatif::Choices::Scalable& one : choices.workloads)
        all.push_back(workloadOffer(one, [chosen, workload = one.workload] { chosen(workload); }));
    new FindAction(std::move(all), tr("How many more pods of which workload fit?"), window);
}

} // namespace maqueta::app
