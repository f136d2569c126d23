#include "images/programs/etcd/output.h"

#include "base/strings.h"

#include <algorithm>
#include <charconv>

namespace maqueta::images::etcd {

std::string logTime(sim::Time at) {
    constexpr std::int64_t million = 1'000'000;
    std::string text = sim::rfc3339(at);
    return text.insert(text.size() - 1,
                       "." + std::to_string(million + at.ns / 1000 % million).substr(1));
}

std::string logLine(sim::Time at, std::string_view level, std::string_view message,
                    const LogFields& fields) {
    LogFields all{{"level", level}, {"ts", logTime(at)}, {"msg", message}};
    all.insert(all.end(), fields.begin(), fields.end());
    const auto member = [](const auto& one) {
        return base::jsonText(one.first) + ':' + base::jsonText(one.second);
    };
    return '{' + base::joined(all, ",", member) + "}\n";
}

std::string idText(std::uint64_t id) {
    char digits[16];
    return {digits, std::to_chars(digits, std::end(digits), id, 16).ptr};
}

std::string sizeText(std::int64_t bytes) {
    std::int64_t unit = 1000;
    const char* prefix = "kMG";
    for (; bytes >= unit * 1000 && *prefix != 'G'; ++prefix) unit *= 1000;
    const std::int64_t tenths = (bytes * 10 + unit / 2) / unit;
    const std::string number = tenths < 100
                                   ? std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10)
                                   : std::to_string((bytes + unit / 2) / unit);
    return number + ' ' + *prefix + 'B';
}

std::string tableOf(const std::vector<shell::Words>& rows) {
    std::vector<std::size_t> widths(rows.front().size());
    for (const shell::Words& row : rows)
        for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
    std::string rule;
    for (const std::size_t width : widths) rule.append("+").append(width + 2, '-');
    rule += "+\n";
    std::string text = rule;
    for (const shell::Words& row : rows) {
        const bool heading = &row == &rows.front();
        for (std::size_t i = 0; i < row.size(); ++i) {
            const std::size_t room = widths[i] - row[i].size(), left = heading ? room / 2 : room;
            text.append("|").append(left + 1, ' ').append(row[i]).append(room - left + 1, ' ');
        }
        text.append("|\n").append(heading ? rule : "");
    }
    return text + rule;
}

std::string jsonOf(const base::Json& answer) {
    constexpr std::string_view order =
        "Endpoint Status header cluster_id member_id hash revision raft_term totalKey totalSize "
        "member members ID name peerURLs clientURLs kvs key create_revision mod_revision version "
        "value lease more count dbSize leader raftIndex raftTerm raftAppliedIndex errors "
        "dbSizeInUse isLearner alarms memberID alarm endpoint health took error";
    if (answer.is_array()) return '[' + base::joined(answer, ",", jsonOf) + ']';
    if (!answer.is_object()) return base::jsonText(answer);
    shell::Words members;
    for (const std::string_view name : base::wordsOf(order)) {
        const auto value = answer.find(name);
        // Json(type) is the empty value of that type.
        if (value != answer.end() && (name == "health" || *value != base::Json(value->type())))
            members.push_back(base::jsonText(name) + ':' + jsonOf(*value));
    }
    return '{' + base::joined(members, ",") + '}';
}

} // namespace maqueta::images::etcd
