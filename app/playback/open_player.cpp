#include "app/playback/open_player.h"

#include "document/origin.h"

namespace maqueta::app {

void skipStartOfImport(document::Document& document) {
    constexpr std::int64_t mostNodes = 1000;
    constexpr sim::Time started{sim::seconds(30).ns};
    const history::Branch& main = document.journal.branches().front();
    const bool fresh =
        document.cursor == sim::Time{} && document.journal.nextNumber() == 1 && !main.left;
    if (document.origin && document.origin->nodes <= mostNodes && fresh) document.cursor = started;
}

std::unique_ptr<Player> openPlayer(document::Document document,
                                   const cluster::Configuration& configuration,
                                   const document::Progress& progress,
                                   std::optional<sim::Time> begin) {
    if (!begin && !document.handIn.is_null())
        if (const auto handIn = lessons::handInOf(document)) begin = handIn->turn;
    document.cursor = std::max(document.cursor, begin.value_or(sim::Time{}));
    auto replayed =
        document::replay(document, configuration, [&](sim::Duration done, sim::Duration all) {
            return progress(done, all * 2);
        });
    if (!replayed) return nullptr;
    bool wanted = true;
    auto player = std::make_unique<Player>(
        std::move(document), configuration, std::move(replayed->history),
        [&](sim::Duration done, sim::Duration all) {
            wanted = progress(all + done, all * 2);
            return wanted;
        },
        begin.value_or(sim::Time{}));
    return wanted ? std::move(player) : nullptr;
}

std::unique_ptr<Player> openAtOnce(document::Document document,
                                   const cluster::Configuration& configuration,
                                   const document::Progress& progress, sim::Duration longRun) {
    // The goals of an exercise and the steps of a recording refer to the past.
    const bool needsPast = !document.handIn.is_null() || !document.recording.is_null();
    auto preview = needsPast ? std::nullopt : document::Preview::of(document, longRun);
    if (!preview) return openPlayer(std::move(document), configuration, progress);
    bool wanted = true;
    auto player = std::make_unique<Player>(
        preview->document(), configuration, std::nullopt,
        [&](sim::Duration done, sim::Duration all) { return wanted = progress(done, all); });
    if (!wanted) return nullptr;
    player->awaitPast(std::make_unique<PastReplay>(document, configuration, *std::move(preview)));
    return player;
}

std::unique_ptr<Player> playerForExport(document::Document document,
                                        const cluster::Configuration& configuration,
                                        history::History run, bool fromLastAction,
                                        const document::Progress& progress) {
    run.seek(document.cursor);
    const bool hasAction = fromLastAction && run.actsDone() > 0;
    const sim::Time first = hasAction ? run.journal().pathAct(run.actsDone() - 1)->at : run.now();
    const sim::Time withMessages = run.quickMoment(first - history::HistoryOptions().trail);

    return std::make_unique<Player>(std::move(document), configuration, std::move(run), progress,
                                    sim::Time(), withMessages);
}

} // namespace maqueta::app
