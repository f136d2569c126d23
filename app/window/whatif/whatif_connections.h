// Connects the panel "What if…" and the table of weak spots to the session's what-if service.
//
// An imported cluster opens the panel, and with at most 300 nodes also starts the search for weak
// spots. A zone's switch asks a what-if in an imported cluster, or while the panel is open.
// Otherwise it cuts the power, which a class wants to watch.
#pragma once

#include "app/session/whatif/whatif_service.h"
#include "app/window/feature.h"
#include "app/window/whatif/question_menu.h"
#include "views/canvas/part.h"
#include "views/whatif/whatif_state.h"

namespace maqueta::views {
struct ExportOutcome;
class FleetTool;
struct Frame;
class WeakSpotsPage;
class WhatIfPanel;
} // namespace maqueta::views

namespace maqueta::app {

class WhatIfConnections final : public Feature {
    Q_OBJECT

public:
    explicit WhatIfConnections(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    void prepare(const Moment& moment, Display& display) override;
    void setMoment(const Moment& moment) override;

private:
    bool isOpen() const;
    void togglePanel();
    void choose(const std::vector<QuestionMenu::Kind>& kinds, const QString& prompt);
    void chooseFit();
    void showWeakSpots();
    void toggleSide();
    void watch();
    void saveReport();
    void showWorkloads();
    void connectPanel();
    void connectPage();
    void showOpened();
    bool open(); // Refuses in an exercise, whose causes a what-if would give away.
    void close();
    bool needsAnswer();
    void ask(const whatif::Question& question);
    void askAlso(const whatif::Change& change);
    void askFitOfFile();
    void askFit(const whatif::Workload& workload, const std::vector<base::Json>& manifests = {});
    void loseColumn(const QString& label, const QString& value, const QStringList& machines);
    void tell(void (WhatIfEngine::*wish)());
    void withChoices(std::function<void(const whatif::Choices&)> then);
    void showYaml(const QString& title, const std::string& yaml, const QString& caveat);
    QString askPath(const QString& title, const QString& filter, const QString& name);
    void tellSaved(const views::ExportOutcome& outcome, const QString& path);
    void writeReport(const views::Frame& frame, const QString& path);

    WhatIfService& service_ = session().service<WhatIfService>();
    views::WhatIfPanel* panel_;
    views::WeakSpotsPage* page_;
    views::FleetTool* fleet_;
    QAction* key_;
    std::shared_ptr<const views::WhatIfState> state_ = std::make_shared<views::WhatIfState>();
};

} // namespace maqueta::app
