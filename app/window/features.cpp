// The list of the window's features. Its order is that of the entries in a part's menu.
#include "app/window/actions/fault_acts.h"
#include "app/window/actions/machine_acts.h"
#include "app/window/actions/object_acts.h"
#include "app/window/actions/snapshot_acts.h"
#include "app/window/actions/traffic_acts.h"
#include "app/window/actions/workload_acts.h"
#include "app/window/clients/client_commands.h"
#include "app/window/containers/container_commands.h"
#include "app/window/containers/file_editors.h"
#include "app/window/course/browser/course_connections.h"
#include "app/window/course/code_panels.h"
#include "app/window/course/exercise/exercise_connections.h"
#include "app/window/course/recording/recording_connections.h"
#include "app/window/course/results/results_connections.h"
#include "app/window/editing/editor_connections.h"
#include "app/window/editing/remedy_offer.h"
#include "app/window/editing/view_offer.h"
#include "app/window/experiments/other_ways.h"
#include "app/window/experiments/placing_acts.h"
#include "app/window/experiments/visitors_gauge.h"
#include "app/window/figure/presented_figure.h"
#include "app/window/files/file_commands.h"
#include "app/window/frame/appearance.h"
#include "app/window/frame/search.h"
#include "app/window/frame/time_controls.h"
#include "app/window/guide/first_steps.h"
#include "app/window/guide/help.h"
#include "app/window/guide/what_happened.h"
#include "app/window/panels/chart_commands.h"
#include "app/window/whatif/whatif_connections.h"

namespace maqueta::app {

void addFeatures(Workspace& workspace) {
    new Appearance(workspace);
    new TimeControls(workspace);
    auto* objects = new ObjectActs(workspace);
    new EditorConnections(workspace, *objects);
    new RemedyOffer(workspace);
    new ViewOffer(workspace);
    new PresentedFigure(workspace);
    new FileCommands(workspace, *objects);
    new ClientCommands(workspace);
    new PlacingActs(workspace);
    new TrafficActs(workspace);
    new MachineActs(workspace, *objects);
    new FaultActs(workspace);
    new SnapshotActs(workspace);
    new WorkloadActs(workspace);
    new ContainerCommands(workspace);
    new FileEditors(workspace);
    auto* course = new CourseConnections(workspace);
    new CodePanels(workspace);
    new ExerciseConnections(workspace, *course);
    new RecordingConnections(workspace, *course);
    new ResultsConnections(workspace, *course);
    new WhatIfConnections(workspace);
    new ChartCommands(workspace);
    new Search(workspace);
    new FirstSteps(workspace);
    new VisitorsGauge(workspace);
    new OtherWays(workspace, *new WhatHappened(workspace));
    new Help(workspace);
}

} // namespace maqueta::app
