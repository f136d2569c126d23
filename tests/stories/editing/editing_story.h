// This story has a small cluster, and reads and changes its objects as the editor does.
#pragma once

#include "api/codec/codec.h"
#include "application/graph_maker.h"
#include "cluster/defaults.h"
#include "document/manifests.h"
#include "manifest/as_manifest.h"
#include "manifest/manifest.h"
#include "manifest/review.h"
#include "stories/story.h"

namespace maqueta::tests {

class EditingStory : public Story {
public:
    explicit EditingStory(api::Version version = {})
        : Story(cluster::makeTopology(1, 2), 1, *cluster::configured({}, version)) {
        boot();
    }

    // Applies a text as a file that is dropped on the window.
    void open(const std::string& yaml) {
        const auto read = manifest::readManifestText(yaml, "file.yaml");
        QVERIFY2(read.ok(), read ? "" : read.error().text().c_str());
        const store::Root root = world().storeRoot();
        const manifest::Review review = manifest::review(*read, &root);
        QVERIFY2(review.refused.empty(),
                 review.refused.empty() ? "" : review.refused[0].text().c_str());
        act(review.act("file"));
        run(sim::seconds(3));
    }
    // Returns the API's refusal, or "" when it took every edit.
    std::string edit(const cluster::EditObjects& edits) {
        const std::uint64_t number = history().journal().nextNumber();
        if (const base::Status status = history().act(edits); !status)
            return status.error().message;
        if (!runUntil([&] { return history().answerTo(number); }, sim::minutes(1)))
            return "no answer";
        const api::Response& answer = *history().answerTo(number);
        return answer.ok() ? "" : answer.failure.reason.str() + ": " + answer.failure.message.str();
    }
    // Changes an object's manifest by a merge patch.
    std::string change(const std::string& kind, const std::string& name, const char* patch) {
        base::Json after = written(kind, name);
        after.merge_patch(base::Json::parse(patch));
        return edit({{{written(kind, name), after}}});
    }

    const api::Object* stored(const std::string& kind, const std::string& name) const {
        const store::Root root = world().storeRoot();
        for (const auto& [key, entry] : root.table) {
            const auto* object = static_cast<const api::Object*>(entry.value.get());
            if (object->meta.name.view() == name && api::kindNameOf(*object) == kind) return object;
        }
        return nullptr;
    }
    base::Json written(const std::string& kind, const std::string& name) const {
        const api::Object* object = stored(kind, name);
        return object ? manifest::asManifest(*object) : base::Json();
    }
    // Returns the value of a live object's field as JSON text.
    std::string live(const std::string& kind, const std::string& name, const char* pointer) const {
        const api::Object* object = stored(kind, name);
        const base::Json json = object ? api::encode(*object, 0) : base::Json::object();
        return json.value(base::Json::json_pointer(pointer), base::Json()).dump();
    }
    const application::Graph& graph() {
        graph_ = graphs_.make(world().storeRoot(), {});
        return *graph_;
    }
    std::string saved() { return document::manifestsOf(history()).text; }

private:
    application::GraphMaker graphs_;
    std::shared_ptr<const application::Graph> graph_;
};

} // namespace maqueta::tests
