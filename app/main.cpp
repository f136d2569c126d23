// The one binary: a subcommand of the table, or the window.
#include "app/bench/own_run.h"
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/console/kubectl_helper.h"
#include "app/course/lesson_command.h"
#include "app/input/helm.h"
#include "app/platform/process.h"
#include "app/platform/shell.h"
#include "app/whatif/whatif_command.h"
#include "base/recover.h"
#include "base/strings.h"
#ifdef MAQUETA_GUI
#include "app/picture/lesson_page.h"
#include "app/picture/lesson_picture_check.h"
#include "app/picture/report_file.h"
#include "app/window_bench/window_bench.h"
#endif

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

namespace {

using namespace maqueta::app;

constexpr const char* help =
    R"(Usage: maqueta [FILE|FOLDER] [OPTION]...  open the window with the default cluster, or with
                                          manifests, a simulation file, dump, lesson, course or
                                          submissions
       maqueta run [FILE] [OPTION]...     simulate without a window and print a summary
       maqueta serve [FILE] [OPTION]...   run a cluster for kubectl and other clients
       maqueta export [FILE] [OPTION]...  save a diagram, an animation or the manifests
       maqueta import DUMP... --out FILE  copy a real cluster into a simulation file
       maqueta whatif FILE QUESTION...    test the loss of a zone, a drain or spare capacity
       maqueta explain CASES | --cluster DUMP... --pod POD
                                          explain where the scheduler puts a pod, and why
       maqueta snapshot save|status|restore ...
                                          save, inspect and restore etcd snapshots
       maqueta lesson list|check|try|grade|export ...
                                          check and export lessons, and grade submissions
       maqueta bench [OPTION]...          measure performance on this computer
       maqueta desktop add|remove         add Maqueta to the applications menu, or remove it
       maqueta --version | --help

Run a command with --help to see its options.
The manual is under Help > Manual in the window.
)";

struct Command {
    std::string_view name;
    int (*run)(const std::vector<std::string>& words);
};
constexpr Command commands[] = {
    {"run", runCommand},
    {"serve", serveCommand},
    {"import", importCommand},
    {"explain", explainCommand},
    {"snapshot", snapshotCommand},
    {"desktop", desktopCommand},
#ifdef MAQUETA_GUI
    {"bench",
     [](const std::vector<std::string>& words) {
         if (words == std::vector<std::string>{"--first-frame"}) return firstFrameCommand();
         return benchCommand(words, windowBenches());
     }},
    {"export", exportCommand},
    {"lesson",
     [](const std::vector<std::string>& words) {
         return lessonCommand(words, writeLessonPage, checkPicturesOffscreen);
     }},
    {"whatif",
     [](const std::vector<std::string>& words) { return whatIfCommand(words, writeReportFile); }},
#else
    {"whatif", [](const std::vector<std::string>& words) { return whatIfCommand(words); }},
    {"bench", [](const std::vector<std::string>& words) { return benchCommand(words); }},
    {"lesson", [](const std::vector<std::string>& words) { return lessonCommand(words); }},
#endif
};

// What is neither a command nor a file: most often one of the two that was misspelt.
int complainOfWord(const std::string& word) {
    std::vector<std::string_view> known{"--help", "--version"};
    const bool option = word.starts_with("-");
    if (!option) known.clear();
    for (const Command& command : commands)
        if (!option) known.push_back(command.name);
    const std::string meant = nearestName(word, known);
    const std::string what = option          ? "there is no option " + word
                             : meant.empty() ? word + ": no such file, and no command"
                                             : "there is no command " + word + " and no such file";
    return complainUsage("", meant.empty() ? what : what + ": did you mean " + meant + "?");
}

int perform(const std::vector<std::string>& words) {
    if (isCalledByKubectl()) return helpKubectl(words);
    if (isCalledAsHelm(words)) return answerAsHelm(words);
    if (!words.empty()) {
        if (words[0] == "--help" || words[0] == "-h") return printHelpWithInput(help);
        if (words[0] == "--version") return std::printf("maqueta %s\n", MAQUETA_VERSION), success;
        for (const Command& command : commands)
            if (words[0] == command.name)
                return command.run(std::vector<std::string>(words.begin() + 1, words.end()));
        std::error_code none;
        const std::string_view flag = maqueta::base::cut(words[0], '=').first;
        if (!maqueta::base::findBy(inputFlags, &Option::name, flag) &&
            !std::filesystem::exists(words[0], none))
            return complainOfWord(words[0]);
    }
#ifdef MAQUETA_GUI
    return windowCommand(words);
#else
    return complainUsage("", "the window is not part of this build");
#endif
}

void tellException(const char* what) {
    static std::atomic<bool> toldOfMemory = false;
    if (!maqueta::base::meansOutOfMemory(what))
        std::fprintf(stderr, "internal error; please report it: %s\n", what);
    else if (!toldOfMemory.exchange(true))
        std::fputs("maqueta: this computer ran out of memory\n", stderr);
}

// Memory can also run out where nothing catches it, as in a destructor.
void exitWhenMemoryRunsOut() {
    static const std::terminate_handler usual = std::set_terminate([] {
        try {
            if (const auto thrown = std::current_exception()) std::rethrow_exception(thrown);
        } catch (const std::bad_alloc& error) {
            tellException(error.what());
            std::_Exit(workFailed);
        } catch (...) {
            if (usual) usual();
        }
        std::abort();
    });
}

} // namespace

int main(int argc, char** argv) {
    maqueta::platform::prepareProcess();
    maqueta::platform::addOwnFolderToPath();
    // Tests set this variable, so that they fail where a person would only get a message.
    if (!std::getenv("MAQUETA_ABORT_ON_INTERNAL_ERROR"))
        maqueta::base::exceptionHandler = tellException;
    exitWhenMemoryRunsOut();
    int status = workFailed;
    maqueta::base::recover([&] {
        status = perform(maqueta::platform::expandPatterns({argv + 1, argv + argc}));
    });
    tellUsageIfAsked();
    return finishOutput(status);
}
