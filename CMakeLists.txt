cmake_minimum_required(VERSION 4.4)
include(packaging/conda.cmake)
project(maqueta VERSION 0.1.0 LANGUAGES CXX DESCRIPTION "A visual simulator of a Kubernetes cluster")
include(packaging/compiler.cmake)

option(MAQUETA_GUI "Build the window (needs Qt Widgets and Svg)" ON)
# Each of these four requires what it needs. With one of them off, the program says so at that place.
option(MAQUETA_GIF "Write films as GIF (needs giflib)" ON)
option(MAQUETA_VIDEO "Write films as WebM and MP4 (needs FFmpeg's libraries)" ON)
option(MAQUETA_SHELL "Run the person's own shell in the window (needs a pseudo-terminal)" ON)
option(MAQUETA_TESTS "Build the tests" ON)
option(MAQUETA_SANITIZED_TESTS "Also run some tests under sanitizers (tests/sanitized.cmake)" OFF)
option(MAQUETA_FUZZER "Build the fuzzer of the parsers (needs clang)" OFF)
option(MAQUETA_QUICK_BUILD "Optimize each library only as much as it asks for (packaging/libraries.cmake)" OFF)
option(MAQUETA_MIMALLOC "Let the programs take their memory from mimalloc" OFF)
option(MAQUETA_OWN_LIBSTDCXX "Link libstdc++ into the programs on Linux" OFF)
set(MAQUETA_BUILT_IN_FILES "" CACHE STRING "Patterns of fonts and of Qt's translations that go into the program")
if(WIN32 AND MAQUETA_GUI AND MAQUETA_SHELL)
    message(FATAL_ERROR "The window has no pseudo-terminal on Windows: configure with -DMAQUETA_SHELL=OFF")
endif()

set(CMAKE_CXX_STANDARD 23)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
set(CMAKE_CXX_SCAN_FOR_MODULES OFF) # There are none, and CMake would read every file once more to find them.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # ccache knows what a precompiled header held only when the preprocessor says that it read one.
    add_compile_options(-fpch-preprocess)
    # KiB. Each collection of garbage walks a whole unit, and jobs.cmake leaves room for more.
    add_compile_options(--param=ggc-min-heapsize=1500000)
else()
    # With the time inside a precompiled header, ccache would never find it again.
    add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
    if(CMAKE_SYSTEM_PROCESSOR STREQUAL "x86_64")
        # clang turns conditional moves into branches. Those of heaps and searches cannot be predicted.
        add_compile_options("SHELL:-mllvm -x86-cmov-converter=false")
    endif()
endif()
if(WIN32)
    add_compile_definitions(NOMINMAX WIN32_LEAN_AND_MEAN)
    # A unit of many files has more sections than the usual format can count.
    add_compile_options(-Wa,-mbig-obj)
    # A program needs no DLL beside it, and each of its threads has as much stack as on Linux.
    add_link_options(-static LINKER:--stack,8388608)
endif()
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})
# moc needs no library, so it waits for none. The target autogen runs it everywhere, for lint.sh.
set(CMAKE_AUTOGEN_ORIGIN_DEPENDS OFF)
set(CMAKE_GLOBAL_AUTOGEN_TARGET ON)
# moc needs no other header than its own, and would spend its time in those of Qt and libstdc++. This folder has none.
set(CMAKE_AUTOMOC_INCLUDE_DIRECTORIES ${CMAKE_SOURCE_DIR}/resources)
set(CMAKE_AUTOMOC_COMPILER_PREDEFINES OFF)
include(packaging/jobs.cmake)
include(packaging/libraries.cmake)

find_package(nlohmann_json REQUIRED)
find_package(ZLIB REQUIRED)
find_package(EXPAT REQUIRED)
find_package(LibArchive REQUIRED)
if(WIN32)
    # A static libarchive does not name what it needs.
    target_compile_definitions(LibArchive::LibArchive INTERFACE LIBARCHIVE_STATIC)
    find_library(lzma_library lzma REQUIRED)
    find_library(zstd_library zstd REQUIRED)
    target_link_libraries(LibArchive::LibArchive INTERFACE ${lzma_library} ${zstd_library} ZLIB::ZLIB bcrypt)
endif()
find_package(OpenSSL 3 REQUIRED)
find_package(Boost 1.81 CONFIG REQUIRED)
find_package(PkgConfig REQUIRED)
pkg_check_modules(YAML REQUIRED IMPORTED_TARGET yaml-0.1)
pkg_check_modules(RE2 REQUIRED IMPORTED_TARGET re2)
# RE2 asks for -pthread, which glibc no longer needs and with which g++ would refuse the precompiled headers.
set_target_properties(PkgConfig::RE2 PROPERTIES INTERFACE_COMPILE_OPTIONS "")

# A newer compiler finds new things to warn of, and that must not stop a user's build. So only the presets for
# developers and continuous integration make warnings errors.
add_library(maqueta_options INTERFACE)
target_include_directories(maqueta_options INTERFACE model .)
target_compile_definitions(maqueta_options INTERFACE MAQUETA_VERSION="${PROJECT_VERSION}")
target_compile_options(maqueta_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion)
# A fused multiply-add rounds differently, and a document must give the same run on every processor.
target_compile_options(maqueta_options INTERFACE -ffp-contract=off)
# g++ only guesses at these three. It takes what codec::at(json, "key") returns for a part of the key, and does not
# follow a std::optional or a list in braces through inlined code. The sanitizers and the analyzer look for the same.
target_compile_options(maqueta_options INTERFACE
    "$<$<CXX_COMPILER_ID:GNU>:-Wno-dangling-reference;-Wno-dangling-pointer;-Wno-maybe-uninitialized>")

# maqueta_memory(TARGET) lets a program take its memory from mimalloc, where that is on. It replaces malloc for
# the whole process, so it is for programs, never for libraries; a sanitizer needs malloc for itself.
# On macOS it would also have to stand in for the malloc of Apple's frameworks, which nobody has tried.
if(APPLE)
    set(MAQUETA_MIMALLOC OFF)
endif()
if(MAQUETA_MIMALLOC)
    find_package(mimalloc REQUIRED)
    add_library(maqueta_huge_pages OBJECT app/platform/allocator/huge_pages.cpp)
    target_link_libraries(maqueta_huge_pages PRIVATE maqueta_options mimalloc)
endif()
# A package runs on systems whose libstdc++ is older than its compiler. Qt keeps the system's, so the two must not
# see each other's symbols.
if(MAQUETA_OWN_LIBSTDCXX AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_link_options(-static-libstdc++ LINKER:--exclude-libs,libstdc++.a)
    set(cxx_library -l:libstdc++.a)
else()
    set(cxx_library stdc++)
endif()
function(maqueta_memory target)
    if(MAQUETA_MIMALLOC)
        # mimalloc's own operator new aborts when memory runs out. That of libstdc++ throws, and calls mimalloc's malloc.
        target_link_libraries(${target} PRIVATE $<$<PLATFORM_ID:Linux>:${cxx_library}> mimalloc maqueta_huge_pages)
    endif()
endfunction()

# maqueta_embed(TARGET NAMESPACE FUNCTION FILE...) compiles text files into a target, also one without Qt. It defines
#     const std::map<std::string_view, std::string_view>& FUNCTION()
# which returns their contents by their names.
function(maqueta_embed target namespace function)
    set(entries "")
    foreach(file IN LISTS ARGN)
        cmake_path(ABSOLUTE_PATH file)
        file(READ ${file} text)
        cmake_path(GET file FILENAME name)
        string(APPEND entries "{\"${name}\", R\"embedded(${text})embedded\"},\n")
    endforeach()
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${ARGN})
    set(source ${CMAKE_CURRENT_BINARY_DIR}/embedded/${function}.cpp)
    file(CONFIGURE OUTPUT ${source} @ONLY CONTENT [[
#include <map>
#include <string_view>
#pragma GCC diagnostic ignored "-Woverlength-strings"
namespace @namespace@ {
const std::map<std::string_view, std::string_view>& @function@() {
    static const std::map<std::string_view, std::string_view> files{@entries@};
    return files;
}
}
]])
    target_sources(${target} PRIVATE ${source})
    set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON SKIP_PRECOMPILE_HEADERS ON)
endfunction()

# Two thirds of the units include each of these, so a change of one rebuilds little more than it would anyway.
set(standard_headers packaging/precompiled.h model/acts/intervention.h model/api/kinds/node.h model/api/kinds/pod_rest.h
    model/api/protocol.h)
list(TRANSFORM standard_headers PREPEND ${CMAKE_SOURCE_DIR}/)
add_subdirectory(model)

find_package(Qt6 REQUIRED COMPONENTS Core LinguistTools)
add_library(maqueta_qt INTERFACE)
target_link_libraries(maqueta_qt INTERFACE Qt6::Core)
# The model has members called emit and slots: those words are left to it.
target_compile_definitions(maqueta_qt INTERFACE QT_NO_KEYWORDS)
# On Windows Qt declares a stream operator for an incomplete type, and fails when it asks whether JSON converts to that.
target_compile_definitions(maqueta_qt INTERFACE $<$<PLATFORM_ID:Windows>:QT_NO_DEBUG_STREAM>)
if(MAQUETA_GUI)
    find_package(Qt6 REQUIRED COMPONENTS Widgets Svg Charts)
    set(window_headers <QtWidgets> ${standard_headers} ${CMAKE_SOURCE_DIR}/model/picture/picture.h)
    add_subdirectory(views)
endif()
add_subdirectory(app)
add_subdirectory(packaging)
if(MAQUETA_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
