#include "app/window/dialogs/embed_choice.h"

#include "views/chrome/widgets.h"

#include <QCheckBox>
#include <QLabel>
#include <QVBoxLayout>

namespace maqueta::app {

EmbedChoice::EmbedChoice(QWidget* parent)
    : QWidget(parent)
    , tick_(new QCheckBox(tr("Embed the simulation"), this))
    , contents_(views::wrappingLabel("soft",
                                     tr("If you tick this, whoever gets the file can read all your "
                                        "manifests, Secrets, notes, typed lines and files."),
                                     this)) {
    auto* column = views::newColumn(this, {}, 2);
    column->addWidget(tick_);
    column->addWidget(contents_);

    connect(tick_, &QCheckBox::toggled, this, [this](bool embeds) {
        if (!hasOwnText_) usual_ = embeds;
    });
    reset();
}

void EmbedChoice::setUsual(bool embeds) {
    usual_ = embeds;
    reset();
}

void EmbedChoice::setHasOwnText(bool hasOwnText) {
    if (std::exchange(hasOwnText_, hasOwnText) != hasOwnText) reset();
}

views::Embedding EmbedChoice::embedding() const {
    if (!tick_->isChecked()) return views::Embedding::Never;
    return hasOwnText_ ? views::Embedding::Always : views::Embedding::UnlessOwnText;
}

void EmbedChoice::reset() {
    tick_->setChecked(usual_ && !hasOwnText_);
    tick_->setAccessibleDescription(hasOwnText_ ? contents_->text() : QString());
    contents_->setVisible(hasOwnText_);
}

} // namespace maqueta::app
