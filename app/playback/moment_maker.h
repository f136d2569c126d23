// Builds a Moment, the snapshot of a player's state that is handed to the window's thread.
#pragma once

#include "app/playback/action_commands.h"
#include "app/playback/lessons/lesson_run.h"
#include "app/playback/narrator.h"
#include "app/playback/shared_lists.h"
#include "app/playback/told_choice.h"
#include "app/playback/typed_records.h"
#include "application/graph_maker.h"
#include "picture/picture_maker.h"
#include "picture/store/store_picture_maker.h"
#include "story/ways.h"

#include <QCoreApplication>

namespace maqueta::app {

class MomentMaker {
    Q_DECLARE_TR_FUNCTIONS(Player)

public:
    MomentMaker(Playhead& playhead, DocumentEditor& editor, Branches& branches, LessonRun& lesson)
        : playhead_(playhead), editor_(editor), branches_(branches), run_(lesson) {}

    std::shared_ptr<Moment> moment();
    void setScope(const cluster::PictureScope& scope) { pictures_.setScope(scope); }
    // Chooses what the etcd view shows. Without a query, moments contain no data for that view
    // unless a lesson needs it.
    void setStoreQuery(std::optional<cluster::StoreQuery> query) { storeQuery_ = std::move(query); }
    // The same for the inside of a worker. An empty name stands for the first one.
    void setWorker(std::optional<std::string> name) { worker_ = std::move(name); }
    // Makes moments contain the data that an export of this view needs.
    void setSubject(cluster::Subject subject);
    cluster::Picture wholePicture() { return pictures_.makeWhole(history_.world()); }
    // Hides the traced request from the diagram, until the user rewinds to before that request.
    void closeRequest();
    void leaveRequest(); // Also passes over the rest of its story during a pause.
    void showRequests() { closedRequest_ = sim::Time::never(); }
    void languageChanged() {
        lists_.clearTranslations();
        narrator_.clearTranslations();
        editor_.edits().clearTranslations();
    }

private:
    bool isClosed(const cluster::RequestLeg& request) const;
    sim::Time trailBegin() const;
    void tell(Moment& moment);
    void addWorker(const Moment& moment, cluster::Picture& picture) const;
    void addStore(Moment& moment, cluster::Picture& picture);
    const diagram::Director::Told* addLeadIn(Moment& moment,
                                             const diagram::Director::Told* told) const;
    const diagram::Director::Told* addLeadInOfLesson(views::Frame& frame,
                                                     const diagram::Director::Told* told) const;
    views::LessonState lessonStateAt(const views::Frame& frame) const;
    void leaveOutComingSnapshot(cluster::Picture& picture) const;
    void addRefusal(views::Frame& frame);
    void addComparison(Moment& moment, sim::Time trail);
    void addWays(Moment& moment) const;
    static views::WayRow rowOfWay(const story::WaySummary& way);
    void calmCaption(Moment& moment) const;
    void addChoice(views::Frame& frame, const diagram::Director::Told& told);
    Narrator::Says says() const;
    static views::Caption welcomeCaption(const cluster::Picture& picture);
    views::Caption captionOf(const diagram::Director::Told* told) const;

    Playhead& playhead_;
    DocumentEditor& editor_;
    Branches& branches_;
    LessonRun& run_;
    const history::History& history_ = playhead_.history_;
    const Lookahead& lookahead_ = playhead_.lookahead_;
    const double& movie_ = playhead_.movie_;
    const std::optional<LessonShow>& lesson_ = playhead_.lesson_;
    sim::Time closedRequest_ = sim::Time::never(); // The start of the hidden request.
    cluster::PictureMaker pictures_;
    std::optional<cluster::StoreQuery> storeQuery_;
    std::optional<std::string> worker_;
    ActionCommands commands_;
    cluster::StorePictureMaker stores_;
    application::GraphMaker graphs_;
    SharedLists lists_;
    Narrator narrator_;
    ToldChoice choice_;
    TypedRecords typed_;
    std::uint64_t listsOfReshoot_ = 0;
};

} // namespace maqueta::app
