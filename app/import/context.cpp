#include "app/import/context.h"

#include "api/kinds/network/gateway.h"
#include "api/treatment.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using AskedKinds = std::vector<std::string>;

constexpr std::string_view lacksKind = "have a resource type \"";

// kubectl may wait for a person who signs in.
constexpr std::chrono::minutes longestGet{10};

constexpr const char* kubectlIsMissing =
    MAQUETA_TEXT("Import", "kubectl is not installed: install it (kubernetes.io/docs/tasks/tools), "
                           "or open a dump that was made elsewhere");

// An import drops Events and the values of Secrets, and signing requests name people. Of the
// admission kinds, even those that do not run put an answer in doubt.
bool isImported(const api::KindInfo& kind) {
    using enum api::Kind;
    return !base::isAmong(kind.kind, std::array{Other, Event, Secret, CertificateSigningRequest}) &&
           (api::treatmentOf(kind.kind).treatment != api::Treatment::Stored ||
            kind.group == api::info(ValidatingAdmissionPolicy).group);
}

// Those that the oldest version has.
AskedKinds askedKinds() {
    AskedKinds kinds{"nodes"}; // First, so that a server that is no cluster fails at once.
    for (const api::KindInfo& kind : api::kindsServedBy(api::oldestVersion))
        if (kind.kind != api::Kind::Node && isImported(kind)) kinds.emplace_back(kind.plural);
    return kinds;
}

AskedKinds laterKinds() {
    AskedKinds kinds;
    for (const api::KindInfo& kind : api::kindsServedBy(api::newestVersion)
                                         .subspan(api::kindsServedBy(api::oldestVersion).size()))
        if (isImported(kind)) kinds.emplace_back(kind.plural);
    return kinds;
}

// With their group, because Istio has gateways, too.
AskedKinds gatewayKinds() {
    AskedKinds kinds{"gatewayclasses", "gateways", "httproutes", "referencegrants"};
    for (std::string& kind : kinds) kind.append(".").append(api::gateway::group);
    return kinds;
}

// No what-if reads roles, and the model makes its own Leases.
bool canChangeAnswer(const std::string& plural) {
    const api::Kind kind = api::findKindByWord(plural);
    return kind != api::Kind::Lease && api::info(kind).group != api::info(api::Kind::Role).group;
}

// Whether kubectl's message has the kind after `lead`, with or without its group.
bool namesKind(std::string_view message, std::string_view lead, const std::string& kind) {
    const std::string words = std::string(lead).append(base::cut(kind, '.').first);
    return std::ranges::any_of(std::string_view("\".)"),
                               [&](char end) { return base::contains(message, words + end); });
}

std::vector<std::string> wordsOfGet(const std::string& context, const std::string& kinds) {
    return {"kubectl", "--context", context, "get", kinds, "-A", "-o", "json"};
}

class ContextReader {
public:
    ContextReader(std::string context, const dump::DumpReader::Progress& progress,
                  std::stop_token stop, platform::HearErrors hear)
        : context_(std::move(context))
        , stop_(std::move(stop))
        , hear_(std::move(hear))
        , reader_(progress) {}

    base::Result<dump::Reading> read() && {
        if (const base::Status got = get(askedKinds()); !got) return got.error();
        const std::size_t lacked = missing_.size();
        if (const base::Status got = getRare(laterKinds(), laterKinds().front()); !got)
            return got.error();
        missing_.resize(lacked); // It is no news that an older cluster lacks those.
        if (const base::Status got = getRare(gatewayKinds(), api::gateway::group); !got)
            return got.error();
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
        if (failedOtherwise_)
            reading.dump.remarks.insert(
                reading.dump.remarks.begin(),
                {MAQUETA_TEXT("Import", "kubectl failed in part, so objects may be missing.")});
        if (failedOtherwise_ || std::ranges::any_of(refused_, canChangeAnswer))
            reading.dump.gap = reading.dump.remarks.front();
        return reading;
    }

private:
    base::Status get(AskedKinds kinds) {
        if (kinds.empty()) return {};
        // A kind that the cluster lacks is no error, and becomes a remark.
        const auto hear = [this](const std::string& said) {
            if (!base::contains(said, lacksKind) || base::wordsOf(said, "\n").size() > 1)
                hear_(said);
        };
        const auto child = platform::runChild(wordsOfGet(context_, base::joined(kinds, ",")),
                                              longestGet, stop_, {hear});
        if (!child) return child.error();
        if (child->end == platform::ChildOutput::End::TooMuch && kinds.size() > 1)
            return getEach(kinds);

        const auto failure = failureOf(*child, "kubectl get", {kubectlIsMissing}, longestGet);
        if (!failure) return reader_.add(context_, child->out);
        const base::Error error = base::refusal(*failure, context_);
        if (child->end != platform::ChildOutput::End::Ended) return error;

        // kubectl prints nothing when one kind is missing, and all the others when one is refused.
        const auto missing = std::find_if(kinds.begin(), kinds.end(), [&](const std::string& kind) {
            return namesKind(child->errors, lacksKind, kind);
        });
        if (missing != kinds.end()) {
            if (*missing == "nodes") return error;
            noteMissingKind(*missing, child->errors, error);
            kinds.erase(missing);
            return get(std::move(kinds));
        }

        const std::size_t before = refused_.size();
        noteRefusedKinds(kinds, child->errors);
        if (refused_.size() == before && child->out.find("\"name\"") == std::string::npos)
            return error;
        failedOtherwise_ |= refused_.size() == before;
        failure_ = failure_.value_or(error);
        return child->out.empty() ? base::Status() : reader_.add(context_, child->out);
    }

    void noteMissingKind(const std::string& name, const std::string& messages,
                         const base::Error& error) {
        // kubectl also calls a kind missing when the discovery of its API group has failed.
        const api::Kind kind = api::findKindByWord(name);
        const std::string group(kind == api::Kind::Other ? api::gateway::group
                                                         : api::info(kind).group);
        const bool discoveryFailed = base::contains(messages, ' ' + group + "/v");
        if (discoveryFailed) failure_ = failure_.value_or(error);
        (discoveryFailed ? refused_ : missing_).push_back(name);
    }

    void noteRefusedKinds(const AskedKinds& kinds, const std::string& messages) {
        for (const std::string_view line : base::wordsOf(messages, "\n")) {
            const auto named = std::ranges::find_if(kinds, [&](const std::string& kind) {
                return namesKind(line, "resource \"", kind) || namesKind(line, "(get ", kind);
            });
            if (named != kinds.end())
                refused_.push_back(*named);
            else if (base::isListed(base::cut(line, ' ').first, "Error error: Unable The"))
                failedOtherwise_ = true;
        }
    }

    // The import goes on without such kinds, so this fails only when it is cancelled.
    base::Status getRare(AskedKinds kinds, std::string_view name) {
        base::Status got = get(std::move(kinds));
        if (got || stop_.stop_requested()) return got;
        failure_ = failure_.value_or(got.error());
        refused_.emplace_back(name);
        return {};
    }

    base::Status getEach(const AskedKinds& kinds) {
        for (const std::string& kind : kinds)
            if (base::Status got = get({kind}); !got) return got;
        return {};
    }

    std::string context_;
    std::stop_token stop_;
    platform::HearErrors hear_;
    dump::DumpReader reader_;
    AskedKinds missing_;
    AskedKinds refused_;
    bool failedOtherwise_ = false; // kubectl has reported an error that names no kind.
    std::optional<base::Error> failure_;
};

} // namespace

std::string contextCommand(const std::string& context) {
    return base::joined(wordsOfGet(context, base::joined(askedKinds(), ",")), " ");
}

base::Result<dump::Reading> readContext(const std::string& context,
                                        const dump::DumpReader::Progress& progress,
                                        const std::stop_token& stop,
                                        const platform::HearErrors& hear) {
    return ContextReader(context, progress, stop, hear).read();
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
