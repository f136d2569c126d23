// A student finds a way through the course, and a teacher's lesson files open in every usual way.
#include "app/course/course.h"
#include "test_program.h"

using namespace maqueta;

class BrowserOfCourseTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void namesAreInTheOrderOfTheirNumbers() { QVERIFY(app::naturallyBefore("week 2", "Week 10")); }
};

MAQUETA_TEST(BrowserOfCourseTest)
#include "browser_test.moc"
