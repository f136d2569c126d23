// A request to open a Service or Ingress in the user's browser.
#pragma once

#include <QString>

namespace maqueta::app {

struct BrowserRequest {
    QString name;      // The name shown in the window.
    QString to;        // The destination, as cluster::readAim() takes it.
    int port = 0;      // 0 means a Service's first port.
    QString path = {}; // The browser opens this page first.

    QString key() const { return to + ':' + QString::number(port); }
};

} // namespace maqueta::app
