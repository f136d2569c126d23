// Composes the units that have no workload, and the headings and boxes of groups.
#include "application/figure/side_file.h"
#include "base/strings.h"
#include "diagram/application/composer.h"
#include "visits/visitors.h"

namespace maqueta::diagram {
namespace {

// Returns the line that takes the visits of these visitors: the one with the longest path.
const application::RouterLine* lineFor(const application::Router& router,
                                       const cluster::VisitorsPicture& visitors) {
    const auto aim = cluster::readAim(visitors.to);
    const application::RouterLine* best = nullptr;
    for (const application::RouterLine& line : router.lines)
        if (aim && (line.host.empty() || line.host == aim->first) &&
            aim->second.starts_with(application::Router::pathFor(line)) &&
            (!best || line.path.size() > best->path.size()))
            best = &line;
    return best;
}

// Returns "shop.example/cart", "/cart POST", or "HTTP :80" of a listener.
std::string wordsOfLine(const application::Router& router, const application::RouterLine& line) {
    if (line.service.empty())
        return line.when + ' ' + (router.hosts.size() > 1 ? line.host : "") + ':' +
               std::to_string(line.port);
    return (router.hosts.size() > 1 ? line.host : "") + line.path +
           (line.when.empty() ? "" : ' ' + line.when);
}

// Returns nothing where the lines name their own hosts.
std::string hostsOfRouter(const application::Router& router) {
    const std::size_t count = router.hosts.size();
    if (router.kind == "Ingress")
        return count < 2 ? router.hostsText() + (router.tls ? " :443" : " :80") : "";
    if (router.kind == "Gateway") return count == 1 ? router.hosts[0] : "";
    return count < 2 ? router.hostsText() : router.hosts[0] + " +" + std::to_string(count - 1);
}

bool shareTarget(const application::RouterLine& a, const application::RouterLine& b) {
    return !a.service.empty() && !a.percent && !b.percent &&
           std::tie(a.ns, a.service, a.port, a.portName) ==
               std::tie(b.ns, b.service, b.port, b.portName);
}

std::vector<const application::RouterLine*> linesByTarget(const application::Router& router) {
    std::vector<const application::RouterLine*> lines;
    for (const application::RouterLine& line : router.lines) {
        const auto last = std::find_if(lines.rbegin(), lines.rend(), [&](const auto* other) {
            return shareTarget(*other, line);
        });
        lines.insert(last == lines.rend() ? lines.end() : last.base(), &line);
    }
    return lines;
}

bool mostlyFail(const cluster::VisitorsPicture& visitors) {
    return visitors.lately.failing() >= cluster::VisitSummary::Failing::Most;
}

struct GroupTotals {
    std::size_t workloads = 0;
    std::size_t services = 0;
    std::size_t problems = 0;  // Without hints.
    std::optional<Tally> pods; // Without Jobs and bare pods.
};

GroupTotals totalsOfGroup(const Survey& survey, const std::string& group) {
    GroupTotals totals;
    for (const Plan& plan : survey.plans()) {
        if (plan.group != group) continue;
        for (const std::size_t problem : plan.problems)
            if (!survey.isHint(problem)) ++totals.problems;

        if (!plan.main) continue;
        if (plan.main->as<application::Workload>()) ++totals.workloads;
        totals.services += plan.main->as<application::Service>() ? 1 : plan.signs.size();

        const application::ObjectId& id = plan.main->id;
        const std::optional<Tally> tally = survey.tallyOf(id);
        if (!tally || cluster::runsOnce(id.kind) || id.kind == "Pod") continue;
        const Tally sum = totals.pods.value_or(Tally());
        totals.pods = Tally{sum.ready + tally->ready, sum.wanted + tally->wanted};
    }
    return totals;
}

} // namespace

void Composer::service() {
    const std::size_t board = sign(*plan_.main, width_, paper_ || plan_.problems.empty());
    addExits(board, {width_, at(board).box.centre().y});
    problems(board, y_);
}

void Composer::router() {
    const Node& node = *plan_.main;
    const auto& facts = *node.as<application::Router>();
    const bool roomy = paper_ || !isFolded(UnitFold::Volumes);

    const std::size_t body = add(Form::Ingress, node.id, {0, y_, paper_ ? width_ - 8 : width_, 0});
    const double row = sizeFor({.paper = 34, .roomy = 42, .compact = 26});
    TextLayout title = textLayout(body, 11, 14, row);
    title.icon(node.id.kind, roomy ? 19 : 16)
        .put(survey_.shownName(node.id.name), m_.name)
        .tryRight(node.id.kind, m_.soft);
    double h = row + title.grown();

    TextLayout hosts(at(body), shortfall_, {11, h + 9}, at(body).box.w - 8, m_.line);
    at(body).detail = hostsOfRouter(facts);
    if (!at(body).detail.empty() && !isFolded(UnitFold::Pods))
        h += (roomy ? 19 : 16) + hosts.put(at(body).detail, m_.code).grown();
    at(body).box.h = h;

    addEntry(node.id.text(), body, roomy ? 56 : 28);
    piece_.entries[node.id.text()].room = 10;

    if (isFolded(UnitFold::Units)) {
        for (const Use& use : uses()) foldUse(use, body);
    } else {
        if (paper_) at(body).box.h -= 5;
        Point cursor;
        usesAsLines(body, cursor);
        if (paper_ && cursor.x == 0) at(body).box.h += 5;
        rules(body);
    }

    y_ = at(body).box.bottom();
    addExits(body, {at(body).box.right(), at(body).box.centre().y});
    addUsesAndProblems(body);
}

// Each rule is a row, and its arrow leaves at the row's end. Rules with one target share an arrow.
void Composer::rules(std::size_t body) {
    const std::size_t most = paper_ ? 1000 : 12;
    const auto lines = linesByTarget(*plan_.main->as<application::Router>());
    for (std::size_t i = 0; i < std::min(lines.size(), most); ++i)
        addRule(body, *lines[i], i > 0 && shareTarget(*lines[i - 1], *lines[i]));
    if (lines.size() <= most) return;

    Element& host = at(body);
    TextLayout words = nextRuleRow(host);
    words.put("+" + std::to_string(lines.size() - most), m_.soft);
    host.rules.push_back(host.box.h);
    host.box.h += ruleHeight() + words.grown();
}

double Composer::ruleHeight() const {
    return sizeFor({.paper = 25, .roomy = m_.signHeight + 2, .compact = m_.signHeight - 2});
}

TextLayout Composer::nextRuleRow(Element& host) {
    return {host, shortfall_, {11, host.box.h + ruleHeight() / 2 + 4.7}, host.box.w - 11, m_.line};
}

void Composer::addRule(std::size_t body, const application::RouterLine& rule, bool sharesArrow) {
    const auto& facts = *plan_.main->as<application::Router>();
    const std::string path = wordsOfLine(facts, rule);
    const std::string share = rule.percent ? std::to_string(*rule.percent) + " %" : "";
    // On paper, a router's only rule gets no row if it just says "every path".
    const bool hasRow = !paper_ || facts.lines.size() != 1 || path.size() > 1 || !share.empty();

    Element& host = at(body);
    const double row = ruleHeight();
    if (sharesArrow) host.box.h -= row - m_.line;
    const double top = host.box.h;
    TextLayout words = nextRuleRow(host);
    if (hasRow) {
        writeRule(words, path, share);
        if (!sharesArrow) host.rules.push_back(top);
        host.box.h += row + words.grown();
    }
    if (share.empty()) writeVisitRate(rule, words);

    std::optional<Piece::Exit> exit = exitToBackend(rule);
    if (!exit) return;
    if (sharesArrow) {
        piece_.exits.back().says += ", " + path;
        return;
    }

    exit->element = body;
    exit->at = {host.box.right(), host.box.y + (hasRow ? top + row / 2 : top / 2)};
    exit->says = hasRow ? path : "/";
    if (!share.empty()) exit->says.append(" · ").append(share);
    piece_.exits.push_back(std::move(*exit));
}

void Composer::writeRule(TextLayout& words, const std::string& path,
                         const std::string& share) const {
    const double px = sizeFor({.paper = 13, .roomy = 13, .compact = 12});
    if (path.empty())
        words.put(say(MAQUETA_TEXT("Board", "all else")), m_.soft);
    else
        words.put(path, {.px = px, .weight = 600, .mono = true});
    if (!share.empty()) words.putRight(share, {px, 600}, 0);
}

// Returns an exit, still without a position, to the rule's Service or to the problem with it.
std::optional<Piece::Exit> Composer::exitToBackend(const application::RouterLine& rule) const {
    const ObjectId service = application::serviceOf(rule);
    std::optional<std::size_t> route;
    for (const std::size_t index : survey_.from(plan_.main->id, application::EdgeType::Routes)) {
        const application::Edge& edge = graph_.edges[index];
        if (edge.to == service && (!route || edge.port == rule.port)) route = index;
    }

    std::optional<std::size_t> fault;
    for (const std::size_t index : plan_.apart) {
        const application::Problem& candidate = graph_.problems[index];
        const bool concernsPort = rule.port != 0 && candidate.port == rule.port;
        if (candidate.target == service && (!route || concernsPort)) fault = index;
    }

    if (fault)
        return Piece::Exit{.to = survey_.unitKeyOf(graph_.problems[*fault]), .problem = fault};
    if (route) return Piece::Exit{.to = service.text(), .edge = route};
    return std::nullopt;
}

void Composer::writeVisitRate(const application::RouterLine& line, TextLayout& words) const {
    std::int64_t rate = 0;
    bool failing = false;
    for (const Plan& other : survey_.plans()) {
        if (!other.visitors || survey_.aimOf(*other.visitors) != plan_.main->id) continue;
        const cluster::VisitorsPicture& people = survey_.picture()->visitors[*other.visitors];
        if (lineFor(*plan_.main->as<application::Router>(), people) != &line) continue;
        rate += people.perSecond;
        failing = failing || mostlyFail(people);
    }
    if (rate > 0)
        words.tryRight(say(failing ? MAQUETA_TEXT("Board", "{n} per s fail")
                                   : MAQUETA_TEXT("Board", "{n} per s"),
                           {{"n", std::to_string(rate)}}),
                       failing ? Label::Style{m_.soft.px, 600} : m_.soft);
}

void Composer::visitors() {
    const cluster::VisitorsPicture& people = survey_.picture()->visitors[*plan_.visitors];
    const bool roomy = !isFolded(UnitFold::Volumes);
    // The visitors' name is only needed to tell several groups apart.
    const std::string called = survey_.picture()->visitors.size() > 1 ? people.name : "";
    const double middle = roomy ? 24 : 19;
    const double between = called.empty() ? 0 : 15;
    y_ = 2 * middle + between;

    Element& pill = at(add(Form::Visitors, {"Visitors", "", people.name}, {0, 0, width_, y_}));
    pill.name = say(MAQUETA_TEXT("Board", "Visitors"));
    const auto rateOf = [&](const std::string& n) {
        return say(MAQUETA_TEXT("Board", "{n} per s"), {{"n", n}});
    };
    pill.detail = rateOf(people.perSecond < 10'000 ? std::to_string(people.perSecond)
                                                   : std::to_string(people.perSecond / 1000) + 'k');
    pill.broken = mostlyFail(people);
    if (pill.broken)
        pill.detail = say(people.lately.answered == 0 ? MAQUETA_TEXT("Board", "all fail")
                                                      : MAQUETA_TEXT("Board", "most fail"));

    shortfall_.needed = std::max({labelWidth(pill.name, m_.signName), labelWidth(called, m_.plain),
                                  labelWidth(rateOf("000"), m_.soft)}) +
                        (roomy ? 26 : 16) - width_;
    pill.labels = {{{width_ / 2, middle - 3}, pill.name, m_.signName, Label::Align::Middle},
                   {{width_ / 2, middle + between + (roomy ? 14 : 12)},
                    pill.detail,
                    m_.soft,
                    Label::Align::Middle}};
    if (!called.empty())
        pill.labels.push_back({{width_ / 2, middle + 12}, called, m_.plain, Label::Align::Middle});
    piece_.exits.push_back({0, {width_, y_ / 2}, survey_.aimOf(*plan_.visitors).text()});
}

// The card of an autoscaler, budget or policy that applies to nothing, or of a quota with no frame.
void Composer::loneRule() {
    const Node& node = *plan_.main;
    const std::size_t body = add(Form::Card, node.id, {0, 0, width_, 0});
    std::string says;
    if (const auto* budget = node.as<application::Budget>()) says = survey_.say(budget->says);
    if (const auto* policy = node.as<application::Policy>()) says = survey_.say(policy->says);
    if (node.as<application::Autoscaler>()) says = scalerText(node, false);
    if (const auto* limited = node.as<application::Quota>())
        for (const application::QuotaLimit& limit : limited->limits)
            says += (says.empty() ? "" : ", ") + limit.resource + ' ' + limit.hard;
    at(body).detail = node.id.kind + " · " + says;
    TextLayout words = textLayout(body, 9, 9, m_.signHeight);
    words.icon(node.id.kind).put(survey_.shownName(node.id.name), m_.signName);
    if (!isFolded(UnitFold::Units) && !says.empty()) words.newLine().sentence(says, m_.soft);
    y_ = at(body).box.h = m_.signHeight + words.grown();
    addExits(body, {width_, y_ / 2});
    problems(body, y_);
}

std::string Composer::kindText(const Node& node) const {
    return node.manifest ? base::replaced(node.id.kind, "WebhookConfiguration", " webhook")
                         : say(MAQUETA_TEXT("Board", "external"));
}

void Composer::otherKind() {
    const Node& node = *plan_.main;
    const bool joined = !signs(!plan_.signs.empty(), false).empty();
    const std::size_t body = add(Form::Card, node.id, {0, y_, width_ - (joined ? 8 : 0), 0});
    at(body).joined = joined;
    at(body).detail = kindText(node);
    TextLayout words = textLayout(body, 9, 7 + badges(body, m_.signHeight / 2), m_.signHeight);
    words.put(survey_.shownName(node.id.name), m_.strong).newLine().put(at(body).detail, m_.soft);
    at(body).box.h = m_.signHeight + words.grown();
    addEntry(node.id.text(), body, at(body).box.h);
    std::vector<Use> named = uses();
    if (const Node* bound = survey_.volumeOf(node.id))
        named.push_back({bound->id, bound->id.kind, bound->id.name});
    for (const Node* each : plan_.listed) named.push_back({each->id, each->id.kind, each->id.name});
    for (const std::size_t edge : survey_.to(node.id, application::EdgeType::Protects)) {
        const ObjectId& rule = graph_.edges[edge].from;
        named.push_back({rule, rule.kind, rule.name});
    }
    Point cursor;
    namesAsLines(body, cursor, named);

    const Point tail{at(body).box.right(), at(body).box.centre().y};
    namedCalls(body);
    y_ = at(body).box.bottom();
    addExits(body, tail);
    problems(body, y_);
}

void Composer::list() {
    const std::size_t body = add(Form::Card, {}, {0, y_, width_, m_.signHeight});
    at(body).name = kindText(*plan_.main);
    at(body).box.h += textLayout(body, 9, 7, m_.signHeight).put(at(body).name, m_.soft).grown();
    std::vector<Use> named;
    for (const Node* each : plan_.listed) named.push_back({each->id, each->id.kind, each->id.name});
    Point cursor;
    namesAsLines(body, cursor, named);
    y_ = at(body).box.bottom();
}

// The bar shows the resource that is closest to its limit.
void Composer::quota(const Node& node, double x) {
    const auto& limits = node.as<application::Quota>()->limits;
    const auto textOf = [&](const application::QuotaLimit& limit, const std::string& used) {
        return limit.resource + ' ' +
               (used.empty() ? limit.hard
                             : say(MAQUETA_TEXT("Board", "{ready} of {wanted}"),
                                   {{"ready", used}, {"wanted", limit.hard}}));
    };
    double reserve = 0;
    for (const application::QuotaLimit& limit : limits)
        reserve = std::max(reserve, labelWidth(textOf(limit, "000000m"), m_.soft));
    const std::size_t told = add(Form::Line, node.id, {x, y_, width_ - x - 12, 22});
    TextLayout words = textLayout(told, 2, quotaBarWidth + 8, 22);
    words.icon(node.id.kind).put(survey_.shownName(node.id.name), m_.plain);
    const auto nearest = std::ranges::max_element(limits, {}, &application::QuotaLimit::share);
    if (nearest != limits.end()) {
        at(told).detail = textOf(*nearest, survey_.picture() ? nearest->used : "");
        if (survey_.picture()) at(told).share = nearest->share;
        if (paper_ || !isFolded(UnitFold::Volumes))
            words.putRight(at(told).detail, m_.soft, reserve);
    }
    y_ += 22;
}

Piece Composer::frame(const GroupPlan& group) {
    y_ = paper_ || !isFolded(UnitFold::Uses) ? 36 : 28;
    const std::size_t head = add(Form::Frame, group.id, {0, 0, width_, y_});
    at(head).name = group.name;
    at(head).detail =
        group.id.empty() ? survey_.options().groupBy : say(MAQUETA_TEXT("Board", "namespace"));
    if (at(head).detail == application::sideGroupLabel) at(head).detail.clear();
    if (paper_) at(head).detail = base::replaced(at(head).detail, "app.kubernetes.io/", "");
    const std::string count = survey_.count(group.workloads, MAQUETA_TEXT("Board", "{n} workload"),
                                            MAQUETA_TEXT("Board", "{n} workloads"));
    TextLayout words = textLayout(head, 14, 12, y_);
    if (!group.id.empty()) words.icon(group.id.kind, 18);
    words.put(group.name, {14, 600});
    if (paper_ || !isFolded(UnitFold::Uses))
        words.put(paper_ || group.id.empty() || isFolded(UnitFold::Volumes)
                      ? at(head).detail
                      : at(head).detail + " · " + count,
                  m_.soft);
    if (!group.quotas.empty()) y_ -= 6;
    for (const Node* limit : group.quotas) quota(*limit, 13);
    piece_.height = group.quotas.empty() ? y_ : y_ + 8;
    return std::move(piece_);
}

Piece Composer::overview(const GroupPlan& group) {
    // In a window the card stands for its units, so that they can be found.
    for (const Plan& plan : survey_.plans()) {
        if (paper_ || plan.group != plan_.key || !plan.main) continue;
        foldAway(plan.main->id, 0);
        for (const Node* each : plan.signs) foldAway(each->id, 0);
    }

    const GroupTotals totals = totalsOfGroup(survey_, plan_.key);
    const std::size_t body = add(Form::Card, group.id, {0, 0, width_, 0});
    at(body).name = group.name;
    at(body).detail = survey_.count(totals.workloads, MAQUETA_TEXT("Board", "{n} workload"),
                                    MAQUETA_TEXT("Board", "{n} workloads"));
    at(body).broken = totals.problems > 0;

    TextLayout words = textLayout(body, 10, 8, 30);
    words.icon("Namespace").put(group.name, m_.name).newLine().put(at(body).detail, m_.soft);
    words.newLine().put(survey_.count(totals.services, MAQUETA_TEXT("Board", "{n} Service"),
                                      MAQUETA_TEXT("Board", "{n} Services")),
                        m_.soft);
    if (const std::optional<Tally>& sum = totals.pods)
        words.newLine().put(
            say(MAQUETA_TEXT("Board", "{ready} of {wanted} ready"),
                {{"ready", std::to_string(sum->ready)}, {"wanted", std::to_string(sum->wanted)}}),
            m_.strong);
    if (totals.problems > 0)
        words.newLine().put(survey_.count(totals.problems, MAQUETA_TEXT("Board", "{n} problem"),
                                          MAQUETA_TEXT("Board", "{n} problems")),
                            m_.strong);

    piece_.height = at(body).box.h = 30 + words.grown();
    addEntry(plan_.key, body, 30);
    return std::move(piece_);
}

} // namespace maqueta::diagram
