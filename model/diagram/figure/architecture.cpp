#include "diagram/figure/architecture.h"

#include "base/strings.h"
#include "diagram/figure/machine_cards.h"
#include "story/obstacles.h"
#include "story/words.h"

namespace maqueta::diagram {
namespace {

class Architect {
public:
    // A `low` figure does without the band of the network, and without the names of pods.
    Architect(const cluster::Picture& picture, const LayoutOptions& options, bool low, Board& board)
        : now_(picture)
        , sketch_(board, options)
        , low_(low)
        , fills_(options.fillsPage)
        , width_(options.pageWidth) {
        for (std::uint32_t m = 0; m < picture.machines.size(); ++m)
            if (picture.machines[m].exists) roles_[picture.machines[m].spec.role].push_back(m);
        for (const auto role : {cluster::Role::ControlPlane, cluster::Role::Etcd})
            width_ = std::max(width_, double(roles_[role].size()) * (narrowestCard + gap) - gap);
    }

    void run() {
        constexpr double aboveMembers = 28, belowMembers = 26;
        double y = now_.etcdMembers > 1 ? aboveMembers : 8;
        const double top = y;
        if (!roles_[cluster::Role::Etcd].empty()) y = addRow(cluster::Role::Etcd, y) + belowMembers;
        storeTrack_ = y - belowMembers / 2;
        y = addRow(cluster::Role::ControlPlane, y);
        addStoreArrows(top - 11);
        y = addBalancer(y);
        if (!low_) addNetwork(y);
        addWorkers(low_ ? y : y + 22);
    }

private:
    using Form = Element::Form;
    using Mark = Element::Mark;
    using Kind = cluster::ProcessKind;
    static constexpr double gap = 9, narrowestCard = 126, wideCard = 205;

    struct Drawn {
        const cluster::ProcessPicture* process = nullptr;
        std::size_t element = 0;
        double lane = 0; // The x at which arrows between API servers and etcd meet it.
    };

    const Box& boxOf(const Drawn& drawn) { return sketch_[drawn.element].box; }
    bool talks(const Drawn& from, const Drawn& to) const {
        return from.process->running && !from.process->paused &&
               story::reaches(now_, from.process->machine, *to.process);
    }

    // Its process is null where the machine has none of that kind.
    Drawn addProcess(std::uint32_t machine, Kind kind, const Box& box) {
        const cluster::ProcessPicture* process = now_.processOn(&now_.machines[machine], kind);
        if (!process) return {};
        const bool works = process->running && !process->paused, leads = works && process->leads;
        const bool elected = kind == Kind::Scheduler || kind == Kind::ControllerManager;
        const Mark mark = !works                    ? Mark::Off
                          : leads                   ? Mark::Lead
                          : kind == Kind::ApiServer ? Mark::Dark
                          : elected                 ? Mark::Pale
                                                    : Mark::None;
        const std::string name = kind == Kind::Etcd ? "etcd" : sketch_.say(story::nameOf(kind));
        const std::size_t made =
            sketch_.box(kind == Kind::Etcd ? Form::Store : Form::Card, box, name, mark);
        const Label::Style style =
            mark == Mark::Off || mark == Mark::Pale
                ? figureSoft
                : tinted(figureBold, mark == Mark::Dark ? Tint::Inverse : Tint::None);
        const Point middle = box.centre();
        if (kind == Kind::ControllerManager) {
            sketch_.write(made, middle - Point{0, 7.5}, "Controller", style, Label::Align::Middle);
            sketch_.write(made, middle + Point{0, 7.5}, "Manager", style, Label::Align::Middle);
        } else if (kind == Kind::Etcd) {
            sketch_.write(made, middle + Point{leads ? -10.0 : 0, 5}, name, style,
                          Label::Align::Middle);
            if (leads) sketch_.icon(made, middle + Point{18, 5}, "Crown", Tint::Lead);
        } else {
            sketch_.name(made, style);
        }
        if (leads && kind == Kind::Etcd)
            sketch_.explain("Crown", MAQUETA_TEXT("Board", "etcd's leader"));
        if (leads && elected)
            sketch_.explain("Lead",
                            roles_[cluster::Role::ControlPlane].size() > 1 && !low_
                                ? MAQUETA_TEXT("Board", "holds the Lease; the others stand by")
                                : MAQUETA_TEXT("Board", "holds the Lease"));
        if (!works) sketch_.explain("Off", MAQUETA_TEXT("Board", "does not run"));
        return drawn_[kind].emplace_back(Drawn{process, made, box.right() - 8});
    }

    // A narrow card has its processes one below the other.
    void addControlPlane(std::uint32_t machine, const Box& card) {
        const bool wide = card.w >= wideCard;
        const auto at = [&](double x, double y, double w, double h) {
            return Box{card.x + x, card.y + y, w, h};
        };
        sketchMachine(sketch_, now_, machine, card, card.w - (wide ? 90 : 24));
        const double half = (card.w - 42) / 2;
        addProcess(machine, Kind::Etcd, at(card.w - 76, wide ? 7 : 27, 70, 33));
        const Drawn server =
            addProcess(machine, Kind::ApiServer, at(6, card.h - 27, card.w - 12, 21));
        const Drawn scheduler =
            addProcess(machine, Kind::Scheduler,
                       wide ? at(6, card.h - 78, half, 35) : at(19, card.h - 107, card.w - 45, 22));
        const Drawn manager = addProcess(machine, Kind::ControllerManager,
                                         wide ? at(12 + half, card.h - 78, half, 35)
                                              : at(19, card.h - 79, card.w - 45, 35));
        for (const Drawn& client : {scheduler, manager}) {
            if (!client.process || !server.process || !talks(client, server)) continue;
            const Box from = boxOf(client);
            const double y = boxOf(server).y;
            if (wide || client.element == manager.element)
                sketch_.arrow(client.element, server.element,
                              {{from.centre().x, from.bottom()}, {from.centre().x, y}});
            else
                sketch_.arrow(
                    client.element, server.element,
                    {{from.x, from.centre().y}, {from.x - 8, from.centre().y}, {from.x - 8, y}});
        }
    }

    // Returns its lower edge.
    double addRow(cluster::Role role, double y) {
        constexpr double widestCard = 250;
        const std::vector<std::uint32_t>& machines = roles_[role];
        const auto count = double(machines.size());
        const double w = std::min(widestCard, (width_ + gap) / count - gap);
        const bool stacked = now_.etcdRole == role;
        const double h = role == cluster::Role::Etcd ? 47
                         : w >= wideCard             ? (stacked ? 124 : 107)
                         : stacked                   ? 174
                                                     : 140;
        double x = (width_ - count * (w + gap) + gap) / 2;
        for (const std::uint32_t machine : machines) {
            const Box card{x, y, w, h};
            x += w + gap;
            if (role == cluster::Role::ControlPlane) {
                addControlPlane(machine, card);
                continue;
            }
            sketchMachine(sketch_, now_, machine, card, w - 84);
            addProcess(machine, Kind::Etcd, {card.right() - 76, y + 7, 70, 33});
        }
        return y + h;
    }

    void addStoreArrows(double track) {
        const bool external = now_.etcdRole == cluster::Role::Etcd;
        for (const Drawn& server : drawn_[Kind::ApiServer])
            for (const Drawn& member : drawn_[Kind::Etcd]) {
                if (!talks(server, member) ||
                    (!external && server.process->machine != member.process->machine))
                    continue;
                const double x = external ? boxOf(member).centre().x : server.lane,
                             y = external ? storeTrack_ : boxOf(server).y - 1;
                sketch_.arrow(server.element, member.element,
                              {{server.lane, boxOf(server).y},
                               {server.lane, y},
                               {x, y},
                               {x, boxOf(member).bottom() - 1}});
            }
        bool copies = false;
        for (const Drawn& leader : drawn_[Kind::Etcd])
            for (const Drawn& member : drawn_[Kind::Etcd]) {
                if (!leader.process->leads || leader.element == member.element ||
                    !talks(leader, member))
                    continue;
                sketch_.arrow(leader.element, member.element,
                              {{leader.lane, boxOf(leader).y + 1},
                               {leader.lane, track},
                               {member.lane, track},
                               {member.lane, boxOf(member).y + 1}},
                              Tint::Lead);
                copies = true;
            }
        if (copies)
            sketch_.remark({(drawn_[Kind::Etcd].front().lane + drawn_[Kind::Etcd].back().lane) / 2,
                            track - 10},
                           sketch_.say({MAQUETA_TEXT("Board", "the leader copies every change")}),
                           tinted(figurePlain, Tint::Lead), Label::Align::Middle);
    }

    // Returns the top of the virtual network.
    double addBalancer(double y) {
        const Box pill{width_ / 2 - 62, y + (low_ ? 22 : 27), 124, 24};
        for (const std::uint32_t machine : roles_[cluster::Role::LoadBalancer])
            balancer_ = addProcess(machine, Kind::LoadBalancer, pill);
        if (!balancer_.process) return pill.bottom();
        const Point middle = pill.centre();
        for (const Drawn& server : drawn_[Kind::ApiServer])
            if (const Box to = boxOf(server); talks(balancer_, server)) {
                const double x = std::abs(to.centre().x - middle.x) < 1 ? middle.x : to.centre().x;
                sketch_.arrow(
                    balancer_.element, server.element,
                    {{middle.x, pill.y}, {middle.x, y + 15}, {x, y + 15}, {x, to.bottom()}});
            }
        const Box you{0, pill.y, 80, pill.h};
        const Drawn client{
            base::findBy(now_.processes, &cluster::ProcessPicture::kind, Kind::Client),
            sketch_.box(Form::Visitors, you, "kubectl")};
        sketch_.icon(client.element, {12, middle.y}, "Visitors");
        sketch_.write(client.element, {27, middle.y}, "kubectl", figureBold);
        if (client.process && story::reaches(now_, client.process->machine, *balancer_.process)) {
            sketch_.arrow(client.element, balancer_.element,
                          {{you.right(), middle.y}, {pill.x, middle.y}});
            sketch_.remark({(you.right() + pill.x) / 2, middle.y - 10},
                           sketch_.say({MAQUETA_TEXT("Board", "sends requests")}), figureSoft,
                           Label::Align::Middle);
        }
        return pill.bottom() + 12;
    }

    void addNetwork(double y) {
        const std::size_t network =
            sketch_.box(Form::Frame, {0, y, width_, 29},
                        sketch_.say({MAQUETA_TEXT("Board", "Virtual network")}), Mark::Row);
        sketch_.write(network, {11, y + 11}, sketch_[network].name, figureBold);
        sketch_.write(network, {width_ - 11, y + 11},
                      sketch_.say({MAQUETA_TEXT("Board", "kubelets watch and report")}), figureSoft,
                      Label::Align::Right);
    }

    // The kubelets' arrows run at the height `track`.
    void addWorkers(double track) {
        constexpr std::size_t mostCards = 5;
        constexpr double widestCard = 210;
        std::vector<std::uint32_t> workers = roles_[cluster::Role::Worker];
        const std::size_t rest = keepWorkers(now_, workers, mostCards);
        const auto count = double(workers.size() + (rest > 0 ? 1 : 0));
        const double w = std::min(widestCard, (width_ + gap) / count - gap);
        constexpr double usualRoom = 42, highestRoom = 200;
        const double forNames = heightOfNamedPods(now_, workers, w - 10);
        const bool named = !low_ && forNames <= (fills_ ? usualRoom : highestRoom);
        const double head = low_ ? 37 : 41, high = low_ ? 22 : named ? forNames : usualRoom;
        Box card{(width_ - count * (w + gap) + gap) / 2, track + (low_ ? 13 : 17), w,
                 head + high + 4};
        for (const std::uint32_t machine : workers) {
            sketchMachine(sketch_, now_, machine, card, w - 65);
            const Box ear{card.right() - 57, card.y + 6, 53, 21},
                room{card.x + 5, card.y + head, w - 10, high};
            const Drawn kubelet = addProcess(machine, Kind::Kubelet, ear);
            const std::size_t pods = sketch_.box(
                Form::Card, room, sketch_.say({MAQUETA_TEXT("Board", "pods")}), Mark::Pale);
            const double x = ear.centre().x,
                         middle = std::abs(x - width_ / 2) < 12 ? x : width_ / 2;
            if (kubelet.process && kubelet.process->running)
                sketch_.arrow(kubelet.element, pods, {{x, ear.bottom()}, {x, room.y}});
            if (kubelet.process && balancer_.process && talks(kubelet, balancer_))
                sketch_.arrow(
                    kubelet.element, balancer_.element,
                    {{x, ear.y}, {x, track}, {middle, track}, {middle, boxOf(balancer_).bottom()}});
            sketchPods(sketch_, now_, machine, room, named);
            card.x += w + gap;
        }
        if (rest > 0) sketchOtherWorkers(sketch_, rest, card);
    }

    const cluster::Picture& now_;
    Sketch sketch_;
    bool low_, fills_;
    double width_;
    double storeTrack_ = 0; // Arrows to an external etcd run at this height.
    std::map<cluster::Role, std::vector<std::uint32_t>> roles_;
    std::map<Kind, std::vector<Drawn>> drawn_;
    Drawn balancer_;
};

} // namespace

Board architectureOf(const cluster::Picture& picture, const LayoutOptions& options) {
    Board board;
    Architect(picture, options, false, board).run();
    // The page leaves room for one line of the legend.
    constexpr std::size_t signsInLine = 3;
    constexpr double legendLine = 22;
    const double height = board.bounds.h + (board.signs.size() > signsInLine ? legendLine : 0);
    if (options.pageHeight <= 0 || height <= options.pageHeight) return board;
    Board low;
    Architect(picture, options, true, low).run();
    return low;
}

} // namespace maqueta::diagram
