// The person's shell starts with their own settings, and with kubectl's completion on top of them.
// bash, zsh and fish get the completion. Any other shell starts as it is.
#pragma once

#include <QDir>
#include <QProcessEnvironment>
#include <QStringList>

namespace maqueta::app {

// Returns the command line. It writes start-up files into the folder, which must outlive the start,
// and adds to the environment what the shell needs to find them.
QStringList shellCommand(const QString& shell, const QDir& folder,
                         QProcessEnvironment& environment);

} // namespace maqueta::app
