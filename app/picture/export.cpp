// maqueta export: a picture of the cluster at a moment, without a window.
#include "api/view/manifests.h"
#include "app/cli/headless.h"
#include "app/console/commands.h"
#include "app/console/output.h"
#include "app/console/progress_line.h"
#include "app/input/manifests.h"
#include "app/picture/chart_file.h"
#include "app/picture/design.h"
#include "app/picture/export_options.h"
#include "app/picture/film_page.h"
#include "app/picture/offscreen_application.h"
#include "app/picture/picture_document.h"
#include "app/platform/files.h"
#include "app/playback/player.h"
#include "app/storage/spanish.h"
#include "application/graph_maker.h"
#include "base/strings.h"
#include "diagram/application/board.h"
#include "diagram/application/board_cache.h"
#include "document/manifests.h"
#include "document/own_text.h"
#include "picture/picture.h"
#include "views/canvas/hues.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/figure/unused_corrections.h"
#include "views/export/picture_export.h"
#include "views/export/sheets.h"
#include "views/export/slides.h"

#include <algorithm>
#include <cstdio>

namespace maqueta::app {
namespace {

constexpr sim::Duration usualRun = sim::minutes(5);

constexpr const char* help =
    R"(Usage: maqueta export [FILE] [--apply PATH]... [--script FILE] [--at 5m] --to OUT [OPTION]...

Draws a cluster at one moment of its run, or the application that its manifests describe:

  maqueta export --apply shop.yaml --subject application --to shop.svg

  FILE            a simulation file (.maqueta), or an exported picture that contains one. Without
                  FILE, the default cluster starts from power-on
  --apply PATH    deploy the manifests in a file, folder, chart or kustomization once every node is
                  Ready. They are all checked first. example:shop is a built-in example
  --script FILE   actions to perform and expectations to check, as for maqueta run
  --at LENGTH     how long to run before drawing, such as 90s or 5m (default: 5m; a FILE without
                  --apply or --script stays at its saved time)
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
                  or --view, the size of that part at 100 %)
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

For the application view only:

  --namespace NAME  draw only this namespace; can be repeated
  --group-by G      draw a frame for each value of the label G (default: for each namespace; on
                    several pages, by the app.kubernetes.io labels where there are few calls)
  --variant NAME    of several folders below --apply that define the same workloads, draw this one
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
stacked. The diagram is drawn even if the manifests lack a namespace, a ServiceAccount or a
CustomResourceDefinition. Without FILE, --script and --at, the run ends when all pods are ready, and
workers are added if the pods need them. If some still do not get ready, the manifests are drawn as
written. Old API versions, placeholders in images and charts in subfolders are adapted, with a
warning.

An .svg or .png can contain the whole simulation, so that Maqueta opens it again. It does by
default only if you brought no text but names: no manifests, notes, title or typed lines.

  --with-secrets   embed it in any case, also in an .html. Whoever gets the file can then read all
                   manifests with their Secrets and comments, notes, typed lines, files and logs
  --no-document    never embed it
  --with-document  treat an .html like an .svg

No display is needed. Exit status: 0 success, 1 failure, 2 wrong usage.
)";

void tellLines(const QString& lines) {
    if (!lines.isEmpty()) print(stderr, "%s\n", qPrintable(lines));
}

base::Status checkNamespaces(const views::Frame& frame, const views::PictureOptions& options) {
    if (!options.figure || !frame.figureApplication()) return {};
    QStringList known;
    for (const std::string& name : views::namespacesIn(*frame.figureApplication()))
        known << QString::fromStdString(name);
    for (const std::string& name : options.figure->namespaces)
        if (!known.contains(QString::fromStdString(name)))
            return base::Error{.message = "--namespace " + name + " has nothing to draw" +
                                          (known.isEmpty() ? "" : "; there is something in ") +
                                          known.join(QStringLiteral(", ")).toStdString()};
    return {};
}

// Says why --group-by gave no frame. It returns nothing when there is one.
QString whyNothingIsGrouped(const views::Frame& frame, const views::PictureOptions& options) {
    const std::string label = options.isPaperBoard() ? options.figure->groupBy.value_or("") : "";
    if (label.empty()) return {};
    const views::Frame still = views::figureFrame(frame, options);
    const diagram::Board board =
        diagram::boardOf(still.picture.get(), still.options(), still.application);
    if (std::ranges::any_of(board.units, [](const auto& unit) { return !unit.group.empty(); }))
        return {};
    const auto hasLabel = [&](const application::Node& node) {
        const auto* workload = node.as<application::Workload>();
        if (workload && workload->podLabels.contains(label)) return true;
        return node.labels.contains(label) &&
               (workload || node.as<application::Service>() || node.as<application::Router>());
    };
    return QString::fromStdString("--group-by " + label + " gives no frame, because " +
                                  (std::ranges::any_of(still.application->nodes, hasLabel)
                                       ? "no two workloads have the same value of this label."
                                       : "no workload, Service or Ingress has this label."));
}

void tellOfPicture(const views::Frame& frame, const ExportWish& wish) {
    tellLines(whyNothingIsGrouped(frame, wish.options));
    tellLines(views::unusedCorrectionsText(frame, wish.options));
    tellLines(views::leftOutText(frame, wish.options, wish.format));
    const views::Nature nature = views::infoOf(wish.format).nature;
    if (!wish.options.figure || nature != views::Nature::Drawn) return;
    tellLines(views::lostArrangementText(frame, wish.options));
    const views::Sheets sheets(frame, wish.options);
    tellLines(sheets.remark());
    if (sheets.wantsOverview()) tellLines("It does not fit one page. Try --detail overview.");
    if (wish.options.isPaperBoard() && sheets.wantsSplit())
        tellLines("Try --split, or draw less with --namespace or --side-file.");
    const auto& graph = frame.figureApplication();
    if (wish.options.isPaperBoard() && wish.options.figure->sideFile.calls.empty() && graph &&
        std::ranges::count(graph->edges, application::EdgeType::Calls, &application::Edge::type) ==
            0 &&
        std::ranges::count_if(graph->nodes, [](const auto& node) { return node.podLabels(); }) > 1)
        tellLines("The manifests have no address of a call. Add the calls that you know with "
                  "--side-file.");
}

void tellOfOwnText(views::Embedding embedding) {
    if (embedding == views::Embedding::UnlessOwnText)
        tellLines("The picture has no simulation, because that may hold your own text. "
                  "--with-secrets embeds all of it.");
    if (embedding == views::Embedding::Always)
        tellLines("The picture contains the whole simulation: manifests with their Secrets, notes, "
                  "typed lines, files and logs.");
}

views::ExportOutcome exportAsPage(Player& player, const views::ExportSource& source,
                                  const ExportWish& wish) {
    views::WebPage page = filmPage(player, wish.film, wish.options.subject);
    if (wish.format == views::PictureFormat::Pdf)
        return views::exportSlides(page, wish.options, wish.path, platform::replaceFile);

    page.theme = wish.theme;
    page.document = source.embedded(wish.options.embedding);
    return views::exportWebPage(page, wish.options, wish.path, platform::replaceFile);
}

void openWorker(Player& player, const ExportWish& wish) {
    if (wish.options.subject == cluster::Subject::Worker && !wish.only.empty())
        player.moments().setWorker(wish.only.front());
}

// Writes the file, and says on standard error what it lacks.
int writeExport(const views::ExportSource& source, ExportWish& wish,
                const document::Document& document) {
    auto only = partsCalled(wish.only, *source.frame.picture);
    if (!only) return complain(only.error(), workFailed);
    if (wish.options.subject != cluster::Subject::Worker) wish.options.only = *std::move(only);
    if (base::Status known = checkNamespaces(source.frame, wish.options); !known)
        return complain(known.error(), workFailed);
    if (const QString unused = views::unmatchedText(source.frame, wish.options, false);
        wish.strict && !unused.isEmpty())
        return complain(base::Error{.message = unused.toStdString()}, workFailed);
    if (wish.options.figure) wish.options.figure->boards = std::make_shared<diagram::BoardCache>();

    views::ExportOutcome outcome;
    if (wish.plays()) {
        const auto played = filmPlayer(document, wish.film);
        if (!played) return complain(played.error(), workFailed);
        openWorker(**played, wish);
        (*played)->moments().setScope(source.frame.picture->scope);
        outcome = views::infoOf(wish.format).pixels
                      ? exportFilm(**played, wish.options, wish.film, wish.format, wish.path)
                      : exportAsPage(**played, source, wish);
        if (isWithinStory((*played)->moment()->frame))
            tellLines(wish.film.wholeStory
                          ? "The action has no conclusion within 30 simulated minutes."
                          : "The animation ends before its story does. --film story runs to the "
                            "conclusion.");
    } else {
        outcome = views::exportPicture(source, wish.options, wish.format, wish.path,
                                       platform::replaceFile);
    }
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

// A player runs the cluster a second time, for the film that the frame belongs to.
base::Status addFrame(document::Document document, const HeadlessPlan& plan,
                      history::History history, views::ExportSource& source, ExportWish& wish) {
    ProgressLine line("preparing the picture");
    Player player(std::move(document), plan.configuration, std::move(history), std::ref(line));
    openWorker(player, wish);
    player.moments().setSubject(wish.options.subject);
    player.moments().setScope(scopeFor(wish, player.history().world()));
    source.frame = player.moment()->frame;
    if (wish.options.isPaperBoard()) putApplication(source, player.history());
    if (!wish.options.figure || wish.options.figure->kind != views::Figure::Storyboard) return {};
    const auto storyboard = storyboardOf(player.history(), source.frame);
    if (!storyboard) return storyboard.error();
    wish.options.figure->storyboard = *storyboard;
    if (*storyboard) return {};
    return base::Error{.message = "a storyboard needs an action before --at, such as one of "
                                  "--script, in a cluster of at most 100 machines"};
}

// The actions of a script may lie within an animation, so the run goes on to the last of them.
sim::Duration lengthToRun(const HeadlessPlan& plan, const ExportWish& wish, sim::Duration length) {
    if (!wish.plays()) return length;
    constexpr sim::Duration toAnswer = sim::seconds(5);
    for (const ScriptEntry& entry : plan.script.entries)
        length = std::max({length, entry.until(), entry.after + toAnswer});
    return length;
}

// One faulty file must not cost a whole repository its figure.
base::Status planDesign(HeadlessPlan& plan, const cluster::World& world, bool isRepository) {
    base::Warnings warnings = std::move(plan.review.warnings);
    plan.review =
        reviewOfDesign(std::move(plan.toDraw), world.storeRoot(), plan.document.settings.version);
    plan.objects = plan.review.objects();

    std::ranges::move(plan.review.warnings, std::back_inserter(warnings));
    if (isRepository && !plan.objects.empty())
        std::ranges::move(std::exchange(plan.review.refused, {}), std::back_inserter(warnings));
    plan.review.warnings = std::move(warnings);
    if (base::Status accepted = checkAccepted(plan.review); !accepted) return accepted;

    for (const manifest::ReviewedObject& object : plan.review.accepted)
        if (const api::ObjectId id = api::idOf(object.manifest.json); object.isStandIn())
            print(stderr,
                  "The manifests lack the %s %s. The diagram is drawn as if it were there.\n",
                  id.kind.c_str(), id.name.c_str());
    return {};
}

// A figure with state waits for its pods. It is drawn as written if the model cannot run them.
base::Status runDesign(history::History& history, const HeadlessPlan& plan,
                       views::FigureOptions& figure) {
    const sim::Time from = history.now();
    if (const auto run = runPlan(history, plan, sim::minutes(1)); !run) return run.error();
    while (!areAllAnswered(history, plan, from) && history.now() < from + usualRun)
        history.advance(history.now() + sim::minutes(1));
    if (!figure.state) return {};

    const std::size_t added = runUntilSettled(history).size();
    if (const QStringList waiting = waitingInModelOnly(history.world()); !waiting.isEmpty()) {
        figure.state = false;
        tellLines("The manifests are drawn as written, because some pods do not get ready in the "
                  "model:\n  " +
                  waiting.join("\n  "));
    } else if (added > 0) {
        tellLines(moreWorkersText(added));
        if (figure.detail == application::Detail::Full) figure.remarks << moreWorkersText(added);
    }
    return {};
}

// `length` is empty when the person has not said how long to run.
int exportRun(HeadlessPlan& plan, ExportWish& wish, std::optional<sim::Duration> length) {
    const bool scripted = !plan.script.file.empty();
    const bool isDesign = !plan.toDraw.empty() && plan.file.empty() && !scripted && !length;
    history::History history = beginHistory(plan).value();
    if (!plan.toDraw.empty()) {
        if (const auto planned = planDesign(plan, history.world(), wish.drawsFolder); !planned)
            return complain(planned.error(), workFailed);
        // An example of the program is a running cluster, as in the window.
        plan.review.isDesign = isDesign && !wish.options.figure->source.startsWith("example:");
        if (plan.file.empty()) plan.title = wish.options.figure->source.toStdString();
    }
    // What the model leaves out is no news in a figure that nothing runs in.
    const bool isAsWritten = isDesign && !wish.options.figure->state;
    isAsWritten ? printWarnings(plan.review.warnings) : tellReview(plan.review, history.world());

    const sim::Time from = history.now();
    std::vector<Checked> checks;
    std::optional<sim::Time> cursor;
    if (isDesign) {
        if (const auto run = runDesign(history, plan, *wish.options.figure); !run)
            return complain(run.error(), workFailed);
    } else if (plan.file.empty() || !plan.title.empty() || scripted || length) {
        auto run = runPlan(history, plan, lengthToRun(plan, wish, length.value_or(usualRun)));
        if (!run) return complain(run.error(), workFailed);
        checks = *std::move(run);
        if (!wish.film.wholeStory) cursor = from + length.value_or(usualRun);
    }

    const OffscreenApplication application(wish.language);
    document::Document document = plan.document;
    if (wish.options.isPaperBoard()) {
        document.figure = wish.options.figure->corrections();
        document.keepsFigureSettings = true;
    }
    document.journal = history.journal();
    document.cursor = std::min(history.now(), cursor.value_or(history.now()));
    views::ExportSource source = sourceOf(document, history, wish);
    tellOtherCourse(history);
    if (!isAsWritten) {
        tellApiWarnings(history, from);
        tellBrokenRules(history.world());
    }
    const base::Status answers =
        scripted ? checkAnswers(history, plan, from, "--at") : base::Status();
    const auto statusOfScript = [&] {
        const int status = complainOfChecks(checks, plan.script.file);
        return answers ? status : complain(answers.error(), workFailed);
    };

    if (wish.chart) {
        Player player(document, plan.configuration, std::move(history));
        const base::Status written = writeChart(*player.moment(), *wish.chart, wish);
        return written ? statusOfScript() : complain(written.error(), workFailed);
    }

    // Manifests alone have no notes, and their figure needs no film.
    if (isDesign) {
        source.frame.picture =
            std::make_shared<const cluster::Picture>(cluster::pictureOf(history.world()));
        putApplication(source, history);
    } else if (const auto added = addFrame(document, plan, std::move(history), source, wish);
               !added) {
        return complain(added.error(), workFailed);
    }
    // A picture's own name says nothing of the application in it.
    if (wish.options.isPaperBoard() && views::formatOfFile(QString::fromStdString(plan.file)))
        wish.options.figure->source = source.appliedNames;
    if (isDesign) source.frame.cast = views::castOf(*application::graphOf(plan.objects));
    if (const int status = writeExport(source, wish, document); status != success) return status;
    return statusOfScript();
}

// A side file replaces the document's corrections, and the options that are given replace its
// settings.
base::Status takeCorrections(const Arguments& arguments, const document::Document& document,
                             ExportWish& wish) {
    if (!wish.options.isPaperBoard()) return {};
    const auto side = wish.sideFile ? loadSideFile(*wish.sideFile) : document.figure;
    if (!side) return side.error();

    views::FigureOptions& figure = *wish.options.figure;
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
    input->variant = arguments->value("--variant").value_or("");
    auto plan = planHeadless({.file = file,
                              .manifests = arguments->values("--apply"),
                              .script = arguments->value("--script").value_or(""),
                              .seed = {},
                              .forDrawing = wish->options.isPaperBoard(),
                              .options = *input});
    if (!plan) return complain(plan.error(), workFailed);
    if (base::Status fits =
            plan->script.fitsInto(lengthToRun(*plan, *wish, length.value_or(usualRun)), "--at");
        !fits)
        return complain(fits.error(), workFailed);
    if (const base::Status read = takeCorrections(*arguments, plan->document, *wish); !read)
        return complain(read.error(), workFailed);
    return exportRun(*plan, *wish, length);
}

} // namespace maqueta::app
