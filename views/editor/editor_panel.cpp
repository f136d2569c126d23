#include "views/editor/editor_panel.h"

namespace maqueta::views {

EditorPanel::EditorPanel(QWidget* parent) : QWidget(parent) {}
void EditorPanel::setFacts(const Facts&) {}
void EditorPanel::setCluster(std::shared_ptr<const cluster::Picture>,
                             std::shared_ptr<const application::Graph>) {}
void EditorPanel::setPreview(const cluster::EditObjects&) {}
void EditorPanel::showAnswer(const EditAnswer&) {}
void EditorPanel::focusField(const ObjectReference&, const QString&) {}
void EditorPanel::setTheme(Theme) {}

} // namespace maqueta::views
