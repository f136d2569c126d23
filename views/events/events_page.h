// Lists the events of one part, newest first. Each time is a link that moves the cursor.
#pragma once

#include "views/inspector/facts.h"

#include <QTextBrowser>

namespace maqueta::views {

class EventsPage : public QTextBrowser {
    Q_OBJECT

public:
    explicit EventsPage(QWidget* parent = nullptr);
    void show(const Facts& facts);

Q_SIGNALS:
    void beatWanted(quint64 seq);

private:
};

} // namespace maqueta::views
