#include "views/editor/form/container_choice.h"

#include "views/editor/fields/forms.h"
#include "views/editor/form/controls.h"
#include "views/style/as_is.h"

#include <QMenu>

namespace maqueta::views::form {
namespace {

// Returns the paths of all containers, with those that run first at the end.
std::vector<std::string> containersOf(const Context& context) {
    std::vector<std::string> paths;
    for (const char* member : {"/spec/containers", "/spec/initContainers"}) {
        const std::string list = podPath(context.id) + member;
        const Json& all = valueAt(context.manifest, list);
        for (std::size_t i = 0; all.is_array() && i < all.size(); ++i)
            paths.push_back(list + '/' + std::to_string(i));
    }
    return paths;
}

} // namespace

ContainerChoice::ContainerChoice(const Context& context, QWidget* parent)
    : QToolButton(parent), context_(context) {
    setObjectName("containers");
    setProperty("look", "name");
    setFocusPolicy(Qt::StrongFocus); // A click applies what is typed.
    connect(this, &QToolButton::clicked, this, &ContainerChoice::offer);
}

void ContainerChoice::present() {
    const QString name = textAt(context_.manifest, context_.container + "/name");
    const std::size_t count = containersOf(context_).size();
    setAccessibleName(count > 1 ? tr("Container %1, one of %2").arg(name, QString::number(count))
                                : tr("Container %1").arg(name));
    setText(menuAsIs(accessibleName()) + " ▾");
}

void ContainerChoice::offer() {
    QMenu* choices = menuBelow(this);
    const std::string first = podPath(context_.id) + "/spec/initContainers";
    for (const std::string& path : containersOf(context_)) {
        const QString name = menuAsIs(textAt(context_.manifest, path + "/name"));
        QAction* entry =
            choices->addAction(liesIn(path, first) ? name + '\t' + tr("runs first") : name, this,
                               [this, path] { Q_EMIT chosen(path); });
        entry->setCheckable(true);
        entry->setChecked(path == context_.container);
    }
    if (!choices->isEmpty()) {
        choices->addSeparator();
        choices->addAction(tr("Add a container"), this, &ContainerChoice::add);
        const Json& main = valueAt(context_.manifest, podPath(context_.id) + "/spec/containers");
        choices->addAction(tr("Remove this container"), this, &ContainerChoice::remove)
            ->setEnabled(liesIn(context_.container, first) || main.size() > 1);
    }
    popUp(choices);
}

// The new container runs an image that only waits, so that the pods stay ready.
void ContainerChoice::add() {
    QStringList taken;
    for (const std::string& path : containersOf(context_))
        taken << textAt(context_.manifest, path + "/name");
    QString name = QStringLiteral("sidecar");
    for (int n = 2; taken.contains(name); ++n) name = QStringLiteral("sidecar-%1").arg(n);
    const std::string list = podPath(context_.id) + "/spec/containers";
    Json after = context_.manifest, all = valueAt(after, list);
    if (!all.is_array()) return;
    all.push_back({{"name", name.toStdString()}, {"image", "registry.k8s.io/pause:3.10"}});
    writeAt(after, list, all);
    Q_EMIT changed(after, list + '/' + std::to_string(all.size() - 1));
}

void ContainerChoice::remove() {
    const std::size_t slash = context_.container.rfind('/');
    const std::string list = context_.container.substr(0, slash);
    Json after = context_.manifest, all = valueAt(after, list);
    if (!all.is_array() || !canWriteAt(after, context_.container)) return;
    all.erase(std::stoul(context_.container.substr(slash + 1)));
    writeAt(after, list, all.empty() ? Json() : all);
    Q_EMIT changed(after, podPath(context_.id) + "/spec/containers/0");
}

} // namespace maqueta::views::form
