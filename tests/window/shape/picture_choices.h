// What a picture depends on, and a small set of combinations that has every pair of choices.
#pragma once

#include <QList>
#include <QRandomGenerator>
#include <QStringList>

#include <array>
#include <set>

namespace maqueta::tests {

class PictureChoices {
public:
    enum Axis : std::uint8_t { Screen, Panel, Language, Workers, Names, axisCount };

    static const QStringList& choicesOf(std::size_t axis) {
        static const std::array<QStringList, axisCount> all{
            QStringList{"1280x720", "1366x768", "1920x1080", "presenting"},
            {"none", "details", "terminal", "charts"},
            {"en", "es"},
            {"minikube", "2", "6", "8"},
            {"short", "helm", "cloud"}};
        return all.at(axis);
    }

    static QStringList random(QRandomGenerator& chance) {
        QStringList chosen;
        for (std::size_t axis = 0; axis < axisCount; ++axis)
            chosen << choicesOf(axis).at(chance.bounded(int(choicesOf(axis).size())));
        return chosen;
    }

    // Takes the best of some random combinations, until no pair is left.
    static QList<QStringList> allPairs() {
        constexpr int tries = 400;
        QRandomGenerator chance(1);
        std::set<QString> covered;
        QList<QStringList> all;
        while (covered.size() < numberOfPairs()) {
            QList<QStringList> candidates;
            for (int i = 0; i < tries; ++i) candidates << random(chance);

            all << std::ranges::max(candidates, {}, [&](const QStringList& each) {
                return std::ranges::count_if(
                    pairsIn(each), [&](const QString& pair) { return !covered.contains(pair); });
            });
            for (const QString& pair : pairsIn(all.last())) covered.insert(pair);
        }
        return all;
    }

private:
    static QStringList pairsIn(const QStringList& chosen) {
        QStringList pairs;
        for (qsizetype a = 0; a < chosen.size(); ++a)
            for (qsizetype b = 0; b < a; ++b) pairs << chosen[a] + ' ' + chosen[b];
        return pairs;
    }

    static std::size_t numberOfPairs() {
        qsizetype pairs = 0;
        for (std::size_t a = 0; a < axisCount; ++a)
            for (std::size_t b = 0; b < a; ++b) pairs += choicesOf(a).size() * choicesOf(b).size();
        return std::size_t(pairs);
    }
};

} // namespace maqueta::tests
