#include "app/window/dialogs/export_dialog.h"

#include "app/platform/files.h"
#include "app/window/dialogs/common.h"
#include "document/own_text.h"
#include "document/side_file_text.h"
#include "views/chrome/widgets.h"
#include "views/style/file_names.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QLocale>
#include <QScreen>
#include <QShortcut>

#include <utility>

namespace maqueta::app {
namespace {

constexpr QSize exportBoxSize{1400, 960};
constexpr int previewDelay = 60; // ms
constexpr int typingDelay = 400; // ms

} // namespace

ExportDialog::ExportDialog(Preferences& preferences, Session& session, ExportScene scene,
                           QWidget* parent)
    : QDialog(parent)
    , source_(scene.source)
    , fields_(new ExportFields(
          preferences, std::move(scene), [this] { return corrections_->sideFile(); }, this))
    , preview_(new ExportPreview(source_, this))
    , corrections_(new CorrectionsBar(source_->frame, session, preview_->canvas(), this)) {
    setObjectName("export");
    setWindowTitle(tr("Export the picture"));
    preview_->setLocale(QLocale(preferences.language()));

    auto* right = new QVBoxLayout;
    right->setSpacing(4);
    right->addWidget(corrections_);
    right->addWidget(preview_, 1);
    auto* columns = new QHBoxLayout;
    columns->setSpacing(24);
    columns->addWidget(fields_);
    columns->addLayout(right, 1);
    views::newColumn(this, {20, 18, 20, 16}, 16, {{columns, 1}, makeButtons()});

    later_.setSingleShot(true);
    connect(&later_, &QTimer::timeout, this, &ExportDialog::showPreview);
    connect(this, &QDialog::finished, this, [this] {
        later_.stop();
        preview_->cancel();
    });
    connectFields();
    connectCorrections();
    connectSaving(session);

    fields_->follow();
    showDocumentsFigure();
    setWindowFlag(Qt::WindowMaximizeButtonHint);
    resize(
        sizeHint().expandedTo(exportBoxSize.boundedTo(screen()->availableSize() - QSize(60, 80))));
}

QWidget* ExportDialog::makeButtons() {
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    buttons->addButton(tr("Export…"), QDialogButtonBox::AcceptRole)->setDefault(true);
    copy_ = buttons->addButton(tr("Copy"), QDialogButtonBox::ActionRole);

    connect(buttons, &QDialogButtonBox::accepted, this, &ExportDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(copy_, &QPushButton::clicked, this, [this] {
        fields_->remember();
        Q_EMIT copyWanted();
        reject();
    });
    return buttons;
}

void ExportDialog::connectFields() {
    connect(fields_, &ExportFields::changed, this, [this](bool keepsLayout) {
        if (!keepsLayout) preview_->forgetBoards();
        corrections_->setVisible(fields_->correctsFigure());
        copy_->setEnabled(fields_->canCopy());
        keepCorrections();
        later_.start(previewDelay);
    });
    connect(fields_, &ExportFields::titleChanged, this, [this] {
        keepCorrections();
        later_.start(typingDelay);
    });
    connect(preview_, &ExportPreview::titleFound, &fields_->titleField(),
            &QLineEdit::setPlaceholderText);
    connect(preview_, &ExportPreview::overviewWanted, fields_, &ExportFields::chooseOverview);
}

void ExportDialog::connectCorrections() {
    connect(corrections_, &CorrectionsBar::changed, this, &ExportDialog::takeCorrection);
    connect(corrections_, &CorrectionsBar::restored, this, &ExportDialog::showDocumentsFigure);
    connect(corrections_, &CorrectionsBar::opened, this, [this] {
        // All that the file brings is one undo step.
        const auto before = std::exchange(kept_, std::nullopt);
        fields_->showSettingsOfSideFile();
        kept_ = before;
        takeCorrection();
    });
    connect(corrections_, &CorrectionsBar::saveWanted, this, &ExportDialog::saveSideFile);
    connect(corrections_, &CorrectionsBar::refused, preview_, &ExportPreview::showFailure);
    corrections_->takeUndoKeysFrom(fields_->titleField());
}

// The dialog covers the window, which would otherwise take the key and tell the outcome.
void ExportDialog::connectSaving(Session& session) {
    connect(new QShortcut(QKeySequence::Save, this), &QShortcut::activated, this,
            &ExportDialog::saveWanted);
    connect(&session, &Session::saved, this, [this](const QString& path) {
        preview_->showRemark(tr("Saved to %1").arg(views::shownPath(path)));
        preview_->showFailure({});
    });
    connect(&session, &Session::saveFailed, this,
            [this](const QString&, const QString& why) { preview_->showFailure(why); });
}

void ExportDialog::takeCorrection() {
    preview_->forgetBoards();
    fields_->keepFoundTitle();
    keepCorrections();
    later_.start(0);
}

void ExportDialog::keepCorrections() {
    fields_->embedChoice().setHasOwnText(source_->hasOwnText ||
                                         document::holdsOwnText(corrections()));
    if (!kept_ || *kept_ == corrections()) return;
    kept_ = corrections();
    corrections_->keep(*kept_);
}

void ExportDialog::showDocumentsFigure() {
    kept_.reset();
    fields_->forgetTitleOfApplication();
    const auto& saved = source_->frame.options().sideFile;
    const bool hasSettings = !corrections_->sideFile().empty() || (saved && saved->empty());
    hasSettings ? fields_->showSettingsOfSideFile() : fields_->follow();
    kept_ = corrections();
}

void ExportDialog::saveSideFile() {
    const QString path = askSavePath(
        this, {tr("Side file"), QStringLiteral("YAML (*.yaml)"), "yaml", tr("diagram.yaml")});
    if (path.isEmpty()) return;

    const auto before = platform::readPlainFile(path.toStdString(), document::largestSideFile);
    const base::Status written = platform::replaceFile(
        path.toStdString(),
        document::sideFileText(corrections(), before ? *before : std::string()));

    preview_->showRemark(written ? tr("Written to %1").arg(views::shownPath(path)) : QString());
    preview_->showFailure(written ? QString() : views::errorText(written.error()));
}

void ExportDialog::accept() {
    if (corrections_->awaitsUndo()) {
        connect(corrections_, &CorrectionsBar::restored, this, &ExportDialog::accept,
                Qt::SingleShotConnection);
        return;
    }

    fields_->remember();
    QDialog::accept();
}

views::PictureOptions ExportDialog::options() const {
    views::PictureOptions options = fields_->options();
    for (auto* figure : {&options.figure, &options.liveFigure})
        if (*figure) (*figure)->boards = preview_->boards();
    return options;
}

void ExportDialog::resizeEvent(QResizeEvent* event) {
    QDialog::resizeEvent(event);
    later_.start(previewDelay);
}

void ExportDialog::showPreview() {
    preview_->showExport({format(), options(), wantsLesson(), film().fromLastAction});
}

} // namespace maqueta::app
