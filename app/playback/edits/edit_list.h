// The undo and redo stacks, for both actions on the cluster and changes to the diagram. An action
// is identified by its number in the journal, which is unique across branches.
#pragma once

#include "app/playback/moment.h"
#include "application/figure/side_file.h"
#include "diagram/fleet/fleet_labels.h"
#include "diagram/notes/note.h"

#include <QCoreApplication>

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace maqueta::app {

// Whether a layout key names a box of the Application view. The other keys are machine names.
inline bool isUnitKey(const std::string& key) {
    return key.find('/') != std::string::npos;
}

// A change to what the user has arranged on the canvas.
struct CanvasChange {
    std::vector<CardPlace> places = {};
    std::optional<std::vector<diagram::Note>> notes = {};
    std::optional<std::string> groupBy = {};
    std::optional<diagram::FleetLabels> fleet = {};
    std::optional<application::SideFile> figure = {};

    bool empty() const { return places.empty() && !notes && !groupBy && !fleet && !figure; }
};

// One undo step.
struct Edit {
    std::uint64_t act = 0; // Number in the journal. 0 if only the canvas changed.
    CanvasChange before = {};
    CanvasChange after = {};
    QString what = {}; // The name of a change to the notes.
    // Further actions of this undo step, in order. For example, one kubectl command sends many
    // requests, and powering off a zone affects many machines.
    std::vector<std::uint64_t> more = {};
};

class EditList {
    Q_DECLARE_TR_FUNCTIONS(Player)

public:
    EditList() = default;
    // Builds the list for an opened document. Its actions from `begin` on can be undone.
    EditList(const history::Journal& journal, sim::Time begin);

    const std::vector<Edit>& done() const { return done_; }
    const std::vector<Edit>& undone() const { return undone_; }
    // Returns the edit that was undone last. If the redo stack is empty, returns the current
    // branch's next undone action, if any.
    std::optional<Edit> nextRedo(const history::Journal& journal) const;

    void add(Edit edit);
    void prepend(const EditList& earlier) {
        done_.insert(done_.begin(), earlier.done_.begin(), earlier.done_.end());
    }
    // Adds an action as a new undo step, or to the last step if both come from the same command.
    void addAct(std::uint64_t number, const history::Journal& journal);
    void joinAct(std::uint64_t number); // Adds the action to the last edit, to be undone with it.
    // Moves the journal's last action into the step before it, if that is a typed line.
    void joinToTypedLine(const history::Journal& journal);
    // Adds a change of the diagram to the last undo step, which must exist.
    void attach(Edit change);
    void undid(); // Moves the last edit, which must exist, to the redo stack.
    void redid(const Edit& edit);
    void clear();
    // Forgets acts that the journal no longer has, because their branch was removed.
    void forgetGone(const history::Journal& journal);

    // Returns a translated name, such as "power off worker-2" or "move 3 machines".
    static QString nameOf(const Edit& edit, const history::Journal& journal);
    std::vector<EditInfo> list(const history::Journal& journal);
    void clearTranslations() { listed_.clear(); } // The language has changed.

private:
    std::vector<Edit> done_;
    std::vector<Edit> undone_; // redo takes the last one
    // A cache by action number: each frame calls list(), and naming an edit compares two manifests.
    std::map<std::uint64_t, EditInfo> listed_;
};

} // namespace maqueta::app
