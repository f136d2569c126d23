#include "app/playback/edits/awaited_edits.h"

#include "acts/edit_summary.h"
#include "api/codec/parts.h"
#include "kubectl/kubectl_request.h"
#include "manifest/manifest.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>

namespace maqueta::app {
namespace {

using base::Json;
using views::EditAnswer;

constexpr sim::Duration editMoment = sim::seconds(2);
// A terminal gives up after ten attempts of 30 s. One whose machine lost its power never answers.
constexpr sim::Duration longestEditWait = sim::minutes(6);

// Runs a world up to the answer to one act.
class AnswerListener final : public cluster::Observer {
public:
    explicit AnswerListener(std::uint64_t number) : number_(number) {}
    void run(cluster::World& world) {
        const sim::Time until = world.now() + editMoment;
        while (!answer && world.step(until, *this)) {
        }
    }
    void onAnswer(std::uint64_t act, const api::ResponseRef& response) override {
        if (act == number_) answer = response;
    }
    void onBeat(const cluster::Beat& beat) override {
        if (beat.kind == cluster::BeatKind::RequestAnswered &&
            std::cmp_equal(beat.get(cluster::field::act).value_or(0), number_) &&
            beat.get(cluster::field::verb) == "unchanged")
            ++unchanged;
    }

    api::ResponseRef answer;
    std::size_t unchanged = 0;

private:
    std::uint64_t number_;
};

EditAnswer answerAbout(const cluster::EditedObject& object) {
    return {.object = {QString::fromStdString(object.kind), QString::fromStdString(object.ns),
                       QString::fromStdString(object.name), QString::fromStdString(object.group)}};
}

EditAnswer editAccepted(const cluster::EditObjects& act) {
    cluster::EditedObject object = cluster::objectOf(cluster::mainEditOf(act));
    const std::vector<cluster::Renamed> renamed = cluster::renamedIn(act);
    if (!renamed.empty() && renamed.front().from == object) object.name = renamed.front().to;
    EditAnswer answer = answerAbout(object);
    answer.ok = true;
    answer.created = cluster::mainEditOf(act).before.is_null() && renamed.empty();
    return answer;
}

EditAnswer editRefused(const cluster::ObjectEdit& edit, const QString& message,
                       const std::string& pointer = {}) {
    EditAnswer answer = answerAbout(cluster::objectOf(edit));
    answer.message = message;
    answer.causes = {{QString::fromStdString(pointer), message}};
    return answer;
}

// Kubernetes says only in Go's words which field of a body it cannot read.
QVector<EditAnswer::Cause> unreadableFields(const Json& manifest) {
    std::vector<std::string> unknown;
    std::string wrong;
    const auto read = api::decode(manifest, {.unknownFields = &unknown, .wrongField = &wrong});
    const auto cause = [](const std::string& field, const std::string& message) {
        return EditAnswer::Cause{QString::fromStdString(manifest::pointerOfField(field)),
                                 QString::fromStdString(message)};
    };
    if (!read) return {cause(wrong, read.error().message)};
    QVector<EditAnswer::Cause> causes;
    for (const std::string& field : unknown)
        causes.append(cause(field, "unknown field \"" + field + '"'));
    return causes;
}

QVector<EditAnswer::Cause> causesOfRefusal(const api::Failure& failure, const Json& manifest) {
    if (manifest.is_null() || (failure.code != 400 && failure.code != 422)) return {};
    QVector<EditAnswer::Cause> causes = unreadableFields(manifest);
    if (!causes.isEmpty()) return causes;
    for (const Json& cause : api::codec::at(api::codec::valueOf(failure.details), "causes")) {
        std::string pointer = manifest::pointerOfField(api::codec::textAt(cause, "field").view());
        // The API speaks of a Secret's `data`, also where the person wrote `stringData`.
        if (pointer.starts_with("/data") && !manifest.contains("data") &&
            manifest.contains("stringData"))
            pointer.replace(0, std::string_view("/data").size(), "/stringData");
        causes.append({QString::fromStdString(pointer),
                       QString::fromStdString(api::codec::textAt(cause, "message").str())});
    }
    return causes;
}

EditAnswer answerOfApi(const cluster::EditObjects& act, const api::Response& response) {
    if (response.ok()) return editAccepted(act);
    const cluster::ObjectEdit& edit = *(act.edits.rbegin() + response.remainingItems);
    const api::Failure& failure = response.failure;
    EditAnswer answer = editRefused(
        edit,
        QString::fromStdString((failure.message.empty() ? failure.reason : failure.message).str()),
        failure.reason == "AlreadyExists" ? "/metadata/name" : "");
    if (auto causes = causesOfRefusal(failure, edit.after); !causes.isEmpty())
        answer.causes = std::move(causes);
    return answer;
}

// The act was refused before anything was sent.
EditAnswer answerOfTerminal(const cluster::EditObjects& act, const base::Error& error) {
    const QString message = views::errorText(error);
    for (const cluster::ObjectEdit& edit : act.edits) {
        if (const std::string pointer = cluster::changedIdentity(edit); !pointer.empty())
            return editRefused(edit, message, pointer);
        if (!cluster::withinModel(edit.after)) return editRefused(edit, message, "/spec/replicas");
    }
    return editRefused(act.edits.empty() ? cluster::ObjectEdit{} : act.edits.front(), message);
}

} // namespace

std::optional<sim::Time> answeredSoon(cluster::World world, std::uint64_t number) {
    AnswerListener listener(number);
    listener.run(world);
    return listener.answer ? std::optional(world.now()) : std::nullopt;
}

bool AwaitedEdits::tryOut(const history::History& history, const cluster::EditObjects& act) {
    const auto answered = [this](EditAnswer answer) {
        edits_.push_back({.answer = std::move(answer)});
        return false;
    };
    const std::uint64_t number = history.journal().nextNumber();
    cluster::World world = history.world();
    AnswerListener listener(number);
    if (const base::Status status = world.apply(act, number, listener); !status)
        return answered(answerOfTerminal(act, status.error()));
    listener.run(world);
    if (!listener.answer) return true;
    const int code = listener.answer->code;
    const bool forWhatItSays = code >= 400 && code < 500 && code != 429;
    if (!forWhatItSays && listener.unchanged < act.edits.size()) return true;
    return answered(answerOfApi(act, *listener.answer));
}

void AwaitedEdits::refuse(const cluster::EditObjects& act, const base::Error& why) {
    edits_.push_back({.answer = answerOfTerminal(act, why)});
}

void AwaitedEdits::await(const history::History& history, cluster::EditObjects act) {
    edits_.push_back({.act = std::move(act), .number = history.journal().nextNumber() - 1});
}

std::optional<EditAnswer> AwaitedEdits::answerTo(const Awaited& edit,
                                                 const history::History& history, bool giveUp) {
    if (edit.answer) return edit.answer;
    if (const api::Response* response = history.answerTo(edit.number))
        return answerOfApi(edit.act, *response);
    const std::vector<const history::Act*> path = history.journal().path();
    const auto done = std::ranges::find(path, edit.number, &history::Act::number);
    if (!giveUp && done != path.end() && history.now() < (*done)->at + longestEditWait)
        return std::nullopt;
    return editRefused(edit.act.edits.front(),
                       QCoreApplication::translate("Player", "The API has not answered."));
}

std::vector<EditAnswer> AwaitedEdits::takeAnswers(const history::History& history, bool giveUp) {
    std::vector<EditAnswer> answers;
    for (; !edits_.empty(); edits_.pop_front()) {
        std::optional<EditAnswer> answer = answerTo(edits_.front(), history, giveUp);
        if (!answer) break;
        answers.push_back(*std::move(answer));
    }
    return answers;
}

} // namespace maqueta::app
