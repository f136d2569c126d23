// Exports the picture as a file and copies it to the clipboard.
#pragma once

#include "app/session/jobs.h"
#include "app/window/dialogs/export_dialog.h"
#include "app/window/feature.h"
#include "app/window/preferences/preferences.h"
#include "lessons/lesson.h"
#include "views/canvas/canvas_view.h"
#include "views/export/picture_export.h"

#include <functional>
#include <memory>

namespace maqueta::app {

struct LessonToExport {
    QString name;                                        // The default name of the page's file.
    std::function<base::Result<lessons::Lesson>()> load; // Runs on another thread.

    // `name` is the id of a built-in lesson, or a path.
    static LessonToExport named(const QString& name);
};

class PictureSaver : public Feature {
    Q_OBJECT

public:
    using Feature::Feature;

    // What the file is called when nobody says otherwise, without an ending.
    void setName(const QString& name);
    void exportPicture(bool storyboard = false);
    // The clipboard gets a figure, unless the last export was a picture of the screen.
    void copy();
    // Asks for a file, and writes the lesson there as a web page.
    void exportLesson(const LessonToExport& lesson);
    void exportSheet(const LessonToExport& lesson, bool withAnswers);
    // Returns the lesson that is shown or being recorded. A web page is then of that one.
    std::function<std::optional<LessonToExport>()> findLesson;

Q_SIGNALS:
    void exported();

private:
    void ask(bool storyboard, std::shared_ptr<const views::ExportSource> source);
    void copyOf(const views::ExportSource& source);
    void putOnClipboard(const views::Frame& frame, views::PictureOptions options);
    void write(const views::ExportSource& source, const ExportDialog& wish);
    // Returns an empty path when the person cancelled.
    QString askForPath(const QString& title, const views::FormatInfo& info, const QString& name);
    void tellOutcome(const views::ExportOutcome& outcome, const QString& written);

    Preferences& preferences_ = *workspace_.preferences;
    views::CanvasView* canvas_ = workspace_.canvas;
    QString name_;
    FigureTitles titles_;
    Jobs jobs_;
};

} // namespace maqueta::app
