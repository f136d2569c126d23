# clang is preferred, because it needs much less time and memory than g++ for this program. CXX, a preset, a
# toolchain file or an environment of conda-forge may choose another compiler. This file is read before project().
if(NOT DEFINED ENV{CXX} AND NOT CMAKE_CXX_COMPILER AND NOT CMAKE_TOOLCHAIN_FILE AND NOT CMAKE_IGNORE_PREFIX_PATH)
    find_program(clang clang++ NO_CACHE)
    if(clang)
        execute_process(COMMAND ${clang} -dumpversion OUTPUT_VARIABLE clang_version)
        if(clang_version VERSION_GREATER_EQUAL 14)
            set(ENV{CXX} ${clang})
        endif()
    endif()
endif()
