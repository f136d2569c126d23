#include "diagram/figure/face.h"

#include "base/strings.h"
#include "diagram/board/text_layout.h"

namespace maqueta::diagram {
namespace {

constexpr double faceRow = 17, usualPadding = 14, betweenItems = 4, lidOfStore = 12,
                 endOfQueue = 24;

constexpr std::int32_t mostPods = 8; // More are counted.

Element::Form formOf(const FigurePart& part) {
    switch (part.role) {
    case FigurePart::Role::Visitors: return Element::Form::Visitors;
    case FigurePart::Role::Entry: return Element::Form::Ingress;
    case FigurePart::Role::Store: return Element::Form::Store;
    case FigurePart::Role::Queue: return Element::Form::Queue;
    default: return Element::Form::Card;
    }
}

std::string portsTextOf(const FigurePart& part, std::size_t most) {
    return part.ports.size() > most
               ? ':' + std::to_string(part.firstPort) + " +" + std::to_string(part.ports.size() - 1)
               : portsText(part.ports, most);
}

} // namespace

std::string portsText(const std::set<std::int32_t>& ports, std::size_t most) {
    if (ports.size() > most)
        return ':' + std::to_string(*ports.begin()) + " +" + std::to_string(ports.size() - 1);
    return base::joined(ports, " ", [](std::int32_t port) { return ':' + std::to_string(port); });
}

double Face::Item::width() const {
    if (kind == Kind::Text) return labelWidth(text, style);
    return text == "Visitors" ? 22 : kind == Kind::Icon ? 18 : close ? 12 : 14;
}

double Face::widthOf(const Row& row) {
    double width = -betweenItems;
    for (const Item& item : row) width += item.width() + betweenItems;
    return width;
}

Face::Face(const FigurePart& part, Says says, const Survey& survey)
    : part_(part), padding_(says == Says::Names && !part.keepsPods ? 9 : usualPadding) {
    using Role = FigurePart::Role;
    // A short name leaves room for more pods beside it.
    const bool isShort = !survey.options().fillsPage && labelWidth(part.name, figureName) < 70;
    const std::int32_t mostBesideName = isShort ? mostPods : 4;
    const bool hasPods = (says != Says::Names || part.keepsPods) && part.pods > 0;
    const bool apart = hasPods && part.pods > (part.narrow ? 1 : mostBesideName);
    Row title = hasPods && !apart ? pods() : Row();
    if (part.role == Role::Visitors) title.push_back({Item::Kind::Icon, "Visitors"});
    title.push_back({Item::Kind::Text, part.name,
                     part.role == Role::Missing || part.lacksPods || part.isRest
                         ? Label::Style{15, 400, true}
                         : figureName});
    if (part.isListed && says == Says::Ports && !part.ports.empty() && !isWayIn(part))
        title.push_back({Item::Kind::Text, portsTextOf(part, 1), figureCode});
    if (part.hasOwnStore) title.push_back({Item::Kind::Icon, "Store"});
    rows_.push_back(std::move(title));
    if (apart) rows_.push_back(pods());
    if (says != Says::Names || part.broken || part.role == Role::Group || part.hasNamesake ||
        part.hasCounts || (part.role == Role::Entry && !survey.options().fillsPage))
        addFacts(says, survey);
}

Face::Row Face::pods() const {
    Row row;
    for (std::int32_t i = 0; i < (part_.pods > mostPods ? 1 : part_.pods); ++i)
        row.push_back({i < part_.pods - part_.unready ? Item::Kind::Pod : Item::Kind::UnreadyPod});
    for (std::size_t i = 0; i + 1 < row.size(); ++i) row[i].close = true;
    if (part_.pods > mostPods)
        row.push_back({Item::Kind::Text, "×" + std::to_string(part_.pods), figurePlain});
    return row;
}

// At most two rows have them.
void Face::addFacts(Says says, const Survey& survey) {
    constexpr double usualRow = 140, longestFact = 220;
    std::vector<Row> facts;
    if (says == Says::Ports && !part_.ports.empty() && !isWayIn(part_) && !part_.isListed)
        facts.push_back({{Item::Kind::Text, portsTextOf(part_, 2), figureCode}});
    // The ports keep their row to themselves, unless a fact would then be lost.
    const bool portsAlone = !facts.empty() && part_.facts.size() < 2;
    for (const std::string& fact : part_.facts)
        facts.push_back({{Item::Kind::Text, shortened(fact, figureSoft, longestFact)}});
    if (says == Says::Images && !part_.image.empty() && !base::isAmong(part_.image, part_.facts))
        facts.insert(facts.begin() + (part_.broken ? 1 : 0), {{Item::Kind::Text, part_.image}});
    if (part_.bytes > 0) {
        // It shares the row of the pods, where they have one.
        Row& row = rows_.size() > 1 ? rows_.back() : facts.emplace_back();
        std::string size = capacityText(part_.bytes);
        if (part_.hasBytesPerPod && part_.pods > 1)
            size = survey.say({MAQUETA_TEXT("Board", "{size} per pod"), {{"size", size}}});
        row.insert(row.end(),
                   {{Item::Kind::Icon, "PersistentVolumeClaim"}, {Item::Kind::Text, size}});
    }
    const std::size_t first = rows_.size();
    const double room = std::max(part_.narrow ? 0 : usualRow, widthOf(rows_.front()));
    for (Row& fact : facts) {
        const bool icon = fact.front().kind == Item::Kind::Icon;
        const bool full = rows_.size() == first + 2;
        if (rows_.size() > first + (portsAlone ? 1 : 0) &&
            widthOf(rows_.back()) + widthOf(fact) + 10 <= room * (full ? 1.4 : 1)) {
            if (!icon) rows_.back().push_back({Item::Kind::Text, "·"});
            rows_.back().insert(rows_.back().end(), fact.begin(), fact.end());
        } else if (!full) {
            rows_.push_back(std::move(fact));
        }
    }
}

Point Face::size() const {
    using Role = FigurePart::Role;
    constexpr double leastWidth = 62;
    Point size{0, padding_ + faceRow * double(rows_.size())};
    for (const Row& row : rows_) size.x = std::max(size.x, widthOf(row));
    if (part_.role == Role::Visitors) return {size.x + 8, 26};
    size.x += part_.role == Role::Entry   ? 36
              : part_.role == Role::Queue ? 16 + endOfQueue
              : part_.isListed            ? 24
              : part_.keepsPods           ? 14
                                          : 17;
    return {std::max(leastWidth, std::ceil(size.x)),
            size.y + (part_.role == Role::Store ? lidOfStore + usualPadding - padding_ : 0)};
}

std::size_t Face::draw(Sketch& sketch, const Box& box) const {
    using Role = FigurePart::Role;
    const bool dark = part_.role == Role::Entry || part_.isApiServer;
    const std::size_t body = sketch.box(formOf(part_), box, part_.name,
                                        dark ? Element::Mark::Dark : Element::Mark::None);
    const application::ObjectId id = part_.node ? part_.node->id : application::ObjectId();
    sketch[body].id = id;
    sketch[body].detail = base::joined(part_.facts, " · ");
    sketch[body].problem = part_.problem;
    sketch[body].broken = part_.broken;
    sketch[body].hollow = part_.role == Role::Missing || part_.lacksPods;
    const Point middle = box.centre() + Point{part_.role == Role::Queue ? -0.4 * endOfQueue : 0,
                                              part_.role == Role::Store ? lidOfStore / 3 : 0};
    // Its rows and their items stand further apart where the box has room to spare.
    const Point spare = Point{box.w, box.h} - size();
    const double pitch = faceRow + std::clamp(spare.y / 4, 0.0, 2.5),
                 wider = std::clamp(spare.x / 5, 0.0, 2.0);
    double y = middle.y - pitch * double(rows_.size() - 1) / 2;
    for (const Row& row : rows_) {
        const auto gaps = double(std::ranges::count(row, false, &Item::close) - 1);
        double x = middle.x - (widthOf(row) + gaps * wider) / 2;
        // In a list, names and ports stand in columns.
        const bool listed =
            part_.isListed && part_.role == Role::Workload && &row == &rows_.front();
        const double aside = listed ? std::max(0.0, x - box.x - 11) : 0;
        x -= aside;
        for (const Item& item : row) {
            const Point centre{x + item.width() / 2 + (item.close ? 1 : 0), y};
            switch (item.kind) {
            case Item::Kind::Text:
                sketch.write(body, centre, item.text,
                             tinted(item.style, dark ? Tint::Inverse : Tint::None),
                             Label::Align::Middle);
                break;
            case Item::Kind::Icon:
                sketch.icon(body, centre, item.text);
                if (item.text == "PersistentVolumeClaim")
                    sketch.explain(item.text, MAQUETA_TEXT("Board", "volume"));
                break;
            case Item::Kind::Pod:
            case Item::Kind::UnreadyPod:
                sketch.pod(centre, 7.8, id.ns, id.name, item.kind == Item::Kind::UnreadyPod);
                break;
            }
            x += item.width() + betweenItems + (item.close ? 0 : wider);
            if (item.kind == Item::Kind::Text && item.text == part_.name) x += 2 * aside;
        }
        y += pitch;
    }
    return body;
}

} // namespace maqueta::diagram
