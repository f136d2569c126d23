// The inside of one worker: what its containers use, and the images that it has.
#pragma once

#include "picture/picture.h"

namespace maqueta::cluster {

struct WorkerPicture {
    // In millicores or in bytes. 0 means no request, or no limit.
    struct Use {
        std::int64_t used = 0, request = 0, limit = 0;

        bool isAtLimit() const { return limit > 0 && used >= limit; }
        friend bool operator==(const Use&, const Use&) = default;
    };
    struct Container {
        std::string name, image;
        bool runs = false;
        bool wasStarted = false;
        std::string lastEnd = {}; // "OOMKilled". Empty if no run has ended.
        std::int32_t restarts = 0;
        Use cpu = {}, memory = {};
        friend bool operator==(const Container&, const Container&) = default;
    };
    struct Pod {
        std::uint32_t pod = 0; // Index into Picture::pods.
        std::string status;    // As `kubectl get pods` has it.
        std::vector<Container> containers = {};
        friend bool operator==(const Pod&, const Pod&) = default;
    };
    struct Image {
        std::string name;
        std::int64_t megabytes = 0;
        std::optional<std::int64_t> arrived = {}; // In megabytes, while it is being pulled.
        friend bool operator==(const Image&, const Image&) = default;
    };

    std::uint32_t machine = 0; // Index into Picture::machines.
    std::vector<Pod> pods = {};
    std::vector<Image> images = {};

    friend bool operator==(const WorkerPicture&, const WorkerPicture&) = default;
};

// Takes the first worker if no node has that name. Returns null for a cluster without nodes.
std::shared_ptr<const WorkerPicture> workerPictureOf(const World& world, const Picture& picture,
                                                     std::string_view name);

} // namespace maqueta::cluster
