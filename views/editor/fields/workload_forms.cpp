// The form pages of pods and of the kinds that make pods.
#include "views/editor/fields/forms.h"
#include "views/editor/fields/lenses.h"
#include "views/editor/fields/offers.h"

namespace maqueta::views::form {
namespace {

using application::EdgeType;

// The API wants exactly one of a DaemonSet's surge and unavailable pods to be zero.
std::function<void(Json&)> eitherOr(const std::string& changed, const std::string& other) {
    return [changed, other](Json& manifest) {
        const auto isZero = [&](const std::string& path) {
            const Json& value = valueAt(manifest, path);
            return value.is_null() ? path.ends_with("maxSurge") : value == 0 || value == "0%";
        };
        if (isZero(changed) == isZero(other)) writeAt(manifest, other, isZero(changed) ? 1 : 0);
    };
}

// clang-format off
class WorkloadForms {
    Q_DECLARE_TR_FUNCTIONS(WorkloadForms)

public:
    WorkloadForms(const application::ObjectId& id, std::string container)
        : kind_(id.kind), pod_(podPath(id)), in_(std::move(container)) {}

    std::vector<Page> pages() const {
        std::vector<Page> all{basics(), container(), variables(), probes(), storage(),
                              placementPage(pod_)};
        if (kind_ == "Deployment") all.push_back(deploymentUpdates());
        if (kind_ == "StatefulSet") all.push_back(statefulSetUpdates());
        if (kind_ == "DaemonSet") all.push_back(daemonSetUpdates());
        if (isBatch()) all.push_back(runs());
        all.push_back(details());
        return all;
    }

private:
    bool isBatch() const { return kind_ == "Job" || kind_ == "CronJob"; }
    std::string job() const { return kind_ == "Job" ? "/spec" : "/spec/jobTemplate/spec"; }

    Page basics() const {
        Column first{4, {
            line(in_ + "/image", tr("Image"),
                about("Container.image")),
            cpuRequest(), memoryRequest().besidePrevious(),
            chips(pod_ + "/metadata/labels", labels(),
                pod_.empty() ? tr("Labels") : tr("Labels of its pods"),
                tr("Services, policies and budgets find pods by these labels."))}};
        const Column last{5, {
            links(EdgeType::Uses, tr("Uses"),
                tr("The pods read these objects, and do not start while one is missing.")),
            links(EdgeType::Calls, tr("Calls"),
                tr("The pods ask these Services before they answer."))}};
        return {FormText::tr("Basics"),
                {std::move(first), {4, isBatch() ? work() : serving()}, last}};
    }
    std::vector<Field> serving() const {
        std::vector<Field> fields;
        if (kind_ != "Pod" && kind_ != "DaemonSet")
            fields.push_back(number("/spec/replicas", tr("Replicas"),
                about("DeploymentSpec.replicas"))
                .hint("1"));
        fields.push_back(line(in_ + "/ports", portNumbers(), tr("Port"),
            tr("The program in the container listens on these ports.")).besidePrevious());
        fields.push_back(readiness());
        fields.push_back(choice({}, {}, tr("Disruption budget"),
            tr("A budget makes a drain wait, so that enough pods stay ready."))
            .through(disruptionBudget()).offering(usualBudgets));
        return fields;
    }
    std::vector<Field> work() const {
        std::vector<Field> fields{command(),
            number(job() + "/completions", tr("Completions"),
                about("JobSpec.completions")).hint("1"),
            number(job() + "/parallelism", tr("At once"),
                about("JobSpec.parallelism")).hint("1")
                .besidePrevious()};
        if (kind_ == "CronJob")
            fields.insert(fields.begin(), line("/spec/schedule", tr("Schedule"),
                about("CronJobSpec.schedule"))
                .offering(Options{{"* * * * *", tr("every minute")},
                                  {"*/5 * * * *", tr("every five minutes")},
                                  {"0 * * * *", tr("every hour")},
                                  {"0 3 * * *", tr("every night at three")}}));
        return fields;
    }

    Field cpuRequest() const {
        return line(in_ + "/resources/requests/cpu", cores(), tr("CPU requested"),
            tr("The scheduler reserves this much CPU on a node; 500m is half a core."));
    }
    Field memoryRequest() const {
        return line(in_ + "/resources/requests/memory", bytes(), tr("Memory requested"),
            tr("The scheduler reserves this much memory on a node, such as 256Mi or 2Gi."));
    }
    Field command() const {
        return line(in_ + "/command", commandLine(), tr("Command"),
            tr("This program runs in place of the image's own; quotes keep words together."))
            .hint(tr("that of the image"));
    }
    Page container() const {
        return {tr("Container"), {
            {4, {command(),
                 line(in_ + "/args", commandLine(), tr("Arguments"),
                    about("Container.args")),
                 line(in_ + "/name", tr("Name"),
                    about("Container.name")),
                 choice(in_ + "/imagePullPolicy",
                    {{"IfNotPresent", tr("if missing")}, {"Always", tr("always")},
                     {"Never", tr("never")}}, tr("Pull the image"),
                    about("Container.imagePullPolicy"))
                    .through(pullPolicy()).besidePrevious()}},
            {4, {cpuRequest(),
                 line(in_ + "/resources/limits/cpu", cores(), tr("CPU limit"),
                    tr("A container that wants more CPU than this is slowed down."))
                    .besidePrevious(),
                 memoryRequest(),
                 line(in_ + "/resources/limits/memory", bytes(), tr("Memory limit"),
                    tr("A container that uses more memory than this is killed."))
                    .besidePrevious()}},
            {5, {rows(in_ + "/ports", tr("Ports"),
                    about("Container.ports"),
                    {line("/containerPort", wholeNumber(), tr("Number")).needed(),
                     line("/name", tr("Name")),
                     choice("/protocol", protocols(), tr("Protocol"))})}}}};
    }

    Page variables() const {
        const std::string map = "/valueFrom/configMapKeyRef", secret = "/valueFrom/secretKeyRef";
        const auto name = [](const std::string& source, const char* kind) {
            return line(source + "/name", kind).offering(namesOf(kind)).when(has(source)).needed();
        };
        const auto key = [](const std::string& source) {
            return line(source + "/key", tr("Key")).offering(keysOfData).when(has(source)).needed();
        };
        return {tr("Variables"), {
            {2, {rows(in_ + "/env", tr("Variables"),
                about("Container.env"),
                {line("/name", tr("Name")).needed().wide(3),
                 choice("/valueFrom",
                    {{"", tr("a value")}, {"configMapKeyRef", "ConfigMap"},
                     {"secretKeyRef", "Secret"}, {"fieldRef", tr("the pod")}}, tr("From"))
                    .through(oneOf({"configMapKeyRef", "secretKeyRef", "fieldRef"}))
                    .excluding("/value"),
                 line("/value", exactText(), tr("Value")).when(lacks("/valueFrom")).wide(4),
                 name(map, "ConfigMap"), key(map), name(secret, "Secret"), key(secret),
                 line("/valueFrom/fieldRef/fieldPath", tr("Field"))
                    .offering(spelled({"metadata.name", "metadata.namespace", "spec.nodeName",
                                       "status.podIP"}))
                    .when(has("/valueFrom/fieldRef")).needed().wide(4)})}},
            {1, {rows(in_ + "/envFrom", tr("All keys as variables"),
                about("Container.envFrom"),
                {choice({}, {{"configMapRef", "ConfigMap"}, {"secretRef", "Secret"}}, tr("From"))
                    .through(oneOf({"configMapRef", "secretRef"})),
                 name("/configMapRef", "ConfigMap"), name("/secretRef", "Secret")})
                .startingWith(R"({"configMapRef": {}})")}}}};
    }

    Field check(const char* member, QString label, QString help) const {
        return line(in_ + member, probe(), std::move(label), std::move(help))
            .offering(usualProbes).hint(tr("no probe"));
    }
    Field readiness() const {
        return check("/readinessProbe", tr("Ready when"),
            about("Container.readinessProbe"));
    }
    static Column timed(Field asked) {
        const std::string at = asked.path;
        return {1, {std::move(asked),
            number(at + "/initialDelaySeconds", tr("First after (s)"),
                about("Probe.initialDelaySeconds"))
                .hint("0").when(has(at)),
            number(at + "/periodSeconds", tr("Every (s)"),
                about("Probe.periodSeconds"))
                .hint("10").when(has(at)).besidePrevious(),
            number(at + "/timeoutSeconds", tr("Timeout (s)"),
                about("Probe.timeoutSeconds"))
                .hint("1").when(has(at)),
            number(at + "/failureThreshold", tr("Failures"),
                about("Probe.failureThreshold"))
                .hint("3").when(has(at)).besidePrevious()}};
    }
    Page probes() const {
        return {tr("Probes"), {
            timed(readiness()),
            timed(check("/livenessProbe", tr("Alive when"),
                about("Container.livenessProbe"))),
            timed(check("/startupProbe", tr("Started when"),
                about("Container.startupProbe")))}};
    }

    Page storage() const {
        const auto source = [](const std::string& member, const char* name, const char* kind) {
            return line(member + name, tr("Object")).offering(namesOf(kind)).when(has(member))
                .needed();
        };
        Page page{tr("Storage"), {
            {1, {rows(pod_ + "/spec/volumes", tr("Volumes"),
                about("PodSpec.volumes"),
                {line("/name", tr("Name")).needed(),
                 choice({}, {{"emptyDir", tr("an empty folder")}, {"configMap", "ConfigMap"},
                             {"secret", "Secret"}, {"persistentVolumeClaim", tr("a claim")}},
                    tr("From"))
                    .through(oneOf({"emptyDir", "configMap", "secret", "persistentVolumeClaim"})),
                 source("/configMap", "/name", "ConfigMap"),
                 source("/secret", "/secretName", "Secret"),
                 source("/persistentVolumeClaim", "/claimName", "PersistentVolumeClaim")})
                .startingWith(R"({"emptyDir": {}})")}},
            {1, {rows(in_ + "/volumeMounts", tr("Mounts"),
                about("Container.volumeMounts"),
                {line("/name", tr("Volume")).offering(volumeNames).needed(),
                 line("/mountPath", tr("Folder")).hint("/data").needed().wide(3),
                 toggle("/readOnly", true, tr("Read only")).wide(0)})}}}};
        std::vector<Field>& first = page.columns.front().fields;
        if (kind_ == "StatefulSet")
            first.insert(first.begin(), rows("/spec/volumeClaimTemplates", tr("Claim templates"),
                about("StatefulSetSpec.volumeClaimTemplates"),
                {line("/metadata/name", tr("Name")).needed(),
                 line("/spec/resources/requests/storage", bytes(), tr("Size")).needed(),
                 line("/spec/storageClassName", tr("Storage class"))})
                .startingWith(R"({"spec": {"accessModes": ["ReadWriteOnce"],
                                           "resources": {"requests": {"storage": "1Gi"}}}})"));
        return page;
    }

    static Field strategy(const std::string& at, Option other) {
        return choice(at + "/type", {{"RollingUpdate", tr("a few at a time")}, std::move(other)},
            tr("Replace pods"), about("DeploymentSpec.strategy"))
            .then([at](Json& manifest) {
                if (valueAt(manifest, at + "/type") != "RollingUpdate")
                    writeAt(manifest, at + "/rollingUpdate", nullptr);
            });
    }
    static Column rolling(const std::string& at, Option other, const char* surge,
                          const char* unavailable) {
        const Condition rolls = isNot(at + "/type", other.value.toStdString());
        return {1, {strategy(at, std::move(other)),
            line(at + "/rollingUpdate/maxSurge", numberOrText(), tr("Surge"),
                about("RollingUpdateDeployment.maxSurge"))
                .hint(surge).when(rolls),
            line(at + "/rollingUpdate/maxUnavailable", numberOrText(), tr("Unavailable"),
                about("RollingUpdateDeployment.maxUnavailable"))
                .hint(unavailable).when(rolls).besidePrevious()}};
    }
    Column pace() const {
        return {1, {
            number("/spec/minReadySeconds", tr("Ready for at least (s)"),
                about("DeploymentSpec.minReadySeconds"))
                .hint("0"),
            number(pod_ + "/spec/terminationGracePeriodSeconds", tr("Time to end (s)"),
                about("PodSpec.terminationGracePeriodSeconds")).hint("30")}};
    }
    static Field history() {
        return number("/spec/revisionHistoryLimit", tr("Revisions kept"),
            about("DeploymentSpec.revisionHistoryLimit"))
            .hint("10");
    }
    Page deploymentUpdates() const {
        return {tr("Updates"), {
            rolling("/spec/strategy", {"Recreate", tr("all at once")}, "25%", "25%"), pace(),
            {1, {history(),
                 number("/spec/progressDeadlineSeconds", tr("Deadline (s)"),
                    about("DeploymentSpec.progressDeadlineSeconds")).hint("600").besidePrevious(),
                 toggle("/spec/paused", true, tr("Paused"),
                    tr("Changes of the template wait while this is on."))}}}};
    }
    Page daemonSetUpdates() const {
        Column update =
            rolling("/spec/updateStrategy", {"OnDelete", tr("when they are deleted")}, "0", "1");
        Field &surge = update.fields[1], &unavailable = update.fields[2];
        surge.after = eitherOr(surge.path, unavailable.path);
        unavailable.after = eitherOr(unavailable.path, surge.path);
        return {tr("Updates"), {std::move(update), pace(), {1, {history()}}}};
    }
    Page statefulSetUpdates() const {
        const std::string at = "/spec/updateStrategy";
        return {tr("Updates"), {
            {1, {strategy(at, {"OnDelete", tr("when they are deleted")}),
                 number(at + "/rollingUpdate/partition", tr("From pod number"),
                    about("RollingUpdateStatefulSetStrategy.partition"))
                    .hint("0").when(isNot(at + "/type", "OnDelete"))}},
            pace(),
            {1, {choice("/spec/podManagementPolicy",
                    {{"OrderedReady", tr("one after another")}, {"Parallel", tr("all at once")}},
                    tr("Start pods"),
                    tr("In order, each pod waits until the one before is ready.")),
                 history()}}}};
    }

    Field restartPolicy() const {
        Options options{{"OnFailure", tr("after a failure")}, {"Never", tr("never")}};
        if (!isBatch()) options.insert(options.begin(), {"Always", tr("always")});
        return choice(pod_ + "/spec/restartPolicy", std::move(options), tr("Restart containers"),
            about("PodSpec.restartPolicy"));
    }
    Page runs() const {
        Page page{tr("Runs"), {
            {1, {restartPolicy(),
                 number(job() + "/backoffLimit", tr("Retries"),
                    about("JobSpec.backoffLimit")).hint("6"),
                 toggle("/spec/suspend", true, tr("Suspended"),
                    tr("Nothing new is started while this is on."))}},
            {1, {number(job() + "/activeDeadlineSeconds", tr("Deadline (s)"),
                    about("JobSpec.activeDeadlineSeconds")),
                 number(job() + "/ttlSecondsAfterFinished", tr("Deleted after (s)"),
                    about("JobSpec.ttlSecondsAfterFinished"))}}}};
        if (kind_ == "CronJob")
            page.columns.push_back({1, {
                choice("/spec/concurrencyPolicy",
                    {{"Allow", tr("start another")}, {"Forbid", tr("wait")},
                     {"Replace", tr("replace it")}}, tr("While a Job still runs"),
                    about("CronJobSpec.concurrencyPolicy")),
                line("/spec/timeZone", tr("Time zone"),
                    about("CronJobSpec.timeZone"))
                    .hint("UTC"),
                number("/spec/successfulJobsHistoryLimit", tr("Jobs kept"),
                    about("CronJobSpec.successfulJobsHistoryLimit")).hint("3")}});
        return page;
    }

    Page details() const {
        std::vector<Field> more;
        if (kind_ == "Pod")
            more.push_back(restartPolicy());
        else if (!isBatch())
            more.push_back(chips("/spec/selector",
                kind_ == "ReplicationController" ? labels() : labelSelector(), tr("Selector"),
                about("DeploymentSpec.selector")).offering(podLabels));
        if (kind_ == "StatefulSet")
            more.push_back(line("/spec/serviceName", tr("Headless Service"),
                about("StatefulSetSpec.serviceName"))
                .offering(namesOf("Service")));
        // The API fills an empty name from the older field beside it.
        more.push_back(line(pod_ + "/spec/serviceAccountName", tr("Service account"),
            about("PodSpec.serviceAccountName")).hint("default")
            .then([old = pod_ + "/spec/serviceAccount"](Json& manifest) {
                writeAt(manifest, old, nullptr);
            }));
        return detailsPage(std::move(more));
    }

    std::string kind_;
    std::string pod_;
    std::string in_; // The path of the container.
};
// clang-format on

} // namespace

std::vector<Page> workloadPages(const application::ObjectId& id, const std::string& container) {
    return WorkloadForms(id, container).pages();
}

} // namespace maqueta::views::form
