#include "views/export/web/web_page.h"

#include "document/picture_file.h"
#include "views/canvas/words.h"
#include "views/export/web/web_picture.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <QCryptographicHash>

#include <algorithm>
#include <map>

namespace maqueta::views {

// CMake compiles page.css and page.js into this function.
const std::map<std::string_view, std::string_view>& webPageFiles();

namespace {

// Every text that somebody wrote passes through here, and none stands in the script or the style.
QString htmlText(const QString& text) {
    QStringList lines = text.split('\n');
    for (QString& line : lines) line = plainText(line);
    return lines.join('\n').toHtmlEscaped();
}

QString htmlAttribute(const char* name, const QString& value) {
    return ' ' + QLatin1String(name) + "=\"" + htmlText(value) + '"';
}

// `start` is the element's name with its attributes. An element without content is left out.
QString htmlElement(const QString& start, const QString& html) {
    return html.isEmpty() ? html : '<' + start + '>' + html + "</" + start.section(' ', 0, 0) + '>';
}

// A browser reads every line ending as a line feed before it compares the policy's hash.
QString webFile(std::string_view name) {
    return toQString(webPageFiles().at(name)).remove('\r');
}

QString policyHash(const QString& content) {
    const QByteArray hash = QCryptographicHash::hash(content.toUtf8(), QCryptographicHash::Sha256);
    return "'sha256-" + QString::fromLatin1(hash.toBase64()) + '\'';
}

QString themeRule(Theme theme) {
    constexpr std::pair<const char*, Tone> tones[] = {
        {"canvas", Tone::Canvas}, {"panel", Tone::Panel},  {"line", Tone::Line},
        {"border", Tone::Border}, {"ink", Tone::Ink},      {"soft", Tone::InkSoft},
        {"right", Tone::Running}, {"wrong", Tone::Failed}, {"accent", Tone::Leader},
        {"hover", Tone::Hover}};
    QString rule = theme == Theme::Dark ? ":root{color-scheme:dark" : ":root{color-scheme:light";
    for (const auto& [name, tone] : tones)
        rule += ";--" + QLatin1String(name) + ':' + colour(tone, theme).name();
    return rule + "}\n";
}

// Paper is light, whatever the screen is.
QString pageStyle(std::optional<Theme> theme, const std::vector<WebPicture>& pictures) {
    const QString light = themeRule(Theme::Light) + webFile("page.css");
    if (theme == Theme::Light) return light;
    QStringList classes;
    for (const WebPicture& picture : pictures) classes << picture.darkClasses;
    classes.removeDuplicates();
    QString dark = themeRule(Theme::Dark);
    for (const QString& name : classes)
        dark += '.' + name + (name.front() == 'f' ? "{fill:#" : "{stroke:#") + name.mid(1) + '}';
    return light + (theme ? "@media screen{" : "@media screen and (prefers-color-scheme:dark){") +
           dark + "}\n";
}

QString figureHtml(const WebPicture& picture) {
    if (picture.packed.isEmpty()) return {};
    const auto number = [](double part) { return QString::number(part, 'f', 2); };
    return R"(<div class="picture" role="img")" + htmlAttribute("aria-label", picture.summary) +
           htmlAttribute("data-x", number(picture.centre.x())) +
           htmlAttribute("data-y", number(picture.centre.y())) + " data-svg=\"" +
           QString::fromLatin1(picture.packed) + "\"></div>\n";
}

// The script takes the verdicts from these attributes. Without it the answer unfolds.
QString questionHtml(const WebStep::Question& question, const QString& id, const QString& lang) {
    // An answer may be a whole sentence with its own full stop.
    QString wanted = question.answers.value(question.right.indexOf(true));
    if (wanted.endsWith('.')) wanted.chop(1);
    QString answers;
    for (qsizetype i = 0; i < question.answers.size(); ++i)
        answers += htmlElement(R"(button type="button" class="answer")" + lang +
                                   (question.right[i] ? " data-right" : ""),
                               htmlElement(R"(kbd aria-hidden="true")", QString::number(i + 1)) +
                                   htmlElement("span", htmlText(question.answers[i])));
    const QString why = htmlElement(R"(span class="why")" + lang, htmlText(question.why));
    return htmlElement(R"(div class="answers" role="group")" + htmlAttribute("aria-labelledby", id),
                       answers) +
           R"(<p class="verdict")" + htmlAttribute("data-right", LessonText::tr("Right.")) +
           htmlAttribute("data-wrong",
                         LessonText::tr("Not quite. The right answer is: %1.").arg(wanted)) +
           "></p>" +
           htmlElement(R"(details class="key")",
                       htmlElement("summary", htmlText(ExportText::tr("Show the answer"))) +
                           htmlElement("strong" + lang, htmlText(wanted + '.')) + ' ' + why) +
           htmlElement(R"(p class="paper remark")",
                       htmlText(ExportText::tr("Tick your answer before you turn the page.")));
}

QString listHtml(const WebStep::List& list) {
    QString items;
    for (const QString& item : list.items) items += htmlElement("li", htmlText(item));
    if (items.isEmpty()) return {};
    return htmlElement("div", htmlElement("h3", htmlText(list.heading)) +
                                  htmlElement(list.ticked ? R"(ul class="ticked")" : "ul", items));
}

QString wordsLanguage(const WebPage& page) {
    return page.language.isEmpty() ? QString() : htmlAttribute("lang", page.language);
}

QString stepHtml(const WebPage& page, std::size_t index, const WebPicture& picture) {
    const WebStep& step = page.steps[index];
    const QString id = QStringLiteral("sentence-%1").arg(index + 1), lang = wordsLanguage(page);
    QStringList heading{ExportText::tr("Step %1 of %2").arg(index + 1).arg(page.steps.size()),
                        step.heading};
    if (picture.packed.isEmpty() && index > 0)
        heading << ExportText::tr("the picture is of an earlier step");
    heading.removeAll(QString());
    QString words = htmlElement(
        R"(p class="sentence")" + htmlAttribute("id", id) + lang,
        (htmlElement("strong", htmlText(step.bold)) + ' ' + htmlText(step.rest)).trimmed());
    if (step.question) words += questionHtml(*step.question, id, lang);
    QString lists;
    for (const WebStep::List& list : step.lists) lists += listHtml(list);
    words += htmlElement(R"(div class="lists")", lists) +
             htmlElement(R"(p class="remark")", htmlText(step.remark));
    if (!picture.packed.isEmpty())
        words += htmlElement(
            R"(details class="parts scripted")",
            htmlElement("summary", htmlText(ExportText::tr("The picture in words"))) + "<ul></ul>");
    return htmlElement(step.question ? R"(div class="step asks")" : R"(div class="step")",
                       htmlElement(R"(h2 tabindex="-1")", htmlText(heading.join(" · "))) + '\n' +
                           figureHtml(picture) + htmlElement(R"(div class="words")", words)) +
           '\n';
}

// A button with a second text shows it while it is on.
QString buttonHtml(const char* id, const QString& text, const QString& whileOn = {}) {
    return htmlElement(R"(button type="button")" + htmlAttribute("id", id) +
                           (whileOn.isEmpty() ? QString() : htmlAttribute("data-on", whileOn)),
                       htmlText(text));
}

QString headerHtml(const WebPage& page) {
    const QString lang = wordsLanguage(page);
    const QString tools =
        buttonHtml("enlarge", ExportText::tr("Enlarge"), ExportText::tr("Fit")) +
        buttonHtml("list", ExportText::tr("All steps"), ExportText::tr("One by one")) +
        buttonHtml("print", ExportText::tr("Print"));
    return htmlElement("header",
                       htmlElement("div", htmlElement("h1" + lang, htmlText(page.title)) +
                                              htmlElement("p" + lang, htmlText(page.subtitle))) +
                           htmlElement(R"(div class="tools scripted")", tools) +
                           htmlElement(R"(p class="paper name")",
                                       htmlElement("span", htmlText(ExportText::tr("Name:"))) +
                                           htmlElement("span", htmlText(ExportText::tr("Date:")))));
}

QString controlsHtml(const WebPage& page) {
    return htmlElement(
        R"(nav class="scripted")" + htmlAttribute("aria-label", ExportText::tr("Steps")),
        buttonHtml("back", ExportText::tr("Back", "to the step before")) +
            buttonHtml("play", ExportText::tr("Play"), ExportText::tr("Pause")) +
            buttonHtml("next", ExportText::tr("Next", "step")) +
            R"(<input id="position" type="range" min="1" value="1" autocomplete="off")" +
            htmlAttribute("max", QString::number(page.steps.size())) +
            htmlAttribute("aria-label", ExportText::tr("Step")) + '>' +
            htmlElement("p", htmlText(ExportText::tr(
                                 "← → step · Space plays · Home, End · digits answer"))));
}

QByteArray pageHtml(const WebPage& page, const std::vector<WebPicture>& pictures) {
    const QString style = pageStyle(page.theme, pictures), script = webFile("page.js");
    QString steps;
    for (std::size_t i = 0; i < page.steps.size(); ++i) steps += stepHtml(page, i, pictures[i]);
    const QString policy = "default-src 'none'; base-uri 'none'; form-action 'none'; "
                           "img-src data:; style-src " +
                           policyHash(style) + "; script-src " + policyHash(script);
    const QString noPictures = ExportText::tr(
        "The pictures need JavaScript, in a browser of 2023 or later. All sentences are below.");
    const QStringList lines{
        toQString(document::htmlBeginning),
        "<html" + htmlAttribute("lang", shownLocale().name().left(2)) + '>',
        R"(<head><meta charset="utf-8">)",
        R"(<meta http-equiv="Content-Security-Policy")" + htmlAttribute("content", policy) + '>',
        R"(<meta name="viewport" content="width=device-width, initial-scale=1">)",
        R"(<meta name="generator" content="Maqueta">)",
        R"(<link rel="icon" href="data:,">)", // A browser would ask a server for one.
        htmlElement("title", htmlText(page.title)),
        htmlElement("style", style),
        "</head><body>",
        headerHtml(page),
        htmlElement(R"(p id="no-pictures" class="remark")", htmlText(noPictures)),
        htmlElement("main", '\n' + steps),
        controlsHtml(page),
        R"(<div id="said" role="status" aria-live="polite"></div>)",
        htmlElement(R"(script type="module")", script),
        "</body></html>\n"};
    return lines.join('\n').toUtf8();
}

// Keeps so many of the pictures, evenly from the first to the last.
std::vector<WebPicture> thinnedPictures(std::vector<WebPicture> pictures, std::size_t kept) {
    std::vector<WebPicture*> drawn;
    for (WebPicture& picture : pictures)
        if (!picture.packed.isEmpty()) drawn.push_back(&picture);
    for (std::size_t i = 0; i < drawn.size(); ++i)
        if (!isEvenlyKept(i, drawn.size(), kept)) *drawn[i] = {};
    return pictures;
}

std::size_t countDrawn(const std::vector<WebPicture>& pictures) {
    return std::size_t(
        std::ranges::count_if(pictures, [](const auto& one) { return !one.packed.isEmpty(); }));
}

QStringList webPageSizeRemarks(const WebPage& page, std::size_t kept, const QByteArray& html) {
    QStringList remarks;
    if (kept < page.steps.size())
        remarks << ExportText::tr("Only %1 of the %2 steps have a picture of their own.")
                       .arg(kept)
                       .arg(page.steps.size());
    if (html.size() > largestWebPage)
        remarks << ExportText::tr("The page has more than 3 MB, even with one picture.");
    return remarks;
}

} // namespace

bool isEvenlyKept(std::size_t index, std::size_t all, std::size_t kept) {
    if (index == 0 || all <= kept) return true;
    return index * (kept - 1) / (all - 1) != (index - 1) * (kept - 1) / (all - 1);
}

ExportOutcome exportWebPage(const WebPage& page, const PictureOptions& wanted, const QString& path,
                            FileWriter replace, const Progress& progress) {
    PictureOptions options = wanted;
    if (options.size.isEmpty() && options.only.isEmpty() && options.view.isNull())
        options.size = webPictureSize;

    std::vector<WebPicture> pictures;
    bool cancelled = false;
    const Progress goesOn = [&](double) {
        const double done = double(pictures.size()) / double(page.steps.size());
        cancelled = cancelled || (progress && !progress(done));
        return !cancelled;
    };
    for (const WebStep& step : page.steps) {
        options.subject = step.subject;
        pictures.push_back(webPicture(step.frame, options, goesOn));
        if (cancelled) return {ExportOutcome::Kind::Cancelled};
    }

    std::size_t kept = countDrawn(pictures);
    if (kept == 0) return notWritten(path);

    // Pictures are left out until the page is small enough.
    QByteArray html = pageHtml(page, pictures);
    while (html.size() > largestWebPage && kept > 1) {
        const double share = double(largestWebPage) / double(html.size());
        kept = std::clamp<std::size_t>(std::size_t(double(kept) * share), 1, kept - 1);
        html = pageHtml(page, thinnedPictures(pictures, kept));
    }

    QStringList remarks = webPageSizeRemarks(page, kept, html);
    if (!page.document.empty())
        remarks << addDocument(html, PictureFormat::Html, page.document, path);
    remarks.removeAll(QString());
    return writeFile(path, html, replace, remarks.join(' '));
}

} // namespace maqueta::views
