#include "test_program.h"

#include <cstdio>
#include <cstdlib>
#include <vector>

namespace maqueta::tests {
namespace {

// A function's own variable, because entries are made before main() in an order that nobody knows.
const Entry*& newest() {
    static const Entry* entry = nullptr;
    return entry;
}

std::string nameOf(std::string_view file) {
    file.remove_prefix(file.find_last_of('/') + 1);
    return std::string(file.substr(0, file.rfind("_test.cpp")));
}

} // namespace

Entry::Entry(std::string_view file, Run function)
    : name(nameOf(file)), run(function), next(newest()) {
    newest() = this;
}

std::string sourceDir() {
    // A program for Windows is built in one place and may run in another.
    const char* elsewhere = std::getenv("MAQUETA_SOURCE_DIR");
    return elsewhere ? elsewhere : MAQUETA_SOURCE_DIR;
}

std::string binaryDir() {
    return MAQUETA_BINARY_DIR;
}

} // namespace maqueta::tests

int main(int argc, char** argv) {
    using maqueta::tests::Entry;
    qputenv("MAQUETA_ABORT_ON_INTERNAL_ERROR", "1"); // for the programs that a test starts
    const std::string wanted = argc > 1 ? argv[1] : "";
    for (const Entry* entry = maqueta::tests::newest(); entry; entry = entry->next) {
        if (entry->name != wanted) continue;
        // QtTest gets the arguments behind the name.
        std::vector<char*> rest(argv, argv + argc);
        rest.erase(rest.begin() + 1);
        rest.push_back(nullptr);
        return entry->run(argc - 1, rest.data());
    }
    std::fprintf(stderr, "usage: %s TEST [QtTest's arguments]; there are:\n", argv[0]);
    for (const Entry* entry = maqueta::tests::newest(); entry; entry = entry->next)
        std::fprintf(stderr, "  %s\n", entry->name.c_str());
    return 2;
}
