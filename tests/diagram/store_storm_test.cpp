// Under storms, the open store is compared with the members' own disks and with etcdctl.
#include "cluster/defaults.h"
#include "diagram/layout/layout.h"
#include "machines/etcd/etcd_keys.h"
#include "picture/picture_maker.h"
#include "picture/store/store_picture_maker.h"
#include "seeded.h"
#include "store/member.h"
#include "stories/administration/administrator.h"
#include "storm/weather.h"
#include "test_program.h"

using namespace maqueta;

class StoreStormTest : public QObject {
    Q_OBJECT

    using State = cluster::EntryState;

    std::map<State, int> states_;
    int keys_ = 0, ticks_ = 0;
    std::vector<store::Disk> disks_; // Of the moment that is checked.

    static const store::Entry* entryOn(const store::Disk& disk, store::Index index) {
        return index > disk.base && index <= disk.lastIndex()
                   ? disk.log[index - disk.base - 1].get()
                   : nullptr;
    }

    // With what a running member has not synced yet.
    static store::Disk logOf(const cluster::World& world, network::ProcessId id) {
        const cluster::Process& process = world.process(id);
        store::Disk disk = process.running ? store::Disk() : world.restingDisk(process);
        disk.hard.commit = std::max(disk.hard.commit, disk.applied);
        if (!process.running) return disk;

        const store::RaftLog& log = world.member(process).raft().log();
        disk.base = log.firstIndex() - 1;
        disk.hard.commit = log.committed();
        for (store::Index i = log.firstIndex(); i <= log.lastIndex(); ++i)
            disk.log.push_back(log.at(i));
        return disk;
    }

    // Empty where the members that know have compacted it.
    std::optional<bool> isCommitted(const store::Entry& entry) const {
        std::optional<bool> answer = false;
        for (const store::Disk& disk : disks_) {
            if (disk.hard.commit < entry.index) continue;
            if (const store::Entry* agreed = entryOn(disk, entry.index))
                return agreed->identity() == entry.identity();
            answer.reset();
        }
        return answer;
    }

    void checkCell(const cluster::LogColumn& column, std::size_t member) {
        const cluster::LogCell& cell = column.cells[member];
        ++states_[cell.state];
        for (store::Index index = column.first; index <= column.last; ++index) {
            const store::Entry* entry = entryOn(disks_[member], index);
            QCOMPARE(cell.exists(), entry != nullptr);
            QCOMPARE(cell.state == State::Missing, index > disks_[member].lastIndex());
            if (const auto counts = entry ? isCommitted(*entry) : std::nullopt)
                QCOMPARE(cell.state == State::Committed, *counts);
        }

        const store::Entry* last = entryOn(disks_[member], column.last);
        if (!last) return;
        QCOMPARE(cell.term, last->term);
        if (!cell.object.empty())
            QCOMPARE(cell.key,
                     cluster::realKeyOf(
                         last->request->as<store::TxnRequest>().success.front().key.str()));
    }

    // Only the write that a step tells of has ticks.
    static cluster::Picture withLastEntryTold(cluster::Picture picture) {
        auto store = std::make_shared<cluster::StorePicture>(*picture.store);
        store->endsAtToldEntry = true;
        picture.store = std::move(store);
        return picture;
    }

    // A tick in a member's row says that a power cut would leave the last entry on its disk.
    void checkDrawing(const cluster::World& world, const cluster::Picture& picture) {
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Store;
        options.room = {.w = 1166, .h = 600, .buttons = true};
        const diagram::Layout layout = diagram::layoutOf(withLastEntryTold(picture), options);

        for (const diagram::DrawnShape& shape : layout.shapes.shapes) {
            QVERIFY(liesWhollyIn(shape.box, grown(layout.bounds, 1)));
            if (shape.form != diagram::DrawnShape::Form::Tick) continue;

            for (const cluster::MemberPicture& member : picture.store->members) {
                const cluster::ProcessPicture& shown = picture.processes[member.process];
                if (!layout.boxOf(shown.machine).contains(shape.box.centre())) continue;

                const cluster::Process& process = world.process(shown.id);
                const store::Disk disk = process.running
                                             ? world.member(process).disk().afterPowerCut()
                                             : world.restingDisk(process);
                const store::Index index = picture.store->columns.back().last;
                const store::Entry* entry = entryOn(disk, index);
                QVERIFY(entry ? isCommitted(*entry).value_or(true) : index <= disk.base);
                ++ticks_;
            }
        }
    }

    void checkLogs(const cluster::World& world, const cluster::Picture& picture) {
        disks_.clear();
        for (const cluster::MemberPicture& member : picture.store->members) {
            const network::ProcessId id = picture.processes[member.process].id;
            disks_.push_back(world.isApart(id) ? store::Disk() : logOf(world, id));
        }

        store::Index next = 0;
        for (const cluster::LogColumn& column : picture.store->columns) {
            QVERIFY(next == 0 || column.first == next);
            next = column.last + 1;
            for (std::size_t member = 0; member < disks_.size(); ++member)
                checkCell(column, member);
        }
        checkDrawing(world, picture);
    }

    // Types etcdctl on a copy of the world, at a member that has the drawn revision.
    void checkKeys(cluster::World world, const cluster::Picture& picture) {
        const cluster::KeysPicture& keys = picture.store->keys;
        const auto member = std::ranges::find_if(picture.processes, [&](const auto& each) {
            return each.leads && each.works() && each.revision == keys.revision;
        });
        if (member == picture.processes.end()) return;

        const std::string get =
            "etcdctl get --consistency s -w fields --rev " + std::to_string(keys.revision);
        std::string script = get + " / --from-key --count-only 2>&1 | grep Count;";
        std::string expected = "\"Count\" : " + std::to_string(keys.all) + '\n';
        for (const cluster::KeyRow& row : keys.rows) {
            if (row.folded > 0) continue;
            script += get + " --keys-only " + row.key + " 2>&1 | grep ModRevision;";
            expected += "\"ModRevision\" : " + std::to_string(row.revision) + '\n';
            ++keys_;
        }
        QVERIFY(std::ranges::is_sorted(keys.rows, std::greater(), &cluster::KeyRow::revision));

        cluster::BlindObserver nobody;
        const std::string node = "node/" + picture.machines[member->machine].spec.name;
        QVERIFY(world
                    .apply(cluster::ExecInContainer{.pod = node,
                                                    .command = {"sh", "-c", script},
                                                    .session = "keys"},
                           1'000'000, nobody)
                    .ok());
        world.runUntil(world.now() + sim::seconds(1), nobody);
        const shell::Session* session =
            cluster::findPod(world, "default", node).sandbox->session(cluster::sessionIdOf("keys"));
        QCOMPARE(QString::fromStdString(session->output.text()), QString::fromStdString(expected));
    }

private Q_SLOTS:
    void whatIsDrawnIsWhatTheMembersHave_data() { tests::addSeeds(24); }

    void whatIsDrawnIsWhatTheMembersHave() {
        QFETCH(const int, seed);
        storm::Weather weather(std::uint64_t(seed), true);
        const int members = std::array{1, 2, 3, 5}.at(std::size_t(seed % 4));
        const cluster::Topology topology = seed % 3 == 0 ? cluster::makeTopology(2, 3, members)
                                                         : cluster::makeTopology(members, 3);
        cluster::World world(topology, *cluster::configured(weather.settings()),
                             std::uint64_t(seed));
        cluster::BlindObserver nobody;
        cluster::PictureMaker pictures;
        cluster::StorePictureMaker stores;
        const auto lookAfter = [&](sim::Duration pause) {
            world.runUntil(world.now() + pause, nobody);
            cluster::Picture picture = pictures.make(world);
            picture.store = stores.make(world, picture, {.prefersLogs = true});
            checkLogs(world, picture);
            return picture;
        };

        lookAfter(sim::seconds(20));
        for (std::uint64_t act = 1; act <= 60 && !QTest::currentTestFailed(); ++act) {
            if (const auto drawn = weather.draw(world)) (void)world.apply(drawn->act, act, nobody);
            for (int look = 0; look < 4; ++look) lookAfter(sim::milliseconds(2));

            const cluster::Picture picture = lookAfter(weather.pause());
            if (act % 6 == 0) checkKeys(world, picture);
        }
    }

    void theStormsHaveShownEveryState() {
        QCOMPARE(states_.size(), 5U);
        QVERIFY(keys_ > 500);
        QVERIFY(ticks_ > 500);
    }
};

MAQUETA_TEST(StoreStormTest)
#include "store_storm_test.moc"
