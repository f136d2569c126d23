// The Edit page shows the selected object as a form and as YAML, and asks for what a person
// changes.
#pragma once

#include "cluster/acts/edit_objects.h"
#include "views/editor/edit_answer.h"
#include "views/inspector/facts.h"
#include "views/style/theme.h"

#include <QWidget>

#include <memory>

namespace maqueta::application {
struct Graph;
}
namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::views {

class EditorPanel : public QWidget {
    Q_OBJECT

public:
    explicit EditorPanel(QWidget* parent = nullptr);

    // Empty facts say that nothing is selected. They may come many times a second.
    void setFacts(const Facts& facts);
    // Either may be null.
    void setCluster(std::shared_ptr<const cluster::Picture> picture,
                    std::shared_ptr<const application::Graph> graph);
    // Shows what an arrow would write. An act without edits ends the preview.
    void setPreview(const cluster::EditObjects& act);
    // Answers to what others have asked for are passed over.
    void showAnswer(const EditAnswer& answer);
    // The field at this JSON pointer gets the focus as soon as the object is shown with it. An
    // empty pointer names the first field.
    void focusField(const ObjectReference& object, const QString& pointer);
    void setTheme(Theme theme);

Q_SIGNALS:
    void editWanted(const maqueta::cluster::EditObjects& act);
    void partWanted(const maqueta::views::Part& part);
    void beatWanted(quint64 seq);
    void closeWanted();
};

} // namespace maqueta::views
