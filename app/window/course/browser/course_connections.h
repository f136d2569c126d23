// Shows the course, starts built-in lessons and lesson files, and offers the next one.
#pragma once

#include "app/session/jobs.h"
#include "app/window/course/browser/course_shelf.h"
#include "app/window/feature.h"

namespace maqueta::views {
class CourseBrowser;
class LessonOffers;
class NowYouBar;
} // namespace maqueta::views

namespace maqueta::app {

class CourseConnections final : public Feature {
    Q_OBJECT

public:
    explicit CourseConnections(Workspace& workspace);

    std::vector<Action> actions() override;
    std::vector<Findable> findables() override;
    void setMoment(const Moment& moment) override;

    void browse();
    // `name` is the id of a built-in lesson, or a path.
    void start(const QString& name);
    // Starts a lesson that the running one names, which may be another file of its course.
    void startVariant(const QString& id);
    // Both refer to the entry after the running one in its course, if there is one.
    QString titleAfter(const QString& id) const;
    void startAfter(const QString& id);
    void markFinished(const QString& id);
    // A page needs a cluster behind it, and at the program's start there is none.
    void overCluster(const std::function<void()>& show);

    // Returns the name of the lesson that is being told, as start() takes it, or an empty one.
    QString shownLesson() const;
    // The position in the course that has this lesson, if any does.
    std::optional<PlaceInCourse> placeOf(const QString& id) const;
    // Returns the paths of the lessons that were opened lately, and of those in course folders.
    QStringList lessonFiles() const;
    // Those in course folders are known a moment after the program has started.
    void whenFilesAreKnown(const std::function<void()>& then) { shelf_.whenRead(then); }

Q_SIGNALS:
    void editWanted(const QString& lesson);

private:
    void connectWindow();
    void makeBrowser();
    void chooseLesson();
    void chooseFolder();
    void fillNext(QMenu& menu);
    void fillDemonstrations(QMenu& menu);
    void begin(const QString& name, const lessons::Lesson& lesson);
    void refuseOpening(const QString& why);
    void askAboutReset();
    void showNowYou();
    CourseShelf::Found running(const QString& id) const;
    const CourseEntry* entryAfter(const QString& id) const;

    CourseShelf shelf_;
    views::CourseBrowser* browser_ = nullptr; // Made when it is first shown.
    views::NowYouBar* nowYou_;
    views::LessonOffers* offers_;
    // With the next member, tells a file from a built-in lesson with the same id.
    QString startedName_;
    QString startedId_;
    QString endedId_;      // The open lesson, once it has reached its last beat.
    QString task_;         // That lesson's "Now you" task.
    bool resumes_ = false; // The film played when the browser opened.
    int starts_ = 0;       // Only the last of several requests counts.
    Jobs jobs_;
};

} // namespace maqueta::app
