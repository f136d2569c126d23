// The HTTP client of one command. It hands requests to an ApiHandler of its own without a socket,
// and collects what the command prints. The Prompt owns it until the command has ended.
#pragma once

#include "app/kubectl/command_line.h"
#include "app/server/handler/api_handler.h"

#include <functional>
#include <map>

namespace maqueta::app::kubectl {

using base::Json;

// Returns what stands at a JSON pointer such as "/spec/replicas", or null.
const Json& at(const Json& json, std::string_view pointer);
// Returns a text without its quotes, a number as its digits, and an empty text for null.
QString textOf(const Json& json);
QString textAt(const Json& json, std::string_view pointer);
// Encodes a text for the path or the query of a URL.
QString escaped(const QString& text);

class Client final : private ResponseWriter {
public:
    Client(ServedCluster& served, const QString& typed);

    void print(const QString& text);
    void printPart(std::string_view bytes); // Container output, possibly half a line.
    void fail(const QString& why) { errors_ << "error: " + why; }
    bool failed() const { return !errors_.isEmpty(); }
    // Errors come last, as kubectl prints them.
    QStringList takeOutput();

    // A read is answered at once. It returns nothing when it is refused, and prints why.
    enum class IfMissing { Fail, Ignore };
    std::optional<std::string> read(const QString& target, Headers headers = {},
                                    IfMissing missing = IfMissing::Fail);
    std::optional<Json> get(const QString& target, const char* form = "application/json",
                            IfMissing missing = IfMissing::Fail);
    // Prints `done`, or the refusal, when the cluster has answered. `type` is that of the body.
    void write(const char* method, const QString& target, const Json& body, const QString& done,
               const char* type = "application/json");
    // Hands each piece of an answer to `take` until that returns false, or the answer ends.
    void follow(const QString& target, std::function<bool(const std::string&)> take,
                const QString& errorAtEnd = {});
    // Runs `exec` or `attach`, and prints what comes. `command` is the header Kubectl-Command.
    void converse(const QString& target, bool terminal, const char* command);
    // The step is tried whenever all requests are answered, until it returns true.
    void then(std::function<bool()> step) { step_ = std::move(step); }
    // Asks for an act of the model that stands for many requests. The Prompt prints its answers.
    void act(cluster::Intervention what);

    // The cluster has run on, so answers may have come.
    void movedOn();
    bool takeStep(); // Returns whether a step existed and is done.
    bool waits() const { return handler_.waiting() > 0; }
    bool follows() const { return !streams_.empty() || step_; }

    // For a command that runs in a container.
    bool converses() const { return streams_.contains(conversation_); }
    bool hasTerminal() const { return converses() && terminal_; }
    bool awaitsLine() const { return hasTerminal() && !waits(); }
    bool needsClock() const { return converses() ? waits() : step_ != nullptr; }
    QString takeSign() { return QString::fromStdString(std::exchange(unfinished_, {})); }
    void type(const QString& typed); // A line, Ctrl+C or Ctrl+D.
    void hangUp() { handler_.forget(conversation_); }

    // Only for what the model knows beyond the API: the warnings of `apply` and the "Why:" of
    // `describe`. Objects are read by requests.
    const cluster::World& world() const { return cluster_.world(); }

    CommandLine line;

private:
    struct Stream {
        std::function<bool(const std::string&)> take;
        QString errorAtEnd;
    };
    void ask(HttpRequest request);
    bool printMessage(std::string_view message);
    bool accept(const HttpResponse& response);
    void respond(RequestNumber number, HttpResponse response) override;
    void piece(RequestNumber number, std::string bytes) override;
    void end(RequestNumber number) override;

    ServedCluster& cluster_;
    ApiHandler handler_;
    std::string session_; // Groups the writes of one command into one undo step.
    RequestNumber last_ = 0;
    std::map<RequestNumber, HttpResponse> responses_;
    std::map<RequestNumber, QString> writes_; // The success message of each pending write.
    std::map<RequestNumber, Stream> streams_;
    std::function<bool()> step_;
    RequestNumber conversation_ = 0;
    bool terminal_ = false;
    bool awaitsEcho_ = false; // The person sees the typed line already.
    QStringList output_, errors_;
    std::string unfinished_; // Output that has no line break yet.
};

} // namespace maqueta::app::kubectl
