cmake_minimum_required(VERSION 3.25)
include(packaging/conda.cmake)
project(maqueta VERSION 0.1.0 LANGUAGES CXX DESCRIPTION "A working scale model of a Kubernetes cluster")

option(MAQUETA_GUI "Build the window (needs Qt Widgets and Svg)" ON)
# Each of these four requires what it needs. With one of them off, the program says so at that place.
option(MAQUETA_CHARTS "Draw charts (needs Qt Charts)" ON)
option(MAQUETA_GIF "Write films as GIF (needs giflib)" ON)
option(MAQUETA_VIDEO "Write films as WebM and MP4 (needs FFmpeg's libraries)" ON)
option(MAQUETA_SHELL "Run the person's own shell in the window (needs a pseudo-terminal)" ON)
option(MAQUETA_TESTS "Build the tests" ON)
option(MAQUETA_FUZZER "Build the fuzzer of the parsers (needs clang)" OFF)
option(MAQUETA_MIMALLOC "Let the programs take their memory from mimalloc" OFF)
set(MAQUETA_BUILT_IN_FILES "" CACHE STRING "Patterns of fonts and of Qt's translations that go into the program")
if(WIN32 AND MAQUETA_GUI AND MAQUETA_SHELL)
    message(FATAL_ERROR "The window has no pseudo-terminal on Windows: configure with -DMAQUETA_SHELL=OFF")
endif()

set(CMAKE_CXX_STANDARD 20)
set(CMAKE_CXX_STANDARD_REQUIRED ON)
set(CMAKE_CXX_EXTENSIONS OFF)
set(CMAKE_EXPORT_COMPILE_COMMANDS ON)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    # ccache knows what a precompiled header held only when the preprocessor says that it read one.
    add_compile_options(-fpch-preprocess)
endif()
if(WIN32)
    add_compile_definitions(NOMINMAX WIN32_LEAN_AND_MEAN)
    # A unit of many files has more sections than the usual format can count.
    add_compile_options(-Wa,-mbig-obj)
    # A program needs no DLL beside it, and each of its threads has as much stack as on Linux.
    add_link_options(-static LINKER:--stack,8388608)
endif()
# For every target with Qt's moc.
set(CMAKE_AUTOMOC_MOC_OPTIONS --include ${CMAKE_SOURCE_DIR}/views/moc_prelude.h)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR})

find_package(nlohmann_json REQUIRED)
find_package(ZLIB REQUIRED)
find_package(EXPAT REQUIRED)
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
target_compile_options(maqueta_options INTERFACE -Wall -Wextra -Wpedantic -Wshadow -Wconversion)
# A fused multiply-add rounds differently, and a document must give the same run on every processor.
target_compile_options(maqueta_options INTERFACE -ffp-contract=off)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_LESS 13)
    # At -O3, g++ 12 sees overlapping or endless copies in "text" + std::string (GCC bug 105651), and takes the last
    # of two inlined base::Ref to be used after the first one freed it, not seeing that the count says otherwise.
    target_compile_options(maqueta_options INTERFACE -Wno-restrict -Wno-use-after-free
        $<$<CONFIG:Release>:-Wno-stringop-overflow> $<$<CONFIG:Release>:-Wno-array-bounds>)
endif()

# maqueta_memory(TARGET) lets a program take its memory from mimalloc, where that is on. It replaces malloc for
# the whole process, so it is for programs, never for libraries; a sanitizer needs malloc for itself.
# On macOS it would also have to stand in for the malloc of Apple's frameworks, which nobody has tried.
if(APPLE)
    set(MAQUETA_MIMALLOC OFF)
endif()
if(MAQUETA_MIMALLOC)
    find_package(mimalloc REQUIRED)
endif()
if(MAQUETA_MIMALLOC AND CMAKE_SYSTEM_NAME STREQUAL "Linux")
    add_library(maqueta_allocator OBJECT app/platform/allocator/allocator.cpp)
    target_link_libraries(maqueta_allocator PRIVATE maqueta_options mimalloc)
endif()
function(maqueta_memory target)
    if(MAQUETA_MIMALLOC)
        target_link_libraries(${target} PRIVATE mimalloc)
    endif()
    if(TARGET maqueta_allocator)
        target_link_libraries(${target} PRIVATE maqueta_allocator)
    endif()
endfunction()

# maqueta_precompiled(TARGET OWNER HEADER...) lets a target's files read these headers precompiled: the owner compiles
# them, the others share its copy, so they must be compiled with the same options.
function(maqueta_precompiled target owner)
    get_target_property(type ${target} TYPE)
    if(target STREQUAL owner)
        target_precompile_headers(${target} PRIVATE ${ARGN})
    elseif(NOT type STREQUAL "INTERFACE_LIBRARY" AND NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
        target_precompile_headers(${target} REUSE_FROM ${owner})
    endif()
endfunction()

# maqueta_either(TARGET OPTION REAL STAND_IN) takes sources out of a target: those that match the pattern STAND_IN where
# the option is on, and those that match REAL where it is off.
function(maqueta_either target option real stand_in)
    get_target_property(sources ${target} SOURCES)
    if(${option})
        list(FILTER sources EXCLUDE REGEX "${stand_in}")
    else()
        list(FILTER sources EXCLUDE REGEX "${real}")
    endif()
    set_target_properties(${target} PROPERTIES SOURCES "${sources}")
endfunction()

# maqueta_embed(TARGET NAMESPACE FUNCTION FILE...) compiles text files into a target that has no Qt resources. It defines
#     const std::map<std::string_view, std::string_view>& FUNCTION()
# which returns their contents by their names.
function(maqueta_embed target namespace function)
    set(entries "")
    foreach(file IN LISTS ARGN)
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
    set_source_files_properties(${source} PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endfunction()

# maqueta_layers() makes one static library maqueta_<layer> of every folder that model/LAYERS names under
# model/, linked to the layers below it, and to nothing else.
function(maqueta_layers)
    file(STRINGS model/LAYERS lines REGEX "^[a-z]+:")
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS model/LAYERS)
    foreach(line IN LISTS lines)
        string(REGEX REPLACE ":.*" "" layer "${line}")
        string(REGEX REPLACE "^[a-z]+: *" "" below "${line}")
        string(REPLACE " " ";" below "${below}")
        file(GLOB_RECURSE sources CONFIGURE_DEPENDS model/${layer}/*.cpp model/${layer}/*.h)
        if(NOT IS_DIRECTORY ${CMAKE_SOURCE_DIR}/model/${layer} OR NOT sources)
            continue()
        endif()
        set(name maqueta_${layer})
        if(sources MATCHES "\\.cpp")
            add_library(${name} STATIC ${sources})
            set(access PUBLIC)
        else()
            add_library(${name} INTERFACE)
            set(access INTERFACE)
        endif()
        target_include_directories(${name} ${access} model)
        target_link_libraries(${name} ${access} maqueta_options nlohmann_json::nlohmann_json)
        # A run spends its time in these layers. g++ stops inlining when a unit has grown by 40 %, which one of many
        # files soon has. It takes that limit from the precompiled headers, so these layers have their own.
        set(owner maqueta_base)
        if(layer MATCHES "^(store|api|scheduler|controllers|node|cluster)$")
            set(owner maqueta_store)
            target_compile_options(${name} PRIVATE $<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:--param=inline-unit-growth=100>)
        endif()
        maqueta_precompiled(${name} ${owner} <nlohmann/json.hpp> <algorithm> <functional> <map> <optional> <string> <variant> <vector>)
        foreach(lower IN LISTS below)
            if(TARGET maqueta_${lower})
                target_link_libraries(${name} ${access} maqueta_${lower})
            endif()
        endforeach()
    endforeach()
endfunction()
maqueta_layers()
# A test is built with another number of the model: its own function takes the place of this one.
set_source_files_properties(model/cluster/model_number.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# A run spends no time in these layers, and a higher level would only take longer to compile.
foreach(layer document manifest lessons application images)
    target_compile_options(maqueta_${layer} PRIVATE $<$<CONFIG:Release>:-O1>)
endforeach()
if(TARGET maqueta_api)
    target_link_libraries(maqueta_api PRIVATE PkgConfig::RE2)
    maqueta_embed(maqueta_api maqueta::api timeZoneFiles model/api/time_zones/zones.txt)
    maqueta_embed(maqueta_api maqueta::api bootstrapPolicyFiles
        model/api/authorization/bootstrap_policy.txt)
endif()
target_link_libraries(maqueta_shell PRIVATE PkgConfig::RE2 ZLIB::ZLIB)
target_link_libraries(maqueta_traffic PRIVATE PkgConfig::RE2)
target_link_libraries(maqueta_expectations PRIVATE PkgConfig::RE2)
# g++ takes an empty std::optional that a vector moves for one that was never set (GCC bug 80635).
target_compile_options(maqueta_shell PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>)
if(TARGET maqueta_manifest)
    target_link_libraries(maqueta_manifest PUBLIC PkgConfig::YAML ZLIB::ZLIB)
endif()
if(TARGET maqueta_document)
    target_link_libraries(maqueta_document PRIVATE EXPAT::EXPAT)
endif()

if(MAQUETA_GUI)
    find_package(Qt6 REQUIRED COMPONENTS Widgets Svg LinguistTools)
    if(MAQUETA_CHARTS)
        find_package(Qt6 REQUIRED COMPONENTS Charts)
    endif()
    add_subdirectory(views)
endif()
add_subdirectory(app)
add_subdirectory(packaging)
if(MAQUETA_TESTS)
    enable_testing()
    add_subdirectory(tests)
endif()
