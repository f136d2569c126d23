#include "diagram/application/composer.h"

#include "base/strings.h"

namespace maqueta::diagram {

using application::EdgeType;

namespace {

constexpr double problemIconSize = 20;

// Composes again with more width while words lack room.
template <class Build>
Piece widened(const Survey& survey, const Plan& plan, UnitFold fold, double least, double most,
              Build build) {
    constexpr int mostTries = 4;
    double width = least;
    for (int tries = 1;; ++tries) {
        Composer composer(survey, plan, fold, width);
        Piece piece = build(composer);
        piece.width = width;
        const Shortfall& lack = composer.shortfall();
        // Words that fit exactly would wrap by a rounding error, so they get a little more.
        const double wanted = lack.wanted > 0 ? std::min(lack.wanted + 0.5, most - width) : 0;
        const double more = std::max(lack.needed > 0.5 ? lack.needed : 0, wanted);
        if (more < 0.01 || tries == mostTries) return piece;
        width += more;
    }
}

} // namespace

Piece compose(const Survey& survey, const Plan& plan, UnitFold fold, double least, double most) {
    return widened(survey, plan, fold, least, most, [](Composer& c) { return c.unit(); });
}

Piece composeFrame(const Survey& survey, const std::string& group, UnitFold fold) {
    constexpr double least = 100, any = 10'000;
    return widened(survey, {.key = group}, fold, least, any,
                   [&](Composer& c) { return c.frame(survey.groups().at(group)); });
}

Piece composeGroup(const Survey& survey, const std::string& group) {
    const double width = survey.onPaper() ? 196 : 140;
    const GroupPlan rest{.name = survey.say({MAQUETA_TEXT("Board", "In no group")})};
    return widened(survey, {.key = group}, UnitFold::Arrow, width, 196, [&](Composer& c) {
        return c.overview(group.empty() ? rest : survey.groups().at(group));
    });
}

Composer::Composer(const Survey& survey, const Plan& plan, UnitFold fold, double width)
    : survey_(survey)
    , graph_(survey.graph())
    , plan_(plan)
    , fold_(fold)
    , paper_(survey.onPaper())
    , width_(width) {
    const double small = paper_ ? 13 : 12;
    m_.name = {sizeFor({.paper = 15, .roomy = 16, .compact = 13}), 600};
    m_.signName = {sizeFor({.paper = 15, .roomy = 14, .compact = 13}), 600};
    m_.strong = {sizeFor({.paper = 13, .roomy = 14, .compact = 12}), 600};
    m_.code = {.px = small, .soft = !paper_, .mono = true};
    m_.soft = {.px = small, .soft = true};
    m_.plain = {.px = small};

    m_.line = sizeFor({.paper = 17, .roomy = 19, .compact = 16});
    m_.signHeight = sizeFor({.paper = 28, .roomy = 30, .compact = 24});
    m_.arrow = paper_ || !isFolded(UnitFold::ArrowWords) ? 25 : 15;
}

double Composer::sizeFor(const Sizes& sizes) const {
    if (paper_) return sizes.paper;
    return isFolded(UnitFold::Volumes) ? sizes.compact : sizes.roomy;
}

Piece Composer::unit() {
    const Node* main = plan_.main;
    if (plan_.tier == application::Tier::Entry) entrance();
    if (plan_.visitors) {
        visitors();
    } else if (!main) {
        problem(plan_.problems.front(), 0);
        addEntry(plan_.key, 0, 20);
        piece_.entries[plan_.key].room = 0;
    } else if (!plan_.listed.empty() && plan_.listed.front() == main) {
        list();
    } else if (main->as<application::Other>()) {
        otherKind();
    } else if (main->as<application::Workload>()) {
        isFolded(UnitFold::Units) ? workloadInOneLine() : workload();
    } else if (main->as<application::Router>()) {
        router();
    } else if (main->as<application::Service>()) {
        service();
    } else if (main->as<application::Data>() || main->as<application::Claim>() ||
               main->as<application::Volume>()) {
        loneUse();
    } else {
        loneRule();
    }
    if (plan_.hubCallers > 0) hubCaption();
    piece_.height = y_;
    return std::move(piece_);
}

std::size_t Composer::add(Form form, const ObjectId& id, const Box& box) {
    piece_.elements.push_back({.form = form, .id = id, .box = box, .name = id.name});
    return piece_.elements.size() - 1;
}

TextLayout Composer::textLayout(std::size_t element, double left, double right, double row) {
    constexpr double belowMiddle = 4.7;
    return {
        at(element), shortfall_, {left, row / 2 + belowMiddle}, at(element).box.w - right, m_.line};
}

Connector& Composer::connect(std::size_t from, std::size_t to, std::vector<Point> points) {
    return piece_.connectors.emplace_back(
        Connector{.from = from, .to = to, .road = {std::move(points)}});
}

void Composer::addEntry(const std::string& key, std::size_t element, double height) {
    const Box& box = at(element).box;
    piece_.entries[key] = {element, {box.x, box.y + height / 2}, height - 10};
}

void Composer::foldAway(const ObjectId& id, std::size_t into) {
    piece_.folded.emplace_back(id, into);
    if (const Node* bound = survey_.volumeOf(id)) piece_.folded.emplace_back(bound->id, into);
}

// All lines of the main object that have no exit yet leave at this point.
void Composer::addExits(std::size_t element, Point tail) {
    for (const EdgeType type :
         {EdgeType::Routes, EdgeType::Selects, EdgeType::Calls, EdgeType::Owns, EdgeType::Refers})
        for (const std::size_t edge : survey_.from(plan_.main->id, type))
            if (!base::findBy(piece_.exits, &Piece::Exit::edge, edge))
                piece_.exits.push_back({element, tail, graph_.edges[edge].to.text(), edge});
    for (const std::size_t index : plan_.apart)
        if (!base::findBy(piece_.exits, &Piece::Exit::problem, index))
            piece_.exits.push_back(
                {element, tail, survey_.unitKeyOf(graph_.problems[index]), {}, index});
    std::erase_if(piece_.exits, [&](const Piece::Exit& exit) {
        return exit.says.empty() && plan_.badges.contains(survey_.badgeOf(exit.to));
    });
}

void Composer::problem(std::size_t index, double x, std::ptrdiff_t calls) {
    const application::Problem& told = graph_.problems[index];
    const std::size_t reason = add(Form::Dangling, told.object, {x, y_, width_ - x, 0});
    at(reason).problem = index;
    at(reason).name = calls > 1 ? say(MAQUETA_TEXT("Board", "{n} calls are blocked"),
                                      {{"n", std::to_string(calls)}})
                                : survey_.say(told.title);

    TextLayout words = textLayout(reason, 0, 0, problemIconSize);
    if (survey_.isHint(index)) {
        at(reason).hollow = true;
        at(reason).name = hintText(told);
        words.icon("Hint").sentence(at(reason).name, m_.soft);
        y_ += at(reason).box.h = problemIconSize + words.grown();
        return;
    }
    words.icon(told.kind == application::Problem::Kind::Policy ? "Refused" : "Problem",
               problemIconSize);
    words.sentence(at(reason).name, m_.signName);
    y_ += problemIconSize + words.grown();

    // Below a unit there is less width, so the details are not indented.
    const double left = plan_.main ? 0 : problemIconSize + 5;
    // Folding keeps the details if the title only names what is missing, or the object is selected.
    const bool named = !told.target.empty() && at(reason).name.starts_with(told.target.name);
    const bool selected = survey_.options().selected == told.object.text();
    const bool showsDetails = paper_ || named || selected || !isFolded(UnitFold::Arrow);
    for (const base::Sentence& detail : told.details) {
        const std::string text = survey_.say(detail);
        at(reason).detail += (at(reason).detail.empty() ? "" : " ") + text;
        if (!showsDetails) continue;
        TextLayout more(at(reason), shortfall_, {left, y_ - at(reason).box.y + m_.line - 5},
                        width_ - x, m_.line);
        y_ += m_.line +
              more.sentence(text, {.px = m_.line > 16 ? 13.0 : 12.0, .soft = !paper_}).grown();
    }
    at(reason).box.h = y_ - at(reason).box.y;

    const bool showsFix = !paper_ && (selected || !isFolded(UnitFold::Units));
    if (showsFix) addFixButton(index, x + left, width_ - x - left);
}

void Composer::addFixButton(std::size_t index, double x, double room) {
    const application::Problem& told = graph_.problems[index];
    if (!told.remedy) return;

    const std::string label = survey_.say(told.remedy->label);
    const Label::Style style{m_.line > 16 ? 13.0 : 12.0, 500};
    const double wide = std::min(labelWidth(label, style) + 24, room);
    const std::size_t button = add(Form::Button, told.object, {x, y_ + 5, wide, 0});
    at(button).problem = index;
    at(button).name = label;

    const double grown =
        textLayout(button, 12, 8, m_.signHeight - 2).sentence(label, style).grown();
    at(button).box.h = m_.signHeight - 2 + grown;
    y_ = at(button).box.bottom();
}

// Adds the unit's problems below it. They branch off a vertical line at the left.
void Composer::problems(std::size_t above, double stemTop) {
    constexpr double stem = 13, indent = 26;
    for (const std::size_t index : plan_.problems) {
        const application::Problem& told = graph_.problems[index];
        const bool refusal = told.kind == application::Problem::Kind::Policy;
        // A page tells once what one policy refuses.
        std::vector<std::size_t> alike;
        for (const std::size_t other : plan_.problems)
            if (paper_ && refusal && graph_.problems[other].kind == told.kind &&
                graph_.problems[other].details[0].text() == told.details[0].text())
                alike.push_back(other);
        if (!alike.empty() && alike.back() != index) continue;

        y_ += survey_.isHint(index) ? 3 : m_.arrow / 2 + 2;
        const std::size_t reason = piece_.elements.size();
        const double middle = y_ + 10;
        problem(index, refusal && index == plan_.problems.back() ? 3 : indent, std::ssize(alike));
        if (!refusal)
            connect(above, reason, {{stem, stemTop}, {stem, middle}, {indent, middle}}).problem =
                index;
    }
}

std::string Composer::say(const char* pattern, base::SentenceFields fields) const {
    return survey_.say({pattern, std::move(fields)});
}

} // namespace maqueta::diagram
