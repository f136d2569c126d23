// Plays a cluster like a film: a playhead with the parts that change and show what it plays. Owned
// by the session, used on its thread alone.
#pragma once

#include "app/playback/edits/actions.h"
#include "app/playback/past/past_replay.h"
#include "document/replay.h"

namespace maqueta::app {

class Player final : public Playhead {
    Q_DECLARE_TR_FUNCTIONS(Player)

public:
    // `replayed` is the document's history at its cursor, if the caller has it. A player whose
    // `progress` cancelled is of no use. Nothing before `begin` is shown or can be undone.
    // The run before `withMessages` is not run again: its film has only the history's beats.
    Player(document::Document document, cluster::Configuration configuration,
           std::optional<history::History> replayed = {}, const document::Progress& progress = {},
           sim::Time begin = {}, sim::Time withMessages = {});
    // Boots the cluster, applies the objects, if any, and goes on to a calm moment. The story
    // begins there, so nothing of it can be undone.
    Player(const document::Document& document, std::vector<base::Json> objects, std::string title,
           sim::Time calm, const std::optional<cluster::SetVisitors>& visitors = {});
    Q_DISABLE_COPY_MOVE(Player) // Its parts point at each other.

    DocumentEditor& editor() { return editor_; }
    Branches& branches() { return branches_; }
    LessonRun& lesson() { return lesson_; }
    MomentMaker& moments() { return moments_; }
    Actions& actions() { return actions_; }
    template <class Part>
    Part& part() {
        return std::get<Part&>(std::tie(static_cast<Playhead&>(*this), editor_, branches_, lesson_,
                                        moments_, actions_));
    }

    // Moves the picture on by that many milliseconds of wall time; false when nothing moved.
    bool tick(double wallMs) { return lesson_.work(moveOn(wallMs)); }
    Activity activity() const;
    std::shared_ptr<Moment> moment();

    // For a player of the document of `past->preview()`.
    void awaitPast(std::unique_ptr<PastReplay> past);
    bool awaitsPast() const { return past_ != nullptr; }
    int pastPercent() const { return past_ ? past_->percent() : 100; }
    // Works for one tick. Answers when the replay has taken the place of the preview.
    std::optional<Reply> replayPast();

    // Without save points: enough for this program, which runs the cluster again.
    document::Document document() const;
    // With save points, so that later versions can go on from it: what is saved for good.
    document::Document documentToKeep();
    std::optional<FailedCopy> failedCopy(std::size_t goal) const;

private:
    DocumentEditor editor_;
    Branches branches_{*this, editor_};
    LessonRun lesson_{*this, editor_, branches_};
    MomentMaker moments_{*this, editor_, branches_, lesson_};
    Actions actions_{*this, editor_, branches_, lesson_, moments_};
    std::unique_ptr<PastReplay> past_;
};

} // namespace maqueta::app
