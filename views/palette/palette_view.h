// The palette shows what can be dragged onto the cluster: eight entries at first, and all of them
// behind "More…", with their names or as a strip of icons. A click arms an item for the next click
// on the canvas; a double click or Enter uses it on what is selected.
#pragma once

#include "lessons/lesson.h"

#include <QLineEdit>
#include <QListWidget>
#include <QSet>
#include <QToolButton>
#include <QWidget>

namespace maqueta::views {

struct PaletteEntry;
struct PaletteGroup;

class PaletteList final : public QListWidget {
    Q_OBJECT

public:
    explicit PaletteList(QWidget* parent) : QListWidget(parent) {}
    void setReducedMotion(bool reduced) { reducedMotion_ = reduced; }

protected:
    QStringList mimeTypes() const override;
    QMimeData* mimeData(const QList<QListWidgetItem*>& items) const override;
    void startDrag(Qt::DropActions actions) override;
    void mousePressEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void focusInEvent(QFocusEvent* event) override;

private:
    // What is dragged; where a heading was pressed, not what is current.
    QPersistentModelIndex pressed_;
    bool reducedMotion_ = false;
};

class PaletteView : public QWidget {
    Q_OBJECT

public:
    explicit PaletteView(QWidget* parent = nullptr);

    // In an exercise it offers only what these tools allow.
    void setTools(const std::optional<lessons::Tools>& tools);
    void setBuilding(bool building);     // An application is built from the whole list.
    void setFolded(bool folded);         // The short list shows only its headings, until a click.
    void offerControlPlane(bool offers); // also in the short list
    void addCard(QWidget* card);         // It stands at the bottom while the names are shown.
    void outline(const QString& item);
    void setOpen(bool open);
    bool isOpen() const { return open_; }
    // The picture needs the room, so an open palette shows its icons alone for the while.
    void setCramped(bool cramped);
    static constexpr int stripWidth = 56;
    int wantedWidth() const { return open_ ? namesWidth_ : stripWidth; }
    void setReducedMotion(bool reduced) { list_->setReducedMotion(reduced); }
    // The item that the next click on the canvas places; empty = none.
    QString armed() const { return armed_; }
    void disarm();
    void arm(const QString& item);
    // Brings an item into sight, and returns its place in the viewport.
    QRect reveal(const QString& item);
    QWidget* viewport() const { return list_->viewport(); }

Q_SIGNALS:
    void armedChanged(const QString& item);
    void used(const QString& item);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    bool showsNames() const { return open_ && !yields_; }
    void showAll(bool all);
    void fill();
    void addRow(const PaletteEntry& entry, int group);
    void addHeading(const PaletteGroup& group, int index);
    void arrangeRows();
    void toggleGroup(const QListWidgetItem& heading);

    QLineEdit* filter_;
    PaletteList* list_;
    QToolButton* more_;
    QToolButton* unfold_;
    QWidget* cards_;
    bool all_ = false;
    bool building_ = false;
    bool folded_ = false;
    QString outlined_;
    std::optional<lessons::Tools> tools_;
    bool offersControlPlane_ = false;
    bool cramped_ = false;
    bool yields_ = false;
    int namesWidth_ = 0;
    bool open_ = true;
    QSet<int> unfolded_; // These are indices into paletteGroups().
    int foldedRows_ = 1; // The list has so many rows while its groups are folded.
    QString armed_;
};

} // namespace maqueta::views
