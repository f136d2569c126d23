#include "node/inside/config.h"

#include "api/codec/parts.h"
#include "api/names.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "node/inside/volumes.h"
#include "node/machine_files.h"
#include "node/pod/words.h"

#include <algorithm>

namespace maqueta::node {
namespace {

using Columns = std::vector<std::string_view>;

std::optional<std::uint32_t> idIn(std::string_view text) {
    return base::wholeNumber<std::uint32_t>(text);
}

// Returns the lines of the image's /etc/passwd or /etc/group that have so many columns.
std::vector<Columns> tableOf(const shell::RootImage& root, std::string_view path,
                             std::size_t columns) {
    std::vector<Columns> rows;
    if (const auto file = root.files.find(path); file != root.files.end())
        for (const std::string_view line : base::split(file->second.content, '\n'))
            if (Columns row = base::split(line, ':'); row.size() >= columns)
                rows.push_back(std::move(row));
    return rows;
}

api::RunAs runAsOf(const api::Pod& pod, const api::Container& container) {
    const api::RunAs &own = api::readRest(container).runAs,
                     &common = api::readRest(*pod.spec).runAs;
    return {own.user ? own.user : common.user, own.group ? own.group : common.group,
            own.nonRoot ? own.nonRoot : common.nonRoot};
}

// Sets the user, and returns its home.
std::string chooseUser(const api::Pod& pod, const api::Container& container,
                       const images::ImageConfig& image, shell::User& user) {
    constexpr std::size_t idColumn = 2, groupColumn = 3, membersColumn = 3, homeColumn = 5;
    const api::RunAs runAs = runAsOf(pod, container);
    const std::string wanted = runAs.user           ? std::to_string(*runAs.user)
                               : image.user.empty() ? "0"
                                                    : image.user;
    const Columns parts = base::split(wanted, ':');
    std::string_view name, home = "/";
    user.uid = idIn(parts.front()).value_or(0);
    for (const Columns& row : tableOf(*image.root, "/etc/passwd", homeColumn + 1)) {
        if (!name.empty() || (row[0] != parts.front() && row[idColumn] != parts.front())) continue;
        name = row[0];
        home = row[homeColumn];
        user = {idIn(row[idColumn]).value_or(0), idIn(row[groupColumn]).value_or(0)};
    }
    if (parts.size() > 1) user.gid = idIn(parts[1]).value_or(user.gid);
    user.gid = static_cast<std::uint32_t>(runAs.group.value_or(user.gid));
    const auto join = [&](std::int64_t group) {
        if (const auto id = static_cast<std::uint32_t>(group); !user.isIn(id))
            user.groups.push_back(id);
    };
    for (const Columns& row : tableOf(*image.root, "/etc/group", membersColumn + 1))
        if (!name.empty() && std::ranges::count(base::split(row[membersColumn], ','), name) > 0)
            join(idIn(row[idColumn]).value_or(0));
    const api::PodSpecRest& spec = api::readRest(*pod.spec);
    if (spec.fsGroup) join(*spec.fsGroup);
    for (const std::int64_t group : spec.supplementalGroups) join(group);
    return std::string(home);
}

// A command replaces the image's entrypoint and cmd. Arguments alone replace only its cmd.
shell::Words commandOf(const api::ContainerRest& rest, const images::ImageConfig& image,
                       Variables& variables) {
    shell::Words words = rest.command.empty() ? image.entrypoint : shell::Words();
    for (const std::vector<Text>* part : {&rest.command, &rest.args})
        for (const Text& word : *part) words.push_back(variables.expand(word));
    if (rest.command.empty() && rest.args.empty())
        words.insert(words.end(), image.cmd.begin(), image.cmd.end());
    return words;
}

} // namespace

bool isRead(const api::Container& container, const KubeletOptions& options) {
    const Image& image = options.images.find(container.image);
    return !image.runsFor && !image.imported && image.flaw != Flaw::Crashes &&
           images::isKnown(container.image);
}

bool lacksCommand(const api::Container& container, const KubeletOptions& options) {
    const api::ContainerRest& rest = api::readRest(container);
    if (!rest.command.empty() || !rest.args.empty() || !isRead(container, options)) return false;
    const images::ImageConfig image = images::configOf(container.image);
    return image.entrypoint.empty() && image.cmd.empty();
}

// The words are those of pkg/kubelet/kuberuntime/security_context_others.go.
std::string rootRefusal(const api::Pod& pod, const api::Container& container) {
    const api::RunAs runAs = runAsOf(pod, container);
    if (api::codec::valueOf(runAs.nonRoot) != true) return {};
    const std::string which =
        " (pod: " + inQuotes(podText(pod)) + ", container: " + container.name + ")";
    if (runAs.user)
        return *runAs.user == 0 ? "container's runAsUser breaks non-root policy" + which : "";
    const images::ImageConfig image = images::configOf(container.image);
    const std::string user = image.user.substr(0, image.user.find(':'));
    if (!image.known || idIn(user).value_or(0) != 0) return {};
    if (user.empty() || idIn(user))
        return "container has runAsNonRoot and image will run as root" + which;
    return "container has runAsNonRoot and image has non-numeric user (" + user +
           "), cannot verify user is non-root" + which;
}

shell::ContainerConfig containerConfigOf(const api::Pod& pod, const api::Container& container,
                                         const Text& image, Variables& variables) {
    const api::ContainerRest& rest = api::readRest(container);
    const images::ImageConfig of = images::configOf(image);
    const api::ResourceList limits = api::limitsOf(*pod.spec, container);
    shell::ContainerConfig config{
        .name = container.name,
        .image = image.str(),
        .root = of.root,
        .command = commandOf(rest, of, variables),
        .environment = of.environment,
        .workingDir =
            rest.workingDir.empty() ? of.workingDir : shell::absolutePath("/", rest.workingDir),
        .readOnlyRoot = rest.readOnlyRootFilesystem,
        .opensStdin = rest.opensStdin,
        .stdinOnce = rest.stdinOnce,
        .tty = rest.tty,
        .stopSignal = of.stopSignal,
        .cpuLimitMilli =
            static_cast<std::int32_t>(std::min<std::int64_t>(limits.milliCpu(), INT32_MAX)),
        .memoryLimitBytes = limits.value(api::names::memory)};
    if (std::ranges::any_of(api::readRest(*pod.spec).volumes,
                            [](const api::Volume& v) { return !v.hostPath.path.empty(); }))
        config.machine = machineRootOf(pod.nodeName);
    std::string home = chooseUser(pod, container, of, config.user);
    config.environment.set("HOSTNAME", hostnameOf(pod));
    variables.addTo(config.environment);
    if (!config.environment.find("HOME")) config.environment.set("HOME", std::move(home));
    for (const api::EphemeralContainer& one : api::readRest(*pod.spec).ephemeralContainers)
        if (one.name == container.name) config.joins = one.targetContainerName;
    return config;
}

} // namespace maqueta::node
