// Programs that are not servers: hello-world, pause and kube-webhook-certgen.
#include "base/bytes/base64.h"
#include "base/json.h"
#include "base/sentence.h"
#include "images/programs/programs.h"
#include "images/programs/server.h"

namespace maqueta::images {
namespace {

int sayHello(System& system) {
    system.out("\nHello from Docker!\nThe image was pulled, its container ran, and it printed "
               "these lines.\n\n");
    return 0;
}

// "create" makes a Secret with a certificate. "patch" needs that Secret, but changes no webhook,
// because the model calls none.
class Certgen final : public shell::Copyable<Certgen> {
public:
    Next step(System& system) override {
        if (!call_) {
            flags_ = shell::Options(
                system,
                "host: namespace: secret-name: cert-name: key-name: ca-name: webhook-name: "
                "patch-mutating? patch-validating? patch-failure-policy: log-level: log-format:");
            if (!flags_) return Next::exit(flags_.status);
            if (flags_.operands != Words{"create"} && flags_.operands != Words{"patch"})
                return Next::exit(system.unknown(
                    MAQUETA_TEXT("Remarks", "this command of kube-webhook-certgen")));
            ask(system, {.target = secrets() + '/' + flags_.value("secret-name")});
        }
        if (!hasEnded(system, *call_)) return call_->wait();
        const std::optional<http::Response> answer = http::readResponse(call_->result.bytes);
        if (!answer)
            return end(system, "fatal",
                       "error getting secret: " +
                           std::string(shell::errorText(call_->result.fate)));
        const bool creates = flags_.operands[0] == "create";
        if (answer->status / 100 == 2)
            return end(system, "info",
                       !creates  ? "Patched hook(s)"
                       : posted_ ? "secret saved"
                                 : "secret already exists");
        if (answer->status != 404 || !creates || posted_)
            return end(system, "fatal", "error getting secret: " + answer->body);
        tell(system, "info", "creating new secret");
        posted_ = true;
        ask(system, {.method = "POST",
                     .target = secrets(),
                     .headers = {{"Content-Type", "application/json"}},
                     .body = secret()});
        return Next::go();
    }

private:
    std::string secrets() const {
        return "/api/v1/namespaces/" + flags_.value("namespace") + "/secrets";
    }

    std::string secret() const {
        base::Json made{{"apiVersion", "v1"}, {"kind", "Secret"}};
        made["metadata"]["name"] = flags_.value("secret-name");
        for (const std::string part : {"ca", "cert", "key"})
            made["data"][flags_.value(part + "-name", part)] =
                base::encodeBase64("The model has no real " + part + " here.\n");
        return base::jsonText(made);
    }

    void ask(System& system, http::Request request) {
        constexpr std::uint16_t https = 443;
        const std::string* address = system.environment().find("KUBERNETES_SERVICE_HOST");
        const std::string host = address ? *address : "kubernetes.default.svc";
        request.headers.emplace_back("Host", host);
        request.headers.emplace_back(
            "Authorization",
            "Bearer " +
                system.files().read("/var/run/secrets/kubernetes.io/serviceaccount/token").value);
        call_.emplace(
            shell::Dial{.host = host, .port = https, .bytes = http::spell(request), .tls = true},
            shell::CallLimits{sim::seconds(30)});
    }

    static void tell(System& system, std::string_view level, const std::string& message) {
        system.err(
            base::jsonText(
                {{"level", level}, {"msg", message}, {"time", sim::rfc3339(system.date())}}) +
            '\n');
    }
    static Next end(System& system, std::string_view level, const std::string& message) {
        tell(system, level, message);
        return Next::exit(level == "fatal" ? 1 : 0);
    }

    shell::Options flags_;
    std::optional<shell::Call> call_;
    bool posted_ = false;
};

} // namespace

std::vector<shell::Applet> jobPrograms() {
    return {{"hello", sayHello},
            {"pause", shell::startIdle},
            {"kube-webhook-certgen", shell::started<Certgen>}};
}

} // namespace maqueta::images
