// A story in which a person has opened some manifest files. The files are only texts.
#pragma once

#include "manifest/opened_files.h"
#include "stories/editing/editing_story.h"

namespace maqueta::tests {

class FolderStory : public EditingStory {
public:
    using EditingStory::EditingStory;

    manifest::FileTexts disk;
    std::set<std::uint64_t> whatIfs; // the numbers of their actions

    void openFiles(const manifest::FileTexts& texts, const std::string& ns = {}) {
        std::vector<manifest::ManifestObject> objects;
        for (const auto& [file, text] : texts) {
            const auto read = manifest::readManifestText(disk[file] = text, file);
            QVERIFY2(read.ok(), read ? "" : read.error().text().c_str());
            objects.insert(objects.end(), read->begin(), read->end());
        }
        cluster::ApplyObjects apply{.objects = {}, .title = "files"};
        for (manifest::ManifestObject& one : objects) {
            if (!ns.empty()) one.json["metadata"]["namespace"] = ns;
            apply.objects.push_back(one.json);
            apply.texts.push_back(one.text);
        }
        files_.add(objects);
        act(std::move(apply));
        run(sim::seconds(1));
        QVERIFY(runUntil([&] { return !world().personBusy(); }, sim::minutes(5)));
    }
    // Returns the status of the answer.
    int request(const std::string& method, const std::string& path, const base::Json& body = {},
                const std::string& client = "kubectl") {
        const std::uint64_t number = history().journal().nextNumber();
        act(cluster::ClientRequest{
            method, path, method == "PATCH" ? "application/merge-patch+json" : "", "admin", client,
            "", body.is_null() ? nullptr : std::make_shared<const base::Json>(body)});
        runUntil([&] { return history().answerTo(number); }, sim::minutes(1));
        return history().answerTo(number) ? history().answerTo(number)->code : 0;
    }
    void whatIf(const cluster::Intervention& what) {
        whatIfs.insert(history().journal().nextNumber());
        act(what);
        run(sim::seconds(1));
    }

    manifest::Proposal proposal() {
        const auto read = [&](const std::string& path) {
            return disk.contains(path) ? std::optional(disk.at(path)) : std::nullopt;
        };
        return files_.propose(world().storeRoot(), document::originalsOf(history(), whatIfs), read);
    }
    // "[x] edit ConfigMap a in a.yaml; [ ] deletion ..."
    std::string offered() {
        constexpr std::array words{"edit", "other", "addition", "deletion"};
        std::string out;
        for (const manifest::FileChange& change : proposal().changes)
            out += std::string(out.empty() ? "" : "; ") + (change.ticked ? "[x] " : "[ ] ") +
                   words.at(std::size_t(change.type)) + ' ' + change.object.kind + ' ' +
                   change.object.name + " in " + change.file;
        return out;
    }
    enum class Ticks : bool { AsOffered, All };
    void write(Ticks ticks = Ticks::AsOffered) {
        manifest::Proposal all = proposal();
        for (manifest::FileChange& change : all.changes) change.ticked |= ticks == Ticks::All;
        for (const auto& [file, text] : withTickedChanges(all.texts, all.changes))
            disk[file] = text;
        for (const manifest::FileChange& change : all.changes)
            if (change.ticked) files_.noteWritten(change);
    }

private:
    manifest::OpenedFiles files_;
};

} // namespace maqueta::tests
