#include "views/canvas/items/workloads/sign_item.h"

#include "application/graph.h"
#include "cluster/load/visitors.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr double signInset = 9;
constexpr double signTip = 13; // of a Service's sign
constexpr double twoLines = 36;

QString addressText(const cluster::ServicePicture& service) {
    return service.address == "None" ? CanvasText::tr("without an address")
                                     : toQString(service.address);
}

// Returns ":80 :53/UDP", and behind it shorter ways to say the same.
QStringList portsTexts(const cluster::ServicePicture& service) {
    if (service.type == "ExternalName")
        return {toQString(service.address), toQString(service.type)};
    QStringList ports, ways;
    for (const std::string& port : service.ports)
        ports << ':' + toQString(port).remove(QStringLiteral("/TCP"));
    for (qsizetype shown = ports.size(); shown > 0; --shown) {
        ways << ports.first(shown).join(' ');
        if (shown < ports.size()) ways.last() += QStringLiteral(" +%1").arg(ports.size() - shown);
    }
    return ways;
}

// The head lies at the end of the road, in whichever direction that runs.
void drawArrowOnPage(Drawing& d, const diagram::CallEdge& edge) {
    const double length = edge.road.length();
    if (length <= 0) return;
    const QPointF tip = toQt(edge.road.at(1));
    const double shaft = std::max(0.0, 1 - 7 / length);
    const QPointF back = toQt(edge.road.at(shaft));
    const QPointF aside = QPointF(back.y() - tip.y(), tip.x() - back.x()) * 0.5;
    d.stroke(toQt(edge.road.upTo(shaft), 6), d(Tone::InkSoft), 1.4);
    QPainterPath head(tip);
    head.lineTo(back + aside);
    head.lineTo(back - aside);
    d.fill(head, d(Tone::InkSoft));
}

} // namespace

const diagram::Sign& SignItem::sign() const {
    return canvas().layout().signs()->signs[sign_];
}

const cluster::ServicePicture* SignItem::service() const {
    return sign().kind == Kind::Service ? canvas().picture().service(sign().ns, sign().name)
                                        : nullptr;
}

const cluster::IngressPicture* SignItem::ingress() const {
    return sign().kind == Kind::Ingress ? canvas().picture().ingress(sign().ns, sign().name)
                                        : nullptr;
}

// "40 per s", "100 % answered"; of all of them together where one pill stands for several.
QStringList SignItem::visitorLines() const {
    const cluster::VisitsPicture visits = canvas().picture().visits(sign().name);
    if (visits.perSecond == 0) return {CanvasText::tr("one request")};
    const QString rate = CanvasText::tr("%1 per s").arg(visits.perSecond);
    const QString share = CanvasText::tr("%1 answered").arg(shareText(visits.answeredOfThousand));
    return visits.answeredOfThousand < 1000 ? QStringList{share, rate} : QStringList{rate, share};
}

QString SignItem::spoken() const {
    if (const cluster::ServicePicture* s = service())
        return QStringLiteral("Service %1: %2, %3")
            .arg(toQString(s->name),
                 s->type == "ExternalName" ? toQString(s->type)
                                           : CanvasText::tr("%1 of %2").arg(s->ready).arg(s->all),
                 addressText(*s));
    if (const cluster::IngressPicture* i = ingress())
        return QStringLiteral("Ingress %1: %2")
            .arg(toQString(i->name),
                 problem() ? sentenceText(problem()->message) : toQString(i->hosts()));
    return QStringLiteral("%1 %2: %3")
        .arg(CanvasText::tr("Visitors"), toQString(sign().name),
             visitorLines().join(QStringLiteral(", ")))
        .simplified();
}

// Of a followed request only its own signs are bright, and those with a problem.
bool SignItem::inFocus() const {
    const cluster::RequestLeg* leg = canvas().followed();
    if (!leg || !canvas().frame().focus.isEmpty()) return PartItem::inFocus();
    const cluster::ServicePicture* s = service();
    if (!s) return leg->pod.empty(); // it came from outside
    return (s->ns == leg->serviceNs && s->name == leg->service) || s->ready == 0;
}

double SignItem::corner() const {
    return sign().kind == Kind::Visitors ? box().height() / 2 : 5;
}

QPainterPath SignItem::outline(const QRectF& box, double /*round*/) const {
    if (sign().kind == Kind::Visitors) return PartItem::outline(box, box.height() / 2);
    QPainterPath path(box.topLeft());
    for (const QPointF& p :
         {QPointF(box.right() - signTip, box.top()), QPointF(box.right(), box.center().y()),
          QPointF(box.right() - signTip, box.bottom()), box.bottomLeft()})
        path.lineTo(p);
    path.closeSubpath();
    return path;
}

const application::Problem* SignItem::problem() const {
    if (const auto& graph = canvas().frame().application)
        for (const application::Problem& each : graph->problems)
            if (each.object == application::ObjectId{sign().kindName(), sign().ns, sign().name})
                return &each;
    return nullptr;
}

// A page gives the whole first line to the name, and tells ports instead of the address.
void SignItem::drawServiceOnPage(Drawing& d, const cluster::ServicePicture& s) {
    const QRectF b = box();
    const std::string& hueName = s.workloads.empty() ? s.name : s.workloads.front();
    d.fill(hexagon({b.x() + signInset + 7, b.y() + 15}, 8),
           workloadHue(canvas().hueOf(s.ns, hueName), d.look().theme));
    const double x = b.x() + signInset + 20, line = b.bottom() - 9;
    double right = b.right() - signTip;
    d.text({x, b.y() + 20.5}, toQString(s.name),
           {.px = 15, .weight = semiBold, .ink = d(Tone::Ink)});
    if (s.type != "ExternalName") {
        right -= 6 + d.text({right, line}, CanvasText::tr("%1 of %2").arg(s.ready).arg(s.all),
                            {.weight = medium, .ink = d(Tone::Ink), .align = Qt::AlignRight});
        if (s.ready == 0) drawNoEntry(d, {b.x() + signInset + 7, line - 4.5}, 6.5);
    }
    const Words ports{.ink = d(Tone::InkSoft), .mono = true};
    d.text({x, line}, d.firstThatFits(portsTexts(s), ports, right - x), ports);
}

void SignItem::drawService(Drawing& d, const cluster::ServicePicture& s) {
    const Look& look = d.look();
    const QRectF b = box();
    const bool tall = b.height() > twoLines;
    const double line = tall ? b.y() + 15 : b.center().y();
    const std::string& hueName = s.workloads.empty() ? s.name : s.workloads.front();
    d.fill(hexagon({b.x() + signInset + 7, line}, tall ? 8 : 7),
           workloadHue(canvas().hueOf(s.ns, hueName), look.theme));
    const bool external = s.type == "ExternalName";
    const bool nobody = s.ready == 0 && !external;
    const Words name{.px = tall ? 15.0 : 13.0, .weight = semiBold, .ink = look(Tone::Ink)};
    const Words number{.px = 13, .weight = medium, .ink = look(Tone::Ink), .align = Qt::AlignRight};
    const double nameX = b.x() + signInset + 20;
    double right = b.right() - signTip;
    const double baseline = line + look.px(name.px) * 0.36;
    const QString whole = CanvasText::tr("%1 of %2").arg(s.ready).arg(s.all);
    const QStringList ways = external ? QStringList{}
                             : tall   ? QStringList{whole, QString::number(s.ready)}
                                      : QStringList{QString::number(s.ready)};
    const double signRoom = nobody ? 18 : 0;
    const QString says = d.firstThatFits(
        ways, number, right - nameX - signRoom - d.width(toQString(s.name), name) - 8);
    if (!says.isEmpty()) right -= d.text({right, baseline}, says, number) + 6;
    if (nobody) {
        drawNoEntry(d, {right - 7, line}, 6.5);
        right -= 18;
    }
    Words cut = name;
    cut.widest = right - nameX;
    d.text({nameX, baseline}, toQString(s.name), cut);
    if (!tall || look.detail() == Detail::Small) return;
    const Words address{.px = 12, .ink = look(Tone::InkSoft), .mono = s.address != "None"};
    const QString text = addressText(s);
    if (d.fits(text, address, b.right() - signTip / 2 - nameX))
        d.text({nameX, b.bottom() - 8}, text, address);
}

// A gate instead of the hexagon: it lets requests in, and no pods stand behind it.
void SignItem::drawIngress(Drawing& d, const cluster::IngressPicture& i) {
    const Look& look = d.look();
    const QRectF b = box();
    const bool tall = b.height() > twoLines;
    const double line = tall ? b.y() + 15 : b.center().y();
    const QRectF gate(b.x() + signInset + 1, line - 7, 12, 14);
    QPainterPath arch(gate.bottomLeft());
    arch.lineTo(gate.left(), gate.top() + 6);
    arch.arcTo(QRectF(gate.left(), gate.top(), gate.width(), 12), 180, -180);
    arch.lineTo(gate.bottomRight());
    if (problem()) { // The crossed ring stands for a rule that leads nowhere.
        d.dot(gate.center(), 7, look(Tone::Panel), look(Tone::Failed), look.stroke(1.6));
        d.strokeAt(gate.center(), crossGlyph(3), look(Tone::Failed), look.stroke(1.6));
    } else {
        d.stroke(arch, look(Tone::Ink), look.stroke(2));
    }
    const double x = b.x() + signInset + 20;
    const double widest = b.right() - signTip - x;
    const Words name{
        .px = tall ? 15.0 : 13.0, .weight = semiBold, .ink = look(Tone::Ink), .widest = widest};
    d.text({x, line + look.px(name.px) * 0.36}, toQString(i.name), name);
    if (!tall || look.detail() == Detail::Small) return;
    const Words hosts{.px = 12, .ink = look(Tone::InkSoft)};
    QStringList ways{toQString(i.hosts()), QStringLiteral("Ingress")};
    if (const application::Problem* broken = problem(); broken && !look.paper)
        ways.prepend(sentenceText(broken->title));
    d.text({x, b.bottom() - 8}, d.firstThatFits(ways, hosts, widest + signTip / 2), hosts);
}

void SignItem::drawVisitors(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    const Words title{
        .px = 14, .weight = semiBold, .ink = look(Tone::Ink), .align = Qt::AlignHCenter};
    const Words line{.px = 12, .ink = look(Tone::InkSoft), .align = Qt::AlignHCenter};
    const double room = b.width() - 16;
    const QStringList says = visitorLines();
    const bool several = canvas().picture().visitors.size() > 1;
    const QString called = several ? toQString(sign().name) : CanvasText::tr("Visitors");
    if (b.height() <= twoLines) {
        const QString fits =
            d.firstThatFits({called + QStringLiteral(" · ") + says.first(), called}, title, room);
        Words cut = title;
        cut.widest = room;
        d.text({b.center().x(), b.center().y() + look.px(14) * 0.36},
               fits.isEmpty() ? called : fits, cut);
        return;
    }
    const double middle = b.center().y();
    d.text({b.center().x(), middle - 3}, called, title);
    d.text({b.center().x(), middle + look.px(12) * 0.95 + 1}, d.firstThatFits(says, line, room),
           line);
}

void SignItem::draw(Drawing& d) {
    const Look& look = d.look();
    const cluster::ServicePicture* s = service();
    const cluster::IngressPicture* gate = ingress();
    const cluster::RequestLeg* leg = canvas().followed();
    const bool asked = s && leg && s->ns == leg->serviceNs && s->name == leg->service;
    const bool troubled = sign().kind == Kind::Visitors
                              ? canvas().picture().visits(sign().name).answeredOfThousand < 1000
                              : problem() != nullptr;
    const QPainterPath shape = outline(box(), corner());
    d.fill(shape, look(Tone::Panel));
    d.stroke(shape,
             troubled ? look(Tone::Failed)
             : asked  ? look(Tone::Ink)
                      : border(look, Tone::Border),
             look.stroke(asked || troubled ? 2 : 1));
    if (s)
        look.paper ? drawServiceOnPage(d, *s) : drawService(d, *s);
    else if (gate)
        drawIngress(d, *gate);
    else
        drawVisitors(d);
}

void AsksItem::draw(Drawing& d) {
    const Look& look = d.look();
    const Words word{.px = 12, .ink = look(Tone::InkSoft), .align = Qt::AlignHCenter};
    const QString asks = CanvasText::tr("asks");
    if (const diagram::SignBand* band = canvas().layout().signs())
        for (const diagram::CallEdge& edge : band->callEdges) {
            if (look.paper) {
                drawArrowOnPage(d, edge);
                continue;
            }
            const std::vector<diagram::Point>& points = edge.road.points;
            const QPointF from = toQt(points.front()), to = toQt(points.back());
            const bool straight = points.size() == 2;
            QPainterPath line = toQt(edge.road, 4);
            line.moveTo(to + QPointF(-5, -4.5));
            line.lineTo(to);
            line.lineTo(to + (straight ? QPointF(-5, 4.5) : QPointF(5, -4.5)));
            d.stroke(line, look(straight ? Tone::Ink : Tone::InkSoft),
                     look.stroke(straight ? 1.6 : 1.2));
            if (straight && d.fits(asks, word, to.x() - from.x() + 8))
                d.text({(from.x() + to.x()) / 2, from.y() - 7}, asks, word);
        }
    for (const diagram::MoreNote& more : canvas().layout().more)
        d.text(toQt(more.box.centre()) + QPointF(0, 0.36 * look.px(12)),
               CanvasText::tr("%1 more").arg(more.count), word);
}

} // namespace maqueta::views
