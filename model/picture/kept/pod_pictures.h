// The pods of one picture after another. A pod is painted anew only when something changed that it
// is painted from: its object, the readiness of its node, or what runs of it there. All others are
// shared with the last picture, also when that was of another moment or of another branch.
//
// The class keeps a reference to what it saw last, so anything that changes gets another address,
// and comparing addresses is enough.
#pragma once

#include "api/kinds/pod.h"
#include "api/object.h"
#include "node/runtime.h"
#include "picture/kept/machine_pictures.h"
#include "picture/pod_table.h"
#include "picture/workload_picture_maker.h"
#include "store/value.h"
#include "traffic/known.h"
#include <set>

#include <string>
#include <vector>

namespace maqueta::cluster {

class PodPictures {
public:
    // Returns whether an unchanged pod may have another workload now. Call it before paint().
    bool followOwners(const store::Table& table);
    // Gives the picture its pods and their table, and its machines what these request and use.
    void paint(const World& world, const store::Root& root,
               const base::Ref<const traffic::Known>& known, Picture& picture);

private:
    struct Span {
        sim::Time since = {};
        sim::Time until = sim::Time::never();

        bool contains(sim::Time at) const { return since <= at && at < until; }
        // Keeps the part around `now` in which none of the changes lies.
        void narrow(sim::Time now, std::initializer_list<sim::Time> changes) {
            for (const sim::Time at : changes)
                at <= now ? since = std::max(since, at) : until = std::min(until, at);
        }
    };
    struct Host {
        std::string name;
        network::MachineId id;
        bool on = false;
        bool ready = false;
        node::Runtime runtime;
        // By its clock: when a container that it has starts or ends by itself.
        Span valid;
        std::int64_t usedCpuMilli = 0;
        std::int64_t usedMemory = 0;
        std::int64_t cpuMilli = 0, memory = 0, devices = 0; // Requested by its pods.
        std::int32_t pods = 0;
        bool changed = true;      // Its containers changed since the last picture.
        bool turned = true;       // The node's readiness changed.
        std::size_t recorded = 0; // pods of the API that it has a record of
    };
    struct Pod {
        base::Text key;
        api::ObjectRef object;
        base::Text controller = {};
        std::int32_t machine = -1;
        bool finished = false;
        bool recorded = false;
        bool running = false;
        bool waitsForOthers = false; // Its picture also depends on other objects.
        // The span in which its picture is valid: a long wait becomes a problem.
        Span valid = {};
        std::int64_t cpuMilli = 0;
        std::int64_t memory = 0;
        std::int64_t devices = 0;
        bool shown = false; // The scope of `scoped_` shows it.
        PodRow row = {};
        SharedList<PodPicture>::Element picture;
    };
    struct Listing {
        SharedList<PodPicture> pods;
        std::shared_ptr<const PodTable> table;
        bool stale = true;
    };
    bool podsMayDiffer(const store::Table& table, sim::Time now) const;
    void readPods(const World& world, const store::Root& root, const NamesOfMachines& names);
    void readHosts(const World& world, std::vector<MachinePicture>& machines);
    void readPod(const World& world, const store::Root& root, const NamesOfMachines& names,
                 WorkloadFinder& workloads, bool same, Pod& pod);
    void list(Picture& picture);
    void findStrangers(const World& world);
    void shareTolerations(const api::PodSpec& spec, PodPicture& out);

    base::Ref<const traffic::Known> known_; // The policies that the pictures reflect.
    bool judged_ = false;                   // The policies have changed.
    std::vector<Host> hosts_;               // by index of their machines
    bool renumbered_ = true;                // Machine indices changed since the last picture.
    bool anyCordoned_ = false;
    bool cordonsTurned_ = false;   // The last cordon has gone, or the first has come.
    std::set<base::Text> reowned_; // Controllers that came, went or changed their owner.
    std::vector<Pod> pods_;
    std::vector<SharedList<PodPicture>::Element> strangers_;
    store::Table table_; // The source of the pods.
    // The span in which all pictures of pods are valid.
    Span valid_{.until = {}};
    bool waitsForOthers_ = false; // True if set for any pod.
    PictureScope scope_;
    Listing scoped_, whole_;
    api::StringMap labelled_; // The last pod's labels, which the next may share.
    LabelsPicture labels_;
    std::vector<api::Toleration> tolerated_; // The same for its tolerations.
    std::shared_ptr<const std::vector<TolerationPicture>> tolerations_;
};

} // namespace maqueta::cluster
