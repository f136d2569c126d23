#include "views/style/trace_words.h"

#include "base/translated_text.h"
#include "diagram/text/sentences.h"
#include "trace/beat_object.h"
#include "views/style/file_names.h"
#include "views/style/speaking.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

// The kind of the beat's object, its name, and what became of it.
QString aboutObject(const cluster::Beat& beat, const QString& pattern,
                    QString (*spell)(const QString&)) {
    const auto words = [&](std::string_view v) {
        return spell(QString::fromUtf8(v.data(), static_cast<qsizetype>(v.size())));
    };
    const QString text = spell(beatText(beat));
    if (beat.object.empty()) return text;
    return pattern.arg(words(cluster::objectKind(beat)), words(cluster::objectName(beat)), text);
}

} // namespace

// Sentences hold one another: a refusal may name a fault.
std::string modelText(const char* pattern) {
    for (const char* context : base::sentenceContexts)
        if (std::string text = translatedPattern(context, pattern); text != pattern) return text;
    return pattern;
}

QString sentenceText(const base::Sentence& sentence) {
    return toQString(sentence.text(modelText));
}

QStringList sentenceTexts(const std::vector<base::Sentence>& sentences) {
    QStringList texts;
    for (const base::Sentence& sentence : sentences) texts << sentenceText(sentence);
    return texts;
}

QString errorText(const base::Error& error) {
    base::Error local = error;
    if (const QString file = toQString(error.file); QDir::isAbsolutePath(file))
        local.file = shownPath(file).toStdString();
    if (!error.sentence.empty()) local.message = error.sentence.text(modelText);
    return toQString(local.text());
}

QString reasonText(const base::Error& error) {
    for (const auto& [name, part] : error.sentence.parts)
        if (name == "why") return sentenceText(part);
    return errorText({.message = error.message, .sentence = error.sentence});
}

QString actText(const cluster::Intervention& act) {
    return sentenceText(cluster::sentenceOf(act));
}

QString beatPart(const cluster::Beat& beat) {
    if (beat.part == "you") return TimelineText::tr("you");
    if (beat.part == "network") return TimelineText::tr("network");
    if (beat.part == "restore") return TimelineText::tr("restore");
    return toQString(beat.part);
}

QString beatText(const cluster::Beat& beat) {
    // What a person did is said by the act's own sentence.
    const std::string* act = beat.field(cluster::field::sentence.name);
    const std::string* around = beat.field(cluster::field::around.name);
    const std::string pattern = act ? translatedPattern("Interventions", act->c_str())
                                    : translatedPattern("Beats", diagram::sentenceOf(beat));
    std::string said = base::fillSentence(
        pattern, [&](std::string_view name) { return cluster::valueOf(name, beat); });
    if (around)
        said = base::fillSentence(translatedPattern("Interventions", around->c_str()),
                                  [inner = said](std::string_view) { return inner; });
    return toQString(said);
}

QString beatSentence(const cluster::Beat& beat) {
    return aboutObject(beat, QStringLiteral("%1 %2 %3"), [](const QString& text) { return text; });
}

QString beatSentenceHtml(const cluster::Beat& beat) {
    return aboutObject(beat, QStringLiteral("%1 <b>%2</b> %3"),
                       [](const QString& text) { return text.toHtmlEscaped(); });
}

} // namespace maqueta::views
