// What the window's dialogs and forms share.
#pragma once

#include "views/chrome/widgets.h"

#include <QDialog>
#include <QDialogButtonBox>
#include <QLineEdit>

namespace maqueta::app {

// Names the dialog, has it deleted when it closes, and returns its layout.
QBoxLayout* setUpDialog(QDialog* dialog, const char* name, int spacing,
                        QMargins margins = {20, 18, 20, 16});
// The size is scaled with the text, and leaves room for the frame on a small screen.
void resizeDialog(QDialog* dialog, int width, int height);
QDialogButtonBox* closeButton(QDialog* dialog, bool byEnter = true);
QLineEdit* searchField(const QString& prompt, QDialog* dialog);

// Returns whether the person has pressed the button `answer`. Cancel is the default.
bool confirmLoss(QWidget* parent, const QString& title, const QString& question,
                 const QString& answer, const QString& details = {});

// Appends what a program has printed, and keeps as much of the end as a dialog can show.
QString lastMessages(const QString& before, const std::string& piece);

struct SaveRequest {
    QString title;
    QString filter;
    QString suffix; // Added to a name that has none.
    QString name;
    QString folder = {};
};
// These two return an empty path when the person cancels.
QString askSavePath(QWidget* parent, const SaveRequest& request);
QString askFolder(QWidget* parent, const QString& title, const QString& start = {});

} // namespace maqueta::app
