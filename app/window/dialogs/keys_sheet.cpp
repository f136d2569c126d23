#include "app/window/dialogs/keys_sheet.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QVBoxLayout>

namespace maqueta::app {

KeysSheet::KeysSheet(QWidget* parent) : QDialog(parent) {
    const std::pair<QString, QString> keys[] = {
        {tr("Space"), tr("play, pause")},
        {"← →", tr("one beat back, forward")},
        {tr("Shift+← →"), tr("one event back, forward")},
        {"[ ]", tr("slower, faster")},
        {tr("Home, End"), tr("the beginning, the newest moment")},
        {tr("Tab, Enter"), tr("walk through the parts, open one")},
        {tr("Menu"), tr("what can be done with it")},
        {tr("Delete"), tr("delete it; on a fault: heal it")},
        {tr("Ctrl + arrows"), tr("move the selected cards")},
        {tr("Ctrl+A, drag"), tr("select all machines, some of them")},
        {tr("Ctrl+C, Ctrl+Shift+C"), tr("copy what is selected, the picture")},
        {tr("Alt"), tr("no snapping while a card is dragged")},
        {tr("Shift"), tr("pin the pod that is dropped to that node")},
        {tr("Wheel"), tr("zoom")},
        {tr("Space + drag, middle drag"), tr("move the picture")},
        {"Ctrl+0, Ctrl+1", tr("fit, actual size")},
        {tr("Ctrl+Z, Ctrl+Shift+Z"), tr("undo, redo")},
        {"Ctrl+N, Ctrl+O, Ctrl+S", tr("new, open, save")},
        {"Ctrl+Alt+S, Ctrl+Alt+O", tr("save a snapshot as a file, load one")},
        {"Ctrl+E, Ctrl+K", tr("export, find any action")},
        {tr("Ctrl+I, Ctrl+Shift+E, Ctrl+`"), tr("inspector, events, terminal")},
        {tr("Ctrl+Shift+Q"), tr("scheduling queue")},
        {tr("F6, Shift+F6"), tr("next panel, previous panel")},
        {tr("Ctrl+Shift+U"), tr("undo the rollout of the selected pod's Deployment")},
        {tr("← →, Tab and S, O, Enter"),
         tr("while a cut is drawn: its line, sides, one way, apply")},
        {tr("F2, Ctrl+,"), tr("rename the branch, preferences")},
        {tr("F11, Page Up, Page Down"), tr("present, step by beats; Escape ends")},
    };
    // In two columns, so that a small screen shows all of them.
    constexpr std::size_t rows = (std::size(keys) + 1) / 2;
    QString text = QStringLiteral("<table cellpadding=\"4\">");
    for (std::size_t row = 0; row < rows; ++row) {
        text += QStringLiteral("<tr>");
        for (std::size_t i = row; i < std::size(keys); i += rows)
            text += QStringLiteral("<td style=\"white-space:nowrap\"><b>%1</b></td>"
                                   "<td style=\"white-space:nowrap\">%2&nbsp;&nbsp;</td>")
                        .arg(keys[i].first.toHtmlEscaped(), keys[i].second.toHtmlEscaped());
        text += QStringLiteral("</tr>");
    }
    // Not a message box: those are never wider than a part of the screen, and cut what is.
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("keys"));
    setWindowTitle(tr("Keys"));
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(20, 16, 20, 16);
    layout->addWidget(new QLabel(text + QStringLiteral("</table>"), this));
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    layout->addWidget(buttons);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::close);
}

} // namespace maqueta::app
