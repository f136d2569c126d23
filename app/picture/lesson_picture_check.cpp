#include "app/picture/lesson_picture_check.h"

#include "app/picture/offscreen_application.h"
#include "lessons/values.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/object_ids.h"
#include "views/export/screen_sheet.h"
#include "views/lessons/lesson_words.h"
#include "views/lessons/sentence_check.h"
#include "views/style/drawing.h"

#include <QPainter>
#include <QRegularExpression>

namespace maqueta::app {
namespace {

using views::inLanguage;

// Kubernetes' defaults, in seconds: the node's Lease and the leader's renewal, a pod's grace
// period, the toleration of a lost node, and a Deployment's deadline.
constexpr const char* usualSeconds = "10 30 300 600";

QSet<QString> settingsOf(const lessons::Lesson& lesson, const cluster::Timeouts& timeouts) {
    std::string data = usualSeconds;
    for (const sim::Duration timeout :
         {timeouts.nodeGrace, timeouts.schedulerLease, timeouts.controllerManagerLease})
        data += ' ' + std::to_string(timeout.wholeSeconds());
    for (const base::Json& object : lesson.stage.objects) data += base::jsonText(object);
    for (const auto* acts : {&lesson.stage.acts, &lesson.acts})
        for (const lessons::ScriptAct& act : *acts) data += base::jsonText(act.what);

    static const QRegularExpression punctuation(R"([":,=])"), millicores(R"( (\d+)m )");
    const QString words = QString::fromStdString(data).replace(punctuation, QStringLiteral(" "));
    QSet<QString> numbers = views::numbersIn(words);
    for (const QRegularExpressionMatch& match : millicores.globalMatch(words))
        numbers << QString::number(match.captured(1).toDouble() / 1000);
    return numbers;
}

std::unique_ptr<views::Sheet> slideOf(const views::Frame& frame, cluster::Subject subject,
                                      std::vector<views::Written>* words = nullptr) {
    return views::screenSheet(
        frame, {.subject = subject, .caption = false, .presented = true, .words = words});
}

constexpr double paintedScale = 0.5;

QImage paint(views::Sheet& slide) {
    QImage image(views::presentedSize * paintedScale, QImage::Format_RGB32);
    image.fill(Qt::white);

    QPainter painter(&image);
    painter.scale(paintedScale, paintedScale);
    slide.draw(painter, {});
    return image;
}

// The other lines may be folded away.
QStringList markedCodeOf(const views::Frame& frame) {
    if (!frame.code) return {};

    QStringList lines{QString::fromStdString(frame.code->command.title)};
    for (const code::Panel* panel : {&frame.code->manifest, &frame.code->command})
        for (const std::size_t line : panel->marked)
            lines << QString::fromStdString(panel->lines[line]);
    return lines;
}

bool hasMarkedRow(const views::Frame& frame, const views::Part& part) {
    const auto namesIt = [&](std::size_t line) {
        return frame.code->command.lines[line].starts_with(part.object.name.toStdString() + ' ');
    };
    return frame.code && std::ranges::any_of(frame.code->command.marked, namesIt);
}

// The view itself may mark a part: as an open record, or on the way of a step or a request.
bool marksItself(const views::CanvasScene& scene, const views::Part& part) {
    using Kind = views::Part::Kind;
    const auto isOnItsWay = [&](const views::Part& lit) {
        const cluster::PodPicture* pod =
            lit.kind == Kind::Pod
                ? scene.picture().pod(lit.object.ns.toStdString(), lit.object.name.toStdString())
                : nullptr;
        if (pod && part == views::objectPart(pod->workloadKind, pod->ns, pod->workload))
            return !scene.boxOf(lit).isEmpty();

        const bool isMeant =
            lit == part || (part.kind == Kind::Machine && lit.machine == part.machine);
        return isMeant && !scene.boxOf(part).isEmpty();
    };
    const auto isOpen = [&](const diagram::DrawnShape& shape) {
        return shape.look >= diagram::DrawnShape::Look::Strong && part.kind == Kind::Object &&
               shape.object == views::idOf(part.object);
    };
    return std::ranges::any_of(scene.spotlight().lit, isOnItsWay) ||
           std::ranges::any_of(scene.layout().shapes.shapes, isOpen);
}

// Any other part is marked if pointing at it changes the picture. That holds for every view.
std::vector<std::string> unmarkedOf(std::vector<std::string> eye, const LessonStop& stop) {
    views::Frame frame = stop.moment->frame;
    frame.focus = {{.kind = views::Part::Kind::Note}}; // It makes all else pale.
    const auto withStep = slideOf(frame, stop.subject);
    const views::CanvasScene* scene = withStep->placedScene().scene;
    std::erase_if(eye, [&](const std::string& name) {
        const views::Part part = views::partNamed(name);
        return hasMarkedRow(frame, part) || (scene && marksItself(*scene, part));
    });
    if (eye.empty()) return eye;

    frame.step = nullptr;
    frame.choice = nullptr;
    frame.transits = nullptr;
    frame.labels.clear();
    const QImage withoutMark = paint(*slideOf(frame, stop.subject));
    std::erase_if(eye, [&](const std::string& name) {
        frame.focus = {views::partNamed(name)};
        return frame.focus.first() && paint(*slideOf(frame, stop.subject)) != withoutMark;
    });
    return eye;
}

class PictureCheck {
public:
    PictureCheck(const lessons::Lesson& lesson, const cluster::Timeouts& timeouts)
        : lesson_(lesson), settings_(settingsOf(lesson, timeouts)) {}

    void read(const LessonStop& stop, const lessons::PerformedBeat& beat) {
        for (const std::string& part : unmarkedOf(beat.eye, stop))
            note(MAQUETA_TEXT("Refusals",
                              "Sentence {value} points at \"{text}\", which its picture "
                              "does not mark."),
                 stop, QString::fromStdString(part));

        const views::SentenceEvidence evidence = evidenceAt(stop);

        const QString painted = evidence.painted.join(u' ');
        QStringList lacking = unprovenIn(lesson_.beats[stop.beat], evidence);
        for (const lessons::Words& shown : beat.shows) {
            const QString text = inLanguage(shown);
            lacking.removeIf([&](const QString& claim) { return hasNumbersOf(text, claim); });
            if (!painted.contains(text)) lacking << text;
        }

        for (const QString& text : lacking)
            note(MAQUETA_TEXT("Refusals",
                              "Sentence {value} says \"{text}\", which its picture does "
                              "not show."),
                 stop, text);
    }

    std::vector<lessons::Finding> notes;

private:
    // What Maqueta itself would say of the step is true, whether it is painted or not.
    views::SentenceEvidence evidenceAt(const LessonStop& stop) const {
        const views::Frame& frame = stop.moment->frame;
        views::SentenceEvidence evidence{frame, markedCodeOf(frame), settings_};
        if (frame.step)
            for (const base::Sentence* own : {&frame.step->says, &frame.step->why})
                evidence.settings += views::numbersIn(QString::fromStdString(own->text()));

        std::vector<views::Written> words;
        const auto slide = slideOf(frame, stop.subject, &words);
        paint(*slide);
        const auto [scene, toSheet] = slide->placedScene();
        for (const views::Written& word : words) {
            if (word.shown.isEmpty()) continue;

            evidence.painted << word.wanted;
            for (const cluster::MachinePicture& machine : frame.picture->machines) {
                const QString name = QString::fromStdString(machine.spec.name);
                const QRectF card = scene ? scene->boxOf(views::machinePart(name)) : QRectF();
                if (toSheet.mapRect(card).contains(word.ink.center() / paintedScale))
                    evidence.onMachines[name] << word.wanted;
            }
        }
        return evidence;
    }

    static bool hasNumbersOf(const QString& text, const QString& claim) {
        const QSet<QString> numbers = views::numbersIn(claim);
        return numbers.size() == 1 && views::numbersIn(text).contains(numbers);
    }

    // Numbers and states read alike in both languages. A field is filled in at the moment of the
    // picture. An answer may speak of what would be, so only its shares count.
    static QStringList unprovenIn(const lessons::ScriptBeat& script,
                                  const views::SentenceEvidence& evidence) {
        const lessons::Words bold = lessons::unfilled(script.bold),
                             rest = lessons::unfilled(script.rest),
                             why = script.question ? lessons::unfilled(script.question->why)
                                                   : lessons::Words();
        QStringList claims;
        for (const auto text : {&lessons::Words::en, &lessons::Words::es}) {
            claims +=
                views::unprovenIn(QString::fromStdString(bold.*text + ' ' + rest.*text), evidence);
            claims += views::unprovenSharesIn(QString::fromStdString(why.*text), evidence);
        }
        claims.removeDuplicates();
        return claims;
    }

    void note(const char* pattern, const LessonStop& stop, const QString& text) {
        notes.push_back(
            {lessons::Finding::Level::Note,
             {pattern, {{"value", std::to_string(stop.beat + 1)}, {"text", text.toStdString()}}}});
    }

    const lessons::Lesson& lesson_;
    const QSet<QString> settings_;
};

} // namespace

std::vector<lessons::Finding> checkPictures(const lessons::Lesson& lesson,
                                            const lessons::Performance& performance,
                                            const std::vector<LessonStop>& stops) {
    PictureCheck check(lesson, stops.front().moment->frame.picture->timeouts);
    for (const LessonStop& stop : stops)
        if (stop.kind == LessonStop::Kind::Step) check.read(stop, performance.beats[stop.beat]);
    return std::move(check.notes);
}

std::vector<lessons::Finding> checkPicturesOffscreen(const lessons::Lesson& lesson) {
    const OffscreenApplication application(lesson.title.en.empty() ? "es" : "en");
    const auto performance = lessons::perform(lesson);
    if (!performance) return {};
    const auto stops = stopsOf(lesson, *performance);
    if (!stops) return {};

    std::vector<lessons::Finding> findings = checkPictures(lesson, *performance, *stops);
    if (findings.empty())
        findings.push_back(
            {lessons::Finding::Level::Passed,
             {MAQUETA_TEXT("Refusals", "Each picture shows what its sentence says.")}});
    return findings;
}

} // namespace maqueta::app
