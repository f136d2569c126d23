#include "controllers/garbage/crd_finalizer.h"

#include "controllers/garbage/collection.h"
#include "controllers/loop/kept.h"
#include "controllers/loop/step.h"

namespace maqueta::controllers {
namespace {

// It looks this often whether the objects have gone, as the real one does.
constexpr sim::Duration instancePoll = sim::seconds(5);

bool awaitsCleanup(const api::Versioned& definition) {
    return definition && definition->meta.terminating() &&
           definition->meta.hasFinalizer(api::names::finalizerCustomResources);
}

} // namespace

void onChangeForDefinitions(Step& step, api::Kind kind, const api::Versioned& /*before*/,
                            const api::Versioned& now) {
    if (kind == api::Kind::CustomResourceDefinition && awaitsCleanup(now))
        step.add(Loop::Definition, {{}, now->meta.name});
}

Outcome reconcileDefinition(Sync& sync) {
    const api::Versioned definition =
        sync.seen().find(api::Kind::CustomResourceDefinition, {}, sync.key().name);
    if (!awaitsCleanup(definition)) return Outcome::Done;
    std::vector<api::Versioned> left;
    std::string failure;
    // A definition of a kind that is built in has never had objects.
    if (const auto custom = api::definedBy(*definition.object);
        custom && api::mayBeCustom(custom->group + "/v1", custom->kind))
        if (deleteCollection(sync, {*custom, {}}, left, failure) == Outcome::Waiting)
            return Outcome::Waiting;
    if (!failure.empty()) return Outcome::Failed;
    if (!left.empty()) {
        if (sync.live()) sync.step().addAfter(Loop::Definition, sync.key(), instancePoll);
        return Outcome::Done;
    }
    const auto release = [](api::ObjectMeta& meta, base::Json&) {
        std::erase(meta.finalizers.write(), Text(api::names::finalizerCustomResources));
    };
    return writeKept(sync, definition, api::Subresource::None, release).outcome;
}

} // namespace maqueta::controllers
