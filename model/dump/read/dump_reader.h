// The reader of dumps (../README.md). It detects the format of each file by content. Unreadable
// input becomes a remark; only input above the limits is refused. One object, or a YAML list that
// uses anchors, may have 64 MiB. Of several snapshots of etcd, only the newest is read.
//
// A single file without any object gets one flaw that says what it looks like (empty, a kubectl
// table, or no dump), because a parser's message about prose would not help.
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

// Total size of a dump's files, unpacked and without the logs in archives.
inline constexpr std::size_t mostDumpBytes = std::size_t{1} << 30;
// Includes Events.
inline constexpr std::size_t mostDumpObjects = 500'000;

struct Reading {
    struct Source {
        std::size_t file = 0;
        base::TextPlace place = {};
    };
    Dump dump = {};
    std::vector<std::string> files = {};
    std::vector<Source> sources = {}; // One for each object of the dump.
    // Details of damage and duplicates. They may quote a Secret, so they never go into a document.
    // `import` prints them as warnings. `explain` refuses the dump, because one missing pod may
    // change its answer.
    std::vector<base::Error> flaws = {};
    base::Warnings warnings = {};
};

// Whether the extension is that of an archive or of an etcd snapshot, and so not of a manifest.
bool isNamedAsDump(std::string_view name);
base::Error dumpTooLarge(std::string file);
base::Error readingCancelled();

class DumpReader {
public:
    // Called with the share of the current file read, from 0 to 1. Returning false cancels.
    using Progress = std::function<bool(double done)>;

    explicit DumpReader(Progress progress = {});
    ~DumpReader();

    // After an error, the reader cannot be used again.
    base::Status add(const std::string& name, std::string_view bytes);
    // For what a folder holds besides the dump, and for what could not be opened there.
    void passOver(const std::string& name);
    void addFlaw(base::Error flaw);
    Reading finish() &&;

private:
    std::unique_ptr<reading::Files> files_;
};

} // namespace maqueta::dump
