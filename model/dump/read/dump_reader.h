// This is the one reader of dumps (README.md). Its caller feeds it the files, and it tells their
// forms by their content. What it cannot read becomes a remark; it refuses only what is above its
// limits.
#pragma once

#include "base/json_stream.h"
#include "dump/read/dump.h"

#include <cstdint>
#include <functional>
#include <memory>

namespace maqueta::dump {
namespace reading {
class Files;
}

// The files of one dump may hold so much together, unpacked and without the logs of archives.
inline constexpr std::size_t mostDumpBytes = std::size_t{1} << 30;
// Events count, too.
inline constexpr std::size_t mostDumpObjects = 500'000;

struct Reading {
    struct Source {
        std::size_t file = 0;
        base::TextPlace place = {};
    };
    Dump dump = {};
    std::vector<std::string> files = {};
    std::vector<Source> sources = {}; // Each object of the dump has one.
    // These say exactly what is damaged and what stands twice. They may quote the dump, so they
    // belong in no document.
    std::vector<base::Error> flaws = {};
    base::Warnings warnings = {};
};

// Returns whether a file of a folder may hold objects. Logs do not, whatever stands in them.
bool mayHoldObjects(std::string_view name);
base::Error dumpTooLarge(std::string file);
base::Error readingCancelled();

class DumpReader {
public:
    // It hears how much of the present file is read, from 0 to 1. False cancels.
    using Progress = std::function<bool(double done)>;

    explicit DumpReader(Progress progress = {});
    ~DumpReader();

    // After an error, the reader is of no more use.
    base::Status add(const std::string& name, std::string_view bytes);
    Reading finish() &&;

private:
    std::unique_ptr<reading::Files> files_;
};

} // namespace maqueta::dump
