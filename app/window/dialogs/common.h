// What the window's dialogs and forms share.
#pragma once

#include <QBoxLayout>
#include <QDialog>
#include <QDialogButtonBox>
#include <QLabel>

namespace maqueta::app {

// Names the dialog, has it deleted when it closes, and returns its layout.
QVBoxLayout* setUpDialog(QDialog* dialog, const char* name, int spacing,
                         QMargins margins = {20, 18, 20, 16});
QDialogButtonBox* closeButton(QDialog* dialog);
// A label that wraps its text. `style` is its name in the style sheet.
QLabel* paragraphLabel(QWidget* parent, const char* style = "", const QString& text = {},
                       Qt::TextFormat format = Qt::AutoText);

// Returns whether the person has pressed the button `answer`. Cancel is the default.
bool confirmLoss(QWidget* parent, const QString& title, const QString& question,
                 const QString& answer, const QString& details = {});

struct SaveRequest {
    QString title;
    QString filter;
    QString suffix; // It is added to a name that has none.
    QString name;
    QString folder = {};
};
// Returns an empty path when the person cancels.
QString askSavePath(QWidget* parent, const SaveRequest& request);

} // namespace maqueta::app
