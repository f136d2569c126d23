#include "app/window/containers/file_copier.h"

#include "views/style/trace_words.h"

#include <QMessageBox>
#include <QPushButton>

namespace maqueta::app {
namespace {

QString firstFewOf(const QStringList& paths) {
    constexpr qsizetype few = 3;
    return paths.mid(0, few).join(", ") + (paths.size() > few ? QStringLiteral(", …") : QString());
}

} // namespace

FileCopier::FileCopier(ContainerService& service, QWidget* page)
    : QObject(page), service_(service), page_(page) {
    connect(&service, &ContainerService::copied, this, &FileCopier::takeResult);
}

void FileCopier::copy(const QString& shell, const QStringList& paths) {
    Q_EMIT told(tr("Copying…"));
    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns what start() makes.
    jobs_.start([paths](Job& job) { return readRealFiles(paths, *job.cancelled()); },
                [this, shell](base::Result<RealFiles> read) {
                    if (!read)
                        return Q_EMIT told(
                            tr("Nothing was copied: %1").arg(views::errorText(read.error())));
                    copies_.push_back({shell, *std::move(read)});
                    if (copies_.size() == 1) sendFirst();
                });
}

void FileCopier::sendFirst() {
    const Copy& first = copies_.front();
    service_.copyToShell(first.shell, first.real.files, first.existing);
}

void FileCopier::takeResult(const QString& shell, const CopyResult& result) {
    if (copies_.empty() || copies_.front().shell != shell) return;
    if (copies_.front().existing == Existing::Ask && !result.differing.isEmpty())
        return askAbout(result.differing);
    finishFirst(result.refusal.isEmpty() ? summaryOf(result) : result.refusal);
}

void FileCopier::askAbout(const QStringList& differing) {
    auto* box =
        new QMessageBox(QMessageBox::Question, tr("Maqueta"), {}, QMessageBox::Cancel, page_);
    box->setAttribute(Qt::WA_DeleteOnClose);
    box->setTextFormat(Qt::PlainText);
    box->setText(tr("Files that are there already, with other contents (%1): %2")
                     .arg(QString::number(differing.size()), firstFewOf(differing)));
    QPushButton* keep = box->addButton(tr("&Keep them"), QMessageBox::AcceptRole);
    const QPushButton* replace = box->addButton(tr("&Replace them"), QMessageBox::DestructiveRole);
    box->setDefaultButton(keep);

    connect(box, &QDialog::finished, this, [this, box, keep, replace] {
        const QAbstractButton* answer = box->clickedButton();
        if (answer != keep && answer != replace) return finishFirst(tr("Nothing was written."));
        copies_.front().existing = answer == keep ? Existing::Keep : Existing::Replace;
        sendFirst();
    });
    box->open();
}

QString FileCopier::summaryOf(const CopyResult& result) const {
    const RealFiles& real = copies_.front().real;
    QStringList sentences{
        tr("Files copied to %1: %2.").arg(result.folder, QString::number(result.written))};
    if (const auto same = std::ssize(real.files) - result.written; same > 0)
        sentences << tr("There already: %1.").arg(same);
    if (!real.leftOut.isEmpty())
        sentences << tr("Left out as pictures, links, hidden folders or too large (%1): %2")
                         .arg(QString::number(real.leftOut.size()), firstFewOf(real.leftOut));
    if (!result.remark.isEmpty()) sentences.prepend(result.remark);
    return sentences.join(' ');
}

void FileCopier::finishFirst(const QString& text) {
    Q_EMIT told(text);
    copies_.pop_front();
    if (!copies_.empty()) sendFirst();
}

} // namespace maqueta::app
