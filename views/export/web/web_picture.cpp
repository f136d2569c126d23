#include "views/export/web/web_picture.h"

#include "base/bytes/base64.h"
#include "document/packed.h"
#include "views/canvas/words.h"
#include "views/code/code_painter.h"
#include "views/export/sheets.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <QFontMetricsF>
#include <QMap>
#include <QXmlStreamReader>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr qsizetype mostDescribed = 150; // parts
constexpr qsizetype mostInSummary = 4;

using SvgAttributes = QMap<QString, QString>;

// Qt repeats its whole state in a group around each shape. A shape here has only what it needs.
struct SvgShape {
    QString name;
    SvgAttributes place; // Geometry.
    SvgAttributes paint; // Style, which neighbours often share.
    QString text;
};

bool isSvgPaint(const QString& key) {
    return key.startsWith("fill") || key.startsWith("stroke") || key.startsWith("font") ||
           key == "transform" || key == "opacity";
}

void dropWhatSaysNothing(SvgShape& shape) {
    static const SvgAttributes usual{
        {"fill-opacity", "1"},  {"stroke-opacity", "1"},    {"stroke-width", "1"},
        {"stroke", "none"},     {"stroke-dashoffset", "0"}, {"font-style", "normal"},
        {"font-weight", "400"}, {"vector-effect", "none"},  {"transform", "matrix(1,0,0,1,0,0)"}};
    const bool filled = shape.paint.value("fill") != "none";
    const bool stroked = shape.paint.value("stroke") != "none";
    for (SvgAttributes* attributes : {&shape.place, &shape.paint})
        attributes->removeIf([&](const SvgAttributes::iterator& one) {
            const QString& key = one.key();
            return usual.value(key) == one.value() || (!filled && key.startsWith("fill-")) ||
                   (!stroked && key.startsWith("stroke-")) ||
                   (shape.name != "text" && key.startsWith("font"));
        });
}

// The page's style sheet names the fonts.
void replaceFontByClass(SvgShape& words) {
    if (words.paint.take("font-family").contains("mono", Qt::CaseInsensitive))
        words.paint["class"] = "mono";
}

// Qt's groups are not nested, but for one around all of them.
std::vector<SvgShape> svgShapes(const QByteArray& svg) {
    static const QStringList drawn{"path", "rect", "circle", "ellipse", "polyline", "text"};
    std::vector<SvgShape> shapes;
    QVector<SvgAttributes> groups{{}};
    for (QXmlStreamReader reader(svg); !reader.atEnd();) {
        reader.readNext();
        const bool group = reader.name() == u"g";
        if (group && reader.isEndElement()) groups.removeLast();
        if (!reader.isStartElement() || (!group && !drawn.contains(reader.name()))) continue;
        SvgShape shape{reader.name().toString(), {}, groups.last(), {}};
        for (const QXmlStreamAttribute& attribute : reader.attributes()) {
            const QString key = attribute.qualifiedName().toString();
            (isSvgPaint(key) ? shape.paint : shape.place)[key] = attribute.value().toString();
        }
        if (group) {
            groups.append(shape.paint);
            continue;
        }
        shape.text = reader.readElementText();
        dropWhatSaysNothing(shape);
        shapes.push_back(std::move(shape));
    }
    return shapes;
}

// Both themes draw the same shapes in the same order. A picture stays light if they ever do not.
QStringList addDarkClasses(std::vector<SvgShape>& shapes, const std::vector<SvgShape>& dark) {
    if (!std::ranges::equal(shapes, dark, {}, &SvgShape::name, &SvgShape::name)) return {};
    QStringList all;
    for (std::size_t i = 0; i < shapes.size(); ++i) {
        QStringList classes = shapes[i].paint.value("class").split(' ', Qt::SkipEmptyParts);
        for (const QString& key : {QStringLiteral("fill"), QStringLiteral("stroke")}) {
            const QString ink = dark[i].paint.value(key);
            if (!ink.startsWith('#') || ink == shapes[i].paint.value(key)) continue;
            classes << key.front() + ink.mid(1);
            if (!all.contains(classes.last())) all << classes.last();
        }
        if (!classes.isEmpty()) shapes[i].paint["class"] = classes.join(' ');
    }
    return all;
}

QString svgAttributesText(const SvgAttributes& attributes) {
    QString text;
    for (auto one = attributes.begin(); one != attributes.end(); ++one)
        text += ' ' + one.key() + "=\"" + one.value().trimmed().toHtmlEscaped() + '"';
    return text;
}

QString svgOfShapes(const std::vector<SvgShape>& shapes, QSize size, const QStringList& lines) {
    QString svg = QStringLiteral(R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %1 %2">)")
                      .arg(size.width())
                      .arg(size.height());
    svg += "<desc>" + lines.join('\n').toHtmlEscaped() + "</desc>";
    for (std::size_t i = 0; i < shapes.size(); ++i) {
        const SvgShape& shape = shapes[i];
        if (i == 0 || shapes[i - 1].paint != shape.paint)
            svg += "<g" + svgAttributesText(shape.paint) + '>';
        svg += '<' + shape.name + svgAttributesText(shape.place);
        svg += shape.text.isEmpty() ? QStringLiteral("/>")
                                    : '>' + shape.text.toHtmlEscaped() + "</" + shape.name + '>';
        if (i + 1 == shapes.size() || shapes[i + 1].paint != shape.paint) svg += "</g>";
    }
    return svg + "</svg>";
}

QString subjectSentence(cluster::Subject subject) {
    switch (subject) {
    case cluster::Subject::ControlPlane:
        return ExportText::tr("The picture shows the control plane, the network and the workers.");
    case cluster::Subject::Workloads:
        return ExportText::tr("The picture shows the workloads and the workers.");
    case cluster::Subject::Store:
        return ExportText::tr("The picture shows etcd's keys and members.");
    case cluster::Subject::Worker:
        return ExportText::tr("The picture shows the containers and the images of one worker.");
    case cluster::Subject::Architecture:
        return ExportText::tr("The picture shows which parts of the cluster talk to each other.");
    case cluster::Subject::Traffic:
        return ExportText::tr("The picture shows the traffic, the Services and the workers.");
    case cluster::Subject::Application: break;
    }
    return ExportText::tr("The picture shows the objects of the application.");
}

// Gives the picture its summary and its centre, and returns a line for each part.
QStringList describeParts(WebPicture& picture, const std::vector<SpokenPart>& parts) {
    QStringList lines, focused;
    QRectF focus;
    for (const SpokenPart& part : parts) {
        const QString line = plainText(part.words);
        if (lines.size() < mostDescribed) lines << line;
        if (!part.focused) continue;
        if (focused.size() < mostInSummary) focused << line;
        focus |= part.box;
    }
    if (const qsizetype more = std::ssize(parts) - lines.size(); more > 0)
        lines << ExportText::tr("Parts that are not listed: %1").arg(more);
    if (focused.isEmpty()) return lines;
    picture.summary += ' ' + ExportText::tr("This stands out: %1").arg(focused.join("; "));
    picture.centre = {focus.center().x() / picture.size.width(),
                      focus.center().y() / picture.size.height()};
    return lines;
}

} // namespace

WebPicture webPicture(const Frame& frame, PictureOptions options, const Progress& progress) {
    // The page has its own sentence and its own ground. The dots of the grid would double the size.
    options.caption = false;
    options.transparent = true;
    options.theme = Theme::Light;
    Sheets light(frame, options);
    std::vector<SvgShape> shapes = svgShapes(light.svg(progress));
    if (shapes.empty()) return {};
    for (SvgShape& shape : shapes)
        if (shape.name == "text") replaceFontByClass(shape);
    options.theme = Theme::Dark;
    WebPicture picture{.darkClasses =
                           addDarkClasses(shapes, svgShapes(Sheets(frame, options).svg(progress))),
                       .summary = subjectSentence(options.subject),
                       .size = light.pixels(1)};
    QStringList lines = describeParts(picture, light.first().spoken());
    if (frame.code)
        for (const code::Panel* panel : {&frame.code->manifest, &frame.code->command})
            if (!panel->empty()) lines << textOf(*panel, true);
    picture.packed = QByteArray::fromStdString(base::encodeBase64(
        document::packed(svgOfShapes(shapes, picture.size, lines).toStdString())));
    return picture;
}

} // namespace maqueta::views
