// Tools that report a process's user and host.
#include "base/strings.h"
#include "shell/applets/tools.h"
#include "shell/net/call.h"

namespace maqueta::shell::tools {
namespace {

std::vector<std::uint32_t> groupsOf(const User& user) {
    std::vector<std::uint32_t> all{user.gid};
    for (const std::uint32_t group : user.groups)
        if (!base::isAmong(group, all)) all.push_back(group);
    return all;
}

int printVariables(System& system, const Environment& environment) {
    std::string all;
    for (const auto& [name, value] : environment.all()) all += concat({name, "=", value, "\n"});
    system.out(all);
    return 0;
}

} // namespace

int env(System& system) {
    Options options(system, "+i|ignore-environment u|unset:");
    if (!options) return options.status;
    Words& words = options.operands;
    auto word = words.begin();
    const bool dash = word != words.end() && *word == "-";
    Environment environment = dash || options.has("i") ? Environment() : system.environment();
    for (const std::string& name : options.values("u")) environment.erase(name);
    for (word += dash; word != words.end() && isAmong('=', *word); ++word)
        environment.set(word->substr(0, word->find('=')), word->substr(word->find('=') + 1));
    if (word == words.end()) return printVariables(system, environment);
    // Without a PATH the C library looks in the usual places.
    if (const auto file = system.which(*word, "/bin:/usr/bin"); file && !environment.find("PATH"))
        *word = *file;
    return become(system, {word, words.end()}, std::move(environment));
}

int printenv(System& system) {
    const Options options(system, "");
    if (!options) return options.status;
    if (options.operands.empty()) return printVariables(system, system.environment());
    int status = 0;
    for (const std::string& name : options.operands) {
        const std::string* value = system.environment().find(name);
        if (value) system.out(*value + '\n');
        status |= value ? 0 : 1;
    }
    return status;
}

int hostname(System& system) {
    const Options options(system, "i|ip-address I|all-ip-addresses f|fqdn|long s|short d|domain");
    if (!options) return options.status;
    if (!options.operands.empty())
        return complain(system, {"sethostname: Operation not permitted",
                                 "you must be root to change the host name"});
    const char wish = options.lastOf("iIfsd");
    std::string name(system.hostname());
    if (wish == 'f' || wish == 'd')
        if (const Words line = lineInHosts(system, system.address()); !line.empty()) name = line[1];
    if (wish == 's') name = base::cut(name, '.').first;
    if (wish == 'd') name = base::cut(name, '.').second;
    if (wish == 'i' || wish == 'I') name = concat({system.address(), wish == 'I' ? " " : ""});
    system.out(name + '\n');
    return 0;
}

int id(System& system) {
    const bool asGroups = system.name() == "groups";
    const Options options(system, "u|user g|group G|groups n|name r|real");
    if (!options) return options.status;
    const Accounts users = Accounts::users(system), groups = Accounts::groups(system);
    User user = system.user();
    if (!options.operands.empty()) {
        const Accounts::Entry* named = users.find(options.operands[0]);
        if (!named)
            return complain(system, {"unknown user %", "'%': no such user"}, options.operands[0]);
        user = {named->id, named->group};
    }
    const char part = asGroups ? 'G' : options.lastOf("ugG");
    int status = 0;
    const auto shown = [&](const Accounts& accounts, std::uint32_t number) {
        const Accounts::Entry* entry = accounts.find(number);
        std::string digits = std::to_string(number);
        if (!part) return entry ? concat({digits, "(", entry->name, ")"}) : digits;
        if (!options.has("n") && !asGroups) return digits;
        if (entry) return entry->name;
        status = complain(system,
                          {"unknown ID %", part == 'u' ? "cannot find name for user ID %"
                                                       : "cannot find name for group ID %"},
                          digits);
        return digits;
    };
    Words all;
    if (part == 'u') all = {shown(users, user.uid)};
    if (part == 'g') all = {shown(groups, user.gid)};
    if (all.empty())
        for (const std::uint32_t group : groupsOf(user)) all.push_back(shown(groups, group));
    system.out(part ? joined(all) + '\n'
                    : concat({"uid=", shown(users, user.uid), " gid=", all[0],
                              " groups=", joined(all, ","), "\n"}));
    return status;
}

int whoami(System& system) {
    const Accounts users = Accounts::users(system);
    const std::uint32_t uid = system.user().uid;
    if (!users.find(uid))
        return complain(system, {"unknown uid %", "cannot find name for user ID %"},
                        std::to_string(uid));
    system.out(users.nameOf(uid) + '\n');
    return 0;
}

int uname(System& system) {
    const Options options(system, "a|all s|kernel-name n|nodename r|kernel-release v m|machine o");
    if (!options) return options.status;
    const std::pair<std::string_view, std::string_view> parts[] = {
        {"s", "Linux"},  {"n", system.hostname()}, {"r", "6.1.0"}, {"v", "#1 SMP PREEMPT_DYNAMIC"},
        {"m", "x86_64"}, {"o", "GNU/Linux"}};
    Words said;
    for (const auto& [letter, part] : parts)
        if (options.has("a") || options.has(letter)) said.emplace_back(part);
    system.out((said.empty() ? "Linux" : joined(said)) + '\n');
    return 0;
}

} // namespace maqueta::shell::tools
