// A cluster whose stories are told, for tests of the words that a class reads.
#pragma once

#include "manifest/review.h"
#include "stories/story.h"
#include "story/conclusion.h"
#include "story/row.h"
#include "story/teller.h"

namespace maqueta::conclusions {

using cluster::Picture;

class Listener final : public cluster::Observer {
public:
    void onBeat(const cluster::Beat& beat) override { teller.see(beat); }

    story::Teller teller;
};

// A cluster whose conclusions are read aloud.
class Demonstration {
public:
    Demonstration(int planes, int workers)
        : Demonstration(cluster::makeTopology(planes, workers, 0)) {}
    explicit Demonstration(const cluster::Topology& topology) : world_(topology, {}, 1) {
        world_.runUntil(sim::Time{} + sim::seconds(40), heard_);
    }
    Picture picture() const { return cluster::pictureOf(world_); }
    void apply(const base::Json& object, int seconds = 30) {
        after(cluster::ApplyObjects{{object}, "object"}, seconds);
    }
    QString applyYaml(const std::string& yaml, int seconds = 60) {
        cluster::ApplyObjects objects{.objects = {}, .title = "objects"};
        const auto read = manifest::readManifestText(yaml, "objects.yaml");
        for (const auto& object : *read) objects.objects.push_back(object.json);
        return after(objects, seconds);
    }
    // The results in What happened, the oldest first.
    QStringList rows() const {
        const story::Stories& all = heard_.teller.stories();
        QStringList briefs;
        for (const auto& each : all)
            briefs << story::rowOf(*each, all, picture()).conclusion.brief.text().c_str();
        qInfo() << briefs;
        return briefs;
    }
    QString allSteps() const {
        std::string words;
        for (const auto& step : heard_.teller.story()->steps)
            words += step->says.text() + ' ' + step->why.text() + '\n';
        qInfo("%s", words.c_str());
        return QString::fromStdString(words);
    }
    story::Outcome outcomeAfter(sim::Duration more) {
        world_.runUntil(world_.now() + more, heard_);
        return story::conclusionOf(*heard_.teller.story(), picture()).outcome;
    }
    std::size_t steps() const { return heard_.teller.story()->steps.size(); }
    QString firstStep() const {
        return QString::fromStdString(heard_.teller.story()->steps.at(0)->why.text());
    }
    // Even after 0 seconds a request has been answered.
    QString after(const cluster::Intervention& what, int seconds) {
        heard_.teller.settle(picture());
        if (!world_.apply(what, ++acts_, heard_).ok()) return {};
        world_.runUntil(world_.now() + sim::seconds(seconds) + sim::milliseconds(100), heard_);
        return said();
    }
    QString said() const {
        const auto story = heard_.teller.story();
        const story::Conclusion end = story::conclusionOf(*story, picture());
        const QString words = QString::fromStdString(end.says.text() + ' ' + end.why.text());
        qInfo() << words;
        return words;
    }

private:
    cluster::World world_;
    Listener heard_;
    std::uint64_t acts_ = 0;
};

} // namespace maqueta::conclusions
