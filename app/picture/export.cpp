// maqueta export: a picture of the cluster at a moment, without a window.
#include "app/cli/headless.h"
#include "app/console/commands.h"
#include "app/console/output.h"
#include "app/console/progress_line.h"
#include "app/picture/export_options.h"
#include "app/picture/picture_document.h"
#include "app/platform/files.h"
#include "app/playback/player.h"
#include "manifest/cluster_objects.h"
#include "views/export/picture_export.h"

#include <QApplication>

#include <cstdio>

namespace maqueta::app {
namespace {

constexpr const char* help =
    R"(Usage: maqueta export [FILE] [--apply PATH]... [--script FILE] [--at 5m] --to OUT [OPTION]...

Draws a cluster at a moment of its run.

  FILE            a document (.maqueta), or a picture that holds one; without one, the default
                  cluster from power-on
  --apply PATH    deploy the manifests of a file or folder once every node is Ready;
                  they are all checked before anything runs. example:shop is built in
  --script FILE   acts to carry out, and what is expected, as for maqueta run
  --at LENGTH     how long to run before the picture is taken, such as 90s or 5m (5m; with a FILE
                  and nothing to apply or carry out: its own moment)
  --to OUT        where to write it; its ending says in which format:
                    .svg  shapes and text as they are, at any size
                    .pdf  the same on one page; its text can be selected
                    .png  pixels
                    .gif, .webm, .mp4
                                a film from that moment on
                    .drawio     shapes to edit, each where it stands
                    .mmd, .dot  text that Mermaid and Graphviz draw
                    .yaml       what was deployed, as manifests to apply again

How it is drawn, where it is (--subject and --only: the text formats, too, but .yaml):

  --theme T       light or dark (light)
  --subject S     control-plane, workloads or traffic (control-plane): what stands above the network
  --only NAME     only this machine, or pod (NAMESPACE/NAME); may be given several times
  --view X,Y,W,H  only this part; at 100 %, one unit is one pixel
  --size WxH      in pixels (1600x1000, of a film 960x600; with --only and --view: as large as
                  that is at 100 %)
  --scale N       of pixels: N times as many pixels each way, 1 to 4 (1)
  --transparent   without a ground
  --no-legend     without the legend of tokens and signs
  --no-caption    without the sentence below

  --film LENGTH   how long the film plays, up to 2m (8s)
  --fps N         its pictures a second, up to 25 (10)

An .svg and a .png hold the document, so that they can be opened again:

  --no-document   without it
  --with-secrets  with the values of Secrets. Without them, the picture has their names and keys,
                  and opens from its saved state

Needs no display. Exit status: 0 success, 1 the work failed, 2 wrong usage.
)";

// Qt says where it puts the files of a session when nobody told it; a picture needs none.
void withoutSessionNoise(QtMsgType type, const QMessageLogContext& context, const QString& text) {
    if (text.contains(QLatin1String("XDG_RUNTIME_DIR"))) return;
    print(stderr, "%s\n", qPrintable(qFormatLogMessage(type, context, text)));
}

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
    const auto at = arguments->value("--at");
    auto length = parseDuration(at.value_or("5m"));
    if (!length) return complainUsage("export", "--at: " + length.error().message);
    const HeadlessInput input{.file = file,
                              .manifests = arguments->values("--apply"),
                              .script = arguments->value("--script").value_or(""),
                              .seed = {}};
    auto plan = planHeadless(input);
    if (!plan) return complain(plan.error(), workFailed);
    if (base::Status fits = plan->script.fitsInto(*length, "--at"); !fits)
        return complain(fits.error(), workFailed);
    history::History history = beginHistory(*plan).value();
    tellReview(plan->review, history.world());
    const sim::Time from = history.now();
    const bool ownMoment = !file.empty() && input.manifests.empty() && input.script.empty() && !at;
    std::vector<Checked> checks;
    if (!ownMoment) {
        auto run = runPlan(history, *plan, *length);
        if (!run) return complain(run.error(), workFailed);
        checks = *std::move(run);
    }

    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
    qInstallMessageHandler(withoutSessionNoise);
    int argc = 1;
    char name[] = "maqueta";
    char* argv[] = {name, nullptr};
    QApplication application(argc, argv); // a scene needs it, though no window opens
    document::Document document = plan->document;
    document.journal = history.journal();
    document.cursor = history.now();
    std::optional<ProgressLine> filming(std::in_place, "preparing the picture");
    Player player(std::move(document), plan->configuration, std::move(history), std::ref(*filming));
    filming.reset();
    views::ExportSource source{.frame = player.moment()->frame};
    source.frame.invitation = {};
    if (views::infoOf(wish->format).nature == views::Nature::Objects) {
        manifest::ClusterYaml yaml = manifest::yamlToApply(player.history().world().storeRoot());
        source.objects = std::move(yaml.text);
        for (const std::string& object : yaml.leftOut)
            print(stderr, "Left out, because a picture did not hold its values: %s\n",
                  object.c_str());
    }
    if (wish->options.document && views::infoOf(wish->format).opens)
        putDocument(source, player.documentToKeep());
    tellOtherCourse(player.history());
    auto only = partsCalled(wish->only, *source.frame.picture);
    if (!only) return complain(only.error(), workFailed);
    wish->options.only = *std::move(only);
    const bool film = views::infoOf(wish->format).nature == views::Nature::Film;
    views::ExportOutcome outcome;
    if (film) {
        const auto played = filmPlayer(player.document(), wish->film);
        if (!played) return complain(played.error(), workFailed);
        outcome = exportFilm(**played, wish->options, wish->film, wish->format, wish->path);
    } else {
        outcome = views::exportPicture(source, wish->options, wish->format, wish->path,
                                       platform::replaceFile);
    }
    if (outcome.kind == views::ExportOutcome::Kind::Failed)
        return complain(base::Error{.message = outcome.why.toStdString()}, workFailed);
    if (const QString left = views::leftOutText(source.frame, wish->options, wish->format);
        !left.isEmpty())
        print(stderr, "%s\n", qPrintable(left));
    if (!source.withoutSecrets.empty() && outcome.why.isEmpty())
        print(stderr, "%s\n", secretsNotice(wish->options.secrets, player.history().journal()));
    if (!outcome.why.isEmpty())
        complain(base::Error{.message = outcome.why.toStdString()}, success);
    const int status = complainOfChecks(checks, plan->script.file);
    if (input.script.empty()) return status;
    if (base::Status answers = checkAnswers(player.history(), *plan, from); !answers)
        return complain(answers.error(), workFailed);
    return status;
}

} // namespace maqueta::app
