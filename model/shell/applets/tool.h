// Base classes and adapters for tools. Each does a bounded piece of work in a step.
#pragma once

#include "shell/applets/words.h"

namespace maqueta::shell::tools {

using Started = std::unique_ptr<Program>;
// The status of a tool that exits at once, or nothing if it continues.
using Early = std::optional<int>;

// A tool reads its options in its first step.
class Tool : public Program {
public:
    explicit Tool(std::string_view known) : known_(known) {}
    Next step(System& system) final;

protected:
    virtual Words arguments(const System& system) const { return system.args(); }
    virtual Early begin(System& /*system*/) { return {}; }
    virtual Next work(System& system) = 0;

    Options options_;
    std::string out_; // written when the step ends
    int status_ = 0;

private:
    std::string_view known_;
    bool begun_ = false;
};

// A filter streams through the files that its operands name, or its input.
class Filter : public Tool {
public:
    // `cannotOpen` is the error message for a file, and `failure` is the status after it.
    explicit Filter(std::string_view known, Wording cannotOpen = {}, int failure = 1)
        : Tool(known), cannotOpen_(cannotOpen), failure_(failure) {}

protected:
    Next work(System& system) override;
    // Returns whether the file is to be read.
    virtual bool wants(System& /*system*/) { return true; }
    virtual void opened(System& /*system*/) {}
    // By default, cuts the bytes into lines.
    virtual void take(System& system, std::string_view bytes);
    virtual void line(System& /*system*/, std::string_view /*text*/) {}
    virtual void closed(System& /*system*/) {}
    virtual void failed(System& system, Errno why);
    virtual Next finish(System& /*system*/) { return Next::exit(status_); }

    void print(std::string_view text) { out_.append(text) += '\n'; }
    void skipFile() { skips_ = true; }
    void quit(int status);
    // Quits when the tool would hold more than a program may.
    void holds(System& system, std::size_t bytes);

    std::string name_;       // of the current file; "-" for standard input
    std::size_t next_ = 0;   // the operand to open next
    bool lacksFeed_ = false; // The line is the last of its file and has no line feed.

private:
    void open(System& system);

    Wording cannotOpen_;
    int failure_;
    int descriptor_ = -1;
    std::string partial_;
    bool skips_ = false;
    bool quits_ = false;
};

struct Source {
    std::string name;
    std::string bytes = {};
};
using Sources = std::vector<Source>;

// Returns the room that the text takes when it is cut into lines or words.
std::size_t roomFor(std::string_view text);
// The tool gets all of its files at once.
Started gathering(std::string_view known, int (*use)(System&, const Options&, const Sources&),
                  Wording cannotOpen = {}, int failure = 1);

// The tool treats one operand in each step. The first or the last may say what is done to the
// others, and `otherwise` stands in when there is none.
enum class Besides : std::uint8_t { None, First, Last };
Started forEachOperand(std::string_view known,
                       int (*treat)(System&, const Options&, const std::string&),
                       Besides besides = Besides::None, std::string_view otherwise = {});

// Runs one child program at a time for a tool.
class Child {
public:
    // If the program cannot start, prints why and sets `status`.
    void start(System& system, const Words& args);
    bool runs(System& system);

    Pid pid = 0;
    int status = 0;
};
// Prints why a program could not be started, and returns 126 or 127.
int cannotRun(System& system, std::string_view program, Errno why);

// Replaces the process by another program, or returns what cannotRun() does.
int become(System& system, const Words& args, Environment environment);

struct Found {
    std::string path;
    Stat stat;
    int depth = 0;
    Errno unreadable = Errno::None; // why a folder's content is missing
};
// Returns the file and all below it, with each folder before its content. It follows no link
// below the top.
Expected<std::vector<Found>> walk(System& system, const std::string& top,
                                  Links links = Links::Keep);
bool isFolder(const FileSystem& files, std::string_view path);
std::string modeText(const Attributes& file);
// A disk gives a file whole blocks of 4 KiB.
std::int64_t bytesOnDisk(const Stat& file);
DiskUse diskOf(const FileSystem& files, std::string_view path);

} // namespace maqueta::shell::tools
