#include "views/canvas/figure/box_commands.h"

#include "application/figure/corrections.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QInputDialog>
#include <QKeyEvent>
#include <QMenu>

#include <algorithm>

namespace maqueta::views {
namespace {

using application::SideFile;

constexpr qsizetype longestBoxName = 80;

} // namespace

std::vector<diagram::Unit> BoxCommands::chosen() const {
    const QVector<Part> parts = selectionOr(view().current());
    std::vector<diagram::Unit> boxes = scene().board()->units;
    std::erase_if(boxes, [&](const diagram::Unit& box) {
        const auto means = [&](const Part& part) {
            return part == partOf(box.id) || idOf(part.object).text() == box.group;
        };
        return box.id.empty() || std::ranges::none_of(parts, means);
    });
    return boxes;
}

void BoxCommands::hide() {
    edits_.correct([&](SideFile& side) {
        for (const diagram::Unit& box : chosen()) {
            side.hidden.insert(box.id.text());
            releaseBox(box, side.layout);
        }
    });
}

void BoxCommands::askForGroup() {
    QStringList known{QString()};
    for (const auto& [box, group] : edits_.sideFile().groups) known << toQString(group);
    known.removeDuplicates();

    const QString name =
        QInputDialog::getItem(&view(), tr("Group"), tr("Name of the group:"), known).simplified();
    if (!name.isEmpty()) setGroup(name.left(longestBoxName).toStdString());
}

void BoxCommands::setGroup(const std::string& group) {
    edits_.correct([&](SideFile& side) {
        for (const diagram::Unit& box : chosen()) {
            std::erase_if(side.groups, [&](const auto& member) {
                return application::isCalled(box.id, member.first);
            });
            if (!group.empty()) side.groups[box.id.text()] = group;
            side.layout.frames.erase(box.group);
        }
    });
}

void BoxCommands::setRole(application::Role role) {
    edits_.correct([&](SideFile& side) {
        for (const diagram::Unit& box : chosen()) side.roles[box.id.text()] = role;
    });
}

void BoxCommands::addExternal(std::optional<QPointF> place, const application::ObjectId& caller) {
    const QString name =
        QInputDialog::getText(&view(), tr("Outside the cluster"), tr("Name of the new box:"))
            .simplified();
    if (name.isEmpty()) return;

    const application::ObjectId id =
        application::externalId(name.left(longestBoxName).toStdString());
    edits_.correct([&](SideFile& side) {
        side.externals.insert(id.name);
        side.hidden.erase(id.text());
        if (!caller.empty()) application::drawCall(caller, id, side);
        if (place && !side.layout.empty())
            side.layout.boxes.insert(
                {id.text(), {std::round(place->x()), std::round(place->y()), 0, 0}});
    });
}

bool BoxCommands::doubleClick(const QMouseEvent& event) {
    if (view().partAt(event.pos())) return false;
    addExternal(view().mapToScene(event.pos()));
    return true;
}

bool BoxCommands::key(const QKeyEvent& event) {
    if (event.matches(QKeySequence::SelectAll)) {
        view().select(scene().partsIn(scene().extent()));
        return true;
    }
    if (chosen().empty()) return false;

    const bool groups = event.key() == Qt::Key_G && event.modifiers() & Qt::ControlModifier;
    const bool deletes = commandKeyOf(event) == Qt::Key_Delete;
    const bool ungroups = groups ? event.modifiers().testFlag(Qt::ShiftModifier)
                                 : deletes && view().current().object.kind == "Group";
    if (ungroups)
        setGroup({});
    else if (groups)
        askForGroup();
    else if (deletes)
        hide();
    return groups || deletes;
}

void BoxCommands::addRoles(QMenu& menu) {
    using enum application::Role;
    const std::pair<application::Role, QString> roles[] = {{Workload, tr("A program")},
                                                           {Store, tr("A store")},
                                                           {Queue, tr("A queue")},
                                                           {Entry, tr("An entry")},
                                                           {Person, tr("A person")}};
    for (const auto& [role, name] : roles)
        menu.addAction(name, this, [this, given = role] { setRole(given); });
}

void BoxCommands::fillMenu(QMenu& menu, const Part& part) {
    if (!part)
        menu.addAction(tr("Add something outside the cluster…"), this,
                       [this, at = view().mapToScene(view().mapFromGlobal(QCursor::pos()))] {
                           addExternal(at);
                       });
    if (part.kind == Part::Kind::Edge && edits_.unwire(part))
        menu.addAction(tr("Confirm this call"), this,
                       [this, part] { edits_.send(edits_.rename(part, *edits_.nameOf(part))); });
    const std::vector<diagram::Unit> boxes = chosen();
    if (!part || boxes.empty()) return;

    if (boxes.size() == 1)
        menu.addAction(tr("Call something outside the cluster…"), this,
                       [this, id = boxes.front().id] { addExternal({}, id); });
    addRoles(*menu.addMenu(tr("Draw as")));
    menu.addAction(tr("Group…") + "\tCtrl+G", this, &BoxCommands::askForGroup);
    const auto isGrouped = [](const diagram::Unit& box) { return !box.group.empty(); };
    if (!edits_.sideFile().groups.empty() && std::ranges::any_of(boxes, isGrouped))
        menu.addAction(tr("Ungroup"), this, [this] { setGroup({}); });
    menu.addAction(tr("Hide") + '\t' +
                       QKeySequence(Qt::Key_Delete).toString(QKeySequence::NativeText),
                   this, &BoxCommands::hide);
}

} // namespace maqueta::views
