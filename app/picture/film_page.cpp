#include "app/picture/film_page.h"

#include "app/playback/player.h"
#include "diagram/motion/pose.h"
#include "views/canvas/words.h"
#include "views/style/texts.h"

namespace maqueta::app {
namespace {

// A page has no room for more, and each frame holds a whole cluster until it is drawn.
constexpr std::size_t mostPagePictures = 300;

// Returns the movie times that get a picture: the start, the end, each step, each failed request,
// and the moment before each action, which still shows the previous conclusion.
std::vector<double> stepTimes(Player& player, double begin, double end) {
    player.scrub(end);
    const auto moment = player.moment();
    const diagram::MovieMap& film = *moment->frame.film;
    std::vector<double> times{begin, end};
    const auto add = [&](cluster::RecordSeq seq, double before) {
        if (const auto at = film.movieOf(seq); at && *at - before > begin && *at <= end)
            times.push_back(*at - before);
    };
    for (const auto& [seq, text] : *moment->captions) add(seq, 0);
    for (const cluster::Beat& beat : *moment->beats) {
        if (beat.action == beat.seq) add(beat.seq, 0.001);
        if (beat.kind == cluster::BeatKind::RequestAnswered && !beat.get(cluster::field::ok))
            add(beat.seq, 0);
    }
    std::ranges::sort(times);
    return times;
}

// The captions conclude only the story that was told last.
void addVerdicts(views::WebPage& page, const Moment& end, sim::Time begin) {
    QStringList verdicts;
    for (const JudgedAction& action : end.actions) {
        const QString& said = action.conclusion.bold;
        if (action.story->action->at >= begin)
            verdicts << action.title + ": " + (said.isEmpty() ? action.verdict + '.' : said);
    }
    if (verdicts.size() < 2 || page.steps.empty()) return;

    views::WebStep summary = page.steps.back();
    summary.bold = views::ExportText::tr("What happened");
    summary.rest = verdicts.join(QStringLiteral(" · "));
    page.steps.push_back(std::move(summary));
}

// A restore's story begins with the snapshot, long before its action.
std::vector<views::WebStep> stepsBeforeAction(Player& player, double end, sim::Time begin,
                                              cluster::Subject subject) {
    player.scrub(end);
    const auto last = player.moment();
    const std::shared_ptr<const story::Story> story = last->frame.story;
    if (!story || story->action->at < begin) return {};

    std::vector<views::WebStep> steps;
    int number = 0;
    for (const std::shared_ptr<const story::Step>& step : story->steps) {
        ++number;
        if (step->beat->seq >= story->action->seq) break;
        if (last->unknownPast.contains(*step->beat)) continue;

        const diagram::MovieMap& film = *last->frame.film;
        player.scrub(film.movieOf(step->beat->seq).value_or(film.movieAt(step->beat->at)));
        views::Frame frame = player.moment()->frame;
        frame.step = step;
        frame.caption = views::captionText(*step);
        frame.caption.beat = number;

        const views::Caption said = frame.caption;
        steps.push_back({.frame = std::move(frame),
                         .subject = subject,
                         .heading = views::clockLabel(step->beat->at),
                         .bold = said.bold,
                         .rest = said.rest});
    }
    return steps;
}

} // namespace

views::WebPage filmPage(Player& player, const FilmOptions& film, cluster::Subject subject,
                        const std::atomic<bool>* stop) {
    using views::ExportText;
    player.moments().setSubject(subject);
    const auto [begin, beginsAt] = player.displayed();
    const double end = std::min(filmEnd(player, film), player.shown());
    const std::vector<double> stops = stepTimes(player, begin, end);
    // No moment comes before an action at the very beginning of a run.
    const auto last = player.moment()->frame.story;
    const bool hasBefore = !last || last->action->at > beginsAt;
    views::WebPage page{.title = film.title.trimmed().isEmpty()
                                     ? ExportText::tr("A Kubernetes cluster")
                                     : film.title};
    if (film.wholeStory) page.steps = stepsBeforeAction(player, end, beginsAt, subject);
    const bool hasBegun = !page.steps.empty();

    for (std::size_t i = 0; i < stops.size() && !(stop && *stop); ++i) {
        player.scrub(stops[i]);
        views::Frame frame = player.moment()->frame;
        const QString clock = views::clockLabel(player.displayed().at);
        views::Caption said = frame.caption;
        const bool isBefore = !frame.story || frame.story->action->at <= beginsAt;
        if (hasBegun && isBefore) continue;
        if (film.wholeStory && hasBefore && isBefore && page.steps.size() < 2 &&
            i + 1 < stops.size())
            said = {ExportText::tr("Before the action"), {}};

        const bool repeats = !page.steps.empty() && page.steps.back().bold == said.bold &&
                             page.steps.back().rest == said.rest;
        if (repeats && (film.wholeStory || i + 1 < stops.size())) continue;
        if (repeats)
            said = {ExportText::tr("The animation ends at %1.").arg(clock), {}};
        else if (said.bold.isEmpty())
            said.bold = ExportText::tr("The animation begins at %1.").arg(clock);
        if (!views::isEvenlyKept(i, stops.size(), mostPagePictures)) frame = {};
        page.steps.push_back({.frame = std::move(frame),
                              .subject = subject,
                              .heading = clock,
                              .bold = said.bold,
                              .rest = said.rest});
    }
    addVerdicts(page, *player.moment(), beginsAt);
    return page;
}

} // namespace maqueta::app
