#include "app/picture/export_options.h"

#include "app/input/manifests.h"
#include "app/picture/chart_file.h"
#include "views/canvas/words.h"
#include "views/charts/chart_export.h"
#include "views/export/screen_sheet.h"

#include <QFileInfo>
#include <QStringList>

#include <algorithm>
#include <cmath>
#include <optional>

namespace maqueta::app {
namespace {

using base::Error;

constexpr int leastSide = 16;
constexpr int mostSide = 16'384;
constexpr double furthest = 1e6; // of a view, in units of the picture

std::optional<QSize> parseSize(const std::string& text) {
    const QStringList sides = QString::fromStdString(text).split('x');
    if (sides.size() != 2) return std::nullopt;
    bool wide = false, high = false;
    const QSize size(sides[0].toInt(&wide), sides[1].toInt(&high));
    const auto fits = [](int side) { return side >= leastSide && side <= mostSide; };
    if (!wide || !high || !fits(size.width()) || !fits(size.height())) return std::nullopt;
    return size;
}

std::optional<QRectF> parseView(const std::string& text) {
    const QStringList words = QString::fromStdString(text).split(',');
    if (words.size() != 4) return std::nullopt;
    double numbers[4] = {};
    for (int i = 0; i < 4; ++i) {
        bool good = false;
        numbers[i] = words[i].toDouble(&good);
        if (!good || !(std::abs(numbers[i]) <= furthest)) return std::nullopt;
    }
    const QRectF view(numbers[0], numbers[1], numbers[2], numbers[3]);
    return view.width() >= 1 && view.height() >= 1 ? std::optional(view) : std::nullopt;
}

const char* firstGiven(const Arguments& arguments, std::initializer_list<const char*> names) {
    for (const char* name : names)
        if (arguments.has(name)) return name;
    return nullptr;
}

bool isPresented(const Arguments& arguments) {
    return arguments.value("--page") == "presented";
}

// Returns why the other options do not go with the slide that presenting shows.
std::string whyNotPresented(const Arguments& arguments, const views::FormatInfo& info,
                            views::Figure kind) {
    if (kind != views::Figure::View)
        return "--page presented shows a view of the window, and this --subject is a figure";
    if (info.nature == views::Nature::Outline)
        return "--page presented does not apply to a ." + std::string(info.name) + " file";

    const char* other =
        firstGiven(arguments, {"--title", "--size", "--only", "--view", "--no-state", "--split"});
    return other ? std::string(other) + " cannot be used with --page presented: it is the "
                                        "window's own slide, with its caption"
                 : std::string();
}

// An option that is given and means nothing to the format; null = there is none.
const char* uselessFor(const views::FormatInfo& info, const Arguments& arguments) {
    const auto given = [&](std::initializer_list<const char*> names) {
        return firstGiven(arguments, names);
    };
    const bool film = info.nature == views::Nature::Film;
    const bool isSlides = film && info.format == views::PictureFormat::Pdf;
    if (isSlides)
        if (const char* name = given({"--fps", "--size"})) return name;
    if (arguments.has("--page") && (film || info.nature == views::Nature::Objects) &&
        !(isSlides && isPresented(arguments)))
        return "--page";
    if (info.format == views::PictureFormat::Html)
        return given({"--fps", "--page", "--no-state", "--transparent", "--no-caption",
                      "--no-title", "--no-footer", "--split"});
    if (const char* name = given({"--with-document"})) return name;
    if (!film)
        if (const char* name = given({"--film", "--fps"})) return name;
    if (film || info.nature == views::Nature::Objects)
        if (const char* name =
                given({"--title", "--no-state", "--no-title", "--no-footer", "--split"}))
            return name;
    if (film && arguments.has("--transparent")) return "--transparent";
    if (!info.opens)
        if (const char* name = given({"--no-document", "--with-secrets"})) return name;
    if (info.nature == views::Nature::Drawn || film) return nullptr;
    if (const char* name = given({"--theme", "--size", "--scale", "--view", "--transparent",
                                  "--no-legend", "--no-caption"}))
        return name;
    return info.nature == views::Nature::Objects ? given({"--only", "--subject"}) : nullptr;
}

// The foot of a figure names its files without their folders, and in no particular order of theirs.
QString sourceText(const Arguments& arguments) {
    constexpr qsizetype mostNamed = 3;
    QStringList names;
    for (const auto& paths : {arguments.positional(), arguments.values("--apply")})
        for (const std::string& path : paths) names << QString::fromStdString(inputName(path));
    names.sort();
    return names.size() > mostNamed ? QStringLiteral("%1 files").arg(names.size())
                                    : names.join(QStringLiteral(", "));
}

// Returns why the options of a figure do not go with the others, or nothing when they do.
std::string whyNoFigure(const Arguments& arguments, const views::FormatInfo& info, bool application,
                        views::Figure kind) {
    if (!application && kind != views::Figure::Storyboard)
        if (const char* name = firstGiven(arguments, {"--namespace", "--group-by", "--detail",
                                                      "--no-problems", "--side-file", "--strict"}))
            return std::string(name) + " needs --subject application";
    if (isPresented(arguments)) return whyNotPresented(arguments, info, kind);
    if (kind != views::Figure::View && info.nature != views::Nature::Drawn &&
        (info.nature != views::Nature::Outline ||
         (kind == views::Figure::Storyboard && info.format != views::PictureFormat::DrawIo)))
        return "this --subject is a still figure, so it cannot be a ." + std::string(info.name) +
               " file";
    if (kind == views::Figure::Storyboard && arguments.value("--page") == "slide")
        return "a storyboard is a handout, and its panels have no room on a slide";
    if (info.format == views::PictureFormat::Html) return {};
    if (!application) {
        if (info.format == views::PictureFormat::Json)
            return "a .json file describes the application, so it needs --subject application";
        if (const char* name = firstGiven(arguments, {"--no-state", "--split"}))
            return std::string(name) + " needs --subject application";
    }
    const char* cause =
        application && info.nature != views::Nature::Film ? "--subject application"
        : kind != views::Figure::View
            ? "this --subject"
            : firstGiven(arguments, {"--title", "--page", "--no-title", "--no-footer"});
    if (!cause) return {};
    const auto against = [&](const char* name, const char* because) {
        return std::string(name) + " cannot be used with " + cause + ": " + because;
    };
    if (arguments.has("--size")) return against("--size", "--page sets the size of a print layout");
    if (const char* name = firstGiven(arguments, {"--only", "--view"}))
        return against(name, "a print layout shows the whole view");
    if (arguments.has("--no-caption"))
        return against("--no-caption", "a print layout has no caption");
    if (const char* name = firstGiven(arguments, {"--at", "--script", "--lose"});
        name && arguments.has("--no-state"))
        return std::string(name) + " cannot be used with --no-state: the figure has no state";
    return {};
}

base::Result<views::FigureOptions> figureWish(const Arguments& arguments) {
    const std::string name =
        isPresented(arguments) ? "a4" : arguments.value("--page").value_or("a4");
    const auto& pages = views::figurePageTable;
    const auto* page =
        std::ranges::find_if(pages, [&](const views::PageInfo& each) { return each.name == name; });
    if (page == pages.end())
        return Error{.message = "--page is a4, a4-landscape or slide, or else presented, not \"" +
                                name + "\""};
    views::FigureOptions figure{.page = page->page,
                                .title = views::toQString(arguments.value("--title").value_or("")),
                                .source = sourceText(arguments),
                                .namespaces = arguments.values("--namespace"),
                                .groupBy = arguments.value("--group-by"),
                                .state = !arguments.has("--no-state")};
    const std::string detail = arguments.value("--detail").value_or("normal");
    const qsizetype level =
        QStringList{"overview", "normal", "full"}.indexOf(views::toQString(detail));
    if (level < 0)
        return Error{.message = "--detail is overview, normal or full, not \"" + detail + "\""};
    figure.detail = static_cast<application::Detail>(level);
    figure.titled = !arguments.has("--no-title") && arguments.value("--title") != "";
    figure.foot = !arguments.has("--no-footer");
    figure.split = arguments.has("--split");
    figure.problems = !arguments.has("--no-problems");
    if (figure.groupBy == "")
        return Error{.message = "--group-by is namespace, or the key of a label"};
    if (figure.groupBy == "namespace") figure.groupBy = "";
    return figure;
}

// What moves shows the application as its figure does. So may a storyboard.
base::Status addLiveFigure(const Arguments& arguments, ExportWish& wish) {
    views::PictureOptions& options = wish.options;
    const bool isOfScreen = options.subject == cluster::Subject::Application && !options.figure &&
                            !firstGiven(arguments, {"--only", "--view"});
    if (!isOfScreen && arguments.value("--subject") != "storyboard") return {};

    auto figure = figureWish(arguments);
    if (!figure) return figure.error();
    options.liveFigure = *std::move(figure);
    options.film = isOfScreen && wish.plays() && views::infoOf(wish.format).pixels;
    return {};
}

views::Embedding embeddingOf(const Arguments& arguments, const views::FormatInfo& info) {
    using enum views::Embedding;
    if (!info.opens || arguments.has("--no-document")) return Never;
    if (arguments.has("--with-secrets")) return Always;

    const bool isWebPage = info.format == views::PictureFormat::Html;
    return isWebPage && !arguments.has("--with-document") ? Never : UnlessOwnText;
}

base::Status readThemeAndLanguage(const Arguments& arguments, ExportWish& wish) {
    const std::string theme = arguments.value("--theme").value_or("light");
    if (theme != "light" && theme != "dark")
        return Error{.message = "--theme is light or dark, not \"" + theme + "\""};
    wish.options.theme = theme == "dark" ? views::Theme::Dark : views::Theme::Light;
    if (arguments.has("--theme")) wish.theme = wish.options.theme;

    wish.language = arguments.value("--language").value_or("en");
    if (wish.language != "en" && wish.language != "es")
        return Error{.message = "--language is en or es, not \"" + wish.language + "\""};
    return {};
}

base::Result<ExportWish> chartWish(const Arguments& arguments, ExportWish wish) {
    if (views::chartEndingOf(wish.path).isEmpty())
        return Error{.message = "with --chart, --to must end in .svg, .pdf, .png or .csv"};
    const char* useless =
        firstGiven(arguments, {"--subject",   "--page",        "--no-title",      "--no-footer",
                               "--split",     "--namespace",   "--group-by",      "--no-state",
                               "--detail",    "--no-problems", "--side-file",     "--size",
                               "--scale",     "--only",        "--view",          "--transparent",
                               "--no-legend", "--no-caption",  "--with-document", "--with-secrets",
                               "--film",      "--fps",         "--strict"});
    if (useless) return Error{.message = std::string(useless) + " cannot be used with --chart"};

    const auto choice = chartNamed(arguments.value("--chart").value_or(""));
    if (!choice) return choice.error();
    if (const base::Status read = readThemeAndLanguage(arguments, wish); !read) return read.error();

    wish.chart = *choice;
    wish.chartTitle = views::toQString(arguments.value("--title").value_or(""));
    wish.options.embedding = views::Embedding::Never;
    return wish;
}

} // namespace

base::Result<Arguments> exportArguments(const std::vector<std::string>& words) {
    return Arguments::parse(words,
                            {inputOption("--apply"),
                             inputOption("--script"),
                             {"--at"},
                             outputOption("--to"),
                             {"--theme"},
                             {"--subject"},
                             {"--chart"},
                             {"--title"},
                             {"--page"},
                             {"--no-title", false},
                             {"--no-footer", false},
                             {"--split", false},
                             {"--namespace"},
                             {"--group-by"},
                             {"--no-state", false},
                             {"--detail"},
                             {"--no-problems", false},
                             inputOption("--side-file"),
                             {"--variant"},
                             {"--strict", false},
                             {"--no-search", false},
                             {"--lose"},
                             {"--size"},
                             {"--scale"},
                             {"--only"},
                             {"--view"},
                             {"--transparent", false},
                             {"--no-legend", false},
                             {"--no-caption", false},
                             {"--no-document", false},
                             {"--with-document", false},
                             {"--with-secrets", false},
                             {"--language"},
                             {"--film"},
                             {"--fps"},
                             {"--help", false}},
                            inputFlags);
}

base::Result<ExportWish> exportWish(const Arguments& arguments) {
    ExportWish wish;
    const auto to = arguments.value("--to");
    if (!to) return Error{.message = "--to is missing: name the file to write"};
    wish.path = QString::fromStdString(*to);
    if (arguments.has("--variant") && arguments.values("--apply").empty())
        return Error{.message = "--variant chooses among the folders of --apply"};
    wish.lose = arguments.value("--lose");
    wish.drawsFolder =
        std::ranges::any_of(arguments.values("--apply"), [](const std::string& path) {
            return QFileInfo(QString::fromStdString(path)).isDir();
        });
    if (arguments.has("--chart")) return chartWish(arguments, std::move(wish));
    if (views::chartEndingOf(wish.path) == "csv")
        return Error{.message = "a .csv file has the values of a chart, so it needs --chart"};

    const views::FormatInfo* info = views::formatOfFile(wish.path);
    if (!info)
        return Error{.message = "--to must end in " + views::endingsText().toStdString() +
                                ", not \"" + *to + "\""};
    wish.format = info->format;

    // Slides take the options of an animation.
    const bool isSlides = wish.format == views::PictureFormat::Pdf &&
                          arguments.value("--subject") != "storyboard" &&
                          !firstGiven(arguments, {"--page", "--split", "--at"});
    const bool tellsLoss =
        wish.lose && !arguments.has("--film") && (info->nature == views::Nature::Film || isSlides);
    wish.film.wholeStory = tellsLoss || arguments.value("--film") == "story";
    views::FormatInfo slides = *info;
    slides.nature = views::Nature::Film;
    if (wish.film.wholeStory && wish.format == views::PictureFormat::Pdf) info = &slides;

    if (const QString lacks = views::whyNotWritten(*info); !lacks.isEmpty())
        return Error{.message = *to + ": " + lacks.toStdString()};
    if (const char* useless = uselessFor(*info, arguments))
        return Error{.message =
                         std::string(useless) + " does not apply to a ." + info->name + " file"};
    views::PictureOptions& options = wish.options;
    if (const base::Status read = readThemeAndLanguage(arguments, wish); !read) return read.error();
    const std::string subject = arguments.value("--subject").value_or("control-plane");
    const views::Figure kind = subject == "architecture" ? views::Figure::Architecture
                               : subject == "storyboard" ? views::Figure::Storyboard
                                                         : views::Figure::View;
    const auto named = kind == views::Figure::View ? cluster::subjectNamed(subject)
                                                   : cluster::Subject::ControlPlane;
    if (!named)
        return Error{.message = "--subject is control-plane, workloads, traffic, application, "
                                "store, worker, architecture or storyboard, not \"" +
                                subject + "\""};
    options.subject = *named;
    const bool application = *named == cluster::Subject::Application;
    if (const std::string why = whyNoFigure(arguments, *info, application, kind); !why.empty())
        return Error{.message = why};
    const bool web = info->format == views::PictureFormat::Html;
    if (web) {
        wish.film.title = views::toQString(arguments.value("--title").value_or(""));
    } else if (isPresented(arguments)) {
        options.presented = true;
        if (info->pixels) options.pixelRatio = views::presentedPixelRatio;
    } else if ((application && info->nature != views::Nature::Film) ||
               kind != views::Figure::View ||
               firstGiven(arguments, {"--title", "--page", "--no-title", "--no-footer"})) {
        auto figure = figureWish(arguments);
        if (!figure) return figure.error();
        options.figure = *std::move(figure);
        options.figure->kind = kind;
    }
    if (const base::Status live = addLiveFigure(arguments, wish); !live) return live.error();
    options.transparent = arguments.has("--transparent");
    options.legend = !arguments.has("--no-legend");
    options.caption = !arguments.has("--no-caption");
    options.embedding = embeddingOf(arguments, *info);
    wish.sideFile = arguments.value("--side-file");
    wish.strict = arguments.has("--strict");
    wish.only = arguments.values("--only");
    if (const auto text = arguments.value("--view")) {
        if (!wish.only.empty())
            return Error{.message =
                             "--only and --view both select what is drawn: give only one of them"};
        const auto view = parseView(*text);
        if (!view)
            return Error{.message = "--view is X,Y,WIDTH,HEIGHT, in pixels at 100 %, not "
                                    "\"" +
                                    *text + "\""};
        options.view = *view;
    }
    if (const auto text = arguments.value("--size")) {
        const auto size = parseSize(*text);
        if (!size)
            return Error{.message = "--size is WIDTHxHEIGHT, each from 16 to 16384, not \"" +
                                    *text + "\""};
        options.size = *size;
    } else if (!web && !options.film && wish.only.empty() && options.view.isNull()) {
        options.size = info->nature == views::Nature::Film ? QSize(960, 600) : QSize(1600, 1000);
    }
    if (const auto text = arguments.value("--scale")) {
        bool good = false;
        options.pixelRatio = QString::fromStdString(*text).toDouble(&good);
        constexpr double most = views::PictureOptions::largestScale;
        if (!good || !(options.pixelRatio >= 1 && options.pixelRatio <= most))
            return Error{.message = "--scale is a number from 1 to 4, not \"" + *text + "\""};
        if (!info->pixels)
            return Error{.message = std::string("--scale is only for bitmaps: ") + "." +
                                    info->name + " is sharp at every size"};
    }
    if (const auto text = arguments.value("--film"); text && !wish.film.wholeStory) {
        const auto length = sim::parseDuration(*text);
        const double longest = web ? FilmOptions::longestPage : FilmOptions::longest;
        if (!length || length->seconds() <= 0 || length->seconds() > longest)
            return Error{.message = "--film is story, or the length of the animation, up to " +
                                    std::to_string(int(longest) / 60) + "m, not \"" + *text + "\""};
        wish.film.seconds = length->seconds();
    }
    if (const auto text = arguments.value("--fps")) {
        const auto number = parseCount(*text);
        if (!number || *number < 1 || *number > FilmOptions::mostFrames)
            return Error{.message = "--fps is a whole number from 1 to 25, not \"" + *text + "\""};
        wish.film.framesPerSecond = int(*number);
    }
    return wish;
}

base::Result<QVector<views::Part>> partsCalled(const std::vector<std::string>& names,
                                               const cluster::Picture& picture) {
    using views::Part;
    using views::toQString;
    QVector<Part> parts;
    for (const std::string& name : names) {
        const std::size_t slash = name.find('/');
        if (slash == std::string::npos) {
            if (!picture.machine(name))
                return Error{.message = "there is no machine called " + name +
                                        " at that moment (a pod is NAMESPACE/NAME)"};
            parts.append(views::machinePart(name));
            continue;
        }
        const std::string ns = name.substr(0, slash), pod = name.substr(slash + 1);
        const auto same = [&](const cluster::PodPicture& p) { return p.ns == ns && p.name == pod; };
        if (std::ranges::none_of(picture.pods, same))
            return Error{.message = "there is no pod called " + name + " at that moment"};
        parts.append(views::objectPart("Pod", ns, pod));
    }
    return parts;
}

} // namespace maqueta::app
