// A long run that goes on from its save points, because its past is not replayed yet. Its commands
// have begun again, so it is not the document's run, and never replaces it (README.md).
#pragma once

#include "base/translated_text.h"
#include "document/document.h"
#include "history/history.h"

namespace maqueta::document {

// A shorter run is replayed about as quickly as the program starts.
inline constexpr sim::Duration longRun = sim::minutes(60);

class Preview {
public:
    // Nullopt unless every branch has a readable save point, and that skips at least `least`.
    static std::optional<Preview> of(const Document& document, sim::Duration least = longRun);

    // Each of its branches begins at its save point.
    const Document& document() const { return document_; }
    const history::Journal& saved() const { return saved_; }
    // A later version of that document's journal, with the past and the save points of the file.
    history::Journal withPast(const history::Journal& journal) const;
    // A client names versions of objects, and a shell works among processes, that the replay may
    // not have. If there was either, this also has the cluster that they left, as a branch.
    history::Journal toKeep(const history::History& run, base::Translate spanish) const;

private:
    Document document_;
    history::Journal saved_;
};

} // namespace maqueta::document
