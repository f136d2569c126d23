#include "diagram/figure/face.h"

#include "base/strings.h"
#include "diagram/application/text_layout.h"

namespace maqueta::diagram {
namespace {

constexpr double faceRow = 17;
constexpr double usualPadding = 14;
constexpr double betweenItems = 4;
constexpr double lidOfStore = 12;
constexpr double endOfQueue = 24;

constexpr std::int32_t mostPods = 8; // More are counted.

Element::Form formOf(const FigurePart& part) {
    switch (shapeOf(part)) {
    case FigurePart::Role::Visitors: return Element::Form::Visitors;
    case FigurePart::Role::Entry: return Element::Form::Ingress;
    case FigurePart::Role::Store: return Element::Form::Store;
    case FigurePart::Role::Queue: return Element::Form::Queue;
    default: return Element::Form::Card;
    }
}

std::string portsTextOf(const FigurePart& part, std::size_t most) {
    if (part.ports.size() <= most) return portsText(part.ports, most);
    return firstAndCount(':' + std::to_string(part.firstPort), part.ports.size());
}

bool hasDarkFace(const FigurePart& part) {
    return part.role == FigurePart::Role::Entry || part.isApiServer;
}

bool faceShowsPorts(const FigurePart& part, Says says) {
    return says == Says::Ports && !part.ports.empty() && !isWayIn(part);
}

bool alwaysShowsFacts(const FigurePart& part, const LayoutOptions& options) {
    if (part.broken || part.hasNamesake || part.hasCounts) return true;
    if (part.role == FigurePart::Role::Entry) return !options.fillsPage;
    return part.role == FigurePart::Role::Group;
}

std::int32_t mostPodsBesideName(const FigurePart& part, const LayoutOptions& options) {
    if (part.narrow) return 1;
    const bool isShort = !options.fillsPage && labelWidth(part.name, figureName) < 70;
    return isShort ? mostPods : 4;
}

Label::Style partNameStyle(const FigurePart& part) {
    const bool isFaint = part.role == FigurePart::Role::Missing || part.lacksPods || part.isRest;
    return isFaint ? Label::Style{15, 400, true} : figureName;
}

// Left and right together.
double faceSidePadding(const FigurePart& part) {
    if (part.role == FigurePart::Role::Entry) return 36;
    if (shapeOf(part) == FigurePart::Role::Queue) return 16 + endOfQueue;
    if (part.isListed) return 24;
    return part.keepsPods ? 14 : 17;
}

} // namespace

std::string portsText(const std::set<std::int32_t>& ports, std::size_t most) {
    if (ports.size() > most)
        return firstAndCount(':' + std::to_string(*ports.begin()), ports.size());
    return base::joined(ports, " ", [](std::int32_t port) { return ':' + std::to_string(port); });
}

double Face::Item::width() const {
    if (kind == Kind::Text) return labelWidth(text, style);
    if (text == "Visitors") return 22;
    if (kind == Kind::Icon) return 18;
    return close ? 12 : 14;
}

double Face::widthOf(const Row& row) {
    double width = -betweenItems;
    for (const Item& item : row) width += item.width() + betweenItems;
    return width;
}

Face::Face(const FigurePart& part, Says says, const Survey& survey)
    : part_(part), padding_(says == Says::Names && !part.keepsPods ? 9 : usualPadding) {
    const bool hasPods = (says != Says::Names || part.keepsPods) && part.pods > 0;
    const bool podsBelowName = hasPods && part.pods > mostPodsBesideName(part, survey.options());

    Row title = hasPods && !podsBelowName ? pods() : Row();
    if (part.role == FigurePart::Role::Visitors) title.push_back({Item::Kind::Icon, "Visitors"});
    title.push_back({Item::Kind::Text, part.name, partNameStyle(part)});
    if (part.isListed && faceShowsPorts(part, says))
        title.push_back({Item::Kind::Text, portsTextOf(part, 1), figureCode});
    if (part.hasOwnStore) title.push_back({Item::Kind::Icon, "Store"});
    rows_.push_back(std::move(title));

    if (podsBelowName) rows_.push_back(pods());
    if (says != Says::Names || alwaysShowsFacts(part, survey.options())) addFacts(says, survey);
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

void Face::addFacts(Says says, const Survey& survey) {
    constexpr double longestFact = 220;
    std::vector<Row> facts;
    if (faceShowsPorts(part_, says) && !part_.isListed)
        facts.push_back({{Item::Kind::Text, portsTextOf(part_, 2), figureCode}});
    // The ports keep their row to themselves, unless a fact would then be lost.
    const bool portsAlone = !facts.empty() && part_.facts.size() < 2;

    for (const std::string& fact : part_.facts)
        facts.push_back({{Item::Kind::Text, shortened(fact, figureSoft, longestFact)}});
    if (says == Says::Images && !part_.image.empty() && part_.image != part_.name &&
        !base::isAmong(part_.image, part_.facts))
        facts.insert(facts.begin() + (part_.broken ? 1 : 0), {{Item::Kind::Text, part_.image}});

    if (part_.bytes > 0) {
        // The volume shares the row of the pods, if they have their own.
        Row& row = rows_.size() > 1 ? rows_.back() : facts.emplace_back();
        std::string size = capacityText(part_.bytes);
        if (part_.hasBytesPerPod && part_.pods > 1)
            size = survey.say({MAQUETA_TEXT("Board", "{size} per pod"), {{"size", size}}});
        row.insert(row.end(),
                   {{Item::Kind::Icon, "PersistentVolumeClaim"}, {Item::Kind::Text, size}});
    }
    packFacts(std::move(facts), portsAlone);
}

// Packs the facts into at most two more rows, and drops those that do not fit.
void Face::packFacts(std::vector<Row> facts, bool firstAlone) {
    constexpr double usualRow = 140;
    const std::size_t first = rows_.size();
    const double room = std::max(part_.narrow ? 0 : usualRow, widthOf(rows_.front()));
    for (Row& fact : facts) {
        const bool icon = fact.front().kind == Item::Kind::Icon;
        const bool full = rows_.size() == first + 2;
        if (rows_.size() > first + (firstAlone ? 1 : 0) &&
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

    size.x += faceSidePadding(part_);
    return {std::max(leastWidth, std::ceil(size.x)),
            size.y + (shapeOf(part_) == Role::Store ? lidOfStore + usualPadding - padding_ : 0)};
}

std::size_t Face::draw(Sketch& sketch, const Box& box) const {
    using Role = FigurePart::Role;
    const std::size_t body =
        sketch.box(formOf(part_), box, part_.name,
                   hasDarkFace(part_) ? Element::Mark::Dark : Element::Mark::None);
    if (part_.node) sketch[body].id = part_.node->id;
    sketch[body].detail = base::joined(part_.facts, " · ");
    sketch[body].problem = part_.problem;
    sketch[body].broken = part_.broken;
    sketch[body].hollow = part_.role == Role::Missing || part_.lacksPods;

    const Point middle = box.centre() + Point{shapeOf(part_) == Role::Queue ? -0.4 * endOfQueue : 0,
                                              shapeOf(part_) == Role::Store ? lidOfStore / 3 : 0};
    // Its rows and their items stand further apart where the box has room to spare.
    const Point spare = Point{box.w, box.h} - size();
    const double pitch = faceRow + std::clamp(spare.y / 4, 0.0, 2.5);
    const double wider = std::clamp(spare.x / 5, 0.0, 2.0);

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
            drawItem(sketch, body, item, {x + item.width() / 2 + (item.close ? 1 : 0), y});
            x += item.width() + betweenItems + (item.close ? 0 : wider);
            if (item.kind == Item::Kind::Text && item.text == part_.name) x += 2 * aside;
        }
        y += pitch;
    }
    return body;
}

void Face::drawItem(Sketch& sketch, std::size_t body, const Item& item, Point centre) const {
    switch (item.kind) {
    case Item::Kind::Text:
        sketch.write(body, centre, item.text,
                     tinted(item.style, hasDarkFace(part_) ? Tint::Inverse : Tint::None),
                     Label::Align::Middle);
        break;
    case Item::Kind::Icon:
        sketch.icon(body, centre, item.text);
        if (item.text == "PersistentVolumeClaim")
            sketch.explain(item.text, MAQUETA_TEXT("Board", "volume"));
        break;
    case Item::Kind::Pod:
    case Item::Kind::UnreadyPod: {
        const application::ObjectId id = part_.node ? part_.node->id : application::ObjectId();
        sketch.pod(centre, 7.8, id.ns, id.name, item.kind == Item::Kind::UnreadyPod);
        break;
    }
    }
}

} // namespace maqueta::diagram
