// The commands on snapshot files, which have Maqueta's format and not bbolt's.
#include "base/bytes/base64.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "images/programs/etcd/commands.h"

namespace maqueta::images::etcd {
namespace {

using shell::Errno;
using shell::System;

constexpr const char* defaultPeer = "http://localhost:2380";

// As Go words it: "open /a: no such file or directory".
std::string fileError(const std::string& operation, const std::string& path, Errno why) {
    return operation + ' ' + path + ": " + base::lowerCase(text(why));
}

int checkUse(System& system, const Invocation& call) {
    const std::string name = call.request["call"];
    if (system.name() == "etcdctl")
        system.err("Deprecated: Use `etcdutl " + name + "` instead.\n\n");
    return call.options.operands.size() == 1
               ? 0
               : failWith(system, name + " requires exactly one argument", badArguments);
}

int attachFile(System& system, Invocation& call, const char* operation) {
    const std::string& path = call.options.operands.front();
    const auto bytes = system.files().read(path);
    if (!bytes) return failWith(system, fileError(operation, path, bytes.error));
    call.request["bytes"] = base::encodeBase64(*bytes);
    return 0;
}

} // namespace

int prepareSave(System& system, Invocation& call) {
    if (call.options.operands.size() != 1)
        return failWith(system, "snapshot save expects one argument", badArguments);
    if (call.endpoints.size() > 1)
        return failWith(system,
                        "snapshot must be requested to one selected node, not multiple [" +
                            base::joined(call.endpoints, " ") + ']',
                        interrupted);
    const std::string part = call.options.operands.front() + ".part";
    if (const Errno why = system.files().write(part, {}); why != Errno::None)
        return failWith(system,
                        "could not open " + part + " (" + fileError("open", part, why) + ')',
                        interrupted);
    system.files().remove(part);
    system.err(logLine(system.date(), "info", "created temporary db file", {{"path", part}}));
    return 0;
}

int finishSave(System& system, Invocation& call) {
    const std::string& path = call.options.operands.front();
    const std::string part = path + ".part";
    const std::string bytes =
        base::decodeBase64(call.answers.front().value("bytes", "")).value_or("");
    Errno why = system.files().write(part, bytes);
    system.files().setMode(part, 0600);
    if (why == Errno::None) why = system.files().rename(part, path);
    if (why != Errno::None) {
        system.files().remove(part);
        return failWith(system, fileError("write", path, why), interrupted);
    }
    system.err(
        logLine(system.date(), "info", "fetched snapshot",
                {{"endpoint", call.endpoints.front()}, {"size", sizeText(std::ssize(bytes))}}));
    system.err(logLine(system.date(), "info", "saved", {{"path", path}}));
    system.out("Snapshot saved at " + path + '\n');
    if (!isBefore36(system.etcdVersion())) system.out("Server version 3.6.0\n");
    return 0;
}

int prepareStatus(System& system, Invocation& call) {
    const int status = checkUse(system, call);
    return status != 0 ? status : attachFile(system, call, "stat");
}

int printSnapshotStatus(System& system, Invocation& call) {
    const base::Json& s = call.answers.front();
    std::vector<shell::Words> rows{
        {"HASH", "REVISION", "TOTAL KEYS", "TOTAL SIZE"},
        {idText(s["hash"]), s["revision"].dump(), s["totalKey"].dump(), sizeText(s["totalSize"])}};
    if (!isBefore36(system.etcdVersion())) {
        rows[0].emplace_back("VERSION");
        rows[1].emplace_back("3.6.0");
    }
    return printRows(system, call, s, rows);
}

int prepareRestore(System& system, Invocation& call) {
    const shell::Options& options = call.options;
    const bool needsFolder = system.name() == "etcdutl" && isBefore36(system.etcdVersion());
    if (needsFolder && !options.has("data-dir"))
        return failWith(system, "required flag(s) \"data-dir\" not set");
    if (const int status = checkUse(system, call); status != 0) return status;
    const std::int64_t bump = base::wholeNumber(options.value("bump-revision", "0")).value_or(-1);
    if (bump < 0) return failWith(system, "invalid argument for \"--bump-revision\" flag");
    if ((bump > 0) != call.flag("mark-compacted"))
        return failWith(system, "--mark-compacted required if --revision-bump > 0", badArguments);
    const std::string name = options.value("name", "default");
    const std::string peer = options.value("initial-advertise-peer-urls", defaultPeer);
    const std::string cluster =
        options.value("initial-cluster", std::string("default=") + defaultPeer);
    std::string own;
    for (const std::string_view member : base::split(cluster, ',')) {
        const std::string url(base::cut(member, '=').second);
        if (const std::string wrong = peerUrlError(url); !wrong.empty())
            return failWith(system, wrong);
        if (base::cut(member, '=').first == name) own = url;
    }
    if (own.empty())
        return failWith(system, "couldn't find local name \"" + name +
                                    "\" in the initial cluster configuration");

    const std::string folder = options.value("data-dir", name + ".etcd");
    if (const auto names = system.files().list(folder);
        names ? !names->empty() : names.error != Errno::NoEntry)
        return failWith(system, "data-dir \"" + folder + "\" not empty or could not be read");

    call.request["folder"] = folder;
    call.request["name"] = name;
    call.request["advertised"] = peer;
    call.request["checksHash"] = !call.flag("skip-hash-check");
    call.request["log"] = {{"id", idText(system.random())},
                           {"peer", own},
                           {"cluster", cluster},
                           {"token", options.value("initial-cluster-token", "etcd-cluster")},
                           {"bump", bump}};
    return attachFile(system, call, "open");
}

int finishRestore(System& system, Invocation& call) {
    const std::string folder = call.request["folder"];
    const std::string& snapshot = call.options.operands.front();
    const std::pair<std::string, std::string> files[] = {
        {folder + databaseFile, *system.files().read(snapshot)},
        {folder + logFile, base::jsonText(call.request["log"])}};
    for (const auto& [path, content] : files) {
        Errno why = system.files().makeDirectories(shell::folderOf(path));
        if (why == Errno::None) why = system.files().write(path, content);
        if (why != Errno::None) return failWith(system, fileError("open", path, why));
    }
    system.err(sim::rfc3339(system.date()) +
               "\tinfo\tsnapshot/v3_snapshot.go:293\trestored snapshot\t{\"path\": " +
               base::jsonText(snapshot) + ", \"data-dir\": " + base::jsonText(folder) + "}\n");
    if (const std::string warning = call.answers.front().value("warning", ""); !warning.empty())
        system.err(base::warningRemark(warning));
    return 0;
}

} // namespace maqueta::images::etcd
