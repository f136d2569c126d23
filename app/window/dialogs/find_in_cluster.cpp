#include "app/window/dialogs/find_in_cluster.h"

#include "picture/search.h"
#include "views/canvas/words.h"

#include <QCoreApplication>

namespace maqueta::app {
namespace {

struct FindText {
    Q_DECLARE_TR_FUNCTIONS(FindText)
};

views::Part nodePartNamed(const std::string& name) {
    return views::machinePart(name);
}

} // namespace

QString findKeyOf(const views::Part& part) {
    return QChar('a' + int(part.kind)) + part.machine + part.object.kind + '/' + part.object.ns +
           '/' + part.object.name;
}

std::vector<Findable> findInCluster(const cluster::Picture& picture, const QString& text,
                                    const QSet<QString>& listed,
                                    const std::function<void(const QVector<views::Part>&)>& show) {
    constexpr std::size_t mostOfSort = 40;
    const cluster::SearchResult found =
        cluster::searchPicture(picture, text.trimmed().toStdString(), mostOfSort);
    std::vector<Findable> lines;
    if (found.byLabel && found.nodes.size() > 1) {
        QVector<views::Part> all;
        for (const std::uint32_t node : found.nodes)
            all << nodePartNamed(picture.machines[node].spec.name);
        lines.push_back({FindText::tr("Select all %1 nodes").arg(views::groupedText(all.size())),
                         text, [show, all] { show(all); }});
    }
    for (const cluster::SearchHit& hit : found.hits) {
        const views::Part part = hit.kind == "Node" ? nodePartNamed(hit.name)
                                                    : views::objectPart(hit.kind, hit.ns, hit.name);
        if (!found.byLabel && listed.contains(findKeyOf(part))) continue;
        QStringList detail{views::toQString(hit.kind), views::toQString(hit.ns),
                           views::toQString(hit.node)};
        detail.removeAll(QString());
        lines.push_back(
            {views::toQString(hit.name), detail.join(" · "), [show, part] { show({part}); }});
    }
    if (found.pods > mostOfSort) // A line that does nothing is only read.
        lines.push_back({FindText::tr("%1 more pods")
                             .arg(views::groupedText(std::int64_t(found.pods - mostOfSort))),
                         {},
                         {}});
    return lines;
}

} // namespace maqueta::app
