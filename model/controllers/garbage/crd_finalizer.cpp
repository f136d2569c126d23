#include "controllers/garbage/crd_finalizer.h"

#include "api/custom/definitions.h"
#include "controllers/garbage/collection.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {
namespace {

// How often to check whether the custom objects are gone, as in the real controller.
constexpr sim::Duration instancePoll = sim::seconds(5);

bool awaitsCleanup(const api::Versioned& definition) {
    return definition && definition->meta.terminating() &&
           definition->meta.hasFinalizer(api::names::finalizerCustomResources);
}

bool awaitsNames(const api::Versioned& definition) {
    return definition && api::custom::hasCondition(api::codec::valueOf(definition->rest),
                                                   "NamesAccepted", "False");
}

Outcome judgeNamesAgain(Sync& sync, const api::Versioned& definition) {
    std::vector<api::ObjectRef> all;
    sync.seen().forEach(api::Kind::CustomResourceDefinition, {},
                        [&](const api::Versioned& one) { all.push_back(one.object); });
    return writeStatus(sync, definition,
                       api::custom::settledStatus(*definition.object, all, sync.now()))
        .outcome;
}

} // namespace

void onChangeForDefinitions(Step& step, api::Kind kind, const api::Versioned& /*before*/,
                            const api::Versioned& now) {
    if (kind != api::Kind::CustomResourceDefinition) return;
    if (awaitsCleanup(now) || awaitsNames(now)) step.add(Loop::Definition, {{}, now->meta.name});
    // The change may have freed a name that another definition waits for.
    step.seen().forEach(kind, {}, [&](const api::Versioned& other) {
        if (awaitsNames(other)) step.add(Loop::Definition, {{}, other->meta.name});
    });
}

Outcome reconcileDefinition(Sync& sync) {
    const api::Versioned definition = sync.find(api::Kind::CustomResourceDefinition);
    if (!awaitsCleanup(definition))
        return awaitsNames(definition) ? judgeNamesAgain(sync, definition) : Outcome::Done;
    std::vector<api::Versioned> left;
    std::string failure;
    // A definition of a kind that is built in has never had objects.
    if (const auto custom = api::definedBy(*definition.object);
        custom && api::mayBeCustom(custom->group + "/v1", custom->kind))
        if (deleteCollection(sync, {*custom, {}}, left, failure) == Outcome::Waiting)
            return Outcome::Waiting;
    if (!failure.empty()) return Outcome::Failed;
    if (!left.empty()) {
        sync.requeueAfter(instancePoll);
        return Outcome::Done;
    }
    const auto release = [](api::ObjectMeta& meta, base::Json&) {
        std::erase(meta.finalizers.write(), Text(api::names::finalizerCustomResources));
    };
    return writeKept(sync, definition, api::Subresource::None, release).outcome;
}

} // namespace maqueta::controllers
