#include "node/inside/projection.h"

#include "api/authentication/tokens.h"
#include "base/hash.h"
#include "shell/files/file_system.h"

#include <algorithm>

namespace maqueta::node {
namespace {

template <class Test>
bool anySource(const api::Volume& volume, const Test& test) {
    return test(volume) || std::ranges::any_of(volume.projected, test);
}

class Payload {
public:
    Payload(const api::Volume& volume, const Sources& sources, bool first)
        : sources_(sources), defaultMode_(volume.defaultMode), first_(first) {
        addSource(volume);
        for (const api::VolumeProjection& source : volume.projected) addSource(source);
    }

    bool complete() const { return complete_; }
    // The suffix of the files' folder name, which therefore shows whether they have changed.
    std::string digits() const;
    shell::Tree tree() const;

private:
    struct Entry {
        std::string content;
        std::uint16_t mode = 0;
    };
    void add(std::string_view path, std::string content, std::optional<std::int32_t> mode = {});
    void addKeys(api::Kind kind, const api::ConfigReference& from);
    void addSource(const api::VolumeProjection& source);

    const Sources& sources_;
    std::int32_t defaultMode_;
    bool first_;
    bool complete_ = true;
    std::map<std::string, Entry> files_;
};

void Payload::add(std::string_view path, std::string content, std::optional<std::int32_t> mode) {
    if (std::string plain = shell::absolutePath("/", path); plain != "/")
        files_[std::move(plain)] = {std::move(content),
                                    static_cast<std::uint16_t>(mode.value_or(defaultMode_) & 0777)};
}

void Payload::addKeys(api::Kind kind, const api::ConfigReference& from) {
    if (from.name.empty()) return;
    std::optional<Sources::Data> data = sources_.dataOf(kind, from.name, Sources::Age::Present);
    if (!data && first_) data = sources_.dataOf(kind, from.name, Sources::Age::AtStart);
    if (!data) {
        complete_ = complete_ && from.optional;
        return;
    }
    if (from.items.empty())
        for (auto& [key, value] : *data) add(key, std::move(value));
    for (const api::KeyToPath& item : from.items)
        if (const auto found = data->find(item.key.str()); found != data->end())
            add(item.path, found->second, item.mode);
        else
            complete_ = complete_ && from.optional;
}

void Payload::addSource(const api::VolumeProjection& source) {
    namespace accounts = api::authentication;
    addKeys(api::Kind::ConfigMap, source.configMap);
    addKeys(api::Kind::Secret, source.secret);
    for (const api::DownwardFile& file : source.downward)
        add(file.path, sources_.valueOf(file, nullptr), file.mode);
    if (source.tokenPath.empty()) return;
    const api::Object* account =
        sources_.find(api::Kind::ServiceAccount, accounts::accountNameOf(sources_.pod));
    complete_ = complete_ && account;
    add(source.tokenPath,
        accounts::accountFiles(sources_.pod, account, source.tokenAudience).token);
}

std::string Payload::digits() const {
    constexpr std::uint64_t tenDigits = 1'000'000'000;
    std::uint64_t hash = 0;
    for (const auto& [path, entry] : files_)
        hash = base::hashBytes(entry.content, base::hashBytes(path, hash));
    return std::to_string(tenDigits + hash % (3 * tenDigits));
}

shell::Tree Payload::tree() const {
    using shell::FileType;
    const auto fsGroup = api::readRest(*sources_.pod.spec).fsGroup;
    const auto file = [&](FileType type, int mode, std::string_view content = {}) {
        return shell::File{{type, static_cast<std::uint16_t>(mode), 0,
                            static_cast<std::uint32_t>(fsGroup.value_or(0)), sources_.now},
                           shell::Bytes(content)};
    };
    std::string folder = sim::rfc3339(sources_.now);
    folder.back() = '.';
    std::ranges::replace_if(
        folder, [](char c) { return c == '-' || c == ':' || c == 'T'; }, '_');
    folder = ".." + folder + digits();
    shell::Tree tree;
    tree.put("/", file(FileType::Directory, 0777));
    tree.put("/" + folder, file(FileType::Directory, 0755));
    tree.put(dataLink, file(FileType::Link, 0777, folder));
    for (const auto& [path, entry] : files_) {
        tree.putWithFolders(
            std::string("/").append(folder).append(path),
            file(FileType::Regular, entry.mode | (fsGroup ? 0440 : 0), entry.content));
        const std::string top = path.substr(0, path.find('/', 1));
        tree.put(top, file(FileType::Link, 0777, std::string(dataLink.substr(1)) + top));
    }
    return tree;
}

} // namespace

bool isProjected(const api::Volume& volume) {
    return !volume.projected.empty() || !volume.configMap.name.empty() ||
           !volume.secret.name.empty() || !volume.downward.empty();
}

bool holdsSecret(const api::Volume& volume) {
    return anySource(volume, [](const api::VolumeProjection& source) {
        return !source.secret.name.empty() || !source.tokenPath.empty();
    });
}

bool shows(const api::Volume& volume, const api::Object& configMapOrSecret) {
    const bool secret = configMapOrSecret.kind == api::Kind::Secret;
    return anySource(volume, [&](const api::VolumeProjection& source) {
        return (secret ? source.secret : source.configMap).name == configMapOrSecret.meta.name;
    });
}

api::Volume tokenVolumeOf(const api::Pod& pod) {
    api::Volume volume;
    volume.name = pod.tokenVolume;
    volume.tokenPath = "token";
    volume.configMap.name = "kube-root-ca.crt";
    api::DownwardFile& ns = volume.downward.emplace_back();
    ns.path = "namespace";
    ns.fieldPath = "metadata.namespace";
    return volume;
}

std::optional<shell::Tree> project(const api::Volume& volume, const Sources& sources,
                                   const shell::Tree* old) {
    const shell::File* link = old ? old->find(dataLink) : nullptr;
    const Payload payload(volume, sources, !link);
    if (link && (!payload.complete() || link->content.read().ends_with(payload.digits())))
        return std::nullopt;
    return payload.tree();
}

} // namespace maqueta::node
