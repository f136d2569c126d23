#include "diagram/machine/machine_facts.h"

#include "base/quantity.h"
#include "base/strings.h"
#include "diagram/text/label_width.h"
#include "diagram/text/picture_names.h"
#include "picture/machine_marks.h"
#include "picture/machine_state.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

class FactList {
public:
    FactList(const cluster::MachinePicture& machine, const FactSource& source)
        : machine_(machine), source_(source) {}

    MachineFacts all() && {
        const std::string& name = machine_.spec.name;
        facts_.push_back({Kind::Name, {name, std::string(hostOf(name))}, Note, true});
        addFault();
        for (const cluster::MachineMark& mark : marksOf(machine_))
            add(Kind::Mark, {{mark.says}}, MachineFact::Severity(mark.severity)).isRequired = true;
        if (facts_.size() == 1) addSilence();
        addZone();
        for (const std::string& taint : ownTaintsOf(machine_)) addTaint(taint);
        addDetails();
        return std::move(facts_);
    }

private:
    using Kind = MachineFact::Kind;
    using enum MachineFact::Severity;

    MachineFact& add(Kind kind, std::initializer_list<base::Sentence> ways,
                     MachineFact::Severity severity = Note) {
        MachineFact& fact = facts_.emplace_back(MachineFact{kind, {}, severity});
        for (const base::Sentence& way : ways) fact.ways.push_back(localText(way, source_.local));
        return fact;
    }

    void addFault() {
        if (!machine_.exists)
            add(Kind::Fault, {{MAQUETA_TEXT("Board", "no machine")}}).isRequired = true;
        else if (source_.saysFault && isOutOfReach(machine_))
            add(Kind::Fault, {shortWordsFor(stateOf(machine_))}, Failure).isRequired = true;
    }

    // The API still says Ready, and this tells how old that is.
    void addSilence() {
        if (machine_.spec.role == cluster::Role::Etcd || !machine_.registered) return;

        const cluster::Picture& picture = source_.picture;
        const sim::Duration age = picture.now - machine_.health.heard.value_or(picture.now);
        const bool isLate = age >= cluster::heartbeatLate;
        if (machine_.on && machine_.plugged && !isLate) return;

        // An API server answers while etcd is full, but stores no heartbeat.
        const bool lacksApi = machine_.health.heartbeats != cluster::Heartbeats::Stopped &&
                              picture.health.writes != cluster::Writes::Full;
        if (lacksApi && (picture.restoring || age < cluster::heartbeatMissing)) return;

        const base::Sentence brief{lacksApi ? MAQUETA_TEXT("Board", "no API")
                                            : MAQUETA_TEXT("Board", "silent")};
        const bool mayBeRestored = std::ranges::any_of(
            picture.snapshots, [&](const auto& one) { return machine_.lastRenewal <= one.taken; });
        if (!isLate || mayBeRestored) return void(add(Kind::Silence, {brief}));

        const base::Sentence whole{lacksApi ? MAQUETA_TEXT("Board", "no API for {n} s")
                                            : MAQUETA_TEXT("Board", "silent for {n} s"),
                                   {{"n", std::to_string(age.wholeSeconds())}}};
        add(Kind::Silence, {whole, brief});
    }

    void addZone() {
        const std::string& zone = machine_.spec.zone;
        if (zone.empty()) return;

        MachineFact& fact = add(Kind::Plain, {});
        fact.ways = {titleOfGroup({}, zone, source_.local)};
        const std::string brief =
            titleOfGroup({}, tellingEndOf(zone, source_.zones), source_.local);
        if (labelWidth(brief, 1) < labelWidth(fact.ways.front(), 1)) fact.ways.push_back(brief);
        // The names of real nodes would leave no room for their zones, which a what-if is about.
        fact.isRequired = !machine_.spec.like.empty() && source_.zones.size() > 1;
    }

    void addDetails() {
        if (!machine_.exists || !machine_.spec.isNode()) return;

        const cluster::MachineSpec& spec = machine_.spec;
        const base::Sentence size{MAQUETA_TEXT("Board", "{cpu} CPU · {memory}"),
                                  {{"cpu", base::Quantity::fromMilli(spec.cpuMilli).text()},
                                   {"memory", base::Quantity::fromBytes(spec.memoryBytes).text()}}};
        add(Kind::Plain, {size}).isDetail = true;
        add(Kind::Plain, {base::verbatim(machine_.ip)}).isDetail = true;
    }

    // Shorter spellings leave out the key's domain, then the value too, and then the effect.
    void addTaint(const std::string& taint) {
        if (taint == controlPlaneTaint) {
            add(Kind::Taint, {base::verbatim(taint),
                              {MAQUETA_TEXT("Board", "reserved for the control plane")},
                              {MAQUETA_TEXT("Board", "reserved")}});
            return;
        }

        const std::string brief = taint.substr(taint.rfind('/') + 1);
        const std::string key = brief.substr(0, brief.find_first_of("=:"));
        add(Kind::Taint, {}).ways = {taint, brief, key + ':' + brief.substr(brief.rfind(':') + 1),
                                     key};
    }

    const cluster::MachinePicture& machine_;
    const FactSource& source_;
    MachineFacts facts_;
};

} // namespace

MachineFacts factsOf(const cluster::MachinePicture& machine, const FactSource& source) {
    return FactList(machine, source).all();
}

std::string stateTextOf(const MachineFacts& facts) {
    std::vector<std::string> words;
    for (const MachineFact& fact : facts)
        if (fact.isRequired && fact.kind != MachineFact::Kind::Name)
            words.push_back(fact.ways.back());
    return base::joined(words, " · ");
}

bool followsFromStatus(std::string_view taint) {
    return taint == "node.kubernetes.io/unschedulable:NoSchedule" ||
           taint.starts_with("node.kubernetes.io/not-ready:") ||
           taint.starts_with("node.kubernetes.io/unreachable:");
}

std::vector<std::string> ownTaintsOf(const cluster::MachinePicture& node) {
    std::vector<std::string> taints = node.taints;
    std::erase_if(taints, followsFromStatus);
    return taints;
}

double machineNameWidth(std::string_view name, double px) {
    std::string widest(name);
    std::ranges::replace_if(widest, base::isDigit, '0');
    return labelWidth(widest, px, Typeface::Bold);
}

} // namespace maqueta::diagram
