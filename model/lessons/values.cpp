#include "lessons/values.h"

#include "base/strings.h"
#include "cluster/world.h"
#include "picture/picture.h"
#include "trace/beat_object.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

using cluster::PodLook;
using cluster::PodPicture;

std::pair<std::string_view, std::string_view> split(std::string_view text) {
    const std::size_t dot = text.find('.');
    if (dot == std::string_view::npos) return {{}, text};
    return {text.substr(0, dot), text.substr(dot + 1)};
}

// "1.3", in Spanish "1,3".
std::string seconds(sim::Duration d, Language language) {
    const std::int64_t tenths = (d.ns + 50'000'000) / 100'000'000;
    if (tenths >= 100 || tenths % 10 == 0) return std::to_string((tenths + 5) / 10);
    return std::to_string(tenths / 10) + (language == Language::Spanish ? ',' : '.') +
           std::to_string(tenths % 10);
}

bool ending(const PodPicture& pod) {
    return pod.look == PodLook::Terminating || pod.look == PodLook::Succeeded ||
           pod.look == PodLook::Failed;
}

// Replaces each {name} for which `valueOf` returns something.
template <class ValueOf>
std::string withFields(std::string_view text, const ValueOf& valueOf) {
    std::string out;
    for (std::size_t i = 0; i < text.size(); ++i) {
        const std::size_t close =
            text[i] == '{' ? text.find_first_of("{}\n\"", i + 1) : std::string_view::npos;
        const bool field = close != std::string_view::npos && text[close] == '}' && close > i + 1 &&
                           text[i + 1] != ' ';
        const std::optional<std::string> value =
            field ? valueOf(text.substr(i + 1, close - i - 1)) : std::nullopt;
        out += value.value_or(std::string(1, text[i]));
        if (value) i = close;
    }
    return out;
}

} // namespace

std::string literal(std::string_view text) {
    return withFields(text, [](std::string_view name) {
        return std::optional(std::string("{brace}").append(name).append("}"));
    });
}

Words unfilled(const Words& words) {
    const auto field = [](std::string_view name) {
        return std::optional(
            base::fillSentence(std::string("{").append(name).append("}"),
                               [](std::string_view key) { return key == "brace" ? "{" : "…"; }));
    };
    return {withFields(words.en, field), withFields(words.es, field)};
}

void Values::setStage(const cluster::Picture& picture) {
    std::string leader;
    if (picture.etcdLeader >= 0)
        leader =
            picture
                .machines[picture.processes[static_cast<std::size_t>(picture.etcdLeader)].machine]
                .spec.name;
    stage_ = {{"leader", leader},
              {"scheduler", picture.schedulerHolder},
              {"controllerManager", picture.controllerManagerHolder},
              {"term", std::to_string(picture.etcdTerm)}};
}

const std::string& Values::stage(const std::string& name) const {
    static const std::string none;
    for (const auto& [key, value] : stage_)
        if (key == name) return value;
    return none;
}

void Values::found(const std::string& id, sim::Time at, const cluster::Beat* record) {
    found_.push_back({id, at, record ? std::optional(*record) : std::nullopt});
}

const Values::Found* Values::find(std::string_view id) const {
    for (const Found& found : found_)
        if (found.id == id) return &found;
    return nullptr;
}

std::string Values::ofNow(std::string_view name) const {
    const auto [deployment, what] = split(name);
    // Where workloads share the name, the first one counts. Deployments come first.
    const auto* meant = base::findBy(now_.workloads, &cluster::WorkloadPicture::name, deployment);
    const auto pods = [&, workload = deployment](auto&& counts) {
        return std::to_string(
            std::count_if(now_.pods.begin(), now_.pods.end(), [&](const PodPicture& p) {
                // A container without a record does not know its workload's kind.
                const bool isAnothers =
                    meant && (p.onlyRunning ? p.ns != meant->ns : p.workloadKey() != meant->key());
                return p.workload == workload && !isAnothers && counts(p);
            }));
    };
    if (what == "waiting")
        return pods([](const PodPicture& p) { return p.look == PodLook::Waiting; });
    if (what == "running") return pods([](const PodPicture& p) { return p.running; });
    for (const cluster::WorkloadPicture& d : now_.workloads) {
        if (d.name != deployment || !d.isDeployment()) continue;
        if (what == "replicas") return std::to_string(d.wanted);
        if (what == "ready") return std::to_string(d.ready);
        if (what == "available") return std::to_string(d.available);
        if (what == "updated") return std::to_string(d.updated);
        if (what == "most") return std::to_string(d.most);
        if (what == "least") return std::to_string(d.least);
        if (what == "image") return d.image;
    }
    return {};
}

std::string Values::ofPods(std::string_view image) const {
    return std::to_string(
        std::count_if(now_.pods.begin(), now_.pods.end(),
                      [&](const PodPicture& p) { return p.image == image && !ending(p); }));
}

std::string Values::valueOf(std::string_view name, Language language) {
    if (name == "brace") return "{";
    const auto [of, rest] = split(name);
    if (of == "stage") return stage(std::string(rest));
    if (of == "pod") return pods_.nameOf(rest, now_);
    if (of == "now") return ofNow(rest);
    if (of == "pods") return ofPods(rest);
    if (found_.empty()) return stage(std::string(rest));
    const Found& own = found_.back();
    if (of == "since" || of == "minutes") {
        const Found* from = find(rest);
        if (!from) return {};
        const sim::Duration length = own.at - from->at;
        if (of == "since") return seconds(length, language);
        return std::to_string((length.wholeSeconds() + 30) / 60);
    }
    const Found* found = of.empty() ? &own : find(of);
    return found && found->record ? cluster::valueOf(rest, *found->record) : std::string();
}

std::optional<std::string> Values::fill(std::string_view pattern, Language language,
                                        std::string& missing) {
    bool whole = true;
    const auto lookUp = [&](std::string_view name) {
        std::string value = valueOf(name, language);
        if (value.empty()) {
            whole = false;
            missing = name;
        }
        return value;
    };
    std::string out = withFields(pattern, [&](std::string_view field) {
        return std::optional(
            base::fillSentence(std::string("{").append(field).append("}"), lookUp));
    });
    if (!whole) return std::nullopt;
    return out;
}

base::Result<cluster::Intervention> Values::fill(const base::Json& act,
                                                 const cluster::World& world) {
    std::string missing;
    const auto field = [&](std::string_view name) -> std::optional<std::string> {
        const auto [of, rest] = split(name);
        if (name != "brace" && of != "stage" && of != "pod" && !find(of)) return std::nullopt;
        std::string value = of == "pod"
                                ? pods_.nameOf(rest, cluster::pictureOf(world, {.system = true}))
                                : valueOf(name, Language::English);
        if (value.empty()) missing = name;
        return value;
    };
    const base::Json filled =
        withTexts(act, [&](const std::string& text) { return withFields(text, field); });
    if (!missing.empty())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "{field} has no value"), {{"field", '{' + missing + '}'}}});
    return document::interventionFromJson(filled);
}

std::optional<cluster::BeatPattern> Values::fill(cluster::BeatPattern pattern) {
    std::string missing;
    for (cluster::BeatPattern::FieldMatch& field : pattern.fields) {
        auto glob = fill(field.glob, Language::English, missing);
        if (!glob) return std::nullopt;
        field.glob = *std::move(glob);
    }
    return pattern;
}

} // namespace maqueta::lessons
