#include "diagram/figure/entry_hosts.h"

#include "base/strings.h"
#include "diagram/figure/parts.h"

namespace maqueta::diagram {
namespace {

// "/log" of the regular expressions "/log/(.*)" and "/(log)(.*)".
std::string beginningOf(std::string path) {
    for (std::size_t open = path.find('('); open != path.npos; open = path.find('(')) {
        const std::size_t close = path.find_first_of(")(.*+?|[\\$", open + 1);
        const bool isPlainText = close != path.npos && path[close] == ')' &&
                                 path.find_first_of("*+?{", close) != close + 1;
        if (!isPlainText) break;
        path.erase(close, 1).erase(open, 1);
    }

    if (const std::size_t group = path.find('('); group != std::string::npos)
        path.erase(group > 1 && path[group - 1] == '/' ? group - 1 : group);
    if (path.ends_with("/?")) path.erase(std::max<std::size_t>(path.size() - 2, 1));
    return path;
}

std::string sharedDomainOf(const std::set<std::string>& hosts) {
    if (hosts.size() < 2) return {};

    std::string domain = *hosts.begin();
    const auto liesInIt = [&](const std::string& host) {
        return ('.' + host).ends_with('.' + domain);
    };
    while (domain.contains('.') && !std::ranges::all_of(hosts, liesInIt))
        domain.erase(0, domain.find('.') + 1);
    const bool saysEnough =
        domain.contains('.') || !base::isListed(domain, "com dev io local localhost net org test");
    return saysEnough && std::ranges::all_of(hosts, liesInIt) ? domain : std::string();
}

} // namespace

EntryHosts::EntryHosts(std::set<std::string> hosts, const Survey& survey)
    : hosts_(std::move(hosts)), survey_(survey), domain_(sharedDomainOf(hosts_)) {}

// A star would claim a wildcard host.
std::string EntryHosts::textOfBox() const {
    if (domain_.empty()) return firstAndCount(*hosts_.begin(), hosts_.size());
    if (hosts_.contains(domain_)) return firstAndCount(domain_, hosts_.size());
    return survey_.say({MAQUETA_TEXT("Board", "hosts in {domain}"), {{"domain", domain_}}});
}

std::string EntryHosts::textOfLine(const application::RouterLine& line,
                                   const application::Router& router) const {
    std::set<std::string> withSameLine;
    for (const application::RouterLine& other : router.lines)
        if (other.path == line.path && other.service == line.service)
            withSameLine.insert(other.host);

    const std::string path = beginningOf(line.path);
    if (hosts_.size() < 2 || line.host.empty() || line.host == domain_ || withSameLine == hosts_)
        return path;

    const std::string below = path == "/" ? "" : path;
    if (domain_.empty() || !line.host.ends_with('.' + domain_)) return line.host + below;

    const std::string own = line.host.substr(0, line.host.size() - domain_.size() - 1);
    if (own == line.service) return below;

    const std::string host = survey_.say({MAQUETA_TEXT("Board", "host {name}"), {{"name", own}}});
    return below.empty() ? host : host + ' ' + below;
}

} // namespace maqueta::diagram
