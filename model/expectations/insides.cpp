// Conditions on the output of containers, and on files.
#include "expectations/conditions.h"
#include "expectations/objects.h"
#include "machines/etcd/shelf_snapshot.h"
#include "machines/etcd/snapshot_bytes.h"
#include "machines/static_pods/manifests.h"

namespace maqueta::expectations {
namespace {

using namespace cluster;

// Never quotes the text that it has read, which may hold a Secret's value.
struct TextInPods : Condition {
    ObjectName object;
    std::string container; // Without a name, any container of the pod will do.
    Pattern pattern;
    bool every, negated;

    struct Found {
        std::int64_t pods = 0; // So many could be looked into.
        std::int64_t matching = 0;
    };

    explicit TextInPods(base::Fields& f)
        : object(ObjectName::readWorkload(f, "object"))
        , container(f.text("container"))
        , pattern(f)
        , every(f.flag("every", false))
        , negated(f.flag("not", false)) {
        if (every && negated) f.fail({MAQUETA_TEXT("Refusals", "every does not go with not")});
    }

    // Returns nothing when the container cannot be looked into.
    virtual std::optional<bool> matchesIn(const World& w, const PodPlace& pod,
                                          const node::ContainerRecord& its) const = 0;

    Found search(const World& w) const {
        Found found;
        const api::ClusterView view = w.storeRoot();
        for (const api::Pod* pod : view.podsOf(object.id())) {
            const PodPlace place = placeOf(w, *pod);
            if (!place.record) continue;
            std::optional<bool> matches;
            for (const node::ContainerRecord& its : place.record->containers)
                if (matches != true && (container.empty() || its.name == container))
                    if (const auto answer = matchesIn(w, place, its)) matches = answer;
            found.pods += matches.has_value();
            found.matching += matches == true;
        }
        return found;
    }
    bool enough(Found found) const {
        return found.pods > 0 &&
               (every ? found.matching == found.pods : (found.matching == 0) == negated);
    }
    bool holds(const Observation& seen) const override {
        return seen.world && enough(search(*seen.world));
    }
    bool changesSilently() const override { return true; }
    Reading read(const Observation& seen) const override {
        const Found found = search(*seen.world);
        if (found.pods == 0)
            return {{MAQUETA_TEXT("Expectations", "{name} has no pod that runs"),
                     {{"name", object.shortName()}}}};
        return {
            {found.matching == 0
                 ? MAQUETA_TEXT("Expectations", "that text is not there")
                 : MAQUETA_TEXT("Expectations", "the text is in {count} of {all} {all|pod|pods}"),
             {{"count", std::to_string(found.matching)}, {"all", std::to_string(found.pods)}}},
            enough(found) ? 1
            : negated     ? 0
                          : share(found.matching, found.pods)};
    }
    Sentence says(Sentence text) const {
        return {negated ? MAQUETA_TEXT("Expectations", "{text} does not match \"{value}\"")
                : every ? MAQUETA_TEXT("Expectations", "{text} matches \"{value}\" in every pod")
                        : MAQUETA_TEXT("Expectations", "{text} matches \"{value}\""),
                {{"value", pattern.text()}},
                {{"text", std::move(text)}}};
    }
};

struct LogMatches final : TextInPods {
    LogMatches(base::Fields& f, Nesting) : TextInPods(f) {}

    std::optional<bool> matchesIn(const World&, const PodPlace& pod,
                                  const node::ContainerRecord& its) const override {
        if (!its.current.happened()) return std::nullopt;
        const shell::Session* own = pod.sandbox ? pod.sandbox->session(its.name.view()) : nullptr;
        return own && own->output.end() > 0 && pattern.isIn(own->output.text());
    }
    Sentence sentence() const override {
        return says(
            {MAQUETA_TEXT("Expectations", "the log of {name}"), {{"name", object.shortName()}}});
    }
};

struct MachineFileMatches final : Condition {
    std::string machine, path;
    Pattern pattern;

    MachineFileMatches(base::Fields& f, Nesting)
        : machine(needWord(f, "machine")), path(needWord(f, "path")), pattern(f) {}
    bool holds(const Observation& seen) const override {
        const network::MachineId id =
            seen.world ? seen.world->findMachine(machine) : network::MachineId();
        const std::string content =
            id.valid() ? readMachineFile(*seen.world, id, path).value_or("") : "";
        return !content.empty() && pattern.isIn(content);
    }
    bool changesSilently() const override { return true; }
    Reading read(const Observation& seen) const override {
        return holds(seen) ? Reading{sentence(), 1}
                           : Reading{{MAQUETA_TEXT("Expectations", "that text is not there")}};
    }
    Sentence sentence() const override {
        const Sentence file{MAQUETA_TEXT("Expectations", "the file {path} of {name}"),
                            {{"path", path}, {"name", machine}}};
        return {MAQUETA_TEXT("Expectations", "{text} matches \"{value}\""),
                {{"value", pattern.text()}},
                {{"text", file}}};
    }
};

// A goal is asked many times a second, and its file seldom changes. The result lasts until the next
// call.
const base::Result<ShelfSnapshot>& snapshotIn(const std::string& content) {
    constexpr std::size_t mostKept = 4;
    thread_local std::map<std::string, base::Result<ShelfSnapshot>> known;
    if (const auto found = known.find(content); found != known.end()) return found->second;

    if (known.size() == mostKept) known.clear();
    return known.emplace(content, unpackSnapshot(content, {})).first->second;
}

// A file on a machine is an intact snapshot of etcd, from a time when an object did or did not
// exist.
struct SnapshotFile final : Condition {
    std::string machine, path;
    ObjectName object;
    bool negated;

    SnapshotFile(base::Fields& f, Nesting)
        : machine(needWord(f, "machine"))
        , path(needWord(f, "path"))
        , object(ObjectName::read(f, "object"))
        , negated(f.flag("not", false)) {}

    bool holds(const Observation& seen) const override {
        return seen.world && read(seen).part == 1;
    }
    bool changesSilently() const override { return true; }
    Reading read(const Observation& seen) const override {
        const network::MachineId id = seen.world->findMachine(machine);
        const std::string content =
            id.valid() ? readMachineFile(*seen.world, id, path).value_or("") : "";
        const auto& snapshot = snapshotIn(content);
        const auto saved = snapshot ? object.find(snapshot->content.root.table) : api::Versioned();
        // An emptied cluster makes some objects anew, under their old names.
        const auto first =
            seen.start ? object.find(seen.start->storeRoot().table) : api::Versioned();
        const bool has = saved && (negated || !first || first->meta.uid == saved->meta.uid);
        return {{content.empty() ? MAQUETA_TEXT("Expectations", "there is no {object}")
                 : !snapshot     ? MAQUETA_TEXT("Expectations", "{path} is no snapshot")
                 : has ? MAQUETA_TEXT("Expectations", "{path} is from a time with {object}")
                       : MAQUETA_TEXT("Expectations", "{path} is from a time without {object}"),
                 {{"path", path}, {"object", content.empty() ? path : object.shown()}}},
                snapshot && has != negated ? 1. : 0.};
    }
    Sentence sentence() const override {
        return {
            negated
                ? MAQUETA_TEXT("Expectations", "{path} of {name} is a snapshot without {object}")
                : MAQUETA_TEXT("Expectations", "{path} of {name} is a snapshot with {object}"),
            {{"path", path}, {"name", machine}, {"object", object.shown()}}};
    }
};

struct FileMatches final : TextInPods {
    std::string path;

    FileMatches(base::Fields& f, Nesting) : TextInPods(f), path(needWord(f, "path")) {}

    std::optional<bool> matchesIn(const World& w, const PodPlace& pod,
                                  const node::ContainerRecord& its) const override {
        if (!its.current.running(w.localTime(pod.machine))) return std::nullopt;
        if (pod.sandbox && pod.sandbox->container(its.name.view()))
            return fileMatches(w, pod, its.name.view());
        // A container gets its files when somebody first looks into it, which a copy does here.
        World copy = w;
        BlindObserver nobody;
        const ExecInContainer look{
            .ns = pod.record->ns.str(), .pod = pod.record->name.str(), .container = its.name.str()};
        if (!copy.apply(look, 0, nobody)) return std::nullopt;
        return fileMatches(copy, findPod(copy, look.ns, look.pod), look.container);
    }
    // Returns no value if the container `name` has no file system yet.
    std::optional<bool> fileMatches(const World& w, const PodPlace& pod,
                                    std::string_view name) const {
        constexpr std::size_t mostBytes = 1 << 20;
        if (!pod.sandbox) return std::nullopt;
        shell::Sandbox sandbox = *pod.sandbox;
        shell::Volumes volumes = w.volumes();
        const auto files = sandbox.files(name, {w.now(), w.localTime(pod.machine), volumes});
        if (!files) return std::nullopt;
        const auto content = files->read(path, 0, mostBytes);
        return content && pattern.isIn(*content);
    }
    Sentence sentence() const override {
        return says({MAQUETA_TEXT("Expectations", "the file {path} of {name}"),
                     {{"path", path}, {"name", object.shortName()}}});
    }
};

} // namespace

const Maker makeSnapshot = make<SnapshotFile>;
const Maker makeLog = make<LogMatches>;
const Maker makeFile = [](base::Fields& f, Nesting place) {
    return (f.has("machine") ? make<MachineFileMatches> : make<FileMatches>)(f, place);
};

} // namespace maqueta::expectations
