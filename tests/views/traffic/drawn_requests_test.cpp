// Requests in random applications with random faults. Every address, hop and end that is drawn is
// compared with the objects in etcd, and with the fault that the test has put there.
#include "api/kinds/network/service.h"
#include "api/kinds/pod.h"
#include "api/serving/presence.h"
#include "api/view/cluster_view.h"
#include "test_program.h"
#include "tests/views/traffic/request_stage.h"
#include "views/canvas/canvas_scene.h"

#include <QRandomGenerator>

using namespace maqueta;

class DrawnRequestsTest : public QObject {
    Q_OBJECT

    using Event = cluster::RequestEvent;
    using Form = diagram::DrawnShape::Form;
    using Shape = diagram::DrawnShape;

    struct Target {
        std::string name;
        Event end;
    };

    static std::string manifestsOf(const Target& target, int replicas) {
        using namespace tests::graphs;
        return tests::RequestStage::pods(target.name,
                                         target.end == Event::NoEndpoint ? 0 : replicas) +
               service(target.name, target.end == Event::NobodyListens
                                        ? "{port: 80, targetPort: 81}"
                                        : "{port: 80}") +
               (target.end == Event::NotLetIn ? policy(target.name, target.name, "ingress: []")
                                              : "");
    }

    static QStringList addressesOn(const Shape& shape) {
        static const QRegularExpression address(R"(\d+\.\d+\.\d+\.\d+(/\d+)?)");
        QStringList all;
        for (const diagram::DrawnText& text : shape.texts)
            for (const auto& match : address.globalMatch(text.text.c_str()))
                all << match.captured();
        return all;
    }

    // What etcd says of one request.
    struct Truth {
        QString service, sender, receiver;
        QStringList endpoints;
        std::string senderNode, receiverNode;
    };

    static Truth truthOf(const api::ClusterView& view, const cluster::RequestLeg& leg,
                         const std::string& name) {
        Truth truth;
        truth.service = api::readService(*view.get(api::Kind::Service, "default", name))
                            .clusterIP.str()
                            .c_str();
        for (const base::Text& each :
             api::addressesIn(*view.get(api::Kind::Endpoints, "default", name)))
            truth.endpoints << each.str().c_str();

        const auto* sender = view.get<api::Pod>("default", leg.pod);
        truth.sender = sender->status.podIp.str().c_str();
        truth.senderNode = sender->nodeName.str();
        if (const auto* receiver = view.get<api::Pod>("default", leg.headsForPod)) {
            truth.receiver = receiver->status.podIp.str().c_str();
            truth.receiverNode = receiver->nodeName.str();
        }
        return truth;
    }

    static QStringList closeUpFor(Event event, const Truth& truth) {
        switch (event) {
        case Event::ServiceName:
        case Event::Picked:
        case Event::NoEndpoint: return {truth.service};
        case Event::NotLetIn: return {};
        case Event::NobodyListens: return {truth.receiver, truth.service};
        default: return {truth.sender, truth.receiver, truth.service};
        }
    }

    // Below a pod stands its address, and above a card its range.
    static bool belongsToCard(const views::CanvasScene& scene, const diagram::Box& label,
                              const QString& address) {
        for (const diagram::WorkerCard& card : scene.layout().workers) {
            if (!card.box.contains({label.centre().x, card.box.y})) continue;
            if (address == scene.picture().machines[card.machine].podCidr.c_str()) return true;
            for (const diagram::PodSlot& slot : card.pods)
                if (label.contains({slot.at.x, label.y}) &&
                    address == scene.picture().pods[slot.pod].ip.c_str())
                    return true;
        }
        return false;
    }

    void checkAddresses(const views::CanvasScene& scene, Event event, const Truth& truth) {
        for (const Shape& shape : scene.layout().shapes.shapes) {
            const QStringList drawn = addressesOn(shape);
            addresses_ += drawn.size();
            if (drawn.isEmpty()) continue;

            if (!shape.object.empty()) {
                QCOMPARE(drawn.first(), truth.service);
                for (const QString& each : drawn.mid(1)) QVERIFY(truth.endpoints.contains(each));
            } else if (shape.box.y > scene.layout().network.y) {
                QVERIFY2(belongsToCard(scene, shape.box, drawn.first()), qPrintable(drawn.first()));
            } else if (shape.form == Form::Box) {
                QCOMPARE(drawn, closeUpFor(event, truth).mid(0, drawn.size()));
            } else {
                QVERIFY(truth.endpoints.contains(drawn.first()));
                QCOMPARE(shape.form == Form::Pill, drawn.first() == truth.receiver);
            }
        }
    }

    // "10.244.1.5" at a pod, "rules of worker-1", or the machine.
    static QString placeAt(const views::CanvasScene& scene, diagram::Point at) {
        for (const diagram::WorkerCard& card : scene.layout().workers) {
            if (!diagram::grown(card.box, 1).contains(at)) continue;
            const QString machine = scene.picture().machines[card.machine].spec.name.c_str();
            for (const diagram::PodSlot& slot : card.pods)
                if (at.x == slot.at.x && distance(slot.at, at) < slot.radius + 5)
                    return scene.picture().pods[slot.pod].ip.c_str();
            return diagram::grown(card.proxy, 1).contains(at) ? "rules of " + machine : machine;
        }
        return "nowhere";
    }

    static void checkWay(const views::CanvasScene& scene, Event event, const Truth& truth) {
        const auto& shapes = scene.layout().shapes.shapes;
        const auto& lines = scene.layout().shapes.lines;
        QCOMPARE(
            std::ranges::count(lines, diagram::DrawnLine::Kind::Packet, &diagram::DrawnLine::kind),
            1);
        const std::vector<diagram::Point>& way = lines.back().road.points;

        QStringList ends{truth.sender, truth.receiver};
        if (event == Event::ServiceName)
            ends = {scene.picture().request[0].dnsNode.c_str(), truth.sender};
        if (event == Event::Picked || event == Event::NoEndpoint)
            ends[1] = ("rules of " + truth.senderNode).c_str();
        if (event == Event::MachineLost) ends[1] = truth.receiverNode.c_str();
        QCOMPARE(QStringList({placeAt(scene, way.front()), placeAt(scene, way.back())}), ends);

        const bool crosses =
            std::ranges::count(way, scene.layout().network.centre().y, &diagram::Point::y) > 0;
        if (event == Event::Crosses || event == Event::StaysOnNode)
            QCOMPARE(crosses, truth.senderNode != truth.receiverNode);
        QCOMPARE(shapes.back().form == Form::Cross || shapes.back().form == Form::NoEntry,
                 isFailure(event));
    }

    // Roads are upright or level, so a stretch is a thin box.
    static void checkCardsOnWay(const views::CanvasScene& scene) {
        const std::vector<diagram::Point>& way = scene.layout().shapes.lines.back().road.points;
        for (const diagram::WorkerCard& card : scene.layout().workers) {
            const diagram::Box near = diagram::grown(card.box, 1);
            if (near.contains(way.front()) || near.contains(way.back())) continue;

            for (std::size_t i = 1; i < way.size(); ++i) {
                const QRectF stretch(QPointF(way[i - 1].x, way[i - 1].y),
                                     QPointF(way[i].x, way[i].y));
                QVERIFY(
                    !stretch.normalized().adjusted(-1, -1, 1, 1).intersects(views::toQt(card.box)));
            }
        }
    }

    static void checkWords(views::CanvasScene& scene) {
        std::vector<views::Written> words;
        views::Look look = scene.look();
        look.words = &words;
        scene.setLook(look);
        QImage image(1, 1, QImage::Format_RGB32);
        QPainter painter(&image);
        painter.scale(look.scale, look.scale);
        scene.paintInto(painter, scene.extent(), false, {});

        QVERIFY(words.size() > 10);
        for (std::size_t i = 0; i < words.size(); ++i) {
            QVERIFY2(words[i].px > 14.9, qPrintable(words[i].shown));
            QVERIFY2(!words[i].wanted.startsWith("10.") || words[i].shown == words[i].wanted,
                     qPrintable(words[i].shown));
            for (std::size_t k = 0; k < i; ++k)
                QVERIFY2(!words[i].ink.intersects(words[k].ink),
                         qPrintable(words[i].shown + " on " + words[k].shown));
        }
    }

    void follow(tests::RequestStage& stage, const Target& target, QSizeF room) {
        const auto told = stage.send("client", target.name);
        const sim::Time after = stage.world().now();
        const cluster::Picture now = stage.picture();
        const Truth truth = truthOf(stage.world().storeRoot(), now.request.front(), target.name);
        const bool meetsDeadNode =
            !truth.receiverNode.empty() && !now.machine(truth.receiverNode)->on;
        QCOMPARE(int(requestEventOf(*told->steps.back()->beat)),
                 int(meetsDeadNode ? Event::MachineLost : target.end));

        std::set<std::vector<double>> places;
        for (const auto& step : told->steps) {
            views::CanvasScene scene;
            scene.setFrame(stage.frameOf(step));
            scene.fitInto(room, 2);
            checkAddresses(scene, requestEventOf(*step->beat), truth);
            checkWay(scene, requestEventOf(*step->beat), truth);
            checkCardsOnWay(scene);
            checkWords(scene);

            std::vector<double> pods;
            for (const diagram::WorkerCard& card : scene.layout().workers)
                for (const diagram::PodSlot& slot : card.pods)
                    pods.push_back(slot.pod * 1e4 + slot.at.x);
            places.insert(pods);
        }
        QVERIFY2(places.size() == 1, "a pod has moved between two steps");
        stage.history().seek(after);
    }

    static void loseANodeOf(tests::RequestStage& stage, const std::string& workload) {
        const cluster::Picture now = stage.picture();
        for (const cluster::PodPicture& pod : now.pods) {
            const cluster::MachinePicture& node = *now.machineAt(pod.machine);
            if (pod.workload == workload && node.spec.name != "worker-1" && node.dnsPods == 0 &&
                node.on)
                return stage.act(cluster::PowerOff{node.spec.name});
        }
    }

    qsizetype addresses_ = 0;

private Q_SLOTS:
    void whatIsDrawnIsSoInTheModel_data() {
        QTest::addColumn<quint32>("seed");
        for (quint32 seed = 1; seed <= tests::quickOrLong(8U, 120U); ++seed)
            QTest::addRow("seed %u", seed) << seed;
    }

    void whatIsDrawnIsSoInTheModel() {
        QFETCH(const quint32, seed);
        QRandomGenerator chance(seed);
        constexpr std::array workers{200, 1, 2, 4, 5, 6, 12, 40};
        constexpr std::array services{1, 30, 3, 9, 17};
        constexpr std::array ends{Event::Arrives, Event::NotLetIn, Event::NoEndpoint,
                                  Event::NobodyListens};
        constexpr std::array names{"db", "cart", "product-catalog", "recommendationservice"};

        tests::RequestStage stage(workers[seed % workers.size()], seed);
        std::vector<Target> targets;
        std::string yaml = tests::RequestStage::pods("client", 1, "nodeName: worker-1");
        for (int i = 0; i < services[seed % services.size()]; ++i) {
            targets.push_back(
                {names[chance.bounded(4U)] + std::to_string(i), ends[chance.bounded(4U)]});
            yaml += manifestsOf(targets.back(), chance.bounded(1, 6));
        }
        stage.apply(yaml);
        stage.run(sim::seconds(30));

        addresses_ = 0;
        for (int i = 0; i < 6; ++i) {
            const Target& target = targets[chance.bounded(quint32(targets.size()))];
            if (i >= 4) loseANodeOf(stage, target.name);
            follow(stage, target, QSizeF(chance.bounded(850, 1700), chance.bounded(390, 900)));
        }
        QVERIFY(addresses_ > 30);
    }

    void aHighScreenHasFurtherRowsOfWorkers() {
        tests::RequestStage stage(12);
        const Target web{"web", Event::Arrives};
        stage.apply(tests::RequestStage::pods("client", 1, "nodeName: worker-12") +
                    manifestsOf(web, 6));
        const QSizeF high(1500, 1700);
        follow(stage, web, high);

        views::CanvasScene scene;
        scene.setFrame(stage.frameOf(stage.lastStory()->steps.back()));
        scene.fitInto(high, 1);
        std::multiset<double> tops;
        for (const diagram::WorkerCard& card : scene.layout().workers)
            if (card.box.y > scene.layout().network.y) tops.insert(card.box.y);
        QCOMPARE(tops.size(), 12U);
        QVERIFY(*tops.begin() < *tops.rbegin());
    }
};

MAQUETA_TEST(DrawnRequestsTest)
#include "drawn_requests_test.moc"
