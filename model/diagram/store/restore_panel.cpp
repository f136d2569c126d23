// A restore: the keys that differ beside the snapshot's, and the members that get its copy.
#include "base/strings.h"
#include "diagram/store/store_draft.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;
using story::number;

using cluster::KeyRow;
using cluster::RestoredObject;
using cluster::RestorePicture;

constexpr double restoreTitleHeight = 3.2, restoredRecordHeight = 2.5, restoredPodsHeight = 1.8,
                 restoredPitch = 5.1, restoreSumHeight = 2;

struct Fate {
    base::Sentence says;
    Look look;
};

Fate fateOf(const RestoredObject& object, bool isDone) {
    const base::SentenceFields name{{"name", object.either().record.object.name}};
    if (!object.after)
        return {{isDone ? MAQUETA_TEXT("Store", "{name} is lost")
                        : MAQUETA_TEXT("Store", "{name} will be lost"),
                 name},
                Look::Failed};
    if (!object.before)
        return {{isDone ? MAQUETA_TEXT("Store", "{name} comes back")
                        : MAQUETA_TEXT("Store", "{name} will come back"),
                 name},
                Look::Good};
    if (!isDone) return {{MAQUETA_TEXT("Store", "{name} will be set back"), name}, Look::Warning};

    const base::Sentence& value = object.after->record.change;
    const bool valueDiffers = value.text() != object.before->record.change.text();
    return {{valueDiffers ? MAQUETA_TEXT("Store", "{name} is {value} again")
                          : MAQUETA_TEXT("Store", "{name} is as it was"),
             name,
             {{"value", value}}},
            Look::Warning};
}

std::pair<Box, Box> recordAndPodsIn(const Box& group) {
    return {{group.x, group.y, group.w, restoredRecordHeight},
            {group.x, group.y + restoredRecordHeight + 0.2, group.w, restoredPodsHeight}};
}

bool hasRoomForPods(const Box& group) {
    return group.h >= restoredPitch;
}

void addKeysBefore(StoreDraft& draft, const RestoredObject& object, const Box& group) {
    const auto add = [&](KeyRow row, const Box& box, double size) {
        if (!object.before)
            row = {.key = row.key,
                   .object = row.object,
                   .workload = row.workload,
                   .change = {MAQUETA_TEXT("Store", "deleted")},
                   .folded = row.folded,
                   .isDeleted = true};
        addKeyRow(draft, row, box,
                  {object.after ? Look::Plain : Look::Failed, size, std::max(0.18 * box.w, 6.4)});
    };

    const auto [record, pods] = recordAndPodsIn(group);
    const RestoredObject::Side& side = object.either();
    add(side.record, record, 1.34);
    if (side.pods && hasRoomForPods(group)) add(*side.pods, pods, 1);
}

void addKeysInSnapshot(StoreDraft& draft, const RestoredObject& object, const Box& group) {
    ShapeSketch& sketch = draft.sketch;
    const std::string& name = object.either().record.object.name;
    const auto [record, pods] = recordAndPodsIn(group);
    if (!object.after)
        return sketch.addParagraph(
            {.form = Form::Box,
             .box = object.either().pods && hasRoomForPods(group) ? united(record, pods) : record,
             .dashed = true},
            sketch.say({MAQUETA_TEXT("Store", "no {name} yet"), {{"name", name}}}), softText);

    const auto add = [&](const KeyRow& row, const std::string& text, const Box& box,
                         const DrawnText::Style& style) {
        TextRow line(sketch, sketch.add(DrawnShape{Form::Record, box}), inset(box, 0.6, 0));
        const std::string revision = std::to_string(row.revision);
        if (line.fits(revision + "   " + sketch.say(row.change), style)) line.put(revision, style);
        if (!row.workload.empty())
            sketch.addHexagon(Form::Container, line.take(1.6).centre(), 0.55, Look::Plain,
                              {row.object.ns, row.workload});
        const bool hasRoom = line.fits(text, {.bold = style.bold}) || row.change.empty();
        line.put(hasRoom ? text : sketch.say(row.change), style); // The row's key has the name.
    };
    add(object.after->record,
        std::string(base::trimmed(name + ' ' + sketch.say(object.after->record.change))), record,
        {1.34, true});
    if (const auto& its = object.after->pods; its && hasRoomForPods(group))
        add(*its, sketch.say(its->change), pods, softText);
}

void addFate(StoreDraft& draft, const RestoredObject& object, const Box& between) {
    const Fate fate = fateOf(object, draft.store.restore->replacedAt.has_value());
    const std::string& name = object.either().record.object.name;
    std::string text = draft.sketch.say(fate.says);
    if (fate.look == Look::Warning &&
        !draft.sketch.holdsParagraph({0, 0, between.w, 1.3}, base::replaced(text, name, ""),
                                     boldText) &&
        draft.store.restore->replacedAt)
        text = draft.sketch.say({MAQUETA_TEXT("Store", "{name} is as it was"), {{"name", name}}});

    const double y = between.y + restoredRecordHeight - 0.2;
    const double size =
        std::clamp((between.w - 0.5) / draft.sketch.widthOf(text, boldText), 1.0, 1.34);
    draft.sketch.addParagraph({Form::Words, {between.x, y - 2.9, between.w, 2.5}}, text,
                              {size, true, inkFor(fate.look)});
    draft.addLink({{between.right(), y}, {between.x + 0.2, y}}, fate.look);
}

void addSnapshotCard(StoreDraft& draft, const RestorePicture& restore, const Box& box) {
    ShapeSketch& sketch = draft.sketch;
    sketch.add(DrawnShape{Form::Band, box});
    const Box head{box.x, box.y, box.w, restoreTitleHeight - 0.3};
    const std::size_t shape = sketch.add(DrawnShape{Form::Box, head, Look::Actor});

    TextRow title(sketch, shape, lineOf(inset(head, 0.6, 0.1), 0, 2));
    sketch.add(DrawnShape{Form::Camera, title.takeRight(1.5)});
    title.put(sketch.say(story::nameOfBackup(restore.snapshot)), {1.17, true});
    if (const auto* snapshot = base::findBy(draft.picture.snapshots,
                                            &cluster::SnapshotPicture::number, restore.snapshot))
        title.putWhole(sim::clockText(snapshot->taken, 0), usualText);

    const base::Sentence size{
        MAQUETA_TEXT("Store", "revision {revision}, {n} keys"),
        {number("revision", restore.revisionAfter), number("n", restore.keysAfter)}};
    TextRow(sketch, shape, lineOf(inset(head, 0.6, 0.1), 1, 2))
        .putWhole(sketch.say(size), usualText);
    sketch.addParagraph({Form::Words, {box.x, box.bottom() - 2.5, box.w, 2.5}},
                        sketch.say({MAQUETA_TEXT("Store", "no containers, no volume data")}),
                        boldText);
}

// A name alone would seem to share the fate of the row above it.
std::vector<std::string> fatesWithoutRow(const StoreDraft& draft, std::size_t firstRow,
                                         std::size_t rows) {
    const RestorePicture& restore = *draft.store.restore;
    std::vector<std::string> fates;
    for (std::size_t i = 0; i < restore.objects.size(); ++i)
        if (i < firstRow || i >= firstRow + rows)
            fates.push_back(
                draft.sketch.say(fateOf(restore.objects[i], restore.replacedAt.has_value()).says));
    return fates;
}

void addRestoreSum(StoreDraft& draft, const RestorePicture& restore, const Box& band,
                   const std::vector<std::string>& others) {
    const base::SentenceFields fields{number("n", others.size()), number("lost", restore.lostKeys),
                                      number("old", restore.changedKeys),
                                      number("back", restore.returningKeys)};
    TextRow line = draft.wordsIn(
        {band.x + 0.7, band.bottom() - restoreSumHeight, band.w - 1.4, restoreSumHeight});
    if (!others.empty() && !line.putWhole(base::joined(others, "; ") + '.', boldText))
        line.put(draft.sketch.say({MAQUETA_TEXT("Store", "+{n} more."), fields}), boldText);
    if (!restore.replacedAt) {
        line.putWhole(draft.sketch.say({MAQUETA_TEXT("Store", "No record has been replaced yet.")}),
                      softText);
        return;
    }

    const char* whole = MAQUETA_TEXT(
        "Store",
        "All keys, with Events and Leases: {lost} lost, {old} set back, {back} brought back");
    if (!line.putWhole(draft.sketch.say({whole, fields}), softText))
        line.putWhole(
            draft.sketch.say(
                {MAQUETA_TEXT("Store", "Keys: {lost} lost, {old} set back, {back} brought back"),
                 fields}),
            softText);
}

double pitchOf(const RestoredObject& object, bool showsPods) {
    const bool hasPods = object.either().pods || (object.after && object.after->pods);
    return hasPods && showsPods ? restoredPitch : restoredPitch - restoredPodsHeight;
}

// Returns how many there is room for. The rows of pods give way before an object does.
std::size_t addRestoredObjects(StoreDraft& draft, std::span<const RestoredObject> objects,
                               const Box& band, const Box& snapshot) {
    double y = band.y + restoreTitleHeight + 0.2;
    const double lowest = band.bottom() - restoreSumHeight + 0.3;
    double endWithPods = y;
    for (const RestoredObject& object : objects) endWithPods += pitchOf(object, true);

    std::size_t shown = 0;
    for (const RestoredObject& object : objects) {
        const double pitch = pitchOf(object, endWithPods <= lowest);
        if (shown > 0 && y + pitch > lowest) break;

        addKeysBefore(draft, object, {band.x + 0.65, y, band.w - 1.3, pitch});
        addKeysInSnapshot(draft, object, {snapshot.x + 0.6, y, snapshot.w - 1.2, pitch});
        addFate(draft, object, {band.right(), y, snapshot.x - band.right(), pitch});
        y += pitch;
        ++shown;
    }
    return shown;
}

// The longer wording comes first.
std::array<const char*, 2> wordsOfRestoredMember(const StoreDraft& draft, std::size_t member,
                                                 bool hasCopy) {
    const cluster::ProcessPicture& process = draft.processOf(member);
    if (process.hasOtherCopy)
        return {MAQUETA_TEXT("Store", "has the copy of another snapshot"),
                MAQUETA_TEXT("Store", "another copy")};
    if (hasCopy && process.leads)
        return {MAQUETA_TEXT("Store", "has the same copy, and leads"),
                MAQUETA_TEXT("Store", "etcd leader")};
    if (hasCopy)
        return {MAQUETA_TEXT("Store", "has the same copy, and a new log"),
                MAQUETA_TEXT("Store", "has the copy")};
    if (!draft.machineOf(member).on)
        return {MAQUETA_TEXT("Store", "no power: waits for the snapshot"),
                MAQUETA_TEXT("Store", "waits for power")};

    if (process.running && process.isApart)
        return {MAQUETA_TEXT("Store", "has other data: a separate cluster"),
                MAQUETA_TEXT("Store", "a separate cluster")};

    const char* state = process.running ? MAQUETA_TEXT("Store", "runs on its own data")
                                        : MAQUETA_TEXT("Store", "etcd has stopped");
    return {state, state};
}

void addRestoredMembers(StoreDraft& draft, const Box& row, Point from) {
    const double pitch =
        (row.w + 0.6) / double(std::max<std::size_t>(1, draft.store.members.size()));
    Box box{row.x, row.y, pitch - 0.6, row.h};
    for (std::size_t member = 0; member < draft.store.members.size(); ++member, box.x += pitch) {
        const Box inner = inset(box, 0.6, 0.25);
        const bool hasBadge =
            !draft.addMachine(draft.processOf(member).machine, box, lineOf(inner, 0, 2))
                 .badges.empty();

        const bool isReplaced = draft.store.restore->replacedAt.has_value();
        const bool hasCopy =
            isReplaced && !draft.processOf(member).hasOtherCopy &&
            draft.store.members[member].data == cluster::MemberPicture::Data::OfCluster;
        const auto [whole, brief] = wordsOfRestoredMember(draft, member, hasCopy);
        const DrawnText::Style style = isReplaced && !hasCopy ? warningText : usualText;
        TextRow line(draft.sketch, draft.addMember(member, lineOf(inner, 1, 2)),
                     lineOf(inner, 1, 2));
        if (!hasBadge && !line.putWhole(draft.sketch.say({whole}), style))
            line.put(draft.sketch.say({brief}), style);
        if (!hasCopy) continue;

        const double x =
            member + 1 == draft.store.members.size() ? std::max(from.x, box.x + 1) : box.centre().x;
        Road road;
        road.to(Road{{from, from + Point{0, 0.8}, {x, from.y + 0.8}, {x, box.y}}});
        draft.addLink(std::move(road.points));
    }
}

void addCountOfWorkers(StoreDraft& draft) {
    const auto workers = std::ranges::count_if(draft.picture.machines, [](const auto& machine) {
        return machine.exists && machine.spec.role == cluster::Role::Worker;
    });
    if (workers == 0) return;

    draft.wordsIn(draft.foot)
        .put(draft.sketch.say(
                 {MAQUETA_TEXT("Store", "+{n} {n|machine|machines}"), {number("n", workers)}}),
             softText);
}

void addKeyOfPods(StoreDraft& draft) {
    TextRow line = draft.wordsIn(draft.foot);
    const auto add = [&](Form form, double radius, const char* name) {
        draft.sketch.addHexagon(form, line.take(1.9).centre(), radius, Look::Plain, {});
        line.put(draft.sketch.say({name}), softText);
    };
    add(Form::Endpoint, 0.7, MAQUETA_TEXT("Store", "a pod's record"));
    add(Form::Container, 0.45, MAQUETA_TEXT("Store", "its container"));
    add(Form::Pod, 0.7, MAQUETA_TEXT("Store", "both"));
}

} // namespace

void addRestore(StoreDraft& draft, const Box& top, const Box& members) {
    const RestorePicture& restore = *draft.store.restore;
    const bool hasPods = !draft.layout.workers.empty();
    const double card = std::max(0.23 * top.w, 11.5), between = std::max(0.175 * top.w, 9.6);
    const Box band{top.x, top.y, top.w - card - between, top.h},
        snapshot{top.right() - card, top.y, card, top.h};
    const base::Sentence size{
        restore.replacedAt ? MAQUETA_TEXT("Store", "before: revision {revision}, {n} keys")
                           : MAQUETA_TEXT("Store", "revision {revision}, {n} keys"),
        {number("revision", restore.revisionBefore), number("n", restore.keysBefore)}};
    addBandOfKeys(draft, band).putWhole(draft.sketch.say(size), softText);
    addSnapshotCard(draft, restore, snapshot);

    const std::size_t all = restore.objects.size(),
                      first = all == 0 ? 0 : std::min(draft.store.query.skipped, all - 1);
    if (all == 0)
        draft.sketch.addParagraph(
            {Form::Words, inset(band, 1, 3)},
            draft.sketch.say(
                {MAQUETA_TEXT("Store", "What you have asked for is the same on both sides.")}),
            {1.25});
    else
        draft.out.rowsShown =
            addRestoredObjects(draft, std::span(restore.objects).subspan(first), band, snapshot);
    draft.out.rowCount = all;
    addRestoreSum(draft, restore, band, fatesWithoutRow(draft, first, draft.out.rowsShown));

    addRestoredMembers(draft, members, {snapshot.centre().x, snapshot.bottom()});
    hasPods ? addKeyOfPods(draft) : addCountOfWorkers(draft);
}

} // namespace maqueta::diagram
