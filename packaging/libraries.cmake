# How the sources become static libraries. model/, views/ and app/ each list theirs, from the lowest layer up.

# maqueta_sources(RESULT PATH... [EXCEPT PATTERN...]): these files, and the sources and headers of these folders.
function(maqueta_sources result)
    cmake_parse_arguments(PARSE_ARGV 1 arg "" "" EXCEPT)
    set(patterns "")
    foreach(path IN LISTS arg_UNPARSED_ARGUMENTS)
        if(path MATCHES "[.]cpp$")
            list(APPEND patterns ${path})
        else()
            list(APPEND patterns ${path}/*.cpp ${path}/*.h)
        endif()
    endforeach()

    file(GLOB_RECURSE files CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} ${patterns})
    foreach(pattern IN LISTS arg_EXCEPT)
        list(FILTER files EXCLUDE REGEX ${pattern})
    endforeach()
    set(${result} ${files} PARENT_SCOPE)
endfunction()

# Without optimization, libstdc++ turns its assertions on. A release must behave alike at every level.
set(unoptimized -O0 $<$<CONFIG:Release>:-D_GLIBCXX_NO_ASSERTIONS>)

# maqueta_optimize(TARGET LEVEL) says how much MAQUETA_QUICK_BUILD optimizes a target:
#   full   as a package does
#   light  with -O1, which saves half of the time to compile
#   none   not at all, which saves two thirds
function(maqueta_optimize target level)
    if(MAQUETA_QUICK_BUILD AND level STREQUAL "none")
        target_compile_options(${target} PRIVATE ${unoptimized})
    elseif(MAQUETA_QUICK_BUILD AND level STREQUAL "light")
        target_compile_options(${target} PRIVATE $<$<CONFIG:Release>:-O1>)
    else()
        # g++ stops inlining when a unit has grown by 40 %, which a unit of many files soon has.
        target_compile_options(${target} PRIVATE
            $<$<AND:$<CONFIG:Release>,$<CXX_COMPILER_ID:GNU>>:--param=inline-unit-growth=100>)
    endif()
endfunction()

# maqueta_precompile(TARGET KIND HEADER...): the first target of a kind precompiles the headers for the others.
function(maqueta_precompile target kind)
    if(CMAKE_DISABLE_PRECOMPILE_HEADERS)
        return()
    endif()

    string(SHA1 headers "${kind};${ARGN}")
    get_property(owner GLOBAL PROPERTY owner_of_${headers})
    if(owner)
        target_precompile_headers(${target} REUSE_FROM ${owner})
    else()
        target_precompile_headers(${target} PRIVATE ${ARGN})
        set_property(GLOBAL PROPERTY owner_of_${headers} ${target})
    endif()
endfunction()

# maqueta_library(NAME LEVEL PATH... [EXCEPT PATTERN...] USES LIBRARY...) makes the library maqueta_NAME. It precompiles
# the headers that the variable `precompiled` lists.
function(maqueta_library name level)
    cmake_parse_arguments(PARSE_ARGV 2 arg "" "" USES)
    set(target maqueta_${name})
    maqueta_sources(files ${arg_UNPARSED_ARGUMENTS})
    add_library(${target} STATIC ${files})
    target_link_libraries(${target} PUBLIC maqueta_options ${arg_USES})
    maqueta_optimize(${target} ${level})

    # g++ reads a precompiled header only at the level that wrote it.
    if(MAQUETA_QUICK_BUILD)
        maqueta_precompile(${target} ${level} ${precompiled})
    else()
        maqueta_precompile(${target} full ${precompiled})
    endif()
    # A linker keeps the first copy of an inline function, so every program names this library before unoptimized ones.
    if(MAQUETA_QUICK_BUILD AND NOT level STREQUAL "none")
        set_target_properties(${target} PROPERTIES INTERFACE_LINK_LIBRARIES_DIRECT ${target})
    endif()
endfunction()
