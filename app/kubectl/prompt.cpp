#include "app/kubectl/prompt.h"

#include "app/kubectl/commands.h"

namespace maqueta::app::kubectl {
namespace {

constexpr sim::Duration listenEvery = sim::milliseconds(50);
constexpr sim::Duration longestAnswer = sim::minutes(2);
constexpr sim::Duration longestCatchUp = sim::seconds(2);

// Returns what kubectl prints of one answer to apply, drain or rollout undo.
QString outcomeOf(const cluster::Beat& beat, const QString& drainedNode) {
    namespace field = cluster::field;
    const QString object = QString::fromStdString(beat.object);
    const QString message = textOf(beat.get(field::message));
    if (beat.kind == cluster::BeatKind::EvictionBlocked) {
        const QString pod = object.section(' ', 1); // The object reads "Pod default/web-1".
        return QString("error when evicting pods/\"%1\" -n \"%2\" (will retry after 5s): %3")
            .arg(pod.section('/', 1), pod.section('/', 0, 0), message);
    }
    if (!beat.get(field::ok)) {
        if (beat.get(field::code) == 0) return "Unable to connect to the server: " + message;
        if (!drainedNode.isEmpty())
            return QString("error: unable to drain node \"%1\" due to error: %2")
                .arg(drainedNode, message);
        return QString("Error from server (%1): %2").arg(textOf(beat.get(field::reason)), message);
    }
    const QString verb = textOf(beat.get(field::verb));
    QString warnings;
    for (const QString& line : textOf(beat.get(field::warnings)).split('\n', Qt::SkipEmptyParts))
        warnings += "Warning: " + line + '\n';
    const QString done = warnings + object.section('/', 0, 0).toLower() + '/' +
                         object.section('/', 1) + ' ' + (verb == "patched" ? "cordoned" : verb);
    if (!beat.get(field::stored)) return done;
    return Kubectl::tr("%1; stored, nothing acts on it in this model").arg(done);
}

} // namespace

void Prompt::enter(const QString& line) {
    const std::uint64_t before = lastAct_;
    if (std::exchange(wantsLine_, false)) {
        interrupted_ = false;
        if (followed_->jumped(history_)) return movedOn();
        client_->type(line);
    } else {
        interrupt();
        runCommand(client_.emplace(static_cast<ServedCluster&>(*this), line));
    }
    goOn(before);
    if (client_->follows() && !client_->awaitsLine() && !needsClock())
        client_->print(Kubectl::tr("(It goes on only during playback. Ctrl+C ends it.)"));
    flush();
}

void Prompt::movedOn() {
    if (!followed_) return;
    if (followed_->jumped(history_)) {
        host_.print(Kubectl::tr("Playback has moved to another moment."));
        return interrupt();
    }
    goOn(lastAct_);
    flush();
}

// An answer may let the command take its next step, and that may be another act.
void Prompt::goOn(std::uint64_t actBefore) {
    do {
        if (std::exchange(actBefore, lastAct_) != lastAct_) awaitAnswers();
        client_->movedOn();
    } while (client_->takeStep());
}

void Prompt::flush() {
    if (const QStringList lines = client_->takeOutput(); !lines.isEmpty())
        host_.print(lines.join('\n'));
    if (!client_->follows()) return interrupt();
    followed_.emplace(history_);
    if (client_->awaitsLine() && !std::exchange(wantsLine_, true))
        host_.lineWanted(client_->takeSign());
}

void Prompt::pressCtrlC() {
    if (!followed_ || followed_->jumped(history_)) return interrupt();
    if (client_->hasTerminal() && !std::exchange(interrupted_, true)) {
        const std::uint64_t before = lastAct_;
        client_->type(QStringLiteral("\x03"));
        goOn(before);
        return flush();
    }
    client_->hangUp();
    interrupt();
}

void Prompt::interrupt() {
    if (!client_) return;
    client_.reset();
    followed_.reset();
    wantsLine_ = interrupted_ = false;
    answers_.clear();
    awaited_.clear();
    host_.commandEnded();
}

// The copy holds as long as nothing else was done since, and the film has not overtaken it.
const cluster::World& Prompt::world() const {
    if (!ahead_ || ahead_->now() <= history_.now()) return history_.world();
    const history::Journal& journal = history_.journal();
    const std::size_t acts = journal.pathLength();
    const bool same =
        acts > 0 && acts == history_.actsDone() && journal.pathAct(acts - 1)->number == lastAct_;
    return same ? *ahead_ : history_.world();
}

// A write must not overtake the one before it, so the film first skips to the earlier answer. It
// does not skip a long wait, such as a drain: then the write is made as from a second terminal.
base::Status Prompt::act(cluster::Intervention what) {
    std::optional<Awaited> awaited;
    if (const auto* applied = std::get_if<cluster::ApplyObjects>(&what))
        awaited = Awaited{applied->objects.size(), {}};
    else if (const auto* drained = std::get_if<cluster::Drain>(&what))
        awaited = Awaited{1, QString::fromStdString(drained->node)};
    else if (std::holds_alternative<cluster::UndoRollout>(what))
        awaited = Awaited{1, {}};
    const sim::Time answered = world().now();
    const std::uint64_t number = history_.journal().nextNumber();
    base::Status status = host_.act(
        std::move(what), answered - history_.now() <= longestCatchUp ? answered : history_.now());
    if (!status) return status;
    ahead_.reset();
    lastAct_ = number;
    if (awaited && awaited->answers > 0) awaited_[number] = *awaited;
    return status;
}

// A command in a container gets only as much time as the film skips before the next line.
void Prompt::awaitAnswers() {
    const auto waits = [this] { return client_->waits() || !awaited_.empty(); };
    const bool inContainer = client_->converses();
    ahead_ = history_.world();
    while (waits() &&
           ahead_->now() < history_.now() + (inContainer ? longestCatchUp : longestAnswer)) {
        ahead_->runUntil(ahead_->now() + listenEvery, *this);
        client_->movedOn();
    }
    if (waits() && !inContainer)
        client_->print(Kubectl::tr("It goes on: the events tell how it ends."));
}

const api::Response* Prompt::answerTo(std::uint64_t number) const {
    const auto found = answers_.find(number);
    return found == answers_.end() ? history_.answerTo(number) : found->second.get();
}

void Prompt::onAnswer(std::uint64_t number, const api::ResponseRef& answer) {
    answers_[number] = answer;
}

void Prompt::onBeat(const cluster::Beat& beat) {
    namespace field = cluster::field;
    const bool answer = beat.kind == cluster::BeatKind::RequestAnswered;
    if (!answer && beat.kind != cluster::BeatKind::EvictionBlocked) return;
    const auto found = awaited_.find(static_cast<std::uint64_t>(beat.get(field::act).value_or(0)));
    if (found == awaited_.end()) return;
    Awaited& awaited = found->second;
    client_->print(outcomeOf(beat, awaited.drainedNode));
    // A drain has an answer for each pod, so its last one is known by what it says.
    const bool counts =
        awaited.drainedNode.isEmpty() || !beat.get(field::ok) || beat.get(field::verb) == "drained";
    if (answer && counts && --awaited.answers == 0) awaited_.erase(found);
}

} // namespace maqueta::app::kubectl
