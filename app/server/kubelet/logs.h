// Logs answers `kubectl logs`. A log is what the container has printed. The model adds lines that
// begin with "[model]" for the visitors' requests, and for the start and end of an assumed run.
#pragma once

#include "app/server/handler/world_backend.h"
#include "app/server/kubelet/streams.h"

#include <map>

namespace maqueta::app {

class Logs final : public Streams {
public:
    struct Line {
        sim::Time at;
        std::string text; // Without the line break. Need not be UTF-8.
        bool ends = true; // A line break follows.
    };

    using Streams::Streams;

    // Returns the lines of the container's present run or of the one before. A run that never was
    // has none.
    static std::vector<Line> linesOf(const PodContainer& of, bool previous,
                                     const cluster::World& world);

    // With `follow` the answer goes on until the container ends.
    void begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
               const ShownMoment& shown) override;
    void tell(const ShownMoment& shown) override;
    void forget(RequestNumber number) override { followers_.erase(number); }
    void endAll(const std::string& why) override;

private:
    struct Reader {
        PodContainer of;
        std::uint64_t run = 0;
        sim::Time from = {}; // The client has all earlier lines of the model.
        shell::Log::Offset offset = 0;
        bool toldStart = false;
        bool over = false;
        bool timestamps = false;
        bool inLine = false; // The last output had no line break.
        std::size_t bytesLeft = SIZE_MAX;
    };
    static std::vector<Line> read(Reader& reader, const cluster::World& world);
    static std::string spell(std::span<const Line> lines, Reader& reader, const ShownMoment& shown);

    std::map<RequestNumber, Reader> followers_;
};

} // namespace maqueta::app
