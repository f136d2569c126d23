#include "app/kubectl/client.h"

#include "app/server/kubelet/remote_command.h"
#include "views/style/trace_words.h"

#include <QUrl>

namespace maqueta::app::kubectl {
namespace {

// Words a Status as kubectl does (kubectl/pkg/cmd/util/helpers.go).
QString statusText(const Json& status) {
    const QString reason = textAt(status, "/reason");
    QStringList causes;
    for (const Json& cause : at(status, "/details/causes"))
        causes << textAt(cause, "/field") + ": " + textAt(cause, "/message");
    causes.removeDuplicates(); // The API names some causes twice, and kubectl prints them once.
    if (reason == "Invalid" && !causes.isEmpty())
        return QString("The %1 \"%2\" is invalid: %3")
            .arg(textAt(status, "/details/kind"), textAt(status, "/details/name"),
                 (causes.size() > 1 ? "\n* " : "") + causes.join("\n* "));
    return QString("Error from server%1: %2")
        .arg(reason.isEmpty() ? reason : " (" + reason + ')', textAt(status, "/message"));
}

} // namespace

const Json& at(const Json& json, std::string_view pointer) {
    static const Json null;
    const Json::json_pointer place{std::string(pointer)};
    return json.contains(place) ? json[place] : null;
}

QString textOf(const Json& json) {
    if (json.is_null()) return {};
    return QString::fromStdString(json.is_string() ? json.get<std::string>() : json.dump());
}

QString textAt(const Json& json, std::string_view pointer) {
    return textOf(at(json, pointer));
}

QString escaped(const QString& text) {
    return QString::fromLatin1(QUrl::toPercentEncoding(text));
}

Client::Client(ServedCluster& served, const QString& typed)
    : line(typed)
    , cluster_(served)
    , handler_(served, *this)
    , session_("prompt-" + std::to_string(served.history().journal().nextNumber())) {}

void Client::print(const QString& text) {
    if (!unfinished_.empty()) printPart("\n");
    output_ << text;
}

void Client::printPart(std::string_view bytes) {
    unfinished_ += bytes;
    std::erase(unfinished_, '\r');
    const std::size_t end = unfinished_.rfind('\n');
    if (end == std::string::npos) return;
    output_ << QString::fromStdString(unfinished_.substr(0, end));
    unfinished_.erase(0, end + 1);
}

QStringList Client::takeOutput() {
    if (!follows() && !unfinished_.empty()) printPart("\n");
    return std::exchange(output_, {}) + std::exchange(errors_, {});
}

void Client::ask(HttpRequest request) {
    request.headers.emplace_back("User-Agent", "kubectl");
    request.headers.emplace_back("Kubectl-Session", session_);
    handler_.ask(++last_, std::move(request));
}

// Prints the warnings of an answer, and its refusal if it is one.
bool Client::accept(const HttpResponse& response) {
    for (const auto& [name, value] : response.headers)
        if (name == "Warning")
            print("Warning: " + textOf(Json::parse(value.substr(value.find('"')), nullptr, false)));
    if (response.status >= 400) errors_ << statusText(Json::parse(response.body, nullptr, false));
    return response.status < 400;
}

std::optional<std::string> Client::read(const QString& target, Headers headers, IfMissing missing) {
    ask({"GET", target.toStdString(), std::move(headers), {}});
    HttpResponse response = std::move(responses_[last_]);
    if ((response.status == 404 && missing == IfMissing::Ignore) || !accept(response)) return {};
    return std::move(response.body);
}

std::optional<Json> Client::get(const QString& target, const char* form, IfMissing missing) {
    const auto body = read(target, {{"Accept", form}}, missing);
    if (!body) return std::nullopt;
    return std::make_optional(Json::parse(*body, nullptr, false));
}

void Client::write(const char* method, const QString& target, const Json& body, const QString& done,
                   const char* type) {
    ask({method, target.toStdString(), {{"Content-Type", type}}, base::jsonText(body)});
    writes_[last_] = done;
}

void Client::follow(const QString& target, std::function<bool(const std::string&)> take,
                    const QString& errorAtEnd) {
    streams_[last_ + 1] = {std::move(take), errorAtEnd};
    ask({"GET", target.toStdString(), {}, {}});
}

void Client::converse(const QString& target, bool terminal, const char* command) {
    conversation_ = last_ + 1;
    terminal_ = terminal;
    streams_[conversation_] = {[this](const std::string& bytes) { return printMessage(bytes); },
                               {}};
    ask({.method = "GET",
         .target = target.toStdString() + "&stdout=true" +
                   (terminal ? "&stdin=true&tty=true" : "&stderr=true"),
         .headers = {{"Sec-WebSocket-Protocol", "v5.channel.k8s.io"}, {"Kubectl-Command", command}},
         .body = {},
         .asksForWebSocket = true});
}

bool Client::printMessage(std::string_view message) {
    if (static_cast<CommandChannel>(message.front()) != CommandChannel::Status) {
        if (!std::exchange(awaitsEcho_, false)) printPart(message.substr(1));
        return true;
    }
    const Json status = Json::parse(message.substr(1));
    if (status.contains("details"))
        print("command terminated with exit code " + textAt(status, "/details/causes/0/message"));
    else if (status.contains("message"))
        fail(textAt(status, "/message"));
    return false;
}

void Client::type(const QString& typed) {
    const bool isKey = typed == "\x03" || typed == "\x04";
    awaitsEcho_ = !isKey;
    handler_.hear(conversation_, static_cast<char>(CommandChannel::In) + typed.toStdString() +
                                     (isKey ? "" : "\n"));
}

bool Client::takeStep() {
    if (!step_ || !streams_.empty() || waits()) return false;
    auto step = std::exchange(step_, {}); // A step may set the next one.
    if (step()) return true;
    step_ = std::move(step);
    return false;
}

void Client::act(cluster::Intervention what) {
    if (const base::Status status = cluster_.act(std::move(what)); !status)
        fail(views::errorText(status.error()));
}

void Client::movedOn() {
    handler_.movedOn();
    if (waits()) return; // The answers are printed in the order of the requests.
    for (const auto& [number, done] : std::exchange(writes_, {}))
        if (accept(responses_[number]) && !done.isEmpty()) print(done);
}

void Client::respond(RequestNumber number, HttpResponse response) {
    if (!streams_.contains(number)) {
        responses_[number] = std::move(response);
        return;
    }
    if (accept(response) && !response.body.empty()) piece(number, response.body);
    if (!response.goesOn) streams_.erase(number);
}

void Client::piece(RequestNumber number, std::string bytes) {
    const auto stream = streams_.find(number);
    if (stream != streams_.end() && !stream->second.take(bytes)) streams_.erase(stream);
}

void Client::end(RequestNumber number) {
    const auto stream = streams_.extract(number);
    if (stream && !stream.mapped().errorAtEnd.isEmpty()) fail(stream.mapped().errorAtEnd);
}

} // namespace maqueta::app::kubectl
