#include "views/canvas/items/workloads/sign_item.h"

#include "diagram/layout/calls.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/sign_face.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

QString withDot(const QString& first, const QString& second) {
    return second.isEmpty() ? first : first + " · " + second;
}

bool isMarked(const Marks& marks, const Part& part) {
    return marks.hovered == part || marks.selected.contains(part) ||
           (marks.hasKeys && marks.focused == part);
}

QStringList portsOfService(const cluster::ServicePicture& service) {
    QStringList ports;
    for (const std::string& port : service.ports)
        ports << toQString(port).remove(QStringLiteral("/TCP"));
    return ports;
}

// Returns "port 80" or "ports 80, 53/UDP".
QString portsInWords(const cluster::ServicePicture& service) {
    const QStringList ports = portsOfService(service);
    if (ports.isEmpty()) return {};
    return (ports.size() == 1 ? CanvasText::tr("port %1") : CanvasText::tr("ports %1"))
        .arg(ports.join(", "));
}

// Returns " :80 :53/UDP", and behind it " :80 +1".
QStringList portWays(const cluster::ServicePicture& service) {
    const QStringList ports = portsOfService(service);
    if (ports.isEmpty()) return {QString()};
    QStringList ways{QStringLiteral(" :") + ports.join(" :")};
    if (ports.size() > 1) ways << QStringLiteral(" :%1 +%2").arg(ports[0]).arg(ports.size() - 1);
    return ways;
}

// Returns "NodePort 30080", and behind it the type alone.
QStringList typeWays(const cluster::ServicePicture& service) {
    const QString type = toQString(service.type);
    if (service.address == "None") return {QStringLiteral("headless")};
    if (service.type != "NodePort" || service.nodePorts.empty()) return {type};
    return {type + ' ' + QString::number(service.nodePorts.front()), type};
}

// The third line. A print layout omits the address, which is random.
QStringList addressWays(const cluster::ServicePicture& service, bool onPaper) {
    QStringList ways = typeWays(service);
    if (service.address == "None")
        ways.prepend(CanvasText::tr("headless: no address"));
    else if (service.type == "ClusterIP" && !onPaper)
        ways.prepend(ways.first() + ' ' + toQString(service.address));
    return ways;
}

void tellService(SignFace& face, const cluster::ServicePicture& service, bool onPaper) {
    const QString kind = QStringLiteral("Service");
    if (service.type == "ExternalName") {
        const QString type = toQString(service.type), other = toQString(service.address);
        if (face.lines < 3) face.second = {withDot(kind, type + ' ' + other), type + ' ' + other};
        face.second << withDot(kind, type) << type << kind;
        face.third = {other};
        return;
    }
    const QStringList ports = portWays(service), types = typeWays(service);
    // One line leaves the usual type out. Another type is worth more than the word "Service".
    const bool usual = types.last() == QStringLiteral("ClusterIP");
    if (face.lines == 3) {
        face.second << withDot(kind, portsInWords(service));
    } else if (face.lines == 2 || !usual) {
        for (const QString& type : types)
            for (const QString& port : ports) face.second << withDot(kind + port, type);
        if (!usual) face.second << types.last() + ports.last();
    }
    for (const QString& port : ports) face.second << kind + port;
    face.second << ports.last().trimmed();
    face.third = addressWays(service, onPaper);
}

void tellRouter(SignFace& face, const cluster::RouterPicture& router) {
    const QString kind = toQString(router.kind);
    const QStringList hosts = toQString(router.hostsText()).split(QStringLiteral(", "));
    face.glyph = router.kind;
    face.third = {router.hosts.empty() ? CanvasText::tr("any host")
                                       : toQString(router.hostsText())};
    if (hosts.size() > 1)
        face.third << QStringLiteral("%1 +%2").arg(hosts[0]).arg(hosts.size() - 1);
    if (face.lines < 3)
        for (const QString& host : std::as_const(face.third)) face.second << withDot(kind, host);
    // Two lines have room for the beginning of a long host.
    if (face.lines != 2) face.second << kind;
}

void tellTrouble(SignFace& face, const diagram::Sign& sign) {
    const QString kind = toQString(sign.kindName());
    const QString word = sentenceText(sign.trouble.word), plain = sentenceText(sign.trouble.plain);
    const QString both = word + ": " + plain;
    face.troubled = true;
    face.passable = sign.trouble.partial;
    const bool router = sign.kind == diagram::Sign::Kind::Router;
    if (face.lines == 3) {
        face.third = router ? QStringList{plain} : QStringList{both, plain};
        return;
    }
    const QString longest = router ? withDot(face.third.last(), plain) : both;
    face.second = {longest, plain, word};
    if (face.lines == 2) face.second.prepend(withDot(kind, longest));
}

// One pill without a name stands for all visitors together.
void tellVisitors(SignFace& face, const cluster::Picture& picture, const diagram::Sign& sign) {
    const cluster::VisitsPicture visits = picture.visits(sign.name);
    if (picture.visitors.size() <= 1) face.title = CanvasText::tr("Visitors");
    face.troubled = visits.answeredOfThousand < 1000;
    if (picture.visitors.empty() && picture.request.empty()) return; // It only shows the way in.
    const QString rate = CanvasText::tr("%1 per s").arg(visits.perSecond);
    const QString share = CanvasText::tr("%1 answered").arg(shareText(visits.answeredOfThousand));
    face.second = visits.perSecond == 0 ? QStringList{CanvasText::tr("one request")}
                  : face.troubled       ? QStringList{share, rate}
                                        : QStringList{rate, share};
}

SignFace faceOfSign(const CanvasScene& scene, const diagram::Sign& sign, int lines) {
    const cluster::Picture& picture = scene.picture();
    SignFace face{.kind = sign.kind, .title = toQString(sign.title())};
    // A problem takes the third line, so the sign says what it is in two.
    face.lines = sign.trouble.empty() ? lines : std::min(lines, 2);
    if (sign.kind == diagram::Sign::Kind::Visitors) {
        tellVisitors(face, picture, sign);
    } else if (const cluster::RouterPicture* router = diagram::routerAt(picture, sign.number)) {
        tellRouter(face, *router);
    } else {
        const cluster::ServicePicture& service = picture.services[sign.number];
        tellService(face, service, scene.look().paper);
        if (!sign.workload.empty()) face.hue = scene.hueOf(sign.ns, sign.workload);
        const bool usual = scene.look().paper && service.ready == 1 && sign.pods == 1;
        if (service.type != "ExternalName" && !usual)
            face.count = CanvasText::tr("%1 of %2").arg(service.ready).arg(sign.pods);
    }
    face.lines = lines;
    if (!sign.trouble.empty()) tellTrouble(face, sign);
    return face;
}

// The words stand in the middle of the box. They are left out when a person has zoomed out.
void writeInBox(Drawing& d, const diagram::Box& box, const QStringList& ways, const Words& words) {
    const double px = d.look().px(words.px);
    if (px > box.h) return;
    d.text({words.align == Qt::AlignLeft ? box.x : box.centre().x, box.centre().y + 0.33 * px},
           d.firstThatFits(ways, words, box.w), words);
}

} // namespace

Part partOfSign(const diagram::Sign& sign) {
    return sign.kind == diagram::Sign::Kind::Visitors
               ? visitorsPart(sign.name)
               : objectPart(sign.kindName(), sign.ns, sign.name);
}

const diagram::Sign& SignItem::sign() const {
    return canvas().layout().signs()->signs[sign_];
}

QString SignItem::spoken() const {
    diagram::Sign calm = sign();
    calm.trouble = {};
    const SignFace face = faceOfSign(canvas(), calm, 3);
    const QString name = toQString(sign().name);
    if (sign().kind == diagram::Sign::Kind::Visitors)
        return QStringLiteral("%1 %2: %3")
            .arg(CanvasText::tr("Visitors"), name, face.second.join(", "))
            .simplified();
    QStringList says{face.count, face.third.value(0)};
    if (sign().kind == diagram::Sign::Kind::Service) {
        const cluster::ServicePicture& service = canvas().picture().services[sign().number];
        if (service.type == "ExternalName") says.prepend(toQString(service.type));
        says << portsInWords(service);
    }
    says.removeAll(QString());
    QString all =
        QStringLiteral("%1 %2: %3").arg(toQString(sign().kindName()), name, says.join(", "));
    if (const diagram::SignTrouble& trouble = sign().trouble; !trouble.empty())
        all +=
            QStringLiteral("; %1: %2").arg(sentenceText(trouble.word), sentenceText(trouble.whole));
    return all;
}

bool SignItem::isFollowed() const {
    const cluster::RequestLeg* leg = canvas().followed();
    if (!leg) return false;
    if (sign().kind == diagram::Sign::Kind::Service)
        return sign().ns == leg->serviceNs && sign().name == leg->service;
    return std::ranges::any_of(leg->routers, [&](const cluster::RequestLeg::Router& router) {
        return router.kind == sign().routerKind && router.ns == sign().ns &&
               router.name == sign().name;
    });
}

// A marked policy guards its pods, or an arrow joins it to a marked sign.
bool SignItem::concernsMarked() const {
    const diagram::SignBand& band = *canvas().layout().signs();
    const auto guards = [&](const diagram::PolicySign& policy) {
        return sign().kind == diagram::Sign::Kind::Service &&
               std::ranges::count(policy.guarded, sign().number) > 0 &&
               isMarked(canvas().marks(), objectPart("NetworkPolicy", policy.ns, policy.name));
    };
    const auto joins = [&](const diagram::CallEdge& call) {
        return (call.from == sign_ || call.to == sign_) &&
               isMarked(canvas().marks(), partOfSign(band.signs[call.from + call.to - sign_]));
    };
    return std::ranges::any_of(band.policies, guards) || std::ranges::any_of(band.callEdges, joins);
}

// Of a followed request only its own signs are bright, and those with a problem.
bool SignItem::inFocus() const {
    const cluster::RequestLeg* leg = canvas().followed();
    if (!leg || !canvas().frame().focus.isEmpty()) return PartItem::inFocus();
    const bool fromOutside =
        leg->pod.empty() && (sign().kind == diagram::Sign::Kind::Visitors ||
                             (sign().kind == diagram::Sign::Kind::Router && leg->routers.empty()));
    return fromOutside || isFollowed() || !sign().trouble.empty();
}

QPainterPath SignItem::outline(const QRectF& box, double /*round*/) const {
    return signShape(sign().kind, box, canvas().layout().fit.words);
}

void SignItem::draw(Drawing& d) {
    SignFace face = faceOfSign(canvas(), sign(), sign().lines);
    face.bold = isFollowed();
    face.border = face.bold || concernsMarked() ? d(Tone::Ink) : border(d.look(), Tone::Border);
    drawSignFace(d, box(), face, canvas().layout().fit.words);
}

const diagram::PolicySign& PolicyItem::policy() const {
    return canvas().layout().signs()->policies[policy_];
}

QString PolicyItem::spoken() const {
    return QStringLiteral("NetworkPolicy %1: %2")
        .arg(toQString(policy().name), sentenceText(policy().says));
}

double PolicyItem::corner() const {
    return 0.55 * canvas().layout().fit.words;
}

void PolicyItem::draw(Drawing& d) {
    drawPolicyFace(d, box(), toQString(policy().title), sentenceText(policy().says), policy().lines,
                   canvas().layout().fit.words);
}

// The arrows of a marked sign are drawn last and darkest, because arrows share their gutters.
void AsksItem::drawCalls(Drawing& d, const diagram::SignBand& band) {
    if (band.callEdges.empty()) return;
    const double unit = canvas().layout().fit.words;
    std::vector<bool> marked;
    for (const diagram::Sign& sign : band.signs)
        marked.push_back(isMarked(canvas().marks(), partOfSign(sign)));
    const auto isLit = [&](const diagram::CallEdge& call) {
        return marked[call.from] || marked[call.to];
    };
    const bool anyLit = std::ranges::any_of(band.callEdges, isLit);
    std::vector<const diagram::CallEdge*> shown;
    for (const diagram::CallEdge& call : band.callEdges)
        if (call.always || isLit(call)) shown.push_back(&call);
    std::ranges::stable_sort(shown, {},
                             [&](const auto* call) { return 2 * isLit(*call) + !call->refused; });
    for (const diagram::CallEdge* call : shown) {
        const Tone tone = call->refused  ? Tone::Failed
                          : !anyLit      ? Tone::InkSoft
                          : isLit(*call) ? Tone::Ink
                                         : Tone::Border;
        drawCallArrow(d, call->road, d(tone), call->refused, unit);
        if (isLit(*call)) d.dot(toQt(call->road.points.front()), 0.2 * unit, d(tone));
    }
    // Arrows that end at one sign have their word in one place.
    const Words word = softWords(d, Qt::AlignHCenter);
    std::vector<diagram::Box> written;
    for (const diagram::CallEdge* call : shown) {
        const auto covers = [&](const diagram::Box& box) { return box.intersects(call->word); };
        if (call->word.empty() || d.look().px(12) > call->word.h ||
            std::ranges::any_of(written, covers))
            continue;
        written.push_back(call->word);
        const bool people = band.signs[call->from].kind == diagram::Sign::Kind::Visitors;
        writeInBox(d, call->word,
                   {call->percent ? QStringLiteral("%1 %").arg(*call->percent)
                    : people      ? CanvasText::tr("ask")
                                  : CanvasText::tr("asks")},
                   word);
    }
}

void AsksItem::drawCallsNote(Drawing& d, const diagram::SignBand& band) {
    diagram::Box box = band.callsNote;
    const double unit = canvas().layout().fit.words, y = box.centre().y;
    drawCallArrow(d, {{{box.x, y}, {box.x + 1.6 * unit, y}}}, d(Tone::InkSoft), false, unit);
    box.x += 2 * unit;
    box.w -= 2 * unit;
    const QString asks = CanvasText::tr("asks");
    const QString unseen = CanvasText::tr("arrows that are left out: %1").arg(band.callEdgesUnseen);
    QStringList ways{asks};
    if (band.callEdgesUnseen > 0) ways.prepend(withDot(asks, unseen));
    if (band.callEdgesUnseen > 0 && !canvas().frame().options().onPaper)
        ways.prepend(
            withDot(asks, CanvasText::tr("%1 (point at a Service to see its arrows)").arg(unseen)));
    writeInBox(d, box, ways, softWords(d));
}

void AsksItem::draw(Drawing& d) {
    const diagram::Layout& layout = canvas().layout();
    const Words note = softWords(d, Qt::AlignHCenter);
    for (const diagram::MoreNote& more : layout.more)
        writeInBox(d, more.box, {CanvasText::tr("%1 more").arg(more.count)}, note);
    const diagram::SignBand* band = layout.signs();
    if (!band) return;
    if (band->posts && layout.as<diagram::TrafficLayout>())
        for (const diagram::Sign& sign : band->signs)
            if (sign.kind != diagram::Sign::Kind::Visitors)
                d.box({sign.box.x + 1.1 * layout.fit.words - 1.5, sign.box.bottom(), 3,
                       layout.highway.y - sign.box.bottom()},
                      0, d(Tone::Ramp));
    for (const diagram::SignHeading& heading : band->headings)
        writeInBox(
            d, heading.box,
            {CanvasText::tr("namespace %1").arg(toQString(heading.ns)), toQString(heading.ns)},
            {.px = 12, .weight = medium, .ink = d(Tone::InkSoft)});
    drawCalls(d, *band);
    if (!band->callsNote.empty()) drawCallsNote(d, *band);
}

} // namespace maqueta::views
