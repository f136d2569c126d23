// The Edit page shows the selected object as a form and as YAML, and asks for what a person
// changes.
#pragma once

#include "acts/edit_objects.h"
#include "views/editor/edit_answer.h"
#include "views/inspector/facts.h"

#include <QWidget>

#include <deque>
#include <memory>
#include <optional>

class QLabel;
class QStackedWidget;
class QTabBar;
class QToolButton;

namespace maqueta::application {
struct Graph;
}
namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::views {

namespace form {
class Form;
}
class YamlEditor;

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
    void focusYaml();
    // Applies what is typed in the form or the YAML editor. Returns whether an edit awaits its
    // answer.
    bool applyTyped();
    YamlEditor& yaml() const { return *yaml_; }
    // The field "Scheduler" suggests these names.
    void setSchedulers(const QStringList& names);

Q_SIGNALS:
    void editWanted(const maqueta::cluster::EditObjects& act);
    // An action that is not an API request.
    void actWanted(const maqueta::cluster::Intervention& act);
    void partWanted(const maqueta::views::Part& part);
    void closeWanted();

protected:
    bool event(QEvent* event) override;
    bool focusNextPrevChild(bool next) override;

private:
    struct Asked {
        cluster::EditObjects act;
        bool byYaml = false;
    };
    struct WantedField {
        ObjectReference object;
        QString pointer;
    };

    void compose();
    void connectEditors();
    void showHead();
    void showTabs();
    void showContent();
    void tryFocus();

    Facts facts_;
    std::optional<Facts> unshown_; // Facts that arrived while the panel was closed.
    bool onYamlTab_ = false;
    std::deque<Asked> asked_; // Edits that await an answer.
    std::optional<WantedField> wanted_;

    QWidget* left_;
    QLabel* glyph_;
    QLabel* title_;
    QLabel* subtitle_;
    QTabBar* tabs_;
    QToolButton* close_;
    QStackedWidget* pages_;
    QLabel* nothing_;
    form::Form* form_;
    QWidget* right_;
    YamlEditor* yaml_;
};

} // namespace maqueta::views
