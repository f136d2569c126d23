#include "diagram/figure/architecture.h"

#include "base/strings.h"
#include "diagram/figure/machine_cards.h"
#include "diagram/machine/folding.h"

namespace maqueta::diagram {
namespace {

// What a low page does without. Each also has the savings of the one before it.
enum class Saving : std::uint8_t { Nothing, PodNames, NetworkBand, ProxyAndRuntime };

class Architect {
public:
    Architect(const cluster::Picture& picture, const LayoutOptions& options, Saving saving,
              Board& board)
        : now_(picture)
        , sketch_(board, options)
        , low_(saving != Saving::Nothing)
        , hasBand_(saving < Saving::NetworkBand)
        , hasAllParts_(saving < Saving::ProxyAndRuntime)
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
        addStoreArrows();
        addReplicationArrows(top - 11);
        addLostMajority(top);

        planesBottom_ = y;
        const Box pill{width_ / 2 - 62, y + (low_ ? 19 : 27), 124, 24};
        addEntry(pill);
        addClient(pill);

        if (!hasBand_) return addWorkers(pill.bottom() + 12);
        y = pill.bottom() + (low_ ? 5 : 12);
        addNetwork(y);
        addWorkers(y + 22);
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
    bool reaches(std::uint32_t machine, const cluster::ProcessPicture& to) const {
        return to.works() &&
               now_.health.linked(now_.machines[machine].id, now_.machines[to.machine].id);
    }
    bool talks(const Drawn& from, const Drawn& to) const {
        if (!from.process || !to.process) return false;
        return from.process->works() && reaches(from.process->machine, *to.process);
    }

    static Mark markOf(const cluster::ProcessPicture& process) {
        switch (standingOfProcess(process)) {
        case ProcessStanding::Stopped: return Mark::Off;
        case ProcessStanding::LeadsEtcd:
        case ProcessStanding::HoldsLease: return Mark::Lead;
        case ProcessStanding::StandsBy: return Mark::Pale;
        case ProcessStanding::Works: break;
        }
        return process.kind == Kind::ApiServer ? Mark::Dark : Mark::None;
    }

    void writeProcessName(std::size_t element, Kind kind) {
        const Mark mark = sketch_[element].mark;
        const Point middle = sketch_[element].box.centre();
        Label::Style style = mark == Mark::Off || mark == Mark::Pale ? figureSoft : figureBold;
        if (mark == Mark::Dark) style.tint = Tint::Inverse;

        if (kind == Kind::ControllerManager) {
            sketch_.write(element, middle - Point{0, 7.5}, "Controller", style,
                          Label::Align::Middle);
            sketch_.write(element, middle + Point{0, 7.5}, "Manager", style, Label::Align::Middle);
        } else if (kind == Kind::Etcd) {
            const bool leads = mark == Mark::Lead;
            sketch_.write(element, middle + Point{leads ? -10.0 : 0, 5}, "etcd", style,
                          Label::Align::Middle);
            if (leads) sketch_.icon(element, middle + Point{18, 5}, "Crown", Tint::Lead);
        } else {
            sketch_.name(element, style);
        }
    }

    void addToLegend(ProcessStanding standing) {
        if (standing == ProcessStanding::Stopped) sketch_.explain("Off", legendTextOf(standing));
        if (standing == ProcessStanding::LeadsEtcd)
            sketch_.explain("Crown", legendTextOf(standing));
        if (standing != ProcessStanding::HoldsLease) return;

        const bool namesOthers = roles_[cluster::Role::ControlPlane].size() > 1 && !low_;
        sketch_.explain("Lead", namesOthers
                                    ? MAQUETA_TEXT("Board", "holds the Lease; the others stand by")
                                    : legendTextOf(standing));
    }

    // The result's process is null if the machine has none of that kind.
    Drawn addProcess(std::uint32_t machine, Kind kind, const Box& box) {
        const cluster::ProcessPicture* process = now_.processOn(&now_.machines[machine], kind);
        if (!process) return {};

        const std::size_t made = sketch_.box(kind == Kind::Etcd ? Form::Store : Form::Card, box,
                                             processLabelOf(sketch_, kind), markOf(*process));
        const std::string& host = now_.machines[machine].spec.name;
        sketch_[made].thing = kind == Kind::LoadBalancer
                                  ? "Machine/" + host
                                  : "Process/" + host + '/' + std::string(text(kind));

        writeProcessName(made, kind);
        addToLegend(standingOfProcess(*process));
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
            if (!talks(client, server)) continue;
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

    double cardHeight(cluster::Role role, double width) {
        if (role == cluster::Role::Etcd) return 47;

        const bool holdsEtcd = std::ranges::any_of(roles_[role], [&](std::uint32_t machine) {
            return now_.processOn(&now_.machines[machine], Kind::Etcd) != nullptr;
        });
        if (width >= wideCard) return holdsEtcd ? 124 : 107;
        return holdsEtcd ? 174 : 140;
    }

    // Draws the machines of a role side by side, and returns their lower edge.
    double addRow(cluster::Role role, double y) {
        constexpr double widestCard = 250;
        const std::vector<std::uint32_t>& machines = roles_[role];
        auto cards =
            FigureGrid::across({0, y, width_, 0}, machines.size(), {gap, 0}).narrowedTo(widestCard);
        cards.first.h = cardHeight(role, cards.first.w);

        for (std::size_t i = 0; i < machines.size(); ++i) {
            const std::uint32_t machine = machines[i];
            const Box card = cards[i];
            if (role == cluster::Role::ControlPlane) {
                addControlPlane(machine, card);
                continue;
            }
            sketchMachine(sketch_, now_, machine, card, card.w - 84);
            addProcess(machine, Kind::Etcd, {card.right() - 76, y + 7, 70, 33});
        }
        return cards.first.bottom();
    }

    void addStoreArrows() {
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
    }

    // From the leader of etcd to its followers, at the height `track`.
    void addReplicationArrows(double track) {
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
        if (copies && !hasLostMajority())
            sketch_.remark({(drawn_[Kind::Etcd].front().lane + drawn_[Kind::Etcd].back().lane) / 2,
                            track - 10},
                           sketch_.say({MAQUETA_TEXT("Board", "the leader copies every change")}),
                           tinted(figurePlain, Tint::Lead), Label::Align::Middle);
    }

    // It takes the place of the words on the leader's copies.
    void addLostMajority(double top) {
        if (!hasLostMajority()) return;
        const base::Sentence lost{
            MAQUETA_TEXT("Board", "etcd has no majority: it needs {needed} of {members} members"),
            {{"needed", std::to_string(now_.etcdQuorum)},
             {"members", std::to_string(now_.etcdMembers)}}};
        sketch_.remark({width_ / 2, top - 21}, sketch_.say(lost), tinted(figureBold, Tint::Failed),
                       Label::Align::Middle);
    }

    bool hasLostMajority() const {
        return now_.etcdMembers > 1 && now_.health.membersInTouch < now_.etcdQuorum;
    }
    bool hasBalancer() const {
        return entry_.process && entry_.process->kind == Kind::LoadBalancer;
    }
    double fanTrack() const { return planesBottom_ + (low_ ? 10 : 15); }

    // Clients know one address: that of the first load balancer, or else of the first API server.
    void addEntry(const Box& pill) {
        const std::vector<std::uint32_t>& balancers = roles_[cluster::Role::LoadBalancer];
        const std::vector<Drawn>& servers = drawn_[Kind::ApiServer];
        if (balancers.empty()) {
            if (!servers.empty()) entry_ = servers.front();
            return;
        }

        entry_ = addProcess(balancers.front(), Kind::LoadBalancer, pill);
        for (const Drawn& server : servers)
            if (talks(entry_, server))
                sketch_.arrow(entry_.element, server.element,
                              wayUpTo(server, {{pill.centre().x, pill.y}}));
    }

    // Continues a line that is below the control planes.
    std::vector<Point> wayUpTo(const Drawn& process, std::vector<Point> way) {
        const Box to = boxOf(process);
        const double from = way.back().x;
        const bool isStraight = std::abs(to.centre().x - from) < to.w / 2 - 10;
        const double x = isStraight ? from : to.centre().x;

        if (!isStraight) way.insert(way.end(), {{from, fanTrack()}, {x, fanTrack()}});
        way.push_back({x, to.bottom()});
        return way;
    }

    void addClient(const Box& pill) {
        const Point middle = pill.centre();
        const Box you{0, pill.y, 80, pill.h};
        const Drawn client{
            base::findBy(now_.processes, &cluster::ProcessPicture::kind, Kind::Client),
            sketch_.box(Form::Visitors, you, "kubectl")};
        sketch_.icon(client.element, {12, middle.y}, "Visitors");
        sketch_.write(client.element, {27, middle.y}, "kubectl", figureBold);
        if (client.process)
            sketch_[client.element].thing =
                "Machine/" + now_.machines[client.process->machine].spec.name;
        if (!talks(client, entry_)) return;

        std::vector<Point> way{{you.right(), middle.y}, {pill.x, middle.y}};
        if (!hasBalancer()) way = wayUpTo(entry_, way);
        sketch_.arrow(client.element, entry_.element, way);
        sketch_.remark({(you.right() + pill.x) / 2, middle.y - 10},
                       sketch_.say({MAQUETA_TEXT("Board", "sends requests")}), figureSoft,
                       Label::Align::Middle);
    }

    void addNetwork(double y) {
        const std::size_t network =
            sketch_.box(Form::Frame, {0, y, width_, 29},
                        sketch_.say({MAQUETA_TEXT("Board", "Virtual network")}), Mark::Row);
        sketch_[network].thing = "Network";
        sketch_.write(network, {11, y + 11}, sketch_[network].name, figureBold);
        sketch_.write(network, {width_ - 11, y + 11},
                      sketch_.say({MAQUETA_TEXT("Board", "kubelets watch and report")}), figureSoft,
                      Label::Align::Right);
    }

    // The workers' arrows run at the height `track`.
    void addWorkers(double track) {
        constexpr double narrowestWorker = 138, widestCard = 210;
        constexpr double usualRoom = 42, highestRoom = 200, lowRoom = 22;
        const auto places =
            std::min<std::size_t>(5, std::size_t((width_ + gap) / (narrowestWorker + gap)));
        std::vector<std::uint32_t> workers = roles_[cluster::Role::Worker];
        std::ranges::copy_if(roles_[cluster::Role::ControlPlane], std::back_inserter(workers),
                             [&](std::uint32_t i) { return hasUsersPod(now_, i); });
        const auto importance = [&](std::uint32_t i) {
            return int(importanceOf(now_.machines[i], {}));
        };
        const std::size_t rest = foldMachines(workers, {double(places), 1, importance}).size();
        if (workers.empty()) return;

        const std::size_t count = workers.size() + (rest > 0 ? 1 : 0);
        auto cards = FigureGrid::across({0, track + (low_ ? 11 : 17), width_, 0}, count, {gap, 0})
                         .narrowedTo(widestCard);
        const double forNames = heightOfNamedPods(now_, workers, cards.first.w - 10);
        const bool named = !low_ && forNames <= (fills_ ? usualRoom : highestRoom);
        double forPods = low_ ? lowRoom : usualRoom;
        if (named) forPods = forNames;

        workerTrack_ = track;
        cards.first.h = aboveRuntime_ + runtimeTitle_ + forPods + 4;
        for (std::size_t i = 0; i < workers.size(); ++i) addWorker(workers[i], cards[i], named);
        if (rest > 0) sketchOtherWorkers(sketch_, rest, cards[count - 1]);
    }

    void addWorker(std::uint32_t machine, const Box& card, bool namesPods) {
        sketchMachine(sketch_, now_, machine, card, card.w - 73);
        const Box ear{card.right() - 57, card.y + 6, 53, 21};
        const Drawn kubelet = addProcess(machine, Kind::Kubelet, ear);
        if (talks(kubelet, entry_)) addArrowToEntry(kubelet.element, {ear.centre().x, ear.y});
        if (hasAllParts_) addProxy(machine, {card.right() - 121, card.y + 30, 82, 19}, ear.x - 5);

        const bool on = now_.machines[machine].on;
        const Box box{card.x + 5, card.y + aboveRuntime_, card.w - 10, card.h - aboveRuntime_ - 4};
        const std::string title = sketch_.say({MAQUETA_TEXT("Board", "container runtime")});
        const std::size_t runtime =
            sketch_.box(Form::Card, box, title, on ? Mark::Pale : Mark::Off);
        sketch_[runtime].pods = podsInWordsAt(now_, machine);
        if (hasAllParts_)
            sketch_.write(runtime, {box.centre().x, box.y + 9}, title, figureSoft,
                          Label::Align::Middle);
        if (kubelet.process && kubelet.process->works())
            sketch_.arrow(kubelet.element, runtime,
                          {{ear.centre().x, ear.bottom()}, {ear.centre().x, box.y}});

        sketchPods(sketch_, now_, machine,
                   {box.x, box.y + runtimeTitle_, box.w, box.h - runtimeTitle_}, namesPods);
    }

    // It watches Services at the API server. Its arrow leaves at `x`.
    void addProxy(std::uint32_t machine, const Box& box, double x) {
        using Proxy = cluster::MachinePicture::Proxy;
        if (now_.machines[machine].proxy == Proxy::NotInstalled) return;

        const bool runs = now_.machines[machine].proxy == Proxy::Runs;
        const std::size_t proxy =
            sketch_.box(Form::Card, box, "kube-proxy", runs ? Mark::None : Mark::Off);
        sketch_.name(proxy, runs ? figureBold : figureSoft);
        if (!runs) return addToLegend(ProcessStanding::Stopped);

        if (entry_.process && reaches(machine, *entry_.process)) addArrowToEntry(proxy, {x, box.y});
    }

    void addArrowToEntry(std::size_t element, Point from) {
        sketch_.arrow(element, entry_.element,
                      wayUpTo(entry_, {from, {from.x, workerTrack_}, {width_ / 2, workerTrack_}}));
    }

    const cluster::Picture& now_;
    Sketch sketch_;
    bool low_, hasBand_, hasAllParts_, fills_;
    double aboveRuntime_ = hasAllParts_ ? 52 : 37; // On a worker's card.
    double runtimeTitle_ = hasAllParts_ ? 16 : 0;
    double width_;
    double storeTrack_ = 0; // Arrows to an external etcd run at this height.
    std::map<cluster::Role, std::vector<std::uint32_t>> roles_;
    std::map<Kind, std::vector<Drawn>> drawn_;
    double planesBottom_ = 0;
    double workerTrack_ = 0;
    Drawn entry_; // Where the requests of kubectl and of the workers go.
};

} // namespace

Board architectureOf(const cluster::Picture& picture, const LayoutOptions& options) {
    // The page leaves room for one line of the legend.
    constexpr std::size_t signsInLine = 3;
    constexpr double legendLine = 22;

    Board board;
    for (const Saving saving :
         {Saving::Nothing, Saving::PodNames, Saving::NetworkBand, Saving::ProxyAndRuntime}) {
        board = {};
        Architect(picture, options, saving, board).run();
        const double height = board.bounds.h + (board.signs.size() > signsInLine ? legendLine : 0);
        if (options.pageHeight <= 0 || height <= options.pageHeight) break;
    }
    return board;
}

} // namespace maqueta::diagram
