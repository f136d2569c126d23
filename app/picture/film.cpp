#include "app/picture/film.h"

#include "app/platform/files.h"
#include "app/playback/open_player.h"
#include "diagram/figure/live_figure.h"
#include "machines/options.h"
#include "story/storyboard.h"
#include "views/export/film_writer.h"
#include "views/style/stock.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <cmath>

namespace maqueta::app {

using views::ExportOutcome;
using views::ExportText;

namespace {

constexpr sim::Duration stride = sim::seconds(10);
constexpr sim::Duration longestSearch = sim::minutes(120); // of a cluster in which nothing happens

constexpr sim::Duration beforeAction = sim::seconds(1);
constexpr double paceMs = 250, calmMs = 1500, conclusionMs = 4000;
constexpr sim::Duration longestToConclusion = sim::minutes(30);

// Returns the movie time at which the animation begins.
double calmBegin(Player& player, bool fromLastAction) {
    const auto [cursor, at] = player.displayed();
    const auto moment = player.moment();
    const auto& story = moment->frame.story;
    const history::UnknownPast& unknown = moment->unknownPast;
    if (!story || unknown.contains(*story->action)) return cursor;
    if (!fromLastAction && story->action->at != at) return cursor;
    return moment->frame.film->movieAt(std::max(story->action->at - beforeAction, unknown.until));
}

// Playback hurries through a calm second. Returns how long the first picture waits instead, in ms.
double holdBeforeAction(Player& player) {
    const auto [begin, at] = player.displayed();
    player.scrub(begin + calmMs);
    const auto moment = player.moment();
    const auto& story = moment->frame.story;
    if (!story || story->action->at <= at || story->action->at > at + beforeAction * 2) return 0;
    return std::max(0.0,
                    begin + calmMs -
                        moment->frame.film->movieOf(story->action->seq).value_or(begin + calmMs));
}

base::Status checkStory(const Moment& moment) {
    const auto& story = moment.frame.story;
    if (!story) return base::refusal({MAQUETA_TEXT("Refusals", "there is no action to tell")});
    if (moment.unknownPast.contains(*story->action)) return moment.unknownPast.refusal();
    return {};
}

bool isConcluded(const views::Frame& frame) {
    return frame.caption.outcome.value_or(story::Outcome::Open) != story::Outcome::Open;
}

bool isBeforeFirstStep(const views::Frame& frame) {
    return !frame.story || frame.story->isSetUp ||
           (frame.story->steps.empty() && !isConcluded(frame));
}

bool isLastConclusion(const views::Frame& frame, const FilmOptions& film) {
    return isConcluded(frame) && frame.story && frame.story->action->at >= film.laterAction;
}

// Returns the movie time of each `paceMs` of the film. Once its caption has been read, a story
// hurries through a wait that playback would show at about its true pace.
std::vector<double> pacedTimes(Player& player, const FilmOptions& film, double begin, double end) {
    constexpr double toReadMs = 4000, hurry = 10;
    std::vector<double> times{begin};
    views::Caption said;
    double saidForMs = 0;
    while (times.back() < end) {
        bool hurries = false;
        if (film.wholeStory) {
            player.scrub(times.back());
            const views::Caption now = player.moment()->frame.caption;
            saidForMs = std::exchange(said, now) == now ? saidForMs + paceMs : 0;

            const sim::Time at = player.displayed().at;
            player.scrub(times.back() + paceMs);
            const sim::Duration passes = player.displayed().at - at;
            hurries =
                saidForMs > toReadMs && passes > sim::milliseconds(50) && passes < sim::seconds(1);
        }
        times.push_back(times.back() + paceMs * (hurries ? hurry : 1));
    }
    return times;
}

// The same for the story of an application, which people watch in passing. A step stays long enough
// for its first sentence, and a conclusion for both.
std::vector<double> briskTimes(Player& player, double begin, double end) {
    constexpr double stepMs = 2500;
    const auto frameAt = [&](double movie) {
        player.scrub(movie);
        return player.moment()->frame;
    };

    std::vector<double> times{begin};
    while (times.back() < end) {
        const double from = times.back();
        const views::Frame first = frameAt(from);
        double to = std::min(from + paceMs, end);
        while (to < end && frameAt(to).caption.bold == first.caption.bold)
            to = std::min(to + paceMs, end);

        const bool concludes = isConcluded(first) && !isBeforeFirstStep(first);
        const double shownMs = concludes ? conclusionMs : std::min(to - from, stepMs);
        const int paces = int(std::ceil(shownMs / paceMs));
        for (int i = 1; i <= paces; ++i) times.push_back(std::lerp(from, to, double(i) / paces));
    }
    return times;
}

// What the model thinks of the manifests is no part of the application's story.
views::Caption openingOf(const FilmOptions& film, const views::Frame& frame) {
    const auto workers =
        std::ranges::count_if(frame.picture->machines, [](const cluster::MachinePicture& machine) {
            return machine.spec.servesPods();
        });
    return {.bold = film.title.isEmpty() ? ExportText::tr("Application") : film.title,
            .rest =
                workers == 1
                    ? ExportText::tr("It runs on one worker of a simulated cluster.")
                    : ExportText::tr("It runs on %1 workers of a simulated cluster.").arg(workers)};
}

// The figure knows nothing of a workload that it draws without state.
QString wellBeingOf(const diagram::Board& figure) {
    return figure.stateless.empty() ? ExportText::tr("All pods are up.")
                                    : ExportText::tr("The workloads that ran before are up.");
}

// Below a step it says what that means for the application, in place of why Kubernetes does it.
class ApplicationCaptions {
public:
    ApplicationCaptions(const FilmOptions& film, sim::Time begin) : film_(film), begin_(begin) {}

    // The frames must come in their order.
    views::Caption of(const views::Frame& frame, const diagram::Board& figure) {
        // An earlier action, such as a new worker, is no part of the film. A later one must not
        // open it again, or begin with step 1.
        if (isBeforeFirstStep(frame) || frame.story->action->at < begin_)
            return last_.bold.isEmpty() ? openingOf(film_, frame) : last_;

        last_ = frame.caption;
        if (frame.story->action->at < film_.laterAction)
            earlierSteps_ = std::max(earlierSteps_, last_.beat);
        else if (last_.beat > 0)
            last_.beat += earlierSteps_;

        const std::optional<base::Sentence> harm = diagram::harmIn(figure, *frame.picture);
        const QString state = harm ? views::sentenceText(*harm) : wellBeingOf(figure);
        if (!isConcluded(frame) || (harm && last_.outcome == story::Outcome::Met))
            last_.rest = state;

        // The story's own conclusion is about the machine that has returned, not the application.
        const bool hasReturned = film_.laterAction > sim::Time() && isLastConclusion(frame, film_);
        if (hasReturned && !harm)
            last_ = {.bold = ExportText::tr("The lost pods are back."),
                     .rest = state,
                     .outcome = story::Outcome::Met};
        return last_;
    }

private:
    const FilmOptions& film_;
    const sim::Time begin_;
    views::Caption last_;
    int earlierSteps_ = 0;
};

double movieTimeAt(const std::vector<double>& times, double filmMs) {
    const double place = std::max(0.0, filmMs / paceMs);
    const auto before = std::size_t(place);
    if (before + 1 >= times.size())
        return times.back() + filmMs - paceMs * double(times.size() - 1);
    return std::lerp(times[before], times[before + 1], place - double(before));
}

} // namespace

bool isWithinStory(const views::Frame& frame) {
    return frame.story && !frame.story->isSetUp && !isConcluded(frame);
}

double filmEnd(Player& player, const FilmOptions& film) {
    constexpr double step = 250;
    const auto [begin, at] = player.displayed();
    if (!film.wholeStory) return begin + film.seconds * 1000;

    double end = begin;
    for (bool isOver = false; !isOver && end < player.shown();) {
        end = std::min(end + step, player.shown());
        player.scrub(end);
        const views::Frame frame = player.moment()->frame;
        isOver = frame.picture->now > at + beforeAction && isLastConclusion(frame, film);
    }
    player.scrub(begin);
    return end;
}

base::Result<std::shared_ptr<const story::Storyboard>> storyboardOf(const history::History& history,
                                                                    const views::Frame& frame) {
    constexpr std::size_t mostMachines = 100;
    const std::shared_ptr<const story::Storyboard> none;
    if (!frame.story) return none;

    // A restore's first steps come before its action.
    const story::Story& story = *frame.story;
    const history::UnknownPast unknown = history.unknownPast();
    const bool hasUnknownStep =
        !story.steps.empty() && unknown.contains(*story.steps.front()->beat);
    if (unknown.contains(*story.action) || hasUnknownStep) return unknown.refusal();
    if (story.steps.empty() || frame.picture->machines.size() > mostMachines) return none;

    const auto pictureAt = [&](sim::Time at) {
        if (at >= frame.picture->now) return frame.picture;
        return std::make_shared<const cluster::Picture>(cluster::pictureOf(history.worldAt(at)));
    };
    return std::make_shared<const story::Storyboard>(
        story::storyboardOf(frame.story, frame.picture->now, pictureAt, frame.stories));
}

base::Status runToFilmEnd(Player& player, const FilmOptions& film, const std::atomic<bool>* stop) {
    const sim::Time at = player.displayed().at;
    if (const base::Status told = film.wholeStory ? checkStory(*player.moment()) : base::Status();
        !told)
        return told;

    const double begin = calmBegin(player, film.fromLastAction || film.wholeStory);
    const double end = begin + film.seconds * 1000;
    const sim::Time farthest = at + (film.wholeStory ? longestToConclusion : longestSearch);
    const auto needsMore = [&] {
        return film.wholeStory ? !isLastConclusion(player.moment()->frame, film)
                               : player.shown() < end;
    };
    for (sim::Time known = at; needsMore() && known < farthest && !(stop && *stop);) {
        known = known + stride;
        player.seek(known);
    }
    player.scrub(begin);
    return {};
}

void runToConclusion(Player& player) {
    const sim::Time farthest = player.displayed().at + longestToConclusion;
    for (sim::Time known = player.displayed().at;
         known < farthest && isWithinStory(player.moment()->frame);) {
        known = known + stride;
        player.seek(known);
    }
}

base::Result<std::unique_ptr<Player>>
filmPlayer(document::Document document, const FilmOptions& film, const std::atomic<bool>* stop) {
    auto configuration = document.settings.configuration();
    if (!configuration) return configuration.error();

    const auto wanted = [stop](sim::Duration, sim::Duration) { return !stop || !*stop; };
    auto replayed = document::replay(document, *configuration, wanted);
    if (!replayed) return std::unique_ptr<Player>();

    auto player = playerForExport(std::move(document), *configuration, std::move(replayed->history),
                                  film.fromLastAction || film.wholeStory, wanted);
    if (stop && *stop) return std::unique_ptr<Player>();
    if (const base::Status ran = runToFilmEnd(*player, film, stop); !ran) return ran.error();
    return stop && *stop ? std::unique_ptr<Player>() : std::move(player);
}

ExportOutcome exportFilm(Player& player, const views::PictureOptions& wanted,
                         const FilmOptions& film, views::PictureFormat format, const QString& path,
                         const views::Progress& progress) {
    using Kind = ExportOutcome::Kind;
    const auto failed = [&](const QString& why) {
        return ExportOutcome{Kind::Failed, ExportText::tr("%1 is not written: %2").arg(path, why)};
    };
    const auto [begin, firstMoment] = player.displayed();
    const double end = filmEnd(player, film), hold = holdBeforeAction(player);
    const bool tellsOfApplication = film.wholeStory && wanted.liveBoard;
    const std::vector<double> times =
        tellsOfApplication ? briskTimes(player, begin, end) : pacedTimes(player, film, begin, end);
    const double wholeMs =
        film.wholeStory ? hold + paceMs * double(times.size() - 1) + conclusionMs : end - begin;
    const double frameMs = std::max(1000.0, wholeMs / FilmOptions::longest) / film.framesPerSecond;

    player.moments().setSubject(wanted.subject);
    views::PictureOptions options = wanted;
    options.transparent = false;
    options.film = true;
    views::Stock stock;
    stock.pixelRatio = options.pixelRatio;
    options.stock = &stock;
    std::unique_ptr<views::FilmWriter> writer;
    QImage last;
    ApplicationCaptions captions(film, firstMoment);
    views::Transition transition;
    const int frames = std::max(1, int(std::lround(wholeMs / frameMs)));
    for (int i = 0; i < frames; ++i) {
        if (progress && !progress(double(i) / frames)) return {Kind::Cancelled};
        const double movie = movieTimeAt(times, i * frameMs - hold);
        player.scrub(std::min(movie, end));
        views::Frame frame = player.moment()->frame;
        if (tellsOfApplication) frame.caption = captions.of(frame, *options.liveBoard);
        frame.settled = movie > end;
        frame.isOfVideo = format != views::PictureFormat::Gif;
        if (options.size.isEmpty()) options.size = views::sizeOf(frame, options);
        if (!writer)
            if (const QString why = views::whyNoPixels(frame, options); !why.isEmpty())
                return failed(why);
        options.transition = {&transition, i * frameMs};
        if (const QImage image = views::renderImage(frame, options); !image.isNull()) last = image;
        if (!writer)
            writer = views::filmWriter(
                format, {.size = last.size(), .framesPerSecond = film.framesPerSecond});
        if (!writer || !writer->add(last))
            return failed(ExportText::tr("the animation could not be created"));
    }
    const QByteArray bytes = writer->finish();
    if (bytes.isEmpty()) return failed(ExportText::tr("the animation could not be created"));
    return views::writeFile(path, bytes, platform::replaceFile);
}

} // namespace maqueta::app
