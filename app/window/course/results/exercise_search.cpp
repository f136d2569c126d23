#include "app/window/course/results/exercise_search.h"

#include "app/course/lesson_file.h"

#include <QDir>

namespace maqueta::app {
namespace {

// So many hand-ins claim this version of an exercise.
struct ClaimedVersion {
    lessons::Lesson lesson;
    qsizetype count = 0;
};

// Returns the versions of the id that most files name. It reads only until that id is certain.
std::vector<ClaimedVersion> claimsOf(const QList<HandInFile>& files,
                                     const std::atomic<bool>& stop) {
    constexpr std::size_t mostVersions = 16;
    std::map<std::string, std::pair<qsizetype, std::vector<ClaimedVersion>>> claims;
    std::string leader;
    qsizetype most = 0;
    for (qsizetype i = 0; i < files.size() && 2 * most <= files.size() && !stop; ++i) {
        const auto document = files[i].read();
        const auto handIn = document ? lessons::handInOf(*document) : document.error();
        if (!handIn) continue;
        auto& [count, versions] = claims[handIn->lesson.id];
        const auto same = std::ranges::find_if(versions, [&](const ClaimedVersion& one) {
            return lessons::sameVersion(one.lesson, handIn->lesson);
        });
        if (same != versions.end())
            ++same->count;
        else if (versions.size() < mostVersions)
            versions.push_back({handIn->lesson, 1});
        if (++count <= most) continue;
        most = count;
        leader = handIn->lesson.id;
    }
    return std::move(claims[leader].second);
}

// A student can write into the folder of hand-ins, so what lies beside it comes first.
QStringList lessonsAround(const QStringList& paths) {
    QStringList beside, inside, out;
    for (const QString& path : paths) {
        const QFileInfo info(path);
        const QString folder = info.isDir() ? info.absoluteFilePath() : info.absolutePath();
        beside << QDir::cleanPath(folder + "/..");
        inside << QDir::cleanPath(folder);
    }
    QStringList folders = beside + inside;
    folders.removeDuplicates();
    const QString pattern = '*' + QString::fromStdString(std::string(lessons::fileEnding));
    for (const QString& folder : std::as_const(folders))
        for (const QFileInfo& file : QDir(folder).entryInfoList({pattern}, QDir::Files, QDir::Name))
            out << file.filePath();
    return out;
}

} // namespace

base::Result<FoundExercise> loadExercise(const QString& name) {
    auto lesson = loadLesson(name.toStdString());
    if (!lesson) return lesson.error();
    if (!lesson->exercise) return lessons::noExercise(*lesson);
    return FoundExercise{std::make_shared<const lessons::Lesson>(*std::move(lesson)), name};
}

FoundExercise findExercise(const QList<HandInFile>& handIns, const QStringList& paths,
                           QStringList known, const std::atomic<bool>& stop) {
    const std::vector<ClaimedVersion> versions = claimsOf(handIns, stop);
    if (versions.empty()) return {};
    const lessons::Lesson& claimed = versions.front().lesson;
    if (std::ranges::count(builtInLessonIds(), claimed.id) > 0)
        known << QString::fromStdString(claimed.id);
    known += lessonsAround(paths);
    known.removeDuplicates();
    const qsizetype usual = std::ranges::max_element(versions, {}, &ClaimedVersion::count)->count;
    FoundExercise best;
    for (const QString& name : std::as_const(known)) {
        if (stop) break;
        auto one = loadExercise(name);
        if (!one || one->lesson->id != claimed.id) continue;
        const auto isUsual = [&](const ClaimedVersion& version) {
            return version.count == usual &&
                   (lessons::sameVersion(version.lesson, *one->lesson) ||
                    lessons::earlierVersionFor(*one->lesson, version.lesson));
        };
        if (std::ranges::none_of(versions, isUsual)) continue;
        // The teacher's own file has the solution, which the copy for the class lacks.
        if (!best.lesson || (!best.lesson->exercise->solution && one->lesson->exercise->solution))
            best = *std::move(one);
    }
    best.claimedTitle = claimed.title;
    return best;
}

} // namespace maqueta::app
