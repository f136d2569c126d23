#include "images/programs/etcd/commands.h"

#include "base/bytes/base64.h"
#include "base/sentence.h"
#include "base/strings.h"

namespace maqueta::images::etcd {
namespace {

using base::Json;
using shell::System;
using shell::Words;

std::string plain(const Json& value) {
    return value.is_array()    ? base::joined(value, ",", plain)
           : value.is_string() ? value.get<std::string>()
                               : value.dump();
}

std::string decoded(const Json& value) {
    return base::decodeBase64(plain(value)).value_or("");
}

// For answers that have no table.
int printText(System& system, const Invocation& call, const std::string& text) {
    if (call.format() == "table")
        return failWith(system, "table not supported as output format", badFeature);
    system.out(call.format() == "json" ? jsonOf(call.answers.front()) + '\n' : text);
    return 0;
}

int printMembers(System& system, Invocation& call) {
    std::vector<Words> rows{{"ID", "STATUS", "NAME", "PEER ADDRS", "CLIENT ADDRS", "IS LEARNER"}};
    for (const Json& m : call.answers.front()["members"])
        rows.push_back({idText(m["ID"]), m["clientURLs"].empty() ? "unstarted" : "started",
                        plain(m["name"]), plain(m["peerURLs"]), plain(m["clientURLs"]),
                        plain(m["isLearner"])});
    return printRows(system, call, call.answers.front(), rows);
}

std::string memberLine(const Invocation& call, std::uint64_t id, const char* what) {
    const auto padded = [](std::uint64_t n) {
        return std::string(16 - idText(n).size(), ' ') + idText(n);
    };
    return "Member " + padded(id) + what + padded(call.answers.front()["header"]["cluster_id"]) +
           '\n';
}

int prepareAdd(System& system, Invocation& call) {
    const std::string url = call.options.value("peer-urls");
    if (call.options.operands.empty())
        return failWith(system, "member name not provided", badArguments);
    if (call.options.operands.size() > 1)
        return failWith(system, "too many arguments", badArguments);
    if (url.empty()) return failWith(system, "member peer urls not provided", badArguments);
    if (base::contains(url, ','))
        return system.unknown(MAQUETA_TEXT("Remarks", "a member with several peer URLs"));
    if (const std::string wrong = peerUrlError(url); !wrong.empty()) return failWith(system, wrong);
    call.request.update({{"peer", url}, {"learner", call.flag("learner")}});
    return 0;
}

int printAdded(System& system, Invocation& call) {
    const Json& answer = call.answers.front();
    const std::string& name = call.options.operands.front();
    const std::string cluster = base::joined(answer["members"], ",", [&](const Json& m) {
        return (m["ID"] == answer["member"]["ID"] ? name : plain(m["name"])) + '=' +
               plain(m["peerURLs"]);
    });
    return printText(
        system, call,
        memberLine(call, answer["member"]["ID"], " added to cluster ") + "\nETCD_NAME=" +
            base::jsonText(name) + "\nETCD_INITIAL_CLUSTER=" + base::jsonText(cluster) +
            "\nETCD_INITIAL_ADVERTISE_PEER_URLS=" + base::jsonText(call.request["peer"]) +
            "\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\n");
}

int prepareMemberId(System& system, Invocation& call) {
    const Words& words = call.options.operands;
    if (words.size() != 1) return failWith(system, "member ID is not provided", badArguments);
    const auto id = base::wholeNumber<std::uint64_t>(words[0], 16);
    if (!id)
        return failWith(system,
                        "bad member ID arg (strconv.ParseUint: parsing \"" + words[0] +
                            "\": invalid syntax), expecting ID in Hex",
                        badArguments);
    call.request["id"] = *id;
    return 0;
}

int printChanged(System& system, Invocation& call) {
    const bool removed = call.request["call"] == "member remove";
    return printText(system, call,
                     memberLine(call, call.request["id"],
                                removed ? " removed from cluster " : " promoted in cluster "));
}

int printStatus(System& system, Invocation& call) {
    std::vector<Words> rows{{"ENDPOINT", "ID", "VERSION", "DB SIZE", "IS LEADER", "IS LEARNER",
                             "RAFT TERM", "RAFT INDEX", "RAFT APPLIED INDEX", "ERRORS"}};
    const bool isOld = isBefore36(system.etcdVersion());
    const auto addColumns = [](Words& row, const char* storage, const Words& sizes,
                               const Words& last) {
        row.insert(row.begin() + 4, sizes.begin(), sizes.end());
        row.insert(row.begin() + 3, storage);
        row.insert(row.end(), last.begin(), last.end());
    };
    if (!isOld)
        addColumns(rows[0], "STORAGE VERSION", {"IN USE", "PERCENTAGE NOT IN USE", "QUOTA"},
                   {"DOWNGRADE TARGET VERSION", "DOWNGRADE ENABLED"});
    Json all;
    for (std::size_t i = 0; i < call.answers.size(); ++i) {
        const Json& s = call.answers[i];
        if (s.contains("error")) {
            system.err("Failed to get the status of endpoint " + call.endpoints[i] + " (" +
                       plain(s["error"]) + ")\n");
            continue;
        }
        const Json& id = s["header"]["member_id"];
        all.push_back({{"Endpoint", call.endpoints[i]}, {"Status", s}});
        rows.push_back({call.endpoints[i], idText(id), plain(s["version"]), sizeText(s["dbSize"]),
                        plain(s["leader"] == id), plain(s["isLearner"]), plain(s["raftTerm"]),
                        plain(s["raftIndex"]), plain(s["raftAppliedIndex"]),
                        base::joined(s["errors"], ", ", plain)});
        if (isOld) continue;
        const std::int64_t size = s["dbSize"], used = s["dbSizeInUse"];
        addColumns(rows.back(), "3.6.0",
                   {sizeText(used),
                    std::to_string(100 - used * 100 / std::max<std::int64_t>(size, 1)) + '%',
                    sizeText(s["dbSizeQuota"])},
                   {"", "false"});
    }
    printRows(system, call, all, rows);
    return all.size() == call.answers.size() ? 0 : 1;
}

int printHealth(System& system, Invocation& call) {
    std::vector<Words> rows{{"ENDPOINT", "HEALTH", "TOOK", "ERROR"}};
    Json all;
    bool healthy = true;
    for (std::size_t i = 0; i < call.answers.size(); ++i) {
        const std::string& endpoint = call.endpoints[i];
        const std::string error = call.answers[i].value("error", "");
        const std::string took =
            call.answers[i].value("took", call.options.value("command-timeout", "5s"));
        healthy = healthy && error.empty();
        all.push_back(
            {{"endpoint", endpoint}, {"health", error.empty()}, {"took", took}, {"error", error}});
        rows.push_back({endpoint, plain(error.empty()), took, error});
        const std::string verdict =
            error.empty() ? " is healthy: successfully committed proposal: took = " + took
                          : " is unhealthy: failed to commit proposal: " + error;
        if (call.format() == "simple")
            system.write(error.empty() ? 1 : 2, endpoint + verdict + '\n');
    }
    if (call.format() != "simple") printRows(system, call, all, rows);
    return healthy ? 0 : failWith(system, "unhealthy cluster");
}

int prepareGet(System& system, Invocation& call) {
    const Words& words = call.options.operands;
    const bool prefix = call.flag("prefix"), from = call.flag("from-key");
    const std::string consistency = call.options.value("consistency", "l");
    const std::pair<bool, std::string> mistakes[] = {
        {words.empty(),
         "get command needs one argument as key and an optional argument as range_end"},
        {prefix && from, "`--prefix` and `--from-key` cannot be set at the same time, choose one"},
        {call.flag("keys-only") && call.flag("count-only"),
         "`--keys-only` and `--count-only` cannot be set at the same time, choose one"},
        {words.size() > 1 && (prefix || from),
         "too many arguments, only accept one argument when `--prefix` or `--from-key` is set"}};
    for (const auto& [made, message] : mistakes)
        if (made) return failWith(system, message, badArguments);
    if (consistency != "l" && consistency != "s")
        return failWith(system, "unknown consistency flag \"" + consistency + '"', badFeature);
    for (const char* name : {"rev", "limit"}) {
        const auto number = base::wholeNumber(call.options.value(name, "0"));
        if (!number)
            return failWith(system, "invalid argument \"" + call.options.value(name) +
                                        "\" for \"--" + name + "\" flag");
        call.request[name] = *number;
    }
    call.request.update({{"key", words[0]},
                         {"end", from               ? std::string(1, '\0')
                                 : words.size() > 1 ? words[1]
                                                    : ""},
                         {"prefix", prefix},
                         {"keysOnly", call.flag("keys-only")},
                         {"countOnly", call.flag("count-only")},
                         {"serializable", consistency == "s"}});
    return 0;
}

int printKeys(System& system, Invocation& call) {
    if (call.flag("count-only") && call.format() != "fields")
        return failWith(system, "--count-only is only for `--write-out=fields`", badArguments);
    if (call.flag("print-value-only") && call.format() != "simple")
        return failWith(system, "print-value-only is only for `--write-out=simple`", badArguments);
    Json& answer = call.answers.front();
    std::string text;
    if (call.format() != "fields") {
        for (const Json& kv : answer["kvs"]) {
            if (!call.flag("print-value-only")) text += decoded(kv["key"]) + '\n';
            text += decoded(kv["value"]) + '\n';
        }
        return printText(system, call, text);
    }
    const auto add = [&](const Json& from, std::string_view fields) {
        for (const std::string_view pair : base::wordsOf(fields)) {
            const auto [label, name] = base::cut(pair, '=');
            const Json& value = from[name];
            text += base::jsonText(label) + " : " +
                    base::jsonText(value.is_string() ? Json(decoded(value)) : value) + '\n';
        }
    };
    add(answer["header"],
        "ClusterID=cluster_id MemberID=member_id Revision=revision RaftTerm=raft_term");
    for (const Json& kv : answer["kvs"])
        add(kv, "Key=key CreateRevision=create_revision ModRevision=mod_revision Version=version "
                "Value=value Lease=lease");
    add(answer, "More=more Count=count");
    return printText(system, call, text);
}

int printAlarms(System& system, Invocation& call) {
    return printText(system, call,
                     base::joined(call.answers.front()["alarms"], "", [](const Json& alarm) {
                         return "memberID:" + plain(alarm["memberID"]) + " alarm:NOSPACE \n";
                     }));
}

int prepareCompaction(System& system, Invocation& call) {
    const Words& words = call.options.operands;
    if (words.size() != 1)
        return failWith(system, "compaction command needs 1 argument", badArguments);
    const auto revision = base::wholeNumber(words[0]);
    if (!revision)
        return failWith(system, "strconv.ParseInt: parsing \"" + words[0] + "\": invalid syntax");
    call.request["rev"] = *revision;
    return 0;
}

int printCompacted(System& system, Invocation& call) {
    system.out("compacted revision " + plain(call.request["rev"]) + '\n');
    return 0;
}

int printDefragmented(System& system, Invocation& call) {
    int status = 0;
    for (std::size_t i = 0; i < call.answers.size(); ++i) {
        const std::string member = "etcd member[" + call.endpoints[i] + ']';
        if (call.answers[i].contains("error")) {
            system.err("Failed to defragment " + member + " (" + plain(call.answers[i]["error"]) +
                       ")\n");
            status = 1;
        } else {
            system.out("Finished defragmenting " + member + '\n');
        }
    }
    return status;
}

} // namespace

int failWith(System& system, const std::string& message, int status) {
    system.err("Error: " + message + '\n');
    return status;
}

int printRows(System& system, const Invocation& call, const Json& json,
              const std::vector<Words>& rows) {
    if (call.format() == "json")
        system.out(jsonOf(json) + '\n');
    else if (call.format() == "table")
        system.out(tableOf(rows));
    else
        for (const Words& row : std::span(rows).subspan(1))
            system.out(base::joined(row, ", ") + '\n');
    return 0;
}

std::string peerUrlError(const std::string& url) {
    if (!url.starts_with("http://") && !url.starts_with("https://"))
        return "URL scheme must be http, https, unix, or unixs: " + url;
    const std::string address = url.substr(url.find('/') + 2);
    if (!base::contains(address, ':'))
        return "URL address does not have the form \"host:port\": " + url;
    return base::contains(address, '/') ? "URL must not contain a path: " + url : "";
}

std::span<const Command> commands() {
    using enum Command::Asks;
    static constexpr Command rows[] = {
        {"alarm disarm", "", nullptr, printAlarms},
        {"alarm list", "", nullptr, printAlarms},
        {"compaction", "physical?", prepareCompaction, printCompacted},
        {"defrag", "cluster?", nullptr, printDefragmented, EachEndpoint},
        {"endpoint health", "cluster?", nullptr, printHealth, EachEndpoint},
        {"endpoint status", "cluster?", nullptr, printStatus, EachEndpoint},
        {"get",
         "prefix? from-key? keys-only? count-only? print-value-only? rev: limit: consistency:",
         prepareGet, printKeys},
        {"member add", "peer-urls: learner?", prepareAdd, printAdded},
        {"member list", "", nullptr, printMembers},
        {"member promote", "", prepareMemberId, printChanged},
        {"member remove", "", prepareMemberId, printChanged},
        {"snapshot restore",
         "data-dir: name: initial-cluster: initial-cluster-token: initial-advertise-peer-urls: "
         "skip-hash-check? bump-revision: mark-compacted?",
         prepareRestore, finishRestore, NoEndpoint},
        {"snapshot save", "", prepareSave, finishSave},
        {"snapshot status", "", prepareStatus, printSnapshotStatus, NoEndpoint}};
    return rows;
}

} // namespace maqueta::images::etcd
