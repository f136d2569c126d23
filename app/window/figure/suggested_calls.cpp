#include "app/window/figure/suggested_calls.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/file_names.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QComboBox>
#include <QDialogButtonBox>
#include <QFileInfo>
#include <QHeaderView>
#include <QPushButton>

namespace maqueta::app {
namespace {

constexpr int tickColumn = 0, callerColumn = 1, targetColumn = 2, fileColumn = 3, keyColumn = 4;

} // namespace

SuggestedCalls::SuggestedCalls(const QString& folder,
                               std::shared_ptr<const application::Graph> graph, QWidget* parent)
    : QDialog(parent)
    , graph_(std::move(graph))
    , state_(views::plainLabel("soft", this, true))
    , progress_(new QProgressBar(this))
    , rows_(new QTreeWidget(this)) {
    setWindowTitle(tr("Calls found in %1").arg(views::shownPath(folder)));
    state_->setText(tr("Searching…"));
    progress_->setRange(0, 0);
    rows_->setHeaderLabels({QString(), tr("Caller"), tr("Target"), tr("File and line"), tr("Key")});
    rows_->setRootIsDecorated(false);
    rows_->setTextElideMode(Qt::ElideMiddle);
    rows_->setAccessibleName(windowTitle());

    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    connect(buttons->addButton(tr("Tick all"), QDialogButtonBox::ResetRole), &QPushButton::clicked,
            this, [this] { tickAll(true); });
    connect(buttons->addButton(tr("Tick none"), QDialogButtonBox::ResetRole), &QPushButton::clicked,
            this, [this] { tickAll(false); });
    buttons->addButton(tr("Draw the ticked calls"), QDialogButtonBox::AcceptRole)->setDefault(true);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    views::newColumn(this, {20, 18, 20, 16}, 12, {state_, progress_, {rows_, 1}, buttons});
    resize(1080, 540);

    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns what start() makes.
    jobs_.start(
        [path = QFileInfo(folder).filesystemFilePath(), known = graph_](Job& job) {
            return base::Result<FolderFinds>(searchForCalls(path, *known, job.stopToken()));
        },
        [this](base::Result<FolderFinds> found) {
            progress_->hide();
            found ? showFinds(*std::move(found)) : state_->setText(views::errorText(found.error()));
        });
}

void SuggestedCalls::showFinds(FolderFinds found) {
    calls_ = std::move(found.calls);
    std::erase_if(calls_,
                  [](const auto& call) { return call.outside != application::Outside::No; });
    QStringList said{tr("Text files read: %1.").arg(found.files)};
    said << (calls_.empty()
                 ? tr("None has a Service as a host, apart from the calls that are drawn.")
                 : tr("Callers are guessed from the names of folders. Only the calls are kept, and "
                      "nothing of the files."));
    if (!found.isWhole) said << tr("Not all of the folder was searched. Choose a smaller one.");
    state_->setText(said.join(' '));

    for (application::FoundCall& call : calls_) addRow(call);
    for (const int column : {tickColumn, callerColumn, targetColumn})
        rows_->resizeColumnToContents(column);
    rows_->setColumnWidth(fileColumn, 300);
}

void SuggestedCalls::addRow(application::FoundCall& call) {
    const QString place =
        views::toQString(call.file).section('/', 1) + ':' + QString::number(call.line);
    auto* row = new QTreeWidgetItem(rows_, {QString(), QString(), views::toQString(call.to.name),
                                            place, views::toQString(call.key)});
    row->setCheckState(tickColumn,
                       call.isAddress && !call.from.empty() ? Qt::Checked : Qt::Unchecked);
    row->setFlags(row->flags().setFlag(Qt::ItemIsUserCheckable, !call.from.empty()));
    for (const int column : {fileColumn, keyColumn})
        row->setToolTip(column, views::paragraphAsIs(row->text(column)));

    auto* caller = new QComboBox(rows_);
    caller->setAccessibleName(tr("Caller"));
    caller->setPlaceholderText(tr("Choose…"));
    for (const application::Node& node : graph_->nodes) {
        if (!node.podLabels() || node.id == call.to) continue;
        caller->addItem(views::toQString(node.id.name), int(&node - graph_->nodes.data()));
        if (node.id == call.from) caller->setCurrentIndex(caller->count() - 1);
    }
    rows_->setItemWidget(row, callerColumn, caller);

    connect(caller, &QComboBox::currentIndexChanged, this, [this, caller, row, &call] {
        call.from = graph_->nodes[caller->currentData().toUInt()].id;
        row->setFlags(row->flags() | Qt::ItemIsUserCheckable);
        row->setCheckState(tickColumn, Qt::Checked);
    });
}

void SuggestedCalls::tickAll(bool ticked) {
    for (std::size_t i = 0; i < calls_.size(); ++i)
        rows_->topLevelItem(int(i))->setCheckState(
            tickColumn, ticked && !calls_[i].from.empty() ? Qt::Checked : Qt::Unchecked);
}

std::vector<application::FoundCall> SuggestedCalls::chosen() const {
    std::vector<application::FoundCall> ticked;
    for (std::size_t i = 0; i < calls_.size(); ++i)
        if (rows_->topLevelItem(int(i))->checkState(tickColumn) == Qt::Checked)
            ticked.push_back(calls_[i]);
    return ticked;
}

} // namespace maqueta::app
