#include "views/editor/form/links_editor.h"

#include "application/graph_maker.h"
#include "application/wiring/wire.h"
#include "views/canvas/object_ids.h"
#include "views/chrome/widgets.h"
#include "views/editor/fields/forms.h"
#include "views/editor/form/controls.h"
#include "views/editor/form/form.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QMenu>
#include <QToolButton>

#include <algorithm>

namespace maqueta::views::form {
namespace {

using application::EdgeOrigin;
using application::EdgeType;
using application::ObjectId;

QString remarkOn(const application::Edge& edge) {
    if (!edge.refusedBy.empty()) return FormText::tr("not let in");
    if (edge.origin == EdgeOrigin::Environment) return FormText::tr("as environment");
    if (edge.origin == EdgeOrigin::Files) return FormText::tr("as files");
    return sentenceText(edge.found);
}

QString nameSeenFrom(const ObjectId& from, const ObjectId& to) {
    return toQString(to.ns.empty() || to.ns == from.ns ? to.name : to.name + '.' + to.ns);
}

bool endsEdges(const application::Node& node, EdgeType type) {
    if (type == EdgeType::Calls || type == EdgeType::Routes) return node.id.kind == "Service";
    if (type != EdgeType::Uses) return node.as<application::Workload>() != nullptr;
    return node.as<application::Data>() || node.as<application::Claim>() ||
           node.as<application::Volume>();
}

} // namespace

LinksEditor::LinksEditor(const Setting& setting)
    : FieldEditor(setting), add_(setListBody(FormText::tr("+ Add"))) {
    // Other kinds have one selector or reference, so a new edge replaces the old one.
    const EdgeType type = field().edges;
    if (!hasPods(form().context().id) && type != EdgeType::Routes)
        add_->setText(FormText::tr("Choose…"));
    add_->setObjectName(type == EdgeType::Calls ? QStringLiteral("asks") : QStringLiteral("links"));
    add_->setAccessibleName(field().label + ": " + add_->text());
    connect(add_, &QToolButton::clicked, this, &LinksEditor::offerTargets);
}

std::vector<LinksEditor::Link> LinksEditor::linksIn(const application::Graph& graph) const {
    const ObjectId& id = form().context().id;
    std::vector<Link> found;
    for (const application::Edge& edge : graph.edges) {
        if (edge.from != id || edge.type != field().edges) continue;
        const QString port = edge.port > 0 ? ':' + QString::number(edge.port) : QString();
        found.push_back(
            {edge.to, nameSeenFrom(id, edge.to) + port, remarkOn(edge), !edge.refusedBy.empty()});
    }
    return found;
}

// The graph of the previewed object and its possible targets has the edges that would be new.
std::vector<LinksEditor::Link> LinksEditor::previewedLinks(const std::vector<Link>& present) const {
    const Context& context = form().context();
    if (!form().previews({})) return {};
    std::vector<Json> manifests{context.manifest};
    for (const application::Node& node : context.graph->nodes)
        if (node.manifest && endsEdges(node, field().edges)) manifests.push_back(*node.manifest);
    for (const cluster::ObjectEdit& edit : context.preview.edits)
        if (edit.before.is_null() && edit.after != context.manifest)
            manifests.push_back(edit.after);
    std::vector<Link> added = linksIn(*application::graphOf(manifests));
    std::erase_if(added, [&](const Link& link) {
        return std::ranges::any_of(present, [&](const Link& old) { return old.to == link.to; });
    });
    for (Link& link : added) link.previewed = true;
    return added;
}

// A workload has two lists, and each problem stands in one of them.
std::vector<LinksEditor::Trouble> LinksEditor::troubles() const {
    using Kind = application::Problem::Kind;
    const Context& context = form().context();
    std::vector<Trouble> found;
    for (const application::Problem& problem : context.graph->problems) {
        const bool ofCall = problem.kind == Kind::Service || problem.kind == Kind::Port ||
                            problem.kind == Kind::Policy;
        if (problem.object != context.id ||
            (hasPods(context.id) && ofCall != (field().edges == EdgeType::Calls)))
            continue;
        found.push_back({sentenceText(problem.message)});
        if (!problem.remedy) continue;
        found.back().remedy = sentenceText(problem.remedy->label);
        found.back().act = problem.remedy->act;
    }
    return found;
}

void LinksEditor::display(const Json&) {
    std::vector<Link> now = linksIn(*form().context().graph);
    for (const Link& link : previewedLinks(now)) now.push_back(link);
    const std::vector<Trouble> problems = troubles();
    if (now == links_ && problems == troubles_) return;
    links_ = now;
    troubles_ = problems;
    if (isAncestorOf(window()->focusWidget())) add_->setFocus();
    for (QWidget* line : std::exchange(lines_, {})) retire(line);
    for (const Link& link : links_) lines_ << makeLink(link);
    for (const Trouble& trouble : troubles_) lines_ << makeTrouble(trouble);
    for (QWidget* line : lines_) {
        list()->addWidget(line);
        line->show();
    }
}

QWidget* LinksEditor::makeLink(const Link& link) {
    auto* box = new QFrame(body());
    box->setProperty("look", "box");
    box->setProperty("previewed", link.previewed);
    QToolButton* name = formButton(' ' + link.name, "name", box);
    name->setIcon(kindPixmap(link.to.kind, scaled(16)));
    name->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    name->setMinimumWidth(1);
    name->setAccessibleName(field().label + ": " + link.name + ", " + link.remark);
    auto* remark = new ElidedLabel(link.remark, box);
    remark->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    remark->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    remark->setToolTip(shownAsIs(link.remark));
    if (link.wrong) remark->setProperty("look", "wrong");
    QToolButton* cross = formButton("×", "step", box);
    cross->setAccessibleName(FormText::tr("Remove %1").arg(link.name));
    newRow(box, {2, 0, 0, 0}, 2, {name, {remark, 1}, cross});
    connect(name, &QToolButton::clicked, this,
            [this, link] { Q_EMIT form().partWanted(partOf(link.to)); });
    connect(cross, &QToolButton::clicked, this, [this, link] {
        carryOut(application::unwire(*form().context().graph, form().context().id, link.to));
    });
    return box;
}

QWidget* LinksEditor::makeTrouble(const Trouble& trouble) {
    auto* both = new QWidget(body());
    auto* column = newColumn(both, {}, 0, {wrappedLabel(trouble.message, "wrong", both)});
    if (trouble.remedy.isEmpty()) return both;
    QToolButton* remedy = formButton(trouble.remedy, "link", both);
    remedy->setAccessibleDescription(trouble.message);
    remedy->setMinimumWidth(1);
    column->addWidget(remedy);
    connect(remedy, &QToolButton::clicked, this,
            [this, act = trouble.act] { form().ask(act, this); });
    return both;
}

void LinksEditor::offerTargets() {
    using application::Use;
    const auto graph = form().context().graph;
    const ObjectId id = form().context().id;
    QMenu* menu = menuBelow(add_);
    const auto offer = [&](const std::string& kind, const QString& name, const auto& wireFor) {
        const QIcon icon(kindPixmap(kind, scaled(16)));
        const application::Wire plain = wireFor(Use::Environment);
        const auto add = [&](const application::Wire& wire, const QString& how) {
            if (!wire) return;
            menu->addAction(icon, menuAsIs(name + '\t' + how), this,
                            [this, wire] { carryOut(wire); });
        };
        const bool keys = kind == "ConfigMap" || kind == "Secret";
        add(plain, keys ? FormText::tr("as environment") : toQString(kind));
        if (keys) add(wireFor(Use::Files), FormText::tr("as files"));
    };
    for (const application::Node& node : graph->nodes)
        if (endsEdges(node, field().edges))
            offer(node.id.kind, nameSeenFrom(id, node.id),
                  [&](Use use) { return application::wire(*graph, id, node.id, use); });
    if (field().edges == EdgeType::Uses && hasPods(id)) {
        menu->addSeparator();
        for (const std::string kind : {"ConfigMap", "Secret", "PersistentVolumeClaim"})
            offer(kind, FormText::tr("New %1").arg(toQString(kind)),
                  [&](Use use) { return application::wireNew(*graph, kind, id, use); });
    }
    popUp(menu);
}

void LinksEditor::carryOut(const application::Wire& wire) {
    forgive();
    if (!wire) return blame(sentenceText(wire.says));
    form().ask(wire.act, this);
    if (wire.asked == form().context().id) form().focusField(wire.askedField);
}

} // namespace maqueta::views::form
