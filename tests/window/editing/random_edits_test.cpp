// Random edits with undo and redo end in no crash, and form, YAML and board always agree.
// MAQUETA_SEED chooses other edits, and MAQUETA_EDITS wanted of them.
#include "window/window_stage.h"

#include "application/editing/expose.h"
#include "application/editing/new_object.h"
#include "application/editing/rename.h"
#include "application/wiring/wire.h"
#include "diagram/application/board.h"
#include "manifest/original_text.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/object_ids.h"
#include "views/chrome/dock.h"
#include "views/editor/editor_panel.h"
#include "views/editor/form/field_editor.h"
#include "views/editor/yaml/yaml_editor.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRandomGenerator>
#include <QTabBar>

using namespace maqueta;
using application::ObjectId;
using base::Json;

class RandomEditsTest : public QObject {
    Q_OBJECT

    using FieldEditor = views::form::FieldEditor;
    static constexpr int allEdits = 2000;
    static constexpr int editsOfOneSeed = 400;
    static constexpr int editsOfOneCluster = 100;
    static constexpr int editsOfOnePainting = 20;
    static constexpr std::size_t mostObjects = 12;

    tests::WindowStage stage_;
    QRandomGenerator chance_;
    std::shared_ptr<const application::Graph> graph_;
    ObjectId selected_;
    std::map<std::string, int> done_; // So many edits of each way have left a step to undo.
    int fieldsCompared_ = 0;

    app::Session& session() const { return stage_.session(); }
    views::EditorPanel* panel() const { return stage_.window().findChild<views::EditorPanel*>(); }
    views::YamlEditor* yaml() const { return panel()->findChild<views::YamlEditor*>(); }
    const auto& anyOf(const auto& list) {
        return *std::next(std::begin(list), chance_.bounded(int(std::size(list))));
    }
    std::size_t stepsDone() const {
        const auto moment = session().latest();
        return std::size_t(std::ranges::count(moment->edits, false, &app::EditInfo::undone));
    }
    std::string manifests() const {
        std::string all;
        for (const application::Node& node : graph_->nodes)
            if (node.manifest && !node.generated) all += node.manifest->dump() + '\n';
        return all;
    }

    // An empty edit is answered behind all that came before it, and waits for no frame. The window
    // may send more when it hears of the first one.
    void catchUp() {
        for (int round = 0; round < 2; ++round) {
            QEventLoop loop;
            connect(&session(), &app::Session::editAnswered, &loop,
                    [&](const views::EditAnswer& a) {
                        if (a.object.kind.isEmpty()) loop.quit();
                    });
            QTimer::singleShot(tests::waitMs, &loop, [&] { loop.exit(1); });
            session().edit({});
            QCOMPARE(loop.exec(), 0);
        }
        graph_ = session().latest()->frame.application;
    }
    void openCluster() {
        session().openNew(cluster::makeTopology(1, 2));
        // The film is made four of its seconds ahead after each edit, and a slow one costs little.
        session().setSpeed(diagram::Pacing::Clock, 0.1);
        session().seek(sim::Time{sim::seconds(15).ns});
        session().pause();
        catchUp();
        cluster::ApplyObjects file{.objects = {}, .title = "file"};
        for (const char* kind : {"Deployment", "Service", "ConfigMap"}) {
            file.objects.push_back(application::newObject(kind, {}, *graph_).edits.front().after);
            file.texts.push_back("# A comment\n" + manifest::writeYaml(file.objects.back()));
        }
        session().act(file);
        session().seek(session().latest()->frame.picture->now + sim::seconds(5));
        session().pause();
        catchUp();
    }
    void select(const ObjectId& id) {
        selected_ = id;
        stage_.canvas()->select({views::partOf(id)});
        catchUp();
        if (!panel()->isVisible()) stage_.window().findChild<views::Dock*>()->open(panel());
    }
    void turnPage() {
        auto* tabs = panel()->findChild<QTabBar*>("editTabs");
        // The last two tabs are Why? and Events.
        if (tabs->count() > 2) tabs->setCurrentIndex(chance_.bounded(tabs->count() - 2));
    }
    QList<FieldEditor*> shownFields() const {
        QList<FieldEditor*> fields = panel()->findChildren<FieldEditor*>();
        fields.removeIf([](const FieldEditor* field) { return !field->isVisible(); });
        return fields;
    }

    // --- the ways to edit

    void typeInForm() {
        static constexpr const char* words[] = {
            "",     "0",       "1",   "2",  "3",    "-1",       "web", "db",         "100m",
            "64Mi", "nginx:2", "a=b", "/x", "A b!", "<b>x</b>", "50%", "99999999999"};
        if (chance_.bounded(4) == 0) turnPage();
        const QList<FieldEditor*> fields = shownFields();
        if (fields.isEmpty()) return;
        const QPointer<QWidget> input = anyOf(fields)->input();
        if (!input || !input->isVisible() || !input->isEnabled()) return;
        input->setFocus();
        if (auto* choice = qobject_cast<QComboBox*>(input))
            return choice->setCurrentIndex(chance_.bounded(std::max(1, choice->count())));
        if (auto* tick = qobject_cast<QCheckBox*>(input)) return tick->click();
        if (!qobject_cast<QLineEdit*>(input) && !qobject_cast<QPlainTextEdit*>(input)) return;
        QTest::keyClick(input, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClick(input, Qt::Key_Delete);
        QTest::keyClicks(input, anyOf(words));
        QTest::keyClick(input, Qt::Key_Return);
    }
    void typeInYaml() {
        static const Json values = Json::parse(
            R"([null, null, null, 0, 2, 3, -1, "x", "web", "yes", "1Gi",
                true, 1.5, [], {}, [{}], {"a": "b"}])");
        const auto read = manifest::parseYaml(yaml()->text().toStdString(), {});
        if (!read || read->empty()) return;
        Json object = read->front().json;
        Json* place = &object;
        for (int depth = 0; place->is_structured() && !place->empty(); ++depth) {
            if (depth > 0 && chance_.bounded(8) == 0) break;
            // The last member is most often the spec.
            const int last = int(place->size()) - 1;
            place = &*std::next(place->begin(), depth == 0 ? std::min(last, chance_.bounded(12))
                                                           : chance_.bounded(last + 1));
        }
        // Most changes by chance are refused, and a label is more often taken.
        if (chance_.bounded(3) == 0) place = &object["metadata"]["labels"]["tier"];
        *place = place->is_string() && chance_.bounded(2) == 0 ? Json("other") : anyOf(values);
        auto* text = yaml()->findChild<QPlainTextEdit*>();
        text->setFocus();
        text->selectAll();
        text->insertPlainText(QString::fromStdString(manifest::writeManifest(object)));
        QTest::keyClick(text, Qt::Key_Return, Qt::ControlModifier);
    }
    cluster::EditObjects anyArrow() {
        for (int tries = 0; tries < 20; ++tries) {
            const auto use = application::Use(chance_.bounded(2));
            const ObjectId& from = anyOf(graph_->nodes).id;
            if (auto wire = application::wire(*graph_, from, anyOf(graph_->nodes).id, use))
                return wire.act;
        }
        return {};
    }
    cluster::EditObjects actOnBoard(const std::string& way) {
        const application::Node& node = *graph_->find(selected_);
        const auto orNone = [](const auto& act) { return act ? *act : cluster::EditObjects{}; };
        if (way == "arrow") return anyArrow();
        if (way == "expose") return orNone(application::expose(*graph_, selected_));
        if (way == "rename")
            return orNone(application::rename(*graph_, selected_,
                                              anyOf(std::array{"a", "b", "web", "db", "X"})));
        if (way == "drop")
            return application::wireNew(*graph_, std::string(anyOf(application::newKinds)),
                                        selected_)
                .act;
        if (way == "delete" && node.manifest) return {{{.before = *node.manifest}}};
        if (way == "cut" && !graph_->edges.empty()) {
            const application::Edge& edge = anyOf(graph_->edges);
            return application::unwire(*graph_, edge.from, edge.to).act;
        }
        if (way != "remedy" || graph_->problems.empty()) return {};
        const auto& remedy = anyOf(graph_->problems).remedy;
        return remedy ? remedy->act : cluster::EditObjects{};
    }
    void edit(const std::string& way) {
        if (way == "form") return typeInForm();
        if (way == "yaml") return typeInYaml();
        const cluster::EditObjects act =
            way == "create" ? application::newObject(anyOf(application::newKinds), {}, *graph_)
                            : actOnBoard(way);
        if (!act.edits.empty()) Q_EMIT stage_.canvas()->editWanted(act);
    }
    // What was refused stays in sight until the person gives it up. A refused row stays here, and
    // is not compared.
    void giveUpRefused() {
        yaml()->discard();
        for (FieldEditor* field : shownFields())
            if (field->hasUnappliedInput() && field->field().editor != views::form::Editor::Rows)
                field->takeBack();
    }

    // --- what must agree

    void compareBoard() {
        const diagram::Board* board =
            static_cast<views::CanvasScene*>(stage_.canvas()->scene())->board();
        QVERIFY(board && stage_.canvas()->currentFrame().application == graph_);
        using enum diagram::Element::Form;
        for (const application::Node& node : graph_->nodes)
            QVERIFY2(node.generated ||
                         std::ranges::count(board->elements, node.id, &diagram::Element::id) > 0,
                     node.id.text().c_str());
        for (const diagram::Element& element : board->elements)
            if (element.form == Card || element.form == Sign || element.form == Sheet)
                QVERIFY2(graph_->find(element.id), element.id.text().c_str());
    }
    void compareYaml(const Json& truth) {
        const std::string text = yaml()->text().toStdString();
        const auto read = manifest::parseYaml(text, {});
        QVERIFY2(read && read->size() == 1, text.c_str());
        const Json& shown = read->front().json;
        const bool original = !manifest::Original{&shown, text}.textOf(truth, {}).empty();
        if (!original)
            QCOMPARE(QString::fromStdString(shown.dump()), QString::fromStdString(truth.dump()));
    }
    void compareForm(const Json& truth) {
        views::form::Context context;
        context.id = selected_, context.manifest = truth, context.graph = graph_;
        for (FieldEditor* field : shownFields()) {
            const auto* line = qobject_cast<QLineEdit*>(field->input());
            const Json& value = views::form::valueAt(truth, field->pointer());
            if (field->outermost() != field && field->outermost()->hasUnappliedInput()) continue;
            // A cell may show a part of a value that its list has taken apart.
            if (!line || field->pointer().empty() ||
                (value.is_null() && field->outermost() != field))
                continue;
            const Json shown = field->field().lens.show(value, context);
            if (!shown.is_string()) continue;
            const QString at = QString::fromStdString(field->pointer() + ": ");
            QCOMPARE(at + line->text(), at + QString::fromStdString(shown.get<std::string>()));
            ++fieldsCompared_;
        }
    }
    void compareAll() {
        catchUp();
        giveUpRefused();
        compareBoard();
        const views::Part current = stage_.canvas()->current();
        selected_ = views::idOf(current.object);
        const application::Node* node = graph_->find(selected_);
        if (!node || !node->manifest) return;
        compareYaml(*node->manifest);
        compareForm(*node->manifest);
    }

    void undoAndRedo(const std::string& before) {
        const std::string after = manifests();
        session().undo();
        compareAll();
        QCOMPARE(QString::fromStdString(manifests()), QString::fromStdString(before));
        if (chance_.bounded(3) == 0) return; // The next edit starts a branch.
        session().redo();
        compareAll();
        QCOMPARE(QString::fromStdString(manifests()), QString::fromStdString(after));
    }
    void oneEdit() {
        std::string way = anyOf(std::array{"form", "form", "form", "form", "form", "yaml", "yaml",
                                           "yaml", "create", "create", "drop", "arrow", "arrow",
                                           "cut", "remedy", "expose", "rename", "delete"});
        if (graph_->nodes.size() > mostObjects) way = "delete";
        if (graph_->nodes.empty()) way = "create";
        if (!graph_->nodes.empty() && (!graph_->find(selected_) || chance_.bounded(8) == 0))
            select(anyOf(graph_->nodes).id);
        const std::string before = manifests();
        const std::size_t steps = stepsDone();
        edit(way);
        compareAll();
        QVERIFY2(stepsDone() <= steps + 1, way.c_str());
        if (stepsDone() == steps) QCOMPARE(manifests(), before);
        if (QTest::currentTestFailed()) return qInfo("the way was: %s", way.c_str());
        if (stepsDone() == steps) return;
        ++done_[way];
        switch (chance_.bounded(20)) {
        case 0: session().undoTo(steps - std::min<std::size_t>(steps, chance_.bounded(4U))); break;
        case 1: session().seek(session().latest()->frame.picture->now + sim::seconds(3)); break;
        case 2:
        case 3:
        case 4: return undoAndRedo(before);
        default: return;
        }
        compareAll();
    }

private Q_SLOTS:
    void formYamlAndBoardAlwaysAgree_data() {
        QTest::addColumn<int>("seed");
        QTest::addColumn<int>("edits");
        int seed = qEnvironmentVariableIsSet("MAQUETA_SEED")
                       ? qEnvironmentVariableIntValue("MAQUETA_SEED")
                       : 1;
        const int wanted = qEnvironmentVariableIntValue("MAQUETA_EDITS");
        for (int left = wanted > 0 ? wanted : tests::quickOrLong(editsOfOneSeed / 2, allEdits);
             left > 0; left -= editsOfOneSeed, ++seed)
            QTest::addRow("seed%d", seed) << seed << std::min(left, editsOfOneSeed);
    }
    void formYamlAndBoardAlwaysAgree() {
        QFETCH(const int, seed);
        QFETCH(const int, edits);
        done_.clear();
        fieldsCompared_ = 0;
        selected_ = {};
        qInfo("seed %d, %d edits", seed, edits);
        chance_.seed(quint32(seed));
        stage_.open({.size = {1600, 900}}); // Form and YAML stand side by side.
        stage_.key(Qt::Key_4);
        for (int i = 0; i < edits; ++i) {
            if (i % editsOfOneCluster == 0) openCluster();
            stage_.window().setUpdatesEnabled(i % editsOfOnePainting == 0);
            oneEdit();
            if (QTest::currentTestFailed())
                return qInfo("edit %d, of %s, after: %s", i, selected_.text().c_str(),
                             qPrintable(session().latest()->undoText));
        }
        for (const auto& [way, count] : done_) qInfo("%s: %d", way.c_str(), count);
        for (const char* way : {"form", "yaml", "arrow", "create", "delete"})
            QVERIFY2(done_[way] > edits / 100, way);
        QVERIFY(fieldsCompared_ > edits / 2);
    }
    void cleanup() { stage_.close(); }
};

MAQUETA_TEST(RandomEditsTest)
#include "random_edits_test.moc"
