// maqueta export: a picture of the cluster at a moment, without a window.
#include "app/console/commands.h"
#include "app/console/output.h"
#include "app/console/progress_line.h"
#include "app/picture/chart_file.h"
#include "app/picture/design.h"
#include "app/picture/export_remarks.h"
#include "app/picture/export_run.h"
#include "app/picture/film_page.h"
#include "app/picture/offscreen_application.h"
#include "app/picture/picture_document.h"
#include "app/platform/files.h"
#include "app/platform/process.h"
#include "app/playback/open_player.h"
#include "app/storage/spanish.h"
#include "diagram/application/board_cache.h"
#include "document/manifests.h"
#include "document/own_text.h"
#include "picture/picture.h"
#include "views/canvas/hues.h"
#include "views/export/figure/figure_words.h"
#include "views/export/figure/live_figure_layout.h"
#include "views/export/figure/unused_corrections.h"
#include "views/export/picture_export.h"
#include "views/export/slides.h"

#include <algorithm>
#include <cstdio>

namespace maqueta::app {
namespace {

constexpr const char* help =
    R"(Usage: maqueta export [FILE] [--apply PATH]... [--script FILE] [--at 5m] --to OUT [OPTION]...

Draws a cluster at one moment of its run, or the application that its manifests describe:

  maqueta export --apply shop.yaml --subject application --to shop.svg
  maqueta export --apply shop.yaml --subject application --lose worker --to shop.gif

  FILE            a simulation file (.maqueta), or an exported picture that contains one. Without
                  FILE, the default cluster starts from power-on
  --apply PATH    deploy the manifests in a file, folder, chart or kustomization once every node is
                  Ready. They are all checked first. example:shop is a built-in example
  --script FILE   actions to perform and expectations to check, as for maqueta run
  --at LENGTH     how long to run before drawing, such as 90s or 5m (default: 5m; a FILE without
                  --apply or --script stays at its saved time)
  --lose NAME     then cut the power of this machine. --lose worker takes the worker with the most
                  pods, monitors apart. A picture shows one minute later. An animation tells the
                  whole story. If a workload cannot recover without the machine, its power returns
                  after 8 minutes
  --variant NAME  of several folders, files or namespaces below --apply that define the same
                  workloads, or that hold different applications, take this one
  --no-search     do not search the files in the folders of --apply for calls
  --to OUT        the file to write. Its extension selects the format:
                    .svg        vector graphics
                    .pdf        vector graphics on pages, with selectable text
                    .png        a bitmap
                    .gif, .webm, .mp4
                                an animation that starts at that moment
                    .html       the animation as a web page, with one step for each caption
                    .drawio     editable shapes for draw.io, in the same layout
                    .mmd, .dot  source text for Mermaid and Graphviz
                    .json       the boxes, arrows and problems of the application
                    .yaml       the deployed objects, as manifests to apply again

Appearance (--subject and --only also apply to the text formats, except .yaml):

  --theme T       light or dark (default: light)
  --language L    en or es (default: en)
  --subject S     a view: control-plane (the default), workloads, traffic, application, store
                  (inside etcd) or worker (inside the one that --only names, or the first). Or a
                  figure: architecture (who talks to whom) or storyboard (the last action, in three
                  or four panels)
  --only NAME     draw only this machine or pod (NAMESPACE/NAME); can be repeated. If --subject
                  lacks a named machine, the control-plane view is used
  --view X,Y,W,H  draw only this rectangle, measured in pixels at 100 %
  --size WxH      the size in pixels (default: 1600x1000, or 960x600 for an animation; with --only
                  or --view, the size of that part at 100 %; a GIF of the application is as high
                  as its figure needs)
  --scale N       multiply the width and height of a bitmap by N, 1 to 4 (default: 1)
  --transparent   omit the background
  --no-legend     omit the legend of messages and symbols
  --no-caption    omit the caption under the diagram

Charts, as .svg, .pdf, .png or .csv (they accept --title, --theme and --language):

  --chart C       draw values over time: story (the last action, with its steps), run,
                  control-plane or autoscaler. For CPU and memory: cluster, Node/NAME or
                  KIND/NAMESPACE/NAME, such as Deployment/default/web

Animations:

  --film LENGTH   the length of the animation, up to 2m, or 60m for an .html (default: 8s)
  --film story    run from before the last action to its conclusion. A .pdf then has one slide for
                  each step
  --fps N         frames per second, up to 25 (default: 10)

An animation that would open on an action begins a moment before it. A script's actions may lie
after --at, within the animation.

An .html file is self-contained and prints as a worksheet. Its pictures have 1120x640 pixels. To
stay under 3 MB, some steps may reuse the previous picture. It accepts --title. Without --theme, it
follows the light or dark setting of the reader's system.

A print layout has a title, a legend, a footer and no text under 8 pt; as a .png it has 300 dpi.
The application and the two figures always use it. The other views use it when you give one of:

  --title TEXT    the title (default: the name of the file, the application or the view)
  --page P        a4 (the default: 170 mm wide, as tall as needed), a4-landscape (257 mm wide) or
                  slide (16:9, filled, without a footer, and without a title unless you give one)
  --no-title      omit the title
  --no-footer     omit the footer
  --page presented  the slide that presenting shows, with its caption and without buttons. A .png
                    has 3840x2160 pixels. The slides of --film story are made so

For the application's figure, which its animations and a lost worker's storyboard show too:

  --namespace NAME  draw only this namespace; can be repeated
  --group-by G      draw a frame for each value of the label G (default: for each namespace; on
                    several pages, by the app.kubernetes.io labels where there are few calls)
  --no-state        draw the manifests as written, without counts of ready pods
  --detail D        overview (names and calls), normal (the default: also ports and what is
                    unusual) or full (a card with every object)
  --split           use several pages, where one is too small. --detail full always does
  --no-problems     omit broken references, grey hints and the reasons why pods do not run
  --side-file FILE  correct the figure, in place of the corrections that FILE has. The export
                    dialog writes such a file, and so can you:
                      calls: [{from: web, to: api, label: REST}, {from: web, to: db, hide: true}]
                      groups: {Storage: [db, cache]}
                      hide: [load-test]
                      labels: {db: Catalogue}
                      roles: {events: queue}
  --strict          if a correction names an object that does not exist, write nothing and exit
                    with status 1. Otherwise it is only reported. Names under layout do not count

An application that is too large for its page loses its details, and then its groups are folded.
With --split, it gets an overview and one page for each group. In an .svg or .png, these are
stacked. Without FILE, --script and --at, the run ends when all pods are ready, and workers are
added if the pods need them. If some still do not get ready, or if there are over 300 workloads, the
manifests are drawn as written.

Every export adapts the manifests, with a warning: old API versions, placeholders, charts in
subfolders, and a missing namespace, ServiceAccount, CustomResourceDefinition or chart dependency.

An .svg or .png can contain the whole simulation, so that Maqueta opens it again. It does by
default only if you brought no text but names: no manifests, notes, title or typed lines.

  --with-secrets   embed it in any case, also in an .html. Whoever gets the file can then read all
                   manifests with their Secrets and comments, notes, typed lines, files and logs
  --no-document    never embed it
  --with-document  treat an .html like an .svg

No display is needed. Exit status: 0 success, 1 failure, 2 wrong usage.
)";

views::ExportOutcome exportAsPage(Player& player, const views::ExportSource& source,
                                  const ExportWish& wish) {
    views::WebPage page = filmPage(player, wish.film, wish.options.subject);
    if (wish.format == views::PictureFormat::Pdf)
        return views::exportSlides(page, wish.options, wish.path, platform::replaceFile);

    page.theme = wish.theme;
    page.document = source.embedded(wish.options.embedding);
    return views::exportWebPage(page, wish.options, wish.path, platform::replaceFile);
}

views::ExportOutcome exportPlayed(Player& player, const views::ExportSource& source,
                                  const ExportWish& wish) {
    const views::ExportOutcome outcome =
        views::infoOf(wish.format).pixels
            ? exportFilm(player, wish.options, wish.film, wish.format, wish.path)
            : exportAsPage(player, source, wish);
    if (isWithinStory(player.moment()->frame))
        tellLines(wish.film.wholeStory
                      ? "The action has no conclusion within 30 simulated minutes."
                      : "The animation ends before its story does. --film story runs to the "
                        "conclusion.");
    return outcome;
}

// Finds what was asked for and is not there.
base::Status checkWish(const views::Frame& frame, ExportWish& wish) {
    auto only = partsCalled(wish.only, *frame.picture);
    if (!only) return only.error();
    if (wish.options.subject != cluster::Subject::Worker) wish.options.only = *std::move(only);
    if (const QString why = views::whyEmpty(frame, wish.options); !why.isEmpty())
        return base::Error{.message = (wish.path + " is not written: " + why).toStdString()};
    if (!wish.applicationFigure()) return {};

    const views::PictureOptions still{.subject = cluster::Subject::Application,
                                      .figure = *wish.applicationFigure()};
    if (base::Status known = checkNamespaces(frame, still); !known) return known;

    const QString unused = views::unmatchedText(frame, still, false);
    if (wish.strict && !unused.isEmpty()) return base::Error{.message = unused.toStdString()};
    if (wish.options.liveFigure) tellLines(unused);
    return {};
}

// Writes the file, and says on standard error what it lacks. What plays needs the player.
int writeExport(const views::ExportSource& source, ExportWish& wish, Player* player) {
    if (const base::Status there = checkWish(source.frame, wish); !there)
        return complain(there.error(), workFailed);
    if (wish.options.figure) wish.options.figure->boards = std::make_shared<diagram::BoardCache>();
    views::fixLiveFigure(source.frame, wish.options, wish.format);
    if (wish.options.liveFigure && wish.film.title.isEmpty())
        wish.film.title =
            views::figureTitle(views::liveFigureFrame(source.frame, *wish.options.liveFigure,
                                                      views::LiveRoom::Document),
                               *wish.options.liveFigure);

    const views::ExportOutcome outcome =
        wish.plays() ? exportPlayed(*player, source, wish)
                     : views::exportPicture(source, wish.options, wish.format, wish.path,
                                            platform::replaceFile);
    if (outcome.kind == views::ExportOutcome::Kind::Failed)
        return complain(base::Error{.message = outcome.why.toStdString()}, workFailed);

    tellOfPicture(source.frame, wish);
    if (source.hasOwnText && outcome.why.isEmpty()) tellOfOwnText(wish.options.embedding);
    if (!outcome.why.isEmpty())
        complain(base::Error{.message = outcome.why.toStdString()}, success);
    return success;
}

views::ExportSource sourceOf(const document::Document& document, history::History& history,
                             const ExportWish& wish) {
    views::ExportSource source;
    if (views::infoOf(wish.format).nature == views::Nature::Objects) {
        manifest::ClusterYaml yaml = document::manifestsOf(history);
        source.objects = std::move(yaml.text);
        for (const std::string& object : yaml.leftOut)
            print(stderr, "Left out, because the picture did not contain its values: %s\n",
                  object.c_str());
    }

    // Save points take time, so they are made only for a picture that gets them.
    source.hasOwnText = document::holdsOwnText(document);
    const views::Embedding embedding = wish.options.embedding;
    if (embedding != views::Embedding::Never && !source.withholds(embedding)) {
        putDocument(source, document::kept(document, history, spanishPattern));
        source.document = document::withView(source.document, wish.options.subject);
    }
    return source;
}

// Pictures leave out the cluster's own pods, unless --only needs them.
cluster::PictureScope scopeFor(const ExportWish& wish, const cluster::World& world) {
    return {.system = !wish.only.empty() && !partsCalled(wish.only, cluster::pictureOf(world))};
}

// What a worker's fault does is best seen in the application. Any other is of the control plane.
bool harmsWorker(const views::Frame& frame) {
    const cluster::Beat& cause = frame.story->cause();
    const cluster::MachinePicture* machine =
        frame.picture->machine(cause.get(cluster::field::machine));
    return frame.story->goal == story::Goal::Fault && machine &&
           machine->spec.role == cluster::Role::Worker;
}

base::Status addStoryboard(Player& player, views::ExportSource& source, ExportWish& wish) {
    runToConclusion(player);
    source.frame = player.moment()->frame;
    const auto storyboard = storyboardOf(player.history(), source.frame);
    if (!storyboard) return storyboard.error();
    if (!*storyboard)
        return base::Error{.message = "a storyboard needs an action before --at, such as one of "
                                      "--script, in a cluster of at most 100 machines"};

    wish.options.figure->storyboard = *storyboard;
    if (!harmsWorker(source.frame)) wish.options.liveFigure.reset();
    return {};
}

// `end` is the run with all of its script. A live figure has the objects of its fuller end.
base::Status addFrame(Player& player, const history::History& end, views::ExportSource& source,
                      ExportWish& wish) {
    if (wish.options.subject == cluster::Subject::Worker && !wish.only.empty())
        player.moments().setWorker(wish.only.front());
    player.moments().setSubject(wish.options.subject);
    player.moments().setScope(scopeFor(wish, end.world()));
    source.frame = player.moment()->frame;

    if (wish.options.figure && wish.options.figure->kind == views::Figure::Storyboard)
        if (base::Status added = addStoryboard(player, source, wish); !added) return added;
    if (wish.plays())
        if (base::Status ran = runToFilmEnd(player, wish.film); !ran) return ran;
    if (!wish.applicationFigure()) return {};

    putApplication(source, player.history());
    if (!wish.plays()) return {};

    const auto first = source.frame.wholeApplication;
    putApplication(source, end);
    if (first->nodes.size() > source.frame.wholeApplication->nodes.size())
        source.frame.wholeApplication = first;
    return {};
}

int draw(const HeadlessPlan& plan, ExportRun& run, ExportWish& wish) {
    history::History& history = run.history;
    document::Document document = plan.document;
    if (wish.options.isPaperBoard()) {
        document.figure = wish.options.figure->corrections();
        document.keepsFigureSettings = true;
    }
    document.journal = history.journal();
    document.cursor = std::min(history.now(), run.cursor.value_or(history.now()));
    views::ExportSource source = sourceOf(document, history, wish);

    // Manifests have no notes, and neither they nor their figure need a film.
    const bool isOfManifests =
        !wish.chart && views::infoOf(wish.format).nature == views::Nature::Objects;
    if (run.isDesign || isOfManifests) {
        source.frame.picture =
            std::make_shared<const cluster::Picture>(cluster::pictureOf(history.world()));
        putApplication(source, history);
        source.frame.cast = views::castOf(*source.frame.wholeApplication);
        return writeExport(source, wish, nullptr);
    }

    std::unique_ptr<Player> player;
    {
        ProgressLine line("preparing the picture");
        player = playerForExport(std::move(document), plan.configuration, history,
                                 wish.film.wholeStory, std::ref(line));
    }
    if (wish.chart) {
        const base::Status written = writeChart(*player->moment(), *wish.chart, wish);
        return written ? success : complain(written.error(), workFailed);
    }

    if (const auto added = addFrame(*player, history, source, wish); !added)
        return complain(added.error(), workFailed);
    // A picture's own name says nothing of the application in it.
    if (wish.options.isPaperBoard() && views::formatOfFile(QString::fromStdString(plan.file)))
        wish.options.figure->source = source.appliedNames;
    return writeExport(source, wish, player.get());
}

int exportRun(HeadlessPlan& plan, ExportWish& wish, std::optional<sim::Duration> length) {
    const bool isScripted = !plan.script.file.empty();
    auto run = runForExport(plan, wish, length);
    if (!run) return complain(run.error(), workFailed);

    const OffscreenApplication application(wish.language);
    tellOtherCourse(run->history);
    if (!run->isAsWritten) {
        tellApiWarnings(run->history, run->from);
        tellBrokenRules(run->history.world());
    }
    const base::Status answers =
        isScripted ? checkAnswers(run->history, plan, run->from, "--at") : base::Status();
    if (const int status = draw(plan, *run, wish); status != success) return status;

    const int status = complainOfChecks(run->checks, plan.script.file);
    return answers ? status : complain(answers.error(), workFailed);
}

// A side file replaces the document's corrections, and the options that are given replace its
// settings.
base::Status takeCorrections(const Arguments& arguments, const document::Document& document,
                             ExportWish& wish) {
    if (!wish.applicationFigure()) return {};
    const auto side = wish.sideFile ? loadSideFile(*wish.sideFile) : document.figure;
    if (!side) return side.error();

    views::FigureOptions& figure = *wish.applicationFigure();
    const views::FigureOptions given = figure;
    figure.correctBy(*side);
    if (arguments.has("--title")) figure.title = given.title;
    if (arguments.has("--page")) figure.page = given.page;
    if (arguments.has("--detail")) figure.detail = given.detail;
    if (arguments.has("--namespace")) figure.namespaces = given.namespaces;
    figure.state = figure.state && given.state;
    figure.problems = figure.problems && given.problems;
    return {};
}

} // namespace

int exportCommand(const std::vector<std::string>& words) {
    // The options ask for the video module before there is an application that adds this path.
    QCoreApplication::addLibraryPath(
        QString::fromStdU16String(platform::ownProgram().parent_path().u16string()));

    auto arguments = exportArguments(words);
    if (!arguments) return complainUsage("export", arguments.error().message);
    if (arguments->has("--help")) return printHelpWithInput(help);
    if (arguments->positional().size() > 1)
        return complainUsage("export", "more than one FILE: " + arguments->positional()[1]);
    auto wish = exportWish(*arguments);
    if (!wish) return complainUsage("export", wish.error().message);
    const std::string file = arguments->positional().empty() ? "" : arguments->positional().front();
    std::optional<sim::Duration> length;
    if (const auto at = arguments->value("--at")) {
        const auto parsed = sim::parseDuration(*at);
        if (!parsed) return complainUsage("export", "--at: " + parsed.error().message);
        length = *parsed;
    }
    auto input = inputOptions(*arguments);
    if (!input) return complainUsage("export", input.error().message);
    input->skipTests = true;
    input->searches = !arguments->has("--no-search");
    input->variant = arguments->value("--variant").value_or("");
    auto plan = planHeadless({.file = file,
                              .manifests = arguments->values("--apply"),
                              .script = arguments->value("--script").value_or(""),
                              .seed = {},
                              .forDrawing = true,
                              .options = *input});
    if (!plan) return complain(plan.error(), workFailed);
    if (base::Status fits = plan->script.fitsInto(
            lengthToRun(*plan, *wish, length.value_or(usualExportRun)), "--at");
        !fits)
        return complain(fits.error(), workFailed);
    if (const base::Status read = takeCorrections(*arguments, plan->document, *wish); !read)
        return complain(read.error(), workFailed);
    return exportRun(*plan, *wish, length);
}

} // namespace maqueta::app
