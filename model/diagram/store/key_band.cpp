// etcd's keys as rows of a band, the latest change first. The key that is told of stays in sight.
#include "base/strings.h"
#include "diagram/store/store_draft.h"
#include "diagram/text/short_names.h"
#include "story/words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;
using cluster::EntryState;
using story::number;

using cluster::KeyRow;

constexpr double keyTitleHeight = 2.4, keyPitch = 2.05, toldKeyPitch = 2.9, keySignWidth = 2.2;
constexpr double scaleSignWidth = 1.9;

double revisionWidthOf(const StoreDraft& draft) {
    return std::max(
        4.6, draft.sketch.widthOf(std::to_string(draft.store.keys.revision), {1.3, true}) + 0.4);
}

// The resource and the name: /registry/[pods]/default/[web].
std::vector<std::size_t> stressesOfKey(std::string_view key) {
    const std::size_t resource = key.find('/', 1) + 1;
    const std::size_t end = key.find('/', resource);
    if (end == std::string_view::npos) return {};
    return {resource, end, key.rfind('/') + 1};
}

// The object's name gives way before its resource does.
std::string keyThatFits(const StoreDraft& draft, const KeyRow& row, const TextRow& line) {
    const std::string key = row.key + (row.folded > 0 ? "…" : "");
    const std::size_t nameAt = key.rfind('/') + 1;
    const auto fits = [&](const std::string& name) {
        return line.fits(key.substr(0, nameAt) + name, boldText);
    };

    const std::string name = withShorterNames(key.substr(nameAt), draft.workloadNames, fits);
    return name.empty() ? key : key.substr(0, nameAt) + name;
}

bool canBeScaled(const StoreDraft& draft, const KeyRow& row) {
    return draft.isInWindow() && !draft.out.showsRestore && row.replicas &&
           draft.picture.workload({row.object.kind, row.object.ns, row.object.name});
}

void addScaleSigns(StoreDraft& draft, const KeyRow& row, TextRow& line) {
    RecordCard card{.workload = row.object, .kind = row.object.kind};
    card.more = squareAround(line.takeRight(scaleSignWidth).centre(), 0.78);
    card.fewer = squareAround(line.takeRight(scaleSignWidth).centre(), 0.78);
    draft.sketch.add(DrawnShape{Form::Plus, card.more});
    draft.sketch.add(DrawnShape{Form::Minus, card.fewer});
    draft.out.scalable.push_back(std::move(card));
}

void addKeyControls(StoreDraft& draft, TextRow& line) {
    constexpr double filterWidth = 12;
    if (!draft.isInWindow()) return;

    if (draft.options.store.offersSnapshots && line.room() > 2.5 * filterWidth) {
        draft.out.camera = draft.addButton(line, {MAQUETA_TEXT("Store", "Take a snapshot")});
        if (!draft.picture.snapshots.empty())
            draft.out.restore = draft.addButton(line, {MAQUETA_TEXT("Store", "Restore…")});
    }
    draft.out.filter = inset(line.takeRight(filterWidth), 0, 0.15);
}

void addLastSnapshot(StoreDraft& draft, TextRow& line) {
    if (draft.picture.snapshots.empty()) return;

    const cluster::SnapshotPicture& snapshot = draft.picture.snapshots.back();
    const std::string name = draft.sketch.say(story::nameOfBackup(snapshot.number));
    const double width = draft.sketch.widthOf(name, boldText) + 3;
    if (width + 6 > line.room()) return;

    const Box box = inset(line.takeRight(width + 1), 0.5, 0.15);
    TextRow chip(draft.sketch, draft.sketch.add(DrawnShape{Form::Box, box, Look::Actor}),
                 inset(box, 0.5, 0));
    draft.sketch.add(DrawnShape{Form::Camera, inset(chip.take(1.9), 0.15, 0)});
    chip.put(name, boldText);
}

void addKeyCount(const StoreDraft& draft, TextRow& line) {
    const cluster::KeysPicture& keys = draft.store.keys;
    const base::SentenceFields fields{
        number("n", keys.matching), number("all", keys.all), {"filter", draft.store.query.filter}};
    const bool isFiltered = keys.matching < keys.all;
    const char* whole = isFiltered ? MAQUETA_TEXT("Store", "{n} of {all} keys have “{filter}”")
                                   : MAQUETA_TEXT("Store", "{all} keys, the latest change first");
    const char* brief = isFiltered ? MAQUETA_TEXT("Store", "{n} of {all} keys")
                                   : MAQUETA_TEXT("Store", "{all} keys");
    if (!line.putWhole(draft.sketch.say({whole, fields}), softText))
        line.putWhole(draft.sketch.say({brief, fields}), softText);
}

void addKeyHeadings(StoreDraft& draft, const Box& box, double changeWidth) {
    TextRow line = draft.wordsIn(inset(box, 0.5, 0));
    draft.wordsIn(line.take(revisionWidthOf(draft)))
        .putRight(draft.sketch.say({MAQUETA_TEXT("Store", "revision")}), softText);
    draft.wordsIn(line.takeRight(changeWidth))
        .put(draft.sketch.say({MAQUETA_TEXT("Store", "last change")}), softText);
    line.take(keySignWidth);
    line.put(draft.sketch.say({MAQUETA_TEXT("Store", "key")}), softText);
}

// The told row takes the last place unless it is among the others, or the person has scrolled.
std::vector<KeyRow> keyRowsToShow(const cluster::KeysPicture& keys, std::size_t most) {
    std::vector<KeyRow> rows(keys.rows.begin(),
                             keys.rows.begin() + std::ptrdiff_t(std::min(most, keys.rows.size())));
    if (!keys.told || keys.skipped > 0 || base::findBy(rows, &KeyRow::key, keys.told->key))
        return rows;

    if (rows.size() == most) rows.pop_back();
    rows.insert(keys.told->isDeleted ? rows.begin() : rows.end(), *keys.told);
    return rows;
}

// While its write is not confirmed, a key says what still holds.
KeyRow withStandingValue(KeyRow row, const cluster::StorePicture& store) {
    const bool waits =
        store.endsAtToldEntry &&
        !base::findBy(store.columns.back().cells, &cluster::LogCell::state, EntryState::Committed);
    if (waits)
        row.change = {row.replicas ? MAQUETA_TEXT("Store", "still ×{n}")
                                   : MAQUETA_TEXT("Store", "unchanged"),
                      {number("n", row.replicas.value_or(0))}};
    return row;
}

} // namespace

TextRow addBandOfKeys(StoreDraft& draft, const Box& band) {
    draft.out.band = band;
    TextRow line(draft.sketch, draft.sketch.add(DrawnShape{Form::Band, band}),
                 inset({band.x, band.y, band.w, keyTitleHeight}, 0.7, 0.2));
    line.put(draft.sketch.say({MAQUETA_TEXT("Store", "etcd's records")}), {1.25, true});
    if (!draft.isInWindow()) return line;

    const auto addHandle = [&](StoreHandle::Kind kind, const base::Sentence& name) {
        draft.out.handles.push_back({kind, draft.addButton(line, name), draft.sketch.say(name)});
    };
    addHandle(StoreHandle::Kind::Close, {MAQUETA_TEXT("Store", "Close")});
    if (draft.tellsOfRestore)
        addHandle(StoreHandle::Kind::LogsOrRestore,
                  {draft.out.showsRestore ? MAQUETA_TEXT("Store", "Logs")
                                          : MAQUETA_TEXT("Store", "Differences")});
    return line;
}

void addKeyRow(StoreDraft& draft, const KeyRow& row, const Box& box, const KeyRowLook& look) {
    ShapeSketch& sketch = draft.sketch;
    const std::string key = row.key + (row.folded > 0 ? "…" : ""), change = sketch.say(row.change);
    const DrawnText::Style style{look.size, look.size > 1,
                                 look.size > 1 && !row.isDeleted ? DrawnText::Ink::Plain
                                                                 : DrawnText::Ink::Soft};
    const std::size_t shape =
        sketch.add(DrawnShape{.form = row.isDeleted ? Form::Box : Form::Record,
                              .box = box,
                              .look = look.look,
                              .dashed = row.isDeleted});

    TextRow line(sketch, shape, inset(box, 0.5, 0));
    TextRow(sketch, shape, line.take(revisionWidthOf(draft)))
        .putRight(row.revision > 0 ? std::to_string(row.revision) : "", style);
    const Point sign = line.take(keySignWidth).centre();
    if (!row.workload.empty())
        sketch.addHexagon(Form::Container, sign, 0.55, Look::Plain, {row.object.ns, row.workload});
    else if (row.folded > 0 && draft.options.controls)
        sketch.add(DrawnShape{Form::Closed, squareAround(sign, 0.5)});

    TextRow last(sketch, shape, line.takeRight(look.changeWidth));
    last.takeRight(0.5); // the folded corner
    line.takeRight(0.5);
    const std::string shownKey = keyThatFits(draft, row, line);
    line.put(shownKey, {look.size, true});
    if (!sketch[shape].texts.empty() && sketch[shape].texts.back().text == shownKey)
        sketch[shape].texts.back().stresses = stressesOfKey(shownKey);

    if (row.folded == 0) sketch[shape].object = row.object;
    const bool hasSigns = canBeScaled(draft, row) &&
                          sketch.widthOf(change, boldText) + 2 * scaleSignWidth <= last.room();
    if (hasSigns) addScaleSigns(draft, row, last);
    if (sketch.widthOf(change, usualText) <= last.room() || change.find(' ') == std::string::npos)
        last.put(change, style);
    draft.keyRows[row.key] = box;
    if (!draft.isInWindow() || draft.out.showsRestore || row.isDeleted) return;

    const Box clicked{box.x, box.y, box.w - (hasSigns ? 5 : 0), box.h};
    draft.out.handles.push_back({row.folded > 0 ? StoreHandle::Kind::Fold : StoreHandle::Kind::Key,
                                 clicked, key + ", " + change, row.key});
}

void addKeyBand(StoreDraft& draft, const Box& band, double side) {
    const cluster::KeysPicture& keys = draft.store.keys;
    TextRow title = addBandOfKeys(draft, band);
    addKeyControls(draft, title);
    addLastSnapshot(draft, title);
    addKeyCount(draft, title);

    Box row{band.x + 0.65, band.y + keyTitleHeight, band.w - side - 0.65, 1.3};
    const double changeWidth = 0.28 * row.w;
    if (band.h > 10) {
        addKeyHeadings(draft, row, changeWidth);
        row.y += row.h;
    }

    const double room = band.bottom() - 0.3 - row.y;
    const double toldPitch = room > 3 * keyPitch ? toldKeyPitch : keyPitch;
    const auto most = std::size_t(std::max(1.0, (room - toldPitch) / keyPitch + 1));
    draft.out.rowsShown = most;
    draft.out.rowCount = keys.rowCount;

    for (const KeyRow& each : keyRowsToShow(keys, most)) {
        const bool isTold = keys.told && keys.told->key == each.key;
        const bool standsOut =
            (isTold && draft.store.endsAtToldEntry) || each.key == draft.store.query.selected;
        row.h = (isTold ? toldPitch : keyPitch) - 0.25;
        addKeyRow(draft, isTold ? withStandingValue(each, draft.store) : each, row,
                  {standsOut ? Look::Strong : Look::Plain, isTold ? 1.34 : 1, changeWidth});
        row.y += row.h + 0.25;
    }
}

} // namespace maqueta::diagram
