// What an administrator meets: kubeadm's objects, health checks, warnings and certificates.
#include "api/authentication/tokens.h"
#include "app/server/transport/account_key.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "server/handler_stage.h"
#include "test_program.h"

#include <QTest>
#include <openssl/pem.h>

using namespace maqueta;
using base::Json;
using tests::HandlerStage;

class AdministrationTest : public QObject {
    Q_OBJECT

    // Returns the status of a request for /CN=ada/O=kubeadm:cluster-admins after the decision.
    static Json decided(HandlerStage& stage, const char* decision, const char* signer) {
        const std::string all = "/apis/certificates.k8s.io/v1/certificatesigningrequests";
        const char* pem = "-----BEGIN CERTIFICATE REQUEST-----\n"
                          "MIGuMGICAQAwLzEMMAoGA1UEAwwDYWRhMR8wHQYDVQQKDBZrdWJlYWRtOmNsdXN0\n"
                          "ZXItYWRtaW5zMCowBQYDK2VwAyEAsspdRaWIKBZ9Gst8wRdgcJHAFrPSzxgP2V2x\n"
                          "130YZQSgADAFBgMrZXADQQCix/5mbKNLJ55uqmbEdHtorLLYRJMmdcAjLpjRBiaN\n"
                          "3oDyiWdCCEW5A/auF4b/5C8whQigyHPQkZeAhJJEfQgI\n"
                          "-----END CERTIFICATE REQUEST-----\n";
        Json request = {{"metadata", {{"name", "ada"}}}};
        request["spec"] = {{"request", base::encodeBase64(pem)},
                           {"signerName", signer},
                           {"usages", {"client auth"}},
                           {"expirationSeconds", 600}};
        stage.ask("DELETE", all + "/ada");
        stage.ask("POST", all, request);
        request["status"]["conditions"][0] = {{"type", decision}, {"status", "True"}};
        stage.ask("PUT", all + "/ada/approval", request);
        stage.run(sim::seconds(1));
        return stage.json(all + "/ada")["status"];
    }
    static auto holderIn(const Json& status, const app::Credentials& credentials) {
        const std::string pem = base::decodeBase64(status.value("certificate", "")).value_or("");
        const std::shared_ptr<BIO> in(BIO_new_mem_buf(pem.c_str(), -1), BIO_free);
        const std::shared_ptr<X509> read(PEM_read_bio_X509(in.get(), {}, {}, {}), X509_free);
        return app::verifiedHolder(credentials, read.get());
    }

private Q_SLOTS:
    void onlyAnApprovedCertificateOfThisServerCountsUntilItExpires() {
        HandlerStage stage;
        stage.credentials = std::make_shared<app::Credentials>(*app::makeCredentials());
        const char* signer = "kubernetes.io/kube-apiserver-client";
        QVERIFY(!decided(stage, "Denied", signer).contains("certificate"));
        QVERIFY(!decided(stage, "Approved", "example.com/own").contains("certificate"));
        Json status = decided(stage, "Approved", "kubernetes.io/kubelet-serving");
        QVERIFY(status["conditions"][1]["type"] == "Failed");
        stage.now = std::time(nullptr) - 601;
        QVERIFY(!holderIn(decided(stage, "Approved", signer), *stage.credentials));
        stage.now += 300;
        status = decided(stage, "Approved", signer);
        QVERIFY(!holderIn(status, *app::makeCredentials()));
        stage.holder = holderIn(status, *stage.credentials);
        QVERIFY(stage.holder && stage.holder->name == "ada");
        QCOMPARE(stage.ask("GET", "/api/v1/nodes").status, 200);
        stage.holder = {"ada", {}};
        QCOMPARE(stage.ask("GET", "/api/v1/nodes").status, 403);
    }

    void leasesEndpointsAndHealthFollowTheServers() {
        HandlerStage stage(3);
        for (const std::size_t left : {3u, 2u}) {
            stage.run(sim::minutes(left == 3 ? 1 : 75));
            const Json leases = stage.json("/apis/coordination.k8s.io/v1/"
                                           "leases?labelSelector=apiserver.kubernetes.io/identity");
            QCOMPARE(leases["items"].size(), left);
            const Json slices = stage.json("/apis/discovery.k8s.io/v1/endpointslices");
            QCOMPARE(slices["items"][0]["endpoints"].size(), left);
            QVERIFY(stage.ask("GET", "/readyz?verbose").body.ends_with("readyz check passed\n"));
            QVERIFY(stage.act(cluster::PowerOff{"control-plane-" + std::to_string(left)}));
        }
        stage.run(sim::seconds(30));
        QVERIFY(base::contains(stage.ask("GET", "/readyz").body, "[-]etcd failed"));
        QCOMPARE(stage.ask("GET", "/readyz/etcd").status, 500);
        QCOMPARE(stage.ask("GET", "/livez?exclude=etcd").body, "ok");
        QCOMPARE(stage.ask("GET", "/livez/shutdown").status, 404);
    }

    void whatIsNotReadGetsAWarning() {
        HandlerStage stage;
        const auto warns = [&](const char* path, const char* field) {
            Json object = stage.json(path);
            object[Json::json_pointer(field)] = "other";
            return app::headerOf(stage.ask("PUT", path, object).headers, "Warning") != nullptr;
        };
        const char* proxy = "/apis/apps/v1/namespaces/kube-system/daemonsets/kube-proxy";
        QVERIFY(!warns(proxy, "/metadata/labels/team"));
        QVERIFY(warns(proxy, "/spec/template/spec/containers/0/command/1"));
        QVERIFY(warns("/api/v1/namespaces/kube-system/configmaps/coredns", "/data/Corefile"));
    }

    void theTokenOfASecretWorksButAPlantedOneIsNotSigned() {
        HandlerStage stage;
        const std::string secrets = "/api/v1/namespaces/default/secrets";
        Json secret = Json::parse(R"({"type": "kubernetes.io/service-account-token", "metadata":
            {"name": "a", "annotations": {"kubernetes.io/service-account.name": "default"}}})");
        QCOMPARE(stage.ask("POST", secrets, secret).status, 201);
        stage.run(sim::seconds(2));
        const auto tokenOf = [](const Json& one) {
            return *base::decodeBase64(one["data"]["token"].get<std::string>());
        };
        const std::string token = tokenOf(stage.json(secrets + "/a"));
        QVERIFY(app::isSigned(stage.accountKey, token));
        secret["metadata"]["name"] = "b";
        secret["stringData"]["token"] = api::authentication::withoutSignature(token);
        QCOMPARE(stage.ask("POST", secrets, secret).status, 201);
        const Json both = stage.json(secrets)["items"];
        QCOMPARE(tokenOf(both[0]), token);
        QVERIFY(!app::isSigned(stage.accountKey, tokenOf(both[1])));
        stage.accountToken = token;
        QCOMPARE(stage.ask("GET", secrets).status, 403);
    }

    void aDeadWebhookAlsoRefusesWhatIsNotStored() {
        HandlerStage stage;
        const Json hook = Json::parse(R"({"metadata": {"name": "gate"}, "webhooks": [{
            "name": "gate.example.com", "sideEffects": "None", "admissionReviewVersions": ["v1"],
            "clientConfig": {"service": {"namespace": "default", "name": "gate"}},
            "rules": [{"apiGroups": ["*"], "apiVersions": ["*"], "operations": ["*"], "resources":
                       ["serviceaccounts/token", "selfsubjectaccessreviews",
                        "services/proxy"]}]}]})");
        QCOMPARE(stage
                     .ask("POST",
                          "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
                          hook)
                     .status,
                 201);
        for (const char* path : {"/api/v1/namespaces/default/serviceaccounts/default/token",
                                 "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews",
                                 "/api/v1/namespaces/default/services/kubernetes/proxy/"})
            QVERIFY2(base::contains(stage.ask("POST", path, Json::object()).body,
                                    "failed calling webhook"),
                     path);
    }
};

MAQUETA_TEST(AdministrationTest)
#include "administration_test.moc"
