#include "views/chrome/dock_access.h"

#include "views/chrome/dock.h"

#include <QAccessibleWidget>

namespace maqueta::views {
namespace {

class DockTabAccess final : public QAccessibleInterface, public QAccessibleActionInterface {
public:
    DockTabAccess(QTabBar* bar, int index) : bar_(bar), index_(index) {}

    bool isValid() const override { return index_ < bar_->count(); }
    QObject* object() const override { return nullptr; }
    QAccessibleInterface* parent() const override {
        return QAccessible::queryAccessibleInterface(bar_);
    }
    int childCount() const override { return 0; }
    QAccessibleInterface* child(int) const override { return nullptr; }
    QAccessibleInterface* childAt(int, int) const override { return nullptr; }
    int indexOfChild(const QAccessibleInterface*) const override { return -1; }
    QAccessible::Role role() const override { return QAccessible::PageTab; }
    QString text(QAccessible::Text what) const override {
        return what == QAccessible::Name ? bar_->tabText(index_) : QString();
    }
    void setText(QAccessible::Text, const QString&) override {}
    QRect rect() const override {
        return bar_->tabRect(index_).translated(bar_->mapToGlobal(QPoint()));
    }
    QAccessible::State state() const override {
        QAccessible::State state = parent()->state();
        state.invisible = state.invisible || !bar_->isTabVisible(index_);
        state.selectable = true;
        state.selected = index_ == bar_->currentIndex();
        state.focused = state.selected && bar_->hasFocus();
        return state;
    }
    void* interface_cast(QAccessible::InterfaceType type) override {
        return type == QAccessible::ActionInterface ? static_cast<QAccessibleActionInterface*>(this)
                                                    : nullptr;
    }
    QStringList actionNames() const override { return {pressAction()}; }
    void doAction(const QString&) override { bar_->setCurrentIndex(index_); }
    QStringList keyBindingsForAction(const QString&) const override { return {}; }

private:
    QTabBar* bar_;
    int index_;
};

// The tabs come first, because QTabBar's events name a child by the index of its tab.
class DockTabBarAccess final : public QAccessibleWidget {
public:
    explicit DockTabBarAccess(QTabBar* bar)
        : QAccessibleWidget(bar, QAccessible::PageTabList), bar_(bar) {}
    ~DockTabBarAccess() override {
        for (const QAccessible::Id id : std::as_const(tabs_))
            QAccessible::deleteAccessibleInterface(id);
    }

    QString text(QAccessible::Text what) const override {
        const QString own = QAccessibleWidget::text(what);
        return what == QAccessible::Name && own.isEmpty() ? bar_->tabText(bar_->currentIndex())
                                                          : own;
    }
    int childCount() const override { return bar_->count() + QAccessibleWidget::childCount(); }
    QAccessibleInterface* child(int index) const override {
        if (index >= bar_->count()) return QAccessibleWidget::child(index - bar_->count());
        while (tabs_.size() <= index)
            tabs_ << QAccessible::registerAccessibleInterface(
                new DockTabAccess(bar_, int(tabs_.size())));
        return QAccessible::accessibleInterface(tabs_.value(index));
    }
    int indexOfChild(const QAccessibleInterface* wanted) const override {
        for (int index = 0; index < childCount(); ++index)
            if (child(index) == wanted) return index;
        return -1;
    }
    QAccessibleInterface* focusChild() const override {
        return bar_->hasFocus() ? child(bar_->currentIndex()) : QAccessibleWidget::focusChild();
    }

private:
    QTabBar* bar_;
    mutable QList<QAccessible::Id> tabs_;
};

QAccessibleInterface* makeDockAccess(const QString&, QObject* object) {
    // Qt keeps the first answer, and from 6.8 on it asks before a bar has its name.
    if (auto* bar = qobject_cast<QTabBar*>(object)) return new DockTabBarAccess(bar);
    if (!qobject_cast<Dock*>(object->parent()) || object->objectName() != "grip") return nullptr;
    return new QAccessibleWidget(static_cast<QWidget*>(object), QAccessible::Splitter);
}

} // namespace

void installDockAccess() {
    QAccessible::installFactory(makeDockAccess);
}

} // namespace maqueta::views
