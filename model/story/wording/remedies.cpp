#include "story/wording/remedies.h"

#include "story/judging/cluster_checks.h"

namespace maqueta::story {

using base::Sentence;
using cluster::MachinePicture;

Sentence adviceFor(const api::ObjectId& object, const cluster::Picture& now) {
    const cluster::Diagnosis* diagnosis = now.diagnosisOf(object);
    return diagnosis ? diagnosis->advice : Sentence{};
}

Sentence remedyForUnfitNode(const MachinePicture& node) {
    if (!node.exists) return {MAQUETA_TEXT("Story", "Add a worker.")};
    if (node.on && !node.registered)
        return {MAQUETA_TEXT("Story", "Restart that machine, or add a worker.")};
    if (node.on && node.unschedulable)
        return {MAQUETA_TEXT("Story", "Uncordon a worker, or add one.")};
    if (node.on && hasOwnTaint(node))
        return {MAQUETA_TEXT("Story", "Remove the taint of {node}, or add a worker."),
                {{"node", node.spec.name}}};
    return {MAQUETA_TEXT("Story", "Repair that node, or add a worker.")};
}

Sentence whyNotReplaced(const cluster::PodPicture& pod, const MachinePicture& node) {
    const bool local = !pod.volumeNode.empty();
    return {node.exists && local
                ? MAQUETA_TEXT("Story", "A StatefulSet replaces {pod} only when {node} confirms "
                                        "its end. Bring that node back: it has the volume.")
            : node.exists
                ? MAQUETA_TEXT("Story", "A StatefulSet replaces {pod} only when {node} confirms "
                                        "its end. Bring it back, or delete its Node.")
            : local ? MAQUETA_TEXT("Story", "{pod} keeps its record while the Node {node} has one, "
                                            "and its data was on that machine.")
                    : MAQUETA_TEXT("Story", "A StatefulSet replaces {pod} only when its record is "
                                            "gone. Delete the Node {node}."),
            {{"pod", pod.name}, {"node", node.spec.name}}};
}

} // namespace maqueta::story
