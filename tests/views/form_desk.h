// The desk has an Edit page in a window, and the model's registry behind it in place of a cluster.
// A test decides when the API answers.
#pragma once

#include "acts/edit_summary.h"
#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/defaulting/without_defaults.h"
#include "api/patching/changes.h"
#include "api/registry/registry.h"
#include "application/editing/new_object.h"
#include "application/graph_maker.h"
#include "kubectl/kubectl_apply.h"
#include "manifest/as_manifest.h"
#include "manifest/manifest.h"
#include "test_program.h"
#include "views/canvas/object_ids.h"
#include "views/editor/editor_panel.h"
#include "views/editor/form/field_editor.h"

#include <QLabel>
#include <QLineEdit>
#include <QTabBar>
#include <QTest>
#include <QToolButton>

namespace maqueta::tests {

class FormDesk {
public:
    using Json = base::Json;
    using Id = application::ObjectId;

    FormDesk() {
        QObject::connect(&panel, &views::EditorPanel::editWanted,
                         [this](const cluster::EditObjects& act) { asked.push_back(act); });
        panel.resize(1190, 600);
        panel.show();
        panel.activateWindow();
        (void)QTest::qWaitForWindowActive(&panel, waitMs);
    }

    // Makes what the palette makes, and selects it.
    Id drop(std::string_view kind) {
        const cluster::EditObjects act = application::newObject(kind, {}, *graph());
        carryOut(act);
        select(idOf(act.edits.front().after));
        return selected_;
    }
    void select(const Id& id) {
        selected_ = id;
        panel.setCluster(nullptr, graph());
        panel.setFacts(factsOf(id, manifest(id)));
    }
    static views::Facts factsOf(const Id& id, const Json& manifest) {
        views::Facts facts;
        facts.part = views::partOf(id);
        facts.manifest = std::make_shared<const Json>(manifest);
        return facts;
    }
    // Somebody else changes the selected object, as kubectl or undo does.
    void changeElsewhere(const std::string& pointer, Json value) {
        Json after = manifest();
        views::form::writeAt(after, pointer, std::move(value));
        QVERIFY(carryOut({{{manifest(), after}}}).ok);
        select(selected_);
    }
    // Answers all that was asked, and returns the last refusal.
    QString answer() {
        QString refusal;
        for (const cluster::EditObjects& act : std::exchange(asked, {})) {
            const views::EditAnswer said = carryOut(act);
            select(selected_);
            panel.showAnswer(said);
            if (!said.ok) refusal = said.message;
        }
        return refusal;
    }

    bool has(const Id& id) const { return objects_.contains(id); }
    Json manifest(const Id& id) const { return manifest::asManifest(*objects_.at(id)); }
    Json manifest() const { return manifest(selected_); }
    QString at(const std::string& pointer) const {
        return QString::fromStdString(views::form::valueAt(manifest(), pointer).dump());
    }

    QTabBar& tabs() const { return *panel.findChild<QTabBar*>("editTabs"); }
    void open(const QString& title) const {
        for (int i = 0; i < tabs().count(); ++i)
            if (tabs().tabText(i) == title) tabs().setCurrentIndex(i);
    }
    template <class Input = QLineEdit>
    Input* input(const std::string& name) const {
        for (Input* each : panel.findChildren<Input*>(QString::fromStdString(name)))
            if (each->isVisible()) return each;
        return nullptr;
    }
    QAbstractButton* button(const QString& words) const {
        for (QAbstractButton* each : panel.findChildren<QAbstractButton*>())
            if (each->isVisible() && (each->text() == words || each->accessibleName() == words))
                return each;
        return nullptr;
    }
    void press(const QString& words) const {
        QVERIFY2(button(words), qPrintable(words));
        button(words)->click();
    }
    static void type(QWidget* input, const QString& text) {
        QVERIFY(input);
        input->setFocus();
        QTest::keyClick(input, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(input, Qt::Key_Backspace);
        QTest::keyClicks(input, text);
    }
    static void enter(QWidget* input, const QString& text) {
        QVERIFY(input);
        type(input, text);
        QTest::keyClick(input, Qt::Key_Return);
    }
    // Returns the complaints and refusals that a person sees in or below a widget.
    static QString messagesIn(const QWidget* widget) {
        QStringList all;
        for (const QLabel* label : widget->findChildren<QLabel*>())
            if (label->isVisible() &&
                (label->property("look") == "wrong" || label->parent()->objectName() == "refusal"))
                all << label->text();
        return all.join('\n');
    }

    std::shared_ptr<const application::Graph> graph() const {
        std::vector<Json> manifests;
        for (const auto& each : objects_) manifests.push_back(manifest(each.first));
        return application::graphOf(manifests);
    }

    std::vector<cluster::EditObjects> asked;
    views::EditorPanel panel;

private:
    static Id idOf(const Json& manifest) {
        const cluster::EditedObject object = cluster::objectOf(manifest);
        return {object.kind, object.ns, object.name, object.group};
    }

    api::Outcome write(const Id& id, const cluster::ObjectEdit& edit) {
        const api::Kind kind = api::findKindByWord(id.kind);
        api::RequestContext context;
        context.rng = &rng_;
        context.ns = id.ns;
        // The terminal notes what was asked for. Only by that is a pod's fixed node told from the
        // scheduler's choice.
        if (edit.before.is_null())
            return api::prepareCreate(context, kind,
                                      kind == api::Kind::Pod ? cluster::withLastApplied(edit.after)
                                                             : edit.after);
        context.name = id.name;
        const api::ObjectRef& old = objects_.at(id);
        const Json bare = api::withoutDefaults(kind, api::encode(*old, 1), nullptr);
        const Json body = api::withChanges(kind, bare, edit.before, edit.after);
        return api::prepareUpdate(context, {old, 1}, body, api::Subresource::None);
    }

    views::EditAnswer carryOut(const cluster::EditObjects& act) {
        const auto before = objects_;
        views::EditAnswer said{.ok = true};
        for (const cluster::ObjectEdit& edit : act.edits) {
            const Id id = idOf(edit.after.is_null() ? edit.before : edit.after);
            said.object = views::partOf(id).object;
            if (edit.after.is_null()) {
                objects_.erase(id);
                continue;
            }
            const api::Outcome outcome = write(id, edit);
            if (outcome) {
                objects_[id] = outcome.object();
                continue;
            }
            objects_ = before;
            said.ok = false;
            said.message = QString::fromStdString(outcome.failure().message.str());
            using namespace api::codec;
            for (const Json& cause : api::codec::at(valueOf(outcome.failure().details), "causes"))
                said.causes.append({QString::fromStdString(
                                        manifest::pointerOfField(textAt(cause, "field").view())),
                                    QString::fromStdString(textAt(cause, "message").str())});
            break;
        }
        return said;
    }

    std::map<Id, api::ObjectRef> objects_;
    Id selected_;
    sim::Rng rng_{1};
};

} // namespace maqueta::tests
