// Shows the facts of the Overview as one text, so that it can be copied and read aloud. Widgets
// would lose the focus, because facts change several times a second. Signs are pictures in that
// text, and the boxes of containers are painted behind it. It is as high as what it holds, and
// scrolls together with the chips.
#pragma once

#include "views/inspector/facts.h"

#include <QTextBrowser>

namespace maqueta::views {

// Inserts invisible break points into long names, because Qt never breaks inside a word.
QString breakable(const QString& text);

class FactPage : public QTextBrowser {
    Q_OBJECT

public:
    // The upper half has what is wrong, the inside and the table. The lower one has the rest.
    enum class Half : quint8 { Upper, Lower };

    explicit FactPage(QWidget* parent = nullptr);
    void show(const Facts& facts, Half half);

Q_SIGNALS:
    void partWanted(const maqueta::views::Part& part);

protected:
    QVariant loadResource(int type, const QUrl& name) override;
    QMimeData* createMimeDataFromSelection() const override;
    void paintEvent(QPaintEvent* event) override;
    void changeEvent(QEvent* event) override;

private:
    void write();

    Facts facts_;
    Half half_ = Half::Upper;
    QString html_;
    QVector<Part> links_;
    QVector<bool> alarms_; // For each box, whether it shows a problem.
};

} // namespace maqueta::views
