#include "app/window/editing/subject_caption.h"

#include "app/window/editing/traffic_offer.h"
#include "application/graph.h"
#include "views/canvas/object_ids.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace maqueta::app {
namespace {

struct SubjectText {
    Q_DECLARE_TR_FUNCTIONS(SubjectText)
};

// The selected problem, else the first of the selected object, else the first of all.
views::Caption problemCaption(const std::vector<application::Problem>& problems,
                              const Part& selected) {
    const application::ObjectId object = views::idOf(selected.object),
                                to = views::idOf(selected.to);
    auto told = std::ranges::find_if(problems, [&](const auto& problem) {
        return problem.object == object &&
               (selected.kind == Part::Kind::Object || problem.target == to);
    });
    if (told == problems.end()) told = problems.begin();
    // The first clause is the essence.
    const QString says = views::sentenceText(told->message);
    const qsizetype pause = says.indexOf(QRegularExpression(QStringLiteral("[,:] ")));
    const qsizetype bold = pause < 0 ? says.size() : pause + 1;
    return {says.left(bold), says.mid(bold + 1), int(told - problems.begin()) + 1,
            int(problems.size())};
}

// The problems of the manifests can wait until its story is told, and it is repaired.
bool tellsOfFault(const views::Frame& frame) {
    const bool isOfFault = frame.story && (frame.story->goal == story::Goal::Fault ||
                                           frame.story->goal == story::Goal::Repair);
    return isOfFault && (frame.step || !frame.picture->faults.empty());
}

void tellOfTraffic(Display& display) {
    const views::Frame& frame = display.frame;
    if (frame.step) return;

    if (frame.picture->services.empty()) {
        if (!frame.picture->request.empty() || frame.picture->toldRecord()) return;
        display.tell({SubjectText::tr("There is no Service yet."),
                      SubjectText::tr("A Service gives pods one address.")});
        display.offer = hasWorkloads(display.frame) ? SubjectText::tr("Expose a workload…")
                                                    : SubjectText::tr("Create a Service");
        return;
    }

    if (frame.caption.welcomes)
        display.tell(
            {SubjectText::tr("How does a request find its way?"),
             SubjectText::tr("Send one to the open record, or drag a pod onto a Service.")});
    const application::Wire fix = fixOfBlockedRequest(frame);
    display.offer = fix ? views::sentenceText(fix.says) : SubjectText::tr("Send a request");
}

} // namespace

bool hasWorkloads(const views::Frame& frame) {
    return frame.application &&
           std::ranges::any_of(frame.application->nodes, [](const application::Node& node) {
               return node.as<application::Workload>() != nullptr;
           });
}

void tellOfSubject(cluster::Subject subject, const Moment& moment, const Part& selected,
                   Display& display) {
    if (moment.lesson.isLeft) return; // The class watches an experiment.
    const application::Graph* graph = moment.frame.application.get();
    if (subject == cluster::Subject::Traffic) return tellOfTraffic(display);
    if (subject != cluster::Subject::Application || !graph) return;
    if (!graph->problems.empty() && !tellsOfFault(moment.frame)) {
        display.tell(problemCaption(graph->problems, selected));
        display.counts = views::CaptionStrip::Counts::Problems;
    } else if (graph->nodes.empty() && !moment.frame.picture->toldRecord()) {
        display.tell({SubjectText::tr("This cluster is empty."),
                      SubjectText::tr("Its workers wait for pods.")});
    } else if (moment.frame.caption.welcomes) {
        display.tell({SubjectText::tr("This is how the application is built."),
                      SubjectText::tr(
                          "Click an object to edit it, or drag from its handle to connect it.")});
    }
}

} // namespace maqueta::app
