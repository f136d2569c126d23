#include "controllers/autoscaling/replica_count.h"

#include "api/names.h"

#include <algorithm>
#include <cmath>
#include <map>
#include <optional>
#include <set>

namespace maqueta::controllers {
namespace {

using api::Pod;
using api::PodUsage;
using api::Text;

// Amounts in thousandths, of cpu and of bytes alike, by pod.
using Amounts = std::map<Text, std::int64_t>;

struct Use {
    double ratio = 0; // to the target
    std::int64_t percentage = 0;
    std::int64_t average = 0; // of a pod
};

class Calculation {
public:
    Calculation(const api::MetricSpec& metric, const ScaleTarget& target,
                const HorizontalOptions& options, sim::Time now)
        : metric_(metric), target_(target), options_(options), now_(now) {
        if (const auto value = base::Quantity::parse(metric.target.averageValue))
            averageValue_ = value->milliValue();
        else
            utilization_ = metric.target.averageUtilization;
    }

    Proposal run() {
        Proposal proposal;
        if (!averageValue_ && !utilization_) {
            proposal.error =
                "invalid resource metric source: neither an average utilization target "
                "nor an average value target was set";
            return proposal;
        }
        const auto wanted = replicas();
        if (!wanted) {
            proposal.error = "failed to get " + resource_ +
                             (averageValue_ ? " usage: " : " utilization: ") + error_;
            return proposal;
        }
        proposal.replicas = *wanted;
        proposal.sum = sum_;
        proposal.sum.metric = resource_.str();
        proposal.name =
            resource_ + (container_.empty() || averageValue_ ? " resource" : " container resource");
        if (!averageValue_) proposal.name += " utilization (percentage of request)";
        const Text average = base::Quantity::fromMilli(first_.average).text();
        proposal.status = {metric_.type, resource_, container_, {average, {}}};
        if (!averageValue_) proposal.status.current.averageUtilization = first_.percentage;
        return proposal;
    }

private:
    std::int64_t amountOf(const api::ContainerUsage& container) const {
        return resource_ == api::names::cpu ? container.cpuMilli : container.memoryBytes * 1000;
    }

    // Says why there is no number.
    bool fail(std::string why) {
        error_ = std::move(why);
        return false;
    }

    bool readMeasured() {
        if (target_.measured.empty())
            return fail("unable to get metrics for resource " + resource_ + ": " +
                        (target_.noMetrics.empty() ? "no metrics returned from resource metrics API"
                                                   : target_.noMetrics));
        if (resource_ != api::names::cpu && resource_ != api::names::memory) return true;
        for (const PodUsage& pod : target_.measured) {
            std::int64_t sum = 0;
            bool found = container_.empty() && !pod.containers.empty();
            for (const api::ContainerUsage& container : pod.containers) {
                if (!container_.empty() && container.name != container_) continue;
                sum += amountOf(container);
                found = true;
            }
            if (!found && !container_.empty())
                return fail("unable to get metrics for resource " + resource_ +
                            ": failed to get container metrics: container " + container_ +
                            " not present in metrics for pod " + pod.ns + "/" + pod.name);
            if (!found) continue;
            measured_[pod.name] = sum;
            samples_[pod.name] = &pod;
        }
        return true;
    }

    // Whether a sample of a pod's start would mislead.
    bool isSettlingIn(const Pod& pod) const {
        const auto* ready = api::findCondition(pod.status.conditions, "Ready");
        if (!ready || !pod.status.startTime) return true;
        const sim::Time started = *pod.status.startTime;
        const sim::Time changed = ready->lastTransitionTime.value_or(sim::Time{});
        const bool unready = ready->status == api::ConditionStatus::False;
        const PodUsage& sample = *samples_.at(pod.meta.name);
        if (started + options_.cpuInitializationPeriod > now_)
            return unready || sample.at < changed + sample.window;
        return unready && started + options_.initialReadinessDelay > changed;
    }

    void groupPods() {
        for (const Pod* pod : target_.pods) {
            const Text& name = pod->meta.name;
            if (pod->meta.terminating() || pod->status.phase == api::PodPhase::Failed)
                measured_.erase(name);
            else if (pod->status.phase == api::PodPhase::Pending)
                unready_.insert(name);
            else if (!measured_.contains(name))
                missing_.insert(name);
            else if (resource_ == api::names::cpu && isSettlingIn(*pod))
                unready_.insert(name);
            else
                ++counted_;
        }
        for (const Text& name : unready_) measured_.erase(name);
    }

    bool readRequests() {
        for (const Pod* pod : target_.pods) {
            if (const base::Quantity* own =
                    api::podLevelResources(*pod->spec).requests.find(resource_);
                own && container_.empty()) {
                requests_[pod->meta.name] = own->milliValue();
                continue;
            }
            std::int64_t sum = 0;
            for (const auto* list : {&pod->spec->containers, &pod->spec->initContainers})
                for (const api::Container& container : *list) {
                    // Of the init containers only the sidecars go on running.
                    if (list == &pod->spec->initContainers && container.restartPolicy != "Always")
                        continue;
                    if (!container_.empty() && container.name != container_) continue;
                    const base::Quantity* request = container.requests.find(resource_);
                    if (!request)
                        return fail("missing request for " + resource_ + " in container " +
                                    container.name + " of Pod " + pod->meta.name);
                    sum += request->milliValue();
                }
            requests_[pod->meta.name] = sum;
        }
        return true;
    }

    std::optional<Use> use() {
        std::int64_t used = 0, asked = 0, pods = 0;
        for (const auto& [name, amount] : measured_) {
            const auto request = requests_.find(name);
            if (!averageValue_ && request == requests_.end()) continue;
            used += amount;
            if (!averageValue_) asked += request->second;
            ++pods;
        }
        Use found;
        if (averageValue_) {
            found.average = used / pods;
            found.ratio = static_cast<double>(found.average) / static_cast<double>(*averageValue_);
            return found;
        }
        if (asked == 0) {
            fail("no metrics returned matched known pods");
            return std::nullopt;
        }
        found.percentage = used * 100 / asked;
        found.ratio = static_cast<double>(found.percentage) / static_cast<double>(*utilization_);
        found.average = used / pods;
        return found;
    }

    // What a pod without a sample is taken to use when the others ask for fewer pods.
    std::int64_t assumed(const Text& pod) const {
        if (averageValue_) return *averageValue_;
        return requests_.at(pod) * std::max<std::int64_t>(100, *utilization_) / 100;
    }

    bool isWithinTolerance(double ratio) const {
        return std::abs(1.0 - ratio) <= options_.tolerance;
    }

    ScaleSum sumOf(const Use& found, std::int64_t pods) const {
        const double product = found.ratio * static_cast<double>(pods);
        if (!averageValue_)
            return {pods, std::to_string(found.percentage) + " %",
                    std::to_string(*utilization_) + " %", product};

        constexpr std::int64_t milliPerMebibyte = std::int64_t{1000} << 20;
        const std::string average = resource_ == api::names::memory
                                        ? std::to_string(found.average / milliPerMebibyte) + "Mi"
                                        : base::Quantity::fromMilli(found.average).text();
        return {pods, average, metric_.target.averageValue.str(), product};
    }

    bool read() {
        if (!readMeasured()) return false;
        if (target_.pods.empty())
            return fail("no pods returned by selector while calculating replica count");
        groupPods();
        if (measured_.empty())
            return fail("did not receive metrics for targeted pods (pods might be unready)");
        return averageValue_ || readRequests();
    }

    std::optional<std::int64_t> replicas() {
        if (!read()) return std::nullopt;
        const std::optional<Use> first = use();
        if (!first) return std::nullopt;
        first_ = *first;
        sum_ = sumOf(first_, counted_);
        const double ratio = first_.ratio;
        const bool growsWithUnready = !unready_.empty() && ratio > 1.0;
        if (!growsWithUnready && missing_.empty()) {
            if (isWithinTolerance(ratio)) return target_.replicas;
            return static_cast<std::int64_t>(std::ceil(ratio * static_cast<double>(counted_)));
        }
        // Pods without metrics are assumed to count against the change.
        for (const Text& pod : missing_)
            if (ratio != 1.0) measured_[pod] = ratio < 1.0 ? assumed(pod) : 0;
        if (growsWithUnready)
            for (const Text& pod : unready_) measured_[pod] = 0;
        const std::optional<Use> again = use();
        if (!again) return std::nullopt;

        // Pods that count as idle add nothing, so the sum keeps the figure that the status shows.
        const ScaleSum ofAll = sumOf(*again, std::ssize(measured_));
        constexpr double roundingError = 0.15;
        if (ratio < 1.0 || std::abs(ofAll.product - sum_.product) > roundingError) sum_ = ofAll;
        sum_.product = ofAll.product;

        const double second = again->ratio;
        if (isWithinTolerance(second) || (ratio < 1.0 && second > 1.0) ||
            (ratio > 1.0 && second < 1.0))
            return target_.replicas;
        const auto wanted =
            static_cast<std::int64_t>(std::ceil(second * static_cast<double>(measured_.size())));
        const bool turns = (second < 1.0 && wanted > target_.replicas) ||
                           (second > 1.0 && wanted < target_.replicas);
        return turns ? target_.replicas : wanted;
    }

    const api::MetricSpec& metric_;
    const ScaleTarget& target_;
    const HorizontalOptions& options_;
    const sim::Time now_;
    const Text& resource_ = metric_.name;
    const Text& container_ = metric_.container; // Empty for the whole pod.
    std::optional<std::int64_t> averageValue_;
    std::optional<std::int64_t> utilization_;

    Amounts measured_, requests_;
    std::map<Text, const PodUsage*> samples_;
    std::set<Text> unready_, missing_;
    std::int64_t counted_ = 0;
    Use first_;
    ScaleSum sum_;
    std::string error_;
};

} // namespace

Proposal proposeReplicas(const api::MetricSpec& metric, const ScaleTarget& target,
                         const HorizontalOptions& options, sim::Time now) {
    return Calculation(metric, target, options, now).run();
}

} // namespace maqueta::controllers
