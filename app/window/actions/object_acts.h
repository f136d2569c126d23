// Makes new objects, from the palette, from examples and from files.
//
// A drop creates the object at once, and Undo removes it. The Edit panel then opens only in the
// Application view, so that the other views keep their size while the scheduling plays.
#pragma once

#include "app/window/actions/act_feature.h"
#include "app/window/dialogs/import_form.h"

namespace maqueta::app {

class ObjectActs final : public ActFeature {
    Q_OBJECT

public:
    explicit ObjectActs(Workspace& workspace);

    // Makes a new object at once, and joins it to the target where it can. Its pods go to `node`.
    void create(std::string_view kind, const Part& target = {}, const QString& node = {});
    // Offers a Service for a workload or for that of a pod. For any other part it asks for which.
    void askExpose(const Part& part, QPoint at);
    void askFiles();
    void applyFiles(const QStringList& paths, ImportOccasion occasion = ImportOccasion::Apply,
                    const InputOptions& options = {});

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    bool use(const Drop& drop) override;
    bool remove(const Part& part, QPoint at) override;

private:
    void askWorkload(const std::string& kind);
    // Changes to the Application view if the present one does not draw that kind.
    void editInSight(std::string_view kind, const cluster::EditObjects& what);
    void fillKinds(QMenu& menu);
    void applyExample(const QString& name);
    void edit(const cluster::EditObjects& what);
    std::shared_ptr<const application::Graph> graph() const; // Null when there is none.
};

} // namespace maqueta::app
