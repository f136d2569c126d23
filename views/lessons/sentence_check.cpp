#include "views/lessons/sentence_check.h"

#include "views/style/texts.h"

#include <QRegularExpression>

#include <algorithm>
#include <map>

namespace maqueta::views {
namespace {

using cluster::PodLook;
using cluster::PodPicture;

QRegularExpression wordPattern(const QString& pattern) {
    return QRegularExpression(R"((?<![\w.,:/=-])(?:)" + pattern + R"()(?![\w/-]|[.,:]\d))",
                              QRegularExpression::UseUnicodePropertiesOption |
                                  QRegularExpression::CaseInsensitiveOption);
}

// Both languages. "One" is left out, because it is mostly an article.
const QStringList& numberWords() {
    static const QStringList words =
        QStringLiteral("two dos three tres four cuatro five cinco six seis seven siete")
            .split(u' ');
    return words;
}

int valueOfNumber(const QString& number) {
    const qsizetype word = numberWords().indexOf(number.toLower());
    return word < 0 ? number.toInt() : 2 + int(word / 2);
}

class SentenceCheck {
public:
    SentenceCheck(const QString& sentence, const SentenceEvidence& evidence)
        : sentence_(sentence)
        , rest_(sentence)
        , evidence_(evidence)
        , picture_(*evidence.frame.picture)
        , painted_(evidence.painted.join(u' ')) {}

    // Each check takes what it has read out of the sentence.
    QStringList run() {
        checkShares();
        checkCounts();
        checkOtherNumbers();
        checkStates();
        checkPower();
        checkOpposites();
        checkEndedContainers();
        return unproven_;
    }

    QStringList runForShares() {
        checkShares();
        return unproven_;
    }

private:
    void checkShares() {
        static const QRegularExpression share =
            wordPattern(R"((\d+) (?:of|de) (?:its |the |sus |los )?(\d+))");
        const auto sharesIn = [](const QString& text) {
            QSet<QString> shares;
            for (const QRegularExpressionMatch& match : share.globalMatch(text))
                shares << match.captured(1) + u'/' + match.captured(2);
            return shares;
        };

        const QSet<QString> painted = sharesIn(painted_);
        for (const QRegularExpressionMatch& match : share.globalMatch(sentence_))
            if (!painted.contains(sharesIn(match.captured()))) unproven_ << match.captured();
        rest_.remove(share);
    }

    void checkCounts() {
        static const QRegularExpression count = wordPattern(
            R"((\d+|)" + numberWords().join(u'|') +
            ") (?:old |new |available )?(pods?|workers?|members?|miembros?|machines?|máquinas?|"
            "copies of etcd|copias de etcd)");

        for (const QRegularExpressionMatch& match : count.globalMatch(rest_))
            if (!countsOf(match.captured(2).toLower()).contains(valueOfNumber(match.captured(1))))
                unproven_ << match.captured();
        rest_.remove(count);
    }

    // A small number is in nearly every manifest, so that proves nothing.
    void checkOtherNumbers() {
        const QSet<QString> painted = numbersIn(painted_);
        for (const QString& number : numbersIn(rest_)) {
            const bool isSetting = number.size() > 1 && evidence_.settings.contains(number);
            if (!painted.contains(number) && !isSetting) unproven_ << number;
        }
    }

    void checkStates() {
        const auto anyPod = [&](auto holds) { return std::ranges::any_of(picture_.pods, holds); };
        const std::pair<const char*, bool> states[] = {
            {"NotReady", painted_.contains("NotReady")},
            {"OOMKilled", painted_.contains("OOMKilled")},
            {"CrashLoopBackOff", painted_.contains("CrashLoopBackOff")},
            {"Pending", anyPod([](const PodPicture& pod) { return pod.phase == "Pending"; })},
            {"Terminating",
             anyPod([](const PodPicture& pod) { return pod.look == PodLook::Terminating; })}};

        for (const auto& [state, holds] : states)
            if (!holds && sentence_.contains(QLatin1String(state))) unproven_ << state;
    }

    void checkPower() {
        static const QRegularExpression off(R"((\S+) (?:has no power|loses power|)"
                                            "no tiene corriente|pierde la corriente|se apaga)");

        static const QRegularExpression served(R"(^[1-9]\d*k?/s$)");

        for (const QRegularExpressionMatch& match : off.globalMatch(sentence_)) {
            const auto* machine = picture_.machine(match.captured(1).toStdString());
            const bool serves = evidence_.onMachines[match.captured(1)].indexOf(served) >= 0;
            if (machine && (machine->on || serves)) unproven_ << match.captured();
        }
    }

    // Each pair is what a sentence says, and what its picture must then not say.
    void checkOpposites() {
        static const QString rises = "(?:up to|rises to|raised to|sube a) ",
                             falls = "(?:down to|falls to|lowered to|baja a) ";
        static const std::pair<QRegularExpression, QString> opposites[] = {
            {wordPattern(falls + R"((\d+))"), rises + "%1"},
            {wordPattern(rises + R"((\d+))"), falls + "%1"},
            {wordPattern(R"(([\w-]+),? (?:which |que )?(?:has a record|tiene registro))"),
             R"(\S*%1 (?:deleted|eliminado))"}};

        for (const auto& [said, opposite] : opposites)
            for (const QRegularExpressionMatch& match : said.globalMatch(sentence_))
                if (painted_.contains(wordPattern(opposite.arg(match.captured(1)))))
                    unproven_ << match.captured();
    }

    // The record of a container that has just ended still counts it as ready.
    void checkEndedContainers() {
        static const QRegularExpression ended =
            wordPattern("container is (?:killed|ended)|se (?:elimina|mata|termina) el contenedor");
        const QRegularExpressionMatch match = ended.match(sentence_);
        if (!match.hasMatch()) return;

        for (const cluster::WorkloadPicture& workload : picture_.workloads) {
            const QString allReady = QStringLiteral("%1 (?:of|de) %1 Ready").arg(workload.wanted);
            if (isMeant(workload) && workload.ready == workload.wanted &&
                painted_.contains(wordPattern(allReady)))
                unproven_ << match.captured();
        }
    }

    bool isMeant(const cluster::WorkloadPicture& workload) const {
        const QString name = toQString(workload.name);
        const auto hasName = [&](const Part& part) { return part.object.name == name; };
        return sentence_.contains(name) || std::ranges::any_of(evidence_.frame.spokenOf, hasName);
    }

    QSet<int> countsOf(const QString& noun) const {
        if (noun.startsWith("pod")) return podCounts();
        if (noun.endsWith("etcd")) return {int(picture_.health.membersInTouch)};

        QSet<int> counts;
        std::map<cluster::Role, std::pair<int, int>> onAndOff;
        for (const cluster::MachinePicture& machine : picture_.machines)
            ++(machine.on ? onAndOff[machine.spec.role].first : onAndOff[machine.spec.role].second);
        for (const auto& [role, machines] : onAndOff) {
            const bool hasRole = noun.startsWith("worker") ? role == cluster::Role::Worker
                                 : noun.contains("mb")     ? role == picture_.etcdRole
                                                           : true;
            if (hasRole)
                counts << machines.first << machines.second << machines.first + machines.second;
        }
        counts << pointedAt(Part::Kind::Machine);
        return counts;
    }

    int pointedAt(Part::Kind kind) const {
        return int(std::ranges::count(evidence_.frame.spokenOf, kind, &Part::kind));
    }

    // Of the workloads that the sentence names or points at. Without any, of each.
    QSet<int> podCounts() const {
        const bool namesSome = std::ranges::any_of(
            picture_.workloads, [this](const auto& workload) { return isMeant(workload); });

        QSet<int> counts{pointedAt(Part::Kind::Pod)};
        for (const cluster::WorkloadPicture& workload : picture_.workloads)
            if (!namesSome || isMeant(workload)) counts += podCountsOf(workload);
        for (const cluster::ServicePicture& service : picture_.services)
            if (evidence_.frame.spokenOf.contains(objectPart("Service", service.ns, service.name)))
                counts << int(service.endpoints.size());
        return counts;
    }

    QSet<int> podCountsOf(const cluster::WorkloadPicture& workload) const {
        int all = 0;
        std::map<PodLook, int> byLook;
        for (const PodPicture& pod : picture_.pods)
            if (pod.workloadKey() == workload.key()) {
                ++all;
                ++byLook[pod.look];
            }

        QSet<int> counts{workload.wanted, workload.ready, all};
        for (const auto& [look, count] : byLook) counts << count;
        return counts;
    }

    const QString sentence_;
    QString rest_; // No check has read this part yet.
    const SentenceEvidence& evidence_;
    const cluster::Picture& picture_;
    const QString painted_;
    QStringList unproven_;
};

} // namespace

QSet<QString> numbersIn(const QString& text) {
    static const QRegularExpression number = wordPattern(R"(\d+(?:[.,]\d+)?)");

    QSet<QString> numbers;
    for (const QRegularExpressionMatch& match : number.globalMatch(text))
        numbers << match.captured().replace(u',', u'.');
    return numbers;
}

QStringList unprovenIn(const QString& sentence, const SentenceEvidence& evidence) {
    return SentenceCheck(sentence, evidence).run();
}

QStringList unprovenSharesIn(const QString& sentence, const SentenceEvidence& evidence) {
    return SentenceCheck(sentence, evidence).runForShares();
}

} // namespace maqueta::views
