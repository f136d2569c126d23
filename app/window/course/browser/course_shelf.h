// Holds the built-in course and up to 12 opened folders, and remembers what was finished in them.
// Courses are read once the first cluster runs, and folders again whenever the browser opens. No
// menu reads a file.
//
// The preferences keep the id of a finished built-in lesson, and the id and file name of any other.
// So a folder may move, and a teacher's copy does not tick its original.
#pragma once

#include "app/course/course.h"
#include "app/session/jobs.h"
#include "views/lessons/browser/course_state.h"

#include <QSettings>

namespace maqueta::app {

class CourseShelf final : public QObject {
    Q_OBJECT

public:
    // Valid until the shelf changes.
    struct Found {
        const Course* course = nullptr;
        const CourseEntry* entry = nullptr;
        explicit operator bool() const { return entry != nullptr; }
    };

    explicit CourseShelf(QSettings& settings);

    // Reads every course anew, off the GUI thread.
    void read();
    // Calls `then` as soon as every course has been read once, which may be at once.
    void whenRead(const std::function<void()>& then);
    // The folder is shown and remembered once it is read. One without lessons is refused.
    void addFolder(const QString& folder);
    void removeShown();
    void show(int index);
    void show(const Course& course);
    const Course& shown() const { return courses_[shown_].course; }

    std::vector<Found> all() const; // Leaves out the files that do not open.
    Found named(const QString& name) const;
    // The shown course is asked first, because a teacher's copy of a lesson has the same id.
    Found withId(const QString& id) const;
    // Returns the first that is not finished after the one that was finished last.
    const CourseEntry* nextIn(const Course& course) const;
    // For a person who has finished everything it returns the one that follows.
    const CourseEntry* nextAfter(const Found& found) const;

    void setFinished(const Found& found, bool isFinished);
    void resetShown();
    views::CourseState state() const;

Q_SIGNALS:
    void changed();
    void folderAdded();
    void refused(const QString& why);

private:
    struct Shelved {
        Course course;
        bool read = false;
        std::optional<base::Error> fault = {};
    };
    void readFolder(const std::string& folder,
                    const std::function<void(base::Result<Course>)>& then);
    std::size_t indexOf(const std::string& folder) const;
    QStringList finished() const;

    QSettings& settings_;
    std::vector<Shelved> courses_; // The built-in one is the first.
    std::size_t shown_ = 0;
    Jobs jobs_;
};

} // namespace maqueta::app
