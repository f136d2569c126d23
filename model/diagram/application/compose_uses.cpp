// What a workload or an Ingress uses hangs below it, or is a line in its card.
#include "base/strings.h"
#include "diagram/application/composer.h"

#include <array>

namespace maqueta::diagram {

using application::EdgeType;

namespace {

constexpr std::string_view claimKind = "PersistentVolumeClaim";
constexpr double betweenTags = 7;
constexpr double tagMargins = 42; // A sheet has its icon and its folded corner beside the name.
constexpr double claimBoxMargins = 22;
constexpr double widestRow = 300;
constexpr std::size_t mostClaimsInRow = 3; // So many claims of one template stand side by side.

const char* wordOn(application::EdgeOrigin origin) {
    switch (origin) {
    case application::EdgeOrigin::Environment: return MAQUETA_TEXT("Board", "env");
    case application::EdgeOrigin::Files: return MAQUETA_TEXT("Board", "files");
    case application::EdgeOrigin::PullSecret: return MAQUETA_TEXT("Board", "pull");
    case application::EdgeOrigin::Tls: return "TLS";
    default: return "";
    }
}

} // namespace

std::vector<Composer::Use> Composer::uses() const {
    const auto* workload = plan_.main->as<application::Workload>();
    std::vector<Use> all;
    for (const std::size_t edge : survey_.from(plan_.main->id, EdgeType::Uses)) {
        const Node& used = *graph_.find(graph_.edges[edge].to);
        if ((workload && base::isAmong(used.id, workload->madeClaims)) ||
            (!all.empty() && all.back().id == used.id))
            continue;
        const auto* claim = used.as<application::Claim>();
        all.push_back({used.id, used.id.kind, used.id.name, edge, claim ? claim->bytes : 0});
    }
    if (!workload) return all;
    for (const application::ClaimTemplate& pattern : workload->claimTemplates) {
        Use use{.kind = std::string(claimKind), .name = pattern.name, .bytes = pattern.bytes};
        for (const ObjectId& claim : workload->madeClaims)
            if (claim.name.starts_with(pattern.name + '-' + plan_.main->id.name + '-'))
                use.claims.push_back(claim);
        all.push_back(std::move(use));
    }
    return all;
}

std::string Composer::useText(const Use& use) const {
    return use.bytes > 0 ? use.name + " · " + capacityText(use.bytes) : use.name;
}

void Composer::foldUse(const Use& use, std::size_t into) {
    for (const ObjectId& claim : use.claims) foldAway(claim, into);
    if (use.id.empty()) return;
    if (at(into).id != use.id)
        foldAway(use.id, into);
    else if (const Node* bound = survey_.volumeOf(use.id))
        foldAway(bound->id, into);
}

std::size_t Composer::line(std::size_t body, Point& cursor, const ObjectId& id,
                           const std::string& icon, const std::string& text,
                           const std::string& widest) {
    constexpr double inset = 7, besideText = 25;
    const double row = m_.line + 2, margin = isFolded(UnitFold::Volumes) && !paper_ ? 1 : 2.5;
    Element& host = at(body);
    const double wide = std::min(besideText + labelWidth(widest.empty() ? text : widest, m_.plain),
                                 host.box.w - 2 * inset);

    if (cursor.x == 0) { // The first line.
        if (host.form == Form::Card || !paper_) host.rules.push_back(host.box.h);
        host.box.h += 2 * margin;
    }
    if (cursor.x == 0 || paper_ || cursor.x + wide > host.box.w - inset)
        cursor = {inset, host.box.h - margin};

    const std::size_t told =
        add(Form::Line, id, {host.box.x + cursor.x, host.box.y + cursor.y, wide, 0});
    at(told).detail = text;
    TextLayout words = textLayout(told, 2, 0, row);
    words.icon(icon);
    if (icon == "NetworkPolicy")
        words.sentence(text, m_.plain);
    else
        words.put(survey_.shownName(text), icon == "Hint" ? m_.soft : m_.plain);
    at(told).box.h = row + words.grown();
    host.box.h = std::max(host.box.h, cursor.y + at(told).box.h + margin);
    cursor.x += wide + 4;
    return told;
}

void Composer::usesAsLines(std::size_t body, Point& cursor) {
    if (isFolded(UnitFold::Uses)) namesAsLines(body, cursor, uses());
}

void Composer::namesAsLines(std::size_t body, Point& cursor, const std::vector<Use>& all) {
    for (const Use& use : all) {
        foldUse(use, line(body, cursor, use.id, use.kind, useText(use)));
        std::vector<ObjectId> claims = use.claims;
        claims.push_back(use.id);
        for (const ObjectId& claim : claims)
            if (const Node* bound = survey_.volumeOf(claim); bound && !bound->generated && paper_)
                line(body, cursor, bound->id, bound->id.kind, bound->id.name);
    }
}

std::size_t Composer::addUseBox(const Use& use, const Box& box, const std::string& text) {
    const bool isClaim = use.kind == claimKind;
    const std::size_t made = add(isClaim ? Form::Claim : Form::Sheet, use.id, box);
    at(made).name = use.name;
    at(made).detail = capacityText(use.bytes);
    const double row = m_.signHeight - 2;
    TextLayout words = textLayout(made, isClaim ? claimBoxMargins / 2 : 7, isClaim ? 7 : 10, row);
    if (!isClaim) words.icon(use.kind);
    at(made).box.h = row + words
                               .put(survey_.shownName(text),
                                    {isClaim ? m_.plain.px : std::min(13.0, m_.strong.px), 500})
                               .grown();
    return made;
}

// The box has the name and the size, and is as wide as they need.
std::size_t Composer::addWholeUseBox(const Use& use, Point corner) {
    const std::string text = useText(use);
    const double wide =
        labelWidth(text, {13, 500}) + (use.kind == claimKind ? claimBoxMargins : tagMargins);
    return addUseBox(use, {corner.x, corner.y, std::min(wide, width_ - corner.x), 0}, text);
}

// Returns the y below the volume. Its place is kept while the claim has none.
double Composer::volume(const Node* node, std::size_t claim, const Box& box) {
    constexpr double drum = 26;
    const std::size_t made =
        add(Form::Volume, node ? node->id : ObjectId(), {box.x, box.y, box.w, drum + 2 * 15 + 4});
    at(made).hollow = !node;
    at(made).icons.push_back({"PersistentVolume", {box.w / 2, drum / 2}, 36});
    const auto* facts = node ? node->as<application::Volume>() : nullptr;
    const auto write = [&](double below, const std::string& text, const Label::Style& style) {
        if (!text.empty() && labelWidth(text, style) <= box.w + betweenTags - 2)
            at(made).labels.push_back(
                {{box.w / 2, drum + below}, text, style, Label::Align::Middle});
    };
    if (facts) at(made).detail = capacityText(facts->bytes);
    write(15, facts ? at(made).detail : say(MAQUETA_TEXT("Board", "no volume")),
          facts ? Label::Style{m_.plain.px, 600} : m_.soft);
    if (facts) write(30, facts->zone, m_.soft);
    if (claim != made)
        connect(claim, made, {{box.centre().x, at(claim).box.bottom()}, {box.centre().x, box.y}});
    return at(made).box.bottom();
}

// Returns one Use for each replica's claim, or the template itself if there are too many replicas.
std::vector<Composer::Use> Composer::claimsOfReplicas(const Use& claims) const {
    const std::int32_t replicas = plan_.main->as<application::Workload>()->replicas.value_or(1);
    if (replicas < 1 || std::cmp_greater(replicas, mostClaimsInRow)) return {claims};
    std::vector<Use> each;
    std::vector<ObjectId> left = claims.claims;
    for (std::int32_t i = 0; i < replicas; ++i) {
        const ObjectId id{claims.kind, plan_.main->id.ns,
                          claims.name + '-' + plan_.main->id.name + '-' + std::to_string(i)};
        each.push_back(
            {std::erase(left, id) > 0 ? id : ObjectId(), id.kind, id.name, {}, claims.bytes});
    }
    each.back().claims = std::move(left); // Claims left over from a scale-down.
    return each;
}

// Returns false, and adds nothing, where the row would be too wide.
bool Composer::addUsesInRow(std::size_t above, std::vector<Use> all) {
    const bool volumes = !isFolded(UnitFold::Volumes);
    const auto textOf = [&](const Use& use) { return volumes ? use.name : useText(use); };
    const auto widthOf = [&](const Use& use) {
        return use.kind == claimKind
                   ? std::max(72.0, labelWidth(textOf(use), {12, 500}) + claimBoxMargins)
                   : labelWidth(use.name, {13, 500}) + tagMargins;
    };

    double wide = -betweenTags;
    for (const Use& use : all) wide += widthOf(use) + betweenTags;
    if (volumes && all.size() == 1 && all[0].id.empty()) {
        const double each =
            widthOf({.kind = all[0].kind, .name = all[0].name + '-' + plan_.main->id.name + "-0"});
        if (const double three = mostClaimsInRow * (each + betweenTags) - betweenTags;
            three <= widestRow) {
            wide = three;
            all = claimsOfReplicas(all[0]);
        }
    }
    if (wide <= widestRow) shortfall_.wanted = std::max(shortfall_.wanted, wide - width_);
    if (wide > width_ + 0.5) return false;

    const double top = y_;
    double x = 0;
    for (const Use& use : all) {
        const std::size_t made = addUseBox(use, {x, top + m_.arrow, widthOf(use), 0}, textOf(use));
        const Box box = at(made).box;
        const double stem = use.kind == claimKind ? box.centre().x : box.x + 24;
        Connector& arrow = connectUse(use, above, made, {{stem, top}, {stem, box.y}});
        if (!isFolded(UnitFold::ArrowWords) && !arrow.says.empty())
            arrow.label = Label{{10, 16}, arrow.says, m_.soft};

        y_ = std::max(y_, box.bottom());
        x = box.right() + betweenTags;
        if (volumes && use.kind == claimKind)
            addVolumeBelow(use, made);
        else
            foldUse(use, made);
    }
    return true;
}

Connector& Composer::connectUse(const Use& use, std::size_t from, std::size_t to,
                                std::vector<Point> points) {
    Connector& arrow = connect(from, to, std::move(points));
    arrow.edge = use.edge;
    if (use.edge && use.kind != claimKind) arrow.says = say(wordOn(graph_.edges[*use.edge].origin));
    return arrow;
}

void Composer::addVolumeBelow(const Use& use, std::size_t element) {
    for (const ObjectId& claim : use.claims) foldAway(claim, element);
    const Node* bound =
        survey_.volumeOf(use.id.empty() && !use.claims.empty() ? use.claims[0] : use.id);
    const Box box = at(element).box;
    y_ = std::max(y_, volume(bound, element, {box.x, box.bottom() + m_.arrow - 5, box.w, 0}));
}

// Adds the used objects and the problems below a card. A few objects stand side by side. More of
// them, and problems, branch off a vertical line at the left.
void Composer::addUsesAndProblems(std::size_t above) {
    constexpr double stem = 13, indent = 32;
    const double top = y_;
    const std::vector<Use> all = isFolded(UnitFold::Uses) ? std::vector<Use>() : uses();
    const bool stemless = std::ranges::all_of(plan_.problems, [&](std::size_t index) {
        return graph_.problems[index].kind == application::Problem::Kind::Policy;
    });
    if (!all.empty() && !(stemless && addUsesInRow(above, all)))
        for (const Use& use : all) {
            const std::size_t made = addWholeUseBox(use, {indent, y_ + betweenTags});
            const Box box = at(made).box;
            Connector& arrow = connectUse(
                use, above, made, {{stem, top}, {stem, box.centre().y}, {indent, box.centre().y}});
            if (!isFolded(UnitFold::ArrowWords) && !arrow.says.empty() &&
                box.right() + 6 + labelWidth(arrow.says, m_.soft) <= width_)
                arrow.label =
                    Label{{box.right() + 6 - stem, box.centre().y + 4 - top}, arrow.says, m_.soft};
            foldUse(use, made);
            y_ = box.bottom();
        }
    problems(above, top);
}

void Composer::loneUse() {
    const Node& node = *plan_.main;
    if (const Node* bound = survey_.volumeOf(node.id); paper_ && bound && !bound->generated)
        return otherKind();
    if (node.as<application::Volume>()) {
        constexpr double drum = 64;
        y_ = volume(&node, 0, {0, 0, drum, 0});
        at(0).box.w = width_;
        TextLayout words = textLayout(0, drum, 0, 26);
        y_ = at(0).box.h =
            std::max(y_, 26 + words.put(survey_.shownName(node.id.name), m_.signName).grown());
    } else {
        const auto* claim = node.as<application::Claim>();
        const Use use{node.id, node.id.kind, node.id.name, {}, claim ? claim->bytes : 0};
        const Box box = at(addWholeUseBox(use, {})).box;
        y_ = box.bottom();
        if (claim && !isFolded(UnitFold::Volumes) && plan_.problems.empty())
            y_ = volume(survey_.volumeOf(node.id), 0, {0, y_ + m_.arrow - 5, box.w, 0});
        else
            foldUse(use, 0);
    }
    addExits(0, {at(0).box.right(), m_.signHeight / 2 - 1});
    problems(0, y_);
}

} // namespace maqueta::diagram
