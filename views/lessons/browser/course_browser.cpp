#include "views/lessons/browser/course_browser.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"

#include <QApplication>
#include <QKeyEvent>

namespace maqueta::views {
namespace {

constexpr int chapterColumn = 290;
constexpr int detailsColumn = 364;
constexpr int leastEntryColumn = 460;
constexpr int leastFullHead = 1000;

QString summaryOfCourse(const CourseState& state) {
    int lessons = 0;
    int exercises = 0;
    int finished = 0;
    for (const CourseChapter& chapter : state.chapters)
        for (const CourseRow& row : chapter.rows) {
            if (row.fault.isEmpty()) ++(row.exercise ? exercises : lessons);
            finished += row.finished;
        }
    QStringList parts;
    if (lessons == 1) parts << CourseBrowser::tr("1 lesson");
    if (lessons > 1) parts << CourseBrowser::tr("%1 lessons").arg(lessons);
    if (exercises == 1) parts << CourseBrowser::tr("1 exercise");
    if (exercises > 1) parts << CourseBrowser::tr("%1 exercises").arg(exercises);
    if (!parts.isEmpty())
        parts << CourseBrowser::tr("%1 of %2 finished").arg(finished).arg(lessons + exercises);
    return parts.join(" · ");
}

} // namespace

CourseBrowser::CourseBrowser(QWidget* parent)
    : QWidget(parent)
    , title_(wrappingLabel("courseTitle", {}, this))
    , summary_(wrappingLabel("soft", {}, this))
    , notice_(wrappingLabel("courseNotice", {}, this))
    , empty_(wrappingLabel("soft", {}, this))
    , courses_(new QComboBox(this))
    , chapters_(new ChapterList(this))
    , entries_(new LessonList(this))
    , details_(new EntryDetails(this))
    , file_(new QPushButton(this))
    , folder_(new QPushButton(this))
    , close_(new QPushButton(this))
    , reset_(newNamed<QToolButton>("resetCourse", this))
    , forget_(newNamed<QToolButton>("forgetCourse", this))
    , keys_(wrappingLabel("courseSmall", {}, this)) {
    setPanelName(this, "coursePage");
    courses_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    courses_->setMinimumContentsLength(20);
    empty_->setAlignment(Qt::AlignCenter);
    keys_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    notice_->hide();

    auto* titles = newColumn({title_, summary_}, 2);
    auto* head = newNamed<QWidget>("courseHead", this);
    auto* top = newRow(head, {22, 12, 18, 12}, 8, {{titles, 1}});
    for (QWidget* one : QList<QWidget*>{courses_, file_, folder_, close_}) top->addWidget(one);

    auto* lists = newRow({chapters_, {entries_, 1}, {empty_, 1}}, 14);
    auto* foot = newRow({reset_, forget_, {keys_, 1}});
    auto* left = newColumn(nullptr, {12, 8, 12, 6}, 4, {notice_, {lists, 1}, foot});
    auto* body = newRow({{left, 1}, details_});
    newColumn(this, {}, 0, {head, {body, 1}});

    connect(entries_, &QListWidget::currentRowChanged, this, &CourseBrowser::showChosen);
    connect(chapters_, &QListWidget::currentRowChanged, entries_, &LessonList::chooseChapter);
    connect(chapters_, &QListWidget::clicked, this,
            [this] { entries_->chooseChapter(chapters_->currentRow()); });
    connect(entries_, &LessonList::startWanted, this, &CourseBrowser::startWanted);
    connect(details_, &EntryDetails::startWanted, this, &CourseBrowser::startWanted);
    connect(courses_, &QComboBox::activated, this, &CourseBrowser::courseChosen);
    connect(file_, &QPushButton::clicked, this, &CourseBrowser::fileWanted);
    connect(folder_, &QPushButton::clicked, this, &CourseBrowser::folderWanted);
    connect(close_, &QPushButton::clicked, this, &CourseBrowser::closeWanted);
    connect(reset_, &QToolButton::clicked, this, &CourseBrowser::resetWanted);
    connect(forget_, &QToolButton::clicked, this, &CourseBrowser::forgetWanted);
    onStyleChange(this, [this] { shareRoom(); });
}

void CourseBrowser::setState(const CourseState& state) {
    const QString title = state.courses.value(state.shown);
    setAccessibleName(title);
    title_->setText(title);
    title_->setToolTip(shownAsIs(state.folder));
    summary_->setText(summaryOfCourse(state));
    courses_->clear();
    courses_->addItems(state.courses);
    courses_->setCurrentIndex(state.shown);
    courses_->setHidden(state.courses.size() < 2);
    courses_->setAccessibleName(tr("Course"));
    chapters_->setAccessibleName(tr("Chapters"));
    entries_->setAccessibleName(tr("Lessons and exercises"));
    file_->setText(tr("Open a lesson…"));
    folder_->setText(tr("Open a course folder…"));
    close_->setText(tr("Back to the cluster"));
    reset_->setText(tr("Reset what was finished…"));
    forget_->setText(tr("Take this folder off the list"));
    forget_->setHidden(state.folder.isEmpty());
    keys_->setText(tr("↑ ↓ chooses · Enter starts · Esc goes back"));
    reset_->setEnabled(std::ranges::any_of(state.chapters, [](const CourseChapter& chapter) {
        return std::ranges::any_of(chapter.rows, &CourseRow::finished);
    }));

    const bool filled = entries_->isHidden() && !state.chapters.isEmpty();
    empty_->setText(state.reading ? tr("Reading the lessons…") : state.fault);
    empty_->setHidden(!state.chapters.isEmpty());
    entries_->setHidden(state.chapters.isEmpty());
    chapters_->setChapters(state.chapters);
    entries_->setChapters(state.chapters);
    showChosen();
    shareRoom();
    if (filled && isVisible()) entries_->setFocus();
}

void CourseBrowser::begin() {
    notify({}, false);
    entries_->chooseNext();
    (entries_->isHidden() ? static_cast<QWidget*>(close_) : entries_)->setFocus();
}

void CourseBrowser::notify(const QString& text, bool refusal) {
    notice_->setText(refusal ? QStringLiteral("✗  ") + text : text);
    notice_->setHidden(text.isEmpty());
}

void CourseBrowser::showChosen() {
    const QSignalBlocker quiet(chapters_);
    chapters_->setCurrentRow(entries_->chosenChapter());
    details_->setEntry(entries_->chosen());
}

// What gives way is elsewhere, too: the chapters among the entries, and two buttons in the menu.
void CourseBrowser::shareRoom() {
    const int details = std::min(scaled(detailsColumn), width() * 2 / 5);
    details_->setFixedWidth(details);
    for (QPushButton* button : {file_, folder_}) button->setHidden(width() < scaled(leastFullHead));
    chapters_->setFixedWidth(scaled(chapterColumn));
    chapters_->setHidden(chapters_->count() < 2 ||
                         width() - details < scaled(chapterColumn + leastEntryColumn));
}

void CourseBrowser::resizeEvent(QResizeEvent*) {
    shareRoom();
}

void CourseBrowser::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) return Q_EMIT closeWanted();
    if (!isEnterKey(event->key())) return QWidget::keyPressEvent(event);
    // Qt's buttons take Enter only in a dialog.
    if (auto* button = qobject_cast<QPushButton*>(QApplication::focusWidget()))
        button->click();
    else if (chapters_->hasFocus())
        entries_->setFocus();
}

void CourseBrowser::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) {
        notify({}, false);
        Q_EMIT languageChanged();
    }
    QWidget::changeEvent(event);
}

} // namespace maqueta::views
