#include "app/window/dialogs/cluster_boxes.h"

#include "app/import/context.h"
#include "app/window/dialogs/common.h"
#include "document/origin.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/trace_words.h"

#include <QFileDialog>
#include <QListWidget>
#include <QPushButton>
#include <QTextBrowser>

namespace maqueta::app {
namespace {

constexpr int clusterBoxWidth = 560;

QBoxLayout* clusterBoxLayout(QDialog* box, const char* name) {
    box->setWindowTitle(ClusterChooser::tr("Import a real cluster"));
    box->setMinimumWidth(views::scaled(clusterBoxWidth));
    return setUpDialog(box, name, 6);
}

QLabel* addClusterWords(QBoxLayout* layout, const QString& text, const char* look) {
    QLabel* label = views::wrappingLabel(look, text);
    layout->addWidget(label);
    return label;
}

} // namespace

ClusterChooser::ClusterChooser(QWidget* parent)
    : QDialog(parent), contexts_(views::newNamed<QListWidget>("contexts")) {
    QBoxLayout* all = clusterBoxLayout(this, "clusterChooser");
    addClusterWords(all, tr("From a dump"), "sideTitle");
    addClusterWords(all,
                    tr("It may be what “kubectl get” or “kubectl cluster-info dump” printed with "
                       "--all-namespaces, a must-gather, a support bundle, or a snapshot of etcd."),
                    "soft");
    auto* file = new QPushButton(tr("Choose &files…"));
    auto* folder = new QPushButton(tr("Choose a f&older…"));
    all->addLayout(views::newRow({file, folder, views::Stretch{}}));
    all->addSpacing(14);
    addClusterWords(all, tr("From a context of your kubeconfig"), "sideTitle");
    addClusterWords(all, tr("Your own kubectl reads it with “get”, and never asks for Secrets."),
                    "soft");
    contexts_->setAccessibleName(tr("From a context of your kubeconfig"));
    contexts_->setFixedHeight(views::scaled(120));
    contexts_->hide();
    all->addWidget(contexts_);
    whyNone_ = addClusterWords(all, tr("Looking for contexts…"), "");
    all->addSpacing(14);
    addClusterWords(all,
                    tr("Maqueta works on a copy: nothing reaches your cluster. The values of "
                       "Secrets are dropped as they are read."),
                    "soft");
    auto* cancel = new QPushButton(tr("Cancel"));
    auto* read = new QPushButton(tr("&Read the context"));
    read->setEnabled(false);
    all->addLayout(views::newRow({views::Stretch{}, cancel, read}));
    connect(file, &QPushButton::clicked, this,
            [this] { choosePaths(QFileDialog::getOpenFileNames(this, windowTitle())); });
    connect(folder, &QPushButton::clicked, this,
            [this] { choosePaths({askFolder(this, windowTitle())}); });
    connect(contexts_, &QListWidget::currentRowChanged, read, [read](int row) {
        read->setEnabled(row >= 0);
        read->setDefault(row >= 0);
    });
    connect(contexts_, &QListWidget::itemDoubleClicked, this, &ClusterChooser::chooseContext);
    connect(read, &QPushButton::clicked, this, &ClusterChooser::chooseContext);
    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
}

void ClusterChooser::setContexts(const base::Result<std::vector<std::string>>& contexts) {
    const bool any = contexts && !contexts->empty();
    whyNone_->setText(contexts ? tr("Your kubeconfig has no context.")
                               : views::errorText(contexts.error()));
    whyNone_->setVisible(!any);
    contexts_->setVisible(any);
    if (any)
        for (const std::string& name : *contexts) {
            auto* item = new QListWidgetItem(QString::fromStdString(name), contexts_);
            item->setToolTip(views::paragraphAsIs(QString::fromStdString(contextCommand(name))
                                                      .replace(u',', QStringLiteral(",\u200b"))));
        }
    adjustSize();
}

void ClusterChooser::choosePaths(const QStringList& paths) {
    if (paths.value(0).isEmpty()) return;
    accept();
    Q_EMIT pathsChosen(paths);
}

void ClusterChooser::chooseContext() {
    accept();
    Q_EMIT contextChosen(contexts_->currentItem()->text());
}

QString countsOf(const document::Origin& origin) {
    const auto counted = [](qint64 count, const QString& one, const QString& many) {
        return count == 1 ? one : many.arg(count);
    };
    return QStringList{
        counted(origin.nodes, ClusterChooser::tr("1 node"), ClusterChooser::tr("%L1 nodes")),
        counted(origin.pods, ClusterChooser::tr("1 pod"), ClusterChooser::tr("%L1 pods")),
        counted(origin.workloads, ClusterChooser::tr("1 workload"),
                ClusterChooser::tr("%L1 workloads"))}
        .join(" · ");
}

void showOrigin(const document::Origin& origin, QWidget* parent) {
    auto* box = new QDialog(parent);
    QBoxLayout* all = clusterBoxLayout(box, "origin");
    addClusterWords(all, QString::fromStdString(origin.source), "sideTitle");
    QString found = countsOf(origin);
    if (!origin.version.empty()) found += " · Kubernetes " + QString::fromStdString(origin.version);
    addClusterWords(all, found, "soft");
    QString html;
    const auto list = [&](const QString& heading, const std::vector<base::Sentence>& sentences) {
        if (sentences.empty()) return;
        html += QStringLiteral("<p style=\"margin:12px 0 4px 0\"><b>%1</b></p>").arg(heading);
        for (const base::Sentence& sentence : sentences)
            html += QStringLiteral("<p style=\"margin:4px 0 4px 14px\">%1</p>")
                        .arg(views::sentenceText(sentence).toHtmlEscaped());
    };
    list(ClusterChooser::tr("Assumed"), origin.assumed);
    list(ClusterChooser::tr("Not modelled"), origin.notModelled);
    list(ClusterChooser::tr("Left out of the copy"), origin.skipped);
    auto* page = new QTextBrowser;
    page->setAccessibleName(ClusterChooser::tr("What the import found"));
    page->setFrameShape(QFrame::NoFrame);
    page->document()->setDocumentMargin(0);
    page->document()->setTextWidth(box->minimumWidth() - 44);
    page->setHtml(html);
    all->addSpacing(8);
    all->addWidget(page, 1);
    auto* close = new QPushButton(ClusterChooser::tr("Show the cluster"));
    close->setDefault(true);
    QObject::connect(close, &QPushButton::clicked, box, &QDialog::accept);
    all->addWidget(close, 0, Qt::AlignRight);
    const int lines = std::clamp(int(page->document()->size().height()) + 16, 80, 420);
    box->resize(box->minimumWidth(), box->sizeHint().height() - page->sizeHint().height() + lines);
    box->open();
    close->setFocus();
}

} // namespace maqueta::app
