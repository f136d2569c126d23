#include "app/course/grading.h"

#include "app/platform/process.h"
#include "base/recover.h"
#include "base/utf8.h"
#include "lessons/exercise/start.h"

#include <QRegularExpression>

#include <algorithm>
#include <future>
#include <mutex>
#include <numeric>
#include <thread>

namespace maqueta::app {
namespace {

lessons::PlainWords plainWordsOf(const std::string& name) {
    static const QRegularExpression accents("\\p{Mn}");
    static const QRegularExpression between("[^\\p{L}\\p{M}\\p{N}]+");
    QString plain = QString::fromStdString(name)
                        .normalized(QString::NormalizationForm_KD)
                        .remove(accents)
                        .toCaseFolded();
    // Unicode does not take these letters apart.
    for (const QString& pair : QStringLiteral("øo ðd đd łl ıi ßss æae œoe þth").split(' '))
        plain.replace(pair.front(), pair.mid(1));

    lessons::PlainWords words;
    for (const QString& word : plain.split(between, Qt::SkipEmptyParts))
        words.push_back(word.toStdString());
    return words;
}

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

// Grades submissions on all cores. The constructor's arguments must outlive the grader.
class BatchGrader {
public:
    using Callback = std::function<void(const lessons::Grade&)>;

    BatchGrader(const lessons::Lesson& lesson, const std::vector<HandInFile>& files,
                const Callback& graded, lessons::Stop stop, GradingLimits limits)
        : lesson_(lesson)
        , files_(files)
        , graded_(graded)
        , stop_(stop)
        , limits_(limits)
        , grades_(files.size())
        , queue_(files.size())
        , mostMiB_(platform::residentMiB() + limits.mebibytes) {
        std::iota(queue_.begin(), queue_.end(), 0);
    }

    base::Result<std::vector<lessons::Grade>> run() && {
        gradeQueue(std::min<std::size_t>(std::thread::hardware_concurrency(), files_.size()));

        // Memory is measured for the whole program, so only a submission that is graded alone can
        // be blamed for exceeding the limit.
        queue_.swap(outOfMemory_);
        if (!queue_.empty()) gradeQueue(1);

        if (failure_) return *failure_;
        return std::move(grades_);
    }

private:
    bool isCancelled() const { return stop_ && *stop_; }

    void gradeQueue(std::size_t threads) {
        next_ = 0;
        parallel_ = threads > 1;

        std::vector<std::jthread> others;
        for (std::size_t i = 1; i < threads; ++i)
            others.emplace_back(
                [this] { base::recover([this] { platform::onLargeStack([this] { work(); }); }); });
        work();
    }

    // A world cannot move between threads, so each thread builds the exercise's start itself.
    void work() {
        const auto start = lessons::startOf(lesson_, stop_);
        for (std::size_t i = next_++; start && i < queue_.size(); i = next_++)
            gradeOne(queue_[i], *start);

        const std::lock_guard lock(mutex_);
        if (!start) failure_ = start.error();
    }

    void gradeOne(std::size_t index, const lessons::Start& start) {
        const HandInFile& file = files_[index];
        lessons::Grade& grade = grades_[index];

        GradingWatch watch(limits_.seconds, mostMiB_, stop_);
        grade = isCancelled() ? lessons::ungraded(lesson_, lessons::cancelled())
                              : gradeFile(lesson_, start, file, watch.stop());
        const GradingWatch::Excess excess = watch.finish();

        grade.file = base::validUtf8(file.path);
        grade.isOther = file.isOther;
        grade.student = file.student;
        grade.student.words = plainWordsOf(file.student.name);
        grade.nameWords = plainWordsOf(grade.name);
        grade.content = file.content;

        const std::lock_guard lock(mutex_);
        if (grade.error && excess != GradingWatch::Excess::None) {
            if (excess == GradingWatch::Excess::Memory && parallel_)
                return outOfMemory_.push_back(index);
            grade.error = aboveLimit(excess, limits_);
        }
        if (graded_ && !isCancelled()) graded_(grade);
    }

    const lessons::Lesson& lesson_;
    const std::vector<HandInFile>& files_;
    const Callback& graded_;
    lessons::Stop stop_;
    GradingLimits limits_;

    std::vector<lessons::Grade> grades_;
    std::vector<std::size_t> queue_;    // Indexes into files_.
    std::atomic<std::size_t> next_ = 0; // Index into queue_.
    double mostMiB_;
    bool parallel_ = false;

    std::mutex mutex_; // Guards the members below, and calls of graded_.
    std::vector<std::size_t> outOfMemory_;
    std::optional<base::Error> failure_;
};

} // namespace

base::Result<std::vector<lessons::Grade>>
gradeFiles(const lessons::Lesson& lesson, const std::vector<HandInFile>& files,
           const std::function<void(const lessons::Grade&)>& graded, lessons::Stop stop,
           GradingLimits limits) {
    if (!lesson.exercise) return lessons::noExercise(lesson);
    return BatchGrader(lesson, files, graded, stop, limits).run();
}

} // namespace maqueta::app
