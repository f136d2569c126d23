#include "views/whatif/answer_sheet.h"

#include "views/canvas/words.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/trace_words.h"
#include "views/whatif/whatif_words.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include <algorithm>
#include <map>

namespace maqueta::views {
namespace {

constexpr std::size_t rowsOnEachClick = 20;
constexpr qsizetype mostServicesNamed = 3, mostNamesInATip = 30;

Tone toneOfFate(whatif::Fate fate) {
    switch (fate) {
    case whatif::Fate::RunsAgain: return Tone::Bar;
    case whatif::Fate::NoRoom: return Tone::Pending;
    case whatif::Fate::TiedByDisk: return Tone::Failed;
    case whatif::Fate::Stuck: return Tone::NotReady;
    case whatif::Fate::NotNeeded: break;
    }
    return Tone::Border;
}

// The scale ends at a round time beyond the longest bar, so that only an arrow reaches its end.
sim::Duration scaleOfOutages(const whatif::Answer& answer) {
    sim::Duration longest = answer.hiccup.length;
    for (const whatif::Outage& outage : answer.down)
        longest = std::max(longest, outage.length.value_or(answer.ended - outage.from));
    for (const int seconds : {10, 30, 60, 120, 300, 600, 900, 1800})
        if (longest < sim::seconds(seconds)) return sim::seconds(seconds);
    return sim::minutes(60) * (longest.ns / sim::minutes(60).ns + 1);
}

QStringList textsOfNames(const std::vector<std::string>& names) {
    QStringList texts;
    for (const std::string& name : names) texts << toQString(name);
    return texts;
}

QFrame* answerCard(const QString& bold, const QString& rest, QBoxLayout*& buttons) {
    auto* card = newNamed<QFrame>("card");
    auto* column = newColumn(card, {17, 12, 17, 11}, 6);
    QLabel* words = wrappingLabel("cardWords", boldAndRest(bold, rest));
    words->setTextFormat(Qt::RichText);
    column->addWidget(words);
    column->addLayout(buttons = new QHBoxLayout);
    return card;
}

} // namespace

QWidget* doubtsCard(const whatif::Doubts& doubts) {
    QBoxLayout* buttons = nullptr;
    return answerCard(sentenceText({MAQUETA_TEXT("WhatIf", "Uncertain:")}),
                      sentenceTexts(doubts.sentences()).join(' '), buttons);
}

QToolButton* whatIfLink(const QString& text) {
    QToolButton* link = namedButton("underlined");
    link->setText(text);
    return link;
}

AnswerSheet::AnswerSheet(const WhatIfState& state)
    : answer_(state.answer), column_(newColumn(this, {}, 0)) {
    if (state.remedy && state.remedy->tried && !state.outdated) addRemedy(*state.remedy);
    if (!answer_) return;
    if (!answer_->doubts.empty()) column_->addWidget(doubtsCard(answer_->doubts));
    addOutages();
    addBlocked();
    addFates();
    addShortages();
    if (answer_->settled) return;
    column_->addWidget(wrappingLabel("note", tr("The run ended before the cluster came to rest.")));
}

void AnswerSheet::addHeading(const QString& text, const QString& aside) {
    auto* line = newRow(nullptr, {6, 10, 6, 2}, usualSpacing, {{wrappingLabel("head", text), 1}});
    if (!aside.isEmpty()) {
        QLabel* label = wrappingLabel("scale", aside);
        label->setWordWrap(false);
        line->addWidget(label, 0, Qt::AlignBottom);
    }
    column_->addLayout(line);
}

QWidget* AnswerSheet::figure(const FigureButton::Content& content, const whatif::Evidence& why,
                             const QStringList& more) {
    auto* button = new FigureButton(content);
    QStringList tip{button->accessibleName()};
    tip << more.mid(0, mostNamesInATip);
    if (more.size() > mostNamesInATip) tip << tr("%1 more").arg(more.size() - mostNamesInATip);
    button->setToolTip(paragraphAsIs((tip << tr("A click tells why.")).join('\n')));
    connect(button, &QToolButton::clicked, this, [this, why] { Q_EMIT whyWanted(why); });
    return button;
}

void AnswerSheet::addRows(std::size_t count, std::size_t first,
                          const std::function<QWidget*(std::size_t)>& make) {
    auto* rows = new QVBoxLayout;
    column_->addLayout(rows);
    // A link in the place of one row would save nothing.
    const std::size_t shown = count <= first + 1 ? count : first;
    for (std::size_t i = 0; i < shown; ++i) rows->addWidget(make(i));
    if (shown == count) return;
    QToolButton* more = whatIfLink(tr("%1 more").arg(count - shown));
    auto* line = newRow(nullptr, {4, 0, 0, 4}, usualSpacing, {more, Stretch{}});
    column_->addLayout(line);
    connect(more, &QToolButton::clicked, this, [=] {
        const auto from = std::size_t(rows->count()), to = std::min(count, from + rowsOnEachClick);
        for (std::size_t i = from; i < to; ++i) {
            QWidget* before = more->previousInFocusChain();
            QWidget* row = make(i);
            rows->addWidget(row);
            for (QWidget* stop : QList<QWidget*>{row} + row->findChildren<QWidget*>())
                if (stop->focusPolicy() != Qt::NoFocus)
                    setTabOrder(std::exchange(before, stop), stop);
        }
        more->setText(tr("%1 more").arg(count - to));
        more->setHidden(to == count);
    });
}

void AnswerSheet::addRemedy(const RemedyState& remedy) {
    const whatif::WeakSpot& spot = remedy.spot;
    addHeading(tr("%1: %2").arg(toQString(spot.workload.name), sentenceText(spot.remedy->title)));
    QString rest = tr("Without the fix, at worst: %1.").arg(sentenceText(spot.cost));
    if (!spot.remedy->caveat.empty()) rest += ' ' + sentenceText(spot.remedy->caveat);
    QBoxLayout* buttons = nullptr;
    QFrame* card = answerCard(sentenceText(remedy.tried->says), rest, buttons);
    static_cast<QBoxLayout*>(card->layout())
        ->insertWidget(
            1, wrappingLabel("differences", differencesText(spot.remedy->changes).join('\n')));
    card->setProperty("helps", remedy.tried->helps);
    column_->addWidget(card);
    if (spot.remedy->yaml.empty()) return;
    QPushButton* yaml = newButton<QPushButton>("remedyYaml", tr("Its YAML…"));
    buttons->addWidget(yaml);
    buttons->addStretch();
    connect(yaml, &QPushButton::clicked, this, &AnswerSheet::yamlWanted);
}

void AnswerSheet::addOutages() {
    const whatif::Hiccup& hiccup = answer_->hiccup;
    const bool none = answer_->down.empty() && hiccup.services.empty();
    const sim::Duration scale = scaleOfOutages(*answer_);
    addHeading(tr("What goes down, and for how long"),
               none ? QString() : tr("0 to %1").arg(toQString(whatif::lengthText(scale))));
    if (answer_->controlPlaneStops)
        column_->addWidget(
            wrappingLabel("note", tr("The control plane stops, so no lost pod is replaced.") + ' ' +
                                      sentenceText(answer_->whyItStops)));
    else if (answer_->down.empty())
        column_->addWidget(wrappingLabel("note", tr("No workload loses its last ready pod.")));
    addRows(answer_->down.size(), 3, [this, scale](std::size_t i) {
        const whatif::Outage& outage = answer_->down[i];
        return figure({.name = toQString(outage.workload.name),
                       .value = outage.length ? toQString(whatif::lengthText(*outage.length))
                                              : sentenceText(outage.until),
                       .note = sentenceText(outage.reason),
                       .share = outage.length.value_or(scale).seconds() / scale.seconds(),
                       .endless = !outage.length},
                      outage.why, {toQString(outage.workload.text())});
    });
    if (hiccup.services.empty()) return;
    const QStringList services = textsOfNames(hiccup.services);
    const bool one = services.size() == 1;
    QString note = one ? tr("It loses some requests until the nodes are NotReady.")
                       : tr("They lose some requests until the nodes are NotReady.");
    if (answer_->controlPlaneStops) note = tr("Some requests go on being sent to lost pods.");
    QString named = services.mid(0, mostServicesNamed).join(", ");
    if (services.size() > mostServicesNamed)
        named = tr("%1 and %2 more").arg(named, groupedText(services.size() - mostServicesNamed));
    note = named + ". " + note;
    column_->addWidget(
        figure({.name = one ? tr("1 Service") : tr("%1 Services").arg(groupedText(services.size())),
                .value = toQString(whatif::lengthText(hiccup.length)),
                .note = note,
                .tone = Tone::Pending,
                .share = hiccup.length.seconds() / scale.seconds()},
               hiccup.why, services));
}

// The pods of one workload are blocked for one reason, so they share a row.
void AnswerSheet::addBlocked() {
    if (answer_->blocked.empty()) return;
    std::vector<std::vector<const whatif::Blocked*>> groups;
    std::map<whatif::Workload, std::size_t> groupOf;
    for (const whatif::Blocked& one : answer_->blocked) {
        const auto [at, fresh] = groupOf.try_emplace(one.workload, groups.size());
        if (fresh) groups.emplace_back();
        groups[at->second].push_back(&one);
    }
    addHeading(tr("What blocks the drain"));
    addRows(groups.size(), 3, [this, groups](std::size_t i) {
        const whatif::Blocked& first = *groups[i].front();
        QStringList pods;
        for (const whatif::Blocked* one : groups[i])
            pods << toQString(one->pod + " · " + one->node);
        return figure({.name = toQString(first.workload.name),
                       .value = pods.size() == 1 ? tr("1 pod") : tr("%1 pods").arg(pods.size()),
                       .note = sentenceText(first.reason)},
                      first.why, pods);
    });
}

void AnswerSheet::addFates() {
    if (answer_->fates.empty()) return;
    addHeading(
        answer_->lostPods == 1
            ? tr("What becomes of the one pod")
            : tr("What becomes of the %1 pods").arg(groupedText(std::int64_t(answer_->lostPods))));
    const QFontMetrics metrics(panelFont(13, semiBold));
    std::vector<std::pair<Tone, std::size_t>> parts;
    int widest = 0;
    for (const whatif::FateCount& count : answer_->fates) {
        parts.emplace_back(toneOfFate(count.fate), count.pods);
        widest = std::max(widest, metrics.horizontalAdvance(groupedText(std::int64_t(count.pods))));
    }
    column_->addWidget(new ShareBar(std::move(parts)));
    for (const whatif::FateCount& count : answer_->fates)
        column_->addWidget(figure({.shape = FigureButton::Shape::Fate,
                                   .name = sentenceText(count.says),
                                   .value = groupedText(std::int64_t(count.pods)),
                                   .tone = toneOfFate(count.fate),
                                   .column = widest},
                                  count.why, textsOfNames(count.podNames)));
}

void AnswerSheet::addShortages() {
    if (answer_->fates.empty() && !answer_->shortages.empty()) addHeading(tr("What finds no room"));
    addRows(answer_->shortages.size(), 1, [this](std::size_t i) {
        const whatif::Shortage& shortage = answer_->shortages[i];
        QBoxLayout* buttons = nullptr;
        QFrame* card =
            answerCard(sentenceText(shortage.headline), sentenceText(shortage.rest), buttons);
        card->setToolTip(paragraphAsIs(toQString(shortage.message)));
        if (const std::optional<whatif::AddNodes> nodes = shortage.remedy) {
            QPushButton* more = newButton<QPushButton>(
                "moreNodes", nodes->count == 1 ? tr("Try with 1 more node")
                                               : tr("Try with %1 more nodes").arg(nodes->count));
            buttons->addWidget(more);
            connect(more, &QPushButton::clicked, this,
                    [this, nodes] { Q_EMIT nodesWanted(*nodes); });
        }
        buttons->addStretch();
        QToolButton* why = whatIfLink(tr("Why?"));
        why->setAccessibleDescription(toQString(shortage.message));
        buttons->addWidget(why);
        connect(why, &QToolButton::clicked, this,
                [this, evidence = shortage.why] { Q_EMIT whyWanted(evidence); });
        return card;
    });
}

} // namespace maqueta::views
