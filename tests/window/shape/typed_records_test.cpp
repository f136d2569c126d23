// Whatever is typed has a record, of any kind, in the view that is open.
#include "app/window/panels/dock_pages.h"
#include "diagram/motion/arrow.h"
#include "fuzz/field_places.h"
#include "seeded.h"
#include "test_program.h"
#include "views/palette/palette_view.h"
#include "window/shape/painting_judge.h"
#include "window/shape/small_shop.h"

using namespace maqueta;

class TypedRecordsTest : public QObject {
    Q_OBJECT

    tests::SmallShop shop_;
    int commands_ = 0;
    QStringList flaws_;

    // As kubectl sends it, and up to the first step of its story.
    void type(const std::string& method, const std::string& path, const base::Json& body = {}) {
        shop_.act(cluster::ClientRequest{
            method, path, method == "PATCH" ? "application/merge-patch+json" : "application/json",
            "kubernetes-admin", "kubectl", std::to_string(++commands_),
            body.is_null() ? nullptr : std::make_shared<const base::Json>(body)});
        shop_.wait(1);

        const auto story = shop_.now().actions.back().story;
        QVERIFY2(!story->steps.empty(), qPrintable(shop_.window().captionStrip()->text()));
        shop_.goTo(story->steps.front()->beat->at);
    }

    static std::string pathOf(const base::Json& object) {
        const std::string version = object["apiVersion"], kind = object["kind"];
        const api::KindInfo& known = api::info(api::findKind(version, kind));
        const bool isCustom = known.kind == api::Kind::Other;
        const std::string ns = object["metadata"].value("namespace", "default");
        return (version == "v1" ? "/api/" : "/apis/") + version +
               (isCustom || known.namespaced ? "/namespaces/" + ns : "") + '/' +
               (isCustom ? base::lowerCase(kind) + 's' : std::string(known.plural));
    }

    QStringList painted() const {
        QStringList texts;
        for (const views::Written& text : tests::paintingOf(*shop_.canvas()).texts)
            if (!text.shown.isEmpty()) texts << text.wanted;
        return texts;
    }

    // The quick set looks at a creation in all views, and else at each view in turn.
    void lookFor(const QString& name, const QString& what) {
        const bool looksAtAll = what.startsWith("create") || tests::quickOrLong(false, true);
        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_4, Qt::Key_5}) {
            if (!looksAtAll && view - Qt::Key_1 != commands_ % 5) continue;

            shop_.canvas()->setFocus();
            shop_.show(view);
            if (painted().filter(name).isEmpty())
                flaws_ << QString("%1: not in view %2").arg(what).arg(QChar(int(view)));
        }
        shop_.wait(3);
    }

    const diagram::RecordBand& band() const {
        return shop_.scene().layout().as<diagram::ControlPlaneLayout>()->records;
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
    }
    void init() {
        shop_.openWith(tests::SmallShop::objectsOf({"front", "db"}, 1), 2);
        shop_.window().findChild<app::DockPages*>()->togglePage(app::DockPages::Page::Terminal);
        shop_.settle();
    }
    void cleanup() {
        shop_.preferences().settings().clear();
        shop_.close();
    }

    void everyKindIsDrawnWhileItIsCreatedChangedAndDeleted() {
        shop_.window().setUpdatesEnabled(false); // Only the pictures that are read are painted.
        std::vector<base::Json> objects = tests::everyKind();
        std::set<api::Kind> tried;
        for (base::Json& object : objects) {
            const std::string kind = object["kind"];
            const api::KindInfo& known = api::info(kind);
            if (!known.isServedBy(shop_.picture().version)) continue;
            tried.insert(known.kind);

            base::Json& name = object["metadata"]["name"];
            if (name == "sample") name = "s" + std::to_string(tried.size() + 10);
            const std::string own = name, path = pathOf(object);
            const std::string ownPath = (path + '/').append(own);
            const auto look = [&](const char* verb) {
                lookFor(QString::fromStdString(own), QString::fromStdString(verb + kind));
            };

            type("POST", path, object);
            look("create ");
            type("PATCH", ownPath, {{"metadata", {{"labels", {{"typed", "yes"}}}}}});
            look("change ");
            type("DELETE", ownPath);
            look("delete ");
            if (kind == "CustomResourceDefinition") type("POST", path, object);
            QVERIFY2(!QTest::currentTestFailed(), kind.c_str());
            shop_.wait(3);
        }

        for (const api::KindInfo& kind : api::kindsServedBy(shop_.picture().version))
            QVERIFY2(tried.contains(kind.kind), std::string(kind.name).c_str());
        QVERIFY2(flaws_.isEmpty(), qPrintable(flaws_.join('\n')));
    }

    void anArrowEndsAtTheRecordThatItWrites() {
        const std::string pod = shop_.picture().pods[0].name;
        type("PATCH", "/api/v1/namespaces/default/pods/" + pod,
             {{"metadata", {{"labels", {{"a", "b"}}}}}});

        const diagram::Arrow arrow =
            diagram::arrowOf(*shop_.now().frame.step, shop_.picture(), shop_.scene().layout());
        const diagram::RecordCard* card = band().cardOf({.object = {"Pod", "default", pod}});
        QVERIFY(card && !arrow.roads.empty());
        QVERIFY(grown(card->box, 1).contains(arrow.roads.front().points.back()));
    }

    void theContextsNamespaceComesFirstAndOthersAreNamed() {
        const auto shownNames = [&] {
            QStringList names;
            for (const diagram::RecordCard& card : band().cards)
                names << QString::fromStdString(card.shownName);
            return names.join(' ');
        };
        type("POST", "/api/v1/namespaces/kube-public/configmaps",
             {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", {{"name", "notes"}}}});
        QCOMPARE(shownNames(), "front db kube-public/notes");

        shop_.act(cluster::ExecInContainer{
            .pod = "node/kubectl",
            .command = {"sed", "-i", "s/^- context:/&\\n    namespace: kube-public/",
                        "/root/.kube/config"}});
        shop_.wait(1);
        QCOMPARE(shownNames(), "notes default/front default/db");
    }

    void aClaimStaysForAsLongAsItExists() {
        const std::string claims = "/api/v1/namespaces/default/persistentvolumeclaims";
        const api::ObjectId claim{"PersistentVolumeClaim", "default", "data"};
        type("POST", claims,
             {{"apiVersion", "v1"},
              {"kind", claim.kind},
              {"metadata", {{"name", claim.name}}},
              {"spec",
               {{"accessModes", {"ReadWriteOnce"}},
                {"resources", {{"requests", {{"storage", "1Gi"}}}}}}}});

        // So many later actions push the claim's story out of the list.
        shop_.window().setUpdatesEnabled(false);
        for (int i = 0; i < 26; ++i) {
            shop_.act(cluster::ScaleObject{.name = "front", .replicas = 2 - i % 2});
            shop_.wait(1);
        }
        QVERIFY(band().cardOf({.object = claim}));

        type("DELETE", claims + "/data");
        shop_.wait(10);
        shop_.act(cluster::ScaleObject{.name = "front", .replicas = 3});
        shop_.wait(1);
        QVERIFY(!band().cardOf({.object = claim}));
    }

    void aDrainOfACordonedNodeIsToldAsADrain() {
        const cluster::PodPicture pod = shop_.picture().pods[0];
        shop_.act(cluster::Cordon{shop_.picture().machineAt(pod.machine)->spec.name});
        shop_.wait(1);

        type("POST", "/api/v1/namespaces/default/pods/" + pod.name + "/eviction",
             {{"apiVersion", "policy/v1"},
              {"kind", "Eviction"},
              {"metadata", {{"name", pod.name}}}});
        QCOMPARE(shop_.now().frame.story->goal, story::Goal::Drain);
    }

    void theTerminalFoldsThePalette() {
        const auto* list = shop_.window().palette()->findChild<QListWidget*>();
        const auto shownRows = [&] {
            int shown = 0;
            for (int row = 0; row < list->count(); ++row) shown += !list->isRowHidden(row);
            return shown;
        };
        QCOMPARE(shownRows(), 2);

        shop_.window().findChild<app::DockPages*>()->togglePage(app::DockPages::Page::Terminal);
        shop_.settle();
        QCOMPARE(shownRows(), list->count());
    }
};

MAQUETA_TEST(TypedRecordsTest)
#include "typed_records_test.moc"
