// The pods of one picture after another. A pod is painted anew only when something changed that it
// is painted from: its object, the readiness of its node, or what runs of it there. All others are
// shared with the last picture, also when that was of another moment or of another branch.
//
// It holds on to what it saw last, so that whatever changes stands at another address afterwards:
// comparing two addresses is the whole test.
#pragma once

#include "api/kinds/pod.h"
#include "api/object.h"
#include "cluster/picture/picture.h"
#include "node/runtime.h"
#include "store/value.h"
#include "traffic/known.h"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace maqueta::cluster {

class World;

using NamesOfMachines = std::map<std::string, std::int32_t, std::less<>>;

class PodPictures {
public:
    // `machines` tell everything but what their pods request and use; that is filled in.
    SharedList<PodPicture> paint(const World& world, const store::Root& root,
                                 std::vector<MachinePicture>& machines,
                                 const NamesOfMachines& names,
                                 const base::Ref<const traffic::Known>& known,
                                 const PictureScope& scope);

private:
    struct Host {
        std::string name;
        network::MachineId id;
        bool on = false;
        bool ready = false;
        node::Runtime runtime;
        // By its clock: when a container that it has starts or ends by itself.
        sim::Time since;
        sim::Time until;
        std::int64_t usedCpuMilli = 0;
        std::int64_t usedMemory = 0;
        bool changed = true;      // what runs there, since the last picture
        bool turned = true;       // the node's readiness
        std::size_t recorded = 0; // pods of the API that it has a record of
    };
    struct Pod {
        base::Text key;
        api::ObjectRef object;
        std::int32_t machine = -1;
        bool finished = false;
        bool recorded = false;
        bool running = false;
        bool waitsForOthers = false; // its picture tells of other objects, too
        // Its picture holds in this span, because a wait that lasts becomes a trouble.
        sim::Time since = {};
        sim::Time until = sim::Time::never();
        std::int64_t cpuMilli = 0;
        std::int64_t memory = 0;
        SharedList<PodPicture>::Element picture;
    };
    void readHosts(const World& world, std::vector<MachinePicture>& machines);
    void readPod(const World& world, const store::Root& root, const NamesOfMachines& names,
                 bool same, Pod& pod);
    void findStrangers(const World& world);
    void shareTolerations(const api::PodSpec& spec, PodPicture& out);

    base::Ref<const traffic::Known> known_; // whose policies the pods were painted with
    bool judged_ = false;                   // policies are others now
    std::vector<Host> hosts_;               // by index of their machines
    bool renumbered_ = true; // machines stand at other places than in the last picture
    std::vector<Pod> pods_;
    std::vector<SharedList<PodPicture>::Element> strangers_;
    SharedList<PodPicture> last_;
    std::vector<api::Toleration> tolerated_; // The pod that was painted last has these.
    std::shared_ptr<const std::vector<TolerationPicture>> tolerations_;
};

} // namespace maqueta::cluster
