// A button that names the container whose fields the form shows. Its menu chooses another one, adds
// one, and removes the chosen one.
#pragma once

#include "views/editor/fields/field.h"

#include <QToolButton>

namespace maqueta::views::form {

class ContainerChoice final : public QToolButton {
    Q_OBJECT

public:
    ContainerChoice(const Context& context, QWidget* parent);
    void present();

Q_SIGNALS:
    // A container is named by its path.
    void chosen(const std::string& container);
    void changed(const maqueta::base::Json& manifest, const std::string& container);

private:
    void offer();
    void add();
    void remove();

    const Context& context_;
};

} // namespace maqueta::views::form
