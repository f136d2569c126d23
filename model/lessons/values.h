// What the {fields} of a lesson's sentences stand for: the trace's own values, and figures of the
// picture at that moment.
//
//   {node}            a field of the beat itself (trace/beat_object.h)
//   {created.object}  of the beat that the script calls "created"
//   {since.cut}       seconds since that beat; {minutes.cut} minutes, rounded
//   {stage.leader}    machines of the stage: leader, scheduler, controllerManager; term
//   {now.web.ready}   of the Deployment web: replicas, ready, available, updated, image, running
//                     (in truth), waiting (without a node), most and least (of a rolling update)
//   {pods.web:v1}     pods of that image that are not ending
//   {pod.default/web} a pod of that workload (pod_references.h)
//   {to|pod|pods}     the first form where the value is 1, and else the second
//   {brace}           an opening brace that begins no field
#pragma once

#include "lessons/lesson.h"
#include "lessons/pod_references.h"
#include "picture/picture.h"
#include "trace/trace.h"

namespace maqueta::lessons {

// Returns a text that fill() turns back into this one.
std::string literal(std::string_view text);
// Returns a sentence that no run has filled as it can be shown: "…" stands for each value.
Words unfilled(const Words& words);

class Values {
public:
    void setStage(const cluster::Picture& picture);
    const std::string& stage(const std::string& name) const;
    // The script's beat of that name was found: at a beat of the trace, or at a message (null).
    void found(const std::string& id, sim::Time at, const cluster::Beat* record);
    // Of the moment whose sentences are filled.
    void setNow(cluster::Picture picture) { now_ = std::move(picture); }

    // nullopt when one of the fields has no value; `missing` is its name then.
    std::optional<std::string> fill(std::string_view pattern, Language language,
                                    std::string& missing);
    // Fills the act for this world. Scripts and templates in it keep their braces: only the fields
    // of the stage, of pods and of beats that were found are replaced.
    base::Result<cluster::Intervention> fill(const base::Json& act, const cluster::World& world);
    // Fills the {fields} in the pattern's globs; nullopt when one of them has no value.
    std::optional<cluster::BeatPattern> fill(cluster::BeatPattern pattern);

private:
    struct Found {
        std::string id;
        sim::Time at;
        std::optional<cluster::Beat> record;
    };
    const Found* find(std::string_view id) const;
    std::string valueOf(std::string_view name, Language language);
    std::string ofNow(std::string_view name) const;
    std::string ofPods(std::string_view image) const;

    std::vector<std::pair<std::string, std::string>> stage_;
    std::vector<Found> found_; // the newest is the one that sentences are filled for
    cluster::Picture now_;
    PodReferences pods_;
};

} // namespace maqueta::lessons
