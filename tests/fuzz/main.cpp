// fuzzer --parser=NAME [libFuzzer's arguments]: libFuzzer looks for input that breaks one parser.
#include "fuzz/parsers.h"

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <string>

namespace {

const maqueta::tests::FuzzTarget* chosenTarget = nullptr;

} // namespace

extern "C" int LLVMFuzzerInitialize(int* argc, char*** argv) {
    std::string names;
    for (const maqueta::tests::FuzzTarget& target : maqueta::tests::fuzzTargets()) {
        if (*argc > 1 && (*argv)[1] == std::string("--parser=").append(target.name))
            chosenTarget = &target;
        names.append(" ").append(target.name);
    }
    if (chosenTarget) return 0;
    std::fprintf(stderr, "usage: fuzzer --parser=NAME [FOLDER...]; there are:%s\n", names.c_str());
    std::exit(2);
}

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    chosenTarget->read({reinterpret_cast<const char*>(data), size});
    return 0;
}
