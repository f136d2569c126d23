// This button stands beside the timeline while a port leads a browser into the cluster. Its menu
// opens, copies and closes each of them.
#pragma once

#include "app/session/session.h"

#include "app/session/clients/browser_wish.h"

#include <QToolButton>
#include <QUrl>

namespace maqueta::app {

class BrowserButton : public QToolButton {
    Q_OBJECT

public:
    BrowserButton(Session& session, QWidget* parent);

    void closePorts();

Q_SIGNALS:
    void told(const QString& what);

protected:
    void changeEvent(QEvent* event) override;

private:
    struct Port {
        BrowserWish wish;
        QUrl address;
    };
    void opened(const BrowserWish& wish, int number);
    void closePort(const BrowserWish& wish);
    void fillMenu();
    void showPorts();

    Session& session_;
    QMap<QString, Port> ports_;
};

} // namespace maqueta::app
