// A feature plugs into the window: it offers actions and menu entries, adds its panels to the
// layout, and sees each moment. The window owns it, and names none; features.cpp lists them.
#pragma once

#include "app/session/session.h"
#include "app/window/actions/action_registry.h"
#include "app/window/workspace.h"
#include "views/canvas/drag/drag_item.h"
#include "views/chrome/caption_strip.h"
#include "views/timeline/timeline_lane.h"

#include <QMainWindow>
#include <functional>

namespace maqueta::app {

// What the window is about to show of a moment.
struct Display {
    views::Frame frame;
    views::TimelineState timeline;
    views::CaptionStrip::Counts counts = views::CaptionStrip::Counts::Beats;
    QString offer = {}; // The text of a button behind the caption.
    std::function<void()> takeOffer = {};
    std::optional<RunInfo> progress = {};

    // Replaces the caption, with its counter and its button.
    void tell(const views::Caption& caption) {
        frame.caption = caption;
        counts = views::CaptionStrip::Counts::Beats;
        offer.clear();
        takeOffer = {};
    }
};

// A palette item, a file or a part that has arrived at a part of the picture.
struct Drop {
    views::DragItem item;
    Part target;
    QPoint at;           // global
    bool pinned = false; // Its pods go to the target's node and to no other.
};

class Feature : public QObject {
public:
    explicit Feature(Workspace& workspace) : QObject(workspace.window), workspace_(workspace) {
        workspace.features.push_back(this);
    }

    // Called again for each new language, and must then return the same rows.
    virtual std::vector<Action> actions() { return {}; }
    // Further lines of the search.
    virtual std::vector<Findable> findables() { return {}; }
    virtual void fillPartMenu(QMenu&, const Part&, QPoint /*at*/) {}
    // Return true when the feature has handled the request.
    virtual bool use(const Drop&) { return false; }
    virtual bool remove(const Part&, QPoint /*at*/) { return false; }
    // For a feature with edits of its own. The texts are empty when the session's edits are next.
    virtual QString undoText() const { return {}; }
    virtual QString redoText() const { return {}; }
    virtual bool undo() { return false; }
    virtual bool redo() { return false; }

    // Called before the window shows a moment. A later feature overrides an earlier one.
    virtual void prepare(const Moment&, Display&) {}
    virtual void setMoment(const Moment&) {}
    virtual void retranslate() {}

protected:
    Session& session() const { return *workspace_.session; }
    // Both take the caption's place for some seconds.
    void notify(const QString& text) const { workspace_.caption->notify(text, false); }
    void refuse(const QString& why) const { workspace_.caption->notify(why, true); }

    Workspace& workspace_;
};

void addFeatures(Workspace& workspace);

} // namespace maqueta::app
