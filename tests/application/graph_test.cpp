// The graph says how the objects of an application are joined.
#include "application/graph.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class GraphTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anIdWithoutANamespaceHasTwoParts() {
        QCOMPARE((application::ObjectId{"Service", "shop", "web"}.text()), "Service/shop/web");
        QCOMPARE((application::ObjectId{"Namespace", "", "shop"}.text()), "Namespace/shop");
    }
};

MAQUETA_TEST(GraphTest)
#include "graph_test.moc"
