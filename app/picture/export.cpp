// maqueta export: a picture of the cluster at a moment, without a window.
#include "app/cli/headless.h"
#include "app/console/commands.h"
#include "app/console/output.h"
#include "app/console/progress_line.h"
#include "app/input/manifests.h"
#include "app/picture/design.h"
#include "app/picture/export_options.h"
#include "app/picture/film_page.h"
#include "app/picture/offscreen_application.h"
#include "app/picture/picture_document.h"
#include "app/platform/files.h"
#include "app/playback/player.h"
#include "diagram/board/board.h"
#include "document/manifests.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/picture_export.h"
#include "views/export/sheets.h"

#include <algorithm>
#include <cstdio>

namespace maqueta::app {
namespace {

constexpr sim::Duration usualRun = sim::minutes(5);

constexpr const char* help =
    R"(Usage: maqueta export [FILE] [--apply PATH]... [--script FILE] [--at 5m] --to OUT [OPTION]...

Draws a cluster at a moment of its run, or the application that manifests describe:

  maqueta export --apply shop.yaml --subject application --to shop.svg

  FILE            a document (.maqueta), or a picture that holds one; without one, the default
                  cluster from power-on
  --apply PATH    deploy the manifests of a file, folder, chart or kustomization once every node is
                  Ready; they are all checked before anything runs. example:shop is built in
  --script FILE   acts to carry out, and what is expected, as for maqueta run
  --at LENGTH     how long to run before the picture is taken, such as 90s or 5m (5m; with a FILE
                  and nothing to apply or carry out: its own moment)
  --to OUT        where to write it; its ending says in which format:
                    .svg  shapes and text as they are, at any size
                    .pdf  the same on pages; its text can be selected
                    .png  pixels
                    .gif, .webm, .mp4
                                a film from that moment on
                    .html       that film as a web page, with a step for each sentence
                    .drawio     shapes to edit, each where it stands
                    .mmd, .dot  text that Mermaid and Graphviz draw
                    .json       the application: its boxes, arrows and problems
                    .yaml       what was deployed, as manifests to apply again

How it is drawn, where it is (--subject and --only: the text formats, too, but .yaml):

  --theme T       light or dark (light)
  --subject S     control-plane, workloads, traffic or application (control-plane)
  --only NAME     only this machine, or pod (NAMESPACE/NAME); may be given several times
  --view X,Y,W,H  only this part; at 100 %, one unit is one pixel
  --size WxH      in pixels (1600x1000, of a film 960x600; with --only and --view: as large as
                  that is at 100 %)
  --scale N       of pixels: N times as many pixels each way, 1 to 4 (1)
  --transparent   without a ground
  --no-legend     without the legend of tokens and signs
  --no-caption    without the sentence below

  --film LENGTH   how long the film plays, up to 2m; of an .html up to 60m (8s)
  --fps N         its pictures a second, up to 25 (10)

An .html needs nothing else, and prints as a worksheet. Its pictures have 1120x640 pixels. It keeps
under 3 MB: where they do not all fit, some steps keep the picture before. It takes --title, and
without --theme it is light or dark as the reader's system is:

  --language L    en or es (en)

A figure for a document has a title, a legend, a foot and no text under 8 pt; a .png has 300 dpi.
The application is always a figure. The other subjects are one with --title or --page:

  --title TEXT    its title (the namespace, the file or the subject)
  --page P        a4 (170 mm wide, as high as it needs), a4-landscape (257 mm) or slide (16:9) (a4)

The application alone:

  --namespace NAME  only this namespace; may be given several times
  --group-by G      frames for each namespace, or for each value of the label G (namespace)
  --no-state        the manifests as they are written: no run, no counts of ready pods

An application that is higher than its page becomes an overview and a page for each group; in an
.svg and a .png the pages stand one below the other. A namespace, an account or a definition that
the manifests lack does not stop the picture. Without FILE, --script and --at the run ends when all
pods are ready, and the cluster gets the workers that they need.

An .svg and a .png of a run hold the document, so that they can be opened again:

  --no-document   without it
  --with-document  an .html holds it, too; it does not otherwise, unless --with-secrets is given
  --with-secrets  with the values of Secrets. Without them, the picture has their names and keys,
                  and opens from its saved state

Needs no display. Exit status: 0 success, 1 the work failed, 2 wrong usage.
)";

const char* secretsNotice(bool withValues, const history::Journal& journal) {
    if (!withValues)
        return "The picture holds the names and keys of Secrets, and not their values; "
               "--with-secrets keeps them.";
    // A picture that was made of a picture cannot hold what that one had left out.
    const history::SavePoint* begin = journal.begin();
    if (begin && begin->reason == history::BeginReason::WithoutSecrets)
        return "The picture holds the values of Secrets, but for those that were left out before.";
    return "The picture holds the values of Secrets.";
}

void tellLines(const QString& lines) {
    if (!lines.isEmpty()) print(stderr, "%s\n", qPrintable(lines));
}

base::Status checkNamespaces(const views::Frame& frame, const views::PictureOptions& options) {
    if (!options.figure || !frame.application) return {};
    QStringList known;
    for (const std::string& name : views::namespacesIn(*frame.application))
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
    tellLines(views::leftOutText(frame, wish.options, wish.format));
    const views::Nature nature = views::infoOf(wish.format).nature;
    if (wish.options.figure && nature == views::Nature::Drawn)
        tellLines(views::Sheets(frame, wish.options).remark());
}

views::ExportOutcome exportAsPage(Player& player, const views::ExportSource& source,
                                  const ExportWish& wish) {
    views::WebPage page = filmPage(player, wish.film, wish.options.subject);
    page.theme = wish.theme;
    page.document = source.documentText(wish.options.secrets);
    return views::exportWebPage(page, wish.options, wish.path, platform::replaceFile);
}

// Writes the file, and says on standard error what it lacks. The document is that of the run,
// and is empty when nothing ran.
int writeExport(const views::ExportSource& source, ExportWish& wish,
                const document::Document& document) {
    auto only = partsCalled(wish.only, *source.frame.picture);
    if (!only) return complain(only.error(), workFailed);
    wish.options.only = *std::move(only);
    if (base::Status known = checkNamespaces(source.frame, wish.options); !known)
        return complain(known.error(), workFailed);
    views::ExportOutcome outcome;
    if (views::infoOf(wish.format).nature == views::Nature::Film) {
        const auto played = filmPlayer(document, wish.film);
        if (!played) return complain(played.error(), workFailed);
        outcome = wish.format == views::PictureFormat::Html
                      ? exportAsPage(**played, source, wish)
                      : exportFilm(**played, wish.options, wish.film, wish.format, wish.path);
    } else {
        outcome = views::exportPicture(source, wish.options, wish.format, wish.path,
                                       platform::replaceFile);
    }
    if (outcome.kind == views::ExportOutcome::Kind::Failed)
        return complain(base::Error{.message = outcome.why.toStdString()}, workFailed);
    tellOfPicture(source.frame, wish);
    if (!source.withoutSecrets.empty() && outcome.why.isEmpty())
        print(stderr, "%s\n", secretsNotice(wish.options.secrets, document.journal));
    if (!outcome.why.isEmpty())
        complain(base::Error{.message = outcome.why.toStdString()}, success);
    return success;
}

int exportAsWritten(HeadlessPlan& plan, ExportWish& wish) {
    const auto design = Design::of(plan, {});
    if (!design) return complain(design.error(), workFailed);
    printWarnings(plan.review.warnings);
    tellLines(design->remarks().join('\n'));
    const OffscreenApplication application;
    views::ExportSource source;
    source.frame.picture = std::make_shared<const cluster::Picture>();
    source.frame.application = design->written();
    return writeExport(source, wish, {});
}

views::ExportSource sourceOf(const document::Document& document, history::History& history,
                             const ExportWish& wish) {
    views::ExportSource source;
    if (views::infoOf(wish.format).nature == views::Nature::Objects) {
        manifest::ClusterYaml yaml = document::manifestsOf(history);
        source.objects = std::move(yaml.text);
        for (const std::string& object : yaml.leftOut)
            print(stderr, "Left out, because a picture did not hold its values: %s\n",
                  object.c_str());
    }
    if (wish.options.document && views::infoOf(wish.format).opens)
        putDocument(source, document::kept(document, history));
    return source;
}

// A player runs the cluster a second time, for the film that the frame belongs to.
views::Frame frameOfPlayer(document::Document document, const HeadlessPlan& plan,
                           history::History history) {
    ProgressLine line("preparing the picture");
    views::Frame frame =
        Player(std::move(document), plan.configuration, std::move(history), std::ref(line))
            .moment()
            ->frame;
    return frame;
}

// `length` is empty when the person has not said how long to run.
int exportRun(HeadlessPlan& plan, ExportWish& wish, std::optional<sim::Duration> length) {
    const bool scripted = !plan.script.file.empty();
    history::History history = beginHistory(plan).value();
    std::optional<Design> design;
    if (wish.options.isPaperBoard() && !plan.objects.empty()) {
        auto made = Design::of(plan, history.world().storeRoot());
        if (!made) return complain(made.error(), workFailed);
        design = *std::move(made);
        tellLines(design->remarks().join('\n'));
    }
    tellReview(plan.review, history.world());
    const sim::Time from = history.now();
    std::vector<Checked> checks;
    if (design && plan.file.empty() && !scripted && !length) {
        const auto added = runUntilSettled(history, plan);
        if (!added) return complain(added.error(), workFailed);
        if (*added > 0) wish.options.figure->remarks << moreWorkersText(*added);
        tellLines(wish.options.figure->remarks.join('\n'));
    } else if (plan.file.empty() || !plan.title.empty() || scripted || length) {
        auto run = runPlan(history, plan, length.value_or(usualRun));
        if (!run) return complain(run.error(), workFailed);
        checks = *std::move(run);
    }

    const OffscreenApplication application(wish.language);
    document::Document document = plan.document;
    document.journal = history.journal();
    document.cursor = history.now();
    views::ExportSource source = sourceOf(document, history, wish);
    tellOtherCourse(history);
    tellApiWarnings(history, from);
    tellBrokenRules(history.world());
    const base::Status answers = scripted ? checkAnswers(history, plan, from) : base::Status();
    const auto drawn = design ? design->graphIn(history.world().storeRoot(), scripted) : nullptr;
    // Manifests alone have no notes, and their figure needs no film.
    if (design && plan.file.empty())
        source.frame.picture = std::make_shared<const cluster::Picture>(history.world().picture());
    else
        source.frame = frameOfPlayer(document, plan, std::move(history));
    if (drawn) source.frame.application = drawn;
    if (const int status = writeExport(source, wish, document); status != success) return status;
    const int status = complainOfChecks(checks, plan.script.file);
    return answers ? status : complain(answers.error(), workFailed);
}

} // namespace

int exportCommand(const std::vector<std::string>& words) {
    auto arguments = exportArguments(words);
    if (!arguments) return complainUsage("export", arguments.error().message);
    if (arguments->has("--help")) return std::fputs(help, stdout), success;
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
    auto plan = planHeadless({.file = file,
                              .manifests = arguments->values("--apply"),
                              .script = arguments->value("--script").value_or(""),
                              .seed = {},
                              .partOfWhole = wish->options.isPaperBoard()});
    if (!plan) return complain(plan.error(), workFailed);
    if (base::Status fits = plan->script.fitsInto(length.value_or(usualRun), "--at"); !fits)
        return complain(fits.error(), workFailed);
    if (file.empty() && arguments->has("--no-state")) return exportAsWritten(*plan, *wish);
    return exportRun(*plan, *wish, length);
}

} // namespace maqueta::app
