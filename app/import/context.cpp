#include "app/import/context.h"

#include "api/kind.h"
#include "app/input/programs.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using AskedKinds = std::vector<std::string>;

constexpr std::string_view otherKinds =
    "controllerrevisions,horizontalpodautoscalers,poddisruptionbudgets,"
    "priorityclasses,runtimeclasses,resourcequotas,limitranges,services,endpoints,endpointslices,"
    "ingresses,ingressclasses,networkpolicies,persistentvolumes,persistentvolumeclaims,"
    "storageclasses,csidrivers,csinodes,serviceaccounts,configmaps,customresourcedefinitions,"
    "validatingwebhookconfigurations,mutatingwebhookconfigurations";

// kubectl may wait for a person who signs in.
constexpr std::chrono::minutes longestGet{10};

constexpr const char* kubectlIsMissing =
    MAQUETA_TEXT("Import", "kubectl is not installed: install it (kubernetes.io/docs/tasks/tools), "
                           "or open a dump that was made elsewhere");

AskedKinds askedKinds() {
    AskedKinds kinds{"nodes", "namespaces", "pods"};
    for (const api::Kind kind : api::workloadKinds()) kinds.emplace_back(api::info(kind).plural);
    for (const std::string_view kind : base::split(otherKinds, ',')) kinds.emplace_back(kind);
    return kinds;
}

std::vector<std::string> wordsOfGet(const std::string& context, const std::string& kinds) {
    return {"kubectl", "--context", context, "get", kinds, "-A", "-o", "json"};
}

class ContextReader {
public:
    ContextReader(std::string context, const dump::DumpReader::Progress& progress,
                  std::stop_token stop)
        : context_(std::move(context)), stop_(std::move(stop)), reader_(progress) {}

    base::Result<dump::Reading> read() && {
        if (const base::Status got = get(askedKinds()); !got) return got.error();
        dump::Reading reading = std::move(reader_).finish();
        if (reading.dump.objects.empty() && failure_) return *failure_;
        const auto remark = [&](const char* pattern, const AskedKinds& kinds) {
            if (kinds.empty()) return;
            reading.dump.remarks.insert(reading.dump.remarks.begin(),
                                        {pattern, {{"list", base::joined(kinds, ", ")}}});
        };
        remark(MAQUETA_TEXT("Import", "The cluster does not have these kinds: {list}."), missing_);
        remark(MAQUETA_TEXT("Import", "kubectl could not list these kinds, so they are missing: "
                                      "{list}."),
               refused_);
        if (!failure_) return reading;
        // kubectl's messages name the user's account, so they are not saved in the file.
        reading.warnings.push_back(*failure_);
        if (refused_.empty())
            reading.dump.remarks.insert(
                reading.dump.remarks.begin(),
                {MAQUETA_TEXT("Import", "kubectl failed in part, so objects may be missing.")});
        reading.dump.gap = reading.dump.remarks.front();
        return reading;
    }

private:
    base::Status get(AskedKinds kinds) {
        if (kinds.empty()) return {};
        const auto child =
            platform::runChild(wordsOfGet(context_, base::joined(kinds, ",")), longestGet, stop_);
        if (!child) return child.error();
        if (child->end == platform::ChildOutput::End::TooMuch && kinds.size() > 1)
            return getEach(kinds);
        const auto failure = failureOf(*child, "kubectl get", {kubectlIsMissing}, longestGet);
        if (!failure) return reader_.add(context_, child->out);
        const base::Error error = base::refusal(*failure, context_);
        if (child->end != platform::ChildOutput::End::Ended) return error;
        // kubectl prints nothing when one kind is missing, and all the others when one is refused.
        const auto says = [&](const std::string& words) {
            return child->errors.find(words) != std::string::npos;
        };
        const auto missing = std::find_if(kinds.begin(), kinds.end(), [&](const std::string& kind) {
            return says("have a resource type \"" + kind + "\"");
        });
        if (missing != kinds.end()) {
            if (*missing == "nodes") return error;
            missing_.push_back(*missing);
            kinds.erase(missing);
            return get(std::move(kinds));
        }
        const std::size_t before = refused_.size();
        for (const std::string& kind : kinds)
            if (says("resource \"" + kind + "\"") || says("(get " + kind + ")") ||
                says("(get " + kind + "."))
                refused_.push_back(kind);
        if (refused_.size() == before && child->out.find("\"name\"") == std::string::npos)
            return error;
        failure_ = error;
        return reader_.add(context_, child->out);
    }

    base::Status getEach(const AskedKinds& kinds) {
        for (const std::string& kind : kinds)
            if (base::Status got = get({kind}); !got) return got;
        return {};
    }

    std::string context_;
    std::stop_token stop_;
    dump::DumpReader reader_;
    AskedKinds missing_;
    AskedKinds refused_;
    std::optional<base::Error> failure_;
};

} // namespace

std::string contextCommand(const std::string& context) {
    return base::joined(wordsOfGet(context, base::joined(askedKinds(), ",")), " ");
}

base::Result<dump::Reading> readContext(const std::string& context,
                                        const dump::DumpReader::Progress& progress,
                                        const std::stop_token& stop) {
    return ContextReader(context, progress, stop).read();
}

base::Result<std::vector<std::string>> knownContexts(const std::stop_token& stop) {
    constexpr std::chrono::seconds longest{20};
    const auto child =
        platform::runChild({"kubectl", "config", "get-contexts", "-o", "name"}, longest, stop);
    if (!child) return child.error();
    if (const auto failure = failureOf(*child, "kubectl config", {kubectlIsMissing}, longest))
        return base::refusal(*failure);
    const auto names = base::wordsOf(child->out, "\r\n");
    return std::vector<std::string>(names.begin(), names.end());
}

} // namespace maqueta::app
