// The YAML editor shows one object as text, and follows it for as long as nothing is typed. What a
// person types is a draft of that object: it stays until it is applied or discarded, whatever the
// object does and whatever is selected meanwhile. A field that the schema
// lacks gets a remark, and is still sent.
#pragma once

#include "application/object_id.h"
#include "document/typed_text.h"
#include "views/editor/edit_answer.h"
#include "views/editor/yaml/yaml_draft.h"

#include <QTimer>
#include <QWidget>

#include <deque>
#include <map>
#include <memory>

class QLabel;
class QToolButton;

namespace maqueta::views {

class YamlTextEdit;

class YamlEditor : public QWidget {
    Q_OBJECT

public:
    explicit YamlEditor(QWidget* parent = nullptr);

    // The manifest is null when there is no such object. `source` is the text of the file that an
    // unchanged object came from. A call that brings no news costs one comparison.
    void setObject(const ObjectReference& object, std::shared_ptr<const base::Json> manifest,
                   const QString& source = {});
    // Shows what the object would become, unless something is typed. Null ends it.
    void setPreview(std::shared_ptr<const base::Json> after);
    // Takes the answer to the oldest editWanted() that has had none.
    void showAnswer(const EditAnswer& answer);

    void offerMarks(bool offers); // While a lesson is recorded.

    QString text() const;
    bool isTyped() const { return drafts_.contains(id_); }
    // The drafts of all objects, but for those on their way to the API.
    document::TypedTexts typedTexts() const;
    void setTypedTexts(const document::TypedTexts& texts);

public Q_SLOTS:
    void apply();
    void discard();

Q_SIGNALS:
    void editWanted(const maqueta::cluster::EditObjects& act);
    // The JSON pointers are those of the selected lines.
    void marksWanted(const maqueta::application::ObjectId& object,
                     const std::vector<std::string>& pointers);

private:
    struct Sent {
        application::ObjectId id;
        QString text;
        YamlVerdict verdict;
    };

    void retranslate();
    void showObject(bool reveal);
    void showDraft();
    void takeTyping();
    void check();
    void showRemarks(const QVector<YamlRemark>& remarks, bool reveal);
    void showState();
    void markLines();
    bool isAwaited() const;

    application::ObjectId id_;
    std::shared_ptr<const base::Json> manifest_;
    std::shared_ptr<const base::Json> preview_;
    QString source_;
    QString written_;    // The manifest as the program writes it.
    QString shown_;      // The editor's text before any typing.
    QVector<int> added_; // The last change added these lines of `written_`.
    int topBeforePreview_ = 0;
    std::map<application::ObjectId, YamlDraft> drafts_;
    std::deque<Sent> sent_;
    bool offersMarks_ = false;
    QTimer pause_; // Delays the check after a key.

    QLabel* hint_;
    QToolButton* mark_;
    QToolButton* discard_;
    QToolButton* apply_;
    YamlTextEdit* edit_;
    QLabel* message_;
};

} // namespace maqueta::views
