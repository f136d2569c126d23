// The tick that puts the simulation into a picture. While the simulation has text that the person
// brought, the tick begins empty, says what would go in, and is never remembered.
#pragma once

#include "views/export/picture_options.h"

#include <QWidget>

class QCheckBox;
class QLabel;

namespace maqueta::app {

class EmbedChoice final : public QWidget {
    Q_OBJECT

public:
    explicit EmbedChoice(QWidget* parent);

    // What the person usually wants of a simulation that has none of their text.
    void setUsual(bool embeds);
    bool usual() const { return usual_; }
    void setHasOwnText(bool hasOwnText);

    views::Embedding embedding() const;

private:
    void reset();

    QCheckBox* tick_;
    QLabel* contents_;
    bool usual_ = true;
    bool hasOwnText_ = false;
};

} // namespace maqueta::app
