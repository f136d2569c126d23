#include "app/playback/action_commands.h"

#include "code/command.h"
#include "views/style/texts.h"

namespace maqueta::app {
namespace {

// A request of the terminal's kubectl has the last line that was typed before it.
const history::Act* commandedBy(const history::Journal& journal, std::uint64_t number) {
    const history::Act* act = journal.act(number);
    if (!act || !cluster::followsTypedLine(act->what)) return act;

    for (std::size_t i = journal.pathLength(); i-- > 0;)
        if (const history::Act* earlier = journal.pathAct(i);
            earlier->number < number && !code::typedLineOf(earlier->what).empty())
            return earlier;
    return nullptr;
}

QString lineOfAct(const history::Act* act, const api::ClusterView& objects) {
    return act ? views::toQString(code::typedLineOf(act->what) +
                                  code::commandOf(act->what, objects))
               : QString();
}

} // namespace

std::uint64_t ActionCommands::actOf(const story::Story& story) {
    return std::uint64_t(story.action->get(cluster::field::act).value_or(0));
}

QString ActionCommands::scriptOf(const history::History& history, std::uint64_t act) {
    const history::Act* done = commandedBy(history.journal(), act);
    if (!done) return {};

    const auto* typed = std::get_if<cluster::WriteToContainer>(&done->what);
    return views::toQString(typed ? typed->bytes
                                  : code::scriptOf(done->what, history.world().storeRoot()))
        .trimmed();
}

void ActionCommands::addTo(Moment& moment, const history::History& history) {
    const history::Journal& journal = history.journal();
    const api::ClusterView objects(history.world().storeRoot());
    for (JudgedAction& action : moment.actions) {
        const auto [line, isNew] = lines_.try_emplace(actOf(*action.story));
        if (isNew) line->second = lineOfAct(commandedBy(journal, line->first), objects);
        action.command = line->second;
    }

    // A restore's first steps come before its action.
    views::Frame& frame = moment.frame;
    if (!frame.step || !frame.story || frame.teaches) return;
    const auto first = std::ranges::find_if(frame.story->steps, [&](const auto& step) {
        return step->beat->seq >= frame.story->action->seq;
    });
    const bool tellsFirst =
        first != frame.story->steps.end() && ((*first)->beat == frame.step->beat || moment.hurried);
    if (const history::Act* act = tellsFirst ? journal.act(actOf(*frame.story)) : nullptr)
        frame.caption.command = views::toQString(code::commandOf(act->what, objects, false));
}

} // namespace maqueta::app
