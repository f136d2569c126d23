// What follows the store from change to change says the same as what reads all of it anew.
#include "api/kinds/kept.h"
#include "api/registry/taken_addresses.h"
#include "api/walk.h"
#include "controllers/loop/object_lists.h"
#include "sim/rng.h"
#include "test_program.h"
#include "traffic/known.h"

#include <QTest>

using namespace maqueta;

class FollowingTest : public QObject {
    Q_OBJECT
    using Json = base::Json;
    static constexpr std::uint64_t addresses = 60;

    static std::string address(std::uint64_t number) { return "10.96.0." + std::to_string(number); }

    // Writes or deletes a Service or a slice. Names, addresses and ports are few, so they collide.
    static void change(store::Table& table, sim::Rng& rng) {
        const auto name = [&] { return "web-" + std::to_string(rng.below(25)); };
        const bool service = rng.below(2) == 0;
        const base::Ref<api::Kept> object(
            new api::Kept(service ? api::Kind::Service : api::Kind::EndpointSlice));
        object->meta.ns = rng.below(2) == 0 ? "shop" : "shop-test";
        object->meta.name = name();
        object->meta.labels.set("kubernetes.io/service-name", name());
        const Json ports =
            Json::array({{{"port", 80}, {"nodePort", 30'000 + rng.below(addresses)}}});
        Json content;
        if (service) {
            content["spec"] = {{"clusterIP", address(rng.below(addresses))}, {"ports", ports}};
        } else {
            content["ports"] = ports;
            content["endpoints"][0]["addresses"][0] = address(100 + rng.below(5));
        }
        object->rest = base::shareJson(content);
        if (rng.below(4) == 0)
            table.erase(object->key());
        else
            table.set(object->key(), {.value = object});
    }

    static std::string said(const traffic::Rules& rules, const api::TakenAddresses& taken) {
        Json all = Json::array();
        const auto nameOf = [](const traffic::Service* s) { return s ? s->ns + s->name : ""; };
        rules.forEachService([&](const traffic::Service& service) {
            all.push_back(nameOf(&service));
            for (const traffic::Endpoint& each : service.endpoints)
                all.push_back(each.address.value);
        });
        for (std::uint64_t i = 0; i < addresses; ++i)
            all.push_back({nameOf(rules.at(network::readIp(address(i)))),
                           nameOf(rules.atNodePort(30'000 + std::int32_t(i), "TCP").service),
                           taken.contains(address(i))});
        all.push_back(taken.nodePorts());
        return all.dump();
    }

private Q_SLOTS:
    void rulesAndAddressesFollowEveryChange() {
        constexpr std::uint64_t seed = 8;
        qInfo("seed %llu", static_cast<unsigned long long>(seed));
        sim::Rng rng(seed);
        store::Table table, snapshot;
        base::Ref<const traffic::Known> followed;
        api::TakenAddresses taken;
        for (int round = 1; round <= 400; ++round) {
            for (std::uint64_t n = rng.below(6); n > 0; --n) change(table, rng);
            if (round % 50 == 20) snapshot = table;
            if (round % 50 == 0) table = snapshot; // as a restore does
            followed = traffic::known(table, followed);
            taken.follow(table);
            api::TakenAddresses anew;
            api::forEachObject(table, api::Kind::Service, {},
                               [&](const api::Object& service) { anew.add(service); });
            QCOMPARE(said(followed->rules, taken), said(traffic::Rules(table), anew));
            QVERIFY(traffic::known(table, followed) == followed);
        }
        int withEndpoints = 0;
        followed->rules.forEachService(
            [&](const auto& s) { withEndpoints += !s.endpoints.empty(); });
        QVERIFY(withEndpoints > 5);
    }

    void theListsOfNamespacesFollowEveryChange() {
        constexpr std::uint64_t seed = 9;
        qInfo("seed %llu", static_cast<unsigned long long>(seed));
        sim::Rng rng(seed);
        store::Table table, snapshot;
        controllers::ObjectLists lists(api::Kind::Service,
                                       [](const api::Object& object) { return object.digest(); });
        std::size_t compared = 0;
        for (int round = 1; round <= 400; ++round) {
            for (std::uint64_t n = rng.below(6); n > 0; --n) change(table, rng);
            if (round % 50 == 20) snapshot = table;
            if (round % 50 == 0) table = round % 100 == 0 ? store::Table() : snapshot;
            const api::Text ns = rng.below(2) == 0 ? "shop" : "shop-test";
            std::vector<std::pair<const api::Object*, std::uint64_t>> followed, anew;
            for (const auto& [object, mark] : lists.in(table, ns))
                followed.emplace_back(object.get(), mark);
            api::forEachObject(table, api::Kind::Service, ns, [&](const api::Object& service) {
                anew.emplace_back(&service, service.digest());
            });
            QVERIFY(followed == anew);
            compared += anew.size();
        }
        QVERIFY(compared > 2000);
    }
};

MAQUETA_TEST(FollowingTest)
#include "following_test.moc"
