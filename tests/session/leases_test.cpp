// A client with leader election keeps its Lease, whatever the person does to time, and the film
// stays the person's.
#include "app/session/clients/embedded_server.h"
#include "session/player_stage.h"
#include "test_program.h"

#include <QTemporaryDir>

using namespace maqueta;

namespace {

// Campaigns as client-go does: it reads the Lease, and then creates, takes or renews it.
class LeaseCandidates final : public app::ResponseWriter {
public:
    explicit LeaseCandidates(app::Player& player)
        : player_(player)
        , server_(*app::EmbeddedServer::open(player, [] {}))
        , handler_(*server_, *this) {}

    // The code of the answer to its write.
    int campaign(const std::string& who) {
        const std::string all = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
        const std::string now = "2030-01-01T00:00:00." + std::to_string(100'000 + asked_) + "Z";
        const bool exists = ask("GET", all + "/boss", {}) == 200;
        base::Json lease = exists ? base::Json::parse(answer_->body)
                                  : base::Json{{"metadata", {{"name", "boss"}}}};
        base::Json& spec = lease["spec"];
        if (spec["holderIdentity"] != who) spec["acquireTime"] = now;
        spec["holderIdentity"] = who;
        spec["renewTime"] = now;
        spec["leaseDurationSeconds"] = 600;
        return exists ? ask("PUT", all + "/boss", lease) : ask("POST", all, lease);
    }
    // It renews every two seconds of wall time, and every renewal succeeds.
    void leadFor(int seconds) {
        for (int i = 0; i < seconds / 2; ++i) {
            for (int tick = 0; tick < 125; ++tick) player_.tick(16);
            const int code = campaign("first");
            QVERIFY2(code == 200 || code == 201, answer_ ? answer_->body.c_str() : "no answer");
        }
    }
    void jumped() { handler_.jumped(); }

    void respond(app::RequestNumber, app::HttpResponse response) override {
        answer_ = std::move(response);
    }
    void piece(app::RequestNumber, std::string) override {}
    void end(app::RequestNumber) override {}

private:
    int ask(const char* method, const std::string& target, const base::Json& body) {
        answer_.reset();
        handler_.ask(++asked_,
                     {method,
                      target,
                      {{"User-Agent", "operator/v1"}, {"Content-Type", "application/json"}},
                      body.is_null() ? "" : body.dump()});
        for (int tick = 0; tick < 300 && !answer_; ++tick) {
            player_.setAwaited(!player_.playing());
            player_.tick(16);
            handler_.movedOn();
        }
        player_.setAwaited(false);
        return answer_ ? answer_->status : 0;
    }

    app::Player& player_;
    std::unique_ptr<app::EmbeddedServer> server_;
    app::ApiHandler handler_;
    app::RequestNumber asked_ = 0;
    std::optional<app::HttpResponse> answer_;
};

} // namespace

class LeasesTest : public tests::PlayerStage {
    Q_OBJECT

    QTemporaryDir runtime_;

    static std::size_t acts(const app::Player& player) {
        return player.history().journal().pathLength();
    }
    static QStringList sentences(app::Player& player) {
        player.pause();
        QStringList all;
        for (const auto& [seq, text] : *player.moment()->captions) all << text;
        return all;
    }

private Q_SLOTS:
    void initTestCase() { qputenv("XDG_RUNTIME_DIR", runtime_.path().toUtf8()); }

    void renewalsAreReplayedAndNeverTold() {
        app::Player player = running();
        LeaseCandidates client(player);
        const std::size_t beats = player.history().beats().size();
        const QStringList said = sentences(player);
        player.play();
        client.leadFor(10);
        const std::size_t before = acts(player);
        client.leadFor(20);
        QCOMPARE(acts(player), before + 10);
        QCOMPARE(player.history().beats().size(), beats);
        QCOMPARE(sentences(player), said);
        QCOMPARE(player.moment()->edits.size(), 1U); // that it created the Lease

        app::Player opened(player.document(), {});
        QCOMPARE(fingerprint(opened), fingerprint(player));
        QCOMPARE(opened.moment()->edits.size(), 2U); // and the Deployment
    }

    void aPausedClockStands() {
        app::Player player = running();
        LeaseCandidates client(player);
        QCOMPARE(client.campaign("first"), 201);
        const std::string before = fingerprint(player);
        const sim::Time paused = now(player);
        client.leadFor(20);
        QCOMPARE(now(player), paused);
        QCOMPARE(fingerprint(player), before);
    }

    void aLookIntoThePastStartsNoBranch_data() {
        QTest::addColumn<int>("second");
        QTest::newRow("the Lease is there") << 50;
        QTest::newRow("before the Lease") << 30;
    }
    void aLookIntoThePastStartsNoBranch() {
        QFETCH(int, second);
        app::Player player = running();
        LeaseCandidates client(player);
        player.play();
        client.leadFor(40);
        const std::size_t before = acts(player);
        player.pause();
        player.seek(at(second));
        client.jumped();
        client.leadFor(6);
        QCOMPARE(client.campaign("second"), 409); // there is one leader
        QCOMPARE(now(player), at(second));
        QCOMPARE(acts(player), before);
        player.play();
        client.leadFor(80);
        QVERIFY(acts(player) > before); // back in the present they are stored again
        QCOMPARE(player.history().journal().branches().size(), 1U);
    }

    void undoTakesBackWhatThePersonDid() {
        app::Player player = running();
        LeaseCandidates client(player);
        player.play();
        client.leadFor(20);
        const std::string before = fingerprint(player);
        const sim::Time done = now(player);
        QVERIFY(player.actions().act(scale(4), player.displayed()).ok);
        client.leadFor(80);
        const sim::Time end = now(player);
        const std::string future = fingerprint(player);
        QVERIFY(std::holds_alternative<cluster::ClientRequest>(
            player.history().journal().path().back()->what));
        QVERIFY(player.actions().undo().ok);
        QCOMPARE(fingerprint(player), before);
        client.jumped();
        client.leadFor(4);
        QVERIFY(player.actions().redo().ok);
        QCOMPARE(now(player), done);
        player.seek(end);
        QCOMPARE(fingerprint(player), future);
        QCOMPARE(player.history().journal().branches().size(), 1U);
    }

    void aStoryIsToldAsWithoutTheClient() {
        const auto story = [](bool withClient) {
            app::Player player = running();
            LeaseCandidates client(player);
            client.campaign("first");
            player.seek(at(50));
            const qsizetype before = sentences(player).size();
            player.play();
            player.actions().act(powerCut(), player.displayed());
            while (now(player) < at(200) && !QTest::currentTestFailed()) {
                if (withClient)
                    client.leadFor(2);
                else
                    player.tick(16);
            }
            player.pause();
            return std::pair(sentences(player).size() - before,
                             player.moment()->frame.caption.beat);
        };
        const auto alone = story(false);
        QVERIFY(alone.first >= 2);
        QCOMPARE(story(true), alone);
    }
};

MAQUETA_TEST(LeasesTest)
#include "leases_test.moc"
