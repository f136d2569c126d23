// Offers the what-if questions that a cluster allows: a short list as a menu, a long one as a
// search.
#pragma once

#include "app/window/actions/action_registry.h"
#include "whatif/run.h"

namespace maqueta::app {

class QuestionMenu {
    Q_DECLARE_TR_FUNCTIONS(QuestionMenu)

public:
    enum class Kind : quint8 { LoseZone, LosePool, LoseNode, Drain, Upgrade, Scale, AddNodes };
    using Chosen = std::function<void(const whatif::Change&)>;

    QuestionMenu(whatif::Choices choices, Chosen chosen, QWidget* window);

    // `last` follows the questions. It may be null.
    void popUp(QPoint at, QAction* last) const;
    void search(const std::vector<Kind>& kinds, const QString& prompt) const;
    static void searchWorkloads(const whatif::Choices& choices, QWidget* window,
                                const std::function<void(const whatif::Workload&)>& chosen,
                                const std::function<void()>& fromFile);

private:
    std::vector<Findable> offers(Kind kind) const;
    Findable offer(const whatif::Change& change) const;
    Findable addNodesOffer(const whatif::Nodes& like) const;
    Findable scaleOffer(const whatif::Choices::Scalable& one) const;

    whatif::Choices choices_;
    Chosen chosen_;
    QWidget* window_;
};

} // namespace maqueta::app
