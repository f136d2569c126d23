// The one owner of what a person has typed and not yet entered. Every editor adds itself here, and
// saving, leaving and the recovery copy ask nobody else.
//
// What cannot be entered goes into the document as it is, and returns to its editor when that
// opens. No editor may drop a changed text because time has jumped.
#pragma once

#include "app/session/session.h"
#include "document/typed_text.h"

namespace maqueta::app {

class TypedInput : public QObject {
public:
    // Each function may be empty.
    struct Editor {
        // Enters what is typed, as Enter would. Returns whether there was anything.
        std::function<bool()> enter = {};
        std::function<document::TypedTexts()> texts = {};
        // Drops its texts, and takes those of the list that are of its kind.
        std::function<void(const document::TypedTexts&)> setTexts = {};
    };

    explicit TypedInput(Session& session);

    void add(Editor editor) { editors_.push_back(std::move(editor)); }
    // Both return whether they have changed the document.
    bool enter();
    bool keep(); // Disturbs nobody who is typing.

private:
    document::TypedTexts collect() const;
    void show(const document::TypedTexts& texts);

    Session& session_;
    std::vector<Editor> editors_;
    document::TypedTexts kept_; // What the document has.
};

} // namespace maqueta::app
