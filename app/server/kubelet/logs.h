// `kubectl logs`: what the model knows of a container. It started, worked on requests, and ended.
#pragma once

#include "app/server/handler/request_info.h"
#include "app/server/handler/world_backend.h"

#include <map>

namespace maqueta::app {

class Logs {
public:
    struct Line {
        sim::Time at;
        std::string text;
    };

    explicit Logs(ResponseWriter& writer) : writer_(writer) {}

    // Returns the lines of the container's present run or of the one before. A run that never was
    // has none.
    static std::vector<Line> linesOf(const PodContainer& of, bool previous,
                                     const cluster::World& world);

    // With `follow` the answer goes on until the container ends.
    void begin(RequestNumber number, const RequestInfo& asked, const cluster::World& world,
               const ShownMoment& shown);
    void tell(const cluster::World& world, const ShownMoment& shown);
    void forget(RequestNumber number) { followers_.erase(number); }
    void endAll();

private:
    struct Reader {
        PodContainer of;
        std::uint64_t run = 0; // of the container
        sim::Time from;        // it has all earlier lines
        bool timestamps = false;
        bool over = false;
    };
    static std::vector<Line> read(Reader& reader, const cluster::World& world);
    static std::string spelled(const Line& line, const Reader& reader, const ShownMoment& shown);

    ResponseWriter& writer_;
    std::map<RequestNumber, Reader> followers_;
};

} // namespace maqueta::app
