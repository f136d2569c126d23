# Where CMake and Qt come from one environment of conda-forge (environment.yml), every library does. CMake alone would
# prefer the system's headers. An environment that is merely active, as conda's `base` often is, changes nothing.
# This file is read before project(), which chooses the compiler.
cmake_path(GET CMAKE_COMMAND PARENT_PATH environment)
cmake_path(GET environment PARENT_PATH environment)
if(IS_DIRECTORY "${environment}/conda-meta" AND IS_DIRECTORY "${environment}/include/qt6")
    list(PREPEND CMAKE_PREFIX_PATH "${environment}")
    list(APPEND CMAKE_IGNORE_PREFIX_PATH / /usr /usr/local /opt/homebrew /opt/local)
    if(CMAKE_HOST_APPLE)
        # CMake looks for c++ first, and that may be Apple's.
        if(NOT DEFINED ENV{CXX})
            set(ENV{CXX} "${environment}/bin/clang++")
        endif()
        # Without it the program would need the macOS that built it. The Qt of environment.yml runs on no older one.
        set(CMAKE_OSX_DEPLOYMENT_TARGET 13.0 CACHE STRING "The oldest macOS that the program runs on")
        # The program uses the environment's libc++, so it does not matter what that of an older macOS lacks.
        add_compile_definitions(_LIBCPP_DISABLE_AVAILABILITY)
    endif()
endif()
