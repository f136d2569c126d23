// This file joins what-ifs to the window.
#include "app/window/course/recording/recording_connections.h"
#include "app/window/main_window.h"
#include "app/window/whatif/whatif_connections.h"

namespace maqueta::app {

void MainWindow::connectWhatIfs() {
    whatIfs_ = new WhatIfConnections({this, &session_, &preferences_, files_, layout_, dock_, top_,
                                      palette_, canvas_, caption_, question_, timeline_},
                                     [this] { return recording_ && recording_->isRecording(); });
    connect(whatIfs_, &WhatIfConnections::began, this, [this] {
        if (!inspectorDocked_) closeInspector(); // The board needs the room.
        setSubject(cluster::Subject::Workloads);
    });
    connect(whatIfs_, &WhatIfConnections::partWanted, this, [this](const views::Part& part) {
        goToPart(part);
        inspector_->show();
    });
    // The part need not be in the picture that is still shown, and the session finds it by name.
    connect(whatIfs_, &WhatIfConnections::whyWanted, this, [this](const views::Part& part) {
        canvas_->select({});
        select({part});
        inspector_->showWhy();
        inspector_->show();
    });
}

} // namespace maqueta::app
