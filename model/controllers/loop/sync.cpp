#include "controllers/loop/sync.h"

#include "api/codec/parts.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {

bool Answer::namespaceTerminating() const {
    if (code != 403) return false;
    if (!failure.details) return failure.message.view().ends_with("because it is being terminated");
    for (const base::Json& cause : api::codec::at(failure.details->value, "causes"))
        if (api::codec::textAt(cause, "reason") == "NamespaceTerminating") return true;
    return false;
}

Outcome doneIfOk(const Answer* answer) {
    if (!answer) return Outcome::Waiting;
    return answer->ok() ? Outcome::Done : Outcome::Failed;
}

Outcome doneIfOkOrGone(const Answer* answer) {
    return answer && answer->notFound() ? Outcome::Done : doneIfOk(answer);
}

Sync::Sync(Step& step, Task& task, std::uint32_t number)
    : step_(step), task_(task), number_(number), now_(task.started) {}

std::string_view Sync::component() const {
    return info(info(task_.loop).component).name;
}

const Answer* Sync::get(api::Kind kind, const Text& ns, const Text& name) {
    return ask([&] { return getRequest(kind, ns, name); });
}

const Answer* Sync::remove(api::Kind kind, const Text& ns, const Text& name,
                           const api::DeleteOptions& options) {
    return ask([&] { return deleteRequest(kind, ns, name, options); });
}

void Sync::send(std::vector<base::Ref<api::Request>> requests) {
    asking_ = true;
    task_.expected = static_cast<std::uint32_t>(requests.size());
    task_.arrived = 0;
    task_.answers.resize(task_.answers.size() + requests.size());
    for (std::size_t i = 0; i < requests.size(); ++i) {
        PendingCall call;
        call.task = number_;
        call.slot = static_cast<std::uint32_t>(i);
        call.component = info(task_.loop).component;
        step_.send(std::move(requests[i]), std::move(call));
    }
}

std::span<const Answer> Sync::use(std::size_t count) {
    const std::span<const Answer> answers = std::span(task_.answers).subspan(cursor_, count);
    for (const Answer& answer : answers) now_ = std::max(now_, answer.at);
    cursor_ += count;
    return answers;
}

void Sync::event(const api::Object& about, std::string_view type, std::string_view reason,
                 std::string_view message, std::string_view source) {
    if (live())
        step_.event(info(task_.loop).component, referenceTo(about), type, reason, message, source);
}

void Sync::requeueAfter(sim::Duration delay) {
    if (live()) step_.addAfter(task_.loop, key(), delay);
}

void Sync::note(Note note) {
    if (live()) step_.note(std::move(note));
}

} // namespace maqueta::controllers
