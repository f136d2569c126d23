#include "app/course/grading.h"

#include "app/platform/process.h"
#include "base/recover.h"
#include "base/utf8.h"
#include "lessons/exercise/start.h"

#include <algorithm>
#include <future>
#include <mutex>
#include <numeric>
#include <thread>

namespace maqueta::app {
namespace {

// Stops one grading at its limits, or when all are cancelled. The system measures only the whole
// program, so the gradings that run share its processor time evenly.
class GradingWatch {
public:
    enum class Excess { None, Time, Memory };

    GradingWatch(double seconds, double mostMiB, lessons::Stop all) {
        watcher_ = std::async(std::launch::async, &GradingWatch::watch, this, ended_.get_future(),
                              seconds, mostMiB, all);
    }

    lessons::Stop stop() const { return &stop_; }
    Excess finish() {
        ended_.set_value();
        return watcher_.get();
    }

private:
    Excess watch(const std::future<void>& ended, double seconds, double mostMiB,
                 lessons::Stop all) {
        static std::atomic<int> running = 0;
        ++running;
        // What an earlier submission has freed may still be resident.
        mostMiB = std::max(mostMiB, platform::residentMiB() + 64);
        double before = platform::processSeconds();
        Excess excess = Excess::None;
        while (!stop_ &&
               ended.wait_for(std::chrono::milliseconds(20)) == std::future_status::timeout) {
            const double now = platform::processSeconds();
            seconds -= (now - std::exchange(before, now)) / running;
            if (platform::residentMiB() > mostMiB) excess = Excess::Memory;
            if (seconds < 0) excess = Excess::Time;
            stop_ = excess != Excess::None || (all && *all);
        }
        --running;
        return excess;
    }

    std::atomic<bool> stop_ = false;
    std::future<Excess> watcher_;
    std::promise<void> ended_; // Destroyed first, which ends the watcher.
};

base::Error aboveLimit(GradingWatch::Excess excess, GradingLimits limits) {
    if (excess == GradingWatch::Excess::Time)
        return base::refusal({MAQUETA_TEXT("Refusals", "its replay takes more than {most} s"),
                              {{"most", std::to_string(limits.seconds)}}});
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "its replay needs more than {most} MiB of memory"),
         {{"most", std::to_string(limits.mebibytes)}}});
}

// Only the parser names a line, and its message alone means little to a teacher.
base::Error asDamage(const base::Error& error) {
    if (error.line == 0) return error;
    return base::refusal({MAQUETA_TEXT("Refusals", "the file is damaged: {why}"),
                          {},
                          {{"why", lessons::sentenceOf(error)}}});
}

lessons::Grade gradeFile(const lessons::Lesson& lesson, const lessons::Start& start,
                         const HandInFile& file, lessons::Stop stop) {
    lessons::Grade out;
    const auto thrown = base::recover([&] {
        const auto document = file.read();
        out = document ? lessons::grade(lesson, start, *document, stop)
                       : lessons::ungraded(lesson, asDamage(document.error()));
    });
    if (thrown) out = lessons::ungraded(lesson, base::internalError(*thrown));
    if (out.error)
        out.error = base::refusal(lessons::sentenceOf(*out.error)); // The row names the file.
    return out;
}

} // namespace

base::Result<std::vector<lessons::Grade>>
gradeFiles(const lessons::Lesson& lesson, const std::vector<HandInFile>& files,
           const std::function<void(const lessons::Grade&)>& graded, lessons::Stop stop,
           GradingLimits limits) {
    if (!lesson.exercise) return lessons::noExercise(lesson);
    std::vector<lessons::Grade> grades(files.size());
    std::optional<base::Error> failure;
    std::atomic<std::size_t> next = 0;
    std::mutex mutex;
    std::vector<std::size_t> due(files.size()), again;
    std::iota(due.begin(), due.end(), 0);
    std::size_t threads = std::min<std::size_t>(std::thread::hardware_concurrency(), files.size());
    const double mostMiB = platform::residentMiB() + limits.mebibytes;
    const auto gradeOne = [&](std::size_t i, const lessons::Start& start) {
        GradingWatch watch(limits.seconds, mostMiB, stop);
        grades[i] = stop && *stop ? lessons::ungraded(lesson, lessons::cancelled())
                                  : gradeFile(lesson, start, files[i], watch.stop());
        const GradingWatch::Excess excess = watch.finish();
        grades[i].file = base::validUtf8(files[i].path);
        grades[i].isOther = files[i].isOther;
        grades[i].student = files[i].student;
        grades[i].modified = files[i].modified;
        grades[i].content = files[i].content;
        const std::lock_guard lock(mutex);
        if (grades[i].error && excess != GradingWatch::Excess::None) {
            if (excess == GradingWatch::Excess::Memory && threads > 1) return again.push_back(i);
            grades[i].error = aboveLimit(excess, limits);
        }
        if (graded && !(stop && *stop)) graded(grades[i]);
    };
    // A world stays on its thread, so each thread performs the start for itself.
    const auto work = [&] {
        const auto start = lessons::startOf(lesson, stop);
        for (std::size_t i = next++; start && i < due.size(); i = next++) gradeOne(due[i], *start);
        const std::lock_guard lock(mutex);
        if (!start) failure = start.error();
    };
    {
        std::vector<std::jthread> others;
        for (std::size_t i = 1; i < threads; ++i)
            others.emplace_back([&] { base::recover([&] { platform::onLargeStack(work); }); });
        work();
    }
    // Only a run by itself shows whose memory it was.
    due.swap(again);
    next = 0;
    threads = 1;
    if (!due.empty()) work();
    if (failure) return *failure;
    return grades;
}

} // namespace maqueta::app
