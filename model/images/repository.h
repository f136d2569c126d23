// A Repository is one row of the catalogue. Its lists are words with blanks between them.
#pragma once

#include "shell/process/program.h"

namespace maqueta::images {

// An image is built on one of these. Scratch has no shell and no tools.
enum class Base : std::uint8_t { Scratch, Busybox, Alpine, Debian, Ubuntu, RedHat };
// A tag chooses one of these: "3.13", "3.13-slim", "3.13-alpine".
enum class Variant : std::uint8_t { Full, Slim, Alpine };

// This says what follows when somebody calls a program that the row and its base do not list.
enum class Unlisted : std::uint8_t {
    Absent,   // The list is complete.
    Doubtful, // The usual tools for people are absent, and any other program may be there.
    Possible
};

// The highest numbers leave room for the releases until 2031, at the project's own pace.
struct Versions {
    std::string_view latest = {}; // A tag without numbers stands for it.
    int firstMajor = 0;
    int lastMajor = 0; // With 0 every tag exists.
    int lastMinor = 0;
    int lastPatch = 0;
    std::string_view words = {};  // Its tags may have these beside those that all repositories use.
    bool anyWord = false;         // Its tags have code names that nobody knows yet.
    std::string_view prefix = {}; // It stands before the numbers: "v".
};

struct Repository {
    std::string_view names; // They are spelled as repositoryName() spells them.
    Base base = Base::Scratch;
    Unlisted unlisted = Unlisted::Absent;
    Versions versions = {};
    std::string_view entrypoint = {}; // These two are split as a shell splits a line.
    std::string_view cmd = {};
    std::string_view variables = {}; // They read "NAME=value", where %v is the version.
    std::string_view workingDir = "/";
    std::string_view user = {};
    shell::Signal stopSignal = shell::Signal::Term;
    std::uint16_t port = 0;
    // A name stands in /usr/bin, or in the last folder that the list has named: "/opt/bin/".
    // "name=applet" runs another applet than the one of its name.
    std::string_view programs = {};
    std::string_view programsOfFull = {}; // Only the full variant has these, too.
    std::string_view account = {};        // It reads "name:uid:gid".
    std::string_view folders = {};        // The account owns those that end in a slash.
    void (*addFiles)(shell::ImageFiles& files) = nullptr;
    std::string_view passwords = {}; // It does not start for the first time without one of these.
};

inline constexpr std::size_t mostRepositories = 64;
std::span<const Repository> repositories();
// The model knows only that these repositories run a server.
std::string_view otherServers();

// These are in catalogue.cpp. The first returns nullptr for an image that the catalogue lacks.
const Repository* repositoryOf(std::string_view reference);
std::string versionOf(std::string_view reference); // It is "1.27.0" for "nginx:1.27-alpine".

} // namespace maqueta::images
