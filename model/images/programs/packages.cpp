// Package managers. They install the simulated tools without a download.
#include "base/sentence.h"
#include "images/programs/programs.h"
#include "images/words.h"
#include "shell/applets/table.h"

namespace maqueta::images {
namespace {

// A package that is not here has the program of its own name, or is unknown.
constexpr std::pair<std::string_view, std::string_view> programsOfPackages[] = {
    {"dnsutils bind9-dnsutils bind-tools bind-utils", "dig host nslookup"},
    {"iputils-ping iputils inetutils-ping", "ping"},
    {"netcat netcat-openbsd netcat-traditional nmap-ncat", "nc"},
    {"net-tools", "ifconfig netstat"},
    {"iproute2 iproute", "ip ss"},
    {"procps procps-ng", "kill pgrep pkill ps watch"},
    {"psmisc", "killall"},
    {"etcd-client", "etcdctl"},
    {"busybox-extras", "httpd telnet"},
    {"ca-certificates apt-transport-https apt-utils", ""}};
constexpr std::string_view aptLists = "/var/lib/apt/lists";
constexpr int aptFailed = 100;

std::optional<std::string_view> programsOfPackage(std::string_view package) {
    for (const auto& [packages, programs] : programsOfPackages)
        if (isListed(package, packages)) return programs;
    return shell::findApplet(package) ? std::optional(package) : std::nullopt;
}

int managePackages(shell::System& system) {
    const std::string name(system.name());
    const bool apt = name.starts_with("apt");
    shell::Words words = shell::wordsFrom(system.args(), 1);
    std::erase_if(words, [](const std::string& word) { return word.starts_with('-'); });
    const std::string verb = words.empty() ? "" : words.front();
    if (!isListed(verb, "update upgrade makecache clean install add"))
        return system.unknown((name + ' ').append(verb));
    shell::FileSystem files = system.files();
    if (const shell::Errno why = files.access("/usr/bin", shell::Access::Write);
        why != shell::Errno::None)
        return system.fail(withReason("cannot change the packages", why), apt ? aptFailed : 1);
    const std::string list = shell::pathIn(aptLists, "packages");
    if (apt && verb == "update" && files.makeDirectories(aptLists) == shell::Errno::None)
        files.touch(list);
    if (!isListed(verb, "install add")) return 0;
    for (const std::string& package : std::span(words).subspan(1)) {
        // Images leave the lists out, so everybody meets this once.
        if (apt && !files.stat(list)) {
            system.err("E: Unable to locate package " + package + '\n');
            return aptFailed;
        }
        const std::optional<std::string_view> programs = programsOfPackage(package);
        if (!programs) return system.unknown(MAQUETA_TEXT("Remarks", "the package ") + package);
        for (const std::string_view program : wordsOf(*programs)) {
            const std::string path = shell::pathIn("/usr/bin", program);
            if (files.stat(path)) continue;
            if (const shell::Errno why = files.write(path, shell::binaryOf(program));
                why != shell::Errno::None)
                return system.fail(withReason(path, why));
            files.setMode(path, 0755);
        }
        system.out(base::remark(MAQUETA_TEXT("Remarks", "The package {name} is installed."),
                                {{"name", package}}));
    }
    return 0;
}

} // namespace

std::vector<shell::Applet> packagePrograms() {
    return {{"apk", managePackages}, {"apt", managePackages},      {"apt-get", managePackages},
            {"dnf", managePackages}, {"microdnf", managePackages}, {"yum", managePackages}};
}

} // namespace maqueta::images
