// Work in the background answers on the window's thread, also when it throws.
#include "app/session/jobs.h"

#include "test_program.h"

#include <QScopeGuard>
#include <QSemaphore>

using namespace maqueta;

class JobsTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void progressComesBeforeTheResult() {
        QList<int> heard;
        app::Jobs jobs;
        jobs.start(
            [&](app::Job& job) {
                job.report([&] { heard << 1; });
                return base::Result<int>(2);
            },
            [&](const base::Result<int>& result) { heard << *result; });
        QTRY_COMPARE_WITH_TIMEOUT(heard, (QList{1, 2}), tests::waitMs);
    }

    void anExceptionBecomesAnError() {
        base::exceptionHandler = [](const char*) {};
        const auto withoutNet = qScopeGuard([] { base::exceptionHandler = nullptr; });
        base::Status heard;
        app::Jobs jobs;
        jobs.start([](app::Job&) -> base::Status { throw std::runtime_error("out of cheese"); },
                   [&](const base::Status& status) { heard = status; });
        QTRY_VERIFY_WITH_TIMEOUT(!heard.ok(), tests::waitMs);
        QVERIFY(heard.error().text().find("out of cheese") != std::string::npos);
    }

    void aCancelledJobStopsAndSaysNothing() {
        QStringList heard;
        QSemaphore started;
        app::Jobs jobs(1);
        jobs.start(
            [&](app::Job& job) {
                started.release();
                while (!*job.cancelled() || !job.stopToken().stop_requested()) {
                }
                job.report([&] { heard << "progress"; });
                return base::Status();
            },
            [&](const base::Status&) { heard << "cancelled"; });
        started.acquire();
        jobs.cancel();
        jobs.start([](app::Job&) { return base::Status(); },
                   [&](const base::Status&) { heard << "next"; });
        QTRY_COMPARE_WITH_TIMEOUT(heard, QStringList{"next"}, tests::waitMs);
    }
};

MAQUETA_TEST(JobsTest)
#include "jobs_test.moc"
