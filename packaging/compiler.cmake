# Refuses a compiler that is too old, before it fails somewhere in the sources. Debian has no newer MinGW than 14.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND MINGW)
    set(least_compiler 14)
elseif(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    set(least_compiler 16)
else()
    set(least_compiler 22)
endif()

if(CMAKE_CXX_COMPILER_VERSION VERSION_LESS least_compiler)
    message(FATAL_ERROR "Maqueta needs GCC 16 or clang 22, and ${CMAKE_CXX_COMPILER} is ${CMAKE_CXX_COMPILER_ID} "
        "${CMAKE_CXX_COMPILER_VERSION}. Name another in CXX, and configure again with --fresh")
endif()

# For its linter and its fuzzer, clang reads the C++ library of the g++ on the PATH, which is newer than Debian's.
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang" AND CMAKE_SYSTEM_NAME STREQUAL "Linux" AND NOT CMAKE_IGNORE_PREFIX_PATH)
    execute_process(COMMAND g++ -print-libgcc-file-name OUTPUT_VARIABLE libgcc COMMAND_ERROR_IS_FATAL ANY)
    cmake_path(GET libgcc PARENT_PATH gcc_folder)
    add_compile_options(--gcc-install-dir=${gcc_folder})
    add_link_options(--gcc-install-dir=${gcc_folder})
endif()
