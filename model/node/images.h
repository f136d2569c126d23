// The images that exist, how large they are, and how what they contain behaves: the registry and
// the programs of the model, as data. One table, shared by all nodes of a world.
#pragma once

#include "base/json.h"
#include "base/text.h"
#include "sim/cow.h"
#include "sim/time.h"

#include <cstdint>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

namespace maqueta::api {
struct PodSpec;
}

namespace maqueta::node {

using base::Text;

// What a person has declared wrong with an image, whose program the model cannot try.
enum class Flaw : std::uint8_t { None, Missing, FailsProbes, Crashes };

struct Image {
    Text name; // as containers name it: "nginx:1.27"
    bool exists = true;
    std::int64_t bytes = 70'000'000; // on the order of nginx, compressed
    // From the start of the process until it can answer its probes.
    sim::Duration startUp = sim::milliseconds(500);
    // From SIGTERM until the process has ended by itself, and the exit code it then has.
    sim::Duration stopTime = sim::seconds(1);
    std::int32_t stopExitCode = 0;
    // A program that ends by itself does so after this time with this code; absent: never.
    std::optional<sim::Duration> runsFor;
    std::int32_t exitCode = 0;
    // A dump or a saved file names it. Its containers are assumed to run, and to have all they
    // need.
    bool imported = false;
    Flaw flaw = Flaw::None;
};

// Why a text cannot name an image (distribution/reference); empty when it can.
std::string_view referenceError(std::string_view name);
// No registry holds an image whose name says so: a tag in which
// "missing", "nonexistent", "not-found", "no-such" or "does-not-exist" stands as a word of its own,
// or a repository called so. "web:v3-missing" was never published, "nginx:1.27" was.
bool saysItIsMissing(std::string_view name);
// The TCP port of a well-known image, as its EXPOSE says: 80 for "nginx:1.27". 0 for all others.
std::int32_t exposedPort(std::string_view name);

class ImageTable {
public:
    // How every image behaves that the table does not name.
    const Image& other() const { return *other_; }
    void set(Image image);
    void assume(const Text& name); // See Image::imported.
    bool assumesAnyOf(const api::PodSpec& pod) const;
    // The named image, or other().
    const Image& find(std::string_view name) const;
    // Whether the registry has it: a person or the table says so, or else its name does. A pull
    // also needs doubtOf() to be empty.
    bool exists(std::string_view name) const;
    // Returns why the catalogue doubts the image. It is empty where a person or the table knows it.
    std::string doubtOf(std::string_view name) const;
    // A published image is on every node, too.
    void publish(std::string_view name);
    void putOnNodes(std::string_view name);
    bool isOnNodes(std::string_view name) const;
    void setFlaw(const Text& name, Flaw flaw);
    // The author of a manifest builds its images, so each tag of that repository can be pulled.
    void addRepositoryOf(std::string_view name);
    void addRepositoriesOf(const base::Json& manifest);

    const std::vector<Text>& published() const { return *published_; }
    const std::vector<Text>& onNodes() const { return *onNodes_; }
    const std::set<std::string>& ownRepositories() const { return *ownRepositories_; }
    const std::vector<Image>& named() const { return *images_; }

    // Whether a name without a slash must be official, or that of an own repository.
    bool checksOfficialNames = false;

private:
    bool isPublished(std::string_view name) const;

    sim::Cow<std::vector<Text>> published_, onNodes_; // They hold full names.
    sim::Cow<std::set<std::string>> ownRepositories_;
    sim::Cow<std::vector<Image>> images_; // by name
    sim::Cow<Image> other_;
};

} // namespace maqueta::node
