// What the window says at one moment: caption, rows, records, visits and the store's big number.
#pragma once

#include "base/strings.h"
#include "diagram/layout/layout.h"
#include "diagram/workloads/owners.h"
#include "picture/store/store_picture_maker.h"
#include "picture/words/workload_trouble.h"
#include "story/conclusion.h"
#include "story/row.h"
#include "story/teller.h"

#include <QRegularExpression>

namespace maqueta::first_clicks {

using story::Outcome;

struct Caption {
    Outcome outcome = Outcome::Open;
    std::string says;
    std::string why;

    std::string text() const { return says + ' ' + why; }
    bool has(std::initializer_list<std::string_view> phrases) const {
        return std::ranges::any_of(phrases, [&](auto one) { return base::contains(text(), one); });
    }
    bool isStuck() const { return outcome == Outcome::Partly || outcome == Outcome::Failed; }
};

struct ShownRow {
    Outcome outcome = Outcome::Open;
    std::string brief;
    bool isFinal = false;

    friend bool operator==(const ShownRow&, const ShownRow&) = default;
};

struct ShownRecord {
    api::ObjectId id;
    int ready = 0, wanted = 0;
    std::string failure; // The reason on a red record.
};

struct Shown {
    Caption caption;
    std::vector<ShownRow> rows;
    std::vector<ShownRecord> records;
    std::optional<cluster::VisitSummary> visits;
    std::optional<int> storeNumber;
    bool hasWorker = false;
};

inline Caption captionOf(const story::Teller& teller, const cluster::Picture& now) {
    const auto end = story::closingOf(*teller.story(), teller.stories(), now);
    const auto english = [](const char* pattern) { return std::string(pattern); };
    return {end.outcome, story::saidOf(end.says, english).text(), end.why.text()};
}

inline std::vector<ShownRow> rowsOf(const story::Teller& teller, const cluster::Picture& now) {
    std::vector<ShownRow> rows;
    for (const auto& each : teller.stories()) {
        if (each->isSetUp) continue;
        const story::Row row = story::rowOf(*each, teller.stories(), now);
        rows.push_back({row.conclusion.outcome, row.conclusion.brief.text(), row.isFinal});
    }
    return rows;
}

inline std::vector<ShownRecord> recordsOf(const cluster::Picture& now) {
    std::vector<ShownRecord> records;
    for (const diagram::PodOwner& owner : diagram::ownersOf(now)) {
        const cluster::Trouble trouble = owner.trouble(now);
        const bool isRed = !trouble.empty() && cluster::isFailure(trouble);
        records.push_back({owner.id, owner.ready, owner.wanted, isRed ? trouble.plain.text() : ""});
    }
    return records;
}

// As it is drawn while no write is told.
inline std::optional<int> storeNumberOf(const cluster::World& world, cluster::Picture now) {
    now.store = cluster::StorePictureMaker().make(world, now, {}, {});
    diagram::LayoutOptions options;
    options.subject = cluster::Subject::Store;

    static const QRegularExpression tally("^(\\d+) of \\d+$");
    for (const diagram::DrawnShape& shape : diagram::layoutOf(now, options).shapes.shapes) {
        if (shape.texts.size() != 3) continue;
        const auto match = tally.match(QString::fromStdString(shape.texts.front().text));
        if (match.hasMatch()) return match.captured(1).toInt();
    }
    return {};
}

} // namespace maqueta::first_clicks
