// Beside the logs: how many members have the told write on disk, and whether it reaches its key.
// Without such a write, how many members run. A step between members has its arrows here instead.
#include "diagram/store/store_draft.h"
#include "story/conclusion.h"
#include "story/words.h"

#include <algorithm>
#include <utility>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;
using cluster::EntryState;
using story::number;

using cluster::LogCell;

constexpr double tallyHeight = 6.2, requestHeight = 3.3;

struct MajorityWords {
    std::size_t members = 0;
    base::Sentence what, verdict, outcome;
    Look look = Look::Warning;
};

std::optional<std::size_t> memberAtPlace(const StoreDraft& draft, const story::DiagramPart& place) {
    for (std::size_t member = 0; member < draft.logRows.size(); ++member)
        if (place.process == cluster::ProcessKind::Etcd &&
            draft.machineOf(member).spec.name == place.machine)
            return member;
    return {};
}

// Returns false unless the step is a message from member to member.
bool addPeerArrows(StoreDraft& draft, const Box& side) {
    const story::Step* step = draft.options.store.step.get();
    if (!step) return false;

    const Look look = step->missing ? Look::Failed : Look::Strong;
    Box label;
    for (const story::Way& way : step->ways) {
        const auto from = memberAtPlace(draft, way.front()), to = memberAtPlace(draft, way.back());
        if (!from || !to) continue;

        const Box &sender = draft.logRows[*from].box, &receiver = draft.logRows[*to].box;
        const double x = side.centre().x, y = receiver.centre().y;
        draft.addLink({{sender.right(), sender.centre().y},
                       {x, sender.centre().y},
                       {x, y},
                       {receiver.right(), y}},
                      look);
        if (step->missing) draft.sketch.addEnd(Form::Cross, {side.x, y});
        label = {side.x, (sender.centre().y + y) / 2 - 1.1, side.w, 2.2};
    }

    if (label.empty()) return false;
    draft.sketch.addLabel({.form = Form::Pill, .box = label, .look = look, .aboveLines = true},
                          draft.sketch.say(step->label), {1.1, true, inkFor(look)});
    return true;
}

// Of the last column. Of different entries, the one of the highest term is the one that can count.
const LogCell* lastEntryOf(const cluster::StorePicture& store) {
    if (store.columns.empty()) return nullptr;

    const LogCell& cell =
        *std::ranges::max_element(store.columns.back().cells, {}, [](const LogCell& each) {
            return std::pair(each.state == EntryState::Committed, each.term);
        });
    return cell.exists() ? &cell : nullptr;
}

std::vector<std::size_t> votersWith(const StoreDraft& draft, const LogCell& entry) {
    std::vector<std::size_t> voters;
    for (std::size_t member = 0; member < draft.logRows.size(); ++member) {
        const LogCell& cell = draft.store.columns.back().cells[member];
        const bool hasIt = cell.exists() ? cell.term == entry.term
                                         : cell.state == EntryState::Compacted &&
                                               entry.state == EntryState::Committed;
        if (hasIt && cell.onDisk &&
            draft.processOf(member).membership == cluster::Membership::Voter)
            voters.push_back(member);
    }
    return voters;
}

bool leaderHasMajority(const cluster::Picture& picture) {
    if (picture.etcdLeader < 0 || picture.health.membersInTouch < picture.etcdQuorum) return false;

    const cluster::ProcessPicture& leader = picture.processes[std::size_t(picture.etcdLeader)];
    const cluster::MachinePicture& own = picture.machines[leader.machine];
    const auto isReached = [&](const cluster::MemberPicture& member) {
        const cluster::ProcessPicture& voter = picture.processes[member.process];
        const cluster::MachinePicture& other = picture.machines[voter.machine];
        const bool isLinked = &other == &own || (own.plugged && other.plugged &&
                                                 picture.health.linked(own.id, other.id));
        return voter.membership == cluster::Membership::Voter && voter.works() && isLinked;
    };
    return leader.works() &&
           std::cmp_greater_equal(std::ranges::count_if(picture.store->members, isReached),
                                  picture.etcdQuorum);
}

// The change itself, such as "web ×5", or else the kind of its object.
base::Sentence whoHasWrite(const StoreDraft& draft, const LogCell& entry, std::size_t voters,
                           double room) {
    const auto withWrite = [&](const base::Sentence& write) {
        return base::Sentence{MAQUETA_TEXT("Store", "{n|has|have} {write}:"),
                              {number("n", voters)},
                              {{"write", write}}};
    };
    const auto fits = [&](const base::Sentence& says) {
        return draft.sketch.widthOf(draft.sketch.say(says), softText) <= room;
    };

    const std::string& kind = entry.object.kind;
    if (kind.empty() || api::info(kind).workload.scales())
        if (base::Sentence change = withWrite(entry.detail); fits(change)) return change;
    if (base::Sentence ofKind = withWrite({MAQUETA_TEXT("Store", "the {kind}"), {{"kind", kind}}});
        !kind.empty() && fits(ofKind))
        return ofKind;
    return withWrite({MAQUETA_TEXT("Store", "this write")});
}

MajorityWords wordsOfEntry(const StoreDraft& draft, const LogCell& entry, std::size_t voters,
                           double room) {
    const bool isMajority = voters >= draft.picture.etcdQuorum;
    const bool isOnItsWay =
        leaderHasMajority(draft.picture) && entry.term == draft.picture.etcdTerm;
    const base::Sentence what = whoHasWrite(draft, entry, voters, room);
    if (entry.state == EntryState::Committed)
        return {voters,
                what,
                {isMajority ? MAQUETA_TEXT("Store", "a majority")
                            : MAQUETA_TEXT("Store", "a majority then")},
                {MAQUETA_TEXT("Store", "now it counts")},
                Look::Good};

    return {voters,
            what,
            {isMajority || isOnItsWay ? MAQUETA_TEXT("Store", "not yet counted")
                                      : MAQUETA_TEXT("Store", "no majority")},
            {MAQUETA_TEXT("Store", "unconfirmed")}};
}

MajorityWords wordsOfMembers(const cluster::Picture& picture) {
    const std::size_t members = picture.health.membersInTouch;
    if (leaderHasMajority(picture)) {
        const bool isFull = picture.health.writes == cluster::Writes::Full;
        return {members,
                {MAQUETA_TEXT("Store", "{n|member works|members work}:"), {number("n", members)}},
                {MAQUETA_TEXT("Store", "a majority")},
                {isFull ? MAQUETA_TEXT("Store", "no new writes")
                        : MAQUETA_TEXT("Store", "writes count")},
                isFull ? Look::Warning : Look::Good};
    }

    return {members,
            {MAQUETA_TEXT("Store", "can vote:"), {number("n", members)}},
            {members >= picture.etcdQuorum ? MAQUETA_TEXT("Store", "no leader yet")
                                           : MAQUETA_TEXT("Store", "no majority")},
            {MAQUETA_TEXT("Store", "no new writes")}};
}

void addTally(StoreDraft& draft, const Box& box, const MajorityWords& words) {
    const ShapeSketch& sketch = draft.sketch;
    const Box inner = inset(box, 0.2, 0.05 * box.h);
    const std::string count =
        sketch.say({MAQUETA_TEXT("Store", "{n} of {all}"),
                    {number("n", words.members), number("all", draft.picture.etcdMembers)}});
    draft.sketch.add(
        DrawnShape{.form = Form::Box,
                   .box = box,
                   .look = words.look,
                   .texts = {{count, lineOf(inner, 0, 2), {2.2, true, inkFor(words.look)}, true},
                             {sketch.say(words.what), lineOf(inner, 2, 4), softText, true},
                             {sketch.say(words.verdict), lineOf(inner, 3, 4), boldText, true}}});
}

// It ends at the band where the key has no row.
void addWayToKey(StoreDraft& draft, const Box& side, const Box& tally, const MajorityWords& words,
                 const std::string& key) {
    const auto row = std::ranges::find_if(draft.keyRows, [&](const auto& each) {
        return each.first.ends_with('/') ? key.starts_with(each.first) : key == each.first;
    });
    const double x = side.right() - 1.1;
    std::vector<Point> points{{x, tally.y}, {x, draft.out.band.bottom() - 1.7}};
    if (row != draft.keyRows.end()) {
        points.back().y = row->second.centre().y;
        points.push_back(
            {row->second.right() + (words.look == Look::Good ? 0 : 1.4), points.back().y});
    }

    const Look look = words.look == Look::Good ? Look::Strong : Look::Warning;
    if (words.look == Look::Good) {
        draft.addLink(points);
    } else {
        draft.addThinLine(points, look);
        draft.sketch.addEnd(Form::NoEntry, points.back());
    }
    draft.sketch.addLabel({.form = Form::Pill,
                           .box = {side.x, side.y - 2.1, side.w, 1.85},
                           .look = look,
                           .aboveLines = true},
                          draft.sketch.say(words.outcome), {1.17, true, inkFor(look)});
}

void addConfirmations(StoreDraft& draft, const std::vector<std::size_t>& voters, const Box& tally,
                      Look look) {
    for (const std::size_t member : voters) {
        const StoreDraft::LogRow& row = draft.logRows[member];
        const Point from{row.lastCell.right(), tally.y > row.lastCell.centre().y
                                                   ? row.lastCell.bottom() - 0.2
                                                   : row.lastCell.y + 0.2};
        const double x = (row.box.right() + tally.x) / 2,
                     y = std::clamp(from.y, tally.y + 0.3, tally.bottom() - 0.7);
        Road road;
        road.to(Road{{from, {x, from.y}, {x, y}, {tally.x, y}}});

        draft.addThinLine(std::move(road.points), look);
        if (look == Look::Good)
            draft.sketch.add(
                DrawnShape{.form = Form::Tick, .box = squareAround(from, 0.8), .aboveLines = true});
    }
}

// The leader that has put the told entry into its log.
std::optional<std::size_t> writerOf(const StoreDraft& draft, const LogCell& entry) {
    for (std::size_t member = 0; member < draft.logRows.size(); ++member)
        if (draft.processOf(member).believes && draft.processOf(member).term == entry.term)
            return member;
    return {};
}

void addCopies(StoreDraft& draft, std::size_t leader, const LogCell& entry) {
    const StoreDraft::LogRow& own = draft.logRows[leader];
    const Point from{own.lastCell.x, own.lastCell.centre().y};
    const double lane = from.x - 1.45;
    std::optional<double> labelTop;
    for (std::size_t member = 0; member < draft.logRows.size(); ++member) {
        if (member == leader || draft.store.columns.back().cells[member].term != entry.term)
            continue;

        const double y = draft.logRows[member].lastCell.centre().y;
        draft.addLink({from, {lane, from.y}, {lane, y}, {from.x, y}});
        labelTop = member < leader ? draft.logRows[leader - 1].box.bottom() : own.box.bottom();
    }
    if (!labelTop) return;

    const Box gap{own.box.x, *labelTop, lane - 0.4 - own.box.x,
                  draft.logRows[1].box.y - draft.logRows[0].box.bottom()};
    if (gap.h > 1.2)
        draft.wordsIn(gap).putRight(
            draft.sketch.say({MAQUETA_TEXT("Store", "the leader sends a copy")}), boldText);
}

void addRequestBox(StoreDraft& draft, DrawnShape shape, const base::Sentence& title,
                   const base::Sentence& says) {
    const Box inner = inset(shape.box, 0.2, 0.2);
    shape.texts = {{draft.sketch.say(title), lineOf(inner, 0, 2), boldText, true},
                   {draft.sketch.say(says), lineOf(inner, 1, 2), softText, true}};
    draft.sketch.add(std::move(shape));
}

// Where there is room, it stands beside the leader and moves the tally out of its way.
void addApiServer(StoreDraft& draft, const Box& side, const Box& cell, Box& tally) {
    const Box box{side.x - 0.6, cell.centre().y - requestHeight / 2, side.w - 1.2, requestHeight};
    if (box.y < tally.bottom() + 0.2) {
        if (box.bottom() + 0.3 + tally.h > side.bottom()) return;
        tally.y = box.bottom() + 0.3;
    }

    addRequestBox(draft, {Form::Box, box, Look::Strong}, {MAQUETA_TEXT("Store", "API server")},
                  {MAQUETA_TEXT("Store", "sends the write")});
    draft.addLink({{box.x, box.centre().y}, {cell.right(), box.centre().y}});
}

// A request that does not name its object may be any unconfirmed write.
bool isInNoLog(const story::Story& request, const cluster::Picture& picture) {
    constexpr sim::Duration usualWait = sim::milliseconds(200);
    const cluster::StorePicture& store = *picture.store;
    const bool isUnserved = request.answer ? !request.answer->get(cluster::field::why).empty() &&
                                                 !leaderHasMajority(picture)
                                           : picture.now - request.action->at > usualWait;
    if (request.goal != story::Goal::Request || request.effect || !request.steps.empty() ||
        !isUnserved || store.endsAtToldEntry)
        return false;

    const auto isOpenWrite = [](const LogCell& cell) {
        return cell.state > EntryState::Committed && !cell.object.empty();
    };
    return std::ranges::none_of(store.columns, [&](const cluster::LogColumn& column) {
        return std::ranges::any_of(column.cells, isOpenWrite);
    });
}

void addRequestInNoLog(StoreDraft& draft, const Box& side, const Box& tally) {
    const story::Story* story = draft.options.store.latest.get();
    if (!story || !isInNoLog(*story, draft.picture)) return;

    const base::Sentence title = story::shortTitleOf(*story);
    const bool fits = draft.sketch.widthOf(draft.sketch.say(title), boldText) < side.w - 2.5;
    Box box{side.x, tally.bottom() + 0.4, side.w, requestHeight};
    if (box.bottom() > side.bottom() + 0.4)
        box = {side.x + 0.3, draft.out.band.bottom() - requestHeight - 0.5, side.w - 2.4,
               requestHeight};
    addRequestBox(draft, {.form = Form::Box, .box = box, .look = Look::Failed, .dashed = true},
                  fits ? title : base::Sentence{MAQUETA_TEXT("Store", "Your request")},
                  {MAQUETA_TEXT("Store", "is in no log")});
}

void addRaftWords(StoreDraft& draft, const LogCell& entry) {
    const std::uint64_t index = draft.store.columns.back().last;
    const base::SentenceFields fields{number("n", index), number("term", entry.term),
                                      number("revision", entry.revision)};

    const bool counts = entry.state == EntryState::Committed;
    const std::string state = draft.sketch.say(
        {counts
             ? MAQUETA_TEXT("Store", "In Raft's words: entry {n} of term {term} is committed.")
             : MAQUETA_TEXT("Store", "In Raft's words: entry {n} of term {term} is not committed."),
         fields});

    const char* more =
        entry.revision > 0
            ? MAQUETA_TEXT("Store", "It made revision {revision}; not every entry makes one.")
            : "";
    if (entry.state == EntryState::Unconfirmed)
        more = MAQUETA_TEXT("Store", "It has no revision, but may still count later.");

    TextRow line = draft.wordsIn(draft.foot);
    if (!line.putWhole(state + ' ' + draft.sketch.say({more, fields}), softText))
        line.putWhole(state, softText);
}

} // namespace

void addMajority(StoreDraft& draft, const Box& side) {
    if (draft.options.store.asks || addPeerArrows(draft, side)) return;

    const cluster::Picture& picture = draft.picture;
    const LogCell* entry = lastEntryOf(draft.store);
    const bool takesWrites = leaderHasMajority(picture);
    Box tally{side.x, side.y, side.w, tallyHeight};
    addRequestInNoLog(draft, side, tally);

    // The last entry is often a heartbeat, and an old entry's majority would say that all is well.
    const bool isTold = entry && draft.store.endsAtToldEntry;
    if (!isTold || (!takesWrites && entry->state == EntryState::Committed)) {
        const MajorityWords words = wordsOfMembers(picture);
        addTally(draft, tally, words);
        return addWayToKey(draft, side, tally, words, {});
    }

    if (const auto leader = writerOf(draft, *entry)) {
        addApiServer(draft, side, draft.logRows[*leader].lastCell, tally);
        addCopies(draft, *leader, *entry);
    }

    const std::vector<std::size_t> voters = votersWith(draft, *entry);
    const MajorityWords words = wordsOfEntry(draft, *entry, voters.size(), tally.w - 0.4);
    addTally(draft, tally, words);
    addConfirmations(draft, voters, tally, words.look);
    addWayToKey(draft, side, tally, words, entry->key);
    addRaftWords(draft, *entry);
}

} // namespace maqueta::diagram
