#include "app/server/kubelet/exec.h"

#include "api/serving/failures.h"
#include "app/server/kubelet/programs.h"
#include "base/base64.h"

#include <openssl/sha.h>

namespace maqueta::app {
namespace {

enum class ExecChannel : char { Out = 1, Errors = 2, Status = 3 };

// RFC 6455, section 4.2.2.
std::string acceptKey(const std::string& key) {
    const std::string text = key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11";
    std::string digest(SHA_DIGEST_LENGTH, '\0');
    SHA1(reinterpret_cast<const unsigned char*>(text.data()), text.size(),
         reinterpret_cast<unsigned char*>(digest.data()));
    return base::encodeBase64(digest);
}

// Binary messages that each begin with their channel (section 5.2).
std::string framesOf(ExecChannel channel, std::string_view bytes) {
    constexpr std::size_t longest = 32 << 10, twoByteLength = 126;
    std::string frames;
    for (std::size_t at = 0; at < bytes.size(); at += longest) {
        const std::string_view part = bytes.substr(at, longest);
        const std::size_t size = part.size() + 1;
        frames += {'\x82', static_cast<char>(std::min(size, twoByteLength))};
        if (size >= twoByteLength)
            frames += {static_cast<char>(size >> 8), static_cast<char>(size)};
        frames.append(1, static_cast<char>(channel)).append(part);
    }
    return frames;
}

base::Json exitStatus(int code) {
    if (code == 0) return {{"metadata", base::Json::object()}, {"status", "Success"}};
    const base::Json cause = {{"reason", "ExitCode"}, {"message", std::to_string(code)}};
    return {{"metadata", base::Json::object()},
            {"status", "Failure"},
            {"message", "command terminated with non-zero exit code: " + std::to_string(code)},
            {"reason", "NonZeroExitCode"},
            {"details", {{"causes", base::Json::array({cause})}}}};
}

ProgramOutput runCommand(const RequestInfo& asked, ServedCluster& cluster) {
    constexpr int notFound = 127;
    std::vector<std::string> command;
    for (const auto& [name, value] : asked.url.query)
        if (name == "command") command.push_back(value);
    std::optional<PodProgram> program = readProgram(command);
    if (!program)
        return {{},
                "the containers of this model run only: curl URL, wget URL, nslookup NAME\n",
                notFound};
    program->request.ns = asked.route.ns;
    program->request.pod = asked.route.name;
    if (program->acts())
        if (const base::Status sent = cluster.act(program->request); !sent)
            return {{}, sent.error().message + "\n", 1};
    return outputOf(*program, cluster.world());
}

// A terminal has one channel, and returns to the beginning of each line.
ProgramOutput onTerminal(const ProgramOutput& output) {
    std::string text;
    for (const char c : output.out + output.errors) text.append(c == '\n' ? "\r" : "") += c;
    return {text, {}, output.exitCode};
}

} // namespace

HttpResponse execInPod(const HttpRequest& http, const RequestInfo& asked, ServedCluster& cluster) {
    const std::string key = headerText(http, "Sec-WebSocket-Key");
    std::string protocol;
    for (const char* known : {"v4.channel.k8s.io", "v5.channel.k8s.io"})
        if (headerText(http, "Sec-WebSocket-Protocol").find(known) != std::string::npos)
            protocol = known;
    if (key.empty() || protocol.empty())
        return failureResponse(
            api::badRequest("exec needs a WebSocket, as kubectl opens since 1.30"));
    ProgramOutput output = runCommand(asked, cluster);
    if (asked.url.flag("tty")) output = onTerminal(output);
    HttpResponse response;
    response.status = switchingProtocols;
    response.headers = {{"Upgrade", "websocket"},
                        {"Connection", "Upgrade"},
                        {"Sec-WebSocket-Accept", acceptKey(key)},
                        {"Sec-WebSocket-Protocol", protocol}};
    if (asked.url.flag("stdout")) response.body += framesOf(ExecChannel::Out, output.out);
    if (asked.url.flag("stderr")) response.body += framesOf(ExecChannel::Errors, output.errors);
    response.body += framesOf(ExecChannel::Status, exitStatus(output.exitCode).dump());
    response.body += "\x88\x02\x03\xe8"; // close, with code 1000
    return response;
}

} // namespace maqueta::app
