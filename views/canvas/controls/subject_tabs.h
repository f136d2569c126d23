// The subjects of the board as tabs above the canvas: what is in front, and how the others are in
// one line. A tab that has news gets a coloured outline; nothing changes by itself.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/layout.h"
#include "views/style/theme.h"

#include <QAbstractButton>
#include <QStringList>
#include <QWidget>

#include <array>

namespace maqueta::views {

class SubjectTab final : public QAbstractButton {
    Q_OBJECT

public:
    SubjectTab(int key, QWidget* parent);
    void setState(const QString& name, const QString& says, bool news,
                  const QStringList& brief = {});
    void setLook(Theme theme, double enlarged);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    int key_;
    QString says_;
    QStringList brief_;
    bool news_ = false;
    Theme theme_ = Theme::Light;
    double enlarged_ = 1;
};

class SubjectTabs final : public QWidget {
    Q_OBJECT

public:
    explicit SubjectTabs(QWidget* parent = nullptr);
    void setPicture(const cluster::Picture& picture, const application::Graph* graph = nullptr);
    void setSubject(cluster::Subject subject);
    void setTheme(Theme theme);
    void setPresenting(bool presenting);

Q_SIGNALS:
    void chosen(maqueta::cluster::Subject subject);

protected:
    void changeEvent(QEvent* event) override;

private:
    void settle();

    std::array<SubjectTab*, 4> tabs_;
    cluster::Subject subject_ = cluster::Subject::ControlPlane;
    Theme theme_ = Theme::Light;
    bool presenting_ = false;
};

} // namespace maqueta::views
