#include "app/window/files/typed_input.h"

namespace maqueta::app {

TypedInput::TypedInput(Session& session) : session_(session) {
    connect(&session, &Session::opened, this, [this] {
        show({});
        session_.ask([](Player& player) { return player.editor().document().typedTexts; }, this,
                     [this](const document::TypedTexts& texts) {
                         if (!texts.empty()) show(texts);
                     });
    });
}

bool TypedInput::enter() {
    bool entered = false;
    for (const Editor& editor : editors_)
        if (editor.enter && editor.enter()) entered = true;
    return keep() || entered;
}

bool TypedInput::keep() {
    document::TypedTexts texts = collect();
    if (texts == kept_) return false;

    kept_ = std::move(texts);
    session_.change(&DocumentEditor::setTypedTexts, kept_);
    return true;
}

document::TypedTexts TypedInput::collect() const {
    document::TypedTexts all;
    for (const Editor& editor : editors_)
        if (editor.texts) std::ranges::move(editor.texts(), std::back_inserter(all));
    return all;
}

void TypedInput::show(const document::TypedTexts& texts) {
    for (const Editor& editor : editors_)
        if (editor.setTexts) editor.setTexts(texts);
    kept_ = collect();
}

} // namespace maqueta::app
