// A person wants to see this Service or Ingress in their browser.
#pragma once

#include <QString>

namespace maqueta::app {

struct BrowserWish {
    QString name;      // The window calls it so.
    QString to;        // It is written as cluster::readAim() takes it.
    int port = 0;      // 0 means a Service's first port.
    QString path = {}; // The browser opens this page first.

    QString key() const { return to + ':' + QString::number(port); }
};

} // namespace maqueta::app
