// The evidence and the remedy for a container that does not start, does not stay up, or is not
// Ready.
#include "api/kinds/pod_rest.h"
#include "api/view/references.h"
#include "base/check.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "cluster/world.h"
#include "images/catalogue.h"
#include "machines/containers/places.h"
#include "node/pod/needs.h"
#include "picture/diagnosis/diagnosis_maker.h"
#include "shell/errno.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using Cause = Trouble::Cause;

std::vector<std::string> wordsOf(const std::vector<api::Text>& texts) {
    std::vector<std::string> words;
    for (const api::Text& text : texts) words.push_back(text.str());
    return words;
}

class ContainerCase {
public:
    ContainerCase(const WorkloadCase& in, const api::Pod& pod, const api::Container& container)
        : in_(in)
        , pod_(pod)
        , container_(container)
        , rest_(api::readRest(container))
        , place_(findPod(in.world, pod.meta.ns, pod.meta.name))
        , pointer_(in.pointerOf(container.name)) {}

    void diagnose(Cause cause) const {
        if (ofFlaw()) return;

        switch (cause) {
        case Cause::Image: return ofImage();
        case Cause::ImagePolicy: return ofPolicy();
        case Cause::Root: return ofRoot();
        case Cause::Ends: return ofEnd();
        case Cause::InitRuns:
            quoteLog(endOfLog());
            return in_.blame(pointer_ + commandField(),
                             {MAQUETA_TEXT("Trouble", "The other containers wait for it. Provide "
                                                      "what it waits for, or let it end.")});
        case Cause::Command: return ofCommand();
        case Cause::OutOfMemory: return ofMemory();
        case Cause::Crash: return ofCrash();
        case Cause::StartupProbe: return ofProbe("/startupProbe", container_.startupProbe);
        case Cause::LivenessProbe: return ofProbe("/livenessProbe", container_.livenessProbe);
        case Cause::ReadinessProbe: return ofProbe("/readinessProbe", container_.readinessProbe);
        default: return;
        }
    }

private:
    void offer(base::Sentence label, const std::string& field, base::Json value) const {
        in_.offer(std::move(label), pointer_ + field, std::move(value));
    }
    void offerValue(const std::string& field, const std::string& shown, base::Json value) const {
        offer({MAQUETA_TEXT("Trouble", "Use {value}"), {{"value", shown}}}, field,
              std::move(value));
    }
    bool hasCommand() const { return !rest_.command.empty() || !rest_.args.empty(); }
    const char* commandField() const {
        return rest_.command.empty() && !rest_.args.empty() ? "/args" : "/command";
    }

    // Each cause that needs it was read from it.
    const api::ContainerStatus& status() const {
        constexpr auto name = &api::ContainerStatus::name;
        const auto* found = base::findBy(*pod_.status.initContainerStatuses, name, container_.name);
        if (!found) found = base::findBy(*pod_.status.containerStatuses, name, container_.name);
        MAQUETA_CHECK(found);
        return *found;
    }

    // Returns the end of what its last failed run has printed.
    std::string endOfLog() const {
        constexpr shell::Log::Offset longest = 1500;
        const shell::ContainerState* state =
            place_.sandbox ? place_.sandbox->container(container_.name) : nullptr;
        if (!state) return {};

        const shell::Log& log = state->running && !in_.out.cause.has(Cause::InitRuns)
                                    ? state->previous
                                    : place_.sandbox->session(container_.name)->output;
        std::string text;
        for (const shell::Printed& each : log.since(log.end() - std::min(log.end(), longest)))
            text += each.bytes;
        return std::string(base::trimmed(text));
    }

    void quote(const char* pattern, std::string_view text) const {
        constexpr std::size_t longest = 200;
        const std::string line = base::validUtf8(
            std::string(base::utf8Prefix(text.substr(text.rfind('\n') + 1), longest)));
        if (!line.empty()) in_.out.evidence = {pattern, {{"line", line}}};
    }
    void quoteLog(std::string_view log) const {
        quote(MAQUETA_TEXT("Trouble", "Its log ends with: {line}"), log);
    }
    void quoteKubelet(std::string_view message) const {
        quote(MAQUETA_TEXT("Trouble", "The kubelet reports: {line}"), message);
    }

    // Returns false unless a person has declared a flaw of its image.
    bool ofFlaw() const {
        if (in_.world.kubeletOptions().images.find(container_.image).flaw == node::Flaw::None)
            return false;

        in_.blame(pointer_ + "/image",
                  {MAQUETA_TEXT("Trouble", "You have said that {image} fails. Use another image."),
                   {{"image", container_.image.str()}}});
        in_.offer({MAQUETA_TEXT("Trouble", "It works again")},
                  Misbehave{.ns = pod_.meta.ns.str(),
                            .pod = pod_.meta.name.str(),
                            .workload = {},
                            .container = container_.name.str(),
                            .how = Misbehave::How::Well});
        return true;
    }

    void ofPolicy() const {
        if (!images::isKnown(container_.image)) {
            in_.blame(
                pointer_ + "/imagePullPolicy",
                {MAQUETA_TEXT("Trouble",
                              "Its imagePullPolicy is Never. Load the image onto the nodes.")});
            return in_.offer({MAQUETA_TEXT("Trouble", "Load the image")},
                             PublishImage{container_.image.str(), true});
        }

        in_.blame(
            pointer_ + "/imagePullPolicy",
            {MAQUETA_TEXT("Trouble", "Its imagePullPolicy is Never. Let the image be pulled.")});
        offer({MAQUETA_TEXT("Trouble", "Pull the image")}, "/imagePullPolicy", "IfNotPresent");
    }

    void ofImage() const {
        quoteKubelet(status().state.message);
        in_.blame(pointer_ + "/image", {MAQUETA_TEXT("Trouble", "Check the image's name.")});
        const node::ImageTable& table = in_.world.kubeletOptions().images;
        const std::string meant = images::referenceMeantBy(container_.image);
        if (table.isOnNodes(container_.image)) {
            in_.blame(
                pointer_ + "/imagePullPolicy",
                {MAQUETA_TEXT("Trouble",
                              "The nodes have its image, but its imagePullPolicy is Always.")});
            offerValue("/imagePullPolicy", "IfNotPresent", "IfNotPresent");
        } else if (!meant.empty()) {
            offerValue("/image", meant, meant);
        } else if (table.exists(container_.image) && !table.doubtOf(container_.image).empty()) {
            in_.out.advice = {
                MAQUETA_TEXT("Trouble", "Check the image's name. If you have built it, say so.")};
            in_.offer({MAQUETA_TEXT("Trouble", "It exists")}, PublishImage{container_.image.str()});
        }
    }

    void ofRoot() const {
        const std::string field =
            (rest_.runAs.nonRoot ? pointer_ : "") + "/securityContext/runAsNonRoot";
        quoteKubelet(status().state.message);
        in_.blame(field, {MAQUETA_TEXT("Trouble",
                                       "Use an image that needs no root, or drop runAsNonRoot.")});
        in_.offer({MAQUETA_TEXT("Trouble", "Remove {field}"), {{"field", "runAsNonRoot"}}}, field,
                  nullptr);
    }

    void ofEnd() const {
        quoteLog(endOfLog());
        in_.blame(pointer_ + commandField(),
                  {MAQUETA_TEXT("Trouble", "Give it a lasting command, or use a Job.")});
        const base::Sentence label{MAQUETA_TEXT("Trouble", "Keep it running")};
        if (!hasCommand())
            return offer(label, "/command", base::Json::array({"sleep", "infinity"}));

        // A script goes on where it has ended.
        std::vector<std::string> all = wordsOf(rest_.command);
        for (const api::Text& word : rest_.args) all.push_back(word.str());
        if (all.size() != 3 || all[1] != "-c" || !all[0].ends_with("sh")) return;

        const std::string last =
            rest_.args.empty() ? "/command/2" : "/args/" + std::to_string(rest_.args.size() - 1);
        const char* between = base::contains(all[2], '\n') ? "\n" : "; ";
        offer(label, last, std::string(base::trimmed(all[2], " ;\n")) + between + "sleep infinity");
    }

    void ofCommand() const {
        const api::ContainerStatus& own = status();
        quoteKubelet((own.state.finishedAt ? own.state : own.lastState).message);
        quoteLog(endOfLog());
        in_.blame(pointer_ + commandField(),
                  {MAQUETA_TEXT("Trouble", "Name a program that its image has.")});
        if (rest_.command.empty()) return;

        const std::string program = rest_.command.front().str();
        if (rest_.command.size() == 1 && rest_.args.empty() && base::contains(program, ' ')) {
            in_.out.advice = {MAQUETA_TEXT(
                "Trouble", "A command is a list of words. Let a shell split this one.")};
            offerValue("/command", "sh -c", base::Json::array({"sh", "-c", program}));
        } else if (program.ends_with("bash")) {
            offerValue("/command/0", "sh", "sh");
        }
    }

    void ofMemory() const {
        constexpr std::int64_t least = std::int64_t{256} << 20;
        const base::Quantity* limit = container_.limits.find("memory");
        in_.out.advice = {MAQUETA_TEXT("Trouble", "Give it more memory.")};
        if (!limit) return;

        in_.out.field = in_.field(pointer_ + "/resources/limits/memory");
        offer({MAQUETA_TEXT("Trouble", "Raise its limit")}, "/resources/limits/memory",
              base::Quantity::fromBytes(std::max(least, 2 * limit->value())).text());
    }

    bool ofPassword() const {
        const std::vector<std::string_view> wanted = images::passwordsOf(container_.image);
        const auto isGiven = [&](const api::EnvVar& each) {
            return base::isAmong(each.name.view(), wanted);
        };
        if (wanted.empty() || !rest_.envFrom.empty() || std::ranges::any_of(rest_.env, isGiven))
            return false;

        const base::SentenceFields named{{"name", std::string(wanted.front())}};
        in_.blame(pointer_ + "/env",
                  {MAQUETA_TEXT("Trouble", "Its image needs the variable {name}."), named});
        offer({MAQUETA_TEXT("Trouble", "Set {name}"), named}, "/env/-",
              {{"name", wanted.front()}, {"value", "change-me"}});
        return true;
    }

    // Returns false unless the log names a file that a ConfigMap gives.
    bool ofConfigMap(const std::string& log) const {
        for (const api::VolumeMount& mount : rest_.volumeMounts) {
            const auto* volume =
                base::findBy(api::readRest(*pod_.spec).volumes, &api::Volume::name, mount.name);
            if (!volume || volume->configMap.name.empty() ||
                !base::contains(log, mount.mountPath.view()))
                continue;

            const api::ObjectId id{"ConfigMap", pod_.meta.ns.str(), volume->configMap.name.str()};
            const bool wasUpdated = in_.view.get(in_.out.object)->meta.generation > 1;
            in_.out.field = {id, "/data"};
            in_.out.advice = {
                wasUpdated
                    ? MAQUETA_TEXT(
                          "Trouble",
                          "Correct the ConfigMap {name}. Undoing a rollout leaves it as it is.")
                    : MAQUETA_TEXT("Trouble", "Correct the ConfigMap {name}."),
                {{"name", id.name}}};
            return true;
        }
        return false;
    }

    void ofCrash() const {
        const std::string log = endOfLog();
        quoteLog(log);
        if (rest_.readOnlyRootFilesystem &&
            base::contains(log, shell::text(shell::Errno::ReadOnly))) {
            const std::string field = "/securityContext/readOnlyRootFilesystem";
            in_.blame(pointer_ + field,
                      {MAQUETA_TEXT(
                          "Trouble",
                          "It has to write files. Give it a volume for them, or let it write.")});
            return offer({MAQUETA_TEXT("Trouble", "Let it write")}, field, false);
        }

        if (pod_.spec->containers.size() > 1 &&
            base::contains(base::lowerCase(log), "address already in use"))
            return in_.blame(
                pointer_,
                {MAQUETA_TEXT("Trouble",
                              "The containers of a pod share their ports. Give each its own.")});

        const bool isOtherUser = rest_.runAs.user || api::readRest(*pod_.spec).runAs.user;
        if (isOtherUser && base::contains(log, shell::text(shell::Errno::Denied)))
            return in_.blame(
                (rest_.runAs.user ? pointer_ : "") + "/securityContext/runAsUser",
                {MAQUETA_TEXT(
                    "Trouble",
                    "Its user may not do that. Use an image that is made for such a user.")});
        if (ofPassword() || ofConfigMap(log)) return;

        if (hasCommand())
            in_.blame(pointer_ + commandField(), {MAQUETA_TEXT("Trouble", "Check its command.")});
        if (!log.empty()) in_.out.advice = {MAQUETA_TEXT("Trouble", "Read the pod's log.")};
    }

    // Between two runs nothing listens, so the image or the manifest has to tell.
    std::vector<std::int32_t> portsOfProgram() const {
        std::vector<std::int32_t> ports;
        if (place_.sandbox)
            std::ranges::copy(place_.sandbox->openPorts(), std::back_inserter(ports));
        if (!ports.empty()) return ports;

        const std::int32_t ofImage = images::configOf(container_.image).port;
        if (ofImage != 0 && !hasCommand() && rest_.volumeMounts.size() <= 1) return {ofImage};
        for (const api::ContainerPort& port : container_.ports) ports.push_back(port.containerPort);
        return ports;
    }

    std::int32_t numberOf(const api::IntOrString& port) const {
        const auto* named = base::findBy(container_.ports, &api::ContainerPort::name, port.strVal);
        return port.strVal.empty() ? port.intVal : named ? named->containerPort : 0;
    }

    std::string lastFailureOfProbe() const {
        const api::Event* last = nullptr;
        for (const api::Event* event : in_.view.eventsOf(pod_))
            if (event->reason == "Unhealthy" &&
                (!last || event->lastTimestamp >= last->lastTimestamp))
                last = event;
        return last ? last->message.str() : std::string();
    }

    // Returns false unless a person has made the program hang.
    bool ofHang() const {
        const node::ContainerRecord* record =
            place_.record ? place_.record->find(container_.name) : nullptr;
        if (!record || !record->silence.covers(in_.world.localTime(place_.machine))) return false;

        in_.out.advice = {
            MAQUETA_TEXT("Trouble", "The probe is right: its program does not answer.")};
        return true;
    }

    void ofProbe(const std::string& field, const base::JsonRef& json) const {
        const std::string failure = lastFailureOfProbe();
        quoteKubelet(failure);
        if (!json || ofHang()) return;

        const api::Probe& probe = api::readProbe(json);
        in_.blame(pointer_ + field, {MAQUETA_TEXT("Trouble", "Check what the probe asks for.")});
        if (!probe.httpGet && !probe.tcpSocket) return;

        const std::string way = field + (probe.httpGet ? "/httpGet" : "/tcpSocket");
        const std::vector<std::int32_t> open = portsOfProgram();
        if (!open.empty() &&
            !base::isAmong(numberOf(probe.httpGet ? probe.httpGet->port : probe.tcpSocket->port),
                           open)) {
            const std::string port = std::to_string(open.front());
            in_.blame(pointer_ + way + "/port",
                      {MAQUETA_TEXT("Trouble",
                                    "Its program listens on {port}. Correct the probe's port."),
                       {{"port", port}}});
            offer({MAQUETA_TEXT("Trouble", "Use port {port}"), {{"port", port}}}, way + "/port",
                  open.front());
        } else if (probe.httpGet && probe.httpGet->path != "/" &&
                   base::contains(failure, "statuscode: 404")) {
            in_.blame(pointer_ + way + "/path",
                      {MAQUETA_TEXT("Trouble",
                                    "Its program has no page {path}. Correct the probe's path."),
                       {{"path", probe.httpGet->path.str()}}});
            offerValue(way + "/path", "/", "/");
        } else if (field == "/readinessProbe" && base::contains(failure, "connection refused")) {
            in_.out.advice = {MAQUETA_TEXT(
                "Trouble", "Its program does not listen yet. If it starts slowly, wait.")};
        } else if (base::contains(failure, "connection refused")) {
            in_.blame(pointer_ + field + "/initialDelaySeconds",
                      {MAQUETA_TEXT("Trouble",
                                    "It is ended before it listens. Give it more time to start.")});
            offer({MAQUETA_TEXT("Trouble", "Wait longer")}, field + "/initialDelaySeconds",
                  std::max(60, 2 * probe.initialDelaySeconds));
        }
    }

    const WorkloadCase& in_;
    const api::Pod& pod_;
    const api::Container& container_;
    const api::ContainerRest& rest_;
    const PodPlace place_;
    const std::string pointer_;
};

const api::Container& containerAt(const api::PodSpec& spec, std::size_t index) {
    const std::size_t inits = spec.initContainers.size();
    return index < inits ? spec.initContainers[index] : spec.containers[index - inits];
}

} // namespace

void diagnoseContainer(const WorkloadCase& in, const api::Pod& pod, const Trouble& trouble) {
    for (const auto* list : {&pod.spec->initContainers, &pod.spec->containers})
        for (const api::Container& container : *list)
            if (container.name == trouble.container && !trouble.causes.empty())
                ContainerCase(in, pod, container).diagnose(trouble.causes.front());
}

void diagnoseMissingData(const WorkloadCase& in, const api::Pod& pod) {
    for (const api::Reference& reference : api::referencesOf(*pod.spec, pod.meta.ns)) {
        if (!reference.blocksStart()) continue;

        const bool isVariable = reference.use == api::Reference::Use::Environment;
        const std::string within =
            isVariable ? in.pointerOf(containerAt(*pod.spec, reference.container).name) : "";
        const api::Object* object = in.view.get(reference.target);
        if (!object)
            return in.blame(within + reference.name.pointer,
                            {MAQUETA_TEXT("Trouble", "Create it, or correct its name.")});

        for (const api::Located& key : reference.keys)
            if (!node::lackOf({object->kind, object->meta.name, key.text(), {}}, object).empty())
                return in.blame(within + key.pointer,
                                {MAQUETA_TEXT("Trouble", "Add that key, or correct its name.")});
    }
}

} // namespace maqueta::cluster
