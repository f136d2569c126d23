#include "code/command.h"

#include "acts/edit_summary.h"
#include "api/codec/codec.h"
#include "api/kind.h"
#include "base/strings.h"
#include "code/manifest_panel.h"
#include "code/secrets.h"
#include "yaml/write_yaml.h"

#include <algorithm>

namespace maqueta::code {
namespace {

using base::Json;

enum class CommandForm : std::uint8_t { WithoutValues, Line, Script };

std::string shellWord(const std::string& word) {
    const auto isPlain = [](char c) {
        return base::isLetter(c) || base::isDigit(c) || base::contains("-_./:=@", c);
    };
    if (!word.empty() && std::ranges::all_of(word, isPlain)) return word;
    return '\'' + base::replaced(word, "'", R"('\'')") + '\'';
}

// Returns "deployment web -n shop".
std::string targetWords(const std::string& kind, const std::string& ns, const std::string& name) {
    const api::Kind known = api::findKindByWord(kind);
    const bool isNamespaced = known == api::Kind::Other || api::info(known).namespaced;
    const bool namesNamespace = isNamespaced && !ns.empty() && ns != "default";
    return shellWord(base::lowerCase(kind)) + ' ' + shellWord(name) +
           (namesNamespace ? " -n " + shellWord(ns) : "");
}

// A merge patch would replace a whole list, with what the API server has added to it.
bool changesList(const Json& before, const Json& after) {
    if (before == after) return false;
    if (!before.is_object() || !after.is_object()) return before.is_array() && after.is_array();

    return std::ranges::any_of(before.items(), [&](const auto& member) {
        return after.contains(member.key()) && changesList(member.value(), after[member.key()]);
    });
}

Json mergePatchOf(const Json& before, const Json& after) {
    if (!before.is_object() || !after.is_object()) return after;

    Json patch = Json::object();
    for (const auto& member : before.items())
        if (!after.contains(member.key())) patch[member.key()] = nullptr;
    for (const auto& member : after.items())
        if (const Json old = before.value(member.key(), Json()); old != member.value())
            patch[member.key()] = mergePatchOf(old, member.value());
    return patch;
}

class CommandWriter {
public:
    CommandWriter(CommandForm form, const api::ClusterView& objects)
        : form_(form), objects_(objects) {}

    std::string operator()(const cluster::ApplyObjects& act) const {
        if (act.objects.empty()) return {};

        const bool isFile = act.title.ends_with(".yaml") || act.title.ends_with(".yml");
        const std::string file = isFile                    ? act.title
                                 : act.objects.size() == 1 ? fileNameOf(act.objects.front())
                                                           : "manifests.yaml";
        return withFile("kubectl apply", file, act.objects);
    }

    std::string operator()(const cluster::EditObjects& act) const {
        if (act.edits.empty()) return {};
        if (form_ == CommandForm::Script)
            return base::joined(act.edits, "\n", [this](const auto& edit) { return ofEdit(edit); });
        return ofEdit(cluster::mainEditOf(act)) + (act.edits.size() > 1 ? "; …" : "");
    }

    std::string operator()(const cluster::ScaleObject& act) const {
        return "kubectl scale " + targetWords(act.kind, act.ns, act.name) +
               " --replicas=" + std::to_string(act.replicas);
    }

    std::string operator()(const cluster::SetImage& act) const {
        return "kubectl set image " + targetWords(act.kind, act.ns, act.name) + ' ' +
               shellWord(containerOf(act.kind, act) + '=' + act.image);
    }

    std::string operator()(const cluster::ResizePod& act) const {
        Json resources = Json::object();
        for (const auto& [list, name, amount] :
             {std::tuple("requests", "cpu", act.cpu), std::tuple("requests", "memory", act.memory),
              std::tuple("limits", "cpu", act.cpuLimit),
              std::tuple("limits", "memory", act.memoryLimit)})
            if (!amount.empty()) resources[list][name] = amount;

        const Json container{{"name", containerOf("pod", act)}, {"resources", resources}};
        return "kubectl patch " + targetWords("pod", act.ns, act.name) + " --subresource=resize" +
               patchWords({{"spec", {{"containers", Json::array({container})}}}}, false);
    }

    std::string operator()(const cluster::UndoRollout& act) const {
        return "kubectl rollout undo " + targetWords("deployment", act.ns, act.name) +
               (act.toRevision > 0 ? " --to-revision=" + std::to_string(act.toRevision) : "");
    }

    std::string operator()(const cluster::DeleteObject& act) const {
        std::string line = "kubectl delete " + targetWords(act.kind, act.ns, act.name);
        if (act.graceSeconds) line += " --grace-period=" + std::to_string(*act.graceSeconds);
        return act.graceSeconds == 0 ? line + " --force" : line;
    }

    std::string operator()(const cluster::Cordon& act) const {
        return (act.unschedulable ? "kubectl cordon " : "kubectl uncordon ") + shellWord(act.node);
    }

    std::string operator()(const cluster::Drain& act) const {
        std::string line =
            "kubectl drain " + shellWord(act.node) + " --ignore-daemonsets --delete-emptydir-data";
        if (act.timeoutSeconds) line += " --timeout=" + std::to_string(*act.timeoutSeconds) + 's';
        return act.force ? line + " --force" : line;
    }

    std::string operator()(const cluster::RemoveWorker& act) const {
        return (*this)(cluster::Drain{act.machine}) + " && kubectl delete node " +
               shellWord(act.machine);
    }

    std::string operator()(const cluster::SaveSnapshot&) const {
        return "etcdctl snapshot save snapshot.db";
    }

    // Each member needs it. Stopping and starting the control plane around it has no command.
    std::string operator()(const cluster::RestoreSnapshot& act) const {
        const std::string line =
            "etcdutl snapshot restore snapshot.db --data-dir=/var/lib/restored";
        if (act.bumpRevision == 0) return line;
        return line + " --bump-revision=" + std::to_string(act.bumpRevision) + " --mark-compacted";
    }

    std::string operator()(const cluster::MoveLeader& act) const {
        return "etcdctl move-leader $(etcdctl member list | grep -w " + shellWord(act.machine) +
               " | cut -d, -f1)";
    }

    std::string operator()(const cluster::DisarmAlarms&) const { return "etcdctl alarm disarm"; }

    std::string operator()(const auto&) const { return {}; }

private:
    // An action without a container means the first. Of an object that is gone, nobody knows it.
    std::string containerOf(const std::string& kind, const auto& act) const {
        const api::Object* object = objects_.get(api::findKindByWord(kind), act.ns, act.name);
        if (!act.container.empty() || !object) return act.container.empty() ? "*" : act.container;

        const Json::json_pointer name(api::info(object->kind).templatePointer() +
                                      "/spec/containers/0/name");
        return api::encode(*object, 0).value(name, "*");
    }

    std::string withFile(const std::string& command, const std::string& file,
                         const std::vector<Json>& objects) const {
        if (form_ != CommandForm::Script) return command + " -f " + shellWord(file);

        // No line of a manifest is a bare word without indentation.
        return command + " -f - <<'EOF'\n" +
               base::joined(objects, "---\n", manifest::writeManifest) + "EOF";
    }

    std::string patchWords(const Json& patch, bool isSecret) const {
        const bool shows =
            form_ == CommandForm::Script || (form_ == CommandForm::Line && !isSecret);
        return " -p " + (shows ? shellWord(base::jsonText(patch)) : "…");
    }

    std::string ofEdit(const cluster::ObjectEdit& edit) const {
        const cluster::EditedObject object = cluster::objectOf(edit);
        if (edit.before.is_null())
            return withFile("kubectl create", fileNameOf(edit.after), {edit.after});

        const std::string kind = object.kind + (object.group.empty() ? "" : '.' + object.group);
        if (edit.after.is_null())
            return (*this)(cluster::DeleteObject{kind, object.ns, object.name, {}});

        const Json merge = mergePatchOf(edit.before, edit.after);
        const Json::json_pointer replicas("/spec/replicas");
        const bool onlyScales = object.group.empty() && merge.flatten().size() == 1 &&
                                merge.contains(replicas) && merge[replicas].is_number_integer();
        if (onlyScales)
            return (*this)(cluster::ScaleObject{kind, object.ns, object.name, merge[replicas]});

        const bool isJson = changesList(edit.before, edit.after);
        return "kubectl patch " + targetWords(kind, object.ns, object.name) +
               (isJson ? " --type=json" : " --type=merge") +
               patchWords(isJson ? Json::diff(edit.before, edit.after) : merge,
                          isSecret(edit.after));
    }

    CommandForm form_;
    const api::ClusterView& objects_;
};

} // namespace

std::string commandOf(const cluster::Intervention& act, const api::ClusterView& objects,
                      bool withValues) {
    return std::visit(
        CommandWriter(withValues ? CommandForm::Line : CommandForm::WithoutValues, objects),

        static_cast<const cluster::InterventionVariant&>(act));
}

std::string scriptOf(const cluster::Intervention& act, const api::ClusterView& objects) {
    return std::visit(CommandWriter(CommandForm::Script, objects),
                      static_cast<const cluster::InterventionVariant&>(act));
}

std::string typedLineOf(const cluster::Intervention& act) {
    const auto* typed = std::get_if<cluster::WriteToContainer>(&act);
    if (!typed || !typed->attachedTo.empty()) return {};
    return withoutNewSecret(base::trimmed(base::cut(typed->bytes, '\n').first));
}

} // namespace maqueta::code
