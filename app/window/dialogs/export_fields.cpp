#include "app/window/dialogs/export_fields.h"

#include "views/chrome/widgets.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/screen_sheet.h"
#include "views/export/web/web_page.h"
#include "views/style/texts.h"

#include <QLabel>
#include <QSignalBlocker>
#include <QStandardItemModel>

#include <algorithm>
#include <utility>

namespace maqueta::app {
namespace {

constexpr int namespaceRows = 3;
constexpr std::pair titleOfApplication{cluster::Subject::Application, views::Figure::View};
constexpr int scales[] = {1, 2, 4};

// No ticked namespace would mean all of them, so the user cannot remove the last tick.
void keepLastTick(QListWidget& namespaces, bool hasOneTick) {
    for (int row = 0; row < namespaces.count(); ++row) {
        QListWidgetItem* item = namespaces.item(row);
        const bool isLastTick = hasOneTick && item->checkState() == Qt::Checked;
        item->setFlags(item->flags().setFlag(Qt::ItemIsUserCheckable, !isLastTick));
    }
}

} // namespace

ExportFields::ExportFields(Preferences& preferences, ExportScene scene, SideFileOf sideFile,
                           QWidget* parent)
    : QWidget(parent)
    , preferences_(preferences)
    , scene_(std::move(scene))
    , sideFile_(std::move(sideFile))
    , form_(new QFormLayout)
    , format_(new QComboBox(this))
    , subject_(new QComboBox(this))
    , what_(new QComboBox(this))
    , title_(new QLineEdit(this))
    , page_(new QComboBox(this))
    , detail_(new QComboBox(this))
    , problems_(new QCheckBox(tr("Problems and hints"), this))
    , titled_(new QCheckBox(tr("With the title"), this))
    , foot_(new QCheckBox(tr("With the footer"), this))
    , split_(new QCheckBox(tr("Several pages, if one is too small"), this))
    , wholeStory_(new QCheckBox(tr("The last action, to its conclusion"), this))
    , fromAction_(new QCheckBox(tr("Begin before the last action"), this))
    , namespaces_(new QListWidget(this))
    , theme_(new QComboBox(this))
    , scale_(new QComboBox(this))
    , length_(new QSpinBox(this))
    , stateless_(new QCheckBox(tr("As written, without state"), this))
    , transparent_(new QCheckBox(tr("Transparent: no background"), this))
    , legend_(new QCheckBox(tr("Legend"), this))
    , caption_(new QCheckBox(tr("Caption below"), this))
    , embed_(new EmbedChoice(this)) {
    addRows();
    fill();
    recall();
    connectFields();
}

void ExportFields::addRows() {
    auto* left = new QVBoxLayout(this);
    left->setContentsMargins({});
    left->setSpacing(10);
    form_->setHorizontalSpacing(18);
    form_->setVerticalSpacing(7);
    left->addLayout(form_);
    addField(tr("Format"), format_);
    addField(tr("View"), subject_);
    addField(tr("What"), what_);
    addField(tr("Title"), title_);
    addField(tr("Page"), page_);
    addField(tr("Detail"), detail_);
    addField(tr("Namespaces"), namespaces_);
    addField(tr("Theme"), theme_);
    addField(tr("Scale"), scale_);
    addField(tr("Length"), length_);
    namespaces_->setFixedHeight(namespaceRows * namespaces_->fontMetrics().height() * 3 / 2);
    length_->setRange(1, int(FilmOptions::longestPage));
    length_->setSuffix(tr(" s of animation"));
    for (QCheckBox* box : {stateless_, problems_, split_, wholeStory_, fromAction_, transparent_,
                           titled_, legend_, foot_, caption_})
        form_->addRow(QString(), box);
    form_->addRow(QString(), embed_);
    left->addStretch();
    if (const QString lacks = views::filmsLeftOutText(); !lacks.isEmpty())
        left->addWidget(views::wrappingLabel("soft", lacks, this));
    if (const QString unknown = unknownStoryText(); !unknown.isEmpty())
        left->addWidget(views::wrappingLabel("soft", unknown, this));
}

void ExportFields::connectFields() {
    // A slide of another view must not take its layout from a corrected figure.
    applicationPage_ = otherPage_ = static_cast<views::Page>(page_->currentIndex());
    connect(page_, &QComboBox::currentIndexChanged, this, [this](int row) {
        otherPage_ = static_cast<views::Page>(row);
        if (subject() == cluster::Subject::Application || applicationFigure().corrections().empty())
            applicationPage_ = otherPage_;
    });

    for (QComboBox* field : findChildren<QComboBox*>())
        connect(field, &QComboBox::currentIndexChanged, this, [this, field] { follow(field); });
    for (QCheckBox* box : findChildren<QCheckBox*>(Qt::FindDirectChildrenOnly))
        connect(box, &QCheckBox::toggled, this, [this, box] { follow(box); });
    connect(namespaces_, &QListWidget::itemChanged, this, [this] { follow(); });
    connect(title_, &QLineEdit::textChanged, this, [this](const QString& title) {
        titles_[{subject(), kind()}] = title;
        Q_EMIT titleChanged();
    });
}

void ExportFields::follow(const QObject* field) {
    if (field == format_ || field == subject_) offerWhat();
    if (field && field == format_) recallForFormat();
    const QSignalBlocker quiet(page_);
    page_->setCurrentIndex(
        int(subject() == cluster::Subject::Application ? applicationPage_ : otherPage_));
    title_->setText(titles_.value({subject(), kind()}));

    showRows();
    const QList<const QObject*> besideDiagram{titled_, foot_, legend_, transparent_};
    Q_EMIT changed(besideDiagram.contains(field));
}

// A title that comes from a file's name would be another one on the command line.
void ExportFields::keepFoundTitle() {
    if (title_->text().isEmpty() && applicationPage_ != views::Page::Slide && !sideFile_().empty())
        title_->setText(title_->placeholderText());
}

void ExportFields::forgetTitleOfApplication() {
    titles_.remove(titleOfApplication);
}

bool ExportFields::canCopy() const {
    return what() != What::Slides && views::infoOf(format()).nature == views::Nature::Drawn;
}

bool ExportFields::showsLiveFigure() const {
    const bool plays = views::infoOf(format()).nature == views::Nature::Film;
    return subject() == cluster::Subject::Application &&
           (what() == What::Slides || what() == What::Storyboard ||
            (plays && what() == What::Everything));
}

void ExportFields::addField(const QString& name, QWidget* field) {
    auto* label = new QLabel(name, this);
    label->setBuddy(field);
    field->setAccessibleName(name);
    form_->addRow(label, field);
}

void ExportFields::showSettingsOfSideFile() {
    views::FigureOptions saved;
    saved.correctBy(sideFile_());
    if (!saved.title.isEmpty()) titles_[titleOfApplication] = saved.title;
    applicationPage_ = saved.page;
    detail_->setCurrentIndex(int(saved.detail));
    stateless_->setChecked(!saved.state);
    problems_->setChecked(saved.problems);

    for (int row = 0; row < namespaces_->count(); ++row) {
        QListWidgetItem* item = namespaces_->item(row);
        const bool isDrawn = saved.namespaces.empty() ||
                             std::ranges::count(saved.namespaces, item->text().toStdString()) > 0;
        item->setCheckState(isDrawn ? Qt::Checked : Qt::Unchecked);
    }
    follow();
}

void ExportFields::fill() {
    detail_->addItems({tr("Overview"), tr("Normal"), tr("Every object")});
    detail_->setCurrentIndex(int(application::Detail::Normal));
    problems_->setChecked(true);
    stateless_->setChecked(true);
    for (const views::FormatInfo& info : views::pictureFormats())
        format_->addItem(views::ExportText::tr(info.says), int(info.format));
    subject_->addItems({tr("Control plane"), tr("Workloads"), tr("Traffic"), tr("Application"),
                        tr("Inside etcd")});
    const bool hasStoryboard = scene_.subject == cluster::Subject::Application;
    subject_->setCurrentIndex(scene_.wantsStoryboard && !hasStoryboard ? 0 : int(scene_.subject));
    wholeStory_->setChecked(true);
    fromAction_->setChecked(true);
    for (const views::PageInfo& info : views::figurePageTable)
        page_->addItem(views::ExportText::tr(info.says));
    if (const auto& graph = scene_.source->frame.figureApplication())
        for (const std::string& name : views::namespacesIn(*graph))
            (new QListWidgetItem(QString::fromStdString(name), namespaces_))
                ->setCheckState(Qt::Checked);
    theme_->addItem(tr("As in the window"), QStringLiteral("window"));
    theme_->addItem(tr("Light"), QStringLiteral("light"));
    theme_->addItem(tr("Dark"), QStringLiteral("dark"));
    for (const int scale : scales) scale_->addItem(QStringLiteral("%1×").arg(scale), scale);
}

void ExportFields::recall() {
    const QSettings& kept = preferences_.settings();
    const auto choose = [](QComboBox* box, int row) { box->setCurrentIndex(std::max(0, row)); };
    const auto name = kept.value(exportKey("format"), QStringLiteral("svg")).toString();
    // The view in the window counts more than the format that was used last.
    const bool hasTextFormats = scene_.subject == cluster::Subject::ControlPlane ||
                                scene_.subject == cluster::Subject::Application;
    for (const views::FormatInfo& info : views::pictureFormats())
        if (name == QLatin1String(info.name) &&
            (!scene_.wantsStoryboard || info.nature == views::Nature::Drawn) &&
            (hasTextFormats || info.nature != views::Nature::Outline))
            choose(format_, format_->findData(int(info.format)));
    offerWhat();
    if (!wantsLesson())
        choose(what_,
               what_->findData(scene_.wantsStoryboard ? int(What::Storyboard)
                                                      : kept.value(exportKey("form"), -1).toInt()));
    titled_->setChecked(kept.value(exportKey("titled"), true).toBool());
    foot_->setChecked(kept.value(exportKey("foot"), true).toBool());
    page_->setCurrentIndex(int(lastExportPage(kept)));
    choose(theme_, theme_->findData(kept.value(exportKey("theme")).toString()));
    transparent_->setChecked(kept.value(exportKey("transparent"), false).toBool());
    legend_->setChecked(kept.value(exportKey("legend"), true).toBool());
    caption_->setChecked(kept.value(exportKey("caption"), true).toBool());
    length_->setValue(kept.value(exportKey("length"), int(FilmOptions().seconds)).toInt());
    embed_->setUsual(kept.value(exportKey("document"), true).toBool());
    recallForFormat();
}

void ExportFields::recallForFormat() {
    // A web page goes to many people, so it holds the document only when that is ticked for it.
    if (std::exchange(wasWebPage_, isWebPage()) != isWebPage())
        embed_->setUsual(!isWebPage() &&
                         preferences_.settings().value(exportKey("document"), true).toBool());
    length_->setMaximum(int(isWebPage() ? FilmOptions::longestPage : FilmOptions::longest));
    // A film with twice the pixels is rarely meant: it begins at one.
    const bool film = views::infoOf(format()).nature == views::Nature::Film;
    const int kept = preferences_.settings().value(exportKey("scale"), 2).toInt();
    scale_->setCurrentIndex(std::max(0, scale_->findData(film ? scales[0] : kept)));
}

void ExportFields::remember() {
    QSettings& kept = preferences_.settings();
    kept.setValue(exportKey("format"), QLatin1String(views::infoOf(format()).name));
    // Other formats have no choice of a figure, and so say nothing of what the person prefers.
    // The first choice stands for the first of every view.
    if (views::infoOf(format()).nature == views::Nature::Drawn && what() != What::Storyboard &&
        what() != What::Slides)
        kept.setValue(exportKey("form"),
                      what_->currentIndex() == 0 ? QVariant(-1) : what_->currentData());
    kept.setValue(exportKey("titled"), titled_->isChecked());
    kept.setValue(exportKey("foot"), foot_->isChecked());
    kept.setValue(exportKey("page"), QLatin1String(views::infoOf(figure().page).name));
    kept.setValue(exportKey("theme"), theme_->currentData());
    if (views::infoOf(format()).nature == views::Nature::Drawn)
        kept.setValue(exportKey("scale"), scale_->currentData());
    kept.setValue(exportKey("transparent"), transparent_->isChecked());
    kept.setValue(exportKey("legend"), legend_->isChecked());
    kept.setValue(exportKey("caption"), caption_->isChecked());
    kept.setValue(exportKey("length"), length_->value());
    if (!isWebPage()) kept.setValue(exportKey("document"), embed_->usual());
}

views::PictureFormat ExportFields::format() const {
    return static_cast<views::PictureFormat>(format_->currentData().toInt());
}

views::PictureOptions ExportFields::options() const {
    views::PictureOptions options;
    options.theme = scene_.theme;
    options.subject = subject();
    options.choices = scene_.choices;

    const QString theme = theme_->currentData().toString();
    if (theme == "light") options.theme = views::Theme::Light;
    if (theme == "dark") options.theme = views::Theme::Dark;

    switch (what()) {
    case What::Everything:
    case What::Lesson: break;
    case What::Slides: options.presented = true; break;
    case What::Architecture:
    case What::Storyboard:
    case What::Figure:
        options.presented = isPresented();
        if (options.presented) break;
        options.figure = figure();
        options.theme = views::Theme::Light; // Paper is white, whatever the window is.
        break;
    case What::Selected: options.only = scene_.selected; break;
    case What::View:
        options.view = scene_.view;
        options.wider = scene_.wider;
        options.room = scene_.room;
        options.zoom = scene_.zoom;
        break;
    }

    if (views::infoOf(format()).pixels && !options.figure)
        options.pixelRatio =
            options.presented ? views::presentedPixelRatio : scale_->currentData().toInt();
    options.transparent =
        transparent_->isChecked() && views::infoOf(format()).nature == views::Nature::Drawn;
    options.film = views::infoOf(format()).nature == views::Nature::Film && !isWebPage();
    options.legend = legend_->isChecked();
    options.caption = caption_->isChecked() && !isWebPage();

    if (wantsLesson() || (isWebPage() && what() == What::Everything))
        options.size = views::webPictureSize;
    if (showsLiveFigure()) options.liveFigure = applicationFigure();
    if (options.isOwnFigure()) options.subject = cluster::Subject::ControlPlane;

    // An animation may open on an empty cluster, and keeps one size.
    if (options.film && !options.liveFigure)
        options.size = views::sizeOf(scene_.source->frame, options);
    options.embedding = embed_->embedding();
    return options;
}

ExportFields::What ExportFields::what() const {
    return static_cast<What>(what_->currentData().toInt());
}

bool ExportFields::hasStory() const {
    const auto& story = scene_.source->frame.story;
    return story && !story->isSetUp && !story->closed;
}

QString ExportFields::unknownStoryText() const {
    const QString& why = scene_.source->whyNoStoryboard;
    if (why.isEmpty() || scene_.source->frame.story->isSetUp) return {};
    return hasStory() ? tr("There is no storyboard: %1.").arg(why)
                      : tr("The last action has no storyboard or slides: %1.").arg(why);
}

bool ExportFields::isFigure() const {
    return (what() == What::Figure && !isPresented()) || what() == What::Architecture ||
           what() == What::Storyboard;
}

bool ExportFields::isPresented() const {
    return what() == What::Figure && subject() != cluster::Subject::Application &&
           otherPage_ == views::Page::Slide;
}

cluster::Subject ExportFields::subject() const {
    return static_cast<cluster::Subject>(subject_->currentIndex());
}

views::Figure ExportFields::kind() const {
    if (what() == What::Architecture) return views::Figure::Architecture;
    return what() == What::Storyboard ? views::Figure::Storyboard : views::Figure::View;
}

views::FigureOptions ExportFields::figure() const {
    views::FigureOptions chosen{kind(), what() == What::Storyboard ? views::Page::A4 : otherPage_,
                                title_->text()};
    if (subject() == cluster::Subject::Application && what() != What::Storyboard)
        chosen = applicationFigure();

    const bool isUnnamedApplication =
        scene_.name.isEmpty() && subject() == cluster::Subject::Application;
    chosen.source = isUnnamedApplication ? scene_.source->appliedNames : scene_.name;
    chosen.titled = titled_->isChecked();
    chosen.foot = foot_->isChecked();
    chosen.storyboard = scene_.source->storyboard;
    return chosen;
}

views::FigureOptions ExportFields::applicationFigure() const {
    views::FigureOptions chosen{.page = applicationPage_,
                                .title = titles_.value(titleOfApplication)};
    chosen.state = !stateless_->isChecked();
    chosen.detail = static_cast<application::Detail>(detail_->currentIndex());
    chosen.problems = problems_->isChecked();
    chosen.sideFile = sideFile_();
    chosen.split = split_->isChecked();
    for (int row = 0; row < namespaces_->count(); ++row)
        if (namespaces_->item(row)->checkState() == Qt::Checked)
            chosen.namespaces.push_back(namespaces_->item(row)->text().toStdString());
    if (int(chosen.namespaces.size()) == namespaces_->count()) chosen.namespaces.clear();
    return chosen;
}

// The text formats of a view would be a second, poorer drawing. They are offered only for figures.
void ExportFields::offerSubjects() {
    using enum cluster::Subject;
    const QSignalBlocker quiet(subject_);
    const bool isText = views::infoOf(format()).nature == views::Nature::Outline;
    auto* rows = qobject_cast<QStandardItemModel*>(subject_->model());
    for (const cluster::Subject view : {Workloads, Traffic, Store})
        rows->item(int(view))->setEnabled(!isText);

    if (format() == views::PictureFormat::Json || !rows->item(int(subject()))->isEnabled())
        subject_->setCurrentIndex(int(Application));
}

// Offers only what exists and what the format can hold.
void ExportFields::offerWhat() {
    offerSubjects();
    const QSignalBlocker quiet(what_);

    // A form that was the only one on offer is nobody's choice.
    const bool couldChoose = what_->findData(int(What::Figure)) >= 0;
    const bool hadLesson = what_->findData(int(What::Lesson)) >= 0;
    const QVariant before = what_->currentData();
    const bool wasFirst = what_->currentIndex() == 0;

    what_->clear();
    const views::Nature nature = views::infoOf(format()).nature;
    const bool board = subject() == cluster::Subject::Application;
    const bool text = nature == views::Nature::Outline;
    const bool seen = subject() == scene_.subject && nature != views::Nature::Objects;

    const bool lesson = isWebPage() && scene_.hasLesson;
    if (lesson) what_->addItem(tr("The lesson, with its sentences"), int(What::Lesson));

    const bool still = nature == views::Nature::Drawn || format() == views::PictureFormat::DrawIo;
    const bool plane = subject() == cluster::Subject::ControlPlane;
    if ((still || text) && plane)
        what_->addItem(tr("Architecture: who talks to whom"), int(What::Architecture));
    if (nature == views::Nature::Drawn || (text && board))
        what_->addItem(tr("Print layout"), int(What::Figure));
    if (still && (plane || board) && scene_.source->storyboard)
        what_->addItem(tr("Storyboard of the last action"), int(What::Storyboard));
    if (format() == views::PictureFormat::Pdf && hasStory())
        what_->addItem(tr("Slides of the last action, step by step"), int(What::Slides));

    if (!text) what_->addItem(tr("The whole diagram"), int(What::Everything));
    if (seen && !text && !board && !scene_.selected.isEmpty())
        what_->addItem(tr("What is selected"), int(What::Selected));
    if (seen && !text) what_->addItem(tr("The view as it is"), int(What::View));

    const bool wasChosen = !wasFirst && (couldChoose || before != int(What::Everything));
    if (lesson ? hadLesson : wasChosen)
        what_->setCurrentIndex(std::max(0, what_->findData(before)));
}

FilmOptions ExportFields::film() const {
    FilmOptions film;
    film.seconds = length_->value();
    film.title = title_->text();
    film.wholeStory =
        what() == What::Slides || (wholeStory_->isChecked() && hasStory() &&
                                   views::infoOf(format()).nature == views::Nature::Film);
    film.fromLastAction =
        (film.wholeStory || fromAction_->isChecked()) && scene_.source->storyboard;
    return film;
}

void ExportFields::showRows() {
    const views::FormatInfo& info = views::infoOf(format());
    // A lesson brings its own title, subjects and length.
    const bool film = info.nature == views::Nature::Film && !wantsLesson();
    const bool drawn = film || info.nature == views::Nature::Drawn;
    const bool paper = isFigure();
    const bool board = correctsFigure();

    form_->setRowVisible(subject_, info.nature != views::Nature::Objects && !wantsLesson());
    subject_->setEnabled(info.format != views::PictureFormat::Json);
    form_->setRowVisible(what_, info.nature != views::Nature::Objects);
    form_->setRowVisible(title_, (paper && drawn) || (film && isWebPage()));
    form_->setRowVisible(page_, (paper || isPresented()) && what() != What::Storyboard);

    const bool slide = paper && figure().page == views::Page::Slide;
    form_->setRowVisible(titled_, paper && drawn && !slide);
    form_->setRowVisible(foot_, what() == What::Figure && paper && drawn && !slide);
    form_->setRowVisible(split_, board && drawn && figure().detail != application::Detail::Full);

    const bool hasLength = film && !(hasStory() && wholeStory_->isChecked());
    form_->setRowVisible(wholeStory_, film && hasStory());
    form_->setRowVisible(fromAction_, hasLength && scene_.source->storyboard);

    form_->setRowVisible(namespaces_, board && namespaces_->count() > 1);
    for (QWidget* row : QWidgetList{detail_, stateless_, problems_})
        form_->setRowVisible(row, board);

    form_->setRowVisible(theme_, drawn && !paper && !isWebPage());
    form_->setRowVisible(scale_, info.pixels && !paper && !isPresented());
    form_->setRowVisible(length_, hasLength);
    form_->setRowVisible(transparent_, drawn && !film);
    // A selection is drawn without what surrounds it.
    form_->setRowVisible(legend_, drawn && what() != What::Selected);
    form_->setRowVisible(caption_, drawn && !paper && !isWebPage());
    form_->setRowVisible(embed_, info.opens && !wantsLesson());

    const QSignalBlocker quiet(namespaces_);
    keepLastTick(*namespaces_, figure().namespaces.size() == 1);
}

} // namespace maqueta::app
