// These stories are about the cards of workers: whoever reads the picture can say what runs where,
// and what is wrong.
#include "diagram/machine/card_words.h"
#include "diagram/machine/tray.h"
#include "diagram/machine/worker_grid.h"
#include "test_program.h"

#include <QRandomGenerator>
#include <QTest>

#include <set>

using namespace maqueta;
using cluster::PodLook;
using cluster::PodPicture;
using diagram::Box;
using diagram::Fold;
using diagram::PodName;
using diagram::PodSlot;
using diagram::WorkerCard;

namespace {

using Names = std::multiset<std::string>;

struct Yard {
    cluster::Picture picture;
    std::vector<std::uint32_t> workers;
    diagram::CardGrid grid;
    diagram::Layout layout;
    diagram::RunOrder order;

    explicit Yard(int count) {
        for (int i = 0; i < count; ++i) {
            cluster::MachinePicture& worker = picture.machines.emplace_back();
            worker.spec.name = "worker-" + std::to_string(i + 1);
            worker.spec.role = cluster::Role::Worker;
            worker.on = worker.registered = worker.ready = true;
            workers.push_back(std::uint32_t(i));
        }
    }
    static PodPicture podOf(const std::string& workload) {
        PodPicture pod;
        pod.ns = "default";
        pod.workload = workload;
        pod.workloadKind = "Deployment";
        pod.look = PodLook::Ready;
        return pod;
    }
    static PodPicture troubled(const std::string& workload, PodLook look, const char* word) {
        PodPicture pod = podOf(workload);
        pod.look = look;
        pod.trouble =
            std::make_shared<cluster::Trouble>(cluster::Trouble{word, {"no node has 8 CPUs free"}});
        return pod;
    }
    void add(PodPicture pod, int worker, int count = 1) {
        pod.machine = worker;
        for (int i = 0; i < count; ++i) picture.pods.push_back(pod);
    }
    void addEverywhere(std::initializer_list<const char*> workloads) {
        for (const char* workload : workloads)
            for (const std::uint32_t worker : workers) add(podOf(workload), int(worker));
    }
    void place(double width, double height, double words, Fold fold,
               diagram::WorkerRows rows = {}) {
        const diagram::Band band{0, 0, width, words, fold, height};
        grid = diagram::workerGridOf(diagram::contentsOf(picture, workers, order), rows, band);
        layout.workers.clear();
        for (const std::uint32_t worker : workers)
            layout.workers.push_back(
                diagram::workerCardAt(worker, {0, 0, grid.cellW, grid.cellH}, rows));
        diagram::placeCardsFor(picture, words, layout, order);
    }
    Names namesOn(std::size_t card) const {
        Names names;
        for (const PodSlot& slot : layout.workers[card].pods)
            if (slot.name != PodName::None) names.insert(labelOf(picture.pods[slot.pod], slot));
        return names;
    }
};

// Returns whether all parts of a card lie inside it, and none on another.
bool isTidy(const WorkerCard& card) {
    std::vector<Box> parts{card.head, card.load, card.why, card.more};
    for (const diagram::FactLine& line : card.lines)
        if (line.kind == diagram::FactLine::Kind::Taints) parts.push_back(line.box);
    for (const auto& note : card.notes) parts.push_back(note.box);
    for (const PodSlot& slot : card.pods) {
        const double r = slot.radius;
        parts.insert(parts.end(),
                     {{slot.at.x - r, slot.at.y - r, 2 * r, 2 * r}, slot.nameBox, slot.figure});
    }
    std::erase_if(parts, [](const Box& part) { return part.empty(); });
    for (std::size_t i = 0; i < parts.size(); ++i) {
        const Box inner{parts[i].x + 0.1, parts[i].y + 0.1, parts[i].w - 0.2, parts[i].h - 0.2};
        if (!card.box.contains({inner.x, inner.y}) ||
            !card.box.contains({inner.right(), inner.bottom()}))
            return false;
        for (std::size_t k = 0; k < i; ++k)
            if (inner.intersects(parts[k])) return false;
    }
    return true;
}

} // namespace

class PodGridTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aLongNameAndASixthPodShrinkNobody() {
        Yard shop(4);
        shop.addEverywhere({"web", "api", "cart", "db", "mail"});
        shop.place(1150, 330, 12, Fold::None);
        const double radius = shop.layout.workers[0].pods[0].radius;
        QVERIFY(radius > 25);
        QVERIFY(shop.grid.width(4) > 1140);
        shop.add(Yard::podOf("checkout-service"), 0);
        shop.place(1150, 330, 12, Fold::None);
        for (const WorkerCard& card : shop.layout.workers)
            for (const PodSlot& slot : card.pods) {
                QCOMPARE(slot.name, PodName::Below);
                QCOMPARE(slot.radius, radius);
            }
    }

    void aRowOfCardsNarrowsBeforeItBreaks() {
        Yard shop(4);
        shop.addEverywhere({"web", "api", "cart", "db"});
        shop.place(900, 600, 16, Fold::None);
        QCOMPARE(shop.grid.columns, 4U);
    }

    void onePodMoreAsksForNoMoreHeight() {
        for (const Fold fold : {Fold::None, Fold::Low}) {
            Yard shop(4);
            shop.addEverywhere({"web", "api", "cart", "db"});
            shop.place(1300, 1, 14, fold);
            const double height = shop.grid.cellH;
            shop.add(Yard::podOf("web"), 2);
            shop.place(1300, 1, 14, fold);
            QCOMPARE(shop.grid.cellH, height);
        }
    }

    void aRowHoldsOneVersionOfOneNamespaceAndNoTroubleIsFolded() {
        Yard yard(1);
        yard.picture.rollouts.push_back(
            {"default", "Deployment", "web", "b", {{"a", 1}, {"b", 2}}});
        PodPicture web = Yard::podOf("web"), hello = Yard::podOf("hello");
        web.revision = "a";
        yard.add(web, 0, 40);
        web.revision = "b";
        yard.add(web, 0, 30);
        web.look = PodLook::Running;
        web.trouble = Yard::troubled("web", web.look, "CrashLoopBackOff").trouble;
        yard.add(web, 0, 2);
        yard.add(hello, 0);
        hello.ns = "team";
        yard.add(hello, 0);
        yard.place(300, 1, 12, Fold::Line);
        QCOMPARE(yard.namesOn(0), Names({"web rev 1 × 40", "web rev 2", "web rev 2 × 30",
                                         "default/hello", "team/hello"}));
        QCOMPARE(yard.layout.workers[0].notes.size(), 1U);
        QCOMPARE(yard.layout.workers[0].notes[0].who, std::string("web rev 2"));
    }

    void aNodeSaysWhatIsWrongAtEveryFold() {
        for (const Fold fold : {Fold::None, Fold::Low, Fold::Line, Fold::Least}) {
            Yard yard(8);
            yard.addEverywhere({"web", "api"});
            cluster::MachinePicture& dark = yard.picture.machines[0];
            dark.on = dark.ready = false;
            dark.unschedulable = true;
            dark.taints = {"node.kubernetes.io/unreachable:NoExecute", "gpu=true:NoSchedule"};
            yard.place(2300, fold == Fold::Least ? 300 : 1, 24, fold);
            const WorkerCard& card = yard.layout.workers[0];
            QVERIFY(!card.why.empty() && isTidy(card));
            QCOMPARE(std::ranges::count(card.lines, diagram::FactLine::Kind::Taints,
                                        &diagram::FactLine::kind),
                     1);
            QCOMPARE(yard.namesOn(0), Names({"web", "api"}));
        }
    }

    void theTrayNamesThePodsThatAreStuck() {
        Yard yard(1);
        PodPicture passing = Yard::podOf("web");
        passing.look = PodLook::Assigned;
        yard.add(passing, 0);
        yard.add(Yard::troubled("report", PodLook::Waiting, "Pending"), -1, 20);

        const diagram::Band band{0, 50, 1100, 16};
        diagram::Tray tray;
        tray.box = {band.x, band.y, band.width, 30};
        diagram::fillTray(diagram::waitingPodsOf(yard.picture), band.words, tray);
        QCOMPARE(tray.notes.size(), 1U);
        QCOMPARE(tray.notes[0].who, std::string("report × 20"));
        QVERIFY(tray.notes[0].box.w >
                band.words * diagram::smallWidth("report × 20 · Pending: no node has 8 CPUs free"));
    }

    // The rooms are those beside an open dock and beside the inspector, at half the scale.
    void aClassSeesEveryNameInLittleRoom() {
        for (quint32 seed = 0; seed < 300; ++seed) {
            QRandomGenerator chance(seed);
            const int workers = chance.bounded(1, 9);
            Yard yard(workers);
            for (char letter = 'a'; letter < 'a' + 12; ++letter) {
                const std::string name(std::size_t(chance.bounded(2, chance.bounded(3, 65))),
                                       letter);
                for (int i = chance.bounded(1, 5); i > 0; --i)
                    yard.add(Yard::podOf(name), chance.bounded(workers));
            }
            const Box room = seed % 2 == 0 ? Box{0, 0, 2300, 300} : Box{0, 0, 1700, 600};
            yard.place(room.w, room.h, 24, Fold::Least, {.kubelet = seed % 3 == 0});
            QVERIFY(yard.grid.height(yard.workers.size()) <= room.h + 0.01);
            QVERIFY(yard.grid.width(yard.grid.columns) <= room.w);
            for (const WorkerCard& card : yard.layout.workers) {
                QVERIFY2(card.podsUnseen == 0 && isTidy(card), qPrintable(QString::number(seed)));
                for (const PodSlot& slot : card.pods) {
                    const double name = diagram::smallWidth(yard.picture.pods[slot.pod].workload);
                    QVERIFY2(slot.name == PodName::None ||
                                 slot.nameBox.w > 24 * std::min(name, diagram::leastName) - 1,
                             qPrintable(QString::number(seed)));
                }
            }
        }
    }

    void everyPodStandsAloneOrIsCounted() {
        for (int pods = 1; pods < 120; pods += 3)
            for (const Fold fold : {Fold::None, Fold::Low, Fold::Line, Fold::Least}) {
                Yard yard(4);
                yard.picture.visitors.emplace_back();
                yard.picture.services.emplace_back().ns = "default";
                yard.picture.services[0].workloads = {"web"};
                yard.add(Yard::podOf("web"), 0, pods);
                yard.add(Yard::troubled("api", PodLook::Starting, "ErrImagePull"), 0, pods / 4);
                for (int i = 0; i < pods / 3; ++i)
                    yard.add(Yard::podOf("a-long-name-" + std::to_string(i)), 0);
                yard.place(1500, 220, 19, fold, {.kubelet = pods % 2 == 0});
                const WorkerCard& card = yard.layout.workers[0];
                std::size_t shown = card.podsUnseen;
                for (const PodSlot& slot : card.pods) shown += slot.standsFor;
                QCOMPARE(shown, yard.picture.pods.size());
                QVERIFY(fold == Fold::Least || card.podsUnseen == 0);
                QVERIFY2(isTidy(card), qPrintable(QStringLiteral("%1 pods").arg(pods)));
            }
    }
};

MAQUETA_TEST(PodGridTest)
#include "pod_grid_test.moc"
