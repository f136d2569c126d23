// The form shows the pages of one object, and turns each change of a field into one act. Until the
// API has answered it shows the object as it will be, so that the next change builds on that.
//
// When the API refuses to change an immutable field, a link offers to recreate the object. Doing
// that at once would cost the user pods without explanation. Only Headless recreates its Service at
// once, because the API would silently keep the old address.
#pragma once

#include "views/chrome/message_bar.h"
#include "views/editor/edit_answer.h"
#include "views/editor/fields/field.h"

#include <QPointer>
#include <QWidget>

#include <deque>
#include <functional>

class QLabel;
class QStackedWidget;

namespace maqueta::views::form {

class ContainerChoice;
class FieldEditor;

class Form : public QWidget {
    Q_OBJECT

public:
    explicit Form(QWidget* parent = nullptr);
    ~Form() override;

    // What is typed for the object before is applied first.
    void setObject(const Facts& facts);
    void setCluster(std::shared_ptr<const cluster::Picture> picture,
                    std::shared_ptr<const application::Graph> graph);
    void leave(); // Applies what is typed.
    void setSchedulers(const QStringList& names) { context_.schedulers = names; }
    void setPreview(const cluster::EditObjects& act);
    // Takes the answer to the oldest editWanted() that has had none.
    void showAnswer(const EditAnswer& answer);

    QStringList titles() const;
    int page() const { return page_; }
    void showPage(int index);
    // An empty pointer names the first field. A field of a row exists only with its row.
    bool hasField(const std::string& pointer) const { return pageOf(pointer) >= 0; }
    void focusField(const std::string& pointer);

    // For the editors.
    const Context& context() const { return context_; }
    bool isPresenting() const { return presenting_; }
    // Returns whether the preview changes the value at this path.
    bool previews(const std::string& path) const;
    void ask(const cluster::Intervention& act, FieldEditor* origin);
    // Removes the messages of all fields that no longer hold what was refused.
    void forgiveSettled();
    void reveal(QWidget* widget);

Q_SIGNALS:
    void editWanted(const maqueta::cluster::EditObjects& act);
    // An action that is not an API request.
    void actWanted(const maqueta::cluster::Intervention& act);
    void partWanted(const maqueta::views::Part& part);
    void yamlWanted();
    void pagesChanged(); // There are other titles, or another page is shown.

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    struct Sent {
        application::ObjectId id;
        cluster::EditObjects act;
        QPointer<FieldEditor> origin;
    };

    const Json& expected() const;
    void restyle();
    void rebuild();
    QWidget* buildPage(const Page& page);
    void present();
    void write(FieldEditor* editor, const Json& value);
    void choose(const std::string& container);
    void showRefusal(const Sent& sent, const EditAnswer& answer);
    int pageOf(const std::string& pointer) const;
    FieldEditor* editorAt(const std::string& pointer) const;
    void showOwner();
    void showHelp(const QWidget* focused);

    Context context_;
    Json stored_; // The manifest in the cluster.
    bool presenting_ = false;
    std::vector<Page> pages_;
    int page_ = 0;
    std::vector<FieldEditor*> editors_; // The outermost editors of the built pages.
    std::deque<Sent> sent_;

    MessageBar* owner_;
    MessageBar* refusal_;
    Part ownerPart_;
    std::function<void()> replaceObject_; // Offered by a refusal.
    QStackedWidget* stack_;
    ContainerChoice* containers_;
    QLabel* help_;
};

// Returns the object of a part. That of a machine is its Node.
ObjectReference objectOf(const Part& part);
// Returns what the act makes of the object, or null when it does not write it.
const Json& resultFor(const application::ObjectId& id, const cluster::EditObjects& act);
// Returns whether the act creates, changes or deletes the object.
bool touches(const cluster::EditObjects& act, const application::ObjectId& id);

} // namespace maqueta::views::form
