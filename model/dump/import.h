// Turns a dump of a real cluster into a document that starts from that state (README.md).
#pragma once

#include "base/result.h"
#include "document/document.h"
#include "dump/read/dump.h"

#include <functional>
#include <string>

namespace maqueta::dump {

struct ImportOptions {
    // Copied into the document's Origin. The model reads no clock, so the caller gives the date.
    std::string source = {};
    std::string date = {};
    // Called with the share done, from 0 to 1. Returning false cancels.
    std::function<bool(double done)> progress = {};
    std::optional<api::Version> version = {}; // instead of the dump's
};

// Fails when the dump has no node, and when it is cancelled. The document has an Origin, which also
// holds the dump's remarks. It can be saved as it is, without document::kept(). It holds counted
// references that are not atomic, so only one thread at a time may have it.
base::Result<document::Document> importDump(Dump dump, const ImportOptions& options);

} // namespace maqueta::dump
