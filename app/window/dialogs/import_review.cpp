#include "app/window/dialogs/import_review.h"

#include "app/input/manifests.h"
#include "app/picture/assumptions.h"
#include "app/picture/design.h"
#include "app/session/questions.h"
#include "app/session/ready_made_clusters.h"
#include "app/window/dialogs/common.h"
#include "cluster/defaults.h"
#include "manifest/image_remarks.h"
#include "views/style/colours.h"
#include "views/style/file_names.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QDir>
#include <QEvent>
#include <QFileInfo>
#include <QScrollBar>

#include <algorithm>
#include <map>

namespace maqueta::app {
namespace {

constexpr int reviewWidth = 620;
constexpr int leastReview = 180;
constexpr int mostReview = 460;
constexpr qsizetype mostListed = 10; // in a row
constexpr std::chrono::milliseconds reviewPause{400};

// "statefulset.apps/db": "db".
QString nameIn(const std::string& title) {
    return views::toQString(title).section(QLatin1Char('/'), -1);
}

QString kindOf(const manifest::ReviewedObject& object) {
    return views::toQString(object.manifest.json["kind"].get_ref<const std::string&>());
}

std::vector<const manifest::ReviewedObject*> standInsOf(const manifest::Review& review) {
    std::vector<const manifest::ReviewedObject*> standIns;
    for (const manifest::ReviewedObject& object : review.accepted)
        if (object.isStandIn()) standIns.push_back(&object);
    return standIns;
}

// What is opened is mostly to be looked at, and a folder is mostly a repository.
InputOptions firstOptions(InputOptions options, ImportOccasion occasion, const QString& path) {
    options.adapts = occasion == ImportOccasion::Open ||
                     (occasion == ImportOccasion::Start && QFileInfo(path).isDir());
    return options;
}

// It holds an application, and nobody has done anything to it.
bool isUnusedCluster(const Moment& moment) {
    const bool isOfCourse = !moment.lesson.id.isEmpty() || moment.exercise;
    return !moment.frame.picture->workloads.empty() && moment.undoText.isEmpty() &&
           !moment.changed && !moment.origin && !isOfCourse;
}

} // namespace

ImportReview::ImportReview(Session& session, QStringList files, ImportOccasion occasion,
                           const InputOptions& options, QWidget* parent)
    : QDialog(parent)
    , session_(session)
    , files_(std::move(files))
    , name_(QFileInfo(files_.constFirst()).fileName())
    , occasion_(occasion)
    , asks_(occasion == ImportOccasion::Open)
    , title_(views::newNamed<QLabel>("sideTitle", this))
    , summary_(views::newNamed<QLabel>("soft", this))
    , form_(new ImportForm(occasion, firstOptions(options, occasion, files_.constFirst()), this))
    , page_(new QTextBrowser(this))
    , cancel_(new QPushButton(this))
    , apply_(new QPushButton(this)) {
    const auto moment = session.latest();
    if (occasion == ImportOccasion::Open && moment && isUnusedCluster(*moment))
        form_->chooseNewCluster();

    title_->setTextFormat(Qt::PlainText);
    page_->setOpenLinks(false);
    page_->setFrameShape(QFrame::NoFrame);
    page_->document()->setDocumentMargin(0);
    apply_->setDefault(true);
    auto* buttons = views::newRow({views::Stretch{}, cancel_, apply_});
    QBoxLayout* all = setUpDialog(this, "review", 4);
    all->addWidget(title_);
    all->addWidget(summary_);
    all->addWidget(form_);
    all->addWidget(page_, 1);
    all->addSpacing(8);
    all->addLayout(buttons);
    connect(cancel_, &QPushButton::clicked, this, &QDialog::reject);
    connect(apply_, &QPushButton::clicked, this, &ImportReview::apply);
    afterTyping_.setSingleShot(true);
    connect(&afterTyping_, &QTimer::timeout, this, &ImportReview::read);
    connect(form_, &ImportForm::changed, this, [this] {
        ++edits_;
        asks_ = waiting_ = true;
        jobs_.cancel();
        afterTyping_.start(reviewPause);
        retranslate();
    });
    retranslate();
    resize(reviewWidth, leastReview);
    QTimer::singleShot(reviewPause, this, [this] {
        if (!review_) open();
    });
    read();
}

// A single file may lack something on purpose. A repository lacks what its authors keep private.
void ImportReview::Read::addWhatIsLacking(bool isRepository, api::Version version,
                                          const std::atomic<bool>* stop) {
    if (!input.objects) return;

    if (isRepository) {
        addStandIns(*input.objects);
        images = neverPulledImagesOf(*input.objects);
    }
    workers = workersLackingFor(reviewOfDesign(*input.objects, {}, version), stop);
}

// Another program may have to build the files first. The cluster does not wait for it.
void ImportReview::read() {
    std::vector<std::filesystem::path> paths;
    for (const QString& file : std::as_const(files_)) paths.emplace_back(file.toStdString());
    jobs_.cancel();
    InputOptions options = form_->options();
    options.searches = true;
    const auto moment = session_.latest();
    options.version = moment && !form_->wantsNewCluster() ? moment->frame.picture->version
                                                          : session_.newVersion();
    const bool isFolder = QFileInfo(files_.constFirst()).isDir();
    const bool addsToCluster =
        options.adapts && (form_->wantsNewCluster() || occasion_ == ImportOccasion::Start);
    jobs_.start(
        [this, paths, options, isFolder, addsToCluster](Job& job) -> base::Result<Read> {
            QString said;
            const auto hear = [&](const std::string& piece) {
                said = lastMessages(said, piece);
                job.report([this, said] {
                    if (!waiting_) return;
                    page_->setProperty("shown", said);
                    page_->setPlainText(said.trimmed());
                    page_->moveCursor(QTextCursor::End);
                });
            };
            ManifestInput input = readInput(paths, options, job.stopToken(), hear);
            if (input.objects)
                for (const QString& line : said.split('\n', Qt::SkipEmptyParts))
                    input.warnings.push_back({.message = line.toStdString()});

            Read all{std::move(input), inputName(paths.front())};
            if (addsToCluster) all.addWhatIsLacking(isFolder, *options.version, job.cancelled());
            return all;
        },
        [this](base::Result<Read> all) {
            if (!all) return judge({.objects = all.error()});
            name_ = views::toQString(all->name);
            workers_ = std::move(all->workers);
            images_ = std::move(all->images);
            judge(std::move(all->input));
        });
}

void ImportReview::judge(ManifestInput input) {
    form_->showRowsFor(input);
    asks_ |= input.hasChart && occasion_ != ImportOccasion::Start;
    session_.ask(
        [read = std::move(input), isNew = form_->wantsNewCluster(),
         adapts = form_->options().adapts, version = session_.newVersion()](const Player& player) {
            manifest::Review review = reviewOf(read.objects, read.warnings, adapts,
                                               isNew ? *playerOf({}, version) : player);
            review.foundCalls = read.foundCalls;
            return std::make_shared<const manifest::Review>(std::move(review));
        },
        this,
        [this, edits = edits_](std::shared_ptr<const manifest::Review> review) {
            if (edits == edits_) take(std::move(review));
        });
}

void ImportReview::take(std::shared_ptr<const manifest::Review> review) {
    const bool first = !review_;
    review_ = std::move(review);
    waiting_ = false;
    const auto isTarget = [&](const manifest::ReviewedObject* object) {
        return object->title == "namespace/" + form_->options().targetNamespace;
    };
    const bool addsNothing =
        workers_.empty() && images_.empty() && std::ranges::all_of(standInsOf(*review_), isTarget);
    if (first && !asks_ && review_->isPlain() && addsNothing) {
        apply();
        // No box told what the file brings.
        QStringList brought;
        for (const manifest::ReviewedObject& object : review_->accepted)
            brought << kindOf(object) + QLatin1Char(' ') + nameIn(object.title);
        Q_EMIT session_.told(tr("Applied: %1").arg(shortList(brought)));
        deleteLater();
        return;
    }
    retranslate();
    if (!first) return;
    const int lines = static_cast<int>(page_->document()->size().height());
    const int around = sizeHint().height() - page_->sizeHint().height();
    const int most = std::max(leastReview, mostReview - form_->sizeHint().height());
    const QPoint centre = geometry().center();
    resize(reviewWidth, around + std::clamp(lines + 8, leastReview, most));
    if (isVisible()) move(pos() + centre - geometry().center());
    open();
    apply_->setFocus();
}

void ImportReview::apply() {
    if (review_->accepted.empty()) return;

    std::vector<cluster::Intervention> acts;
    for (const cluster::MachineSpec& worker : workers_)
        acts.emplace_back(cluster::AddMachine{worker});
    for (const std::string& image : images_)
        acts.emplace_back(cluster::PublishImage{.image = image, .onlyOnNodes = true});
    acts.emplace_back(review_->act(called().toStdString()));

    accept();
    Q_EMIT applied(acts, form_->wantsNewCluster());
}

void ImportReview::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::PaletteChange)
        retranslate();
    // Back from an editor, perhaps.
    if (event->type() == QEvent::ActivationChange && isActiveWindow() && !waiting_) read();
    QDialog::changeEvent(event);
}

QString ImportReview::called() const {
    return files_.size() == 1 ? name_ : tr("%1 files").arg(files_.size());
}

QString ImportReview::shortList(const QStringList& names) {
    const QString text = names.mid(0, mostListed).join(", ");
    return names.size() > mostListed ? tr("%1 and %2 more").arg(text).arg(names.size() - mostListed)
                                     : text;
}

QString ImportReview::shortName(const std::string& file) const {
    const QDir around = QFileInfo(files_.constFirst()).absoluteDir();
    const QString path = around.relativeFilePath(views::toQString(file));
    return views::shownPath(path.startsWith(QLatin1String("..")) ? views::toQString(file) : path);
}

void ImportReview::retranslate() {
    setWindowTitle(tr("Apply files"));
    title_->setText(called());
    cancel_->setText(tr("Cancel"));
    if (waiting_) {
        summary_->setText(tr("Reading…"));
        apply_->setText(tr("Apply"));
        return apply_->setEnabled(false);
    }
    const auto stored =
        std::ranges::count_if(review_->accepted, &manifest::ReviewedObject::isStored);
    const auto runs = static_cast<int>(review_->accepted.size()) - static_cast<int>(stored);
    const auto objects = [](qsizetype count) {
        return count == 1 ? tr("one object") : tr("%1 objects").arg(count);
    };
    QStringList summary;
    // A file that cannot be read is one refusal, but no object.
    if (!review_->refused.empty())
        summary << (review_->accepted.empty()
                        ? tr("Nothing can be applied.")
                        : tr("The cluster refuses %1.").arg(objects(std::ssize(review_->refused))));
    if (runs > 0) summary << tr("The model runs %1.").arg(objects(runs));
    if (stored > 0) summary << tr("The model only keeps %1.").arg(objects(stored));
    summary_->setText(summary.join(QLatin1Char(' ')));
    const bool any = !review_->accepted.empty();
    apply_->setText(any && !review_->refused.empty() ? tr("Apply the rest") : tr("Apply"));
    apply_->setEnabled(any);
    page_->setAccessibleName(tr("What the files bring"));
    const QString html = page();
    if (page_->property("shown").toString() == html) return;
    page_->setProperty("shown", html);
    const int at = page_->verticalScrollBar()->value();
    page_->document()->setTextWidth(reviewWidth - 44);
    page_->setHtml(html);
    page_->verticalScrollBar()->setValue(at);
}

QString ImportReview::page() const {
    const QString soft = views::panelColour(views::Tone::InkSoft).name();
    QString html;
    const auto heading = [&](const QString& sign, views::Tone tone, const QString& text) {
        html += QStringLiteral("<p style=\"margin:12px 0 4px 0\"><span style=\"color:%1\">%2</span>"
                               "&nbsp; <b>%3</b></p>")
                    .arg(views::panelColour(tone).name(), sign, text.toHtmlEscaped());
    };
    const auto line = [&](const QString& text, const QString& below = {}) {
        html += QStringLiteral("<p style=\"margin:2px 0 2px 18px\">%1").arg(text);
        if (!below.isEmpty())
            html += QStringLiteral("<br><span style=\"color:%1\">%2</span>")
                        .arg(soft, below.toHtmlEscaped());
        html += "</p>";
    };
    const auto errors = [&](const std::vector<base::Error>& list) {
        for (const base::Error& error : list) {
            base::Error local = error;
            local.file.clear();
            local.line = local.column = 0;
            QString place = error.file.empty() ? QString() : shortName(error.file);
            if (error.line > 0) place += QStringLiteral(":%1").arg(error.line);
            for (const auto& [field, value] : error.sentence.fields)
                if (field == "refusedObject")
                    html += QStringLiteral("<p style=\"margin:10px 0 0 18px\"><b>%1</b></p>")
                                .arg(views::toQString(value).toHtmlEscaped());
            line(views::errorText(local).toHtmlEscaped(), place);
        }
    };
    // Kind by kind, in the order of the files.
    const auto kinds = [&](bool stored) {
        std::vector<std::pair<QString, QStringList>> rows;
        std::map<QString, const char*> lacking;
        for (const manifest::ReviewedObject& object : review_->accepted) {
            if (object.isStored() != stored) continue;
            const QString kind = kindOf(object);
            lacking[kind] = object.treatment().lacks;
            auto row =
                std::ranges::find_if(rows, [&](const auto& each) { return each.first == kind; });
            if (row == rows.end()) row = rows.insert(row, {kind, {}});
            row->second << nameIn(object.title);
        }
        for (const auto& [kind, all] : rows) {
            const char* lacks = lacking[kind];
            line(QStringLiteral("%1 <b>%2</b>")
                     .arg(kind.toHtmlEscaped(), shortList(all).toHtmlEscaped()),
                 lacks ? views::sentenceText({lacks}) : QString());
        }
        return !rows.empty();
    };
    if (!review_->refused.empty()) {
        heading(QStringLiteral("×"), views::Tone::Failed, tr("Refused"));
        errors(review_->refused);
    }
    if (!review_->warnings.empty()) {
        heading(QStringLiteral("!"), views::Tone::Pending, tr("Warnings"));
        errors(review_->warnings);
    }
    const auto standIns = standInsOf(*review_);
    if (!standIns.empty() || !workers_.empty() || !images_.empty())
        heading(QStringLiteral("+"), views::Tone::Running, tr("Also created"));
    for (const manifest::ReviewedObject* object : standIns)
        line(QStringLiteral("%1 <b>%2</b>")
                 .arg(kindOf(*object), nameIn(object->title).toHtmlEscaped()),
             tr("The files use it, and the cluster does not have it yet."));
    if (!workers_.empty())
        line(tr("More workers: %1").arg(workers_.size()),
             tr("Some pods do not fit on the usual ones."));
    for (const std::string& image : images_)
        line(tr("Image <b>%1</b>").arg(views::toQString(image).toHtmlEscaped()),
             tr("It is never pulled, so it is put on the nodes."));
    const auto any = [&](bool stored) {
        return std::ranges::count(review_->accepted, stored, &manifest::ReviewedObject::isStored) >
               0;
    };
    if (any(false)) {
        heading(QStringLiteral("●"), views::Tone::Running, tr("Runs"));
        kinds(false);
    }
    std::map<std::string, QString> kindByTitle;
    for (const manifest::ReviewedObject& object : review_->accepted)
        kindByTitle[object.title] = kindOf(object);
    using Subject = manifest::RemarkSubject;
    const auto remarks = [&](Subject subject, const QString& sign, views::Tone tone,
                             const QString& title) {
        bool begun = false;
        for (const manifest::ToldRemark& remark : review_->remarks()) {
            if (remark.places.front().field.empty()) continue; // told with its kind
            if (manifest::subjectOf(remark.says) != subject) continue;
            if (!begun) heading(sign, tone, title);
            begun = true;
            QStringList where;
            for (const manifest::ToldRemark::Place& place : remark.places) {
                QString name = kindByTitle[place.title] + QLatin1Char(' ') + nameIn(place.title);
                // The sentence names what is missing, so the field would add nothing.
                if (subject == Subject::LeftOut || subject == Subject::Mistake)
                    name += QStringLiteral(" (%1)").arg(
                        views::toQString(place.field).section(QLatin1Char('.'), -1));
                if (!where.contains(name)) where << name;
            }
            line(shortList(where).toHtmlEscaped(), views::sentenceText(remark.says));
        }
    };
    remarks(Subject::MissingObject, QStringLiteral("!"), views::Tone::Pending, tr("Missing"));
    remarks(Subject::Mistake, QStringLiteral("!"), views::Tone::Pending,
            tr("Will not work as written"));
    remarks(Subject::LeftOut, QStringLiteral("○"), views::Tone::InkSoft, tr("Runs without"));
    remarks(Subject::UnknownImage, QStringLiteral("○"), views::Tone::InkSoft,
            tr("Assumed to work"));
    if (any(true)) {
        heading(QStringLiteral("○"), views::Tone::InkSoft,
                tr("Only kept: nothing in this model acts on it"));
        kinds(true);
    }
    return html;
}

} // namespace maqueta::app
