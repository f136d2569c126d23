#include "app/window/dialogs/keys_sheet.h"

#include "app/window/dialogs/common.h"

#include <algorithm>

namespace maqueta::app {

KeysSheet::KeysSheet(const ActionRegistry& registry, QWidget* parent) : QDialog(parent) {
    // Short columns let a small screen show every key. A menu goes whole into the first that has
    // room.
    constexpr qsizetype maxRows = 29;
    const std::vector<ActionRegistry::KeyHelp> lines = registry.keyHelp();
    std::vector<QStringList> columns;
    std::size_t column = 0;
    for (std::size_t i = 0; i < lines.size(); ++i) {
        const auto& [menu, keys, does] = lines[i];
        if (i == 0 || menu != lines[i - 1].menu) {
            const auto count = std::ranges::count(lines, menu, &ActionRegistry::KeyHelp::menu);
            column = 0;
            while (column < columns.size() && columns[column].size() + 1 + count > maxRows)
                ++column;
            if (column == columns.size()) columns.emplace_back();
            columns[column] << QStringLiteral("<td colspan=2><big><b>%1</b></big></td>")
                                   .arg(menu.isEmpty() ? tr("Diagram and timeline") : menu);
        }
        columns[column] << QStringLiteral("<td><b>%1</b>&nbsp;</td><td>%2&nbsp;</td>")
                               .arg(keys.toHtmlEscaped(), does.toHtmlEscaped());
    }
    QString text = QStringLiteral("<table style=\"white-space:nowrap\"><tr>");
    for (const QStringList& rows : columns)
        text += "<td><table cellpadding=2><tr>" + rows.join("</tr><tr>") + "</tr></table></td>";
    // Not a message box: those are never wider than a part of the screen, and cut what is.
    setWindowTitle(tr("Keys"));
    QBoxLayout* layout = setUpDialog(this, "keys", views::usualSpacing, {14, 16, 14, 16});
    layout->addWidget(new QLabel(text + "</tr></table>", this));
    layout->addWidget(closeButton(this));
}

} // namespace maqueta::app
