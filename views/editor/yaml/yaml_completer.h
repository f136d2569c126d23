// The completer is the list that opens at the caret of the YAML editor. It lists what
// yamlCompletions() finds, and writes what a person chooses.
#pragma once

#include "views/editor/yaml/yaml_completion.h"

#include <QCompleter>

class QKeyEvent;
class QStandardItemModel;
class QTreeView;

namespace maqueta::views {

class YamlTextEdit;

class YamlCompleter : public QCompleter {
    Q_OBJECT

public:
    explicit YamlCompleter(YamlTextEdit& edit);

    // Unless it was `asked` for, the list opens only for a word that is begun and not finished.
    void offer(bool asked);
    void close();
    bool isOpen() const;
    // Returns true for the keys that choose from the open list, or close it.
    bool takesKey(const QKeyEvent& key) const;

private:
    void write(const QModelIndex& chosen);

    YamlTextEdit& edit_;
    QStandardItemModel* rows_;
    QTreeView* list_;
    YamlCaret caret_;
    QVector<YamlCompletion> offered_;
};

} // namespace maqueta::views
